//! The RuntimeClass plugin: applies a runtime's overhead and scheduling constraints to Pods.

use super::Attributes;
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Pod, Toleration};
use apimachinery::types::nodev1::RuntimeClass;
use sim::Ctx;
use storage::Object;

/// Returns whether the overhead is not nil. An empty one counts, which the getter cannot tell.
fn has_overhead(pod: &Pod) -> bool {
    pod.has("spec.overhead")
}

fn reject(a: &Attributes, detail: &str) -> ApiError {
    ApiError::forbidden("", "pods", &a.name, detail)
}

/// Looks up the Pod's RuntimeClass.
async fn class(
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    pod: &Pod,
) -> Result<Option<RuntimeClass>, ApiError> {
    let Some(name) = pod.spec().runtime_class_name().filter(|name| !name.is_empty()) else { return Ok(None) };
    match lister.get(ctx, "", name).await {
        Some(class) => Ok(Some(class)),
        None => Err(reject(a, &format!("pod rejected: RuntimeClass \"{name}\" not found"))),
    }
}

/// Sets the overhead, node selector and tolerations from the RuntimeClass.
pub(super) async fn mutate(
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &mut Object,
) -> Result<(), ApiError> {
    let Some(pod) = obj.downcast_mut::<Pod>().filter(|_| a.creates_object()) else { return Ok(()) };
    let Some(class) = class(lister, ctx, a, pod).await? else { return Ok(()) };
    let overhead = class.overhead().or_zero().pod_fixed();
    if !overhead.is_empty() {
        if has_overhead(pod) && pod.spec().overhead() != overhead {
            let detail = "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead";
            return Err(reject(a, detail));
        }
        pod.spec_mut().set_overhead(overhead.to_map());
    }
    let (spec, scheduling) = (pod.spec_mut(), class.scheduling().or_zero());
    for (key, wanted) in scheduling.node_selector() {
        if let Some(given) = spec.node_selector().get(key).filter(|given| *given != wanted) {
            let detail = format!(
                "conflict: runtimeClass.scheduling.nodeSelector[{key}] = {wanted}; pod.spec.nodeSelector[{key}] = {given}"
            );
            return Err(reject(a, &detail));
        }
    }
    spec.node_selector_mut().extend(scheduling.node_selector());
    if !scheduling.tolerations().is_empty() {
        spec.tolerations_mut().extend(scheduling.tolerations());
        spec.set_tolerations(merged(&spec.tolerations().to_vec()));
    }
    Ok(())
}

/// Rejects overhead that no RuntimeClass defines.
pub(super) async fn validate(
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &Object,
) -> Result<(), ApiError> {
    let Some(pod) = obj.downcast::<Pod>().filter(|_| a.creates_object()) else { return Ok(()) };
    let class = class(lister, ctx, a, pod).await?;
    if has_overhead(pod) && class.is_none_or(|class| class.overhead().is_none()) {
        let detail = "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead";
        return Err(reject(a, detail));
    }
    Ok(())
}

/// Removes the tolerations that another one covers.
fn merged(all: &[Toleration]) -> Vec<Toleration> {
    let mut out: Vec<Toleration> = Vec::new();
    for (i, t) in all.iter().enumerate() {
        let later = all[i + 1..].iter().any(|other| other != t && covers(other, t));
        if !later && !out.iter().any(|other| covers(other, t)) {
            out.push(t.clone());
        }
    }
    out
}

/// Returns whether `other` tolerates everything that `t` does.
fn covers(other: &Toleration, t: &Toleration) -> bool {
    if other == t {
        return true;
    }
    let exists = other.operator() == "Exists";
    let (key, effect) = (other.key(), other.effect());
    if key != t.key() && !(key.is_empty() && exists) {
        return false;
    }
    if effect != t.effect() && !effect.is_empty() {
        return false;
    }
    if effect == "NoExecute"
        && let Some(limit) = other.toleration_seconds()
        && t.toleration_seconds().is_none_or(|s| s > limit)
    {
        return false;
    }
    exists || t.operator() == "Equal" && t.value() == other.value()
}
