//! Validates deprecated and vendor-specific volume sources.

use super::Errors;
use super::util::{child2, dns_label, list_value, named, required};
use super::volumes::{byte, local_descending_path};
use apimachinery::field::{FieldError, Path};
use apimachinery::object::Struct;

pub(super) fn git_repo(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "repository", path);
    local_descending_path(out, s.str_at("directory"), &path.child("directory"));
}

pub(super) fn gce_persistent_disk(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "pdName", path);
    byte(out, s.int_at("partition").unwrap_or(0), 1, &path.child("partition"));
}

pub(super) fn aws_elastic_block_store(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "volumeID", path);
    byte(out, s.int_at("partition").unwrap_or(0), 1, &path.child("partition"));
}

/// `iqn.2026-01.org.example:disk`, `eui.` with 16 characters, `naa.` with 32.
fn initiator(name: &str) -> Option<bool> {
    let alnum = |s: &str, n: usize| s.len() == n && s.bytes().all(|c| c.is_ascii_alphanumeric());
    if name.starts_with("iqn") {
        return Some(name.match_indices("iqn.").any(|(i, _)| iqn(&name[i + 4..])));
    }
    // The dot of these two is any character.
    let rest = |s: &str| s.chars().next().map(|c| s[c.len_utf8()..].to_owned()).unwrap_or_default();
    if let Some(r) = name.strip_prefix("eui") {
        return Some(alnum(&rest(r), 16));
    }
    name.strip_prefix("naa").map(|r| alnum(&rest(r), 32))
}

fn iqn(rest: &str) -> bool {
    let b = rest.as_bytes();
    let digits = |r: std::ops::Range<usize>| b.get(r).is_some_and(|d| d.iter().all(u8::is_ascii_digit));
    if !(digits(0..4) && b.get(4) == Some(&b'-') && digits(5..7) && b.get(7) == Some(&b'.')) {
        return false;
    }
    let Some((domain, target)) = rest[8..].split_once(':') else { return false };
    !domain.is_empty()
        && domain.bytes().all(|c| c.is_ascii_alphanumeric() || matches!(c, b'-' | b'.'))
        && !target.is_empty()
        && !target.contains([',', ';', '*', '&', '$', '|', ' ', '\t', '\n', '\x0c', '\r'])
}

pub(super) fn iscsi(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "targetPortal", path);
    if required(out, s, "iqn", path) {
        initiator_name(out, s.str_at("iqn"), &path.child("iqn"));
    }
    byte(out, s.int_at("lun").unwrap_or(0), 0, &path.child("lun"));
    let chap = ["chapAuthDiscovery", "chapAuthSession"].iter().any(|n| s.bool_at(n) == Some(true));
    if chap && !s.has("secretRef") {
        out.push(FieldError::required(&path.child("secretRef"), ""));
    }
    if s.has("initiatorName") {
        initiator_name(out, s.str_at("initiatorName"), &path.child("initiatorname"));
    }
}

fn initiator_name(out: &mut Errors, name: &str, path: &Path) {
    let m = match initiator(name) {
        None => "must be valid format starting with iqn, eui, or naa",
        Some(false) => "must be valid format",
        Some(true) => return,
    };
    out.push(FieldError::invalid(path, name, m));
}

pub(super) fn glusterfs(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "endpoints", path);
    required(out, s, "path", path);
}

pub(super) fn flocker(out: &mut Errors, s: &Struct, path: &Path) {
    let (name, uuid) = (s.str_at("datasetName"), s.str_at("datasetUUID"));
    if name.is_empty() && uuid.is_empty() {
        out.push(FieldError::required(path, "one of datasetName and datasetUUID is required"));
    }
    if !name.is_empty() && !uuid.is_empty() {
        let m = "datasetName and datasetUUID can not be specified simultaneously";
        out.push(FieldError::invalid(path, "resource", m));
    }
    if name.contains('/') {
        out.push(FieldError::invalid(&path.child("datasetName"), name, "must not contain '/'"));
    }
}

pub(super) fn rbd(out: &mut Errors, s: &Struct, path: &Path) {
    if s.list_at("monitors").is_empty() {
        out.push(FieldError::required(&path.child("monitors"), ""));
    }
    required(out, s, "image", path);
}

fn secret_name(out: &mut Errors, s: &Struct, path: &Path) {
    if let Some(r) = s.struct_at("secretRef")
        && r.str_at("name").is_empty()
    {
        out.push(FieldError::required(&child2(path, "secretRef", "name"), ""));
    }
}

pub(super) fn cinder(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "volumeID", path);
    secret_name(out, s, path);
}

pub(super) fn cephfs(out: &mut Errors, s: &Struct, path: &Path) {
    if s.list_at("monitors").is_empty() {
        out.push(FieldError::required(&path.child("monitors"), ""));
    }
}

/// `net.SplitHostPort` succeeds.
fn host_port(s: &str) -> bool {
    let Some(i) = s.rfind(':') else { return false };
    let (host, port) = (&s[..i], &s[i + 1..]);
    let host = match host.strip_prefix('[') {
        Some(h) => match h.strip_suffix(']') {
            Some(h) => h,
            None => return false,
        },
        None if host.contains(':') => return false,
        None => host,
    };
    !host.contains(['[', ']']) && !port.contains(['[', ']'])
}

pub(super) fn quobyte(out: &mut Errors, s: &Struct, path: &Path) {
    const PAIRS: &str = "must be a host:port pair or multiple pairs separated by commas";
    let registry = s.str_at("registry");
    if registry.is_empty() {
        out.push(FieldError::required(&path.child("registry"), PAIRS));
    } else if s.str_at("tenant").len() >= 65 {
        let m = "must be a UUID and may not exceed a length of 64 characters";
        out.push(FieldError::required(&path.child("tenant"), m));
    } else {
        for _ in registry.split(',').filter(|p| !host_port(p)) {
            out.push(FieldError::invalid(&path.child("registry"), registry, PAIRS));
        }
    }
    required(out, s, "volume", path);
}

pub(super) fn fc(out: &mut Errors, s: &Struct, path: &Path) {
    let p = path.child("targetWWNs");
    let (names, ids) = (!s.list_at("targetWWNs").is_empty(), !s.list_at("wwids").is_empty());
    match (names, ids) {
        (false, false) => {
            out.push(FieldError::required(&p, "must specify either targetWWNs or wwids, but not both"));
        }
        (true, true) => {
            let m = "targetWWNs and wwids can not be specified simultaneously";
            out.push(FieldError::invalid(&p, list_value(s, "targetWWNs"), m));
        }
        _ => {}
    }
    if names {
        match s.int_at("lun") {
            None => {
                let m = "lun is required if targetWWNs is specified";
                out.push(FieldError::required(&path.child("lun"), m));
            }
            Some(n) => byte(out, n, 0, &path.child("lun")),
        }
    }
}

pub(super) fn flex_volume(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "driver", path);
    for k in s.str_map_at("options").keys() {
        let namespace = k.split_once('/').map_or(k.as_str(), |(n, _)| n);
        let normalized = format!(".{}", namespace.to_lowercase());
        if normalized.ends_with(".kubernetes.io") || normalized.ends_with(".k8s.io") {
            out.push(FieldError::invalid(
                &path.child("options").key(k),
                k,
                "kubernetes.io and k8s.io namespaces are reserved",
            ));
        }
    }
}

pub(super) fn azure_file(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "secretName", path);
    required(out, s, "shareName", path);
}

pub(super) fn azure_disk(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "diskName", path);
    required(out, s, "diskURI", path);
    let mut among = |name: &str, valid: &[&str]| {
        if s.has(name) && !valid.contains(&s.str_at(name)) {
            out.push(FieldError::not_supported(&path.child(name), named(s.str_at(name)), valid));
        }
    };
    among("cachingMode", &["None", "ReadOnly", "ReadWrite"]);
    among("kind", &["Dedicated", "Managed", "Shared"]);
    let uri = s.str_at("diskURI");
    if s.has("kind") {
        let (start, form) = if s.str_at("kind") == "Managed" {
            (
                "/subscriptions/",
                "/subscriptions/{sub-id}/resourcegroups/{group-name}/providers/microsoft.compute/disks/{disk-id}",
            )
        } else {
            ("https://", "https://{account-name}.blob.core.windows.net/{container-name}/{disk-name}.vhd")
        };
        if !uri.starts_with(start) {
            out.push(FieldError::not_supported(&path.child("diskURI"), uri, &[form]));
        }
    }
}

pub(super) fn vsphere(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "volumePath", path);
}

pub(super) fn photon(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "pdID", path);
}

pub(super) fn portworx(out: &mut Errors, s: &Struct, path: &Path) {
    required(out, s, "volumeID", path);
}

pub(super) fn scale_io(out: &mut Errors, s: &Struct, path: &Path) {
    for n in ["gateway", "system", "volumeName"] {
        required(out, s, n, path);
    }
}

pub(super) fn storage_os(out: &mut Errors, s: &Struct, path: &Path) {
    if required(out, s, "volumeName", path) {
        dns_label(out, s.str_at("volumeName"), &path.child("volumeName"));
    }
    if !s.str_at("volumeNamespace").is_empty() {
        dns_label(out, s.str_at("volumeNamespace"), &path.child("volumeNamespace"));
    }
    secret_name(out, s, path);
}
