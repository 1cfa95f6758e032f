//! The `-text` output for keys, certificates and signing requests.

use super::{OpensslError, digest, extension, name};
use kube_client::keyutil::{PrivateKey, elements, inner};
use x509_cert::Certificate;
use x509_cert::der::asn1::{ObjectIdentifier, UintRef};
use x509_cert::der::{Decode, Encode};
use x509_cert::ext::Extensions;
use x509_cert::request::{CertReq, ExtensionReq};
use x509_cert::spki::{AlgorithmIdentifierOwned, SubjectPublicKeyInfoOwned};
use x509_cert::time::Time;

const ALGORITHMS: [(&str, &str); 9] = [
    ("1.2.840.113549.1.1.1", "rsaEncryption"),
    ("1.2.840.113549.1.1.11", "sha256WithRSAEncryption"),
    ("1.2.840.113549.1.1.12", "sha384WithRSAEncryption"),
    ("1.2.840.113549.1.1.13", "sha512WithRSAEncryption"),
    ("1.2.840.10045.2.1", "id-ecPublicKey"),
    ("1.2.840.10045.4.3.2", "ecdsa-with-SHA256"),
    ("1.2.840.10045.4.3.3", "ecdsa-with-SHA384"),
    ("1.2.840.10045.4.3.4", "ecdsa-with-SHA512"),
    ("1.3.101.112", "ED25519"),
];

/// Curves: identifier, bits, OpenSSL's and NIST's name.
const CURVES: [(&str, u32, &str, &str); 3] = [
    ("1.2.840.10045.3.1.7", 256, "prime256v1", "P-256"),
    ("1.3.132.0.34", 384, "secp384r1", "P-384"),
    ("1.3.132.0.35", 521, "secp521r1", "P-521"),
];

fn algorithm(it: &AlgorithmIdentifierOwned) -> String {
    let oid = it.oid.to_string();
    ALGORITHMS.iter().find(|a| a.0 == oid).map_or(oid.clone(), |a| a.1.to_owned())
}

/// Formats an indented hex dump.
fn dump(bytes: &[u8], indent: usize, width: usize) -> String {
    let lines: Vec<String> =
        bytes.chunks(width).map(|l| format!("{:indent$}{}", "", digest::hex(l, ":"))).collect();
    lines.join(":\n") + "\n"
}

/// Prepends a zero byte if the number would otherwise be negative.
fn signed(number: &[u8]) -> Vec<u8> {
    let zero = number.first().is_some_and(|b| *b >= 0x80);
    [if zero { &[0][..] } else { &[] }, number].concat()
}

/// `Dec 19 22:15:57 2026 GMT`
pub(super) fn date(time: &Time) -> String {
    const MONTHS: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let t = time.to_date_time();
    let month = MONTHS[usize::from(t.month().clamp(1, 12)) - 1];
    format!("{month} {:>2} {:02}:{:02}:{:02} {} GMT", t.day(), t.hour(), t.minutes(), t.seconds(), t.year())
}

fn rsa_parts(public: &SubjectPublicKeyInfoOwned) -> Option<(Vec<u8>, Vec<u8>)> {
    let [n, e] = Vec::<UintRef<'_>>::from_der(public.subject_public_key.raw_bytes()).ok()?[..] else {
        return None;
    };
    Some((n.as_bytes().to_vec(), e.as_bytes().to_vec()))
}

fn bits(number: &[u8]) -> usize {
    number.len() * 8 - number.first().map_or(0, |b| b.leading_zeros() as usize)
}

fn exponent(bytes: &[u8]) -> String {
    let n = bytes.iter().fold(0u64, |n, b| n << 8 | u64::from(*b));
    format!("{n} (0x{n:x})")
}

/// `Modulus=…`
pub(super) fn modulus(public: &SubjectPublicKeyInfoOwned) -> String {
    match rsa_parts(public) {
        Some((n, _)) => format!("Modulus={}\n", digest::hex(&n, "").to_uppercase()),
        None => "Modulus=No modulus for this public key type\n".to_owned(),
    }
}

pub(super) fn public_key(public: &SubjectPublicKeyInfoOwned, indent: usize) -> Result<String, OpensslError> {
    let tab = " ".repeat(indent);
    if let Some((n, e)) = rsa_parts(public) {
        return Ok(format!(
            "{tab}Public-Key: ({} bit)\n{tab}Modulus:\n{}{tab}Exponent: {}\n",
            bits(&n),
            dump(&signed(&n), indent + 4, 15),
            exponent(&e)
        ));
    }
    let curve = public.algorithm.parameters.as_ref().and_then(|p| p.decode_as::<ObjectIdentifier>().ok());
    let curve = curve.map(|c| c.to_string()).unwrap_or_default();
    let Some((_, bits, ours, nist)) = CURVES.iter().find(|c| c.0 == curve) else {
        return Err(format!("not modelled here: public keys of {}", algorithm(&public.algorithm)).into());
    };
    Ok(format!(
        "{tab}Public-Key: ({bits} bit)\n{tab}pub:\n{}{tab}ASN1 OID: {ours}\n{tab}NIST CURVE: {nist}\n",
        dump(public.subject_public_key.raw_bytes(), indent + 4, 15)
    ))
}

pub(super) fn private_key(
    key: &PrivateKey,
    public: &SubjectPublicKeyInfoOwned,
) -> Result<String, OpensslError> {
    let fields = elements(inner(&key.der));
    let Some((n, e)) = rsa_parts(public) else {
        let secret = format!("priv:\n{}pub:", dump(fields.get(1).map_or(&[], |f| f.1), 4, 15));
        return Ok(public_key(public, 0)?.replacen("Public", "Private", 1).replacen("pub:", &secret, 1));
    };
    let mut text = format!("Private-Key: ({} bit, 2 primes)\n", bits(&n));
    text += &format!("modulus:\n{}publicExponent: {}\n", dump(&signed(&n), 4, 15), exponent(&e));
    let names = ["privateExponent", "prime1", "prime2", "exponent1", "exponent2", "coefficient"];
    for (name, (_, number)) in names.iter().zip(fields.iter().skip(3)) {
        text += &format!("{name}:\n{}", dump(number, 4, 15));
    }
    Ok(text)
}

fn subject_key(public: &SubjectPublicKeyInfoOwned) -> Result<String, OpensslError> {
    Ok(format!(
        "        Subject Public Key Info:\n            Public Key Algorithm: {}\n{}",
        algorithm(&public.algorithm),
        public_key(public, 16)?
    ))
}

fn signature(how: &AlgorithmIdentifierOwned, bytes: &[u8]) -> String {
    format!("    Signature Algorithm: {}\n    Signature Value:\n{}", algorithm(how), dump(bytes, 8, 18))
}

pub(super) fn certificate(it: &Certificate) -> Result<String, OpensslError> {
    let of = it.tbs_certificate();
    let version = of.version() as u8;
    let mut text = format!("Certificate:\n    Data:\n        Version: {} (0x{version:x})\n", version + 1);
    let serial = extension::number(of.serial_number());
    text += &match serial.len() {
        0..=8 => format!("        Serial Number: {}\n", exponent(serial)),
        _ => format!("        Serial Number:\n            {}\n", digest::hex(serial, ":")),
    };
    text += &format!("        Signature Algorithm: {}\n", algorithm(of.signature()));
    text += &format!("        Issuer: {}\n        Validity\n", name::show(of.issuer(), ""));
    text += &format!("            Not Before: {}\n", date(&of.validity().not_before));
    text += &format!("            Not After : {}\n", date(&of.validity().not_after));
    text += &format!("        Subject: {}\n", name::show(of.subject(), ""));
    text += &subject_key(of.subject_public_key_info())?;
    if let Some(all) = of.extensions() {
        text += "        X509v3 extensions:\n";
        text.extend(all.iter().map(|e| extension::show(e, 12)));
    }
    Ok(text + &signature(it.signature_algorithm(), it.signature().raw_bytes()))
}

/// Returns the requested extensions.
fn requested(it: &CertReq) -> Extensions {
    let requested = it.info.attributes.iter().filter(|a| a.oid.to_string() == "1.2.840.113549.1.9.14");
    let read = |value: Vec<u8>| ExtensionReq::from_der(&value).ok().map(|e| e.0);
    requested.flat_map(|a| a.values.iter()).filter_map(|v| read(v.to_der().ok()?)).flatten().collect()
}

pub(super) fn request(it: &CertReq) -> Result<String, OpensslError> {
    let mut text = "Certificate Request:\n    Data:\n        Version: 1 (0x0)\n".to_owned();
    text += &format!("        Subject: {}\n", name::show(&it.info.subject, ""));
    text += &subject_key(&it.info.public_key)?;
    text += "        Attributes:\n";
    if it.info.attributes.is_empty() {
        text += "            (none)\n";
    }
    text += "            Requested Extensions:\n";
    text.extend(requested(it).iter().map(|e| extension::show(e, 16)));
    Ok(text + &signature(&it.algorithm, it.signature.raw_bytes()))
}
