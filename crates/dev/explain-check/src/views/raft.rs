//! The members and the quorum are those of the named member's Raft node, and the pinned write agrees with its outcome.

use super::{Evidence, Screens, check_headline};
use crate::Verdict;
use i18n::headline;
use protocol::explanation::Outcome;
use protocol::query::raft::{UserWrite, WriteState};
use protocol::query::{Cluster, RaftRole, Standing};
use std::collections::BTreeSet;

pub fn check(evidence: &Evidence, screens: &Screens) -> Verdict {
    let (cluster, write) = (&screens.cluster, screens.replication.write.as_ref());
    membership(evidence, cluster)?;
    let latest =
        screens.requests.iter().find(|(path, _)| path.request.write).map(|(path, _)| path.request.trace);
    let is_split = !cluster.separate_clusters().is_empty();
    ensure!(
        is_split || write.map(|write| write.trace) >= latest,
        "an earlier write than the user's last is shown"
    );
    write.map_or(Ok(()), |write| pinned(evidence, screens, write))?;
    check_headline(None, |t| Some(headline::raft(t, screens.network())))
}

fn membership(evidence: &Evidence, cluster: &Cluster) -> Verdict {
    let names: BTreeSet<_> = cluster.members.iter().map(|m| &m.name).collect();
    ensure!(names.len() == cluster.members.len(), "a member is listed twice");
    for m in &cluster.members {
        let is_running = super::slot(evidence.world, &m.name).is_some_and(|slot| slot.status().is_some());
        ensure!(
            is_running == (m.role != RaftRole::Stopped),
            "{} is {:?}, but running: {is_running}",
            m.name,
            m.role
        );
    }
    let peers = cluster.members.iter().filter(|m| m.is_member() && cluster.separate_clusters().is_empty());
    let peers: Vec<_> = peers.filter_map(|m| Some((m, super::slot(evidence.world, &m.name)?))).collect();
    for ((a, first), (b, second)) in peers.iter().zip(peers.iter().cycle().skip(1)) {
        let index = a.commit.min(b.commit);
        let [ours, theirs] = [first, second].map(|slot| slot.etcd.log_entry(slot.index, index));
        let agree = ours.zip(theirs).is_none_or(|(a, b)| (a.term, a.payload()) == (b.term, b.payload()));
        ensure!(agree, "{} and {} are shown as one cluster, but differ in entry {index}", a.name, b.name);
    }
    let named = cluster.configuration_of.as_ref().and_then(|name| super::slot(evidence.world, name));
    let Some(conf) = named.and_then(|slot| slot.etcd.conf_state(slot.index)) else { return Ok(()) };
    let shown = |standing| {
        let mut ids: Vec<_> =
            cluster.members.iter().filter(|m| m.standing == standing).map(|m| m.id).collect();
        ids.sort_unstable();
        ids
    };
    let (voters, learners) = (shown(Standing::Voter), shown(Standing::Learner));
    ensure!(
        voters == conf.voters && learners == conf.learners,
        "voters {voters:x?} and learners {learners:x?}, but Raft has {conf:x?}"
    );
    ensure!(
        cluster.quorum() == conf.voters.len() / 2 + 1,
        "a quorum of {} among {} voters",
        cluster.quorum(),
        conf.voters.len()
    );
    Ok(())
}

fn pinned(evidence: &Evidence, screens: &Screens, write: &UserWrite) -> Verdict {
    use WriteState::*;
    let UserWrite { state, holders, entry, .. } = write;
    for m in screens.cluster.members.iter().filter(|m| m.is_member() && m.role != RaftRole::Stopped) {
        let copy = super::slot(evidence.world, &m.name)
            .and_then(|slot| slot.etcd.log_entry(slot.index, entry.index));
        let holds =
            copy.is_some_and(|copy| (copy.term, copy.payload().len()) == (entry.term, entry.size as usize));
        ensure!(
            holds == holders.contains(&m.name) || m.first_index > entry.index,
            "{state:?} on {holders:?}, but {} has entry {}: {holds}",
            m.name,
            entry.index
        );
        ensure!(
            !(holds && m.commit >= entry.index) || *state == Committed,
            "{state:?}, but {} has committed it",
            m.name
        );
    }
    let Some((path, _)) = screens.requests.iter().find(|(path, _)| path.request.trace == write.trace) else {
        return Ok(());
    };
    let outcome = &path.explanation.outcome;
    let agrees = match outcome {
        Outcome::InProgress => true,
        Outcome::Discarded { .. } => *state == Discarded,
        Outcome::Stored { .. } | Outcome::StoredDespiteFailure { .. } => {
            matches!(state, Committed | LogReplaced) && !write.rejected
        }
        Outcome::Overwritten(_) | Outcome::Superseded(_) => {
            matches!(state, Overwritten(_) | Superseded(_) | LogReplaced)
        }
        Outcome::Unknown { holders: named } => {
            matches!(state, NotProposed | NotAppended | Uncommitted | Committed)
                && holders.iter().all(|name| named.contains(name))
        }
        // An entry can be committed and then fail, or change nothing.
        Outcome::Failed(failure) if *state == Committed && failure.message().is_some() => write.rejected,
        _ => matches!(state, NotProposed | Committed | LogReplaced),
    };
    ensure!(agrees, "Raft says {state:?} on {holders:?}, and Overview {outcome:?}");
    Ok(())
}
