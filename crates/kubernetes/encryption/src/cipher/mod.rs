//! The ciphers behind the `aescbc`, `aesgcm` and `secretbox` providers.

mod aescbc;
mod aesgcm;
mod secretbox;

pub(crate) use aescbc::AesCbc;
pub(crate) use aesgcm::AesGcmKey;
pub(crate) use secretbox::SecretBox;

use crate::{Random, TransformError};

/// One key of one keyed provider.
pub(crate) enum Cipher {
    AesCbc(Box<AesCbc>),
    AesGcm(AesGcmKey),
    SecretBox(SecretBox),
}

impl Cipher {
    /// Encrypts `plain`. The output includes the IV or nonce and any tag, but no prefix.
    pub(crate) fn encrypt(&self, plain: &[u8], aad: &[u8], random: Random<'_>) -> Vec<u8> {
        match self {
            Cipher::AesCbc(c) => c.encrypt(plain, random),
            Cipher::AesGcm(c) => c.encrypt(plain, aad, random),
            Cipher::SecretBox(c) => c.encrypt(plain, random),
        }
    }

    /// Decrypts a value whose provider and key prefixes have been removed.
    pub(crate) fn decrypt(&self, data: &[u8], aad: &[u8]) -> Result<Vec<u8>, TransformError> {
        match self {
            Cipher::AesCbc(c) => c.decrypt(data),
            Cipher::AesGcm(c) => c.decrypt(data, aad),
            Cipher::SecretBox(c) => c.decrypt(data),
        }
    }
}
