//! The keys of a backup at one revision, and how the user selects some of them.

use crate::Backup;
use crate::past::{Past, compacted};
use apimachinery::catalog;
use apimachinery::types::OrZero;
use indexmap::IndexMap;
use inspect::database::{Classifier, Group, History, IndexedRow};
use inspect::snapshot::{Decrypter, LookupError};
use protocol::backup::{Identity, ValueError};
use wire::mvccpb::KeyValue;

/// A key with its last value at or before a revision.
#[derive(Clone, Copy)]
pub struct Entry<'a> {
    /// All rows of the key.
    pub history: History<'a>,
    /// The last put; `None` if the key was deleted and only its tombstone has survived a compaction.
    pub put: Option<&'a IndexedRow>,
    /// The revision that deleted the key, unless it exists.
    pub deleted: Option<i64>,
}

impl<'a> Entry<'a> {
    /// Returns the value of a key that exists.
    pub fn live(&self) -> Option<&'a IndexedRow> {
        self.put.filter(|_| self.deleted.is_none())
    }
}

/// Which keys to work on. An empty field selects all, and a key must match every field.
#[derive(Clone, Debug, Default)]
pub struct Selection {
    /// The start of the key.
    pub prefix: Vec<u8>,
    /// Each includes its own Namespace object.
    pub namespaces: Vec<String>,
    /// As in [`Identity::resource`]; see [`State::resources_named`].
    pub resources: Vec<String>,
    /// Single objects, each by its resource and its name.
    pub names: Vec<(String, String)>,
    /// Whole keys.
    pub keys: Vec<Vec<u8>>,
    /// Whether `namespaces` lets the objects pass that are in none, other than Namespaces, as kubectl's `-n` does.
    pub keeps_cluster_scoped: bool,
}

impl Selection {
    /// Reports whether the namespaces, the resources and the names select a key.
    pub(crate) fn includes(&self, group: &Group) -> bool {
        let namespace = if *group.resource == *b"namespaces" { group.name } else { group.namespace };
        let allows = |names: &[String], own: &[u8]| {
            names.is_empty() || names.iter().any(|name| name.as_bytes() == own)
        };
        let is_named = |(resource, name): &(String, String)| {
            *resource.as_bytes() == *group.resource && name.as_bytes() == group.name
        };
        (allows(&self.namespaces, namespace) || self.keeps_cluster_scoped && namespace.is_empty())
            && allows(&self.resources, &group.resource)
            && (self.names.is_empty() || self.names.iter().any(is_named))
    }
}

/// A backup as of one revision.
pub struct State<'a> {
    /// The file.
    pub backup: &'a Backup,
    /// The keys to its encrypted values.
    pub decrypter: &'a Decrypter,
    /// The revision that is read.
    pub revision: i64,
    pub(crate) classifier: Classifier<'a>,
}

impl Backup {
    /// Returns the state at a revision, by default the latest.
    ///
    /// # Errors
    /// etcd's, if the revision has been compacted or is in the file's future.
    pub fn state<'a>(
        &'a self,
        revision: Option<i64>,
        decrypter: &'a Decrypter,
    ) -> Result<State<'a>, LookupError> {
        let summary = &self.snapshot.summary;
        let revision = match revision.unwrap_or(summary.revision) {
            revision if revision > summary.revision => return Err(LookupError::Future),
            revision if revision < summary.compacted => return Err(LookupError::Compacted),
            revision => revision,
        };
        let classifier = Classifier::new(self.snapshot.model.index());
        Ok(State { backup: self, decrypter, revision, classifier })
    }
}

impl<'a> State<'a> {
    /// Returns a key's entry, unless it was created later or its deletion has been compacted.
    fn entry(&self, history: History<'a>) -> Option<Entry<'a>> {
        let last = history.rows().rfind(|row| row.revision <= self.revision)?;
        Some(match last.is_tombstone() {
            true => Entry { history, put: history.previous(last), deleted: Some(last.revision) },
            false => Entry { history, put: Some(last), deleted: None },
        })
    }

    /// Returns the entry of one key.
    pub fn find(&self, key: &[u8]) -> Option<Entry<'a>> {
        self.entry(self.backup.snapshot.model.index().history(key)?)
    }

    /// Iterates in key order over the selected keys, both live and deleted.
    pub fn entries(&self, selection: &Selection) -> impl Iterator<Item = Entry<'a>> {
        let is_selected = move |History { key, .. }: &History| {
            (selection.keys.is_empty() || selection.keys.iter().any(|own| own == key))
                && selection.includes(&self.group(key))
        };
        let all = self.backup.snapshot.model.index().histories(&selection.prefix);
        all.filter(is_selected).filter_map(|history| self.entry(history))
    }

    /// Returns the resources that kubectl would take a name for, such as `deploy`, `Widget` or the category `all`. A
    /// resource that is not built in is known only if the file has a key of it.
    pub async fn resources_named(&self, name: &str) -> Vec<String> {
        if let Some(built_in) = catalog::lookup_in(catalog::all().iter(), name) {
            return vec![built_in.resource.clone()];
        }
        let name = name.to_lowercase();
        let in_category = catalog::all().iter().filter(|known| known.categories.contains(&name));
        let mut found: Vec<String> = in_category.map(|known| known.resource.clone()).collect();
        let keys = self.backup.snapshot.model.index().histories(b"").map(|history| history.key);
        let stored: IndexMap<_, _> = keys.map(|key| (self.group(key).resource, key)).collect();
        for (resource, key) in stored {
            let (resource, definition) = (String::from_utf8_lossy(&resource), self.definition(key).await);
            let (plural, group) = resource.split_once('.').unwrap_or((&resource, ""));
            let own = definition.as_ref().or_zero().spec().names();
            let mut words =
                [plural, own.singular()].into_iter().chain(own.short_names()).chain(own.categories());
            if words.any(|word| word == name || format!("{word}.{group}") == name)
                || own.kind().to_lowercase() == name
                || self.group(key).removed().is_some_and(|removed| removed.is_called(&name))
            {
                found.push(resource.to_string());
            }
        }
        found
    }

    /// Reports whether the file was salvaged, and the entry's put may not be its key's last value.
    pub fn is_uncertain(&self, entry: &Entry) -> bool {
        let salvage = self.backup.snapshot.salvage.as_ref();
        salvage.zip(entry.put).is_some_and(|(salvage, put)| salvage.is_uncertain(entry.history, put))
    }

    /// Says what a key stands for.
    pub fn identity(&self, key: &[u8]) -> Identity {
        self.classifier.identity(key)
    }

    pub(crate) fn group<'k>(&self, key: &'k [u8]) -> Group<'k> {
        self.classifier.group(key)
    }

    /// Reports whether a key is outside every cluster's `--etcd-prefix`, except for that of the compactor.
    pub(crate) fn is_foreign(&self, key: &[u8]) -> bool {
        self.group(key).root.is_none() && key != b"compact_rev_key"
    }

    /// Returns the `--etcd-prefix` of the first Kubernetes cluster in the file, with a slash.
    pub(crate) fn root(&self) -> Option<&'a [u8]> {
        let keys = self.backup.snapshot.model.index().histories(b"").map(|history| history.key);
        keys.filter(|key| key.ends_with(b"/namespaces/kube-system")).find_map(|key| self.group(key).root)
    }
}

impl Past for State<'_> {
    fn classifier(&self) -> &Classifier<'_> {
        &self.classifier
    }

    fn decrypter(&self) -> &Decrypter {
        self.decrypter
    }

    fn put_at(&self, key: &[u8], at: i64) -> Option<i64> {
        Some(self.find(key)?.history.put_at(Some(at))?.revision)
    }

    fn last_put(&self, key: &[u8]) -> Option<i64> {
        Some(self.find(key)?.put?.revision)
    }

    async fn read(&self, key: &[u8], at: i64) -> Result<KeyValue, ValueError> {
        let row = self.find(key).and_then(|entry| entry.history.put_at(Some(at)));
        self.backup.read(row.ok_or_else(compacted)?).await
    }
}
