//! Distinguished names: from `/CN=jane/O=dev` to ASN.1 and back to how they are shown.

use super::Stop;
use x509_cert::attr::AttributeTypeAndValue;
use x509_cert::der::asn1::{Any, ObjectIdentifier};
use x509_cert::der::{Decode, Encode, Tag};
use x509_cert::name::{Name, RdnSequence, RelativeDistinguishedName};

/// Short name, long name, identifier, and how the value is written.
const ATTRIBUTES: &[(&str, &str, &str, Tag)] = &[
    ("CN", "commonName", "2.5.4.3", Tag::Utf8String),
    ("SN", "surname", "2.5.4.4", Tag::Utf8String),
    ("serialNumber", "serialNumber", "2.5.4.5", Tag::PrintableString),
    ("C", "countryName", "2.5.4.6", Tag::PrintableString),
    ("L", "localityName", "2.5.4.7", Tag::Utf8String),
    ("ST", "stateOrProvinceName", "2.5.4.8", Tag::Utf8String),
    ("street", "streetAddress", "2.5.4.9", Tag::Utf8String),
    ("O", "organizationName", "2.5.4.10", Tag::Utf8String),
    ("OU", "organizationalUnitName", "2.5.4.11", Tag::Utf8String),
    ("title", "title", "2.5.4.12", Tag::Utf8String),
    ("GN", "givenName", "2.5.4.42", Tag::Utf8String),
    ("emailAddress", "emailAddress", "1.2.840.113549.1.9.1", Tag::Ia5String),
    ("UID", "userId", "0.9.2342.19200300.100.1.1", Tag::Utf8String),
    ("DC", "domainComponent", "0.9.2342.19200300.100.1.25", Tag::Ia5String),
];

/// A name from its attributes in order. Also those that are not known.
pub(super) fn build<'a>(
    parts: impl Iterator<Item = (&'a str, &'a str)>,
) -> Result<(Name, Vec<String>), Stop> {
    let (mut all, mut unknown) = (Vec::new(), Vec::new());
    for (ty, value) in parts {
        let Some(known) = ATTRIBUTES.iter().find(|a| a.0 == ty || a.1 == ty) else {
            unknown.push(ty.to_owned());
            continue;
        };
        let value = Any::new(known.3, value.as_bytes())?;
        let attribute = AttributeTypeAndValue { oid: ObjectIdentifier::new_unwrap(known.2), value };
        all.push(RelativeDistinguishedName::try_from(vec![attribute])?);
    }
    Ok((Name::from_der(&RdnSequence::from(all).to_der()?)?, unknown))
}

/// The parts of `/type=value/type=value`, where `\` takes a character's meaning away.
pub(super) fn parts(text: &str) -> Option<Vec<(String, String)>> {
    let mut parts = vec![String::new()];
    let mut chars = text.strip_prefix('/')?.chars();
    while let Some(c) = chars.next() {
        match c {
            '/' => parts.push(String::new()),
            '\\' => parts.last_mut()?.extend(chars.next()),
            c => parts.last_mut()?.push(c),
        }
    }
    parts.iter().filter(|p| !p.is_empty()).map(|p| Some(own(p.split_once('=')?))).collect()
}

fn own(pair: (&str, &str)) -> (String, String) {
    (pair.0.to_owned(), pair.1.to_owned())
}

/// Characters beyond ASCII and control characters as `\XX`.
fn escaped(value: &[u8]) -> String {
    let one = |b: &u8| match b {
        b' '..=b'~' => char::from(*b).to_string(),
        b => format!("\\{b:02X}"),
    };
    value.iter().map(one).collect()
}

/// `CN = jane, O = dev`, or in another manner: `RFC2253`, `compat`, `multiline`.
pub(super) fn show(name: &Name, manner: &str) -> String {
    let attributes: Vec<(String, &str, String)> = name
        .iter()
        .map(|a| {
            let oid = a.oid.to_string();
            let (short, long) = ATTRIBUTES.iter().find(|k| k.2 == oid).map_or(("", ""), |k| (k.0, k.1));
            (if short.is_empty() { oid } else { short.to_owned() }, long, escaped(a.value.value()))
        })
        .collect();
    let special = |v: &str| {
        v.starts_with(['#', ' ']) || v.ends_with(' ') || v.contains([',', '+', '"', '\\', '<', '>', ';'])
    };
    match manner {
        "compat" => attributes.iter().map(|(short, _, v)| format!("/{short}={v}")).collect(),
        "multiline" => attributes.iter().map(|(_, long, v)| format!("\n    {long:<25} = {v}")).collect(),
        "RFC2253" | "rfc2253" => {
            let one = |(short, _, v): &(String, &str, String)| {
                let v: String = v
                    .chars()
                    .flat_map(|c| [",+\"\\<>;".contains(c).then_some('\\'), Some(c)])
                    .flatten()
                    .collect();
                format!("{short}={v}")
            };
            attributes.iter().rev().map(one).collect::<Vec<_>>().join(",")
        }
        _ => {
            let one = |(short, _, v): &(String, &str, String)| match special(v) {
                true => format!("{short} = \"{}\"", v.replace('"', "\\\"")),
                false => format!("{short} = {v}"),
            };
            attributes.iter().map(one).collect::<Vec<_>>().join(", ")
        }
    }
}
