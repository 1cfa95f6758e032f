//! Decodes a stored value for use outside etcdscope.

use crate::decode::{self, object_json};
use crate::{ENCRYPTED_PREFIX, PROTOBUF_PREFIX};
use apimachinery::json::Json;
use base64::Engine;
use bytes::Bytes;
use encryption::TransformerMap;
use wire::mvccpb::KeyValue;

/// The prefix of a value that is encrypted with a key from a KMS plugin.
const KMS_PREFIX: &[u8] = b"k8s:enc:kms:";

/// Why a value cannot be decoded.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ValueError {
    /// The value has this prefix, and no configuration was supplied.
    #[error("the value is encrypted ({0}); decrypting it takes the cluster's EncryptionConfiguration")]
    NoConfiguration(String),
    /// The value has this prefix of a KMS provider.
    #[error("the value is encrypted ({0}) with a key that only the cluster's KMS plugin can decrypt")]
    Kms(String),
    /// The transformer's or the decoder's message.
    #[error("{0}")]
    Invalid(String),
}

/// Decrypts the values of a file with the keys of an EncryptionConfiguration. The default has no keys.
#[derive(Default)]
pub struct Decrypter(Option<TransformerMap>);

impl Decrypter {
    /// Reads the text of an EncryptionConfiguration. A blank one has no keys.
    ///
    /// # Errors
    /// kube-apiserver's message, if the configuration is invalid.
    pub fn new(config: &str) -> Result<Decrypter, String> {
        let load = || decode::load_transformers(config, &TransformerMap::default());
        Ok(Decrypter((!config.trim().is_empty()).then(load).transpose()?))
    }

    /// Returns the plaintext of a value.
    pub fn decrypt(&self, kv: &KeyValue) -> Result<Bytes, ValueError> {
        let prefix = || decode::value_prefix(&kv.value);
        match &self.0 {
            _ if !kv.value.starts_with(ENCRYPTED_PREFIX) => Ok(kv.value.clone()),
            _ if kv.value.starts_with(KMS_PREFIX) => Err(ValueError::Kms(prefix())),
            None => Err(ValueError::NoConfiguration(prefix())),
            Some(map) => decode::decrypt(map, &kv.key, &kv.value).map_err(ValueError::Invalid),
        }
    }

    /// Returns a warning if [`Decrypter::object`] lacks something that the value has.
    pub fn warning(&self, kv: &KeyValue) -> Option<String> {
        crate::later::export_warning(&self.decrypt(kv).ok()?)
    }

    /// Returns a Kubernetes object in its stored version, with the `resourceVersion` that kube-apiserver would add.
    /// Another application's JSON object is returned as it is, and any other value as an object with the fields
    /// `key`, `revision`, and `value` or `valueBase64`.
    pub fn object(&self, kv: &KeyValue) -> Result<Json, ValueError> {
        let plain = self.decrypt(kv)?;
        if let Some(mut object) = object_json(&plain).map_err(ValueError::Invalid)? {
            if plain.starts_with(PROTOBUF_PREFIX) || !object.str_at("apiVersion").is_empty() {
                object.set_at("metadata.resourceVersion", kv.mod_revision.to_string());
            }
            return Ok(object);
        }
        // AES-CBC is not authenticated, so the wrong key can yield garbage instead of an error.
        if kv.value.starts_with(ENCRYPTED_PREFIX) {
            return Err(ValueError::Invalid(
                "the decrypted value is not an object; the key may be wrong".into(),
            ));
        }
        let mut wrapper = Json::obj();
        wrapper.set_at("key", String::from_utf8_lossy(&kv.key).into_owned());
        wrapper.set_at("revision", kv.mod_revision);
        match std::str::from_utf8(&plain) {
            Ok(text) => wrapper.set_at("value", text),
            Err(_) => wrapper.set_at("valueBase64", base64::engine::general_purpose::STANDARD.encode(&plain)),
        };
        Ok(wrapper)
    }
}
