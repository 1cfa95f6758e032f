//! The post-start hooks that create a new cluster's namespaces, RBAC policy, priority classes, flow control
//! configuration and APIServices. The namespaces and the flow control configuration are also restored every minute.
//!
//! The objects are in `data/bootstrap.jsonl`, recorded from kube-apiserver without UIDs, versions and
//! timestamps. Each line names its hook and its field managers.

use super::{
    ControlPlane, LoopbackClient, flow_control, ip_repair, kubernetes_service, leases, port_repair,
    service_cidr,
};
use crate::request::ListQuery;
use apimachinery::catalog::{self, Gvk, Resource};
use apimachinery::codec::json::{FieldValidation, decode};
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::time::Time;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::ConfigMap;
use apimachinery::types::flowcontrolv1::FlowSchema;
use std::rc::Rc;
use std::time::Duration;
use storage::SelectionPredicate;

/// The ConfigMap that holds the date on which legacy token tracking started.
const TOKEN_TRACKING: &str = "kube-apiserver-legacy-service-account-token-tracking";

static DATA: &str = include_str!("../../data/bootstrap.jsonl");

/// The modelled post-start hooks, in execution order.
pub const HOOKS: [&str; 6] = [
    "start-system-namespaces-controller",
    "priority-and-fairness-config-producer",
    "scheduling/bootstrap-system-priority-classes",
    "rbac/bootstrap-roles",
    "apiservice-registration-controller",
    "bootstrap-controller",
];

/// The hooks that keep running, and their interval.
const PERIODIC_HOOKS: [&str; 2] =
    ["start-system-namespaces-controller", "priority-and-fairness-config-producer"];
const RESTORE_INTERVAL: Duration = Duration::from_secs(60);

struct Line {
    hook: String,
    manager: String,
    status_manager: String,
    resource: &'static Resource,
    object: Struct,
}

fn parse_line(text: &str) -> Option<Line> {
    let line = Json::parse(text.as_bytes()).ok()?;
    let [hook, manager, status_manager] =
        ["hook", "manager", "statusManager"].map(|name| line.str_at(name).to_owned());
    let gvk = Gvk::from_api_version(line.str_at("object.apiVersion"), line.str_at("object.kind"));
    let (mut object, _) = decode(&gvk, line.get("object")?, FieldValidation::Ignore).ok()?;
    object.set_gvk(&gvk);
    api::defaults::apply(&mut object);
    Some(Line { hook, manager, status_manager, resource: catalog::by_kind(&gvk)?, object })
}

/// Runs the hooks, which create the missing objects and start the periodic loops.
pub(crate) async fn run(plane: Rc<ControlPlane>) {
    let ControlPlane { loopback: client, health, .. } = &*plane;
    for hook in HOOKS {
        health.hooks.borrow_mut().insert(hook, false);
    }
    while !health.etcd_checked.get() || !health.can_run_hooks() {
        client.env.sim.sleep(Duration::from_millis(20)).await;
    }
    let all: Vec<_> = DATA.lines().filter_map(parse_line).collect();
    for hook in HOOKS {
        if hook == "rbac/bootstrap-roles" {
            // Upstream lists these first.
            for resource in ["clusterroles", "clusterrolebindings"] {
                if let Some(registry) = client.registries.get("rbac.authorization.k8s.io", resource) {
                    // An error is ignored, because each create is retried.
                    let _ =
                        registry.list(None, "", &ListQuery::default(), SelectionPredicate::default()).await;
                }
            }
        }
        for line in all.iter().filter(|l| l.hook == hook) {
            ensure_with_retry(client, line).await;
        }
        if hook == "bootstrap-controller" {
            port_repair::start(&plane).await;
            register_server(&plane).await;
            client.env.process.spawn(ip_repair::run(plane.clone()));
        }
        health.hooks.borrow_mut().insert(hook, true);
    }
    let periodic = all.into_iter().filter(|line| PERIODIC_HOOKS.contains(&line.hook.as_str())).collect();
    client.env.process.spawn(restore_periodically(client.clone(), periodic));
}

/// Creates the objects of `lines` again if they are deleted. A failure is retried in the next round.
async fn restore_periodically(client: Rc<LoopbackClient>, lines: Vec<Line>) {
    let defaults: Vec<_> = lines.iter().map(|line| &line.object).collect();
    loop {
        let _ = flow_control::reconcile(&client, &defaults).await;
        client.env.sim.tick(RESTORE_INTERVAL).await;
        for line in lines.iter().filter(|line| is_listed(&client, line)) {
            let _ = ensure(&client, line).await;
        }
    }
}

/// Returns whether the server knows which objects of the line's kind exist.
fn is_listed(client: &LoopbackClient, line: &Line) -> bool {
    client.registries.has_listed(&line.resource.group, &line.resource.resource)
}

/// Publishes this server's address and starts renewing its leases. Errors do not block the startup.
async fn register_server(plane: &Rc<ControlPlane>) {
    let ControlPlane { factory, loopback: client, hostname, .. } = &**plane;
    service_cidr::start(plane.clone()).await;
    // A server that has crashed may have left its lease.
    leases::stop_advertising(plane).await;
    // This hook is the last, and has not finished.
    let ready = plane.health.failing().iter().all(|check| check.ends_with("/bootstrap-controller"));
    if ready {
        // This fails if another server is creating the Service at the same time.
        let _ = kubernetes_service::ensure_service(client, &factory.flags).await;
        leases::advertise(plane).await;
    }
    let _ = leases::renew_peer_lease(factory, hostname).await;
    let process = &client.env.process;
    plane.renewals.borrow_mut().push(process.spawn(leases::run_endpoint_leases(plane.clone(), ready)));
    let identity = leases::Identity::new(&client.env, &factory.flags, hostname);
    let _ = identity.renew(client).await;
    plane.renewals.borrow_mut().push(process.spawn(leases::run_identity_lease(client.clone(), identity)));
    process.spawn(leases::run_identity_lease_gc(client.clone()));
}

/// Creates the object, retrying on transient errors: etcd may have no leader yet.
async fn ensure_with_retry(client: &LoopbackClient, line: &Line) {
    loop {
        match ensure(client, line).await {
            Ok(()) => return,
            Err(e) if e.code == 409 || e.code == 422 || e.code == 404 || e.code == 400 => return,
            Err(_) => client.env.sim.sleep(Duration::from_secs(1)).await,
        }
    }
}

async fn ensure(client: &LoopbackClient, line: &Line) -> Result<(), ApiError> {
    let (Resource { group, resource, .. }, mut obj) = (line.resource, line.object.clone());
    if client.registries.cached_in(group, resource, obj.namespace(), obj.name()).is_some() {
        return Ok(());
    }
    let now = || Time::from_unix(client.env.unix_seconds());
    if let Some(tracking) = obj.downcast_mut::<ConfigMap>().filter(|map| map.name() == TOKEN_TRACKING) {
        tracking.set_data([("since", &now().to_rfc3339()[..10])]);
    }
    let created = client.create(obj, &line.manager).await?;
    if let Some(wanted) = line.object.downcast::<FlowSchema>() {
        let mut schema = created.downcast::<FlowSchema>().or_zero().clone().with_status(wanted.status());
        schema.status_mut().conditions_mut().iter_mut().for_each(|c| c.set_last_transition_time(now()));
        client.update(schema.into(), &line.status_manager, "status").await?;
    }
    Ok(())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn bootstrap_data_is_valid() {
        assert!(DATA.lines().count() > 150);
        for text in DATA.lines() {
            let line = parse_line(text).expect(text);
            assert!(HOOKS.contains(&line.hook.as_str()), "{}", line.hook);
            assert_eq!(line.object.uid(), "");
            assert_eq!(line.status_manager.is_empty(), line.object.kind() != "FlowSchema");
            assert_eq!(line.object.gvk(), crate::registry::ResourceInfo::builtin(line.resource).hub);
        }
    }
}
