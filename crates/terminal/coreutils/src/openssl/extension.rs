//! Prints X.509 extensions for `-text` and `-ext`.

use super::{digest, name};
use x509_cert::der::Decode;
use x509_cert::der::asn1::{ObjectIdentifier, OctetString};
use x509_cert::ext::Extension;
use x509_cert::ext::pkix::name::GeneralName;
use x509_cert::ext::pkix::{
    AuthorityKeyIdentifier, BasicConstraints, ExtendedKeyUsage, KeyUsage, KeyUsages, SubjectAltName,
    SubjectKeyIdentifier,
};
use x509_cert::serial_number::SerialNumber;

/// Short name, OID and title.
const KNOWN: [(&str, &str, &str); 6] = [
    ("subjectKeyIdentifier", "2.5.29.14", "X509v3 Subject Key Identifier"),
    ("keyUsage", "2.5.29.15", "X509v3 Key Usage"),
    ("subjectAltName", "2.5.29.17", "X509v3 Subject Alternative Name"),
    ("basicConstraints", "2.5.29.19", "X509v3 Basic Constraints"),
    ("authorityKeyIdentifier", "2.5.29.35", "X509v3 Authority Key Identifier"),
    ("extendedKeyUsage", "2.5.29.37", "X509v3 Extended Key Usage"),
];

const USAGES: [(KeyUsages, &str); 9] = [
    (KeyUsages::DigitalSignature, "Digital Signature"),
    (KeyUsages::NonRepudiation, "Non Repudiation"),
    (KeyUsages::KeyEncipherment, "Key Encipherment"),
    (KeyUsages::DataEncipherment, "Data Encipherment"),
    (KeyUsages::KeyAgreement, "Key Agreement"),
    (KeyUsages::KeyCertSign, "Certificate Sign"),
    (KeyUsages::CRLSign, "CRL Sign"),
    (KeyUsages::EncipherOnly, "Encipher Only"),
    (KeyUsages::DecipherOnly, "Decipher Only"),
];

const PURPOSES: [(&str, &str); 6] = [
    ("1.3.6.1.5.5.7.3.1", "TLS Web Server Authentication"),
    ("1.3.6.1.5.5.7.3.2", "TLS Web Client Authentication"),
    ("1.3.6.1.5.5.7.3.3", "Code Signing"),
    ("1.3.6.1.5.5.7.3.4", "E-mail Protection"),
    ("1.3.6.1.5.5.7.3.8", "Time Stamping"),
    ("1.3.6.1.5.5.7.3.9", "OCSP Signing"),
];

/// Reports whether `-ext NAME` selects the extension.
pub(super) fn is_called(extension: &Extension, name: &str) -> bool {
    KNOWN.iter().any(|k| k.0 == name && k.1 == extension.extn_id.to_string())
}

/// Formats an extension, indented by `indent` spaces.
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
            let names: Vec<&str> = USAGES.iter().filter(|u| set.contains(u.0)).map(|u| u.1).collect();
            vec![names.join(", ")]
        }
        "extendedKeyUsage" => {
            let all = ExtendedKeyUsage::from_der(value).ok()?.0;
            let name = |oid: &ObjectIdentifier| {
                let oid = oid.to_string();
                PURPOSES.iter().find(|p| p.0 == oid).map_or(oid.clone(), |p| p.1.to_owned())
            };
            vec![all.iter().map(name).collect::<Vec<_>>().join(", ")]
        }
        _ => {
            let names = SubjectAltName::from_der(value).ok()?.0;
            vec![names.iter().map(shown_name).collect::<Vec<_>>().join(", ")]
        }
    })
}

/// Returns a serial number without its sign byte.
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
