//! Replicate and ReadIndex: a sequence diagram with one lane for each member.

use protocol::explanation::{Exchange, LaneRole, MessageKind, Node, NodeKind, Sequence};
use yew::prelude::*;

use super::super::geometry;
use i18n::{Msg, T, msg, say, vars};

const WIDTH: f64 = 716.0;
/// The width of the lanes' names, and the height of a node, in px.
const NAMES: f64 = 100.0;
const NODE: f64 = 26.0;
/// The height that the lanes share, in px.
const LANES: f64 = 144.0;

fn text(t: T, kind: &NodeKind) -> (String, Option<&'static str>) {
    let number = |key: Msg<vars::N>, n: &u64| say!(t, key, n);
    let share = |key: Msg<vars::AllN>, n: &usize, all: &usize| say!(t, key, n, all);
    match kind {
        NodeKind::Receives => (t.s(msg::NODE_RECEIVES).into(), None),
        NodeKind::Unreached => (t.s(msg::NODE_UNREACHED).into(), Some("missing")),
        NodeKind::Orders(index) => (number(msg::NODE_ORDERS, index), Some("leads")),
        NodeKind::Appends => (t.s(msg::NODE_APPENDS).into(), None),
        NodeKind::AppendsUncounted => (t.s(msg::NODE_APPENDS_UNCOUNTED).into(), None),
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

/// Renders the diagram, and the same as a list for screen readers. With `vertical`, only the list is shown.
pub fn sequence(t: T, sequence: &Sequence, vertical: bool) -> Html {
    let columns = sequence.nodes.iter().map(|node| node.column + 1).max().unwrap_or(1).max(4) as f64;
    let (step, pitch) = ((WIDTH - NAMES) / columns, (LANES / sequence.lanes.len().max(1) as f64).min(54.0));
    let width = (step - 14.0).min(164.0);
    let middle = |lane: usize| pitch * (lane as f64 + 0.5);
    let centre = |node: &Node| (NAMES + step * (node.column as f64 + 0.5), middle(node.lane));
    // An arrow meets the facing edge of a node or, so as not to cross others in the same column, its side.
    let stacked = |node: &Node| sequence.nodes.iter().filter(|other| other.column == node.column).count() > 1;
    let ends = |exchange: &Exchange| {
        let (from, to) = (&sequence.nodes[exchange.from], &sequence.nodes[exchange.to]);
        let down = (NODE / 2.0).copysign(middle(to.lane) - middle(from.lane));
        [(from, 1.0), (to, -1.0)].map(|(node, side)| {
            let (x, y) = centre(node);
            if stacked(node) {
                (x + side * width / 2.0, y)
            } else {
                (x + side * width * 0.3, y + side * down)
            }
        })
    };
    let to_leader = |kind| {
        matches!(kind, MessageKind::Proposal | MessageKind::ReadIndexRequest | MessageKind::ReadIndexResponse)
    };
    let line = |exchange: &Exchange| {
        let class = match sequence.has_arrived(exchange) {
            true => classes!("travelled", to_leader(exchange.kind).then_some("forward")),
            false => classes!("unanswered"),
        };
        arrow(&ends(exchange), class)
    };
    // Each type of message is named once, on its shortest arrow.
    let distance = |e: &&Exchange| sequence.nodes[e.from].lane.abs_diff(sequence.nodes[e.to].lane);
    let named = sequence.exchanges.iter().filter(|exchange| {
        let same = sequence.exchanges.iter().filter(|other| other.kind == exchange.kind);
        same.min_by_key(distance) == Some(exchange)
    });
    let name = |exchange: &Exchange| {
        let [from, to] = ends(exchange);
        // The name goes in the gap below the upper node's lane.
        let y =
            middle(sequence.nodes[exchange.from].lane.min(sequence.nodes[exchange.to].lane)) + pitch / 2.0;
        let x = from.0 + (to.0 - from.0) * (y - from.1) / (to.1 - from.1);
        let clearance = 8.0 + 10.0 * (to.0 - from.0) / (to.1 - from.1).abs();
        html! {
            <text x={format!("{:.0}", x + clearance)} y={format!("{:.0}", y + 5.0)}>
                { label(t, exchange.kind) }
            </text>
        }
    };
    let member = |node: usize| &sequence.lanes[sequence.nodes[node].lane].member;
    let item = |(index, node): (usize, &Node)| {
        let (text, class) = text(t, &node.kind);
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
    let height = pitch * sequence.lanes.len() as f64;
    html! {
        <>
            if !vertical {
                <div
                    class="sequence"
                    style={format!("width:{WIDTH}px;height:{height:.0}px")}
                    aria-hidden="true"
                >
                    for (index, lane) in sequence.lanes.iter().enumerate() {
                        <div class="member-lane" style={format!("top:{:.0}px", middle(index))}>
                            <span>
                                <b lang="en">{ &lane.member }</b>
                                { " " }
                                { sequence.role(index).map(|role| t.s(role_key(role))) }
                            </span>
                        </div>
                    }
                    for node in &sequence.nodes {
                        { {
                                let ((x, y), (text, class)) = (centre(node), text(t, &node.kind));
                                let style = format!("left:{x:.0}px;top:{y:.0}px;min-width:{width:.0}px");
                                html! { <span class={classes!("node", class)} {style}>{ text }</span> }
                            } }
                    }
                    <svg width={WIDTH.to_string()} height={format!("{height:.0}")}>
                        { for sequence.exchanges.iter().map(line) }
                        { for named.filter(|_| pitch > 40.0).map(name) }
                    </svg>
                </div>
            }
            <ol
                class={if vertical { "sequence-list" } else { "visually-hidden" }}
            >
                { for sequence.nodes.iter().enumerate().map(item) }
            </ol>
        </>
    }
}

fn arrow(points: &[(f64, f64)], class: Classes) -> Html {
    html! {
        <g class={classes!("wire", class)}>
            <path d={geometry::line(points)} />
            <path d={geometry::head(points)} />
        </g>
    }
}
