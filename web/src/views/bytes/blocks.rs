//! A hex grid with the ciphertext beside its plaintext. With 16 bytes per row, a row is one AES-CBC block. The arrow
//! keys move a cursor over the plaintext, and Enter pins the field under it.

use i18n::{Msg, msg, say};
use protocol::lesson::Part;
use protocol::query::{Form, Layer, Value};
use yew::prelude::*;

use crate::components::cells::{Cells, StyledByte, byte_under_pointer, letters, styled_bytes};
use crate::components::hex::track_top_row;
use crate::components::scroll_to_field::use_scroll_to_field;
use crate::components::size::use_size;
use crate::highlight::use_highlight;
use crate::state::components::cells::{Link, field_at, first_byte};
use crate::state::highlight::HighlightAction;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::bytes::layers::ciphertext_start;
use crate::ui::Ui;

const ROW: i32 = 20;
/// The number of bytes shown of a part outside the ciphertext.
const PART_BYTES: usize = 16;

/// Returns the width in characters of rows of `row_bytes` bytes, with margins. It mirrors `.blocks` in the CSS.
pub fn columns(row_bytes: usize, encrypted: bool) -> i32 {
    match (row_bytes, encrypted) {
        (16, true) => 111,
        (16, false) => 76,
        (_, true) => 72,
        (_, false) => 43,
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub value: Ptr<Value>,
    /// Indexes of the plaintext layer and of the ciphertext layer.
    pub plain: usize,
    pub encrypted: Option<usize>,
    /// Locale keys of the headings: for the ciphertext, and for a value that is not encrypted.
    pub headings: [Msg; 2],
    /// The maximum number of visible rows.
    pub rows: usize,
    /// Bytes per row: 16, or 8 where those do not fit.
    pub row_bytes: usize,
}

#[component(Blocks)]
pub fn blocks(props: &Props) -> Html {
    let node = use_node_ref();
    let top = use_state_eq(|| 0usize);
    let cursor = use_state(|| None::<usize>);
    let highlight = use_highlight();
    let (v, row_bytes) = (&props.value, props.row_bytes);
    let show = {
        let node = node.clone();
        move |byte: usize| {
            let Some(element) = node.cast::<web_sys::Element>() else { return };
            let rows = element.client_height() / ROW;
            let (row, first) = ((byte / row_bytes) as i32, element.scroll_top() / ROW);
            if row < first || row >= first + rows - 1 {
                element.set_scroll_top((row - (rows - 1) / 2).max(0) * ROW);
            }
        }
    };
    let (field, show_field) = (v.layers.get(props.plain).zip(highlight.scroll_target()), show.clone());
    let field_start = field.and_then(|(layer, path)| first_byte(layer, &v.fields, path));
    use_scroll_to_field(&node, field_start, move |_, byte| show_field(byte));
    let followed = v.layers.get(props.plain).zip(highlight.default.as_ref());
    let followed = followed.and_then(|(layer, path)| first_byte(layer, &v.fields, path));
    let (show_followed, is_followed) = (show.clone(), highlight.active() == highlight.default.as_ref());
    let size = use_size(&node);
    use_effect_with((followed, size), move |(byte, _)| {
        byte.filter(|_| is_followed).into_iter().for_each(show_followed)
    });
    let shift = props.encrypted.and_then(|i| v.layers.get(i)).map_or(0, |l| ciphertext_start(l) as usize);
    {
        let show = show.clone();
        use_effect_with(v.flipped.map(|offset| (offset as usize).saturating_sub(shift)), move |flipped| {
            flipped.iter().copied().for_each(show);
        });
    }
    let (marked, reveal) = (highlight.bytes, show.clone());
    use_effect_with(marked, move |marked| marked.iter().for_each(|(from, _)| reveal(*from as usize)));
    let Some(layer) = v.layers.get(props.plain) else { return Html::default() };
    let encrypted = props.encrypted.and_then(|i| v.layers.get(i));
    let len = layer.data.len();
    let cipher_len = encrypted
        .and_then(|l| l.parts.iter().find(|p| p.name == "ciphertext"))
        .map_or(0, |p| (p.end - p.start) as usize);
    let total = len.max(cipher_len).div_ceil(row_bytes);
    let first = (*top).min(total.saturating_sub(1));
    let last = (first + props.rows + 2).min(total);
    let mut plain_cells =
        styled_bytes(layer, &v.fields, &highlight, (first * row_bytes).min(len), (last * row_bytes).min(len));
    for (offset, cell) in ((first * row_bytes) as u32..).zip(&mut plain_cells) {
        cell.link =
            marked.filter(|(from, to)| (from..=to).contains(&&offset)).map(|_| Link::Value).or(cell.link);
    }
    let hidden = encrypted.map(|l| {
        styled_bytes(
            l,
            &v.fields,
            &highlight,
            shift + first * row_bytes,
            (shift + last * row_bytes).min(shift + cipher_len),
        )
    });
    let onscroll = track_top_row(top.setter(), ROW);
    let onkeydown = {
        let (cursor, link, value, plain, page) =
            (cursor.clone(), props.ui.dispatcher.clone(), v.clone(), props.plain, props.rows * row_bytes);
        let view = props.ui.dispatcher.clone();
        Callback::from(move |e: KeyboardEvent| {
            if e.alt_key() || e.ctrl_key() || e.meta_key() {
                return;
            }
            let Some(layer) = value.layers.get(plain) else { return };
            let here = (*cursor).unwrap_or(0);
            let next = match e.key().as_str() {
                "ArrowRight" => here + usize::from(cursor.is_some()),
                "ArrowLeft" => here.saturating_sub(1),
                "ArrowDown" => here + row_bytes,
                "ArrowUp" => here.checked_sub(row_bytes).unwrap_or(here),
                "PageDown" => here + page,
                "PageUp" => here.saturating_sub(page),
                "Home" => 0,
                "End" => len,
                "Enter" => {
                    if let Some(path) = field_at(layer, &value.fields, here) {
                        link.dispatch(HighlightAction::Toggle(path));
                    }
                    view.dispatch(ViewAction::Byte(here as u32));
                    e.prevent_default();
                    return;
                }
                _ => return,
            }
            .min(len.saturating_sub(1));
            e.prevent_default();
            cursor.set(Some(next));
            show(next);
            link.dispatch(HighlightAction::Hover(field_at(layer, &value.fields, next)));
        })
    };
    let under = {
        let (value, plain, encrypted) = (v.clone(), props.plain, props.encrypted);
        move |e: &MouseEvent| {
            let (byte, hidden) = byte_under_pointer(e)?;
            let layer = value.layers.get(encrypted.filter(|_| hidden).unwrap_or(plain))?;
            Some(field_at(layer, &value.fields, byte))
        }
    };
    let (link, over) = (props.ui.dispatcher.clone(), under.clone());
    let onmousemove = Callback::from(move |e| {
        over(&e).into_iter().for_each(|path| link.dispatch(HighlightAction::Hover(path)))
    });
    let link = props.ui.dispatcher.clone();
    let (place, view) = (cursor.setter(), props.ui.dispatcher.clone());
    let onclick = Callback::from(move |e| {
        under(&e).flatten().into_iter().for_each(|path| link.dispatch(HighlightAction::Toggle(path)));
        // A byte is also in a field, so it is selected last.
        if let Some((byte, hidden)) = byte_under_pointer(&e) {
            let byte = (byte - if hidden { shift } else { 0 }).min(len.saturating_sub(1));
            place.set(Some(byte));
            view.dispatch(ViewAction::Byte(byte as u32));
        }
    });
    let active = cursor.map(|byte| AttrValue::from(format!("x{byte}")));
    let t = props.ui.t;
    let is_listed = |name: &str| !matches!(name, "ciphertext" | "framing" | "opaque");
    html! {
        <div
            class={classes!("blocks", (encrypted.is_some() && row_bytes == 16).then_some("paired"))}
            style={format!("--bytes:{row_bytes}")}
        >
            <div class="hex-row head" aria-hidden="true">
                if let Some(l) = encrypted {
                    <span class="off">
                        <span class="label">{ if l.block > 0 { t.s(msg::BYTES_BLOCK) } else { "" } }</span>
                    </span>
                    <span class="half"><span class="label cut">{ t.s(props.headings[0]) }</span></span>
                }
                <span
                    class="off"
                />
                <span class="half">
                    <span class="label cut">
                        { t.s(if encrypted.is_some() { msg::BYTES_PLAIN } else { props.headings[1] }) }
                    </span>
                </span>
                <span class="ascii"><span class="label">{ t.s(msg::LAYER_TEXT) }</span></span>
            </div>
            if let Some(l) = encrypted.or(Some(layer).filter(|l| l.form == Form::Stored)) {
                <div class="parts" data-part={Part::Prefix.name()}>
                    for p in l.parts.iter().filter(|p| is_listed(&p.name)) {
                        { part(l, &p.name, p.start as usize, p.end as usize) }
                    }
                </div>
            }
            <div
                class="scroll"
                ref={node}
                style={format!("--all:{}px", total.max(1) as i32 * ROW)}
                {onscroll}
                {onkeydown}
                {onmousemove}
                {onclick}
                tabindex="0"
                role="grid"
                aria-label={say!(t, msg::BYTES_GRID, name = layer.name)}
                aria-rowcount={total.to_string()}
                aria-activedescendant={active.clone()}
            >
                <div
                    class="hex"
                    role="presentation"
                    style={format!("height:{}px;padding-top:{}px", total as i32 * ROW, first as i32 * ROW)}
                >
                    { for (first..last).map(|row| {
                        // Padding may fill a last row of its own.
                        let from = row * row_bytes;
                        let offset = from - first * row_bytes;
                        let plain_row = row_cells(&plain_cells, offset, row_bytes);
                        let cursor = cursor.filter(|at| at / row_bytes == row).zip(active.clone());
                        html! {
                            <div class="hex-row" role="row" aria-rowindex={(row + 1).to_string()} key={row}>
                                if let (Some(l), Some(cells)) = (encrypted, &hidden) {
                                    <span class="off" role="gridcell">
                                        if l.block > 0 {
                                            { (from / usize::from(l.block)).to_string() }
                                        } else {
                                            { format!("{:04x}", shift + from) }
                                        }
                                    </span>
                                    <span class="half" role="presentation">
                                        <Cells
                                            styled={row_cells(cells, offset, row_bytes).to_vec()}
                                            from={shift + from}
                                            encrypted=true
                                        />
                                    </span>
                                }
                                <span
                                    class="off"
                                    role="rowheader"
                                >
                                    { format!("{from:04x}") }
                                </span>
                                <span class="half" role="presentation">
                                    <Cells styled={plain_row.to_vec()} {from} {cursor} />
                                </span>
                                { letters(plain_row, from) }
                            </div>
                        }
                    }) }
                </div>
            </div>
            if layer.total as usize > len {
                <p class="label">{ say!(t, msg::TEXT_MORE, n = i18n::num(layer.total - len as u32)) }</p>
            }
        </div>
    }
}

/// Returns the cells of the row that starts at `from`.
fn row_cells(cells: &[StyledByte], from: usize, row_bytes: usize) -> &[StyledByte] {
    &cells[from.min(cells.len())..(from + row_bytes).min(cells.len())]
}

/// Renders a part of the value outside the ciphertext, such as its prefix or IV.
fn part(l: &Layer, name: &str, start: usize, end: usize) -> Html {
    let data = l.data.get(start..end.min(l.data.len())).unwrap_or_default();
    let text = if matches!(name, "prefix" | "key" | "keyID") {
        String::from_utf8_lossy(data).into_owned()
    } else {
        data.iter().take(PART_BYTES).map(|b| format!("{b:02x} ")).collect::<String>()
            + if data.len() > PART_BYTES { "…" } else { "" }
    };
    html! {
        <div><span class="label" lang="en">{ name.to_string() }</span><code lang="en">{ text }</code></div>
    }
}
