//! The stored form of a KMS v2 value (`kmsv2/v2/api.proto`).

use crate::TransformError;
use apimachinery::errors::aggregate;
use apimachinery::meta::{is_dns1123_label, is_dns1123_subdomain};
use prost::Message;
use std::collections::BTreeMap;

/// The DEK source is the DEK itself. Only Kubernetes 1.25 to 1.28 write this type.
const KEY_SOURCE: i32 = 0;
/// The DEK source is a seed (`HKDF_SHA256_XNONCE_AES_GCM_SEED`).
pub(crate) const SEED_SOURCE: i32 = 1;
/// The length of the random input to the key derivation, in bytes.
pub(crate) const INFO: usize = 32;
/// The limits of the key ID and the encrypted DEK source, and of all annotations, in bytes.
const MAX_FIELD: usize = 1024;
const MAX_ANNOTATIONS: usize = 32 * 1024;

/// What follows `k8s:enc:kms:v2:NAME:`.
#[derive(Clone, PartialEq, Message)]
pub(crate) struct EncryptedObject {
    /// `info (32) ‖ nonce (12) ‖ ciphertext ‖ tag (16)`; without `info` unless the source is a seed.
    #[prost(bytes = "vec", tag = "1")]
    pub encrypted_data: Vec<u8>,
    #[prost(string, tag = "2")]
    pub key_id: String,
    #[prost(bytes = "vec", tag = "3")]
    pub encrypted_dek_source: Vec<u8>,
    #[prost(btree_map = "string, bytes", tag = "4")]
    pub annotations: BTreeMap<String, Vec<u8>>,
    #[prost(int32, tag = "5")]
    pub encrypted_dek_source_type: i32,
}

impl EncryptedObject {
    /// Decodes and validates a stored envelope. Upstream: `doDecode`, `ValidateEncryptedObject`.
    pub(super) fn parse(data: &[u8]) -> Result<EncryptedObject, TransformError> {
        let object = EncryptedObject::decode(data).map_err(|_| TransformError::MalformedEnvelope)?;
        let valid = match object.encrypted_dek_source_type {
            KEY_SOURCE | SEED_SOURCE if object.encrypted_data.is_empty() => {
                Err("encrypted data is empty".to_owned())
            }
            KEY_SOURCE | SEED_SOURCE => object.validate_source(),
            other => Err(format!("unknown encryptedDEKSourceType: {other}")),
        };
        valid.map(|()| object).map_err(TransformError::InvalidEnvelope)
    }

    /// Validates the fields that come from the plugin.
    pub(super) fn validate_source(&self) -> Result<(), String> {
        validate_length("encrypted DEK source", self.encrypted_dek_source.len())
            .map_err(|e| format!("failed to validate encrypted DEK source: {e}"))?;
        validate_length("keyID", self.key_id.len()).map_err(|e| format!("failed to validate key id: {e}"))?;
        let mut errors: Vec<_> = self.annotations.keys().filter_map(|name| domain_error(name)).collect();
        let size: usize = self.annotations.iter().map(|(name, value)| name.len() + value.len()).sum();
        if size > MAX_ANNOTATIONS {
            errors.push(format!(
                "total size of annotations is {size}, which exceeds the max size of {MAX_ANNOTATIONS}"
            ));
        }
        if errors.is_empty() {
            Ok(())
        } else {
            Err(format!("failed to validate annotations: {}", aggregate(errors)))
        }
    }
}

fn validate_length(name: &str, length: usize) -> Result<(), String> {
    match length {
        0 => Err(format!("{name} is empty")),
        1..=MAX_FIELD => Ok(()),
        _ => Err(format!("{name} is {length} bytes, which exceeds the max size of {MAX_FIELD}")),
    }
}

/// Returns the error for an annotation name that is not a fully qualified domain name.
fn domain_error(name: &str) -> Option<String> {
    if name.is_empty() {
        return Some("annotations: Required value".to_owned());
    }
    let name = name.strip_suffix('.').unwrap_or(name);
    let invalid = |value: &str, reasons: Vec<String>| {
        (!reasons.is_empty()).then(|| format!("annotations: Invalid value: {value:?}: {}", reasons.join(",")))
    };
    invalid(name, is_dns1123_subdomain(name)).or_else(|| {
        if !name.contains('.') {
            return invalid(
                name,
                vec!["should be a domain with at least two segments separated by dots".to_owned()],
            );
        }
        name.split('.').find_map(|label| invalid(label, is_dns1123_label(label)))
    })
}
