//! Replicate and ReadIndex: a sequence diagram with one lane for each member.

use protocol::explanation::NodeKind::{Appends, AppendsLater, AppendsUncounted, Orders};
use protocol::explanation::{Exchange, LaneRole, MessageKind, Node, NodeKind, Sequence};
use yew::prelude::*;

use crate::components::arrow;
use i18n::{Msg, T, msg, say, vars};

const WIDTH: f64 = 712.0;
/// The width of the lanes' names, and the greatest height of a node, in px.
const NAMES: f64 = 84.0;
const NODE: f64 = 26.0;
/// The least and the greatest distance between two lanes, in px.
const PITCH: (f64, f64) = (22.0, 72.0);

fn text(t: T, kind: &NodeKind) -> (String, Option<&'static str>) {
    let number = |key: Msg<vars::N>, n: &u64| say!(t, key, n);
    let share = |key: Msg<vars::AllN>, n: &usize, all: &usize| say!(t, key, n, all);
    match kind {
        NodeKind::Receives => (t.s(msg::NODE_RECEIVES).into(), None),
        NodeKind::Unreached => (t.s(msg::NODE_UNREACHED).into(), Some("missing")),
        NodeKind::Orders(index) => (number(msg::NODE_ORDERS, index), Some("leads")),
        NodeKind::Appends => (t.s(msg::NODE_APPENDS).into(), Some("leads")),
        NodeKind::AppendsUncounted => (t.s(msg::NODE_APPENDS_UNCOUNTED).into(), Some("leads")),
        NodeKind::AppendsLater => (t.s(msg::NODE_APPENDS_LATER).into(), Some("leads")),
        NodeKind::Elected(term) => (number(msg::NODE_ELECTED, term), Some("leads")),
        NodeKind::Commits(n, all) => (share(msg::NODE_COMMITS, n, all), Some("decided")),
        NodeKind::NoQuorum => (t.s(msg::NODE_NO_QUORUM).into(), Some("failed")),
        NodeKind::NotesIndex(index) => (number(msg::NODE_NOTES, index), Some("leads")),
        NodeKind::Acknowledges => (t.s(msg::NODE_ACKNOWLEDGES).into(), None),
        NodeKind::Uncounted => (t.s(msg::NODE_UNCOUNTED).into(), Some("missing")),
        NodeKind::Confirms(n, all) => (share(msg::NODE_CONFIRMS, n, all), Some("decided")),
        NodeKind::Applied(index) => (number(msg::NODE_APPLIED, index), Some("decided")),
        NodeKind::Unconfirmed => (t.s(msg::NODE_UNCONFIRMED).into(), Some("failed")),
    }
}

fn role_key(role: LaneRole) -> Msg {
    match role {
        LaneRole::Leader => msg::ROLE_LEADER,
        LaneRole::FormerLeader => msg::ROLE_FORMER,
        LaneRole::Follower => msg::ROLE_FOLLOWER,
        LaneRole::Silent => msg::ROLE_SILENT,
    }
}

fn label(t: T, kind: MessageKind) -> &'static str {
    t.s(match kind {
        MessageKind::Proposal => msg::EXCHANGE_FORWARDS,
        MessageKind::Append { .. } => msg::EXCHANGE_ENTRY,
        MessageKind::ReadIndexRequest => msg::EXCHANGE_ASKS,
        MessageKind::Heartbeat { .. } => msg::EXCHANGE_HEARTBEAT,
        MessageKind::ReadIndexResponse => msg::EXCHANGE_INDEX,
        _ => msg::EXCHANGE_ACK,
    })
}

/// Renders the diagram within `height` px, and the same as a list for screen readers. Without a height, only the list
/// is shown. `has_value` is whether the entry holds the followed value.
pub fn sequence(t: T, sequence: &Sequence, height: Option<f64>, has_value: bool) -> Html {
    let columns = sequence.nodes.iter().map(|node| node.column + 1).max().unwrap_or(1).max(4) as f64;
    let pitch = (height.unwrap_or(0.0) / sequence.lanes.len().max(1) as f64).clamp(PITCH.0, PITCH.1);
    let step = (WIDTH - NAMES) / columns;
    let (width, high) = (step - 10.0, NODE.min(pitch - 2.0));
    let middle = |lane: usize| pitch * (lane as f64 + 0.5);
    let centre = |node: &Node| (NAMES + step * (node.column as f64 + 0.5), middle(node.lane));
    let is_stacked =
        |node: &Node| sequence.nodes.iter().filter(|other| other.column == node.column).count() > 1;
    // An arrow turns once. It meets a node at its side if that has others above or below it.
    let arrow = |exchange: &Exchange| {
        let (source, target) = (&sequence.nodes[exchange.from], &sequence.nodes[exchange.to]);
        let (from, to) = (centre(source), centre(target));
        let (side, inset, down) =
            (width / 2.0 + 1.0, width * 0.2, (high / 2.0 + 1.0).copysign(to.1 - from.1));
        let [a, turn, b] = match is_stacked(source) {
            true => [(from.0 + side, from.1), (to.0 - inset, from.1), (to.0 - inset, to.1 - down)],
            false => [(from.0 + inset, from.1 + down), (from.0 + inset, to.1), (to.0 - side, to.1)],
        };
        html! {
            <g
                class={classes!("wire", if sequence.has_arrived(exchange) { "travelled side" } else { "watch" })}
            >
                <path d={arrow::line(&[a, turn, b], 22.0)} />
                <path class="wire-head" d={arrow::head(&[turn, b])} />
            </g>
        }
    };
    let text = |kind: &NodeKind| match text(t, kind) {
        (text, _) if has_value && matches!(kind, Orders(_) | Appends | AppendsLater | AppendsUncounted) => {
            (text, Some("value-pill"))
        }
        other => other,
    };
    let member = |node: usize| &sequence.lanes[sequence.nodes[node].lane].member;
    let item = |(index, node): (usize, &Node)| {
        let (text, class) = text(&node.kind);
        let received = sequence.exchanges.iter().filter(|exchange| exchange.to == index);
        html! {
            <li>
                for exchange in received {
                    <span class="label">
                        { format!("{} → {}: {}. ", member(exchange.from), member(index), label(t, exchange.kind)) }
                    </span>
                }
                <span class={classes!("node", class)}><b lang="en">{ member(index) }</b>{ " " }{ text }</span>
            </li>
        }
    };
    let node = |node: &Node| {
        let ((x, y), (text, class)) = (centre(node), text(&node.kind));
        let style = format!("left:{x:.0}px;top:{y:.0}px;width:{width:.0}px;min-height:{high:.0}px");
        html! { <span class={classes!("node", class)} {style}>{ text }</span> }
    };
    let lane = |index: usize, name: &str| {
        let role = sequence.role(index);
        let (is_silent, role) = (role == Some(LaneRole::Silent), role.map(|role| t.s(role_key(role))));
        html! {
            <div
                class={classes!("member-lane", is_silent.then_some("silent"))}
                style={format!("top:{:.0}px;--names:{NAMES}px", middle(index))}
            >
                <span><b lang="en">{ name }</b>{ " " }{ role.filter(|_| !is_silent) }</span>
                if is_silent { <span>{ role }</span> }
            </div>
        }
    };
    let whole = pitch * sequence.lanes.len() as f64;
    html! {
        <>
            if height.is_some() {
                <div
                    class="sequence part-etcd"
                    style={format!("width:{WIDTH}px;height:{whole:.0}px")}
                    aria-hidden="true"
                >
                    for (index, each) in sequence.lanes.iter().enumerate() { { lane(index, &each.member) } }
                    <svg width={WIDTH.to_string()} height={format!("{whole:.0}")}>
                        { for sequence.exchanges.iter().map(arrow) }
                    </svg>
                    { for sequence.nodes.iter().map(node) }
                </div>
            }
            <ol
                class={if height.is_some() { "visually-hidden" } else { "sequence-list" }}
            >
                { for sequence.nodes.iter().enumerate().map(item) }
            </ol>
        </>
    }
}
