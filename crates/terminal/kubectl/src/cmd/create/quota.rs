//! `kubectl create` of quotas, disruption budgets and priority classes.

use super::super::errors::Problem;
use super::super::flags::{Spec, Takes};
use super::super::{Call, Done, Fail};
use super::{CREATE, finish, flags, object, value};
use apimachinery::json::{Json, Map};
use apimachinery::quantity::Quantity;

pub(crate) const QUOTA: &[Spec] = flags!(value("hard"), value("scopes"));
pub(crate) const PDB: &[Spec] = flags!(value("max-unavailable"), value("min-available"), value("selector"));
pub(crate) const PRIORITYCLASS: &[Spec] = flags!(
    value("description"),
    ("global-default", ' ', Takes::Switch),
    value("preemption-policy"),
    ("value", ' ', Takes::Int),
);

/// `kubectl create quota`
pub(crate) async fn quota(call: &Call) -> Done {
    let mut o = object("v1", "ResourceQuota", call.name_argument()?);
    o.set_at("spec", Json::obj());
    o.set_at("status", Json::obj());
    if let Some(hard) = call.flags.get("hard").filter(|h| !h.is_empty()) {
        let mut list = Map::new();
        for statement in hard.split(',') {
            let parts: Vec<&str> = statement.split('=').collect();
            let [k, v] = parts.as_slice() else {
                return Err(Fail::error(format!(
                    "Invalid argument syntax {statement}, expected <resource>=<value>"
                )));
            };
            let q = Quantity::parse(v).map_err(|e| Problem::text(e.to_string()))?;
            list.insert((*k).to_owned(), q.as_str().into());
        }
        o.set_at("spec.hard", list);
    }
    if let Some(scopes) = call.flags.get("scopes").filter(|s| !s.is_empty()) {
        let list: Vec<Json> = scopes.split(',').map(Json::from).collect();
        if list.iter().any(|s| s.as_str() == Some("")) {
            return Err(Fail::error("invalid resource quota scope \"\""));
        }
        o.set_at("spec.scopes", list);
    }
    finish(call, o, "failed to create quota: ").await
}

fn int_or_percent(text: &str) -> Json {
    text.parse::<i32>().map_or_else(|_| text.into(), Json::from)
}

/// `kubectl create poddisruptionbudget`
pub(crate) async fn pdb(call: &Call) -> Done {
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let (selector, min, max) = (get("selector"), get("min-available"), get("max-unavailable"));
    if selector.is_empty() {
        return Err(Fail::error("a selector must be specified"));
    }
    if min.is_empty() && max.is_empty() {
        return Err(Fail::error("one of min-available or max-unavailable must be specified"));
    }
    if !min.is_empty() && !max.is_empty() {
        return Err(Fail::error("min-available and max-unavailable cannot be both specified"));
    }
    let fits = |t: &str| {
        let digits = t.strip_suffix('%').unwrap_or(t);
        t.is_empty() || !digits.is_empty() && digits.bytes().all(|c| c.is_ascii_digit())
    };
    for (v, f) in [(min, "min-available"), (max, "max-unavailable")] {
        if !fits(v) {
            return Err(Fail::error(format!("invalid format specified for {f}")));
        }
    }
    let mut labels = Map::new();
    for pair in selector.split(',') {
        let Some((k, v)) = pair.split_once("==").or_else(|| pair.split_once('=')) else {
            return Err(Problem::missing("create pdb --selector with other than equalities").into());
        };
        labels.insert(k.trim().to_owned(), v.trim().into());
    }
    let mut o = object("policy/v1", "PodDisruptionBudget", name);
    o.set_at("spec.selector.matchLabels", labels);
    if min.is_empty() {
        o.set_at("spec.maxUnavailable", int_or_percent(max));
    } else {
        o.set_at("spec.minAvailable", int_or_percent(min));
    }
    for f in ["disruptionsAllowed", "currentHealthy", "desiredHealthy", "expectedPods"] {
        o.set_at(&format!("status.{f}"), 0);
    }
    finish(call, o, "failed to create poddisruptionbudgets: ").await
}

/// `kubectl create priorityclass`
pub(crate) async fn priorityclass(call: &Call) -> Done {
    let mut o = object("scheduling.k8s.io/v1", "PriorityClass", call.name_argument()?);
    o.set_at("value", call.flags.int("value").unwrap_or(0));
    if call.flags.on("global-default") {
        o.set_at("globalDefault", true);
    }
    if let Some(d) = call.flags.get("description").filter(|d| !d.is_empty()) {
        o.set_at("description", d);
    }
    let policy = call.flags.get("preemption-policy").filter(|p| !p.is_empty());
    o.set_at("preemptionPolicy", policy.unwrap_or("PreemptLowerPriority"));
    finish(call, o, "failed to create priorityclass: ").await
}
