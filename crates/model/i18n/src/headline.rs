//! Words the headline above each view: what it shows, in a sentence or two, and whose data that is.
//!
//! Doubt about the data comes first. A view whose store is stale or unavailable says that instead.

use std::ops::Range;

use predict::network::{Network, Outlook};
use predict::situation::{Ahead, Situation};
use protocol::explanation::{Explanation, Outcome};
use protocol::query::encryption::{Encryption, StoredState, count};
use protocol::query::raft::{Refusal, Replication, UserWrite};
use protocol::query::storage::{AlarmKind, Database};
use protocol::query::versions::Versions;
use protocol::query::watch_cache::{Cache, CachedWrite};
use protocol::query::{DataSource, Form, Keys, Member, Staleness, StoreCopy, StoredRow, Value};

pub use crate::tone::Tone;
use crate::{T, msg, num, say, size};

/// What a view says first.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Headline {
    /// How it is drawn, and what is offered beside it.
    pub tone: Tone,
    /// The main sentence.
    pub lead: String,
    /// What follows from it; can be empty.
    pub rest: String,
    /// Whose data it is; can be empty.
    pub source: String,
}

/// The bytes of a field's value.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Place {
    /// In a value that is not encrypted.
    Plain(Range<u32>),
    /// In the ciphertext.
    Encrypted(Range<u32>),
    /// In the plaintext of an encrypted value.
    Decrypted(Range<u32>),
}

impl Headline {
    /// Creates a headline without a source.
    pub fn new(tone: Tone, lead: impl Into<String>, rest: impl Into<String>) -> Headline {
        Headline { tone, lead: lead.into(), rest: rest.into(), source: String::new() }
    }

    /// Reports whether it says that the view's data is stale or unavailable.
    pub fn is_doubt(&self) -> bool {
        matches!(self.tone, Tone::Stale | Tone::Unknown)
    }

    /// Leads a line about a value's bytes with the place of a field, unless the line has a warning.
    pub fn locating(self, t: T, name: &str, place: Place) -> Headline {
        let (lead, bytes) = match place {
            _ if self.tone != Tone::Plain => return self,
            Place::Plain(bytes) => (msg::LINE_BYTES_FIELD, bytes),
            Place::Encrypted(bytes) => (msg::LINE_BYTES_FIELD_ENCRYPTED, bytes),
            Place::Decrypted(bytes) => (msg::LINE_BYTES_FIELD_DECRYPTED, bytes),
        };
        let place = match bytes.len() {
            0 => return self,
            1 => say!(t, msg::LINE_BYTES_BYTE, at = num(bytes.start)),
            _ => say!(t, msg::LINE_BYTES_RANGE, from = num(bytes.start), to = num(bytes.end - 1)),
        };
        Headline { lead: say!(t, lead, name, place), rest: self.lead, ..self }
    }

    /// Names the member that a line is about, or replaces the line if its data is in doubt. A file has no `source`.
    fn according_to(self, t: T, source: Option<&DataSource>) -> Headline {
        match source {
            Some(DataSource::Current(copy)) => Headline { source: copy_name(t, copy), ..self },
            Some(source) => doubt(t, source).unwrap_or(self),
            None => self,
        }
    }
}

fn copy_name(t: T, copy: &StoreCopy) -> String {
    say!(t, msg::LINE_SOURCE, member = copy.member, revision = num(copy.revision))
}

/// Says that the data is stale or unavailable, if it is.
pub fn doubt(t: T, source: &DataSource) -> Option<Headline> {
    Some(match source {
        DataSource::Current(_) => return None,
        DataSource::Stale(StoreCopy { member, revision }, why) => {
            let rest = match why {
                Staleness::NoLeader => say!(t, msg::LINE_STALE_NO_LEADER, member),
                Staleness::NewLeader => t.s(msg::LINE_STALE_NEW_LEADER).into(),
                Staleness::Behind(newest) => say!(t, msg::LINE_STALE_BEHIND, revision = num(*newest)),
                Staleness::SeparateClusters => t.s(msg::LINE_STALE_SEPARATE).into(),
            };
            Headline::new(Tone::Stale, say!(t, msg::LINE_STALE, member, revision = num(*revision)), rest)
        }
        DataSource::Unavailable { on_disk } => Headline::new(
            Tone::Unknown,
            t.s(msg::LINE_UNAVAILABLE),
            if *on_disk { t.s(msg::LINE_ON_DISK) } else { "" },
        ),
    })
}

/// Says how many keys there are, or how many match a search. A file has no `source`.
pub fn keys(t: T, source: Option<&DataSource>, keys: &Keys, is_search: bool) -> Headline {
    let (n, revision) = (num(keys.keys), num(keys.revision));
    let lead = match keys.is_compacted() {
        true => say!(t, msg::LINE_KEYS_COMPACTED, revision),
        false => say!(t, if is_search { msg::LINE_KEYS_MATCHING } else { msg::LINE_KEYS }, n, revision),
    };
    let rest = match keys.compacted {
        0 => t.s(msg::LINE_KEYS_ALL_HISTORY).into(),
        oldest => say!(t, msg::LINE_KEYS_HISTORY, revision = num(oldest)),
    };
    Headline::new(if keys.is_compacted() { Tone::Warning } else { Tone::Plain }, lead, rest)
        .according_to(t, source)
}

/// Says how many keys a folder had at the cursor, or else what a compaction to there would drop.
pub fn folder(t: T, source: Option<&DataSource>, versions: &Versions, previews_compaction: bool) -> Headline {
    let revision = num(versions.cursor.unsigned_abs());
    let line = match versions.keys {
        None => Headline::new(
            Tone::Warning,
            say!(t, msg::LINE_KEYS_COMPACTED, revision),
            say!(t, msg::LINE_KEYS_HISTORY, revision = num(versions.compacted.unsigned_abs())),
        ),
        Some(_) if previews_compaction => Headline::new(
            Tone::Warning,
            say!(t, msg::LINE_FOLDER_COMPACT, revision, n = num(versions.droppable)),
            t.s(msg::LINE_FOLDER_COMPACT_REST),
        ),
        Some(n) => {
            let lead =
                if versions.cursor < versions.latest { msg::LINE_FOLDER_PAST } else { msg::LINE_FOLDER };
            Headline::new(Tone::Plain, say!(t, lead, revision, n = num(n)), t.s(msg::LINE_FOLDER_REST))
        }
    };
    line.according_to(t, source)
}

/// Says what a value's bytes are. `request` is the request that they are from. A file has no `source`.
pub fn bytes(
    t: T,
    source: Option<&DataSource>,
    value: &Value,
    request: Option<&Explanation>,
) -> Option<Headline> {
    let (lead, rest) = match &value.row {
        Some(StoredRow::Value { size, prefix: Some(prefix) }) => {
            let lead = match trace::provider_and_key(prefix) {
                Some((provider, key)) => say!(t, msg::LINE_BYTES_ENCRYPTED, n = num(*size), provider, key),
                None => say!(t, msg::LINE_BYTES_DAMAGED, n = num(*size)),
            };
            (
                lead,
                t.s(if value.error.is_some() {
                    msg::LINE_BYTES_UNREADABLE
                } else {
                    msg::LINE_BYTES_ENCRYPTED_REST
                })
                .into(),
            )
        }
        Some(StoredRow::Value { size, prefix: None }) => (
            match encoding(value) {
                Some(format) => say!(t, msg::LINE_BYTES_ENCODED, n = num(*size), format),
                None => say!(t, msg::LINE_BYTES_PLAIN, n = num(*size)),
            },
            t.s(if value.error.is_some() { msg::LINE_BYTES_UNREADABLE } else { msg::LINE_BYTES_PLAIN_REST })
                .into(),
        ),
        Some(StoredRow::Tombstone { previous }) => {
            let rest = previous.map(|revision| say!(t, msg::LINE_BYTES_TOMBSTONE_REST, revision));
            (t.s(msg::LINE_BYTES_TOMBSTONE).into(), rest.unwrap_or_default())
        }
        None => return Some(of_request(t, request?)),
    };
    // The client of a stored write may have seen an error.
    let rest = request.filter(|e| e.outcome.is_failure()).map_or(rest, |e| crate::outcome::sentence(t, e));
    let tone = if value.error.is_some() { Tone::Warning } else { Tone::Plain };
    let mut line = Headline::new(tone, lead, rest).according_to(t, source);
    if let Some(DataSource::Current(StoreCopy { member, .. })) = source {
        line.source = say!(
            t,
            if value.placement.is_some() { msg::LINE_SOURCE_DISK } else { msg::LINE_SOURCE_WAL },
            member
        );
    }
    Some(line)
}

/// Says what pasted bytes are, or that they cannot be decoded, or asks for some.
pub fn pasted(t: T, value: Option<&Value>) -> Option<Headline> {
    let Some(value) = value else {
        return Some(Headline::new(Tone::Plain, t.s(msg::LINE_BYTES_OWN), t.s(msg::OWN_PRIVATE)));
    };
    if value.error.is_some() || value.steps.iter().any(|step| step.error.is_some()) {
        return Some(Headline::new(Tone::Warning, t.s(msg::LINE_BYTES_UNDECODED), ""));
    }
    let [input, transformer, _, object] = &value.steps[..] else { return None };
    let n = num(input.after);
    let lead = match trace::provider_and_key(&transformer.found) {
        Some((provider, key)) => say!(t, msg::LINE_BYTES_ENCRYPTED, n, provider, key),
        None => say!(t, msg::LINE_BYTES_ENCODED, n, format = encoding(value)?),
    };
    let kind = Some(object.found.trim()).filter(|kind| !kind.is_empty());
    let rest = kind.map(|name| say!(t, msg::LINE_BYTES_PASTED, name)).unwrap_or_default();
    Some(Headline {
        tone: Tone::Plain,
        lead,
        rest,
        source: say!(t, msg::LINE_SOURCE_INPUT, format = input.found),
    })
}

/// Names the format of a value that can be decoded.
fn encoding(value: &Value) -> Option<&'static str> {
    let layer =
        value.layers.iter().find(|layer| matches!(layer.form, Form::Protobuf | Form::Cbor | Form::Json))?;
    value
        .layers
        .iter()
        .any(|layer| layer.form == Form::Yaml)
        .then(|| crate::conclusion::format_name(layer.form))
}

/// Describes bytes that are not a row of the store.
fn of_request(t: T, e: &Explanation) -> Headline {
    let tone = match e.outcome {
        Outcome::Unknown { .. }
        | Outcome::PartlyLost { .. }
        | Outcome::Untraceable { .. }
        | Outcome::StoredDespiteFailure { .. } => Tone::Warning,
        Outcome::Discarded { .. } => Tone::Failure,
        _ if e.outcome.is_failure() => Tone::Failure,
        _ => Tone::Plain,
    };
    Headline::new(tone, crate::outcome::sentence(t, e), "")
}

/// Says how the readable form of a stored value differs from its bytes. Returns `None` if it is not stored or decoded.
pub fn decoded(t: T, value: &Value) -> Option<String> {
    let Some(StoredRow::Value { prefix, .. }) = &value.row else { return None };
    let has = |form| value.layers.iter().any(|layer| layer.form == form);
    let form = [Form::Protobuf, Form::Cbor, Form::Json].into_iter().find(|form| has(*form))?;
    Some(match prefix {
        Some(_) => t.s(msg::INSPECTOR_DECRYPTED).into(),
        None if has_raw_secret(value) => t.s(msg::INSPECTOR_DECODED_SECRET).into(),
        None => say!(t, msg::INSPECTOR_DECODED, format = crate::conclusion::format_name(form)),
    })
}

/// Reports whether a value is a Secret whose data can be read in the stored bytes, without even base64.
pub fn has_raw_secret(value: &Value) -> bool {
    is_protobuf_secret(value) && value.layers.iter().all(|layer| layer.form != Form::Stored)
}

/// Reports whether a value, once decrypted, is a Secret whose data is not base64.
pub fn is_protobuf_secret(value: &Value) -> bool {
    let is_secret =
        value.fields.iter().any(|field| field.path == "kind" && field.value.trim_matches('"') == "Secret");
    is_secret && value.layers.iter().any(|layer| layer.form == Form::Protobuf)
}

/// Says who leads or may be elected, and what has become of the user's write.
pub fn raft(t: T, network: Network, replication: &Replication) -> Headline {
    let can_win = |winners: &[&Member]| match winners {
        [only] => say!(t, msg::LINE_RAFT_ONLY_WINNER, name = only.name),
        _ => say!(
            t,
            msg::LINE_RAFT_WINNERS,
            names = t.list(&winners.iter().map(|m| &m.name).collect::<Vec<_>>())
        ),
    };
    let (lead, rest) = match Situation::of(network, replication) {
        Situation::Outlook(outlook) => return raft_outlook(t, network, outlook, replication.write.as_ref()),
        Situation::Stranded { holder, is_doomed } => {
            let rest = if is_doomed { msg::LINE_RAFT_STRANDED_DOOMED } else { msg::LINE_RAFT_STRANDED_REST };
            (say!(t, msg::LINE_RAFT_STRANDED, name = holder.name), t.s(rest).into())
        }
        Situation::Refused { response, lacks_write, winners } => {
            let candidate = &response.to;
            let reason = match response.refusal {
                Some(Refusal::LogBehind { .. }) if lacks_write => {
                    say!(t, msg::LINE_RAFT_LACKS_WRITE, candidate)
                }
                Some(Refusal::LogBehind { .. }) => say!(t, msg::LINE_RAFT_BEHIND, candidate),
                _ => String::new(),
            };
            let lead = say!(t, msg::LINE_RAFT_REFUSES, voter = response.from, candidate);
            (lead, t.join(&[&reason, &can_win(&winners)]))
        }
        Situation::Ignored { request, winners } => {
            (say!(t, msg::LINE_RAFT_IGNORES, voter = request.to, candidate = request.from), can_win(&winners))
        }
        Situation::Election { winners, ahead } => {
            let lead = match ahead {
                Some(Ahead::Campaigns(m)) => say!(t, msg::LINE_RAFT_CAMPAIGNS, name = m.name),
                _ => t.s(msg::LINE_RAFT_ELECTION).into(),
            };
            let rest = match ahead {
                _ if let Some(text) = crate::raft::handing_over(t, network.cluster) => text,
                Some(Ahead::TimesOutFirst(m)) if winners.len() > 1 => {
                    say!(t, msg::LINE_RAFT_FIRST, name = m.name)
                }
                Some(Ahead::Campaigns(_)) => t.s(msg::LINE_RAFT_CAN_WIN).into(),
                _ => can_win(&winners),
            };
            (lead, rest)
        }
    };
    Headline::new(Tone::Warning, lead, rest)
}

fn raft_outlook(t: T, network: Network, outlook: Outlook, write: Option<&UserWrite>) -> Headline {
    let (cluster, n) = (network.cluster, network.running_voters());
    let sentence = |text: String| say!(t, msg::SENTENCE, text);
    let no_quorum = |tone, rest: &str| Headline::new(tone, t.s(msg::LINE_RAFT_NO_QUORUM), rest);
    let (leader, reached) = match outlook {
        Outlook::Split => {
            return Headline::new(
                Tone::Failure,
                sentence(crate::raft::quorum(t, cluster)),
                t.s(msg::LINE_RAFT_SEPARATE),
            );
        }
        Outlook::NoQuorum if n < cluster.quorum() => {
            return no_quorum(Tone::Failure, &say!(t, msg::LINE_RAFT_TOO_FEW, n));
        }
        Outlook::NoQuorum => return no_quorum(Tone::Failure, t.s(msg::LINE_RAFT_DISCONNECTED)),
        Outlook::Starting => return no_quorum(Tone::Warning, t.s(msg::LINE_RAFT_STARTING)),
        Outlook::Election => return Headline::new(Tone::Warning, t.s(msg::LINE_RAFT_ELECTION), ""),
        Outlook::Held { leader } => {
            return Headline::new(Tone::Warning, say!(t, msg::RAFT_THEN_HELD, leader), "");
        }
        Outlook::Commits { leader, reached } => (leader, reached),
    };
    let leads = say!(t, msg::LINE_RAFT_LEADS, leader);
    let (tone, rest) = match write.map(|write| crate::raft_write::state(t, cluster, write)) {
        Some((Tone::Failure, lost)) => return Headline::new(Tone::Failure, sentence(lost), leads),
        _ if let Some((uses, effect)) = crate::raft::stranded(t, network, &[]) => {
            return Headline::new(Tone::Warning, t.join(&[&leads, &uses]), effect);
        }
        _ if let Some(text) = crate::raft::shutdown(t, network) => (Tone::Warning, text),
        _ if network.depends_on_degraded_links(&[]) => (Tone::Warning, t.s(msg::LINE_RAFT_DEGRADED).into()),
        Some((_, state)) => (Tone::Plain, sentence(state)),
        None if n == cluster.quorum() => (Tone::Plain, say!(t, msg::LINE_RAFT_NO_SPARE, n)),
        None => (Tone::Plain, say!(t, msg::LINE_RAFT_COMMITS, n = reached, all = network.voters())),
    };
    Headline::new(tone, leads, t.join(&[&rest, &crate::raft::handed_over(t, cluster).unwrap_or_default()]))
}

/// Says what the watch cache in `server` holds, and whether etcd agrees.
pub fn cache(t: T, source: &DataSource, cache: &Cache) -> Headline {
    let behind = cache.etcd.as_ref().map_or(0, |etcd| etcd.ahead);
    let lead = match cache.ready {
        true if cache.is_blocked() && behind > 0 => say!(t, msg::LINE_CACHE_BEHIND, n = num(behind)),
        true => say!(
            t,
            msg::LINE_CACHE,
            n = num(cache.objects),
            resource = cache.name,
            revision = num(cache.revision)
        ),
        false => t.s(msg::LINE_CACHE_NOT_READY).into(),
    };
    let (tone, rest) = match (source.copy(), cache.differing) {
        (None, _) => (Tone::Unknown, t.s(msg::LINE_CACHE_NO_ETCD).into()),
        (_, None) => (Tone::Stale, say!(t, msg::SENTENCE, text = t.s(msg::NOW_UNCONFIRMED))),
        _ if !cache.ready => (Tone::Warning, t.s(msg::LINE_CACHE_LISTING).into()),
        _ if cache.is_blocked() => (Tone::Warning, crate::cache::reflector(t, cache).1.into()),
        _ if cache.missed_restore => (Tone::Warning, t.s(msg::LINE_CACHE_RESTORED).into()),
        (_, Some(0)) if let Some(CachedWrite { notified, watchers }) = cache.write => {
            let rest = match watchers {
                0 => t.s(msg::LINE_CACHE_UNWATCHED).into(),
                all => say!(t, msg::LINE_CACHE_NOTIFIED, n = num(notified), all = num(all)),
            };
            return Headline::new(Tone::Plain, t.s(msg::LINE_CACHE_WRITE), rest);
        }
        (Some(copy), Some(0)) => (Tone::Plain, say!(t, msg::LINE_CACHE_EQUAL, revision = num(copy.revision))),
        (Some(copy), Some(n)) => {
            (Tone::Warning, say!(t, msg::LINE_CACHE_DIFFERS, n = num(n), revision = num(copy.revision)))
        }
    };
    Headline::new(tone, lead, rest)
}

/// Says why a resource has no cache in `server`, which is `None` in a cluster without one.
pub fn no_cache(t: T, server: Option<&str>, is_running: bool, resource: &str) -> Headline {
    match server {
        None => Headline::new(Tone::Plain, t.s(msg::LINE_NO_API_SERVER), ""),
        Some(name) if is_running => {
            Headline::new(Tone::Plain, say!(t, msg::CACHE_UNCACHED, name, resource), "")
        }
        Some(name) => Headline::new(Tone::Warning, say!(t, msg::CACHE_STOPPED, name), ""),
    }
}

/// Says whether encryption is on and for what, and how many values are encrypted or cannot be read.
pub fn encryption(t: T, source: &DataSource, e: &Encryption) -> Headline {
    let Some(groups) = &e.stored else {
        let [lead, rest] = match e.stopped {
            true => [msg::LINE_ENCRYPTION_STOPPED, msg::LINE_ENCRYPTION_STOPPED_REST],
            false => [msg::LINE_NO_API_SERVER, msg::LINE_ENCRYPTION_NO_SERVER],
        };
        return Headline::new(Tone::Warning, t.s(lead), t.s(rest)).according_to(t, Some(source));
    };
    let resources = e.encrypted_resources();
    let state = match resources.is_empty() {
        true => t.s(msg::LINE_ENCRYPTION_OFF).into(),
        false => say!(t, msg::LINE_ENCRYPTION_ON, resources = t.list(&resources)),
    };
    let in_state = |state| count(groups, |group| group.state == state);
    let (encrypted, all) = (count(groups, |group| group.is_encrypted()), num(count(groups, |_| true)));
    let rest = match (encrypted, in_state(StoredState::Stale)) {
        (0, _) if resources.is_empty() => t.s(msg::LINE_ENCRYPTION_NONE).into(),
        (n, 0) => say!(t, msg::LINE_ENCRYPTION, n = num(n), all),
        (_, stale) => say!(t, msg::LINE_ENCRYPTION_STALE, n = num(stale)),
    };
    let line = match in_state(StoredState::Unreadable) {
        0 => Headline::new(Tone::Plain, state, rest),
        n => Headline::new(Tone::Failure, say!(t, msg::LINE_ENCRYPTION_UNREADABLE, n = num(n)), state),
    };
    line.according_to(t, Some(source))
}

/// Says what wastes a tenth or more of a database file, or else what it holds, and how small it could be. A snapshot
/// file has no `source`.
pub fn storage(t: T, source: Option<&DataSource>, database: &Database) -> Headline {
    let (now, after) = (size(database.file.size), size(database.after_both.size));
    let rest = match database.after_both.size < database.file.size && after != now {
        true => say!(t, msg::LINE_STORAGE_SHRINKS, size = after),
        false => String::new(),
    };
    let (old, free) = (database.total.old_bytes, database.file.free());
    let lead = match old.max(free) {
        bytes if bytes < database.file.size / 10 => {
            say!(t, msg::LINE_STORAGE, n = num(database.keys), size = now)
        }
        bytes if bytes == old => say!(t, msg::LINE_STORAGE_OLD, part = size(bytes), size = now),
        bytes => say!(t, msg::LINE_STORAGE_FREE, part = size(bytes), size = now),
    };
    let line = match database.alarms.iter().any(|alarm| alarm.kind == AlarmKind::NoSpace) {
        true => Headline::new(Tone::Failure, t.s(msg::LINE_STORAGE_NO_SPACE), rest),
        false => Headline::new(Tone::Plain, lead, rest),
    };
    let mut source = source.cloned();
    // The file is behind the member's store until the next backend commit.
    if let Some(DataSource::Current(copy) | DataSource::Stale(copy, _)) = &mut source {
        copy.revision = database.revision.unsigned_abs();
    }
    line.according_to(t, source.as_ref())
}

/// Says that the file of the selected member cannot be shown.
pub fn storage_unavailable(t: T, source: &DataSource) -> Headline {
    let all_down = doubt(t, source).filter(|line| line.tone == Tone::Unknown);
    all_down.unwrap_or(Headline::new(
        Tone::Unknown,
        t.s(msg::LINE_STORAGE_STOPPED),
        t.s(msg::LINE_STORAGE_SELECT),
    ))
}
