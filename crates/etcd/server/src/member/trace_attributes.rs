//! The attributes with which a member's stages record who led and who acknowledged. They affect no behaviour.

use super::Member;
use raft::ReadQuorum;
use sim::Span;
use trace::Attribute;

/// The round of heartbeats with which a leader confirmed a read.
pub(crate) struct ReadRound {
    pub leader: u64,
    pub voters: Vec<u64>,
    pub quorum: ReadQuorum,
}

impl Member {
    fn process_name(&self, id: u64) -> String {
        let slot = self.shared.slot_of(self.cluster_id, id);
        slot.map_or_else(|| format!("{id:x}"), |slot| slot.process.name().to_owned())
    }

    fn acknowledged(&self, members: &[u64], voters: &[u64]) -> Attribute {
        let names = |ids: &[u64]| {
            let mut names: Vec<_> = ids.iter().map(|id| self.process_name(*id)).collect();
            names.sort();
            names
        };
        Attribute::Acknowledged { members: names(members), voters: names(voters) }
    }

    /// Returns the leader that this member knows of.
    pub(crate) fn known_leader(&self) -> Option<Attribute> {
        let (id, term) = self.node.borrow().leader()?;
        Some(Attribute::Leader { name: self.process_name(id), term })
    }

    /// Returns the voters that have acknowledged the entry at `index` to this leader.
    pub(crate) fn acknowledged_entry(&self, index: u64) -> Attribute {
        let (node, conf) = (self.node.borrow(), self.conf_state.borrow());
        let members: Vec<_> = conf.voters.iter().copied().filter(|id| node.matched(*id) >= index).collect();
        self.acknowledged(&members, &conf.voters)
    }

    /// Records who confirmed a read.
    pub(crate) fn record_read_round(&self, span: &Span, round: &ReadRound) {
        span.record(|| Attribute::Leader { name: self.process_name(round.leader), term: round.quorum.term });
        span.record(|| self.acknowledged(&round.quorum.acks, &round.voters));
    }
}
