//! Encodes objects, lists, watch events and errors in the request's version and the negotiated format.

use super::Call;
use super::negotiation::{Output, Representation};
use super::scope::Scope;
use api::printers;
use apimachinery::catalog::Gvk;
use apimachinery::codec::{json, proto};
use apimachinery::errors::ApiError;
use apimachinery::json::{Json, append_string, indent_text};
use apimachinery::object::{Struct, Value};
use apimachinery::schema::Kind;
use apimachinery::view::ObjectMeta;
use bytes::Bytes;
use gocompat::strconv::quote;
use std::borrow::Cow;
use std::rc::Rc;
use storage::conversion::internal_type;
use storage::{EventType, ListResult, MediaType, Object, OptionalSpan, WatchEvent};
use trace::{Attribute, Stage};
use wire::http::Response;

/// Converts an object to the request's version.
fn versioned(scope: &Scope, obj: &Object) -> Result<Object, ApiError> {
    match obj {
        // A subresource may respond with another kind.
        Object::Typed(s) if s.str_at("kind") != scope.gvk.kind => Ok(obj.clone()),
        _ => Ok(scope.registry.convert(obj, &scope.gvk)?),
    }
}

/// Converts each item to the request's version and passes it to `encode`.
fn encode_items<T>(
    scope: &Scope,
    list: &ListResult,
    encode: impl Fn(Object) -> T,
) -> Result<Vec<T>, ApiError> {
    list.items.iter().map(|obj| versioned(scope, obj).map(&encode)).collect()
}

/// Formats JSON text for a response that is not protobuf.
fn finish(output: Output, json: Vec<u8>) -> Vec<u8> {
    match output.media {
        MediaType::Yaml => {
            let j = Json::parse(&json).unwrap_or_default();
            apimachinery::yaml::from_json(&j).into_bytes()
        }
        _ if output.pretty => indent_text(&json, "  "),
        _ => {
            let mut json = json;
            json.push(b'\n');
            json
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

/// Encodes a Status, given as JSON text.
fn encode_status(output: Output, text: Vec<u8>) -> Vec<u8> {
    if output.media != MediaType::Protobuf {
        return finish(output, text);
    }
    let gvk = Gvk::new("", "v1", "Status");
    let (status, _) =
        json::decode_text(&gvk, &text, json::FieldValidation::Ignore).expect("the server wrote a Status");
    proto::encode(&gvk, &status)
}

/// Encodes an object or its metadata. A Table needs a [`Scope`]; see [`object`].
///
/// # Errors
/// Fails if the metadata of a list was requested.
pub fn encode_object(output: Output, obj: &Object) -> Result<Vec<u8>, ApiError> {
    let bytes = serialize(output, obj)?;
    Ok(if output.media == MediaType::Protobuf { bytes } else { finish(output, bytes) })
}

/// Serializes an object or its metadata as protobuf or compact JSON.
fn serialize(output: Output, obj: &Object) -> Result<Vec<u8>, ApiError> {
    let protobuf = output.media == MediaType::Protobuf;
    match (output.convert, obj) {
        // An unstructured object passes upstream's test for a list, and fails later.
        (Representation::PartialMetadataList, Object::Custom(_)) => {
            Err(ApiError::raw("content is not a list"))
        }
        (Representation::PartialMetadataList, Object::Typed(s)) => {
            Err(wrong_representation("PartialObjectMetadataList", "not a list", &internal_type(&s.gvk())))
        }
        (Representation::PartialMetadata, _) if protobuf => {
            let gvk = Gvk::new("meta.k8s.io", "v1", "PartialObjectMetadata");
            Ok(proto::encode_with(&gvk, |out| put_metadata(out, obj)))
        }
        (Representation::PartialMetadata, _) => Ok(partial(obj)),
        (_, Object::Typed(s)) if protobuf => Ok(proto::encode(&s.gvk(), s)),
        (_, Object::Custom(_)) if protobuf => Err(ApiError::not_acceptable(&["application/json"])),
        _ => Ok(obj.to_text()),
    }
}

fn wrong_representation(requested: &str, actual: &str, go_type: &str) -> ApiError {
    let message = format!("you requested {requested}, but the requested object is {actual} (*{go_type})");
    ApiError::new(406, "NotAcceptable", message)
}

/// Encodes an error as a Status. `output` is `None` if negotiation failed.
pub fn error_response(output: Option<Output>, e: &ApiError) -> Response {
    let output =
        output.unwrap_or(Output { media: MediaType::Json, convert: Representation::Object, pretty: true });
    let mut resp = raw_response(e.code, output.media.name(), encode_status(output, e.to_json()));
    if let Some(s) = e.retry_after() {
        resp.headers.push(("Retry-After".into(), s.to_string()));
    }
    resp
}

/// Responds with a success Status.
pub async fn status_body(
    call: &Call,
    output: Output,
    status: u16,
    json: Vec<u8>,
) -> Result<Response, ApiError> {
    let span = call.deps.env.stage(call.ctx, Stage::Response).await;
    span.record(|| Attribute::Response { code: status, content_type: None });
    let body: Bytes = encode_status(output, json).into();
    span.record_output(|| body.clone());
    Ok(raw_response(status, output.media.name(), body))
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
            let rv = obj.str_at("metadata.resourceVersion").to_owned();
            let item = Rc::new(obj.clone());
            let text = table(call, scope, &[item], &ListMeta { revision: rv, ..ListMeta::default() }, true)?;
            finish(output, text)
        }
        _ => encode_object(output, &displayed)
            .inspect_err(|e| span.record(|| Attribute::Failed(e.message.clone())))?,
    }
    .into();
    span.record_output(|| body.clone());
    Ok(raw_response(status, output.media.name(), body))
}

#[derive(Default)]
struct ListMeta {
    revision: String,
    continue_token: String,
    remaining: Option<i64>,
}

impl ListMeta {
    fn to_struct(&self) -> Struct {
        let mut s = Struct::named("meta/v1.ListMeta").expect("ListMeta is in the schema");
        s.set("resourceVersion", self.revision.as_str());
        s.set("continue", self.continue_token.as_str());
        if let Some(n) = self.remaining {
            s.set("remainingItemCount", n);
        }
        s
    }

    fn text(&self) -> Vec<u8> {
        let mut out = b"{\"resourceVersion\":".to_vec();
        append_string(&self.revision, &mut out);
        if !self.continue_token.is_empty() {
            out.extend_from_slice(b",\"continue\":");
            append_string(&self.continue_token, &mut out);
        }
        if let Some(n) = self.remaining {
            out.extend_from_slice(format!(",\"remainingItemCount\":{n}").as_bytes());
        }
        out.push(b'}');
        out
    }
}

/// Removes `kind` and `apiVersion`, which list items of built-in kinds omit.
fn item(obj: Object) -> Object {
    match obj {
        Object::Typed(mut s) => {
            s.remove("kind");
            s.remove("apiVersion");
            Object::Typed(s)
        }
        other => other,
    }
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
    span.record(|| Attribute::Response { code: 200, content_type: Some(output.media.name().into()) });
    let meta = ListMeta {
        revision: list.revision.to_string(),
        continue_token: list.continue_token.clone(),
        remaining: list.remaining,
    };
    let kind = match &scope.registry.crd {
        Some(crd) => crd.list_kind.clone(),
        None => format!("{}List", scope.gvk.kind),
    };
    let body: Vec<u8> = match output.convert {
        Representation::Table => finish(output, table(call, scope, &list.items, &meta, true)?),
        Representation::PartialMetadataList if output.media == MediaType::Protobuf => {
            let items = encode_items(scope, list, |item| item)?;
            proto::encode_with(&Gvk::new("meta.k8s.io", "v1", "PartialObjectMetadataList"), |out| {
                proto::put_struct(out, 1, &meta.to_struct());
                for item in &items {
                    proto::put_message(out, 2, |out| put_metadata(out, item));
                }
            })
        }
        Representation::PartialMetadata | Representation::PartialMetadataList => {
            let texts = encode_items(scope, list, |o| partial(&o))?;
            let mut out =
                b"{\"kind\":\"PartialObjectMetadataList\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":"
                    .to_vec();
            out.extend(meta.text());
            join_items(&mut out, &texts);
            out.push(b'}');
            finish(output, out)
        }
        Representation::Object if output.media == MediaType::Protobuf => {
            protobuf_list(scope, &kind, &meta, list)?
        }
        Representation::Object if scope.registry.crd.is_some() => {
            let mut out = b"{\"apiVersion\":".to_vec();
            append_string(&scope.gvk.api_version(), &mut out);
            let texts = encode_items(scope, list, |o| o.to_text())?;
            join_items(&mut out, &texts);
            out.extend_from_slice(b",\"kind\":");
            append_string(&kind, &mut out);
            out.extend_from_slice(b",\"metadata\":{\"continue\":");
            append_string(&meta.continue_token, &mut out);
            if let Some(n) = meta.remaining {
                out.extend_from_slice(format!(",\"remainingItemCount\":{n}").as_bytes());
            }
            out.extend_from_slice(b",\"resourceVersion\":");
            append_string(&meta.revision, &mut out);
            out.extend_from_slice(b"}}");
            finish(output, out)
        }
        Representation::Object => {
            let mut out = b"{\"kind\":".to_vec();
            append_string(&kind, &mut out);
            out.extend_from_slice(b",\"apiVersion\":");
            append_string(&scope.gvk.api_version(), &mut out);
            out.extend_from_slice(b",\"metadata\":");
            out.extend(meta.text());
            let texts = encode_items(scope, list, |o| item(o).to_text())?;
            join_items(&mut out, &texts);
            out.push(b'}');
            finish(output, out)
        }
    };
    let body: Bytes = body.into();
    span.record(|| Attribute::ResponseSize(body.len()));
    span.record_output(|| body.clone());
    Ok(raw_response(200, output.media.name(), body))
}

fn join_items(out: &mut Vec<u8>, items: &[Vec<u8>]) {
    out.extend_from_slice(b",\"items\":[");
    for (i, text) in items.iter().enumerate() {
        if i > 0 {
            out.push(b',');
        }
        out.extend_from_slice(text);
    }
    out.push(b']');
}

fn protobuf_list(scope: &Scope, kind: &str, meta: &ListMeta, list: &ListResult) -> Result<Vec<u8>, ApiError> {
    let gvk = Gvk::new(&scope.gvk.group, &scope.gvk.version, kind);
    let Some(mut s) = Struct::of_kind(&gvk) else { return Ok(Vec::new()) };
    s.set("metadata", meta.to_struct());
    let items: Vec<Value> = encode_items(scope, list, item)?
        .into_iter()
        .filter_map(|o| match o {
            Object::Typed(t) => Some(Value::from(t)),
            Object::Custom(_) => None,
        })
        .collect();
    s.set("items", items);
    Ok(proto::encode(&gvk, &s))
}

/// Encodes an object as `PartialObjectMetadata`.
fn partial(obj: &Object) -> Vec<u8> {
    let mut out =
        b"{\"kind\":\"PartialObjectMetadata\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":".to_vec();
    out.extend(json::to_text(&metadata(obj)));
    out.push(b'}');
    out
}

/// Appends the only protobuf field of a `PartialObjectMetadata`.
fn put_metadata(out: &mut Vec<u8>, obj: &Object) {
    proto::put_struct(out, 1, &metadata(obj));
}

fn metadata(obj: &Object) -> Cow<'_, Struct> {
    let found = match obj {
        Object::Typed(s) => s.struct_at("metadata").map(Cow::Borrowed),
        Object::Custom(j) => j.get("metadata").and_then(|meta| {
            let decoded = json::decode_kind(&Kind::Struct(ObjectMeta::TYPE), meta).ok()?;
            decoded.as_struct().cloned().map(Cow::Owned)
        }),
    };
    found.unwrap_or_else(|| Cow::Owned(Struct::new(ObjectMeta::TYPE)))
}

/// Encodes objects as a Table, with the column definitions if `columns` is set.
fn table(
    call: &Call,
    scope: &Scope,
    items: &[Rc<Object>],
    meta: &ListMeta,
    columns: bool,
) -> Result<Vec<u8>, ApiError> {
    let printer = match scope.registry.crd.as_ref().and_then(|crd| crd.served(&scope.gvk.version)) {
        Some(version) => printers::Printer::custom(&version.columns),
        None => printers::Printer::builtin(&scope.gvk),
    };
    let now = call.deps.env.unix_seconds();
    let mut out = b"{\"kind\":\"Table\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":".to_vec();
    out.extend(meta.text());
    out.extend_from_slice(b",\"columnDefinitions\":");
    if columns {
        printer.columns_text(&mut out);
    } else {
        out.extend_from_slice(b"[]");
    }
    out.extend_from_slice(b",\"rows\":[");
    let include = call.query.text("includeObject");
    let mut items: Vec<&Rc<Object>> = items.iter().collect();
    if scope.gvk.kind == "FlowSchema" {
        items.sort_by_key(|o| o.to_json().int_at("spec.matchingPrecedence")); // matching order
    }
    for (i, obj) in items.into_iter().enumerate() {
        if i > 0 {
            out.push(b',');
        }
        let displayed = versioned(scope, obj)?;
        // The printers of built-in kinds read the hub version.
        let json = if scope.registry.crd.is_some() { displayed.to_json() } else { obj.to_json() };
        out.extend_from_slice(b"{\"cells\":");
        out.extend(Json::Arr(printer.cells(&json, now)).to_vec());
        if let Some(c) = printers::row_condition(&scope.gvk, &json) {
            out.extend_from_slice(b",\"conditions\":");
            out.extend_from_slice(c.as_bytes());
        }
        match include {
            "None" => out.extend_from_slice(b",\"object\":null"),
            "Object" => {
                out.extend_from_slice(b",\"object\":");
                out.extend(displayed.to_text());
            }
            _ => {
                out.extend_from_slice(b",\"object\":");
                out.extend(partial(&displayed));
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
            let meta = ListMeta {
                revision: obj.str_at("metadata.resourceVersion").to_owned(),
                ..ListMeta::default()
            };
            table(call, scope, std::slice::from_ref(&obj), &meta, first)?
        }
        _ => serialize(output, &displayed)?,
    };
    Ok(match output.media {
        MediaType::Protobuf => protobuf_event(event_name(e.kind), &object),
        _ => event_text(event_name(e.kind), &object).into(),
    })
}

fn event_text(kind: &str, object: &[u8]) -> Vec<u8> {
    let mut out = format!("{{\"type\":\"{kind}\",\"object\":").into_bytes();
    out.extend_from_slice(object);
    out.extend_from_slice(b"}\n");
    out
}

fn protobuf_event(kind: &str, object: &[u8]) -> Bytes {
    let mut body = Vec::new();
    proto::put_bytes(&mut body, 1, kind.as_bytes());
    proto::put_message(&mut body, 2, |raw| proto::put_bytes(raw, 1, object));
    let mut out = u32::try_from(body.len()).unwrap_or(u32::MAX).to_be_bytes().to_vec();
    out.extend(body);
    out.into()
}

fn bookmark(scope: &Scope, e: &WatchEvent) -> Object {
    let end = "k8s.io/initial-events-end";
    if scope.registry.crd.is_some() {
        let mut j = Json::obj();
        j.set_at("apiVersion", Json::Str(scope.gvk.api_version()));
        j.set_at("kind", Json::Str(scope.gvk.kind.clone()));
        j.set_at("metadata.resourceVersion", Json::Str(e.revision.to_string()));
        if e.initial_events_end {
            let mut a = Json::obj();
            if let Some(m) = a.as_obj_mut() {
                m.insert(end.into(), Json::Str("true".into()));
            }
            j.set_at("metadata.annotations", a);
        }
        return Object::Custom(j);
    }
    let Some(mut s) = Struct::of_kind(&scope.registry.info.hub) else {
        return Object::Custom(Json::obj());
    };
    s.set_at("metadata.resourceVersion", e.revision.to_string());
    if e.initial_events_end {
        let map = std::collections::BTreeMap::from([(end.to_owned(), "true".to_owned())]);
        s.set_at("metadata.annotations", map);
    }
    Object::Typed(s)
}

/// Encodes an ERROR event.
pub fn watch_error(output: Output, e: &ApiError) -> Bytes {
    if output.media == MediaType::Protobuf {
        return protobuf_event("ERROR", &encode_status(output, e.to_json()));
    }
    event_text("ERROR", &e.to_json()).into()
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
