//! `etcdscope inspect --list`: the selected keys, live and deleted.

use super::summary::text;
use super::{Options, Output, table};
use crate::output::report;
use crate::snapshot_file::Failure;
use backup::{Entry, State};
use serde::Serialize;

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Listing {
    revision: i64,
    compact_revision: i64,
    keys: Vec<Key>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Key {
    key: String,
    resource: String,
    namespace: String,
    name: String,
    /// That of the last value; `None` if it has been compacted.
    revision: Option<i64>,
    size: Option<u32>,
    deleted_at: Option<i64>,
}

pub(super) fn run(options: &Options, state: &State) -> Result<Output, Failure> {
    let selection = options.selection(&[state])?;
    let (entries, others): (Vec<Entry>, _) =
        state.entries(&selection).partition(|entry| entry.deleted.is_some() || !options.deleted);
    let describe = |Entry { history, put, deleted }: &Entry| {
        let object = state.identity(history.key);
        Key {
            key: text(history.key),
            resource: object.resource,
            namespace: object.namespace,
            name: object.name,
            revision: put.map(|row| row.revision),
            size: put.map(|row| history.describe(row).size),
            deleted_at: *deleted,
        }
    };
    let keys: Vec<Key> = entries.iter().map(describe).collect();
    let deleted = keys.iter().filter(|key| key.deleted_at.is_some()).count();
    report(&match keys.len() {
        0 => nothing_found(options, state, others.len()),
        all => format!(
            "{} live and {deleted} deleted at revision {}; {}",
            all - deleted,
            state.revision,
            horizon(state)
        ),
    });
    let compact_revision = state.backup.snapshot.summary.compacted;
    Ok(options.format(&Listing { revision: state.revision, compact_revision, keys }, rows).into())
}

fn rows(listing: &Listing) -> String {
    let row = |key: &Key| {
        let or_unknown = |text: Option<String>| text.unwrap_or_else(|| "<compacted>".to_owned());
        [
            key.key.clone(),
            or_unknown(key.revision.map(|revision| revision.to_string())),
            or_unknown(key.size.map(|size| table::size(size.into()))),
            key.deleted_at.map_or("live".to_owned(), |revision| format!("deleted at {revision}")),
        ]
    };
    table::section(["KEY", "REVISION", "SIZE", "STATE"], listing.keys.iter().map(row), 0)
        .trim_start()
        .to_owned()
}

/// Says how far back the file knows of deletions.
fn horizon(state: &State) -> String {
    match state.backup.snapshot.summary.compacted {
        0 => "the file has never been compacted, so it has every deletion".to_owned(),
        revision => format!(
            "deletions before revision {revision} have been compacted, so they need an older snapshot"
        ),
    }
}

/// Says that nothing is selected. `others` keys would be, if `--deleted` were the other way round.
pub(super) fn nothing_found(options: &Options, state: &State, others: usize) -> String {
    match others {
        0 => format!("no key matches; {}", horizon(state)),
        _ if options.deleted => format!("none of the {others} matching keys is deleted; {}", horizon(state)),
        _ => format!("all {others} matching keys are deleted; to export their last values, add --deleted"),
    }
}
