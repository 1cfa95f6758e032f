//! The positions of the diagram's boxes and arrows, in px before scaling.

use protocol::query::Pipeline;
use trace::Phase;

use crate::state::views::overview::diagram::{Diagram, Wire};
use crate::state::views::overview::motion::Hop;

pub const WIDTH: f64 = 748.0;
pub const HEIGHT: f64 = 240.0;

pub type Point = (f64, f64);

/// A rectangle: left, top, width and height.
#[derive(Clone, Copy)]
pub struct Rect(pub f64, pub f64, pub f64, pub f64);

impl Rect {
    /// Positions an element.
    pub fn style(self) -> String {
        format!("left:{}px;top:{}px;width:{}px;height:{}px", self.0, self.1, self.2, self.3)
    }

    fn left(self) -> Point {
        (self.0, self.1 + self.3 / 2.0)
    }

    fn right(self) -> Point {
        (self.0 + self.2, self.1 + self.3 / 2.0)
    }

    fn top(self) -> Point {
        (self.0 + self.2 / 2.0, self.1)
    }

    fn bottom(self) -> Point {
        (self.0 + self.2 / 2.0, self.1 + self.3)
    }
}

pub const API_SERVER: Rect = Rect(78.0, 8.0, 430.0, 224.0);
pub const ETCD: Rect = Rect(514.0, 8.0, 228.0, 224.0);
pub const WATCHERS: Rect = Rect(6.0, 176.0, 66.0, 44.0);
pub const WATCH_CACHE: Rect = Rect(188.0, 181.0, 120.0, 34.0);

/// The top edges of the three rows of phases.
const ROWS: [f64; 3] = [44.0, 117.0, 176.0];
/// The left edge of a member's WAL, and the positions of the lines between members.
const WAL: f64 = 612.0;
const FORWARD: f64 = 594.0;
const BROADCAST: f64 = 602.0;

/// The diagram of one pipeline with a number of members.
#[derive(Clone, Copy)]
pub struct Layout {
    pipeline: Pipeline,
    members: usize,
    has_cache: bool,
}

impl Layout {
    pub fn of(diagram: &Diagram) -> Layout {
        Layout { pipeline: diagram.pipeline, members: diagram.rows.len(), has_cache: diagram.has_cache() }
    }

    /// Reports whether Respond is beside etcd, and not below Request.
    fn responds_in_middle(self) -> bool {
        self.pipeline.is_write() && !self.pipeline.is_direct()
    }

    pub fn client(self) -> Rect {
        if self.pipeline.is_direct() { Rect(6.0, 8.0, 162.0, 160.0) } else { Rect(6.0, 44.0, 66.0, 117.0) }
    }

    pub fn phase(self, phase: Phase) -> Rect {
        let cell = |column: f64, row: usize| Rect(85.0 + 85.0 * column, ROWS[row], 76.0, 44.0);
        let heading = |left| Rect(left, ROWS[0], 90.0, 44.0);
        match phase {
            Phase::Client => self.client(),
            Phase::Request => cell(0.0, 0),
            Phase::Admission if self.pipeline == Pipeline::Update => cell(2.0, 0),
            Phase::Admission | Phase::Read | Phase::Route => cell(1.0, 0),
            Phase::Key => cell(2.0, 0),
            Phase::Encode => cell(3.0, 0),
            Phase::Encrypt => cell(4.0, 0),
            Phase::Replicate | Phase::ReadIndex => heading(547.0),
            Phase::Store | Phase::Range => heading(646.0),
            Phase::Notify if self.pipeline == Pipeline::EtcdWatch => heading(646.0),
            Phase::Notify => cell(3.5, 2),
            Phase::Respond if self.responds_in_middle() => cell(3.5, 1),
            Phase::Respond => cell(0.0, 1),
            Phase::Decrypt => cell(3.75, 1),
            Phase::Decode => cell(2.5, 1),
            Phase::Cache => cell(1.0, 2),
        }
    }

    pub fn kms_plugin(self, phase: Phase) -> Rect {
        let Rect(left, ..) = self.phase(phase);
        Rect(left, if phase == Phase::Encrypt { 3.0 } else { 214.0 }, 76.0, 22.0)
    }

    pub fn member(self, row: usize) -> Rect {
        let pitch = (120.0 / self.members.max(1) as f64).min(40.0);
        let gap = if pitch > 30.0 { 6.0 } else { 2.0 };
        Rect(532.0, 96.0 + pitch * row as f64, 204.0, pitch - gap)
    }

    /// Returns where an arrow meets a member. `lane` separates the request (-1), the response (0) and events (1).
    fn port(self, row: usize, lane: f64) -> Point {
        let member = self.member(row);
        (member.0, member.left().1 + lane * (member.3 / 3.6).round())
    }

    /// Returns where the token of a phase rests: below its box, or on the arrow by which it has left.
    pub fn rest(self, phase: Phase, after: Option<Wire>) -> Point {
        let (x, y) = self.phase(phase).bottom();
        match after {
            Some(Wire::Leave) if self.responds_in_middle() => (150.0, ROWS[1] + 22.0),
            Some(Wire::Leave) => (70.0, y + 12.0),
            Some(Wire::ToWatchers) => (132.0, WATCHERS.right().1),
            Some(_) => (WATCH_CACHE.top().0, WATCH_CACHE.1 - 10.0),
            None if phase == Phase::Request => (x + 30.0, y + 11.0),
            None => (x.min(WIDTH - 76.0), y + 9.0),
        }
    }

    /// Returns the corners of a token's way.
    pub fn hop(self, hop: Hop) -> Vec<Point> {
        let (rest, middle) = (|phase| self.rest(phase, None), |row| self.member(row).left().1);
        let wire = match hop {
            Hop::Along(wire) => wire,
            // It stops at its own member, because the line is shared with the others.
            Hop::Lost(Wire::Broadcast(from, to)) => {
                return vec![(BROADCAST, middle(from)), (BROADCAST, middle(to)), (WAL - 3.0, middle(to))];
            }
            Hop::Lost(wire) => {
                let points = self.wire(wire);
                let (from, to) = (points[0], points[points.len() - 1]);
                return vec![(points[1].0, from.1), (points[1].0, to.1 + 14.0f64.copysign(from.1 - to.1))];
            }
            Hop::Reply(_, from, to) => return vec![(BROADCAST, middle(from)), (BROADCAST, middle(to))],
            Hop::Apply(row) => return vec![(WAL + 22.0, middle(row)), (WAL + 84.0, middle(row))],
        };
        let mut points = self.wire(wire);
        match wire {
            Wire::Enter => points = vec![(64.0, rest(Phase::Request).1), rest(Phase::Request)],
            Wire::Next(from, to) => points = vec![rest(from), rest(to)],
            Wire::ToEtcd(from, _) => points[0] = rest(from),
            Wire::Leave => points[1] = self.rest(Phase::Respond, Some(wire)),
            Wire::ToCache => points.push(self.rest(Phase::Notify, Some(wire))),
            Wire::ToWatchers => points[1] = self.rest(Phase::Notify, Some(wire)),
            Wire::FromEtcd(_, to) if to != Phase::Respond || self.pipeline.is_direct() => {
                points.push(rest(to))
            }
            _ => {}
        }
        points
    }

    /// Returns the corners of an arrow.
    pub fn wire(self, wire: Wire) -> Vec<Point> {
        let elbow = |from: Point, x: f64, to: Point| vec![from, (x, from.1), (x, to.1), to];
        let from_etcd = |row: Option<usize>, lane, x, to: Point| match row {
            Some(row) => elbow(self.port(row, lane), x, to),
            None => vec![(ETCD.0, to.1), to],
        };
        let client = self.client().0 + self.client().2;
        let (respond, notify) = (self.phase(Phase::Respond), self.phase(Phase::Notify));
        match wire {
            Wire::Enter => vec![(client, ROWS[0] + 22.0), self.phase(Phase::Request).left()],
            Wire::Leave => vec![respond.left(), (client, respond.left().1)],
            Wire::Next(Phase::Route, to @ Phase::Cache) => {
                vec![self.phase(Phase::Route).bottom(), self.phase(to).top()]
            }
            Wire::Next(from @ Phase::Cache, _) => {
                let start = self.phase(from).left();
                vec![start, (respond.bottom().0, start.1), respond.bottom()]
            }
            Wire::Next(from @ (Phase::Decrypt | Phase::Decode), to) => {
                vec![self.phase(from).left(), self.phase(to).right()]
            }
            Wire::Next(from, to) => vec![self.phase(from).right(), self.phase(to).left()],
            Wire::ToEtcd(from, Some(row)) => elbow(self.phase(from).right(), 521.0, self.port(row, -1.0)),
            Wire::ToEtcd(from, None) => vec![self.phase(from).right(), (ETCD.0, ROWS[0] + 22.0)],
            Wire::FromEtcd(row, to) => from_etcd(row, 0.0, 494.0, self.phase(to).right()),
            Wire::Return(from) => {
                let (start, between) = (self.phase(from).bottom(), ROWS[1] - 11.0);
                vec![start, (start.0, between), (respond.top().0, between), respond.top()]
            }
            Wire::Forward(from, to) => {
                let (start, end) = (self.member(from).left().1, self.member(to).left().1);
                vec![(FORWARD, start), (FORWARD, end + 3.0f64.copysign(start - end))]
            }
            Wire::Broadcast(from, to) => {
                let (start, end) = (self.member(from).left().1, self.member(to).left().1);
                elbow((FORWARD + 5.0, start), BROADCAST, (WAL, end))
            }
            Wire::Event(row) => from_etcd(row, 1.0, 511.0, notify.right()),
            Wire::ToCache => vec![notify.left(), WATCH_CACHE.right()],
            Wire::ToWatchers if !self.has_cache => vec![notify.left(), WATCHERS.right()],
            Wire::ToWatchers => vec![WATCH_CACHE.left(), WATCHERS.right()],
            Wire::FromCache => {
                let (x, y) = self.phase(Phase::Read).bottom();
                vec![(x - 16.0, WATCH_CACHE.1), (x - 16.0, y)]
            }
            Wire::Fetching(row) => self.wire(Wire::Fetched(row)).into_iter().rev().collect(),
            Wire::Fetched(row) => {
                let (x, y) = self.phase(Phase::Read).bottom();
                let start = from_etcd(row, -1.0, 518.0, (x + 24.0, y + 11.0));
                [start, vec![(x + 24.0, y)]].concat()
            }
            Wire::Retry => {
                let (from, to) = (self.phase(Phase::Store).top(), self.phase(Phase::Read).top());
                vec![from, (from.0, from.1 - 9.0), (to.0, from.1 - 9.0), to]
            }
            Wire::Kms(phase @ Phase::Encrypt) => {
                vec![self.phase(phase).top(), self.kms_plugin(phase).bottom()]
            }
            Wire::Kms(phase) => vec![self.phase(phase).bottom(), self.kms_plugin(phase).top()],
        }
    }
}

/// Returns the SVG path data of an arrow's line and of its head.
pub fn arrow_data(points: &[Point]) -> (String, String) {
    const LENGTH: f64 = 8.0;
    const HALF_WIDTH: f64 = 4.5;
    let mut points = points.to_vec();
    points.dedup();
    let [.., before, tip] = points[..] else { return Default::default() };
    let length = (tip.0 - before.0).hypot(tip.1 - before.1);
    let (dx, dy) = ((tip.0 - before.0) / length, (tip.1 - before.1) / length);
    let base = (tip.0 - dx * LENGTH, tip.1 - dy * LENGTH);
    let corner = |side: f64| (base.0 - dy * side, base.1 + dx * side);
    points.pop();
    points.push(base);
    (path_data(&points), path_data(&[tip, corner(HALF_WIDTH), corner(-HALF_WIDTH)]) + "z")
}

fn path_data(points: &[Point]) -> String {
    let segment = |(i, (x, y)): (usize, &Point)| format!("{}{x:.1} {y:.1}", if i == 0 { 'M' } else { 'L' });
    points.iter().enumerate().map(segment).collect()
}
