//! A virtualized tree of an object's fields in byte order, with their number, wire type, range, length and origin.

use std::collections::BTreeSet;
use std::rc::Rc;

use i18n::{Msg, msg};
use protocol::query::{Field, Origin, Value};
use yew::prelude::*;

use super::scroll_to_field::use_scroll_to_field;
use crate::highlight::use_highlight;
use crate::state::Ptr;
use crate::state::components::tree::{Id, end, id, initially_collapsed, label, range, visible};
use crate::state::highlight::{FieldHighlight, HighlightAction};
use crate::ui::Ui;

/// Returns the CSS class of an origin's tint and texture.
pub fn origin_class(origin: Origin) -> &'static str {
    match origin {
        Origin::User => "origin-you",
        Origin::Defaults => "origin-defaults",
        Origin::Annotation => "origin-annotation",
        Origin::ManagedFields => "origin-managed",
        Origin::Admission => "origin-admission",
        Origin::System => "origin-system",
        Origin::Status => "origin-status",
        Origin::Envelope => "origin-envelope",
        Origin::Unknown => "origin-unknown",
    }
}

/// Returns the locale key of an origin's name.
pub fn origin_key(origin: Origin) -> Msg {
    match origin {
        Origin::User => msg::ORIGIN_YOU,
        Origin::Defaults => msg::ORIGIN_DEFAULTS,
        Origin::Annotation => msg::ORIGIN_ANNOTATION,
        Origin::ManagedFields => msg::ORIGIN_MANAGED,
        Origin::Admission => msg::ORIGIN_ADMISSION,
        Origin::System => msg::ORIGIN_SYSTEM,
        Origin::Status => msg::ORIGIN_STATUS,
        Origin::Envelope => msg::ORIGIN_ENVELOPE,
        Origin::Unknown => msg::ORIGIN_UNKNOWN,
    }
}

/// Returns the short name of a protobuf wire type.
fn wire(wire: u8) -> &'static str {
    match wire {
        0 => "varint",
        1 => "64-bit",
        2 => "len",
        5 => "32-bit",
        _ => "",
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub value: Ptr<Value>,
    /// The approximate number of visible rows.
    pub rows: usize,
}

/// Height of a row, px.
const ROW: i32 = 20;
/// The number of rows rendered beyond the visible ones.
const SPARE: usize = 6;

/// Scrolls by the least distance that makes a row visible.
fn show(pane: &web_sys::Element, row: usize) {
    let y = row as i32 * ROW;
    pane.set_scroll_top(pane.scroll_top().max(y + ROW + 8 - pane.client_height()).min(y));
}

#[component(Tree)]
pub fn tree(props: &Props) -> Html {
    let closed = use_state(|| None::<BTreeSet<Id>>);
    let cursor = use_state(|| None::<usize>);
    let node = use_node_ref();
    let highlight = use_highlight();
    let t = props.ui.t;
    let fields = &props.value.fields;
    let initial = use_memo(props.value.clone(), |value| initially_collapsed(&value.fields));
    let mut collapsed = closed.as_ref().unwrap_or(&initial).clone();
    // A pinned field is never hidden.
    if let Some(at) =
        highlight.state.pinned.as_ref().and_then(|path| fields.iter().position(|f| f.path == **path))
    {
        for i in (0..at).filter(|&i| end(fields, i) > at) {
            collapsed.remove(&id(&fields[i]));
        }
    }
    let visible = visible(fields, &collapsed);
    let highlighted_row = visible.iter().position(|i| highlight.is(&fields[*i].path));
    use_scroll_to_field(&node, highlighted_row.map(drop), move |pane, ()| {
        highlighted_row.into_iter().for_each(|row| show(pane, row))
    });
    // The first visible row and the number of visible rows, as of the last scroll event.
    let viewport = use_state_eq(|| (0, 0));
    let first = usize::min(viewport.0, visible.len()).saturating_sub(2);
    let drawn = &visible[first..visible.len().min(first + props.rows.max(viewport.1) + SPARE)];
    let onscroll = Callback::from(move |e: Event| {
        if let Some(pane) = e.target_dyn_into::<web_sys::Element>() {
            viewport.set(((pane.scroll_top() / ROW).max(0) as usize, (pane.client_height() / ROW) as usize));
        }
    });

    let toggle = use_callback(collapsed.clone(), move |(id, open): (Id, Option<bool>), collapsed| {
        let mut next = collapsed.clone();
        if open.unwrap_or(next.contains(&id)) {
            next.remove(&id);
        } else {
            next.insert(id);
        }
        closed.set(Some(next));
    });
    let onkeydown = {
        let (cursor, visible, value) = (cursor.clone(), visible.clone(), props.value.clone());
        let (link, toggle, node) = (props.ui.highlight.clone(), toggle.clone(), node.clone());
        Callback::from(move |e: KeyboardEvent| {
            if e.alt_key() || e.ctrl_key() || e.meta_key() || visible.is_empty() {
                return;
            }
            let here = cursor.and_then(|c| visible.iter().position(|i| *i == c)).unwrap_or(0);
            let field = &value.fields[visible[here]];
            let go = |to: usize| {
                let to = to.min(visible.len() - 1);
                cursor.set(Some(visible[to]));
                link.dispatch(HighlightAction::Hover(path(&value.fields[visible[to]])));
                if let Some(element) = node.cast::<web_sys::Element>() {
                    show(&element, to);
                }
            };
            match e.key().as_str() {
                "ArrowDown" => go(here + usize::from(cursor.is_some())),
                "ArrowUp" => go(here.saturating_sub(1)),
                "Home" => go(0),
                "End" => go(visible.len()),
                "ArrowRight" if !field.leaf => toggle.emit((id(field), Some(true))),
                "ArrowLeft" if !field.leaf => toggle.emit((id(field), Some(false))),
                "ArrowRight" | "ArrowLeft" => {}
                "Enter" => {
                    path(field).into_iter().for_each(|path| link.dispatch(HighlightAction::Toggle(path)))
                }
                _ => return,
            }
            e.prevent_default();
        })
    };
    html! {
        <>
            <div class="tree-row column-names" aria-hidden="true">
                <span>{ t.s(msg::TREE_FIELD) }</span>
                <span>{ t.s(msg::TREE_NUMBER) }</span>
                <span>{ t.s(msg::TREE_BYTES) }</span>
                <span class="field-length">{ t.s(msg::BYTES_SIZE) }</span>
            </div>
            <div
                class="tree scroll"
                ref={node}
                role="tree"
                tabindex="0"
                aria-label={t.s(msg::TREE_LABEL)}
                {onkeydown}
                {onscroll}
                aria-activedescendant={cursor.filter(|i| drawn.contains(i)).map(|i| format!("f{i}"))}
            >
                <div
                    role="presentation"
                    style={format!("height:{}px;padding-top:{}px", visible.len() as i32 * ROW, first as i32 * ROW)}
                >
                    for &i in drawn.iter() {
                        <Row
                            key={i}
                            ui={props.ui.clone()}
                            value={props.value.clone()}
                            highlight={highlight.among([&*fields[i].path].into_iter())}
                            {i}
                            collapsed={collapsed.contains(&id(&fields[i]))}
                            at_cursor={*cursor == Some(i)}
                            toggle={toggle.clone()}
                            cursor={cursor.setter()}
                        />
                    }
                </div>
            </div>
        </>
    }
}

/// Returns the path by which a field is highlighted, if it has one.
fn path(field: &Field) -> Option<Rc<str>> {
    (!field.path.is_empty()).then(|| field.path.as_str().into())
}

#[derive(Properties, PartialEq)]
struct RowProps {
    ui: Ui,
    value: Ptr<Value>,
    highlight: FieldHighlight,
    i: usize,
    collapsed: bool,
    at_cursor: bool,
    cursor: UseStateSetter<Option<usize>>,
    /// Expands or collapses a branch. `None` toggles it.
    toggle: Callback<(Id, Option<bool>)>,
}

#[component(Row)]
fn row(props: &RowProps) -> Html {
    let RowProps { ref highlight, i, collapsed, at_cursor, ref toggle, .. } = *props;
    let t = props.ui.t;
    let field: &Field = &props.value.fields[i];
    let (hue, pattern) = highlight.style(&field.path);
    let (link, over) = (props.ui.highlight.clone(), path(field));
    let enter = Callback::from(move |_: MouseEvent| link.dispatch(HighlightAction::Hover(over.clone())));
    let link = props.ui.highlight.clone();
    let leave = Callback::from(move |_: MouseEvent| link.dispatch(HighlightAction::Hover(None)));
    let (link, value, toggle) = (props.ui.highlight.clone(), props.value.clone(), toggle.clone());
    let cursor = props.cursor.clone();
    let click = Callback::from(move |_: MouseEvent| {
        cursor.set(Some(i));
        match &value.fields[i] {
            field if !field.leaf => toggle.emit((id(field), None)),
            field => path(field).into_iter().for_each(|path| link.dispatch(HighlightAction::Toggle(path))),
        }
    });
    let range = range(&props.value, i);
    let highlighted = highlight.is(&field.path);
    let note = (field.leaf && field.origin != Origin::User && field.origin != Origin::Unknown)
        .then(|| t.s(origin_key(field.origin)));
    let has_wire = field.number > 0;
    html! {
        <div
            class={classes!("tree-row", highlighted.then_some("highlighted"), at_cursor.then_some("at-cursor"))}
            role="treeitem"
            id={format!("f{i}")}
            aria-level={(field.depth + 1).to_string()}
            aria-selected={(highlight.state.pinned.as_deref() == Some(&*field.path)).to_string()}
            aria-expanded={(!field.leaf).then(|| (!collapsed).to_string())}
            data-h={(hue > 0).then(|| hue.to_string())}
            data-f={field.path.clone()}
            onmouseenter={enter}
            onmouseleave={leave}
            onclick={click}
        >
            <span class="field-name" style={format!("padding-left:{}px", u32::from(field.depth) * 12)}>
                <span class="expander" aria-hidden="true">
                    { if field.leaf { "" } else if collapsed { "▸" } else { "▾" } }
                </span>
                <span
                    class={if hue > 0 { "underlined" } else { "" }}
                    data-h={(hue > 0).then(|| hue.to_string())}
                    data-p={(hue > 0).then(|| pattern.to_string())}
                    lang="en"
                >
                    { label(&field.path, &field.name) }
                </span>
                { " " }
                <span class="dim-text">{ note.unwrap_or("") }</span>
            </span>
            <span class="field-type" lang="en">
                { if has_wire { format!("{} · {}", field.number, wire(field.wire)) } else { String::new() } }
            </span>
            <span class="of">
                { range.map(|(a, b)| format!("{a:03x}–{:03x}", b.saturating_sub(1))).unwrap_or_default() }
            </span>
            <span class="field-length">{ range.map(|(a, b)| (b - a).to_string()).unwrap_or_default() }</span>
        </div>
    }
}
