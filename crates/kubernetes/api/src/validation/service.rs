//! Services.

use super::Errors;
use super::util::{
    all_int, cidr, dns_label, dns_subdomain, ip, list_value, named, object_meta, object_meta_update, one_of,
    parse_ip_sloppy, qualified_name, required_one_of,
};
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::meta::{is_valid_port_name, is_valid_port_num, name_is_dns_label, validate_labels};
use apimachinery::object::{Struct, Value};
use std::net::IpAddr;

const SOURCE_RANGES: &str = "service.beta.kubernetes.io/load-balancer-source-ranges";
const TOPOLOGY_HINTS: &str = "service.kubernetes.io/topology-aware-hints";
const TOPOLOGY_MODE: &str = "service.kubernetes.io/topology-mode";
const ONLY_LOAD_BALANCER: &str = "may only be used when `type` is 'LoadBalancer'";
const NO_CHANGE: &str = "may not change once set";

fn kind(s: &Struct) -> &str {
    s.str_at("spec.type")
}

fn spec() -> Path {
    Path::new("spec")
}

fn ips(s: &Struct) -> Vec<&str> {
    s.strs_at("spec.clusterIPs").collect()
}

fn families(s: &Struct) -> Vec<&str> {
    s.strs_at("spec.ipFamilies").collect()
}

fn is_headless(s: &Struct) -> bool {
    ips(s) == ["None"]
}

fn externally_accessible(s: &Struct) -> bool {
    match kind(s) {
        "LoadBalancer" | "NodePort" => true,
        "ClusterIP" => !s.list_at("spec.externalIPs").is_empty(),
        _ => false,
    }
}

fn needs_health_check(s: &Struct) -> bool {
    kind(s) == "LoadBalancer" && s.str_at("spec.externalTrafficPolicy") == "Local"
}

/// Formats a `*string`; nil prints as `null`.
fn pointer(s: &Struct, at: &str) -> BadValue {
    BadValue::Str(if s.has(at) { s.str_at(at).to_owned() } else { "null".into() })
}

/// `ValidateServiceCreate`
pub(super) fn create(s: &Struct) -> Errors {
    let mut out = Errors::new();
    object_meta(&mut out, s, true, name_is_dns_label);
    service(&mut out, s, None);
    out
}

/// `ValidateServiceUpdate`, `ValidateServiceStatusUpdate`
pub(super) fn update(new: &Struct, old: &Struct, subresource: &str) -> Errors {
    let mut out = Errors::new();
    object_meta_update(&mut out, new, old);
    if subresource == "status" {
        load_balancer_status(&mut out, new, old);
        return out;
    }
    if kind(new) != "ExternalName" && kind(old) != "ExternalName" {
        changed_ips(&mut out, new, old);
        changed_families(&mut out, new, old);
    }
    load_balancer_class(&mut out, new, Some(old));
    if needs_health_check(old)
        && needs_health_check(new)
        && new.int_at("spec.healthCheckNodePort") != old.int_at("spec.healthCheckNodePort")
    {
        out.push(FieldError::forbidden(&spec().child("healthCheckNodePort"), "field is immutable"));
    }
    service(&mut out, new, Some(old));
    out
}

/// `validateUpgradeDowngradeClusterIPs`
fn changed_ips(out: &mut Errors, new: &Struct, old: &Struct) {
    if is_headless(old) && is_headless(new) {
        return;
    }
    let (was, is) = (ips(old), ips(new));
    let path = spec().child("clusterIPs");
    let value = || list_value(new, "spec.clusterIPs");
    if was.len() == is.len() {
        for i in (0..was.len()).filter(|i| was[*i] != is[*i]) {
            out.push(FieldError::invalid(&path.index(i), value(), NO_CHANGE));
        }
        return;
    }
    if is.is_empty() {
        out.push(FieldError::invalid(&path.index(0), value(), "primary clusterIP can not be unset"));
    }
    if !was.is_empty() && !is.is_empty() && was[0] != is[0] {
        out.push(FieldError::invalid(&path.index(0), value(), NO_CHANGE));
    }
    if was.len() > is.len() && is.len() == 1 {
        released(out, new, "must be set to 'SingleStack' when releasing the secondary clusterIP");
    }
}

fn released(out: &mut Errors, new: &Struct, message: &str) {
    if new.str_at("spec.ipFamilyPolicy") != "SingleStack" {
        let value = pointer(new, "spec.ipFamilyPolicy");
        out.push(FieldError::invalid(&spec().child("ipFamilyPolicy"), value, message));
    }
}

/// `validateUpgradeDowngradeIPFamilies`
fn changed_families(out: &mut Errors, new: &Struct, old: &Struct) {
    if is_headless(new) || is_headless(old) {
        return;
    }
    let (was, is) = (families(old), families(new));
    let path = spec().child("ipFamilies").index(0);
    if was.len() == is.len() {
        let changed = was.iter().zip(&is).filter(|(a, b)| a != b);
        out.extend(
            changed.map(|_| FieldError::invalid(&path, list_value(new, "spec.ipFamilies"), NO_CHANGE)),
        );
        return;
    }
    let down = was.len() > is.len();
    if down && ips(new).is_empty() {
        let m = "primary ipFamily can not be unset";
        out.push(FieldError::invalid(&path, list_value(new, "spec.ipFamilies"), m));
    }
    if !was.is_empty() && !is.is_empty() && was[0] != is[0] {
        // upstream shows the addresses here
        out.push(FieldError::invalid(&path, list_value(new, "spec.clusterIPs"), NO_CHANGE));
    }
    if down && is.len() == 1 {
        released(out, new, "must be set to 'SingleStack' when releasing the secondary ipFamily");
    }
}

/// `validateLoadBalancerClassField`
fn load_balancer_class(out: &mut Errors, s: &Struct, old: Option<&Struct>) {
    let at = "spec.loadBalancerClass";
    let path = spec().child("loadBalancerClass");
    let class = |s: &Struct| s.has(at).then(|| s.str_at(at).to_owned());
    let balancer = kind(s) == "LoadBalancer";
    if balancer && old.is_some_and(|o| kind(o) == "LoadBalancer" && class(o) != class(s)) {
        out.push(FieldError::invalid(&path, pointer(s, at), NO_CHANGE));
    }
    if let Some(c) = class(s) {
        if balancer {
            qualified_name(out, &c, &path);
        } else {
            out.push(FieldError::forbidden(&path, ONLY_LOAD_BALANCER));
        }
    }
}

/// `validateService`
fn service(out: &mut Errors, s: &Struct, old: Option<&Struct>) {
    let annotations = s.annotations();
    let meta = Path::new("metadata").child("annotations");
    if let (Some(mode), Some(hints)) = (annotations.get(TOPOLOGY_MODE), annotations.get(TOPOLOGY_HINTS))
        && mode != hints
    {
        let m = format!("must match annotations[{TOPOLOGY_HINTS}] when both are specified");
        out.push(FieldError::invalid(&meta.key(TOPOLOGY_MODE), mode, m));
    }
    let path = spec();
    let headless = is_headless(s);
    if s.list_at("spec.ports").is_empty() && !headless && kind(s) != "ExternalName" {
        out.push(FieldError::required(&path.child("ports"), ""));
    }
    match kind(s) {
        k @ ("LoadBalancer" | "NodePort") if headless => {
            let m = format!("may not be set to 'None' for {k} services");
            out.push(FieldError::invalid(&path.child("clusterIPs").index(0), "None", m));
        }
        "ExternalName" => external_name(out, s, &path),
        _ => {}
    }
    ports(out, s, &path.child("ports"));
    if s.map_at("spec.selector").is_some() {
        out.extend(validate_labels(&s.str_map_at("spec.selector"), &path.child("selector")));
    }
    session_affinity(out, s, &path);
    cluster_ips(out, s, old);
    let old_ips: Vec<&str> = old.map(|o| o.strs_at("spec.externalIPs").collect()).unwrap_or_default();
    for (i, v) in s.strs_at("spec.externalIPs").enumerate() {
        let p = path.child("externalIPs").index(i);
        let before = out.len();
        ip(out, v, &old_ips, &p);
        if out.len() == before {
            endpoint_ip(out, v, &p);
        }
    }
    let kinds = ["ClusterIP", "ExternalName", "LoadBalancer", "NodePort"];
    required_one_of(out, kind(s), &kinds, &path.child("type"));
    duplicates(out, s, &path.child("ports"));
    source_ranges(out, s, old);
    let nodes = path.child("allocateLoadBalancerNodePorts");
    let given = s.has("spec.allocateLoadBalancerNodePorts");
    if given && kind(s) != "LoadBalancer" {
        out.push(FieldError::forbidden(&nodes, ONLY_LOAD_BALANCER));
    }
    if !given && kind(s) == "LoadBalancer" {
        out.push(FieldError::required(&Path::new("allocateLoadBalancerNodePorts"), ""));
    }
    load_balancer_class(out, s, None);
    traffic(out, s, &path);
}

fn external_name(out: &mut Errors, s: &Struct, path: &Path) {
    let m = "may not be set for ExternalName services";
    for f in ["clusterIPs", "ipFamilies"] {
        if !s.list_at(&format!("spec.{f}")).is_empty() {
            out.push(FieldError::forbidden(&path.child(f), m));
        }
    }
    if s.has("spec.ipFamilyPolicy") {
        out.push(FieldError::forbidden(&path.child("ipFamilyPolicy"), m));
    }
    let name = s.str_at("spec.externalName");
    let name = name.strip_suffix('.').unwrap_or(name);
    if name.is_empty() {
        out.push(FieldError::required(&path.child("externalName"), ""));
    } else {
        dns_subdomain(out, name, &path.child("externalName"));
    }
}

/// `validateServicePort` of every port.
fn ports(out: &mut Errors, s: &Struct, path: &Path) {
    let several = s.list_at("spec.ports").len() > 1;
    let mut names: Vec<&str> = Vec::new();
    for (i, p) in s.structs_at("spec.ports").enumerate() {
        let path = path.index(i);
        let name = p.str_at("name");
        if !name.is_empty() {
            dns_label(out, name, &path.child("name"));
            if names.contains(&name) {
                out.push(FieldError::duplicate(&path.child("name"), name));
            } else {
                names.push(name);
            }
        } else if several {
            out.push(FieldError::required(&path.child("name"), ""));
        }
        let port = p.int_at("port").unwrap_or(0);
        all_int(out, &path.child("port"), port, is_valid_port_num(port));
        required_one_of(out, p.str_at("protocol"), &["SCTP", "TCP", "UDP"], &path.child("protocol"));
        let target = path.child("targetPort");
        match p.at("targetPort") {
            Some(Value::Str(t)) => {
                out.extend(is_valid_port_name(t).into_iter().map(|m| FieldError::invalid(&target, t, m)));
            }
            v => {
                let n = v.and_then(Value::as_int).unwrap_or(0);
                all_int(out, &target, n, is_valid_port_num(n));
            }
        }
        if p.has("appProtocol") {
            qualified_name(out, p.str_at("appProtocol"), &path.child("appProtocol"));
        }
    }
}

fn session_affinity(out: &mut Errors, s: &Struct, path: &Path) {
    let affinity = s.str_at("spec.sessionAffinity");
    required_one_of(out, affinity, &["ClientIP", "None"], &path.child("sessionAffinity"));
    let p = path.child("sessionAffinityConfig");
    let m = "when session affinity type is ClientIP";
    match affinity {
        "ClientIP" => {
            let at = "spec.sessionAffinityConfig";
            let seconds = p.child("clientIP").child("timeoutSeconds");
            if !s.has(at) {
                out.push(FieldError::required(&p, m));
            } else if !s.has(&format!("{at}.clientIP")) {
                out.push(FieldError::required(&p.child("clientIP"), m));
            } else {
                match s.int_at(&format!("{at}.clientIP.timeoutSeconds")) {
                    None => out.push(FieldError::required(&seconds, m)),
                    Some(n) if n <= 0 || n > 86_400 => {
                        let m = "must be greater than 0 and less than 86400";
                        out.push(FieldError::invalid(&seconds, n, m));
                    }
                    Some(_) => {}
                }
            }
        }
        "None" if s.has("spec.sessionAffinityConfig") => {
            out.push(FieldError::forbidden(&p, "must not be set when session affinity is None"));
        }
        _ => {}
    }
}

/// `ValidateServiceClusterIPsRelatedFields`
fn cluster_ips(out: &mut Errors, s: &Struct, old: Option<&Struct>) {
    if kind(s) == "ExternalName" {
        return;
    }
    let path = spec().child("clusterIPs");
    let value = || list_value(s, "spec.clusterIPs");
    let (list, one) = (ips(s), s.str_at("spec.clusterIP"));
    if one.is_empty() {
        if !list.is_empty() {
            let m = "must be empty when `clusterIP` is not specified";
            out.push(FieldError::invalid(&path, value(), m));
        }
    } else if list.is_empty() {
        out.push(FieldError::required(&path, ""));
    } else if list[0] != one {
        out.push(FieldError::invalid(&path, value(), "first value must match `clusterIP`"));
    }
    let fams = families(s);
    let fam_path = spec().child("ipFamilies");
    for (i, f) in fams.iter().enumerate() {
        one_of(out, f, &["IPv4", "IPv6"], &fam_path.index(i));
        if fams[..i].contains(f) {
            out.push(FieldError::duplicate(&fam_path.index(i), named(f)));
        }
    }
    if s.has("spec.ipFamilyPolicy") {
        let valid = ["PreferDualStack", "RequireDualStack", "SingleStack"];
        one_of(out, s.str_at("spec.ipFamilyPolicy"), &valid, &spec().child("ipFamilyPolicy"));
    }
    let existing: Vec<&str> = old.map(ips).unwrap_or_default();
    let mut invalid = false;
    for (i, v) in list.iter().enumerate() {
        if i == 0 && *v == "None" {
            if list.len() > 1 {
                invalid = true;
                out.push(FieldError::invalid(&path, value(), "'None' must be the first and only value"));
            }
            continue;
        }
        let before = out.len();
        ip(out, v, &existing, &path.index(i));
        invalid |= out.len() > before;
    }
    if list.len() > 2 {
        out.push(FieldError::invalid(&path, value(), "may only hold up to 2 values"));
    }
    if invalid {
        return;
    }
    let six = |v: &str| parse_ip_sloppy(v).is_some_and(|a| a.is_ipv6());
    if list.len() > 1 && !(list.iter().any(|v| six(v)) && list.iter().any(|v| !six(v))) {
        let m = "may specify no more than one IP for each IP family";
        out.push(FieldError::invalid(&path, value(), m));
    }
    if is_headless(s) {
        return;
    }
    for (i, (v, f)) in list.iter().zip(&fams).enumerate() {
        let want = match *f {
            "IPv4" if six(v) => "IPv4",
            "IPv6" if !six(v) => "IPv6",
            _ => continue,
        };
        let m = format!("expected an {want} value as indicated by `ipFamilies[{i}]`");
        out.push(FieldError::invalid(&path.index(i), *v, m));
    }
}

/// `ValidateEndpointIP`
fn endpoint_ip(out: &mut Errors, value: &str, path: &Path) {
    let mut wrong = |m: String| out.push(FieldError::invalid(path, value, m));
    let Some(a) = parse_ip_sloppy(value) else {
        wrong("must be a valid IP address".into());
        return;
    };
    let (local, multicast) = match a {
        IpAddr::V4(a) => (a.is_link_local(), a.octets()[..3] == [224, 0, 0]),
        IpAddr::V6(a) => (a.segments()[0] & 0xffc0 == 0xfe80, a.segments()[0] & 0xff0f == 0xff02),
    };
    if a.is_unspecified() {
        wrong(format!("may not be unspecified ({value})"));
    }
    if a.is_loopback() {
        wrong("may not be in the loopback range (127.0.0.0/8, ::1/128)".into());
    }
    if local {
        wrong("may not be in the link-local range (169.254.0.0/16, fe80::/10)".into());
    }
    if multicast {
        wrong("may not be in the link-local multicast range (224.0.0.0/24, ff02::/10)".into());
    }
}

/// Node ports of a ClusterIP, and ports that are given twice.
fn duplicates(out: &mut Errors, s: &Struct, path: &Path) {
    let number = |p: &Struct, f: &str| p.int_at(f).unwrap_or(0);
    if kind(s) == "ClusterIP" {
        for (i, _) in s.structs_at("spec.ports").enumerate().filter(|(_, p)| number(p, "nodePort") != 0) {
            let m = "may not be used when `type` is 'ClusterIP'";
            out.push(FieldError::forbidden(&path.index(i).child("nodePort"), m));
        }
    }
    let mut seen: Vec<(&str, i64)> = Vec::new();
    for (i, p) in s.structs_at("spec.ports").enumerate() {
        let n = number(p, "nodePort");
        if n == 0 {
            continue;
        }
        if seen.contains(&(p.str_at("protocol"), n)) {
            out.push(FieldError::duplicate(&path.index(i).child("nodePort"), n));
        }
        seen.push((p.str_at("protocol"), n));
    }
    seen.clear();
    for (i, p) in s.structs_at("spec.ports").enumerate() {
        let (protocol, n) = (p.str_at("protocol"), number(p, "port"));
        if seen.contains(&(protocol, n)) {
            let mut key = Struct::new(p.type_id());
            key.set("protocol", protocol);
            key.set("port", n);
            out.push(FieldError::duplicate(&path.index(i), BadValue::Raw(internal::json(&key))));
        }
        seen.push((protocol, n));
    }
}

fn source_ranges(out: &mut Errors, s: &Struct, old: Option<&Struct>) {
    let balancer = kind(s) == "LoadBalancer";
    if !s.list_at("spec.loadBalancerSourceRanges").is_empty() {
        let path = spec().child("LoadBalancerSourceRanges");
        if !balancer {
            out.push(FieldError::forbidden(&path, ONLY_LOAD_BALANCER));
        }
        let existing: Vec<&str> = old
            .map(|o| o.strs_at("spec.loadBalancerSourceRanges").map(str::trim).collect())
            .unwrap_or_default();
        for (i, v) in s.strs_at("spec.loadBalancerSourceRanges").enumerate() {
            cidr(out, v.trim(), &existing, &path.index(i));
        }
        return;
    }
    let Some(value) = s.annotations().remove(SOURCE_RANGES) else { return };
    let path = Path::new("metadata").child("annotations").key(SOURCE_RANGES);
    if !balancer {
        out.push(FieldError::forbidden(&path, ONLY_LOAD_BALANCER));
    }
    let before = old.map(|o| o.annotations().remove(SOURCE_RANGES).unwrap_or_default());
    if before.as_ref() != Some(&value) && !value.trim().is_empty() {
        for v in value.trim().split(',') {
            cidr(out, v.trim(), &[], &path);
        }
    }
}

/// External and internal traffic policy, the port of health checks, the distribution.
fn traffic(out: &mut Errors, s: &Struct, path: &Path) {
    let policy = s.str_at("spec.externalTrafficPolicy");
    let p = path.child("externalTrafficPolicy");
    if externally_accessible(s) {
        required_one_of(out, policy, &["Cluster", "Local"], &p);
    } else if !policy.is_empty() {
        let m = "may only be set for externally-accessible services";
        out.push(FieldError::invalid(&p, named(policy), m));
    }
    let port = s.int_at("spec.healthCheckNodePort").unwrap_or(0);
    let p = path.child("healthCheckNodePort");
    if !needs_health_check(s) {
        if port != 0 {
            let m = "may only be set when `type` is 'LoadBalancer' and `externalTrafficPolicy` is 'Local'";
            out.push(FieldError::invalid(&p, port, m));
        }
    } else if port == 0 {
        out.push(FieldError::required(&p, ""));
    } else {
        all_int(out, &p, port, is_valid_port_num(port));
    }
    let p = path.child("internalTrafficPolicy");
    if s.has("spec.internalTrafficPolicy") {
        one_of(out, s.str_at("spec.internalTrafficPolicy"), &["Cluster", "Local"], &p);
    } else if ["NodePort", "LoadBalancer", "ClusterIP"].contains(&kind(s)) {
        out.push(FieldError::required(&p, ""));
    }
    if s.has("spec.trafficDistribution") {
        let valid = ["PreferClose", "PreferSameZone", "PreferSameNode"];
        one_of(out, s.str_at("spec.trafficDistribution"), &valid, &path.child("trafficDistribution"));
    }
}

/// `ValidateLoadBalancerStatus`
fn load_balancer_status(out: &mut Errors, s: &Struct, old: &Struct) {
    let at = "status.loadBalancer.ingress";
    let path = Path::new("status").child("loadBalancer").child("ingress");
    if kind(s) != "LoadBalancer" && !s.list_at(at).is_empty() {
        out.push(FieldError::forbidden(&path, "may only be used when `spec.type` is 'LoadBalancer'"));
        return;
    }
    let existing: Vec<&str> = old.structs_at(at).map(|i| i.str_at("ip")).filter(|v| !v.is_empty()).collect();
    for (i, ingress) in s.structs_at(at).enumerate() {
        let p = path.index(i);
        let address = ingress.str_at("ip");
        if !address.is_empty() {
            ip(out, address, &existing, &p.child("ip"));
        }
        let mode = p.child("ipMode");
        if !ingress.has("ipMode") {
            if !address.is_empty() {
                out.push(FieldError::required(&mode, "must be specified when `ip` is set"));
            }
        } else if address.is_empty() {
            out.push(FieldError::forbidden(&mode, "may not be specified when `ip` is not set"));
        } else {
            one_of(out, ingress.str_at("ipMode"), &["Proxy", "VIP"], &mode);
        }
        let host = ingress.str_at("hostname");
        if !host.is_empty() {
            dns_subdomain(out, host, &p.child("hostname"));
            if parse_ip_sloppy(host).is_some() {
                let m = "must be a DNS name, not an IP address";
                out.push(FieldError::invalid(&p.child("hostname"), host, m));
            }
        }
    }
}
