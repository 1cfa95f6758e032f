//! Validates a Job's `podFailurePolicy`.

use super::super::Errors;
use super::super::util::{named, qualified_name};
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::object::{Struct, Value};
use gocompat::strconv::quote;

fn one_of(out: &mut Errors, s: &Struct, field: &str, path: &Path, valid: &[&str]) {
    match s.str_at(field) {
        "" => {
            let list = valid.iter().map(|v| quote(v)).collect::<Vec<_>>().join(" ");
            out.push(FieldError::required(&path.child(field), format!("valid values: [{list}]")));
        }
        v if !valid.contains(&v) => out.push(FieldError::not_supported(&path.child(field), named(v), valid)),
        _ => {}
    }
}

fn at_most(out: &mut Errors, list: &[Value], max: i64, path: &Path) {
    if list.len() as i64 > max {
        out.push(FieldError::too_many(path, list.len() as i64, max));
    }
}

pub(super) fn policy(out: &mut Errors, spec: &Struct, path: &Path) {
    let Some(policy) = spec.struct_at("podFailurePolicy") else { return };
    let rules = path.child("podFailurePolicy").child("rules");
    at_most(out, policy.list_at("rules"), 20, &rules);
    for (i, r) in policy.structs_at("rules").enumerate() {
        let p = rules.index(i);
        if r.str_at("action") == "FailIndex" && !spec.has("backoffLimitPerIndex") {
            let m = "requires the backoffLimitPerIndex to be set";
            out.push(FieldError::invalid(&p.child("action"), named("FailIndex"), m));
        }
        one_of(out, r, "action", &p, &["Count", "FailIndex", "FailJob", "Ignore"]);
        if let Some(codes) = r.struct_at("onExitCodes") {
            exit_codes(out, spec, codes, &p.child("onExitCodes"));
        }
        let conditions = p.child("onPodConditions");
        at_most(out, r.list_at("onPodConditions"), 20, &conditions);
        for (j, c) in r.structs_at("onPodConditions").enumerate() {
            qualified_name(out, c.str_at("type"), &conditions.index(j).child("type"));
            one_of(out, c, "status", &conditions.index(j), &["False", "True", "Unknown"]);
        }
        let m = match (r.has("onExitCodes"), !r.list_at("onPodConditions").is_empty()) {
            (true, true) => "specifying both OnExitCodes and OnPodConditions is not supported",
            (false, false) => "specifying one of OnExitCodes and OnPodConditions is required",
            _ => continue,
        };
        out.push(FieldError::invalid(&p, BadValue::Omit, m));
    }
    if spec.str_at("podReplacementPolicy") == "TerminatingOrFailed" {
        let p = path.child("podReplacementPolicy");
        out.push(FieldError::not_supported(&p, named("TerminatingOrFailed"), &["Failed"]));
    }
}

fn exit_codes(out: &mut Errors, spec: &Struct, s: &Struct, path: &Path) {
    one_of(out, s, "operator", path, &["In", "NotIn"]);
    let name = s.str_at("containerName");
    let of = |list: &str| spec.structs_at(list).any(|c| c.str_at("name") == name);
    if s.has("containerName") && !of("template.spec.containers") && !of("template.spec.initContainers") {
        let m = "must be one of the container or initContainer names in the pod template";
        out.push(FieldError::invalid(&path.child("containerName"), name, m));
    }
    let (values, p) = (s.list_at("values"), path.child("values"));
    if values.is_empty() {
        out.push(FieldError::invalid(&p, BadValue::from(s.at("values")), "at least one value is required"));
    }
    at_most(out, values, 255, &p);
    let codes: Vec<i64> = values.iter().filter_map(Value::as_int).collect();
    for (i, code) in codes.iter().enumerate() {
        if s.str_at("operator") == "In" && *code == 0 {
            out.push(FieldError::invalid(&p.index(i), *code, "must not be 0 for the In operator"));
        }
        if codes[..i].contains(code) {
            out.push(FieldError::duplicate(&p.index(i), *code));
        }
    }
    if !codes.is_sorted() {
        out.push(FieldError::invalid(&p, BadValue::from(s.at("values")), "must be ordered"));
    }
}
