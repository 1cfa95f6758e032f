//! The margins of the figure: messages on the left, and links that are cut on the right.

use i18n::raft_messages::{broadcast, label};
use i18n::{msg, say};
use protocol::query::raft::{Exchange, Meaning, Message, MessageStatus};
use yew::prelude::*;

use super::Props;
use crate::components::arrow::line;
use crate::components::motion::travel;
use crate::state::components::motion::Point;
use crate::state::views::raft::Selected;
use crate::state::views::raft::layout::{Cut, Layout};

/// In ns. An exchange that is older says when it was.
const SECOND: u64 = 1_000_000_000;

pub fn arrows(props: &Props, layout: &Layout) -> Html {
    let (t, none) = (props.ui.t, Exchange::default());
    let exchange = props.exchange().unwrap_or(&none);
    let mut drawn: Vec<_> = exchange.messages().collect();
    // Arrows share their lanes, so one that has arrived must not be covered by one that has not.
    drawn.sort_by_key(|message| message.has_arrived(props.messages.now));
    let age = exchange.messages().map(|message| props.messages.now.saturating_sub(message.sent)).min();
    let age = age.filter(|age| *age >= SECOND).map(|age| age / SECOND);
    let token = |message: &Message| {
        let style = travel(&layout.route(message, false)?);
        Some(html! { <b class="token" {style}>{ label(t, message, props.write_index()) }</b> })
    };
    let cut = |(index, cut)| Some(broken(props, cut, layout.cut_route(index)?));
    html! {
        <>
            <svg class="raft-arrows" aria-hidden="true">
                <g>{ for drawn.into_iter().filter_map(|message| arrow(props, layout, message)) }</g>
                <g>{ for layout.cuts.iter().enumerate().filter_map(cut) }</g>
            </svg>
            <div role="group" aria-label={t.s(msg::NET_TITLE)}>
                if let Some(n) = age {
                    <span class="raft-age">{ say!(t, msg::RAFT_AGO, n) }</span>
                } else if *exchange == none && layout.rows.len() > 1 {
                    <span class="raft-age idle">{ t.s(msg::RAFT_FOLDED) }</span>
                }
                { speech(props, layout, &exchange.requests) }
                <>
                    { for exchange.responses.chunks(1).filter_map(|response| speech(props, layout, response)) }
                </>
            </div>
            <p class="visually-hidden">{ for layout.cuts.iter().map(|cut| describe(props, cut)) }</p>
            if layout.folded_cuts > 0 {
                <span class="raft-more-cuts">
                    { "✕ " }
                    { say!(t, msg::CACHE_MORE, n = layout.folded_cuts) }
                </span>
            }
            if let Some(moving) = &props.arriving {
                { moving.stage(moving.frame().messages.iter().filter_map(token).collect()) }
            }
        </>
    }
}

fn is_refusal(message: &Message) -> bool {
    matches!(message.meaning(), Meaning::Refuse { .. } | Meaning::Mismatch | Meaning::NewerTerm)
}

/// Returns the path of an arrowhead that points right, or with a negative `size` left.
fn head((x, y): Point, size: f64) -> String {
    format!("M{} {}L{x} {y}L{} {}", x - size, y - 4.0, x - size, y + 4.0)
}

fn cross((x, y): Point) -> String {
    format!("M{x} {y}m-4-4l8 8m0-8l-8 8")
}

fn arrow(props: &Props, layout: &Layout, message: &Message) -> Option<Html> {
    let points = layout.route(message, !matches!(message.delivery, MessageStatus::Arrives(_)))?;
    let end = *points.last()?;
    let (state, mark) = match message.delivery {
        MessageStatus::Arrives(_) if message.has_arrived(props.messages.now) => ("arrived", head(end, 6.0)),
        MessageStatus::Arrives(_) => ("in-flight", head(end, 6.0)),
        MessageStatus::Held => ("held", format!("M{} {}m2-5v10m4 0v-10", end.0, end.1)),
        MessageStatus::Lost | MessageStatus::Dropped => ("lost", cross(end)),
    };
    Some(html! {
        <g class={classes!("raft-arrow", state, is_refusal(message).then_some("refusal"))}>
            <path d={line(&points, 8.0)} />
            <path class="end" d={mark} />
        </g>
    })
}

/// Renders what a member says, beside its row.
fn speech(props: &Props, layout: &Layout, copies: &[Message]) -> Option<Html> {
    let (t, message) = (props.ui.t, copies.last()?);
    let is_selected = props.selected_messages().iter().any(|selected| selected.id == message.id);
    let class = classes!(
        "raft-speech",
        (!message.is_response()).then_some("broadcast"),
        is_refusal(message).then_some("refusal")
    );
    Some(html! {
        <button
            {class}
            style={format!("top:{}px", layout.exit(&message.from)?)}
            title={broadcast(t, &copies.iter().collect::<Vec<_>>())}
            aria-pressed={is_selected.to_string()}
            onclick={props.select(Selected::Message(copies.to_vec()))}
        >
            { label(t, message, props.write_index()) }
        </button>
    })
}

fn describe(props: &Props, Cut { from, to, both }: &Cut) -> String {
    let t = props.ui.t;
    let direction = |from: &str, to: &str| say!(t, msg::RAFT_CANNOT_SEND, from, to);
    let back = if *both { direction(&to.name, &from.name) } else { String::new() };
    t.join(&[&direction(&from.name, &to.name), &back])
}

fn broken(props: &Props, cut: &Cut, points: [Point; 4]) -> Html {
    let middle = (points[1].0, (points[1].1 + points[2].1) / 2.0);
    let heads = head(points[3], -6.0) + &if cut.both { head(points[0], -6.0) } else { String::new() };
    html! {
        <g class="raft-arrow broken" onclick={props.select(Selected::Member(cut.from.name.clone()))}>
            <title>{ describe(props, cut) }</title>
            <path d={line(&points, 8.0)} />
            <circle cx={middle.0.to_string()} cy={middle.1.to_string()} r="8" />
            <path class="end" d={heads + &cross(middle)} />
        </g>
    }
}
