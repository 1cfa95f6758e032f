//! The sequence diagram: one lifeline per member and one column per event, so that microseconds and seconds are both
//! readable. Held messages can be delivered, dropped or duplicated.

use protocol::Fault;
use protocol::query::Cluster;
use protocol::query::raft::{Delivery, Message, Messages};
use yew::prelude::*;

use super::faults;
use crate::actions::step;
use crate::state::Ptr;
use crate::state::view::ViewAction;
use crate::state::views::raft::RaftAction;
use crate::state::views::raft::sequence::{LANE, LEFT, Line, moments, place, short};
use crate::ui::Ui;
use i18n::raft_messages::{delivery_text, describe};
use i18n::{Msg, T, msg, num, say};

/// The maximum number of held messages listed.
const HELD: usize = 6;
const TOP: f64 = 18.0;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub cluster: Ptr<Cluster>,
    pub messages: Ptr<Messages>,
    /// The event at which the last leader was elected.
    pub election: Option<u64>,
    /// Whether heartbeats and their responses are shown.
    pub heartbeats: bool,
    pub table: bool,
    pub width: f64,
}

#[component(SequenceDiagram)]
pub fn sequence_diagram(props: &Props) -> Html {
    let t = props.ui.t;
    let chosen = use_state(|| None::<u64>);
    let m = &props.messages;
    let view = props.ui.view.clone();
    let heartbeats =
        Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Raft(RaftAction::ToggleHeartbeats)));
    let election = |event| {
        let ui = props.ui.clone();
        Callback::from(move |_: MouseEvent| step::to(&ui, event))
    };
    let at = chosen.and_then(|id| m.list.iter().position(|x| x.id == id));
    let last = m.list.len().saturating_sub(1);
    let onkeydown = {
        let (chosen, messages) = (chosen.clone(), m.clone());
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
            chosen.set(messages.list.get(next).map(|x| x.id));
        })
    };
    let description = at
        .and_then(|i| m.list.get(i))
        .map(|x| format!("{} → {} · {} · {}", x.from, x.to, describe(t, x), delivery_text(t, x, m.now)));
    let value_text =
        description.clone().unwrap_or_else(|| say!(t, msg::NET_COUNT, n = num(m.list.len() as u64)));
    html! {
        <section class="section wide" aria-label={t.s(msg::NET_TITLE)}>
            <div class="row under">
                <h3>{ t.s(msg::NET_TITLE) }</h3>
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
            { for m.held.iter().take(HELD).map(|x| held(t, x)) }
            if !m.held.is_empty() { <p class="label">{ t.s(msg::NET_DUPLICATE_HINT) }</p> }
            if m.held.len() > HELD {
                <p class="label">{ say!(t, msg::CACHE_MORE, n = num((m.held.len() - HELD) as u64)) }</p>
            }
            if props.table {
                { table(t, m) }
            } else {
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
                    { drawing(props, *chosen, &chosen) }
                </div>
                <p class="evline mono">{ description.unwrap_or_else(|| t.s(msg::NET_HINT).to_string()) }</p>
            }
        </section>
    }
}

/// Returns a message's label in the diagram.
fn name(m: &Message) -> String {
    let kind = m.kind.trim_start_matches("Msg");
    match m.entries {
        n if n > 0 && m.kind == "MsgApp" => format!("{kind} {}", m.index + u64::from(n)),
        _ => kind.to_string(),
    }
}

fn drawing(props: &Props, on: Option<u64>, chosen: &UseStateHandle<Option<u64>>) -> Html {
    let m = &props.messages;
    let times = moments(m);
    let names: Vec<&str> = props.cluster.members.iter().map(|m| m.name.as_str()).collect();
    let row = |name: &str| names.iter().position(|n| *n == name).unwrap_or(0);
    let lane = |name: &str| TOP + LANE * row(name) as f64;
    let step = (props.width - LEFT - 16.0) / times.len().max(1) as f64;
    let x = |time: u64| LEFT + step * (times.partition_point(|t| *t < time) as f64 + 0.5);
    let high = TOP + LANE * names.len().saturating_sub(1) as f64 + 30.0;
    // Label only as many columns as fit.
    let every = (64.0 / step.max(0.1)).ceil().max(1.0) as usize;
    // A label goes on the side of the lifeline that its message does not cross.
    let mut taken = vec![Vec::new(); names.len() * 2 + 2];
    let mut labels = Vec::new();
    let lines: Vec<Html> = m.list.iter().map(|msg| {
        let from = (x(msg.sent), lane(&msg.from));
        let mut waits = short(from, lane(&msg.to), step);
        waits.to.0 = waits.to.0.min(props.width - 8.0);
        let (class, mark, line) = match msg.delivery {
            Delivery::Arrives(at) if at <= m.now => ("raft-message", "", Line { from, to: (x(at), lane(&msg.to)) }),
            Delivery::Arrives(_) => ("raft-message fly", "›", waits),
            Delivery::Held => ("raft-message held", "‖", waits),
            Delivery::Lost | Delivery::Dropped => ("raft-message lost", "✕", waits),
        };
        let plain = msg.kind.starts_with("MsgHeartbeat") || msg.kind == "MsgAppResp";
        let class = classes!(class, plain.then_some("dim"), (on == Some(msg.id)).then_some("on"));
        let (down, text) = (line.to.1 >= from.1, name(msg));
        let side = row(&msg.from) * 2 + usize::from(down);
        if !plain && let Some(left) = place(&mut taken[side], from.0, &text, props.width) {
            let y = from.1 + if down { -6.0 } else { 14.0 };
            labels.push(html! { <text x={left.to_string()} y={y.to_string()}>{ text }</text> });
        }
        if !mark.is_empty() {
            labels.push(html! {
                <text
                    class={class.clone()}
                    x={line.to.0.to_string()}
                    y={(line.to.1 + 4.0).to_string()}
                    text-anchor="middle"
                >
                    { mark }
                </text>
            });
        }
        let (pick, id) = (chosen.clone(), msg.id);
        let click = Callback::from(move |_: MouseEvent| pick.set(Some(id)));
        let draw = |class| html! {
            <line
                {class}
                x1={from.0.to_string()}
                y1={from.1.to_string()}
                x2={line.to.0.to_string()}
                y2={line.to.1.to_string()}
            />
        };
        html! {
            <g {class} onclick={click}>
                { draw("hit") }
                { draw("") }
                if mark.is_empty() { <circle cx={line.to.0.to_string()} cy={line.to.1.to_string()} r="2.5" /> }
            </g>
        }
    }).collect();
    html! {
        <svg
            class="sequence-diagram"
            width={props.width.to_string()}
            height={high.to_string()}
            aria-hidden="true"
        >
            for n in names.iter() {
                <text class="ink" x="0" y={(lane(n) + 4.0).to_string()}>{ n.to_string() }</text>
                <line
                    class="lane"
                    x1={LEFT.to_string()}
                    x2={props.width.to_string()}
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

/// Renders a held message with its actions.
fn held(t: T, m: &Message) -> Html {
    let (from, to) = (&m.from, &m.to);
    let then = match m.kind.as_str() {
        "MsgApp" if m.entries > 0 => say!(t, msg::THEN_APPEND, from, to),
        "MsgApp" => say!(t, msg::THEN_COMMIT, to),
        "MsgHeartbeat" => say!(t, msg::THEN_HEARTBEAT, to),
        "MsgAppResp" => say!(t, msg::RAFT_HELD_APPEND_RESPONSE, from, to),
        "MsgHeartbeatResp" => say!(t, msg::RAFT_HELD_HEARTBEAT_RESPONSE, from, to),
        "MsgVote" | "MsgPreVote" | "MsgVoteResp" | "MsgPreVoteResp" => t.s(msg::THEN_VOTE).into(),
        _ => say!(t, msg::THEN_OTHER, from),
    };
    let button = |name: &'static str, label: Msg, fault: Fault| {
        html! {
            <button class="button small" data-do={name} onclick={faults::on_click([fault])}>
                { t.s(label) }
            </button>
        }
    };
    html! {
        <div class="held-message">
            <span aria-hidden="true">{ "❙❙" }</span>
            <span>
                <b class="mono" lang="en">{ format!("{} → {}", m.from, m.to) }</b>
                { " " }
                { describe(t, m) }
                <br />
                <span class="label">{ then }</span>
            </span>
            <span class="spacer" />
            { button("deliver", msg::NET_DELIVER, Fault::Deliver { message: m.id }) }
            { button("drop", msg::NET_DROP, Fault::Drop { message: m.id }) }
            { button("duplicate", msg::NET_DUPLICATE, Fault::Duplicate { message: m.id }) }
        </div>
    }
}

fn table(t: T, m: &Messages) -> Html {
    html! {
        <table class="table">
            <thead>
                <tr>
                    <th>{ t.s(msg::NET_SENT) }</th>
                    <th>{ t.s(msg::LINKS_FROM) }</th>
                    <th>{ t.s(msg::LINKS_TO) }</th>
                    <th>{ t.s(msg::NET_MESSAGE) }</th>
                    <th class="numeric">{ t.s(msg::TREE_BYTES) }</th>
                    <th>{ t.s(msg::NET_DELIVERY) }</th>
                </tr>
            </thead>
            <tbody>
                for x in m.list.iter().rev() {
                    <tr>
                        <td class="mono">{ format!("{:.6}", x.sent as f64 / 1e9) }</td>
                        <td lang="en">{ &x.from }</td>
                        <td lang="en">{ &x.to }</td>
                        <td>{ describe(t, x) }</td>
                        <td class="numeric">{ num(x.size) }</td>
                        <td>{ delivery_text(t, x, m.now) }</td>
                    </tr>
                }
            </tbody>
        </table>
    }
}
