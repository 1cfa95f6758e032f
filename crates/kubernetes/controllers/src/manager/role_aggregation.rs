//! ClusterRoles with an `aggregationRule` get the rules of the roles it selects
//! (`pkg/controller/clusterroleaggregation`).

use super::pods::selected;
use super::{Context, spawn};
use apimachinery::json;
use apimachinery::selector::labels::Selector;
use apimachinery::types::OrZero;
use apimachinery::types::rbacv1::{ClusterRole, PolicyRule};
use kube_client::{Body, Client, Informer, RequestError, WorkQueue};
use std::rc::Rc;

const NAME: &str = "clusterrole-aggregation-controller";

pub(super) fn start(context: &Rc<Context>) {
    let roles = context.informer::<ClusterRole>();
    let queue = WorkQueue::new(&context.process);
    let (all, q) = (roles.clone(), queue.clone());
    // Dependencies between roles are not tracked, so resync all of them.
    roles.add_handler(move |_| {
        all.list().iter().filter(|r| r.aggregation_rule().is_some()).for_each(|role| q.add(role.name()));
    });
    spawn(context, NAME, vec![roles.untyped()], |_, api| async move {
        queue.work(async |name| sync(&api, &roles, &name).await).await;
    });
}

async fn sync(api: &Client, roles: &Informer<ClusterRole>, name: &str) -> Result<(), RequestError> {
    let Some(role) = roles.get(name).filter(|r| r.aggregation_rule().is_some()) else { return Ok(()) };
    let rules = aggregated_rules(roles, &role);
    if rules.iter().eq(role.rules()) {
        return Ok(());
    }
    let path = format!("{}?fieldManager={NAME}&force=true", roles.resource().path("", name, ""));
    let patch = json!({
        "apiVersion": (roles.resource().api_version()),
        "kind": "ClusterRole",
        "metadata": {"name": name},
        "rules": (rules.iter().map(PolicyRule::to_json).collect::<Vec<_>>()),
    });
    api.send::<ClusterRole>("PATCH", &path, Some(Body::apply_patch(&patch))).await.map(drop)
}

/// Whether every role that aggregates has rules.
pub(super) fn settled(context: &Context) -> bool {
    let roles = context.informer::<ClusterRole>().list();
    !roles.is_empty() && roles.iter().all(|r| r.aggregation_rule().is_none() || !r.rules().is_empty())
}

/// Returns the deduplicated rules of the selected roles, ordered by role name.
fn aggregated_rules(roles: &Informer<ClusterRole>, role: &ClusterRole) -> Vec<PolicyRule> {
    let mut others = roles.list();
    others.retain(|other| other.name() != role.name());
    let mut rules = Vec::new();
    for selector in role.aggregation_rule().or_zero().cluster_role_selectors() {
        let Ok(selector) = Selector::from_label_selector(Some(selector)) else { continue };
        for rule in others.iter().filter(|other| selected(&selector, other)).flat_map(ClusterRole::rules) {
            if !rules.contains(rule) {
                rules.push(rule.clone());
            }
        }
    }
    rules
}
