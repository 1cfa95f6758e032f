//! Encodes objects, lists, watch events and errors in the request's version and the negotiated format.

use super::Call;
use super::negotiation::{Output, Representation};
use super::scope::Scope;
use api::printers;
use apimachinery::catalog::Gvk;
use apimachinery::errors::ApiError;
use apimachinery::json::{Json, append_string, indent_text};
use apimachinery::object::{Struct, Value};
use bytes::Bytes;
use gocompat::strconv::quote;
use std::rc::Rc;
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

/// Encodes an error as a Status. `output` is `None` if negotiation failed.
pub fn error_response(output: Option<Output>, e: &ApiError) -> Response {
    let Some(output) = output else {
        return raw_response(e.code, MediaType::Json.name(), indent_text(&e.to_json(), "  "));
    };
    let output = if output.media == MediaType::Protobuf {
        Output { media: MediaType::Json, ..output }
    } else {
        output
    };
    let mut resp = raw_response(e.code, output.media.name(), finish(output, e.to_json()));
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
    let body: Bytes = finish(output, json).into();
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
        Representation::Object if output.media == MediaType::Protobuf => match &displayed {
            Object::Typed(s) => apimachinery::codec::proto::encode(&s.gvk(), s),
            Object::Custom(_) => return Err(ApiError::not_acceptable(&["application/json"])),
        },
        Representation::Object => finish(output, displayed.to_text()),
        Representation::Table => {
            let rv = obj.str_at("metadata.resourceVersion").to_owned();
            let item = Rc::new(obj.clone());
            let text = table(call, scope, &[item], &ListMeta { revision: rv, ..ListMeta::default() }, true)?;
            finish(output, text)
        }
        Representation::PartialMetadata => finish(output, partial(&displayed)),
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
        Representation::PartialMetadata => {
            let texts = encode_items(scope, list, |o| partial(&o))?;
            let mut out =
                b"{\"kind\":\"PartialObjectMetadataList\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":"
                    .to_vec();
            out.extend(meta.text());
            join_items(&mut out, &texts);
            out.push(b'}');
            finish(output, out)
        }
        Representation::Object if output.media == MediaType::Protobuf => protobuf_list(scope, &kind, list)?,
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

fn protobuf_list(scope: &Scope, kind: &str, list: &ListResult) -> Result<Vec<u8>, ApiError> {
    let gvk = Gvk::new(&scope.gvk.group, &scope.gvk.version, kind);
    let Some(mut s) = Struct::of_kind(&gvk) else { return Ok(Vec::new()) };
    s.set_at("metadata.resourceVersion", list.revision.to_string());
    s.set_at("metadata.continue", list.continue_token.as_str());
    if let Some(n) = list.remaining {
        s.set_at("metadata.remainingItemCount", n);
    }
    let items: Vec<Value> = encode_items(scope, list, item)?
        .into_iter()
        .filter_map(|o| match o {
            Object::Typed(t) => Some(Value::from(t)),
            Object::Custom(_) => None,
        })
        .collect();
    s.set("items", items);
    Ok(apimachinery::codec::proto::encode(&gvk, &s))
}

/// Encodes an object as `PartialObjectMetadata`.
fn partial(obj: &Object) -> Vec<u8> {
    let mut out =
        b"{\"kind\":\"PartialObjectMetadata\",\"apiVersion\":\"meta.k8s.io/v1\",\"metadata\":".to_vec();
    out.extend(metadata_text(obj));
    out.push(b'}');
    out
}

fn metadata_text(obj: &Object) -> Vec<u8> {
    match obj {
        Object::Typed(s) => {
            s.struct_at("metadata").map_or_else(|| b"{}".to_vec(), apimachinery::codec::json::to_text)
        }
        Object::Custom(j) => {
            // Decode as ObjectMeta to get Go's field order.
            let meta = j.get("metadata").cloned().unwrap_or_else(Json::obj);
            let ty = apimachinery::schema::schema().by_name("meta/v1.ObjectMeta").map(|t| t.id);
            let decoded = ty.and_then(|t| {
                apimachinery::codec::json::decode_kind(&apimachinery::schema::Kind::Struct(t), &meta).ok()
            });
            match decoded {
                Some(Value::Struct(s)) => apimachinery::codec::json::to_text(&s),
                _ => meta.to_vec(),
            }
        }
    }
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
    if output.media == MediaType::Protobuf
        && output.convert == Representation::Object
        && let Object::Typed(s) = &displayed
    {
        return Ok(protobuf_event(event_name(e.kind), &apimachinery::codec::proto::encode(&s.gvk(), s)));
    }
    let text = match output.convert {
        Representation::Object => displayed.to_text(),
        Representation::PartialMetadata => partial(&displayed),
        Representation::Table => {
            let meta = ListMeta {
                revision: obj.str_at("metadata.resourceVersion").to_owned(),
                ..ListMeta::default()
            };
            table(call, scope, std::slice::from_ref(&obj), &meta, first)?
        }
    };
    Ok(event_text(event_name(e.kind), &text).into())
}

fn event_text(kind: &str, object: &[u8]) -> Vec<u8> {
    let mut out = format!("{{\"type\":\"{kind}\",\"object\":").into_bytes();
    out.extend_from_slice(object);
    out.extend_from_slice(b"}\n");
    out
}

fn protobuf_event(kind: &str, object: &[u8]) -> Bytes {
    use apimachinery::codec::proto::put_varint;
    let mut raw = vec![0x0a];
    put_varint(&mut raw, object.len() as u64);
    raw.extend_from_slice(object);
    let mut body = vec![0x0a];
    put_varint(&mut body, kind.len() as u64);
    body.extend_from_slice(kind.as_bytes());
    body.push(0x12);
    put_varint(&mut body, raw.len() as u64);
    body.extend(raw);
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
        let gvk = Gvk::new("", "v1", "Status");
        let json = Json::parse(&e.to_json()).unwrap_or_default();
        let decoded = apimachinery::codec::json::decode(
            &gvk,
            &json,
            apimachinery::codec::json::FieldValidation::Ignore,
        );
        if let Ok((s, _)) = decoded {
            return protobuf_event("ERROR", &apimachinery::codec::proto::encode(&gvk, &s));
        }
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
