//! The keys of envelope encryption, as the transformer and decrypt stages record them.

use serde::{Deserialize, Serialize};

/// The chain of keys with which a KMS provider encrypted or decrypted one value.
///
/// ```text
///   KMS v2   KEK ─ encrypts ─▶ seed ─ HKDF with `info` ─▶ DEK ─ encrypts ─▶ object
///   KMS v1   KEK ─ encrypts ────────────────────────────▶ DEK ─ encrypts ─▶ object
/// ```
///
/// A field is empty if the provider has no such key, or failed before it got it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EnvelopeKeys {
    /// The ID of the key encryption key (KEK). KMS v1 does not report one.
    pub key_id: String,
    /// The seed, which is shared by the values that one API server writes under one KEK.
    pub seed: Vec<u8>,
    /// The random input that makes the DEK unique to this value.
    pub info: Vec<u8>,
    /// The data encryption key (DEK).
    pub dek: Vec<u8>,
    /// The number of calls to the plugin; 0 if the key was in memory. A stage counts the calls for all its values.
    pub plugin_calls: usize,
}
