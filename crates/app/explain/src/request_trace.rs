//! Properties of a request that are derived from its trace.

use bytes::Bytes;
use inspect::layers::find_head;
use protocol::query::ResponseStatus;
use sim::{SpanRecord, TraceRecord};
use trace::{Attribute, Client, Request, RequestInfo, Stage, StorageResult, find};
use wire::Message;
use wire::mvccpb::KeyValue;

/// Returns the parsed URL, once the request has passed the API server's HTTP stage.
pub fn info(t: &TraceRecord) -> Option<&RequestInfo> {
    find!(t.spans_of(Stage::Http).next()?.attributes, Attribute::Http(info) => &**info)
}

/// Returns the client's stage of a call, and the name of its gRPC method, such as `Put`.
pub fn etcd_call(t: &TraceRecord) -> Option<(&SpanRecord, &str)> {
    let span = t.spans.first()?;
    Some((span, find!(span.attributes, Attribute::Etcdctl { method } => method.rsplit('/').next())??))
}

/// Returns the body of an HTTP request, if it has one.
pub(crate) fn request_body(t: &TraceRecord) -> Option<Bytes> {
    let received = t.spans_of(Stage::Http).next().and_then(SpanRecord::input);
    let message = received.or_else(|| t.spans_of(Stage::Kubectl).next()?.output())?;
    Some(message.slice(find_head(message)?.1..)).filter(|body| !body.is_empty())
}

/// Returns the name by which the page calls the sender of a request.
pub(crate) fn client_name(t: &TraceRecord) -> &str {
    match (&t.client, &t.writer) {
        (Client::Terminal(_), _) => "curl",
        (Client::Component(_), Some(writer)) => &writer.name,
        (client, _) => client.name(),
    }
}

/// Returns the request target including the query, which kubectl omits from its traces.
pub fn full_target(t: &TraceRecord) -> String {
    match info(t).filter(|info| !info.query.is_empty()) {
        Some(info) => format!("{}?{}", t.request.path(), info.query),
        None => t.request.target().to_owned(),
    }
}

/// Reports whether the request is the lease renewal of a component or an external controller.
pub fn renews_lease(t: &TraceRecord) -> bool {
    is_lease_renewal(&t.client, &t.request)
}

/// Like [`renews_lease`], for a request that has no trace yet.
pub fn is_lease_renewal(client: &Client, request: &Request) -> bool {
    let is_controller = match client {
        Client::Component(_) => true,
        Client::External(name) => {
            !["kubectl", "curl"].contains(&name.as_str())
                && request.path().starts_with("/apis/coordination.k8s.io/")
        }
        Client::Kubectl | Client::Etcdctl | Client::Terminal(_) => false,
    };
    is_controller && matches!(request.verb(), "GET" | "PUT") && request.target().contains("/leases/")
}

/// Reports whether kubectl or etcdctl sent the request only to support its command.
pub fn is_auxiliary(t: &TraceRecord) -> bool {
    t.spans.first().is_some_and(|span| span.attributes.0.contains(&Attribute::Auxiliary))
}

/// Reports whether the request was served and names no resource, like `/apis` and `/version`.
pub fn is_discovery(t: &TraceRecord) -> bool {
    (is_auxiliary(t) || matches!(t.client, Client::External(_)))
        && info(t).is_some_and(|info| info.resource.is_empty())
}

/// Returns the status of the response, or the error with which the client gave up.
pub fn outcome(t: &TraceRecord) -> Option<ResponseStatus> {
    let reason_phrase = |code| match code {
        200 => "OK",
        201 => "Created",
        202 => "Accepted",
        _ => "",
    };
    let response = t.spans_of(Stage::Response).next_back().and_then(|span| {
        find!(span.attributes,
            Attribute::Response { code, .. } => (*code, reason_phrase(*code), "", false),
            Attribute::ErrorResponse { code, reason, message } => (*code, &**reason, &**message, true),
            Attribute::EtcdResponse { code, message, .. } => (0, &**code, &**message, !message.is_empty()),
        )
    });
    let connection_error = || Some((0, "", t.spans_of(Stage::Kubectl).next()?.attributes.error()?, true));
    let (code, reason, message, failed) = response.or_else(connection_error)?;
    Some(ResponseStatus { code, reason: reason.to_owned(), message: message.to_owned(), failed })
}

/// Returns the key and revision that the request's last storage operation wrote.
pub fn written(t: &TraceRecord) -> Option<(&str, i64)> {
    let attributes = &t.spans_of(Stage::Storage).next_back()?.attributes;
    let revision =
        find!(attributes, Attribute::StorageResult(StorageResult::Written { revision }) => *revision);
    attributes.key().zip(revision)
}

/// Reports whether a storage operation follows the write of a Service, to release its addresses or ports.
pub(crate) fn releases_for_service(t: &TraceRecord, span: &SpanRecord) -> bool {
    let Some(info) = info(t).filter(|info| info.resource == "services") else { return false };
    let is_service =
        |span: &SpanRecord| Some(span.attributes.key_parts()?.resource_prefix == "services/specs");
    // A stage records its key only when it is passed.
    let is_final = |earlier: &SpanRecord| {
        let result = find!(earlier.attributes,
            Attribute::StorageResult(StorageResult::Written { .. } | StorageResult::KeyExists) => ());
        earlier.id < span.id && result.is_some() && is_service(earlier) == Some(true)
    };
    match is_service(span) {
        Some(is_service) => !is_service,
        None => info.verb != "deletecollection" && t.spans_of(Stage::Storage).any(is_final),
    }
}

/// Returns the first backend row of the last revision that the request created, other than to release an address.
pub fn written_row(t: &TraceRecord) -> Option<KeyValue> {
    let is_release = |span: &SpanRecord| {
        let mut ancestors = std::iter::successors(Some(span), |span| t.span(span.parent?));
        ancestors.any(|ancestor| ancestor.stage == Some(Stage::Storage) && releases_for_service(t, ancestor))
    };
    let row =
        t.spans_of(Stage::Mvcc).rev().filter(|span| !is_release(span)).find_map(|span| span.output())?;
    KeyValue::decode(row.clone()).ok()
}

/// Returns a command that reads what a successful write stored.
pub fn read_back(t: &TraceRecord) -> Option<String> {
    outcome(t).filter(|outcome| !outcome.failed)?;
    // A tombstone has no version.
    let row = written_row(t).filter(|row| row.version > 0)?;
    let Some(info) = info(t) else {
        return Some(format!("etcdctl get {}", quote(std::str::from_utf8(&row.key).ok()?)));
    };
    let key = t.spans_of(Stage::Storage).next_back()?.attributes.key_parts()?;
    let resource = apimachinery::errors::qualified(&info.group, &info.resource);
    Some(kubectl_get(&resource, key.namespace.unwrap_or("default"), key.name?))
}

/// Returns the command that prints one object as YAML.
pub fn kubectl_get(resource: &str, namespace: &str, name: &str) -> String {
    let flag = if namespace == "default" { String::new() } else { format!(" -n {}", quote(namespace)) };
    format!("kubectl get {resource} {}{flag} -o yaml", quote(name))
}

/// Quotes a word for the shell, if it needs that.
fn quote(word: &str) -> String {
    match word.chars().all(|c| c.is_ascii_alphanumeric() || "/._-:".contains(c)) {
        true => word.to_owned(),
        false => format!("'{}'", word.replace('\'', r"'\''")),
    }
}

/// Returns the process of the API server that received a request.
pub fn server(t: &TraceRecord) -> Option<&str> {
    t.spans_of(Stage::Http).next().map(|span| &*span.process)
}
