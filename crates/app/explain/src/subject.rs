//! What a request asks for, in the terms of its user.

use crate::request_trace::{etcd_call, info, request_body};
use crate::walk::Walk;
use apimachinery::catalog::{self, Gvr};
use apimachinery::json::Json;
use protocol::explanation::{ApiAction, Object, Subject};
use trace::{Phase, RequestInfo, Stage};
use wire::Message;
use wire::etcdserverpb::{DeleteRangeRequest, PutRequest, RangeRequest, WatchCreateRequest};

/// The number of characters of a key that a sentence includes.
const MAX_KEY: usize = 80;

pub(crate) fn of(walk: &Walk) -> Subject {
    let request = &walk.t.request;
    if request.is_direct() {
        let (message, method) =
            etcd_call(walk.t).map_or((None, request.verb()), |(span, name)| (span.output(), name));
        let command = match method {
            "Put" => "put",
            "Range" | "RangeStream" => "get",
            "DeleteRange" => "del",
            "Watch" => "watch",
            other => other,
        };
        let key = match message {
            Some(message) => request_key(method, message.clone()).unwrap_or_default(),
            // The message has been evicted. The operands do not show where a key with a space ends.
            None if command != method && [command, method].contains(&request.verb()) => {
                request.target().split(' ').next().unwrap_or_default().to_owned()
            }
            None => String::new(),
        };
        return Subject::Etcd { command: command.to_owned(), key: crate::diff::shorten(&key, MAX_KEY) };
    }
    match info(walk.t).and_then(|info| Some((info, action(info)?))) {
        Some((info, action)) => Subject::Object(action, object(walk, info, action)),
        None => Subject::Url(format!("{} {}", request.verb(), request.path())),
    }
}

/// Returns the key in the request `message` of an etcd method such as `Put`, if it names one. For `Watch`, the message
/// is the create request.
pub fn request_key(method: &str, message: bytes::Bytes) -> Option<String> {
    let key = match method {
        "Put" => PutRequest::decode(message).ok()?.key,
        "Range" | "RangeStream" => RangeRequest::decode(message).ok()?.key,
        "DeleteRange" => DeleteRangeRequest::decode(message).ok()?.key,
        "Watch" => WatchCreateRequest::decode(message).ok()?.key,
        _ => return None,
    };
    // A range from the key `\0` stands for all keys.
    (key != [0][..]).then(|| String::from_utf8_lossy(&key).into_owned())
}

pub(crate) fn action(info: &RequestInfo) -> Option<ApiAction> {
    Some(match (info.verb.as_str(), info.resource.as_str(), info.subresource.as_str()) {
        (_, "", _) => return None,
        ("create", "bindings", "") | ("create", "pods", "binding") => ApiAction::Bind,
        ("create", "pods", "eviction") => ApiAction::Evict,
        ("create", _, "") => ApiAction::Create,
        ("create", ..) => ApiAction::Invoke,
        ("update" | "patch", ..) => ApiAction::Update,
        ("delete", ..) => ApiAction::Delete,
        ("deletecollection", ..) => ApiAction::DeleteCollection,
        ("get", ..) => ApiAction::Get,
        ("list", ..) => ApiAction::List,
        ("watch", ..) => ApiAction::Watch,
        _ => return None,
    })
}

fn object(walk: &Walk, info: &RequestInfo, action: ApiAction) -> Object {
    let resource = if action == ApiAction::Bind { "pods" } else { &info.resource };
    let known = catalog::by_gvr(&Gvr::new(&info.group, &info.version, resource));
    // A subresource's body, such as a Scale, has another kind than its object.
    let stages = [Stage::CacheRead, Stage::Deserialize, Stage::Strategy, Stage::Decode];
    let payload = || {
        let usable = |stage: &&Stage| **stage != Stage::Decode || info.subresource.is_empty();
        let phases = [Phase::Request, Phase::Read, Phase::Admission, Phase::Decode, Phase::Cache];
        let span =
            stages.iter().filter(usable).flat_map(|stage| phases.map(|phase| walk.last(phase, *stage)));
        // A body that could not be decoded may still have a name.
        let sent = || Json::parse(&request_body(walk.t)?).ok().filter(|_| usable(&&Stage::Decode));
        span.flatten().find_map(|span| Json::parse(span.output()?).ok()).or_else(sent)
    };
    // A create takes the name from its body, even if the path of a custom resource has one.
    let unnamed = action == ApiAction::Create || action == ApiAction::Bind && info.name.is_empty();
    let payload = (known.is_none() || unnamed).then(payload).flatten().unwrap_or_default();
    let kind = known.map_or(payload.str_at("kind"), |known| &known.kind);
    let kind = if kind.is_empty() { resource } else { kind };
    let is_namespace = info.group.is_empty() && resource == "namespaces";
    Object {
        kind: kind.to_owned(),
        plural: plural(kind, resource),
        namespace: if is_namespace { String::new() } else { info.namespace.clone() },
        name: if unnamed { payload.str_at("metadata.name") } else { &info.name }.to_owned(),
        subresource: info.subresource.clone(),
    }
}

/// Spells a resource with the capitals of its kind: `NetworkPolicy` and `networkpolicies` give `NetworkPolicies`.
fn plural(kind: &str, resource: &str) -> String {
    let shared = kind.chars().zip(resource.chars()).take_while(|(k, r)| k.eq_ignore_ascii_case(r)).count();
    kind.chars().take(shared).chain(resource.chars().skip(shared)).collect()
}

#[test]
fn a_plural_keeps_the_capitals_of_its_kind() {
    assert_eq!(plural("NetworkPolicy", "networkpolicies"), "NetworkPolicies");
    assert_eq!(plural("Endpoints", "endpoints"), "Endpoints");
    assert_eq!(plural("Mouse", "mice"), "Mice");
}
