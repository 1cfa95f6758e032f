//! Messages about a database file that the user opened: a snapshot, or a member's `member/snap/db`.
//!
//! The file has an engine instance of its own, so nothing of it reaches the cluster's checkpoints, saved state or
//! input log. The engine does no I/O: it responds with the byte range that it needs until it has a [`Reply`].

use crate::query::{Source, ValueQuery};
use crate::{AnyQuery, QueryResult, SubscriptionId};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// A request about the open file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Evaluates a query for which [`supports`] is true, once.
    Query { id: SubscriptionId, query: AnyQuery },
    /// Sets the text of the EncryptionConfiguration that decrypts values. A blank one removes it.
    Configure(String),
    /// Decodes the value that a key had at a revision, as YAML.
    Export { key: Vec<u8>, revision: i64 },
}

/// The response to opening the file, or to the [`Request`] of the same name.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Reply {
    Opened(FileInfo),
    Query {
        id: SubscriptionId,
        result: QueryResult,
    },
    /// kube-apiserver's message, if the configuration is invalid.
    Configure(Result<(), String>),
    /// A file name and the YAML, or why the value cannot be decoded.
    Export(Result<(String, String), String>),
}

/// Properties of a file beyond those of the database in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileInfo {
    /// The size in bytes.
    pub size: u64,
    pub checksum: Checksum,
    /// The cluster version, such as `3.6.0`; empty if none is stored.
    pub version: String,
}

/// The state of the SHA-256 that `etcdctl snapshot save` appends.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Checksum {
    /// There is none, as in a copy of `member/snap/db`.
    #[default]
    Absent,
    Valid,
    /// The file changed after it was saved, and `etcdutl snapshot restore` would refuse it.
    Mismatch,
}

/// Returns whether a file can be the subject of a query.
pub fn supports(query: &AnyQuery) -> bool {
    matches!(
        query,
        AnyQuery::Database(_)
            | AnyQuery::PageMap(_)
            | AnyQuery::Page(_)
            | AnyQuery::Keys(_)
            | AnyQuery::Key(_)
            | AnyQuery::Compare(_)
            | AnyQuery::Versions(_)
            | AnyQuery::Value(ValueQuery { source: Source::Stored { .. }, .. })
    )
}

/// The engine's response to an operation on the file.
#[derive(Clone, Debug, PartialEq)]
pub enum Step {
    /// The engine needs these bytes. `percent` is the progress of opening the file.
    Read {
        range: Range<u64>,
        percent: u8,
    },
    Done(Reply),
}

impl Step {
    /// Encodes the step for the worker, which does not use postcard. `Read` is the byte 0, the percentage, and the
    /// start and end as little-endian u64. `Done` is the byte 1 and the reply in postcard.
    pub fn encode(&self) -> Vec<u8> {
        match self {
            Step::Read { range, percent } => {
                [&[0, *percent][..], &range.start.to_le_bytes(), &range.end.to_le_bytes()].concat()
            }
            Step::Done(reply) => [&[1][..], &crate::encode(reply)].concat(),
        }
    }
}
