//! Checks shared by many kinds. Each appends to an error list.

use super::Errors;
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::json::Json;
use apimachinery::meta;
use apimachinery::object::{Struct, Value};
use apimachinery::quantity::Quantity;

/// `must be greater than or equal to 0`
pub(super) const IS_NEGATIVE: &str = "must be greater than or equal to 0";

/// Formats a value of a named Go string type, which upstream prints as JSON.
pub(super) fn named(s: &str) -> BadValue {
    BadValue::Raw(Json::Str(s.to_owned()).to_text())
}

/// One `Invalid` for each message.
pub(super) fn all(out: &mut Errors, path: &Path, value: &str, messages: Vec<String>) {
    out.extend(messages.into_iter().map(|m| FieldError::invalid(path, value, m)));
}

/// As [`all`], for a number.
pub(super) fn all_int(out: &mut Errors, path: &Path, value: i64, messages: Vec<String>) {
    out.extend(messages.into_iter().map(|m| FieldError::invalid(path, value, m)));
}

/// `ValidateDNS1123Label`
pub(super) fn dns_label(out: &mut Errors, value: &str, path: &Path) {
    all(out, path, value, meta::is_dns1123_label(value));
}
/// `ValidateDNS1123Subdomain`
pub(super) fn dns_subdomain(out: &mut Errors, value: &str, path: &Path) {
    all(out, path, value, meta::is_dns1123_subdomain(value));
}
/// `ValidateQualifiedName`, `ValidateLabelName`
pub(super) fn qualified_name(out: &mut Errors, value: &str, path: &Path) {
    all(out, path, value, meta::is_qualified_name(value));
}
/// `ValidateNonnegativeField`
pub(super) fn non_negative(out: &mut Errors, value: i64, path: &Path) {
    if value < 0 {
        out.push(FieldError::invalid(path, value, IS_NEGATIVE));
    }
}
/// `ValidatePositiveField`
pub(super) fn positive(out: &mut Errors, value: i64, path: &Path) {
    if value <= 0 {
        out.push(FieldError::invalid(path, value, "must be greater than zero"));
    }
}
/// `ValidateNonnegativeQuantity`
pub(super) fn non_negative_quantity(out: &mut Errors, q: &Quantity, path: &Path) {
    if q.sign() < 0 {
        out.push(FieldError::invalid(path, q.as_str(), IS_NEGATIVE));
    }
}
/// Reports an empty string as `Required`, and returns whether it is set.
pub(super) fn required(out: &mut Errors, s: &Struct, name: &str, path: &Path) -> bool {
    let empty = s.str_at(name).is_empty();
    if empty {
        out.push(FieldError::required(&path.child(name), ""));
    }
    !empty
}
/// Checks that a string is in an enumeration.
pub(super) fn one_of(out: &mut Errors, value: &str, valid: &[&str], path: &Path) {
    if !valid.contains(&value) {
        out.push(FieldError::not_supported(path, named(value), valid));
    }
}
/// As [`one_of`], but empty is `Required`.
pub(super) fn required_one_of(out: &mut Errors, value: &str, valid: &[&str], path: &Path) {
    if value.is_empty() {
        out.push(FieldError::required(path, ""));
    } else {
        one_of(out, value, valid, path);
    }
}
/// Appends two child segments to a path.
pub(super) fn child2(path: &Path, a: &str, b: &str) -> Path {
    path.child(a).child(b)
}

/// A list of texts as JSON; nil is `null`.
pub(super) fn list_value(s: &Struct, path: &str) -> BadValue {
    BadValue::from(s.at(path))
}

/// `ValidateImmutableField` of the values at a path.
pub(super) fn immutable(out: &mut Errors, new: &Struct, old: &Struct, at: &str, path: &Path) {
    let struct_value = |s: &Struct| s.struct_at(at).cloned().map(Value::from);
    let (n, o) = match (struct_value(new), struct_value(old)) {
        (None, None) => (new.at(at).cloned(), old.at(at).cloned()),
        pair => pair,
    };
    out.extend(meta::validate_immutable(n.as_ref(), o.as_ref(), path));
}

/// As [`immutable`], but shows structs as their internal types.
pub(super) fn immutable_internal(out: &mut Errors, new: &Struct, old: &Struct, at: &str, path: &Path) {
    let before = out.len();
    immutable(out, new, old, at, path);
    let Some(error) = out.get_mut(before) else { return };
    if let Some(value) = new.struct_at(at) {
        error.bad_value = BadValue::Raw(internal::json(value));
    } else if new.structs_at(at).next().is_some() {
        error.bad_value = BadValue::Raw(internal::json_list(Some(new.list_at(at))));
    }
}

/// Checks that unqualified finalizers are standard ones, as core kinds require.
fn kube_finalizers(out: &mut Errors, obj: &Struct, path: &Path) {
    // CRDs are exempt: their own finalizer is unqualified.
    if obj.ty().name.starts_with("apiextensions/") {
        return;
    }
    for (i, f) in obj.strs_at("metadata.finalizers").enumerate() {
        kube_finalizer(out, f, &path.child("finalizers").index(i));
    }
}

/// `validateKubeFinalizerName`
pub(super) fn kube_finalizer(out: &mut Errors, name: &str, path: &Path) {
    if !name.contains('/') && !matches!(name, "kubernetes" | "orphan" | "foregroundDeletion") {
        out.push(FieldError::invalid(
            path,
            name,
            "name is neither a standard finalizer name nor is it fully qualified",
        ));
    }
}

/// Core's `ValidateObjectMeta` at `metadata`.
pub(super) fn object_meta(out: &mut Errors, obj: &Struct, namespaced: bool, name: meta::NameFn) {
    let path = Path::new("metadata");
    out.extend(meta::validate_object_meta(obj, namespaced, name, &path));
    kube_finalizers(out, obj, &path);
}

/// Core's `ValidateObjectMetaUpdate` at `metadata`.
pub(super) fn object_meta_update(out: &mut Errors, new: &Struct, old: &Struct) {
    let path = Path::new("metadata");
    out.extend(meta::validate_object_meta_update(new, old, &path));
    kube_finalizers(out, new, &path);
}

/// `IsValidIPForLegacyField` with strict validation; a value that the old object has already is allowed.
pub(super) fn ip(out: &mut Errors, value: &str, old: &[&str], path: &Path) {
    if old.contains(&value) {
        return;
    }
    let Some(_) = parse_ip_sloppy(value) else {
        let m = "must be a valid IP address, (e.g. 10.9.8.7 or 2001:db8::ffff)";
        out.push(FieldError::invalid(path, value, m));
        return;
    };
    match value.parse::<std::net::IpAddr>() {
        Err(_) => out.push(FieldError::invalid(path, value, "must not have leading 0s")),
        Ok(std::net::IpAddr::V6(a)) if a.to_ipv4_mapped().is_some() => {
            out.push(FieldError::invalid(path, value, "must not be an IPv4-mapped IPv6 address"));
        }
        Ok(_) => {}
    }
}

/// `ParseIPSloppy`: leading zeros do not matter. IPv4-mapped addresses count as IPv4.
pub(super) fn parse_ip_sloppy(s: &str) -> Option<std::net::IpAddr> {
    let strip = |part: &str| -> String {
        let t = part.trim_start_matches('0');
        if t.is_empty() && !part.is_empty() { "0".into() } else { t.into() }
    };
    if !s.contains(':') {
        let text = s.split('.').map(strip).collect::<Vec<_>>().join(".");
        return text.parse::<std::net::Ipv4Addr>().ok().map(Into::into);
    }
    let text =
        s.split(':')
            .map(|g| {
                if g.contains('.') { g.split('.').map(strip).collect::<Vec<_>>().join(".") } else { strip(g) }
            })
            .collect::<Vec<_>>()
            .join(":");
    let a: std::net::Ipv6Addr = text.parse().ok()?;
    Some(a.to_ipv4_mapped().map_or(std::net::IpAddr::V6(a), std::net::IpAddr::V4))
}

/// `ValidateLabelSelector`; `allow_values` leaves invalid label values alone.
pub(super) fn label_selector(out: &mut Errors, s: Option<&Struct>, allow_values: bool, path: &Path) {
    let Some(s) = s else { return };
    let found = meta::validate_label_selector(s, path);
    if !allow_values {
        out.extend(found);
        return;
    }
    let values = |f: &str| f.contains(".matchExpressions[") && f.contains(".values[");
    out.extend(found.into_iter().filter(|e| !values(&e.field)));
}

/// `ParseCIDRSloppy`: address and prefix length; leading zeros do not matter.
pub(super) fn parse_cidr_sloppy(s: &str) -> Option<(std::net::IpAddr, u32)> {
    let (addr, len) = s.split_once('/')?;
    // An IPv4-mapped address has the prefix length of an IPv6 one.
    let bits = if addr.contains(':') { 128 } else { 32 };
    let addr = parse_ip_sloppy(addr)?;
    let ok = !len.is_empty() && len.len() <= 8 && len.bytes().all(|c| c.is_ascii_digit());
    let len: u32 = len.parse().ok().filter(|n| ok && *n <= bits)?;
    Some((addr, len))
}

/// `IsValidCIDRForLegacyField` with strict validation; a value that the old object has already is allowed.
pub(super) fn cidr(out: &mut Errors, value: &str, old: &[&str], path: &Path) {
    if old.contains(&value) {
        return;
    }
    let mut wrong = |m: &str| out.push(FieldError::invalid(path, value, m));
    if parse_cidr_sloppy(value).is_none() {
        wrong("must be a valid CIDR value, (e.g. 10.9.8.0/24 or 2001:db8::/64)");
        return;
    }
    let (addr, len) = value.split_once('/').unwrap_or((value, ""));
    let Some(addr) = addr.parse::<std::net::IpAddr>().ok().filter(|_| len == "0" || !len.starts_with('0'))
    else {
        wrong("must not have leading 0s in IP or prefix length");
        return;
    };
    let len: u32 = len.parse().unwrap_or(0);
    let beyond = match addr {
        std::net::IpAddr::V4(a) => u32::from(a).checked_shl(len).unwrap_or(0) != 0,
        std::net::IpAddr::V6(a) => {
            if a.to_ipv4_mapped().is_some() {
                wrong("must not have an IPv4-mapped IPv6 address");
                return;
            }
            u128::from(a).checked_shl(len).unwrap_or(0) != 0
        }
    };
    if beyond {
        wrong("must not have bits set beyond the prefix length");
    }
}
