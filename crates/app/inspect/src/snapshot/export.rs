//! Decodes a stored value for use outside etcdscope.

use crate::later::require_uncompressed;
use crate::object::{removed_kind, removed_protobuf, require_bounded};
use crate::{ENCRYPTED_PREFIX, PROTOBUF_PREFIX};
use crate::{decode, object_json};
use apimachinery::catalog::{self, Gvk};
use apimachinery::codec::proto::{self, ProtoError};
use apimachinery::json::Json;
use base64::Engine;
use bytes::Bytes;
use encryption::{Prefix, TransformerMap};
use protocol::backup::ValueError;
use wire::mvccpb::KeyValue;

/// The prefix of a value that is encrypted with a key from a KMS plugin.
const KMS_PREFIX: &[u8] = b"k8s:enc:kms:";

/// AES-CBC is not authenticated, so the wrong key can yield garbage instead of an error.
fn wrong_key() -> ValueError {
    ValueError::Invalid("the decrypted value is not an object; the key may be wrong".into())
}

/// Returns the error for a plaintext value that the decoder has rejected.
fn undecodable(plain: &[u8], message: String) -> ValueError {
    let is_beyond_limits = require_uncompressed(plain).and_then(|()| require_bounded(plain)).is_err();
    match removed_protobuf(plain) {
        Some(kind) => ValueError::Removed(kind),
        // Invalid JSON is not an error of the decoder, so it has exceeded its budget.
        None if is_beyond_limits || plain.starts_with(b"{") => ValueError::NotModelled(message),
        None if matches!(proto::check(plain), Err(ProtoError::NoKind(_))) => ValueError::NotModelled(message),
        None => ValueError::Invalid(message),
    }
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

    /// Returns the prefix of each key that the configuration has for a resource, such as `widgets.example.com`.
    pub fn prefixes(&self, resource: &str) -> Vec<String> {
        self.all_prefixes(resource).into_iter().filter(|prefix| !prefix.is_empty()).collect()
    }

    /// Reports whether kube-apiserver would accept a resource's plaintext values with this configuration.
    pub fn reads_plaintext(&self, resource: &str) -> bool {
        let all = self.all_prefixes(resource);
        all.is_empty() || all.iter().any(String::is_empty)
    }

    /// That of `identity` is empty.
    fn all_prefixes(&self, resource: &str) -> Vec<String> {
        let (resource, group) = resource.split_once('.').unwrap_or_else(|| {
            let built_in = catalog::all().iter().find(|known| known.resource == resource);
            (resource, built_in.map_or("", |known| &known.group))
        });
        self.0.iter().flat_map(|map| map.lookup(group, resource).prefixes()).collect()
    }

    /// Returns the prefix that names the provider and the key of a value, or `None` for plaintext.
    pub fn prefix(&self, kv: &KeyValue) -> Option<Prefix> {
        match self.0.as_ref().filter(|_| kv.value.starts_with(ENCRYPTED_PREFIX)) {
            Some(map) => decode::transformer(map, &kv.key, &kv.value).prefix_of(&kv.value, &kv.key),
            None => Prefix::parse(&kv.value, None),
        }
    }

    fn prefix_text(&self, kv: &KeyValue) -> String {
        self.prefix(kv).map(|prefix| prefix.to_string()).unwrap_or_default()
    }

    /// Returns the plaintext of a value.
    pub fn decrypt(&self, kv: &KeyValue) -> Result<Bytes, ValueError> {
        match &self.0 {
            _ if !kv.value.starts_with(ENCRYPTED_PREFIX) => Ok(kv.value.clone()),
            _ if kv.value.starts_with(KMS_PREFIX) => Err(ValueError::Kms(self.prefix_text(kv))),
            None => Err(ValueError::NoConfiguration(self.prefix_text(kv))),
            Some(map) => decode::decrypt(map, &kv.key, &kv.value).map_err(|message| {
                let is_own = |known: &String| !known.is_empty() && kv.value.starts_with(known.as_bytes());
                match decode::transformer(map, &kv.key, &kv.value).prefixes().iter().any(is_own) {
                    true => ValueError::Invalid(message),
                    false => ValueError::MissingKey { prefix: self.prefix_text(kv), message },
                }
            }),
        }
    }

    /// Checks that an encrypted value decrypts to the start of an object, of any kind.
    pub fn check_key(&self, kv: &KeyValue) -> Result<(), ValueError> {
        crate::object_form(&self.decrypt(kv)?).map(drop).ok_or_else(wrong_key)
    }

    /// Returns a warning if [`Decrypter::object`] lacks something that the value has.
    pub fn warning(&self, kv: &KeyValue) -> Option<String> {
        let warnings = crate::later::LostFields::of(&self.decrypt(kv).ok()?).warnings();
        warnings.into_iter().map(|(_, text)| text).reduce(|first, second| format!("{first}; {second}"))
    }

    /// Checks that the value of a Kubernetes key is an object, and returns its type. This is several times faster than
    /// [`Decrypter::object`].
    ///
    /// # Errors
    /// Why it cannot be decrypted or decoded; [`ValueError::Removed`] for a type that upstream no longer has.
    pub fn check(&self, kv: &KeyValue) -> Result<Gvk, ValueError> {
        let plain = self.decrypt(kv).map_err(|error| match error {
            // kube-apiserver's message does not say which key it lacks.
            ValueError::Invalid(text) => ValueError::Invalid(format!("{text} ({})", self.prefix_text(kv))),
            other => other,
        })?;
        if plain.starts_with(PROTOBUF_PREFIX) {
            require_bounded(&plain).map_err(ValueError::NotModelled)?;
            let envelope = proto::check(&plain).and_then(|()| proto::envelope(&plain));
            return envelope.map(|envelope| envelope.gvk).map_err(|e| undecodable(&plain, e.to_string()));
        }
        match object_json(&plain).map_err(|message| undecodable(&plain, message))? {
            Some(object) => {
                let gvk = Gvk::of_json(&object);
                removed_kind(&gvk).map_or(Ok(gvk), |kind| Err(ValueError::Removed(kind)))
            }
            None if kv.value.starts_with(ENCRYPTED_PREFIX) => Err(wrong_key()),
            None => Err(ValueError::Invalid("the value is not an object in protobuf, JSON or CBOR".into())),
        }
    }

    /// Returns a Kubernetes object in its stored version, with the `resourceVersion` that kube-apiserver would add.
    /// Another application's JSON object is returned as it is, and any other value as an object with the fields
    /// `key`, `revision`, and `value` or `valueBase64`.
    pub fn object(&self, kv: &KeyValue) -> Result<Json, ValueError> {
        let plain = self.decrypt(kv)?;
        if let Some(mut object) = object_json(&plain).map_err(|message| undecodable(&plain, message))? {
            if plain.starts_with(PROTOBUF_PREFIX) || !object.str_at("apiVersion").is_empty() {
                object.set_at("metadata.resourceVersion", kv.mod_revision.to_string());
            }
            return Ok(object);
        }
        if kv.value.starts_with(ENCRYPTED_PREFIX) {
            return Err(wrong_key());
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
