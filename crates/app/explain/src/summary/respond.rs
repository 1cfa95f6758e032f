//! Respond: what the client gets, beside what etcd holds.

use crate::ending;
use crate::request_trace::info;
use crate::walk::Walk;
use apimachinery::json::Json;
use bytes::Bytes;
use inspect::object_json;
use protocol::explanation::{Representation, RespondSummary, ResponseBody};
use sim::SpanRecord;
use trace::{Attribute, Phase, Stage, find};

pub(super) fn of(walk: &Walk) -> Option<RespondSummary> {
    let Some(span) = ending::response(walk.t) else {
        let code = ending::handled(walk.t)?;
        return Some(RespondSummary { code, reason: wire::http::reason(code).into(), ..Default::default() });
    };
    let error = |message: &String| ResponseBody::Error(message.clone());
    let (code, reason, body) = find!(span.attributes,
        Attribute::Response { code, content_type } => {
            (*code, wire::http::reason(*code), body(walk, span, content_type.as_deref().unwrap_or_default()))
        },
        Attribute::ErrorResponse { code, reason, message } => (*code, &**reason, error(message)),
        Attribute::EtcdResponse { code, message, .. } => {
            let fields = || ResponseBody::Rpc(super::request::message_fields(span));
            (0, &**code, if code == "OK" { fields() } else { error(message) })
        },
    )?;
    let bytes =
        find!(span.attributes, Attribute::ResponseSize(bytes) => *bytes).or(span.output().map(Bytes::len));
    Some(RespondSummary {
        code,
        reason: ending::reason_or_phrase(code, reason),
        bytes: bytes.filter(|_| body != ResponseBody::Stream),
        body,
    })
}

fn body(walk: &Walk, span: &SpanRecord, content_type: &str) -> ResponseBody {
    if info(walk.t).is_some_and(|info| info.verb == "watch") {
        return ResponseBody::Stream;
    }
    let route = walk.last(Phase::Route, Stage::Route);
    let items = route.and_then(|span| find!(span.attributes, Attribute::Served { items, .. } => *items)?);
    let start = span.output().map_or(&[][..], |body| &body[..body.len().min(24)]);
    if start.windows(7).any(|word| word == b"\"Table\"") {
        let rows = || Some(object_json(span.output()?).ok()??.items_at("rows").len());
        return ResponseBody::Table(items.or_else(rows).unwrap_or(1));
    }
    if let Some(items) = items {
        return ResponseBody::List(items);
    }
    let Some((sent, info)) = span.output().zip(info(walk.t).filter(|info| !info.resource.is_empty())) else {
        return ResponseBody::Other;
    };
    let sent_object = object_json(sent).ok().flatten().or_else(|| apimachinery::yaml::to_json(sent).ok());
    let [api_version, kind] = ["apiVersion", "kind"]
        .map(|field| sent_object.as_ref().map_or("", |object| object.str_at(field)).to_owned());
    let object = span.input().and_then(|object| Json::parse(object).ok());
    let Some(object) = object.filter(|_| info.subresource != "scale") else {
        return if kind.is_empty() { ResponseBody::Other } else { ResponseBody::OtherKind(kind) };
    };
    ResponseBody::Object {
        metadata_only: api_version == "meta.k8s.io/v1",
        sent: Representation {
            form: super::value::form(content_type),
            api_version,
            bytes: sent.len(),
            encrypted: false,
        },
        resource_version: object.str_at("metadata.resourceVersion").to_owned(),
        stored: stored(walk),
    }
}

/// Describes the value that the request wrote or read.
fn stored(walk: &Walk) -> Option<Representation> {
    let (plain, stored) = match walk.last(Phase::Encrypt, Stage::Transformer) {
        Some(span) => span.input().zip(span.output()),
        None => walk.last(Phase::Decrypt, Stage::Decrypt).and_then(|span| span.output().zip(span.input())),
    }?;
    Some(Representation {
        form: inspect::object_form(plain)?,
        api_version: object_json(plain).ok()??.str_at("apiVersion").to_owned(),
        bytes: stored.len(),
        encrypted: stored.starts_with(inspect::ENCRYPTED_PREFIX),
    })
}
