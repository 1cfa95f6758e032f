//! Encryption at rest: what the running API server writes and reads with, and what lies in etcd.

use serde::{Deserialize, Serialize};

/// The configuration that is in force, what lies in etcd under it, and how its key is changed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Encryption {
    /// Path of the configuration that the API server was started with; empty: none.
    pub path: String,
    /// The text of that file.
    pub text: String,
    /// What the server said when it could not start with its flags; empty while it runs.
    pub error: String,
    /// In the configuration's order: the first one that matches a resource counts.
    pub rules: Vec<EncryptionRule>,
    /// The same for the draft that was asked about, or why the server would not start with it.
    pub draft: Option<Result<Vec<EncryptionRule>, String>>,
    /// Stored values that can be read now and could not be with the draft.
    pub lost: u32,
    /// Stored values of each resource, by how they begin.
    pub stored: Vec<StoredValues>,
    /// The next steps of a key rotation, in the order in which they are done.
    pub rotation: Vec<RotationStep>,
}

/// The providers of one name in the configuration, in their order.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EncryptionRule {
    /// `secrets`, `*.apps`, `*.*`
    pub resource: String,
    /// How a value begins that each of them wrote; empty for identity. The first one writes, all read.
    pub prefixes: Vec<String>,
}

/// Stored values that begin alike.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredValues {
    /// As [`crate::query::cache::Cache::name`]; empty: all that no rule names and nobody encrypts.
    pub resource: String,
    /// `k8s:enc:aescbc:v1:key1:`, `k8s\0`, `{`
    pub prefix: String,
    /// How many there are.
    pub count: u32,
    /// One of them.
    pub key: Vec<u8>,
    /// What the running server makes of them.
    pub state: StoredState,
    /// Why it cannot be read, in the original's words.
    pub error: String,
}

/// How a stored value stands to the configuration in force.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum StoredState {
    /// As the next write would store it.
    #[default]
    Current,
    /// It can be read; the next write stores it anew, even if nothing else changes.
    Stale,
    /// No provider reads it.
    Unreadable,
}

/// What to do with a key, and what that does to the stored values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotationStep {
    /// What is done with the key.
    pub kind: Rotation,
    /// Name of the key it is about.
    pub key: String,
    /// The configuration after it, with [`SECRET`] where a new secret belongs; empty for [`Rotation::Rewrite`].
    pub config: String,
    /// Whether there is something to do.
    pub possible: bool,
    /// Whether it is the one that comes next: exactly one step is.
    pub next: bool,
    /// Stored values that nobody could read any more after it, or that it would write again.
    pub values: u32,
}

/// Stands for 32 random bytes in base64, which the person's side makes.
pub const SECRET: &str = "<SECRET>";

/// The four steps in which a key is replaced without losing a value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Rotation {
    /// A new key, after the others: it reads.
    #[default]
    Add,
    /// It moves to the front: it writes.
    Promote,
    /// Everything is written again.
    Rewrite,
    /// The old key goes.
    Remove,
}
