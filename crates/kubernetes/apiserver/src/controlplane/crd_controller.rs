//! The naming and establishing controllers for CustomResourceDefinitions.

use super::LoopbackClient;
use super::crd_finalizer::Finalizer;
use super::crd_registration::Registration;
use super::loopback::MANAGER;
use crate::apiextensions::Crd;
use crate::apiextensions::conditions::{is_true, set_condition};
use apimachinery::time::Time;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use futures::{FutureExt, select_biased};
use sim::{Cause, Origin};
use std::rc::Rc;
use std::time::Duration;
use storage::etcd3::{RangeOptions, Received};
use storage::{EventType, ListResult, Object};

const GROUP: &str = "apiextensions.k8s.io";

/// Lists and watches the definitions, and reconciles each change.
///
/// A passive server serves the listed ones as they are, and registers no APIServices. It still completes what a client
/// starts, by establishing a new definition and cleaning up a deleted one.
pub(crate) async fn run(client: Rc<LoopbackClient>, is_passive: bool) {
    let Some(registry) = client.registries.get(GROUP, "customresourcedefinitions") else { return };
    let root = registry.root("");
    let (sim, mut registration) = (&client.env.sim, Registration::new(!is_passive));
    let mut finalizer = Finalizer::default();
    loop {
        let listed = registry.storage.store.get_list(None, &RangeOptions::all(&root, true)).await;
        if let Ok(ListResult { items, revision, .. }) = listed {
            registration.clear();
            for item in &items {
                let Some(crd) = item.downcast() else { continue };
                if is_passive {
                    serve(&client, crd);
                    continue;
                }
                sim.set_cause(sim.caused_by(item.resource_version().cast_signed(), Origin::Relist));
                sync(&client, crd).await;
                finalizer.observe(&client, crd);
                registration.insert(crd);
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
                let Some(crd) = e.object.as_deref().and_then(Object::downcast::<CustomResourceDefinition>)
                else {
                    continue;
                };
                sim.set_cause(sim.caused_by(e.revision, Origin::Watch));
                if e.kind == EventType::Deleted {
                    client.registries.set_crd(crd.name(), None);
                    registration.remove(crd.name());
                } else {
                    sync(&client, crd).await;
                    finalizer.observe(&client, crd);
                    registration.insert(crd);
                }
                registration.sync(&client).await;
            }
        }
        sim.sleep(Duration::from_secs(1)).await;
    }
}

/// Serves the resource of a definition if that is established.
fn serve(client: &LoopbackClient, crd: &CustomResourceDefinition) {
    client.registries.set_crd(crd.name(), if is_true(crd, "Established") { Crd::new(crd) } else { None });
}

/// Reconciles one definition. Its resource is served until the definition is gone.
async fn sync(client: &LoopbackClient, crd: &CustomResourceDefinition) {
    serve(client, crd);
    let established = is_true(crd, "Established");
    let now = Time::from_unix(client.env.unix_seconds());
    let mut next = crd.clone();
    if crd.spec().names() != crd.status().accepted_names() {
        match conflict(client, crd) {
            None => {
                next.status_mut().set_accepted_names(crd.spec().names());
                set_condition(&mut next, now, "NamesAccepted", "True", "NoConflicts", "no conflicts found");
                if !established {
                    let text = "the initial names have been accepted";
                    set_condition(&mut next, now, "Established", "False", "Installing", text);
                }
            }
            Some((reason, text)) => {
                set_condition(&mut next, now, "NamesAccepted", "False", reason, &text);
                if !established {
                    let text = "not all names are accepted";
                    set_condition(&mut next, now, "Established", "False", "NotAccepted", text);
                }
            }
        }
    } else if !established && is_true(crd, "NamesAccepted") {
        let text = "the initial names have been accepted";
        set_condition(&mut next, now, "Established", "True", "InitialNamesAccepted", text);
    }
    if next != *crd {
        let _ = client.update(next.into(), MANAGER, "status").await; // retried on the next event
    }
}

/// Returns the reason and message if another resource of the group uses one of the names.
fn conflict(client: &LoopbackClient, crd: &CustomResourceDefinition) -> Option<(&'static str, String)> {
    let (group, names) = (crd.spec().group(), crd.spec().names());
    for other in client.registries.crds().iter().filter(|c| c.group == group && c.name != crd.name()) {
        let plural = names.plural();
        if other.plural == plural {
            return Some(("PluralConflict", format!("{plural:?} is already in use")));
        }
        let kind = names.kind();
        if other.kind == kind {
            return Some(("KindConflict", format!("{kind:?} is already in use")));
        }
        for s in names.short_names() {
            if other.short_names.iter().any(|o| o == s) {
                return Some(("ShortNamesConflict", format!("{s:?} is already in use")));
            }
        }
    }
    None
}
