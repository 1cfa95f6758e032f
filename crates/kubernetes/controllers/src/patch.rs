//! Builds status patches.

use apimachinery::json;
use apimachinery::json::Json;
use apimachinery::time::Time;
use apimachinery::types::corev1::Pod;
use apimachinery::types::{Marker, Typed};

/// Returns a strategic merge patch with the whole fields of a Pod's or Node's `new` status that differ from `old`.
pub fn status<M: Marker>(old: &Typed<M>, new: &Typed<M>) -> Json {
    let (old, mut changed) = (old.to_json(), new.to_json());
    if let Json::Obj(fields) = &mut changed {
        fields.retain(|name, value| old.get(name) != Some(value));
    }
    json!({"status": changed})
}

/// Returns the `DisruptionTarget` condition of a status patch, which tells why a Pod is about to be deleted.
pub fn disruption_target(pod: &Pod, reason: &str, message: &str, now: Time) -> Json {
    json!({
        "type": "DisruptionTarget", "status": "True", "reason": reason, "message": message,
        "observedGeneration": (pod.metadata().generation()), "lastTransitionTime": (now.to_rfc3339())
    })
}
