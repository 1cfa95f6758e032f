//! KMS v1: every write generates a DEK and has the plugin encrypt it (`envelope/envelope.go`).
//!
//! ```text
//!   length (2, big-endian) ‖ encrypted DEK ‖ nonce (12) ‖ ciphertext ‖ tag (16)
//! ```

use super::health::CheckError;
use super::{Access, KmsEnv, invalid_key_size};
use crate::cipher::{AesCbc, AesGcmKey};
use crate::{Direction, Random, TransformError};
use kms::Request;
use kms::v1beta1::{DecryptRequest, EncryptRequest, VERSION, VersionRequest};
use sim::{Duration, Time};
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use trace::EnvelopeKeys;

const DEK: usize = 32;
const DEFAULT_CACHE_SIZE: i64 = 1000;

pub(super) struct Envelope {
    pub(super) env: KmsEnv,
    client: kms::Client,
    version_checked: Cell<bool>,
    /// Encrypted and plaintext DEKs, least recently used first.
    cache: RefCell<VecDeque<(Vec<u8>, Vec<u8>)>>,
    /// 0 disables the cache.
    capacity: usize,
    /// The time of the last transformation in each [`Direction`].
    arrivals: [Cell<Option<Time>>; 2],
}

impl Envelope {
    pub(super) fn new(env: &KmsEnv, client: kms::Client, cache_size: Option<i64>) -> Envelope {
        Envelope {
            env: env.clone(),
            client,
            version_checked: Cell::new(false),
            cache: RefCell::default(),
            capacity: usize::try_from(cache_size.unwrap_or(DEFAULT_CACHE_SIZE)).unwrap_or(0),
            arrivals: Default::default(),
        }
    }

    pub(super) async fn encrypt(
        &self,
        plaintext: &[u8],
        aad: &[u8],
        random: Random<'_>,
        keys: &mut EnvelopeKeys,
    ) -> Result<Vec<u8>, TransformError> {
        self.record_arrival(Direction::ToStorage);
        keys.dek = vec![0; DEK];
        random(&mut keys.dek);
        let generation = "apiserver_storage_data_key_generation_duration_seconds";
        self.env.metrics.observe_duration(generation, Vec::new(), Duration::ZERO);
        keys.plugin_calls += 1;
        let encrypted_dek =
            self.call(&EncryptRequest { version: VERSION.into(), plain: keys.dek.clone() }).await?.cipher;
        self.remember(&encrypted_dek, &keys.dek);
        let length = u16::try_from(encrypted_dek.len()).expect("the plugin adds 28 bytes to a DEK");
        let cipher = AesGcmKey::new(&keys.dek).ok_or_else(|| invalid_key_size(&keys.dek))?;
        Ok([&length.to_be_bytes(), encrypted_dek.as_slice(), &cipher.encrypt(plaintext, aad, random)]
            .concat())
    }

    /// Returns the plaintext, and whether it is stale: Kubernetes 1.24 and earlier wrote AES-CBC.
    pub(super) async fn decrypt(
        &self,
        data: &[u8],
        aad: &[u8],
        access: Access,
        keys: &mut EnvelopeKeys,
    ) -> Result<(Vec<u8>, bool), TransformError> {
        let split = data
            .split_first_chunk()
            .and_then(|(n, rest)| rest.split_at_checked(u16::from_be_bytes(*n).into()));
        let (encrypted_dek, body) = split.ok_or_else(|| {
            let text = "invalid data encountered by envelope transformer: failed to read uint16 length prefixed data";
            TransformError::InvalidEnvelope(text.to_owned())
        })?;
        let cached =
            self.cache.borrow().iter().rfind(|entry| entry.0 == encrypted_dek).map(|entry| entry.1.clone());
        keys.plugin_calls += usize::from(cached.is_none());
        let request = DecryptRequest { version: VERSION.into(), cipher: encrypted_dek.to_vec() };
        keys.dek = match (cached, access) {
            (Some(dek), _) => dek,
            (None, Access::Preview) => self.client.preview(&request).map_err(call_failed)?.plain,
            (None, Access::Request) => {
                if self.capacity > 0 {
                    self.env
                        .metrics
                        .inc("apiserver_storage_envelope_transformation_cache_misses_total", Vec::new());
                }
                self.call(&request).await?.plain
            }
        };
        if access == Access::Request {
            self.record_arrival(Direction::FromStorage);
            self.remember(encrypted_dek, &keys.dek);
        }
        let (gcm, cbc) = AesGcmKey::new(&keys.dek)
            .zip(AesCbc::new(&keys.dek))
            .ok_or_else(|| invalid_key_size(&keys.dek))?;
        gcm.decrypt(body, aad).map(|plaintext| (plaintext, false)).or_else(|gcm_error| {
            let plaintext =
                cbc.decrypt(body).map_err(|error| TransformError::Aggregate(vec![gcm_error, error]))?;
            Ok((plaintext, true))
        })
    }

    /// Encrypts and decrypts `ping`.
    pub(super) async fn check(&self, name: &str) -> Result<(), CheckError> {
        let failed = |section: &str, error: TransformError| CheckError {
            context: format!(
                "failed to perform {section} section of the healthz check for KMS Provider {name}, error: "
            ),
            cause: error.to_string(),
        };
        let ping = EncryptRequest { version: VERSION.into(), plain: b"ping".into() };
        let cipher = self.call(&ping).await.map_err(|error| failed("encrypt", error))?.cipher;
        let response = self.call(&DecryptRequest { version: VERSION.into(), cipher }).await;
        response.map(drop).map_err(|error| failed("decrypt", error))
    }

    /// Calls the plugin. The first call is preceded by a request for its version.
    async fn call<R: Request>(&self, request: &R) -> Result<R::Response, TransformError> {
        if !self.version_checked.get() {
            self.client
                .call(&VersionRequest { version: VERSION.into() })
                .await
                .map_err(TransformError::PluginVersion)?;
            self.version_checked.set(true);
        }
        self.client.call(request).await.map_err(call_failed)
    }

    /// Makes a DEK the most recently used one.
    fn remember(&self, encrypted_dek: &[u8], dek: &[u8]) {
        if self.capacity == 0 {
            return;
        }
        let mut cache = self.cache.borrow_mut();
        if let Some(at) = cache.iter().rposition(|entry| entry.0 == encrypted_dek) {
            cache.remove(at);
        } else if cache.len() == self.capacity {
            cache.pop_front();
        }
        cache.push_back((encrypted_dek.to_vec(), dek.to_vec()));
        let fill = cache.len() as f64 / self.capacity as f64;
        self.env.metrics.set("apiserver_envelope_encryption_dek_cache_fill_percent", Vec::new(), fill);
    }

    fn record_arrival(&self, direction: Direction) {
        let now = self.env.sim().now();
        let last = self.arrivals[direction as usize].replace(Some(now)).unwrap_or(now);
        let labels = vec![("transformation_type", direction.label().to_owned())];
        let metric = "apiserver_envelope_encryption_dek_cache_inter_arrival_time_seconds";
        self.env.metrics.observe_duration(metric, labels, now.since(last));
    }
}

fn call_failed(status: wire::rpc::Status) -> TransformError {
    TransformError::Plugin { context: "", status }
}
