//! Keeps one local APIService for each group and version that a CustomResourceDefinition serves (upstream's
//! `crdregistration` and `autoregister` controllers).

use super::LoopbackClient;
use super::loopback::attributes;
use crate::admission::Verb;
use crate::registry::DeleteOptions;
use apimachinery::errors::ApiError;
use apimachinery::json;
use apimachinery::json::Json;
use std::collections::{BTreeMap, BTreeSet};
use storage::etcd3::RangeOptions;
use storage::{Object, Operation};

const GROUP: &str = "apiregistration.k8s.io";
const RESOURCE: &str = "apiservices";
/// The label of the APIServices that the server manages. Those of built-in groups have the value `onstart`.
const AUTOMANAGED: &str = "kube-aggregator.kubernetes.io/automanaged";

/// The APIServices that the definitions need.
#[derive(Default)]
pub(super) struct Registration {
    /// The APIService names, such as `v1.stable.example.com`, by the name of their definition.
    wanted: BTreeMap<String, Vec<String>>,
    /// The names at the last successful sync.
    synced: BTreeSet<String>,
}

impl Registration {
    /// Forgets all definitions, before they are listed again.
    pub fn clear(&mut self) {
        self.wanted.clear();
    }

    /// Records the served versions of a new or changed definition.
    pub fn insert(&mut self, definition: &Object) {
        let Some(s) = definition.typed() else { return };
        let served = s.structs_at("spec.versions").filter(|version| version.bool_at("served") == Some(true));
        let names = served.map(|version| format!("{}.{}", version.str_at("name"), s.str_at("spec.group")));
        self.wanted.insert(s.name().to_owned(), names.collect());
    }

    pub fn remove(&mut self, definition: &str) {
        self.wanted.remove(definition);
    }

    /// Creates and deletes APIServices if the served versions have changed. The next call retries a failure.
    pub async fn sync(&mut self, client: &LoopbackClient) {
        let wanted: BTreeSet<String> = self.wanted.values().flatten().cloned().collect();
        if wanted != self.synced && reconcile(client, &wanted).await.is_ok() {
            self.synced = wanted;
        }
    }
}

async fn reconcile(client: &LoopbackClient, wanted: &BTreeSet<String>) -> Result<(), ApiError> {
    let registry = client.registries.get(GROUP, RESOURCE).ok_or_else(ApiError::no_such_resource)?;
    let store = &registry.storage.store;
    let listed = store.get_list(None, &RangeOptions::all(&registry.root(""), true)).await;
    let existing = listed.map_err(|error| store.api_error(error, Operation::List, ""))?.items;
    for name in wanted.iter().filter(|name| existing.iter().all(|service| service.name() != *name)) {
        client.ensure(GROUP, RESOURCE, api_service(name).to_text()).await?;
    }
    let is_managed =
        |service: &Object| service.labels().get(AUTOMANAGED).is_some_and(|value| value == "true");
    for service in existing.iter().filter(|service| is_managed(service) && !wanted.contains(service.name())) {
        let attributes = attributes(&registry, service, Verb::Delete, "");
        registry
            .delete(&client.hooks, None, &attributes, "", service.name(), &DeleteOptions::default())
            .await?;
    }
    Ok(())
}

fn api_service(name: &str) -> Json {
    let (version, group) = name.split_once('.').unwrap_or((name, ""));
    json!({
        "apiVersion": "apiregistration.k8s.io/v1",
        "kind": "APIService",
        "metadata": {"name": name, "labels": {AUTOMANAGED: "true"}},
        "spec": {"group": group, "version": version, "groupPriorityMinimum": 1000, "versionPriority": 100},
    })
}
