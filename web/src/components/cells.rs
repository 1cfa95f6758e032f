//! The byte cells that all hex grids share: each byte's field and style, and hit testing.
//!
//! A screen shows about a thousand bytes, so adjacent bytes of one style share an element, a row is rendered again only
//! when its styles change, and the grid handles the events of all cells.

use std::rc::Rc;

use protocol::query::{Field, Layer, Mark, Role};
use yew::prelude::*;

use super::tree::origin_class;
use crate::state::highlight::{FieldHighlight, related};

/// The field and highlight state of one byte.
#[derive(Clone, Copy, Default)]
struct Cell<'a> {
    /// The innermost field whose value or tag contains the byte.
    field: Option<&'a Field>,
    tag: bool,
    highlight: bool,
    chain: bool,
    copy: bool,
}

/// Returns the cell of each byte in `from..to`.
fn cells<'a>(
    layer: &Layer,
    fields: &'a [Field],
    highlight: &FieldHighlight,
    from: usize,
    to: usize,
) -> Vec<Cell<'a>> {
    let mut cells = vec![Cell::default(); to.saturating_sub(from)];
    for mark in &layer.marks {
        let (start, end) = (mark.start as usize, mark.end as usize);
        if end <= from || start >= to {
            continue;
        }
        let Some(field) = fields.get(mark.field as usize) else { continue };
        let highlighted = highlight.is(&field.path);
        for cell in &mut cells[start.max(from) - from..end.min(to) - from] {
            match mark.role {
                Role::Value | Role::Tag | Role::Covers => {
                    // Inner fields follow their parents. Among fields that share a cipher block, the highlighted wins.
                    if (field.leaf && !cell.highlight) || cell.field.is_none() || (highlighted && field.leaf)
                    {
                        cell.field = Some(field);
                        cell.tag = mark.role == Role::Tag;
                    }
                    cell.highlight |= highlighted;
                }
                Role::Chain => cell.chain |= highlighted,
                Role::Copy => cell.copy |= highlighted,
            }
        }
    }
    cells
}

/// Returns the offset of a field in a layer. A protobuf map has no bytes of its own, so its entries count too.
pub fn first_byte(layer: &Layer, fields: &[Field], path: &str) -> Option<usize> {
    layer
        .marks
        .iter()
        .filter(|m| matches!(m.role, Role::Value | Role::Tag | Role::Covers))
        .filter(|m| fields.get(m.field as usize).is_some_and(|f| related(path, &f.path)))
        .map(|m: &Mark| m.start as usize)
        .min()
}

/// Returns the path of the innermost field that contains a byte.
pub fn field_at(layer: &Layer, fields: &[Field], byte: usize) -> Option<Rc<str>> {
    layer
        .marks
        .iter()
        .filter(|m| matches!(m.role, Role::Value | Role::Tag | Role::Covers))
        .filter(|m| (m.start as usize..m.end as usize).contains(&byte))
        .filter_map(|m| fields.get(m.field as usize))
        .max_by_key(|f| (f.leaf, f.depth))
        .map(|f| f.path.as_str().into())
}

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
            let kind = cell.tag.then_some("t").or((byte == 0 && field.is_none()).then_some("zero"));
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
            "b",
            (props.column + n == 8).then_some("mid"),
            cell.kind,
            cell.link,
            cell.origin,
            cursor(n).map(|_| "cur")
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
        <span class="asc" role="gridcell" data-at={from.to_string()}>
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
    let columns = if run.class_name() == "asc" { 1 } else { 3 };
    let first: usize = run.get_attribute("data-at")?.parse().ok()?;
    let (place, count) =
        (run.get_bounding_client_rect(), run.text_content()?.chars().count().div_ceil(columns));
    let before = (f64::from(e.client_x()) - place.left()) / place.width() * count as f64;
    Some((first + (before as usize).min(count - 1), !run.has_attribute("role")))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::state::Ptr;
    use protocol::query::Origin;

    fn layer() -> (Vec<Field>, Layer) {
        let field = |path: &str, depth, leaf| Field {
            path: path.into(),
            depth,
            leaf,
            origin: Origin::User,
            ..Field::default()
        };
        let fields = vec![field("spec", 0, false), field("spec.image", 1, true)];
        let mark = |field, start, end, role| Mark { field, start, end, role };
        let marks = vec![
            mark(0, 0, 2, Role::Tag),
            mark(0, 2, 9, Role::Value),
            mark(1, 2, 4, Role::Tag),
            mark(1, 4, 9, Role::Value),
        ];
        (fields, Layer { total: 10, data: vec![0; 10], marks, ..Layer::default() })
    }

    #[test]
    fn a_byte_belongs_to_its_innermost_field() {
        let (fields, layer) = layer();
        assert_eq!(field_at(&layer, &fields, 1).as_deref(), Some("spec"));
        assert_eq!(field_at(&layer, &fields, 5).as_deref(), Some("spec.image"));
        assert_eq!(field_at(&layer, &fields, 9), None);
        assert_eq!(first_byte(&layer, &fields, "spec.image"), Some(2));
        let entries = Layer { marks: layer.marks[2..].to_vec(), ..layer };
        assert_eq!(["spec", "spe"].map(|path| first_byte(&entries, &fields, path)), [Some(2), None]);
    }

    #[test]
    fn tag_bytes_are_distinguished_from_the_value() {
        let (fields, layer) = layer();
        let highlight = FieldHighlight { state: Default::default(), slots: Ptr::default() };
        let cells = cells(&layer, &fields, &highlight, 0, 10);
        let tags: Vec<bool> = cells.iter().map(|c| c.tag).collect();
        assert_eq!(tags, [true, true, true, true, false, false, false, false, false, false]);
    }
}
