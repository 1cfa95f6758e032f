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

/// Removes duplicate owner references, and returns their UIDs.
pub fn dedup_owner_references(obj: &mut Object) -> Vec<String> {
    match obj {
        Object::Typed(s) => {
            let mut owners = s.metadata().owner_references().to_vec();
            let removed = dedup(&mut owners);
            if !removed.is_empty()
                && let Some(metadata) = s.object_meta_mut()
            {
                metadata.set_owner_references(owners);
            }
            removed.iter().map(|owner| owner.uid().to_owned()).collect()
        }
        Object::Custom(j) => {
            let removed = j.at_mut("metadata.ownerReferences").and_then(Json::as_arr_mut).map(dedup);
            removed.iter().flatten().map(|owner| owner.str_at("uid").to_owned()).collect()
        }
    }
}

/// Removes and returns the items that equal an earlier one.
fn dedup<T: PartialEq>(list: &mut Vec<T>) -> Vec<T> {
    let mut removed = Vec::new();
    for item in std::mem::take(list) {
        if list.contains(&item) {
            removed.push(item);
        } else {
            list.push(item);
        }
    }
    removed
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
