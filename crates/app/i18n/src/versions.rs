//! Words the versions of a key, in Keys.

use protocol::query::KeyRow;
use protocol::query::versions::{Bar, ReadResult};

use crate::{T, msg, say};

/// Labels a version or a tombstone.
pub fn bar(t: T, bar: &Bar) -> String {
    match bar.version {
        0 => t.s(msg::HISTORY_TOMBSTONE).into(),
        n => say!(t, if bar.is_recreation { msg::VERSIONS_AGAIN } else { msg::VERSIONS_VERSION }, n),
    }
}

/// Says what a read returns.
pub fn read(t: T, result: ReadResult) -> String {
    match result {
        ReadResult::Version { version, .. } => say!(t, msg::VERSIONS_VERSION, n = version),
        ReadResult::Deleted => t.s(msg::VERSIONS_READ_DELETED).into(),
        ReadResult::NotYet => t.s(msg::VERSIONS_READ_NOT_YET).into(),
        ReadResult::Compacted => t.s(msg::VERSIONS_READ_COMPACTED).into(),
    }
}

/// Says what the write of a row did to the key called `name`, and who made it if that is known.
pub fn write(t: T, name: &str, row: &KeyRow, writer: Option<&str>) -> String {
    let text = match row.version {
        0 => say!(t, msg::VERSIONS_DELETED, name),
        1 => say!(t, msg::VERSIONS_CREATED, name),
        n => say!(t, msg::VERSIONS_UPDATED, name, n),
    };
    writer.map(|writer| say!(t, msg::VERSIONS_BY, text, writer)).unwrap_or(text)
}
