//! Computed defaults and conversion side effects for non-workload kinds.

use apimachinery::object::{Struct, Value};

/// The label that carries a Namespace's name.
pub(super) fn namespace(s: &mut Struct) {
    let name = s.name().to_owned();
    if !name.is_empty()
        && let Some(m) = s.ensure_map("metadata.labels")
    {
        m.insert("kubernetes.io/metadata.name".into(), Value::Str(name));
    }
}

/// Defaults allocatable to capacity and syncs `podCIDR` with `podCIDRs`; the singular field wins.
pub(super) fn node(s: &mut Struct) {
    if !s.has("status.allocatable")
        && let Some(Value::Map(m)) = s.at("status.capacity").cloned()
    {
        s.set_at("status.allocatable", Value::Map(m));
    }
    let one = s.str_at("spec.podCIDR").to_owned();
    let first = s.strs_at("spec.podCIDRs").next().map(str::to_owned);
    match first {
        Some(first) if one.is_empty() => {
            s.set_at("spec.podCIDR", first);
        }
        Some(first) if first != one => {
            s.set_at("spec.podCIDRs", vec![one]);
        }
        None if !one.is_empty() => {
            s.set_at("spec.podCIDRs", vec![one]);
        }
        _ => {}
    }
}

/// `stringData` goes into `data`.
pub(super) fn secret(s: &mut Struct) {
    if let Some(Value::Map(m)) = s.remove("stringData")
        && !m.is_empty()
        && let Some(data) = s.ensure_map("data")
    {
        for (k, v) in m {
            data.insert(k, Value::Bytes(v.as_str().unwrap_or("").as_bytes().to_vec()));
        }
    }
}

/// `SetDefaults_Service`
pub(super) fn service(s: &mut Struct) {
    match s.str_at("spec.sessionAffinity") {
        "" | "None" => {
            s.remove_at("spec.sessionAffinityConfig");
        }
        "ClientIP" if s.int_at("spec.sessionAffinityConfig.clientIP.timeoutSeconds").is_none() => {
            s.set_at("spec.sessionAffinityConfig.clientIP.timeoutSeconds", 10_800i64);
        }
        _ => {}
    }
    for p in s.structs_at_mut("spec.ports") {
        let unset = match p.at("targetPort") {
            None | Some(Value::Int(0)) => true,
            Some(v) => v.as_str() == Some(""),
        };
        if unset {
            p.remove("targetPort");
            let port = p.int_at("port").unwrap_or(0);
            p.set("targetPort", port);
        }
    }
    let kind = match s.str_at("spec.type") {
        "" => "ClusterIP".to_owned(),
        k => k.to_owned(),
    };
    let outside = match kind.as_str() {
        "LoadBalancer" | "NodePort" => true,
        "ClusterIP" => !s.list_at("spec.externalIPs").is_empty(),
        _ => false,
    };
    if outside && s.str_at("spec.externalTrafficPolicy").is_empty() {
        s.set_at("spec.externalTrafficPolicy", "Cluster");
    }
    if !s.has("spec.internalTrafficPolicy")
        && ["NodePort", "LoadBalancer", "ClusterIP"].contains(&kind.as_str())
    {
        s.set_at("spec.internalTrafficPolicy", "Cluster");
    }
    if kind == "LoadBalancer" {
        if !s.has("spec.allocateLoadBalancerNodePorts") {
            s.set_at("spec.allocateLoadBalancerNodePorts", true);
        }
        for i in s.structs_at_mut("status.loadBalancer.ingress") {
            if !i.str_at("ip").is_empty() && !i.has("ipMode") {
                i.set("ipMode", "VIP");
            }
        }
    }
}

/// Derives a container's default limits and requests from `max` and `min`.
pub(super) fn limit_range_item(s: &mut Struct) {
    if s.str_at("type") != "Container" {
        return;
    }
    for (from, to) in [("max", "default"), ("default", "defaultRequest"), ("min", "defaultRequest")] {
        let Some(Value::Map(m)) = s.get(from).cloned() else { continue };
        if let Some(list) = s.ensure_map(to) {
            for (k, v) in m {
                list.entry(k).or_insert(v);
            }
        }
    }
}

/// Defaults `policyTypes` to Ingress, plus Egress if there are egress rules.
pub(super) fn network_policy(s: &mut Struct) {
    if s.list_at("policyTypes").is_empty() {
        let mut types = vec!["Ingress".to_owned()];
        if !s.list_at("egress").is_empty() {
            types.push("Egress".to_owned());
        }
        s.set("policyTypes", types);
    }
}

/// Defaults the API group of User and Group subjects.
pub(super) fn subject(s: &mut Struct) {
    if s.str_at("apiGroup").is_empty() && matches!(s.str_at("kind"), "User" | "Group") {
        s.set("apiGroup", "rbac.authorization.k8s.io");
    }
}

/// Defaults an exact count to one device.
pub(super) fn device_request(s: &mut Struct) {
    if matches!(s.str_at("allocationMode"), "" | "ExactCount") && s.int_at("count") == Some(0) {
        s.set("count", 1i64);
    }
}

/// Defaults a request that names a class. In v1beta1, one that lists alternatives has the same type.
pub(super) fn device_request_v1beta1(s: &mut Struct) {
    if s.get("deviceClassName").is_some() {
        device_request(s);
        if s.get("allocationMode").is_none() {
            s.set("allocationMode", "ExactCount");
        }
    }
}

/// Defaults the shares, unless an annotation says that zero is meant.
pub(super) fn priority_level_v1beta3(s: &mut Struct) {
    if s.metadata().annotations().get(super::PRESERVE_ZERO_SHARES).is_none()
        && let Some(limited) = super::part(s, "spec").and_then(|spec| super::part(spec, "limited"))
        && limited.get("nominalConcurrencyShares").is_none()
    {
        limited.set("nominalConcurrencyShares", 30i64);
    }
}

/// Derives a CRD's names from its kind and records its storage version.
pub(super) fn definition(s: &mut Struct) {
    let kind = s.str_at("spec.names.kind").to_owned();
    if s.str_at("spec.names.singular").is_empty() {
        s.set_at("spec.names.singular", kind.to_lowercase());
    }
    if s.str_at("spec.names.listKind").is_empty() && !kind.is_empty() {
        s.set_at("spec.names.listKind", format!("{kind}List"));
    }
    if s.list_at("status.storedVersions").is_empty() {
        let stored = s.structs_at("spec.versions").find(|v| v.bool_at("storage") == Some(true));
        if let Some(name) = stored.map(|v| v.str_at("name").to_owned()) {
            s.set_at("status.storedVersions", vec![name]);
        }
    }
}
