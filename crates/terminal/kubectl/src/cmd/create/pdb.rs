//! `kubectl create pdb`.

use super::generator::{finish, flags, object, value};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::{Json, Map};
use gocompat::pflag::Flag;

pub(crate) const PDB: &[Flag] = flags!(value("max-unavailable"), value("min-available"), value("selector"));

fn int_or_percent(text: &str) -> Json {
    text.parse::<i32>().map_or_else(|_| text.into(), Json::from)
}

/// `kubectl create poddisruptionbudget`
pub(crate) async fn pdb(call: &Call) -> RunResult {
    let name = call.name_argument()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let (selector, min, max) = (get("selector"), get("min-available"), get("max-unavailable"));
    if selector.is_empty() {
        return Err(ExitError::error("a selector must be specified"));
    }
    if min.is_empty() && max.is_empty() {
        return Err(ExitError::error("one of min-available or max-unavailable must be specified"));
    }
    if !min.is_empty() && !max.is_empty() {
        return Err(ExitError::error("min-available and max-unavailable cannot be both specified"));
    }
    let fits = |t: &str| {
        let digits = t.strip_suffix('%').unwrap_or(t);
        t.is_empty() || !digits.is_empty() && digits.bytes().all(|c| c.is_ascii_digit())
    };
    for (v, f) in [(min, "min-available"), (max, "max-unavailable")] {
        if !fits(v) {
            return Err(ExitError::error(format!("invalid format specified for {f}")));
        }
    }
    let mut labels = Map::new();
    for pair in selector.split(',') {
        let Some((k, v)) = pair.split_once("==").or_else(|| pair.split_once('=')) else {
            return Err(call.not_modelled("create pdb --selector with other than equalities").into());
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
