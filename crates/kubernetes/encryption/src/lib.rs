//! Encryption at rest, after `k8s.io/apiserver/pkg/storage/value`.
//!
//! The API server encrypts an object after encoding it and before sending it to etcd. An
//! [`EncryptionConfiguration`] gives each resource an ordered list of providers, each with an ordered list of
//! keys. The stored value starts with the provider and key that encrypted it:
//!
//! ```text
//!   EncryptionConfiguration ─▶ TransformerMap ─ lookup(group, resource) ─▶ Transformer
//!
//!   k8s:enc:aescbc:v1: ‖ key1: ‖ IV ‖ ciphertext
//!   └─── provider ───┘   └key┘   └── payload ──┘
//! ```
//!
//! A write always uses the first key of the first provider. A read tries every provider and key whose prefix
//! matches. A value decrypted by any but the first is *stale*, and storage rewrites it even if an update changes
//! nothing else. That is how key rotation works:
//!
//! ```
//! use encryption::{EncryptionConfiguration, TransformerMap};
//!
//! # futures::FutureExt::now_or_never(async {
//! let with_keys = |keys: &str| {
//!     let yaml = format!(
//!         "apiVersion: apiserver.config.k8s.io/v1\n\
//!          kind: EncryptionConfiguration\n\
//!          resources: [{{resources: [secrets], providers: [{{aesgcm: {{keys: [{keys}]}}}}]}}]"
//!     );
//!     let config = EncryptionConfiguration::load("enc.yaml", Some(yaml.as_bytes()), false).unwrap();
//!     TransformerMap::none().with_config(&config).unwrap().lookup("", "secrets")
//! };
//! let old = "{name: old, secret: MDEyMzQ1Njc4OWFiY2RlZg==}";
//! let new = "{name: new, secret: ZmVkY2JhOTg3NjU0MzIxMA==}";
//! let etcd_key = b"/registry/secrets/default/s1";
//!
//! let stored = with_keys(old).transform_to_storage(b"hello", etcd_key, &mut |nonce|
//! nonce.fill(7)).await.result.unwrap(); assert!(stored.starts_with(b"k8s:enc:aesgcm:v1:old:"));
//!
//! // With a new first key, the value is still readable, but stale.
//! let rotated = with_keys(&format!("{new}, {old}"));
//! let (plaintext, stale) = rotated.transform_from_storage(&stored, etcd_key).await.result.unwrap();
//! assert!(plaintext == b"hello" && stale);
//!
//! // Removing the old key before the value is rewritten makes it unreadable.
//! assert!(with_keys(new).transform_from_storage(&stored, etcd_key).await.result.is_err());
//! # }).unwrap();
//! ```
//!
//! The caller supplies nonces and IVs, which keeps the simulation deterministic. [`layout()`] splits a stored
//! value into its parts without a key, and [`Prefix`] says which key it names.
//!
//! The `kms` provider keeps no key in the file; see [`envelope`].

#![warn(missing_docs)]

mod cipher;
mod config;
mod decrypt;
pub mod envelope;
mod error;
mod layout;
mod operation;
mod prefix;
mod provider;
mod transformer;
mod transformer_map;

pub use config::{
    ConfigError, EncryptionConfiguration, Key, KmsConfiguration, ProviderChoice, ProviderConfiguration,
    ResourceConfiguration,
};
pub use error::TransformError;
pub use layout::{Affected, Dependence, Layout, Part, PartKind, layout};
pub use operation::{Direction, Operation};
pub use prefix::{ENCRYPTED_PREFIX, Prefix};
pub use transformer::{DecryptOutput, EncryptOutput, Transformer};
pub use transformer_map::{GroupResource, TransformerMap};

/// Source of nonces and IVs: fills the slice with random bytes.
pub type Random<'a> = &'a mut dyn FnMut(&mut [u8]);
