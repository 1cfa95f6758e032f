//! Strategies for Deployments and ReplicaSets. A spec change increments the generation, as does a change to a
//! Deployment's annotations.

use super::{keep, same};
use apimachinery::object::Struct;
use apimachinery::time::Time;

pub(super) fn create(s: &mut Struct, _: Time) {
    s.remove("status");
    s.set_at("metadata.generation", 1i64);
}

pub(super) fn update_deployment(new: &mut Struct, old: &Struct, subresource: &str) {
    match subresource {
        "" => {
            keep(new, old, "status");
            if !same(new, old, "spec") || !same(new, old, "metadata.annotations") {
                bump(new, old);
            }
        }
        "status" => {
            keep(new, old, "spec");
            keep(new, old, "metadata.labels");
        }
        _ => {}
    }
}

pub(super) fn update_replica_set(new: &mut Struct, old: &Struct, subresource: &str) {
    match subresource {
        "" => {
            keep(new, old, "status");
            if !same(new, old, "spec") {
                bump(new, old);
            }
        }
        "status" => keep(new, old, "spec"),
        _ => {}
    }
}

fn bump(new: &mut Struct, old: &Struct) {
    let next = old.metadata().generation().wrapping_add(1);
    new.set_at("metadata.generation", next);
}
