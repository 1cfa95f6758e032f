//! `ValidatePodSpec` and `ValidatePodTemplateSpec`.

use super::containers::{Pod, containers, ephemeral_containers, init_containers};
use super::options::{Options, visit};
use super::util::{all, dns_label, dns_subdomain, ip, list_value, one_of, qualified_name, required_one_of};
use super::{Errors, affinity, podmeta, resources, security, volumes};
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::meta::{
    inclusive_range_error, is_dns1123_subdomain_with_underscore, name_is_dns_subdomain, validate_labels,
};
use apimachinery::object::Struct;
use collect::CollectTree;
use std::collections::BTreeSet;

/// `ValidatePodTemplateSpec`
pub(super) fn template(out: &mut Errors, t: &Struct, path: &Path, opts: &Options) {
    let empty = Struct::named("core/v1.PodSpec");
    let Some(s) = t.struct_at("spec").or(empty.as_ref()) else { return };
    podmeta::template_meta(out, t, path);
    podmeta::annotations(out, t, s, &path.child("annotations"), opts);
    let p = path.child("spec");
    spec(out, s, None, &p, opts);
    podmeta::profiles_match(out, t, s, &p);
    if !s.list_at("ephemeralContainers").is_empty() {
        let m = "ephemeral containers not allowed in pod template";
        out.push(FieldError::forbidden(&p.child("ephemeralContainers"), m));
    }
}

/// `ValidatePodSpec`. The Pod is absent when validating a template.
pub(super) fn spec(out: &mut Errors, s: &Struct, pod: Option<&Struct>, path: &Path, opts: &Options) {
    let grace = s.int_at("terminationGracePeriodSeconds");
    if grace.is_none() {
        out.push(FieldError::required(&path.child("terminationGracePeriodSeconds"), ""));
    }
    let name = pod.map_or("", Struct::name);
    let volumes = volumes::validate(out, s, name, &path.child("volumes"), opts);
    let claims: BTreeSet<&str> =
        s.structs_at("resourceClaims").map(|c| c.str_at("name")).filter(|n| !n.is_empty()).collect_tree();
    resource_claims(out, s, pod, &path.child("resourceClaims"));
    let shared = Pod {
        spec: s,
        volumes,
        claims,
        grace,
        restart_policy: s.str_at("restartPolicy"),
        host_users: s.bool_at("hostUsers") != Some(false),
        opts,
    };
    containers(out, &shared, &path.child("containers"));
    init_containers(out, &shared, &path.child("initContainers"));
    ephemeral_containers(out, &shared, &path.child("ephemeralContainers"));
    resources::pod_level(out, s, &shared.claims, path, opts);
    host_network_ports(out, s, path, opts);
    let p = path.child("restartPolicy");
    required_one_of(out, s.str_at("restartPolicy"), &["Always", "OnFailure", "Never"], &p);
    let p = path.child("dnsPolicy");
    let valid = ["ClusterFirstWithHostNet", "ClusterFirst", "Default", "None"];
    required_one_of(out, s.str_at("dnsPolicy"), &valid, &p);
    out.extend(validate_labels(&s.str_map_at("nodeSelector"), &path.child("nodeSelector")));
    security::pod(out, s, &path.child("securityContext"), opts);
    if s.bool_at("shareProcessNamespace") == Some(true) && s.bool_at("hostPID") == Some(true) {
        let m = "ShareProcessNamespace and HostPID cannot both be enabled";
        out.push(FieldError::invalid(&path.child("shareProcessNamespace"), true, m));
    }
    if let Some(a) = s.struct_at("affinity") {
        affinity::affinity(out, a, &path.child("affinity"), opts);
    }
    dns_config(out, s, &path.child("dnsConfig"));
    for (i, g) in s.structs_at("readinessGates").enumerate() {
        let p = path.child("readinessGates").index(i).child("conditionType");
        qualified_name(out, g.str_at("conditionType"), &p);
    }
    scheduling_gates(out, s, &path.child("schedulingGates"));
    affinity::topology_spread(out, s, &path.child("topologySpreadConstraints"), opts);
    security::host_process(out, s, path);
    host_users(out, s, path, opts);
    hostname_override(out, s, path);
    names(out, s, path, opts);
    operating_system(out, s, path);
    file_key_volumes(out, s, path);
}

fn resource_claims(out: &mut Errors, s: &Struct, pod: Option<&Struct>, path: &Path) {
    let mirror = pod.is_some_and(|p| p.metadata().annotations().contains_key(podmeta::MIRROR));
    let mut names = BTreeSet::new();
    for (i, c) in s.structs_at("resourceClaims").enumerate() {
        if mirror {
            let m = "static pods do not support resource claims";
            out.push(FieldError::forbidden(&Path::default(), m));
            continue;
        }
        let p = path.index(i);
        let name = c.str_at("name");
        if name.is_empty() {
            out.push(FieldError::required(&p.child("name"), ""));
        } else if !names.insert(name) {
            out.push(FieldError::duplicate(&p.child("name"), name));
        } else {
            dns_label(out, name, &p.child("name"));
        }
        let sources = ["resourceClaimName", "resourceClaimTemplateName"];
        let m = match sources.iter().filter(|f| c.has(f)).count() {
            0 => Some("must specify one of: `resourceClaimName`, `resourceClaimTemplateName`"),
            1 => None,
            _ => Some("at most one of `resourceClaimName` or `resourceClaimTemplateName` may be specified"),
        };
        if let Some(m) = m {
            out.push(FieldError::invalid(&p, BadValue::Raw(internal::json(c)), m));
        }
        for f in sources.iter().filter(|f| c.has(f)) {
            let v = c.str_at(f);
            all(out, &p.child(f), v, name_is_dns_subdomain(v, false));
        }
    }
}

fn host_network_ports(out: &mut Errors, s: &Struct, path: &Path, opts: &Options) {
    if s.bool_at("hostNetwork") != Some(true) {
        return;
    }
    for (i, c) in s.structs_at("containers").enumerate() {
        for (j, port) in c.structs_at("ports").enumerate() {
            let n = |f: &str| port.int_at(f).unwrap_or(0);
            let host = n("hostPort");
            if (opts.is_pod || host != 0) && host != n("containerPort") {
                let p = path.child("containers").index(i).child("ports").index(j).child("hostPort");
                let m = "must match `containerPort` when `hostNetwork` is true";
                out.push(FieldError::invalid(&p, host, m));
            }
        }
    }
}

fn dns_config(out: &mut Errors, s: &Struct, path: &Path) {
    let config = s.struct_at("dnsConfig");
    if s.str_at("dnsPolicy") == "None" {
        let Some(c) = config else {
            out.push(FieldError::required(path, "must provide `dnsConfig` when `dnsPolicy` is None"));
            return;
        };
        if c.list_at("nameservers").is_empty() {
            let m = "must provide at least one DNS nameserver when `dnsPolicy` is None";
            out.push(FieldError::required(&path.child("nameservers"), m));
            return;
        }
    }
    let Some(c) = config else { return };
    let p = path.child("nameservers");
    if c.list_at("nameservers").len() > 3 {
        out.push(FieldError::invalid(
            &p,
            list_value(c, "nameservers"),
            "must not have more than 3 nameservers",
        ));
    }
    for (i, n) in c.strs_at("nameservers").enumerate() {
        ip(out, n, &[], &p.index(i));
    }
    let p = path.child("searches");
    let searches: Vec<&str> = c.strs_at("searches").collect();
    if searches.len() > 32 {
        let m = "must not have more than 32 search paths";
        out.push(FieldError::invalid(&p, list_value(c, "searches"), m));
    }
    if searches.join(" ").len() > 2048 {
        let m = "must not have more than 2048 characters (including spaces) in the search list";
        out.push(FieldError::invalid(&p, list_value(c, "searches"), m));
    }
    for (i, n) in searches.iter().enumerate().filter(|(_, n)| **n != ".") {
        let n = n.strip_suffix('.').unwrap_or(n);
        all(out, &p.index(i), n, is_dns1123_subdomain_with_underscore(n));
    }
    for (i, o) in c.structs_at("options").enumerate() {
        if o.str_at("name").is_empty() {
            out.push(FieldError::required(&path.child("options").index(i), "must not be empty"));
        }
    }
}

fn scheduling_gates(out: &mut Errors, s: &Struct, path: &Path) {
    let mut seen = BTreeSet::new();
    for (i, g) in s.structs_at("schedulingGates").enumerate() {
        let name = g.str_at("name");
        qualified_name(out, name, &path.index(i));
        if !seen.insert(name) {
            out.push(FieldError::duplicate(&path.index(i), name));
        }
    }
}

fn host_users(out: &mut Errors, s: &Struct, path: &Path, opts: &Options) {
    if s.bool_at("hostUsers") != Some(false) {
        return;
    }
    const M: &str = "when `hostUsers` is false";
    let set = |f: &str| s.bool_at(f) == Some(true);
    if set("hostNetwork") && !opts.allow_user_namespaces_with_host_network {
        out.push(FieldError::forbidden(&path.child("hostNetwork"), M));
    }
    for (f, name) in [("hostPID", "HostPID"), ("hostIPC", "HostIPC")] {
        if set(f) {
            out.push(FieldError::forbidden(&path.child(name), M));
        }
    }
    if !opts.allow_user_namespaces_with_devices {
        for (c, p) in visit(s, path) {
            if !c.list_at("volumeDevices").is_empty() {
                out.push(FieldError::forbidden(&p.child("volumeDevices"), M));
            }
        }
    }
}

fn hostname_override(out: &mut Errors, s: &Struct, path: &Path) {
    if !s.has("hostnameOverride") {
        return;
    }
    let (name, p) = (s.str_at("hostnameOverride"), path.child("hostnameOverride"));
    if s.bool_at("setHostnameAsFQDN") == Some(true) {
        out.push(FieldError::forbidden(&p, "may not be specified when setHostnameAsFQDN is true"));
    }
    if s.bool_at("hostNetwork") == Some(true) {
        out.push(FieldError::forbidden(&p, "may not be specified when hostNetwork is true"));
    }
    if name.len() > 64 {
        out.push(FieldError::too_long(&p, 64));
    }
    dns_subdomain(out, name, &p);
}

/// From `serviceAccountName` to `overhead`, in upstream's order.
fn names(out: &mut Errors, s: &Struct, path: &Path, opts: &Options) {
    let name = |out: &mut Errors, f: &str| {
        let v = s.str_at(f);
        if !v.is_empty() {
            all(out, &path.child(f), v, name_is_dns_subdomain(v, false));
        }
    };
    name(out, "serviceAccountName");
    name(out, "nodeName");
    if let Some(n) = s.int_at("activeDeadlineSeconds")
        && !(1..=i64::from(i32::MAX)).contains(&n)
    {
        let m = inclusive_range_error(1, i64::from(i32::MAX));
        out.push(FieldError::invalid(&path.child("activeDeadlineSeconds"), n, m));
    }
    for f in ["hostname", "subdomain"] {
        if !s.str_at(f).is_empty() {
            dns_label(out, s.str_at(f), &path.child(f));
        }
    }
    affinity::tolerations(out, s.structs_at("tolerations"), &path.child("tolerations"), opts);
    for (i, a) in s.structs_at("hostAliases").enumerate() {
        let p = path.child("hostAliases").index(i);
        ip(out, a.str_at("ip"), &[], &p.child("ip"));
        for (j, n) in a.strs_at("hostnames").enumerate() {
            dns_subdomain(out, n, &p.child("hostnames").index(j));
        }
    }
    name(out, "priorityClassName");
    if s.has("runtimeClassName") {
        let v = s.str_at("runtimeClassName");
        all(out, &path.child("runtimeClassName"), v, name_is_dns_subdomain(v, false));
    }
    if s.has("preemptionPolicy") {
        let p = path.child("preemptionPolicy");
        required_one_of(out, s.str_at("preemptionPolicy"), &["PreemptLowerPriority", "Never"], &p);
    }
    if s.has("overhead") {
        let list = crate::resources::list_at(s, "overhead");
        resources::limits(out, &list, &path.child("overhead"), opts);
    }
}

fn operating_system(out: &mut Errors, s: &Struct, path: &Path) {
    let Some(os) = s.struct_at("os") else { return };
    let p = path.child("os");
    match os.str_at("name") {
        "" => out.push(FieldError::required(&p.child("name"), "")),
        "linux" => security::linux(out, s, path),
        "windows" => security::windows(out, s, path),
        n => one_of(out, n, &["linux", "windows"], &p),
    }
}

fn file_key_volumes(out: &mut Errors, s: &Struct, path: &Path) {
    for (c, p) in visit(s, path) {
        for (i, e) in c.structs_at("env").enumerate() {
            let Some(k) = e.struct_at("valueFrom.fileKeyRef") else { continue };
            let p = p.child("env").index(i).child("valueFrom").child("fileKeyRef").child("volumeName");
            let name = k.str_at("volumeName");
            // The last volume of a name counts.
            match s.structs_at("volumes").rev().find(|v| v.str_at("name") == name) {
                None => out.push(FieldError::not_found(&p, name)),
                Some(v) if !v.has("emptyDir") => {
                    let m = "referenced volume must be of type emptyDir";
                    out.push(FieldError::invalid(&p, name, m));
                }
                Some(_) => {}
            }
        }
    }
}
