//! Keeps one IPAddress for each cluster IP (`pkg/registry/core/service/ipallocator/controller/repairip.go`).
//!
//! An object is checked when it changes, and every three minutes. A deletion does not lead to a check of the other
//! object of the pair, so it is repaired only at the next resync.

use super::{ControlPlane, LoopbackClient, REPAIR_INTERVAL, kubernetes_service};
use crate::lister::Lister;
use crate::registry::service::{Cidr, IP_LABELS};
use apimachinery::errors::ApiError;
use apimachinery::object::Struct;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::Service;
use apimachinery::types::networkingv1::IPAddress;
use kube_client::{RequestError, SeriesRecorder, WorkQueue, reference, split_key};
use sim::{Cause, Origin};
use std::net::IpAddr;
use std::rc::Rc;
use std::time::Duration;
use storage::Object;

const GROUP: &str = "networking.k8s.io";
const ADDRESSES: &str = "ipaddresses";
const WATCHED: [(&str, &str); 2] = [("", "services"), (GROUP, ADDRESSES)];
const MAX_RETRIES: u32 = 15;
/// How long a request may take to store its Service after allocating the address.
const REQUEST_GRACE: Duration = Duration::from_secs(60);
/// How long the cache may still show an earlier Service of the same name.
const CACHE_GRACE: Duration = Duration::from_secs(5);
const SYNC_POLL: Duration = Duration::from_millis(100);

struct Repair {
    client: Rc<LoopbackClient>,
    events: SeriesRecorder,
    /// Holds `namespace/name` for a Service, and `/name` for an IPAddress.
    queue: WorkQueue,
}

fn key(obj: &Struct) -> String {
    format!("{}/{}", obj.namespace(), obj.name())
}

/// Waits for the caches, then repairs forever.
pub(super) async fn run(plane: Rc<ControlPlane>) {
    let LoopbackClient { env, registries, .. } = &*plane.loopback;
    while !WATCHED.iter().all(|(group, resource)| registries.has_listed(group, resource))
        || registries.cached(GROUP, "servicecidrs", kubernetes_service::NAME).is_none()
    {
        env.sim.sleep(SYNC_POLL).await;
    }
    let events = plane.recorder("ipallocator-repair-controller");
    let repair =
        Rc::new(Repair { client: plane.loopback.clone(), events, queue: WorkQueue::new(&env.process) });
    for (group, resource) in WATCHED {
        let (sim, queue) = (env.sim.clone(), repair.queue.clone());
        let enqueue = move |obj: &Object, revision| {
            let Some(obj) = obj.typed() else { return };
            sim.with_cause(sim.caused_by(revision, Origin::Watch), || queue.add(&key(obj)));
        };
        registries.add_handler(group, resource, Box::new(enqueue));
    }
    let worker = repair.clone();
    env.process
        .spawn(async move { worker.queue.work_with_retries(MAX_RETRIES, |key| worker.sync(key)).await });
    env.sim.set_cause(Cause::from_origin(Origin::Relist));
    loop {
        for (group, resource) in WATCHED {
            let objects = registries.list(group, resource, "");
            objects.iter().filter_map(|obj| obj.typed()).for_each(|obj| repair.queue.add(&key(obj)));
        }
        env.sim.tick(REPAIR_INTERVAL).await;
    }
}

/// Returns the namespace and name of an address's parent, if that is a Service.
fn parent(address: &IPAddress) -> Option<(&str, &str)> {
    let parent = address.spec().parent_ref()?;
    (parent.group().is_empty() && parent.resource() == "services")
        .then(|| (parent.namespace(), parent.name()))
}

/// Returns a Service's addresses. One that an old version stored has only `clusterIP`.
fn cluster_ips(service: &Service) -> Vec<String> {
    match (service.spec().cluster_ip(), service.spec().cluster_ips().to_vec()) {
        ("" | "None", _) => Vec::new(),
        (ip, all) if all.is_empty() => vec![ip.to_owned()],
        (_, all) => all,
    }
}

fn uses(service: &Service, ip: &str) -> bool {
    cluster_ips(service).iter().any(|own| own == ip)
}

impl Repair {
    async fn sync(&self, key: String) -> Result<(), RequestError> {
        let result = match split_key(&key) {
            ("", ip) => self.sync_address(ip).await,
            service => self.sync_service(service).await,
        };
        result.map_err(|e| RequestError::client_side(e.message))
    }

    fn service(&self, (namespace, name): (&str, &str)) -> Option<Service> {
        self.client.registries.cached_in("", "services", namespace, name)?.downcast().cloned()
    }

    fn address(&self, ip: &str) -> Option<IPAddress> {
        self.client.registries.cached(GROUP, ADDRESSES, ip)?.downcast().cloned()
    }

    /// Creates or replaces the IPAddresses of a Service (`syncService`).
    async fn sync_service(&self, name: (&str, &str)) -> Result<(), ApiError> {
        let Some(service) = self.service(name) else { return Ok(()) };
        for ip in cluster_ips(&service) {
            match ip.parse() {
                Ok(IpAddr::V4(_)) => self.sync_cluster_ip(&service, &ip).await?,
                // The cluster has only IPv4.
                Ok(IpAddr::V6(_)) => self.report_out_of_range(&service, "IPv6", &ip),
                Err(_) => {
                    let note = "Cluster IP <nil> is not a valid IP; please recreate Service";
                    self.events.event(
                        reference(&service),
                        false,
                        "ClusterIPNotValid",
                        "ClusterIPValidation",
                        note,
                    );
                }
            }
        }
        Ok(())
    }

    fn report(&self, service: &Service, reason: &str, note: &str) {
        self.events.event(reference(service), false, reason, "ClusterIPAllocation", note);
    }

    fn report_out_of_range(&self, service: &Service, family: &str, ip: &str) {
        let note = format!(
            "Cluster IP [{family}]: {ip} is not within any configured Service CIDR; please recreate service"
        );
        self.report(service, "ClusterIPOutOfRange", &note);
    }

    async fn sync_cluster_ip(&self, service: &Service, ip: &str) -> Result<(), ApiError> {
        let cidrs = self.client.registries.list(GROUP, "servicecidrs", "");
        if !cidrs.iter().filter_map(|cidr| Cidr::of(cidr.downcast()?)).any(|cidr| cidr.contains(ip)) {
            self.report_out_of_range(service, "IPv4", ip);
            return Ok(());
        }
        let Some(address) = self.address(ip) else {
            let note = format!("Cluster IP [IPv4]: {ip} is not allocated; repairing");
            self.report(service, "ClusterIPNotAllocated", &note);
            return self.allocate(service, ip).await;
        };
        let name = key(service);
        if let Some(owner) = parent(&address).and_then(|parent| self.service(parent)) {
            if key(&owner) != name && uses(&owner, ip) {
                let note = format!(
                    "Cluster IP [IPv4]:{ip} was assigned to multiple services; please recreate service"
                );
                self.report(service, "ClusterIPAlreadyAllocated", &note);
            }
            if IP_LABELS.into_iter().all(|(key, value)| address.label(key) == Some(value)) {
                return Ok(());
            }
        } else {
            let note =
                format!("the ClusterIP [IPv4]: {ip} for Service {name} has a wrong reference; repairing");
            self.report(service, "ClusterIPNotAllocated", &note);
        }
        self.client.delete(&address).await?;
        self.allocate(service, ip).await
    }

    async fn allocate(&self, service: &Service, ip: &str) -> Result<(), ApiError> {
        let created =
            self.client.hooks.allocator.store_ip(None, ip, service.namespace(), service.name()).await?;
        if created { Ok(()) } else { Err(ApiError::already_exists(GROUP, ADDRESSES, ip)) }
    }

    /// Deletes one of the allocator's IPAddresses unless its Service uses it, or may be about to (`syncIPAddress`).
    async fn sync_address(&self, ip: &str) -> Result<(), ApiError> {
        let [_, (managed_by, allocator)] = IP_LABELS;
        let managed = self.address(ip).filter(|address| address.label(managed_by) == Some(allocator));
        let Some(address) = managed else { return Ok(()) };
        let Some((namespace, name)) = parent(&address) else {
            let to = address.spec().parent_ref().or_zero();
            let (group, resource, namespace, name) = (to.group(), to.resource(), to.namespace(), to.name());
            let note = format!(
                "IPAddress {ip} appears to have been modified, not referencing a Service \
                 &ParentReference{{Group:{group},Resource:{resource},Namespace:{namespace},Name:{name},}}: cleaning up"
            );
            return self.release(&address, "IPAddressNotAllocated", &note).await;
        };
        let created = |obj: &Struct| obj.metadata().creation_timestamp().map_or(0, |t| t.unix_nanos());
        let age = self.client.env.sim.unix_nanos().saturating_sub(created(&address));
        let age = Duration::from_nanos(u64::try_from(age).unwrap_or(0));
        let service = self.service((namespace, name));
        let wait = match &service {
            Some(service) if uses(service, ip) => return Ok(()),
            Some(service) if service.spec().r#type() != "ExternalName" => {
                let is_new = created(&address) > created(service) && age < CACHE_GRACE;
                if is_new { CACHE_GRACE } else { Duration::ZERO }
            }
            _ => REQUEST_GRACE.saturating_sub(age),
        };
        if !wait.is_zero() {
            self.queue.add_after(&key(&address), wait);
            return Ok(());
        }
        let (reason, problem) = match service {
            Some(_) => ("IPAddressWrongReference", "has a wrong reference;"),
            None => ("IPAddressNotAllocated", "appears to have leaked:"),
        };
        let note = format!("IPAddress: {ip} for Service {namespace}/{name} {problem} cleaning up");
        self.release(&address, reason, &note).await
    }

    async fn release(&self, address: &IPAddress, reason: &str, note: &str) -> Result<(), ApiError> {
        self.events.event(reference(address), false, reason, "IPAddressAllocation", note);
        self.client.delete(address).await
    }
}
