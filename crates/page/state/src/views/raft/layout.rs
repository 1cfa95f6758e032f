//! Places the rows of the Raft view, and the arrows beside them. Lengths are in px, for text of 14 px.
//!
//! ```text
//!   ╭─(Elect me?)──── m1   ─╮
//!   │             ╭─▶       ✕     On the left, each row has what its member says. A request and its
//!   ╰─────────────│─▶ m2   ◀╯     responses have a lane each, so any number of members fit.
//!           (Yes)─┴──             On the right are the cuts that are not part of a partition.
//! ```

use predict::network::Network;
use protocol::query::Member;
use protocol::query::raft::Message;

use crate::components::motion::Point;

/// The height of the columns' headings.
pub const HEADER: f64 = 20.0;
/// The height of a wall between rows.
pub const WALL: f64 = 20.0;
/// The distance between the lanes of two cuts.
const CUT_LANE: f64 = 14.0;
/// The number of cuts that are drawn.
const CUTS: usize = 4;
/// Below this width, a member's log is under its name.
const NARROW: f64 = 600.0;
/// The width of a row's button, with its gaps.
const BUTTON: f64 = 80.0;

/// How a row is arranged.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Shape {
    /// The member and each entry have two lines.
    Tall,
    /// Everything is on one line.
    Line,
    /// The log is under the member.
    Stacked,
}

/// A link that is cut between members on the same side of any partition.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Cut<'a> {
    /// The member whose messages do not arrive.
    pub from: &'a Member,
    /// Their receiver.
    pub to: &'a Member,
    /// Whether the other direction is cut too.
    pub both: bool,
}

/// The figure's geometry.
#[derive(Clone, Debug, PartialEq)]
pub struct Layout<'a> {
    /// How a row is arranged.
    pub shape: Shape,
    /// The sides of a partition, or the separate clusters. There is a wall between each two.
    pub groups: Vec<Vec<&'a Member>>,
    /// Each member, with the top of its row.
    pub rows: Vec<(&'a Member, f64)>,
    /// The top of each wall.
    pub walls: Vec<f64>,
    /// The cuts that are drawn.
    pub cuts: Vec<Cut<'a>>,
    /// The number of further cuts.
    pub folded_cuts: usize,
    /// The left edge of the rows.
    pub left: f64,
    /// Their right edge.
    pub right: f64,
    /// The height of a row.
    pub row: f64,
    /// The width of a member's name and role.
    pub name: f64,
    /// The width of a log.
    pub log: f64,
    /// The height of the figure, which exceeds what was offered if the rows cannot be lower.
    pub height: f64,
}

impl<'a> Layout<'a> {
    /// Fits the members into an area.
    pub fn new(network: Network<'a>, width: f64, height: f64, has_buttons: bool) -> Layout<'a> {
        let groups = groups(network);
        let count = groups.iter().map(Vec::len).sum::<usize>();
        let fixed = HEADER + WALL * groups.len().saturating_sub(1) as f64 + 4.0;
        let (shape, least, most, name) = match count {
            _ if width < NARROW => (Shape::Stacked, 84.0, 96.0, 0.0),
            ..4 => (Shape::Tall, 48.0, (height / 5.0).floor().clamp(76.0, 130.0), 180.0),
            _ => (Shape::Line, 29.0, 46.0, 262.0),
        };
        let pitch = ((height - fixed) / count.max(1) as f64).floor().clamp(least, most);
        let gap = if shape == Shape::Stacked { 6.0 } else { (pitch / 7.0).floor() - 1.0 };
        let (mut rows, mut walls, mut top) = (Vec::new(), Vec::new(), HEADER);
        for (index, group) in groups.iter().enumerate() {
            if index > 0 {
                walls.push(top - gap / 2.0);
                top += WALL;
            }
            for m in group {
                rows.push((*m, top));
                top += pitch;
            }
        }
        let mut cuts: Vec<_> = groups.iter().flat_map(|group| cuts(network, group)).collect();
        let folded_cuts = cuts.len().saturating_sub(CUTS);
        cuts.truncate(CUTS);
        let left = if shape == Shape::Stacked { 108.0 } else { 124.0 };
        let right = width - 12.0 - if cuts.is_empty() { 0.0 } else { CUT_LANE * (cuts.len() + 1) as f64 };
        let button = if has_buttons && shape != Shape::Stacked { BUTTON } else { 12.0 };
        let (row, log) = (pitch - gap, right - left - name - button);
        Layout {
            shape,
            groups,
            rows,
            walls,
            cuts,
            folded_cuts,
            left,
            right,
            row,
            name,
            log,
            height: top + 4.0,
        }
    }

    /// Returns how many columns a log has room for.
    pub fn columns(&self) -> usize {
        let narrowest = if self.shape == Shape::Line { 116.0 } else { 86.0 };
        ((self.log / narrowest) as usize).min(5)
    }

    fn middle(&self, name: &str) -> Option<f64> {
        self.rows.iter().find(|(m, _)| m.name == name).map(|(_, top)| top + self.row / 2.0)
    }

    /// Returns the height at which a member's messages leave its row, and where their label is.
    pub fn exit(&self, name: &str) -> Option<f64> {
        Some(self.middle(name)? + (self.row / 5.0).round())
    }

    /// Returns the corners of a message's arrow. One that is lost or held stops short of its receiver.
    pub fn route(&self, message: &Message, stops_short: bool) -> Option<Vec<Point>> {
        let (from, to) =
            (self.exit(&message.from)?, self.middle(&message.to)? - (self.row / 5.0).round().max(9.0));
        let lane = if message.is_response() { self.left - 16.0 } else { 12.0 };
        let mut points = vec![(self.left, from), (lane, from)];
        match (stops_short, message.is_response()) {
            (true, true) => points.push((lane, from + 14.0_f64.copysign(to - from))),
            (true, false) => points.extend([(lane, to), (self.left - 32.0, to)]),
            (false, _) => points.extend([(lane, to), (self.left - 2.0, to)]),
        }
        Some(points)
    }

    /// Returns the corners of the arrow of the cut with this position in [`Layout::cuts`].
    pub fn cut_route(&self, index: usize) -> Option<[Point; 4]> {
        let Cut { from, to, .. } = self.cuts.get(index)?;
        let offset = 6.0 * (index as f64 - (self.cuts.len() - 1) as f64 / 2.0);
        let (from, to) = (self.middle(&from.name)? + offset, self.middle(&to.name)? + offset);
        let (edge, lane) = (self.right + 2.0, self.right + 8.0 + CUT_LANE * (index + 1) as f64);
        Some([(edge, from), (lane, from), (lane, to), (edge, to)])
    }
}

/// Returns the members that belong together, in an order that moves as few rows as possible.
fn groups(network: Network<'_>) -> Vec<Vec<&Member>> {
    let (members, clusters) = (&network.cluster.members, network.cluster.separate_clusters());
    let running_in = |name: &String| clusters.iter().position(|(_, names)| names.contains(name));
    // One that is not running is listed by the configuration of one of the clusters.
    let listed_in = network.cluster.configuration_of.as_ref().and_then(running_in);
    let cluster_of = |m: &Member| running_in(&m.name).or(listed_in.filter(|_| m.is_member()));
    let mut groups = network.groups();
    if !clusters.is_empty() {
        let with = |cluster| members.iter().filter(|m| cluster_of(m) == cluster).collect();
        groups = (0..clusters.len()).map(Some).chain([None]).map(with).collect();
        groups.retain(|group| !group.is_empty());
    }
    groups.sort_by_key(|group| &group[0].name);
    groups
}

fn cuts<'a>(network: Network, group: &[&'a Member]) -> Vec<Cut<'a>> {
    let pairs = group.iter().enumerate().flat_map(|(i, a)| group[i + 1..].iter().map(move |b| (*a, *b)));
    let cut = |(a, b)| match (network.is_cut(a, b), network.is_cut(b, a)) {
        (true, both) => Some(Cut { from: a, to: b, both }),
        (false, true) => Some(Cut { from: b, to: a, both: false }),
        (false, false) => None,
    };
    pairs.filter_map(cut).collect()
}
