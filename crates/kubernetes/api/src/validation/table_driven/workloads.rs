//! Controllers of Pods, autoscalers and disruption budgets.

use super::super::apps::{amount, percent, shown as int_or_percent};
use super::super::options::Options;
use super::super::util::{all, label_selector, named, non_negative};
use super::super::{Errors, claim, podmeta, podspec};
use super::{is_stored, shown};
use crate::cron::Schedule;
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::meta::{is_dns1123_label, is_valid_percent, validate_annotations, validate_labels};
use apimachinery::object::{Struct, Value};
use apimachinery::selector::labels::Selector;
use collect::CollectTree;
use std::collections::{BTreeMap, BTreeSet};

const SELECTOR: &str = "`selector` does not match template `labels`";

fn int(s: &Struct, path: &str) -> i64 {
    s.int_at(path).unwrap_or(0)
}

fn is_everything(s: &Struct) -> bool {
    s.str_map_at("matchLabels").is_empty() && s.list_at("matchExpressions").is_empty()
}

/// Validates a template that requires `restartPolicy: Always`.
fn always_template(out: &mut Errors, t: &Struct, path: &Path, kind: &str) {
    let opts = Options::new(false, None);
    podspec::template(out, t, path, &opts);
    if kind == "StatefulSet" {
        // Upstream validates the template's metadata twice.
        out.extend(validate_labels(&t.labels(), &path.child("labels")));
        out.extend(validate_annotations(&t.annotations(), &path.child("annotations")));
        if let Some(spec) = t.struct_at("spec") {
            podmeta::annotations(out, t, spec, &path.child("annotations"), &opts);
        }
    }
    let (p, policy) = (path.child("spec"), t.str_at("spec.restartPolicy"));
    if policy != "Always" {
        out.push(FieldError::not_supported(&p.child("restartPolicy"), named(policy), &["Always"]));
    }
    if t.has("spec.activeDeadlineSeconds") {
        let m = format!("activeDeadlineSeconds in {kind} is not Supported");
        out.push(FieldError::forbidden(&p.child("activeDeadlineSeconds"), m));
    }
}

fn labels_of_template(out: &mut Errors, s: &Struct, selector: &Selector) {
    if !selector.matches(&s.str_map_at("spec.template.metadata.labels")) {
        let p = Path::new("spec").child("template").child("metadata").child("labels");
        out.push(FieldError::invalid(&p, BadValue::from(s.at("spec.template.metadata.labels")), SELECTOR));
    }
}

/// Returns the template at a path, or an empty one.
fn template_at(s: &Struct, path: &str) -> Struct {
    let none = || Struct::named("core/v1.PodTemplateSpec").expect("a type of the schema");
    s.struct_at(path).cloned().unwrap_or_else(none)
}

/// A part as its internal type prints.
fn part_text(s: &Struct, path: &str) -> BadValue {
    BadValue::Raw(s.struct_at(path).map_or_else(|| "null".into(), internal::json))
}

fn int_or_percent_is_valid(out: &mut Errors, v: Option<&Value>, path: &Path) {
    match v {
        Some(Value::Str(s)) => {
            for m in is_valid_percent(s) {
                out.push(FieldError::invalid(path, int_or_percent(v), m));
            }
        }
        v => non_negative(out, v.and_then(Value::as_int).unwrap_or(0), path),
    }
}

fn at_most_100_percent(out: &mut Errors, v: Option<&Value>, path: &Path) {
    if percent(v).is_some_and(|n| n > 100) {
        out.push(FieldError::invalid(path, int_or_percent(v), "must not be greater than 100%"));
    }
}

pub(super) fn daemon_set(out: &mut Errors, s: &Struct, _: &Path) {
    let path = Path::new("spec");
    let selector = s.struct_at("spec.selector");
    let p = path.child("selector");
    label_selector(out, selector, false, &p);
    if let Ok(sel) = Selector::from_label_selector(selector.and_then(Struct::downcast)) {
        labels_of_template(out, s, &sel);
    }
    if let Some(sel) = selector.filter(|s| is_everything(s)) {
        out.push(FieldError::invalid(&p, sel, "empty selector is invalid for daemonset"));
    }
    always_template(out, &template_at(s, "spec.template"), &path.child("template"), "DaemonSet");
    non_negative(out, int(s, "spec.minReadySeconds"), &path.child("minReadySeconds"));
    let p = path.child("updateStrategy");
    match s.str_at("spec.updateStrategy.type") {
        "OnDelete" => {}
        "RollingUpdate" => match s.struct_at("spec.updateStrategy.rollingUpdate") {
            Some(r) => daemon_set_rolling_update(out, r, &p.child("rollingUpdate")),
            None => out.push(FieldError::required(&p.child("rollingUpdate"), "")),
        },
        _ => {
            let v = part_text(s, "spec.updateStrategy");
            out.push(FieldError::not_supported(&p, v, &["RollingUpdate", "OnDelete"]));
        }
    }
    non_negative(out, int(s, "spec.revisionHistoryLimit"), &path.child("revisionHistoryLimit"));
}

fn daemon_set_rolling_update(out: &mut Errors, r: &Struct, path: &Path) {
    let (unavailable, surge) = (r.at("maxUnavailable"), r.at("maxSurge"));
    let (pu, ps) = (path.child("maxUnavailable"), path.child("maxSurge"));
    int_or_percent_is_valid(out, unavailable, &pu);
    int_or_percent_is_valid(out, surge, &ps);
    at_most_100_percent(out, unavailable, &pu);
    at_most_100_percent(out, surge, &ps);
    match (amount(unavailable) != 0, amount(surge) != 0) {
        (true, true) => {
            let m = "may not be set when maxUnavailable is non-zero";
            out.push(FieldError::invalid(&ps, int_or_percent(surge), m));
        }
        (false, false) => out.push(FieldError::required(&pu, "cannot be 0 when maxSurge is 0")),
        _ => {}
    }
}

pub(super) fn stateful_set(out: &mut Errors, s: &Struct, _: &Path) {
    let path = Path::new("spec");
    match s.str_at("spec.podManagementPolicy") {
        "" => out.push(FieldError::required(&path.child("podManagementPolicy"), "")),
        "OrderedReady" | "Parallel" => {}
        v => {
            let m = "must be 'OrderedReady' or 'Parallel'";
            out.push(FieldError::invalid(&path.child("podManagementPolicy"), named(v), m));
        }
    }
    let p = path.child("updateStrategy");
    let rolling = s.struct_at("spec.updateStrategy.rollingUpdate");
    match s.str_at("spec.updateStrategy.type") {
        "RollingUpdate" => {
            rolling.into_iter().for_each(|r| stateful_set_rolling_update(out, r, &p.child("rollingUpdate")))
        }
        "OnDelete" if rolling.is_some() => {
            let m = "only allowed for updateStrategy 'RollingUpdate'";
            let v = part_text(s, "spec.updateStrategy.rollingUpdate");
            out.push(FieldError::invalid(&p.child("rollingUpdate"), v, m));
        }
        "OnDelete" => {}
        _ => {
            let m = "must be 'RollingUpdate' or 'OnDelete'";
            out.push(FieldError::invalid(&p, part_text(s, "spec.updateStrategy"), m));
        }
    }
    for f in ["whenDeleted", "whenScaled"] {
        let at = "persistentVolumeClaimRetentionPolicy";
        let v = s.str_at(&format!("spec.{at}.{f}"));
        if !matches!(v, "Retain" | "Delete") {
            out.push(FieldError::not_supported(&path.child(at).child(f), named(v), &["Retain", "Delete"]));
        }
    }
    // Immutable fields are not revalidated on update.
    let fixed = is_stored(s);
    for (i, c) in s.structs_at("spec.volumeClaimTemplates").enumerate().filter(|_| !fixed) {
        if let Some(spec) = c.struct_at("spec") {
            claim::spec(out, spec, &path.child("volumeClaimTemplates").index(i).child("spec"));
        }
    }
    for f in ["replicas", "minReadySeconds", "ordinals.start"] {
        non_negative(out, int(s, &format!("spec.{f}")), &path.child(f));
    }
    let service = s.str_at("spec.serviceName");
    if !service.is_empty() && !fixed {
        all(out, &path.child("serviceName"), service, is_dns1123_label(service));
    }
    let (selector, p) = (s.struct_at("spec.selector"), path.child("selector"));
    label_selector(out, selector, false, &p);
    match selector {
        None => out.push(FieldError::required(&p, "")),
        Some(sel) if is_everything(sel) => {
            out.push(FieldError::invalid(&p, sel, "empty selector is invalid for statefulset"));
        }
        _ => {}
    }
    match Selector::from_label_selector(selector.and_then(Struct::downcast)) {
        Err(_) => out.push(FieldError::invalid(&p, shown(s, "spec.selector"), "")),
        Ok(sel) => {
            if selector.is_none_or(|s| !is_everything(s)) {
                labels_of_template(out, s, &sel);
            }
            always_template(out, &with_claims(s), &path.child("template"), "StatefulSet");
        }
    }
}

fn stateful_set_rolling_update(out: &mut Errors, r: &Struct, path: &Path) {
    non_negative(out, int(r, "partition"), &path.child("partition"));
    let (unavailable, p) = (r.at("maxUnavailable"), path.child("maxUnavailable"));
    int_or_percent_is_valid(out, unavailable, &p);
    if amount(unavailable) == 0 {
        out.push(FieldError::invalid(&p, int_or_percent(unavailable), "cannot be 0"));
    }
    at_most_100_percent(out, unavailable, &p);
}

/// Returns the template with a volume for each volume claim template.
fn with_claims(s: &Struct) -> Struct {
    let mut t = template_at(s, "spec.template");
    t.remove_at("spec.subdomain");
    t.remove_at("spec.hostname");
    let names: BTreeSet<String> =
        s.structs_at("spec.volumeClaimTemplates").map(|c| c.name().to_owned()).collect_tree();
    let mut volumes: Vec<Struct> = names
        .iter()
        .filter_map(|n| {
            let mut v = Struct::named("core/v1.Volume")?.with("name", n);
            v.set_at("persistentVolumeClaim.claimName", n);
            Some(v)
        })
        .collect();
    let others = t.structs_at("spec.volumes").filter(|v| !names.contains(v.str_at("name"))).cloned();
    volumes.extend(others);
    if !volumes.is_empty() {
        t.set_at("spec.volumes", volumes);
    }
    t
}

pub(super) fn replication_controller(out: &mut Errors, s: &Struct, _: &Path) {
    let path = Path::new("spec");
    let selector = s.str_map_at("spec.selector");
    if selector.is_empty() {
        out.push(FieldError::required(&path.child("selector"), ""));
    }
    match s.struct_at("spec.template") {
        None => out.push(FieldError::required(&path.child("template"), "")),
        Some(t) => {
            labels_of_template(out, s, &Selector::from_set(&selector));
            always_template(out, t, &path.child("template"), "ReplicationController");
        }
    }
}

pub(super) fn pod_template(out: &mut Errors, s: &Struct, _: &Path) {
    podspec::template(out, &template_at(s, "template"), &Path::new("template"), &Options::new(false, None));
}

pub(super) fn job_labels(out: &mut Errors, s: &Struct, _: &Path) {
    if is_stored(s) || s.bool_at("spec.manualSelector") == Some(true) || !s.has("spec.selector") {
        return;
    }
    let labels = s.str_map_at("spec.template.metadata.labels");
    let path = Path::new("spec").child("template").child("metadata").child("labels");
    let expected = [
        ("controller-uid", s.uid()),
        ("job-name", s.name()),
        ("batch.kubernetes.io/controller-uid", s.uid()),
        ("batch.kubernetes.io/job-name", s.name()),
    ];
    for (key, wanted) in expected {
        let m = format!("must be '{wanted}'");
        match labels.get(key) {
            None => out.push(FieldError::required(&path.key(key), m)),
            Some(v) if v != wanted => {
                let v = BadValue::from(s.at("spec.template.metadata.labels"));
                out.push(FieldError::invalid(&path.key(key), v, m));
            }
            Some(_) => {}
        }
    }
    let expected: BTreeMap<String, String> =
        expected.iter().map(|&(k, v)| (k.to_owned(), v.to_owned())).collect_tree();
    if Selector::from_label_selector(s.struct_at("spec.selector").and_then(Struct::downcast))
        .is_ok_and(|x| !x.matches(&expected))
    {
        let p = Path::new("spec").child("selector");
        out.push(FieldError::invalid(&p, shown(s, "spec.selector"), "`selector` not auto-generated"));
    }
}

pub(super) fn job_selector(out: &mut Errors, s: &Struct, _: &Path) {
    let (selector, p) = (s.struct_at("spec.selector"), Path::new("spec").child("selector"));
    if selector.is_none() {
        out.push(FieldError::required(&p, ""));
    }
    label_selector(out, selector, false, &p);
    if let Ok(sel) = Selector::from_label_selector(selector.and_then(Struct::downcast)) {
        labels_of_template(out, s, &sel);
    }
}

pub(super) fn job_completions(out: &mut Errors, s: &Struct, path: &Path) {
    if s.str_at("completionMode") == "Indexed" {
        if !s.has("completions") {
            let m = "when completion mode is Indexed";
            out.push(FieldError::required(&path.child("completions"), m));
        }
        return;
    }
    for f in ["backoffLimitPerIndex", "maxFailedIndexes"].iter().filter(|f| s.has(f)) {
        out.push(FieldError::invalid(&path.child(f), int(s, f), "requires indexed completion mode"));
    }
}

pub(super) fn job_pod(out: &mut Errors, s: &Struct, path: &Path) {
    let t = template_at(s, "template");
    let p = path.child("template");
    podspec::template(out, &t, &p, &Options::new(false, None));
    let p = p.child("spec").child("restartPolicy");
    match t.str_at("spec.restartPolicy") {
        "" | "Always" => out.push(FieldError::required(&p, "valid values: \"OnFailure\", \"Never\"")),
        "Never" => {}
        v @ "OnFailure" if s.has("podFailurePolicy") => {
            let m = "only \"Never\" is supported when podFailurePolicy is specified";
            out.push(FieldError::invalid(&p, named(v), m));
        }
        "OnFailure" => {}
        v => out.push(FieldError::not_supported(&p, named(v), &["OnFailure", "Never"])),
    }
}

/// The template is immutable unless the Job is suspended.
pub(super) fn job_template_update(out: &mut Errors, new: &Struct, old: &Struct) {
    let (n, o) = (template_at(new, "spec.template"), template_at(old, "spec.template"));
    if n == o || old.bool_at("spec.suspend") == Some(true) {
        return;
    }
    let v = BadValue::Raw(internal::json(&n));
    out.push(FieldError::invalid(&Path::new("spec").child("template"), v, "field is immutable"));
}

pub(super) fn cron_job_name(out: &mut Errors, s: &Struct, _: &Path) {
    if s.name().len() > 52 && !is_stored(s) {
        let p = Path::new("metadata").child("name");
        out.push(FieldError::invalid(&p, s.name(), "must be no more than 52 characters"));
    }
}

pub(super) fn schedule(out: &mut Errors, s: &Struct, path: &Path) {
    let (text, p) = (s.str_at("schedule"), path.child("schedule"));
    if text.is_empty() {
        return;
    }
    if let Err(m) = Schedule::parse(text) {
        out.push(FieldError::invalid(&p, text, m));
    }
    if text.contains("TZ") {
        let m = "cannot use TZ or CRON_TZ in schedule, use timeZone field instead";
        out.push(FieldError::invalid(&p, text, m));
    }
}

static ZONES: &str = include_str!("../../../data/timezones.txt");

pub(super) fn time_zone(out: &mut Errors, s: &Struct, path: &Path) {
    let (name, p) = (s.str_at("timeZone"), path.child("timeZone"));
    if !s.has("timeZone") {
        return;
    }
    if name.is_empty() {
        out.push(FieldError::invalid(&p, name, "timeZone must be nil or non-empty string"));
    } else if name.eq_ignore_ascii_case("Local") {
        let m = "timeZone must be an explicit time zone as defined in https://www.iana.org/time-zones";
        out.push(FieldError::invalid(&p, name, m));
    } else if !ZONES.lines().skip(1).any(|zone| zone == name) {
        out.push(FieldError::invalid(&p, name, format!("unknown time zone {name}")));
    }
}

pub(super) fn job_template(out: &mut Errors, s: &Struct, path: &Path) {
    let p = path.child("jobTemplate").child("spec");
    if s.has("jobTemplate.spec.selector") {
        let v = shown(s, "jobTemplate.spec.selector");
        out.push(FieldError::invalid(&p.child("selector"), v, "`selector` will be auto-generated"));
    }
    if s.bool_at("jobTemplate.spec.manualSelector") == Some(true) {
        out.push(FieldError::not_supported(&p.child("manualSelector"), true, &["nil", "false"]));
    }
}

pub(super) fn replica_range(out: &mut Errors, s: &Struct, path: &Path) {
    let (min, max) = (s.int_at("minReplicas"), int(s, "maxReplicas"));
    let p = path.child("maxReplicas");
    if min.is_some_and(|n| max < n) {
        out.push(FieldError::invalid(&p, max, "must be greater than or equal to `minReplicas`"));
    }
}

/// Scaling to zero requires an Object or External metric.
pub(super) fn scale_to_zero(out: &mut Errors, s: &Struct, path: &Path) {
    let elsewhere = s.structs_at("metrics").any(|m| matches!(m.str_at("type"), "Object" | "External"));
    if s.int_at("minReplicas") == Some(0) && !elsewhere {
        let m = "must specify at least one Object or External metric to support scaling to zero replicas";
        out.push(FieldError::forbidden(&path.child("metrics"), m));
    }
}

const SOURCES: [(&str, &str); 5] = [
    ("ContainerResource", "containerResource"),
    ("External", "external"),
    ("Object", "object"),
    ("Pods", "pods"),
    ("Resource", "resource"),
];

fn metric_kind(out: &mut Errors, s: &Struct, path: &Path) -> Option<&'static str> {
    let kind = s.str_at("type");
    let found = SOURCES.iter().find(|x| x.0 == kind).map(|x| x.1);
    if found.is_none() {
        out.push(FieldError::not_supported(&path.child("type"), named(kind), &SOURCES.map(|x| x.0)));
    }
    found
}

pub(super) fn metric_type(out: &mut Errors, s: &Struct, path: &Path) {
    metric_kind(out, s, path);
}

pub(super) fn metric_source(out: &mut Errors, s: &Struct, path: &Path) {
    let wanted = metric_kind(out, s, path);
    if let Some(f) = wanted.filter(|f| !s.has(f)) {
        let m = "must populate information for the given metric source";
        out.push(FieldError::required(&path.child(f), m));
    }
    let given: Vec<&str> = SOURCES.iter().map(|x| x.1).filter(|f| s.has(f)).collect();
    for f in given.iter().filter(|f| given.len() != 1 && Some(**f) != wanted) {
        out.push(FieldError::forbidden(&path.child(f), "must populate the given metric source only"));
    }
}

/// The scale target needs an API group, unless it is a ReplicationController.
pub(super) fn scale_target(out: &mut Errors, s: &Struct, path: &Path) {
    let version = s.str_at("scaleTargetRef.apiVersion");
    let core = s.str_at("scaleTargetRef.kind") == "ReplicationController";
    if !version.contains('/') && !core {
        let p = path.child("scaleTargetRef").child("apiVersion");
        out.push(FieldError::invalid(&p, version, "apiVersion must specify API group"));
    }
}

pub(super) fn metric_target(out: &mut Errors, s: &Struct, path: &Path) {
    let kind = s.str_at("type");
    if !matches!(kind, "Utilization" | "Value" | "AverageValue") {
        let m = "must be either Utilization, Value, or AverageValue";
        out.push(FieldError::invalid(&path.child("type"), named(kind), m));
    }
    for f in ["value", "averageValue"] {
        if let Some(q) = s.quantity_at(f).filter(|q| q.sign() <= 0) {
            out.push(FieldError::invalid(&path.child(f), q.as_str(), "must be positive"));
        }
    }
    if let Some(n) = s.int_at("averageUtilization").filter(|n| *n < 1) {
        out.push(FieldError::invalid(&path.child("averageUtilization"), n, "must be greater than 0"));
    }
}

pub(super) fn utilization(out: &mut Errors, s: &Struct, path: &Path) {
    let p = path.child("target");
    match (s.has("target.averageUtilization"), s.has("target.averageValue")) {
        (false, false) => {
            let m = "must set either a target raw value or a target utilization";
            out.push(FieldError::required(&p.child("averageUtilization"), m));
        }
        (true, true) => {
            let m = "may not set both a target raw value and a target utilization";
            out.push(FieldError::forbidden(&p.child("averageValue"), m));
        }
        _ => {}
    }
}

pub(super) fn budget(out: &mut Errors, s: &Struct, path: &Path) {
    if s.has("minAvailable") && s.has("maxUnavailable") {
        let m = "minAvailable and maxUnavailable cannot be both set";
        out.push(FieldError::invalid(path, BadValue::Raw(internal::json(s)), m));
    }
    for f in ["minAvailable", "maxUnavailable"].iter().filter(|f| s.has(f)) {
        int_or_percent_is_valid(out, s.at(f), &path.child(f));
        at_most_100_percent(out, s.at(f), &path.child(f));
    }
}
