//! `ValidatePodStatusUpdate`. Not validated here: `nodeAllocatableResourceClaimStatuses` and digests of image
//! volumes, whose features are off.

use super::options::Options;
use super::util::{
    all, all_int, dns_label, immutable, ip, named, object_meta_update, one_of, parse_ip_sloppy,
    qualified_name,
};
use super::{Errors, podmeta};
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::meta::{is_valid_user_id, name_is_dns_subdomain};
use apimachinery::object::{Struct, Value};
use indexmap::{IndexMap, IndexSet};
use std::collections::BTreeSet;

/// Status list and the spec's list of containers.
const LISTS: [(&str, &str); 3] = [
    ("containerStatuses", "containers"),
    ("initContainerStatuses", "initContainers"),
    ("ephemeralContainerStatuses", "ephemeralContainers"),
];

pub(super) fn update(out: &mut Errors, new: &Struct, old: &Struct, opts: &Options) {
    object_meta_update(out, new, old);
    podmeta::annotation_updates(out, new, old, &Path::new("metadata").child("annotations"), opts);
    let path = Path::new("status");
    conditions(out, new, &path.child("conditions"));
    nominated_node(out, new, old, &path.child("nominatedNodeName"));
    let n = new.int_at("status.observedGeneration").unwrap_or(0);
    if n < 0 {
        let m = "must be a non-negative integer";
        out.push(FieldError::invalid(&path.child("observedGeneration"), n, m));
    }
    qos(out, new, old, &path.child("qosClass"));
    for (list, of) in LISTS {
        state_transitions(out, new, old, list, of, &path.child(list));
    }
    claim_statuses(out, new, &path.child("resourceClaimStatuses"));
    extended_claim(out, new, &path.child("extendedResourceClaimStatus"));
    ips(out, new, old, "podIPs", &path.child("podIPs"));
    host_ips(out, new, old, &path);
    for (list, _) in LISTS {
        users(out, new, list, &path.child(list));
    }
    for (list, of) in &LISTS[..2] {
        allocated_resources(out, new, list, of, &path.child(list));
    }
    for (i, c) in new.structs_at("status.ephemeralContainerStatuses").enumerate() {
        if !c.list_at("allocatedResourcesStatus").is_empty() {
            let p = path.child("ephemeralContainerStatuses").index(i).child("allocatedResourcesStatus");
            out.push(FieldError::forbidden(&p, "must not be specified in container status"));
        }
    }
}

fn conditions(out: &mut Errors, new: &Struct, path: &Path) {
    for (i, c) in new.structs_at("status.conditions").enumerate() {
        let p = path.index(i);
        let n = c.int_at("observedGeneration").unwrap_or(0);
        if n < 0 {
            let m = "must be a non-negative integer";
            out.push(FieldError::invalid(&p.child("observedGeneration"), n, m));
        }
        let t = c.str_at("type");
        if !matches!(t, "PodScheduled" | "Ready" | "Initialized") {
            qualified_name(out, t, &p.child("Type"));
        }
    }
}

fn nominated_node(out: &mut Errors, new: &Struct, old: &Struct, path: &Path) {
    let at = "status.nominatedNodeName";
    let name = new.str_at(at);
    if name.is_empty() || name == old.str_at(at) {
        return;
    }
    all(out, path, name, name_is_dns_subdomain(name, false));
    if !old.str_at("spec.nodeName").is_empty() {
        out.push(FieldError::forbidden(path, "may not be set on pods that are already bound to a node"));
    }
}

fn qos(out: &mut Errors, new: &Struct, old: &Struct, path: &Path) {
    let before = out.len();
    immutable(out, new, old, "status.qosClass", path);
    if let Some(e) = out.get_mut(before) {
        e.bad_value = named(new.str_at("status.qosClass"));
    }
}

/// Checks that terminated containers stay terminated unless restartable.
fn state_transitions(out: &mut Errors, new: &Struct, old: &Struct, list: &str, of: &str, path: &Path) {
    let Some(spec) = old.struct_at("spec") else { return };
    let ephemeral = of == "ephemeralContainers";
    let restarts_all = ["initContainers", "containers"].iter().any(|l| {
        spec.structs_at(l)
            .any(|c| c.structs_at("restartPolicyRules").any(|r| r.str_at("action") == "RestartAllContainers"))
    });
    if restarts_all && !ephemeral {
        return;
    }
    let at = format!("status.{list}");
    for (i, o) in old.structs_at(&at).enumerate() {
        let Some(code) = o.struct_at("state.terminated").map(|t| t.int_at("exitCode").unwrap_or(0)) else {
            continue;
        };
        let name = o.str_at("name");
        let back = |n: &&Struct| n.str_at("name") == name && !n.has("state.terminated");
        for _ in new.structs_at(&at).filter(back).take(if ephemeral { usize::MAX } else { 1 }) {
            let c = spec.structs_at(of).find(|c| c.str_at("name") == name);
            if ephemeral || !c.is_some_and(|c| should_restart(c, spec, code)) {
                let m = "may not be transitioned to non-terminated state";
                out.push(FieldError::forbidden(&path.index(i).child("state"), m));
            }
        }
    }
}

/// `ContainerShouldRestart`
fn should_restart(c: &Struct, spec: &Struct, code: i64) -> bool {
    let by = |policy: &str| match policy {
        "Always" => Some(true),
        "OnFailure" => Some(code != 0),
        "Never" => Some(false),
        _ => None,
    };
    if c.has("restartPolicy") {
        let rule = c.structs_at("restartPolicyRules").find(|r| {
            let Some(e) = r.struct_at("exitCodes") else { return false };
            let hit = e.list_at("values").iter().any(|v| v.as_int() == Some(code));
            match e.str_at("operator") {
                "In" => hit,
                "NotIn" => !hit,
                _ => false,
            }
        });
        if rule.is_some_and(|r| matches!(r.str_at("action"), "Restart" | "RestartAllContainers")) {
            return true;
        }
        if let Some(b) = by(c.str_at("restartPolicy")) {
            return b;
        }
    }
    by(spec.str_at("restartPolicy")).unwrap_or(true)
}

fn claim_statuses(out: &mut Errors, new: &Struct, path: &Path) {
    let mut names = BTreeSet::new();
    for (i, s) in new.structs_at("status.resourceClaimStatuses").enumerate() {
        let p = path.index(i);
        let name = s.str_at("name");
        if !new.structs_at("spec.resourceClaims").any(|c| c.str_at("name") == name) {
            let m = "must match the name of an entry in `spec.resourceClaims`";
            out.push(FieldError::invalid(&p.child("name"), name, m));
        }
        if !names.insert(name) {
            out.push(FieldError::duplicate(&p.child("name"), name));
        }
        if s.has("resourceClaimName") {
            let v = s.str_at("resourceClaimName");
            for m in name_is_dns_subdomain(v, false) {
                out.push(FieldError::invalid(&p.child("resourceClaimName"), named(v), m));
            }
        }
    }
}

fn extended_claim(out: &mut Errors, new: &Struct, path: &Path) {
    let Some(s) = new.struct_at("status.extendedResourceClaimStatus") else { return };
    let mut containers: IndexMap<&str, &Struct> = IndexMap::new();
    for l in ["spec.initContainers", "spec.containers"] {
        containers.extend(new.structs_at(l).map(|c| (c.str_at("name"), c)));
    }
    let mappings = path.child("requestMappings");
    if s.list_at("requestMappings").is_empty() {
        out.push(FieldError::required(&mappings, "at least one request mapping is required"));
    }
    let mut seen = IndexSet::new();
    for (i, m) in s.structs_at("requestMappings").enumerate() {
        let p = mappings.index(i);
        let key @ (container, resource, request) =
            (m.str_at("containerName"), m.str_at("resourceName"), m.str_at("requestName"));
        match containers.get(container) {
            None => {
                let m = "must match the name of an entry in spec.initContainers.name or spec.containers.name";
                out.push(FieldError::invalid(&p.child("containerName"), container, m));
            }
            Some(c) if !c.map_at("resources.requests").is_some_and(|m| m.contains_key(resource)) => {
                let m = "must match the extended resource name of an entry in spec.initContainers.resources.requests or spec.containers.resources.requests";
                out.push(FieldError::invalid(&p.child("resourceName"), resource, m));
            }
            Some(_) => {}
        }
        dns_label(out, request, &path.child("requestName"));
        if !seen.insert(key) {
            out.push(FieldError::duplicate(&p.child("containerName"), container));
            out.push(FieldError::duplicate(&p.child("resourceName"), resource));
            out.push(FieldError::duplicate(&p.child("requestName"), request));
        }
    }
    let name = s.str_at("resourceClaimName");
    let p = path.child("resourceClaimName");
    if name.is_empty() {
        out.push(FieldError::required(&p, ""));
    } else {
        all(out, &p, name, name_is_dns_subdomain(name, false));
    }
}

/// `podIPs` or `hostIPs`: valid or there before; at most one of each family.
fn ips(out: &mut Errors, new: &Struct, old: &Struct, list: &str, path: &Path) {
    let at = format!("status.{list}");
    let before: Vec<&str> = old.structs_at(&at).map(|a| a.str_at("ip")).collect();
    let now: Vec<&str> = new.structs_at(&at).map(|a| a.str_at("ip")).collect();
    for (i, a) in now.iter().enumerate() {
        ip(out, a, &before, &path.index(i));
    }
    if now.len() < 2 {
        return;
    }
    let parsed: Vec<_> = now.iter().map(|a| parse_ip_sloppy(a)).collect();
    if let Some(i) = parsed.iter().position(Option::is_none) {
        let m = format!("failed to check for dual stack with error:invalid IP[{i}]: {}", now[i]);
        out.push(FieldError::internal(path, m));
    }
    let dual = parsed.iter().flatten().any(|a| a.is_ipv4()) && parsed.iter().flatten().any(|a| a.is_ipv6());
    if !dual || parsed.contains(&None) || now.len() > 2 {
        let v = BadValue::Raw(internal::json_list(new.at(&at).and_then(Value::as_list)));
        let m = "may specify no more than one IP for each IP family";
        out.push(FieldError::invalid(path, v, m));
    }
}

fn host_ips(out: &mut Errors, new: &Struct, old: &Struct, path: &Path) {
    let Some(first) = new.structs_at("status.hostIPs").next() else { return };
    let p = path.child("hostIPs");
    if new.str_at("status.hostIP") != first.str_at("ip") {
        let m = "must be equal to `hostIP`";
        out.push(FieldError::invalid(&p.index(0).child("ip"), first.str_at("ip"), m));
    }
    ips(out, new, old, "hostIPs", &p);
}

fn users(out: &mut Errors, new: &Struct, list: &str, path: &Path) {
    let os = match new.struct_at("spec.os") {
        Some(os) => os.str_at("name"),
        None => "linux",
    };
    for (i, c) in new.structs_at(&format!("status.{list}")).enumerate() {
        let Some(u) = c.struct_at("user.linux") else { continue };
        let p = path.index(i).child("user").child("linux");
        match os {
            "windows" => out.push(FieldError::forbidden(&p, "cannot be set for a windows pod")),
            "linux" => {
                let [uid, gid] = ["uid", "gid"].map(|f| u.int_at(f).unwrap_or(0));
                if u32::try_from(uid).is_err() {
                    let m = apimachinery::meta::inclusive_range_error(0, u32::MAX.into());
                    out.push(FieldError::invalid(&p.child("uid"), uid, m));
                }
                all_int(out, &p.child("gid"), gid, is_valid_user_id(gid));
                for (j, g) in u.list_at("supplementalGroups").iter().filter_map(Value::as_int).enumerate() {
                    all_int(out, &p.child("supplementalGroups").index(j), g, is_valid_user_id(g));
                }
            }
            _ => {}
        }
    }
}

fn allocated_resources(out: &mut Errors, new: &Struct, list: &str, of: &str, path: &Path) {
    for (i, c) in new.structs_at(&format!("status.{list}")).enumerate() {
        let container = new.structs_at(&format!("spec.{of}")).find(|x| x.str_at("name") == c.str_at("name"));
        for (j, a) in c.structs_at("allocatedResourcesStatus").enumerate() {
            let p = path.index(i).child("allocatedResourcesStatus").index(j);
            let name = a.str_at("name");
            if let Some(x) = container {
                let (found, m) = match name.strip_prefix("claim:") {
                    Some(claim) => (
                        x.structs_at("resources.claims").any(|c| match c.str_at("request") {
                            "" => c.str_at("name") == claim,
                            r => format!("{}/{r}", c.str_at("name")) == claim,
                        }),
                        "must match one of the container's resource claims as 'claim:<claimName>/<requestName>' when \
                         container.resources.claims[*].request is set or 'claim:<claimName>' when it is empty",
                    ),
                    None => (
                        x.map_at("resources.requests").is_some_and(|m| m.contains_key(name)),
                        "must match one of the container's resource requests",
                    ),
                };
                if !found {
                    out.push(FieldError::invalid(&p.child("name"), named(name), m));
                }
            }
            let mut ids = BTreeSet::new();
            for (k, r) in a.structs_at("resources").enumerate() {
                let p = p.child("resources").index(k);
                one_of(out, r.str_at("health"), &["Healthy", "Unhealthy", "Unknown"], &p.child("health"));
                if r.has("message") {
                    let n = r.str_at("message").len();
                    if n == 0 {
                        let m = "must be non-empty if specified";
                        out.push(FieldError::required(&p.child("message"), m));
                    } else if n > 1024 {
                        out.push(FieldError::too_long(&p.child("message"), 1024));
                    }
                }
                let id = r.str_at("resourceID");
                if !ids.insert(id) {
                    out.push(FieldError::duplicate(&p.child("resourceID"), named(id)));
                }
            }
        }
    }
}
