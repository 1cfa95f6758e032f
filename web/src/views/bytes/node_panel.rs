//! The detail of the selected row: its bytes, split into tag, length and content.

use i18n::{msg, outline as words};
use protocol::query::Origin;
use protocol::query::outline::{NodeKind, Segment, SegmentKind};
use yew::prelude::*;

use super::explained::Outline;
use crate::components::origin::origin_key;
use crate::state::frame::parts::Tool;
use crate::state::highlight::Highlight;
use crate::state::page::SteppingIntent;
use crate::state::view::ViewAction;
use crate::ui::{Ui, hex_text};

/// Formats the first bytes of a segment that are before `end`, with an ellipsis if it has more.
pub fn segment_hex(segment: &Segment, end: u32) -> String {
    let count = (segment.range.start..end.min(segment.range.end)).len();
    segment.head.get(..count).map_or_else(|| hex_text(&segment.head) + " …", hex_text)
}

/// Renders the detail, or a hint while no row is selected.
pub fn node_panel(ui: &Ui, outline: &Outline, highlight: &Highlight) -> Html {
    let t = ui.t;
    let Some(node) = outline.selected() else {
        return html! {
            <div class="detail-panel"><header class="ink2">{ t.s(msg::BYTES_SELECT) }</header></div>
        };
    };
    let is_marked = outline.is_marked(highlight, node);
    let step = outline
        .value
        .trace
        .filter(|_| ui.parts.offers(Tool::Suggestions))
        .map(|trace| ui.on(SteppingIntent::StepThrough(trace)));
    let segment = |segment: &Segment| {
        let ((name, detail), offset) = (words::segment(t, node, segment), segment.range.start);
        let (class, end) = match segment.kind {
            SegmentKind::Value => (Some("value"), u32::MAX),
            _ => (None, offset + 4),
        };
        let mark = (is_marked && segment.kind == SegmentKind::Value).then_some("highlighted");
        let bytes = segment_hex(segment, end) + if end < segment.range.end { " …" } else { "" };
        html! {
            <li {class}>
                if outline.is_innermost && ui.in_lesson() {
                    <button
                        class={classes!("mono", "digits", mark)}
                        data-offset={offset.to_string()}
                        aria-label={format!("{name} {bytes}")}
                        onclick={ui.on(ViewAction::Byte(offset))}
                    >
                        { bytes }
                    </button>
                } else {
                    <code class={classes!("digits", mark)}>{ bytes }</code>
                }
                { name }
                <span class="label">{ detail }</span>
            </li>
        }
    };
    let has_path = !node.path.is_empty() && node.kind != NodeKind::LastApplied;
    html! {
        <section
            class={classes!("detail-panel", "node-panel", node.is_damage().then_some("failed"))}
            aria-labelledby="node-title"
        >
            <header>
                <h2 id="node-title">
                    <span class="detail-name">
                        { if has_path { node.path.clone() } else { words::name(t, node) } }
                    </span>
                    { " " }
                    { words::headline(t, node) }
                </h2>
                <span class="spacer" />
                if has_path && !matches!(node.origin, Origin::Unknown | Origin::Envelope) {
                    <span class="label nowrap" data-cell="origin">
                        { t.s(msg::PAYLOAD_BY) }
                        { ": " }
                        { t.s(origin_key(node.origin)) }
                    </span>
                }
                if let Some(onclick) = step {
                    <button class="button small" data-do="step-write" {onclick}>
                        { t.s(msg::CHANGES_STEP) }
                    </button>
                }
            </header>
            <ol class="segments">{ for node.segments.iter().map(segment) }</ol>
            <p class="ink2">{ words::note(t, node) }</p>
        </section>
    }
}
