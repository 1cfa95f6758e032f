//! The leases by which API servers announce themselves: master, peer and identity leases.

use super::loopback::MANAGER;
use super::{ControlPlane, LoopbackClient, kubernetes_service};
use crate::options::Flags;
use crate::registry::StorageFactory;
use crate::request::ListQuery;
use apimachinery::errors::ApiError;
use apimachinery::time::Time;
use apimachinery::types::OrZero;
use apimachinery::types::coordinationv1::{Lease, LeaseSpec};
use apimachinery::types::corev1::{EndpointAddress, EndpointSubset, Endpoints};
use apimachinery::types::metav1::ObjectMeta;
use std::rc::Rc;
use std::time::Duration;
use storage::etcd3::{RangeOptions, Store};
use storage::{Env, Object, SelectionPredicate, StorageError, UpdateOptions, UpdatedObject};

const LEASE_TTL: i64 = 15;
const IDENTITY_LABEL: &str = "apiserver.kubernetes.io/identity";

const RENEW_INTERVAL: Duration = Duration::from_secs(10);
/// `IdentityLeaseGCPeriod`
const COLLECT_INTERVAL: Duration = Duration::from_secs(3600);

/// Returns the server ID: `apiserver-` and a base32 hash of the length-prefixed host and component names.
pub(crate) fn identity(hostname: &str) -> String {
    use sha2::{Digest, Sha256};
    const ALPHABET: &[u8; 32] = b"abcdefghijklmnopqrstuvwxyz234567";
    let mut hash = Sha256::new();
    for name in [hostname, MANAGER] {
        hash.update((name.len() as u16).to_be_bytes());
        hash.update(name);
    }
    let hash = hash.finalize();
    let (mut bits, mut n, mut out) = (0u32, 0u32, String::from("apiserver-"));
    for b in &hash[..16] {
        bits = bits << 8 | u32::from(*b);
        n += 8;
        while n >= 5 {
            n -= 5;
            out.push(ALPHABET[(bits >> n & 31) as usize] as char);
        }
    }
    if n > 0 {
        out.push(ALPHABET[(bits << (5 - n) & 31) as usize] as char);
    }
    out
}

/// Returns a subset with only this server's address.
fn own_subset(flags: &Flags) -> EndpointSubset {
    EndpointSubset::new().with_addresses([EndpointAddress::new().with_ip(&flags.advertise_address)])
}

/// Stores a lease with a TTL. The generation is incremented so that a renewal is never a no-op.
async fn put_lease(store: &Store, key: &str, lease: Endpoints) -> Result<(), StorageError> {
    let try_update = async |existing: Option<Rc<Object>>, _: u32| {
        let mut lease = lease.clone();
        lease.metadata_mut().set_generation(existing.map_or(0, |old| old.generation()).wrapping_add(1));
        Ok(UpdatedObject { object: lease.into(), ttl: LEASE_TTL })
    };
    let options = UpdateOptions { ignore_not_found: true, ..Default::default() };
    store.guaranteed_update(None, key, options, try_update).await.map(|_| ())
}

fn master_leases(factory: &StorageFactory) -> Store {
    factory.internal("Endpoints", "apiServerIPInfo", "/masterleases")
}

fn master_lease_key(flags: &Flags) -> String {
    format!("/masterleases/{}", flags.advertise_address)
}

fn peer_leases(factory: &StorageFactory) -> Store {
    factory.internal("Endpoints", "apiServerPeerIPInfo", "/peerserverleases")
}

async fn delete_lease(store: &Store, key: &str) -> Result<Object, StorageError> {
    store.delete(None, key, &Default::default(), None, async |_| Ok(())).await
}

async fn renew_master_lease(factory: &StorageFactory) -> Result<(), StorageError> {
    let key = master_lease_key(&factory.flags);
    put_lease(&master_leases(factory), &key, Endpoints::new().with_subsets([own_subset(&factory.flags)]))
        .await
}

pub async fn renew_peer_lease(factory: &StorageFactory, hostname: &str) -> Result<(), StorageError> {
    let (flags, id) = (&factory.flags, identity(hostname));
    let lease = Endpoints::new()
        .with_metadata(ObjectMeta::new().with_labels([("apiserverIdentity", &id)]))
        .with_subsets([own_subset(flags).with_ports([kubernetes_service::https_port(flags)])]);
    put_lease(&peer_leases(factory), &format!("/peerserverleases/{id}"), lease).await
}

/// Renews the master lease, and publishes the holders of all master leases as the endpoints of the `kubernetes` Service
/// (upstream's lease endpoint reconciler). A failure is retried in the next round.
pub async fn advertise(ControlPlane { factory, loopback, .. }: &ControlPlane) {
    let _ = renew_master_lease(factory).await;
    if let Some(ips) = lease_holders(factory).await.ok().filter(|ips| !ips.is_empty()) {
        let _ = kubernetes_service::reconcile_endpoints(loopback, &factory.flags, &ips).await;
    }
}

/// Returns the addresses in the master leases.
async fn lease_holders(factory: &StorageFactory) -> Result<Vec<String>, StorageError> {
    let leases =
        master_leases(factory).get_list(None, &RangeOptions::all("/masterleases", true)).await?.items;
    let subsets = leases.iter().map(|lease| lease.downcast::<Endpoints>().or_zero().subsets().first());
    Ok(subsets.map(|subset| subset.or_zero().addresses().first().or_zero().ip().to_owned()).collect())
}

/// Deletes the master lease, if it exists, and publishes the remaining holders (`RemoveEndpoints`). After a failure,
/// the lease expires by itself.
pub async fn stop_advertising(ControlPlane { factory, loopback, health, .. }: &ControlPlane) {
    if delete_lease(&master_leases(factory), &master_lease_key(&factory.flags)).await.is_ok()
        && let Ok(ips) = lease_holders(factory).await
        // Only the last server to shut down leaves the Service without endpoints.
        && (!ips.is_empty() || health.is_shutting_down.get())
    {
        let _ = kubernetes_service::reconcile_endpoints(loopback, &factory.flags, &ips).await;
    }
}

/// Deletes the three leases of a server that is shutting down. Gives up after two renewal intervals.
pub async fn release(plane: &ControlPlane) {
    let ControlPlane { factory, loopback, hostname, .. } = plane;
    let id = identity(hostname);
    let deletions = async {
        let _ = delete_lease(&peer_leases(factory), &format!("/peerserverleases/{id}")).await;
        let _ = loopback.delete(&Lease::new().with_metadata(ObjectMeta::named("kube-system", &id))).await;
        stop_advertising(plane).await;
    };
    let _ = factory.env.sim.timeout(2 * RENEW_INTERVAL, deletions).await;
}

/// Renews the master and peer leases periodically. A server is not advertised until it has been ready once, nor
/// while the `kubernetes` Service cannot be created.
pub async fn run_endpoint_leases(plane: Rc<ControlPlane>, mut was_ready: bool) {
    let ControlPlane { factory, loopback, hostname, health, .. } = &*plane;
    loop {
        factory.env.sim.tick(RENEW_INTERVAL).await;
        was_ready = was_ready || health.failing().is_empty();
        if was_ready && kubernetes_service::ensure_service(loopback, &factory.flags).await.is_ok() {
            advertise(&plane).await;
        }
        let _ = renew_peer_lease(factory, hostname).await; // retried in the next round
    }
}

/// The contents of this server's Lease in kube-system.
pub struct Identity(Lease);

impl Identity {
    pub fn new(env: &Env, flags: &Flags, hostname: &str) -> Identity {
        let id = identity(hostname);
        let holder = format!("{id}_{}", env.uuid());
        let peer = format!("{}:{}", flags.advertise_address, flags.secure_port);
        let metadata = ObjectMeta::named("kube-system", &id)
            .with_labels([(IDENTITY_LABEL, MANAGER), ("kubernetes.io/hostname", hostname)])
            .with_annotations([("kubernetes.io/peer-advertise-address", peer)]);
        let spec = LeaseSpec::new().with_holder_identity(holder.as_str()).with_lease_duration_seconds(3600);
        Identity(Lease::new().with_metadata(metadata).with_spec(spec))
    }

    pub async fn renew(&self, client: &LoopbackClient) -> Result<(), ApiError> {
        let now = Time::from_unix_nanos(client.env.sim.unix_nanos());
        let renewed = |lease: &Lease| {
            let spec = lease.spec().clone().with_holder_identity(self.0.spec().holder_identity());
            lease.clone().with_spec(spec.with_renew_time(now)).into()
        };
        let stored = client.ensure(renewed(&self.0)).await?;
        client.update(renewed(stored.downcast().or_zero()), MANAGER, "").await.map(drop)
    }
}

/// Deletes expired identity Leases, now and then periodically (`pkg/controlplane/controller/apiserverleasegc`).
pub async fn run_identity_lease_gc(client: Rc<LoopbackClient>) {
    loop {
        let _ = delete_expired_identities(&client).await; // retried in the next round
        client.env.sim.tick(COLLECT_INTERVAL).await;
    }
}

async fn delete_expired_identities(client: &LoopbackClient) -> Result<(), ApiError> {
    let (group, resource) = ("coordination.k8s.io", "leases");
    let registry = client.registries.get(group, resource).ok_or_else(ApiError::no_such_resource)?;
    let is_expired = |lease: &Lease| {
        let term = lease.spec().renew_time().zip(lease.spec().lease_duration_seconds());
        let now = client.env.unix_seconds();
        lease.label(IDENTITY_LABEL) == Some(MANAGER)
            && term.is_none_or(|(renewed, seconds)| renewed < Time::from_unix(now - seconds))
    };
    let cached = ListQuery { resource_version: "0".to_owned(), ..ListQuery::default() };
    let leases = registry.list(None, "kube-system", &cached, SelectionPredicate::default()).await?;
    for lease in
        leases.items.iter().filter_map(|obj| obj.downcast::<Lease>()).filter(|lease| is_expired(lease))
    {
        // The cache may not have the latest renewal.
        let latest = registry.get(None, "kube-system", lease.name(), "").await;
        if latest.is_ok_and(|latest| latest.downcast().is_some_and(is_expired)) {
            client.delete(lease).await?;
        }
    }
    Ok(())
}

/// Renews the identity Lease periodically.
pub async fn run_identity_lease(client: Rc<LoopbackClient>, identity: Identity) {
    loop {
        client.env.sim.tick(RENEW_INTERVAL).await;
        let _ = identity.renew(&client).await; // retried in the next round
    }
}
