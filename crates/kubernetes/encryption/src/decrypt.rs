//! Chooses the provider and key that decrypt a stored value (`prefixTransformers.TransformFromStorage`).
//!
//! Candidates are tried in configuration order. Several may share a prefix, so a failure does not end the search.

use crate::cipher::Cipher;
use crate::error::TransformError;
use crate::operation::{Direction::FromStorage, Operation};
use crate::provider::Provider;
use std::rc::Rc;

/// The plaintext, and the position of the key that read it among all keys of all providers.
type DecryptResult = Result<(Vec<u8>, usize), TransformError>;

/// Returns `data` unchanged, unless it is encrypted.
pub(crate) fn read_plaintext(data: &[u8]) -> DecryptResult {
    if data.starts_with(b"k8s:enc:") {
        return Err(TransformError::UnexpectedCiphertext);
    }
    Ok((data.to_vec(), 0))
}

/// Decrypts with the first provider that matches and succeeds, appending each attempt to `operations`.
pub(crate) fn try_providers(
    providers: &[Rc<Provider>],
    data: &[u8],
    aad: &[u8],
    operations: &mut Vec<Operation>,
) -> DecryptResult {
    let mut errors = Vec::new();
    for (i, provider) in providers.iter().enumerate() {
        let (label, result) = match &**provider {
            Provider::Identity => match read_plaintext(data) {
                Err(_) => continue,
                plaintext => ("identity", plaintext),
            },
            Provider::Keyed { prefix, keys, family } => {
                let Some(rest) = data.strip_prefix(prefix.as_bytes()) else { continue };
                (*prefix, try_keys(keys, family, rest, aad, operations))
            }
        };
        operations.push(Operation::new(FromStorage, label, result.is_ok()));
        match result {
            Ok((plaintext, key)) => {
                let earlier_keys: usize = providers[..i].iter().map(|provider| provider.key_count()).sum();
                return Ok((plaintext, earlier_keys + key));
            }
            Err(error) => errors.push(error),
        }
    }
    Err(combine(errors, TransformError::NoMatchingPrefix, operations))
}

fn try_keys(
    keys: &[(String, Cipher)],
    family: &'static str,
    data: &[u8],
    aad: &[u8],
    operations: &mut Vec<Operation>,
) -> DecryptResult {
    let mut errors = Vec::new();
    for (i, (name, cipher)) in keys.iter().enumerate() {
        let Some(payload) = data.strip_prefix(name.as_bytes()) else { continue };
        let result = cipher.decrypt(payload, aad);
        operations.push(Operation::new(FromStorage, name.as_str(), result.is_ok()));
        match result {
            Ok(plaintext) => return Ok((plaintext, i)),
            Err(error) => errors.push(error),
        }
    }
    Err(combine(errors, TransformError::NoMatchingKey(family), operations))
}

/// Combines the errors of all attempts, or reports `no_match` if there was no attempt.
fn combine(
    mut errors: Vec<TransformError>,
    no_match: TransformError,
    operations: &mut Vec<Operation>,
) -> TransformError {
    match errors.len() {
        0 => {
            operations.push(Operation::new(FromStorage, "unknown", false));
            no_match
        }
        1 => errors.remove(0),
        _ => TransformError::Aggregate(errors),
    }
}
