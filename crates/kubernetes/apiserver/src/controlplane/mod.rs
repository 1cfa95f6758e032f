//! The server's background tasks: post-start hooks, leases, repair loops, CRD controllers and compaction.
//!
//! The repair loops are why some objects come back after their keys are deleted in etcd. Each has upstream's period,
//! and writes only if it finds a difference.
//!
//! | Period | What is repaired |
//! |---|---|
//! | 10 s | The `kubernetes` Service, its endpoints and the default ServiceCIDR |
//! | 1 min | System namespaces and flow control objects |
//! | 3 min | IPAddresses and node ports |
//! | 1 h | Expired identity Leases, which are deleted |
//!
//! A [passive](crate::Flags::is_passive) server runs none of these loops, and no hook.

mod bootstrap;
mod crd_controller;
mod crd_finalizer;
mod crd_registration;
mod flow_control;
mod ip_repair;
mod kubernetes_service;
mod leases;
mod loopback;
mod port_repair;
mod service_cidr;

pub(crate) use leases::identity;
pub(crate) use loopback::LoopbackClient;

use crate::healthz::Health;
use crate::registry::{Registries, StorageFactory};
use kube_client::SeriesRecorder;
use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;
use storage::etcd3::{Compactor, HealthCheck};

/// How often Services are compared with their allocations (`repairLoopInterval`).
const REPAIR_INTERVAL: Duration = Duration::from_secs(180);
/// How often the watch caches drop the snapshots of compacted revisions.
const SNAPSHOT_COMPACTION_PERIOD: Duration = Duration::from_secs(15);
/// The timeout of the probes during startup, and the pause between them.
const STARTUP_PROBE_TIMEOUT: Duration = Duration::from_secs(2);
const STARTUP_PROBE_INTERVAL: Duration = Duration::from_millis(500);

/// The dependencies of the background tasks.
pub(crate) struct ControlPlane {
    pub factory: StorageFactory,
    pub loopback: Rc<LoopbackClient>,
    /// An HTTP client of this server, for the event recorders.
    pub event_sink: kube_client::Client,
    pub health: Rc<Health>,
    pub hostname: String,
    /// The tasks that renew this server's leases.
    pub renewals: RefCell<Vec<sim::Task<()>>>,
}

impl ControlPlane {
    /// Spawns the background tasks in the server's process.
    pub fn start(self: &Rc<Self>) {
        let StorageFactory { env, flags, client, .. } = &self.factory;
        let (process, registries) = (&env.process, self.loopback.registries.clone());
        process.spawn(check_etcd(self.clone()));
        let compactor = Compactor::new(&env.sim, client.clone());
        process.spawn(compactor.clone().run(flags.etcd_compaction_interval));
        if flags.feature_gates.list_from_cache_snapshot {
            process.spawn(compactor.clone().watch());
            process.spawn(compact_snapshots(env.sim.clone(), compactor, registries));
        }
        process.spawn(crd_controller::run(self.loopback.clone(), flags.is_passive));
        if !flags.is_passive {
            process.spawn(bootstrap::run(self.clone()));
        }
    }

    /// Deletes this server's leases, and removes it from the `kubernetes` Service (the pre-shutdown hooks).
    pub async fn withdraw(&self) {
        let renewals = self.renewals.take();
        renewals.iter().for_each(sim::Task::abort);
        if !renewals.is_empty() {
            leases::release(self).await;
        }
    }

    fn recorder(&self, controller: &str) -> SeriesRecorder {
        SeriesRecorder::new(&self.event_sink, controller, &format!("{controller}-{}", self.hostname))
    }
}

/// Probes etcd until it has responded once.
async fn check_etcd(plane: Rc<ControlPlane>) {
    let StorageFactory { env, flags, client, .. } = &plane.factory;
    let check = HealthCheck::new(&env.sim, client.clone(), &flags.etcd_prefix, STARTUP_PROBE_TIMEOUT);
    while check.run().await.is_err() {
        env.sim.sleep(STARTUP_PROBE_INTERVAL).await;
    }
    plane.health.etcd_checked.set(true);
}

/// Passes each new compacted revision on to the watch caches (`cacher/compactor.go`).
async fn compact_snapshots(sim: sim::Sim, compactor: Compactor, registries: Rc<Registries>) {
    let mut applied = 0;
    loop {
        sim.sleep(SNAPSHOT_COMPACTION_PERIOD).await;
        let revision = compactor.compact_revision();
        if revision > applied {
            registries
                .all()
                .iter()
                .filter_map(|r| r.storage.cacher.as_ref())
                .for_each(|c| c.compact(revision));
            applied = revision;
        }
    }
}
