//! Replicate and ReadIndex: a sequence diagram with one lane for each member.

use protocol::explanation::{Exchange, LaneRole, MessageKind, Node, NodeKind, Sequence};
use yew::prelude::*;

use super::super::diagram::arrow;
use i18n::T;

const WIDTH: f64 = 918.0;
/// The width of the lanes' names, and the height of a node, in px.
const NAMES: f64 = 112.0;
const NODE: f64 = 26.0;
/// The height that the lanes share, in px.
const LANES: f64 = 160.0;

fn text(t: T, kind: &NodeKind) -> (String, Option<&'static str>) {
    let number = |key, n: &u64| t.say(key, &[("n", n)]);
    let share = |key, n: &usize, all: &usize| t.say(key, &[("n", n), ("all", all)]);
    match kind {
        NodeKind::Receives => (t.s("node.receives").into(), None),
        NodeKind::Unreached => (t.s("node.unreached").into(), Some("missing")),
        NodeKind::Orders(index) => (number("node.orders", index), Some("leads")),
        NodeKind::Appends => (t.s("node.appends").into(), None),
        NodeKind::AppendsUncounted => (t.s("node.appends.uncounted").into(), None),
        NodeKind::Elected(term) => (number("node.elected", term), Some("leads")),
        NodeKind::Commits(n, all) => (share("node.commits", n, all), Some("decided")),
        NodeKind::NoQuorum => (t.s("node.no-quorum").into(), Some("failed")),
        NodeKind::NotesIndex(index) => (number("node.notes", index), Some("leads")),
        NodeKind::Acknowledges => (t.s("node.acknowledges").into(), None),
        NodeKind::Uncounted => (t.s("node.uncounted").into(), Some("missing")),
        NodeKind::Confirms(n, all) => (share("node.confirms", n, all), Some("decided")),
        NodeKind::Applied(index) => (number("node.applied", index), Some("decided")),
        NodeKind::Unconfirmed => (t.s("node.unconfirmed").into(), Some("failed")),
    }
}

fn role_key(role: LaneRole) -> &'static str {
    match role {
        LaneRole::Leader => "role.leader",
        LaneRole::FormerLeader => "role.former",
        LaneRole::Follower => "role.follower",
        LaneRole::Silent => "role.silent",
    }
}

fn label(t: T, kind: MessageKind) -> &'static str {
    t.s(match kind {
        MessageKind::Proposal => "exchange.forwards",
        MessageKind::Append { .. } => "exchange.entry",
        MessageKind::ReadIndexRequest => "exchange.asks",
        MessageKind::Heartbeat { .. } => "exchange.heartbeat",
        MessageKind::ReadIndexResponse => "exchange.index",
        _ => "exchange.ack",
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
        arrow(&ends(exchange), classes!("travelled", to_leader(exchange.kind).then_some("forward")))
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
                    <span class="lab">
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
                class={if vertical { "sequence-list" } else { "vh" }}
            >
                { for sequence.nodes.iter().enumerate().map(item) }
            </ol>
        </>
    }
}
