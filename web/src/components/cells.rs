//! The byte cells that all hex grids share: the mark, and hit testing.
//!
//! A screen shows about a thousand bytes, so adjacent bytes of one style share an element, a row is rendered again only
//! when its styles change, and the grid handles the events of all cells.

use protocol::query::{Field, Layer};
use yew::prelude::*;

use crate::state::components::cells::{Link, links};
use crate::state::highlight::Highlight;

/// A byte, and what it has to do with the highlighted field.
#[derive(Clone, Copy, PartialEq)]
pub struct StyledByte {
    byte: u8,
    pub link: Option<Link>,
}

/// Returns the styled bytes `from..to` of a layer, truncated to its data.
pub fn styled_bytes(
    layer: &Layer,
    fields: &[Field],
    highlight: &Highlight,
    from: usize,
    to: usize,
) -> Vec<StyledByte> {
    let links = links(layer, fields, highlight, layer.at as usize + from, layer.at as usize + to);
    layer.data.iter().skip(from).zip(links).map(|(&byte, link)| StyledByte { byte, link }).collect()
}

fn link_class(link: Link) -> &'static str {
    match link {
        Link::Value => "highlighted",
        Link::Related => "related",
    }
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
    let runs = numbered
        .chunk_by(|(m, a), (n, b)| a.link == b.link && props.column + n != 8 && cursor(*m) == cursor(*n));
    let one = |run: &[(usize, &StyledByte)]| {
        let (n, cell) = run[0];
        let class = classes!(
            "byte",
            (props.column + n == 8).then_some("mid"),
            cell.link.map(link_class),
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
    let is_marked = |cell: &StyledByte| cell.link == Some(Link::Value);
    let letter =
        |cell: &StyledByte| if (0x20..0x7f).contains(&cell.byte) { char::from(cell.byte) } else { '·' };
    html! {
        <span class="ascii" role="gridcell" data-at={from.to_string()}>
            for run in styled.chunk_by(|a, b| is_marked(a) == is_marked(b)) {
                <i class={is_marked(&run[0]).then_some("highlighted")}>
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
