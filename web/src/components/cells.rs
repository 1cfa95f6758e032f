//! The byte cells that all hex grids share: each byte's field and style, and hit testing.
//!
//! A screen shows about a thousand bytes, so adjacent bytes of one style share an element, a row is rendered again only
//! when its styles change, and the grid handles the events of all cells.

use protocol::query::{Field, Layer};
use yew::prelude::*;

use super::origin::origin_class;
use crate::state::components::cells::cells;
use crate::state::highlight::FieldHighlight;

/// A byte and its style.
#[derive(Clone, Copy, PartialEq)]
pub struct StyledByte {
    byte: u8,
    /// Hue and pattern; 0 for fields that the user did not write.
    slot: (u8, u8),
    /// The CSS class of the field's origin otherwise. Ciphertext has none.
    pub origin: Option<&'static str>,
    kind: Option<&'static str>,
    /// The CSS class that links it to the highlighted field.
    pub link: Option<&'static str>,
}

/// Returns the styled bytes `from..to` of a layer, truncated to its data.
pub fn styled_bytes(
    layer: &Layer,
    fields: &[Field],
    highlight: &FieldHighlight,
    from: usize,
    to: usize,
) -> Vec<StyledByte> {
    let cells = cells(layer, fields, highlight, layer.at as usize + from, layer.at as usize + to);
    let mut bytes = layer.data.iter().skip(from);
    let mut styled = Vec::with_capacity(cells.len());
    for run in cells.chunk_by(|a, b| a.field.map(core::ptr::from_ref) == b.field.map(core::ptr::from_ref)) {
        let field = run[0].field;
        let slot = field.map_or((0, 0), |f| highlight.style(&f.path));
        let origin = field.filter(|f| f.leaf && slot.0 == 0).map(|f| origin_class(f.origin));
        for (cell, &byte) in run.iter().zip(&mut bytes) {
            let kind = cell.tag.then_some("tag-byte").or((byte == 0 && field.is_none()).then_some("zero"));
            let link = cell
                .highlight
                .then_some("highlighted")
                .or(cell.chain.then_some("chain"))
                .or(cell.copy.then_some("copy"));
            styled.push(StyledByte { byte, slot, origin, kind, link });
        }
    }
    styled
}

/// Formats a hue or a pattern as an attribute value.
fn digit(n: u8) -> Option<&'static str> {
    "012345678".get(usize::from(n)..=usize::from(n)).filter(|_| n > 0)
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub styled: Vec<StyledByte>,
    /// The offset of the first byte in its layer's data.
    pub from: usize,
    #[prop_or_default]
    pub column: usize,
    /// The offset and element ID of the cursor, if it is in this row.
    #[prop_or_default]
    pub cursor: Option<(usize, AttrValue)>,
    /// The row is ciphertext beside the plaintext. Screen readers treat it as one cell.
    #[prop_or_default]
    pub encrypted: bool,
}

/// Renders a row of bytes in hex.
#[component(Cells)]
pub fn row_cells(props: &Props) -> Html {
    let cursor = |n: usize| props.cursor.as_ref().filter(|(at, _)| *at == props.from + n).map(|(_, id)| id);
    let numbered: Vec<(usize, &StyledByte)> = props.styled.iter().enumerate().collect();
    let runs = numbered.chunk_by(|(m, a), (n, b)| {
        StyledByte { byte: b.byte, ..**a } == **b && props.column + n != 8 && cursor(*m) == cursor(*n)
    });
    let one = |run: &[(usize, &StyledByte)]| {
        let (n, cell) = run[0];
        let class = classes!(
            "byte",
            (props.column + n == 8).then_some("mid"),
            cell.kind,
            cell.link,
            cell.origin,
            cursor(n).map(|_| "at-cursor")
        );
        let digits =
            |byte: u8| [byte >> 4, byte & 15].map(|d| char::from(b"0123456789abcdef"[usize::from(d)]));
        let text: String =
            run.iter().map(|(_, cell)| digits(cell.byte)).flat_map(|[a, b]| [' ', a, b]).skip(1).collect();
        html! {
            <span
                {class}
                id={cursor(n).cloned()}
                role={(!props.encrypted).then_some("gridcell")}
                data-at={(props.from + n).to_string()}
                data-h={digit(cell.slot.0)}
                data-p={digit(cell.slot.1)}
            >
                { text }
            </span>
        }
    };
    html! {
        <span class="cells" role={if props.encrypted { "gridcell" } else { "presentation" }}>
            { for runs.map(one) }
        </span>
    }
}

/// Renders a row of bytes as ASCII. `from` is the offset of the first.
pub fn letters(styled: &[StyledByte], from: usize) -> Html {
    let active_hue = |cell: &StyledByte| (cell.link == Some("highlighted")).then_some(cell.slot.0);
    let letter =
        |cell: &StyledByte| if (0x20..0x7f).contains(&cell.byte) { char::from(cell.byte) } else { '·' };
    html! {
        <span class="ascii" role="gridcell" data-at={from.to_string()}>
            for run in styled.chunk_by(|a, b| active_hue(a) == active_hue(b)) {
                <i
                    class={active_hue(&run[0]).map(|_| "highlighted")}
                    data-h={active_hue(&run[0]).and_then(digit)}
                >
                    { run.iter().map(letter).collect::<String>() }
                </i>
            }
        </span>
    }
}

/// Returns the offset of the byte under the pointer, and whether its row is [`Props::encrypted`].
pub fn byte_under_pointer(e: &MouseEvent) -> Option<(usize, bool)> {
    let run = e.target_dyn_into::<web_sys::Element>()?.closest("[data-at]").ok()??;
    let columns = if run.class_name() == "ascii" { 1 } else { 3 };
    let first: usize = run.get_attribute("data-at")?.parse().ok()?;
    let (place, count) =
        (run.get_bounding_client_rect(), run.text_content()?.chars().count().div_ceil(columns));
    let before = (f64::from(e.client_x()) - place.left()) / place.width() * count as f64;
    Some((first + (before as usize).min(count - 1), !run.has_attribute("role")))
}
