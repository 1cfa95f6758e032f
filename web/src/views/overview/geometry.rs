//! The positions of the diagram's boxes, stops and lines, in px before scaling.
//!
//! ```text
//!  client ──●───●───●───●───●──────────●───●     the way out
//!         ◀────────────────●──── │ members │     the response
//!  watchers ◀┄┄ cache ┄┄┄┄┄●┄┄┄┄ │         │     the watch event
//! ```

use trace::{Phase, Pipeline};

use crate::state::components::motion::Point;
use crate::state::views::overview::diagram::{Diagram, Wire};
use crate::state::views::overview::motion::Hop;

pub const WIDTH: f64 = 748.0;

/// A rectangle: left, top, width and height.
#[derive(Clone, Copy)]
pub struct Rect(f64, f64, f64, f64);

impl Rect {
    /// Positions an element.
    pub fn style(self) -> String {
        format!("left:{}px;top:{}px;width:{}px;height:{}px", self.0, self.1, self.2, self.3)
    }
}

/// The top of the boxes, and the least heights of the three lines.
const TOP: f64 = 7.0;
const OUT: f64 = 63.0;
const BACK: f64 = 143.0;
const WATCH: f64 = 190.0;
/// Where a line that leaves a stop downwards starts, below its result.
const BELOW: f64 = 97.0;
const RADIUS: f64 = 14.0;
/// The right edge of the client, and the left edge of etcd.
const CLIENT: f64 = 84.0;
pub const ETCD: f64 = 499.0;
/// The middles of the two columns in etcd: a member's log and its database.
const LOG: f64 = 624.0;
const DATABASE: f64 = 692.0;
/// The top of the first member, and the least distance between two.
const MEMBERS: f64 = 100.0;
const MIN_PITCH: f64 = 26.0;

/// The place of the label on [`Wire::Retry`].
pub const RETRY: Point = (330.0, TOP - 4.0);

/// The diagram of one pipeline with a number of members.
#[derive(Clone, Copy, PartialEq)]
pub struct Layout {
    pipeline: Pipeline,
    members: usize,
    has_cache: bool,
    /// The height beyond [`height`], over which the lines and the members spread.
    spare: f64,
}

/// Returns the diagram's height, which grows from five members.
pub fn height(members: usize) -> f64 {
    (MEMBERS + MIN_PITCH * members as f64 + 10.0).max(224.0)
}

impl Layout {
    pub fn of(diagram: &Diagram, spare: f64) -> Layout {
        Layout {
            pipeline: diagram.pipeline,
            members: diagram.rows.len(),
            has_cache: diagram.has_cache(),
            spare,
        }
    }

    pub fn height(self) -> f64 {
        height(self.members) + self.spare
    }

    /// Sizes the diagram's element.
    pub fn style(self, scale: f64) -> String {
        format!("zoom:{scale:.3};width:{WIDTH}px;height:{}px", self.height())
    }

    /// Returns the height of the response's line, and of the watch event's.
    fn lines(self) -> (f64, f64) {
        let spare = self.height() - height(0);
        (BACK + spare * 0.45, WATCH + spare * 0.85)
    }

    pub fn watch_cache(self) -> Rect {
        Rect(148.0, self.lines().1 - 15.0, 136.0, 30.0)
    }

    fn column(self, left: f64, right: f64, top: f64) -> Rect {
        Rect(left, top, right - left, self.height() - TOP - top)
    }

    pub fn client(self) -> Rect {
        let whole = self.column(7.0, CLIENT, TOP);
        if self.pipeline.is_write() {
            Rect(whole.0, TOP, whole.2, self.watchers().1 - 2.0 * TOP)
        } else {
            whole
        }
    }

    pub fn watchers(self) -> Rect {
        self.column(7.0, CLIENT, 2.0 * self.lines().1 + TOP - self.height() + 1.0)
    }

    pub fn api_server(self) -> Rect {
        self.column(CLIENT + 7.0, ETCD - 7.0, TOP)
    }

    pub fn etcd(self) -> Rect {
        self.column(ETCD, WIDTH - 7.0, TOP)
    }

    pub fn member(self, row: usize) -> Rect {
        let pitch = (self.height() - MEMBERS - 10.0) / self.members.max(3) as f64;
        let gap = if self.members > 3 { 2.0 } else { 4.0 };
        Rect(ETCD + 7.0, MEMBERS + pitch * row as f64, 228.0, pitch - gap)
    }

    /// Returns the middle of a phase's circle.
    pub fn stop(self, phase: Phase) -> Point {
        let (back, watch) = self.lines();
        let out = |index: f64| (132.0 + 80.0 * index, OUT);
        match (phase, self.pipeline) {
            (Phase::Request, _) if self.pipeline.is_direct() => out(2.0),
            (Phase::Client | Phase::Request, _) => out(0.0),
            (Phase::Key, _) | (Phase::Admission, Pipeline::Update) => out(2.0),
            (Phase::Admission | Phase::Read, _) => out(1.0),
            (Phase::Route, _) => out(1.25),
            (Phase::Encode, _) => out(3.0),
            (Phase::Encrypt, _) => out(4.0),
            (Phase::Replicate | Phase::ReadIndex, _) => (LOG - 6.0, OUT),
            (Phase::Store | Phase::Range, _) | (Phase::Notify, Pipeline::EtcdWatch) => (DATABASE + 4.0, OUT),
            (Phase::Respond, Pipeline::Read) => (194.0, back),
            (Phase::Respond, _) if self.pipeline.is_direct() => (out(2.0).0, back),
            (Phase::Notify, Pipeline::EtcdWrite) => (out(2.0).0, watch),
            (Phase::Respond | Phase::Decrypt, _) => (out(4.0).0, back),
            (Phase::Decode, _) => (344.0, back),
            (Phase::Cache, _) => (out(1.25).0, watch),
            (Phase::Notify, _) => (out(4.0).0, watch),
        }
    }

    /// Returns the class that places a stop's name and result around its circle.
    pub fn label_side(self, phase: Phase) -> &'static str {
        match phase {
            _ if self.stop(phase).1 == OUT => "above",
            Phase::Cache => "after",
            _ => "before",
        }
    }

    /// Returns where a value of this many characters rests in a phase.
    pub fn rest(self, phase: Phase, characters: usize) -> Point {
        // It stays within the API server's box.
        let margin = 22.0 + 3.6 * characters.min(20) as f64;
        let ((x, y), (back, watch), cache) = (self.stop(phase), self.lines(), self.watch_cache());
        match phase {
            _ if y == OUT => (x.clamp(CLIENT + margin, ETCD - margin - 8.0), BELOW + 12.0),
            Phase::Notify if self.has_cache => (cache.0 + cache.2 / 2.0, watch - 26.0),
            Phase::Notify => (150.0, watch),
            // It leaves for Respond. Only a revision comes from etcd.
            Phase::Cache => (x - margin, watch),
            _ => ((x - 42.0).max(174.0), back - 29.0),
        }
    }

    /// Returns the corners of a token's way.
    pub fn hop(self, hop: Hop) -> Vec<Point> {
        let cell = |x, row| (x, self.member(row).1 + self.member(row).3 / 2.0);
        match hop {
            Hop::Along(wire) => self.wire(wire),
            Hop::ToLeader(row) => vec![(LOG, OUT), cell(LOG, row)],
            Hop::ToFollower { leader, row } => vec![cell(LOG, leader), cell(LOG, row)],
            Hop::Apply(row) => vec![cell(LOG, row), cell(DATABASE, row)],
        }
    }

    /// Returns the corners of a line. Stops cover its ends.
    pub fn wire(self, wire: Wire) -> Vec<Point> {
        let ((back, watch), cache) = (self.lines(), self.watch_cache());
        let [read, respond, notify] =
            [Phase::Read, Phase::Respond, Phase::Notify].map(|phase| self.stop(phase));
        match wire {
            Wire::Enter => vec![(CLIENT, OUT), self.stop(Phase::Request)],
            Wire::Next(Phase::Route, to @ Phase::Cache) => vec![(self.stop(to).0, BELOW), self.stop(to)],
            Wire::Next(from @ Phase::Cache, _) => vec![self.stop(from), (respond.0, watch), respond],
            Wire::Next(from, to) | Wire::ToEtcd(from, to) => vec![self.stop(from), self.stop(to)],
            // It ends beside the stop's name.
            Wire::FromEtcd(to @ Phase::Cache) => vec![(ETCD, watch), (self.stop(to).0 + 100.0, watch)],
            Wire::FromEtcd(to) => vec![(ETCD, self.stop(to).1), self.stop(to)],
            Wire::Return(from) => {
                let (x, y) = (self.stop(from).0, back - 23.0);
                vec![(x, BELOW), (x, y), (respond.0, y), respond]
            }
            Wire::Leave => vec![respond, (CLIENT + 1.0, back)],
            Wire::Event => vec![(ETCD, watch), notify],
            Wire::ToCache => vec![notify, (cache.0 + cache.2, watch)],
            Wire::ToWatchers if self.has_cache => vec![(cache.0, watch), (CLIENT + 1.0, watch)],
            Wire::ToWatchers => vec![notify, (CLIENT + 1.0, watch)],
            Wire::FromCache => vec![(read.0 - 16.0, cache.1), (read.0 - 16.0, BELOW)],
            Wire::Fetched => {
                vec![(ETCD, BELOW + 14.0), (read.0 + 16.0, BELOW + 14.0), (read.0 + 16.0, BELOW)]
            }
            Wire::Fetching => self.wire(Wire::Fetched).into_iter().rev().collect(),
            Wire::Retry => {
                let (store, edge) = (self.stop(Phase::Store), WIDTH - 3.0);
                vec![store, (edge, OUT), (edge, RETRY.1), (read.0, RETRY.1), (read.0, OUT - RADIUS - 19.0)]
            }
        }
    }
}
