//! `etcdscope snapshot status`: a file's summary. docs/SNAPSHOTS.md describes its fields, which scripts rely on.

use super::{Input, Output, Printer, table};
use crate::snapshot_file::{Failure, now};
use inspect::snapshot::Snapshot;
use protocol::backup::ReleaseGuess;
use protocol::query::storage::{self, AlarmKind, Layout};
use protocol::snapshot::Checksum;
use serde::Serialize;

#[derive(clap::Args)]
#[command(
    after_help = "It does not say whether the backup is good. For that, use `etcdscope snapshot verify`."
)]
pub struct Options {
    #[command(flatten)]
    pub input: Input,
    #[command(flatten)]
    pub printer: Printer,
}

pub fn run(Options { input, printer }: &Options) -> Result<Output, Failure> {
    let (file, decrypter) = input.open(false)?;
    let summary = Summary::new(&file.backup.snapshot, now(file.state(None, &decrypter)?.release()));
    let doubt = match () {
        () if summary.undecodable.count > 0 => Some("some rows cannot be decoded"),
        () if summary.checksum == Checksum::Absent => Some("the file has no SHA-256"),
        () => input.encryption_config.as_ref().map(|_| "this command does not check encrypted values"),
    };
    Ok(Output {
        text: printer.format(&summary, table::summary),
        flaws: file.flaws,
        hint: doubt.map(|doubt| format!("{doubt}; for a verdict, use `etcdscope snapshot verify`")),
        ..Output::default()
    })
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Summary {
    pub version: String,
    pub kubernetes: Option<String>,
    pub checksum: Checksum,
    pub revision: i64,
    pub compact_revision: i64,
    pub keys: u64,
    pub rows: u64,
    pub current_bytes: u64,
    pub old_bytes: u64,
    pub page_size: u32,
    #[serde(flatten)]
    pub now: Sizes,
    pub after_compaction: Sizes,
    pub after_defragmentation: Sizes,
    pub after_compaction_and_defragmentation: Sizes,
    pub alarms: Vec<Alarm>,
    pub resources: List<Usage>,
    pub namespaces: List<Usage>,
    pub largest_keys: Vec<Usage>,
    pub most_rewritten_keys: Vec<Usage>,
    pub secrets: u64,
    pub unencrypted_secrets: List<Usage>,
    pub unused_space: Option<UnusedSpace>,
    pub undecodable: List<Undecodable>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct UnusedSpace {
    pub searched_bytes: u64,
    pub free_pages: u64,
    pub plaintext_copies: u64,
    pub secrets: List<LeftoverSecret>,
}

#[derive(Serialize)]
pub struct LeftoverSecret {
    pub key: Option<String>,
    pub copies: u64,
    pub page: u64,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Sizes {
    pub size: u64,
    pub size_in_use: u64,
}

/// The first items of a list of `count`.
#[derive(Serialize)]
pub struct List<T> {
    pub count: u64,
    pub items: Vec<T>,
}

#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct Usage {
    pub name: String,
    pub keys: u64,
    pub rows: u64,
    pub current_bytes: u64,
    pub old_bytes: u64,
}

#[derive(Serialize)]
pub struct Alarm {
    /// In hexadecimal, as in `etcdctl member list`.
    pub member: String,
    pub alarm: &'static str,
}

#[derive(Serialize)]
pub struct Undecodable {
    pub key: String,
    pub revision: i64,
    pub page: u64,
    pub error: String,
}

/// Returns a key as text, with `\xNN` for each byte that is not UTF-8.
pub fn text(key: &[u8]) -> String {
    key.utf8_chunks().map(|chunk| format!("{}{}", chunk.valid(), chunk.invalid().escape_ascii())).collect()
}

fn usages(list: &[storage::Usage]) -> Vec<Usage> {
    let usage = |&storage::Usage { ref name, keys, rows, current_bytes, old_bytes, .. }| Usage {
        name: text(name),
        keys,
        rows,
        current_bytes,
        old_bytes,
    };
    list.iter().map(usage).collect()
}

fn unused_space(space: &storage::UnusedSpace) -> UnusedSpace {
    let secret = |&storage::LeftoverSecret { ref key, copies, page }| LeftoverSecret {
        key: key.as_deref().map(text),
        copies,
        page,
    };
    UnusedSpace {
        searched_bytes: space.bytes,
        free_pages: space.free_pages,
        plaintext_copies: space.copies,
        secrets: List { count: space.secrets.count, items: space.secrets.items.iter().map(secret).collect() },
    }
}

impl Summary {
    pub fn new(Snapshot { info, summary: db, .. }: &Snapshot, release: Option<ReleaseGuess>) -> Summary {
        let sizes = |layout: &Layout| Sizes { size: layout.size, size_in_use: layout.size_in_use };
        let ranking = |list: &storage::Ranking| List { count: list.count, items: usages(&list.items) };
        let alarms = db.alarms.iter().map(|alarm| Alarm {
            member: format!("{:x}", alarm.member),
            alarm: match alarm.kind {
                AlarmKind::NoSpace => "NOSPACE",
                AlarmKind::Corrupt => "CORRUPT",
            },
        });
        let undecodable = db.undecodable.items.iter().map(|row| Undecodable {
            key: text(&row.key),
            revision: row.revision,
            page: row.page,
            error: row.error.clone(),
        });
        Summary {
            version: info.version.clone(),
            kubernetes: release.map(|guess| guess.to_string()),
            checksum: info.checksum,
            revision: db.revision,
            compact_revision: db.compacted,
            keys: db.keys,
            rows: db.rows,
            current_bytes: db.total.current_bytes,
            old_bytes: db.total.old_bytes,
            page_size: db.page_size,
            now: sizes(&db.file),
            after_compaction: sizes(&db.after_compaction),
            after_defragmentation: sizes(&db.after_defragmentation),
            after_compaction_and_defragmentation: sizes(&db.after_both),
            alarms: alarms.collect(),
            resources: ranking(&db.resources),
            namespaces: ranking(&db.namespaces),
            largest_keys: usages(&db.largest_keys),
            most_rewritten_keys: usages(&db.most_rewritten_keys),
            secrets: db.secrets,
            unencrypted_secrets: ranking(&db.unencrypted_secrets),
            unused_space: db.unused_space.as_ref().map(unused_space),
            undecodable: List { count: db.undecodable.count, items: undecodable.collect() },
        }
    }
}
