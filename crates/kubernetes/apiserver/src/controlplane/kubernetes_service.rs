//! What the server keeps about itself: the Service `kubernetes` with its endpoints, its leases among the API servers, the
//! range of node ports, the service network.

use crate::bootstrap::{create, put_internal, update};
use crate::object::Object;
use crate::registry::ipalloc::{self, Cidr};
use crate::server::Server;
use crate::storage::{Codec, LeaseManager, Store};
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use apimachinery::object::Struct;
use apimachinery::time::Time;
use encryption::TransformerMap;
use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;

const MANAGER: &str = "kube-apiserver";
const CONDITION_FIELDS: &str = r#"{"f:status":{"f:conditions":{"k:{\"type\":\"Ready\"}":{".":{},"f:lastTransitionTime":{},"f:message":{},"f:status":{},"f:type":{}}}}}"#;
const LEASE_TTL: i64 = 15;
const REFRESH: Duration = Duration::from_secs(10);

/// The machine's name, as `hostname` says it.
const HOST: &str = "etcdscope";

/// The server's identity: `apiserver-` and a hash of the host's and the server's name, each after its length in two bytes.
pub fn identity() -> String {
    use sha2::{Digest, Sha256};
    const ALPHABET: &[u8; 32] = b"abcdefghijklmnopqrstuvwxyz234567";
    let mut hash = Sha256::new();
    for name in [HOST, MANAGER] {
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

fn store(server: &Server, resource: &str, prefix: &str) -> Rc<Store> {
    let gvk = Gvk::new("", "v1", "Endpoints");
    Rc::new(Store {
        env: server.env.clone(),
        client: server.client.clone(),
        group: String::new(),
        resource: resource.to_owned(),
        path_prefix: server.env.flags.etcd_prefix.clone(),
        resource_prefix: prefix.to_owned(),
        codec: Codec::Typed { hub: gvk.clone(), stored: gvk, media: server.env.flags.storage_media_type },
        // Server-internal keys are never sealed.
        seals: Rc::new(RefCell::new(TransformerMap::none())),
        leases: LeaseManager::default(),
    })
}

/// Everything once, then the leases for ever in tasks of their own.
pub(crate) async fn reconcile(server: &Rc<Server>) {
    let _ = ipalloc::change_ports(server, None, &[], &[]).await; // tried again when a port is wanted
    let _ = service_network(server).await; // exists after a restart
    let _ = master_lease(server).await; // refreshed below
    let _ = kubernetes_service(server).await; // exists after a restart
    let _ = endpoints(server).await; // exists after a restart
    let _ = peer_lease(server).await; // refreshed below
    let process = server.env.process.clone();
    process.spawn(refresh(server.clone()));
    let identity = Identity::of(server);
    let _ = identity.renew(server).await; // tried again below
    process.spawn(identity_lease(server.clone(), identity));
}

fn typed(text: &Json) -> Option<(Gvk, Struct)> {
    let gvk = Gvk::from_api_version(text.str_at("apiVersion"), text.str_at("kind"));
    let (mut s, _) = apimachinery::codec::json::decode(&gvk, text, FieldValidation::Ignore).ok()?;
    s.set_gvk(&gvk);
    api::defaults::apply(&mut s);
    Some((gvk, s))
}

/// Creates the object if it is missing; the answer is the object as it is now.
async fn ensure(server: &Rc<Server>, group: &str, resource: &str, text: String) -> Result<Object, ApiError> {
    let json = Json::parse(text.as_bytes()).map_err(|e| ApiError::internal(&e.to_string()))?;
    let registry = server.registry(group, resource).ok_or_else(ApiError::no_such_resource)?;
    let (gvk, s) = typed(&json).ok_or_else(|| ApiError::internal("no schema"))?;
    let (ns, name) = (s.namespace().to_owned(), s.name().to_owned());
    match registry.get(None, &ns, &name, "").await {
        Ok((found, _)) => Ok((*found).clone()),
        Err(e) if e.code == 404 => create(server, &registry, &gvk, Object::Typed(s), MANAGER).await,
        Err(e) => Err(e),
    }
}

async fn service_network(server: &Rc<Server>) -> Result<(), ApiError> {
    let range = &server.env.flags.service_cluster_ip_range;
    let text = format!(
        r#"{{"apiVersion":"networking.k8s.io/v1","kind":"ServiceCIDR","metadata":{{"name":"kubernetes"}},"spec":{{"cidrs":["{range}"]}}}}"#
    );
    let obj = ensure(server, "networking.k8s.io", "servicecidrs", text).await?;
    if obj.typed().is_none_or(|s| !s.list_at("status.conditions").is_empty()) {
        return Ok(());
    }
    // The original's controller applies the condition server-side; the entry it leaves is written here by hand.
    let registry =
        server.registry("networking.k8s.io", "servicecidrs").ok_or_else(ApiError::no_such_resource)?;
    let now = Time::from_unix(server.env.unix_seconds());
    let change = async |existing: Option<Rc<Object>>, _: u32| {
        let mut obj = existing.map(|o| (*o).clone()).unwrap_or_else(|| obj.clone());
        if let Some(s) = obj.typed_mut()
            && let (Some(mut c), Some(mut m)) =
                (Struct::named("meta/v1.Condition"), Struct::named("meta/v1.ManagedFieldsEntry"))
        {
            c.set("type", "Ready");
            c.set("status", "True");
            c.set("message", "Kubernetes default Service CIDR is ready");
            c.set("lastTransitionTime", now);
            s.push_at("status.conditions", c);
            m.set("manager", "kubernetes-service-cidr-controller");
            m.set("operation", "Apply");
            m.set("apiVersion", "networking.k8s.io/v1");
            m.set("time", now);
            m.set("fieldsType", "FieldsV1");
            m.set("fieldsV1", apimachinery::object::Value::Raw(CONDITION_FIELDS.as_bytes().to_vec()));
            m.set("subresource", "status");
            let mut list = s.list_at("metadata.managedFields").to_vec();
            list.insert(0, apimachinery::object::Value::from(m));
            s.set_at("metadata.managedFields", list);
        }
        Ok(crate::storage::Changed { object: obj, ttl: 0 })
    };
    let key = registry.key("", "kubernetes")?;
    let options = crate::storage::UpdateOptions::default();
    registry.store.guaranteed_update(None, &key, options, change).await.map(|_| ()).map_err(|e| {
        e.interpret(crate::storage::Operation::Update, "networking.k8s.io", "servicecidrs", "kubernetes")
    })
}

async fn kubernetes_service(server: &Rc<Server>) -> Result<(), ApiError> {
    let flags = &server.env.flags;
    let first = Cidr::parse(&flags.service_cluster_ip_range).map_or_else(String::new, |c| c.address(0));
    let port = flags.secure_port;
    let text = format!(
        r#"{{"apiVersion":"v1","kind":"Service","metadata":{{"name":"kubernetes","namespace":"default","labels":{{"component":"apiserver","provider":"kubernetes"}}}},"spec":{{"ports":[{{"name":"https","protocol":"TCP","port":443,"targetPort":{port}}}],"clusterIP":"{first}","type":"ClusterIP","sessionAffinity":"None","ipFamilyPolicy":"SingleStack"}}}}"#
    );
    ensure(server, "", "services", text).await.map(|_| ())
}

async fn endpoints(server: &Rc<Server>) -> Result<(), ApiError> {
    let (ip, port) = (&server.env.flags.advertise_address, server.env.flags.secure_port);
    let text = format!(
        r#"{{"apiVersion":"v1","kind":"Endpoints","metadata":{{"name":"kubernetes","namespace":"default","labels":{{"endpointslice.kubernetes.io/skip-mirror":"true"}}}},"subsets":[{{"addresses":[{{"ip":"{ip}"}}],"ports":[{{"name":"https","port":{port},"protocol":"TCP"}}]}}]}}"#
    );
    ensure(server, "", "endpoints", text).await?;
    let text = format!(
        r#"{{"apiVersion":"discovery.k8s.io/v1","kind":"EndpointSlice","metadata":{{"name":"kubernetes","namespace":"default","labels":{{"kubernetes.io/service-name":"kubernetes"}}}},"addressType":"IPv4","endpoints":[{{"addresses":["{ip}"],"conditions":{{"ready":true}}}}],"ports":[{{"name":"https","port":{port},"protocol":"TCP"}}]}}"#
    );
    ensure(server, "discovery.k8s.io", "endpointslices", text).await.map(|_| ())
}

/// An Endpoints object that holds an address; its generation moves, or an unchanged object would not be written.
fn lease_object(existing: Option<&Object>, ip: &str) -> Option<Object> {
    let mut s = Struct::of_kind(&Gvk::new("", "v1", "Endpoints"))?;
    let generation = existing.map_or(0, Object::generation) + 1;
    s.set_at("metadata.generation", generation);
    let mut subset = Struct::named("core/v1.EndpointSubset")?;
    let mut address = Struct::named("core/v1.EndpointAddress")?;
    address.set("ip", ip);
    subset.set("addresses", vec![address]);
    s.set("subsets", vec![subset]);
    Some(Object::Typed(s))
}

async fn master_lease(server: &Rc<Server>) -> Result<(), crate::storage::StorageError> {
    let ip = server.env.flags.advertise_address.clone();
    let leases = store(server, "apiServerIPInfo", "/masterleases");
    put_internal(&leases, &format!("/masterleases/{ip}"), LEASE_TTL, |old| lease_object(old, &ip)).await
}

async fn peer_lease(server: &Rc<Server>) -> Result<(), crate::storage::StorageError> {
    let (ip, id) = (server.env.flags.advertise_address.clone(), identity());
    let leases = store(server, "apiServerPeerIPInfo", "/peerserverleases");
    let port = i64::from(server.env.flags.secure_port);
    put_internal(&leases, &format!("/peerserverleases/{id}"), LEASE_TTL, |old| {
        let mut obj = lease_object(old, &ip)?;
        let s = obj.typed_mut()?;
        s.set_at(
            "metadata.labels",
            std::collections::BTreeMap::from([("apiserverIdentity".to_owned(), id.clone())]),
        );
        let mut p = Struct::named("core/v1.EndpointPort")?;
        p.set("name", "https");
        p.set("protocol", "TCP");
        p.set("port", port);
        s.set_at("subsets[0].ports", vec![p]);
        Some(obj)
    })
    .await
}

/// Refreshes the leases among the servers every ten seconds.
async fn refresh(server: Rc<Server>) {
    loop {
        server.env.sim.sleep(REFRESH).await;
        let _ = master_lease(&server).await; // the next round tries again
        let _ = peer_lease(&server).await; // the next round tries again
    }
}

/// What the Lease in kube-system says, as long as the process lives.
struct Identity {
    id: String,
    holder: String,
    peer: String,
}

impl Identity {
    fn of(server: &Server) -> Identity {
        let id = identity();
        Identity {
            holder: format!("{id}_{}", server.env.uuid()),
            peer: format!("{}:{}", server.env.flags.advertise_address, server.env.flags.secure_port),
            id,
        }
    }

    async fn renew(&self, server: &Rc<Server>) -> Result<(), ApiError> {
        let Identity { id, holder, peer } = self;
        let now = Time::from_unix_nanos(server.env.sim.unix_nanos()).to_rfc3339_micro();
        let text = format!(
            r#"{{"apiVersion":"coordination.k8s.io/v1","kind":"Lease","metadata":{{"name":"{id}","namespace":"kube-system","labels":{{"apiserver.kubernetes.io/identity":"kube-apiserver","kubernetes.io/hostname":"{HOST}"}},"annotations":{{"kubernetes.io/peer-advertise-address":"{peer}"}}}},"spec":{{"holderIdentity":"{holder}","leaseDurationSeconds":3600,"renewTime":"{now}"}}}}"#
        );
        let mut lease = ensure(server, "coordination.k8s.io", "leases", text).await?;
        let Some(registry) = server.registry("coordination.k8s.io", "leases") else { return Ok(()) };
        if lease.str_at("spec.renewTime") != now
            && let Some(s) = lease.typed_mut()
        {
            s.set_at("spec.holderIdentity", holder.as_str());
            s.set_at("spec.renewTime", now.as_str());
            let gvk = Gvk::new("coordination.k8s.io", "v1", "Lease");
            update(server, &registry, &gvk, lease, MANAGER, "").await?;
        }
        Ok(())
    }
}

/// The Lease in kube-system that says that this server lives.
async fn identity_lease(server: Rc<Server>, identity: Identity) {
    loop {
        server.env.sim.sleep(REFRESH).await;
        let _ = identity.renew(&server).await; // the next round tries again
    }
}
