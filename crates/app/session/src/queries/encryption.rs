//! Summarizes encryption at rest and plans the steps of a key rotation.

use super::encryption_examples::examples;
use apimachinery::json::Json;
use bytes::Bytes;
use cluster::{APISERVER_LOG, ENCRYPTION_CONFIG, World};
use encryption::{EncryptionConfiguration, Transformer, TransformerMap};
use inspect::decode::value_prefix;
use mvcc::{KeyRange, Store, prefix_end};
use protocol::query::encryption::{
    Encryption, EncryptionRule, Outdated, Rotation, RotationStep, SECRET, StoredState, StoredValues,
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
fn draft(world: &World, text: &str) -> Result<TransformerMap, String> {
    let config = EncryptionConfiguration::load(ENCRYPTION_CONFIG, Some(text.as_bytes()), false);
    let active = world.with_apiserver(|server| server.transformers().clone()).unwrap_or_default();
    config.and_then(|c| active.with_config(&c)).map_err(|e| e.to_string())
}

pub(super) fn encryption(world: &World, text: Option<&str>) -> Encryption {
    let draft = text.map(|text| draft(world, text));
    let draft_rules = draft.as_ref().map(|d| d.as_ref().map(rules).map_err(String::clone));
    let mut out = Encryption { draft: draft_rules, ..Encryption::default() };
    let Some(supervisor) = world.apiserver() else { return out };
    let read = |path: &str| {
        world.files().read(path).map(|b| String::from_utf8_lossy(&b).into_owned()).unwrap_or_default()
    };
    let next = draft.as_ref().and_then(|d| d.as_ref().ok());
    let snapshot = supervisor.with_server(|server| {
        let transformers = server.transformers();
        let resources: Vec<Resource> = server
            .registries()
            .iter()
            .map(|r| Resource {
                name: super::watch_cache::qualified(&r.info.group, &r.info.resource),
                prefix: r.storage.store.etcd_prefix().into(),
                transformer: transformers.lookup(&r.info.group, &r.info.resource),
                next: next.map(|d| d.lookup(&r.info.group, &r.info.resource)),
            })
            .collect();
        (resources, rules(&transformers), server.flags().encryption_provider_config.clone(), server.ready())
    });
    let Some((resources, rules, path, ready)) = snapshot else {
        out.error = read(APISERVER_LOG).lines().last().unwrap_or_default().to_owned();
        out.path = ENCRYPTION_CONFIG.to_owned();
        out.text = read(ENCRYPTION_CONFIG);
        out.examples = examples(world, DEFAULT_SECRETS, &[]);
        out.kms = super::kms::kms(world, &out.text, &[]);
        return out;
    };
    out.rules = rules;
    let secrets = resources.iter().find(|r| r.name == "secrets").map_or(DEFAULT_SECRETS, |r| &r.prefix);
    let configured: Vec<&[u8]> =
        resources.iter().filter(|r| r.transformer.is_chain()).map(|r| &*r.prefix).collect();
    out.examples = examples(world, secrets, &configured);
    if !path.is_empty() {
        out.text = read(&path);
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
    out.kms = super::kms::kms(world, &out.text, &out.stored);
    out.rotation = rotation(&out.text, &out.stored).unwrap_or_default();
    // No step is possible until the server is ready.
    out.rotation.iter_mut().for_each(|step| step.possible &= ready);
    out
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

/// Returns the numeric suffix of a key name, or 0.
fn number(name: &str) -> u32 {
    let digits = name.len() - name.trim_end_matches(|c: char| c.is_ascii_digit()).len();
    name[name.len() - digits..].parse().unwrap_or(0)
}

/// Returns the rotation steps for the first provider, or `None` if it has no keys.
fn rotation(text: &str, stored: &[StoredValues]) -> Option<Vec<RotationStep>> {
    let config = apimachinery::yaml::to_json(text.as_bytes()).ok()?;
    let provider = ["aescbc", "aesgcm", "secretbox"]
        .into_iter()
        .find(|p| config.at(&format!("resources[0].providers[0].{p}.keys[0]")).is_some())?;
    let path = format!("resources[0].providers[0].{provider}.keys");
    let keys = config.items_at(&path).to_vec();
    let name = |k: &Json| k.str_at("name").to_owned();
    let newest =
        keys.iter().enumerate().max_by_key(|(i, k)| (number(k.str_at("name")), core::cmp::Reverse(*i)))?.0;
    let with = |keys: Vec<Json>| {
        let mut next = config.clone();
        next.set_at(&path, Json::Arr(keys));
        apimachinery::yaml::from_json(&next)
    };
    let stale: u32 = stored.iter().filter(|s| s.state == StoredState::Stale).map(|s| s.count).sum();

    let added = format!("key{}", number(keys[newest].str_at("name")) + 1);
    let mut key = Json::obj();
    key.set_at("name", added.as_str());
    key.set_at("secret", SECRET);
    let add = keys.iter().cloned().chain([key]).collect();

    let mut first = keys.clone();
    let front = first.remove(newest);
    first.insert(0, front);

    let old = keys.iter().rposition(|k| name(k) != name(&keys[newest]));
    let mut without = keys.clone();
    let removed = old.map(|i| without.remove(i)).map(|k| name(&k)).unwrap_or_default();
    let removed_prefix = format!("k8s:enc:{provider}:v1:{removed}:");
    let lost =
        stored.iter().filter(|s| !removed.is_empty() && s.prefix == removed_prefix).map(|s| s.count).sum();

    let writes = newest == 0;
    let next = match (writes, stale, keys.len()) {
        (false, ..) => Rotation::Promote,
        (true, 1.., _) => Rotation::Rewrite,
        (true, 0, 1) => Rotation::Add,
        _ => Rotation::Remove,
    };
    // With only one key, the later steps refer to the key that will be added.
    let one = keys.len() == 1;
    let new = if one { added.clone() } else { name(&keys[newest]) };
    let removed = if one { name(&keys[0]) } else { removed };
    let step = |kind, key: String, config, possible, values| RotationStep {
        kind,
        key,
        config,
        possible,
        next: kind == next,
        values,
    };
    let wanted = format!("k8s:enc:{provider}:v1:{new}:");
    let behind = stored.iter().filter(|s| !s.resource.is_empty() && s.prefix != wanted).map(|s| s.count);
    let behind = if writes && !one { stale } else { behind.sum() };
    // If encryption was just enabled, the existing values must be encrypted before any rotation.
    if one && stale > 0 {
        return Some(vec![step(Rotation::Rewrite, name(&keys[0]), String::new(), true, stale)]);
    }
    Some(vec![
        step(Rotation::Add, new.clone(), with(add), one, 0),
        step(Rotation::Promote, new.clone(), with(first), !writes, 0),
        step(Rotation::Rewrite, new, String::new(), writes && stale > 0, behind),
        step(Rotation::Remove, removed, with(without), writes && keys.len() > 1, lost),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config(keys: &[&str]) -> String {
        let keys: String =
            keys.iter().map(|k| format!("      - name: {k}\n        secret: eA==\n")).collect();
        format!(
            "resources:\n- resources: [secrets]\n  providers:\n  - aescbc:\n      keys:\n{keys}  - identity: {{}}\n"
        )
    }

    fn stored(key: &str, count: u32, state: StoredState) -> StoredValues {
        StoredValues { prefix: format!("k8s:enc:aescbc:v1:{key}:"), count, state, ..StoredValues::default() }
    }

    fn next(keys: &[&str], stored: &[StoredValues]) -> (Rotation, String, u32) {
        let steps = rotation(&config(keys), stored).expect("a keyed provider comes first");
        let next: Vec<&RotationStep> = steps.iter().filter(|s| s.next).collect();
        assert_eq!(next.len(), 1);
        assert!(next[0].possible);
        (next[0].kind, next[0].key.clone(), next[0].values)
    }

    #[test]
    fn a_rotation_goes_through_its_four_steps() {
        use StoredState::{Current, Stale};
        let plain =
            StoredValues { prefix: "k8s\\0".into(), count: 3, state: Stale, ..StoredValues::default() };
        assert_eq!(next(&["key1"], &[plain]), (Rotation::Rewrite, "key1".into(), 3));
        assert_eq!(next(&["key1"], &[stored("key1", 3, Current)]), (Rotation::Add, "key2".into(), 0));
        assert_eq!(
            next(&["key1", "key2"], &[stored("key1", 3, Current)]),
            (Rotation::Promote, "key2".into(), 0)
        );
        assert_eq!(
            next(&["key2", "key1"], &[stored("key1", 3, Stale)]),
            (Rotation::Rewrite, "key2".into(), 3)
        );
        assert_eq!(
            next(&["key2", "key1"], &[stored("key2", 3, Current)]),
            (Rotation::Remove, "key1".into(), 0)
        );
    }

    #[test]
    fn the_steps_name_the_same_keys_throughout() {
        for keys in [&["key1"][..], &["key1", "key2"], &["key2", "key1"]] {
            let steps = rotation(&config(keys), &[]).expect("a keyed provider comes first");
            assert_eq!(steps.iter().map(|s| &s.key).collect::<Vec<_>>(), ["key2", "key2", "key2", "key1"]);
        }
    }

    #[test]
    fn early_removal_counts_unreadable_values() {
        let steps = rotation(&config(&["key2", "key1"]), &[stored("key1", 3, StoredState::Stale)]);
        let remove = steps.expect("a keyed provider comes first").remove(3);
        assert_eq!((remove.kind, remove.key.as_str(), remove.values), (Rotation::Remove, "key1", 3));
        assert!(!remove.next && remove.config.contains("key2") && !remove.config.contains("key1"));
    }
}
