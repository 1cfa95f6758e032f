//! Table-driven validation for kinds where only common mistakes are detected. `data/checks.tsv` lists the
//! single-field checks and names the functions for cross-field checks.

mod admission;
mod config;
mod network;
mod pod_failure_policy;
mod quota;
mod workloads;

use super::util::{
    all, all_int, immutable_internal, ip, label_selector, object_meta, object_meta_update, qualified_name,
};
use super::{Errors, certificates};
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::meta::{self, NameFn};
use apimachinery::object::{Struct, Value};
use apimachinery::schema::{Kind, TypeId, schema};
use indexmap::IndexMap;
use std::sync::OnceLock;

static DATA: &str = include_str!("../../../data/checks.tsv");

/// A cross-field check, given a struct and its path.
type CheckFn = fn(&mut Errors, &Struct, &Path);

const CHECKS: &[(&str, CheckFn)] = &[
    ("backend", network::backend),
    ("binding", config::binding),
    ("budget", workloads::budget),
    ("capacity", config::capacity),
    ("claim", config::claim),
    ("class_annotation", network::class_annotation),
    ("cron_job_name", workloads::cron_job_name),
    ("daemon_set", workloads::daemon_set),
    ("definition", config::definition),
    ("host", network::host),
    ("http_path", network::http_path),
    ("ingress", network::ingress),
    ("ip_block", network::ip_block),
    ("job_completions", workloads::job_completions),
    ("job_labels", workloads::job_labels),
    ("job_pod", workloads::job_pod),
    ("job_selector", workloads::job_selector),
    ("job_template", workloads::job_template),
    ("limits", config::limit_range),
    ("metric_source", workloads::metric_source),
    ("metric_target", workloads::metric_target),
    ("metric_type", workloads::metric_type),
    ("peer", network::peer),
    ("pod_certificate_request", certificates::pod_request),
    ("pod_failure_policy", pod_failure_policy::policy),
    ("pod_template", workloads::pod_template),
    ("policy_port", network::policy_port),
    ("priority", config::priority),
    ("quota", quota::quota),
    ("replica_range", workloads::replica_range),
    ("replication_controller", workloads::replication_controller),
    ("role", config::role),
    ("scale_target", workloads::scale_target),
    ("scale_to_zero", workloads::scale_to_zero),
    ("schedule", workloads::schedule),
    ("service_ranges", network::service_ranges),
    ("slice_addresses", network::slice_addresses),
    ("slice_ports", network::slice_ports),
    ("stateful_set", workloads::stateful_set),
    ("subset", network::subset),
    ("taint", config::device_taint),
    ("time_zone", workloads::time_zone),
    ("tls_hosts", network::tls_hosts),
    ("trust_bundle", certificates::trust_bundle),
    ("utilization", workloads::utilization),
    ("volume_source", config::volume_source),
    ("webhook_client", admission::webhook_client),
    ("webhook_effects", admission::webhook_effects),
    ("webhook_name", admission::webhook_name),
    ("webhook_rule", admission::webhook_rule),
    ("webhook_versions", admission::webhook_versions),
];

/// A check of an updated object against the old one.
type UpdateCheckFn = fn(&mut Errors, &Struct, &Struct);

const UPDATE_CHECKS: &[(&str, UpdateCheckFn)] = &[
    ("claim_kept", config::claim_update),
    ("definition_kept", config::definition_update),
    ("job_template_kept", workloads::job_template_update),
    ("kept", object_meta_update),
    ("priority_kept", config::priority_update),
    ("service_ranges_kept", network::service_ranges_update),
    ("volume_again", config::volume_update),
];

/// A line of the table.
enum Step {
    CrossField(CheckFn),
    OnUpdate(UpdateCheckFn),
    Metadata {
        rule: NameFn,
        on_update: bool,
        definition: bool,
    },
    /// A field, and its path in the error.
    Immutable(&'static str, &'static str),
    Each(&'static str),
    /// A field, its check and the check's argument.
    Field(&'static str, Check, &'static str),
}

#[derive(Clone, Copy, PartialEq)]
enum Check {
    Required,
    In,
    /// Like `In`, with the element's index in the error.
    EachIn,
    RequiredIn,
    NonNegative,
    Positive,
    AtMost(i64),
    Port,
    Ip,
    EndpointIp,
    Label,
    Subdomain,
    PathSegment,
    QualifiedName,
    Selector,
}

/// Parses a line under the type `ty`. Returns `None` if it names an unknown field, check or function.
fn parse_step(ty: TypeId, line: &'static str) -> Option<Step> {
    let mut columns = line.splitn(3, '\t');
    let (field, name, arg) = (columns.next()?, columns.next()?, columns.next().unwrap_or(""));
    if field == "." {
        let on_update = UPDATE_CHECKS.iter().find(|c| c.0 == name).map(|c| Step::OnUpdate(c.1));
        return CHECKS.iter().find(|c| c.0 == name).map(|c| Step::CrossField(c.1)).or(on_update);
    }
    field.split('.').try_fold(&Kind::Struct(ty), |kind, name| match kind {
        Kind::Struct(ty) => Some(&schema().ty(*ty).field(name)?.kind),
        _ => None,
    })?;
    let check = match name {
        "meta" | "name" => {
            let (on_update, definition) = (name == "name", arg == "definition");
            return Some(Step::Metadata { rule: name_rule(arg)?, on_update, definition });
        }
        "immutable" => return Some(Step::Immutable(field, if arg.is_empty() { field } else { arg })),
        "each" => return Some(Step::Each(field)),
        "required" => Check::Required,
        "in" => Check::In,
        "in[]" => Check::EachIn,
        "one" => Check::RequiredIn,
        ">=0" => Check::NonNegative,
        ">0" => Check::Positive,
        "<=" => Check::AtMost(arg.parse().ok()?),
        "port" => Check::Port,
        "ip" => Check::Ip,
        "endpoint_ip" => Check::EndpointIp,
        "label" => Check::Label,
        "subdomain" => Check::Subdomain,
        "segment" => Check::PathSegment,
        "qualified" => Check::QualifiedName,
        "selector" => Check::Selector,
        _ => return None,
    };
    Some(Step::Field(field, check, arg))
}

fn steps(ty: TypeId) -> &'static [Step] {
    static STEPS: OnceLock<IndexMap<TypeId, Vec<Step>>> = OnceLock::new();
    let all = STEPS.get_or_init(|| {
        let mut out: IndexMap<TypeId, Vec<Step>> = IndexMap::new();
        let mut ty = TypeId(0);
        for line in DATA.lines().filter(|l| !l.starts_with('#')) {
            match line.strip_prefix('\t') {
                None => ty = schema().by_name(line).expect("a type of the schema").id,
                Some(step) => {
                    let step =
                        parse_step(ty, step).unwrap_or_else(|| panic!("checks.tsv: unknown name in{line}"));
                    out.entry(ty).or_default().push(step);
                }
            }
        }
        out
    });
    all.get(&ty).map_or(&[], Vec::as_slice)
}

/// Returns whether the table has checks for a type.
pub(super) fn has(ty: TypeId) -> bool {
    !steps(ty).is_empty()
}

/// The value being validated.
#[derive(Clone, Copy)]
enum Target<'a> {
    /// A nested struct.
    Nested,
    /// A new object; whether its kind is namespaced.
    Create(bool),
    /// A changed object, with the old one.
    Update(&'a Struct, bool),
}

pub(super) fn create(s: &Struct, namespaced: bool) -> Errors {
    let mut out = Errors::new();
    run(&mut out, s, &Path::default(), Target::Create(namespaced));
    out
}

pub(super) fn update(new: &Struct, old: &Struct, namespaced: bool, subresource: &str) -> Errors {
    let mut out = Errors::new();
    if subresource.is_empty() {
        run(&mut out, new, &Path::default(), Target::Update(old, namespaced));
    } else {
        object_meta_update(&mut out, new, old);
    }
    out
}

/// Runs the checks for a nested struct's type.
fn part(out: &mut Errors, s: &Struct, path: &Path) {
    run(out, s, path, Target::Nested);
}

fn run(out: &mut Errors, s: &Struct, path: &Path, target: Target) {
    for step in steps(s.type_id()) {
        match (step, target) {
            (Step::CrossField(check), _) => check(out, s, path),
            (Step::OnUpdate(check), Target::Update(old, _)) => check(out, s, old),
            (Step::Metadata { rule, definition, .. }, Target::Create(namespaced))
            | (Step::Metadata { rule, definition, on_update: true }, Target::Update(_, namespaced)) => {
                object_meta(out, s, namespaced, *rule);
                if *definition {
                    config::definition_name(out, s);
                }
            }
            (Step::Immutable(field, shown), Target::Update(old, _)) => {
                immutable_internal(out, s, old, field, &Path::new(shown))
            }
            (Step::Each(field), _) => each(out, s, field, &path.child(field)),
            (Step::Field(field, check, arg), _) => single(out, s, field, *check, arg, &path.child(field)),
            (Step::OnUpdate(_) | Step::Metadata { .. } | Step::Immutable(..), _) => {}
        }
    }
}

fn name_rule(name: &str) -> Option<NameFn> {
    match name {
        "label" => Some(meta::name_is_dns_label),
        "segment" => Some(meta::name_is_path_segment),
        "subdomain" | "definition" => Some(meta::name_is_dns_subdomain),
        _ => None,
    }
}

/// Descends into a struct or a list of structs.
fn each(out: &mut Errors, s: &Struct, field: &str, path: &Path) {
    if let Some(inner) = s.struct_at(field) {
        return part(out, inner, path);
    }
    for (i, inner) in s.structs_at(field).enumerate() {
        part(out, inner, &path.index(i));
    }
    // An unset non-pointer struct is validated as its zero value.
    if let Some(f) = s.field(field)
        && let (Kind::Struct(t), false) = (&f.kind, f.pointer)
    {
        part(out, &Struct::new(*t), path);
    }
}

fn nothing(v: Option<&Value>) -> bool {
    match v {
        None => true,
        Some(Value::Str(s)) => s.is_empty(),
        Some(Value::List(l)) => l.is_empty(),
        Some(Value::Map(m)) => m.is_empty(),
        _ => false,
    }
}

fn single(out: &mut Errors, s: &Struct, field: &str, check: Check, arg: &str, path: &Path) {
    let v = s.at(field);
    if check == Check::Selector {
        return label_selector(out, s.struct_at(field), false, path);
    }
    // A pointer to an empty string counts as set.
    let given = s.field(field).is_some_and(|f| f.pointer) && s.has(field);
    if nothing(v) && !matches!(check, Check::Ip | Check::EndpointIp) && !(check == Check::In && given) {
        if matches!(check, Check::Required | Check::RequiredIn) {
            out.push(FieldError::required(path, if check == Check::Required { arg } else { "" }));
        }
        return;
    }
    let texts: Vec<&str> = match v {
        Some(Value::List(l)) => l.iter().filter_map(Value::as_str).collect(),
        v => v.and_then(Value::as_str).into_iter().collect(),
    };
    let n = v.and_then(Value::as_int).unwrap_or(0);
    let text = texts.first().copied().unwrap_or("");
    match check {
        Check::In | Check::EachIn | Check::RequiredIn => {
            let valid: Vec<&str> = arg.split('|').collect();
            for (i, t) in texts.iter().enumerate().filter(|(_, t)| !valid.contains(t)) {
                let p = if check == Check::EachIn { path.index(i) } else { path.clone() };
                out.push(FieldError::not_supported(&p, super::util::named(t), &valid));
            }
        }
        Check::NonNegative if n < 0 => {
            let m = if arg.is_empty() { super::util::IS_NEGATIVE } else { arg };
            out.push(FieldError::invalid(path, n, m));
        }
        Check::Positive => super::util::positive(out, n, path),
        Check::AtMost(most) if n > most => {
            out.push(FieldError::invalid(path, n, format!("must be less than or equal to {arg}")));
        }
        Check::Port => all_int(out, path, n, meta::is_valid_port_num(n)),
        Check::Ip => ip(out, text, &[], path),
        Check::EndpointIp => network::endpoint_ip(out, text, path),
        Check::Label => all(out, path, text, meta::is_dns1123_label(text)),
        Check::Subdomain => all(out, path, text, meta::is_dns1123_subdomain(text)),
        Check::PathSegment => all(out, path, text, meta::is_path_segment_name(text)),
        Check::QualifiedName => qualified_name(out, &text.to_lowercase(), path),
        Check::Required | Check::NonNegative | Check::AtMost(_) | Check::Selector => {}
    }
}

/// Returns whether the object has a resourceVersion.
fn is_stored(s: &Struct) -> bool {
    !s.resource_version().is_empty()
}

/// A value of an internal type whose JSON is not modelled: the message shows that of the served version.
fn shown(s: &Struct, path: &str) -> BadValue {
    match s.struct_at(path) {
        Some(s) => BadValue::from(s),
        None => BadValue::from(s.at(path)),
    }
}

#[test]
fn the_table_has_only_known_names() {
    let job = schema().by_name("batch/v1.JobSpec").unwrap().id;
    assert!(has(job));
    assert!(parse_step(job, "parallelism\t>=0").is_some());
    for line in ["paralelism\t>=0", "parallelism\t>=1", "parallelism\t<=\tten", ".\tjob_pods"] {
        assert!(parse_step(job, line).is_none(), "{line}");
    }
}
