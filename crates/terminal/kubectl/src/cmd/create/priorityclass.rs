//! `kubectl create priorityclass`.

use super::generator::{finish, flags, object, value};
use crate::{Call, RunResult};
use gocompat::pflag::{Flag, FlagType};

pub(crate) const PRIORITYCLASS: &[Flag] = flags!(
    value("description"),
    ("global-default", ' ', FlagType::Bool),
    value("preemption-policy"),
    ("value", ' ', FlagType::Int),
);

pub(crate) async fn priorityclass(call: &Call) -> RunResult {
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
