//! TokenReview, SubjectAccessReview and related resources, which are evaluated but never stored.

use super::decode;
use crate::authentication::{User, user_json};
use crate::authorization::{Action, rbac};
use crate::endpoints::response::{self, raw_response};
use crate::endpoints::{Call, negotiation};
use crate::registry::track_unstored;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::json::Json;
use apimachinery::object::Struct;
use gocompat::strconv::quote;
use storage::{MediaType, Object};
use wire::http::Response;

/// Serves a review. Returns `None` for any other resource.
pub async fn review(call: &Call) -> Result<Option<Response>, ApiError> {
    let info = &call.info;
    if info.version != "v1"
        || !["authorization.k8s.io", "authentication.k8s.io"].contains(&info.group.as_str())
    {
        return Ok(None);
    }
    let kind = match info.resource.as_str() {
        "selfsubjectaccessreviews" => "SelfSubjectAccessReview",
        "subjectaccessreviews" => "SubjectAccessReview",
        "localsubjectaccessreviews" => "LocalSubjectAccessReview",
        "selfsubjectrulesreviews" => "SelfSubjectRulesReview",
        "selfsubjectreviews" => "SelfSubjectReview",
        "tokenreviews" => "TokenReview",
        _ => return Ok(None),
    };
    if !info.name.is_empty() {
        return Err(ApiError::no_such_resource()); // reviews have no names
    }
    if info.verb != "create" {
        return Err(ApiError::method_not_allowed());
    }
    let output = negotiation::output(&call.req, &call.query, negotiation::Content::Review, "create")?;
    decode::check_body_size(&call.req.body)?;
    let gvk = Gvk::new(&info.group, "v1", kind);
    let mut s = read(call, &gvk)?;
    track_unstored(
        &call.deps.env,
        &mut s,
        &call.manager(call.query.text("fieldManager")),
        &gvk.api_version(),
    );
    match kind {
        "SelfSubjectReview" => {
            let now = apimachinery::time::Time::from_unix(call.deps.env.unix_seconds());
            s.set_at("metadata.creationTimestamp", now);
            s.remove("status");
            let mut status = Json::obj();
            status.set_at("userInfo", user_json(&call.user));
            s.set("status", status);
        }
        "TokenReview" => {
            let token = s.str_at("spec.token").to_owned();
            s.remove("status");
            let audiences: Vec<String> = s.strs_at("spec.audiences").map(str::to_owned).collect();
            let (lister, now) = (&*call.deps.registries, call.deps.env.unix_seconds());
            match call.deps.authenticator.authenticate_token(lister, &token, &audiences, now).await {
                Ok(identity) => {
                    let mut status = Json::obj();
                    status.set_at("authenticated", Json::Bool(true));
                    status.set_at("user", user_json(&identity.user));
                    status.set_at(
                        "audiences",
                        Json::Arr(identity.audiences.into_iter().map(Json::Str).collect()),
                    );
                    s.set("status", status);
                }
                Err(e) => {
                    s.set_at("status.error", e.to_string());
                }
            }
        }
        "SelfSubjectRulesReview" => {
            let ns = s.str_at("spec.namespace").to_owned();
            s = Struct::of_kind(&gvk).unwrap_or(s);
            rules(call, &mut s, &ns).await;
        }
        _ => {
            check(kind, &info.namespace, &s)?;
            let user = if kind == "SelfSubjectAccessReview" {
                call.user.clone()
            } else {
                User {
                    name: s.str_at("spec.user").to_owned(),
                    uid: s.str_at("spec.uid").to_owned(),
                    groups: s.strs_at("spec.groups").map(str::to_owned).collect(),
                    ..User::default()
                }
            };
            let decision = call.deps.authorizer.authorize(&user, &action(&s)).await;
            s.remove("status");
            s.set_at("status.allowed", decision.allowed);
            if !decision.reason.is_empty() && !user.is_privileged() {
                s.set_at("status.reason", decision.reason);
            }
        }
    }
    s.set_gvk(&gvk);
    let body = response::encode_object(output, &Object::Typed(s))?;
    Ok(Some(raw_response(201, output.media.name(), body)))
}

fn read(call: &Call, gvk: &Gvk) -> Result<Struct, ApiError> {
    let validation = FieldValidation::Warn;
    let bad = |e: String| ApiError::bad_request(e);
    let s = match negotiation::input(&call.req)? {
        MediaType::Protobuf => apimachinery::codec::proto::decode(&call.req.body)
            .map(|(_, s)| s)
            .map_err(|e| bad(e.to_string()))?,
        MediaType::Json => apimachinery::codec::json::decode_text(gvk, &call.req.body, validation)
            .map(|(s, _)| s)
            .map_err(|e| bad(e.to_string()))?,
        MediaType::Yaml => {
            let json =
                apimachinery::yaml::to_json(&call.req.body).map_err(|e| e.converting()).map_err(bad)?;
            apimachinery::codec::json::decode(gvk, &json, validation)
                .map(|(s, _)| s)
                .map_err(|e| bad(e.to_string()))?
        }
    };
    Ok(s)
}

/// Validates an access review (`pkg/apis/authorization/validation`).
fn check(kind: &str, namespace: &str, s: &Struct) -> Result<(), ApiError> {
    let (resource, path) =
        (s.struct_at("spec.resourceAttributes"), s.struct_at("spec.nonResourceAttributes"));
    let local = kind == "LocalSubjectAccessReview";
    let mut errors = Vec::new();
    let mut invalid =
        |field: &str, value: &str, detail: &str| errors.push(StatusCause::invalid(field, value, detail));
    let displayed = path.map_or_else(|| "null".to_owned(), api::internal::json);
    if resource.is_some() && path.is_some() {
        invalid(
            "spec.nonResourceAttributes",
            &displayed,
            "cannot be specified in combination with resourceAttributes",
        );
    }
    if resource.is_none() && path.is_none() {
        let detail = "exactly one of nonResourceAttributes or resourceAttributes must be specified";
        invalid("spec.resourceAttributes", "null", detail);
    }
    let no_subject = s.str_at("spec.user").is_empty() && s.list_at("spec.groups").is_empty();
    if kind != "SelfSubjectAccessReview" && no_subject {
        invalid("spec.user", "\"\"", "at least one of user or group must be specified");
    }
    if local {
        if let Some(n) = resource.map(|r| r.str_at("namespace")).filter(|n| *n != namespace) {
            invalid("spec.resourceAttributes.namespace", &quote(n), "must match metadata.namespace");
        }
        if path.is_some() {
            invalid("spec.nonResourceAttributes", &displayed, "disallowed on this kind of request");
        }
    }
    // Upstream has cleared the kind by the time that it builds this error.
    if errors.is_empty() { Ok(()) } else { Err(ApiError::invalid("authorization.k8s.io", "", "", &errors)) }
}

fn action(s: &Struct) -> Action {
    if s.has("spec.nonResourceAttributes") {
        return Action {
            verb: s.str_at("spec.nonResourceAttributes.verb").to_owned(),
            path: Some(s.str_at("spec.nonResourceAttributes.path").to_owned()),
            ..Action::default()
        };
    }
    let at = |f: &str| s.str_at(&format!("spec.resourceAttributes.{f}")).to_owned();
    Action {
        verb: at("verb"),
        namespace: at("namespace"),
        group: at("group"),
        resource: at("resource"),
        subresource: at("subresource"),
        name: at("name"),
        path: None,
    }
}

async fn rules(call: &Call, s: &mut Struct, namespace: &str) {
    let (mut resources, mut others) = (Vec::new(), Vec::new());
    for rule in rbac::rules_for(&*call.deps.registries, &call.user, namespace).await {
        let j = apimachinery::codec::json::encode(&rule);
        if j.items_at("resources").is_empty() {
            others.push(j);
        } else {
            resources.push(j);
        }
    }
    let mut status = Json::obj();
    status.set_at("resourceRules", Json::Arr(resources));
    status.set_at("nonResourceRules", Json::Arr(others));
    status.set_at("incomplete", Json::Bool(false));
    s.remove("status");
    s.set("status", status);
}
