//! Encodes objects, lists, watch events and errors in the request's version and the negotiated format.
//!
//! Upstream: `transformResponseObject` and `watchEncoder` in `endpoints/handlers/response.go`.

use super::Call;
use super::negotiation::{Output, Representation};
use super::scope::Scope;
use crate::registry::default_on_read;
use crate::request::IncludeObject;
use api::printers;
use apimachinery::catalog::Gvk;
use apimachinery::codec::{json, proto};
use apimachinery::errors::{ApiError, StatusReason};
use apimachinery::json::{Json, indent_text};
use apimachinery::object::{Struct, Value};
use apimachinery::types::flowcontrolv1::FlowSchema;
use apimachinery::types::metav1::{ListMeta, PartialObjectMetadata, PartialObjectMetadataList, Status};
use bytes::Bytes;
use gocompat::strconv::quote;
use std::rc::Rc;
use storage::conversion::internal_type;
use storage::{EventType, ListResult, MediaType, Object, OptionalSpan, WatchEvent};
use trace::{Attribute, Stage};
use wire::http::Response;

/// Converts an object to the request's version.
fn versioned(scope: &Scope, obj: &Object) -> Result<Object, ApiError> {
    match obj {
        // A subresource may respond with another kind.
        Object::Typed(s) if s.kind() != scope.gvk.kind => Ok(obj.clone()),
        _ => {
            let mut converted = scope.registry.convert(obj, &scope.gvk)?;
            default_on_read(&mut converted);
            Ok(converted)
        }
    }
}

/// Gives serialized JSON its negotiated form, and leaves protobuf as it is.
fn finish(output: Output, mut body: Vec<u8>) -> Vec<u8> {
    match output.media {
        MediaType::Protobuf => body,
        MediaType::Yaml => {
            let j = Json::parse(&body).unwrap_or_default();
            apimachinery::yaml::from_json(&j).into_bytes()
        }
        _ if output.pretty => indent_text(&body, "  "),
        _ => {
            body.push(b'\n');
            body
        }
    }
}

/// Builds a response from an encoded body.
pub fn raw_response(status: u16, content_type: &str, body: impl Into<Bytes>) -> Response {
    Response::new(status).with_header("Content-Type", content_type).with_body(body)
}

/// Builds the plain-text 404 of Go's HTTP server.
pub fn page_not_found() -> Response {
    raw_response(404, "text/plain; charset=utf-8", "404 page not found\n")
        .with_header("X-Content-Type-Options", "nosniff")
}

/// Returns a Status that reports success.
pub fn success() -> Status {
    Status::new().with_status("Success")
}

/// Serializes a built-in kind as protobuf or compact JSON.
fn serialize_typed(output: Output, s: &Struct) -> Vec<u8> {
    if output.media == MediaType::Protobuf { proto::encode(&s.gvk(), s) } else { json::to_text(s) }
}

/// Encodes an object or its metadata. A Table needs a [`Scope`]; see [`object`].
///
/// # Errors
/// Fails if the metadata of a list was requested, or [`check_json`] does.
pub fn encode_object(output: Output, obj: &Object) -> Result<Vec<u8>, ApiError> {
    Ok(finish(output, serialize(output, obj)?))
}

/// Fails if a response in this format would include JSON text that has been damaged in storage.
pub fn check_json(output: Output, obj: &Object) -> Result<(), ApiError> {
    let Some(typed) = obj.typed().filter(|_| output.media != MediaType::Protobuf) else { return Ok(()) };
    let whole = output.convert == Representation::Object;
    json::check_embedded(if whole { typed } else { typed.metadata().as_struct() }).map_err(ApiError::raw)
}

/// Serializes an object or its metadata as protobuf or compact JSON.
fn serialize(output: Output, obj: &Object) -> Result<Vec<u8>, ApiError> {
    check_json(output, obj)?;
    let protobuf = output.media == MediaType::Protobuf;
    match (output.convert, obj) {
        // An unstructured object passes upstream's test for a list, and fails later.
        (Representation::PartialMetadataList, Object::Custom(_)) => {
            Err(ApiError::raw("content is not a list"))
        }
        (Representation::PartialMetadataList, Object::Typed(s)) => {
            Err(wrong_representation("PartialObjectMetadataList", "not a list", &internal_type(&s.gvk())))
        }
        (Representation::PartialMetadata, _) => Ok(serialize_typed(output, &partial(obj))),
        (_, Object::Typed(s)) => Ok(serialize_typed(output, s)),
        (_, Object::Custom(_)) if protobuf => Err(ApiError::not_acceptable(&["application/json"])),
        _ => Ok(obj.to_text()),
    }
}

fn wrong_representation(requested: &str, actual: &str, go_type: &str) -> ApiError {
    let message = format!("you requested {requested}, but the requested object is {actual} (*{go_type})");
    ApiError::new(406, StatusReason::NotAcceptable, message)
}

/// Encodes an error as a Status. `output` is `None` if negotiation failed.
pub fn error_response(output: Option<Output>, e: &ApiError) -> Response {
    let output =
        output.unwrap_or(Output { media: MediaType::Json, convert: Representation::Object, pretty: true });
    let body = finish(output, serialize_typed(output, &e.to_status()));
    let mut resp = raw_response(e.code, output.media.name(), body);
    if let Some(s) = e.retry_after() {
        resp.headers.push(("Retry-After".into(), s.to_string()));
    }
    resp
}

/// Describes an error response in the trace.
pub fn error_attribute(e: &ApiError) -> Attribute {
    Attribute::ErrorResponse { code: e.code, reason: e.reason.as_str().into(), message: e.message.clone() }
}

/// Responds with a success Status.
pub async fn status(call: &Call, output: Output, code: u16, status: Status) -> Result<Response, ApiError> {
    let span = call.deps.env.stage(call.ctx, Stage::Response).await;
    span.record(|| Attribute::Response { code, content_type: None });
    let body: Bytes = finish(output, serialize_typed(output, &status)).into();
    span.record_output(|| body.clone());
    Ok(raw_response(code, output.media.name(), body))
}

/// Responds with one object.
pub async fn object(
    call: &Call,
    scope: &Scope,
    output: Output,
    status: u16,
    obj: &Object,
) -> Result<Response, ApiError> {
    let span = call.deps.env.stage(call.ctx, Stage::Response).await;
    span.record(|| Attribute::Response { code: status, content_type: Some(output.media.name().into()) });
    span.record_input_object(obj);
    let displayed =
        versioned(scope, obj).inspect_err(|e| span.record(|| Attribute::Failed(e.message.clone())))?;
    let body: Bytes = match output.convert {
        Representation::Table => {
            let meta = ListMeta::new().with_resource_version(obj.resource_version_text());
            table(call, scope, &[Rc::new(obj.clone())], &meta, TablePart::Whole)
                .map(|body| finish(output, body))
        }
        _ => encode_object(output, &displayed),
    }
    .inspect_err(|e| span.record(|| Attribute::Failed(e.message.clone())))?
    .into();
    span.record_output(|| body.clone());
    Ok(raw_response(status, output.media.name(), body))
}

/// Responds with a list.
pub async fn list(
    call: &Call,
    scope: &Scope,
    output: Output,
    list: &ListResult,
) -> Result<Response, ApiError> {
    if output.convert == Representation::PartialMetadata {
        let custom = scope.registry.crd.is_some();
        let item = if custom { "unstructured.Unstructured".into() } else { internal_type(&scope.gvk) };
        return Err(wrong_representation("PartialObjectMetadata", "a list", &format!("{item}List")));
    }
    let span = call.deps.env.stage(call.ctx, Stage::Response).await;
    // A list that is not from storage has no revision.
    let version = if list.revision == 0 { String::new() } else { list.revision.to_string() };
    let meta = ListMeta::new()
        .with_resource_version(version)
        .with_continue(&list.continue_token)
        .with_remaining_item_count(list.remaining);
    // If the client does not accept gzip, or has been sent 128 kB, upstream has begun a 200 response by then.
    let mut items = list.items.iter().filter(|_| output.convert != Representation::Table);
    let damage = items.find_map(|obj| check_json(output, obj).err());
    span.record(|| Attribute::Response { code: 200, content_type: Some(output.media.name().into()) });
    let body = match (output.convert, damage) {
        (_, Some(error)) => Err(error),
        (Representation::Table, _) => table(call, scope, &list.items, &meta, TablePart::Whole),
        _ => serialize_list(scope, output, &list.items, meta),
    }
    .inspect_err(|e| span.record(|| Attribute::Failed(e.message.clone())))?;
    let body: Bytes = finish(output, body).into();
    span.record(|| Attribute::ResponseSize(body.len()));
    span.record_output(|| body.clone());
    Ok(raw_response(200, output.media.name(), body))
}

/// Serializes a list of objects or of their metadata as protobuf or compact JSON.
fn serialize_list(
    scope: &Scope,
    output: Output,
    items: &[Rc<Object>],
    meta: ListMeta,
) -> Result<Vec<u8>, ApiError> {
    let mut items = items.iter().map(|obj| versioned(scope, obj)).collect::<Result<Vec<_>, _>>()?;
    if output.convert == Representation::PartialMetadataList {
        let list = PartialObjectMetadataList::new().with_metadata(meta).with_items(items.iter().map(partial));
        return Ok(serialize_typed(output, &list));
    }
    if let Some(crd) = &scope.registry.crd {
        let mut list = apimachinery::json!({
            "apiVersion": (scope.gvk.api_version()),
            "kind": (crd.list_kind.as_str()),
            "metadata": (meta.to_json()),
            "items": (Json::Arr(items.iter().map(Object::to_json).collect())),
        });
        list.set_at("metadata.continue", meta.r#continue()); // even if it is empty
        return Ok(list.to_vec());
    }
    if output.media != MediaType::Protobuf {
        // The items of a built-in kind have no `kind` and `apiVersion`. Protobuf omits them anyway.
        items.iter_mut().filter_map(Object::typed_mut).for_each(|item| item.set_gvk(&Gvk::new("", "", "")));
    }
    let gvk = Gvk::new(&scope.gvk.group, &scope.gvk.version, &format!("{}List", scope.gvk.kind));
    let mut list = Struct::of_kind(&gvk).ok_or_else(ApiError::no_such_resource)?;
    list.set("metadata", meta);
    list.set(
        "items",
        Value::List(items.iter().filter_map(Object::typed).cloned().map(Value::from).collect()),
    );
    Ok(serialize_typed(output, &list))
}

fn partial(obj: &Object) -> PartialObjectMetadata {
    PartialObjectMetadata::new().with_metadata(obj.metadata().into_owned())
}

/// The place of a Table in its response.
#[derive(Clone, Copy)]
enum TablePart {
    Whole,
    /// A watch event. Only the `first` has column definitions.
    Event {
        first: bool,
        initial_events_end: bool,
    },
}

/// Encodes objects as a Table.
fn table(
    call: &Call,
    scope: &Scope,
    items: &[Rc<Object>],
    meta: &ListMeta,
    part: TablePart,
) -> Result<Vec<u8>, ApiError> {
    let include = match (IncludeObject::parse(&call.query)?, part) {
        // The client needs the annotation of this bookmark.
        (IncludeObject::None, TablePart::Event { initial_events_end: true, .. }) => IncludeObject::Metadata,
        (requested, _) => requested,
    };
    let printer = match scope.registry.crd.as_ref().and_then(|crd| crd.served(&scope.gvk.version)) {
        Some(version) => printers::Printer::custom(&version.columns),
        None => printers::Printer::builtin(&scope.gvk),
    };
    let now = call.deps.env.unix_seconds();
    let mut out = b"{\"kind\":\"Table\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":".to_vec();
    out.extend(json::to_text(meta.as_struct()));
    out.extend_from_slice(b",\"columnDefinitions\":");
    match part {
        TablePart::Event { first: false, .. } => out.extend_from_slice(b"null"),
        _ => printer.columns_text(&mut out),
    }
    out.extend_from_slice(b",\"rows\":[");
    let mut items: Vec<&Rc<Object>> = items.iter().collect();
    if scope.gvk.kind == "FlowSchema" {
        items.sort_by_key(|o| o.downcast::<FlowSchema>().map(|schema| schema.spec().matching_precedence()));
    }
    let displayed = items.iter().map(|obj| versioned(scope, obj)).collect::<Result<Vec<_>, _>>()?;
    // The printers of built-in kinds read the hub version.
    let printed: Vec<Json> = match scope.registry.crd {
        Some(_) => displayed.iter().map(|obj| obj.to_json()).collect(),
        None => items.iter().map(|obj| obj.to_json()).collect(),
    };
    let rows = printer.rows(&printed, call.info.verb == "list", now);
    for (i, (cells, (displayed, json))) in rows.into_iter().zip(displayed.iter().zip(&printed)).enumerate() {
        if i > 0 {
            out.push(b',');
        }
        out.extend_from_slice(b"{\"cells\":");
        out.extend(Json::Arr(cells).to_vec());
        if let Some(c) = printers::row_condition(&scope.gvk, json) {
            out.extend_from_slice(b",\"conditions\":");
            out.extend_from_slice(c.as_bytes());
        }
        if let Some(typed) = displayed.typed().filter(|_| include != IncludeObject::None) {
            let wrap =
                |cause| format!("json: error calling MarshalJSON for type runtime.RawExtension: {cause}");
            let included =
                if include == IncludeObject::Object { typed } else { typed.metadata().as_struct() };
            json::check_embedded(included).map_err(|cause| ApiError::raw(wrap(cause)))?;
        }
        match include {
            IncludeObject::None => out.extend_from_slice(b",\"object\":null"),
            IncludeObject::Object => {
                out.extend_from_slice(b",\"object\":");
                out.extend(displayed.to_text());
            }
            IncludeObject::Metadata => {
                out.extend_from_slice(b",\"object\":");
                out.extend(json::to_text(&partial(displayed)));
            }
        }
        out.push(b'}');
    }
    out.extend_from_slice(b"]}");
    Ok(out)
}

pub fn event_name(kind: EventType) -> &'static str {
    match kind {
        EventType::Added => "ADDED",
        EventType::Modified => "MODIFIED",
        EventType::Deleted => "DELETED",
        EventType::Bookmark => "BOOKMARK",
    }
}

/// Encodes a watch event. Only the `first` Table event has column definitions.
pub fn watch_event(
    call: &Call,
    scope: &Scope,
    output: Output,
    e: &WatchEvent,
    first: bool,
) -> Result<Bytes, ApiError> {
    let obj = match &e.object {
        Some(o) => o.clone(),
        None => Rc::new(bookmark(scope, e)),
    };
    let displayed = versioned(scope, &obj)?;
    let object = match output.convert {
        Representation::Table => {
            let meta = ListMeta::new().with_resource_version(obj.resource_version_text());
            let part = TablePart::Event { first, initial_events_end: e.initial_events_end };
            table(call, scope, std::slice::from_ref(&obj), &meta, part)?
        }
        _ => serialize(output, &displayed)?,
    };
    Ok(frame_event(output, event_name(e.kind), &object))
}

/// Wraps a serialized object in a WatchEvent: a line of JSON, or a protobuf message after its length.
fn frame_event(output: Output, kind: &str, object: &[u8]) -> Bytes {
    if output.media != MediaType::Protobuf {
        return [format!(r#"{{"type":"{kind}","object":"#).as_bytes(), object, b"}\n"].concat().into();
    }
    let mut body = Vec::new();
    proto::put_bytes(&mut body, 1, kind.as_bytes());
    proto::put_message(&mut body, 2, |raw| proto::put_bytes(raw, 1, object));
    let mut out = u32::try_from(body.len()).unwrap_or(u32::MAX).to_be_bytes().to_vec();
    out.extend(body);
    out.into()
}

fn bookmark(scope: &Scope, e: &WatchEvent) -> Object {
    let gvk = &scope.registry.info.hub;
    let zero = api::strategy::zero_value(gvk).filter(|_| scope.registry.crd.is_none());
    let mut metadata = zero.as_ref().map(|s| s.metadata().clone()).unwrap_or_default();
    metadata.set_resource_version(e.revision.to_string());
    if e.initial_events_end {
        metadata.annotations_mut().insert("k8s.io/initial-events-end", "true");
    }
    if let Some(mut s) = zero
        && let Some(empty) = s.object_meta_mut()
    {
        *empty = metadata;
        return Object::Typed(s);
    }
    let mut custom = PartialObjectMetadata::new().with_metadata(metadata);
    custom.set_gvk(&scope.gvk);
    Object::Custom(custom.to_json())
}

/// Encodes an ERROR event.
pub fn watch_error(output: Output, e: &ApiError) -> Bytes {
    frame_event(output, "ERROR", &serialize_typed(output, &e.to_status()))
}

/// Adds the headers that every response carries.
pub(crate) fn common_headers(call: &Call, resp: &mut Response) {
    let audit = call.req.header("audit-id").map_or_else(|| call.deps.env.uuid(), str::to_owned);
    let mut head =
        vec![("Audit-Id".to_owned(), audit), ("Cache-Control".to_owned(), "no-cache, private".to_owned())];
    head.append(&mut resp.headers);
    for (name, uid) in ["Flowschema", "Prioritylevel"].iter().zip(call.flow.iter().flatten()) {
        head.push((format!("X-Kubernetes-Pf-{name}-Uid"), uid.clone()));
    }
    for w in call.warnings.borrow().iter() {
        head.push(("Warning".to_owned(), format!("299 - {}", quote(w))));
    }
    head.push(("Date".to_owned(), http_date(call.deps.env.unix_seconds())));
    resp.headers = head;
}

/// Formats a time like `Thu, 01 Jan 2026 00:00:00 GMT`.
fn http_date(unix: i64) -> String {
    const DAYS: [&str; 7] = ["Thu", "Fri", "Sat", "Sun", "Mon", "Tue", "Wed"];
    const MONTHS: [&str; 12] =
        ["Jan", "Feb", "Mar", "Apr", "May", "Jun", "Jul", "Aug", "Sep", "Oct", "Nov", "Dec"];
    let (y, m, d, h, mi, s) = apimachinery::time::civil(unix);
    let day = DAYS[unix.div_euclid(86_400).rem_euclid(7) as usize];
    let month = MONTHS[(m.clamp(1, 12) - 1) as usize];
    format!("{day}, {d:02} {month} {y:04} {h:02}:{mi:02}:{s:02} GMT")
}

#[cfg(test)]
mod tests {
    use super::http_date;

    #[test]
    fn dates() {
        assert_eq!(http_date(1_767_225_600), "Thu, 01 Jan 2026 00:00:00 GMT");
    }
}
