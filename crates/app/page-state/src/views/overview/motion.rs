//! The movements that lead from one step's [`Diagram`] to a later one's.
//!
//! Each is an arrow, a response or a revision that the later diagram has and the earlier lacks, so it is a message or a
//! stage of the request. A [`Frame`] shows the diagram without the effects of the tokens that have yet to arrive.
//!
//! ```text
//! frame   0        1         2                       3           then
//! hops    to m2    m2 → m1   m1 → m1, m2, m3         ack m2 → m1
//! WALs    · · ·    · · ·     · · ·                   ✓ ✓ ✓       ✓ ✓ ✓
//! ```

use protocol::explanation::{MessageKind, PhaseState};
use trace::Phase;

use super::diagram::{Diagram, Wire};

/// The way of one token. A number is an index into [`Diagram::rows`].
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Hop {
    /// Along an arrow.
    Along(Wire),
    /// Along an arrow, without arriving.
    Lost(Wire),
    /// A response from one member to another.
    Reply(MessageKind, usize, usize),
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
    fn rank(self) -> i8 {
        use Phase::*;
        let wire = match self {
            Hop::Along(wire) | Hop::Lost(wire) => wire,
            Hop::Reply(MessageKind::ReadIndexResponse, ..) => return 10,
            Hop::Reply(..) => return 9,
            Hop::Apply(_) => return 11,
        };
        match wire {
            Wire::Enter => -4,
            Wire::Next(_, Read | Route) | Wire::Retry => -3,
            Wire::Fetched(_) | Wire::Fetching(_) => -2,
            Wire::FromCache => -1,
            Wire::Next(_, Admission) => 1,
            Wire::Next(_, Key) => 2,
            Wire::Next(_, Encode) => 3,
            Wire::Next(_, Encrypt) => 4,
            Wire::Kms(Encrypt) => 5,
            Wire::ToEtcd(..) => 6,
            Wire::Forward(..) => 7,
            Wire::Broadcast(..) => 8,
            Wire::Next(_, Store | Range) => 11,
            Wire::FromEtcd(..) => 12,
            Wire::Kms(_) => 13,
            Wire::Next(_, Decode | Cache) => 14,
            Wire::Next(..) | Wire::Return(_) => 15,
            Wire::Leave => 16,
            Wire::Event(_) => 17,
            Wire::ToCache => 18,
            Wire::ToWatchers => 19,
        }
    }

    /// Copies the effect of its arrival from the final diagram.
    fn arrive(self, diagram: &mut Diagram, last: &Diagram) {
        let phases = match self {
            Hop::Along(Wire::Enter) => vec![Phase::Request],
            Hop::Along(Wire::Next(_, phase) | Wire::FromEtcd(_, phase)) => vec![phase],
            Hop::Along(Wire::ToEtcd(..)) => vec![Phase::Replicate, Phase::ReadIndex],
            Hop::Along(Wire::Retry) => vec![Phase::Read],
            Hop::Along(Wire::Return(_)) => vec![Phase::Respond],
            Hop::Along(Wire::Event(_)) => vec![Phase::Notify],
            _ => Vec::new(),
        };
        for (shown, last) in diagram
            .boxes
            .iter_mut()
            .zip(&last.boxes)
            .filter(|(shown, _)| phases.contains(&shown.report.phase))
        {
            shown.clone_from(last);
        }
        match self {
            Hop::Along(Wire::Broadcast(_, row)) => diagram.rows[row].appended = last.rows[row].appended,
            Hop::Apply(row) => diagram.rows[row].revision = last.rows[row].revision,
            Hop::Lost(wire) => diagram.lost.push(wire),
            _ => {}
        }
        diagram.wires.iter_mut().for_each(|(wire, travelled)| *travelled |= self == Hop::Along(*wire));
    }
}

/// Returns everything that has moved in a diagram.
fn hops(diagram: &Diagram) -> Vec<Hop> {
    let applied: Vec<_> =
        (0..diagram.rows.len()).filter(|row| diagram.rows[*row].revision.is_some()).map(Hop::Apply).collect();
    let has_token = |wire: &Wire| match wire {
        // The members show this.
        Wire::Next(_, Phase::Store | Phase::Range) => applied.is_empty(),
        _ => !diagram.lost.contains(wire),
    };
    let along = diagram
        .wires
        .iter()
        .filter(|(wire, travelled)| *travelled && has_token(wire))
        .map(|(wire, _)| Hop::Along(*wire));
    let replies = diagram.replies.iter().map(|&(kind, from, to)| Hop::Reply(kind, from, to));
    along
        .chain(diagram.lost.iter().copied().map(Hop::Lost))
        .chain(replies)
        .chain(applied.iter().copied())
        .collect()
}

/// Hides the failures of a finished request in the phases that its token has yet to reach.
pub fn without_later_failures(mut diagram: Diagram) -> Diagram {
    let later = diagram.boxes.iter_mut().skip_while(|phase| !phase.current).skip(1);
    later.filter(|phase| phase.report.failure.is_some()).for_each(|phase| phase.state = PhaseState::Pending);
    diagram
}

/// Returns the frames between two diagrams of one request. There are none if its members have changed.
pub fn frames(before: &Diagram, after: &Diagram) -> Vec<Frame> {
    if before.pipeline != after.pipeline
        || !before.rows.iter().map(|row| &row.name).eq(after.rows.iter().map(|row| &row.name))
    {
        return Vec::new();
    }
    let (mut old, mut new) = (hops(before), hops(after));
    // Another attempt travels every arrow after Read again.
    if before.attempt != after.attempt {
        old.retain(|hop| matches!(hop, Hop::Along(Wire::Enter | Wire::Next(Phase::Request, _))));
    }
    new.retain(|hop| !old.contains(hop));
    new.sort_by_key(|hop| hop.rank());

    let mut diagram = Diagram { boxes: before.boxes.clone(), lost: before.lost.clone(), ..after.clone() };
    diagram.boxes.iter_mut().zip(&after.boxes).for_each(|(shown, last)| shown.current &= last.current);
    diagram.wires.iter_mut().for_each(|(wire, travelled)| *travelled &= !new.contains(&Hop::Along(*wire)));
    for (row, earlier) in diagram.rows.iter_mut().zip(&before.rows) {
        (row.appended, row.revision) = (earlier.appended, earlier.revision);
    }
    let frame = |hops: &[Hop]| {
        let frame = Frame { diagram: diagram.clone(), hops: hops.to_vec() };
        hops.iter().for_each(|hop| hop.arrive(&mut diagram, after));
        frame
    };
    new.chunk_by(|a, b| a.rank() == b.rank()).map(frame).collect()
}
