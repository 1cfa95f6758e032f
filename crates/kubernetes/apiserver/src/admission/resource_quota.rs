//! The ResourceQuota plugin: checks an object against each matching quota and adds its usage before it is
//! stored (`k8s.io/apiserver/pkg/admission/plugin/resourcequota`).
//!
//! A quota takes effect once the controller has written its status.

use super::{Attributes, Verb};
use crate::lister::Lister;
use api::quota;
use api::resources::ResourceList;
use apimachinery::errors::ApiError;
use apimachinery::object::Struct;
use apimachinery::quantity::{Format, Quantity};
use apimachinery::time::Time;
use apimachinery::types::Map;
use apimachinery::types::corev1::{Pod, ResourceQuota};
use collect::CollectTree;
use futures::future::LocalBoxFuture;
use sim::Ctx;
use storage::{Env, Object};

/// Write access to ResourceQuota objects, the only ones that admission changes.
pub trait QuotaAccessor {
    /// Stores the result of `update`, calling it again if another writer changed the quota first.
    fn update_quota<'a>(
        &'a self,
        ctx: Option<Ctx>,
        namespace: &'a str,
        name: &'a str,
        update: &'a dyn Fn(&Struct) -> Result<Struct, ApiError>,
    ) -> LocalBoxFuture<'a, Result<(), ApiError>>;
}

fn handles(a: &Attributes, obj: &Object, old: Option<&Object>) -> bool {
    let updates = a.verb == Verb::Update;
    match (a.group.as_str(), a.resource.as_str(), a.subresource.as_str()) {
        ("", "pods", "resize") => updates,
        ("", "pods", "") if updates => {
            let has_deadline = |pod: &Pod| pod.spec().active_deadline_seconds().is_some_and(|s| s >= 0);
            old.is_some_and(|old| old.downcast().map(has_deadline) != obj.downcast().map(has_deadline))
        }
        ("", "services" | "persistentvolumeclaims", "") => updates || a.verb == Verb::Create,
        (_, _, "") => a.verb == Verb::Create,
        _ => false,
    }
}

pub(super) async fn validate(
    env: &Env,
    lister: &dyn Lister,
    quotas: &dyn QuotaAccessor,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &Object,
    old: Option<&Object>,
) -> Result<(), ApiError> {
    if a.namespace.is_empty() || !handles(a, obj, old) {
        return Ok(());
    }
    let now = Time::from_unix(env.unix_seconds());
    let usage = |o: &Object| quota::usage(&a.group, &a.resource, o.typed(), now);
    let mut charges = Vec::new();
    for q in &lister.all::<ResourceQuota>(&a.namespace) {
        let mut delta = usage(obj);
        if let Some(old) = old.filter(|o| matches(q, a, o)) {
            delta = subtract(&delta, &usage(old));
        }
        if let Some(charge) = check(q, a, obj, delta)? {
            charges.push((q.name().to_owned(), charge));
        }
    }
    if a.dry_run {
        return Ok(());
    }
    for (name, charge) in charges {
        quotas.update_quota(ctx, &a.namespace, &name, &|quota| add_usage(quota, a, obj, &charge)).await?;
    }
    Ok(())
}

fn subtract(from: &ResourceList, other: &ResourceList) -> ResourceList {
    let one = |(name, q): (&String, &Quantity)| {
        let left = other.get(name).map_or_else(|| q.clone(), |w| q.sub(w));
        (name.clone(), left)
    };
    from.iter().map(one).collect_tree()
}

/// Returns the names in `hard` that the request's resource counts towards.
fn counted<'a>(hard: Map<'a, Quantity>, a: &Attributes) -> Vec<&'a str> {
    hard.keys().filter(|n| quota::tracks(&a.group, &a.resource, n)).collect()
}

fn matches(q: &ResourceQuota, a: &Attributes, obj: &Object) -> bool {
    quota::in_scope(q.spec().as_struct(), &a.resource, obj.typed())
        && !counted(q.status().hard(), a).is_empty()
}

fn text(list: &ResourceList, names: &[&str]) -> String {
    let all: Vec<String> = names.iter().filter_map(|n| Some(format!("{n}={}", list.get(*n)?))).collect();
    all.join(",")
}

/// Returns the usage to add to a quota, if any, or 403 if the quota would be exceeded.
fn check(
    q: &ResourceQuota,
    a: &Attributes,
    obj: &Object,
    mut delta: ResourceList,
) -> Result<Option<ResourceList>, ApiError> {
    if !matches(q, a, obj) {
        return Ok(None);
    }
    let reject = |detail: String| Err(ApiError::forbidden(&a.group, &a.resource, obj.name(), &detail));
    let (hard, used) = (q.status().hard(), q.status().used());
    let names = counted(hard, a);
    if let Some(pod) = obj.typed().filter(|_| a.core("pods"))
        && let Some(detail) = quota::missing_constraints(pod, &names)
    {
        return reject(format!("failed quota: {}: {detail}", q.name()));
    }
    if names.iter().any(|n| !used.contains_key(n)) {
        return reject(format!("status unknown for quota: {}, resources: {}", q.name(), names.join(",")));
    }
    delta.retain(|name, amount| hard.contains_key(name) && amount.sign() > 0);
    let above = |n: &&str| match (delta.get(*n), used.get(n), hard.get(n)) {
        (Some(d), Some(u), Some(h)) => u.add(d) > *h,
        _ => false,
    };
    let exceeded: Vec<&str> = names.iter().copied().filter(above).collect();
    if !exceeded.is_empty() {
        return reject(format!(
            "exceeded quota: {}, requested: {}, used: {}, limited: {}",
            q.name(),
            text(&delta, &exceeded),
            text(&used.to_map(), &exceeded),
            text(&hard.to_map(), &exceeded)
        ));
    }
    Ok((!delta.is_empty()).then_some(delta))
}

/// Adds `delta` to `status.used`, checking again because a concurrent request may have used the remainder.
fn add_usage(s: &Struct, a: &Attributes, obj: &Object, delta: &ResourceList) -> Result<Struct, ApiError> {
    let Some(mut quota) = s.downcast::<ResourceQuota>().cloned() else { return Ok(s.clone()) };
    check(&quota, a, obj, delta.clone())?;
    let zero = Quantity::from_int(0, Format::DecimalSI);
    for (name, amount) in delta {
        let used = quota.status().used().get(name).unwrap_or(&zero).add(amount);
        quota.status_mut().used_mut().insert(name, used);
    }
    Ok(quota.into())
}
