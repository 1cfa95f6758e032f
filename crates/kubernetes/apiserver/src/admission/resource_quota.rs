//! ResourceQuota: what an object uses is checked against every quota that counts it, and charged before it is stored.
//!
//! A quota counts once the controller has written its status (`k8s.io/apiserver/pkg/admission/plugin/resourcequota`).

use super::{Attributes, Verb, all};
use crate::object::Object;
use crate::server::Server;
use crate::storage::{Changed, StorageError, UpdateOptions};
use api::quota;
use api::resources::{ResourceList, list_at};
use apimachinery::errors::ApiError;
use apimachinery::object::{Struct, Value};
use apimachinery::quantity::{Format, Quantity};
use apimachinery::time::Time;
use sim::Ctx;
use std::rc::Rc;

fn handles(a: &Attributes, obj: &Object, old: Option<&Object>) -> bool {
    let updates = a.verb == Verb::Update;
    match (a.group.as_str(), a.resource.as_str(), a.subresource.as_str()) {
        ("", "pods", "resize") => updates,
        ("", "pods", "") if updates => {
            let ends = |o: &Object| o.int_at("spec.activeDeadlineSeconds").is_some_and(|s| s >= 0);
            old.is_some_and(|old| ends(old) != ends(obj))
        }
        ("", "services" | "persistentvolumeclaims", "") => updates || a.verb == Verb::Create,
        (_, _, "") => a.verb == Verb::Create,
        _ => false,
    }
}

pub(super) async fn validate(
    server: &Rc<Server>,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &Object,
    old: Option<&Object>,
) -> Result<(), ApiError> {
    if a.namespace.is_empty() || !handles(a, obj, old) {
        return Ok(());
    }
    let now = Time::from_unix(server.env.unix_seconds());
    let usage = |o: &Object| quota::usage(&a.group, &a.resource, o.typed(), now);
    let mut charges = Vec::new();
    for found in all(server, "", "resourcequotas", &a.namespace) {
        let Some(q) = found.typed() else { continue };
        let mut delta = usage(obj);
        if let Some(old) = old.filter(|o| takes(q, a, o)) {
            delta = less(&delta, &usage(old));
        }
        if let Some(charge) = check(q, a, obj, delta)? {
            charges.push((found.name().to_owned(), charge));
        }
    }
    if a.dry_run {
        return Ok(());
    }
    for (name, charge) in charges {
        self::charge(server, ctx, a, obj, &name, &charge).await?;
    }
    Ok(())
}

fn less(from: &ResourceList, what: &ResourceList) -> ResourceList {
    let one = |(name, q): (&String, &Quantity)| {
        let left = what.get(name).map_or_else(|| q.clone(), |w| q.sub(w));
        (name.clone(), left)
    };
    from.iter().map(one).collect()
}

/// The resources of a quota that objects of this type use.
fn counted<'a>(hard: &'a ResourceList, a: &Attributes) -> Vec<&'a str> {
    hard.keys().map(String::as_str).filter(|n| quota::tracks(&a.group, &a.resource, n)).collect()
}

fn takes(q: &Struct, a: &Attributes, obj: &Object) -> bool {
    let scoped = q.struct_at("spec").is_none_or(|s| quota::in_scope(s, &a.resource, obj.typed()));
    scoped && !counted(&list_at(q, "status.hard"), a).is_empty()
}

fn text(list: &ResourceList, names: &[&str]) -> String {
    let all: Vec<String> = names.iter().filter_map(|n| Some(format!("{n}={}", list.get(*n)?))).collect();
    all.join(",")
}

/// What to charge a quota with; `None`: it has no part in this.
fn check(
    q: &Struct,
    a: &Attributes,
    obj: &Object,
    delta: ResourceList,
) -> Result<Option<ResourceList>, ApiError> {
    if !takes(q, a, obj) {
        return Ok(None);
    }
    let refuse = |why: String| Err(ApiError::forbidden(&a.group, &a.resource, obj.name(), &why));
    let (hard, used) = (list_at(q, "status.hard"), list_at(q, "status.used"));
    let names = counted(&hard, a);
    if let Some(pod) = obj.typed().filter(|_| a.core("pods"))
        && let Some(why) = quota::unsaid(pod, &names)
    {
        return refuse(format!("failed quota: {}: {why}", q.name()));
    }
    if names.iter().any(|n| !used.contains_key(*n)) {
        return refuse(format!("status unknown for quota: {}, resources: {}", q.name(), names.join(",")));
    }
    let delta: ResourceList =
        delta.into_iter().filter(|(n, q)| hard.contains_key(n) && q.sign() > 0).collect();
    let above = |n: &&str| match (delta.get(*n), used.get(*n), hard.get(*n)) {
        (Some(d), Some(u), Some(h)) => u.add(d) > *h,
        _ => false,
    };
    let exceeded: Vec<&str> = names.iter().copied().filter(above).collect();
    if !exceeded.is_empty() {
        return refuse(format!(
            "exceeded quota: {}, requested: {}, used: {}, limited: {}",
            q.name(),
            text(&delta, &exceeded),
            text(&used, &exceeded),
            text(&hard, &exceeded)
        ));
    }
    Ok((!delta.is_empty()).then_some(delta))
}

/// Adds to what is used, unless another request was quicker and nothing is left.
async fn charge(
    server: &Rc<Server>,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &Object,
    quota: &str,
    delta: &ResourceList,
) -> Result<(), ApiError> {
    let Some(registry) = server.registry("", "resourcequotas") else { return Ok(()) };
    let key = registry.key(&a.namespace, quota)?;
    let change = async |existing: Option<Rc<Object>>, _: u32| {
        let Some(Object::Typed(s)) = existing.as_deref() else {
            return Err(StorageError::Other("the quota is gone".to_owned()));
        };
        check(s, a, obj, delta.clone()).map_err(StorageError::from)?;
        let mut s = s.clone();
        if let Some(used) = s.ensure_map("status.used") {
            for (name, more) in delta {
                let zero = || Quantity::from_int(0, Format::DecimalSI);
                let now = used.get(name).and_then(Value::as_quantity).cloned().unwrap_or_else(zero);
                used.insert(name.clone(), Value::Quantity(now.add(more)));
            }
        }
        Ok(Changed { object: Object::Typed(s), ttl: 0 })
    };
    let result = registry.store.guaranteed_update(ctx, &key, UpdateOptions::default(), change).await;
    result
        .map(|_| ())
        .map_err(|e| e.interpret(crate::storage::Operation::Update, "", "resourcequotas", quota))
}
