//! Plans a key rotation.
//!
//! A server can read only what was encrypted with one of its own keys. So each step is finished on every server
//! before the next begins:
//!
//! ```text
//!   start     add        promote    rewrite    remove
//!   key1      key1       key2       key2       key2       ◀ encrypts
//!             key2       key1       key1                  ◀ only decrypts
//! ```

use apimachinery::json::Json;
use apimachinery::{json, yaml};
use protocol::query::encryption::ActionState::{self, Available, Done, Premature, Unavailable};
use protocol::query::encryption::{
    Rotation, RotationAction, RotationStep, SECRET, StoredState, StoredValues, count,
};
use std::cmp::Reverse;

/// The EncryptionConfiguration of an API server.
pub(crate) struct ServerConfig {
    pub text: String,
    /// The server is running but not ready. No ready server is restarted until it is.
    pub starting: bool,
}

/// The keys of a configuration's first provider.
struct Keyring {
    config: Json,
    provider: &'static str,
    keys: Vec<Json>,
}

fn keys_path(provider: &str) -> String {
    format!("resources[0].providers[0].{provider}.keys")
}

fn name(key: &Json) -> &str {
    key.str_at("name")
}

/// Returns the numeric suffix of a key name, or 0.
fn number(name: &str) -> u32 {
    let digits = name.len() - name.trim_end_matches(|c: char| c.is_ascii_digit()).len();
    name[name.len() - digits..].parse().unwrap_or(0)
}

impl Keyring {
    /// Returns `None` if the first provider has no keys.
    fn parse(text: &str) -> Option<Keyring> {
        let config = yaml::to_json(text.as_bytes()).ok()?;
        let has_keys = |provider: &&str| !config.items_at(&keys_path(provider)).is_empty();
        let provider = ["aescbc", "aesgcm", "secretbox"].into_iter().find(has_keys)?;
        Some(Keyring { keys: config.items_at(&keys_path(provider)).to_vec(), config, provider })
    }

    /// Returns the text of the configuration with other keys.
    fn with<'a>(&self, keys: impl IntoIterator<Item = &'a Json>) -> String {
        let mut config = self.config.clone();
        config.set_at(&keys_path(self.provider), Json::from_iter(keys.into_iter().cloned()));
        yaml::from_json(&config)
    }

    fn has(&self, key: &Json) -> bool {
        self.keys.contains(key)
    }

    fn encrypts_with(&self, key: &Json) -> bool {
        self.keys[0] == *key
    }

    fn without<'a>(&'a self, key: &'a Json) -> impl Iterator<Item = &'a Json> {
        self.keys.iter().filter(move |other| *other != key)
    }

    /// Reports whether the two differ only in which keys they list, and in their order.
    fn is_compatible(&self, other: &Keyring) -> bool {
        let conflicts = |key: &Json| !other.has(key) && other.keys.iter().any(|k| name(k) == name(key));
        self.with([]) == other.with([]) && !self.keys.iter().any(conflicts)
    }
}

/// Returns the steps that rotate the key of the first provider. `stored` is as the `selected` server reads it.
/// If it is unknown, no step is offered.
///
/// Returns `None` if that provider has no keys, or if the servers differ in more than the list of keys.
pub(super) fn plan(
    servers: &[ServerConfig],
    selected: usize,
    stored: Option<&[StoredValues]>,
) -> Option<Vec<RotationStep>> {
    let rings: Vec<Keyring> =
        servers.iter().map(|server| Keyring::parse(&server.text)).collect::<Option<_>>()?;
    if !rings.iter().all(|a| rings.iter().all(|b| a.is_compatible(b))) {
        return None;
    }
    let keys = || rings.iter().flat_map(|ring| &ring.keys);
    let newest = keys().min_by_key(|key| Reverse(number(name(key))))?;
    let generated =
        json!({"name": (format!("key{}", number(name(newest)).saturating_add(1))), "secret": SECRET});
    // With only one key, the steps refer to the key that will be added.
    let (new, old) = keys().rfind(|key| *key != newest).map_or((&generated, newest), |old| (newest, old));

    let is_known = stored.is_some();
    let count = |matches: &dyn Fn(&StoredValues) -> bool| count(stored.unwrap_or_default(), matches);
    let prefix = |key| format!("k8s:enc:{}:v1:{}:", rings[0].provider, name(key));
    let stale = count(&|group| group.state == StoredState::Stale);
    let lost = count(&|group| group.prefix == prefix(old));
    let unreadable = |group: &StoredValues| group.state == StoredState::Unreadable;
    // No step of a rotation helps a value whose key is gone.
    let orphaned = count(&|group| unreadable(group) && keys().all(|key| group.prefix != prefix(key)));

    let starting = servers.iter().any(|server| server.starting);
    let action = |server, state: ActionState, config, waits| RotationAction {
        server,
        config,
        state: if (waits || !is_known) && state != Done { Unavailable } else { state },
    };
    let on_each = |change: &dyn Fn(&Keyring) -> (ActionState, String)| -> Vec<RotationAction> {
        let changes = rings.iter().map(change).enumerate();
        // A server that lacks a key never becomes ready, so its own configuration must remain changeable.
        let waits = |server: usize| starting && !servers[server].starting;
        changes.map(|(server, (state, config))| action(server, state, config, waits(server))).collect()
    };
    let rewrite = |state| vec![action(selected, state, String::new(), starting)];

    // If encryption was just enabled, the existing values must be encrypted before any rotation.
    if *new == generated && stale > 0 {
        let (key, actions) = (name(old).to_owned(), rewrite(Available));
        return Some(vec![RotationStep {
            kind: Rotation::Rewrite,
            key,
            actions,
            next: true,
            values: Some(stale),
        }]);
    }
    let added = rings.iter().all(|ring| ring.has(new));
    let promoted = rings.iter().all(|ring| ring.encrypts_with(new));
    let next = match (added, promoted) {
        (false, _) => Rotation::Add,
        (true, false) => Rotation::Promote,
        _ if stale > 0 || lost > 0 => Rotation::Rewrite,
        _ => Rotation::Remove,
    };
    let state = |done, possible, safe| match (done, possible, safe) {
        (true, ..) => Done,
        (_, false, _) => Unavailable,
        (_, _, true) => Available,
        (_, _, false) => Premature,
    };
    let add = on_each(&|ring| (state(ring.has(new), true, true), ring.with(ring.without(new).chain([new]))));
    let promote = on_each(&|ring| {
        (
            state(ring.encrypts_with(new), ring.has(new), added),
            ring.with([new].into_iter().chain(ring.without(new))),
        )
    });
    let remove = on_each(&|ring| {
        (state(!ring.has(old), ring.encrypts_with(new), promoted), ring.with(ring.without(old)))
    });
    let rewrites = rings[selected].encrypts_with(new);
    let behind = if rewrites {
        stale + count(&|group| unreadable(group) && group.prefix != prefix(new))
    } else {
        count(&|group| !group.resource.is_empty() && group.prefix != prefix(new))
    };
    let step = |kind, key, actions, values| RotationStep {
        kind,
        key: name(key).to_owned(),
        actions,
        next: is_known && orphaned == 0 && kind == next,
        values: is_known.then_some(values),
    };
    Some(vec![
        step(Rotation::Add, new, add, 0),
        step(Rotation::Promote, new, promote, 0),
        step(Rotation::Rewrite, new, rewrite(state(false, rewrites && stale > 0, added)), behind),
        step(Rotation::Remove, old, remove, lost),
    ])
}

#[cfg(test)]
mod tests {
    use super::*;

    fn config(keys: &[&str]) -> ServerConfig {
        let keys: String =
            keys.iter().map(|k| format!("      - name: {k}\n        secret: eA==\n")).collect();
        let text = format!(
            "resources:\n- resources: [secrets]\n  providers:\n  - aescbc:\n      keys:\n{keys}  - identity: {{}}\n"
        );
        ServerConfig { text, starting: false }
    }

    fn stored(key: &str, count: u32, state: StoredState) -> StoredValues {
        StoredValues { prefix: format!("k8s:enc:aescbc:v1:{key}:"), count, state, ..StoredValues::default() }
    }

    fn next(keys: &[&str], stored: &[StoredValues]) -> (Rotation, String, u32) {
        let steps = plan(&[config(keys)], 0, Some(stored)).expect("a keyed provider comes first");
        let next: Vec<&RotationStep> = steps.iter().filter(|s| s.next).collect();
        assert_eq!(next.len(), 1);
        assert_eq!(next[0].actions[0].state, Available);
        (next[0].kind, next[0].key.clone(), next[0].values.unwrap())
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
            let steps = plan(&[config(keys)], 0, Some(&[])).expect("a keyed provider comes first");
            assert_eq!(steps.iter().map(|s| &s.key).collect::<Vec<_>>(), ["key2", "key2", "key2", "key1"]);
        }
    }

    #[test]
    fn early_removal_counts_unreadable_values() {
        let steps = plan(&[config(&["key2", "key1"])], 0, Some(&[stored("key1", 3, StoredState::Stale)]));
        let remove = steps.expect("a keyed provider comes first").remove(3);
        assert_eq!((remove.kind, remove.key.as_str(), remove.values.unwrap()), (Rotation::Remove, "key1", 3));
        let config = &remove.actions[0].config;
        assert!(!remove.next && config.contains("key2") && !config.contains("key1"));
    }

    #[test]
    fn no_step_is_recommended_while_the_key_of_a_value_is_missing() {
        let orphans = [stored("key1", 3, StoredState::Unreadable)];
        let steps = plan(&[config(&["key3", "key2"])], 0, Some(&orphans)).unwrap();
        assert_eq!((steps[2].kind, steps[2].values), (Rotation::Rewrite, Some(3)));
        assert!(steps.iter().all(|step| !step.next));
    }

    /// Returns the next step, and the state of each step on the two servers.
    fn states(first: &[&str], second: &[&str]) -> (Rotation, Vec<Vec<ActionState>>) {
        let steps = plan(&[config(first), config(second)], 0, Some(&[]))
            .expect("the servers differ only in their keys");
        let changes = steps.iter().filter(|step| step.kind != Rotation::Rewrite);
        let states = changes.map(|step| step.actions.iter().map(|action| action.state).collect()).collect();
        (steps.iter().find(|step| step.next).unwrap().kind, states)
    }

    #[test]
    fn every_server_finishes_a_step_before_the_next() {
        let (added, promoted) = (&["key1", "key2"], &["key2", "key1"]);
        let expect = |next, states: [[ActionState; 2]; 3]| (next, states.map(Vec::from).to_vec());
        assert_eq!(
            states(added, &["key1"]),
            expect(Rotation::Add, [[Done, Available], [Premature, Unavailable], [Unavailable, Unavailable]])
        );
        assert_eq!(
            states(promoted, added),
            expect(Rotation::Promote, [[Done, Done], [Done, Available], [Premature, Unavailable]])
        );
        assert_eq!(
            states(&["key2"], promoted),
            expect(Rotation::Remove, [[Done, Done], [Done, Done], [Done, Available]])
        );
    }

    #[test]
    fn a_rewrite_is_premature_while_a_server_lacks_the_key() {
        let servers = [config(&["key2", "key1"]), config(&["key1"])];
        let steps = plan(&servers, 0, Some(&[stored("key1", 3, StoredState::Stale)])).unwrap();
        assert_eq!((steps[2].kind, steps[2].actions[0].state), (Rotation::Rewrite, Premature));
    }

    #[test]
    fn a_key_is_copied_from_the_server_that_has_it() {
        let steps = plan(&[config(&["key1", "key2"]), config(&["key1"])], 0, Some(&[])).unwrap();
        assert_eq!(steps[0].actions[1].config.matches("secret: eA==").count(), 2);
    }

    #[test]
    fn servers_with_different_secrets_have_no_plan() {
        let other = ServerConfig { text: config(&["key1"]).text.replace("eA==", "eQ=="), starting: false };
        assert_eq!(plan(&[config(&["key1"]), other], 0, Some(&[])), None);
    }
}
