//! Validates scheduling constraints: affinity, tolerations, topology spread and scheduling gates.

use super::Errors;
use super::options::Options;
use super::util::{all, label_selector, named, one_of, positive, qualified_name};
use crate::internal;
use apimachinery::field::{BadValue, FieldError, Path};
use apimachinery::meta::{is_valid_label_value, name_is_dns_label, name_is_dns_subdomain};
use apimachinery::object::{Struct, Value};
use collect::CollectTree;
use std::collections::{BTreeMap, BTreeSet};

const REQUIRED: &str = "requiredDuringSchedulingIgnoredDuringExecution";
const PREFERRED: &str = "preferredDuringSchedulingIgnoredDuringExecution";
const SIDES: [&str; 2] = ["podAffinity", "podAntiAffinity"];

/// `validateAffinity`
pub(super) fn affinity(out: &mut Errors, a: &Struct, path: &Path, opts: &Options) {
    if let Some(n) = a.struct_at("nodeAffinity") {
        let p = path.child("nodeAffinity");
        if let Some(s) = n.struct_at(REQUIRED) {
            let allow = opts.allow_invalid_label_value_in_node_affinity;
            node_selector(out, s, allow, &p.child(REQUIRED));
        }
        for (i, t) in n.structs_at(PREFERRED).enumerate() {
            let p = p.child(PREFERRED).index(i);
            weight(out, t, &p);
            if let Some(s) = t.struct_at("preference") {
                node_selector_term(out, s, true, &p.child("preference"));
            }
        }
    }
    for side in SIDES {
        let Some(x) = a.struct_at(side) else { continue };
        let p = path.child(side);
        for (i, t) in x.structs_at(REQUIRED).enumerate() {
            term(out, t, &p.child(REQUIRED).index(i), opts);
        }
        let empty = Struct::named("core/v1.PodAffinityTerm");
        for (i, t) in x.structs_at(PREFERRED).enumerate() {
            let p = p.child(PREFERRED).index(i);
            weight(out, t, &p);
            if let Some(t) = t.struct_at("podAffinityTerm").or(empty.as_ref()) {
                term(out, t, &p.child("podAffinityTerm"), opts);
            }
        }
    }
}

fn weight(out: &mut Errors, t: &Struct, path: &Path) {
    let w = t.int_at("weight").unwrap_or(0);
    if !(1..=100).contains(&w) {
        out.push(FieldError::invalid(&path.child("weight"), w, "must be in the range 1-100"));
    }
}

fn node_selector(out: &mut Errors, s: &Struct, allow_values: bool, path: &Path) {
    let p = path.child("nodeSelectorTerms");
    if s.list_at("nodeSelectorTerms").is_empty() {
        out.push(FieldError::required(&p, "must have at least one node selector term"));
    }
    for (i, t) in s.structs_at("nodeSelectorTerms").enumerate() {
        node_selector_term(out, t, allow_values, &p.index(i));
    }
}

fn node_selector_term(out: &mut Errors, t: &Struct, allow_values: bool, path: &Path) {
    for (i, r) in t.structs_at("matchExpressions").enumerate() {
        node_requirement(out, r, allow_values, &path.child("matchExpressions").index(i));
    }
    for (i, r) in t.structs_at("matchFields").enumerate() {
        let p = path.child("matchFields").index(i);
        let values: Vec<&str> = r.strs_at("values").collect();
        match r.str_at("operator") {
            "In" | "NotIn" => {
                if values.len() != 1 {
                    let m =
                        "must be only one value when `operator` is 'In' or 'NotIn' for node field selector";
                    out.push(FieldError::required(&p.child("values"), m));
                }
            }
            o => {
                let m = "not a valid selector operator";
                out.push(FieldError::invalid(&p.child("operator"), named(o), m));
            }
        }
        if r.str_at("key") != "metadata.name" {
            let m = "not a valid field selector key";
            out.push(FieldError::invalid(&p.child("key"), r.str_at("key"), m));
            continue;
        }
        for (j, v) in values.iter().enumerate() {
            all(out, &p.child("values").index(j), v, name_is_dns_subdomain(v, false));
        }
    }
}

fn node_requirement(out: &mut Errors, r: &Struct, allow_values: bool, path: &Path) {
    let n = r.list_at("values").len();
    let p = path.child("values");
    match r.str_at("operator") {
        "In" | "NotIn" => {
            if n == 0 {
                let m = "must be specified when `operator` is 'In' or 'NotIn'";
                out.push(FieldError::required(&p, m));
            }
        }
        "Exists" | "DoesNotExist" => {
            if n > 0 {
                let m = "may not be specified when `operator` is 'Exists' or 'DoesNotExist'";
                out.push(FieldError::forbidden(&p, m));
            }
        }
        "Gt" | "Lt" => {
            if n != 1 {
                let m = "must be specified single value when `operator` is 'Lt' or 'Gt'";
                out.push(FieldError::required(&p, m));
            }
        }
        o => {
            let m = "not a valid selector operator";
            out.push(FieldError::invalid(&path.child("operator"), named(o), m));
        }
    }
    qualified_name(out, r.str_at("key"), &path.child("key"));
    if !allow_values {
        for (i, v) in r.strs_at("values").enumerate() {
            all(out, &p.index(i), v, is_valid_label_value(v));
        }
    }
}

/// Finds invalid label values in the required node affinity.
pub(super) fn required_node_affinity_values(out: &mut Errors, spec: &Struct) {
    for t in spec.structs_at(&format!("affinity.nodeAffinity.{REQUIRED}.nodeSelectorTerms")) {
        for r in t.structs_at("matchExpressions") {
            for v in r.strs_at("values") {
                all(out, &Path::default(), v, is_valid_label_value(v));
            }
        }
    }
}

/// Returns whether a Pod affinity selector has an invalid label value.
pub(super) fn has_invalid_label_value(spec: &Struct) -> bool {
    let mut out = Errors::new();
    for side in SIDES {
        for t in spec.structs_at(&format!("affinity.{side}.{REQUIRED}")) {
            selectors(&mut out, t, false, &Path::default());
        }
        for t in spec.structs_at(&format!("affinity.{side}.{PREFERRED}")) {
            if let Some(t) = t.struct_at("podAffinityTerm") {
                selectors(&mut out, t, false, &Path::default());
            }
        }
    }
    !out.is_empty()
}

fn selectors(out: &mut Errors, t: &Struct, allow_values: bool, path: &Path) {
    for f in ["labelSelector", "namespaceSelector"] {
        label_selector(out, t.struct_at(f), allow_values, &path.child(f));
    }
}

fn term(out: &mut Errors, t: &Struct, path: &Path, opts: &Options) {
    selectors(out, t, opts.allow_invalid_label_value_in_selector, path);
    for ns in t.strs_at("namespaces") {
        all(out, &path.child("namespace"), ns, name_is_dns_label(ns, false));
    }
    let mismatch: Vec<&str> = t.strs_at("mismatchLabelKeys").collect();
    match_label_keys(out, t, &mismatch, path);
    let key = t.str_at("topologyKey");
    if key.is_empty() {
        out.push(FieldError::required(&path.child("topologyKey"), "can not be empty"));
    }
    qualified_name(out, key, &path.child("topologyKey"));
}

/// `ValidateMatchLabelKeysAndMismatchLabelKeys`
pub(super) fn match_label_keys(out: &mut Errors, t: &Struct, mismatch: &[&str], path: &Path) {
    let keys: Vec<&str> = t.strs_at("matchLabelKeys").collect();
    let selector = t.struct_at("labelSelector");
    for (list, name) in [(&keys[..], "matchLabelKeys"), (mismatch, "mismatchLabelKeys")] {
        let p = path.child(name);
        if list.is_empty() {
            continue;
        }
        if selector.is_none() {
            out.push(FieldError::forbidden(&p, "must not be specified when labelSelector is not set"));
            continue;
        }
        for (i, k) in list.iter().enumerate() {
            qualified_name(out, k, &p.index(i));
        }
    }
    if let Some(s) = selector {
        let places: BTreeMap<&str, usize> = keys.iter().enumerate().map(|(i, k)| (*k, i)).collect_tree();
        let mut seen: BTreeSet<String> = s.str_map_at("matchLabels").into_keys().collect_tree();
        for e in s.structs_at("matchExpressions") {
            let key = e.str_at("key");
            if let Some(i) = places.get(key).filter(|_| seen.contains(key)) {
                let m = "exists in both matchLabelKeys and labelSelector";
                out.push(FieldError::invalid(&path.index(*i), key, m));
            }
            seen.insert(key.to_owned());
        }
    }
    for (i, k) in keys.iter().enumerate().filter(|(_, k)| mismatch.contains(k)) {
        let m = "exists in both matchLabelKeys and mismatchLabelKeys";
        out.push(FieldError::invalid(&path.child("matchLabelKeys").index(i), *k, m));
    }
}

/// `ValidateMatchLabelKeysInTopologySpread`: the rule before 1.34, for objects that break the present one.
fn match_label_keys_before(out: &mut Errors, c: &Struct, path: &Path) {
    let keys: Vec<&str> = c.strs_at("matchLabelKeys").collect();
    if keys.is_empty() {
        return;
    }
    let mut selected = BTreeSet::new();
    match c.struct_at("labelSelector") {
        None => out.push(FieldError::forbidden(path, "must not be specified when labelSelector is not set")),
        Some(s) => {
            selected.extend(s.str_map_at("matchLabels").into_keys());
            selected.extend(s.structs_at("matchExpressions").map(|e| e.str_at("key").to_owned()));
        }
    }
    for (i, k) in keys.iter().enumerate() {
        qualified_name(out, k, &path.index(i));
        if selected.contains(*k) {
            let m = "exists in both matchLabelKeys and labelSelector";
            out.push(FieldError::invalid(&path.index(i), *k, m));
        }
    }
}

/// `validateTopologySpreadConstraints`
pub(super) fn topology_spread(out: &mut Errors, spec: &Struct, path: &Path, opts: &Options) {
    let list: Vec<&Struct> = spec.structs_at("topologySpreadConstraints").collect();
    for (i, c) in list.iter().enumerate() {
        let p = path.index(i);
        positive(out, c.int_at("maxSkew").unwrap_or(0), &p.child("maxSkew"));
        let (key, action) = (c.str_at("topologyKey"), c.str_at("whenUnsatisfiable"));
        if key.is_empty() {
            out.push(FieldError::required(&p.child("topologyKey"), "can not be empty"));
        }
        one_of(out, action, &["DoNotSchedule", "ScheduleAnyway"], &p.child("whenUnsatisfiable"));
        let again = list[i + 1..]
            .iter()
            .any(|d| d.str_at("topologyKey") == key && d.str_at("whenUnsatisfiable") == action);
        if again {
            let p = p.child("{topologyKey, whenUnsatisfiable}");
            out.push(FieldError::duplicate(&p, format!("{{{key}, {action}}}")));
        }
        if let Some(n) = c.int_at("minDomains") {
            let p = p.child("minDomains");
            positive(out, n, &p);
            if action != "DoNotSchedule" {
                let m = format!("can only use minDomains if whenUnsatisfiable=DoNotSchedule, not {action}");
                out.push(FieldError::invalid(&p, n, m));
            }
        }
        for f in ["nodeAffinityPolicy", "nodeTaintsPolicy"] {
            if c.has(f) {
                one_of(out, c.str_at(f), &["Honor", "Ignore"], &p.child(f));
            }
        }
        if opts.old_violates_match_label_keys {
            match_label_keys_before(out, c, &p.child("matchLabelKeys"));
        } else {
            match_label_keys(out, c, &[], &p);
        }
        if !opts.allow_invalid_spread_selector {
            label_selector(out, c.struct_at("labelSelector"), false, &p.child("labelSelector"));
        }
    }
}

/// `ValidateTolerations`
pub(super) fn tolerations<'a>(
    out: &mut Errors,
    list: impl Iterator<Item = &'a Struct>,
    path: &Path,
    opts: &Options,
) {
    for (i, t) in list.enumerate() {
        let p = path.index(i);
        let op = p.child("operator");
        let (key, operator, value, effect) =
            (t.str_at("key"), t.str_at("operator"), t.str_at("value"), t.str_at("effect"));
        if key.is_empty() {
            if operator != "Exists" {
                let m = "operator must be Exists when `key` is empty, which means \"match all values and all keys\"";
                out.push(FieldError::invalid(&op, named(operator), m));
            }
        } else {
            qualified_name(out, key, &p.child("key"));
        }
        if t.has("tolerationSeconds") && effect != "NoExecute" {
            let m = "effect must be 'NoExecute' when `tolerationSeconds` is set";
            out.push(FieldError::invalid(&p.child("effect"), named(effect), m));
        }
        match operator {
            "Equal" | "" => {
                let m = is_valid_label_value(value);
                if !m.is_empty() {
                    out.push(FieldError::invalid(&op, value, m.join(";")));
                }
            }
            "Exists" => {
                if !value.is_empty() {
                    let m = "value must be empty when `operator` is 'Exists'";
                    out.push(FieldError::invalid(&op, value, m));
                }
            }
            "Lt" | "Gt" if !opts.allow_toleration_comparison => {
                let valid = ["Equal", "Exists", "Lt", "Gt"];
                out.push(FieldError::not_supported(&op, named(operator), &valid));
            }
            "Lt" | "Gt" => {}
            o => out.push(FieldError::not_supported(&op, named(o), &["Equal", "Exists"])),
        }
        if !effect.is_empty() {
            let valid = ["NoSchedule", "PreferNoSchedule", "NoExecute"];
            one_of(out, effect, &valid, &p.child("effect"));
        }
    }
}

/// `validateOnlyAddedTolerations`
pub(super) fn only_added_tolerations(
    out: &mut Errors,
    new: &Struct,
    old: &Struct,
    path: &Path,
    opts: &Options,
) {
    let without_seconds = |t: &Struct| {
        let mut t = t.clone();
        t.remove("tolerationSeconds");
        t
    };
    let kept: Vec<Struct> = new.structs_at("spec.tolerations").map(without_seconds).collect();
    if old.structs_at("spec.tolerations").any(|t| !kept.contains(&without_seconds(t))) {
        let m = "existing toleration can not be modified except its tolerationSeconds";
        out.push(FieldError::forbidden(path, m));
        return;
    }
    tolerations(out, new.structs_at("spec.tolerations"), path, opts);
}

/// `validateOnlyDeletedSchedulingGates` (upstream goes over a map; here in the order of the names)
pub(super) fn only_deleted_gates(out: &mut Errors, new: &Struct, old: &Struct, path: &Path) {
    let before: BTreeSet<&str> =
        old.structs_at("spec.schedulingGates").map(|g| g.str_at("name")).collect_tree();
    let gates = new.structs_at("spec.schedulingGates").enumerate().map(|(i, g)| (g.str_at("name"), i));
    let added: BTreeMap<&str, usize> = gates.filter(|(name, _)| !before.contains(name)).collect_tree();
    for (name, i) in added {
        let m = format!("only deletion is allowed, but found new scheduling gate '{name}'");
        out.push(FieldError::forbidden(&path.index(i).child("name"), m));
    }
}

/// `validateNodeSelectorMutation`: a gated Pod may only add entries.
pub(super) fn node_selector_mutation(out: &mut Errors, new: &Struct, old: &Struct, path: &Path) {
    let n = new.str_map_at("nodeSelector");
    if old.str_map_at("nodeSelector").iter().any(|(k, v)| n.get(k) != Some(v)) {
        let m = "only additions to spec.nodeSelector are allowed (no mutations or deletions)";
        out.push(FieldError::invalid(path, BadValue::from(new.at("nodeSelector")), m));
    }
}

/// `validateNodeAffinityMutation`
pub(super) fn node_affinity_mutation(
    out: &mut Errors,
    new: Option<&Struct>,
    old: Option<&Struct>,
    path: &Path,
) {
    let Some(o) = old.and_then(|o| o.struct_at(REQUIRED)) else { return };
    let at = "nodeSelectorTerms";
    let terms = new.and_then(|n| n.struct_at(REQUIRED)).and_then(|n| n.at(at)).and_then(Value::as_list);
    let new_terms = terms.unwrap_or(&[]);
    let p = path.child(REQUIRED).child(at);
    let old_terms = o.list_at(at);
    if !old_terms.is_empty() && old_terms.len() != new_terms.len() {
        let m = "no additions/deletions to non-empty NodeSelectorTerms list are allowed";
        out.push(FieldError::invalid(&p, BadValue::Raw(internal::json_list(terms)), m));
        return;
    }
    for (i, (o, n)) in old_terms.iter().zip(new_terms).enumerate() {
        let (Some(o), Some(n)) = (o.as_struct(), n.as_struct()) else { continue };
        if !only_additions(n, o) {
            let m = "only additions are allowed (no mutations or deletions)";
            out.push(FieldError::invalid(&p.index(i), BadValue::Raw(internal::json(n)), m));
        }
    }
}

fn only_additions(new: &Struct, old: &Struct) -> bool {
    let lists = ["matchExpressions", "matchFields"];
    if lists.iter().all(|l| old.list_at(l).is_empty()) {
        return lists.iter().all(|l| new.list_at(l).is_empty());
    }
    lists.iter().all(|l| new.list_at(l).starts_with(old.list_at(l)))
}
