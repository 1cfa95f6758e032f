//! Reads PEM files and the DER structure of RSA and EC keys, like client-go's `util/keyutil`.
//!
//! No cryptography is involved: a private key file also stores its public key.

use base64::Engine;
use base64::engine::general_purpose::STANDARD;

const INTEGER: u8 = 2;
const BIT_STRING: u8 = 3;
const OCTET_STRING: u8 = 4;
pub(crate) const SEQUENCE: u8 = 0x30;
/// The context-specific tags `[0]` and `[1]`.
const FIELD_0: u8 = 0xa0;
const FIELD_1: u8 = 0xa1;
/// The OID `rsaEncryption` and its NULL parameter.
const RSA: &[u8] = b"\x06\x09\x2a\x86\x48\x86\xf7\x0d\x01\x01\x01\x05\x00";
/// The OID `id-ecPublicKey`. Its parameter is the curve.
const EC: &[u8] = b"\x06\x07\x2a\x86\x48\xce\x3d\x02\x01";

/// Returns the label and content of each well-formed PEM block.
pub fn pem_blocks(data: &[u8]) -> Vec<(String, Vec<u8>)> {
    let block = |part: &str| {
        let (label, rest) = part.split_once("-----")?;
        let body: String = rest.split_once("-----END ")?.0.split_whitespace().collect();
        Some((label.to_owned(), STANDARD.decode(body).ok()?))
    };
    String::from_utf8_lossy(data).split("-----BEGIN ").skip(1).filter_map(block).collect()
}

/// Splits consecutive DER elements into tag and content, stopping at a truncated one.
pub fn elements(mut der: &[u8]) -> Vec<(u8, &[u8])> {
    let mut out = Vec::new();
    while let [tag, first, rest @ ..] = der {
        let n = usize::from(*first & 0x7f);
        let (len, rest) = match first {
            0..=0x7f => (n, rest),
            _ if n <= 4 && n <= rest.len() => {
                (rest[..n].iter().fold(0, |l, b| (l << 8) | usize::from(*b)), &rest[n..])
            }
            _ => break,
        };
        let Some((content, after)) = rest.split_at_checked(len) else { break };
        out.push((*tag, content));
        der = after;
    }
    out
}

/// Returns the content of the first DER element.
pub fn inner(der: &[u8]) -> &[u8] {
    elements(der).first().map_or(&[], |e| e.1)
}

fn encode(tag: u8, content: &[u8]) -> Vec<u8> {
    if content.len() < 0x80 {
        return [&[tag, content.len() as u8], content].concat();
    }
    let len: Vec<u8> = content.len().to_be_bytes().into_iter().skip_while(|b| *b == 0).collect();
    [&[tag, 0x80 | len.len() as u8], &len[..], content].concat()
}

fn sequence(fields: &[(u8, &[u8])]) -> Vec<u8> {
    encode(SEQUENCE, &fields.iter().flat_map(|(tag, content)| encode(*tag, content)).collect::<Vec<u8>>())
}

/// A `SubjectPublicKeyInfo` (RFC 5280).
#[derive(PartialEq)]
pub struct PublicKey {
    /// The content of the `AlgorithmIdentifier`.
    pub algorithm: Vec<u8>,
    bits: Vec<u8>,
}

impl PublicKey {
    /// Reads the key of the first certificate in a PEM file.
    pub fn from_certificate(pem: &[u8]) -> Option<PublicKey> {
        let (_, der) = pem_blocks(pem).into_iter().find(|b| b.0 == "CERTIFICATE")?;
        // It follows the signature algorithm, issuer, validity and subject.
        let (_, info) = elements(inner(inner(&der))).into_iter().filter(|e| e.0 == SEQUENCE).nth(4)?;
        PublicKey::from_info(info)
    }

    /// Reads the first public key of a PEM file, or else the key of its first certificate or private key.
    pub fn from_pem(pem: &[u8]) -> Option<PublicKey> {
        match pem_blocks(pem).iter().find(|b| b.0 == "PUBLIC KEY") {
            Some((_, der)) => PublicKey::from_info(inner(der)),
            None => PublicKey::from_certificate(pem).or_else(|| Some(PrivateKey::from_pem(pem)?.public)),
        }
    }

    fn from_info(info: &[u8]) -> Option<PublicKey> {
        let [(SEQUENCE, algorithm), (BIT_STRING, bits)] = elements(info)[..] else { return None };
        Some(PublicKey { algorithm: algorithm.to_vec(), bits: bits.to_vec() })
    }

    /// Returns the big-endian modulus and exponent, or `None` if this is not an RSA key.
    pub fn rsa_components(&self) -> Option<(&[u8], &[u8])> {
        let key = self.bits.get(1..).filter(|_| self.algorithm == RSA)?;
        let [(INTEGER, modulus), (INTEGER, exponent)] = elements(inner(key))[..] else { return None };
        Some((modulus, exponent))
    }

    /// Encodes the content of a `PUBLIC KEY` block.
    pub fn to_der(&self) -> Vec<u8> {
        sequence(&[(SEQUENCE, &self.algorithm), (BIT_STRING, &self.bits)])
    }
}

/// An RSA or EC private key.
pub struct PrivateKey {
    /// The matching public key.
    pub public: PublicKey,
    /// An `RSAPrivateKey` (PKCS #1), or an `ECPrivateKey` (SEC 1) that names its curve.
    pub der: Vec<u8>,
}

impl PrivateKey {
    /// Reads the first unencrypted private key of a PEM file.
    pub fn from_pem(pem: &[u8]) -> Option<PrivateKey> {
        pem_blocks(pem).iter().find_map(|(label, der)| match (label.as_str(), &elements(inner(der))[..]) {
            ("RSA PRIVATE KEY", _) => Self::rsa(der),
            ("EC PRIVATE KEY", [_, _, (FIELD_0, curve), ..]) => Self::ec(der, curve),
            ("PRIVATE KEY", [_, (SEQUENCE, RSA), (OCTET_STRING, key), ..]) => Self::rsa(key),
            ("PRIVATE KEY", [_, (SEQUENCE, algorithm), (OCTET_STRING, key), ..]) => {
                Self::ec(key, algorithm.strip_prefix(EC)?)
            }
            _ => None,
        })
    }

    fn rsa(der: &[u8]) -> Option<PrivateKey> {
        let [_version, modulus, exponent, ..] = elements(inner(der))[..] else { return None };
        let bits = [vec![0], sequence(&[modulus, exponent])].concat();
        Some(PrivateKey { public: PublicKey { algorithm: RSA.to_vec(), bits }, der: der.to_vec() })
    }

    fn ec(der: &[u8], curve: &[u8]) -> Option<PrivateKey> {
        let [version, secret, .., (FIELD_1, point)] = elements(inner(der))[..] else { return None };
        let public = PublicKey { algorithm: [EC, curve].concat(), bits: inner(point).to_vec() };
        Some(PrivateKey { public, der: sequence(&[version, secret, (FIELD_0, curve), (FIELD_1, point)]) })
    }

    /// Reports whether this is an RSA key rather than an EC key.
    pub fn is_rsa(&self) -> bool {
        self.public.algorithm == RSA
    }

    /// Encodes the content of a `PRIVATE KEY` block (PKCS #8).
    pub fn to_pkcs8(&self) -> Vec<u8> {
        let mut fields = elements(inner(&self.der));
        fields.retain(|f| f.0 != FIELD_0); // The algorithm names the curve.
        sequence(&[(INTEGER, &[0]), (SEQUENCE, &self.public.algorithm), (OCTET_STRING, &sequence(&fields))])
    }
}
