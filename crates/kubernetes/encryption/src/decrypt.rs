//! Chooses the provider and key that decrypt a stored value (`prefixTransformers.TransformFromStorage`).
//!
//! Candidates are tried in configuration order. Several may share a prefix, so a failure does not end the search.

use crate::cipher::Cipher;
use crate::envelope::Access;
use crate::error::TransformError;
use crate::operation::{Direction::FromStorage, Operation};
use crate::provider::Provider;
use crate::transformer::DecryptOutput;
use std::rc::Rc;
use trace::EnvelopeKeys;

/// The plaintext, and the position of the key that read it among the keys of its provider.
type DecryptResult = Result<(Vec<u8>, usize), TransformError>;

/// Returns `data` unchanged, unless it is encrypted.
fn read_plaintext(data: &[u8]) -> DecryptResult {
    if data.starts_with(crate::ENCRYPTED_PREFIX) {
        return Err(TransformError::UnexpectedCiphertext);
    }
    Ok((data.to_vec(), 0))
}

/// Decrypts with the first provider that matches and succeeds. Without providers, only plaintext can be read.
pub(crate) async fn try_providers(
    providers: &[Rc<Provider>],
    data: &[u8],
    aad: &[u8],
    access: Access,
) -> DecryptOutput {
    let (mut errors, mut operations, mut envelope) = (Vec::new(), Vec::new(), None);
    if providers.is_empty() {
        let result = read_plaintext(data).map(|(plaintext, _)| (plaintext, false));
        return DecryptOutput { key_index: result.is_ok().then_some(0), result, operations, envelope };
    }
    for (i, provider) in providers.iter().enumerate() {
        let mut stale = false;
        let (label, result) = match &**provider {
            Provider::Identity => match read_plaintext(data) {
                Err(_) => continue,
                plaintext => ("identity", plaintext),
            },
            Provider::Keyed { prefix, keys, family } => {
                let Some(rest) = data.strip_prefix(prefix.as_bytes()) else { continue };
                (*prefix, try_keys(keys, family, rest, aad, &mut operations))
            }
            Provider::Kms(kms) => {
                let Some(rest) = data.strip_prefix(kms.prefix().as_bytes()) else { continue };
                let result = kms.decrypt(rest, aad, access, envelope.insert(EnvelopeKeys::default())).await;
                stale = matches!(result, Ok((_, true)));
                (kms.prefix(), result.map(|(plaintext, _)| (plaintext, 0)))
            }
        };
        operations.push(Operation::new(FromStorage, label, result.as_ref().err()));
        match result {
            Ok((plaintext, key)) => {
                let index = key + providers[..i].iter().map(|provider| provider.key_count()).sum::<usize>();
                let result = Ok((plaintext, stale || index != 0));
                return DecryptOutput { result, key_index: Some(index), operations, envelope };
            }
            Err(error) => errors.push(error),
        }
    }
    let result = Err(combine(errors, TransformError::NoMatchingPrefix, &mut operations));
    DecryptOutput { result, key_index: None, operations, envelope }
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
        operations.push(Operation::new(FromStorage, name.as_str(), result.as_ref().err()));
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
            operations.push(Operation::new(FromStorage, "unknown", Some(&no_match)));
            no_match
        }
        1 => errors.remove(0),
        _ => TransformError::Aggregate(errors),
    }
}
