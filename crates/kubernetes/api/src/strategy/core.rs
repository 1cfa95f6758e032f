//! Strategies for Namespaces, Nodes, Secrets, ServiceAccounts, Services and Leases.

use super::{keep, same};
use apimachinery::object::Struct;
use apimachinery::time::Time;
use indexmap::IndexSet;

pub(super) fn create_nothing(_: &mut Struct, _: Time) {}

pub(super) fn update_nothing(_: &mut Struct, _: &Struct, _: &str) {}

/// A new Namespace is active and has the finalizer of the namespace controller.
pub(super) fn create_namespace(s: &mut Struct, _: Time) {
    s.remove("status");
    s.set_at("status.phase", "Active");
    if !s.strs_at("spec.finalizers").any(|f| f == "kubernetes") {
        s.push_at("spec.finalizers", "kubernetes");
    }
}

pub(super) fn update_namespace(new: &mut Struct, old: &Struct, subresource: &str) {
    match subresource {
        "" => {
            keep(new, old, "spec.finalizers");
            keep(new, old, "status");
        }
        "status" => keep(new, old, "spec"),
        "finalize" => keep(new, old, "status"),
        _ => {}
    }
}

/// A Node may come with its status, but not with a dynamic configuration.
pub(super) fn create_node(s: &mut Struct, _: Time) {
    s.remove_at("spec.configSource");
    s.remove_at("status.config");
}

pub(super) fn update_node(new: &mut Struct, old: &Struct, subresource: &str) {
    match subresource {
        "" => {
            keep(new, old, "status");
            if !old.has("spec.configSource") {
                new.remove_at("spec.configSource");
            }
        }
        "status" => {
            keep(new, old, "spec");
            if !old.has("status.config") {
                new.remove_at("status.config");
            }
        }
        _ => {}
    }
}

/// A Secret without a type keeps the one it had.
pub(super) fn update_secret(new: &mut Struct, old: &Struct, _: &str) {
    if new.str_at("type").is_empty() {
        keep(new, old, "type");
    }
}

pub(super) fn create_service_account(s: &mut Struct, _: Time) {
    names_only(s);
}

pub(super) fn update_service_account(new: &mut Struct, _: &Struct, _: &str) {
    names_only(new);
}

/// Reduces secret references to their names.
fn names_only(s: &mut Struct) {
    for r in s.structs_at_mut("secrets") {
        let mut only = Struct::new(r.type_id());
        only.set("name", r.str_at("name"));
        *r = only;
    }
}

pub(super) fn create_service(s: &mut Struct, _: Time) {
    s.remove("status");
}

pub(super) fn update_service(new: &mut Struct, old: &Struct, subresource: &str) {
    match subresource {
        "" => {
            keep(new, old, "status");
            drop_type_dependent(new, old);
        }
        "status" => keep(new, old, "spec"),
        _ => {}
    }
}

/// `dropTypeDependentFields`: fields that the new type does not have, unless the client changed them too.
fn drop_type_dependent(new: &mut Struct, old: &Struct) {
    let kind = |s: &Struct| s.str_at("spec.type").to_owned();
    let text = |s: &Struct, p: &str| s.str_at(p).to_owned();
    let (was, is) = (kind(old), kind(new));
    if was != "ExternalName" && is == "ExternalName" {
        let plural = new.strs_at("spec.clusterIPs").eq(old.strs_at("spec.clusterIPs"));
        if plural && text(new, "spec.clusterIP") == text(old, "spec.clusterIP") {
            new.remove_at("spec.clusterIP");
            new.remove_at("spec.clusterIPs");
        }
        if same(new, old, "spec.ipFamilies") {
            new.remove_at("spec.ipFamilies");
        }
        if text(new, "spec.ipFamilyPolicy") == text(old, "spec.ipFamilyPolicy") {
            new.remove_at("spec.ipFamilyPolicy");
        }
    }
    let needs_ports = |k: &str| ["NodePort", "LoadBalancer"].contains(&k);
    if needs_ports(&was) && !needs_ports(&is) {
        let ports = |s: &Struct| -> IndexSet<i64> {
            s.structs_at("spec.ports").filter_map(|p| p.int_at("nodePort")).filter(|n| *n != 0).collect()
        };
        if ports(old).is_superset(&ports(new)) {
            for p in new.structs_at_mut("spec.ports") {
                p.remove("nodePort");
            }
        }
    }
    let checks = |s: &Struct| {
        s.str_at("spec.type") == "LoadBalancer" && s.str_at("spec.externalTrafficPolicy") == "Local"
    };
    if checks(old) && !checks(new) && same(new, old, "spec.healthCheckNodePort") {
        new.remove_at("spec.healthCheckNodePort");
    }
    if was == "LoadBalancer" && is != "LoadBalancer" {
        let nodes = "spec.allocateLoadBalancerNodePorts";
        if new.has(nodes) && old.has(nodes) && same(new, old, nodes) {
            new.remove_at(nodes);
        }
        if same(new, old, "spec.loadBalancerClass") {
            new.remove_at("spec.loadBalancerClass");
        }
    }
    let outside = |s: &Struct| match s.str_at("spec.type") {
        "LoadBalancer" | "NodePort" => true,
        "ClusterIP" => !s.list_at("spec.externalIPs").is_empty(),
        _ => false,
    };
    if outside(old) && !outside(new) && same(new, old, "spec.externalTrafficPolicy") {
        new.remove_at("spec.externalTrafficPolicy");
    }
    if is != "LoadBalancer" {
        new.remove_at("status.loadBalancer");
    }
}

/// Coordinated leader election is off: its fields are dropped, unless the old object has them.
pub(super) fn create_lease(s: &mut Struct, _: Time) {
    s.remove_at("spec.strategy");
    s.remove_at("spec.preferredHolder");
}

pub(super) fn update_lease(new: &mut Struct, old: &Struct, _: &str) {
    for f in ["spec.strategy", "spec.preferredHolder"] {
        if !old.has(f) {
            new.remove_at(f);
        }
    }
}
