//! Deployments and ReplicaSets.

use super::options::Options;
use super::util::{immutable, named, non_negative, object_meta, object_meta_update};
use super::{Errors, podspec};
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::meta::{is_valid_percent, name_is_dns_subdomain};
use apimachinery::object::{Struct, Value};
use apimachinery::selector::labels::Selector;

const ROLLBACK_TO: &str = "deprecated.deployment.rollback.to";

/// `ValidateDeployment`
pub(super) fn create_deployment(s: &Struct) -> Errors {
    let mut out = Errors::new();
    object_meta(&mut out, s, true, name_is_dns_subdomain);
    deployment_spec(&mut out, s, &Options::new(false, None));
    out
}

/// `ValidateDeploymentUpdate`, `ValidateDeploymentStatusUpdate`
pub(super) fn update_deployment(new: &Struct, old: &Struct, subresource: &str) -> Errors {
    let mut out = Errors::new();
    object_meta_update(&mut out, new, old);
    if subresource == "status" {
        deployment_status(&mut out, new, old);
        return out;
    }
    deployment_spec(&mut out, new, &options(old));
    immutable(&mut out, new, old, "spec.selector", &Path::new("spec").child("selector"));
    out
}

/// `ValidateReplicaSet`
pub(super) fn create_replica_set(s: &Struct) -> Errors {
    let mut out = Errors::new();
    object_meta(&mut out, s, true, name_is_dns_subdomain);
    replica_set_spec(&mut out, s, &Options::new(false, None));
    out
}

/// `ValidateReplicaSetUpdate`, `ValidateReplicaSetStatusUpdate`
pub(super) fn update_replica_set(new: &Struct, old: &Struct, subresource: &str) -> Errors {
    let mut out = Errors::new();
    object_meta_update(&mut out, new, old);
    if subresource == "status" {
        replica_set_status(&mut out, new);
        return out;
    }
    replica_set_spec(&mut out, new, &options(old));
    immutable(&mut out, new, old, "spec.selector", &Path::new("spec").child("selector"));
    out
}

/// Derives validation options from the old template.
fn options(old: &Struct) -> Options {
    let template = old.struct_at("spec.template");
    Options::new(false, template.and_then(|t| t.struct_at("spec").map(|s| (s, t))))
}

fn int(s: &Struct, path: &str) -> i64 {
    s.int_at(path).unwrap_or(0)
}

/// Validates the selector and that it matches the template.
fn selector_and_template(out: &mut Errors, s: &Struct, opts: &Options) {
    let path = Path::new("spec");
    let p = path.child("selector");
    let selector = s.struct_at("spec.selector");
    match selector {
        None => out.push(FieldError::required(&p, "")),
        Some(sel) => {
            super::util::label_selector(out, Some(sel), false, &p);
            if sel.str_map_at("matchLabels").is_empty() && sel.list_at("matchExpressions").is_empty() {
                out.push(FieldError::invalid(&p, sel, "empty selector is invalid for deployment"));
            }
        }
    }
    match Selector::from_label_selector(selector.and_then(Struct::downcast)) {
        Err(_) => {
            let v = selector.map_or(BadValue::Raw("null".into()), BadValue::from);
            out.push(FieldError::invalid(&p, v, "invalid label selector"));
        }
        Ok(sel) => template(out, s, &sel, selector.is_none(), &path.child("template"), opts),
    }
}

/// `ValidatePodTemplateSpecForReplicaSet`
fn template(out: &mut Errors, s: &Struct, sel: &Selector, nothing: bool, path: &Path, opts: &Options) {
    let empty = Struct::named("core/v1.PodTemplateSpec");
    let Some(t) = s.struct_at("spec.template").or(empty.as_ref()) else { return };
    // No selector at all selects nothing.
    if nothing || (!sel.is_empty() && !sel.matches(&t.labels())) {
        let v = BadValue::from(t.at("metadata.labels"));
        let m = "`selector` does not match template `labels`";
        out.push(FieldError::invalid(&path.child("metadata").child("labels"), v, m));
    }
    podspec::template(out, t, path, opts);
    let p = path.child("spec");
    let policy = t.str_at("spec.restartPolicy");
    if policy != "Always" {
        out.push(FieldError::not_supported(&p.child("restartPolicy"), named(policy), &["Always"]));
    }
    if t.has("spec.activeDeadlineSeconds") {
        let m = "activeDeadlineSeconds in ReplicaSet is not Supported";
        out.push(FieldError::forbidden(&p.child("activeDeadlineSeconds"), m));
    }
}

fn replica_set_spec(out: &mut Errors, s: &Struct, opts: &Options) {
    let path = Path::new("spec");
    for f in ["replicas", "minReadySeconds"] {
        non_negative(out, int(s, &format!("spec.{f}")), &path.child(f));
    }
    selector_and_template(out, s, opts);
}

fn deployment_spec(out: &mut Errors, s: &Struct, opts: &Options) {
    let path = Path::new("spec");
    non_negative(out, int(s, "spec.replicas"), &path.child("replicas"));
    selector_and_template(out, s, opts);
    strategy(out, s, &path.child("strategy"));
    let ready = int(s, "spec.minReadySeconds");
    non_negative(out, ready, &path.child("minReadySeconds"));
    non_negative(out, int(s, "spec.revisionHistoryLimit"), &path.child("revisionHistoryLimit"));
    if let Some(n) = s.annotations().get(ROLLBACK_TO).and_then(|v| v.parse::<i64>().ok()) {
        non_negative(out, n, &path.child("rollback").child("version"));
    }
    if let Some(n) = s.int_at("spec.progressDeadlineSeconds") {
        let p = path.child("progressDeadlineSeconds");
        non_negative(out, n, &p);
        if n <= ready {
            out.push(FieldError::invalid(&p, n, "must be greater than minReadySeconds"));
        }
    }
}

fn strategy(out: &mut Errors, s: &Struct, path: &Path) {
    let rolling = s.struct_at("spec.strategy.rollingUpdate");
    let p = path.child("rollingUpdate");
    match (s.str_at("spec.strategy.type"), rolling) {
        ("Recreate", Some(_)) => {
            out.push(FieldError::forbidden(&p, "may not be specified when strategy `type` is 'Recreate'"));
        }
        ("Recreate", None) => {}
        ("RollingUpdate", None) => {
            out.push(FieldError::required(&p, "this should be defaulted and never be nil"));
        }
        ("RollingUpdate", Some(r)) => rolling_update(out, r, &p),
        _ => {
            let v = s.struct_at("spec.strategy").map(internal::json).unwrap_or_default();
            out.push(FieldError::not_supported(path, BadValue::Raw(v), &["Recreate", "RollingUpdate"]));
        }
    }
}

/// Parses a percentage. Overflow saturates, because upstream ignores the error from `Atoi`.
pub(super) fn percent(v: Option<&Value>) -> Option<i64> {
    let s = v?.as_str()?;
    if !is_valid_percent(s).is_empty() {
        return None;
    }
    Some(s.trim_end_matches('%').parse().unwrap_or(i64::MAX))
}

/// `getIntOrPercentValue`: other strings are parsed as integers, defaulting to zero.
pub(super) fn amount(v: Option<&Value>) -> i64 {
    percent(v).unwrap_or_else(|| match v {
        Some(Value::Int(n)) => *n,
        Some(Value::Str(s)) => s.parse().unwrap_or(0),
        _ => 0,
    })
}

pub(super) fn shown(v: Option<&Value>) -> BadValue {
    v.map_or(BadValue::Raw("0".into()), |v| BadValue::Raw(apimachinery::codec::json::value_text(v)))
}

fn rolling_update(out: &mut Errors, r: &Struct, path: &Path) {
    let unavailable = r.at("maxUnavailable");
    for f in ["maxUnavailable", "maxSurge"] {
        let (v, p) = (r.at(f), path.child(f));
        match v {
            Some(Value::Str(s)) => {
                for m in is_valid_percent(s) {
                    out.push(FieldError::invalid(&p, shown(v), m));
                }
            }
            v => non_negative(out, v.and_then(Value::as_int).unwrap_or(0), &p),
        }
    }
    let p = path.child("maxUnavailable");
    if amount(unavailable) == 0 && amount(r.at("maxSurge")) == 0 {
        out.push(FieldError::invalid(&p, shown(unavailable), "may not be 0 when `maxSurge` is 0"));
    }
    if percent(unavailable).is_some_and(|n| n > 100) {
        out.push(FieldError::invalid(&p, shown(unavailable), "must not be greater than 100%"));
    }
}

/// Checks that counts are non-negative and that those in `limited` do not exceed `replicas`.
fn status_counts(out: &mut Errors, s: &Struct, fields: &[&str], limited: &[&str]) {
    let path = Path::new("status");
    let of = |f: &str| int(s, &format!("status.{f}"));
    for f in fields {
        non_negative(out, of(f), &path.child(f));
    }
    for f in limited.iter().filter(|f| of(f) > of("replicas")) {
        out.push(FieldError::invalid(&path.child(f), of(f), "cannot be greater than status.replicas"));
    }
    let available = of("availableReplicas");
    if available > of("readyReplicas") {
        let m = "cannot be greater than readyReplicas";
        out.push(FieldError::invalid(&path.child("availableReplicas"), available, m));
    }
}

fn deployment_status(out: &mut Errors, new: &Struct, old: &Struct) {
    let fields = [
        "observedGeneration",
        "replicas",
        "updatedReplicas",
        "readyReplicas",
        "availableReplicas",
        "unavailableReplicas",
        "terminatingReplicas",
        "collisionCount",
    ];
    status_counts(out, new, &fields, &["updatedReplicas", "readyReplicas", "availableReplicas"]);
    let count = |s: &Struct| s.int_at("status.collisionCount");
    let decremented = match (count(new), count(old)) {
        (None, Some(_)) => true,
        (Some(n), Some(o)) => n < o,
        _ => false,
    };
    if decremented {
        let p = Path::new("status").child("collisionCount");
        out.push(FieldError::invalid(&p, count(new).unwrap_or(0), "cannot be decremented"));
    }
}

fn replica_set_status(out: &mut Errors, s: &Struct) {
    let fields = [
        "replicas",
        "fullyLabeledReplicas",
        "readyReplicas",
        "availableReplicas",
        "observedGeneration",
        "terminatingReplicas",
    ];
    status_counts(out, s, &fields, &["fullyLabeledReplicas", "readyReplicas", "availableReplicas"]);
}
