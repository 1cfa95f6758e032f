//! *Explained*: a row for each field of a layer, in byte order. The rows of JSON are its text.

use std::rc::Rc;

use i18n::{T, msg, num, outline as words, say};
use protocol::lesson::Part;
use protocol::query::outline::{Node, NodeKind, SegmentKind};
use protocol::query::{Form, Layer, Value};
use web_sys::HtmlElement;
use yew::prelude::*;

use super::node_panel::segment_hex;
use crate::components::size::use_size;
use crate::dom;
use crate::highlight::use_highlight;
use crate::state::highlight::{Highlight, HighlightAction};
use crate::state::ptr::Ptr;
use crate::state::views::bytes::rows::{self, Folding, Row, featured, node_at, node_of, subtree};
use crate::ui::{Ui, hex_text};

/// The height of the column headers, in px.
const HEADER: i32 = 24;

/// What a click or a key does to a row.
#[derive(Clone, Copy, PartialEq)]
enum Gesture {
    Move,
    SetOpen(bool),
    /// Selects a leaf's field in every pane.
    Pin,
}

impl Gesture {
    fn activating(row: &Row) -> Gesture {
        row.open.map_or(Gesture::Pin, |open| Gesture::SetOpen(!open))
    }
}

fn field(node: &Node) -> Option<Rc<str>> {
    (!node.path.is_empty()).then(|| node.path.as_str().into())
}

/// The rows of a layer and the selection among them, which the figure and the detail share.
#[derive(Clone, PartialEq)]
pub struct Outline {
    pub value: Ptr<Value>,
    /// The index of the layer.
    index: usize,
    rows: Vec<Row>,
    selected: Option<usize>,
    /// Whether it is the layer whose bytes a lesson can mark or ask for.
    pub is_innermost: bool,
    /// The offset of a byte of this layer that was tampered with.
    flipped: Option<u32>,
    act: Callback<(usize, Gesture)>,
}

impl Outline {
    pub fn layer(&self) -> &Layer {
        &self.value.layers[self.index]
    }

    pub fn selected(&self) -> Option<&Node> {
        self.selected.map(|index| &self.layer().outline[index])
    }

    /// Reports whether a node's own value has the mark.
    pub fn is_marked(&self, highlight: &Highlight, node: &Node) -> bool {
        match highlight.bytes.filter(|_| self.is_innermost) {
            Some((from, to)) => {
                node.value().is_some_and(|value| value.range.start <= to && from < value.range.end)
            }
            None => highlight.is(&node.path),
        }
    }

    /// Reports whether a row has the marked value, if only folded or encrypted.
    fn is_linked(&self, highlight: &Highlight, row: &Row) -> bool {
        let nodes = &self.layer().outline;
        match (highlight.bytes.filter(|_| self.is_innermost), &nodes[row.index].kind) {
            (Some((from, to)), _) => row.bytes.start <= to && from < row.bytes.end,
            (None, NodeKind::Ciphertext { .. }) => {
                self.value.fields.iter().any(|field| highlight.is(&field.path))
            }
            (None, _) if row.open == Some(true) => highlight.is(&nodes[row.index].path),
            (None, _) => subtree(nodes, row.index).iter().any(|node| highlight.is(&node.path)),
        }
    }
}

/// Tracks what is open and selected in the layer with this index. The selection follows the pinned field.
#[hook]
pub fn use_outline(ui: &Ui, shown: Option<(Ptr<Value>, usize)>, flipped: Option<u32>) -> Option<Outline> {
    let (highlight, saved) =
        (use_highlight(), use_state_eq(|| None::<((String, usize, Option<usize>), Folding)>));
    let nodes = shown.as_ref().map_or(&[][..], |(value, index)| &value.layers[*index].outline);
    let owner = shown
        .as_ref()
        .map(|(value, index)| (value.title.clone(), *index, ui.parts.slide))
        .unwrap_or_default();
    let folding = match &*saved {
        Some((of, folding)) if *of == owner => folding.clone(),
        _ => Folding::showing(nodes, highlight.default.as_deref()),
    };
    let is_innermost = shown
        .as_ref()
        .is_some_and(|(value, index)| value.layers[..*index].iter().all(|other| other.form == Form::Yaml));
    let marked = highlight.bytes.filter(|_| is_innermost).or(flipped.zip(flipped));
    let pinned = highlight.pinned.as_ref().and_then(|path| node_of(nodes, path));
    let wanted = pinned.or(marked.and_then(|(from, to)| node_at(nodes, from, to)));
    use_effect_with((wanted.map(|index| nodes[index].id.clone()), owner.clone()), {
        let (setter, mut next) = (saved.setter(), folding.clone());
        wanted.into_iter().for_each(|index| next.select(nodes, index));
        move |(id, owner)| id.iter().for_each(|_| setter.set(Some((owner.clone(), next.clone()))))
    });
    let (link, setter) = (ui.dispatcher.clone(), saved.setter());
    let act = use_callback(
        (shown.clone(), owner, folding.clone()),
        move |(index, gesture): (usize, Gesture), (shown, owner, folding)| {
            let Some((value, layer)) = shown else { return };
            let (nodes, mut next) = (&value.layers[*layer].outline, folding.clone());
            next.select(nodes, index);
            if let Gesture::SetOpen(open) = gesture {
                next.set_open(&nodes[index], open);
            }
            setter.set(Some((owner.clone(), next)));
            link.dispatch(HighlightAction::Pin(field(&nodes[index]).filter(|_| gesture == Gesture::Pin)));
            link.dispatch(HighlightAction::Hover(field(&nodes[index]).filter(|_| gesture == Gesture::Move)));
        },
    );
    let rows = folding.rows(nodes);
    // In a lesson, finding the row can be the task.
    let selected = folding
        .selected(nodes)
        .or_else(|| featured(nodes, &rows, highlight.default.as_deref()).filter(|_| !ui.in_lesson()));
    shown.map(|(value, index)| Outline { value, index, rows, selected, is_innermost, flipped, act })
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub outline: Outline,
}

/// Scrolls the selected row to the middle. While the user moves through the rows, it only keeps that one visible.
fn show_selected(pane: &HtmlElement) {
    if pane.matches(":focus").unwrap_or(false) {
        dom::reveal_in_pane("#selected-node", HEADER);
    } else if let Ok(Some(row)) = pane.query_selector("#selected-node") {
        let (outer, inner) = (pane.get_bounding_client_rect(), row.get_bounding_client_rect());
        // Whole rows fit above it.
        let above = ((outer.height() - f64::from(HEADER)) / inner.height() / 2.0).floor() * inner.height();
        pane.set_scroll_top(pane.scroll_top() + (inner.top() - outer.top() - above) as i32 - HEADER);
    }
}

#[component(Explained)]
pub fn explained(Props { ui, outline }: &Props) -> Html {
    let (t, layer, highlight, pane) = (ui.t, outline.layer(), use_highlight(), use_node_ref());
    let selected = outline.selected().map(|node| (node.id.clone(), node.range.start));
    let size = use_size(&pane);
    use_effect_with((pane.clone(), selected, size), |(pane, ..)| pane.cast().iter().for_each(show_selected));
    let is_text = layer.form == Form::Json;
    let titles: &[_] = match is_text {
        true => &[msg::BYTES_OFFSET, msg::BYTES_JSON],
        false => &[msg::BYTES_OFFSET, msg::TREE_FIELD, msg::TREE_BYTES, msg::BYTES_MEANING],
    };
    html! {
        <div
            class={classes!("byte-rows", "scroll", is_text.then_some("as-text"))}
            ref={pane}
            role="treegrid"
            tabindex="0"
            aria-label={t.s(msg::BYTES_EXPLAINED)}
            aria-activedescendant={outline.selected.map(|_| "selected-node")}
            onkeydown={on_key(outline.rows.clone(), outline.selected, outline.act.clone())}
            onmouseleave={ui.on(HighlightAction::Hover(None))}
        >
            <div class="byte-row head" role="row">
                for title in titles { <span role="columnheader">{ t.s(*title) }</span> }
            </div>
            for row in &outline.rows {
                <RowView
                    ui={ui.clone()}
                    value={outline.value.clone()}
                    layer={outline.index}
                    row={row.clone()}
                    selected={outline.selected == Some(row.index)}
                    linked={outline.is_linked(&highlight, row)}
                    flipped={outline.flipped.is_some_and(|at| row.bytes.contains(&at))}
                    marked={row.open != Some(true) && outline.is_marked(&highlight, &layer.outline[row.index])}
                    act={outline.act.clone()}
                />
            }
        </div>
    }
}

fn on_key(
    rows: Vec<Row>,
    selected: Option<usize>,
    act: Callback<(usize, Gesture)>,
) -> impl Fn(KeyboardEvent) {
    let here = rows.iter().position(|row| Some(row.index) == selected);
    move |e| {
        let (to, gesture) = match (e.key().as_str(), here) {
            _ if e.alt_key() || e.ctrl_key() || e.meta_key() => return,
            ("ArrowDown", Some(here)) => (here + 1, Gesture::Move),
            ("ArrowUp", Some(here)) => (here.saturating_sub(1), Gesture::Move),
            ("ArrowDown" | "ArrowUp" | "Home", _) => (0, Gesture::Move),
            ("End", _) => (usize::MAX, Gesture::Move),
            ("ArrowRight", Some(here)) => (here, Gesture::SetOpen(true)),
            ("ArrowLeft", Some(here)) => (here, Gesture::SetOpen(false)),
            ("Enter", Some(here)) => (here, Gesture::activating(&rows[here])),
            _ => return,
        };
        e.prevent_default();
        act.emit((rows[to.min(rows.len() - 1)].index, gesture));
    }
}

#[derive(Properties, PartialEq)]
struct RowProps {
    ui: Ui,
    value: Ptr<Value>,
    layer: usize,
    row: Row,
    selected: bool,
    /// Whether it has the highlighted field, if only folded or encrypted.
    linked: bool,
    /// Whether its own value has the mark.
    marked: bool,
    flipped: bool,
    act: Callback<(usize, Gesture)>,
}

#[component(RowView)]
fn row_view(props: &RowProps) -> Html {
    let (t, row, layer) = (props.ui.t, &props.row, &props.value.layers[props.layer]);
    let (node, mark) = (&layer.outline[row.index], props.marked.then_some("highlighted"));
    let (is_open, is_text) = (row.open == Some(true), layer.form == Form::Json);
    let is_prefix = matches!(node.kind, NodeKind::Prefix(_) | NodeKind::Iv | NodeKind::Nonce);
    let path = field(node).filter(|_| !is_open);
    let is_damaged = node.is_damage() || props.flipped;
    let (click, name) = ((row.index, Gesture::activating(row)), words::name(t, node));
    let piece = |(kind, text): (&SegmentKind, String)| {
        let class = match kind {
            SegmentKind::Key(_) => Some("syntax-key"),
            SegmentKind::Value => mark,
            _ => None,
        };
        html! { <code {class} lang="en">{ text }</code> }
    };
    html! {
        <div
            class={classes!("byte-row", props.linked.then_some("linked"), is_damaged.then_some("damaged"))}
            role="row"
            id={props.selected.then_some("selected-node")}
            aria-selected={props.selected.to_string()}
            aria-level={(node.depth + 1).to_string()}
            aria-expanded={row.open.map(|open| open.to_string())}
            data-f={field(node)}
            data-part={is_prefix.then(|| Part::Prefix.name())}
            onmouseenter={props.ui.on(HighlightAction::Hover(path))}
            onclick={props.act.reform(move |_| click)}
        >
            <span role="gridcell" class="offset">{ row.bytes.start }</span>
            <span
                role="gridcell"
                class="field"
                style={format!("--depth:{}", node.depth)}
                title={name.clone()}
            >
                <span class="expander" aria-hidden="true">
                    { row.open.map(|open| if open { "▾" } else { "▸" }) }
                </span>
                if props.linked && !props.marked && !is_open { <i class="holds-mark" /> }
                if props.flipped { <b class="tag bad">{ t.s(msg::NODE_FLIPPED) }</b>{ " " } }
                if is_text && !row.bytes.is_empty() {
                    { for rows::text(layer, row).into_iter().map(piece) }
                } else {
                    <span lang={(name == node.name).then_some("en")}>{ name }</span>
                }
            </span>
            if !is_text { { binary_cells(t, node, row, mark) } }
        </div>
    }
}

/// Renders a row's bytes, with its tag and length set apart, and what they mean.
fn binary_cells(t: T, node: &Node, row: &Row, mark: Option<&'static str>) -> Html {
    let (is_open, header) = (row.open == Some(true), node.header());
    let after_header = row.bytes.start + header.len() as u32;
    let content = match is_open {
        true => node.segments.iter().find(|s| s.range.start == after_header && after_header < row.bytes.end),
        false => node.value().or(node.segments.last().filter(|s| s.range.start >= after_header)),
    };
    let content = content.map(|segment| {
        let skipped = if segment.range.start > after_header { "… " } else { "" };
        format!("{skipped}{}", segment_hex(segment, row.bytes.end))
    });
    let following = node.declared_length().unwrap_or((node.range.end - row.bytes.end).into());
    html! {
        <>
            <span role="gridcell" class="content">
                if !header.is_empty() { <code class="header">{ hex_text(&header) }</code> }
                if let Some(content) = content { <code class={mark}>{ content }</code> }
            </span>
            <span role="gridcell" class="meaning">
                if is_open {
                    { say!(t, msg::NODE_FOLLOW, n = num(following)) }
                } else {
                    <code class={mark} lang="en">{ words::literal(node) }</code>
                    { " " }
                    { words::meaning(t, node) }
                }
            </span>
        </>
    }
}
