//! Shared by `run` and `expose`: applies `--overrides` to a generated object and creates it.

use crate::Call;
use crate::errors::KubectlError;
use crate::options::{DryRun, with_last_applied};
use crate::resource::builder::Info;
use apimachinery::catalog::{self, Gvk};
use apimachinery::codec::json::FieldValidation;
use apimachinery::json::{Json, Map};
use apimachinery::patch::{PatchError, PatchType};
use gocompat::strconv::quote;

/// Round-trips an object through its Go type, dropping unknown fields.
pub(crate) fn typed(object: &Json) -> Result<Json, KubectlError> {
    let gvk = Gvk::from_api_version(object.str_at("apiVersion"), object.str_at("kind"));
    let (s, _) = apimachinery::codec::json::decode(&gvk, object, FieldValidation::Ignore)
        .map_err(|e| KubectlError::text(e.to_string()))?;
    let mut out = apimachinery::codec::json::encode(&s);
    out.set_at("apiVersion", gvk.api_version());
    out.set_at("kind", gvk.kind);
    Ok(out)
}

/// Applies `--overrides` according to `--override-type`.
pub(crate) fn overridden(call: &Call, object: Json) -> Result<Json, KubectlError> {
    let Some(text) = call.flags.get("overrides").filter(|o| !o.is_empty()) else { return Ok(object) };
    let kind = match call.flags.get("override-type").filter(|t| !t.is_empty()).unwrap_or("merge") {
        "json" => PatchType::Json,
        "merge" => PatchType::Merge,
        "strategic" => PatchType::Strategic,
        other => return Err(KubectlError::text(format!("invalid override type: {other}"))),
    };
    let patch = Json::parse(text.as_bytes()).map_err(|e| match kind {
        PatchType::Merge => KubectlError::text("Invalid JSON Patch"),
        PatchType::Strategic => KubectlError::text("invalid JSON document"),
        PatchType::Json => KubectlError::text(e.message),
    })?;
    let gvk = Gvk::from_api_version(object.str_at("apiVersion"), object.str_at("kind"));
    let new = apimachinery::patch::apply(kind, &gvk, &object, &patch).map_err(|e| match e {
        PatchError::Malformed(_) if kind == PatchType::Merge => KubectlError::text("Invalid JSON Patch"),
        e => KubectlError::text(e.to_string()),
    })?;
    typed(&new)
}

/// `a=b,c=d`
pub(crate) fn parse_labels(text: &str) -> Result<Map, KubectlError> {
    let mut out = Map::new();
    for spec in text.split(',') {
        match spec.split('=').collect::<Vec<_>>().as_slice() {
            ["", _] => return Err(KubectlError::text("unexpected empty label key")),
            [k, v] => out.insert((*k).to_owned(), (*v).into()),
            _ => return Err(KubectlError::text(format!("unexpected label spec: {spec}"))),
        };
    }
    Ok(out)
}

/// Truncates like Go's `int32(n)`.
pub(crate) fn int32(n: i64) -> i64 {
    (n << 32) >> 32
}

/// Creates an object and returns it with its `Info`. A client dry run sends nothing.
pub(crate) async fn create(
    call: &Call,
    mut object: Json,
    manager: &str,
    dry: DryRun,
) -> Result<(Info, Json), KubectlError> {
    let gvk = Gvk::from_api_version(object.str_at("apiVersion"), object.str_at("kind"));
    let Some(resource) = catalog::by_kind(&gvk).cloned() else {
        return Err(KubectlError::text(format!(
            "no matches for kind {} in version {}",
            quote(&gvk.kind),
            quote(&gvk.api_version())
        )));
    };
    let info = Info {
        resource,
        namespace: call.namespace.clone(),
        name: object.str_at("metadata.name").to_owned(),
        list: false,
        query: Vec::new(),
        subresource: String::new(),
        object: Json::Null,
        source: String::new(),
        text: String::new(),
    };
    if dry == DryRun::Client {
        if call.flags.get("namespace").is_some_and(|n| !n.is_empty()) {
            object.set_at("metadata.namespace", call.namespace.as_str());
        }
        return Ok((info, object));
    }
    if call.flags.on("save-config") {
        object = with_last_applied(&object);
    }
    call.record(&mut object);
    let to = info.collection(&call.write_query(manager, "", dry));
    let made = call.http.put("POST", &to, "application/json", &object, "", &info).await?;
    Ok((info, made))
}
