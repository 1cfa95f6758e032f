//! The panel for the selected row: its bytes, split into tag, length and content.

use i18n::{msg, outline as words};
use protocol::query::Origin;
use protocol::query::outline::{Node, NodeKind, Segment, SegmentKind};
use yew::prelude::*;

use crate::components::origin::origin_key;
use crate::state::view::ViewAction;
use crate::ui::{Ui, hex_text};

/// Formats the first bytes of a segment that are before `end`, with an ellipsis if it has more.
pub fn segment_hex(segment: &Segment, end: u32) -> String {
    let count = (segment.range.start..end.min(segment.range.end)).len();
    segment.head.get(..count).map_or_else(|| hex_text(&segment.head) + " …", hex_text)
}

/// Renders the panel. If `has_offsets`, the layer is the one whose bytes a lesson can ask for.
pub fn node_panel(ui: &Ui, node: &Node, is_marked: bool, has_offsets: bool, action: Html) -> Html {
    let t = ui.t;
    let segment = |segment: &Segment| {
        let ((name, detail), view, offset) =
            (words::segment(t, node, segment), ui.view.clone(), segment.range.start);
        let (class, end) = match segment.kind {
            SegmentKind::Value => (Some("value"), u32::MAX),
            _ => (None, offset + 4),
        };
        let mark = (is_marked && segment.kind == SegmentKind::Value).then_some("highlighted");
        let bytes = segment_hex(segment, end) + if end < segment.range.end { " …" } else { "" };
        html! {
            <li {class}>
                if has_offsets && ui.in_lesson() {
                    <button
                        class={classes!("mono", "digits", mark)}
                        data-offset={offset.to_string()}
                        aria-label={format!("{name} {bytes}")}
                        onclick={move |_| view.dispatch(ViewAction::Byte(offset))}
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
                { action }
            </header>
            <ol class="segments">{ for node.segments.iter().map(segment) }</ol>
            <p class="ink2">{ words::note(t, node) }</p>
        </section>
    }
}
