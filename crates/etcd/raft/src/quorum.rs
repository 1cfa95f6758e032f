//! Majority quorums (upstream: `quorum.MajorityConfig`).
//!
//! Any two majorities share a node, so every election includes a node that took part in each earlier commit. A
//! fourth voter raises the quorum from 2 to 3 and tolerates no additional failure, which is why clusters have odd
//! sizes.

use std::collections::BTreeSet;

/// The outcome of a vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum VoteResult {
    /// The outcome depends on missing votes.
    Pending,
    /// A majority can no longer be reached.
    Lost,
    /// A majority granted the vote.
    Won,
}

/// Returns the highest index acknowledged by a majority of `voters`, or `u64::MAX` if there are none.
pub fn committed_index(voters: &BTreeSet<u64>, acked: impl Fn(u64) -> u64) -> u64 {
    let mut acks: Vec<u64> = voters.iter().map(|v| acked(*v)).collect();
    if acks.is_empty() {
        return u64::MAX;
    }
    acks.sort_unstable();
    // With [3, 5, 7, 8, 9], three of the five voters have 7 or more (`MajorityConfig.CommittedIndex`).
    acks[acks.len() - (acks.len() / 2 + 1)]
}

/// Tallies the votes so far: `vote` returns `None` for a voter that has not responded. An empty set of voters wins.
pub fn vote_result(voters: &BTreeSet<u64>, vote: impl Fn(u64) -> Option<bool>) -> VoteResult {
    if voters.is_empty() {
        return VoteResult::Won;
    }
    let granted = voters.iter().filter(|v| vote(**v) == Some(true)).count();
    let missing = voters.iter().filter(|v| vote(**v).is_none()).count();
    let quorum = voters.len() / 2 + 1;
    if granted >= quorum {
        VoteResult::Won
    } else if granted + missing >= quorum {
        VoteResult::Pending
    } else {
        VoteResult::Lost
    }
}
