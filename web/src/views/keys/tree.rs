//! A virtualized tree of all keys, or a list of the matches of a search.

use std::rc::Rc;

use i18n::versions::last_segment;
use i18n::{key_text, msg, num};
use protocol::query::{KeyRow, Keys};
use yew::prelude::*;

use crate::state::ptr::Ptr;
use crate::state::views::keys::KeysAction;
use crate::state::views::keys::list::KeyListAction;
use crate::ui::Ui;

/// Height of a row, px.
pub const ROW: i32 = 24;
/// Rows requested at once.
pub const COUNT: u16 = 400;
/// Rows are drawn in steps, so that most scrolling changes nothing.
const STEP: u32 = 2;

#[derive(Clone, Properties, PartialEq)]
pub struct GridProps {
    pub search: String,
    pub ui: Ui,
    pub keys: Ptr<Keys>,
    pub selected: Option<Rc<[u8]>>,
    pub groups: Option<Vec<Vec<u8>>>,
    pub rows: u32,
}

impl GridProps {
    fn open(&self, group: &[u8]) -> bool {
        self.groups.iter().flatten().any(|open| open == group)
    }
}

#[component(KeyGrid)]
pub fn key_grid(props: &GridProps) -> Html {
    let t = props.ui.t;
    let node = use_node_ref();
    let cursor = use_state(|| 0u32);
    // The first visible row, rounded down to a multiple of `STEP`.
    let top = use_state_eq(|| 0u32);
    let keys = &props.keys;
    // A new search starts at the top of the list.
    {
        let (node, cursor, scrolled) = (node.clone(), cursor.setter(), *top > 0);
        use_effect_with(props.search.clone(), move |_| {
            if let Some(element) = node.cast::<web_sys::Element>().filter(|_| scrolled) {
                element.set_scroll_top(0);
                cursor.set(0);
            }
        });
    }
    // Scroll to a key that was selected elsewhere.
    {
        // A result for the previous search can still arrive.
        let found =
            keys.found.clone().filter(|(key, _)| String::from_utf8_lossy(key).contains(&props.search));
        let (node, cursor) = (node.clone(), cursor.clone());
        // Its position changes when a search begins or ends.
        let is_tree = keys.rows.iter().any(|row| row.depth > 0);
        use_effect_with((found.as_ref().map(|(key, _)| key.clone()), is_tree, props.rows), move |_| {
            if let (Some((_, index)), Some(element)) = (found, node.cast::<web_sys::Element>()) {
                let (y, top, height) = (index as i32 * ROW, element.scroll_top(), element.client_height());
                if y < top || y + ROW > top + height {
                    element.set_scroll_top(y - height / 2);
                }
                cursor.set(index);
            }
        });
    }
    let (view, first_visible) = (props.ui.dispatcher.clone(), top.clone());
    let onscroll = Callback::from(move |e: Event| {
        let Some(element) = e.target_dyn_into::<web_sys::Element>() else { return };
        let top = (element.scroll_top() / ROW).max(0) as u32;
        let step = top / STEP * STEP;
        first_visible.set(step);
        // The visible rows start in the second quarter of the requested page, so the next page arrives in time.
        let quarter = u32::from(COUNT) / 4;
        view.dispatch(KeysAction::List(KeyListAction::Scroll((top / quarter).saturating_sub(1) * quarter)));
    });
    // If the cursor has moved to a row that is not loaded yet, its key is selected when it arrives.
    let awaited = use_state(|| u32::MAX);
    if let Some(row) = awaited.checked_sub(keys.first).and_then(|i| keys.rows.get(i as usize)) {
        awaited.set(u32::MAX);
        if row.below == 0 {
            props.ui.dispatch(KeysAction::Select(Some(row.key.as_slice().into())));
        }
    }
    let onkeydown = {
        let (cursor, keys, view, node) =
            (cursor.clone(), props.keys.clone(), props.ui.dispatcher.clone(), node.clone());
        let props = props.clone();
        Callback::from(move |e: KeyboardEvent| {
            if e.alt_key() || e.ctrl_key() || e.meta_key() || keys.total == 0 {
                return;
            }
            let last = keys.total - 1;
            let next = match e.key().as_str() {
                "ArrowDown" => *cursor + 1,
                "ArrowUp" => cursor.saturating_sub(1),
                "PageDown" => *cursor + 20,
                "PageUp" => cursor.saturating_sub(20),
                "Home" => 0,
                "End" => last,
                "Enter" => *cursor,
                "ArrowRight" | "ArrowLeft" if props.groups.is_some() => *cursor,
                _ => return,
            }
            .min(last);
            e.prevent_default();
            cursor.set(next);
            if let Some(row) = next.checked_sub(keys.first).and_then(|i| keys.rows.get(i as usize)) {
                let toggle_key = if props.open(&row.key) { "ArrowLeft" } else { "ArrowRight" };
                if row.below == 0 {
                    view.dispatch(KeysAction::Select(Some(row.key.as_slice().into())));
                } else if e.key() == "Enter" || e.key() == toggle_key {
                    view.dispatch(KeysAction::List(KeyListAction::Toggle(row.key.clone())));
                    view.dispatch(KeysAction::Folder(row.key.clone()));
                }
            } else {
                awaited.set(next);
            }
            if let Some(element) = node.cast::<web_sys::Element>() {
                let (y, height) = (next as i32 * ROW, element.client_height());
                if y < element.scroll_top() {
                    element.set_scroll_top(y);
                } else if y + ROW > element.scroll_top() + height {
                    element.set_scroll_top(y + ROW - height);
                }
            }
        })
    };
    let selected_at = keys.rows.iter().position(|r| props.selected.as_deref() == Some(r.key.as_slice()));
    let selected_at = selected_at.map(|i| keys.first + i as u32);
    let from = top.saturating_sub(STEP).max(keys.first);
    let shown = (props.rows + 2 * STEP) as usize;
    let rows = (from..).zip(keys.rows.iter().skip((from - keys.first) as usize)).take(shown);
    html! {
        <div
            class="scroll fill"
            ref={node}
            {onscroll}
            {onkeydown}
            role={if props.groups.is_some() { "treegrid" } else { "grid" }}
            tabindex="0"
            aria-label={t.s(msg::KEYS_GRID)}
            aria-rowcount={keys.total.to_string()}
            aria-activedescendant={selected_at.map(|i| format!("k{i}"))}
        >
            <div role="presentation" style={format!("height:{}px", keys.total as i32 * ROW)}>
                // Translating the rows inside a fixed-size box avoids a layout of the surrounding elements.
                <div role="presentation" style={format!("translate:0 {}px", from as i32 * ROW)}>
                    { for rows.map(|(at, row)| key_row(props, at, row, &cursor)) }
                </div>
            </div>
        </div>
    }
}

fn key_row(props: &GridProps, at: u32, row: &KeyRow, cursor: &UseStateHandle<u32>) -> Html {
    if row.below > 0 {
        return group_row(props, at, row, cursor);
    }
    let on = props.selected.as_deref() == Some(row.key.as_slice());
    let name = if props.groups.is_some() { last_segment(&row.key) } else { &row.key[..] };
    let (view, key, cursor) = (props.ui.dispatcher.clone(), row.key.clone(), cursor.clone());
    let click = Callback::from(move |_: MouseEvent| {
        cursor.set(at);
        view.dispatch(KeysAction::Select(Some(key.as_slice().into())));
    });
    html! {
        <div
            class={classes!("key-row", on.then_some("on"))}
            role="row"
            id={on.then(|| format!("k{at}"))}
            aria-selected={on.to_string()}
            aria-rowindex={(at + 1).to_string()}
            onclick={click}
        >
            <span
                class="mono name"
                role="gridcell"
                lang="en"
                title={key_text(&row.key)}
                style={indent(props, row)}
            >
                <bdi>{ key_text(name) }</bdi>
            </span>
            <span class="numeric" role="gridcell">{ row.create_revision }</span>
            <span class="numeric" role="gridcell">{ row.mod_revision }</span>
            <span class="numeric" role="gridcell">{ row.version }</span>
            <span class="numeric" role="gridcell">{ num(row.size) }</span>
        </div>
    }
}

fn indent(props: &GridProps, row: &KeyRow) -> Option<String> {
    props
        .groups
        .as_ref()
        .map(|_| format!("padding-left:{}px", row.depth * 8 + u16::from(row.below == 0) * 14))
}

/// Renders a group of keys with a common prefix. A click expands or collapses it.
fn group_row(props: &GridProps, at: u32, row: &KeyRow, cursor: &UseStateHandle<u32>) -> Html {
    let (open, here) = (props.open(&row.key), **cursor == at);
    let (view, key, cursor) = (props.ui.dispatcher.clone(), row.key.clone(), cursor.clone());
    let click = Callback::from(move |_: MouseEvent| {
        cursor.set(at);
        view.dispatch(KeysAction::List(KeyListAction::Toggle(key.clone())));
        view.dispatch(KeysAction::Folder(key.clone()));
    });
    html! {
        <div
            class={classes!("key-row", "group", here.then_some("at"))}
            role="row"
            style={format!("--below:{}", row.below)}
            aria-expanded={open.to_string()}
            aria-level={(row.depth + 1).to_string()}
            aria-rowindex={(at + 1).to_string()}
            onclick={click}
        >
            <span
                class="mono cut"
                role="gridcell"
                lang="en"
                title={key_text(&row.key)}
                style={indent(props, row)}
            >
                <span class="expander" aria-hidden="true">{ if open { "▾" } else { "▸" } }</span>
                { key_text(last_segment(&row.key)) }
            </span>
            <span class="numeric" role="gridcell">{ num(row.below) }</span>
        </div>
    }
}
