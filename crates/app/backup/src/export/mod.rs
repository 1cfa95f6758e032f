//! Turns stored objects into manifests that bring them back into a real cluster.
//!
//! A stored object cannot be applied as it is. It has a UID and a `resourceVersion`, its address may be taken, and the
//! garbage collector deletes it at once if it names an owner by a UID that no longer exists.

mod clean;
mod omit;
mod order;
mod undelete;

use crate::file::batches;
use crate::past::{self, Past};
use crate::{Entry, Selection, State};
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::managedfields::{Duplicates, Shape, validate};
use apimachinery::object::Struct;
use apimachinery::types::OrZero;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use apimachinery::types::corev1::Service;
use explain::compare::Decrypt;
use futures::FutureExt;
use indexmap::{IndexMap, IndexSet};
use inspect::database::{History, IndexedRow};
use inspect::later::LostFields;
use mvcc::Store;
use protocol::backup::{ExportReport, Failure, Identity, Note, OldObject, Omission, ValueError};
use std::collections::BTreeMap;
use wire::mvccpb::KeyValue;

/// The API server's limit for all annotations of an object, in bytes.
const MAX_ANNOTATIONS: usize = 256 << 10;

/// What an export is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// To be applied to a cluster.
    Applicable,
    /// To be read: every selected value, with all its fields.
    AsStored,
}

/// What to export.
#[derive(Default)]
pub struct Objects<'a> {
    /// The objects.
    pub entries: Vec<Entry<'a>>,
    /// The keys that would be among the deleted `entries`, had they not been created again. They are only reported.
    pub existing_again: Vec<&'a [u8]>,
    /// The keys that seem to belong to a selected namespace, but do not have Kubernetes' layout. They are reported as
    /// failures.
    pub missed: Vec<&'a [u8]>,
    /// The number of the other keys outside Kubernetes' etcd prefix.
    pub foreign_keys: u64,
}

impl<'a> Objects<'a> {
    /// Takes the live ones among `entries`, or the deleted ones.
    pub fn among(state: &State, entries: impl Iterator<Item = Entry<'a>>, deleted: bool) -> Objects<'a> {
        let (entries, others): (Vec<_>, Vec<_>) =
            entries.partition(|entry| entry.deleted.is_some() == deleted);
        let was_deleted = |history: &History| {
            history.rows().any(|row| row.is_tombstone() && row.revision <= state.revision)
        };
        let recreated =
            others.iter().map(|entry| entry.history).filter(|history| deleted && was_deleted(history));
        Objects {
            entries,
            existing_again: recreated.map(|history| history.key).collect(),
            ..Objects::default()
        }
    }

    /// Takes the selected keys that are live, or the deleted ones.
    pub fn selected(state: &State<'a>, selection: &Selection, deleted: bool) -> Objects<'a> {
        let mut objects = Objects::among(state, state.entries(selection), deleted);
        objects.note_foreign(state, selection, |entry| entry.deleted.is_some() == deleted);
        objects
    }

    /// Records the keys that a selection of namespaces passes over, because they are outside Kubernetes' etcd prefix,
    /// or nested deeper in it than an object. An aggregated API server can store namespaced objects there, as
    /// OpenShift's does. `is_wanted` says whether a key would otherwise be exported.
    pub fn note_foreign(
        &mut self,
        state: &State<'a>,
        selection: &Selection,
        is_wanted: impl Fn(&Entry<'a>) -> bool,
    ) {
        if selection.namespaces.is_empty() {
            return;
        }
        let plurals = selection.resources.iter().filter_map(|resource| resource.split('.').next());
        let under_prefix = Selection { prefix: selection.prefix.clone(), ..Selection::default() };
        for key in state.entries(&under_prefix).filter(is_wanted).map(|entry| entry.history.key) {
            let names =
                |name: &str| key.split(|byte| *byte == b'/').any(|segment| segment == name.as_bytes());
            let names_selection = || {
                selection.namespaces.iter().any(|namespace| names(namespace))
                    && (selection.resources.is_empty() || plurals.clone().any(names))
            };
            let (group, is_foreign) = (state.group(key), state.is_foreign(key));
            let is_nested = group.root.is_some() && group.name.contains(&b'/');
            if (is_foreign || is_nested) && !selection.includes(&group) && names_selection() {
                self.missed.push(key);
            } else if is_foreign {
                self.foreign_keys += 1;
            }
        }
    }

    /// Reports whether an export would have nothing to write or to say.
    pub fn is_empty(&self) -> bool {
        self.entries.is_empty() && self.existing_again.is_empty() && self.missed.is_empty()
    }
}

/// One exported object.
pub struct Manifest {
    /// What it is.
    pub object: Identity,
    /// A YAML document. Comments at its start name the fields that were removed.
    pub yaml: String,
}

/// The state of an export.
struct Exporter<'a, P> {
    past: &'a P,
    form: Form,
    /// The definitions of the selected custom resources, by name.
    definitions: IndexMap<String, Option<CustomResourceDefinition>>,
    /// The names of the definitions that have been written.
    written_definitions: IndexSet<String>,
    /// The namespaces and names of the Services so far that have a selector.
    selecting_services: IndexSet<(String, String)>,
    left_out: BTreeMap<Omission, Vec<Identity>>,
    notes: BTreeMap<Note, Vec<Identity>>,
}

/// Passes the object of each entry to `write`, in an order in which they can be applied.
///
/// # Errors
/// The first error of `write`. A value that cannot be read is only reported.
pub async fn export<'a>(
    state: &State<'a>,
    Objects { entries, existing_again, missed, foreign_keys }: &Objects<'a>,
    form: Form,
    write: &mut dyn FnMut(Manifest) -> Result<(), String>,
) -> Result<ExportReport, String> {
    let mut exporter = Exporter::new(state, form);
    let (mut report, mut wanted) = (ExportReport::default(), Vec::<(&[u8], &IndexedRow)>::new());
    for key in existing_again.iter().filter(|key| omit::by_key(&state.group(key)).is_none()) {
        exporter.left_out.entry(Omission::ExistsAgain).or_default().push(state.identity(key));
    }
    for Entry { history, put, deleted } in entries {
        let object = || state.identity(history.key);
        match (omit::by_key(&state.group(history.key)).filter(|_| form == Form::Applicable), put) {
            (Some(reason), _) => exporter.left_out.entry(reason).or_default().push(object()),
            (None, Some(row)) if let (Some(deleted), Form::Applicable) = (deleted, form) => {
                let intact = undelete::last_intact(state, history.key, row.revision, *deleted).await;
                wanted.push((history.key, history.put_at(Some(intact)).unwrap_or(row)));
            }
            (None, Some(row)) => wanted.push((history.key, row)),
            (None, None) => report.failures.push(Failure { object: object(), error: past::compacted() }),
        }
    }
    wanted.sort_by_cached_key(|(key, _)| order::rank(&state.group(key).resource));
    for batch in batches(&wanted, |(_, row)| row.size.into()) {
        let values = state.backup.read_all(&Vec::from_iter(batch.iter().map(|(_, row)| *row))).await;
        for ((key, _), kv) in batch.iter().zip(values) {
            let object = state.identity(key);
            if !exporter.definitions.contains_key(&object.resource) {
                exporter.definitions.insert(object.resource.clone(), state.definition(key).await);
            }
            match kv.and_then(|kv| exporter.yaml(&object, &kv)) {
                Ok(Some(yaml)) => {
                    write(Manifest { object, yaml })?;
                    report.written += 1;
                }
                Ok(None) => {}
                Err(error) => report.failures.push(Failure { object, error }),
            }
        }
    }
    let missed = missed.iter().map(|key| Failure { object: state.identity(key), error: ValueError::Foreign });
    report.failures.extend(missed);
    let (left_out, notes) = (exporter.left_out.into_iter().collect(), exporter.notes.into_iter().collect());
    Ok(ExportReport { left_out, notes, foreign_keys: *foreign_keys, ..report })
}

/// Returns what the revision `at` wrote to a key of a running member's store, as [`export`] would write it. For a
/// deletion, that is the object from before its deletion began.
///
/// # Errors
/// Why the value cannot be read, or is not an object.
pub fn old_object(store: &Store, decrypt: Decrypt, key: &[u8], at: i64) -> Result<OldObject, ValueError> {
    object_at(&past::Running::new(store, decrypt), key, at).now_or_never().expect("a store is in memory")
}

impl State<'_> {
    /// Does what [`old_object`] does, for a file.
    ///
    /// # Errors
    /// The same.
    pub async fn old_object(&self, key: &[u8], at: i64) -> Result<OldObject, ValueError> {
        object_at(self, key, at).await
    }
}

async fn object_at(past: &impl Past, key: &[u8], at: i64) -> Result<OldObject, ValueError> {
    let (group, identity) = (past.classifier().group(key), past.classifier().identity(key));
    if !group.is_object() {
        return Err(ValueError::Invalid("the key does not hold an object of Kubernetes' API".into()));
    }
    let revision = match (past.put_at(key, at), past.put_at(key, at.saturating_sub(1))) {
        (Some(put), _) => put,
        (None, Some(last)) => undelete::last_intact(past, key, last, at).await,
        (None, None) => return Err(past::compacted()),
    };
    let (kv, mut exporter) = (past.read(key, revision).await?, Exporter::new(past, Form::Applicable));
    exporter.definitions.insert(identity.resource.clone(), past.definition(key).await);
    let object = past.served(&kv, exporter.decode(&kv)?)?;
    let omission = omit::by_key(&group).or_else(|| omit::by_content(&identity, &object));
    let is_too_large_to_apply = object.to_text().len() > MAX_ANNOTATIONS;
    let exists = |key: &[u8]| past.put_at(key, i64::MAX).is_some();
    let namespace = [group.root.unwrap_or_default(), b"namespaces/", group.namespace].concat();
    Ok(OldObject {
        revision,
        yaml: exporter.document(&identity, &kv, object),
        exists: exists(key),
        is_too_large_to_apply,
        lacks_namespace: !group.namespace.is_empty() && !exists(&namespace),
        omission,
        notes: exporter.notes.into_keys().collect(),
        object: identity,
    })
}

impl<'a, P: Past> Exporter<'a, P> {
    fn new(past: &'a P, form: Form) -> Self {
        Exporter {
            past,
            form,
            definitions: IndexMap::new(),
            written_definitions: IndexSet::new(),
            selecting_services: IndexSet::new(),
            left_out: BTreeMap::new(),
            notes: BTreeMap::new(),
        }
    }

    /// Returns the document of an object, unless it is left out.
    fn yaml(&mut self, identity: &Identity, kv: &KeyValue) -> Result<Option<String>, ValueError> {
        let reason = match self.decode(kv) {
            Err(ValueError::Removed(_)) => Omission::Removed,
            Err(error) => return Err(error),
            Ok(stored) if self.form == Form::AsStored => {
                return Ok(Some(self.document(identity, kv, stored)));
            }
            Ok(stored) => match self.omission(identity, &stored) {
                Some(reason) => reason,
                None => return Ok(Some(self.document(identity, kv, self.past.served(kv, stored)?))),
            },
        };
        self.left_out.entry(reason).or_default().push(identity.clone());
        Ok(None)
    }

    /// Returns an object in its stored version.
    fn decode(&self, kv: &KeyValue) -> Result<Json, ValueError> {
        let decrypter = self.past.decrypter();
        match self.past.classifier().group(&kv.key).is_object().then(|| decrypter.check(kv)) {
            // In JSON, it can be read without its type.
            Some(Err(ValueError::Removed(_))) if self.form == Form::AsStored => decrypter.object(kv),
            Some(Err(error)) => Err(error),
            _ => decrypter.object(kv),
        }
    }

    fn document(&mut self, identity: &Identity, kv: &KeyValue, mut object: Json) -> String {
        let (mut comments, mut notes) = (Vec::new(), Vec::new());
        if self.form == Form::Applicable {
            let (removed, mut changes) = self.clean(identity, &mut object);
            comments.push(format!("removed {}", removed.join(", ")));
            notes.append(&mut changes);
        }
        for (note, warning) in
            LostFields::of(&self.past.decrypter().decrypt(kv).unwrap_or_default()).warnings()
        {
            comments.push(warning);
            notes.push(note);
        }
        notes.into_iter().for_each(|note| self.notes.entry(note).or_default().push(identity.clone()));
        // A path can have a map's key, and a line break in that would end the comment.
        let comment =
            |text: &String| format!("# etcdscope {}\n", text.replace(|c: char| !c.is_ascii_graphic(), " "));
        comments.iter().map(comment).chain([apimachinery::yaml::from_json(&object)]).collect()
    }

    fn omission(&mut self, identity: &Identity, object: &Json) -> Option<Omission> {
        let name = (identity.namespace.clone(), identity.name.clone());
        match &identity.resource[..] {
            "endpoints" if self.selecting_services.contains(&name) => return Some(Omission::Recreated),
            "services" if Service::from_json(object).is_ok_and(|s| !s.spec().selector().is_empty()) => {
                self.selecting_services.insert(name);
            }
            _ => {}
        }
        omit::by_content(identity, object)
    }

    /// Removes what a cluster would reject or misuse. Returns the paths of those fields, and what to tell the user.
    fn clean(&mut self, identity: &Identity, object: &mut Json) -> (Vec<String>, Vec<Note>) {
        if identity.resource == "customresourcedefinitions" {
            self.written_definitions.insert(identity.name.clone());
        }
        let (gvk, mut notes, mut has_own_status) = (Gvk::of_json(object), Vec::new(), false);
        if let Some(spec) = self.definitions.get(&identity.resource).and_then(|d| Some(d.as_ref()?.spec())) {
            let served = || spec.versions().iter().filter(|version| version.served());
            let mut version = served().find(|version| version.name() == gvk.version);
            if version.is_none() && spec.conversion().or_zero().strategy() != "Webhook" {
                // This is all that the strategy `None` does.
                version = served().find(|version| version.storage()).or(served().next());
                if let Some((version, fields)) = version.zip(object.as_obj_mut()) {
                    fields.insert("apiVersion".into(), format!("{}/{}", gvk.group, version.name()).into());
                    notes.push(Note::VersionChanged);
                }
            }
            notes.extend(version.is_none().then_some(Note::VersionNotServed));
            // Without the subresource, the status of a custom resource is a field like any other.
            has_own_status = version.is_some_and(|v| v.subresources().and_then(|all| all.status()).is_none());
        }
        let (removed, changes) = clean::clean(&identity.resource, object, has_own_status);
        notes.extend(changes);
        let needs_create = !notes.contains(&Note::BetaSettings) && !can_be_applied(&gvk, object);
        notes.extend(needs_create.then_some(Note::NeedsCreate));
        notes.extend(self.written_definitions.contains(&identity.resource).then_some(Note::Definition));
        (removed, notes)
    }
}

/// Reports whether a server-side apply takes an object as it is. It rejects list items with the same key, and parses
/// kubectl's JSON as YAML, which rejects or changes some control characters.
fn can_be_applied(gvk: &Gvk, object: &Json) -> bool {
    let shape = Struct::of_kind(gvk).map(|empty| Shape::Struct(empty.ty()));
    shape.is_none_or(|shape| validate(object, &shape, Duplicates::Rejected).is_ok())
        && !object.to_text().contains(|c| matches!(c, '\u{7f}'..='\u{9f}' | '\u{fffe}' | '\u{ffff}'))
}
