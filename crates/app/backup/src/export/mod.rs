//! Turns stored objects into manifests that bring them back into a real cluster.
//!
//! A stored object cannot be applied as it is. It has a UID and a `resourceVersion`, its address may be taken, and the
//! garbage collector deletes it at once if it names an owner by a UID that no longer exists.

mod clean;
mod omit;
mod order;
mod undelete;

use crate::file::batches;
use crate::{Entry, State};
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::types::apiextensionsv1::CustomResourceDefinition;
use apimachinery::types::corev1::Service;
use indexmap::{IndexMap, IndexSet};
use inspect::database::Row;
use protocol::backup::{ExportReport, Failure, Identity, Note, Omission, ValueError};
use std::collections::BTreeMap;
use wire::mvccpb::KeyValue;

/// What an export is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Form {
    /// To be applied to a cluster.
    Applicable,
    /// To be read: every selected value, with all its fields.
    AsStored,
}

/// One exported object.
pub struct Manifest {
    /// What it is.
    pub object: Identity,
    /// A YAML document. Comments at its start name the fields that were removed.
    pub yaml: String,
}

/// The state of an export.
struct Exporter<'a> {
    state: &'a State<'a>,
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
    entries: &[Entry<'a>],
    form: Form,
    write: &mut dyn FnMut(Manifest) -> Result<(), String>,
) -> Result<ExportReport, String> {
    let mut exporter = Exporter {
        state,
        form,
        definitions: IndexMap::new(),
        written_definitions: IndexSet::new(),
        selecting_services: IndexSet::new(),
        left_out: BTreeMap::new(),
        notes: BTreeMap::new(),
    };
    let (mut report, mut wanted) = (ExportReport::default(), Vec::<(&[u8], &Row)>::new());
    for Entry { history, put, deleted } in entries {
        let object = || state.identity(history.key);
        match (omit::by_key(state, history.key).filter(|_| form == Form::Applicable), put) {
            (Some(reason), _) => exporter.left_out.entry(reason).or_default().push(object()),
            (None, Some(row)) if let (Some(deleted), Form::Applicable) = (deleted, form) => {
                wanted.push((history.key, undelete::last_intact(state, *history, row, *deleted).await));
            }
            (None, Some(row)) => wanted.push((history.key, row)),
            (None, None) => {
                let error = ValueError::Invalid("its last value has been compacted".to_owned());
                report.failures.push(Failure { object: object(), error });
            }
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
    let (left_out, notes) = (exporter.left_out.into_iter().collect(), exporter.notes.into_iter().collect());
    Ok(ExportReport { left_out, notes, ..report })
}

impl Exporter<'_> {
    /// Returns the document of an object, unless it is left out.
    fn yaml(&mut self, identity: &Identity, kv: &KeyValue) -> Result<Option<String>, ValueError> {
        let decrypter = self.state.decrypter;
        if self.state.is_object(&self.state.group(&kv.key)) {
            decrypter.check(kv)?;
        }
        let mut object =
            if self.form == Form::AsStored { decrypter.object(kv) } else { self.state.served_object(kv) }?;
        let (mut comments, mut notes) = (Vec::new(), Vec::new());
        if self.form == Form::Applicable {
            if let Some(reason) = self.omission(identity, &object) {
                self.left_out.entry(reason).or_default().push(identity.clone());
                return Ok(None);
            }
            let (removed, mut changes) = self.clean(identity, &mut object);
            comments.push(format!("removed {}", removed.join(", ")));
            notes.append(&mut changes);
        }
        if let Some(warning) = decrypter.warning(kv) {
            comments.push(warning);
            notes.push(Note::UnknownFields);
        }
        notes.into_iter().for_each(|note| self.notes.entry(note).or_default().push(identity.clone()));
        // A path can have a map's key, and a line break in that would end the comment.
        let comment =
            |text: &String| format!("# etcdscope {}\n", text.replace(|c: char| !c.is_ascii_graphic(), " "));
        Ok(Some(comments.iter().map(comment).chain([apimachinery::yaml::from_json(&object)]).collect()))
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
        let stored = Gvk::of_json(object).version;
        let definition = self.definitions.get(&identity.resource).and_then(Option::as_ref);
        let version =
            definition.and_then(|d| d.spec().versions().iter().find(|version| version.name() == stored));
        // Without the subresource, the status of a custom resource is a field like any other.
        let has_own_status = version.is_some_and(|v| v.subresources().and_then(|all| all.status()).is_none());
        let (removed, mut notes) = clean::clean(&identity.resource, object, has_own_status);
        if definition.is_some() && !version.is_some_and(|version| version.served()) {
            notes.push(Note::VersionNotServed);
        }
        notes.extend(self.written_definitions.contains(&identity.resource).then_some(Note::Definition));
        (removed, notes)
    }
}
