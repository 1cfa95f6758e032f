//! Summarizes encryption at rest, as one API server sees it.

use super::encryption_examples::examples;
use super::rotation::{self, ServerConfig};
use bytes::Bytes;
use cluster::{ApiServerSupervisor, World};
use encryption::{EncryptionConfiguration, Transformer, TransformerMap};
use inspect::decode::value_prefix;
use mvcc::{KeyRange, Store, prefix_end};
use protocol::query::encryption::{
    Encryption, EncryptionRule, Outdated, ServerKeys, StoredState, StoredValues,
};
use std::collections::BTreeMap;

/// The key prefix of Secrets without `--etcd-prefix`.
const DEFAULT_SECRETS: &[u8] = b"/registry/secrets/";

struct Resource {
    name: String,
    prefix: Bytes,
    transformer: Transformer,
    /// The transformer under the draft configuration.
    next: Option<Transformer>,
}

/// For each value prefix and KMS key ID: the number of values, and an example key and value.
type Groups = BTreeMap<(String, String), (u32, Bytes, Bytes)>;

fn groups(store: &Store, below: &Bytes) -> Groups {
    let mut out = Groups::new();
    for (key, index) in store.key_indexes(&KeyRange::new(below, &prefix_end(below))) {
        let Some(row) = store.row(index.modified()).filter(|r| !r.tombstone) else { continue };
        let value = &row.kv.value;
        let stored_prefix = if value.starts_with(b"{") { "{".to_owned() } else { value_prefix(value) };
        let of = || (0, Bytes::copy_from_slice(key), value.clone());
        let key_id =
            value.starts_with(b"k8s:enc:kms:v2:").then(|| encryption::layout(value).key_id).flatten();
        out.entry((stored_prefix, key_id.unwrap_or_default())).or_insert_with(of).0 += 1;
    }
    out
}

/// Classifies a group of values by decrypting one of them.
fn state(t: &Transformer, stored_prefix: &str, key: &[u8], value: &[u8]) -> (StoredState, String) {
    if !t.is_chain() && !stored_prefix.starts_with("k8s:enc:") {
        return (StoredState::Current, String::new());
    }
    match t.decrypt_locally(value, key).result {
        Err(e) => (StoredState::Unreadable, e.to_string()),
        Ok((_, true)) => (StoredState::Stale, String::new()),
        Ok((_, false)) => (StoredState::Current, String::new()),
    }
}

fn rules(map: &TransformerMap) -> Vec<EncryptionRule> {
    map.entries()
        .map(|(name, t)| EncryptionRule { resource: name.to_string(), prefixes: t.prefixes() })
        .collect()
}

/// Builds the transformers of a draft configuration, or returns the server's startup error.
fn draft(supervisor: &ApiServerSupervisor, text: &str) -> Result<TransformerMap, String> {
    let config = EncryptionConfiguration::load(
        &supervisor.instance().encryption_config(),
        Some(text.as_bytes()),
        false,
    );
    let active = supervisor.with_server(|server| server.transformers().clone()).unwrap_or_default();
    config.and_then(|c| active.with_config(&c)).map_err(|e| e.to_string())
}

pub(super) fn encryption(
    world: &World,
    supervisor: Option<&ApiServerSupervisor>,
    text: Option<&str>,
) -> Encryption {
    let Some(supervisor) = supervisor else { return Encryption::default() };
    let draft = text.map(|text| draft(supervisor, text));
    let draft_rules = draft.as_ref().map(|d| d.as_ref().map(rules).map_err(String::clone));
    let mut out = Encryption { draft: draft_rules, ..Encryption::default() };
    if let all @ [_, _, ..] = world.apiservers() {
        out.servers = all.iter().map(|server| server_keys(world, server)).collect();
    }
    let next = draft.as_ref().and_then(|d| d.as_ref().ok());
    let snapshot = supervisor.with_server(|server| {
        let transformers = server.transformers();
        let resources: Vec<Resource> = server
            .registries()
            .iter()
            .map(|r| Resource {
                name: apimachinery::errors::qualified(&r.info.group, &r.info.resource),
                prefix: r.storage.store.etcd_prefix().into(),
                transformer: transformers.lookup(&r.info.group, &r.info.resource),
                next: next.map(|d| d.lookup(&r.info.group, &r.info.resource)),
            })
            .collect();
        (
            resources,
            rules(&transformers),
            supervisor.pod().host_path(&server.flags().encryption_provider_config),
        )
    });
    let Some((resources, rules, path)) = snapshot else {
        out.stopped = true;
        out.error = supervisor.pod().error().unwrap_or_default();
        out.path = supervisor.pod().host_path(&supervisor.encryption_config());
        out.text = read(world, &out.path);
        out.examples = examples(world, DEFAULT_SECRETS, &[]);
        out.kms = super::kms::kms(world, supervisor, &out.text, &[]);
        return out;
    };
    out.rules = rules;
    let secrets = resources.iter().find(|r| r.name == "secrets").map_or(DEFAULT_SECRETS, |r| &r.prefix);
    let configured: Vec<&[u8]> =
        resources.iter().filter(|r| r.transformer.is_chain()).map(|r| &*r.prefix).collect();
    out.examples = examples(world, secrets, &configured);
    if !path.is_empty() {
        out.text = read(world, &path);
        out.path = path;
        out.outdated = supervisor.with_server(|server| outdated(server, &out.text)).flatten();
    }
    // Unencrypted resources that no rule matches share one row.
    let mut rest = StoredValues { prefix: "k8s\\0".to_owned(), ..StoredValues::default() };
    for r in &resources {
        for ((stored_prefix, key_id), (count, key, value)) in
            world.with_store(|s| groups(s, &r.prefix)).unwrap_or_default()
        {
            let reads = |t: &Transformer| state(t, &stored_prefix, &key, &value).0 != StoredState::Unreadable;
            if r.next.as_ref().is_some_and(|next| reads(&r.transformer) && !reads(next)) {
                out.lost += count;
            }
            if !r.transformer.is_chain() && !stored_prefix.starts_with("k8s:enc:") {
                rest.count += count;
                continue;
            }
            let (state, error) = state(&r.transformer, &stored_prefix, &key, &value);
            let key = key.to_vec();
            out.stored.push(StoredValues {
                resource: r.name.clone(),
                key_prefix: r.prefix.to_vec(),
                prefix: stored_prefix,
                key_id,
                count,
                key,
                state,
                error,
            });
        }
    }
    if rest.count > 0 {
        out.stored.push(rest);
    }
    out.kms = super::kms::kms(world, supervisor, &out.text, &out.stored);
    out.counted = world.etcd().has_current_leader();
    if out.counted {
        let configs: Vec<_> = world.apiservers().iter().map(|s| effective_config(world, s)).collect();
        let stored = [out.stored.clone(), unserved(world, &out.stored)].concat();
        out.rotation = rotation::plan(&configs, supervisor.instance().0, &stored).unwrap_or_default();
    }
    out
}

/// Counts the encrypted values that are not among `served`, such as custom resources whose definition the API server
/// has not loaded yet. They need their keys too.
fn unserved(world: &World, served: &[StoredValues]) -> Vec<StoredValues> {
    let all = world.with_store(|store| groups(store, &Bytes::from_static(b"/"))).unwrap_or_default();
    let encrypted = all.into_iter().filter(|((prefix, _), _)| prefix.starts_with("k8s:enc:"));
    let rest = encrypted.map(|((prefix, key_id), (total, ..))| {
        let same = served.iter().filter(|group| group.prefix == prefix && group.key_id == key_id);
        let count = total.saturating_sub(same.map(|group| group.count).sum());
        StoredValues { prefix, key_id, count, ..StoredValues::default() }
    });
    rest.collect()
}

/// Returns the reason why the server does not use `text`, the content of its configuration file.
fn outdated(server: &apiserver::ApiServer, text: &str) -> Option<Outdated> {
    (server.encryption_config() != text).then(|| {
        match server.flags().encryption_provider_config_automatic_reload {
            true => server.reload_error().map_or(Outdated::ReloadPending, Outdated::ReloadFailed),
            false => Outdated::NeedsRestart,
        }
    })
}

/// Returns the configuration that a server runs with, or would start with.
pub(super) fn effective_config(world: &World, supervisor: &ApiServerSupervisor) -> ServerConfig {
    let running =
        supervisor.with_server(|s| ServerConfig { text: s.encryption_config(), starting: !s.ready() });
    running.unwrap_or_else(|| {
        let path =
            supervisor.flags().map(|flags| supervisor.pod().host_path(&flags.encryption_provider_config));
        let text = read(world, &path.unwrap_or_else(|_| supervisor.encryption_config()));
        ServerConfig { text, starting: false }
    })
}

/// Counts the values that a server cannot decrypt.
fn server_keys(world: &World, supervisor: &ApiServerSupervisor) -> ServerKeys {
    let mut out = ServerKeys { server: supervisor.instance().name(), ..ServerKeys::default() };
    supervisor.with_server(|server| {
        out.rules = Some(rules(&server.transformers()));
        out.starting = !server.ready();
        for store in server.registries().iter().map(|r| &r.storage.store) {
            let groups = world.with_store(|s| groups(s, &store.etcd_prefix().into())).unwrap_or_default();
            for ((prefix, _), (count, key, value)) in groups {
                if state(&store.transformer(), &prefix, &key, &value).0 == StoredState::Unreadable {
                    out.unreadable += count;
                }
            }
        }
    });
    out
}

fn read(world: &World, path: &str) -> String {
    world.files().read(path).map(|b| String::from_utf8_lossy(&b).into_owned()).unwrap_or_default()
}
