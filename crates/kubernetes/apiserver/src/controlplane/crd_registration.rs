//! Keeps one local APIService for each group and version that a CustomResourceDefinition serves (upstream's
//! `crdregistration` and `autoregister` controllers).

use super::LoopbackClient;
use super::loopback::MANAGER;
use apimachinery::errors::ApiError;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use apimachinery::types::apiregistrationv1::{APIService, APIServiceSpec};
use apimachinery::types::metav1::ObjectMeta;
use collect::CollectTree;
use indexmap::IndexMap;
use sim::{Cause, Origin};
use std::collections::BTreeSet;
use std::time::Duration;
use storage::Operation;
use storage::etcd3::Received;
use storage::etcd3::{RangeOptions, RawWatch};

const GROUP: &str = "apiregistration.k8s.io";
const RESOURCE: &str = "apiservices";
/// The label of the APIServices that the server manages. Those of built-in groups have the value `onstart`.
const AUTOMANAGED: &str = "kube-aggregator.kubernetes.io/automanaged";
const RETRY_DELAY: Duration = Duration::from_secs(5);

/// The APIServices that the definitions need.
#[derive(Default)]
pub(super) struct Registration {
    /// Whether APIServices are written at all.
    is_enabled: bool,
    /// The APIService names, such as `v1.stable.example.com`, by the name of their definition.
    wanted: IndexMap<String, Vec<String>>,
    /// The names at the last successful sync.
    synced: BTreeSet<String>,
    /// Whether an APIService may have changed since then.
    outdated: bool,
    /// The watch on APIServices, from the first sync on.
    watch: Option<RawWatch>,
}

impl Registration {
    pub fn new(is_enabled: bool) -> Registration {
        Registration { is_enabled, ..Registration::default() }
    }

    /// Forgets all definitions, before they are listed again.
    pub fn clear(&mut self) {
        self.wanted.clear();
    }

    /// Records the served versions of a new or changed definition.
    pub fn insert(&mut self, definition: &CustomResourceDefinition) {
        let served = definition.spec().versions().iter().filter(|version| version.served());
        let names = served.map(|version| format!("{}.{}", version.name(), definition.spec().group()));
        self.wanted.insert(definition.name().to_owned(), names.collect());
    }

    pub fn remove(&mut self, definition: &str) {
        self.wanted.swap_remove(definition);
    }

    /// Waits until an APIService changes, or a failed sync is due for a retry.
    pub async fn changed(&mut self, sim: &sim::Sim) {
        match &mut self.watch {
            _ if self.outdated => sim.defer(RETRY_DELAY, Origin::Retry).await,
            Some(watch) => match watch.next().await {
                Ok(Received::Event(event, _)) => {
                    let revision = event.kv.map_or(0, |kv| kv.mod_revision);
                    sim.set_cause(sim.caused_by(revision, Origin::Watch));
                }
                received => {
                    sim.set_cause(Cause::from_origin(Origin::Relist));
                    self.watch.take_if(|_| received.is_err());
                }
            },
            None => futures::future::pending().await,
        }
        self.outdated = true;
    }

    /// Creates, restores and deletes APIServices if they or the served versions have changed.
    pub async fn sync(&mut self, client: &LoopbackClient) {
        let wanted: BTreeSet<String> = self.wanted.values().flatten().cloned().collect_tree();
        if self.is_enabled && (self.outdated || wanted != self.synced) {
            self.outdated = self.reconcile(client, &wanted).await.is_err();
            if !self.outdated {
                self.synced = wanted;
            }
        }
    }

    async fn reconcile(
        &mut self,
        client: &LoopbackClient,
        wanted: &BTreeSet<String>,
    ) -> Result<(), ApiError> {
        let registry = client.registries.get(GROUP, RESOURCE).ok_or_else(ApiError::no_such_resource)?;
        let (store, root) = (&registry.storage.store, registry.root(""));
        let listed = store.get_list(None, &RangeOptions::all(&root, true)).await;
        let existing = listed.map_err(|error| store.api_error(error, Operation::List, ""))?;
        self.watch.get_or_insert_with(|| store.watch_raw(&root, true, existing.revision, false));
        for name in wanted.iter().filter(|name| existing.items.iter().all(|service| service.name() != *name))
        {
            let metadata = ObjectMeta::named("", name).with_labels([(AUTOMANAGED, "true")]);
            client
                .ensure(APIService::new().with_metadata(metadata).with_spec(local_spec(name)).into())
                .await?;
        }
        let services = existing.items.iter().filter_map(|obj| obj.downcast::<APIService>());
        for service in services.filter(|service| service.label(AUTOMANAGED) == Some("true")) {
            let spec = local_spec(service.name());
            if !wanted.contains(service.name()) {
                client.delete(service).await?;
            } else if *service.spec() != spec {
                client.update(service.clone().with_spec(spec).into(), MANAGER, "").await?;
            }
        }
        Ok(())
    }
}

fn local_spec(name: &str) -> APIServiceSpec {
    let (version, group) = name.split_once('.').unwrap_or((name, ""));
    APIServiceSpec::new()
        .with_group(group)
        .with_version(version)
        .with_group_priority_minimum(1000)
        .with_version_priority(100)
}
