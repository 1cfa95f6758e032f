//! Adds a component's refused write to the simulation's journal. Upstream has no counterpart.

use crate::endpoints::Call;
use apimachinery::errors::ApiError;
use sim::journal::ErrorResponse;
use sim::{Origin, TraceRecord};
use trace::{AdmissionResult, Attribute, MvccResult, Obstacle, Stage, find};
use wire::rpc::errors::NO_SPACE;

/// Records a write that ended in `error`, under its object. A new object has no key yet, so its owner stands for it.
///
/// Routine work is left out, and so are the errors that a controller expects: an expired token, a missing object and a
/// conflict. A command reports its own errors.
pub(super) fn record(call: &Call, error: &ApiError) -> Option<()> {
    let (sim, info, registries, ctx) = (&call.deps.env.sim, &call.info, &call.deps.registries, call.ctx?);
    if matches!(sim.cause().origin(), Origin::Command | Origin::Periodic | Origin::Startup)
        || info.resource == "events"
        || info.subresource == "token"
        || matches!(error.code, 401 | 404 | 409)
    {
        return None;
    }
    let obstacle = sim.trace().inspect(ctx.trace, |t| obstacle(t, error))??;
    let (mut registry, mut name) = (registries.get(&info.group, &info.resource)?, info.name.clone());
    let mut child = None;
    if info.verb == "create" && name.is_empty() {
        let (gvk, object) = apimachinery::codec::proto::decode(&call.req.body).ok()?;
        name = object.name().to_owned();
        if let Some(owner) = object.metadata().controller() {
            let group = owner.api_version().split_once('/').map_or("", |(group, _)| group);
            let mut all = registries.all().into_iter();
            registry = all.find(|r| r.info.group == group && r.info.hub.kind == owner.kind())?;
            (name, child) = (owner.name().to_owned(), Some(gvk.kind));
        }
    }
    let namespace = if registry.info.namespaced { &info.namespace } else { "" };
    let key = registry.storage.store.etcd_key(&registry.key(namespace, &name).ok()?);
    sim.journal().name(key.as_bytes(), |known| {
        (known.kind, known.namespace, known.name) = (registry.info.hub.kind.clone(), namespace.into(), name);
    });
    let response = ErrorResponse { ctx, code: error.code, message: error.message.clone() };
    sim.journal().refuse(key.as_bytes(), child, obstacle, response);
    Some(())
}

/// Returns what stopped a request; `None` if its write may be stored all the same, or was not needed.
fn obstacle(t: &TraceRecord, error: &ApiError) -> Option<Obstacle> {
    let denied = t.spans.iter().find_map(|span| {
        find!(span.attributes, Attribute::Admission { plugin, result: AdmissionResult::Denied(_) } => &**plugin)
    });
    // etcd applies the entry that exceeds its quota, and then reports the error.
    let is_applied = t.spans_of(Stage::Mvcc).next_back().is_some_and(|span| {
        find!(span.attributes, Attribute::Mvcc { result: MvccResult::Txn { .. }, .. } => ()).is_some()
    });
    let is_sent = t.spans_of(Stage::ClientTxn).next().is_some();
    Some(match denied {
        _ if error.message.contains(NO_SPACE.text) && (denied.is_some() || !is_applied) => Obstacle::NoSpace,
        // The namespace is terminating, so the owner is about to be deleted too.
        Some("NamespaceLifecycle") => return None,
        Some("ResourceQuota") => Obstacle::Quota,
        Some("LimitRanger") => Obstacle::LimitRange,
        Some("PodSecurity") => Obstacle::PodSecurity,
        Some("ServiceAccount") => Obstacle::ServiceAccount,
        Some("ValidatingAdmissionPolicy") => Obstacle::Policy,
        Some("MutatingAdmissionWebhook" | "ValidatingAdmissionWebhook") => Obstacle::Webhook,
        None if error.code >= 500 && (is_sent || error.code == 504) => return None,
        _ => Obstacle::Other,
    })
}
