//! The naming and establishing controllers for CustomResourceDefinitions.

use super::LoopbackClient;
use super::crd_finalizer::Finalizer;
use super::crd_registration::Registration;
use super::loopback::MANAGER;
use crate::apiextensions::Crd;
use crate::apiextensions::conditions::{is_true, set_condition, with_status};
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
    let mut finalizer = Finalizer::default();
    loop {
        let listed = registry.storage.store.get_list(None, &RangeOptions::all(&root, true)).await;
        if let Ok(ListResult { items, revision, .. }) = listed {
            registration.clear();
            for obj in &items {
                sim.set_cause(sim.caused_by(obj.resource_version().cast_signed(), Origin::Relist));
                sync(&client, obj).await;
                finalizer.observe(&client, obj);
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
                    sync(&client, obj).await;
                    finalizer.observe(&client, obj);
                    registration.insert(obj);
                }
                registration.sync(&client).await;
            }
        }
        sim.sleep(Duration::from_secs(1)).await;
    }
}

/// Reconciles one definition. Its resource is served until the definition is gone.
async fn sync(client: &LoopbackClient, obj: &Object) {
    let j = obj.to_json();
    let established = is_true(&j, "Established");
    client.registries.set_crd(obj.name(), if established { Crd::from_object(obj) } else { None });
    let now = Time::from_unix(client.env.unix_seconds()).to_rfc3339();
    let mut next = j.clone();
    if j.at("spec.names") != j.at("status.acceptedNames") {
        match conflict(client, &j) {
            None => {
                next.set_at("status.acceptedNames", j.at("spec.names").cloned());
                set_condition(&mut next, &now, "NamesAccepted", "True", "NoConflicts", "no conflicts found");
                if !established {
                    let text = "the initial names have been accepted";
                    set_condition(&mut next, &now, "Established", "False", "Installing", text);
                }
            }
            Some((reason, text)) => {
                set_condition(&mut next, &now, "NamesAccepted", "False", reason, &text);
                if !established {
                    let text = "not all names are accepted";
                    set_condition(&mut next, &now, "Established", "False", "NotAccepted", text);
                }
            }
        }
    } else if !established && is_true(&j, "NamesAccepted") {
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
    let changed = with_status(obj, next);
    let _ = client.update(&registry, &gvk, changed, MANAGER, "status").await; // retried on the next event
}
