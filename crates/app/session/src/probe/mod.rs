//! Reads keys, objects, members and requests for lesson goals. Reads have no side effects, not even on
//! metrics.

mod requests;

pub use requests::{RangeSummary, RequestSummary};

use apimachinery::catalog;
use apimachinery::errors::qualified;
use apimachinery::json::Json;
use bytes::Bytes;
use cluster::{ApiServerSupervisor, World, home_path};
use etcd_server::{MemberInfo, backend};
use explain::store;
use explain::views::{self, storage};
use mvcc::{Backend, Bucket, BucketKey, Store};
use prost::Message;
use protocol::query::encryption::Encryption;
use protocol::query::{Cluster, KeyName, ObjectName};
use raft::StateRole;
use sim::Process;
use std::rc::Rc;
use trace::RowLocation;
use wire::etcdserverpb::{AlarmMember, AlarmType};
use wire::mvccpb::KeyValue;

/// The error of a read while every etcd member is stopped.
pub const NO_MEMBER: &str = "no etcd member runs";

/// A stored key.
#[derive(Clone, Debug, PartialEq)]
pub struct StoredKey {
    /// The key-value pair in the MVCC store.
    pub kv: Rc<KeyValue>,
    /// The encoding: `protobuf`, `json` or `other`. An encrypted value is `other`.
    pub form: &'static str,
    /// The encryption provider, such as `aescbc`; empty for plaintext.
    pub provider: String,
    /// The name of the encryption key; empty for plaintext.
    pub key_name: String,
    /// The ID of the key encryption key of a KMS v2 value; otherwise empty.
    pub key_id: String,
}

impl StoredKey {
    fn new(world: &World, kv: Rc<KeyValue>) -> StoredKey {
        let v = &kv.value;
        let form = match v {
            v if v.starts_with(b"k8s\0") => "protobuf",
            v if v.starts_with(inspect::CBOR_PREFIX) => "cbor",
            v if v.starts_with(b"{") => "json",
            _ => "other",
        };
        let layout = encryption::layout(v, store::plain_len(world, &kv));
        let provider = if v.starts_with(inspect::ENCRYPTED_PREFIX) { layout.provider } else { String::new() };
        let [key_name, key_id] = [layout.key_name, layout.key_id].map(Option::unwrap_or_default);
        StoredKey { form, provider, key_name, key_id, kv }
    }
}

/// The Raft state of an etcd member.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct MemberState {
    /// The process name, such as `m1`.
    pub name: String,
    /// A stable identifier that lessons compare: `leader`, `follower`, `candidate`, `pre-candidate` or
    /// `stopped`.
    pub role: &'static str,
    /// The member's current term; 0 while it is stopped.
    pub term: u64,
    /// Index of the last entry applied.
    pub applied: u64,
    /// The member ID.
    pub id: u64,
    /// The revision of its store; 0 while it is stopped.
    pub revision: i64,
    /// The size of its database file and the size in use, in bytes; 0 while it is stopped.
    pub db_size: (u64, u64),
    /// Its quota in bytes.
    pub quota: Option<u64>,
}

/// The state of an API server.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ApiServerState {
    /// The process name, such as `kube-apiserver-2`.
    pub name: String,
    /// Whether it is ready and not paused.
    pub is_ready: bool,
    /// The EncryptionConfiguration that it has loaded, which is empty without one; `None` while it is stopped.
    pub encryption: Option<String>,
}

/// Read-only access to the state of a cluster.
pub struct Probe<'a> {
    pub(crate) world: &'a World,
}

impl Probe<'_> {
    /// Returns the state of each etcd member.
    pub fn members(&self) -> Vec<MemberState> {
        let cluster = self.world.etcd();
        let member = |i| {
            let process = cluster.process(i);
            let status = cluster.status(i, 0).filter(|_| process.alive());
            let role = status.as_ref().map_or("stopped", |s| match s.role {
                StateRole::Leader => "leader",
                StateRole::Follower => "follower",
                StateRole::Candidate => "candidate",
                StateRole::PreCandidate => "pre-candidate",
            });
            let (term, applied, revision, db_size) =
                status.map(|s| (s.term, s.applied, s.revision, s.db_size)).unwrap_or_default();
            let (id, quota) = (cluster.member_id(i), storage::quota(self.world.etcd(), i));
            MemberState { name: process.name().to_owned(), role, term, applied, id, revision, db_size, quota }
        };
        self.world.member_indexes().into_iter().map(member).collect()
    }

    /// Returns the members, links and processes as the page shows them, with the API server of this name selected, by
    /// default the first. It does not read the logs of stopped members.
    pub fn cluster(&self, server: Option<&str>) -> Cluster {
        views::cluster::cluster(self.world, self.server(server), &Default::default())
    }

    /// Returns the encryption of the API server with this name, by default the first.
    pub fn encryption(&self, server: Option<&str>) -> Encryption {
        views::encryption::encryption(self.world, &Default::default(), self.server(server), None)
    }

    fn server(&self, name: Option<&str>) -> Option<&ApiServerSupervisor> {
        self.world.apiservers().iter().find(|server| name.is_none_or(|name| name == server.process().name()))
    }

    /// Returns a member's role, as the Raft view shows it.
    pub fn role(&self, member: &str) -> Option<protocol::query::RaftRole> {
        self.cluster(None).members.into_iter().find(|other| other.name == member).map(|member| member.role)
    }

    /// Returns a metric of a member or an API server, summed over its labels, or why there is none.
    pub fn metric(&self, process: &str, name: &str) -> Result<f64, String> {
        views::metrics::current(self.world, process, name)
    }

    /// Calls `f` with the committed rows of the leader, or else of the first running member.
    fn with_backend<T>(&self, f: impl FnOnce(&Backend) -> T) -> Option<T> {
        let etcd = self.world.etcd();
        etcd.with_backend(etcd.leader().or_else(|| (0..etcd.len()).find(|i| etcd.applied(*i).is_some()))?, f)
    }

    /// Returns the members that `etcdctl member list` shows, running or not.
    pub fn membership(&self) -> Vec<MemberInfo> {
        let members = |b: &Backend| {
            b.bucket(Bucket::Members).filter_map(|(_, json)| MemberInfo::from_json(json)).collect()
        };
        self.with_backend(members).unwrap_or_default()
    }

    /// Returns the name of each active alarm, with the ID of the member that raised it.
    pub fn alarms(&self) -> Vec<(&'static str, u64)> {
        let name = |key: &[u8]| {
            let raised = AlarmMember::decode(key).ok()?;
            match raised.alarm() {
                AlarmType::None => None,
                AlarmType::NoSpace => Some(("NOSPACE", raised.member_id)),
                AlarmType::Corrupt => Some(("CORRUPT", raised.member_id)),
            }
        };
        let alarms = |b: &Backend| b.bucket(Bucket::Alarm).filter_map(|(key, _)| name(key)).collect();
        self.with_backend(alarms).unwrap_or_default()
    }

    /// Finds the value that a key had at `revision`, by default its latest, in the first member's database file. It is
    /// there only after a backend commit.
    pub fn locate(&self, key: &str, revision: Option<i64>) -> Option<RowLocation> {
        let etcd = self.world.etcd();
        let rev = etcd.with_store(0, |s| {
            let mut all = s.key_index(key.as_bytes())?.generations().iter().flat_map(|g| &g.revs);
            all.rfind(|rev| revision.is_none_or(|at| rev.main <= at)).copied()
        })??;
        etcd.with_backend(0, |b| {
            backend::locate(b.database(), BucketKey { rev, tombstone: false }, key.as_bytes())
        })?
    }

    /// Reads a file of the terminals.
    pub fn file(&self, path: &str) -> Option<Bytes> {
        self.world.files().read(&home_path(path)).ok()
    }

    /// Returns the state of each API server.
    pub fn apiservers(&self) -> Vec<ApiServerState> {
        let state = |s: &ApiServerSupervisor| ApiServerState {
            name: s.instance().name(),
            is_ready: s.with_server(|server| server.ready()) == Some(true) && !s.process().paused(),
            encryption: s.with_server(|server| server.encryption_config()),
        };
        self.world.apiservers().iter().map(state).collect()
    }

    /// Returns the prefixes that a running API server can read for a resource, such as `secrets`. The first is the one
    /// that it writes, and an empty one means plaintext.
    ///
    /// # Errors
    /// See [`Probe::object`].
    pub fn prefixes(&self, resource: &str, server: Option<&str>) -> Result<Vec<String>, String> {
        self.with_registry(resource, server, |r| Ok(r.storage.store.transformer().prefixes()))
    }

    /// Returns the names of the objects of a resource in a running API server's watch cache, which can be stale. An
    /// empty `namespace` selects all.
    ///
    /// # Errors
    /// See [`Probe::object`]. Also if the resource has no watch cache, or that is not ready.
    pub fn cached(
        &self,
        resource: &str,
        namespace: &str,
        server: Option<&str>,
    ) -> Result<Vec<String>, String> {
        self.with_registry(resource, server, |r| {
            let scope = if namespace.is_empty() { String::new() } else { format!("{namespace}/") };
            let prefix = format!("{}/{scope}", r.storage.store.resource_prefix);
            let names = r.storage.cacher.as_ref().and_then(|cacher| cacher.peek_names(&prefix));
            names.ok_or_else(|| format!("there is no ready watch cache of {resource}"))
        })
    }

    /// Returns the members, the API servers, the KMS plugin, the controllers and the kubelets.
    pub fn processes(&self) -> Vec<Process> {
        let world = self.world;
        let mut all: Vec<Process> =
            world.member_indexes().into_iter().map(|i| world.etcd().process(i).clone()).collect();
        all.extend(world.apiservers().iter().map(|server| server.process().clone()));
        all.extend(world.kms_plugin().map(|plugin| plugin.process().clone()));
        if let Some(controllers) = world.controllers() {
            all.extend(controllers.names().into_iter().filter_map(|name| controllers.process(&name)));
        }
        all
    }

    /// Returns the node and the name of each Pod that has a running container, whatever the API says of it.
    ///
    /// # Errors
    /// Fails if a kubelet has not listed its Pods yet.
    pub fn running_pods(&self) -> Result<Vec<(String, String)>, String> {
        let mut all = Vec::new();
        for node in self.world.controllers().map(controllers::Controllers::nodes).unwrap_or_default() {
            let pods =
                node.runtime.running_pods().ok_or(format!("the Pods of {} are not known", node.name))?;
            all.extend(pods.into_iter().map(|pod| (node.name.clone(), pod)));
        }
        Ok(all)
    }

    /// Returns whose store the other methods read, and whether it has the latest writes.
    pub fn source(&self) -> protocol::query::DataSource {
        explain::source::of(self.world)
    }

    /// Returns the current and the compacted revision (0 for none) of the most up-to-date member.
    pub fn revisions(&self) -> (i64, i64) {
        self.world.with_store(|s| (s.revision(), s.compact_revision().max(0))).unwrap_or_default()
    }

    /// Reads a key at `revision`, or at the current revision.
    ///
    /// # Errors
    /// Returns etcd's message for a compacted or future revision.
    pub fn key_at(&self, key: &str, revision: Option<i64>) -> Result<Option<StoredKey>, String> {
        let read = |s: &Store| {
            if revision.is_some_and(|r| r > s.revision()) {
                return Err("etcdserver: mvcc: required revision is a future revision".to_owned());
            }
            Ok(store::get(s, key.as_bytes(), revision)?.map(|kv| StoredKey::new(self.world, kv)))
        };
        self.world.with_store(read).unwrap_or_else(|| Err(NO_MEMBER.to_owned()))
    }

    /// Reports whether the key exists in any uncompacted revision.
    pub fn had_key(&self, key: &str) -> bool {
        self.world.with_store(|s| s.key_index(key.as_bytes()).is_some()).unwrap_or_default()
    }

    /// Lists the uncompacted revisions that wrote or deleted a key, oldest first.
    pub fn history(&self, key: &str) -> Vec<i64> {
        let revisions = |s: &Store| {
            let generations = s.key_index(key.as_bytes())?.generations().iter();
            Some(generations.flat_map(|g| &g.revs).map(|rev| rev.main).collect())
        };
        self.world.with_store(revisions).flatten().unwrap_or_default()
    }

    /// Reports whether the object at `key` has `field`. An empty `key` matches any object.
    pub fn has_field(&self, key: &str, field: &str) -> bool {
        let read = |kv: &Rc<KeyValue>| {
            let opened = self.world.with_apiserver(|s| store::decrypt_with(s, &kv.key, &kv.value));
            let json = opened.and_then(Result::ok).and_then(|b| inspect::object_json(&b).ok().flatten());
            json.is_some_and(|j| j.at(field).is_some())
        };
        let found = self.world.with_store(|s| store::list(s, key)).unwrap_or_default();
        found.iter().filter(|kv| key.is_empty() || kv.key == key.as_bytes()).any(read)
    }

    /// Lists the keys that start with `prefix`, in order.
    pub fn key_names(&self, prefix: &str) -> Vec<String> {
        self.world
            .with_store(|s| store::list(s, prefix))
            .unwrap_or_default()
            .iter()
            .map(|kv| text(&kv.key))
            .collect()
    }

    /// Reads an object without its `managedFields`. `resource` is any name that kubectl accepts. `server` is the
    /// name of the API server whose keys decrypt it; by default the first that is running.
    ///
    /// # Errors
    /// Fails if the API server is down, the resource is unknown, or the value cannot be decrypted or decoded.
    pub fn object(
        &self,
        resource: &str,
        namespace: &str,
        name: &str,
        server: Option<&str>,
    ) -> Result<Option<Json>, String> {
        self.with_registry(resource, server, |r| {
            let key = r.key(namespace, name).map_err(|e| e.to_string())?;
            let stored = self.key_at(&r.storage.store.etcd_key(&key), None)?;
            stored.map(|s| object(r, &s.kv)).transpose()
        })
    }

    /// Reports whether the first running API server can decrypt and decode a key's value, to the object that the key
    /// names.
    ///
    /// # Errors
    /// Fails if no API server is running, or if the key belongs to no resource.
    pub fn is_readable(&self, key: &str) -> Result<bool, String> {
        let Some(stored) = self.key_at(key, None)? else { return Ok(false) };
        let running = self.world.apiservers().iter().find_map(|s| s.with_server(|s| s.registries()));
        let mut registries = running.ok_or("kube-apiserver is not running")?.into_iter();
        let owner = registries.find(|r| key.starts_with(&r.storage.store.etcd_prefix()));
        let owner = owner.ok_or_else(|| format!("no resource is stored at {key}"))?;
        Ok(object(&owner, &stored.kv).is_ok())
    }

    /// Lists objects in key order. An empty `namespace` matches all namespaces.
    ///
    /// # Errors
    /// See [`Probe::object`].
    pub fn objects(&self, resource: &str, namespace: &str) -> Result<Vec<Json>, String> {
        self.with_registry(resource, None, |r| {
            let found = self
                .world
                .with_store(|s| store::list(s, &r.storage.store.etcd_key(&r.root(namespace))))
                .ok_or(NO_MEMBER)?;
            found.iter().map(|kv| object(r, kv)).collect()
        })
    }

    fn with_registry<T>(
        &self,
        resource: &str,
        server: Option<&str>,
        f: impl FnOnce(&apiserver::registry::Registry) -> Result<T, String>,
    ) -> Result<T, String> {
        let registry_of = |server: &ApiServerSupervisor, resource: &str| {
            let (name, group) = resource.split_once('.').unwrap_or((resource, ""));
            server.with_server(|server| server.registry(group, name))
        };
        self.world.apiservers().first().ok_or("this cluster has no API server")?;
        let mut candidates =
            self.world.apiservers().iter().filter(|s| server.is_none_or(|n| n == s.process().name()));
        let found = candidates.find_map(|s| {
            Some(registry_of(s, resource)?.or_else(|| registry_of(s, &self.resource(resource).ok()?)?))
        });
        let registry =
            found.ok_or_else(|| format!("{} is not running", server.unwrap_or("kube-apiserver")))?;
        f(&*registry.ok_or_else(|| no_resource(resource))?)
    }

    /// Resolves a name of a resource as kubectl does, such as `deploy` or `Deployment` to `deployments.apps`.
    ///
    /// # Errors
    /// Fails if there is no such resource. A custom one is known only while an API server runs.
    pub fn resource(&self, name: &str) -> Result<String, String> {
        let custom = self.world.apiservers().iter().find_map(|s| s.with_server(|s| s.custom_resources()));
        let (built_in, custom): (Vec<_>, _) = (catalog::enabled().collect(), custom.unwrap_or_default());
        let found = catalog::lookup_in(built_in.iter().copied().chain(&custom), name);
        found.map(|found| qualified(&found.group, &found.resource)).ok_or_else(|| no_resource(name))
    }

    /// Lists the `limit` keys that were created last, newest first: of all, or of the objects of a
    /// [resource](Self::resource). Returns `None` while no member runs.
    pub fn newest_keys(&self, limit: usize, resource: Option<&str>) -> Option<Vec<KeyName>> {
        let mut stored = self.world.with_store(|s| store::list(s, ""))?;
        stored.sort_by_key(|kv| std::cmp::Reverse(kv.create_revision));
        let running = self.world.apiservers().iter().find_map(|s| s.with_server(|s| s.registries()));
        let owners: Vec<_> =
            running.iter().flatten().map(|r| (r.storage.store.etcd_prefix(), &r.info)).collect();
        let object = |key: &str| {
            let (rest, info) =
                owners.iter().find_map(|(prefix, info)| Some((key.strip_prefix(prefix.as_str())?, info)))?;
            let (namespace, name) = if info.namespaced { rest.split_once('/')? } else { ("", rest) };
            let resource = qualified(&info.group, &info.resource);
            Some(ObjectName { resource, namespace: namespace.into(), name: name.into() })
        };
        let resource = resource.map(|name| self.resource(name).unwrap_or_default());
        let is_wanted = |key: &KeyName| {
            resource.is_none() || key.object.as_ref().map(|object| &object.resource) == resource.as_ref()
        };
        let keys = stored.iter().map(|kv| text(&kv.key)).map(|key| KeyName { object: object(&key), key });
        Some(keys.filter(is_wanted).take(limit).collect())
    }

    /// Reports whether a running API server has a resource, which is qualified as in `deployments.apps`.
    pub fn has_resource(&self, resource: &str) -> bool {
        self.resource(resource).is_ok_and(|own| own == resource)
            && self.with_registry(resource, None, |_| Ok(())).is_ok()
    }

    /// Reports whether a file exists. `~/` is the home directory.
    pub fn has_file(&self, path: &str) -> bool {
        self.world.files().read(&cluster::home_path(path)).is_ok()
    }

    /// Returns the ID of the most recent trace.
    pub fn newest_trace(&self) -> u64 {
        self.world.sim().trace().newest().0
    }
}

fn no_resource(name: &str) -> String {
    format!("the server doesn't have a resource type {name:?}")
}

fn text(bytes: &[u8]) -> String {
    String::from_utf8_lossy(bytes).into_owned()
}

/// Decrypts and decodes a stored value as the API server does. Unlike the server, it rejects a value that was copied
/// from another key, which would otherwise meet a goal.
fn object(r: &apiserver::registry::Registry, kv: &KeyValue) -> Result<Json, String> {
    let transformer = r.storage.store.transformer();
    let plain: Bytes = if transformer.is_chain() || kv.value.starts_with(inspect::ENCRYPTED_PREFIX) {
        transformer.decrypt_locally(&kv.value, &kv.key).result.map_err(|e| e.to_string())?.0.into()
    } else {
        kv.value.clone()
    };
    let mut object = r.storage.store.codec.decode(&plain)?;
    object.set_resource_version(kv.mod_revision);
    object.set_managed_fields(&[]);
    let object = object.to_json();
    let own = r.key(object.str_at("metadata.namespace"), object.str_at("metadata.name"));
    match own.is_ok_and(|own| r.storage.store.etcd_key(&own).as_bytes() == kv.key) {
        true => Ok(object),
        false => Err(format!("{} holds another object", text(&kv.key))),
    }
}
