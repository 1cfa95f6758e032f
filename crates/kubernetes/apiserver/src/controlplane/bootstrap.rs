//! The objects of a fresh cluster: namespaces, RBAC, priority classes, flow control, APIServices and what the server keeps
//! about itself. They go through admission, strategies, validation and storage like any other.
//!
//! The static ones come from `data/bootstrap.jsonl`, recorded from a kube-apiserver 1.36.2 without uids, versions and
//! times; each line names the post-start hook that writes it and its field managers.

use crate::admission::{self, Attributes, Verb};
use crate::authn::User;
use crate::handlers::track_fields;
use crate::object::Object;
use crate::registry::{Creation, NewObject, Registry, Updating};
use crate::server::Server;
use crate::storage::Changed;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use std::collections::BTreeMap;
use std::rc::Rc;
use std::time::Duration;

/// Its data is the day on which the server began to track tokens.
const TOKEN_TRACKING: &str = "kube-apiserver-legacy-service-account-token-tracking";

static DATA: &str = include_str!("../data/bootstrap.jsonl");

/// Post-start hooks in the order in which they finish here.
pub const HOOKS: [&str; 6] = [
    "start-system-namespaces-controller",
    "priority-and-fairness-config-producer",
    "scheduling/bootstrap-system-priority-classes",
    "rbac/bootstrap-roles",
    "apiservice-registration-controller",
    "bootstrap-controller",
];

/// One object of the data file.
struct Line {
    hook: String,
    manager: String,
    status_manager: String,
    object: Json,
}

fn lines() -> Vec<Line> {
    DATA.lines()
        .filter_map(|l| Json::parse(l.as_bytes()).ok())
        .map(|j| Line {
            hook: j.str_at("hook").to_owned(),
            manager: j.str_at("manager").to_owned(),
            status_manager: j.str_at("statusManager").to_owned(),
            object: j.get("object").cloned().unwrap_or_default(),
        })
        .collect()
}

/// Runs every hook; what exists already stays as it is.
pub(crate) async fn run(server: Rc<Server>) {
    for hook in HOOKS {
        server.hooks.borrow_mut().insert(hook, false);
    }
    while !server.etcd_checked.get() || !server.startable() {
        server.env.sim.sleep(Duration::from_millis(20)).await;
    }
    let all = lines();
    for hook in HOOKS {
        if hook == "rbac/bootstrap-roles" {
            // The original first sees whether these can be read.
            for resource in ["clusterroles", "clusterrolebindings"] {
                let registry = server.registry("rbac.authorization.k8s.io", resource);
                if let Some(cacher) = registry.and_then(|r| r.cacher.clone()) {
                    let _ = cacher.consistent(None).await; // what cannot be read will not be written either
                }
            }
        }
        for line in all.iter().filter(|l| l.hook == hook) {
            until_done(&server, line).await;
        }
        if hook == "bootstrap-controller" {
            crate::selfobjects::reconcile(&server).await;
        }
        server.hooks.borrow_mut().insert(hook, true);
    }
}

/// Tries until the object is there: etcd may have no leader yet.
async fn until_done(server: &Rc<Server>, line: &Line) {
    loop {
        match ensure(server, line).await {
            Ok(()) => return,
            Err(e) if e.code == 409 || e.code == 422 || e.code == 404 || e.code == 400 => return,
            Err(_) => server.env.sim.sleep(Duration::from_secs(1)).await,
        }
    }
}

async fn ensure(server: &Rc<Server>, line: &Line) -> Result<(), ApiError> {
    let gvk = Gvk::from_api_version(line.object.str_at("apiVersion"), line.object.str_at("kind"));
    let Some(resource) = apimachinery::catalog::by_kind(&gvk) else {
        return Err(ApiError::no_such_resource());
    };
    let Some(registry) = server.registry(&resource.group, &resource.resource) else {
        return Err(ApiError::no_such_resource());
    };
    let (ns, name) = (line.object.str_at("metadata.namespace"), line.object.str_at("metadata.name"));
    let key = registry.key(ns, name)?;
    if registry.cacher.as_ref().is_some_and(|c| c.ready() && c.peek(&key).is_some()) {
        return Ok(());
    }
    let decoded = apimachinery::codec::json::decode(&gvk, &line.object, FieldValidation::Ignore);
    let (mut s, _) = decoded.map_err(|e| ApiError::bad_request(e.to_string()))?;
    s.set_gvk(&gvk);
    api::defaults::apply(&mut s);
    if s.name() == TOKEN_TRACKING {
        let now = apimachinery::time::Time::from_unix(server.env.unix_seconds()).to_rfc3339();
        s.set("data", BTreeMap::from([("since".to_owned(), now[..10].to_owned())]));
    }
    let obj = Object::Typed(crate::convert::to_version(s, &registry.info.hub));
    let created = create(server, &registry, &gvk, obj.clone(), &line.manager).await?;
    if !line.status_manager.is_empty() {
        let mut with_status = created;
        with_status.copy_from(&obj, "status");
        let now = apimachinery::time::Time::from_unix(server.env.unix_seconds());
        if let Some(s) = with_status.typed_mut() {
            for c in s.structs_at_mut("status.conditions") {
                c.set("lastTransitionTime", now);
            }
        }
        update(server, &registry, &gvk, with_status, &line.status_manager, "status").await?;
    }
    Ok(())
}

pub(crate) fn attributes(
    registry: &Registry,
    gvk: &Gvk,
    obj: &Object,
    verb: Verb,
    subresource: &str,
) -> Attributes {
    Attributes {
        verb,
        group: registry.info.group.clone(),
        resource: registry.info.resource.clone(),
        kind: gvk.kind.clone(),
        subresource: subresource.to_owned(),
        namespace: obj.namespace().to_owned(),
        name: obj.name().to_owned(),
        user: User::apiserver(),
        dry_run: false,
    }
}

/// Creates an object in the server's own name.
pub(crate) async fn create(
    server: &Rc<Server>,
    registry: &Rc<Registry>,
    gvk: &Gvk,
    mut obj: Object,
    manager: &str,
) -> Result<Object, ApiError> {
    let a = attributes(registry, gvk, &obj, Verb::Create, "");
    track_fields(server, registry, None, &mut obj, manager, "", &gvk.api_version());
    admission::mutate(server, None, &a, &mut obj, None, 1).await?;
    let creation = Creation { ctx: None, attributes: &a, dry_run: false, warn: &|_| {} };
    registry.create(server, &creation, obj).await
}

struct Fixed<'a> {
    server: &'a Rc<Server>,
    registry: &'a Rc<Registry>,
    api_version: String,
    obj: Object,
    manager: &'a str,
    subresource: &'a str,
}

impl NewObject for Fixed<'_> {
    async fn build(&mut self, existing: Option<&Object>, _attempt: u32) -> Result<Object, ApiError> {
        let mut obj = self.obj.clone();
        if let Some(old) = existing {
            obj.copy_from(old, "metadata.resourceVersion");
        }
        let version = &self.api_version;
        track_fields(self.server, self.registry, existing, &mut obj, self.manager, self.subresource, version);
        Ok(obj)
    }
}

/// Updates an object in the server's own name.
pub(crate) async fn update(
    server: &Rc<Server>,
    registry: &Rc<Registry>,
    gvk: &Gvk,
    obj: Object,
    manager: &str,
    subresource: &str,
) -> Result<Object, ApiError> {
    let a = attributes(registry, gvk, &obj, Verb::Update, subresource);
    let updating = Updating {
        ctx: None,
        attributes: &a,
        subresource,
        may_create: false,
        dry_run: false,
        uid: None,
        warn: &|_| {},
    };
    let (ns, name) = (obj.namespace().to_owned(), obj.name().to_owned());
    let mut new = Fixed { server, registry, api_version: gvk.api_version(), obj, manager, subresource };
    registry.update(server, &updating, &ns, &name, &mut new).await.map(|u| u.object)
}

/// Writes an object that is no API resource of its own (leases of servers), with a TTL.
pub(crate) async fn put_internal(
    store: &Rc<crate::storage::Store>,
    key: &str,
    ttl: i64,
    mut fill: impl FnMut(Option<&Object>) -> Option<Object>,
) -> Result<(), crate::storage::StorageError> {
    let change = async |existing: Option<Rc<Object>>, _: u32| {
        fill(existing.as_deref())
            .map(|object| Changed { object, ttl })
            .ok_or_else(|| crate::storage::StorageError::Other("no schema".to_owned()))
    };
    let options = crate::storage::UpdateOptions { ignore_not_found: true, ..Default::default() };
    store.guaranteed_update(None, key, options, change).await.map(|_| ())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_data_file_reads() {
        let all = lines();
        assert!(all.len() > 150, "{}", all.len());
        for l in &all {
            assert!(HOOKS.contains(&l.hook.as_str()), "{}", l.hook);
            let gvk = Gvk::from_api_version(l.object.str_at("apiVersion"), l.object.str_at("kind"));
            assert!(apimachinery::catalog::by_kind(&gvk).is_some(), "{gvk}");
            assert!(l.object.at("metadata.uid").is_none());
        }
    }
}
