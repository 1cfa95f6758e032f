//! Deletes the objects of a terminating CustomResourceDefinition, and then removes its cleanup finalizer
//! (`apiextensions-apiserver/pkg/controller/finalizer`). The Terminating condition reports the progress.

use super::LoopbackClient;
use super::loopback::MANAGER;
use crate::apiextensions::CLEANUP_FINALIZER;
use crate::apiextensions::conditions::{is_true, set_condition};
use crate::registry::{DeleteOptions, DeleteParams};
use crate::request::ListQuery;
use apimachinery::errors::ApiError;
use apimachinery::time::Time;
use apimachinery::types::OrZero;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition as Definition;
use futures::StreamExt;
use futures::channel::mpsc;
use sim::Origin;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;
use storage::SelectionPredicate;

/// How often, and for how long, one attempt checks whether the objects are gone.
const POLL_PERIOD: Duration = Duration::from_secs(5);
const POLL_TIMEOUT: Duration = Duration::from_secs(60);
/// The delay after a failed attempt doubles, up to the informer's resync period.
const MIN_BACKOFF: Duration = Duration::from_millis(5);
const MAX_BACKOFF: Duration = Duration::from_secs(300);

/// Runs one cleanup for each terminating definition.
#[derive(Default)]
pub(super) struct Finalizer {
    /// By UID: the definition without what a cleanup writes, and a channel that ends the cleanup's backoff.
    running: BTreeMap<String, (Definition, mpsc::UnboundedSender<()>)>,
}

impl Finalizer {
    /// Starts the cleanup of `definition` if it needs one, or retries it now if someone else has changed it.
    pub fn observe(&mut self, client: &Rc<LoopbackClient>, definition: &Definition) {
        self.running.retain(|_, (_, changed)| !changed.is_closed());
        if !needs_cleanup(definition) {
            return;
        }
        let mut seen = definition.clone();
        seen.metadata_mut().set_resource_version("");
        seen.metadata_mut().managed_fields_mut().clear();
        seen.status_mut().conditions_mut().clear();
        let (last, changed) = self.running.entry(definition.uid().to_owned()).or_insert_with(|| {
            let (changed, changes) = mpsc::unbounded();
            client.env.process.spawn(run(client.clone(), definition.clone(), changes));
            (seen.clone(), changed)
        });
        if *last != seen {
            *last = seen;
            let _ = changed.unbounded_send(()); // closed channels were removed above
        }
    }
}

/// The reason and message of the Terminating condition.
type Progress = (&'static str, String);

fn needs_cleanup(definition: &Definition) -> bool {
    definition.is_terminating() && definition.metadata().finalizers().contains(CLEANUP_FINALIZER)
}

/// Repeats the cleanup until it succeeds or is no longer needed. A new definition of the same name keeps its objects.
async fn run(client: Rc<LoopbackClient>, first: Definition, mut changes: mpsc::UnboundedReceiver<()>) {
    let Some(crds) = client.registries.get("apiextensions.k8s.io", "customresourcedefinitions") else {
        return;
    };
    let (sim, mut backoff) = (&client.env.sim, MIN_BACKOFF);
    loop {
        let started = sim.now();
        let found = crds.get(None, "", first.name(), "").await;
        match found.as_ref().map(|obj| obj.downcast::<Definition>().or_zero()) {
            Ok(current) if current.uid() != first.uid() || !needs_cleanup(current) => return,
            Ok(current) => {
                let _ = attempt(&client, current.clone()).await; // the next read shows whether it succeeded
            }
            Err(e) if e.code == 404 => return,
            Err(_) => {}
        }
        // After a slow attempt, the status has a new time in managedFields, which upstream takes for a change.
        if sim.now().since(started) < POLL_PERIOD {
            let _ = sim.timeout(backoff, changes.next()).await;
            backoff = (backoff * 2).min(MAX_BACKOFF);
        }
        sim.set_cause(sim.cause().deferred(Origin::Retry));
    }
}

/// Tries the cleanup once, and stores its result (`CRDFinalizer.sync`).
///
/// # Errors
/// The error of a status update, such as a conflict with a change during the cleanup.
async fn attempt(client: &LoopbackClient, definition: Definition) -> Result<Definition, ApiError> {
    let report = async |mut definition: Definition, status: &str, (reason, message): Progress| {
        let now = Time::from_unix(client.env.unix_seconds());
        set_condition(&mut definition, now, "Terminating", status, reason, &message);
        let updated = client.update(definition.into(), MANAGER, "status").await;
        updated.map(|obj| obj.downcast::<Definition>().or_zero().clone())
    };
    let started = ("InstanceDeletionInProgress", "CustomResource deletion is in progress".into());
    let mut definition = report(definition, "True", started).await?;
    let built_in = ["apiservices.apiregistration.k8s.io", "customresourcedefinitions.apiextensions.k8s.io"];
    let (reason, message) = if built_in.contains(&definition.name()) {
        ("OverlappingBuiltInResource", "instances overlap with built-in resources in storage")
    } else if !is_true(&definition, "Established") {
        ("NeverEstablished", "resource was never established")
    } else if let Err(failure) = delete_instances(client, &definition).await {
        return report(definition, "True", failure).await;
    } else {
        ("InstanceDeletionCompleted", "removed all instances")
    };
    definition.metadata_mut().finalizers_mut().retain(|finalizer| finalizer != CLEANUP_FINALIZER);
    report(definition, "False", (reason, message.into())).await
}

/// Deletes all objects, bypassing admission, and waits until they are gone.
async fn delete_instances(client: &LoopbackClient, definition: &Definition) -> Result<(), Progress> {
    // A change of the definition replaces its registry.
    let list = async || {
        let registry = client.registries.get(definition.spec().group(), definition.spec().names().plural());
        let registry = registry.ok_or_else(ApiError::no_such_resource)?;
        let list = registry.list(None, "", &ListQuery::default(), SelectionPredicate::default()).await?;
        Ok((registry, list.items))
    };
    let failed =
        |what: &str, e: ApiError| ("InstanceDeletionFailed", format!("could not {what}: {}", e.message));
    let (registry, items) = list().await.map_err(|e| failed("list instances", e))?;
    for item in &items {
        let (namespace, name) = (item.namespace(), item.name());
        let params = DeleteParams {
            hooks: &client.hooks,
            ctx: None,
            attributes: None,
            namespace,
            name,
            warn: &|_| (),
        };
        if let Err(e) = registry.delete_generic(&params, &DeleteOptions::default()).await
            && e.code != 404
        {
            return Err(failed("issue all deletes", e));
        }
    }
    let unconfirmed = |why: &str| {
        ("InstanceDeletionCheck", format!("could not confirm zero CustomResources remaining: {why}"))
    };
    let deadline = client.env.sim.now() + POLL_TIMEOUT;
    while client.env.sim.now() < deadline {
        let (_, remaining) = list().await.map_err(|e| unconfirmed(&e.message))?;
        if remaining.is_empty() {
            return Ok(());
        }
        client.env.sim.defer(POLL_PERIOD, Origin::Timer).await;
    }
    Err(unconfirmed("context deadline exceeded"))
}
