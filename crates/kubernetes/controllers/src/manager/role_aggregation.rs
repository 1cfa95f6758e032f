//! ClusterRoles with an `aggregationRule` get the rules of the roles it selects
//! (`pkg/controller/clusterroleaggregation`).

use super::{Context, spawn};
use apimachinery::json::Json;
use apimachinery::selector::labels::Selector;
use kube_client::{Informer, WorkQueue, object, resources};
use std::rc::Rc;

fn aggregates(role: &Json) -> bool {
    role.get("aggregationRule").is_some_and(|r| !r.is_null())
}

pub(super) fn start(context: &Rc<Context>) {
    let roles = context.informer(resources::cluster_roles());
    let queue = WorkQueue::new(&context.process);
    let (all, q) = (Rc::downgrade(&roles), queue.clone());
    // Dependencies between roles are not tracked, so resync all of them.
    roles.add_handler(move |_| {
        for role in all.upgrade().map(|r| r.list()).unwrap_or_default().iter().filter(|r| aggregates(r)) {
            q.add(role.str_at("metadata.name"));
        }
    });
    spawn(context, "clusterrole-aggregation-controller", vec![roles.clone()], |_, api| async move {
        queue
            .work(|name| {
                let (roles, api) = (roles.clone(), api.clone());
                async move {
                    let Some(role) = roles.get(&name).filter(|r| aggregates(r)) else { return Ok(()) };
                    let rules = selected(&roles, &role);
                    if rules == role.items_at("rules") {
                        return Ok(());
                    }
                    let resource = resources::cluster_roles();
                    let to = format!(
                        "{}?fieldManager=clusterrole-aggregation-controller&force=true",
                        resource.path("", &name, "")
                    );
                    let wanted = object([
                        ("apiVersion", resource.api_version().into()),
                        ("kind", resource.kind.as_str().into()),
                        ("metadata", object([("name", name.as_str().into())])),
                        ("rules", rules.into()),
                    ]);
                    api.send("PATCH", &to, Some(("application/apply-patch+yaml", &wanted))).await.map(drop)
                }
            })
            .await;
    });
}

/// Whether every role that aggregates has rules.
pub(super) fn settled(context: &Context) -> bool {
    let roles = context.informer(resources::cluster_roles()).list();
    !roles.is_empty() && roles.iter().all(|r| !aggregates(r) || !r.items_at("rules").is_empty())
}

/// Returns the deduplicated rules of the selected roles, ordered by role name.
fn selected(roles: &Informer, role: &Json) -> Vec<Json> {
    let name = role.str_at("metadata.name");
    let mut others = roles.list();
    others.retain(|o| o.str_at("metadata.name") != name);
    others.sort_by(|a, b| a.str_at("metadata.name").cmp(b.str_at("metadata.name")));
    let mut rules: Vec<Json> = Vec::new();
    for selector in role.items_at("aggregationRule.clusterRoleSelectors") {
        let Ok(selector) = Selector::from_json(Some(selector)) else { continue };
        let fits = |o: &&Rc<Json>| {
            let labels = o.at("metadata.labels");
            selector.matches_with(|k| labels?.get(k)?.as_str())
        };
        for rule in others.iter().filter(fits).flat_map(|o| o.items_at("rules")) {
            if !rules.contains(rule) {
                rules.push(rule.clone());
            }
        }
    }
    rules
}
