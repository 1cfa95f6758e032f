//! TokenReview, SubjectAccessReview and related resources, which are evaluated but never stored.

use super::decode;
use crate::authentication::User;
use crate::authorization::{Action, rbac};
use crate::endpoints::response::{self, raw_response};
use crate::endpoints::{Call, negotiation};
use crate::registry::track_unstored;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::object::Struct;
use apimachinery::types::OrZero;
use apimachinery::types::authenticationv1::{
    SelfSubjectReview, TokenReview, TokenReviewSpec, TokenReviewStatus,
};
use apimachinery::types::authorizationv1::{
    LocalSubjectAccessReview, NonResourceRule, ResourceRule, SelfSubjectAccessReview, SelfSubjectRulesReview,
    SubjectAccessReview, SubjectAccessReviewSpec, SubjectAccessReviewStatus, SubjectRulesReviewStatus,
};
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
    let manager = call.manager(call.query.text("fieldManager"));
    track_unstored(&call.deps.env, &mut s, &manager, &gvk.api_version());
    if let Some(review) = s.downcast_mut::<SelfSubjectReview>() {
        let now = apimachinery::time::Time::from_unix(call.deps.env.unix_seconds());
        review.metadata_mut().set_creation_timestamp(now);
        review.status_mut().set_user_info(&call.user);
    } else if let Some(review) = s.downcast_mut::<TokenReview>() {
        review.set_status(authenticate(call, review.spec()).await);
    } else if let Some(review) = s.downcast_mut::<SelfSubjectRulesReview>() {
        *review = SelfSubjectRulesReview::new().with_status(rules(call, review.spec().namespace()).await);
    } else if let Some(review) = s.downcast_mut::<SubjectAccessReview>() {
        review.set_status(authorize(call, kind, review.spec()).await?);
    } else if let Some(review) = s.downcast_mut::<LocalSubjectAccessReview>() {
        review.set_status(authorize(call, kind, review.spec()).await?);
    } else if let Some(review) = s.downcast_mut::<SelfSubjectAccessReview>() {
        let spec = SubjectAccessReviewSpec::new()
            .with_user(&call.user.name)
            .with_groups(&call.user.groups)
            .with_resource_attributes(review.spec().resource_attributes().cloned())
            .with_non_resource_attributes(review.spec().non_resource_attributes().cloned());
        review.set_status(authorize(call, kind, &spec).await?);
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
    // A protobuf body names its own kind, which the user may not be authorized to create.
    if Struct::of_kind(gvk).is_none_or(|expected| expected.type_id() != s.type_id()) {
        return Err(bad(format!("expected a {}", gvk.kind)));
    }
    Ok(s)
}

async fn authenticate(call: &Call, spec: &TokenReviewSpec) -> TokenReviewStatus {
    let (lister, now) = (&*call.deps.registries, call.deps.env.unix_seconds());
    let (audiences, status) = (spec.audiences().to_vec(), TokenReviewStatus::new());
    match call.deps.authenticator.authenticate_token(lister, spec.token(), &audiences, now).await {
        Ok(found) => status.with_authenticated(true).with_user(&found.user).with_audiences(found.audiences),
        Err(e) => status.with_error(e.to_string()),
    }
}

async fn authorize(
    call: &Call,
    kind: &str,
    spec: &SubjectAccessReviewSpec,
) -> Result<SubjectAccessReviewStatus, ApiError> {
    check(kind, &call.info.namespace, spec)?;
    let user = User { name: spec.user().to_owned(), groups: spec.groups().to_vec(), ..User::default() };
    let decision = call.deps.authorizer.authorize(&user, &action(spec)).await;
    let status = SubjectAccessReviewStatus::new().with_allowed(decision.allowed);
    Ok(if user.is_privileged() { status } else { status.with_reason(decision.reason) })
}

/// Validates an access review (`pkg/apis/authorization/validation`).
fn check(kind: &str, namespace: &str, spec: &SubjectAccessReviewSpec) -> Result<(), ApiError> {
    let (resource, path) = (spec.resource_attributes(), spec.non_resource_attributes());
    let local = kind == "LocalSubjectAccessReview";
    let mut errors = Vec::new();
    let mut invalid =
        |field: &str, value: &str, detail: &str| errors.push(StatusCause::invalid(field, value, detail));
    let displayed = path.map_or_else(|| "null".to_owned(), |path| api::internal::json(path.as_struct()));
    if resource.is_some() == path.is_some() {
        let detail = "exactly one of nonResourceAttributes or resourceAttributes must be specified";
        invalid("spec", &displayed, detail);
    }
    if spec.user().is_empty() && spec.groups().is_empty() {
        invalid("spec.user", "\"\"", "at least one of user or group must be specified");
    }
    if local {
        if let Some(n) = resource.map(|r| r.namespace()).filter(|n| *n != namespace) {
            invalid("spec.resourceAttributes.namespace", &quote(n), "must match metadata.namespace");
        }
        if path.is_some() {
            invalid("spec.nonResourceAttributes", &displayed, "disallowed on this kind of request");
        }
    }
    // Upstream has cleared the kind by the time that it builds this error.
    if errors.is_empty() { Ok(()) } else { Err(ApiError::invalid("authorization.k8s.io", "", "", &errors)) }
}

fn action(spec: &SubjectAccessReviewSpec) -> Action {
    if let Some(attributes) = spec.non_resource_attributes() {
        let path = Some(attributes.path().to_owned());
        return Action { verb: attributes.verb().to_owned(), path, ..Action::default() };
    }
    let attributes = spec.resource_attributes().or_zero();
    Action {
        verb: attributes.verb().to_owned(),
        namespace: attributes.namespace().to_owned(),
        group: attributes.group().to_owned(),
        resource: attributes.resource().to_owned(),
        subresource: attributes.subresource().to_owned(),
        name: attributes.name().to_owned(),
        path: None,
    }
}

async fn rules(call: &Call, namespace: &str) -> SubjectRulesReviewStatus {
    let (mut resources, mut others) = (Vec::new(), Vec::new());
    for rule in rbac::rules_for(&*call.deps.registries, &call.user, namespace).await {
        if rule.resources().is_empty() {
            let urls = NonResourceRule::new().with_non_resource_urls(rule.non_resource_urls());
            others.push(urls.with_verbs(rule.verbs()));
        } else {
            let targets =
                ResourceRule::new().with_api_groups(rule.api_groups()).with_resources(rule.resources());
            resources.push(targets.with_resource_names(rule.resource_names()).with_verbs(rule.verbs()));
        }
    }
    SubjectRulesReviewStatus::new().with_resource_rules(resources).with_non_resource_rules(others)
}
