//! Extensions of certificates and requests: from `name = value` to ASN.1, and to what `-text` shows.

use super::config::Config;
use super::{Stop, digest, name};
use core::net::IpAddr;
use sha1::{Digest, Sha1};
use x509_cert::der::asn1::{Ia5String, ObjectIdentifier, OctetString};
use x509_cert::der::flagset::FlagSet;
use x509_cert::der::{Decode, Encode};
use x509_cert::ext::Extension;
use x509_cert::ext::pkix::name::GeneralName;
use x509_cert::ext::pkix::{
    AuthorityKeyIdentifier, BasicConstraints, ExtendedKeyUsage, KeyUsage, KeyUsages, SubjectAltName,
    SubjectKeyIdentifier,
};
use x509_cert::name::Name;
use x509_cert::serial_number::SerialNumber;
use x509_cert::spki::SubjectPublicKeyInfoOwned;

/// Name in a configuration, identifier, and how it is shown.
const KNOWN: [(&str, &str, &str); 6] = [
    ("subjectKeyIdentifier", "2.5.29.14", "X509v3 Subject Key Identifier"),
    ("keyUsage", "2.5.29.15", "X509v3 Key Usage"),
    ("subjectAltName", "2.5.29.17", "X509v3 Subject Alternative Name"),
    ("basicConstraints", "2.5.29.19", "X509v3 Basic Constraints"),
    ("authorityKeyIdentifier", "2.5.29.35", "X509v3 Authority Key Identifier"),
    ("extendedKeyUsage", "2.5.29.37", "X509v3 Extended Key Usage"),
];

const USAGES: [(KeyUsages, &str, &str); 9] = [
    (KeyUsages::DigitalSignature, "digitalSignature", "Digital Signature"),
    (KeyUsages::NonRepudiation, "nonRepudiation", "Non Repudiation"),
    (KeyUsages::KeyEncipherment, "keyEncipherment", "Key Encipherment"),
    (KeyUsages::DataEncipherment, "dataEncipherment", "Data Encipherment"),
    (KeyUsages::KeyAgreement, "keyAgreement", "Key Agreement"),
    (KeyUsages::KeyCertSign, "keyCertSign", "Certificate Sign"),
    (KeyUsages::CRLSign, "cRLSign", "CRL Sign"),
    (KeyUsages::EncipherOnly, "encipherOnly", "Encipher Only"),
    (KeyUsages::DecipherOnly, "decipherOnly", "Decipher Only"),
];

const PURPOSES: [(&str, &str, &str); 6] = [
    ("serverAuth", "1.3.6.1.5.5.7.3.1", "TLS Web Server Authentication"),
    ("clientAuth", "1.3.6.1.5.5.7.3.2", "TLS Web Client Authentication"),
    ("codeSigning", "1.3.6.1.5.5.7.3.3", "Code Signing"),
    ("emailProtection", "1.3.6.1.5.5.7.3.4", "E-mail Protection"),
    ("timeStamping", "1.3.6.1.5.5.7.3.8", "Time Stamping"),
    ("OCSPSigning", "1.3.6.1.5.5.7.3.9", "OCSP Signing"),
];

/// The certificate that signs, as far as extensions speak of it.
pub(super) struct Issuer {
    /// Its own key's identifier.
    pub key_id: Option<OctetString>,
    /// Who signed it.
    pub issuer: Name,
    pub serial: SerialNumber,
}

/// The identifier of a public key: its SHA-1.
pub(super) fn key_id(public: &SubjectPublicKeyInfoOwned) -> Result<OctetString, Stop> {
    Ok(OctetString::new(Sha1::digest(public.subject_public_key.raw_bytes()).to_vec())?)
}

/// Puts an extension at the place of one of its kind, or at the end.
pub(super) fn put(all: &mut Vec<Extension>, one: Extension) {
    match all.iter_mut().find(|e| e.extn_id == one.extn_id) {
        Some(old) => *old = one,
        None => all.push(one),
    }
}

/// The extensions of a section of a configuration.
pub(super) fn section(
    config: &Config,
    name: &str,
    public: &SubjectPublicKeyInfoOwned,
    issuer: Option<&Issuer>,
) -> Result<Vec<Extension>, Stop> {
    let mut all = Vec::new();
    for (name, value) in config.section(name) {
        put(&mut all, read(config, name, value, public, issuer)?);
    }
    Ok(all)
}

/// One extension from its text.
pub(super) fn read(
    config: &Config,
    name: &str,
    value: &str,
    public: &SubjectPublicKeyInfoOwned,
    issuer: Option<&Issuer>,
) -> Result<Extension, Stop> {
    let unknown = |what: &str| Stop::Told(format!("not modelled here: the extension {name} = {what}"));
    let (critical, value) = match value.trim().strip_prefix("critical") {
        Some(rest) => (true, rest.trim_start().trim_start_matches(',').trim()),
        None => (false, value.trim()),
    };
    let items = || value.split(',').map(str::trim).filter(|v| !v.is_empty());
    let content = match name {
        "subjectKeyIdentifier" => SubjectKeyIdentifier(key_id(public)?).to_der()?,
        "authorityKeyIdentifier" => {
            let Some(issuer) = issuer else { return Err(unknown(value)) };
            let key_identifier = issuer.key_id.clone().filter(|_| value.contains("keyid"));
            let named =
                value.contains("issuer:always") || value.contains("issuer") && key_identifier.is_none();
            AuthorityKeyIdentifier {
                key_identifier,
                authority_cert_issuer: named.then(|| vec![GeneralName::DirectoryName(issuer.issuer.clone())]),
                authority_cert_serial_number: named.then(|| issuer.serial.clone()),
            }
            .to_der()?
        }
        "basicConstraints" => {
            let get = |key: &str| items().filter_map(|i| i.split_once(':')).find(|i| i.0 == key).map(|i| i.1);
            let ca = get("CA").is_some_and(|v| ["true", "yes"].contains(&v.to_lowercase().as_str()));
            let path_len_constraint = get("pathlen").and_then(|n| n.trim().parse().ok());
            BasicConstraints { ca, path_len_constraint }.to_der()?
        }
        "keyUsage" => {
            let mut set = FlagSet::<KeyUsages>::default();
            for item in items() {
                set |= USAGES.iter().find(|u| u.1 == item || u.2 == item).ok_or_else(|| unknown(item))?.0;
            }
            KeyUsage(set).to_der()?
        }
        "extendedKeyUsage" => {
            let purpose = |item: &str| {
                let known = PURPOSES.iter().find(|p| p.0 == item).map_or(item, |p| p.1);
                ObjectIdentifier::new(known).map_err(|_| unknown(item))
            };
            ExtendedKeyUsage(items().map(purpose).collect::<Result<_, _>>()?).to_der()?
        }
        "subjectAltName" => {
            let mut names = Vec::new();
            for item in items() {
                if let Some(section) = item.strip_prefix('@') {
                    for (kind, value) in config.section(section) {
                        let kind = kind.split_once('.').map_or(kind, |k| k.0);
                        names.push(general_name(kind, value).ok_or_else(|| unknown(kind))?);
                    }
                } else {
                    let made =
                        item.split_once(':').and_then(|(kind, value)| general_name(kind, value.trim()));
                    names.push(made.ok_or_else(|| unknown(item))?);
                }
            }
            SubjectAltName(names).to_der()?
        }
        _ => return Err(unknown(value)),
    };
    let Some(known) = KNOWN.iter().find(|k| k.0 == name) else { return Err(unknown(value)) };
    let extn_id = ObjectIdentifier::new_unwrap(known.1);
    Ok(Extension { extn_id, critical, extn_value: OctetString::new(content)? })
}

fn general_name(kind: &str, value: &str) -> Option<GeneralName> {
    let text = || Ia5String::new(value).ok();
    match kind {
        "DNS" => text().map(GeneralName::DnsName),
        "email" => text().map(GeneralName::Rfc822Name),
        "URI" => text().map(GeneralName::UniformResourceIdentifier),
        "IP" => value.parse::<IpAddr>().ok().map(GeneralName::from),
        _ => None,
    }
}

/// What `-ext NAME` asks for.
pub(super) fn is_called(extension: &Extension, name: &str) -> bool {
    KNOWN.iter().any(|k| k.0 == name && k.1 == extension.extn_id.to_string())
}

/// An extension as `-text` shows it, so many blanks from the left.
pub(super) fn show(extension: &Extension, indent: usize) -> String {
    let oid = extension.extn_id.to_string();
    let title = KNOWN.iter().find(|k| k.1 == oid).map_or(oid.as_str(), |k| k.2);
    let critical = if extension.critical { "critical" } else { "" };
    let value = extension.extn_value.as_bytes();
    let plain = || value.iter().map(|b| if b.is_ascii_graphic() { char::from(*b) } else { '.' }).collect();
    let lines = content(&oid, value).unwrap_or_else(|| vec![plain()]);
    let lines: String = lines.iter().map(|l| format!("{:indent$}    {l}\n", "")).collect();
    format!("{:indent$}{title}: {critical}\n{lines}", "")
}

fn id(bytes: &OctetString) -> String {
    digest::hex(bytes.as_bytes(), ":").to_uppercase()
}

fn content(oid: &str, value: &[u8]) -> Option<Vec<String>> {
    Some(match KNOWN.iter().find(|k| k.1 == oid)?.0 {
        "subjectKeyIdentifier" => vec![id(&SubjectKeyIdentifier::from_der(value).ok()?.0)],
        "authorityKeyIdentifier" => {
            let it = AuthorityKeyIdentifier::from_der(value).ok()?;
            let named = it.authority_cert_issuer.is_some() || it.authority_cert_serial_number.is_some();
            let key =
                it.key_identifier.iter().map(|k| format!("{}{}", if named { "keyid:" } else { "" }, id(k)));
            let issuers = it.authority_cert_issuer.iter().flatten().map(shown_name);
            let serial = it
                .authority_cert_serial_number
                .iter()
                .map(|s| format!("serial:{}", digest::hex(number(s), ":").to_uppercase()));
            key.chain(issuers).chain(serial).collect()
        }
        "basicConstraints" => {
            let it = BasicConstraints::from_der(value).ok()?;
            let length = it.path_len_constraint.map_or(String::new(), |n| format!(", pathlen:{n}"));
            vec![format!("CA:{}{length}", if it.ca { "TRUE" } else { "FALSE" })]
        }
        "keyUsage" => {
            let set = KeyUsage::from_der(value).ok()?.0;
            let names: Vec<&str> = USAGES.iter().filter(|u| set.contains(u.0)).map(|u| u.2).collect();
            vec![names.join(", ")]
        }
        "extendedKeyUsage" => {
            let all = ExtendedKeyUsage::from_der(value).ok()?.0;
            let name = |oid: &ObjectIdentifier| {
                let oid = oid.to_string();
                PURPOSES.iter().find(|p| p.1 == oid).map_or(oid.clone(), |p| p.2.to_owned())
            };
            vec![all.iter().map(name).collect::<Vec<_>>().join(", ")]
        }
        _ => {
            let names = SubjectAltName::from_der(value).ok()?.0;
            vec![names.iter().map(shown_name).collect::<Vec<_>>().join(", ")]
        }
    })
}

/// The digits of a serial number, without the zero that only says it is positive.
pub(super) fn number(serial: &SerialNumber) -> &[u8] {
    match serial.as_bytes() {
        [0, rest @ ..] if !rest.is_empty() => rest,
        all => all,
    }
}

fn shown_name(name: &GeneralName) -> String {
    match name {
        GeneralName::DnsName(n) => format!("DNS:{n}"),
        GeneralName::Rfc822Name(n) => format!("email:{n}"),
        GeneralName::UniformResourceIdentifier(n) => format!("URI:{n}"),
        GeneralName::DirectoryName(n) => format!("DirName:{}", name::show(n, "compat")),
        GeneralName::IpAddress(bytes) => {
            let bytes = bytes.as_bytes();
            let groups: Vec<String> = match bytes.len() {
                16 => {
                    bytes.chunks(2).map(|g| format!("{:X}", u32::from(g[0]) << 8 | u32::from(g[1]))).collect()
                }
                _ => bytes.iter().map(u8::to_string).collect(),
            };
            format!("IP Address:{}", groups.join(if bytes.len() == 16 { ":" } else { "." }))
        }
        _ => "othername:<unsupported>".to_owned(),
    }
}
