//! Validates Events. `events.k8s.io/v1` is stricter than `core/v1`.

use super::Errors;
use super::util::{object_meta, object_meta_update, qualified_name};
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::json::Json;
use apimachinery::meta::name_is_dns_subdomain;
use apimachinery::object::{Struct, Value};

fn is_core(s: &Struct) -> bool {
    s.ty().name == "core/v1.Event"
}

/// Maps between equivalent core/v1 and events.k8s.io/v1 fields.
fn field<'a>(s: &Struct, core: &'a str, events: &'a str) -> &'a str {
    if is_core(s) { core } else { events }
}

/// `ValidateEventCreate`
pub(super) fn create(s: &Struct) -> Errors {
    let mut out = Errors::new();
    legacy(&mut out, s);
    if is_core(s) {
        return out;
    }
    object_meta(&mut out, s, true, name_is_dns_subdomain);
    series(&mut out, s);
    if s.time_at("eventTime").is_none() {
        out.push(FieldError::required(&Path::new("eventTime"), ""));
    }
    let kind = s.str_at("type");
    if kind != "Normal" && kind != "Warning" {
        out.push(FieldError::invalid(&Path::new("type"), "", format!("has invalid value: {kind}")));
    }
    let mut unset = |set: bool, name: &str| {
        if set {
            out.push(FieldError::invalid(&Path::new(name), "", "needs to be unset"));
        }
    };
    unset(s.time_at("deprecatedFirstTimestamp").is_some(), "firstTimestamp");
    unset(s.time_at("deprecatedLastTimestamp").is_some(), "lastTimestamp");
    unset(s.int_at("deprecatedCount").unwrap_or(0) != 0, "count");
    let source = |f: &str| !s.str_at(&format!("deprecatedSource.{f}")).is_empty();
    unset(source("component") || source("host"), "source");
    out
}

/// `ValidateEventUpdate`
pub(super) fn update(new: &Struct, old: &Struct, _: &str) -> Errors {
    let mut out = Errors::new();
    legacy(&mut out, new);
    if is_core(new) {
        return out;
    }
    object_meta_update(&mut out, new, old);
    if new.struct_at("series") != old.struct_at("series") {
        series(&mut out, new);
    }
    let mut fixed = |name: &str, at: &str| {
        let part = |s: &Struct| match s.struct_at(at) {
            Some(p) => Some(Value::from(p.clone())),
            None => s.at(at).cloned(),
        };
        let (n, o) = (part(new), part(old));
        if n == o || !(new.has(at) || old.has(at)) {
            return;
        }
        let value = match (at, new.struct_at(at)) {
            ("regarding", v) => {
                let empty = Struct::named("core/v1.ObjectReference");
                BadValue::Raw(v.or(empty.as_ref()).map(internal::json).unwrap_or_default())
            }
            ("related", Some(v)) => BadValue::Raw(internal::json(v)),
            ("related", None) => BadValue::Str("null".into()),
            ("deprecatedSource", v) => {
                let text = |f: &str| Json::from(v.map_or("", |v| v.str_at(f))).to_text();
                BadValue::Raw(format!("{{\"Component\":{},\"Host\":{}}}", text("component"), text("host")))
            }
            _ if !new.has(at) && at.ends_with("imestamp") => BadValue::Raw("null".into()),
            _ => BadValue::from(n.as_ref()),
        };
        out.push(FieldError::invalid(&Path::new(name), value, "field is immutable"));
    };
    fixed("involvedObject", "regarding");
    fixed("reason", "reason");
    fixed("message", "note");
    fixed("source", "deprecatedSource");
    fixed("firstTimestamp", "deprecatedFirstTimestamp");
    fixed("lastTimestamp", "deprecatedLastTimestamp");
    fixed("count", "deprecatedCount");
    fixed("reason", "reason");
    fixed("type", "type");
    fixed("eventTime", "eventTime");
    fixed("action", "action");
    fixed("related", "related");
    fixed("reportingController", "reportingController");
    fixed("reportingInstance", "reportingInstance");
    out
}

/// `validateV1EventSeries`
fn series(out: &mut Errors, s: &Struct) {
    let Some(series) = s.struct_at("series").filter(|_| s.has("series")) else { return };
    if series.int_at("count").unwrap_or(0) < 2 {
        out.push(FieldError::invalid(&Path::new("series.count"), "", "should be at least 2"));
    }
    if series.time_at("lastObservedTime").is_none() {
        out.push(FieldError::required(&Path::new("series.lastObservedTime"), ""));
    }
}

/// `legacyValidateEvent`
fn legacy(out: &mut Errors, s: &Struct) {
    let about = s.str_at(field(s, "involvedObject.namespace", "regarding.namespace"));
    let path = Path::new("involvedObject").child("namespace");
    let namespace = s.namespace();
    let differs = "does not match event.namespace";
    if s.time_at("eventTime").is_none() {
        let fits = if about.is_empty() { matches!(namespace, "" | "default") } else { namespace == about };
        if !fits {
            out.push(FieldError::invalid(&path, about, differs));
        }
    } else {
        if about.is_empty() && !matches!(namespace, "default" | "kube-system") {
            out.push(FieldError::invalid(&path, about, differs));
        }
        let name = field(s, "reportingComponent", "reportingController");
        let controller = s.str_at(name);
        if controller.is_empty() {
            out.push(FieldError::required(&Path::new(name), ""));
        }
        qualified_name(out, controller, &Path::new(name));
        for (shown, at, required, max) in [
            ("reportingInstance", "reportingInstance", true, 128),
            ("action", "action", true, 128),
            ("reason", "reason", true, 128),
            ("message", field(s, "message", "note"), false, 1024),
        ] {
            let text = s.str_at(at);
            if required && text.is_empty() {
                out.push(FieldError::required(&Path::new(shown), ""));
            }
            if text.len() > max {
                let m = format!("can have at most {max} characters");
                out.push(FieldError::invalid(&Path::new(shown), "", m));
            }
        }
    }
}
