//! Chooses the one field of an object that the page marks until the user points at another.

use crate::provenance::{Provenance, leaves};
use apimachinery::json::Json;
use protocol::query::Origin;

/// How much a field says about its object, from most to least.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Rank {
    Data,
    Image,
    Spec,
    /// Another field outside the metadata, such as a Role's `rules`.
    Content,
    Metadata,
    Name,
    Status,
}

/// Returns `None` for a field that only identifies a type or a namespace, or that is a directive of a patch.
fn rank(path: &str) -> Option<Rank> {
    let (top, last) = (path.split(['.', '[']).next()?, path.rsplit('.').next()?);
    Some(match (top, last) {
        ("data" | "stringData" | "binaryData", _) => Rank::Data,
        (_, "kind" | "apiVersion" | "apiGroup" | "namespace") => return None,
        _ if path.contains('$') => return None,
        ("spec", "image") => Rank::Image,
        ("spec", _) => Rank::Spec,
        _ if matches!(path, "metadata.name" | "metadata.generateName") => Rank::Name,
        ("metadata", _) => Rank::Metadata,
        ("status", _) => Rank::Status,
        _ => Rank::Content,
    })
}

/// Returns the path of the leaf to follow, or `None` if no value is worth marking. `old` is the object that an update
/// replaces.
///
/// A changed field comes first, then one that the user wrote, then the best `Rank`. Among equals the first path in
/// alphabetical order wins, so that a manifest and its stored value agree.
pub fn field(object: &Json, old: Option<&Json>, from: &Provenance) -> Option<String> {
    let (json, old) = (object.to_vec(), old.map(Json::to_vec));
    let (old, by_path) = (old.as_deref().map(leaves), Provenance::default());
    let candidate = |(path, value): (String, &[u8])| {
        let rank = rank(&path).filter(|_| !matches!(value, b"\"\"" | b"{}" | b"[]" | b"null"))?;
        let is_bookkeeping = !matches!(by_path.of(&path, ""), Origin::Unknown | Origin::Status);
        let is_changed = old.as_ref().is_some_and(|old| old.get(&path) != Some(&value));
        let is_users = match from.of(&path, "") {
            _ if is_bookkeeping => return None,
            Origin::User => true,
            // The origin is lost once a controller has updated the object, but no server sets data or an image.
            Origin::Unknown => rank <= Rank::Image,
            _ if is_changed => false,
            _ => return None,
        };
        Some((!is_changed, !is_users, rank, path))
    };
    leaves(&json).into_iter().filter_map(candidate).min().map(|(.., path)| path)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::decode::decode_manifest;

    #[test]
    fn a_manifest_is_followed_by_what_says_most_about_it() {
        for (manifest, expected) in [
            ("type: Opaque\nstringData: {user: a, password: b}", Some("stringData.password")),
            ("data: {a: '', kind: x}", Some("data.kind")),
            ("binaryData: {a.bin: AAE=}", Some("binaryData[\"a.bin\"]")),
            ("spec: {containers: [{args: [a], image: b}]}", Some("spec.containers[0].image")),
            ("metadata: {name: a, labels: {b: c}}\nspec: {size: 3}", Some("spec.size")),
            ("roleRef: {apiGroup: a, kind: Role, name: b}", Some("roleRef.name")),
            ("metadata: {name: a, labels: {b: c}}", Some("metadata.labels.b")),
            ("metadata: {name: a, namespace: b, uid: c}\nspec: {}", Some("metadata.name")),
            ("metadata: {}", None),
            ("data: [", None),
        ] {
            let value = decode_manifest(&format!("apiVersion: v1\nkind: Thing\n{manifest}"), None);
            assert_eq!(value.followed.as_deref(), expected, "{manifest}");
        }
        assert_eq!(decode_manifest(r#"{"level":"info","msg":"starting"}"#, None).followed, None);
    }

    #[test]
    fn an_update_is_followed_by_its_change_but_not_by_the_servers_bookkeeping() {
        let json = |text: &str| apimachinery::yaml::to_json(text.as_bytes()).unwrap();
        let old = json("{metadata: {generation: 1}, data: {a: x, b: x}}");
        let after = |new| field(&json(new), Some(&old), &Provenance::default()).unwrap();
        assert_eq!(after("{metadata: {generation: 2}, data: {a: x, b: z}}"), "data.b");
        assert_eq!(after("{metadata: {labels: {c: d}}, data: {a: x, b: x}}"), "metadata.labels.c");
        assert_eq!(after("{metadata: {generation: 2}, data: {a: x}}"), "data.a");
    }
}
