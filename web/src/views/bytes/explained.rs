//! *Explained*: a row for each field of a layer, in byte order, above the panel for the selected one.

use std::rc::Rc;

use i18n::{msg, num, outline as words, say};
use protocol::lesson::Part;
use protocol::query::outline::{Node, NodeKind};
use protocol::query::{Form, Value};
use yew::prelude::*;

use super::node_panel::{node_panel, segment_hex};
use crate::components::size::use_size;
use crate::dom;
use crate::highlight::use_highlight;
use crate::state::Ptr;
use crate::state::highlight::HighlightAction;
use crate::state::views::bytes::rows::{Folding, Row, featured, node_at, node_of, subtree};
use crate::ui::{Ui, hex_text};

/// The height of the column headers, in px.
const HEADER: i32 = 24;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub value: Ptr<Value>,
    /// The index of the layer.
    pub layer: usize,
    /// The offset of a byte of this layer that was tampered with.
    pub flipped: Option<u32>,
    /// A button for the panel.
    pub action: Html,
}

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

#[component(Explained)]
pub fn explained(props: &Props) -> Html {
    let (ui, t, layer) = (&props.ui, props.ui.t, &props.value.layers[props.layer]);
    let (nodes, highlight, folding) = (&layer.outline, use_highlight(), use_state_eq(Folding::default));
    // A lesson's offsets and the fields are those of the innermost layer.
    let is_innermost = props.value.layers[..props.layer].iter().all(|other| other.form == Form::Yaml);
    let marked = highlight.bytes.filter(|_| is_innermost);
    let pinned = highlight.pinned.as_ref().and_then(|path| node_of(nodes, path));
    let wanted = pinned
        .or(marked.or(props.flipped.zip(props.flipped)).and_then(|(from, to)| node_at(nodes, from, to)));
    use_effect_with(wanted.map(|index| nodes[index].id.clone()), {
        let (setter, mut next) = (folding.setter(), (*folding).clone());
        wanted.into_iter().for_each(|index| next.select(nodes, index));
        move |_| setter.set(next)
    });

    let rows = folding.rows(nodes);
    // In a lesson, finding the row can be the task.
    let selected = folding
        .selected(nodes)
        .or_else(|| featured(nodes, &rows, highlight.default.as_deref()).filter(|_| !ui.in_lesson()));
    let pane = use_node_ref();
    let size = use_size(&pane);
    use_effect_with((selected.map(|index| nodes[index].id.clone()), size), |_| {
        dom::reveal_in_pane("#selected-node", HEADER)
    });
    let (link, setter) = (ui.highlight.clone(), folding.setter());
    let act = use_callback(
        (props.value.clone(), props.layer, (*folding).clone()),
        move |(index, gesture): (usize, Gesture), (value, layer, folding)| {
            let (nodes, mut next) = (&value.layers[*layer].outline, folding.clone());
            next.select(nodes, index);
            if let Gesture::SetOpen(open) = gesture {
                next.set_open(&nodes[index], open);
            }
            setter.set(next);
            link.dispatch(HighlightAction::Pin(field(&nodes[index]).filter(|_| gesture == Gesture::Pin)));
            link.dispatch(HighlightAction::Hover(field(&nodes[index]).filter(|_| gesture == Gesture::Move)));
        },
    );
    if rows.is_empty() {
        return html! { if layer.total == 0 { <p class="pad ink2">{ t.s(msg::BYTES_EMPTY) }</p> } };
    }
    let is_linked = |row: &Row| match (marked, &nodes[row.index].kind) {
        (Some((from, to)), _) => row.bytes.start <= to && from < row.bytes.end,
        (None, NodeKind::Ciphertext { .. }) => {
            props.value.fields.iter().any(|field| highlight.is(&field.path))
        }
        (None, _) if row.open == Some(true) => highlight.is(&nodes[row.index].path),
        (None, _) => subtree(nodes, row.index).iter().any(|node| highlight.is(&node.path)),
    };
    let is_marked = |node: &Node| match marked {
        Some((from, to)) => {
            node.value().is_some_and(|value| value.range.start <= to && from < value.range.end)
        }
        None => highlight.is(&node.path),
    };
    let link = ui.highlight.clone();
    let has_headers = nodes.iter().any(|node| !node.header().is_empty());
    let titles = [
        msg::BYTES_OFFSET,
        msg::TREE_FIELD,
        msg::BYTES_HEADER,
        msg::TREE_BYTES,
        msg::BYTES_MEANING,
        msg::BYTES_SIZE,
    ];
    html! {
        <>
            <div
                class={classes!("byte-rows", "scroll", (!has_headers).then_some("untagged"))}
                ref={pane}
                role="treegrid"
                tabindex="0"
                aria-label={t.s(msg::BYTES_EXPLAINED)}
                aria-activedescendant={selected.map(|_| "selected-node")}
                onkeydown={on_key(rows.clone(), selected, act.clone())}
                onmouseleave={move |_| link.dispatch(HighlightAction::Hover(None))}
            >
                <div class="byte-row head" role="row">
                    for title in titles { <span role="columnheader">{ t.s(title) }</span> }
                </div>
                for row in &rows {
                    <RowView
                        ui={ui.clone()}
                        value={props.value.clone()}
                        layer={props.layer}
                        row={row.clone()}
                        selected={selected == Some(row.index)}
                        linked={is_linked(row)}
                        flipped={props.flipped.is_some_and(|at| row.bytes.contains(&at))}
                        marked={row.open != Some(true) && is_marked(&nodes[row.index])}
                        act={act.clone()}
                    />
                }
            </div>
            if let Some(node) = selected.map(|index| &nodes[index]) {
                { node_panel(ui, node, is_marked(node), is_innermost, props.action.clone()) }
            } else {
                <p class="node-hint label needs-toolbar">{ t.s(msg::BYTES_SELECT) }</p>
            }
        </>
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
    let (t, row, mark) = (props.ui.t, &props.row, props.marked.then_some("highlighted"));
    let node = &props.value.layers[props.layer].outline[row.index];
    let (is_open, header, name) = (row.open == Some(true), node.header(), words::name(t, node));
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
    let is_prefix = matches!(node.kind, NodeKind::Prefix(_) | NodeKind::Iv | NodeKind::Nonce);
    let (link, path) = (props.ui.highlight.clone(), field(node).filter(|_| !is_open));
    let is_damaged = node.is_damage() || props.flipped;
    let click = (row.index, Gesture::activating(row));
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
            onmouseenter={move |_| link.dispatch(HighlightAction::Hover(path.clone()))}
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
                { name }
                if props.linked && !props.marked && !is_open { <i class="holds-mark" /> }
            </span>
            <span role="gridcell" class="header">
                if !header.is_empty() { <code>{ hex_text(&header) }</code> }
            </span>
            <span role="gridcell" class="content">
                if let Some(content) = content { <code class={mark}>{ content }</code> }
            </span>
            <span role="gridcell" class="meaning">
                if props.flipped { <b class="tag bad">{ t.s(msg::NODE_FLIPPED) }</b>{ " " } }
                if is_open {
                    { say!(t, msg::NODE_FOLLOW, n = num(following)) }
                } else {
                    <code class={mark} lang="en">{ words::literal(node) }</code>
                    { " " }
                    { words::meaning(t, node) }
                }
            </span>
            <span role="gridcell" class="size">{ num(row.bytes.len() as u32) }</span>
        </div>
    }
}
