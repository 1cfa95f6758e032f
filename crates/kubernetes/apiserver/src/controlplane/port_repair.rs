//! Rebuilds the bitmap of node ports from the Services (`pkg/registry/core/service/portallocator/controller`).
//!
//! The bitmap and a Service are written in separate transactions, so a port without a Service may belong to a request
//! in progress. It is freed only in the third round that finds it unused.

use super::{ControlPlane, REPAIR_INTERVAL};
use crate::registry::service::PortSnapshot;
use crate::request::ListQuery;
use apimachinery::errors::ApiError;
use apimachinery::types::corev1::{Service, ServiceSpec};
use indexmap::{IndexMap, IndexSet};
use kube_client::{SeriesRecorder, reference};
use std::collections::BTreeSet;
use std::rc::Rc;
use std::time::Duration;
use storage::SelectionPredicate;

/// `numRepairsBeforeLeakCleanup`
const ROUNDS_BEFORE_CLEANUP: u8 = 3;
/// The attempts of a round that conflicts with allocations (`retry.DefaultBackoff`).
const ATTEMPTS: usize = 4;
/// The interval until a round has succeeded. Upstream polls etcd at this interval, and exits after a minute.
const STARTUP_INTERVAL: Duration = Duration::from_secs(1);

struct Repair {
    plane: Rc<ControlPlane>,
    events: SeriesRecorder,
    /// The number of rounds that have found each port allocated but unused.
    leaks: IndexMap<u16, u8>,
}

/// Runs the first round, which creates a new cluster's bitmap, and spawns the loop.
pub(super) async fn start(plane: &Rc<ControlPlane>) {
    let events = plane.recorder("portallocator-repair-controller");
    let mut repair = Repair { plane: plane.clone(), events, leaks: IndexMap::new() };
    let mut has_succeeded = repair.round().await;
    let sim = plane.factory.env.sim.clone();
    plane.factory.env.process.spawn(async move {
        loop {
            sim.tick(if has_succeeded { REPAIR_INTERVAL } else { STARTUP_INTERVAL }).await;
            has_succeeded |= repair.round().await;
        }
    });
}

impl Repair {
    /// Returns whether the round succeeded.
    async fn round(&mut self) -> bool {
        for _ in 0..ATTEMPTS {
            match self.rebuild().await {
                Err(e) if e.code == 409 => {}
                result => return result.is_ok(),
            }
        }
        false
    }

    async fn rebuild(&mut self) -> Result<(), ApiError> {
        let ControlPlane { factory, loopback, .. } = &*self.plane;
        let bitmap = &loopback.hooks.allocator.node_ports;
        // The bitmap is read first, so that an allocation during the list makes the write conflict.
        let stored = bitmap.get(None).await?;
        let registry = loopback.registries.get("", "services").ok_or_else(ApiError::no_such_resource)?;
        let services = registry.list(None, "", &ListQuery::default(), SelectionPredicate::default()).await?;
        let (first, last) = factory.flags.service_node_port_range;
        let mut ports = BTreeSet::new();
        for service in services.items.iter().filter_map(|obj| obj.downcast::<Service>()) {
            for number in node_ports(service.spec()) {
                let warn = |reason: &str, problem: &str| {
                    let note = format!("Port {number} {problem}");
                    self.events.event(reference(service), false, reason, "PortAllocation", &note);
                };
                let Some(port) = u16::try_from(number).ok().filter(|p| (first..=last).contains(p)) else {
                    let problem =
                        format!("is not within the port range {first}-{last}; please recreate service");
                    warn("PortOutOfRange", &problem);
                    continue;
                };
                self.leaks.swap_remove(&port);
                if !ports.insert(port) {
                    warn(
                        "PortAlreadyAllocated",
                        "was assigned to multiple services; please recreate service",
                    );
                } else if !stored.ports.contains(&port) {
                    warn("PortNotAllocated", "is not allocated; repairing");
                }
            }
        }
        for port in &stored.ports - &ports {
            let rounds = self.leaks.entry(port).or_default();
            *rounds = rounds.saturating_add(1);
            if *rounds < ROUNDS_BEFORE_CLEANUP && (first..=last).contains(&port) {
                ports.insert(port);
            }
        }
        bitmap.replace(&PortSnapshot { ports, revision: stored.revision }).await
    }
}

/// Returns a Service's node ports. Different protocols may share one; any other repetition is kept, to be reported.
fn node_ports(spec: &ServiceSpec) -> Vec<i64> {
    let declared = spec.ports().iter().map(|port| (port.node_port(), port.protocol()));
    let (mut ports, mut seen) = (Vec::new(), IndexSet::new());
    for (port, protocol) in declared.chain([(spec.health_check_node_port(), "TCP")]) {
        if port != 0 && (!seen.insert((port, protocol)) || !ports.contains(&port)) {
            ports.push(port);
        }
    }
    ports
}
