//! Pods: creation, update, and the updates through the subresources ephemeralcontainers and resize.

use super::options::Options;
use super::util::{object_meta, object_meta_update};
use super::{Errors, affinity, containers, podmeta, podspec, podstatus, resize};
use crate::internal;
use apimachinery::diff;
use apimachinery::field::{FieldError, Path};
use apimachinery::meta::{inclusive_range_error, name_is_dns_subdomain};
use apimachinery::object::{Struct, Value};
use gocompat::strconv::quote;

/// `ValidatePodCreate`
pub(super) fn create(pod: &Struct) -> Errors {
    let mut out = Errors::new();
    let opts = Options::new(true, None);
    metadata_and_spec(&mut out, pod, &opts);
    let path = Path::new("spec");
    if !pod.list_at("spec.ephemeralContainers").is_empty() {
        out.push(FieldError::forbidden(&path.child("ephemeralContainers"), "cannot be set on create"));
    }
    if !pod.str_at("spec.nodeName").is_empty() && !pod.list_at("spec.schedulingGates").is_empty() {
        let m = "cannot be set until all schedulingGates have been cleared";
        out.push(FieldError::forbidden(&path.child("nodeName"), m));
    }
    if let Some(spec) = pod.struct_at("spec") {
        podmeta::profiles_match(&mut out, pod, spec, &path);
    }
    out
}

/// `ValidatePodUpdate`, or the rules of a subresource.
pub(super) fn update(new: &Struct, old: &Struct, subresource: &str) -> Errors {
    let opts = Options::new(true, old.struct_at("spec").map(|s| (s, old)));
    let mut out = Errors::new();
    match subresource {
        "status" => podstatus::update(&mut out, new, old, &opts),
        "ephemeralcontainers" => ephemeral_containers(&mut out, new, old, &opts),
        "resize" => resize::validate(&mut out, new, old, &opts),
        _ => plain(&mut out, new, old, &opts),
    }
    out
}

/// `validatePodMetadataAndSpec`
pub(super) fn metadata_and_spec(out: &mut Errors, pod: &Struct, opts: &Options) {
    object_meta(out, pod, true, name_is_dns_subdomain);
    let empty = Struct::named("core/v1.PodSpec");
    let Some(spec) = pod.struct_at("spec").or(empty.as_ref()) else { return };
    podmeta::annotations(out, pod, spec, &Path::new("metadata").child("annotations"), opts);
    let path = Path::new("spec");
    podspec::spec(out, spec, Some(pod), &path, opts);
    if spec.str_at("serviceAccountName").is_empty() {
        for (i, v) in spec.structs_at("volumes").enumerate() {
            for (j, s) in v.structs_at("projected.sources").enumerate() {
                if s.has("serviceAccountToken") {
                    let p = path.child("volumes").index(i).child("projected").child("sources").index(j);
                    let m = "must not be specified when serviceAccountName is not set";
                    out.push(FieldError::forbidden(&p.child("serviceAccountToken"), m));
                }
            }
        }
    }
    for list in ["containers", "initContainers"] {
        for (i, c) in spec.structs_at(list).enumerate() {
            containers::only_for_pod(out, c, &path.child(list).index(i));
        }
    }
}

const MAY_CHANGE: &str = "`spec.containers[*].image`,`spec.initContainers[*].image`,`spec.activeDeadlineSeconds`,`spec.tolerations` (only additions to existing tolerations),`spec.terminationGracePeriodSeconds` (allow it to be set to 1 if it was previously negative)";

fn plain(out: &mut Errors, new: &Struct, old: &Struct, opts: &Options) {
    object_meta_update(out, new, old);
    metadata_and_spec(out, new, opts);
    podmeta::annotation_updates(out, new, old, &Path::new("metadata").child("annotations"), opts);
    let path = Path::new("spec");
    for list in ["containers", "initContainers"] {
        if !container_updates(out, new, old, list, &path.child(list)) {
            return;
        }
    }
    if !active_deadline(out, new, old, &path.child("activeDeadlineSeconds")) {
        return;
    }
    affinity::only_added_tolerations(out, new, old, &path.child("tolerations"), opts);
    affinity::only_deleted_gates(out, new, old, &path.child("schedulingGates"));
    let (Some(n), Some(o)) = (new.struct_at("spec"), old.struct_at("spec")) else { return };
    if n == o {
        return;
    }
    let munged = munge(out, n, o, &path);
    if munged != *o {
        let d = diff::unified(&internal::pretty(o), &internal::pretty(&munged));
        let m = format!("pod updates may not change fields other than {MAY_CHANGE}\n{d}");
        out.push(FieldError::forbidden(&path, m));
    }
}

/// `ValidateContainerUpdates`; false ends the validation.
fn container_updates(out: &mut Errors, new: &Struct, old: &Struct, list: &str, path: &Path) -> bool {
    let at = format!("spec.{list}");
    if new.list_at(&at).len() != old.list_at(&at).len() {
        out.push(FieldError::forbidden(path, "pod updates may not add or remove containers"));
        return false;
    }
    for (i, c) in new.structs_at(&at).enumerate() {
        if c.str_at("image").is_empty() {
            out.push(FieldError::required(&path.index(i).child("image"), ""));
        }
        containers::only_for_pod(out, c, &path.index(i));
    }
    true
}

fn active_deadline(out: &mut Errors, new: &Struct, old: &Struct, path: &Path) -> bool {
    let seconds = |s: &Struct| s.int_at("spec.activeDeadlineSeconds");
    match (seconds(new), seconds(old)) {
        (Some(n), _) if !(0..=i64::from(i32::MAX)).contains(&n) => {
            let m = inclusive_range_error(0, i64::from(i32::MAX));
            out.push(FieldError::invalid(path, n, m));
            false
        }
        (Some(n), Some(o)) if o < n => {
            out.push(FieldError::invalid(path, n, "must be less than or equal to previous value"));
            false
        }
        (None, Some(_)) => {
            let m = "must not update from a positive integer to nil value";
            out.push(FieldError::invalid(path, None::<&Value>, m));
            true
        }
        _ => true,
    }
}

/// Copies a field from the old spec.
fn take(munged: &mut Struct, old: &Struct, name: &str) {
    match old.get(name) {
        Some(v) => {
            munged.set(name, v.clone());
        }
        None => {
            munged.remove(name);
        }
    }
}

/// Returns the new spec with its mutable fields reset to the old values. Also validates changes to a gated
/// Pod's node selector and affinity.
fn munge(out: &mut Errors, new: &Struct, old: &Struct, path: &Path) -> Struct {
    let mut munged = new.clone();
    for list in ["containers", "initContainers"] {
        // An empty list becomes nil on the way.
        if new.list_at(list).is_empty() {
            munged.remove(list);
        }
        for (c, o) in munged.structs_at_mut(list).zip(old.structs_at(list)) {
            c.set("image", o.str_at("image"));
        }
    }
    for f in ["activeDeadlineSeconds", "schedulingGates", "tolerations"] {
        take(&mut munged, old, f);
    }
    let grace = |s: &Struct| s.int_at("terminationGracePeriodSeconds");
    if grace(old).is_some_and(|n| n < 0) && grace(&munged) == Some(1) {
        take(&mut munged, old, "terminationGracePeriodSeconds");
    }
    if old.list_at("schedulingGates").is_empty() {
        return munged;
    }
    if munged.str_map_at("nodeSelector") != old.str_map_at("nodeSelector") {
        affinity::node_selector_mutation(out, &munged, old, &path.child("nodeSelector"));
        take(&mut munged, old, "nodeSelector");
    }
    let of = |s: &Struct| s.struct_at("affinity.nodeAffinity").cloned();
    let (was, is) = (of(old), of(&munged));
    if was != is {
        let p = path.child("affinity").child("nodeAffinity");
        affinity::node_affinity_mutation(out, is.as_ref(), was.as_ref(), &p);
        let alone = !munged.has("affinity.podAffinity") && !munged.has("affinity.podAntiAffinity");
        if munged.has("affinity") && !old.has("affinity") && alone {
            munged.remove("affinity");
        } else {
            match was {
                Some(a) => {
                    munged.set_at("affinity.nodeAffinity", a);
                }
                None => {
                    munged.remove_at("affinity.nodeAffinity");
                }
            }
        }
    }
    munged
}

/// `ValidatePodEphemeralContainersUpdate`
fn ephemeral_containers(out: &mut Errors, new: &Struct, old: &Struct, opts: &Options) {
    object_meta_update(out, new, old);
    metadata_and_spec(out, new, opts);
    podmeta::annotation_updates(out, new, old, &Path::new("metadata").child("annotations"), opts);
    if old.metadata().annotations().contains_key(podmeta::MIRROR) {
        let m = "static pods do not support ephemeral containers";
        *out = vec![FieldError::forbidden(&Path::default(), m)];
        return;
    }
    let path = Path::new("spec").child("ephemeralContainers");
    for o in old.structs_at("spec.ephemeralContainers") {
        let name = quote(o.str_at("name"));
        let n =
            new.structs_at("spec.ephemeralContainers").rev().find(|c| c.str_at("name") == o.str_at("name"));
        let m = match n {
            None => format!("existing ephemeral containers {name} may not be removed\n"),
            Some(n) if n != o => {
                let d = diff::unified(&internal::pretty(o), &internal::pretty(n));
                format!("existing ephemeral containers {name} may not be changed\n{d}")
            }
            Some(_) => continue,
        };
        out.push(FieldError::forbidden(&path, m));
    }
}
