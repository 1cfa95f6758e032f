//! The server's handling of ObjectMeta.

use super::ResourceInfo;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::time::Time;
use storage::{Env, Object};

/// Sets the UID and the creation timestamp.
pub fn fill_system_fields(env: &Env, obj: &mut Object) {
    obj.set_creation_timestamp(Some(Time::from_unix(env.unix_seconds())));
    obj.set_uid(&env.uuid());
}

/// Clears the fields that only the server may set.
pub fn wipe_system_fields(obj: &mut Object) {
    obj.set_uid("");
    obj.set_creation_timestamp(None);
    obj.set_deletion_timestamp(None);
    obj.set_deletion_grace(None);
    obj.clear_self_link();
}

/// Removes duplicate owner references, and returns whether there were any.
pub fn dedup_owner_references(obj: &mut Object) -> bool {
    match obj {
        Object::Typed(s) => {
            let mut owners = s.metadata().owner_references().to_vec();
            let changed = dedup(&mut owners);
            if changed && let Some(metadata) = s.object_meta_mut() {
                metadata.set_owner_references(owners);
            }
            changed
        }
        Object::Custom(j) => {
            j.at_mut("metadata.ownerReferences").and_then(Json::as_arr_mut).is_some_and(dedup)
        }
    }
}

fn dedup<T: PartialEq>(list: &mut Vec<T>) -> bool {
    let before = list.len();
    for item in std::mem::take(list) {
        if !list.contains(&item) {
            list.push(item);
        }
    }
    list.len() < before
}

/// Sets the object's namespace to the request's, or clears it for a cluster-scoped resource.
///
/// # Errors
/// 400 if the object names a different namespace.
pub fn match_namespace(info: &ResourceInfo, namespace: &str, obj: &mut Object) -> Result<(), ApiError> {
    let expected = if info.namespaced { namespace } else { "" };
    match obj.namespace() {
        ns if ns == expected => Ok(()),
        ns if ns.is_empty() || expected.is_empty() => {
            obj.set_namespace(expected);
            Ok(())
        }
        _ => Err(ApiError::bad_request(
            "the namespace of the provided object does not match the namespace sent on the request",
        )),
    }
}
