//! A configured provider with its keys.

use crate::cipher::Cipher;
use crate::envelope::KmsProvider;
use std::rc::Rc;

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
    Kms(Rc<KmsProvider>),
}

impl Provider {
    /// Returns the number of keys; `identity` and `kms` count as one.
    pub(crate) fn key_count(&self) -> usize {
        match self {
            Provider::Identity | Provider::Kms(_) => 1,
            Provider::Keyed { keys, .. } => keys.len(),
        }
    }
}
