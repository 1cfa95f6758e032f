//! The storage of ConfigMaps, with and without a watch cache.

use apimachinery::catalog::Gvk;
use apimachinery::types::corev1::ConfigMap;
use apimachinery::types::metav1::ObjectMeta;
use etcd_server::{Cluster, ClusterConfig};
use sim::{Process, Sim};
use std::cell::RefCell;
use std::rc::Rc;
use std::time::Duration;
use storage::cacher::{Cacher, CacherConfig};
use storage::etcd3::{LeaseManager, Store};
use storage::*;
use wire::etcdserverpb::{CompactionRequest, PutRequest, RangeRequest};
use wire::mvccpb::KeyValue;

pub const PREFIX: &str = "/configmaps/default/";

pub struct Fixture {
    pub sim: Sim,
    pub store: Rc<Store>,
    /// Reads without a watch cache.
    pub direct: CacheDelegator,
    pub cached: CacheDelegator,
    /// Runs the watch cache's background tasks. While it is paused, the cache falls behind.
    pub reflector: Process,
    pub log: Rc<RefCell<String>>,
}

/// Runs a test for up to ten virtual minutes.
pub fn run(test: impl AsyncFnOnce(Fixture) + 'static) {
    let sim = Sim::new(1);
    let etcd = Cluster::start(&sim, ClusterConfig { members: 1, ..Default::default() });
    let (reflector, log) = (sim.process("reflector"), Rc::<RefCell<String>>::default());
    let (gvk, lines) = (Gvk::new("", "v1", "ConfigMap"), log.clone());
    let store = Rc::new(Store {
        client: etcd.client(&sim.process("kube-apiserver")),
        env: Env {
            sim: sim.clone(),
            process: reflector.clone(),
            metrics: metrics::Registry::new(&[]),
            log: Rc::new(move |line| lines.borrow_mut().push_str(line)),
        },
        group: String::new(),
        resource: "configmaps".into(),
        metric_labels: vec![("group", String::new()), ("resource", "configmaps".into())],
        path_prefix: "/registry".into(),
        resource_prefix: "/configmaps".into(),
        codec: Codec::Typed { hub: gvk.clone(), stored: gvk, media: MediaType::Protobuf },
        transformers: Rc::new(RefCell::new(encryption::TransformerMap::none())),
        leases: LeaseManager::new(60),
        report_corrupt_objects: false,
        range_stream: true,
        recent: Default::default(),
    });
    let config = CacherConfig {
        watch_list: true,
        request_timeout: Duration::from_secs(60),
        snapshots: true,
        count_period: Duration::ZERO,
    };
    let cacher = Cacher::start(store.clone(), config, Box::new(|object: &Object| Ok(key(object.name()))));
    let cached = CacheDelegator { store: store.clone(), cacher: Some(cacher) };
    let direct = CacheDelegator { store: store.clone(), cacher: None };
    sim.run_until_time(sim.now() + Duration::from_secs(10));
    let (clock, fixture) = (sim.clone(), Fixture { sim: sim.clone(), store, direct, cached, reflector, log });
    let finished =
        sim.block_on(async move { clock.timeout(Duration::from_secs(600), test(fixture)).await.is_ok() });
    assert_eq!(finished, Some(true), "the test is stuck");
}

pub fn key(name: &str) -> String {
    format!("{PREFIX}{name}")
}

/// Returns a ConfigMap with the label `color` and the UID `uid-NAME`.
pub fn object(name: &str, color: &str) -> Object {
    let metadata =
        ObjectMeta::named("default", name).with_uid(format!("uid-{name}")).with_labels([("color", color)]);
    Object::Typed(ConfigMap::new().with_metadata(metadata).into())
}

/// Formats an object as `NAME=COLOR@REVISION`.
pub fn show(object: &Object) -> String {
    format!("{}={}@{}", object.name(), object.labels()["color"], object.resource_version())
}

pub fn items(list: &ListResult) -> Vec<String> {
    list.items.iter().map(|item| show(item)).collect()
}

pub fn labels(selector: &str) -> SelectionPredicate {
    SelectionPredicate::parse(selector, "").unwrap()
}

/// Returns the options for a list of everything.
pub fn at(resource_version: &str) -> ListOptions<'_> {
    ListOptions {
        key: PREFIX.into(),
        recursive: true,
        resource_version,
        resource_version_match: ResourceVersionMatch::Unset,
        limit: 0,
        continue_token: "",
        predicate: labels(""),
    }
}

pub fn exactly(resource_version: &str) -> ListOptions<'_> {
    ListOptions { resource_version_match: ResourceVersionMatch::Exact, ..at(resource_version) }
}

impl Fixture {
    /// Returns the storage without and with the watch cache, for what must hold for both.
    pub fn both(&self) -> [&CacheDelegator; 2] {
        [&self.direct, &self.cached]
    }

    /// Creates or replaces an object.
    pub async fn set(&self, name: &str, color: &str) -> Rc<Object> {
        let options = UpdateOptions { ignore_not_found: true, ..Default::default() };
        Rc::new(self.update(name, color, options).await.unwrap())
    }

    pub async fn update(
        &self,
        name: &str,
        color: &str,
        options: UpdateOptions,
    ) -> Result<Object, StorageError> {
        let replace = async |_, _| Ok(UpdatedObject { object: object(name, color), ttl: 0 });
        self.store.guaranteed_update(None, &key(name), options, replace).await
    }

    pub async fn delete(&self, name: &str) -> Result<Object, StorageError> {
        self.store.delete(None, &key(name), &Preconditions::default(), None, async |_| Ok(())).await
    }

    /// Returns what etcd has for an object.
    pub async fn stored(&self, name: &str) -> Option<KeyValue> {
        let request = RangeRequest { key: format!("/registry{PREFIX}{name}").into(), ..Default::default() };
        self.store.client.range(None, request).await.unwrap().kvs.pop()
    }

    /// Stores a value that cannot be decrypted.
    pub async fn corrupt(&self, name: &str) {
        let request = PutRequest {
            key: format!("/registry{PREFIX}{name}").into(),
            value: "k8s:enc:".into(),
            ..Default::default()
        };
        self.store.client.put(None, request).await.unwrap();
    }

    pub async fn compact(&self, revision: i64) {
        self.store.client.compact(None, CompactionRequest { revision, physical: true }).await.unwrap();
    }

    pub async fn wait(&self, seconds: u64) {
        self.sim.sleep(Duration::from_secs(seconds)).await;
    }
}
