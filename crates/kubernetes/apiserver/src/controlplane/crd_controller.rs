//! The naming, establishing and finalizer controllers for CustomResourceDefinitions.

use super::LoopbackClient;
use super::crd_registration::Registration;
use super::loopback::MANAGER;
use crate::admission::Verb;
use crate::apiextensions::conditions::{condition, is_true, set_condition};
use crate::apiextensions::{CLEANUP_FINALIZER, Crd};
use crate::registry::DeleteOptions;
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::time::Time;
use futures::{FutureExt, select_biased};
use sim::{Cause, Origin};
use std::rc::Rc;
use std::time::Duration;
use storage::etcd3::{RangeOptions, Received};
use storage::{EventType, ListResult, Object};

const GROUP: &str = "apiextensions.k8s.io";

/// Lists and watches the definitions, and reconciles each change.
pub(crate) async fn run(client: Rc<LoopbackClient>) {
    let Some(registry) = client.registries.get(GROUP, "customresourcedefinitions") else { return };
    let root = registry.root("");
    let (sim, mut registration) = (&client.env.sim, Registration::default());
    loop {
        let listed = registry.storage.store.get_list(None, &RangeOptions::all(&root, true)).await;
        if let Ok(ListResult { items, revision, .. }) = listed {
            registration.clear();
            for obj in &items {
                sim.set_cause(sim.caused_by(obj.resource_version().cast_signed(), Origin::Relist));
                sync(&client, obj, true).await;
                registration.insert(obj);
            }
            sim.set_cause(Cause::from_origin(Origin::Relist));
            registration.sync(&client).await;
            let mut watch = registry.storage.store.watch_raw(&root, true, revision, false);
            loop {
                let received = select_biased! {
                    received = watch.next().fuse() => Some(received),
                    () = registration.changed(sim).fuse() => None,
                };
                let Some(received) = received else {
                    registration.sync(&client).await;
                    continue;
                };
                let Ok(received) = received else { break };
                let Received::Event(event, _) = received else { continue };
                let Ok(e) = registry.storage.store.decode_event(None, *event).await else { break };
                let Some(obj) = &e.object else { continue };
                sim.set_cause(sim.caused_by(e.revision, Origin::Watch));
                if e.kind == EventType::Deleted {
                    client.registries.set_crd(obj.name(), None);
                    registration.remove(obj.name());
                } else {
                    sync(&client, obj, false).await;
                    registration.insert(obj);
                }
                registration.sync(&client).await;
            }
        }
        sim.sleep(Duration::from_secs(1)).await;
    }
}

/// Reconciles one definition. `from_list` resumes a cleanup that a restart may have interrupted.
async fn sync(client: &Rc<LoopbackClient>, obj: &Rc<Object>, from_list: bool) {
    let j = obj.to_json();
    if obj.deletion_timestamp().is_some() {
        let reason = condition(&j, "Terminating").map_or("", |c| c.str_at("reason"));
        if (from_list || reason == "InstanceDeletionPending")
            && obj.finalizers().iter().any(|f| f == CLEANUP_FINALIZER)
        {
            let mut next = j.clone();
            let now = Time::from_unix(client.env.unix_seconds()).to_rfc3339();
            let text = "CustomResource deletion is in progress";
            set_condition(&mut next, &now, "Terminating", "True", "InstanceDeletionInProgress", text);
            write_status(client, obj, &next).await;
            let (client, obj) = (client.clone(), obj.clone());
            client.env.process.clone().spawn(async move { cleanup(&client, &obj).await });
        }
        return;
    }
    let established = is_true(&j, "Established");
    client.registries.set_crd(obj.name(), if established { Crd::from_object(obj) } else { None });
    let now = Time::from_unix(client.env.unix_seconds()).to_rfc3339();
    let mut next = j.clone();
    if !is_true(&j, "NamesAccepted") {
        match conflict(client, &j) {
            None => {
                let mut names = j.at("spec.names").cloned().unwrap_or_else(Json::obj);
                if names.str_at("singular").is_empty() {
                    let singular = names.str_at("kind").to_lowercase();
                    names.set_at("singular", Json::Str(singular));
                }
                next.set_at("status.acceptedNames", names);
                set_condition(&mut next, &now, "NamesAccepted", "True", "NoConflicts", "no conflicts found");
                if !established {
                    let text = "the initial names have been accepted";
                    set_condition(&mut next, &now, "Established", "False", "Installing", text);
                }
            }
            Some((reason, text)) => {
                set_condition(&mut next, &now, "NamesAccepted", "False", reason, &text);
                let text = "not all names are accepted";
                set_condition(&mut next, &now, "Established", "False", "NotAccepted", text);
            }
        }
    } else if !established {
        let text = "the initial names have been accepted";
        set_condition(&mut next, &now, "Established", "True", "InitialNamesAccepted", text);
    }
    if next != j {
        write_status(client, obj, &next).await;
    }
}

/// Returns the reason and message if another resource of the group uses one of the names.
fn conflict(client: &LoopbackClient, j: &Json) -> Option<(&'static str, String)> {
    let group = j.str_at("spec.group");
    for other in
        client.registries.crds().iter().filter(|c| c.group == group && c.name != j.str_at("metadata.name"))
    {
        let plural = j.str_at("spec.names.plural");
        if other.plural == plural {
            return Some(("PluralConflict", format!("{plural:?} is already in use")));
        }
        let kind = j.str_at("spec.names.kind");
        if other.kind == kind {
            return Some(("KindConflict", format!("{kind:?} is already in use")));
        }
        for s in j.items_at("spec.names.shortNames").iter().filter_map(Json::as_str) {
            if other.short_names.iter().any(|o| o == s) {
                return Some(("ShortNamesConflict", format!("{s:?} is already in use")));
            }
        }
    }
    None
}

async fn write_status(client: &LoopbackClient, obj: &Object, next: &Json) {
    let Some(registry) = client.registries.get(GROUP, "customresourcedefinitions") else { return };
    let gvk = Gvk::new(GROUP, "v1", "CustomResourceDefinition");
    let mut changed = obj.clone();
    if let (Some(s), Some(status)) = (changed.typed_mut(), next.get("status")) {
        s.remove("status");
        s.set("status", status);
    }
    let _ = client.update(&registry, &gvk, changed, MANAGER, "status").await; // retried on the next event
}

/// Deletes a definition's objects, waits until none remain, and removes its finalizer. Stops early if the
/// definition disappears, so that a new one of the same name keeps its objects.
async fn cleanup(client: &LoopbackClient, obj: &Rc<Object>) {
    let Some(crd) = Crd::from_object(obj) else { return };
    // A server that lags can see a deletion after the definition has been created again.
    if let Some(registry) = client.registries.get(GROUP, "customresourcedefinitions")
        && registry.get(None, "", obj.name(), "").await.is_ok_and(|now| now.uid() != obj.uid())
    {
        return;
    }
    let same = || client.registries.cached_crd(obj.name()).is_some_and(|now| now.uid() == obj.uid());
    while let Some(registry) = client.registries.get(&crd.group, &crd.plural) {
        let root = registry.root("");
        let listed = registry.storage.store.get_list(None, &RangeOptions::all(&root, true)).await;
        for item in listed.map(|list| list.items).unwrap_or_default() {
            let a = super::loopback::attributes(&registry, &item, Verb::Delete, "");
            let options = DeleteOptions::default();
            // Failures are counted below.
            let _ = registry.delete(&client.hooks, None, &a, item.namespace(), item.name(), &options).await;
        }
        if registry.storage.store.count().await.unwrap_or(1) == 0 {
            break;
        }
        client.env.sim.defer(Duration::from_secs(5), Origin::Timer).await;
        if !same() {
            return;
        }
    }
    let Some(registry) = client.registries.get(GROUP, "customresourcedefinitions") else { return };
    let gvk = Gvk::new(GROUP, "v1", "CustomResourceDefinition");
    let now = Time::from_unix(client.env.unix_seconds()).to_rfc3339();
    if let Ok(current) = registry.get(None, "", obj.name(), "").await {
        let mut next = current.to_json();
        let text = "removed all instances";
        set_condition(&mut next, &now, "Terminating", "False", "InstanceDeletionCompleted", text);
        write_status(client, &current, &next).await;
    }
    if let Ok(current) = registry.get(None, "", obj.name(), "").await {
        let mut last = (*current).clone();
        last.set_strs(
            "metadata.finalizers",
            last.finalizers().into_iter().filter(|f| f != CLEANUP_FINALIZER).collect(),
        );
        let _ = client.update(&registry, &gvk, last, MANAGER, "").await; // retried on the next event
    }
    client.registries.set_crd(obj.name(), None);
}
