//! The sequence diagram: one lifeline per member and one column per event, so that microseconds and seconds are both
//! readable.

use i18n::raft_messages::{delivery_text, describe, label};
use i18n::{msg, say};
use protocol::query::raft::{Meaning, MessageStatus};
use yew::prelude::*;

use super::Props;
use crate::state::page::SteppingIntent;
use crate::state::view::ViewAction;
use crate::state::views::raft::sequence::{LANE, LEFT, moments, place, short};
use crate::state::views::raft::{RaftAction, Selected};

const TOP: f64 = 18.0;

/// Renders the diagram in a width of this many px.
pub fn diagram(props: &Props, width: f64) -> Html {
    let (t, m) = (props.ui.t, &props.messages);
    let heartbeats = props.ui.on(ViewAction::Raft(RaftAction::ToggleHeartbeats));
    let election = |event| props.ui.on::<MouseEvent>(SteppingIntent::Rewind(event));
    let chosen = props.selected_messages().last().map(|message| message.id);
    let at = m.list.iter().position(|x| Some(x.id) == chosen);
    let last = m.list.len().saturating_sub(1);
    let onkeydown = {
        let (view, messages) = (props.ui.dispatcher.clone(), m.clone());
        Callback::from(move |e: KeyboardEvent| {
            let next = match (e.key().as_str(), at) {
                _ if messages.list.is_empty() || e.ctrl_key() || e.alt_key() || e.meta_key() => return,
                ("ArrowRight", Some(at)) => (at + 1).min(last),
                ("ArrowLeft", Some(at)) => at.saturating_sub(1),
                ("ArrowRight" | "ArrowLeft" | "End", _) => last,
                ("Home", _) => 0,
                _ => return,
            };
            e.prevent_default();
            view.dispatch(ViewAction::Raft(RaftAction::Select(Selected::Message(vec![
                messages.list[next].clone(),
            ]))));
        })
    };
    let value_text = match at.map(|at| &m.list[at]) {
        Some(x) => format!("{} → {} · {} · {}", x.from, x.to, describe(t, x), delivery_text(t, x, m.now)),
        None => say!(t, msg::NET_COUNT, n = m.list.len()),
    };
    html! {
        <section class="raft-sequence" aria-label={t.s(msg::NET_TITLE)}>
            <div
                class="space"
                tabindex="0"
                role="slider"
                aria-label={t.s(msg::NET_ONE)}
                aria-valuemin="0"
                aria-valuemax={last.to_string()}
                aria-valuenow={at.unwrap_or(last).to_string()}
                aria-valuetext={value_text}
                {onkeydown}
            >
                { drawing(props, width, chosen) }
            </div>
            <div class="row wrap">
                <span class="label">{ t.s(msg::NET_HINT) }</span>
                <span class="spacer" />
                if let Some(event) = props.election {
                    <button class="button small" data-do="election" onclick={election(event)}>
                        { t.s(msg::NET_ELECTION) }
                    </button>
                }
                <button
                    class="button small"
                    aria-pressed={props.heartbeats.to_string()}
                    onclick={heartbeats}
                >
                    { t.s(msg::NET_HEARTBEATS) }
                </button>
            </div>
        </section>
    }
}

fn drawing(props: &Props, width: f64, on: Option<u64>) -> Html {
    let m = &props.messages;
    let times = moments(m);
    let names: Vec<&str> = props.cluster.members.iter().map(|m| m.name.as_str()).collect();
    let row = |name: &str| names.iter().position(|n| *n == name).unwrap_or(0);
    let lane = |name: &str| TOP + LANE * row(name) as f64;
    let step = (width - LEFT - 16.0) / times.len().max(1) as f64;
    let x = |time: u64| LEFT + step * (times.partition_point(|t| *t < time) as f64 + 0.5);
    let high = TOP + LANE * names.len().saturating_sub(1) as f64 + 30.0;
    // Label only as many columns as fit.
    let every = (64.0 / step.max(0.1)).ceil().max(1.0) as usize;
    // A label goes on the side of the lifeline that its message does not cross.
    let mut taken = vec![Vec::new(); names.len() * 2 + 2];
    let mut labels = Vec::new();
    let lines: Vec<Html> = m
        .list
        .iter()
        .map(|msg| {
            let from = (x(msg.sent), lane(&msg.from));
            let mut waits = short(from, lane(&msg.to), step);
            waits.0 = waits.0.min(width - 8.0);
            let (class, mark, to) = match msg.delivery {
                MessageStatus::Arrives(at) if at <= m.now => ("raft-message", "", (x(at), lane(&msg.to))),
                MessageStatus::Arrives(_) => ("raft-message fly", "›", waits),
                MessageStatus::Held => ("raft-message held", "‖", waits),
                MessageStatus::Lost | MessageStatus::Dropped => ("raft-message lost", "✕", waits),
            };
            let plain = matches!(
                msg.meaning(),
                Meaning::Heartbeat | Meaning::HeartbeatResponse | Meaning::Acknowledge
            );
            let class = classes!(class, plain.then_some("dim"), (on == Some(msg.id)).then_some("on"));
            let (down, text) = (to.1 >= from.1, label(props.ui.t, msg, props.write_index()));
            let side = row(&msg.from) * 2 + usize::from(down);
            if !plain && let Some(left) = place(&mut taken[side], from.0, &text, width) {
                let y = from.1 + if down { -6.0 } else { 14.0 };
                labels.push(html! { <text x={left.to_string()} y={y.to_string()}>{ text }</text> });
            }
            if !mark.is_empty() {
                labels.push(html! {
                    <text
                        class={class.clone()}
                        x={to.0.to_string()}
                        y={(to.1 + 4.0).to_string()}
                        text-anchor="middle"
                    >
                        { mark }
                    </text>
                });
            }
            let click = props.select(Selected::Message(vec![msg.clone()]));
            let draw = |class| {
                html! {
                    <line
                        {class}
                        x1={from.0.to_string()}
                        y1={from.1.to_string()}
                        x2={to.0.to_string()}
                        y2={to.1.to_string()}
                    />
                }
            };
            html! {
                <g {class} onclick={click}>
                    { draw("hit") }
                    { draw("") }
                    if mark.is_empty() { <circle cx={to.0.to_string()} cy={to.1.to_string()} r="2.5" /> }
                </g>
            }
        })
        .collect();
    html! {
        <svg class="sequence-diagram" width={width.to_string()} height={high.to_string()} aria-hidden="true">
            for n in names.iter() {
                <text class="ink" x="0" y={(lane(n) + 4.0).to_string()}>{ n.to_string() }</text>
                <line
                    class="lane"
                    x1={LEFT.to_string()}
                    x2={width.to_string()}
                    y1={lane(n).to_string()}
                    y2={lane(n).to_string()}
                />
            }
            for (i, time) in times.iter().enumerate().step_by(every) {
                <text
                    x={(LEFT + step * (i as f64 + 0.5)).to_string()}
                    y={(high - 4.0).to_string()}
                    text-anchor="middle"
                >
                    { format!("{:.4}", *time as f64 / 1e9) }
                </text>
            }
            { for lines }
            <g class="names">{ for labels }</g>
        </svg>
    }
}
