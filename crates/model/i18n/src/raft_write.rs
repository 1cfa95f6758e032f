//! Words what has become of the user's write in Raft.

use predict::network::{Network, Outlook};
use protocol::query::Cluster;
use protocol::query::raft::{UserWrite, WriteState};

use crate::tone::Tone;
use crate::{Msg, T, msg, num, say};

/// Says how far a write has come, without a full stop. The tone is a failure if it is lost, or will be.
pub fn state(t: T, cluster: &Cluster, write: &UserWrite) -> (Tone, String) {
    let (n, all) = (write.holders.len(), cluster.size());
    let fixed = |tone, key: Msg| (tone, t.s(key).into());
    match write.state {
        WriteState::NotProposed => fixed(Tone::Plain, msg::RAFT_OUTCOME_NOT_PROPOSED),
        WriteState::Unneeded => fixed(Tone::Plain, msg::RAFT_OUTCOME_UNNEEDED),
        WriteState::NotAppended => fixed(Tone::Warning, msg::RAFT_OUTCOME_NOT_APPENDED),
        WriteState::Uncommitted => (Tone::Warning, say!(t, msg::RAFT_OUTCOME_UNCOMMITTED, all, n)),
        WriteState::Committed if write.took_failure_branch => {
            fixed(Tone::Warning, msg::RAFT_OUTCOME_FAILURE_BRANCH)
        }
        WriteState::Committed if write.changed_no_key => fixed(Tone::Warning, msg::RAFT_OUTCOME_REJECTED),
        WriteState::Committed => (Tone::Plain, say!(t, msg::RAFT_OUTCOME_COMMITTED, all, n)),
        WriteState::Superseded(_) => (Tone::Failure, say!(t, msg::RAFT_OUTCOME_SUPERSEDED, all, n)),
        WriteState::Overwritten(_) => fixed(Tone::Failure, msg::RAFT_OUTCOME_OVERWRITTEN),
        WriteState::LogReplaced => fixed(Tone::Plain, msg::RAFT_OUTCOME_REPLACED),
        WriteState::Discarded => fixed(Tone::Failure, msg::RAFT_OUTCOME_DISCARDED),
    }
}

/// Answers whether a write survives, and says why. Returns `None` if only the outcome of its request can explain it.
pub fn survival(t: T, network: Network, write: &UserWrite) -> Option<(Msg, String)> {
    let leader = write.leader.clone().unwrap_or_default();
    let (index, quorum) = (num(write.entry.index), network.quorum());
    let is_replicating =
        matches!(network.outlook(), Outlook::Commits { leader: current, .. } if current == leader);
    Some(match write.state {
        WriteState::NotAppended => (
            msg::RAFT_SURVIVES_UNKNOWN,
            say!(t, msg::RAFT_OUTCOME_NOT_APPENDED_TEXT, proposer = write.proposer),
        ),
        WriteState::Uncommitted => {
            let key = if is_replicating {
                msg::RAFT_OUTCOME_REPLICATING_TEXT
            } else {
                msg::RAFT_OUTCOME_UNCOMMITTED_TEXT
            };
            (msg::RAFT_SURVIVES_UNKNOWN, say!(t, key, index, leader, quorum))
        }
        WriteState::Committed if write.changed_no_key || write.took_failure_branch => return None,
        WriteState::Committed => (msg::RAFT_SURVIVES_YES, say!(t, msg::RAFT_OUTCOME_COMMITTED_TEXT, index)),
        WriteState::Superseded(term) => {
            let holders = write.holders.join(", ");
            (msg::RAFT_SURVIVES_NO, say!(t, msg::RAFT_OUTCOME_SUPERSEDED_TEXT, holders, index, leader, term))
        }
        WriteState::Overwritten(term) => {
            (msg::RAFT_SURVIVES_NO, say!(t, msg::RAFT_OUTCOME_OVERWRITTEN_TEXT, index, leader, term))
        }
        WriteState::NotProposed | WriteState::Unneeded | WriteState::LogReplaced | WriteState::Discarded => {
            return None;
        }
    })
}

/// Says what the write's client knows.
pub fn client(t: T, write: &UserWrite) -> String {
    let is_lost = matches!(write.state, WriteState::Superseded(_) | WriteState::Overwritten(_));
    let key = match &write.outcome {
        Some(outcome) if !outcome.failed => msg::RAFT_CLIENT_ACKNOWLEDGED,
        _ if is_lost => msg::RAFT_CLIENT_NEVER_ACKNOWLEDGED,
        Some(_) if write.state == WriteState::Committed => msg::RAFT_CLIENT_FAILED_BUT_COMMITTED,
        Some(_) => msg::RAFT_CLIENT_FAILED,
        None => msg::RAFT_CLIENT_WAITING,
    };
    say!(t, key, client = write.client.name())
}
