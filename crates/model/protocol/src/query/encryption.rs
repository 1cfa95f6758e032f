//! The state of encryption at rest.

use serde::{Deserialize, Serialize};

/// The active configuration, the stored values and the steps of a key rotation.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Encryption {
    /// Path of the configuration that the API server was started with; empty: none.
    pub path: String,
    /// The text of that file.
    pub text: String,
    /// Whether the API server is down. It then has no rules, stored values or rotation.
    pub stopped: bool,
    /// The API server's startup error, or empty.
    pub error: String,
    /// Why the running API server does not use `text`, if it does not.
    pub outdated: Option<Outdated>,
    /// The KMS plugin; `None` if only etcd runs.
    pub kms: Option<Kms>,
    /// The rules in order. The first that matches a resource applies.
    pub rules: Vec<EncryptionRule>,
    /// The rules of the draft configuration, or its validation error.
    pub draft: Option<Result<Vec<EncryptionRule>, String>>,
    /// Number of readable values that the draft would make unreadable. It is known only from a current store.
    pub lost: Option<u32>,
    /// The values of the [`super::DataSource`], grouped; `None` while that or the API server is down.
    pub stored: Option<Vec<StoredValues>>,
    /// The keys of up to two values that are worth comparing, in order of creation.
    pub examples: Vec<Vec<u8>>,
    /// The key of a value to show if there is no example.
    pub fallback: Option<Vec<u8>>,
    /// The next steps of a key rotation, in the order in which they are done.
    pub rotation: Vec<RotationStep>,
    /// The name of each resource that has stale values, and the state of its migration.
    pub migrations: Vec<(String, Migration)>,
    /// What each API server can read, if the cluster has several.
    pub servers: Vec<ServerKeys>,
}

impl Encryption {
    /// Returns the resources, or patterns, whose new writes are encrypted.
    pub fn encrypted_resources(&self) -> Vec<&str> {
        let encrypts =
            |rule: &&EncryptionRule| rule.prefixes.first().is_some_and(|prefix| !prefix.is_empty());
        self.rules.iter().filter(encrypts).map(|rule| rule.resource.as_str()).collect()
    }
}

/// Whether a StorageVersionMigration can rewrite the stale values of a resource.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Migration {
    /// It would never end, as without a controller manager or a watch cache.
    Impossible,
    /// One can be started.
    Possible,
    /// The one with this name has not ended.
    Unfinished(String),
    /// The latest one has failed, and another can be started.
    Failed {
        /// Its name.
        name: String,
        /// The message of its condition `Failed`.
        message: String,
    },
}

/// How the configuration of one API server relates to the stored values.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ServerKeys {
    /// The server's process.
    pub server: String,
    /// Its rules; `None` while it is down.
    pub rules: Option<Vec<EncryptionRule>>,
    /// Whether it is running but not ready.
    pub starting: bool,
    /// The number of stored values that it cannot decrypt; `None` while it or etcd is down.
    pub unreadable: Option<u32>,
}

/// The reason why a changed configuration file is not in force.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Outdated {
    /// Without automatic reload, the file is only read at startup.
    NeedsRestart,
    /// The next poll will read it.
    ReloadPending,
    /// The reload failed with this message.
    ReloadFailed(String),
}

/// The KMS plugin, and the API server's use of it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Kms {
    /// Whether the plugin's process is running.
    pub running: bool,
    /// The time that the plugin takes for each response, in nanoseconds.
    pub delay: u64,
    /// The key encryption keys, oldest first. A destroyed one is listed while values refer to it.
    pub keys: Vec<Kek>,
    /// The `kms` providers of the active configuration.
    pub providers: Vec<KmsProvider>,
    /// The configuration with a KMS v2 provider in first place; `None` if it already has a `kms` provider.
    pub enable: Option<String>,
}

/// A key encryption key.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Kek {
    /// The key ID, such as `key-1`.
    pub id: String,
    pub state: KekState,
    /// The number of KMS v2 values that refer to it, if all values can be checked.
    pub values: Option<u32>,
}

/// What the plugin can do with a key encryption key.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum KekState {
    /// It encrypts and decrypts.
    Current,
    /// It only decrypts.
    Old,
    /// Nothing: the key is gone.
    Destroyed,
}

/// The API server's view of a plugin.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct KmsProvider {
    /// The provider's name in the configuration.
    pub name: String,
    /// Whether it is the deprecated KMS v1, which has no seed.
    pub v1: bool,
    /// The key ID of the current seed, and the seconds for which it may still be used for writes.
    pub seed: Option<(String, u64)>,
    /// The error of the last health check, or empty.
    pub error: String,
}

/// The providers configured for a resource pattern.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EncryptionRule {
    /// `secrets`, `*.apps`, `*.*`
    pub resource: String,
    /// The prefix of each provider and key; empty for identity. The first encrypts, and all decrypt.
    pub prefixes: Vec<String>,
}

/// A group of stored values with the same resource, prefix, key ID and state.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct StoredValues {
    /// The resource, or empty for the unencrypted resources that no rule matches and for unserved values.
    pub resource: String,
    /// The prefix of the resource's keys, such as `/registry/secrets/`; empty if `resource` is.
    pub key_prefix: Vec<u8>,
    /// `k8s:enc:aescbc:v1:key1:`, `k8s\0` or `{`; empty for the unencrypted resources that no rule matches.
    pub prefix: String,
    /// The ID of the key encryption key, for KMS v2 values; otherwise empty.
    pub key_id: String,
    pub count: u32,
    /// An example key.
    pub key: Vec<u8>,
    pub state: StoredState,
    /// Upstream's decryption error, or empty.
    pub error: String,
}

impl StoredValues {
    /// Reports whether the values are ciphertext.
    pub fn is_encrypted(&self) -> bool {
        self.prefix.starts_with("k8s:enc:")
    }
}

/// Adds up the values of the groups that match.
pub fn count(groups: &[StoredValues], matches: impl Fn(&StoredValues) -> bool) -> u32 {
    groups.iter().filter(|group| matches(group)).map(|group| group.count).sum()
}

/// The state of a stored value under the active configuration.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum StoredState {
    /// Written with the primary provider and key.
    #[default]
    Current,
    /// Readable. The next update rewrites it even if the object is unchanged.
    Stale,
    /// No provider can decrypt it, or the result cannot be decoded.
    Unreadable,
    /// It is encrypted, and the API server serves no resource with its key, as before it has loaded a definition.
    Unserved,
}

/// A step of a key rotation and its effect.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotationStep {
    pub kind: Rotation,
    /// Name of the affected key.
    pub key: String,
    /// The step on each API server. For [`Rotation::Rewrite`], which is done once, on the selected one.
    pub actions: Vec<RotationAction>,
    /// Whether this is the recommended next step. True for exactly one, if `values` is known.
    pub next: bool,
    /// Number of values that the step would rewrite or make unreadable. It is known only from a current store.
    pub values: Option<u32>,
}

/// A step of a key rotation on one API server.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RotationAction {
    /// The index of the server.
    pub server: usize,
    /// Its resulting configuration, with [`SECRET`] in place of a new secret. Empty for [`Rotation::Rewrite`].
    pub config: String,
    pub state: ActionState,
}

/// Whether a [`RotationAction`] can be applied.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ActionState {
    /// It needs an earlier step, or must wait for a server that is not ready.
    #[default]
    Unavailable,
    /// It can be applied.
    Available,
    /// It can be applied, but another server would then fail to read new values.
    Premature,
    /// It has been applied.
    Done,
}

/// A placeholder that the page replaces with 32 random bytes in base64.
pub const SECRET: &str = "<SECRET>";

/// The four steps in which a key is replaced without losing a value.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Rotation {
    /// Append a new key, for decryption only.
    #[default]
    Add,
    /// Move it to the front, so that it encrypts.
    Promote,
    /// Rewrite all values.
    Rewrite,
    /// Remove the old key.
    Remove,
}
