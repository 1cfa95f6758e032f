//! Words the line above each view: its answer in a sentence or two, and whose data that is.
//!
//! Doubt about the data comes first. A view whose store is stale or unavailable says that instead of its answer.

use protocol::query::cache::Cache;
use protocol::query::encryption::{Encryption, StoredState, count};
use protocol::query::network::{Network, Outlook};
use protocol::query::storage::{AlarmKind, Database};
use protocol::query::{DataSource, Keys, Staleness, StoreCopy};

use crate::{T, msg, num, say, size};

/// What a view says first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct AnswerLine {
    /// How it is drawn, and what is offered beside it.
    pub tone: Tone,
    /// The answer.
    pub lead: String,
    /// What follows from it; can be empty.
    pub rest: String,
    /// Whose data it is; can be empty.
    pub source: String,
}

/// The kind of an answer.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// All is well.
    Plain,
    /// Something needs attention.
    Warning,
    /// Something has failed.
    Failure,
    /// The data may be out of date.
    Stale,
    /// The members that have the data are not running.
    Unknown,
}

impl AnswerLine {
    fn new(tone: Tone, lead: impl Into<String>, rest: impl Into<String>) -> AnswerLine {
        AnswerLine { tone, lead: lead.into(), rest: rest.into(), source: String::new() }
    }

    /// Names the member that a line is about, or replaces the line if its data is in doubt. A file has no `source`.
    fn according_to(self, t: T, source: Option<&DataSource>) -> AnswerLine {
        match source {
            Some(DataSource::Current(copy)) => AnswerLine { source: copy_name(t, copy), ..self },
            Some(source) => doubt(t, source).unwrap_or(self),
            None => AnswerLine { source: t.s(msg::LINE_SOURCE_FILE).into(), ..self },
        }
    }
}

fn copy_name(t: T, copy: &StoreCopy) -> String {
    say!(t, msg::LINE_SOURCE, member = copy.member, revision = num(copy.revision))
}

/// Says that the data is stale or unavailable, if it is.
pub fn doubt(t: T, source: &DataSource) -> Option<AnswerLine> {
    Some(match source {
        DataSource::Current(_) => return None,
        DataSource::Stale(StoreCopy { member, revision }, why) => {
            let rest = match why {
                Staleness::NoLeader => say!(t, msg::LINE_STALE_NO_LEADER, member),
                Staleness::SeparateClusters => t.s(msg::LINE_STALE_SEPARATE).into(),
            };
            AnswerLine::new(Tone::Stale, say!(t, msg::LINE_STALE, member, revision = num(*revision)), rest)
        }
        DataSource::Unavailable { on_disk } => AnswerLine::new(
            Tone::Unknown,
            t.s(msg::LINE_UNAVAILABLE),
            if *on_disk { t.s(msg::LINE_ON_DISK) } else { "" },
        ),
    })
}

/// Answers how many keys there are, or how many match a search. A file has no `source`.
pub fn keys(t: T, source: Option<&DataSource>, keys: &Keys, is_search: bool) -> AnswerLine {
    let (n, revision) = (num(keys.keys), num(keys.revision));
    let lead = match keys.is_compacted() {
        true => say!(t, msg::LINE_KEYS_COMPACTED, revision),
        false => say!(t, if is_search { msg::LINE_KEYS_MATCHING } else { msg::LINE_KEYS }, n, revision),
    };
    let rest = match keys.compacted {
        0 => t.s(msg::LINE_KEYS_ALL_HISTORY).into(),
        oldest => say!(t, msg::LINE_KEYS_HISTORY, revision = num(oldest)),
    };
    AnswerLine::new(if keys.is_compacted() { Tone::Warning } else { Tone::Plain }, lead, rest)
        .according_to(t, source)
}

/// Answers who votes, and whether they can commit.
pub fn raft(t: T, network: Network) -> AnswerLine {
    let (cluster, n) = (network.cluster, network.running_voters());
    let (tone, rest) = match network.outlook() {
        _ if !cluster.separate_clusters().is_empty() => (Tone::Failure, t.s(msg::LINE_RAFT_SEPARATE).into()),
        Outlook::NoQuorum if n < cluster.quorum() => (Tone::Failure, say!(t, msg::LINE_RAFT_TOO_FEW, n)),
        Outlook::NoQuorum => (Tone::Failure, t.s(msg::LINE_RAFT_DISCONNECTED).into()),
        Outlook::Election => (Tone::Warning, t.s(msg::LINE_RAFT_ELECTION).into()),
        Outlook::Held { leader } => (Tone::Warning, say!(t, msg::RAFT_THEN_HELD, leader)),
        _ if network.depends_on_degraded_links(&[]) => (Tone::Warning, t.s(msg::LINE_RAFT_DEGRADED).into()),
        _ if n == cluster.quorum() => (Tone::Plain, say!(t, msg::LINE_RAFT_NO_SPARE, n)),
        Outlook::Commits { leader, reached } => {
            (Tone::Plain, say!(t, msg::LINE_RAFT_COMMITS, leader, n = reached))
        }
    };
    let member = cluster.configuration_of.as_ref().filter(|_| cluster.separate_clusters().is_empty());
    AnswerLine {
        tone,
        lead: say!(t, msg::SENTENCE, text = crate::raft::quorum(t, cluster)),
        rest,
        source: member.map(|member| say!(t, msg::LINE_SOURCE_CONFIGURATION, member)).unwrap_or_default(),
    }
}

/// Answers what the watch cache in `server` holds, and whether etcd agrees.
pub fn cache(t: T, source: &DataSource, cache: &Cache, server: &str) -> AnswerLine {
    let lead = match cache.ready {
        true => say!(t, msg::LINE_CACHE, n = num(cache.objects), revision = num(cache.revision)),
        false => t.s(msg::LINE_CACHE_NOT_READY).into(),
    };
    let (tone, rest) = match (source.copy(), cache.differing) {
        (None, _) => (Tone::Unknown, t.s(msg::LINE_CACHE_NO_ETCD).into()),
        (_, None) => (Tone::Stale, say!(t, msg::SENTENCE, text = t.s(msg::NOW_UNCONFIRMED))),
        _ if !cache.ready => (Tone::Warning, t.s(msg::LINE_CACHE_LISTING).into()),
        (Some(copy), Some(0)) => (Tone::Plain, say!(t, msg::LINE_CACHE_EQUAL, revision = num(copy.revision))),
        (Some(copy), Some(n)) => {
            (Tone::Warning, say!(t, msg::LINE_CACHE_DIFFERS, n = num(n), revision = num(copy.revision)))
        }
    };
    AnswerLine { tone, lead, rest, source: say!(t, msg::LINE_SOURCE_MEMORY, name = server) }
}

/// Answers how many values are encrypted, and whether they can be read.
pub fn encryption(t: T, source: &DataSource, e: &Encryption) -> AnswerLine {
    let Some(groups) = &e.stored else {
        let lead = if e.stopped { msg::LINE_ENCRYPTION_STOPPED } else { msg::LINE_NO_API_SERVER };
        return AnswerLine::new(Tone::Warning, t.s(lead), "").according_to(t, Some(source));
    };
    let encrypted = match count(groups, |group| group.is_encrypted()) {
        0 => t.s(msg::LINE_ENCRYPTION_NONE).into(),
        n => say!(t, msg::LINE_ENCRYPTION, n = num(n), all = num(count(groups, |_| true))),
    };
    let line = match [StoredState::Unreadable, StoredState::Stale]
        .map(|state| count(groups, |g| g.state == state))
    {
        [0, 0] => AnswerLine::new(Tone::Plain, encrypted, ""),
        [0, n] => AnswerLine::new(Tone::Plain, encrypted, say!(t, msg::LINE_ENCRYPTION_STALE, n = num(n))),
        [n, _] => {
            AnswerLine::new(Tone::Failure, say!(t, msg::LINE_ENCRYPTION_UNREADABLE, n = num(n)), encrypted)
        }
    };
    line.according_to(t, Some(source))
}

/// Answers what a database file holds, and how small it could be. A snapshot file has no `source`.
pub fn storage(t: T, source: Option<&DataSource>, database: &Database) -> AnswerLine {
    let (now, after) = (size(database.file.size), size(database.after_both.size));
    let rest = match database.after_both.size < database.file.size && after != now {
        true => say!(t, msg::LINE_STORAGE_SHRINKS, size = after),
        false => String::new(),
    };
    let line = match database.alarms.iter().any(|alarm| alarm.kind == AlarmKind::NoSpace) {
        true => AnswerLine::new(Tone::Failure, t.s(msg::LINE_STORAGE_NO_SPACE), rest),
        false => {
            AnswerLine::new(Tone::Plain, say!(t, msg::LINE_STORAGE, n = num(database.keys), size = now), rest)
        }
    };
    line.according_to(t, source)
}

/// Says that the file of the selected member cannot be shown.
pub fn storage_unavailable(t: T, source: &DataSource) -> AnswerLine {
    let all_down = doubt(t, source).filter(|line| line.tone == Tone::Unknown);
    all_down.unwrap_or(AnswerLine::new(
        Tone::Unknown,
        t.s(msg::LINE_STORAGE_STOPPED),
        t.s(msg::LINE_STORAGE_SELECT),
    ))
}
