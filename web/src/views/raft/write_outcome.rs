//! Determines the outcome of the user's latest write from the members' logs.

use protocol::lesson::Part;
use protocol::query::network::{Network, Outlook};
use protocol::query::replication::{Replica, Replication, UserWrite};
use yew::prelude::*;

use i18n::{T, msg, num, say};

/// The state of a write's log entry.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum WriteOutcome {
    /// No leader has appended the entry.
    NotAppended,
    /// The entry may still be committed or overwritten.
    Uncommitted,
    Committed,
    /// Some members have the entry, but a conflicting entry of this term is committed.
    Superseded(u64),
    /// An entry of this term is committed in its place, and no member has it any more.
    Overwritten(u64),
    /// The logs no longer reach back to its index.
    Compacted,
}

/// Returns the members that have the write's entry. An index and a term identify an entry.
pub fn holders(replication: &Replication) -> Vec<&str> {
    let Some(UserWrite { entry, .. }) = &replication.write else { return Vec::new() };
    let has = |replica: &&Replica| replica.term_at(entry.index) == Some(entry.term);
    replication.members.iter().filter(has).map(|replica| replica.name.as_str()).collect()
}

/// Determines the outcome of a write.
pub fn of(replication: &Replication) -> Option<WriteOutcome> {
    let entry = &replication.write.as_ref()?.entry;
    if entry.index == 0 {
        return Some(WriteOutcome::NotAppended);
    }
    let verdict = |replica: &Replica| {
        let commit = replica.highest_commit;
        let term = replica.term_at(commit.min(entry.index))?;
        if commit >= entry.index && term == entry.term {
            Some(WriteOutcome::Committed)
        } else if commit >= entry.index || term > entry.term {
            // Terms never decrease along a log, so a higher term at an earlier index also rules the entry out.
            Some(if holders(replication).is_empty() {
                WriteOutcome::Overwritten(term)
            } else {
                WriteOutcome::Superseded(term)
            })
        } else {
            None
        }
    };
    let compacted = replication.members.iter().any(|replica| replica.highest_commit >= entry.index);
    let undecided = if compacted { WriteOutcome::Compacted } else { WriteOutcome::Uncommitted };
    Some(replication.members.iter().find_map(verdict).unwrap_or(undecided))
}

/// Renders the outcome of the write, and what its client knows.
pub fn summary(t: T, network: Network, replication: &Replication) -> Html {
    if !network.cluster.separate_clusters().is_empty() {
        return html! { <p class="write-outcome">{ t.s(msg::RAFT_OUTCOME_SEPARATE) }</p> };
    }
    let Some((write, outcome)) = replication.write.as_ref().zip(of(replication)) else {
        return html! {
            <section class="write-outcome">
                <h3 data-part={Part::Commit.name()}>{ t.s(msg::RAFT_OUTCOME_NONE) }</h3>
                <p class="ink2">{ t.s(msg::RAFT_OUTCOME_NONE_TEXT) }</p>
            </section>
        };
    };
    let holders = holders(replication);
    let leader = write.leader.clone().unwrap_or_default();
    let replicating =
        matches!(network.outlook(), Outlook::Commits { leader: current, .. } if current == leader);
    let (n, all) = (holders.len(), network.cluster.size());
    let (index, quorum) = (num(write.entry.index), network.quorum());
    let ((name, class, mark), title, text) = match outcome {
        WriteOutcome::NotAppended => (
            ("not_appended", "warn", ""),
            t.s(msg::RAFT_OUTCOME_NOT_APPENDED).into(),
            say!(t, msg::RAFT_OUTCOME_NOT_APPENDED_TEXT, proposer = write.proposer),
        ),
        WriteOutcome::Uncommitted if replicating => (
            ("replicating", "", ""),
            say!(t, msg::RAFT_OUTCOME_REPLICATING, all, n),
            say!(t, msg::RAFT_OUTCOME_REPLICATING_TEXT, index, leader, quorum),
        ),
        WriteOutcome::Uncommitted => (
            ("uncommitted", "warn", ""),
            say!(t, msg::RAFT_OUTCOME_UNCOMMITTED, all, n),
            say!(t, msg::RAFT_OUTCOME_UNCOMMITTED_TEXT, index, leader, quorum),
        ),
        WriteOutcome::Committed => (
            ("committed", "good", "✓ "),
            say!(t, msg::RAFT_OUTCOME_COMMITTED, all, n),
            say!(t, msg::RAFT_OUTCOME_COMMITTED_TEXT, index),
        ),
        WriteOutcome::Superseded(term) => (
            ("superseded", "bad", "✕ "),
            say!(t, msg::RAFT_OUTCOME_SUPERSEDED, all, n),
            say!(
                t,
                msg::RAFT_OUTCOME_SUPERSEDED_TEXT,
                holders = holders.join(", "),
                index,
                leader,
                term = num(term)
            ),
        ),
        WriteOutcome::Overwritten(term) => (
            ("overwritten", "bad", "✕ "),
            t.s(msg::RAFT_OUTCOME_OVERWRITTEN).into(),
            say!(t, msg::RAFT_OUTCOME_OVERWRITTEN_TEXT, index, leader, term = num(term)),
        ),
        WriteOutcome::Compacted => (
            ("compacted", "", ""),
            t.s(msg::RAFT_OUTCOME_COMPACTED).into(),
            say!(t, msg::RAFT_OUTCOME_COMPACTED_TEXT, index),
        ),
    };
    let error = write.outcome.as_ref().filter(|outcome| outcome.failed);
    let lost = matches!(outcome, WriteOutcome::Superseded(_) | WriteOutcome::Overwritten(_));
    let client = match &write.outcome {
        Some(outcome) if !outcome.failed => msg::RAFT_CLIENT_ACKNOWLEDGED,
        _ if lost => msg::RAFT_CLIENT_NEVER_ACKNOWLEDGED,
        Some(_) if outcome == WriteOutcome::Committed => msg::RAFT_CLIENT_FAILED_BUT_COMMITTED,
        Some(_) => msg::RAFT_CLIENT_FAILED,
        None => msg::RAFT_CLIENT_WAITING,
    };
    html! {
        <section class="write-outcome" data-outcome={name}>
            <h3 data-part={Part::Commit.name()} {class} aria-live="polite">
                <span aria-hidden="true">{ mark }</span>
                { title }
            </h3>
            <p class="lab mono cut" lang="en" title={write.entry.summary.clone()}>{ &write.entry.summary }</p>
            <p>{ text }</p>
            <p class="ink2">
                { say!(t, client, client = write.client.name()) }
                if let Some(error) = error { { " " }<code class="lab" lang="en">{ &error.message }</code> }
            </p>
        </section>
    }
}

#[cfg(test)]
mod tests {
    use protocol::query::Entry;
    use protocol::query::replication::TermRange;

    use super::*;

    /// Returns the outcome of entry 3 of term 2. Members have a commit index and a term per entry; 0 is compacted.
    fn outcome(members: &[(u64, &[u64])]) -> WriteOutcome {
        let range =
            |(index, &term): (u64, &u64)| (term > 0).then_some(TermRange { term, first: index, last: index });
        let replica = |&(highest_commit, log): &(u64, &[u64])| Replica {
            terms: (1..).zip(log).filter_map(range).collect(),
            highest_commit,
            ..Replica::default()
        };
        let entry = Entry { index: 3, term: 2, ..Entry::default() };
        let replication = Replication {
            members: members.iter().map(replica).collect(),
            write: Some(UserWrite { entry, ..UserWrite::default() }),
            ..Replication::default()
        };
        of(&replication).unwrap()
    }

    #[test]
    fn only_committed_entries_decide() {
        assert_eq!(outcome(&[(2, &[1, 2, 2]), (2, &[1, 2, 2])]), WriteOutcome::Uncommitted);
        assert_eq!(outcome(&[(2, &[1, 2, 2]), (2, &[1, 2, 3])]), WriteOutcome::Uncommitted);
        assert_eq!(outcome(&[(2, &[1, 2, 2]), (3, &[1, 2, 2])]), WriteOutcome::Committed);
        assert_eq!(outcome(&[(2, &[1, 2, 2]), (3, &[1, 2, 3])]), WriteOutcome::Superseded(3));
        assert_eq!(outcome(&[(3, &[1, 2, 3]), (3, &[1, 2, 3])]), WriteOutcome::Overwritten(3));
    }

    #[test]
    fn a_higher_term_at_an_earlier_index_supersedes() {
        assert_eq!(outcome(&[(1, &[1, 2, 2]), (2, &[1, 3])]), WriteOutcome::Superseded(3));
    }

    #[test]
    fn a_compacted_index_is_not_guessed() {
        assert_eq!(outcome(&[(2, &[1, 2, 2]), (4, &[0, 0, 0, 3])]), WriteOutcome::Compacted);
    }
}
