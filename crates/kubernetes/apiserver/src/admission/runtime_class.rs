//! The RuntimeClass plugin: applies a runtime's overhead and scheduling constraints to Pods.

use super::{Attributes, Verb};
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::object::Struct;
use sim::Ctx;
use std::rc::Rc;
use storage::Object;

fn applies(a: &Attributes) -> bool {
    a.core("pods") && a.verb == Verb::Create && a.subresource.is_empty()
}

fn reject(a: &Attributes, detail: &str) -> ApiError {
    ApiError::forbidden("", "pods", &a.name, detail)
}

/// Looks up the Pod's RuntimeClass.
async fn class(
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    pod: &Struct,
) -> Result<Option<Rc<Object>>, ApiError> {
    let name = pod.str_at("spec.runtimeClassName");
    if name.is_empty() {
        return Ok(None);
    }
    let found = lister.find(ctx, "node.k8s.io", "runtimeclasses", "", name).await;
    match found {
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
    let Object::Typed(pod) = obj else { return Ok(()) };
    if !applies(a) {
        return Ok(());
    }
    let class = class(lister, ctx, a, pod).await?;
    let Some(class) = class.as_ref().and_then(|c| c.typed()) else { return Ok(()) };
    if let Some(overhead) = class.map_at("overhead.podFixed") {
        if pod.map_at("spec.overhead").is_some_and(|given| given != overhead) {
            return Err(reject(
                a,
                "pod rejected: Pod's Overhead doesn't match RuntimeClass's defined Overhead",
            ));
        }
        pod.set_at("spec.overhead", overhead.clone());
    }
    let mut selector = pod.str_map_at("spec.nodeSelector");
    for (key, wanted) in class.str_map_at("scheduling.nodeSelector") {
        let given = selector.entry(key.clone()).or_insert_with(|| wanted.clone());
        if *given != wanted {
            let detail = format!(
                "conflict: runtimeClass.scheduling.nodeSelector[{key}] = {wanted}; pod.spec.nodeSelector[{key}] = {given}"
            );
            return Err(reject(a, &detail));
        }
    }
    if !selector.is_empty() {
        pod.set_at("spec.nodeSelector", selector);
    }
    let more: Vec<Struct> = class.structs_at("scheduling.tolerations").cloned().collect();
    if !more.is_empty() {
        let all: Vec<Struct> = pod.structs_at("spec.tolerations").cloned().chain(more).collect();
        pod.set_at("spec.tolerations", merged(&all));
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
    let Some(pod) = obj.typed().filter(|_| applies(a)) else { return Ok(()) };
    let class = class(lister, ctx, a, pod).await?;
    let defined = class.as_ref().and_then(|c| c.typed()).is_some_and(|c| c.has("overhead"));
    if pod.has("spec.overhead") && !defined {
        let detail = "pod rejected: Pod Overhead set without corresponding RuntimeClass defined Overhead";
        return Err(reject(a, detail));
    }
    Ok(())
}

/// Removes the tolerations that another one covers.
fn merged(all: &[Struct]) -> Vec<Struct> {
    let mut out: Vec<Struct> = Vec::new();
    for (i, t) in all.iter().enumerate() {
        let later = all[i + 1..].iter().any(|other| other != t && covers(other, t));
        if !later && !out.iter().any(|other| covers(other, t)) {
            out.push(t.clone());
        }
    }
    out
}

/// Returns whether `other` tolerates everything that `t` does.
fn covers(other: &Struct, t: &Struct) -> bool {
    if other == t {
        return true;
    }
    let exists = other.str_at("operator") == "Exists";
    let (key, effect) = (other.str_at("key"), other.str_at("effect"));
    if key != t.str_at("key") && !(key.is_empty() && exists) {
        return false;
    }
    if effect != t.str_at("effect") && !effect.is_empty() {
        return false;
    }
    if effect == "NoExecute"
        && let Some(limit) = other.int_at("tolerationSeconds")
        && t.int_at("tolerationSeconds").is_none_or(|s| s > limit)
    {
        return false;
    }
    exists || t.str_at("operator") == "Equal" && t.str_at("value") == other.str_at("value")
}
