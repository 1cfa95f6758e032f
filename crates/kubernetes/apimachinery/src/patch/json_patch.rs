//! JSON patch (RFC 6902), with the deviations of `gopkg.in/evanphx/json-patch.v4`: negative indices count
//! from the end, `replace` adds a missing member, and `copy` of a missing member or `add` without a value
//! adds null.
//!
//! Not modelled here: upstream's `test` compares scalars by their JSON text (`1.0` differs from `1.00`); this
//! compares values.

use super::{MAX_JSON_PATCH_OPERATIONS, NIL_DEREFERENCE, PatchError};
use crate::json::{Json, Map};
use gocompat::strconv::atoi;

/// Maximum bytes added by all `copy` operations (`JSONPatchMaxCopyBytes`).
const MAX_COPIED: u64 = 3 * 1024 * 1024;

const MISSING: &str = "missing value";

/// Applies the operations of `patch` one after the other.
pub fn json_patch(doc: &Json, patch: &Json) -> Result<Json, PatchError> {
    let ops = match patch {
        Json::Arr(ops) => ops.as_slice(),
        Json::Null => &[],
        other => return Err(no_patch(other.kind_name(), "jsonpatch.Patch")),
    };
    if let Some(bad) = ops.iter().find(|o| !matches!(o, Json::Obj(_) | Json::Null)) {
        return Err(no_patch(bad.kind_name(), "jsonpatch.Operation"));
    }
    if ops.len() > MAX_JSON_PATCH_OPERATIONS {
        return Err(PatchError::TooMany(ops.len()));
    }
    if !matches!(doc, Json::Obj(_) | Json::Arr(_)) {
        let text =
            format!("json: cannot unmarshal {} into Go value of type jsonpatch.partialDoc", doc.kind_name());
        return Err(PatchError::Refused(text));
    }
    let mut doc = doc.clone();
    let mut copied = 0u64;
    static NO_OP: Map = Map::new();
    for op in ops {
        let op = op.as_obj().unwrap_or(&NO_OP);
        one(&mut doc, op, &mut copied).map_err(PatchError::Refused)?;
    }
    Ok(doc)
}

fn no_patch(got: &str, want: &str) -> PatchError {
    PatchError::Malformed(format!("json: cannot unmarshal {got} into Go value of type {want}"))
}

/// Rejects operations that the handler could not decode.
pub(super) fn check_shape(patch: &Json) -> Result<(), PatchError> {
    let refuse = |text: String| Err(PatchError::Malformed(format!("error decoding patch: {text}")));
    let ops = match patch {
        Json::Arr(ops) => ops,
        Json::Null => return Ok(()),
        other => {
            let got = other.kind_name();
            return refuse(format!(
                "json: cannot unmarshal {got} into Go value of type []handlers.jsonPatchOp"
            ));
        }
    };
    for op in ops {
        match op {
            Json::Null => {}
            Json::Obj(m) => {
                for key in ["op", "path", "from"] {
                    match m.get(key) {
                        None | Some(Json::Null | Json::Str(_)) => {}
                        Some(v) => {
                            let got = v.kind_name();
                            return refuse(format!(
                                "json: cannot unmarshal {got} into Go struct field jsonPatchOp.{key} of type string"
                            ));
                        }
                    }
                }
            }
            other => {
                let got = other.kind_name();
                return refuse(format!(
                    "json: cannot unmarshal {got} into Go value of type handlers.jsonPatchOp"
                ));
            }
        }
    }
    Ok(())
}

type OpResult = Result<(), String>;

fn one(doc: &mut Json, op: &Map, copied: &mut u64) -> OpResult {
    let kind = match op.get("op") {
        Some(Json::Str(s)) => s.as_str(),
        _ => "unknown",
    };
    match kind {
        "add" => add(doc, op),
        "remove" => remove(doc, op),
        "replace" => replace(doc, op),
        "move" => move_value(doc, op),
        "test" => test(doc, op),
        "copy" => copy(doc, op, copied),
        other => Err(format!("Unexpected kind: {other}")),
    }
}

/// The text member `key`; the error is the decoder's.
fn text<'a>(op: &'a Map, key: &str, comma: &str) -> Result<&'a str, String> {
    match op.get(key) {
        Some(Json::Str(s)) => Ok(s),
        None | Some(Json::Null) => Err(format!("operation{comma} missing {key} field: {MISSING}")),
        Some(v) => Err(format!("json: cannot unmarshal {} into Go value of type string", v.kind_name())),
    }
}

fn path(op: &Map) -> Result<&str, String> {
    text(op, "path", "")
}

fn value(op: &Map) -> Json {
    op.get("value").cloned().unwrap_or(Json::Null)
}

fn add(doc: &mut Json, op: &Map) -> OpResult {
    let path = path(op).map_err(|_| format!("add operation failed to decode path: {MISSING}"))?;
    let Some((con, key)) = find(doc, path) else {
        return Err(format!("add operation does not apply: doc is missing path: \"{path}\": {MISSING}"));
    };
    con_add(con, &key, value(op)).map_err(|e| format!("error in add for path: '{path}': {e}"))
}

fn remove(doc: &mut Json, op: &Map) -> OpResult {
    let path = path(op).map_err(|_| format!("remove operation failed to decode path: {MISSING}"))?;
    let Some((con, key)) = find(doc, path) else {
        return Err(format!("remove operation does not apply: doc is missing path: \"{path}\": {MISSING}"));
    };
    con_remove(con, &key).map(|_| ()).map_err(|e| format!("error in remove for path: '{path}': {e}"))
}

fn replace(doc: &mut Json, op: &Map) -> OpResult {
    let path = path(op).map_err(|e| format!("replace operation failed to decode path: {e}"))?;
    if path.is_empty() {
        return match op.get("value") {
            Some(v @ (Json::Obj(_) | Json::Arr(_))) => {
                *doc = v.clone();
                Ok(())
            }
            Some(_) => Err("replace operation value must be object or array: %!w(<nil>)".into()),
            None => Err(NIL_DEREFERENCE.into()),
        };
    }
    let Some((con, key)) = find(doc, path) else {
        return Err(format!("replace operation does not apply: doc is missing path: {path}: {MISSING}"));
    };
    match con {
        Json::Obj(m) => {
            m.insert(key, value(op));
        }
        Json::Arr(l) => match index(l.len(), &key) {
            Ok(i) => l[i] = value(op),
            Err(_) => {
                return Err(format!(
                    "replace operation does not apply: doc is missing key: {path}: {MISSING}"
                ));
            }
        },
        _ => {}
    }
    Ok(())
}

fn move_value(doc: &mut Json, op: &Map) -> OpResult {
    let from = text(op, "from", ",").map_err(|e| format!("move operation failed to decode from: {e}"))?;
    let Some((con, key)) = find(doc, from) else {
        return Err(format!("move operation does not apply: doc is missing from path: {from}: {MISSING}"));
    };
    let value = con_remove(con, &key).map_err(|e| format!("error in move for path: '{key}': {e}"))?;
    let path = path(op).map_err(|e| format!("move operation failed to decode path: {e}"))?;
    let Some((con, key)) = find(doc, path) else {
        return Err(format!(
            "move operation does not apply: doc is missing destination path: {path}: {MISSING}"
        ));
    };
    con_add(con, &key, value).map_err(|e| format!("error in move for path: '{path}': {e}"))
}

fn copy(doc: &mut Json, op: &Map, copied: &mut u64) -> OpResult {
    let from = text(op, "from", ",").map_err(|e| format!("copy operation failed to decode from: {e}"))?;
    let Some((con, key)) = find(doc, from) else {
        return Err(format!("copy operation does not apply: doc is missing from path: {from}: {MISSING}"));
    };
    let value = con_get(con, &key).map_err(|e| format!("error in copy for from: '{from}': {e}"))?.clone();
    let path = path(op).map_err(|_| format!("copy operation failed to decode path: {MISSING}"))?;
    let Some((con, key)) = find(doc, path) else {
        return Err(format!(
            "copy operation does not apply: doc is missing destination path: {path}: {MISSING}"
        ));
    };
    if !value.is_null() {
        *copied += value.to_vec().len() as u64;
    }
    if *copied > MAX_COPIED {
        return Err(format!(
            "Unable to complete the copy, the accumulated size increase of copy is {copied}, exceeding the limit {MAX_COPIED}"
        ));
    }
    con_add(con, &key, value).map_err(|e| format!("error while adding value during copy: {e}"))
}

fn test(doc: &mut Json, op: &Map) -> OpResult {
    let path = path(op).map_err(|e| format!("test operation failed to decode path: {e}"))?;
    let failed = || Err(format!("testing value {path} failed: test failed"));
    let want = op.get("value");
    if path.is_empty() {
        let Some(want) = want else { return Err(NIL_DEREFERENCE.into()) };
        return if equal(doc, want)? { Ok(()) } else { failed() };
    }
    let Some((con, key)) = find(doc, path) else {
        return Err(format!("test operation does not apply: is missing path: {path}: {MISSING}"));
    };
    let have = con_get(con, &key).map_err(|e| format!("error in test for path: '{path}': {e}"))?;
    let same = match (have, want) {
        (Json::Null, None | Some(Json::Null)) => true,
        (Json::Null, _) | (_, None) => false,
        (have, Some(want)) => equal(have, want)?,
    };
    if same { Ok(()) } else { failed() }
}

/// Compares like upstream, which panics on a null list element.
fn equal(a: &Json, b: &Json) -> Result<bool, String> {
    match (a, b) {
        (Json::Obj(x), Json::Obj(y)) => {
            if x.len() != y.len() {
                return Ok(false);
            }
            for (k, v) in x {
                match y.get(k) {
                    None => return Ok(false),
                    Some(w) if v.is_null() != w.is_null() => return Ok(false),
                    Some(_) if v.is_null() => {}
                    Some(w) => {
                        if !equal(v, w)? {
                            return Ok(false);
                        }
                    }
                }
            }
            Ok(true)
        }
        (Json::Arr(x), Json::Arr(y)) => {
            if x.len() != y.len() {
                return Ok(false);
            }
            for (v, w) in x.iter().zip(y) {
                if v.is_null() || w.is_null() {
                    return Err(NIL_DEREFERENCE.into());
                }
                if !equal(v, w)? {
                    return Ok(false);
                }
            }
            Ok(true)
        }
        (a, b) => Ok(a == b),
    }
}

/// The container that a path's last token belongs to, and that token.
fn find<'a>(doc: &'a mut Json, path: &str) -> Option<(&'a mut Json, String)> {
    let mut tokens: Vec<&str> = path.split('/').collect();
    if tokens.len() < 2 {
        return None;
    }
    let key = unescape(tokens.pop()?);
    let mut cur = doc;
    for t in &tokens[1..] {
        let t = unescape(t);
        cur = match cur {
            Json::Obj(m) => m.get_mut(&t)?,
            Json::Arr(l) => {
                let i = index(l.len(), &t).ok()?;
                &mut l[i]
            }
            _ => return None,
        };
        if !matches!(cur, Json::Obj(_) | Json::Arr(_)) {
            return None;
        }
    }
    Some((cur, key))
}

/// RFC 6901: `~1` is `/`, `~0` is `~`.
fn unescape(token: &str) -> String {
    let mut out = String::with_capacity(token.len());
    let mut rest = token;
    while let Some(i) = rest.find('~') {
        out.push_str(&rest[..i]);
        let (c, n) = match rest.as_bytes().get(i + 1) {
            Some(b'1') => ('/', 2),
            Some(b'0') => ('~', 2),
            _ => ('~', 1),
        };
        out.push(c);
        rest = &rest[i + n..];
    }
    out.push_str(rest);
    out
}

fn out_of_range<T>(i: i64) -> Result<T, String> {
    Err(format!("Unable to access invalid index: {i}: invalid index referenced"))
}

/// Resolves the index of an existing element.
fn index(len: usize, key: &str) -> Result<usize, String> {
    let i = atoi(key)?;
    let len = len as i64;
    if i >= len || i < -len {
        return out_of_range(i);
    }
    Ok((if i < 0 { i + len } else { i }) as usize)
}

fn con_get<'a>(con: &'a Json, key: &str) -> Result<&'a Json, String> {
    match con {
        Json::Arr(l) => index(l.len(), key).map(|i| &l[i]),
        other => Ok(other.get(key).unwrap_or(&Json::Null)),
    }
}

fn con_add(con: &mut Json, key: &str, value: Json) -> OpResult {
    match con {
        Json::Obj(m) => {
            m.insert(key.to_owned(), value);
        }
        Json::Arr(l) if key == "-" => l.push(value),
        Json::Arr(l) => {
            let i = atoi(key).map_err(|e| format!("value was not a proper array index: '{key}': {e}"))?;
            let places = l.len() as i64 + 1;
            if i >= places || i < -places {
                return out_of_range(i);
            }
            l.insert((if i < 0 { i + places } else { i }) as usize, value);
        }
        _ => {}
    }
    Ok(())
}

fn con_remove(con: &mut Json, key: &str) -> Result<Json, String> {
    match con {
        Json::Obj(m) => {
            m.remove(key).ok_or_else(|| format!("Unable to remove nonexistent key: {key}: {MISSING}"))
        }
        Json::Arr(l) => index(l.len(), key).map(|i| l.remove(i)),
        _ => Ok(Json::Null),
    }
}
