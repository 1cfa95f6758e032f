//! Request and Key: what the client sends, and where the object belongs.

use crate::diff::shorten;
use crate::payload::Format;
use crate::request_trace::{etcd_call, info, request_body};
use crate::subject;
use crate::walk::Walk;
use apimachinery::codec;
use apimachinery::json::Json;
use apimachinery::types::metav1::ObjectMeta;
use inspect::etcd_message;
use protocol::explanation::{ApiAction, Body, KeySummary, RequestSummary, RpcSummary};
use protocol::query::Form;
use sim::{SpanRecord, TraceRecord};
use trace::{Attribute, Phase, Stage, find};

const MAX_RPC_FIELDS: usize = 6;
const MAX_BODY_CHARS: usize = 160;

pub(super) fn http(walk: &Walk) -> Option<RequestSummary> {
    let t = walk.t;
    walk.last_step(Phase::Request)?;
    let attributes = |stage| walk.last(Phase::Request, stage).map(|span| &span.attributes);
    let authn = attributes(Stage::Authn)
        .and_then(|all| find!(all, Attribute::Authn { method, user, groups } => (method, user, groups)));
    let impersonated = (walk.spans(Phase::Request))
        .find_map(|span| find!(span.attributes, Attribute::Impersonated { user, groups } => (user, groups)));
    let groups = impersonated.map(|(_, groups)| groups).or(authn.map(|(.., groups)| groups));
    Some(RequestSummary {
        impersonated: impersonated.map(|(user, _)| user.clone()),
        method: t.request.verb().to_owned(),
        path: t.request.path().to_owned(),
        info: info(t).cloned(),
        user: authn.map(|(method, user, _)| (user.clone(), *method)),
        privileged: groups.is_some_and(|groups| groups.iter().any(|group| group == "system:masters")),
        authorized: attributes(Stage::Authz)
            .and_then(|all| find!(all, Attribute::Authz { allowed, reason } => (*allowed, reason.clone()))),
        body: request_body(t).map(|bytes| body(&bytes)),
        generate_name: generate_name(t),
    })
}

/// Returns the body of an HTTP request as a tree, whatever its format.
pub(super) fn request_object(t: &TraceRecord) -> Option<Json> {
    let body = request_body(t)?;
    inspect::object_json(&body).ok().flatten().or_else(|| apimachinery::yaml::to_json(&body).ok())
}

fn generate_name(t: &TraceRecord) -> Option<String> {
    info(t).filter(|info| subject::action(info) == Some(ApiAction::Create))?;
    let meta = ObjectMeta::from_json(request_object(t)?.get("metadata")?).ok()?;
    (meta.name().is_empty() && !meta.generate_name().is_empty()).then(|| meta.generate_name().to_owned())
}

fn body(bytes: &[u8]) -> Body {
    // A JSON patch is a list.
    let form =
        inspect::object_form(bytes).unwrap_or(if bytes.starts_with(b"[") { Form::Json } else { Form::Yaml });
    let text = match form {
        Form::Json | Form::Yaml => bytes.to_vec(),
        _ => codec::proto::decode(bytes).map(|(_, object)| codec::json::to_text(&object)).unwrap_or_default(),
    };
    let head = String::from_utf8_lossy(&text[..text.len().min(4 * MAX_BODY_CHARS)]);
    Body { form, bytes: bytes.len(), head: shorten(head.trim_end(), MAX_BODY_CHARS) }
}

pub(super) fn rpc(walk: &Walk) -> Option<RpcSummary> {
    let (span, method) = etcd_call(walk.t)?;
    Some(RpcSummary { method: method.to_owned(), fields: message_fields(span) })
}

/// Returns the first fields of the gRPC message that a span sent or received.
pub(super) fn message_fields(span: &SpanRecord) -> Vec<(String, String)> {
    let name = Format::of(span, true).message_type();
    let mut fields = span.output().map(|bytes| etcd_message::rows(name, bytes)).unwrap_or_default();
    // Every response names its cluster, member and term.
    fields.retain(|(path, _)| !path.contains("header.") || path == "header.revision");
    fields.truncate(MAX_RPC_FIELDS);
    fields
}

/// Splits the key of a storage or route stage.
pub(super) fn key(walk: &Walk, span: &SpanRecord) -> Option<KeySummary> {
    let (key, parts) = span.attributes.key().zip(span.attributes.key_parts())?;
    Some(KeySummary {
        key: key.to_owned(),
        path_prefix: parts.path_prefix.to_owned(),
        resource_prefix: parts.resource_prefix.to_owned(),
        resource: info(walk.t).map(|info| info.resource.clone()).unwrap_or_default(),
        namespace: parts.namespace.map(str::to_owned),
        name: parts.name.map(str::to_owned),
    })
}
