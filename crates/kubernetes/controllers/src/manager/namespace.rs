//! The namespace controller (`pkg/controller/namespace`): deletes Pods, then other content, then removes the
//! `kubernetes` finalizer.

use super::pods::{seconds, terminal};
use super::{Context, spawn};
use apimachinery::types::corev1::{Namespace, NamespaceCondition, Pod};
use apimachinery::types::metav1::{DeleteOptions, PartialObjectMetadataList};
use indexmap::IndexMap;
use kube_client::{ApiResource, Client, RequestError, WorkQueue, now};
use sim::Duration;
use std::collections::BTreeMap;
use std::rc::Rc;

/// Delay that lets every API server observe the deletion.
const GRACE: Duration = Duration::from_secs(5);
/// Estimated time for finalizers to complete.
const FINALIZER_SECONDS: i64 = 15;
const FINALIZER: &str = "kubernetes";
/// `--namespace-sync-period`
const RESYNC: Duration = Duration::from_secs(300);

/// Type, reason and message of each condition on success.
const OK_CONDITIONS: [(&str, &str, &str); 5] = [
    ("NamespaceDeletionDiscoveryFailure", "ResourcesDiscovered", "All resources successfully discovered"),
    (
        "NamespaceDeletionGroupVersionParsingFailure",
        "ParsedGroupVersions",
        "All legacy kube types successfully parsed",
    ),
    (
        "NamespaceDeletionContentFailure",
        "ContentDeleted",
        "All content successfully deleted, may be waiting on finalization",
    ),
    ("NamespaceContentRemaining", "ContentRemoved", "All content successfully removed"),
    ("NamespaceFinalizersRemaining", "ContentHasNoFinalizers", "All content-preserving finalizers finished"),
];

pub(super) fn start(context: &Rc<Context>) {
    let queue = WorkQueue::new(&context.process);
    let namespaces = context.informer::<Namespace>();
    let q = queue.clone();
    let enqueue = move |namespace: &Namespace| {
        if namespace.is_terminating() {
            q.add_after(namespace.name(), GRACE);
        }
    };
    namespaces.add_resync_handler(RESYNC, enqueue.clone());
    namespaces.add_handler(move |change| enqueue(change.object()));
    spawn(context, "namespace-controller", vec![namespaces.untyped()], |_, api| async move {
        let sync = async |name: String| {
            let wait = empty(&api, &name).await?;
            if wait > 0 {
                queue.add_after(&name, Duration::from_secs((wait / 2 + 1).unsigned_abs()));
            }
            Ok(())
        };
        queue.work(sync).await;
    });
}

/// Remaining objects of one resource.
#[derive(Default)]
struct Remaining {
    /// Estimated seconds until they are deleted.
    estimate: i64,
    count: usize,
    finalizers: BTreeMap<String, usize>,
}

/// Remaining objects of all resources.
#[derive(Default)]
struct Total {
    estimate: i64,
    counts: BTreeMap<String, usize>,
    finalizers: BTreeMap<String, usize>,
    failures: Vec<RequestError>,
}

/// Deletes a namespace's content and returns the estimated seconds remaining, or 0 when done.
async fn empty(api: &Client, name: &str) -> Result<i64, RequestError> {
    let mut ns = match api.get::<Namespace>("", name).await {
        Err(f) if f.is_not_found() => return Ok(0),
        other => other?,
    };
    if !ns.is_terminating() {
        return Ok(0);
    }
    if ns.status().phase() != "Terminating" {
        ns.status_mut().set_phase("Terminating");
        ns = api.update_status(&ns).await?;
    }
    if ns.spec().finalizers().is_empty() {
        return Ok(0);
    }
    let mut total = Total::default();
    let all = api.discover().await?;
    let (pods, others): (Vec<_>, Vec<_>) = all
        .into_iter()
        .filter(|d| d.resource.namespaced && d.supports(&["delete"]))
        .partition(|d| d.resource.group.is_empty() && d.resource.plural == "pods");
    for r in &pods {
        total.add(r, delete_all(api, r, &ns).await);
    }
    if total.counts.is_empty() {
        for r in &others {
            total.add(r, delete_all(api, r, &ns).await);
        }
        report(api, &mut ns, &total, true).await;
    } else {
        report(api, &mut ns, &total, false).await;
    }
    if let Some(f) = total.failures.into_iter().next() {
        return Err(f);
    }
    if total.estimate > 0 {
        return Ok(total.estimate);
    }
    ns.spec_mut().finalizers_mut().retain(|f| f != FINALIZER);
    match api.update_subresource(&ns, "finalize").await {
        Err(f) if !f.is_not_found() => Err(f),
        _ => Ok(0),
    }
}

impl Total {
    fn add(&mut self, of: &ApiResource, left: Result<Remaining, (Remaining, RequestError)>) {
        let left = left.unwrap_or_else(|(left, f)| {
            self.failures.push(f);
            left
        });
        self.estimate = self.estimate.max(left.estimate);
        if left.count > 0 {
            self.counts.insert(format!("{}.{}", of.resource.plural, of.resource.group), left.count);
        }
        for (finalizer, n) in left.finalizers {
            *self.finalizers.entry(finalizer).or_default() += n;
        }
    }
}

/// Deletes all objects of a resource in the namespace and counts what stays.
async fn delete_all(
    api: &Client,
    what: &ApiResource,
    namespace: &Namespace,
) -> Result<Remaining, (Remaining, RequestError)> {
    let (resource, ns) = (&what.resource, namespace.name());
    let mut left = Remaining::default();
    let refused = |f: &RequestError| f.code == 404 || f.code == 405;
    if resource.group.is_empty() && resource.plural == "pods" {
        let pods = api.list::<Pod>(ns).await.map_err(|f| (Remaining::default(), f))?;
        let grace = |p: &Pod| p.spec().termination_grace_period_seconds().unwrap_or(0);
        let longest = pods.iter().filter(|p| !terminal(p)).map(grace).max().unwrap_or(0);
        let since =
            api.sim().unix_nanos() / 1_000_000_000 - seconds(namespace.metadata().deletion_timestamp());
        left.estimate = if since >= longest { 0 } else { longest };
    }
    let client = api.metadata(resource, ns);
    let background = DeleteOptions::new().with_propagation_policy("Background");
    let mut each = !what.supports(&["deletecollection"]);
    if !each {
        match client.delete_collection(&background).await {
            Err(f) if refused(&f) => each = true,
            Err(f) => return Err((left, f)),
            Ok(()) => {}
        }
    }
    if !what.supports(&["list"]) {
        return Ok(left);
    }
    let list = async || match client.list().await {
        Err(f) if refused(&f) => Ok(PartialObjectMetadataList::new()),
        other => other,
    };
    if each {
        let there = list().await.map_err(|f| (Remaining::default(), f))?;
        for item in there.items() {
            match client.delete(item.name(), &background).await {
                Err(f) if !refused(&f) => return Err((left, f)),
                _ => {}
            }
        }
    }
    let rest = match list().await {
        Ok(rest) => rest,
        Err(f) => return Err((left, f)),
    };
    let items = rest.items();
    left.count = items.len();
    for finalizer in items.iter().flat_map(|i| i.metadata().finalizers()) {
        *left.finalizers.entry(finalizer.to_owned()).or_default() += 1;
    }
    match (left.count, left.estimate) {
        (0, _) => Ok(Remaining::default()),
        (_, 0) if !left.finalizers.is_empty() => Ok(Remaining { estimate: FINALIZER_SECONDS, ..left }),
        (_, 0) => {
            let gvr = format!("{}/{}, Resource={}", resource.group, resource.version, resource.plural);
            let message = format!("unexpected items still remain in namespace: {ns} for gvr: {gvr}");
            Err((left, RequestError::client_side(message)))
        }
        _ => Ok(left),
    }
}

/// Writes changed conditions, ignoring errors.
async fn report(api: &Client, ns: &mut Namespace, total: &Total, whole: bool) {
    let mut trouble: IndexMap<&str, (&str, String)> = IndexMap::new();
    if !total.failures.is_empty() {
        let mut texts: Vec<&str> = total.failures.iter().map(|f| f.message.as_str()).collect();
        texts.sort_unstable();
        let n = texts.len();
        let text = format!("Failed to delete all resource types, {n} remaining: {}", texts.join(", "));
        trouble.insert("NamespaceDeletionContentFailure", ("ContentDeletionFailed", text));
    }
    let join = |of: &BTreeMap<String, usize>, link: &str| {
        let texts: Vec<String> =
            of.iter().map(|(k, n)| format!("{k} {link} {n} resource instances")).collect();
        texts.join(", ")
    };
    if whole && !total.counts.is_empty() {
        let text = format!("Some resources are remaining: {}", join(&total.counts, "has"));
        trouble.insert("NamespaceContentRemaining", ("SomeResourcesRemain", text));
    }
    if whole && !total.finalizers.is_empty() {
        let text = format!(
            "Some content in the namespace has finalizers remaining: {}",
            join(&total.finalizers, "in")
        );
        trouble.insert("NamespaceFinalizersRemaining", ("SomeFinalizersRemain", text));
    }
    let mut conditions = ns.status().conditions().to_vec();
    for (kind, reason, message) in OK_CONDITIONS {
        let (status, reason, message) = match trouble.swap_remove(kind) {
            Some((reason, text)) => ("True", reason, text),
            None => ("False", reason, message.to_owned()),
        };
        let new = NamespaceCondition::new()
            .with_type(kind)
            .with_status(status)
            .with_last_transition_time(now(api.sim()))
            .with_reason(reason)
            .with_message(message);
        match conditions.iter_mut().find(|c| c.r#type() == kind) {
            None => conditions.push(new),
            Some(old) if old.status() != status => *old = new,
            Some(old) => *old = new.with_last_transition_time(old.last_transition_time()),
        }
    }
    if conditions.iter().ne(ns.status().conditions()) {
        ns.status_mut().set_conditions(conditions);
        if let Ok(written) = api.update_status(ns).await {
            *ns = written;
        }
    }
}
