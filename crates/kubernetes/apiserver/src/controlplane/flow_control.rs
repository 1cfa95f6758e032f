//! Reverts changes to the default FlowSchemas and priority levels (`pkg/registry/flowcontrol/ensurer`).
//!
//! The server owns an object's spec if its `autoupdate-spec` annotation is true, or if it has none and the spec was
//! never changed.

use super::LoopbackClient;
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::object::Struct;
use apimachinery::types::OrZero;
use apimachinery::types::flowcontrolv1::{FlowSchema, PriorityLevelConfiguration};
use gocompat::strconv::parse_bool;

const GROUP: &str = "flowcontrol.apiserver.k8s.io";
const MANAGER: &str = "api-priority-and-fairness-config-producer-v1";
const AUTO_UPDATE: &str = "apf.kubernetes.io/autoupdate-spec";
/// The objects that the server owns regardless of their annotation.
const MANDATORY: [&str; 2] = ["exempt", "catch-all"];

/// Restores the objects that the server owns from `defaults`, and deletes those that are not among them.
pub(super) async fn reconcile(client: &LoopbackClient, defaults: &[&Struct]) -> Result<(), ApiError> {
    for resource in ["prioritylevelconfigurations", "flowschemas"] {
        for stored in client.registries.list(GROUP, resource, "") {
            let Some(object) = stored.typed() else { continue };
            if let Some(default) =
                defaults.iter().find(|d| d.kind() == object.kind() && d.name() == object.name())
            {
                client.update_if_changed(&stored, revise(object.clone(), default), MANAGER).await?;
            } else if auto_update(object) == Some(true) {
                client.delete(object).await?;
            }
        }
    }
    Ok(())
}

fn auto_update(object: &Struct) -> Option<bool> {
    parse_bool(object.annotation(AUTO_UPDATE)?).ok()
}

/// Records who owns the spec, and restores it if that is the server (`ReviseIfNeeded`).
fn revise(mut object: Struct, default: &Struct) -> Struct {
    let annotated = auto_update(&object);
    let is_unchanged = object.metadata().generation() == 1;
    let is_owned = MANDATORY.contains(&default.name()) || annotated.unwrap_or(is_unchanged);
    if annotated != Some(is_owned)
        && let Some(metadata) = object.object_meta_mut()
    {
        metadata.annotations_mut().insert(AUTO_UPDATE, is_owned.to_string());
    }
    if is_owned && let Some(schema) = object.downcast_mut::<FlowSchema>() {
        schema.set_spec(default.downcast::<FlowSchema>().or_zero().spec());
    } else if is_owned && let Some(level) = object.downcast_mut::<PriorityLevelConfiguration>() {
        let spec = default.downcast::<PriorityLevelConfiguration>().or_zero().spec();
        // The shares of the exempt priority level are the administrator's.
        if spec.exempt().is_none() || level.spec().exempt().is_none() {
            level.set_spec(spec);
        }
    }
    object
}
