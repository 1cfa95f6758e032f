//! The state of the Encryption view.

pub mod configuration;
pub mod excerpt;

use std::rc::Rc;

use protocol::lesson::EncryptionTab;
use protocol::query::encryption::{Encryption, Migration, StoredState};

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

    /// Returns the keys of the two compared values: the user's choices, or else the engine's `examples`.
    pub fn compared_keys(&self, examples: &[Vec<u8>]) -> [Option<Rc<[u8]>>; 2] {
        let example = |i: usize| examples.get(i).map(|key| Rc::from(key.as_slice()));
        let other_than =
            |key: &Rc<[u8]>, order: [usize; 2]| order.into_iter().filter_map(example).find(|e| e != key);
        match &self.compared {
            [None, None] => [example(0), example(1)],
            [Some(key), None] => [Some(key.clone()), other_than(key, [1, 0])],
            [None, Some(key)] => [other_than(key, [0, 1]), Some(key.clone())],
            both => both.clone(),
        }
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
