//! `kubectl auth reconcile`: adds missing rules and subjects (`k8s.io/component-helpers/auth/rbac`).

use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::{Json, Map};
use gocompat::pflag::{Flag, FlagType};
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("output", 'o', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("remove-extra-permissions", ' ', FlagType::Bool),
    ("remove-extra-subjects", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
];

/// The required operation, and the live object's missing and extra entries.
#[derive(Default)]
struct Plan {
    object: Json,
    /// `create`, `update`, `recreate`, or empty if unchanged.
    operation: &'static str,
    missing: Vec<Json>,
    extra: Vec<Json>,
    /// The object has opted out of reconciliation.
    protected: bool,
}

fn strings<'a>(rule: &'a Json, field: &str) -> Vec<&'a str> {
    rule.items_at(field).iter().filter_map(Json::as_str).collect()
}

/// Splits a rule into rules with a single group, resource, verb and name.
fn break_down_rule(rule: &Json) -> Vec<Json> {
    let one = |pairs: &[(&str, &str)]| -> Json {
        pairs.iter().map(|(k, v)| ((*k).to_owned(), Json::from(vec![Json::from(*v)]))).collect()
    };
    let mut out = Vec::new();
    for group in strings(rule, "apiGroups") {
        for resource in strings(rule, "resources") {
            for verb in strings(rule, "verbs") {
                let base = [("apiGroups", group), ("resources", resource), ("verbs", verb)];
                let names = strings(rule, "resourceNames");
                if names.is_empty() {
                    out.push(one(&base));
                }
                out.extend(names.into_iter().map(|n| one(&[&base[..], &[("resourceNames", n)]].concat())));
            }
        }
    }
    for url in strings(rule, "nonResourceURLs") {
        out.extend(
            strings(rule, "verbs").into_iter().map(|v| one(&[("nonResourceURLs", url), ("verbs", v)])),
        );
    }
    out
}

/// Returns whether `rule` grants everything that `part` does.
fn covers(rule: &Json, part: &Json) -> bool {
    let all = |field: &str| {
        let own = strings(rule, field);
        own.contains(&"*") || strings(part, field).iter().all(|v| own.contains(v))
    };
    let resources = strings(part, "resources").iter().all(|r| {
        let any = r.split_once('/').map(|(_, sub)| format!("*/{sub}"));
        let own = strings(rule, "resources");
        own.contains(&"*") || own.contains(r) || any.is_some_and(|a| own.contains(&a.as_str()))
    });
    let urls = strings(part, "nonResourceURLs").iter().all(|u| {
        let fits = |o: &&str| o == u || o.ends_with('*') && u.starts_with(o.trim_end_matches('*'));
        strings(rule, "nonResourceURLs").iter().any(fits)
    });
    let (own, requested) = (strings(rule, "resourceNames"), strings(part, "resourceNames"));
    let names = own.is_empty() || !requested.is_empty() && requested.iter().all(|n| own.contains(n));
    all("verbs") && all("apiGroups") && resources && urls && names
}

/// Returns the rules of `wanted` that `have` does not cover.
fn uncovered(have: &[Json], wanted: &[Json]) -> Vec<Json> {
    wanted.iter().flat_map(break_down_rule).filter(|part| !have.iter().any(|r| covers(r, part))).collect()
}

fn without(list: &[Json], other: &[Json]) -> Vec<Json> {
    let mut out: Vec<Json> = Vec::new();
    for item in list.iter().filter(|i| !other.contains(i)) {
        if !out.contains(item) {
            out.push(item.clone());
        }
    }
    out
}

/// Adds missing labels and annotations to `live` and returns whether it changed.
fn merged(live: &mut Json, wanted: &Json) -> bool {
    let mut changed = false;
    for path in ["metadata.annotations", "metadata.labels"] {
        let of = |o: &Json| o.at(path).and_then(Json::as_obj).cloned().unwrap_or_else(Map::new);
        let (own, mut all) = (of(live), of(wanted));
        all.extend(own.clone());
        if all != own {
            live.set_at(path, all);
            changed = true;
        }
    }
    changed
}

/// Computes the changes. With `remove`, rules or subjects absent from the manifest are dropped.
fn plan(wanted: &Json, live: Option<Json>, remove: bool) -> Plan {
    let binding = wanted.str_at("kind").ends_with("Binding");
    let field = if binding { "subjects" } else { "rules" };
    let want = wanted.items_at(field).to_vec();
    let Some(mut object) = live else {
        return Plan { object: wanted.clone(), operation: "create", missing: want, ..Plan::default() };
    };
    let protected = object
        .at("metadata.annotations")
        .and_then(|a| a.get("rbac.authorization.kubernetes.io/autoupdate"))
        .is_some_and(|v| v.as_str() == Some("false"));
    if binding && object.get("roleRef") != wanted.get("roleRef") {
        return Plan { object: wanted.clone(), operation: "recreate", protected, ..Plan::default() };
    }
    let mut operation = if merged(&mut object, wanted) { "update" } else { "" };
    let have = object.items_at(field).to_vec();
    let (missing, extra) = if binding {
        (without(&want, &have), without(&have, &want))
    } else {
        (uncovered(&have, &want), uncovered(&want, &have))
    };
    if remove && !(missing.is_empty() && extra.is_empty()) {
        object.set_at(field, want);
        operation = "update";
    } else if !remove && !missing.is_empty() {
        object.set_at(field, [have, missing.clone()].concat());
        operation = "update";
    }
    if !binding && object.get("aggregationRule") != wanted.get("aggregationRule") {
        match wanted.get("aggregationRule") {
            Some(a) => drop(object.set_at("aggregationRule", a.clone())),
            None => drop(object.remove_at("aggregationRule")),
        }
        operation = "update";
    }
    Plan { object, operation, missing, extra, protected }
}

/// Formats a rule or subject like Go's `%+v`.
fn go_struct(item: &Json, binding: bool) -> String {
    if binding {
        let at = |f: &str| item.str_at(f);
        return format!(
            "{{Kind:{} APIGroup:{} Name:{} Namespace:{}}}",
            at("kind"),
            at("apiGroup"),
            at("name"),
            at("namespace")
        );
    }
    let list = |f: &str| strings(item, f).join(" ");
    format!(
        "{{Verbs:[{}] APIGroups:[{}] Resources:[{}] ResourceNames:[{}] NonResourceURLs:[{}]}}",
        list("verbs"),
        list("apiGroups"),
        list("resources"),
        list("resourceNames"),
        list("nonResourceURLs")
    )
}

/// `kubectl auth reconcile`
pub(crate) async fn reconcile(call: &Call) -> RunResult {
    if call.flags.get("filename").is_none() && call.flags.get("kustomize").is_none() {
        return Err(ExitError::error("must specify one of -f and -k"));
    }
    if !call.flags.args.is_empty() {
        return Err(ExitError::error("no arguments are allowed"));
    }
    let dry = call.dry_run_mode().await?;
    if dry == DryRun::Server {
        return Err(ExitError::error("--dry-run=server for command reconcile is not supported yet"));
    }
    let form = ObjectPrinter::of_objects(call)?;
    let found = match (Builder { local: true, ..Builder::of(call) }).find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    let mut errors = Vec::new();
    for info in found {
        let ended = match info {
            Ok(i) if i.resource.group == "rbac.authorization.k8s.io" => {
                one(call, i, form.as_ref(), dry).await
            }
            Ok(_) => Ok(()),
            Err(p) => Err(p),
        };
        match ended {
            Ok(()) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}

async fn one(call: &Call, info: Info, form: Option<&ObjectPrinter>, dry: DryRun) -> Result<(), KubectlError> {
    if info.resource.namespaced && info.namespace.is_empty() {
        // Upstream checks that the namespace exists, even when its name is empty.
        return Err(KubectlError::text("resource name may not be empty"));
    }
    let live = match call.get_plain(&info).await {
        Ok(o) => Some(o),
        Err(p) if p.is(StatusReason::NotFound) => None,
        Err(p) => return Err(p),
    };
    let binding = info.resource.kind.ends_with("Binding");
    let flag = if binding { "remove-extra-subjects" } else { "remove-extra-permissions" };
    let remove = call.flags.on(flag);
    let mut plan = plan(&info.object, live, remove);
    if dry == DryRun::None && !plan.protected {
        let q = call.write_query("", "", dry);
        let json = "application/json";
        let (collection, target) = (info.collection(&q), info.target(&q));
        if plan.operation == "recreate" {
            call.http.put("DELETE", &info.target(&[]), json, &Json::obj(), "", &info).await?;
        }
        let http = &call.http;
        match plan.operation {
            "create" | "recreate" => {
                plan.object = http.put("POST", &collection, json, &plan.object, &info.text, &info).await?;
            }
            "update" => plan.object = http.put("PUT", &target, json, &plan.object, &info.text, &info).await?,
            _ => {}
        }
    }
    let result = match plan.operation {
        "" => ObjectResult::Unchanged,
        "create" => ObjectResult::Created,
        _ => ObjectResult::Updated,
    };
    call.report(form, &info.resource, &plan.object, (result, "reconciled"), dry).await?;
    if plan.operation.is_empty() {
        return Ok(());
    }
    let caveat = match plan.protected {
        true => ", but object opted out (rbac.authorization.kubernetes.io/autoupdate: false)",
        false => "",
    };
    let mut text = format!("\treconciliation required {}{caveat}\n", plan.operation);
    let what = if binding { "subjects" } else { "rules" };
    for (title, list) in [("missing", &plan.missing), ("extra", &plan.extra)] {
        if list.is_empty() || title == "extra" && !remove {
            continue;
        }
        text += &format!("\t{title} {what} {}:\n", if title == "extra" { "removed" } else { "added" });
        for item in list {
            text += &format!("\t\t{}\n", go_struct(item, binding));
        }
    }
    call.cmd.err(text).await?;
    Ok(())
}
