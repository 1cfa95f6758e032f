//! The server's handling of ObjectMeta.

use super::ResourceInfo;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::object::Value;
use storage::{Env, Object};

/// Sets the UID and the creation timestamp.
pub fn fill_system_fields(env: &Env, obj: &mut Object) {
    obj.set_time("metadata.creationTimestamp", env.unix_seconds());
    let uid = env.uuid();
    obj.set_str("metadata.uid", &uid);
}

/// Clears the fields that only the server may set.
pub fn wipe_system_fields(obj: &mut Object) {
    for path in [
        "metadata.uid",
        "metadata.creationTimestamp",
        "metadata.deletionTimestamp",
        "metadata.deletionGracePeriodSeconds",
        "metadata.selfLink",
        "metadata.resourceVersion",
    ] {
        obj.remove_at(path);
    }
}

/// Removes duplicate owner references, and returns whether there were any.
pub fn dedup_owner_references(obj: &mut Object) -> bool {
    match obj {
        Object::Typed(s) => {
            let list = s.list_at("metadata.ownerReferences");
            let mut kept: Vec<Value> = Vec::new();
            for o in list {
                if !kept.contains(o) {
                    kept.push(o.clone());
                }
            }
            if kept.len() == list.len() {
                return false;
            }
            s.set_at("metadata.ownerReferences", kept);
            true
        }
        Object::Custom(j) => {
            let list = j.items_at("metadata.ownerReferences");
            let mut kept: Vec<Json> = Vec::new();
            for o in list {
                if !kept.contains(o) {
                    kept.push(o.clone());
                }
            }
            if kept.len() == list.len() {
                return false;
            }
            j.set_at("metadata.ownerReferences", Json::Arr(kept));
            true
        }
    }
}

/// Sets the object's namespace to the request's, or clears it for a cluster-scoped resource.
///
/// # Errors
/// 400 if the object names a different namespace.
pub fn match_namespace(info: &ResourceInfo, namespace: &str, obj: &mut Object) -> Result<(), ApiError> {
    let expected = if info.namespaced { namespace } else { "" };
    match obj.namespace() {
        ns if ns == expected => Ok(()),
        "" => {
            obj.set_str("metadata.namespace", expected);
            Ok(())
        }
        _ if expected.is_empty() => {
            obj.set_str("metadata.namespace", "");
            Ok(())
        }
        _ => Err(ApiError::bad_request(
            "the namespace of the provided object does not match the namespace sent on the request",
        )),
    }
}
