//! The kinds of state that a walk has reached. Each is counted by what the views show, not by what was attempted.

use explain_check::Screens;
use predict::network::Outlook;
use protocol::explanation::Outcome;
use protocol::query::availability::Reason;
use protocol::query::encryption::StoredState;
use protocol::query::{DataSource, Standing, StoredRow};

/// A kind of state.
pub struct Reached {
    /// A few words for the summary.
    pub description: &'static str,
    pub(crate) holds: fn(&Screens) -> bool,
}

const fn state(description: &'static str, holds: fn(&Screens) -> bool) -> Reached {
    Reached { description, holds }
}

fn has_outcome(screens: &Screens, matches: fn(&Outcome) -> bool) -> bool {
    screens.requests.iter().any(|(path, _)| matches(&path.explanation.outcome))
}

impl Reached {
    /// Every kind.
    pub const ALL: [Reached; 16] = [
        state("no member running", |s| s.cluster.source.copy().is_none()),
        state("no quorum", |s| {
            s.cluster.source.copy().is_some() && s.network().outlook() == Outlook::NoQuorum
        }),
        state("a copy that may be stale", |s| matches!(s.cluster.source, DataSource::Stale(..))),
        state("a removed member", |s| s.cluster.members.iter().any(|m| m.standing == Standing::Removed)),
        state("a learner", |s| s.cluster.members.iter().any(|m| m.standing == Standing::Learner)),
        state("separate clusters", |s| !s.cluster.separate_clusters().is_empty()),
        state("a restore that discarded a write", |s| {
            has_outcome(s, |o| matches!(o, Outcome::Discarded { .. }))
        }),
        state("a write of unknown outcome", |s| has_outcome(s, |o| matches!(o, Outcome::Unknown { .. }))),
        state("a write stored despite an error", |s| {
            has_outcome(s, |o| matches!(o, Outcome::StoredDespiteFailure { .. }))
        }),
        state("an overwritten entry", |s| {
            has_outcome(s, |o| matches!(o, Outcome::Overwritten(_) | Outcome::Superseded(_)))
        }),
        state("a tombstone", |s| {
            s.requests
                .iter()
                .flat_map(|(_, value)| value)
                .any(|value| matches!(value.row, Some(StoredRow::Tombstone { .. })))
        }),
        state("an undecryptable value", |s| {
            s.encryption.stored.iter().flatten().any(|group| group.state == StoredState::Unreadable)
        }),
        state("NOSPACE", |s| s.database.1.as_ref().is_ok_and(|database| !database.alarms.is_empty())),
        state("a cache that differs from etcd", |s| s.caches.iter().any(|cache| cache.differing > Some(0))),
        state("a component without its Lease", |s| {
            let mut reasons = s.cluster.availability.rows.iter().map(|(_, verdict)| &verdict.reason);
            reasons.any(|reason| {
                matches!(reason, Reason::LeaseLost(_) | Reason::AwaitsLease(_) | Reason::CannotAcquire(_))
            })
        }),
        state("a stopped API server", |s| s.encryption.stopped),
    ];
}
