//! The state of the Encryption view.

pub mod configuration;
pub mod excerpt;

use std::rc::Rc;

use i18n::{Msg, msg};
use protocol::lesson::EncryptionTab;
use protocol::query::encryption::{Encryption, Migration, StoredState};
use protocol::query::{Form, Layer, Written};

use crate::components::api_server::SelectedServer;

/// What is selected and being edited in the Encryption view.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct EncryptionSelection {
    /// The open tab.
    pub tab: EncryptionTab,
    /// The configuration being edited.
    pub draft: Option<Rc<str>>,
    /// The keys that the user chose to compare.
    pub compared: [Option<Rc<[u8]>>; 2],
    /// The search for a key to compare.
    pub compare_search: Option<String>,
}

/// A change to the [`EncryptionSelection`].
#[derive(Clone)]
pub enum EncryptionAction {
    /// Selects a tab.
    Tab(EncryptionTab),
    /// Starts, changes or ends the edit of the configuration.
    Draft(Option<Rc<str>>),
    /// Shows a key's value on one side, or returns that side to the automatic choice.
    Compare(usize, Option<Rc<[u8]>>),
    /// Sets the search for a key to compare.
    CompareSearch(String),
}

impl EncryptionSelection {
    /// Applies an action.
    pub fn apply(&mut self, action: EncryptionAction) {
        match action {
            EncryptionAction::Tab(tab) => self.tab = tab,
            EncryptionAction::Draft(text) => self.draft = text,
            EncryptionAction::Compare(side, key) => (self.compared[side], self.compare_search) = (key, None),
            EncryptionAction::CompareSearch(text) => self.compare_search = Some(text),
        }
    }

    /// Returns the keys of the two compared values: the user's choices, or else what the followed command has
    /// `written` and the engine's examples.
    pub fn compared_keys(&self, e: &Encryption, written: Option<&Written>) -> [Option<Rc<[u8]>>; 2] {
        let example = |i: usize| e.examples.get(i).map(|key| Rc::from(key.as_slice()));
        let other_than =
            |key: &Rc<[u8]>, order: [usize; 2]| order.into_iter().filter_map(example).find(|e| e != key);
        // A deleted key has no value, and an example keeps its place.
        let written =
            written.filter(|written| written.revision.is_some() && !e.examples.contains(&written.key));
        let written = written.map(|written| Rc::from(written.key.as_slice()));
        let [first, second] = self.compared.clone();
        match [first.or(written.filter(|key| Some(key) != second.as_ref())), second] {
            [None, None] => [example(0).or(e.fallback.as_deref().map(Rc::from)), example(1)],
            [Some(key), None] => [Some(key.clone()), other_than(&key, [1, 0])],
            [None, Some(key)] => [other_than(&key, [0, 1]), Some(key)],
            both => both,
        }
    }
}

/// Returns the newest revision of a key that is stored as plaintext, if its current value is encrypted.
pub fn exposed_revision(key: &protocol::query::Key) -> Option<i64> {
    trace::provider_and_key(&key.newest()?.prefix)?;
    key.history.iter().rfind(|row| row.is_object).map(|row| row.mod_revision)
}

/// Says why a stored value is as it is, if the configuration would suggest otherwise.
pub fn remark(e: &Encryption, key: &[u8], layer: &Layer) -> Option<Msg> {
    let groups = e.stored.as_ref()?.iter();
    let groups = groups.filter(|group| !group.key_prefix.is_empty() && key.starts_with(&group.key_prefix));
    let is_encrypted = layer.form == Form::Stored;
    let key_id = layer.parts.iter().find(|part| part.name == "keyID");
    let key_id = key_id.and_then(|part| layer.data.get(part.start as usize..part.end as usize));
    let matching = groups.filter(|group| match is_encrypted {
        true => {
            layer.data.starts_with(group.prefix.as_bytes())
                && key_id.is_none_or(|id| id == group.key_id.as_bytes())
        }
        false => !group.is_encrypted(),
    });
    // The name of one key can start with that of another, and only the layer's own name is then the whole prefix.
    match (matching.min_by_key(|group| group.prefix != layer.name).map(|group| group.state), is_encrypted) {
        (Some(StoredState::Stale), true) => Some(msg::ENCRYPTION_VALUE_STALE),
        (Some(StoredState::Stale), false) => Some(msg::ENCRYPTION_VALUE_PENDING),
        (None | Some(StoredState::Current), false) if !e.encrypted_resources().is_empty() => {
            Some(msg::ENCRYPTION_VALUE_UNCOVERED)
        }
        _ => None,
    }
}

/// Returns the resources that have stale values, such as `secrets` or `toys.example.com`.
fn stale_resources(e: &Encryption) -> Vec<&str> {
    let stale = e.stored.iter().flatten().filter(|s| s.state == StoredState::Stale);
    let mut names: Vec<&str> = stale.map(|s| s.resource.as_str()).collect();
    names.dedup();
    names
}

/// Returns the command that creates a StorageVersionMigration for each resource with stale values and no unfinished
/// one, or `None` if there is none or that would not rewrite them all.
pub fn migration_command(server: &SelectedServer, e: &Encryption) -> Option<String> {
    let waiting = e.migrations.iter().filter(|(_, state)| !matches!(state, Migration::Unfinished(_)));
    let names: Vec<&str> = waiting.map(|(name, _)| name.as_str()).collect();
    if names.is_empty() || e.migrations.iter().any(|(_, state)| *state == Migration::Impossible) {
        return None;
    }
    let create = |name: &str| {
        let (resource, group) = name.split_once('.').unwrap_or((name, ""));
        format!(
            "echo '{{apiVersion: storagemigration.k8s.io/v1, kind: StorageVersionMigration, \
             metadata: {{generateName: {resource}-}}, spec: {{resource: {{group: \"{group}\", resource: {resource}}}}}}}' \
             | {}create -f -",
            server.address("kubectl ")
        )
    };
    Some(names.into_iter().map(create).collect::<Vec<_>>().join("; "))
}

/// Returns the command that writes every resource with stale values again, or `None` if there is none.
pub fn rewrite_command(server: &SelectedServer, e: &Encryption) -> Option<String> {
    let names = stale_resources(e);
    let list = Some(names.join(",")).filter(|list| !list.is_empty())?;
    // `replace` also rewrites the last-applied annotation, after which a Pod can no longer be applied.
    let kubectl = server.address("kubectl ");
    Some(match names.contains(&"pods") {
        true => format!("{kubectl}annotate {list} --all --all-namespaces --overwrite rewritten=$(date +%s)"),
        false => format!("{kubectl}get {list} --all-namespaces -o json | {kubectl}replace -f -"),
    })
}

#[cfg(test)]
mod tests {
    use protocol::query::encryption::{EncryptionRule, StoredValues};

    use super::*;

    #[test]
    fn the_followed_write_leads_unless_it_is_an_example() {
        let keys = |examples: &[&str], key: &str, revision| {
            let examples = examples.iter().map(|key| key.as_bytes().to_vec()).collect();
            let e = Encryption { examples, fallback: Some(b"any".into()), ..Encryption::default() };
            let keys = EncryptionSelection::default()
                .compared_keys(&e, Some(&Written { key: key.into(), revision }));
            keys.iter().flatten().map(|key| i18n::key_text(key)).collect::<Vec<_>>()
        };
        assert_eq!(keys(&[], "web", Some(7)), ["web"]);
        assert_eq!(keys(&["old", "new"], "web", Some(7)), ["web", "new"]);
        assert_eq!(keys(&["old", "new"], "new", Some(7)), ["old", "new"]);
        assert_eq!(keys(&[], "web", None), ["any"]);
    }

    #[test]
    fn plaintext_is_explained_only_while_encryption_is_on() {
        let plain = Layer { form: Form::Protobuf, ..Layer::default() };
        let mut e = Encryption { stored: Some(Vec::new()), ..Encryption::default() };
        assert_eq!(remark(&e, b"/secrets/a", &plain), None);
        let prefixes = vec!["k8s:enc:aescbc:v1:key1:".into()];
        e.rules.push(EncryptionRule { resource: "secrets".into(), prefixes });
        let stale =
            StoredValues { key_prefix: b"/secrets/".into(), state: StoredState::Stale, ..Default::default() };
        e.stored = Some(vec![stale]);
        assert_eq!(remark(&e, b"/secrets/a", &plain), Some(msg::ENCRYPTION_VALUE_PENDING));
        assert_eq!(remark(&e, b"/pods/a", &plain), Some(msg::ENCRYPTION_VALUE_UNCOVERED));
    }
}
