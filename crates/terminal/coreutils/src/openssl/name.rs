//! Prints distinguished names.

use x509_cert::name::Name;

/// Short name, long name and OID.
const ATTRIBUTES: &[(&str, &str, &str)] = &[
    ("CN", "commonName", "2.5.4.3"),
    ("SN", "surname", "2.5.4.4"),
    ("serialNumber", "serialNumber", "2.5.4.5"),
    ("C", "countryName", "2.5.4.6"),
    ("L", "localityName", "2.5.4.7"),
    ("ST", "stateOrProvinceName", "2.5.4.8"),
    ("street", "streetAddress", "2.5.4.9"),
    ("O", "organizationName", "2.5.4.10"),
    ("OU", "organizationalUnitName", "2.5.4.11"),
    ("title", "title", "2.5.4.12"),
    ("GN", "givenName", "2.5.4.42"),
    ("emailAddress", "emailAddress", "1.2.840.113549.1.9.1"),
    ("UID", "userId", "0.9.2342.19200300.100.1.1"),
    ("DC", "domainComponent", "0.9.2342.19200300.100.1.25"),
];

/// Characters beyond ASCII and control characters as `\XX`.
fn escaped(value: &[u8]) -> String {
    let one = |b: &u8| match b {
        b' '..=b'~' => char::from(*b).to_string(),
        b => format!("\\{b:02X}"),
    };
    value.iter().map(one).collect()
}

/// Formats a name as `CN = jane, O = dev`, or in the `RFC2253`, `compat` or `multiline` style.
pub(super) fn show(name: &Name, style: &str) -> String {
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
    match style {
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
