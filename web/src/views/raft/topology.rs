//! The members, the links between them, and the sides of a partition.

use protocol::query::Member;
use protocol::query::network::{Network, Outlook};
use yew::prelude::*;

use super::traffic::traffic;
use super::{Props, faults, node};
use crate::state::views::raft::consequences;
use crate::state::views::raft::faults::set_link;
use crate::state::views::raft::layout::{self, Point, Rect, Space, between, text_width};
use i18n::{T, msg, say};

/// Returns the style that positions an element at a point.
pub fn at((x, y): Point) -> String {
    format!("left:{x:.0}px;top:{y:.0}px;")
}

/// Draws the topology in an area of this size, in px.
pub fn topology(props: &Props, width: f64, height: f64) -> Html {
    let (t, network) = (props.ui.t, props.network());
    let groups = network.groups();
    let sizes: Vec<usize> = groups.iter().map(Vec::len).collect();
    let layout = layout::layout(&sizes, width, height, f64::from(2 * props.size.font + 8));
    let mut placed: Vec<_> = groups.iter().flatten().copied().zip(layout.members.iter().copied()).collect();
    placed.sort_by_key(|(m, _)| &m.name);
    let walls: Vec<f64> = layout.columns.iter().skip(1).map(|column| column.0).collect();
    let mut lines = Vec::new();
    for (i, &(a, (from, _))) in placed.iter().enumerate() {
        for &(b, (to, _)) in &placed[i + 1..] {
            lines.push(link(t, network, (a, from), (b, to), &walls));
        }
    }
    let centres: Vec<_> = placed.iter().map(|&(m, (centre, _))| (m, centre)).collect();
    let outlook = network.outlook();
    let font = f64::from(props.size.font);
    let places: Vec<_> =
        placed.iter().map(|&(m, at)| node::place(props, m, at, layout.radius, width)).collect();
    let mut space =
        Space { width, height, occupied: places.iter().flat_map(|p| [p.disc, p.caption]).collect() };
    if groups.len() > 1 {
        // The headings of the sides.
        space.occupied.push(Rect { centre: (width / 2.0, font + 7.0), width, height: 2.0 * font + 14.0 });
    }
    let sides = groups
        .iter()
        .zip(&layout.columns)
        .map(|(group, column)| side(t, network, &outlook, group, *column, groups.len() > 2));
    let wall_label = matches!(walls[..], [x] if wall_label_fits(t, x, font));
    let nodes: Html = placed.iter().zip(places).map(|(&(m, _), place)| node::node(props, m, place)).collect();
    html! {
        <div
            class="topology"
            style={format!("height:{height}px;--disc:{}px", layout.radius)}
            role="group"
            aria-label={t.s(msg::RAFT_TAB_TOPOLOGY)}
        >
            if groups.len() > 1 && props.cluster.separate_clusters().is_empty() { <div>{ for sides }</div> }
            <div>
                for x in walls.iter() {
                    <div class="wall" style={format!("left:{x:.0}px")}>
                        if wall_label { <b>{ t.s(msg::RAFT_PARTITION) }</b> }
                    </div>
                }
            </div>
            <svg width={width.to_string()} height={height.to_string()} aria-hidden="true">{ for lines }</svg>
            <div aria-hidden="true">{ traffic(props, &centres, space) }</div>
            <div>{ nodes }</div>
        </div>
    }
}

/// Reports whether the label of the wall at `x` fits beside the heading of the minority, which is the narrower side.
fn wall_label_fits(t: T, x: f64, font: f64) -> bool {
    let heading = say!(t, msg::RAFT_SIDE_MINORITY, n = "2", all = "5");
    text_width(&heading, font) + text_width(t.s(msg::RAFT_PARTITION), font) / 2.0 + 21.0 <= x
}

/// Renders the heading of one side of a partition. A `compact` minority has only its size and a mark.
fn side(
    t: T,
    network: Network,
    outlook: &Outlook,
    group: &[&Member],
    (left, right): (f64, f64),
    compact: bool,
) -> Html {
    // Separate clusters have no majority in common.
    if !network.cluster.separate_clusters().is_empty() {
        return Html::default();
    }
    let voters = group.iter().filter(|m| m.is_voter()).count();
    let majority = voters >= network.quorum();
    let side = if majority { msg::RAFT_SIDE_MAJORITY } else { msg::RAFT_SIDE_MINORITY };
    let (class, status) = match outlook {
        Outlook::Commits { .. } if majority => ("good", t.s(msg::RAFT_SIDE_COMMITS)),
        Outlook::Election if majority => ("warn", t.s(msg::RAFT_SIDE_ELECTION)),
        _ => ("bad", t.s(msg::RAFT_SIDE_BLOCKED)),
    };
    html! {
        <p
            class={classes!("side", (!majority).then_some("minority"))}
            style={format!("left:{left:.0}px;width:{:.0}px", right - left)}
        >
            if compact && !majority {
                <b>{ format!("{voters}/{}", network.voters()) }</b>
                <span {class} role="img" aria-label={status} title={status}>{ "✕" }</span>
            } else {
                <b>{ say!(t, side, n = voters, all = network.voters()) }</b>
                <span {class}>{ status }</span>
            }
        </p>
    }
}

/// Renders a link. The Sequence tab offers the same faults to the keyboard.
fn link(
    t: T,
    network: Network,
    (a, from): (&Member, Point),
    (b, to): (&Member, Point),
    walls: &[f64],
) -> Html {
    let (forward, backward) = (network.is_cut(a, b), network.is_cut(b, a));
    let cut = forward || backward;
    let toggle = set_link(a, b, !cut);
    let wall = walls.iter().map(|x| (x - from.0) / (to.0 - from.0)).find(|f| (0.0..1.0).contains(f));
    // A link that is cut in one direction is marked near the member that receives nothing.
    let (x, y) = between(
        from,
        to,
        wall.unwrap_or(if forward == backward {
            0.5
        } else if forward {
            0.7
        } else {
            0.3
        }),
    );
    let path = format!("M{} {}L{} {}", from.0, from.1, to.0, to.1);
    html! {
        <g
            class={classes!("peer-link", (!network.reaches(a, b)).then_some("down"))}
            data-link={format!("{}-{}", a.name, b.name)}
            onclick={faults::on_click([toggle.clone()])}
        >
            <title>{ consequences::of_link(t, network, &toggle) }</title>
            <path class="hit" d={path.clone()} />
            <path d={path} />
            if cut { <path class="cross" d={format!("M{x:.0} {y:.0}m-4-4l8 8m0-8l-8 8")} /> }
        </g>
    }
}
