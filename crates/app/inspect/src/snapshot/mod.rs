//! Reads a snapshot of etcd 3.4 to 3.7, or a member's `member/snap/db`, without keeping its values in memory.
//!
//! Nothing here does I/O. A [`Scan`] requests the file in slices and yields a [`Snapshot`], which knows the byte
//! range of every row. The caller reads a range when it needs the value.

mod export;
mod format;
mod salvage;
mod scan;
mod unused;

pub use bolt::read::{HEAD_SIZE, has_meta_page};
pub use export::Decrypter;
pub use format::OtherFormat;
pub use salvage::{Salvage, Salvager};
pub use scan::{OpenError, Scan};

use crate::database::{History, IndexedRow, Model};
use bytes::Bytes;
use protocol::backup::ValueError;
use protocol::query::storage::Database;
use protocol::snapshot::FileInfo;
use std::ops::Range;
use wire::Message;
use wire::mvccpb::KeyValue;
use wire::rpc::errors;

/// A database file that has been scanned.
pub struct Snapshot {
    /// The file's size, checksum and version.
    pub info: FileInfo,
    /// The pages and rows. The tree has only the length of each value.
    pub model: Model<u32>,
    /// The result of [`Model::summary`], with what the search of the unused space has found.
    pub summary: Database,
    /// What is wrong with its pages, although they can be read. Zeroed pages are not listed if the checksum is valid.
    pub flaws: bolt::read::Flaws,
    /// The number of bytes after the database, if they are neither a SHA-256 nor whole sectors, and otherwise 0.
    pub stray_bytes: u64,
    /// What is missing, if the file was read by a [`Salvager`].
    pub salvage: Option<Salvage>,
}

/// Why a key has no value at a revision.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum LookupError {
    /// The key did not exist.
    #[error("key not found")]
    Absent,
    /// The key was deleted at this revision.
    #[error("the key was deleted at revision {0}")]
    Deleted(i64),
    /// The file no longer tells.
    #[error("{}", errors::COMPACTED.text)]
    Compacted,
    /// The revision is later than the file's.
    #[error("{}", errors::FUTURE_REV.text)]
    Future,
}

impl Snapshot {
    /// Finds the put that is visible at a revision, by default the latest. Unlike etcd, this also finds a put from
    /// before the last compaction if its row remains.
    pub fn find(&self, key: &[u8], revision: Option<i64>) -> Result<(History<'_>, &IndexedRow), LookupError> {
        let at = revision.unwrap_or(self.summary.revision);
        if at > self.summary.revision {
            return Err(LookupError::Future);
        }
        let history = self.model.index().history(key);
        history.and_then(|history| Some((history, history.put_at(revision)?))).ok_or_else(|| {
            match history.and_then(|history| history.rows().rfind(|row| row.revision <= at)) {
                Some(tombstone) => LookupError::Deleted(tombstone.revision),
                None if at < self.summary.compacted => LookupError::Compacted,
                None => LookupError::Absent,
            }
        })
    }

    /// Returns where the encoded `KeyValue` of one of this file's rows is, for [`decode_row`].
    pub fn range_of(&self, row: &IndexedRow) -> Range<u64> {
        if let Some(offset) = self.salvage.as_ref().map(|salvage| salvage.offset(row)) {
            return offset..offset + u64::from(row.size);
        }
        let at = self.model.locate(row).expect("the index and the tree have the same rows");
        let page = at.page * u64::from(self.summary.page_size);
        page + at.value.start as u64..page + at.value.end as u64
    }
}

/// Decodes the bytes at [`Snapshot::range_of`] a row.
///
/// # Errors
/// If the file has changed since it was scanned.
pub fn decode_row(row: &IndexedRow, data: Bytes) -> Result<KeyValue, ValueError> {
    let complete = data.len() == row.size as usize;
    let kv = KeyValue::decode(data).ok().filter(|_| complete);
    kv.ok_or_else(|| ValueError::Invalid("the file has changed since it was opened".to_owned()))
}
