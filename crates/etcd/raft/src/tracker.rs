//! The configuration, per-node progress and election votes (upstream: `tracker.ProgressTracker`).

use crate::progress::{Inflights, Progress};
use crate::quorum::{self, VoteResult};
use collect::CollectTree;
use indexmap::IndexMap;
use std::collections::{BTreeMap, BTreeSet};
use wire::raftpb::ConfState;

pub(crate) struct Tracker {
    pub(crate) voters: BTreeSet<u64>,
    pub(crate) learners: BTreeSet<u64>,
    pub(crate) progress: BTreeMap<u64, Progress>,
    pub(crate) votes: IndexMap<u64, bool>,
    max_inflight: usize,
}

impl Tracker {
    pub(crate) fn new(cs: &ConfState, last_index: u64, max_inflight: usize) -> Tracker {
        let mut t = Tracker {
            voters: cs.voters.iter().copied().collect_tree(),
            learners: cs.learners.iter().copied().collect_tree(),
            progress: BTreeMap::new(),
            votes: IndexMap::new(),
            max_inflight,
        };
        let ids: Vec<u64> = t.voters.union(&t.learners).copied().collect();
        for id in ids {
            t.add_progress(id, last_index);
        }
        t
    }

    /// Returns a tracker for a snapshot's configuration, with the same limits.
    pub(crate) fn restored(&self, cs: &ConfState, last_index: u64) -> Tracker {
        Tracker::new(cs, last_index, self.max_inflight)
    }

    /// Starts tracking a node, or updates its learner status.
    pub(crate) fn add_progress(&mut self, id: u64, last_index: u64) {
        let is_learner = self.learners.contains(&id);
        let fresh = Progress {
            next: last_index.max(1), // entry last_index is probably the one that added it
            inflights: Inflights::new(self.max_inflight),
            recent_active: true, // or the quorum check could fail before the node first responds
            is_learner,
            ..Progress::default()
        };
        self.progress.entry(id).or_insert(fresh).is_learner = is_learner;
    }

    /// Clears the votes and all progress on a change of term or role.
    pub(crate) fn reset(&mut self, self_id: u64, last_index: u64) {
        self.votes.clear();
        // Earlier acknowledgements are void, since another leader may have overwritten those entries. The first
        // guess is that every node is up to date (Raft paper, figure 2, volatile state on leaders).
        for (id, p) in &mut self.progress {
            *p = Progress {
                matched: if *id == self_id { last_index } else { 0 },
                next: last_index + 1,
                inflights: Inflights::new(self.max_inflight),
                is_learner: p.is_learner,
                ..Progress::default()
            };
        }
    }

    pub(crate) fn conf_state(&self) -> ConfState {
        ConfState {
            voters: self.voters.iter().copied().collect(),
            learners: self.learners.iter().copied().collect(),
            ..ConfState::default()
        }
    }

    /// Formats the configuration as upstream logs it: `voters=(1 2 3) learners=(4)`.
    pub(crate) fn config_text(&self) -> String {
        let list = |s: &BTreeSet<u64>| s.iter().map(u64::to_string).collect::<Vec<_>>().join(" ");
        let mut text = format!("voters=({})", list(&self.voters));
        if !self.learners.is_empty() {
            text += &format!(" learners=({})", list(&self.learners));
        }
        text
    }

    pub(crate) fn is_singleton(&self) -> bool {
        self.voters.len() == 1
    }

    pub(crate) fn committed(&self) -> u64 {
        quorum::committed_index(&self.voters, |v| self.progress.get(&v).map_or(0, |p| p.matched))
    }

    /// Returns whether a quorum has responded since the last check (`ProgressTracker.QuorumActive`).
    pub(crate) fn quorum_active(&self) -> bool {
        let active = |id| self.progress.get(&id).filter(|p| !p.is_learner).map(|p| p.recent_active);
        quorum::vote_result(&self.voters, active) == VoteResult::Won
    }

    /// Returns the numbers of granted and rejected votes, and the outcome.
    pub(crate) fn tally(&self) -> (usize, usize, VoteResult) {
        let is_voter = |(id, _): &(&u64, &bool)| self.voters.contains(id);
        let granted = self.votes.iter().filter(is_voter).filter(|(_, v)| **v).count();
        let rejected = self.votes.iter().filter(is_voter).filter(|(_, v)| !**v).count();
        (granted, rejected, quorum::vote_result(&self.voters, |id| self.votes.get(&id).copied()))
    }
}
