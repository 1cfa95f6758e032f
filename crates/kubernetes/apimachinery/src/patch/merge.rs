//! Merge patch, RFC 7386: `gopkg.in/evanphx/json-patch.v4` (MergePatch, CreateMergePatch) and
//! `k8s.io/apimachinery/pkg/util/jsonmergepatch`.

use super::{PatchError, as_map};
use crate::json::{Json, Map};

/// Applies a merge patch: null deletes, objects merge, everything else replaces.
pub fn merge_patch(doc: &Json, patch: &Json) -> Result<Json, PatchError> {
    if doc.is_null() {
        return Err(PatchError::Strategic("Invalid JSON Document".into()));
    }
    match (doc, patch) {
        (Json::Obj(d), Json::Obj(p)) => {
            let mut d = d.clone();
            merge_docs(&mut d, p);
            Ok(Json::Obj(d))
        }
        (_, Json::Obj(_) | Json::Arr(_)) => Ok(pruned(patch)),
        _ => Err(PatchError::Malformed("Invalid JSON Patch".into())),
    }
}

fn merge_docs(doc: &mut Map, patch: &Map) {
    for (k, v) in patch {
        if v.is_null() {
            doc.remove(k);
            continue;
        }
        match (doc.get_mut(k), v) {
            (Some(Json::Obj(cur)), Json::Obj(p)) => merge_docs(cur, p),
            // A list replaces an object verbatim, including its nulls.
            (Some(cur @ Json::Obj(_)), v) => *cur = v.clone(),
            (_, v) => {
                doc.insert(k.clone(), pruned(v));
            }
        }
    }
}

/// Without null members; null elements of lists stay.
fn pruned(j: &Json) -> Json {
    match j {
        Json::Obj(m) => m.iter().filter(|(_, v)| !v.is_null()).map(|(k, v)| (k.clone(), pruned(v))).collect(),
        Json::Arr(l) => Json::Arr(l.iter().map(pruned).collect()),
        other => other.clone(),
    }
}

/// Rounds through float64 as upstream does, so integers beyond 2^53 lose precision.
fn rounded(j: &Json) -> Json {
    match j {
        Json::Int(i) if i.unsigned_abs() > 1 << 53 => {
            let f = *i as f64;
            if f >= 9_223_372_036_854_775_808.0 { Json::Float(f) } else { Json::Int(f as i64) }
        }
        Json::Float(f) if f.fract() == 0.0 && f.abs() < 9e18 => Json::Int(*f as i64),
        Json::Obj(m) => m.iter().map(|(k, v)| (k.clone(), rounded(v))).collect(),
        Json::Arr(l) => Json::Arr(l.iter().map(rounded).collect()),
        other => other.clone(),
    }
}

fn kind(j: &Json) -> &'static str {
    j.kind_name()
}

/// The merge patch from `a` to `b` (`CreateMergePatch` of two objects).
pub(super) fn diff(a: &Map, b: &Map) -> Map {
    let mut into = Map::new();
    for (k, bv) in b {
        match a.get(k) {
            Some(av) if kind(av) == kind(bv) => match (av, bv) {
                (Json::Obj(x), Json::Obj(y)) => {
                    let d = diff(x, y);
                    if !d.is_empty() {
                        into.insert(k.clone(), Json::Obj(d));
                    }
                }
                _ => {
                    let bv = rounded(bv);
                    if rounded(av) != bv {
                        into.insert(k.clone(), bv);
                    }
                }
            },
            _ => {
                into.insert(k.clone(), rounded(bv));
            }
        }
    }
    for k in a.keys().filter(|k| !b.contains_key(*k)) {
        into.insert(k.clone(), Json::Null);
    }
    into
}

/// Only the nulls of a patch, or all but them. Empty objects are values.
fn filtered(m: &Map, nulls: bool) -> Map {
    let mut out = Map::new();
    for (k, v) in m {
        match v {
            Json::Null => {
                if nulls {
                    out.insert(k.clone(), Json::Null);
                }
            }
            Json::Obj(inner) if !inner.is_empty() => {
                let inner = filtered(inner, nulls);
                if !inner.is_empty() {
                    out.insert(k.clone(), Json::Obj(inner));
                }
            }
            v => {
                if !nulls {
                    out.insert(k.clone(), v.clone());
                }
            }
        }
    }
    out
}

/// Computes the merge patch that `kubectl apply` sends for kinds without a schema. Null means a missing
/// document. Fails if `apiVersion`, `kind` or the name would change.
pub fn create_three_way_json(original: &Json, modified: &Json, current: &Json) -> Result<Json, PatchError> {
    let (o, m, c) = (as_map(original)?, as_map(modified)?, as_map(current)?);
    let additions = filtered(&diff(c, m), false);
    let deletions = filtered(&diff(o, m), true);
    if conflicts(&Json::Obj(additions.clone()), &Json::Obj(deletions.clone())) {
        let text = |m: Map| crate::yaml::from_json(&Json::Obj(m));
        return Err(PatchError::Strategic(format!(
            "patch:\n{}\nconflicts with changes made from original to current:\n{}\n",
            text(additions),
            text(deletions)
        )));
    }
    // The deletions are the document here, and the additions hold no nulls.
    let mut patch = deletions;
    merge_docs(&mut patch, &additions);
    let named = patch.get("metadata").is_some_and(|m| m.get("name").is_some());
    if patch.contains_key("apiVersion") || patch.contains_key("kind") || named {
        let text = "At least one of apiVersion, kind and name was changed";
        return Err(PatchError::Strategic(text.into()));
    }
    Ok(Json::Obj(patch))
}

/// `mergepatch.HasConflicts`: a member that both have with different values.
fn conflicts(a: &Json, b: &Json) -> bool {
    match (a, b) {
        (Json::Obj(x), Json::Obj(y)) => x.iter().any(|(k, v)| y.get(k).is_some_and(|w| conflicts(v, w))),
        (Json::Arr(x), Json::Arr(y)) => x.len() != y.len() || x.iter().zip(y).any(|(v, w)| conflicts(v, w)),
        (a, b) => a != b,
    }
}
