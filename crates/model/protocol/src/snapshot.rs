//! Messages about a database file that the user opened: a snapshot, or a member's `member/snap/db`.
//!
//! The file has an engine instance of its own, so nothing of it reaches the cluster's checkpoints, saved state or
//! input log. The engine does no I/O: it responds with the byte range that it needs until it has a [`Reply`].

use crate::backup::{Baseline, ChangeGroup, ChangeKind, ExportReport, Identity};
use crate::verification::Verification;
use crate::{AnyQuery, QueryResult, SubscriptionId};
use serde::{Deserialize, Serialize};
use std::ops::Range;

/// A request about the open file.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Request {
    /// Evaluates a query, once.
    Query { id: SubscriptionId, query: AnyQuery },
    /// Sets the text of the EncryptionConfiguration that decrypts values. A blank one removes it, and an invalid one
    /// changes nothing.
    Configure(String),
    /// Checks the next part of the file. Repeat it until there is a verdict; other requests can come in between.
    Verify,
    /// Decodes the value that a key had at a revision, as YAML.
    Export { key: Vec<u8>, revision: i64 },
    /// Writes objects as one YAML file: to be applied, or with all their fields.
    ExportObjects { objects: Chosen, as_stored: bool },
    /// Copies the keys at a revision, by default the latest, for a cluster. It ends in [`FileResponse::Copied`] or
    /// [`Reply::NotCopied`]. With a `namespace`, the objects of the others are left out.
    Copy { revision: Option<i64>, namespace: Option<String> },
}

/// The most bytes of rows that the page copies into a cluster or exports at once.
pub const MAX_BYTES: u64 = 120_000_000;

/// The objects of an export.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Chosen {
    /// Those in the namespace called `search`, or else whose keys contain that text, at a revision or the latest:
    /// either the live ones or the deleted ones.
    Matching { search: String, at: Option<i64>, deleted: bool },
    /// The marked ones of a comparison, as they were in its earlier state.
    Compared(Baseline, ExportMarks),
}

/// Which changes of a comparison are marked for export. By default, the deletions are.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExportMarks {
    /// The namespaces whose deletions are not marked by default.
    pub skipped: Vec<String>,
    /// The keys that are the exception to their default.
    pub toggled: Vec<Vec<u8>>,
}

impl ExportMarks {
    /// Reports whether an object is marked.
    pub fn includes(&self, object: &Identity, is_deleted: bool) -> bool {
        (is_deleted && !self.skipped.iter().any(|name| name == object.group()))
            != self.toggled.contains(&object.key)
    }

    /// Returns the numbers of marked deletions and of all marked objects in a group, including unlisted ones.
    pub fn count(&self, group: &ChangeGroup) -> [u64; 2] {
        let marked = |is_deleted| {
            let listed =
                group.changes.iter().filter(|change| (change.kind == ChangeKind::Deleted) == is_deleted);
            listed.filter(|change| self.includes(&change.object, is_deleted)).count() as u64
        };
        let listed = group.changes.iter().filter(|change| change.kind == ChangeKind::Deleted).count() as u64;
        let unlisted =
            if self.skipped.contains(&group.namespace) { 0 } else { group.totals.deleted - listed };
        [marked(true) + unlisted, marked(true) + unlisted + marked(false)]
    }

    /// Marks or unmarks one object.
    pub fn toggle(&mut self, key: &[u8]) {
        match self.toggled.iter().position(|own| own == key) {
            Some(position) => drop(self.toggled.remove(position)),
            None => self.toggled.push(key.to_vec()),
        }
    }

    /// Marks all deletions of a group or, if they all are, none.
    pub fn toggle_group(&mut self, group: &ChangeGroup) {
        let has_all = self.count(group)[0] == group.totals.deleted;
        let deletions = || group.changes.iter().filter(|change| change.kind == ChangeKind::Deleted);
        self.toggled.retain(|key| deletions().all(|change| change.object.key != *key));
        self.skipped.retain(|name| *name != group.namespace);
        self.skipped.extend(has_all.then(|| group.namespace.clone()));
    }
}

/// Why a request about many objects has no result.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Refusal {
    /// Their rows have this many bytes, which exceeds [`MAX_BYTES`]. For a copy, each of `namespaces` alone would fit.
    TooLarge { size: u64, namespaces: Vec<String> },
    /// An untranslated error.
    Failed(String),
}

/// The response to opening the file, or to the [`Request`] of the same name.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Reply {
    Opened(FileInfo),
    /// The file is truncated, has a damaged page, or is no database, as this untranslated error says.
    Damaged(String),
    /// The second file has been read.
    OpenedOther(FileInfo),
    Query {
        id: SubscriptionId,
        result: QueryResult,
    },
    /// Whether there is a configuration now, or kube-apiserver's message if it is invalid.
    Configure(Result<bool, String>),
    /// `None` while values are left to check.
    Verify(Option<Verification>),
    /// A file name and the YAML, or why the value cannot be decoded.
    Export(Result<(String, String), String>),
    /// A file name, the YAML, and what to know about it.
    ExportObjects(Result<(String, String, ExportReport), Refusal>),
    NotCopied(Refusal),
}

/// Properties of a file beyond those of the database in it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct FileInfo {
    /// The size in bytes.
    pub size: u64,
    pub checksum: Checksum,
    /// The cluster version, such as `3.6.0`; empty if none is stored.
    pub version: String,
    /// The first and the last revision at which all keys can be read.
    pub revisions: [i64; 2],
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

/// The engine's response to an operation on the file.
#[derive(Clone, Debug, PartialEq)]
pub enum FileResponse {
    /// The engine needs these bytes of the first file (0) or the second (1). `percent` is the progress of opening it.
    Read {
        file: u8,
        range: Range<u64>,
        percent: u8,
    },
    Done(Reply),
    /// The body of a [`crate::host::Op::BootCopy`]. It is not a [`Reply`], so that it does not fill the page's memory.
    Copied(Vec<u8>),
}

impl FileResponse {
    /// Encodes the step for the worker, which does not use postcard. `Read` is the byte 0, the percentage, the start
    /// and end as little-endian u64, and the file. `Done` is the byte 1 and the reply in postcard. `Copied` is the byte
    /// 2 and the copy.
    pub fn encode(self) -> Vec<u8> {
        match self {
            FileResponse::Read { file, range, percent } => {
                [&[0, percent][..], &range.start.to_le_bytes(), &range.end.to_le_bytes(), &[file]].concat()
            }
            FileResponse::Done(reply) => [&[1][..], &crate::encode(&reply)].concat(),
            FileResponse::Copied(copy) => [&[2][..], &copy].concat(),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::backup::{Change, Totals};

    #[test]
    fn a_group_counts_its_unlisted_deletions() {
        let change = |name: &str, kind| Change {
            object: Identity { key: name.into(), namespace: "shop".into(), ..Identity::default() },
            revision: None,
            kind,
        };
        let group = ChangeGroup {
            namespace: "shop".into(),
            totals: Totals { deleted: 10, changed: 1, ..Totals::default() },
            revisions: None,
            changes: vec![
                change("a", ChangeKind::Deleted),
                change("b", ChangeKind::Changed(Default::default())),
            ],
        };
        let mut marks = ExportMarks::default();
        assert_eq!(marks.count(&group), [10, 10]);
        marks.toggle(b"a");
        marks.toggle(b"b");
        assert_eq!(marks.count(&group), [9, 10]);
        marks.toggle_group(&group);
        assert_eq!(marks.count(&group), [10, 11]);
        marks.toggle_group(&group);
        assert_eq!(marks.count(&group), [0, 1]);
    }
}
