//! The transformer of one resource (`value.Transformer`).

use crate::envelope::Access;
use crate::error::TransformError;
use crate::operation::{Direction, Operation};
use crate::provider::Provider;
use crate::{Random, decrypt};
use futures::FutureExt;
use std::rc::Rc;
use trace::EnvelopeKeys;

/// The output of [`Transformer::transform_to_storage`].
#[derive(Debug)]
pub struct EncryptOutput {
    /// The value to store. Only a KMS provider can fail.
    pub result: Result<Vec<u8>, TransformError>,
    /// The operations to count in the metrics.
    pub operations: Vec<Operation>,
    /// The keys that a KMS provider used.
    pub envelope: Option<EnvelopeKeys>,
}

/// The output of [`Transformer::transform_from_storage`].
#[derive(Debug)]
pub struct DecryptOutput {
    /// The plaintext, and whether the value is stale: not written by the first provider and its current key.
    pub result: Result<(Vec<u8>, bool), TransformError>,
    /// The position in [`Transformer::prefixes`] of the key that read the value.
    pub key_index: Option<usize>,
    /// The operations to count in the metrics, including failed attempts.
    pub operations: Vec<Operation>,
    /// The keys that a KMS provider used.
    pub envelope: Option<EnvelopeKeys>,
}

/// Encrypts and decrypts the values of one resource. Clones share the keys.
///
/// The transformations are async because a KMS provider can call its plugin.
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
            Provider::Kms(kms) => vec![kms.prefix().to_owned()],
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
        let operation = |prefix: &str| Operation::new(Direction::ToStorage, prefix, None);
        let (data, operations) = match self.providers.first().map(Rc::as_ref) {
            None => (plaintext.to_vec(), Vec::new()),
            Some(Provider::Identity) => (plaintext.to_vec(), vec![operation("")]),
            Some(Provider::Keyed { prefix, keys, .. }) => {
                let (name, cipher) = keys.first().expect("validation requires a key");
                let payload = cipher.encrypt(plaintext, aad, random);
                let data = [prefix.as_bytes(), name.as_bytes(), &payload].concat();
                (data, vec![operation(name), operation(prefix)])
            }
            Some(Provider::Kms(kms)) => {
                let mut keys = EnvelopeKeys::default();
                let result = kms.encrypt(plaintext, aad, random, &mut keys).await;
                let operations =
                    vec![Operation::new(Direction::ToStorage, kms.prefix(), result.as_ref().err())];
                return EncryptOutput { result, operations, envelope: Some(keys) };
            }
        };
        EncryptOutput { result: Ok(data), operations, envelope: None }
    }

    /// Decrypts with the provider and key named by the value's prefix. `aad` is the full etcd key.
    pub async fn transform_from_storage(&self, data: &[u8], aad: &[u8]) -> DecryptOutput {
        decrypt::try_providers(&self.providers, data, aad, Access::Request).await
    }

    /// Returns what [`Transformer::transform_from_storage`] would. It sends no request and changes no cache or
    /// metric, so views can use it without affecting the cluster.
    pub fn decrypt_locally(&self, data: &[u8], aad: &[u8]) -> DecryptOutput {
        decrypt::try_providers(&self.providers, data, aad, Access::Preview)
            .now_or_never()
            .expect("a preview does not wait")
    }
}
