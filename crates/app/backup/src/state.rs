//! The keys of a backup at one revision, and how the user selects some of them.

use crate::Backup;
use apimachinery::catalog::{self, Gvk, Resource};
use apimachinery::json::Json;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use inspect::database::{Classifier, Group, History, Row};
use inspect::snapshot::{Decrypter, LookupError};
use protocol::backup::{Identity, ValueError};
use storage::{Codec, MediaType};
use wire::mvccpb::KeyValue;

/// A key with its last value at or before a revision.
#[derive(Clone, Copy)]
pub struct Entry<'a> {
    /// All rows of the key.
    pub history: History<'a>,
    /// The last put; `None` if the key was deleted and only its tombstone has survived a compaction.
    pub put: Option<&'a Row>,
    /// The revision that deleted the key, unless it exists.
    pub deleted: Option<i64>,
}

impl<'a> Entry<'a> {
    /// Returns the value of a key that exists.
    pub fn live(&self) -> Option<&'a Row> {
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
    /// As kubectl takes them: `deploy`, `deployments.apps`, `widgets`.
    pub resources: Vec<String>,
}

/// One of [`Selection::resources`].
enum ResourceName {
    BuiltIn(&'static Resource),
    /// It may lack its group, or be a regular singular.
    Other(String),
}

impl ResourceName {
    fn resolve(name: &str) -> ResourceName {
        let built_in = catalog::lookup_in(catalog::all().iter(), name);
        built_in.map_or_else(|| ResourceName::Other(name.to_lowercase()), ResourceName::BuiltIn)
    }

    fn matches(&self, resource: &[u8]) -> bool {
        let plural = resource.split(|byte| *byte == b'.').next().unwrap_or_default();
        match self {
            ResourceName::BuiltIn(built_in) => built_in.resource.as_bytes() == resource,
            ResourceName::Other(name) => {
                [Some(resource), Some(plural), plural.strip_suffix(b"s")].contains(&Some(name.as_bytes()))
            }
        }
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
    classifier: Classifier<'a>,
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
        let resources: Vec<_> = selection.resources.iter().map(|name| ResourceName::resolve(name)).collect();
        let is_selected = move |history: &History| {
            let group = self.group(history.key);
            let namespace = if *group.resource == *b"namespaces" { group.name } else { group.namespace };
            let namespaces = &selection.namespaces;
            (namespaces.is_empty() || namespaces.iter().any(|name| name.as_bytes() == namespace))
                && (resources.is_empty() || resources.iter().any(|name| name.matches(&group.resource)))
        };
        let all = self.backup.snapshot.model.index().histories(&selection.prefix);
        all.filter(is_selected).filter_map(|history| self.entry(history))
    }

    /// Says what a key stands for.
    pub fn identity(&self, key: &[u8]) -> Identity {
        self.classifier.identity(key)
    }

    pub(crate) fn group<'k>(&self, key: &'k [u8]) -> Group<'k> {
        self.classifier.group(key)
    }

    /// Reports whether a key holds an object that has an API, unlike another application's key or a master lease.
    pub(crate) fn is_object(&self, group: &Group) -> bool {
        group.root.is_some() && !matches!(&*group.resource, b"masterleases" | b"peerserverleases" | b"ranges")
    }

    /// Returns the `--etcd-prefix` of the first Kubernetes cluster in the file, with a slash.
    pub(crate) fn root(&self) -> Option<&'a [u8]> {
        let keys = self.backup.snapshot.model.index().histories(b"").map(|history| history.key);
        keys.filter(|key| key.ends_with(b"/namespaces/kube-system")).find_map(|key| self.group(key).root)
    }

    /// Decodes the last value of the key `path` below `root`, even if it has been deleted since.
    pub(crate) async fn last_object(&self, root: &[u8], path: &str) -> Option<Json> {
        let row = self.find(&[root, path.as_bytes()].concat())?.put?;
        self.served_object(&self.backup.read(row).await.ok()?).ok()
    }

    /// Decodes an object, and converts it if the API does not serve its stored version. A CustomResourceDefinition is
    /// still stored as `v1beta1`.
    pub(crate) fn served_object(&self, kv: &KeyValue) -> Result<Json, ValueError> {
        let object = self.decrypter.object(kv)?;
        let stored = Gvk::of_json(&object);
        let served =
            catalog::enabled().filter(|known| known.group == stored.group && known.kind == stored.kind);
        let Some(preferred) = served.clone().next() else { return Ok(object) };
        if served.clone().any(|known| known.version == stored.version) {
            return Ok(object);
        }
        let codec = Codec::Typed { hub: preferred.gvk(), stored, media: MediaType::Protobuf };
        Ok(codec.decode(&self.decrypter.decrypt(kv)?).map_err(ValueError::Invalid)?.to_json())
    }

    /// Returns the definition of a key's custom resource, if it has a readable one.
    pub(crate) async fn definition(&self, key: &[u8]) -> Option<CustomResourceDefinition> {
        let group = self.group(key);
        let name = str::from_utf8(&group.resource).ok().filter(|name| name.contains('.'))?;
        let path = format!("apiextensions.k8s.io/customresourcedefinitions/{name}");
        CustomResourceDefinition::from_json(&self.last_object(group.root?, &path).await?).ok()
    }
}
