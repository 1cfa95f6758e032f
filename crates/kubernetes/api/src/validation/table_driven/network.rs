//! Ingresses, network policies and endpoints.

use super::super::Errors;
use super::super::util::{all, all_int, cidr, ip, parse_cidr_sloppy, parse_ip_sloppy};
use super::{is_stored, part, shown};
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{
    is_dns1123_subdomain, is_valid_port_name, is_valid_port_num, is_wildcard_dns1123_subdomain,
    name_is_dns_label,
};
use apimachinery::object::{Struct, Value};

const CLASS: &str = "kubernetes.io/ingress.class";

pub(super) fn ingress(out: &mut Errors, s: &Struct, path: &Path) {
    if s.list_at("rules").is_empty() && !s.has("defaultBackend") {
        let m = "either `defaultBackend` or `rules` must be specified";
        out.push(FieldError::invalid(path, shown(s, "rules"), m));
    }
}

pub(super) fn class_annotation(out: &mut Errors, s: &Struct, _: &Path) {
    let (annotations, class) = (s.annotations(), s.str_at("spec.ingressClassName"));
    if let Some(v) = annotations.get(CLASS).filter(|v| s.has("spec.ingressClassName") && *v != class) {
        let m = "must match `ingressClassName` when both are specified";
        out.push(FieldError::invalid(&Path::new("annotations").child(CLASS), v, m));
    }
}

fn host_name(out: &mut Errors, name: &str, path: &Path) {
    let check = if name.contains('*') { is_wildcard_dns1123_subdomain } else { is_dns1123_subdomain };
    all(out, path, name, check(name));
}

pub(super) fn host(out: &mut Errors, s: &Struct, path: &Path) {
    let (name, path) = (s.str_at("host"), path.child("host"));
    if name.is_empty() {
        return;
    }
    if parse_ip_sloppy(name).is_some() {
        out.push(FieldError::invalid(&path, name, "must be a DNS name, not an IP address"));
    }
    host_name(out, name, &path);
}

pub(super) fn tls_hosts(out: &mut Errors, s: &Struct, path: &Path) {
    for (i, h) in s.strs_at("hosts").enumerate() {
        host_name(out, h, &path.child("hosts").index(i));
    }
}

pub(super) fn http_path(out: &mut Errors, s: &Struct, path: &Path) {
    let (text, p) = (s.str_at("path"), path.child("path"));
    let kind = s.str_at("pathType");
    if !s.has("pathType") {
        out.push(FieldError::required(&path.child("pathType"), "pathType must be specified"));
        return;
    }
    let exact = matches!(kind, "Exact" | "Prefix");
    if !exact && kind != "ImplementationSpecific" {
        let valid = ["Exact", "ImplementationSpecific", "Prefix"];
        out.push(FieldError::not_supported(&path.child("pathType"), super::super::util::named(kind), &valid));
    } else if !text.starts_with('/') && (exact || !text.is_empty()) {
        out.push(FieldError::invalid(&p, text, "must be an absolute path"));
    }
    if exact {
        for part in ["//", "/./", "/../", "%2f", "%2F"].iter().filter(|x| text.contains(**x)) {
            out.push(FieldError::invalid(&p, text, format!("must not contain '{part}'")));
        }
        for end in ["/..", "/."].iter().filter(|x| text.ends_with(**x)) {
            out.push(FieldError::invalid(&p, text, format!("cannot end with '{end}'")));
        }
    }
    let none = Struct::named("networking/v1.IngressBackend");
    if let Some(b) = s.struct_at("backend").or(none.as_ref()) {
        backend(out, b, &path.child("backend"));
    }
}

pub(super) fn backend(out: &mut Errors, s: &Struct, path: &Path) {
    match (s.struct_at("resource"), s.struct_at("service")) {
        (Some(_), Some(_)) => {
            out.push(FieldError::invalid(path, "", "cannot set both resource and service backends"));
        }
        (Some(r), None) => part(out, r, &path.child("resource")),
        (None, Some(svc)) => service_backend(out, svc, path),
        (None, None) => out.push(FieldError::invalid(path, "", "resource or service backend is required")),
    }
}

fn service_backend(out: &mut Errors, s: &Struct, path: &Path) {
    let p = path.child("service");
    match s.str_at("name") {
        "" => out.push(FieldError::required(&p.child("name"), "")),
        name => all(out, &p.child("name"), name, name_is_dns_label(name, false)),
    }
    let (name, number) = (s.str_at("port.name"), s.int_at("port.number").unwrap_or(0));
    let port = p.child("port");
    match (name.is_empty(), number) {
        (true, 0) => out.push(FieldError::required(path, "port name or number is required")),
        (true, n) => all_int(out, &port.child("number"), n, is_valid_port_num(n)),
        (false, 0) => all(out, &port.child("name"), name, is_valid_port_name(name)),
        _ => out.push(FieldError::invalid(path, "", "cannot set both port name & port number")),
    }
}

pub(super) fn peer(out: &mut Errors, s: &Struct, path: &Path) {
    let n = ["podSelector", "namespaceSelector", "ipBlock"].iter().filter(|f| s.has(f)).count();
    if n == 0 {
        out.push(FieldError::required(path, "must specify a peer"));
    } else if n > 1 && s.has("ipBlock") {
        out.push(FieldError::forbidden(path, "may not specify both ipBlock and another peer"));
    }
}

pub(super) fn policy_port(out: &mut Errors, s: &Struct, path: &Path) {
    let (end, p, e) = (s.int_at("endPort"), path.child("port"), path.child("endPort"));
    match s.at("port") {
        Some(Value::Int(n)) => {
            all_int(out, &p, *n, is_valid_port_num(*n));
            if let Some(end) = end {
                if end < *n {
                    out.push(FieldError::invalid(&e, end, "must be greater than or equal to `port`"));
                }
                all_int(out, &e, end, is_valid_port_num(end));
            }
        }
        Some(v) => {
            if let Some(end) = end {
                out.push(FieldError::invalid(&e, end, "may not be specified when `port` is non-numeric"));
            }
            let name = v.as_str().unwrap_or("");
            all(out, &p, name, is_valid_port_name(name));
        }
        None => {
            if let Some(end) = end {
                out.push(FieldError::invalid(&e, end, "may not be specified when `port` is not specified"));
            }
        }
    }
}

pub(super) fn ip_block(out: &mut Errors, s: &Struct, path: &Path) {
    let whole = s.str_at("cidr");
    if whole.is_empty() {
        return;
    }
    cidr(out, whole, &[], &path.child("cidr"));
    let Some(outer) = parse_cidr_sloppy(whole) else { return };
    for (i, text) in s.strs_at("except").enumerate() {
        let p = path.child("except").index(i);
        cidr(out, text, &[], &p);
        if let Some(inner) = parse_cidr_sloppy(text)
            && !(inner.1 > outer.1 && same_network(inner.0, outer))
        {
            out.push(FieldError::invalid(&p, text, "must be a strict subset of `cidr`"));
        }
    }
}

fn same_network(a: std::net::IpAddr, (b, len): (std::net::IpAddr, u32)) -> bool {
    use std::net::IpAddr::{V4, V6};
    match (a, b) {
        (V4(a), V4(b)) => (u32::from(a) ^ u32::from(b)).checked_shr(32 - len).unwrap_or(0) == 0,
        (V6(a), V6(b)) => (u128::from(a) ^ u128::from(b)).checked_shr(128 - len).unwrap_or(0) == 0,
        _ => false,
    }
}

pub(super) fn subset(out: &mut Errors, s: &Struct, path: &Path) {
    if s.list_at("addresses").is_empty() && s.list_at("notReadyAddresses").is_empty() {
        out.push(FieldError::required(path, "must specify `addresses` or `notReadyAddresses`"));
    }
    if s.list_at("ports").len() > 1 {
        for (i, _) in s.structs_at("ports").enumerate().filter(|(_, p)| p.str_at("name").is_empty()) {
            out.push(FieldError::required(&path.child("ports").index(i).child("name"), ""));
        }
    }
}

/// `ValidateEndpointIP`
pub(super) fn endpoint_ip(out: &mut Errors, text: &str, path: &Path) {
    let Some(a) = parse_ip_sloppy(text) else {
        out.push(FieldError::invalid(path, text, "must be a valid IP address"));
        return;
    };
    let (link, multicast) = match a {
        std::net::IpAddr::V4(a) => (a.is_link_local(), a.octets()[..3] == [224, 0, 0]),
        std::net::IpAddr::V6(a) => (a.segments()[0] & 0xffc0 == 0xfe80, a.segments()[0] & 0xff0f == 0xff02),
    };
    if a.is_unspecified() {
        out.push(FieldError::invalid(path, text, format!("may not be unspecified ({text})")));
    }
    for (wrong, m) in [
        (a.is_loopback(), "may not be in the loopback range (127.0.0.0/8, ::1/128)"),
        (link, "may not be in the link-local range (169.254.0.0/16, fe80::/10)"),
        (multicast, "may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)"),
    ] {
        if wrong {
            out.push(FieldError::invalid(path, text, m));
        }
    }
}

pub(super) fn slice_ports(out: &mut Errors, s: &Struct, _: &Path) {
    let mut names = Vec::new();
    for (i, p) in s.structs_at("ports").enumerate() {
        let name = p.str_at("name");
        if names.contains(&name) {
            out.push(FieldError::duplicate(&Path::new("ports").index(i).child("name"), name));
        }
        names.push(name);
    }
}

pub(super) fn slice_addresses(out: &mut Errors, s: &Struct, _: &Path) {
    let family = s.str_at("addressType");
    if !matches!(family, "IPv4" | "IPv6") {
        return;
    }
    for (i, e) in s.structs_at("endpoints").enumerate() {
        let all = Path::new("endpoints").index(i).child("addresses");
        for (j, a) in e.strs_at("addresses").enumerate() {
            let (p, before) = (all.index(j), out.len());
            ip(out, a, &[], &p);
            if out.len() > before {
                continue;
            }
            if a.contains(':') != (family == "IPv6") {
                out.push(FieldError::invalid(&all, a, format!("must be an {family} address")));
            }
            endpoint_ip(out, a, &p);
        }
    }
}

/// The ranges of a new ServiceCIDR.
pub(super) fn service_ranges(out: &mut Errors, s: &Struct, _: &Path) {
    if !is_stored(s) {
        ranges(out, s);
    }
}

fn ranges(out: &mut Errors, s: &Struct) {
    let (list, p) = (s.strs_at("spec.cidrs").collect::<Vec<_>>(), Path::new("spec").child("cidrs"));
    if list.is_empty() {
        out.push(FieldError::required(&p, "at least one CIDR required"));
        return;
    }
    if list.len() > 2 {
        out.push(FieldError::invalid(&p, shown(s, "spec"), "may only hold up to 2 values"));
        return;
    }
    for (i, text) in list.iter().enumerate() {
        cidr(out, text, &[], &p.index(i));
    }
    let families: Vec<bool> =
        list.iter().filter_map(|t| parse_cidr_sloppy(t)).map(|(address, _)| address.is_ipv6()).collect();
    if matches!(families[..], [a, b] if a == b) {
        let m = "may specify no more than one IP for each IP family, i.e 192.168.0.0/24 and 2001:db8::/64";
        out.push(FieldError::invalid(&p, shown(s, "spec.cidrs"), m));
    }
}

/// CIDRs are immutable, but a single-stack range may gain one of the other family.
pub(super) fn service_ranges_update(out: &mut Errors, new: &Struct, old: &Struct) {
    let list = |s: &Struct| s.strs_at("spec.cidrs").map(str::to_owned).collect::<Vec<_>>();
    let (is, was, p) = (list(new), list(old), Path::new("spec").child("cidrs"));
    let m = "field is immutable";
    let joins = was.len() == 1 && is.len() == 2;
    if is.len() != was.len() && !joins {
        out.push(FieldError::invalid(&p, shown(new, "spec.cidrs"), m));
        return;
    }
    for (i, (is, _)) in is.iter().zip(&was).enumerate().filter(|(_, (is, was))| is != was) {
        out.push(FieldError::invalid(&p.index(i), is.as_str(), m));
    }
    if joins {
        ranges(out, new);
    }
}
