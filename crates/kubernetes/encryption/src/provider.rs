//! A configured provider with its keys.

use crate::cipher::Cipher;

pub(crate) enum Provider {
    /// Stores plaintext.
    Identity,
    Keyed {
        /// For example `k8s:enc:aescbc:v1:`.
        prefix: &'static str,
        /// Each key's prefix (`name:`) and cipher. Never empty.
        keys: Vec<(String, Cipher)>,
        /// `AES` or `Secretbox`, for error messages.
        family: &'static str,
    },
}

impl Provider {
    /// Returns the number of keys; `identity` counts as one.
    pub(crate) fn key_count(&self) -> usize {
        match self {
            Provider::Identity => 1,
            Provider::Keyed { keys, .. } => keys.len(),
        }
    }
}
