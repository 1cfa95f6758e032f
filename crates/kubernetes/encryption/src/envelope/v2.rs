//! KMS v2: every DEK is derived from a seed, so writes do not call the plugin (`envelope/kmsv2`).
//!
//! ```text
//!   DEK = HKDF-Expand(SHA-256, seed, info)       info: 32 random bytes, stored with the value
//! ```
//!
//! Upstream also caches derived keys for ten minutes. That only saves CPU time, so it is left out.

use super::health::CheckError;
use super::{Access, EncryptedObject, INFO, KmsEnv, SEED_SOURCE, invalid_key_size, sha256_label};
use crate::cipher::AesGcmKey;
use crate::{Direction, Random, TransformError};
use apimachinery::errors::aggregate;
use hkdf::Hkdf;
use indexmap::IndexMap;
use kms::Request;
use kms::v2::{DecryptRequest, EncryptRequest, StatusRequest};
use prost::Message;
use sha2::Sha256;
use sim::{Duration, Time};
use std::cell::RefCell;
use std::rc::Rc;
use trace::EnvelopeKeys;
use wire::rpc::Status;

const SEED: usize = 32;
/// How long a seed may be used for writes after the plugin has confirmed its key ID.
const WRITE_TTL: Duration = Duration::from_secs(3 * 60);
/// How long a seed stays in the cache after its last write or its decryption.
const CACHE_TTL: Duration = Duration::from_secs(24 * 3600);

/// The key that new values are written with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct WriteKey {
    /// The ID of the KEK that encrypted the seed.
    pub key_id: String,
    /// When writes begin to fail, unless the plugin confirms the key ID before then.
    pub expires: Time,
}

/// Decrypted DEK sources and their expiry, by their encoded envelope without data.
type SourceCache = IndexMap<Vec<u8>, (Vec<u8>, Time)>;

/// The current seed.
struct Seed {
    plaintext: Vec<u8>,
    /// The envelope of its values, without their data.
    envelope: EncryptedObject,
    key_id_hash: String,
}

pub(super) struct Envelope {
    pub(super) env: KmsEnv,
    client: kms::Client,
    name: String,
    /// The current seed and its expiry.
    current: RefCell<Option<(Rc<Seed>, Time)>>,
    cache: RefCell<SourceCache>,
}

impl Envelope {
    pub(super) fn new(env: &KmsEnv, client: kms::Client, name: &str) -> Envelope {
        Envelope {
            env: env.clone(),
            client,
            name: name.to_owned(),
            current: RefCell::default(),
            cache: RefCell::default(),
        }
    }

    pub(super) fn write_key(&self) -> Option<WriteKey> {
        let current = self.current.borrow();
        current
            .as_ref()
            .map(|(seed, expires)| WriteKey { key_id: seed.envelope.key_id.clone(), expires: *expires })
    }

    /// Encrypts with a DEK derived from the current seed. Upstream: `TransformToStorage`.
    pub(super) fn encrypt(
        &self,
        plaintext: &[u8],
        aad: &[u8],
        random: Random<'_>,
        keys: &mut EnvelopeKeys,
    ) -> Result<Vec<u8>, TransformError> {
        let (seed, expires) = self.current.borrow().clone().ok_or(TransformError::NoSeed)?;
        keys.key_id.clone_from(&seed.envelope.key_id);
        let now = self.env.sim().now();
        if now > expires {
            let key_id_hash = seed.key_id_hash.clone();
            return Err(TransformError::SeedExpired {
                key_id_hash,
                expired: rfc3339(self.env.sim(), expires),
                now: rfc3339(self.env.sim(), now),
            });
        }
        self.remember(seed.envelope.encode_to_vec(), &seed.plaintext);
        keys.seed.clone_from(&seed.plaintext);
        keys.info = vec![0; INFO];
        random(&mut keys.info);
        keys.dek = derive(&keys.seed, &keys.info)?;
        let cipher = AesGcmKey::new(&keys.dek).ok_or_else(|| invalid_key_size(&keys.dek))?;
        let encrypted_data = [keys.info.as_slice(), &cipher.encrypt(plaintext, aad, random)].concat();
        self.count_use(Direction::ToStorage, seed.key_id_hash.clone());
        Ok(EncryptedObject { encrypted_data, ..seed.envelope.clone() }.encode_to_vec())
    }

    /// Returns the plaintext, and whether it was written under another KEK or source type than the current one.
    /// Upstream: `TransformFromStorage`.
    pub(super) async fn decrypt(
        &self,
        mut object: EncryptedObject,
        aad: &[u8],
        access: Access,
        keys: &mut EnvelopeKeys,
    ) -> Result<(Vec<u8>, bool), TransformError> {
        let data = std::mem::take(&mut object.encrypted_data);
        let source = self.dek_source(&object, access, keys).await?;
        if access == Access::Request {
            self.count_use(Direction::FromStorage, sha256_label(object.key_id.as_bytes()));
        }
        let is_seed = object.encrypted_dek_source_type == SEED_SOURCE;
        let (info, body) =
            data.split_at_checked(if is_seed { INFO } else { 0 }).ok_or(TransformError::TooShort)?;
        if is_seed {
            (keys.dek, keys.seed, keys.info) = (derive(&source, info)?, source, info.to_vec());
        } else {
            keys.dek = source;
        }
        let plaintext =
            AesGcmKey::new(&keys.dek).ok_or_else(|| invalid_key_size(&keys.dek))?.decrypt(body, aad)?;
        Ok((plaintext, !is_seed || self.write_key().is_some_and(|key| key.key_id != object.key_id)))
    }

    /// Returns the decrypted seed or DEK, from the cache or else from the plugin.
    async fn dek_source(
        &self,
        object: &EncryptedObject,
        access: Access,
        keys: &mut EnvelopeKeys,
    ) -> Result<Vec<u8>, TransformError> {
        let cache_key = object.encode_to_vec();
        if let Some((source, _)) = self.cache.borrow().get(&cache_key) {
            return Ok(source.clone());
        }
        keys.plugin_calls += 1;
        let mut request = DecryptRequest {
            ciphertext: object.encrypted_dek_source.clone(),
            uid: String::new(),
            key_id: object.key_id.clone(),
            annotations: object.annotations.clone(),
        };
        let failed = |status| TransformError::Plugin { context: "failed to decrypt DEK, error: ", status };
        if access == Access::Preview {
            return Ok(self.client.preview(&request).map_err(failed)?.plaintext);
        }
        self.env.metrics.inc("apiserver_storage_envelope_transformation_cache_misses_total", Vec::new());
        request.uid = (self.env.new_uid)();
        let source = self.call(&request).await.map_err(failed)?.plaintext;
        self.remember(cache_key, &source);
        Ok(source)
    }

    /// Adds a DEK source to the cache. As upstream, expired entries are only removed here.
    fn remember(&self, cache_key: Vec<u8>, source: &[u8]) {
        let (mut cache, now) = (self.cache.borrow_mut(), self.env.sim().now());
        cache.retain(|_, (_, expires)| *expires > now);
        cache.insert(cache_key, (source.to_vec(), now + CACHE_TTL));
        let labels = vec![("provider_name", self.name.clone())];
        self.env.metrics.set(
            "apiserver_envelope_encryption_dek_source_cache_size",
            labels,
            cache.len() as f64,
        );
    }

    /// Requests the plugin's status, and renews or replaces the seed. An unhealthy plugin still renews it.
    /// Upstream: `isKMSv2ProviderHealthyAndMaybeRotateDEK`.
    pub(super) async fn check(&self) -> Result<(), CheckError> {
        let name = &self.name;
        let status = self.call(&StatusRequest {}).await.map_err(|status| CheckError {
            context: format!(
                "failed to perform status section of the healthz check for KMS Provider {name}, error: "
            ),
            cause: status.to_string(),
        })?;
        let mut errors = Vec::new();
        if status.healthz != "ok" {
            errors.push(format!("got unexpected healthz status: {}", status.healthz));
        }
        let labels = self.key_labels(sha256_label(status.key_id.as_bytes()));
        let metric = "apiserver_envelope_encryption_key_id_hash_status_last_timestamp_seconds";
        self.env.metrics.set(metric, labels, self.env.unix_seconds());
        errors.extend(self.renew_seed(&status.key_id).await.err());
        if errors.is_empty() {
            return Ok(());
        }
        let cause = format!("kmsv2 Provider {name} is not healthy, error: {}", aggregate(errors));
        Err(CheckError { context: String::new(), cause })
    }

    /// Extends the seed's validity if it belongs to `key_id`, and otherwise generates one. A failure keeps the old
    /// seed. Upstream: `rotateDEKOnKeyIDChange`.
    async fn renew_seed(&self, key_id: &str) -> Result<(), String> {
        let (old, expires) = (self.current.borrow().clone(), self.env.sim().now() + WRITE_TTL);
        if let Some((seed, _)) = old.clone().filter(|(seed, _)| seed.envelope.key_id == key_id) {
            self.current.replace(Some((seed, expires)));
            return Ok(());
        }
        let uid = (self.env.new_uid)();
        let (error, new_hash) = match self.generate_seed(&uid).await {
            Ok(seed) if seed.envelope.key_id == key_id => {
                self.current.replace(Some((Rc::new(seed), expires)));
                return Ok(());
            }
            Ok(seed) => ("<nil>".to_owned(), seed.key_id_hash),
            Err(error) => (error, String::new()),
        };
        let (state, old_hash, old_expiry) = match old {
            Some((seed, expires)) => {
                ("<nil>".to_owned(), seed.key_id_hash.clone(), rfc3339(self.env.sim(), expires))
            }
            None => (TransformError::NoSeed.to_string(), String::new(), "0001-01-01T00:00:00Z".to_owned()),
        };
        Err(format!(
            "failed to rotate DEK uid={uid:?}, useSeed=true, errState={state}, errGen={error}, statusKeyIDHash={:?}, \
             encryptKeyIDHash={new_hash:?}, stateKeyIDHash={old_hash:?}, expirationTimestamp={old_expiry}",
            sha256_label(key_id.as_bytes())
        ))
    }

    /// Generates a seed and has the plugin encrypt it. Upstream: `GenerateTransformer`.
    async fn generate_seed(&self, uid: &str) -> Result<Seed, String> {
        let mut plaintext = vec![0; SEED];
        self.env.sim().rng(&format!("{}/seed", self.env.process.name())).fill(&mut plaintext);
        let generation = "apiserver_storage_data_key_generation_duration_seconds";
        self.env.metrics.observe_duration(generation, Vec::new(), Duration::ZERO);
        let request = EncryptRequest { plaintext, uid: uid.to_owned() };
        let response =
            self.call(&request).await.map_err(|status| format!("failed to encrypt DEK, error: {status}"))?;
        let envelope = EncryptedObject {
            encrypted_data: Vec::new(),
            key_id: response.key_id,
            encrypted_dek_source: response.ciphertext,
            annotations: response.annotations,
            encrypted_dek_source_type: SEED_SOURCE,
        };
        envelope.validate_source()?;
        Ok(Seed {
            plaintext: request.plaintext,
            key_id_hash: sha256_label(envelope.key_id.as_bytes()),
            envelope,
        })
    }

    /// Calls the plugin and records the latency.
    async fn call<R: Request>(&self, request: &R) -> Result<R::Response, Status> {
        let start = self.env.sim().now();
        let result = self.client.call(request).await;
        let labels = vec![
            (
                "grpc_status_code",
                result.as_ref().map_or_else(|status| status.code.name(), |_| "OK").to_owned(),
            ),
            ("method_name", R::METHOD.to_owned()),
            ("provider_name", self.name.clone()),
        ];
        let metric = "apiserver_envelope_encryption_kms_operations_latency_seconds";
        self.env.metrics.observe_duration(metric, labels, self.env.sim().now().since(start));
        result
    }

    fn key_labels(&self, key_id_hash: String) -> metrics::Labels {
        vec![
            ("apiserver_id_hash", self.env.server_id_hash.clone()),
            ("key_id_hash", key_id_hash),
            ("provider_name", self.name.clone()),
        ]
    }

    fn count_use(&self, direction: Direction, key_id_hash: String) {
        let mut labels = self.key_labels(key_id_hash);
        labels.push(("transformation_type", direction.label().to_owned()));
        let (metrics, now) = (&self.env.metrics, self.env.unix_seconds());
        metrics.inc("apiserver_envelope_encryption_key_id_hash_total", labels.clone());
        metrics.set("apiserver_envelope_encryption_key_id_hash_last_timestamp_seconds", labels, now);
    }
}

/// Derives the 32-byte DEK of one value.
fn derive(seed: &[u8], info: &[u8]) -> Result<Vec<u8>, TransformError> {
    let too_short = |_| {
        TransformError::InvalidEnvelope(format!("invalid seed length {} used for key generation", seed.len()))
    };
    let mut dek = vec![0; 32];
    Hkdf::<Sha256>::from_prk(seed)
        .map_err(too_short)?
        .expand(info, &mut dek)
        .expect("HKDF can produce 8,160 bytes");
    Ok(dek)
}

fn rfc3339(sim: &sim::Sim, time: Time) -> String {
    apimachinery::time::Time::from_unix_nanos(sim.unix_nanos_at(time)).to_rfc3339()
}
