//! A virtualized hex grid linked to fields. The arrow keys move a byte cursor, and Enter pins the field under it.

use protocol::query::{Field, Layer};
use yew::prelude::*;

use super::cells::{Cells, byte_under_pointer, letters, styled_bytes};
use super::scroll_to_field::use_scroll_to_field;
use crate::highlight::use_highlight;
use crate::state::components::cells::{field_at, first_byte};
use crate::state::components::hex::shift;
use crate::state::highlight::HighlightAction;
use crate::state::ptr::Ptr;
use crate::ui::Ui;

/// Returns the row height in px. Rows of eight bytes are used on touch screens, so they are taller.
pub fn row_height(wide: usize) -> i32 {
    if wide == 8 { 24 } else { 20 }
}

/// Returns a scroll handler that keeps `top` at the first visible row of a grid.
pub fn track_top_row(top: UseStateSetter<usize>, row_height: i32) -> Callback<Event> {
    Callback::from(move |e: Event| {
        if let Some(element) = e.target_dyn_into::<web_sys::Element>() {
            top.set((element.scroll_top() / row_height).max(0) as usize);
        }
    })
}

/// Refers to a layer of a query result without copying it.
pub struct LayerRef<W: 'static> {
    pub result: Ptr<W>,
    pub fields: fn(&W) -> &[Field],
    pub layer: fn(&W, usize) -> Option<&Layer>,
    pub index: usize,
}

impl<W> Clone for LayerRef<W> {
    fn clone(&self) -> Self {
        LayerRef { result: self.result.clone(), fields: self.fields, layer: self.layer, index: self.index }
    }
}

impl<W> PartialEq for LayerRef<W> {
    fn eq(&self, other: &Self) -> bool {
        self.result == other.result && self.index == other.index
    }
}

#[derive(Properties)]
pub struct Props<W: 'static> {
    pub ui: Ui,
    pub at: LayerRef<W>,
    pub label: AttrValue,
    /// The maximum number of visible rows.
    pub rows: usize,
    /// Bytes per row.
    #[prop_or(16)]
    pub wide: usize,
    /// Shows an ASCII column.
    #[prop_or(true)]
    pub text: bool,
    /// The initial scroll position, as a byte offset.
    #[prop_or_default]
    pub open_at: Option<usize>,
}

impl<W> PartialEq for Props<W> {
    fn eq(&self, other: &Self) -> bool {
        self.ui == other.ui
            && self.at == other.at
            && self.label == other.label
            && self.rows == other.rows
            && self.wide == other.wide
            && self.text == other.text
    }
}

#[component(Hex)]
pub fn hex<W: 'static>(props: &Props<W>) -> Html {
    let node = use_node_ref();
    let top = use_state_eq(|| 0usize);
    let cursor = use_state(|| None::<usize>);
    let highlight = use_highlight();
    let result = &props.at.result;
    let fields = (props.at.fields)(result);
    let layer = (props.at.layer)(result, props.at.index);
    let wide = props.wide;
    let high = row_height(wide);

    let first_row = layer
        .zip(props.open_at)
        .map(|(layer, byte)| (byte.saturating_sub(layer.at as usize) + shift(layer, wide)) / wide);
    use_effect_with((node.clone(), first_row), move |(node, row)| {
        if let Some((element, row)) = node.cast::<web_sys::Element>().zip(*row) {
            element.set_scroll_top(row.saturating_sub(1) as i32 * high);
        }
    });
    let field_row = layer.zip(highlight.scroll_target()).and_then(|(layer, path)| {
        let byte = first_byte(layer, fields, path)?.saturating_sub(layer.at as usize);
        Some((byte + shift(layer, wide)) / wide)
    });
    let rows = props.rows as i32;
    use_scroll_to_field(&node, field_row, move |element, row| {
        let (row, first) = (row as i32, element.scroll_top() / high);
        if row < first || row >= first + rows - 1 {
            element.set_scroll_top((row - rows / 3).max(0) * high);
        }
    });

    let Some(layer) = layer else { return Html::default() };
    let base = layer.at as usize;
    let len = layer.data.len();
    let free = shift(layer, wide);
    let total_rows = (len + free).div_ceil(wide);
    let bytes = move |row: usize| ((row * wide).saturating_sub(free), ((row + 1) * wide - free).min(len));
    let shown = props.rows.min(total_rows.max(1));
    let first = (*top).min(total_rows.saturating_sub(1));
    let last = (first + shown + 2).min(total_rows);
    let start = bytes(first).0;
    let styled =
        styled_bytes(layer, fields, &highlight, start, if last == 0 { 0 } else { bytes(last - 1).1 });

    let onscroll = track_top_row(top.setter(), high);
    let go = {
        let (cursor, link, node) = (cursor.clone(), props.ui.dispatcher.clone(), node.clone());
        let at = props.at.clone();
        move |byte: usize| {
            cursor.set(Some(byte));
            let fields = (at.fields)(&at.result);
            if let Some(layer) = (at.layer)(&at.result, at.index) {
                link.dispatch(HighlightAction::Hover(field_at(layer, fields, base + byte)));
            }
            if let Some(element) = node.cast::<web_sys::Element>() {
                let row = ((byte + free) / wide) as i32;
                let first = element.scroll_top() / high;
                if row < first {
                    element.set_scroll_top(row * high);
                } else if row >= first + rows {
                    element.set_scroll_top((row - rows + 1) * high);
                }
            }
        }
    };
    let onkeydown = {
        let (go, cursor, at, link) =
            (go.clone(), cursor.clone(), props.at.clone(), props.ui.dispatcher.clone());
        let page = props.rows * wide;
        Callback::from(move |e: KeyboardEvent| {
            if e.alt_key() || e.ctrl_key() || e.meta_key() {
                return;
            }
            let here = (*cursor).unwrap_or(0);
            let end = len.saturating_sub(1);
            let next = match e.key().as_str() {
                "ArrowRight" => here + usize::from(cursor.is_some()),
                "ArrowLeft" => here.saturating_sub(1),
                "ArrowDown" => here + wide,
                "ArrowUp" => here.checked_sub(wide).unwrap_or(here),
                "PageDown" => here + page,
                "PageUp" => here.saturating_sub(page),
                "Home" => 0,
                "End" => end,
                "Enter" => {
                    let fields = (at.fields)(&at.result);
                    let layer = (at.layer)(&at.result, at.index);
                    if let Some(path) = layer.and_then(|l| field_at(l, fields, base + here)) {
                        link.dispatch(HighlightAction::Toggle(path));
                    }
                    e.prevent_default();
                    return;
                }
                _ => return,
            };
            e.prevent_default();
            go(next.min(end));
        })
    };
    let under = {
        let at = props.at.clone();
        move |e: &MouseEvent| {
            let ((byte, _), layer) = (byte_under_pointer(e)?, (at.layer)(&at.result, at.index)?);
            Some((byte, field_at(layer, (at.fields)(&at.result), base + byte)))
        }
    };
    let (link, over) = (props.ui.dispatcher.clone(), under.clone());
    let onmousemove = Callback::from(move |e| {
        over(&e).into_iter().for_each(|(_, path)| link.dispatch(HighlightAction::Hover(path)))
    });
    let link = props.ui.dispatcher.clone();
    let onclick = Callback::from(move |e| {
        let Some((byte, path)) = under(&e) else { return };
        go(byte);
        path.into_iter().for_each(|path| link.dispatch(HighlightAction::Toggle(path)));
    });
    let active = cursor.map(|byte| AttrValue::from(format!("b{}-{byte}", props.at.index)));
    html! {
        <div
            class="hex-box"
            ref={node}
            style={format!("height:{}px;--hex-row:{high}px", shown as i32 * high)}
            {onscroll}
            tabindex="0"
            role="grid"
            aria-label={props.label.clone()}
            aria-rowcount={total_rows.to_string()}
            aria-activedescendant={active.clone()}
            {onkeydown}
            {onmousemove}
            {onclick}
        >
            <div
                class="hex"
                role="presentation"
                style={format!("height:{}px;padding-top:{}px", total_rows as i32 * high, first as i32 * high)}
            >
                { for (first..last).map(|row| {
                    let (from, to) = bytes(row);
                    let slice = &styled[from - start..to - start];
                    let blank = |column: usize| html! {
                        <span class={classes!("byte", (column == 8).then_some("mid"))} role="gridcell" />
                    };
                    let cursor = cursor.filter(|at| (from..to).contains(at)).zip(active.clone());
                    html! {
                        <div class="hex-row" role="row" aria-rowindex={(row + 1).to_string()} key={row}>
                            <span class="off" role="rowheader">{ format!("{:04x}", base + from) }</span>
                            { for (0..if row == 0 { free } else { 0 }).map(blank) }
                            <Cells styled={slice.to_vec()} {from} column={(from + free) % wide} {cursor} />
                            { for (to + free - row * wide..wide).map(blank) }
                            if props.text { { letters(slice, from) } }
                        </div>
                    }
                }) }
            </div>
        </div>
    }
}
