//! Declarative validation: the rules that upstream generates from `+k8s:` markers on its types, and enforces from
//! their beta stage on. Their errors follow all others, and an update is checked only where it changes a field.

use super::Errors;
use super::util::{dns_label, immutable, non_negative, one_of};
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::object::{Struct, Value};
use std::collections::BTreeSet;

#[derive(Clone, Copy)]
enum Rule {
    Required,
    Immutable,
    NonNegative,
    /// Zero counts as missing, and is left to `Required`.
    Positive,
    ShortName,
    Enum(&'static [&'static str]),
}

use Rule::{Enum, Immutable, NonNegative, Positive, Required, ShortName};

/// Returns the fields of a kind that have rules, in the order of their errors. `[]` follows a list or an
/// optional struct.
fn rules(kind: &str) -> &'static [(&'static str, &'static [Rule])] {
    match kind {
        "ClusterRole" | "Role" => &[("rules[].verbs", &[Required])],
        "ClusterRoleBinding" | "RoleBinding" => {
            &[("subjects[].name", &[Required]), ("roleRef.name", &[Required])]
        }
        "CronJob" => &[("spec.schedule", &[Required])],
        "DeviceTaintRule" => {
            &[("spec.taint.effect", &[Required, Enum(&["NoExecute", "NoSchedule", "None"])])]
        }
        "EndpointSlice" => &[
            ("addressType", &[Enum(&["FQDN", "IPv4", "IPv6"]), Immutable, Required]),
            ("endpoints[].addresses", &[Required]),
        ],
        "HorizontalPodAutoscaler" => {
            &[("spec.minReplicas", &[NonNegative]), ("spec.maxReplicas", &[Required, Positive])]
        }
        "IngressClass" => &[("spec.parameters[].kind", &[Required]), ("spec.parameters[].name", &[Required])],
        "NetworkPolicy" => &[
            ("spec.ingress[].from[].ipBlock[].cidr", &[Required]),
            ("spec.egress[].to[].ipBlock[].cidr", &[Required]),
        ],
        "ReplicationController" => {
            &[("spec.replicas", &[NonNegative]), ("spec.minReadySeconds", &[NonNegative])]
        }
        "RuntimeClass" => &[("handler", &[ShortName, Immutable, Required])],
        "StorageClass" => &[
            ("provisioner", &[Immutable, Required]),
            ("parameters", &[Immutable]),
            ("reclaimPolicy", &[Immutable]),
            ("volumeBindingMode", &[Immutable]),
        ],
        "ValidatingAdmissionPolicyBinding" => {
            &[("spec.policyName", &[Required]), ("spec.validationActions", &[Required])]
        }
        _ => &[],
    }
}

/// Applies the rules of an object's kind. `old` is the stored object of an update.
pub(super) fn validate(out: &mut Errors, kind: &str, new: &Struct, old: Option<&Struct>) {
    // Merging the two lists removes repeated errors. These two kinds belong to servers that have no such step.
    if !matches!(kind, "APIService" | "CustomResourceDefinition") {
        let mut seen = BTreeSet::new();
        out.retain(|error| seen.insert(error.to_string()));
    }
    for (field, rules) in rules(kind) {
        visit(out, new, old, field, rules, &Path::default());
    }
}

fn visit(out: &mut Errors, new: &Struct, old: Option<&Struct>, field: &str, rules: &[Rule], base: &Path) {
    let (name, rest) = field.split_once("[].").map_or((field, None), |(name, rest)| (name, Some(rest)));
    let path = base.child(name);
    if old.is_some_and(|old| old.at(name) == new.at(name)) {
        return;
    }
    let Some(rest) = rest else {
        return rules.iter().for_each(|rule| check(out, new, old, name, *rule, &path));
    };
    if let Some(inner) = new.struct_at(name) {
        visit(out, inner, old.and_then(|old| old.struct_at(name)), rest, rules, &path);
    }
    for (i, element) in new.structs_at(name).enumerate() {
        visit(out, element, None, rest, rules, &path.index(i));
    }
}

fn check(out: &mut Errors, new: &Struct, old: Option<&Struct>, field: &str, rule: Rule, path: &Path) {
    let is_set = new.has(field) && !matches!(new.at(field), Some(Value::List(list)) if list.is_empty());
    let number = new.int_at(field).unwrap_or(0);
    match (rule, old) {
        (Required, _) if !is_set => out.push(FieldError::required(path, "")),
        (Immutable, Some(old)) => {
            let before = out.len();
            immutable(out, new, old, field, path);
            out[before..].iter_mut().for_each(|error| error.bad_value = BadValue::from(None));
        }
        (NonNegative, _) => non_negative(out, number, path),
        (Positive, _) if number < 0 => {
            out.push(FieldError::invalid(path, number, "must be greater than or equal to 1"));
        }
        (ShortName, _) if is_set => dns_label(out, new.str_at(field), path),
        (Enum(valid), _) if is_set => one_of(out, new.str_at(field), valid, path),
        _ => {}
    }
}
