//! The ValidatingAdmissionPolicy plugin (`k8s.io/apiserver/pkg/admission/plugin/policy/validating`).
//!
//! Not modelled here: the `authorizer` variable. An unknown function is an evaluation error.

use super::Attributes;
use super::matching::AdmissionRequest;
use crate::apiextensions::cel_rules::{Variables, error_message};
use crate::lister::Lister;
use apimachinery::catalog::Gvk;
use apimachinery::errors::{ApiError, StatusCause};
use apimachinery::json::Json;
use cel::{EvalError, Program, Value};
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
    let bindings = lister.list(GROUP, "validatingadmissionpolicybindings", "");
    if bindings.is_empty() {
        return Ok(());
    }
    let request = AdmissionRequest::new(lister, ctx, a, obj, old).await;
    let policies = lister.list(GROUP, "validatingadmissionpolicies", "");
    let mut first = None;
    for policy in &policies {
        let spec = policy.to_json().get("spec").cloned().unwrap_or_default();
        if !spec.get("matchConstraints").is_none_or(|m| request.matches(m, m.items_at("resourceRules"))) {
            continue;
        }
        for binding in &bindings {
            let bound = binding.to_json().get("spec").cloned().unwrap_or_default();
            let resources = bound.get("matchResources").is_none_or(|m| match m.items_at("resourceRules") {
                [] => request.selected(m),
                rules => request.matches(m, rules),
            });
            if bound.str_at("policyName") != policy.name() || !resources {
                continue;
            }
            let Some(params) = params(lister, ctx, a, &spec, &bound).await else { continue };
            let actions = || bound.items_at("validationActions").iter().filter_map(Json::as_str);
            let names = format!("'{}' with binding '{}'", policy.name(), binding.name());
            for (text, reason) in request.failures(&spec, params) {
                if actions().any(|x| x == "Warn") {
                    warn(format!("Validation failed for ValidatingAdmissionPolicy {names}: {text}"));
                }
                if first.is_none() && actions().any(|x| x == "Deny") {
                    let text = format!("ValidatingAdmissionPolicy {names} denied request: {text}");
                    first = Some(denied(a, text, &reason));
                }
            }
        }
    }
    first.map_or(Ok(()), Err)
}

fn denied(a: &Attributes, text: String, reason: &str) -> ApiError {
    let mut e = ApiError::forbidden(&a.group, &a.resource, &a.name, &text);
    (e.code, e.reason) = match reason {
        "Unauthorized" => (401, "Unauthorized"),
        "Forbidden" => (403, "Forbidden"),
        "RequestEntityTooLarge" => (413, "RequestEntityTooLarge"),
        _ => (422, "Invalid"),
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
    policy: &Json,
    binding: &Json,
) -> Option<Value> {
    let (Some(kind), Some(named)) = (policy.get("paramKind"), binding.get("paramRef")) else {
        return Some(Value::Null);
    };
    let gvk = Gvk::from_api_version(kind.str_at("apiVersion"), kind.str_at("kind"));
    let (resource, namespaced) = lister.resource_for(&gvk)?;
    let namespace = match (namespaced, named.str_at("namespace")) {
        (false, _) => "",
        (true, "") => a.namespace.as_str(),
        (true, n) => n,
    };
    match lister.find(ctx, &gvk.group, &resource, namespace, named.str_at("name")).await {
        Some(found) => Some(Value::from(&found.to_json())),
        None if named.str_at("parameterNotFoundAction") == "Allow" => None,
        None => Some(Value::Null),
    }
}

impl AdmissionRequest<'_> {
    /// Evaluates a policy, and returns the message and reason of each failed validation.
    fn failures(&self, spec: &Json, params: Value) -> Vec<(String, String)> {
        let object = |o: Option<&Object>| o.map_or(Value::Null, |o| Value::from(&o.to_json()));
        let mut names = Variables(BTreeMap::from([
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
        let strict = spec.str_at("failurePolicy") != "Ignore";
        let failed = |source: &str, e: &EvalError| {
            let text = format!("expression '{}' resulted in error: {}", source.trim(), error_message(e));
            strict.then(|| (text, String::new()))
        };
        for condition in spec.items_at("matchConditions").iter().map(|c| c.str_at("expression")) {
            match evaluate(condition, &names) {
                Ok(Value::Bool(true)) => {}
                Ok(_) => return Vec::new(),
                Err(e) => return failed(condition, &e).into_iter().collect(),
            }
        }
        let mut variables = BTreeMap::new();
        for v in spec.items_at("variables") {
            // A variable that fails to evaluate is an error only where it is used.
            if let Ok(value) = evaluate(v.str_at("expression"), &names) {
                variables.insert(v.str_at("name").into(), value);
                names.0.insert("variables", Value::Map(Rc::new(variables.clone())));
            }
        }
        let mut found = Vec::new();
        for v in spec.items_at("validations") {
            let source = v.str_at("expression");
            match evaluate(source, &names) {
                Ok(Value::Bool(true)) => {}
                Ok(_) => {
                    let computed = match evaluate(v.str_at("messageExpression"), &names) {
                        Ok(Value::Text(t)) if !t.contains('\n') => t.trim().to_owned(),
                        _ => String::new(),
                    };
                    let text = match (computed.as_str(), v.str_at("message").trim()) {
                        ("", "") => format!("failed expression: {}", source.trim()),
                        ("", message) => message.to_owned(),
                        _ => computed,
                    };
                    found.push((text, v.str_at("reason").to_owned()));
                }
                Err(e) => found.extend(failed(source, &e)),
            }
        }
        found
    }
}
