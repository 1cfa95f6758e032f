//! The ValidatingAdmissionPolicy plugin (`k8s.io/apiserver/pkg/admission/plugin/policy/validating`).
//!
//! Not modelled here: the `authorizer` variable. An unknown function is an evaluation error.

use super::Attributes;
use super::matching::AdmissionRequest;
use crate::apiextensions::cel_rules::{Variables, error_message};
use crate::lister::Lister;
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause, StatusReason};
use apimachinery::types::admissionregistrationv1::{
    MatchCondition, ParamKind, ParamRef, ValidatingAdmissionPolicy, ValidatingAdmissionPolicyBinding,
};
use cel::{EvalError, Program, Value};
use indexmap::IndexMap;
use sim::Ctx;
use std::collections::BTreeMap;
use std::rc::Rc;
use storage::Object;

const GROUP: &str = "admissionregistration.k8s.io";

pub(super) async fn validate(
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: Option<&Object>,
    old: Option<&Object>,
    warn: &dyn Fn(String),
) -> Result<(), ApiError> {
    if a.group == GROUP {
        return Ok(()); // exempt, so that a broken policy can be fixed
    }
    let bindings = lister.all::<ValidatingAdmissionPolicyBinding>("");
    if bindings.is_empty() {
        return Ok(());
    }
    let request = AdmissionRequest::new(lister, ctx, a, obj, old).await;
    let mut first = None;
    for policy in lister.all::<ValidatingAdmissionPolicy>("") {
        let constraints = policy.spec().match_constraints();
        if constraints.is_some_and(|m| m.resource_rules().is_empty() || !request.matches(m)) {
            continue;
        }
        for binding in bindings.iter().filter(|binding| binding.spec().policy_name() == policy.name()) {
            if !binding.spec().match_resources().is_none_or(|m| request.matches(m)) {
                continue;
            }
            let source = policy.spec().param_kind().zip(binding.spec().param_ref());
            let Some(params) = params(lister, ctx, a, source).await else { continue };
            let actions = binding.spec().validation_actions();
            let names = format!("'{}' with binding '{}'", policy.name(), binding.name());
            for (text, reason) in request.failures(&policy, params) {
                if actions.contains("Warn") {
                    warn(format!("Validation failed for ValidatingAdmissionPolicy {names}: {text}"));
                }
                if first.is_none() && actions.contains("Deny") {
                    let text = format!("ValidatingAdmissionPolicy {names} denied request: {text}");
                    first = Some(denied(a, text, reason));
                }
            }
        }
    }
    first.map_or(Ok(()), Err)
}

fn denied(a: &Attributes, text: String, reason: StatusReason) -> ApiError {
    let name = if a.name.is_empty() { "Unknown" } else { a.name.as_str() };
    let mut e = ApiError::forbidden(&a.group, &a.resource, name, &text);
    (e.code, e.reason) = match reason {
        StatusReason::Unauthorized => (401, reason),
        StatusReason::Forbidden => (403, reason),
        StatusReason::RequestEntityTooLarge => (413, reason),
        _ => (422, StatusReason::Invalid),
    };
    if let Some(d) = &mut e.details {
        d.causes.push(StatusCause { reason: String::new(), message: text, field: String::new() });
    }
    e
}

/// Resolves a binding's `params`, which are null if there are none. Returns `None` to skip the binding.
async fn params(
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    source: Option<(&ParamKind, &ParamRef)>,
) -> Option<Value> {
    let Some((kind, named)) = source else { return Some(Value::Null) };
    let gvk = Gvk::from_api_version(kind.api_version(), kind.kind());
    let (resource, namespaced) = lister.resource_for(&gvk)?;
    let namespace = match (namespaced, named.namespace()) {
        (false, _) => "",
        (true, "") => a.namespace.as_str(),
        (true, n) => n,
    };
    match lister.find(ctx, &gvk.group, &resource, namespace, named.name()).await {
        Some(found) => Some(Value::from(&found.to_json())),
        None if named.parameter_not_found_action() == Some("Allow") => None,
        None => Some(Value::Null),
    }
}

impl AdmissionRequest<'_> {
    /// Evaluates a policy, and returns the message and reason of each failed validation.
    fn failures(&self, policy: &ValidatingAdmissionPolicy, params: Value) -> Vec<(String, StatusReason)> {
        let object = |o: Option<&Object>| o.map_or(Value::Null, |o| Value::from(&o.to_json()));
        let mut names = Variables(IndexMap::from([
            ("object", object(self.obj)),
            ("oldObject", object(self.old)),
            ("namespaceObject", object(self.namespace.as_deref())),
            ("request", self.request()),
            ("params", params),
        ]));
        let evaluate = |source: &str, names: &Variables| match Program::new(source) {
            Ok(p) => p.eval(names),
            Err(e) => Err(EvalError::Failed(e.to_string())),
        };
        let strict = policy.spec().failure_policy() != Some("Ignore");
        let failed = |source: &str, e: &EvalError| {
            let text = format!("expression '{}' resulted in error: {}", source.trim(), error_message(e));
            strict.then_some((text, StatusReason::Invalid))
        };
        for condition in policy.spec().match_conditions().iter().map(MatchCondition::expression) {
            match evaluate(condition, &names) {
                Ok(Value::Bool(true)) => {}
                Ok(_) => return Vec::new(),
                Err(e) => return failed(condition, &e).into_iter().collect(),
            }
        }
        let mut variables = BTreeMap::new();
        for v in policy.spec().variables() {
            // A variable that fails to evaluate is an error only where it is used.
            if let Ok(value) = evaluate(v.expression(), &names) {
                variables.insert(v.name().into(), value);
                names.0.insert("variables", Value::Map(Rc::new(variables.clone())));
            }
        }
        let mut found = Vec::new();
        for v in policy.spec().validations() {
            let source = v.expression();
            match evaluate(source, &names) {
                Ok(Value::Bool(true)) => {}
                Ok(_) => {
                    let computed = match evaluate(v.message_expression(), &names) {
                        Ok(Value::Text(t)) if !t.contains('\n') => t.trim().to_owned(),
                        _ => String::new(),
                    };
                    let text = match (computed.as_str(), v.message().trim()) {
                        ("", "") => format!("failed expression: {}", source.trim()),
                        ("", message) => message.to_owned(),
                        _ => computed,
                    };
                    found.push((text, StatusReason::parse(v.reason().unwrap_or_default())));
                }
                Err(e) => found.extend(failed(source, &e)),
            }
        }
        found
    }
}
