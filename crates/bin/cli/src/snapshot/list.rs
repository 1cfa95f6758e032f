//! `etcdscope snapshot list`: the selected keys, live and deleted.

use super::select::{Select, horizon, nothing_found};
use super::status::text;
use super::{Input, Output, Printer, Reading, table};
use crate::output::report;
use crate::snapshot_file::{Failure, Missing};
use backup::Entry;
use serde::Serialize;

const EXAMPLES: &str = "\
Examples:
  etcdscope snapshot list backup.db -n shop
  etcdscope snapshot list backup.db deploy,secrets --deleted
  etcdscope snapshot list damaged.db --salvage";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[command(flatten)]
    pub input: Input,
    #[command(flatten)]
    pub select: Select,
    #[command(flatten)]
    pub reading: Reading,
    #[command(flatten)]
    pub printer: Printer,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
struct Listing {
    revision: i64,
    compact_revision: i64,
    keys: Vec<Key>,
    #[serde(skip_serializing_if = "Option::is_none")]
    missing: Option<Missing>,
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
    /// Only with `--salvage`.
    #[serde(skip_serializing_if = "Option::is_none")]
    uncertain: Option<bool>,
}

pub fn run(Options { input, select, reading, printer }: &Options) -> Result<Output, Failure> {
    let (file, decrypter) = input.open(reading.salvage)?;
    let state = &file.state(reading.revision, &decrypter)?;
    let selection = select.resolve(&[state])?;
    if reading.deleted && select.inspected.is_none() {
        select.require(state, &selection, true)?;
    }
    let (entries, others): (Vec<Entry>, _) =
        state.entries(&selection).partition(|entry| entry.deleted.is_some() || !reading.deleted);
    let describe = |entry @ Entry { history, put, deleted }: &Entry| {
        let object = state.identity(history.key);
        Key {
            key: text(history.key),
            resource: object.resource,
            namespace: object.namespace,
            name: object.name,
            revision: put.map(|row| row.revision),
            size: put.map(|row| history.describe(row).size),
            deleted_at: *deleted,
            uncertain: reading.salvage.then(|| state.is_uncertain(entry)),
        }
    };
    let keys: Vec<Key> = entries.iter().map(describe).collect();
    let deleted = keys.iter().filter(|key| key.deleted_at.is_some()).count();
    report(&match keys.len() {
        0 => nothing_found(state, reading.deleted, others.len()),
        all => format!(
            "{} live and {deleted} deleted at revision {}; {}",
            all - deleted,
            state.revision,
            horizon(state)
        ),
    });
    let compact_revision = state.backup.snapshot.summary.compacted;
    let text = printer.format(
        &Listing { revision: state.revision, compact_revision, keys, missing: Missing::of(state) },
        rows,
    );
    Ok(Output { text, flaws: file.flaws, ..Output::default() })
}

fn rows(listing: &Listing) -> String {
    let row = |key: &Key| {
        let or_unknown = |text: Option<String>| text.unwrap_or_else(|| "<compacted>".to_owned());
        [
            key.key.clone(),
            or_unknown(key.revision.map(|revision| revision.to_string())),
            or_unknown(key.size.map(|size| table::size(size.into()))),
            match (key.deleted_at, key.uncertain) {
                (Some(revision), _) => format!("deleted at {revision}"),
                (None, Some(true)) => "uncertain".to_owned(),
                (None, _) => "live".to_owned(),
            },
        ]
    };
    table::section(["KEY", "REVISION", "SIZE", "STATE"], listing.keys.iter().map(row), 0)
        .trim_start()
        .to_owned()
}
