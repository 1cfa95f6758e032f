//! Envelope encryption with a KMS plugin, after `storage/value/encrypt/envelope`.
//!
//! Each value is encrypted with its own data encryption key (DEK). What is needed to recover the DEK is stored with
//! the value, encrypted with a key encryption key (KEK) that only the plugin has.
//!
//! | | KMS v1 | KMS v2 |
//! |---|---|---|
//! | DEK | random | derived from a seed and 32 random bytes |
//! | The plugin encrypts | every DEK | one seed, at startup and when its key ID changes |
//! | The plugin decrypts | every DEK that is not in an LRU cache | every seed once |
//! | Without the plugin | writes fail at once | writes fail after at most three minutes |
//! | A KEK rotation makes values stale | no | yes |

mod health;
mod object;
mod v1;
mod v2;

pub(crate) use object::{EncryptedObject, INFO, SEED_SOURCE};
pub use v2::WriteKey;

use crate::{KmsConfiguration, Random, TransformError};
use apimachinery::klog;
use health::Probe;
use sha2::{Digest, Sha256};
use sim::{Duration, Process, Sim};
use std::rc::Rc;
use trace::EnvelopeKeys;

/// The parts of an API server that KMS providers use.
#[derive(Clone)]
pub struct KmsEnv {
    /// The process that calls the plugins.
    pub process: Process,
    /// The server's metrics.
    pub metrics: metrics::Registry,
    /// The label `apiserver_id_hash`.
    pub server_id_hash: String,
    /// The feature gate `KMSv1`.
    pub v1_enabled: bool,
    /// Generates the UID of a request.
    pub new_uid: Rc<dyn Fn() -> String>,
    /// Appends a line to the server's log.
    pub log: Rc<dyn Fn(&str)>,
}

impl KmsEnv {
    fn sim(&self) -> &Sim {
        self.process.sim()
    }

    /// Logs that a plugin's socket is missing. `place` is in the dialer of upstream's `NewGRPCService`.
    fn log_dial_error(&self, place: &str, path: &str) {
        let error = klog::value(&format!("dial unix {path}: connect: no such file or directory"));
        let text =
            format!("\"failed to create connection to unix socket\" err={error} addr={}", klog::value(path));
        (self.log)(&klog::line('E', self.sim().unix_nanos(), place, &text));
    }

    fn unix_seconds(&self) -> f64 {
        self.sim().unix_nanos() as f64 / 1e9
    }
}

/// Formats a hash as upstream's labels and errors do: `sha256:` and 64 hex digits.
pub fn sha256_label(data: &[u8]) -> String {
    Sha256::digest(data).iter().fold("sha256:".to_owned(), |text, byte| text + &format!("{byte:02x}"))
}

/// Why a value is decrypted.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Access {
    /// For the API server, which may call the plugin.
    Request,
    /// For a view: nothing is sent or changed.
    Preview,
}

enum Version {
    V1(v1::Envelope),
    V2(v2::Envelope),
}

/// One `kms` entry of a configuration.
pub struct KmsProvider {
    config: KmsConfiguration,
    prefix: String,
    /// `None` outside a cluster.
    version: Option<Version>,
    probe: Probe,
}

impl KmsProvider {
    pub(crate) fn new(config: &KmsConfiguration, env: Option<&KmsEnv>) -> KmsProvider {
        let version = env.map(|env| {
            let timeout = Duration::from_nanos(config.timeout_nanos.unsigned_abs());
            let client = |place: &'static str| {
                let logger = env.clone();
                kms::Client {
                    process: env.process.clone(),
                    endpoint: config.endpoint.clone(),
                    timeout,
                    on_dial_error: Rc::new(move |path: &str| logger.log_dial_error(place, path)),
                }
            };
            match config.api_version.as_str() {
                "v1" => Version::V1(v1::Envelope::new(env, client("grpc_service.go:75"), config.cache_size)),
                _ => Version::V2(v2::Envelope::new(env, client("grpc_service.go:70"), &config.name)),
            }
        });
        let prefix = format!("k8s:enc:kms:{}:{}:", config.api_version, config.name);
        KmsProvider { config: config.clone(), prefix, version, probe: Probe::default() }
    }

    /// Returns the provider's entry in the file.
    pub fn config(&self) -> &KmsConfiguration {
        &self.config
    }

    /// Returns the prefix of the provider's values, such as `k8s:enc:kms:v2:NAME:`.
    pub fn prefix(&self) -> &str {
        &self.prefix
    }

    /// Reports whether this is the deprecated KMS v1.
    pub fn is_v1(&self) -> bool {
        matches!(self.version, Some(Version::V1(_)))
    }

    /// Returns the key of new KMS v2 writes, once the plugin has provided one.
    pub fn write_key(&self) -> Option<WriteKey> {
        match &self.version {
            Some(Version::V2(envelope)) => envelope.write_key(),
            _ => None,
        }
    }

    fn version(&self) -> Result<&Version, TransformError> {
        self.version.as_ref().ok_or_else(|| TransformError::NoPlugin(self.config.endpoint.clone()))
    }

    /// Waits for the first health check, which upstream runs before it starts to serve.
    async fn primed(&self) {
        if self.last_check().is_none() {
            let _ = self.check().await; // without a seed, the transformation fails
        }
    }

    /// Returns the stored value with its prefix, and records the keys in `keys`.
    pub(crate) async fn encrypt(
        &self,
        plaintext: &[u8],
        aad: &[u8],
        random: Random<'_>,
        keys: &mut EnvelopeKeys,
    ) -> Result<Vec<u8>, TransformError> {
        let payload = match self.version()? {
            Version::V1(envelope) => envelope.encrypt(plaintext, aad, random, keys).await,
            Version::V2(envelope) => {
                self.primed().await;
                envelope.encrypt(plaintext, aad, random, keys)
            }
        };
        Ok([self.prefix.as_bytes(), &payload?].concat())
    }

    /// Decrypts a value without its prefix. Returns the plaintext and whether it is stale, and records the keys in
    /// `keys`.
    pub(crate) async fn decrypt(
        &self,
        data: &[u8],
        aad: &[u8],
        access: Access,
        keys: &mut EnvelopeKeys,
    ) -> Result<(Vec<u8>, bool), TransformError> {
        match self.version()? {
            Version::V1(envelope) => envelope.decrypt(data, aad, access, keys).await,
            Version::V2(envelope) => {
                if access == Access::Request {
                    self.primed().await;
                }
                let object = EncryptedObject::parse(data)?;
                keys.key_id.clone_from(&object.key_id);
                // A draft configuration has never been checked, and is previewed as if it had succeeded.
                if envelope.write_key().is_none() && self.last_check().is_some() {
                    return Err(TransformError::NoSeed);
                }
                envelope.decrypt(object, aad, access, keys).await
            }
        }
    }
}

/// Returns the error for a DEK that is not an AES key.
fn invalid_key_size(key: &[u8]) -> TransformError {
    TransformError::InvalidEnvelope(format!("crypto/aes: invalid key size {}", key.len()))
}
