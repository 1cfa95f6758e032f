//! The server's background tasks: post-start hooks, leases, CRD controllers, compaction and metric polling.

mod bootstrap;
mod crd_controller;
mod crd_registration;
mod kubernetes_service;
mod leases;
mod loopback;

pub(crate) use leases::identity;
pub(crate) use loopback::LoopbackClient;

use crate::healthz::Health;
use crate::registry::{Registries, StorageFactory};
use bytes::Bytes;
use metrics::Labels;
use std::rc::Rc;
use std::time::Duration;
use storage::Env;
use wire::etcdserverpb::{RangeRequest, StatusRequest};

/// The dependencies of the background tasks.
pub(crate) struct ControlPlane {
    pub factory: StorageFactory,
    pub loopback: Rc<LoopbackClient>,
    pub health: Rc<Health>,
}

impl ControlPlane {
    /// Spawns the background tasks in the server's process.
    pub fn start(self: &Rc<Self>) {
        let StorageFactory { env, flags, client, .. } = &self.factory;
        let (process, registries) = (&env.process, self.loopback.registries.clone());
        process.spawn(check_etcd(self.clone()));
        process.spawn(storage::etcd3::run_compactor(
            env.sim.clone(),
            client.clone(),
            flags.etcd_compaction_interval,
        ));
        process.spawn(poll_counts(env.clone(), registries, flags.etcd_count_metric_poll_period));
        process.spawn(poll_size(env.clone(), client.clone(), flags.etcd_db_metric_poll_interval));
        process.spawn(crd_controller::run(self.loopback.clone()));
        process.spawn(bootstrap::run(self.clone()));
    }
}

/// Probes etcd until it has responded once.
async fn check_etcd(plane: Rc<ControlPlane>) {
    let StorageFactory { env, flags, client, .. } = &plane.factory;
    let key: Bytes = format!("{}/health", flags.etcd_prefix).into_bytes().into();
    let client = client.with_timeout(flags.etcd_healthcheck_timeout);
    loop {
        let req = RangeRequest { key: key.clone(), ..RangeRequest::default() };
        if client.range(None, req).await.is_ok() {
            plane.health.etcd_checked.set(true);
            return;
        }
        env.sim.sleep(Duration::from_millis(500)).await;
    }
}

/// Updates the object count metrics every `period`; zero disables it.
async fn poll_counts(env: Env, registries: Rc<Registries>, period: Duration) {
    if period.is_zero() {
        return;
    }
    loop {
        for r in registries.all() {
            let n = match &r.storage.cacher {
                Some(c) => c.view(0, 0).objects as f64, // 0 until the cache is initialized
                None => r.storage.store.count().await.map_or(-1.0, |n| n as f64),
            };
            let m = &env.metrics;
            m.set("apiserver_resource_objects", r.storage.store.metric_labels(), n);
            m.set("apiserver_storage_objects", vec![("resource", r.qualified())], n);
        }
        env.sim.sleep(period).await;
    }
}

/// Updates the database size metric every `period`; zero disables it.
async fn poll_size(env: Env, client: etcd_client::Client, period: Duration) {
    if period.is_zero() {
        return;
    }
    loop {
        if let Ok(status) = client.status(None, StatusRequest {}).await {
            let labels: Labels = vec![("storage_cluster_id", "etcd-0".to_owned())];
            env.metrics.set("apiserver_storage_size_bytes", labels, status.db_size as f64);
        }
        env.sim.sleep(period).await;
    }
}
