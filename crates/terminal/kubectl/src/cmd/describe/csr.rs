//! Describes CertificateSigningRequests, including their PKCS #10 content.

use super::Describer;
use super::common::{date, label_text};
use super::prefix_writer::{PrefixWriter, put};
use crate::errors::KubectlError;
use apimachinery::codec::base64_decode;
use apimachinery::duration::human;
use kube_client::keyutil::{elements, inner};

/// Subject attributes in display order, with the last arc of their OID (2.5.4.n).
const NAMES: [(&str, u8); 9] = [
    ("Common Name", 3),
    ("Serial Number", 5),
    ("Organization", 10),
    ("Organizational Unit", 11),
    ("Country", 6),
    ("Locality", 7),
    ("Province", 8),
    ("StreetAddress", 9),
    ("PostalCode", 17),
];

/// Subject alternative name types and their DER tags.
const OTHERS: [(&str, u8); 4] =
    [("DNS Names", 0x82), ("Email Addresses", 0x81), ("URIs", 0x86), ("IP Addresses", 0x87)];

fn shown(tag: u8, value: &[u8]) -> String {
    match (tag, <[u8; 4]>::try_from(value), <[u8; 16]>::try_from(value)) {
        (0x87, Ok(v4), _) => core::net::Ipv4Addr::from(v4).to_string(),
        (0x87, _, Ok(v6)) => core::net::Ipv6Addr::from(v6).to_string(),
        _ => String::from_utf8_lossy(value).into_owned(),
    }
}

fn names(w: &mut PrefixWriter, title: &str, values: &[String]) {
    if !values.is_empty() {
        put!(w, 0, "\t{title}:\t{}\n", values.join("\n\t\t"));
    }
}

/// Describes a DER certificate request. Returns `false` if it is malformed.
fn content(w: &mut PrefixWriter, der: &[u8]) -> bool {
    let info = elements(inner(inner(der)));
    let [(2, _), (0x30, subject), (0x30, _), attributes @ ..] = info.as_slice() else { return false };
    let parts: Vec<(&[u8], &[u8])> = elements(subject)
        .into_iter()
        .flat_map(|set| elements(set.1))
        .filter_map(|pair| match elements(pair.1).as_slice() {
            [(6, id), (_, value)] => Some((*id, *value)),
            _ => None,
        })
        .collect();
    w.write(0, "Subject:\n");
    for (title, id) in NAMES {
        let of = parts.iter().filter(|p| p.0 == [0x55, 4, id]).map(|p| shown(0, p.1));
        let values: Vec<String> = of.collect();
        match title {
            "Common Name" | "Serial Number" => {
                put!(w, 0, "\t{title}:\t{}\n", values.last().map_or("", String::as_str));
            }
            _ => names(w, title, &values),
        }
    }
    // 1.2.840.113549.1.9.14 is extensionRequest; 2.5.29.17 is subjectAltName.
    let requested =
        attributes.iter().flat_map(|a| elements(a.1)).filter_map(|a| match elements(a.1).as_slice() {
            [(6, [0x2a, 0x86, 0x48, 0x86, 0xf7, 0x0d, 1, 9, 14]), (0x31, set)] => Some(inner(set)),
            _ => None,
        });
    let mut others: Vec<(u8, String)> = Vec::new();
    for extension in requested.flat_map(elements) {
        if let [(6, [0x55, 0x1d, 0x11]), .., (4, value)] = elements(extension.1).as_slice() {
            others.extend(elements(inner(value)).into_iter().map(|(tag, v)| (tag, shown(tag, v))));
        }
    }
    if !others.is_empty() {
        w.write(0, "Subject Alternative Names:\n");
    }
    for (title, tag) in OTHERS {
        let values: Vec<String> = others.iter().filter(|o| o.0 == tag).map(|o| o.1.clone()).collect();
        names(w, title, &values);
    }
    true
}

pub(crate) async fn certificate_signing_request(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.object().await?;
    let events = a.events(&o).await;
    let has = |ty: &str| o.items_at("status.conditions").iter().any(|c| c.str_at("type") == ty);
    let mut status = match (has("Denied"), has("Approved")) {
        (true, _) => "Denied",
        (_, true) => "Approved",
        _ => "Pending",
    }
    .to_owned();
    for (on, word) in [(has("Failed"), ",Failed"), (!o.str_at("status.certificate").is_empty(), ",Issued")] {
        status += if on { word } else { "" };
    }
    let mut w = PrefixWriter::default();
    w.row(0, "Name", o.str_at("metadata.name"));
    w.row(0, "Labels", label_text(o.at("metadata.labels")));
    w.row(0, "Annotations", label_text(o.at("metadata.annotations")));
    w.row(0, "CreationTimestamp", date(&o, "metadata.creationTimestamp"));
    w.row(0, "Requesting User", o.str_at("spec.username"));
    w.some(0, "Signer", Some(o.str_at("spec.signerName")).filter(|s| !s.is_empty()));
    w.some(0, "Requested Duration", o.int_at("spec.expirationSeconds").map(human));
    w.row(0, "Status", status);
    let pem = base64_decode(o.str_at("spec.request").as_bytes()).unwrap_or_default();
    let pem = String::from_utf8_lossy(&pem);
    let body = pem.split_once("-----BEGIN CERTIFICATE REQUEST-----").map_or("", |p| p.1);
    let body: String = body.split("-----END").next().unwrap_or("").split_whitespace().collect();
    if body.is_empty() {
        return Err(KubectlError::text("Error parsing CSR: PEM block type must be CERTIFICATE REQUEST"));
    }
    if !content(&mut w, &base64_decode(body.as_bytes()).unwrap_or_default()) {
        return Err(KubectlError::text("Error parsing CSR: asn1: structure error"));
    }
    a.put_events(&mut w, events);
    Ok(w.finish())
}
