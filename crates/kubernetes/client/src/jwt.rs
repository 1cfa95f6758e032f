//! JSON Web Tokens with RS256 signatures (RFC 7515 and 7519), as the API server and the tokens controller
//! issue them for ServiceAccounts.
//!
//! ```text
//! base64url({"alg":"RS256","kid":KEY_ID}) . base64url(claims) . base64url(signature)
//! ```
//!
//! The signature is RSASSA-PKCS1-v1_5 with SHA-256 over the first two parts. It needs no randomness.

use apimachinery::json::Json;
use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use rsa::BoxedUint;
use sha2::{Digest, Sha256};
use tls::keyutil::{self, elements, inner};

/// The signing key of a new cluster, as PEM. It was generated once for this project, because generating an
/// RSA key would slow the start down. It is not a secret.
pub const DEFAULT_PRIVATE_KEY: &str = include_str!("../data/sa.key");
/// The public key of [`DEFAULT_PRIVATE_KEY`], as PEM.
pub const DEFAULT_PUBLIC_KEY: &str = include_str!("../data/sa.pub");

/// A key file that cannot be used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// There is no valid private key.
    #[error("data does not contain a valid RSA or ECDSA private key")]
    NoPrivateKey,
    /// There is no valid public key, certificate or private key.
    #[error("data does not contain any valid RSA or ECDSA public keys")]
    NoPublicKey,
    /// The key is not an RSA key.
    #[error("not modelled here: ECDSA keys for ServiceAccount tokens")]
    NotRsa,
}

/// Strips the zero that DER puts before a positive integer whose first bit is set.
fn unsigned(integer: &[u8]) -> &[u8] {
    integer.strip_prefix(&[0]).unwrap_or(integer)
}

fn big_integer(integer: &[u8]) -> BoxedUint {
    BoxedUint::from_be_slice_vartime(unsigned(integer))
}

/// A public key that verifies tokens.
#[derive(Clone)]
pub struct VerifyingKey {
    key: rsa::PublicKey,
    /// The SHA-256 digest of the key's `SubjectPublicKeyInfo`, in base64url.
    id: String,
    jwk: String,
}

impl VerifyingKey {
    /// Reads every public key, certificate and private key in a PEM file.
    pub fn all_from_pem(pem: &[u8]) -> Result<Vec<VerifyingKey>, KeyError> {
        let text = String::from_utf8_lossy(pem);
        let blocks = text.split("-----BEGIN ").map(|block| format!("-----BEGIN {block}"));
        let keys = blocks.filter_map(|block| keyutil::PublicKey::from_pem(block.as_bytes()));
        let keys = keys.map(|key| VerifyingKey::new(&key)).collect::<Result<Vec<_>, _>>()?;
        if keys.is_empty() { Err(KeyError::NoPublicKey) } else { Ok(keys) }
    }

    fn new(public: &keyutil::PublicKey) -> Result<VerifyingKey, KeyError> {
        let (n, e) = public.rsa_components().ok_or(KeyError::NotRsa)?;
        let key = rsa::PublicKey::new(big_integer(n), big_integer(e)).map_err(|_| KeyError::NoPublicKey)?;
        let id = URL_SAFE_NO_PAD.encode(Sha256::digest(public.to_der()));
        let [n, e] = [n, e].map(|integer| URL_SAFE_NO_PAD.encode(unsigned(integer)));
        let jwk = format!(r#"{{"use":"sig","kty":"RSA","kid":"{id}","alg":"RS256","n":"{n}","e":"{e}"}}"#);
        Ok(VerifyingKey { key, id, jwk })
    }

    /// Returns the key ID, which the header of a token refers to.
    pub fn id(&self) -> &str {
        &self.id
    }

    /// Returns the key as a JSON Web Key (RFC 7517).
    pub fn jwk(&self) -> &str {
        &self.jwk
    }
}

/// A private key that signs tokens.
pub struct SigningKey {
    key: rsa::PrivateKey,
    public: VerifyingKey,
}

impl SigningKey {
    /// Reads the first private key of a PEM file.
    pub fn from_pem(pem: &[u8]) -> Result<SigningKey, KeyError> {
        let private = keyutil::PrivateKey::from_pem(pem).ok_or(KeyError::NoPrivateKey)?;
        let public = VerifyingKey::new(&private.public)?;
        let [_version, n, e, d, p, q, ..] = elements(inner(&private.der))[..] else {
            return Err(KeyError::NoPrivateKey);
        };
        let [n, e, d, p, q] = [n, e, d, p, q].map(|(_, integer)| big_integer(integer));
        let key =
            rsa::PrivateKey::from_components(n, e, d, vec![p, q]).map_err(|_| KeyError::NoPrivateKey)?;
        Ok(SigningKey { key, public })
    }

    /// Returns the matching public key.
    pub fn verifying_key(&self) -> &VerifyingKey {
        &self.public
    }

    /// Builds a token with `claims`. Fails if the key's numbers do not form an RSA key.
    pub fn sign(&self, claims: &Json) -> Result<String, KeyError> {
        let header = format!(r#"{{"alg":"RS256","kid":"{}"}}"#, self.public.id);
        let signed =
            [header.into_bytes(), claims.to_vec()].map(|part| URL_SAFE_NO_PAD.encode(part)).join(".");
        let signature =
            self.key.pkcs1v15_sign::<Sha256>(signed.as_bytes()).map_err(|_| KeyError::NoPrivateKey)?;
        Ok(format!("{signed}.{}", URL_SAFE_NO_PAD.encode(signature)))
    }
}

/// A parsed token, whose signature has not been checked.
pub struct Token<'a> {
    header: Json,
    /// The payload. Anyone can write it, so trust it only after [`Token::is_signed_by`].
    pub claims: Json,
    signed: &'a str,
    signature: Vec<u8>,
}

impl<'a> Token<'a> {
    /// Splits and decodes a token. Returns `None` if it is not a JWT.
    pub fn parse(text: &'a str) -> Option<Token<'a>> {
        let (signed, signature) = text.rsplit_once('.')?;
        let (header, claims) = signed.split_once('.')?;
        let json = |part: &str| Json::parse(&URL_SAFE_NO_PAD.decode(part).ok()?).ok();
        let signature = URL_SAFE_NO_PAD.decode(signature).ok()?;
        Some(Token { header: json(header)?, claims: json(claims)?, signed, signature })
    }

    /// Returns the ID of the key that the header names; empty if there is none.
    pub fn key_id(&self) -> &str {
        self.header.str_at("kid")
    }

    /// Verifies the signature.
    pub fn is_signed_by(&self, key: &VerifyingKey) -> bool {
        self.header.str_at("alg") == "RS256"
            && key.key.pkcs1v15_verify::<Sha256>(self.signed.as_bytes(), &self.signature).is_ok()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn key_id_and_signature_match_openssl() {
        let key = SigningKey::from_pem(DEFAULT_PRIVATE_KEY.as_bytes()).unwrap();
        // openssl rsa -pubin -in sa.pub -outform der | openssl dgst -sha256 -binary
        assert_eq!(key.verifying_key().id(), "x3r3K7mUGWdXZCVmNgodH8AvxQDFeoI3Ovpo6l1VZ24");
        // printf %s "$HEADER.e30" | openssl dgst -sha256 -sign sa.key
        assert!(key.sign(&Json::obj()).unwrap().contains(".e30.Avni2OBaAsdtgbbt7IHeLVeNHjDVbLEc"));
    }

    #[test]
    fn a_changed_token_is_rejected() {
        let key = SigningKey::from_pem(DEFAULT_PRIVATE_KEY.as_bytes()).unwrap();
        let public = &VerifyingKey::all_from_pem(DEFAULT_PUBLIC_KEY.as_bytes()).unwrap()[0];
        let token = key.sign(&Json::obj()).unwrap();
        let verifies = |text: &str| Token::parse(text).unwrap().is_signed_by(public);
        assert!(verifies(&token));
        assert!(!verifies(&token.replace(".e30.", ".eyJhIjoxfQ.")), "other claims");
        assert!(!verifies(&token[..=token.rfind('.').unwrap()]), "no signature");
        assert!(!verifies("eyJhbGciOiJub25lIn0.e30."), "the algorithm none");
    }

    #[test]
    fn malformed_keys_are_errors() {
        assert_eq!(SigningKey::from_pem(DEFAULT_PUBLIC_KEY.as_bytes()).err(), Some(KeyError::NoPrivateKey));
        assert_eq!(VerifyingKey::all_from_pem(b"text").err(), Some(KeyError::NoPublicKey));
        // Seven empty integers, and seven zeros.
        for der in ["MA4CAAIAAgACAAIAAgACAA==", "MBUCAQACAQACAQACAQACAQACAQACAQA="] {
            let pem = format!("-----BEGIN RSA PRIVATE KEY-----\n{der}\n-----END RSA PRIVATE KEY-----\n");
            assert!(SigningKey::from_pem(pem.as_bytes()).is_err());
        }
    }
}
