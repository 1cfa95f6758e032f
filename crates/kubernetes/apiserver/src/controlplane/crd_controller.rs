//! The controllers of definitions: names are accepted, the resource is established and served; a deleted definition takes
//! its objects with it.

use crate::bootstrap::update;
use crate::crd::Crd;
use crate::object::Object;
use crate::registry::DeleteOptions;
use crate::server::Server;
use crate::storage::{EventType, ReadAt};
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::time::Time;
use std::rc::Rc;
use std::time::Duration;

const GROUP: &str = "apiextensions.k8s.io";
const MANAGER: &str = "kube-apiserver";
/// Finalizer that keeps a definition until its objects are gone.
pub const CLEANUP: &str = "customresourcecleanup.apiextensions.k8s.io";

/// The definition that has this name now.
fn present(server: &Rc<Server>, name: &str) -> Option<Rc<Object>> {
    let registry = server.registry(GROUP, "customresourcedefinitions")?;
    registry.cacher.as_ref()?.peek(&registry.key("", name).ok()?)
}

/// Whether a definition is being deleted: no new objects then.
pub(crate) fn is_terminating(server: &Rc<Server>, name: &str) -> bool {
    present(server, name).is_some_and(|obj| is_true(&obj.to_json(), "Terminating"))
}

/// Follows all definitions.
pub(crate) async fn run(server: Rc<Server>) {
    let Some(registry) = server.registry(GROUP, "customresourcedefinitions") else { return };
    let root = registry.root("");
    loop {
        let listed = registry.store.initial_events(None, &root, true, ReadAt::Latest).await;
        if let Ok((items, revision)) = listed {
            for obj in &items {
                sync(&server, obj, true).await;
            }
            let mut watch = registry.store.watch(&root, true, revision, false);
            while let Ok(e) = watch.next().await {
                let Some(obj) = &e.object else { continue };
                match e.kind {
                    EventType::Deleted => server.set_crd(obj.name(), None),
                    EventType::Bookmark => {}
                    _ => sync(&server, obj, false).await,
                }
            }
        }
        server.env.sim.sleep(Duration::from_secs(1)).await;
    }
}

fn condition<'a>(j: &'a Json, kind: &str) -> Option<&'a Json> {
    j.items_at("status.conditions").iter().find(|c| c.str_at("type") == kind)
}

fn is_true(j: &Json, kind: &str) -> bool {
    condition(j, kind).is_some_and(|c| c.str_at("status") == "True")
}

/// Sets a condition; the time moves only with the status.
fn set_condition(j: &mut Json, now: &str, kind: &str, status: &str, reason: &str, message: &str) {
    let mut list: Vec<Json> = j.items_at("status.conditions").to_vec();
    let mut c = Json::obj();
    for (k, v) in [("type", kind), ("status", status), ("reason", reason), ("message", message)] {
        c.set_at(k, Json::Str(v.to_owned()));
    }
    let at = list.iter().position(|c| c.str_at("type") == kind);
    let time = match at.map(|i| &list[i]) {
        Some(old) if old.str_at("status") == status => old.str_at("lastTransitionTime").to_owned(),
        _ => now.to_owned(),
    };
    c.set_at("lastTransitionTime", Json::Str(time));
    match at {
        Some(i) => list[i] = c,
        None => list.push(c),
    }
    j.set_at("status.conditions", Json::Arr(list));
}

/// Brings a definition further; `found`: it was there already when the server began to look.
async fn sync(server: &Rc<Server>, obj: &Rc<Object>, found: bool) {
    let j = obj.to_json();
    if obj.deletion_timestamp().is_some() {
        let reason = condition(&j, "Terminating").map_or("", |c| c.str_at("reason"));
        if (found || reason == "InstanceDeletionPending") && obj.finalizers().iter().any(|f| f == CLEANUP) {
            let mut next = j.clone();
            let now = Time::from_unix(server.env.unix_seconds()).to_rfc3339();
            let text = "CustomResource deletion is in progress";
            set_condition(&mut next, &now, "Terminating", "True", "InstanceDeletionInProgress", text);
            write_status(server, obj, &next).await;
            let (server, obj) = (server.clone(), obj.clone());
            server.env.process.clone().spawn(async move { cleanup(&server, &obj).await });
        }
        return;
    }
    let established = is_true(&j, "Established");
    server.set_crd(obj.name(), if established { Crd::from_object(obj) } else { None });
    let now = Time::from_unix(server.env.unix_seconds()).to_rfc3339();
    let mut next = j.clone();
    if !is_true(&j, "NamesAccepted") {
        match conflict(server, &j) {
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
        write_status(server, obj, &next).await;
    }
}

/// A name that another resource of the group has.
fn conflict(server: &Rc<Server>, j: &Json) -> Option<(&'static str, String)> {
    let group = j.str_at("spec.group");
    for other in server.crds().iter().filter(|c| c.group == group && c.name != j.str_at("metadata.name")) {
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

async fn write_status(server: &Rc<Server>, obj: &Object, next: &Json) {
    let Some(registry) = server.registry(GROUP, "customresourcedefinitions") else { return };
    let gvk = Gvk::new(GROUP, "v1", "CustomResourceDefinition");
    let mut changed = obj.clone();
    if let (Some(s), Some(status)) = (changed.typed_mut(), next.get("status")) {
        s.remove("status");
        s.set("status", status);
    }
    let _ = update(server, &registry, &gvk, changed, MANAGER, "status").await; // the next event tries again
}

/// Deletes all objects of a definition, then lets it go. Finalizers keep some: they are looked at again later, unless somebody has
/// let the definition go meanwhile: one of the same name that was made since has objects of its own.
async fn cleanup(server: &Rc<Server>, obj: &Rc<Object>) {
    let Some(crd) = Crd::from_object(obj) else { return };
    let same = || present(server, obj.name()).is_some_and(|now| now.uid() == obj.uid());
    while let Some(registry) = server.registry(&crd.group, &crd.plural) {
        let root = registry.root("");
        let listed = registry.store.initial_events(None, &root, true, ReadAt::Latest).await;
        for item in listed.map(|(items, _)| items).unwrap_or_default() {
            let gvk = item.gvk();
            let a = crate::bootstrap::attributes(&registry, &gvk, &item, crate::admission::Verb::Delete, "");
            let options = DeleteOptions::default();
            let _ = registry.delete(server, None, &a, item.namespace(), item.name(), &options).await; // counted below
        }
        if registry.store.count().await.unwrap_or(1) == 0 {
            break;
        }
        server.env.sim.sleep(Duration::from_secs(5)).await;
        if !same() {
            return;
        }
    }
    let Some(registry) = server.registry(GROUP, "customresourcedefinitions") else { return };
    let gvk = Gvk::new(GROUP, "v1", "CustomResourceDefinition");
    let now = Time::from_unix(server.env.unix_seconds()).to_rfc3339();
    if let Ok((current, _)) = registry.get(None, "", obj.name(), "").await {
        let mut next = current.to_json();
        let text = "removed all instances";
        set_condition(&mut next, &now, "Terminating", "False", "InstanceDeletionCompleted", text);
        write_status(server, &current, &next).await;
    }
    if let Ok((current, _)) = registry.get(None, "", obj.name(), "").await {
        let mut last = (*current).clone();
        last.set_strs(
            "metadata.finalizers",
            last.finalizers().into_iter().filter(|f| f != CLEANUP).collect(),
        );
        let _ = update(server, &registry, &gvk, last, MANAGER, "").await; // the next event tries again
    }
    server.set_crd(obj.name(), None);
}
