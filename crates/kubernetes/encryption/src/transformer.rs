//! The transformer of one resource (`value.Transformer`).

use crate::error::TransformError;
use crate::operation::{Direction, Operation};
use crate::provider::Provider;
use crate::{Random, decrypt};
use std::rc::Rc;

/// The output of [`Transformer::transform_to_storage`].
#[derive(Debug)]
pub struct EncryptOutput {
    /// The value to store.
    pub data: Vec<u8>,
    /// The operations to count in the metrics.
    pub operations: Vec<Operation>,
}

/// The output of [`Transformer::transform_from_storage`].
#[derive(Debug)]
pub struct DecryptOutput {
    /// The plaintext, and whether the value is stale: not written by the first provider and key.
    pub result: Result<(Vec<u8>, bool), TransformError>,
    /// The position in [`Transformer::prefixes`] of the key that read the value.
    pub key_index: Option<usize>,
    /// The operations to count in the metrics, including failed attempts.
    pub operations: Vec<Operation>,
}

/// Encrypts and decrypts the values of one resource. Clones share the keys.
///
/// The transformations are async because upstream allows a provider to call another process.
#[derive(Clone)]
pub struct Transformer {
    providers: Rc<[Rc<Provider>]>,
}

impl Transformer {
    /// Returns the transformer of an unconfigured resource. It stores plaintext and reports no operations.
    pub fn identity() -> Transformer {
        Transformer::new(Vec::new())
    }

    pub(crate) fn new(providers: Vec<Rc<Provider>>) -> Transformer {
        Transformer { providers: providers.into() }
    }

    /// Returns whether the resource has a configured provider chain.
    pub fn is_chain(&self) -> bool {
        !self.providers.is_empty()
    }

    /// Returns the provider and key prefix of new writes; empty for plaintext.
    pub fn write_prefix(&self) -> String {
        self.prefixes().swap_remove(0)
    }

    /// Returns every readable prefix in configuration order. The empty prefix means plaintext.
    pub fn prefixes(&self) -> Vec<String> {
        if !self.is_chain() {
            return vec![String::new()];
        }
        let prefixes = |provider: &Rc<Provider>| match &**provider {
            Provider::Identity => vec![String::new()],
            Provider::Keyed { prefix, keys, .. } => {
                keys.iter().map(|(name, _)| format!("{prefix}{name}")).collect()
            }
        };
        self.providers.iter().flat_map(prefixes).collect()
    }

    /// Encrypts with the first key of the first provider. `aad` is the full etcd key.
    pub async fn transform_to_storage(
        &self,
        plaintext: &[u8],
        aad: &[u8],
        random: Random<'_>,
    ) -> EncryptOutput {
        let operation = |prefix: &str| Operation::new(Direction::ToStorage, prefix, true);
        let (data, operations) = match self.providers.first().map(Rc::as_ref) {
            None => (plaintext.to_vec(), Vec::new()),
            Some(Provider::Identity) => (plaintext.to_vec(), vec![operation("")]),
            Some(Provider::Keyed { prefix, keys, .. }) => {
                let (name, cipher) = keys.first().expect("validation requires a key");
                let payload = cipher.encrypt(plaintext, aad, random);
                let data = [prefix.as_bytes(), name.as_bytes(), &payload].concat();
                (data, vec![operation(name), operation(prefix)])
            }
        };
        EncryptOutput { data, operations }
    }

    /// Decrypts with the provider and key named by the value's prefix. `aad` is the full etcd key.
    pub async fn transform_from_storage(&self, data: &[u8], aad: &[u8]) -> DecryptOutput {
        self.decrypt_locally(data, aad)
    }

    /// Decrypts with the keys in memory. It sends no request, so views can use it without affecting the cluster.
    pub fn decrypt_locally(&self, data: &[u8], aad: &[u8]) -> DecryptOutput {
        let mut operations = Vec::new();
        let result = if self.is_chain() {
            decrypt::try_providers(&self.providers, data, aad, &mut operations)
        } else {
            decrypt::read_plaintext(data)
        };
        let key_index = result.as_ref().ok().map(|(_, index)| *index);
        DecryptOutput {
            result: result.map(|(plaintext, index)| (plaintext, index != 0)),
            key_index,
            operations,
        }
    }
}
