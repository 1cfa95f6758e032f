//! `ValidatePodResize`: only CPU and memory may change, neither may be removed, and the QoS class is
//! immutable.

use super::options::Options;
use super::util::{named, object_meta_update};
use super::{Errors, pod, podmeta};
use crate::resources::{list_at, qos_class};
use apimachinery::field::{FieldError, Path};
use apimachinery::object::Struct;

pub(super) fn validate(out: &mut Errors, new: &Struct, old: &Struct, opts: &Options) {
    object_meta_update(out, new, old);
    pod::metadata_and_spec(out, new, opts);
    let only = |m: &str| vec![FieldError::forbidden(&Path::default(), m)];
    if old.metadata().annotations().contains_key(podmeta::MIRROR) {
        *out = only("static pods cannot be resized");
        return;
    }
    if old.str_at("spec.os.name") == "windows" {
        *out = only("windows pods cannot be resized");
        return;
    }
    let path = Path::new("spec");
    let (Some(n), Some(o)) = (new.struct_at("spec"), old.struct_at("spec")) else { return };
    let before = match old.str_at("status.qosClass") {
        "" => qos_class(o),
        q => q,
    };
    if before != qos_class(n) {
        let m = "Pod QOS Class may not change as a result of resizing";
        out.push(FieldError::invalid(&path, named(new.str_at("status.qosClass")), m));
    }
    if !supported(old) {
        out.push(FieldError::forbidden(&path, "Pod running on node without support for resize"));
    }
    let mut copy = n.clone();
    if pod_level(o) || pod_level(n) {
        pod_level_resize(out, n, o, &mut copy, &path);
    }
    if !same_order(out, n, o, &path) {
        return;
    }
    for list in ["initContainers", "containers"] {
        for (i, (n, o)) in n.structs_at(list).zip(o.structs_at(list)).enumerate() {
            let p = path.child(list).index(i).child("resources");
            for (side, word) in [("requests", "resource requests"), ("limits", "resource limits")] {
                if removed(n, o, side) {
                    out.push(FieldError::forbidden(&p.child(side), format!("{word} cannot be removed")));
                }
            }
        }
    }
    for (c, o) in copy.structs_at_mut("containers").zip(o.structs_at("containers")) {
        take_cpu_and_memory(c, o);
        if c != o {
            out.push(FieldError::forbidden(&path, "only cpu and memory resources are mutable"));
        }
    }
    for (i, (c, o)) in copy.structs_at_mut("initContainers").zip(o.structs_at("initContainers")).enumerate() {
        let p = path.child("initContainers").index(i);
        let modified = c != o;
        take_cpu_and_memory(c, o);
        if c != o {
            let m = "only cpu and memory resources for init or sidecar containers are mutable";
            out.push(FieldError::forbidden(&p, m));
        }
        if modified && c.str_at("restartPolicy") != "Always" {
            for r in c.structs_at("resizePolicy") {
                if r.str_at("restartPolicy") == "RestartContainer" {
                    let m = "non-sidecar init containers with a resize policy of RestartContainer cannot be resized";
                    out.push(FieldError::forbidden(&p, m));
                }
            }
        }
    }
    if out.is_empty() && copy != *o {
        out.push(FieldError::forbidden(&path, "only cpu and memory resources are mutable"));
    }
}

/// A running container without `resources` in its status runs on a node that cannot resize.
fn supported(pod: &Struct) -> bool {
    pod.structs_at("status.containerStatuses")
        .find(|c| c.has("state.running"))
        .is_none_or(|c| c.has("resources"))
}

fn pod_level(spec: &Struct) -> bool {
    ["resources.requests", "resources.limits"].iter().any(|p| !list_at(spec, p).is_empty())
}

fn pod_level_resize(out: &mut Errors, new: &Struct, old: &Struct, copy: &mut Struct, path: &Path) {
    let p = path.child("resources");
    if old.has("resources") {
        if !new.has("resources") {
            out.push(FieldError::forbidden(&p, "pod-level resources cannot be removed"));
            return;
        }
        for (side, word) in [("requests", "requests"), ("limits", "limits")] {
            if removed(new, old, side) {
                let m = format!("pod-level resource {word} cannot be removed");
                out.push(FieldError::forbidden(&p.child(side), m));
            }
        }
    }
    let claims = !copy.list_at("resources.claims").is_empty();
    take_cpu_and_memory(copy, old);
    let empty = ["resources.requests", "resources.limits"].iter().all(|p| list_at(copy, p).is_empty());
    if !old.has("resources") && empty && !claims {
        copy.remove("resources");
    }
    if copy.struct_at("resources") != old.struct_at("resources") {
        let m = "only cpu and memory resources are mutable at pod-level";
        out.push(FieldError::forbidden(path, m));
    }
}

fn removed(new: &Struct, old: &Struct, side: &str) -> bool {
    let at = format!("resources.{side}");
    let (n, o) = (list_at(new, &at), list_at(old, &at));
    o.len() > n.len() || o.keys().any(|k| !n.contains_key(k))
}

/// Copies CPU and memory from the old `resources`.
fn take_cpu_and_memory(c: &mut Struct, old: &Struct) {
    for side in ["limits", "requests"] {
        let at = format!("resources.{side}");
        let before = list_at(old, &at);
        if c.map_at(&at).is_none() && old.map_at(&at).is_none() {
            continue;
        }
        let Some(m) = c.ensure_map(&at) else { continue };
        for k in ["cpu", "memory"] {
            match before.get(k) {
                Some(q) => {
                    m.insert(k.to_owned(), apimachinery::object::Value::Quantity(q.clone()));
                }
                None => {
                    m.remove(k);
                }
            }
        }
    }
}

/// `validatePodResizeContainerOrdering`
fn same_order(out: &mut Errors, new: &Struct, old: &Struct, path: &Path) -> bool {
    let before = out.len();
    for list in ["containers", "initContainers"] {
        let p = path.child(list);
        if new.list_at(list).len() != old.list_at(list).len() {
            let m = format!("{list} may not be added or removed on resize");
            out.push(FieldError::forbidden(&p, m));
            continue;
        }
        for (i, (n, o)) in new.structs_at(list).zip(old.structs_at(list)).enumerate() {
            if n.str_at("name") != o.str_at("name") {
                let m = format!("{list} may not be renamed or reordered on resize");
                out.push(FieldError::forbidden(&p.index(i).child("name"), m));
            }
        }
    }
    out.len() == before
}
