//! Private keys: `genrsa`, `genpkey`, `ecparam -genkey`, and `rsa`, `ec`, `pkey`, which read one and write it in another form.

use super::{Done, Line, Stop, text};
use base64::Engine;
use base64::engine::general_purpose::STANDARD;
use p256::ecdsa::signature::{Signer, Verifier};
use rsa::pkcs1::{DecodeRsaPrivateKey, EncodeRsaPrivateKey};
use rsa::pkcs8::{DecodePrivateKey, DecodePublicKey, EncodePrivateKey, EncodePublicKey};
use rsa::{Generate, Pkcs1v15Sign};
use sha2::{Digest, Sha256};
use x509_cert::der::asn1::{Any, ObjectIdentifier};
use x509_cert::der::{Decode, Encode};
use x509_cert::spki::{AlgorithmIdentifierOwned, SubjectPublicKeyInfoOwned};

/// A private key.
pub enum Key {
    Rsa(Box<rsa::PrivateKey>),
    P256(p256::SecretKey),
}

/// The world's chance, as the libraries that make keys want it.
struct Chance(sim::Rng);

impl rand_core::TryRng for Chance {
    type Error = rand_core::Infallible;
    fn try_next_u32(&mut self) -> Result<u32, Self::Error> {
        Ok(self.0.next_u32())
    }
    fn try_next_u64(&mut self) -> Result<u64, Self::Error> {
        Ok(self.0.next_u64())
    }
    fn try_fill_bytes(&mut self, out: &mut [u8]) -> Result<(), Self::Error> {
        self.0.fill(out);
        Ok(())
    }
}

impl rand_core::TryCryptoRng for Chance {}

const SHA256_WITH_RSA: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.113549.1.1.11");
const ECDSA_WITH_SHA256: ObjectIdentifier = ObjectIdentifier::new_unwrap("1.2.840.10045.4.3.2");

/// A PEM block.
pub(super) fn pem(label: &str, der: &[u8]) -> String {
    let text = STANDARD.encode(der);
    let lines: String = text.as_bytes().chunks(64).map(|l| String::from_utf8_lossy(l) + "\n").collect();
    format!("-----BEGIN {label}-----\n{lines}-----END {label}-----\n")
}

/// The PEM blocks of a file, with their labels.
pub(super) fn blocks(data: &[u8]) -> Vec<(String, Vec<u8>)> {
    let text = String::from_utf8_lossy(data);
    let mut found = Vec::new();
    for part in text.split("-----BEGIN ").skip(1) {
        let Some((label, rest)) = part.split_once("-----") else { continue };
        let Some((body, _)) = rest.split_once("-----END ") else { continue };
        let body: String = body.split_whitespace().collect();
        if let Ok(der) = STANDARD.decode(body) {
            found.push((label.to_owned(), der));
        }
    }
    found
}

impl Key {
    /// A new RSA key.
    pub(super) fn rsa(cmd: &shell::Cmd, bits: u64) -> Result<Key, Stop> {
        if !(1024..=4096).contains(&bits) {
            return Err(format!("not modelled here: RSA keys of {bits} bits").into());
        }
        let key = rsa::PrivateKey::new(&mut Chance(cmd.sim().rng("openssl")), bits as usize);
        Ok(Key::Rsa(Box::new(key.map_err(|e| e.to_string())?)))
    }

    /// A new key on the curve P-256.
    pub(super) fn p256(cmd: &shell::Cmd, curve: &str) -> Result<Key, Stop> {
        match curve {
            "prime256v1" | "P-256" | "secp256r1" => {
                Ok(Key::P256(p256::SecretKey::generate_from_rng(&mut Chance(cmd.sim().rng("openssl")))))
            }
            other => Err(format!("not modelled here: keys on the curve {other}").into()),
        }
    }

    /// The first private key in a file.
    pub fn read(data: &[u8]) -> Option<Key> {
        blocks(data).into_iter().find_map(|(label, der)| match label.as_str() {
            "RSA PRIVATE KEY" => rsa::PrivateKey::from_pkcs1_der(&der).ok().map(Box::new).map(Key::Rsa),
            "EC PRIVATE KEY" => p256::SecretKey::from_sec1_der(&der).ok().map(Key::P256),
            "PRIVATE KEY" => rsa::PrivateKey::from_pkcs8_der(&der)
                .ok()
                .map(Box::new)
                .map(Key::Rsa)
                .or_else(|| p256::SecretKey::from_pkcs8_der(&der).ok().map(Key::P256)),
            _ => None,
        })
    }

    /// The public key that belongs to it.
    pub fn public(&self) -> Option<SubjectPublicKeyInfoOwned> {
        let der = match self {
            Key::Rsa(key) => key.to_public_key().to_public_key_der(),
            Key::P256(key) => key.public_key().to_public_key_der(),
        };
        SubjectPublicKeyInfoOwned::from_der(der.ok()?.as_bytes()).ok()
    }

    /// As a PEM block in the form that every kind of key has.
    pub(super) fn pkcs8(&self) -> Result<String, Stop> {
        let der = match self {
            Key::Rsa(key) => key.to_pkcs8_der(),
            Key::P256(key) => key.to_pkcs8_der(),
        };
        Ok(pem("PRIVATE KEY", der.map_err(|e| e.to_string())?.as_bytes()))
    }

    /// As a PEM block in the form of its own kind.
    fn traditional(&self) -> Result<String, Stop> {
        Ok(match self {
            Key::Rsa(key) => {
                pem("RSA PRIVATE KEY", key.to_pkcs1_der().map_err(|e| e.to_string())?.as_bytes())
            }
            Key::P256(key) => pem("EC PRIVATE KEY", &key.to_sec1_der()?),
        })
    }

    /// Signs, and says how.
    pub(super) fn sign(&self, message: &[u8]) -> Result<(AlgorithmIdentifierOwned, Vec<u8>), Stop> {
        Ok(match self {
            Key::Rsa(key) => {
                let how = AlgorithmIdentifierOwned { oid: SHA256_WITH_RSA, parameters: Some(Any::null()) };
                let signature = key.sign(Pkcs1v15Sign::new::<Sha256>(), &Sha256::digest(message));
                (how, signature.map_err(|e| e.to_string())?)
            }
            Key::P256(key) => {
                let how = AlgorithmIdentifierOwned { oid: ECDSA_WITH_SHA256, parameters: None };
                let signature: p256::ecdsa::DerSignature = p256::ecdsa::SigningKey::from(key).sign(message);
                (how, signature.as_bytes().to_vec())
            }
        })
    }
}

/// Whether a signature over a message is that of a key's owner.
pub(super) fn verifies(public: &SubjectPublicKeyInfoOwned, message: &[u8], signature: &[u8]) -> bool {
    let Ok(der) = public.to_der() else { return false };
    if let Ok(key) = rsa::PublicKey::from_public_key_der(&der) {
        return key.verify(Pkcs1v15Sign::new::<Sha256>(), &Sha256::digest(message), signature).is_ok();
    }
    let Ok(key) = p256::PublicKey::from_public_key_der(&der) else { return false };
    let Ok(signature) = p256::ecdsa::DerSignature::from_bytes(signature) else { return false };
    p256::ecdsa::VerifyingKey::from(key).verify(message, &signature).is_ok()
}

/// `openssl genrsa`
pub(super) async fn genrsa(line: Line<'_>) -> Done {
    let call = line.read("traditional F4 f4", "out")?;
    let bits = call.operands.first().map_or(Ok(2048), |bits| call.parse(bits))?;
    let key = Key::rsa(call.cmd, bits)?;
    call.output("out", if call.has("traditional") { key.traditional()? } else { key.pkcs8()? }, true).await?;
    Ok(0)
}

/// `openssl genpkey`
pub(super) async fn genpkey(line: Line<'_>) -> Done {
    let call = line.read("quiet", "algorithm out pkeyopt")?;
    let option = |name: &str| {
        let mut options = call.given.iter().filter(|g| g.0 == "pkeyopt").filter_map(|g| g.1.split_once(':'));
        options.find(|o| o.0 == name).map(|o| o.1)
    };
    let Some(algorithm) = call.get("algorithm") else { return Err(call.hint().into()) };
    let key = match algorithm.to_ascii_uppercase().as_str() {
        "RSA" => Key::rsa(call.cmd, option("rsa_keygen_bits").map_or(Ok(2048), |bits| call.parse(bits))?)?,
        "EC" => Key::p256(call.cmd, option("ec_paramgen_curve").unwrap_or("none"))?,
        _ => return Err(format!("not modelled here: keys of {algorithm}").into()),
    };
    call.output("out", key.pkcs8()?, true).await?;
    Ok(0)
}

/// `openssl ecparam -genkey`
pub(super) async fn ecparam(line: Line<'_>) -> Done {
    let call = line.read("genkey noout", "name out")?;
    let key = Key::p256(call.cmd, call.get("name").unwrap_or("none"))?;
    let mut text = String::new();
    if !call.has("noout") {
        let curve = ObjectIdentifier::new_unwrap("1.2.840.10045.3.1.7");
        text = pem("EC PARAMETERS", &curve.to_der()?);
    }
    if call.has("genkey") {
        text += &key.traditional()?;
    }
    call.output("out", text, true).await?;
    Ok(0)
}

/// `openssl rsa`, `openssl ec`, `openssl pkey`
pub(super) async fn convert(line: Line<'_>) -> Done {
    let call = line.read("noout pubin pubout text check modulus traditional", "in out")?;
    let kind = call.name.to_uppercase();
    let told = ["rsa", "ec"].contains(&call.name);
    if call.name == "ec" {
        call.cmd.err("read EC key\n").await?;
    }
    let (key, public) = if call.has("pubin") {
        (None, call.load("in", "Public Key", public_key).await?)
    } else {
        let key = call.load("in", "private key", Key::read).await?;
        let public = key.public().ok_or_else(|| "Could not read the public key".to_owned())?;
        (Some(key), public)
    };
    let mut out = String::new();
    if call.has("text") {
        out += &match &key {
            Some(key) => text::private_key(key, &public)?,
            None => text::public_key(&public, 0)?,
        };
    }
    if call.has("modulus") {
        out += &text::modulus(&public);
    }
    if call.has("check") {
        out += if told { "RSA key ok\n" } else { "Key is valid\n" };
    }
    if !call.has("noout") {
        if told {
            call.cmd.err(format!("writing {kind} key\n")).await?;
        }
        out += &match &key {
            Some(key) if !call.has("pubout") => match key {
                Key::P256(_) if call.name == "ec" => key.traditional()?,
                _ if call.has("traditional") => key.traditional()?,
                _ => key.pkcs8()?,
            },
            _ => pem("PUBLIC KEY", &public.to_der()?),
        };
    }
    call.output("out", out, !call.has("pubout")).await?;
    Ok(0)
}

/// The first public key in a file.
pub(super) fn public_key(data: &[u8]) -> Option<SubjectPublicKeyInfoOwned> {
    let found = blocks(data).into_iter().find(|b| b.0 == "PUBLIC KEY")?;
    SubjectPublicKeyInfoOwned::from_der(&found.1).ok()
}
