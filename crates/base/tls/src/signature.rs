//! Gives `rustls-webpki` the RSA signature algorithms of RustCrypto.

use crate::keyutil::{elements, inner};
use core::cell::RefCell;
use rsa::BoxedUint;
use rustls_pki_types::{AlgorithmIdentifier, InvalidSignature, SignatureVerificationAlgorithm, alg_id};
use sha2::{Digest, Sha256, Sha384, Sha512};

pub(crate) const ALGORITHMS: &[&dyn SignatureVerificationAlgorithm] =
    &[&RsaPkcs1::Sha256, &RsaPkcs1::Sha384, &RsaPkcs1::Sha512];

/// Maximum number of cached signatures.
const CACHE_LIMIT: usize = 256;

thread_local! {
    /// Digests of the signatures that were found valid. A cluster checks the same few on every connection.
    static VALID: RefCell<Vec<[u8; 32]>> = const { RefCell::new(Vec::new()) };
}

/// RSASSA-PKCS1-v1_5 with a hash function.
#[derive(Clone, Copy, Debug)]
enum RsaPkcs1 {
    Sha256,
    Sha384,
    Sha512,
}

impl RsaPkcs1 {
    /// Verifies with `key`, an `RSAPublicKey` (PKCS #1).
    fn verify(self, key: &[u8], message: &[u8], signature: &[u8]) -> Option<()> {
        let [(_, modulus), (_, exponent)] = elements(inner(key))[..] else { return None };
        let [n, e] = [modulus, exponent].map(|integer| integer.strip_prefix(&[0]).unwrap_or(integer));
        if n.is_empty() || e.is_empty() {
            return None;
        }
        let key =
            rsa::PublicKey::new(BoxedUint::from_be_slice_vartime(n), BoxedUint::from_be_slice_vartime(e))
                .ok()?;
        match self {
            RsaPkcs1::Sha256 => key.pkcs1v15_verify::<Sha256>(message, signature).ok(),
            RsaPkcs1::Sha384 => key.pkcs1v15_verify::<Sha384>(message, signature).ok(),
            RsaPkcs1::Sha512 => key.pkcs1v15_verify::<Sha512>(message, signature).ok(),
        }
    }
}

impl SignatureVerificationAlgorithm for RsaPkcs1 {
    fn verify_signature(&self, key: &[u8], message: &[u8], signature: &[u8]) -> Result<(), InvalidSignature> {
        let mut digest = Sha256::new_with_prefix([*self as u8]);
        for part in [key, message, signature] {
            digest.update((part.len() as u64).to_le_bytes());
            digest.update(part);
        }
        let digest: [u8; 32] = digest.finalize().into();
        VALID.with_borrow_mut(|valid| {
            if !valid.contains(&digest) {
                self.verify(key, message, signature).ok_or(InvalidSignature)?;
                if valid.len() == CACHE_LIMIT {
                    valid.clear();
                }
                valid.push(digest);
            }
            Ok(())
        })
    }

    fn public_key_alg_id(&self) -> AlgorithmIdentifier {
        alg_id::RSA_ENCRYPTION
    }

    fn signature_alg_id(&self) -> AlgorithmIdentifier {
        match self {
            RsaPkcs1::Sha256 => alg_id::RSA_PKCS1_SHA256,
            RsaPkcs1::Sha384 => alg_id::RSA_PKCS1_SHA384,
            RsaPkcs1::Sha512 => alg_id::RSA_PKCS1_SHA512,
        }
    }
}
