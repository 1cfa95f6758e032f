//! The answer to "is this backup good?", which `etcdscope snapshot verify` and the page both show.

use crate::backup::{Failure, Identity, ReleaseGuess, RemovedKind};
use serde::{Deserialize, Serialize};

/// What checking a backup has found: its checksum, its pages, and each live value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verification {
    /// What has failed.
    pub damage: Vec<Damage>,
    /// What could not be checked.
    pub unchecked: Vec<Unchecked>,
    /// What has passed; `None` if the file cannot be opened.
    pub passed: Option<Passed>,
}

impl Verification {
    /// Returns the result for a file whose pages cannot be read, with the reader's untranslated error.
    pub fn unreadable(error: String) -> Verification {
        Verification { damage: vec![Damage::Unreadable(error)], unchecked: Vec::new(), passed: None }
    }

    /// Sums up the findings. Damage outweighs what was not checked.
    pub fn verdict(&self) -> Verdict {
        match (&self.damage[..], &self.unchecked[..]) {
            ([], []) => Verdict::Good,
            ([], _) => Verdict::NotFullyChecked,
            _ => Verdict::Damaged,
        }
    }
}

/// The sum of a [`Verification`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub enum Verdict {
    /// The checksum matches, the tree is intact, and every live object can be decrypted, decoded and converted.
    Good,
    /// Something has failed.
    Damaged,
    /// Nothing has failed, but something could not be checked.
    NotFullyChecked,
}

/// A check that has failed.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Damage {
    /// The file is truncated, has a damaged page, or is no database. The text is not translated.
    Unreadable(String),
    /// The SHA-256 does not match.
    Checksum,
    /// This many bytes follow the database, and are not its SHA-256. That was cut short, or something was appended.
    StrayBytes(u64),
    /// This meta page is invalid, so the file was read through the other.
    MetaPage(u64),
    /// The stored freelist fails bbolt's integrity check, first with this untranslated error.
    Freelist(String),
    /// This many rows are so damaged that their keys are unknown.
    Rows(u64),
    /// These live values cannot be decrypted, decoded or converted. They are in key order.
    Values(Vec<Failure>),
}

/// A check that could not be made.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Unchecked {
    /// The file has no SHA-256.
    NoChecksum,
    /// This many pages within values have only zeros, and no checksum tells whether they were written so.
    ZeroedPages { count: u64, first: u64 },
    /// This many live values are encrypted, and no configuration was supplied.
    NoConfiguration(u64),
    /// The configuration lacks the key with this prefix for the resources of this many live values. For an empty
    /// prefix, it lacks the provider `identity`.
    MissingKey { prefix: String, count: u64 },
    /// None of several live values with this prefix can be read, so the configuration has another key of that name.
    WrongKey { prefix: String, count: u64 },
    /// The file has no live key, so there is nothing to check.
    Empty,
    /// This many live values can be decrypted only by the cluster's KMS plugin.
    Kms(u64),
    /// These live values have a kind or an encoding that the modelled release does not know, or are too large.
    NotModelled(Vec<Failure>),
    /// etcd had found that its members' data differ, and the file does not tell whose is right.
    CorruptAlarm,
}

/// What a [`Verification`] has read without an error.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Passed {
    /// The file's latest revision, which is the one that is checked.
    pub revision: i64,
    /// Whether the file has a SHA-256 that matches.
    pub has_valid_checksum: bool,
    /// The number of objects that were decoded.
    pub objects: u64,
    /// The number of values that were decrypted.
    pub decrypted: u64,
    /// The number of keys outside Kubernetes' etcd prefix. Their values are not decoded.
    pub foreign_keys: u64,
    /// The objects whose types upstream has removed, which therefore cannot be decoded. They are not among `objects`.
    pub removed: Vec<(RemovedKind, Vec<Identity>)>,
    /// The release of Kubernetes that probably wrote the file.
    pub release: Option<ReleaseGuess>,
}
