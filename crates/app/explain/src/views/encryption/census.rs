//! Counts the stored values by their prefix, and by whether an API server can read them.
//!
//! Every encrypted value is decrypted, because a damaged one has the same prefix as its neighbours.

use crate::store;
use apiserver::ApiServer;
use cluster::{ApiServerSupervisor, World};
use encryption::{Transformer, TransformerMap};
use indexmap::IndexMap;
use inspect::ENCRYPTED_PREFIX;
use inspect::decode::value_prefix;
use mvcc::Store;
use protocol::query::encryption::{StoredState, StoredValues};
use std::cell::RefCell;
use std::collections::BTreeMap;
use storage::Codec;
use wire::mvccpb::KeyValue;

/// The values in one store, as one API server reads them.
#[derive(Clone)]
pub(super) struct Census {
    /// Sorted by resource. The values of other resources come last.
    pub groups: Vec<StoredValues>,
    /// The number of readable values that the draft configuration could not read.
    pub lost: u32,
}

/// What a census depends on.
#[derive(PartialEq)]
struct Inputs {
    store: store::Version,
    /// The configuration of each running server, and the numbers of its resources and of its usable KMS providers.
    servers: Vec<Option<(String, usize, usize)>>,
    /// Whether the KMS plugin runs, and its key IDs.
    plugin: Option<(bool, Vec<String>)>,
    /// The keys that a server has cached change with time.
    second: u64,
}

/// The results for the present inputs.
#[derive(Default)]
pub struct CensusCache {
    inputs: RefCell<Option<Inputs>>,
    /// By the index of the server and the text of the draft.
    results: RefCell<IndexMap<(usize, Option<String>), Census>>,
}

impl CensusCache {
    /// Returns `None` if the server or every etcd member is down. `draft` is a configuration and its transformers.
    pub(super) fn get(
        &self,
        world: &World,
        supervisor: &ApiServerSupervisor,
        draft: Option<(&str, &TransformerMap)>,
    ) -> Option<Census> {
        let describe = |server: &ApiServer| {
            let transformers = server.transformers();
            let usable = transformers.kms_providers().iter().filter(|kms| kms.write_key().is_some()).count();
            (server.encryption_config(), server.registries().len(), usable)
        };
        let inputs = Some(Inputs {
            store: store::Version::of(world)?,
            servers: world.apiservers().iter().map(|server| server.with_server(describe)).collect(),
            plugin: world.kms_plugin().map(|plugin| (plugin.process().alive(), plugin.key_ids())),
            second: world.sim().now().0 / 1_000_000_000,
        });
        let mut results = self.results.borrow_mut();
        if *self.inputs.borrow() != inputs {
            self.inputs.replace(inputs);
            results.clear();
        }
        let (text, next) = draft.unzip();
        let result = results.entry((supervisor.instance().0, text.map(str::to_owned)));
        supervisor.with_server(|server| {
            world.with_store(|store| result.or_insert_with(|| take(store, server, next)).clone())
        })?
    }
}

struct Resource {
    name: String,
    key_prefix: Vec<u8>,
    codec: Codec,
    transformer: Transformer,
    /// The transformer under the draft configuration.
    next: Option<Transformer>,
}

/// Returns the state of a value, and the error if it is unreadable.
fn state(transformer: &Transformer, codec: &Codec, kv: &KeyValue) -> (StoredState, String) {
    if !transformer.is_chain() && !kv.value.starts_with(ENCRYPTED_PREFIX) {
        return (StoredState::Current, String::new());
    }
    match transformer.decrypt_locally(&kv.value, &kv.key).result {
        Err(e) => (StoredState::Unreadable, e.to_string()),
        // AES-CBC decrypts most damaged values, so only the decoder notices.
        Ok((plain, _)) if let Err(error) = store::check_object(codec, &plain) => {
            (StoredState::Unreadable, error)
        }
        Ok((_, true)) => (StoredState::Stale, String::new()),
        Ok((_, false)) => (StoredState::Current, String::new()),
    }
}

fn take(store: &Store, server: &ApiServer, draft: Option<&TransformerMap>) -> Census {
    let (transformers, registries) = (server.transformers(), server.registries());
    let resources = registries.iter().map(|r| Resource {
        name: r.qualified(),
        key_prefix: r.storage.store.etcd_prefix().into(),
        codec: r.storage.store.codec.clone(),
        transformer: transformers.lookup(&r.info.group, &r.info.resource),
        next: draft.map(|draft| draft.lookup(&r.info.group, &r.info.resource)),
    });
    let resources: Vec<_> = resources.collect();
    let (mut groups, mut plain, mut lost) = (BTreeMap::new(), 0, 0);
    for kv in store::list(store, "") {
        let resource = resources.iter().find(|resource| kv.key.starts_with(&resource.key_prefix));
        let (now, error) =
            resource.map_or((StoredState::Unserved, String::new()), |r| state(&r.transformer, &r.codec, &kv));
        let next = resource
            .and_then(|r| Some((r.next.as_ref()?, &r.codec)))
            .filter(|_| now != StoredState::Unreadable);
        lost +=
            u32::from(next.is_some_and(|(next, codec)| state(next, codec, &kv).0 == StoredState::Unreadable));
        if !kv.value.starts_with(ENCRYPTED_PREFIX) && !resource.is_some_and(|r| r.transformer.is_chain()) {
            plain += u32::from(resource.is_some());
            continue;
        }
        let prefix = match resource.and_then(|r| r.transformer.prefix_of(&kv.value, &kv.key)) {
            Some(prefix) => prefix.text,
            None if kv.value.starts_with(b"{") => "{".to_owned(),
            None => value_prefix(&kv.value, None),
        };
        let key_id = encryption::layout(&kv.value, None).key_id.unwrap_or_default();
        let name = resource.map(|r| &r.name);
        let group = groups.entry((name.is_none(), name, prefix.clone(), key_id.clone(), now));
        let group = group.or_insert_with(|| StoredValues {
            resource: name.cloned().unwrap_or_default(),
            key_prefix: resource.map(|r| r.key_prefix.clone()).unwrap_or_default(),
            prefix,
            key_id,
            count: 0,
            key: kv.key.to_vec(),
            state: now,
            error,
        });
        group.count += 1;
    }
    // Unencrypted resources that no rule matches share one row.
    let rest = StoredValues { count: plain, ..StoredValues::default() };
    Census { groups: groups.into_values().chain((plain > 0).then_some(rest)).collect(), lost }
}
