//! Validates ResourceQuota resources and scopes (`ValidateResourceQuotaSpec`).

use super::super::util::named;
use super::super::{Errors, resources};
use super::shown;
use crate::resources::list_at;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::object::{Struct, Value};

const PODS: &str = "CrossNamespacePodAffinity";
const SCOPES: [&str; 7] = [
    "Terminating",
    "NotTerminating",
    "BestEffort",
    "NotBestEffort",
    "PriorityClass",
    "VolumeAttributesClass",
    PODS,
];
/// Standard quota resources. Object counts such as `count/deployments.apps` are valid in every scope.
const STANDARD: [&str; 19] = [
    "cpu",
    "memory",
    "ephemeral-storage",
    "requests.cpu",
    "requests.memory",
    "requests.storage",
    "requests.ephemeral-storage",
    "limits.cpu",
    "limits.memory",
    "limits.ephemeral-storage",
    "pods",
    "resourcequotas",
    "services",
    "replicationcontrollers",
    "secrets",
    "persistentvolumeclaims",
    "configmaps",
    "services.nodeports",
    "services.loadbalancers",
];

pub(super) fn quota(out: &mut Errors, s: &Struct, _: &Path) {
    let hard = list_at(s, "spec.hard");
    for (name, q) in &hard {
        let p = Path::new("spec").child("hard").key(name);
        resources::resource_name(out, name, &p);
        if !name.contains('/') && (name == "storage" || !resources::is_standard(name)) {
            out.push(FieldError::invalid(&p, named(name), "must be a standard resource for quota"));
        }
        resources::quantity_value(out, name, q, &p);
    }
    let names: Vec<&str> = hard.keys().map(String::as_str).collect();
    scopes(out, s, &names);
    selector(out, s, &names);
}

/// Returns whether a scope applies to a resource.
fn scope_applies(scope: &str, resource: &str) -> bool {
    let computed = matches!(
        resource,
        "cpu" | "memory" | "limits.cpu" | "limits.memory" | "requests.cpu" | "requests.memory"
    );
    match scope {
        "BestEffort" => resource == "pods",
        "VolumeAttributesClass" => matches!(resource, "persistentvolumeclaims" | "requests.storage"),
        s if SCOPES.contains(&s) => resource == "pods" || computed,
        _ => true,
    }
}

fn misplaced<'a>(scope: &'a str, names: &'a [&str]) -> impl Iterator<Item = &'a &'a str> {
    let standard = |n: &str| {
        STANDARD.contains(&n) || n.starts_with("hugepages-") || n.starts_with("requests.hugepages-")
    };
    names.iter().filter(move |n| standard(n) && !scope_applies(scope, n))
}

fn conflicting(scopes: &[&str]) -> usize {
    let pairs = [["BestEffort", "NotBestEffort"], ["Terminating", "NotTerminating"]];
    pairs.iter().filter(|p| p.iter().all(|s| scopes.contains(s))).count()
}

fn scopes(out: &mut Errors, s: &Struct, names: &[&str]) {
    let path = Path::new("spec").child("scopes");
    let list: Vec<&str> = s.list_at("spec.scopes").iter().filter_map(Value::as_str).collect();
    let wrong = |m: &str| FieldError::invalid(&path, BadValue::from(s.at("spec.scopes")), m);
    for scope in &list {
        if !SCOPES.contains(scope) {
            out.push(wrong("unsupported scope"));
        }
        out.extend(misplaced(scope, names).map(|_| wrong("unsupported scope applied to resource")));
    }
    out.extend((0..conflicting(&list)).map(|_| wrong("conflicting scopes")));
}

fn selector(out: &mut Errors, s: &Struct, names: &[&str]) {
    let path = Path::new("spec").child("scopeSelector").child("matchExpressions");
    let mut list = Vec::new();
    for e in s.structs_at("spec.scopeSelector.matchExpressions") {
        let (scope, operator) = (e.str_at("scopeName"), e.str_at("operator"));
        list.push(scope);
        if !SCOPES.contains(&scope) {
            out.push(FieldError::invalid(&path.child("scopeName"), named(scope), "unsupported scope"));
        }
        out.extend(misplaced(scope, names).map(|_| {
            let all = shown(s, "spec.scopeSelector");
            FieldError::invalid(&path, all, "unsupported scope applied to resource")
        }));
        let p = path.child("operator");
        if SCOPES.contains(&scope)
            && !matches!(scope, "PriorityClass" | "VolumeAttributesClass")
            && operator != "Exists"
        {
            let m = "must be 'Exists' when scope is any of ResourceQuotaScopeTerminating, \
                     ResourceQuotaScopeNotTerminating, ResourceQuotaScopeBestEffort, \
                     ResourceQuotaScopeNotBestEffort or ResourceQuotaScopeCrossNamespacePodAffinity";
            out.push(FieldError::invalid(&p, named(operator), m));
        }
        let (values, none) = (path.child("values"), e.list_at("values").is_empty());
        match operator {
            "In" | "NotIn" if none => {
                let m = "must be at least one value when `operator` is 'In' or 'NotIn' for scope selector";
                out.push(FieldError::required(&values, m));
            }
            "Exists" | "DoesNotExist" if !none => {
                let m = "must be no value when `operator` is 'Exist' or 'DoesNotExist' for scope selector";
                out.push(FieldError::invalid(&values, BadValue::from(e.at("values")), m));
            }
            "In" | "NotIn" | "Exists" | "DoesNotExist" => {}
            _ => out.push(FieldError::invalid(&p, named(operator), "not a valid selector operator")),
        }
    }
    let p = Path::new("spec").child("scopeSelector").child("matchExpressions");
    out.extend(
        (0..conflicting(&list))
            .map(|_| FieldError::invalid(&p, BadValue::from(s.at("spec.scopes")), "conflicting scopes")),
    );
}
