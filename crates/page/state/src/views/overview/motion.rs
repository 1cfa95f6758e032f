//! The movements that lead from one step's [`Diagram`] to a later one's.
//!
//! Each is a line, an acknowledgement or a revision that the later diagram has and the earlier lacks, so it is a
//! message or a stage of the request. A [`Frame`] shows the diagram without the effects of the tokens on their way.
//!
//! ```text
//! frame   0              1        2               then
//! hops    to Replicate   to m1    m1 → m2, m3
//! WALs    · · ·          · · ·    ✓ · ·           ✓ ✓ ✓
//! ```

use protocol::explanation::PhaseState;
use trace::Phase;

use super::diagram::{Ack, Diagram, Wire};

/// The way of one token. A number is an index into [`Diagram::rows`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hop {
    /// Along a piece of the line.
    Along(Wire),
    /// To the leader's log. While no member leads, to that of any member.
    ToLeader(usize),
    /// From the leader to a follower: the entry, or a heartbeat. It may be lost.
    ToFollower {
        /// The sender.
        leader: usize,
        /// The receiver.
        row: usize,
    },
    /// From a member's log to its database.
    Apply(usize),
}

/// The hops that happen together, and what is drawn meanwhile.
#[derive(Clone, Debug, PartialEq)]
pub struct Frame {
    /// The state before they arrive.
    pub diagram: Diagram,
    /// At least one.
    pub hops: Vec<Hop>,
}

impl Hop {
    /// Orders hops by cause. Those of equal rank are concurrent.
    fn rank(self) -> u8 {
        use Phase::*;
        match self {
            Hop::Along(Wire::Enter) => 0,
            Hop::Along(Wire::Next(_, Read | Route) | Wire::Retry) => 1,
            Hop::Along(Wire::Fetched | Wire::Fetching) => 2,
            Hop::Along(Wire::FromCache) => 3,
            Hop::Along(Wire::Next(_, Admission)) => 4,
            Hop::Along(Wire::Next(_, Key)) => 5,
            Hop::Along(Wire::Next(_, Encode)) => 6,
            Hop::Along(Wire::Next(_, Encrypt)) => 7,
            Hop::Along(Wire::ToEtcd(..)) => 8,
            Hop::ToLeader(_) => 9,
            Hop::ToFollower { .. } => 10,
            Hop::Apply(_) | Hop::Along(Wire::Next(_, Store | Range)) => 11,
            Hop::Along(Wire::FromEtcd(_)) => 12,
            Hop::Along(Wire::Next(_, Decode | Cache)) => 13,
            Hop::Along(Wire::Next(..) | Wire::Return(_)) => 14,
            Hop::Along(Wire::Leave) => 15,
            Hop::Along(Wire::Event) => 16,
            Hop::Along(Wire::ToCache) => 17,
            Hop::Along(Wire::ToWatchers) => 18,
        }
    }

    /// Copies the effect of its arrival from the final diagram.
    fn arrive(self, diagram: &mut Diagram, last: &Diagram) {
        let wire = match self {
            Hop::Along(wire) => wire,
            Hop::ToLeader(row) | Hop::ToFollower { row, .. } => {
                return diagram.rows[row].ack = last.rows[row].ack;
            }
            Hop::Apply(row) => return diagram.rows[row].revision = last.rows[row].revision,
        };
        let phase = match wire {
            Wire::Enter => Some(Phase::Request),
            Wire::Next(_, phase) | Wire::ToEtcd(_, phase) | Wire::FromEtcd(phase) => Some(phase),
            Wire::Retry => Some(Phase::Read),
            Wire::Return(_) => Some(Phase::Respond),
            Wire::Event => Some(Phase::Notify),
            _ => None,
        };
        if let Some(index) = phase.and_then(|phase| last.pipeline.position(phase)) {
            diagram.stops[index].clone_from(&last.stops[index]);
        }
        diagram.wires.iter_mut().for_each(|(drawn, travelled)| *travelled |= *drawn == wire);
    }
}

/// Returns everything that has moved in a diagram.
fn hops(diagram: &Diagram) -> Vec<Hop> {
    let rows = || diagram.rows.iter().enumerate();
    let applied: Vec<_> =
        rows().filter(|(_, row)| row.revision.is_some()).map(|(row, _)| Hop::Apply(row)).collect();
    // The members show this one.
    let has_token =
        |wire: &Wire| !matches!(wire, Wire::Next(_, Phase::Store | Phase::Range)) || applied.is_empty();
    let along = diagram.wires.iter().filter(|(wire, travelled)| *travelled && has_token(wire));
    let sender = diagram.leader().filter(|leader| diagram.rows[*leader].ack == Ack::Given);
    let acks = rows().filter(|(_, row)| row.ack != Ack::Pending).map(|(row, _)| match sender {
        Some(leader) if leader != row => Hop::ToFollower { leader, row },
        _ => Hop::ToLeader(row),
    });
    along.map(|(wire, _)| Hop::Along(*wire)).chain(acks).chain(applied.iter().copied()).collect()
}

/// Hides the failures of a finished request in the phases that its token has yet to reach.
pub fn without_later_failures(mut diagram: Diagram) -> Diagram {
    let later = diagram.stops.iter_mut().skip_while(|stop| !stop.current).skip(1);
    later.filter(|stop| stop.report.failure.is_some()).for_each(|stop| stop.state = PhaseState::Pending);
    diagram
}

/// Returns the frames between two diagrams of one request. There are none if its members have changed.
pub fn frames(before: &Diagram, after: &Diagram) -> Vec<Frame> {
    if before.pipeline != after.pipeline
        || !before.rows.iter().map(|row| &row.look.name).eq(after.rows.iter().map(|row| &row.look.name))
    {
        return Vec::new();
    }
    let (mut old, mut new) = (hops(before), hops(after));
    // Another attempt travels every line after Read again.
    if before.attempt != after.attempt {
        old.retain(|hop| matches!(hop, Hop::Along(Wire::Enter | Wire::Next(Phase::Request, _))));
    }
    new.retain(|hop| !old.contains(hop));
    new.sort_by_key(|hop| hop.rank());

    let mut diagram = Diagram { stops: before.stops.clone(), ..after.clone() };
    diagram.stops.iter_mut().zip(&after.stops).for_each(|(shown, last)| shown.current &= last.current);
    diagram.wires.iter_mut().for_each(|(wire, travelled)| *travelled &= !new.contains(&Hop::Along(*wire)));
    for (row, earlier) in diagram.rows.iter_mut().zip(&before.rows) {
        (row.ack, row.revision) = (earlier.ack, earlier.revision);
    }
    let frame = |hops: &[Hop]| {
        let frame = Frame { diagram: diagram.clone(), hops: hops.to_vec() };
        hops.iter().for_each(|hop| hop.arrive(&mut diagram, after));
        frame
    };
    new.chunk_by(|a, b| a.rank() == b.rank()).map(frame).collect()
}
