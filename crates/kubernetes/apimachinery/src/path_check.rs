//! Finds misspelled string paths while tests run. Otherwise, such a path just reads as an unset field.
//!
//! It covers every [`Struct`](crate::object::Struct), and each [`Json`] that is a whole object of a built-in kind.

use crate::json::{Elem, Json};
use crate::schema::{Kind, TypeId, schema};
use std::cell::RefCell;
use std::collections::BTreeSet;

/// Paths that name no field, each after the name of the type that it was used on.
pub type UnknownPaths = BTreeSet<(&'static str, String)>;

thread_local! {
    /// `None` while the check is off.
    static UNKNOWN: RefCell<Option<UnknownPaths>> = const { RefCell::new(None) };
}

/// Starts to collect the unknown paths that this thread uses.
pub fn start() {
    UNKNOWN.set(Some(UnknownPaths::new()));
}

/// Stops collecting, and returns the unknown paths since [`start`].
pub fn finish() -> UnknownPaths {
    UNKNOWN.take().unwrap_or_default()
}

/// Returns whether `path` leads to a field or element of the type. Anything may be inside raw JSON.
pub fn names_field(ty: TypeId, path: &str) -> bool {
    let mut kind = &Kind::Struct(ty);
    for step in Elem::iter(path) {
        kind = match (kind, step) {
            (Kind::Struct(ty), Elem::Key(name)) => match schema().ty(*ty).field(&name) {
                Some(field) => &field.kind,
                None => return false,
            },
            (Kind::List(item) | Kind::WrappedList(item), Elem::Index(_)) | (Kind::Map(item), _) => item,
            (Kind::RawExtension | Kind::FieldsV1 | Kind::Json, _) => return true,
            (Kind::PropsOrArray(_) | Kind::PropsOrBool(_) | Kind::PropsOrStrings(_), _) => return true,
            _ => return false,
        };
    }
    true
}

pub(crate) fn check_struct(ty: TypeId, path: &str) {
    check(|| Some(ty), path);
}

pub(crate) fn check_json(object: &Json, path: &str) {
    let ty = || {
        // A reference to an object has a kind too, but no metadata.
        let (kind, _) = (object.get("kind")?.as_str()?, object.get("metadata")?);
        let api_version = object.get("apiVersion")?.as_str()?;
        let (group, version) = api_version.split_once('/').unwrap_or(("", api_version));
        schema().kind(group, version, kind).map(|ty| ty.id)
    };
    check(ty, path);
}

fn check(ty: impl FnOnce() -> Option<TypeId>, path: &str) {
    UNKNOWN.with_borrow_mut(|unknown| {
        if let Some(unknown) = unknown
            && let Some(ty) = ty().filter(|ty| !names_field(*ty, path))
        {
            unknown.insert((schema().ty(ty).name, path.to_owned()));
        }
    });
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::object::Struct;
    use crate::{json, view};

    #[test]
    fn only_paths_outside_the_objects_schema_are_collected() {
        let mut node = Struct::new(view::Node::TYPE);
        let pod = json!({"apiVersion": "v1", "kind": "Pod", "metadata": {}});
        start();
        assert!(!node.has("spec.taints[0].key") && !node.has("spec.nodeName") && !node.set("specs", 1));
        assert_eq!([pod.at("spec.nodeName"), pod.at("spec.affinity.nodeAfinity")], [None, None]);
        assert_eq!(json!({"apiVersion": "v1", "kind": "Pod"}).at("name"), None);
        let found: Vec<_> = finish().iter().map(|(ty, path)| format!("{ty} {path}")).collect();
        assert_eq!(
            found,
            ["core/v1.Node spec.nodeName", "core/v1.Node specs", "core/v1.Pod spec.affinity.nodeAfinity"]
        );
    }
}
