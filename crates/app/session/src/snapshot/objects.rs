//! The requests about many objects of a file. [`backup`] does the work; this limits the results to what a page can
//! hold.

use super::OpenFile;
use backup::{CopyOptions, Entry, Form, Manifest, Objects, Secrets, Selection, State};
use explain::views::keys::contains;
use protocol::backup::{
    APPLY_COMMAND, Baseline, Change, ChangeGroup, ChangeKind, DeletedKey, DeletedKeys, Differences,
    ExportReport, Identity,
};
use protocol::query::storage::MAX_LISTED;
use protocol::query::{DeletedKeysQuery, DifferencesQuery};
use protocol::snapshot::{Chosen, MAX_BYTES, Refusal};

/// The most deletions, and the most other changes, that are listed for one namespace.
const MAX_IN_GROUP: u64 = 100;
/// The same for all namespaces together.
const MAX_CHANGES: u64 = 2000;

/// The last comparison.
pub(super) struct Compared {
    query: DifferencesQuery,
    pub differences: Differences,
    /// Every deleted object, listed or not.
    deleted: Vec<Identity>,
}

fn failed(error: impl ToString) -> Refusal {
    Refusal::Failed(error.to_string())
}

impl Compared {
    /// Adds the next change. Those of one namespace are consecutive.
    fn add(&mut self, change: Change, listed: &mut [u64; 2]) {
        let groups = &mut self.differences.groups;
        if groups.last().is_none_or(|group| group.namespace != change.object.group()) {
            let (namespace, revisions) = (change.object.group().to_owned(), change.revision.map(|n| [n, n]));
            groups.push(ChangeGroup { namespace, revisions, ..ChangeGroup::default() });
        }
        let group = groups.last_mut().expect("there is a group");
        group.totals.count(&change.kind);
        group.revisions =
            group.revisions.zip(change.revision).map(|([low, high], n)| [low.min(n), high.max(n)]);
        let is_deleted = change.kind == ChangeKind::Deleted;
        self.deleted.extend(is_deleted.then(|| change.object.clone()));
        let alike = if is_deleted { group.totals.deleted } else { group.totals.sum() - group.totals.deleted };
        let listed = &mut listed[usize::from(is_deleted)];
        if alike <= MAX_IN_GROUP && *listed < MAX_CHANGES {
            *listed += 1;
            let deletions = group.changes.partition_point(|own| own.kind == ChangeKind::Deleted);
            group.changes.insert(if is_deleted { deletions } else { group.changes.len() }, change);
        }
    }
}

impl OpenFile {
    /// Returns the earlier and the later state, and whether the baseline is the earlier.
    fn states(&self, baseline: Baseline) -> Result<([State<'_>; 2], bool), String> {
        let base = match baseline {
            Baseline::Revision(revision) => self.backup.state(Some(revision), &self.decrypter),
            Baseline::File(_) => {
                self.other.as_ref().ok_or("no second file is open")?.state(None, &self.decrypter)
            }
        };
        let [base, own] =
            [base, self.backup.state(None, &self.decrypter)].map(|state| state.map_err(|e| e.to_string()));
        let (base, own) = (base?, own?);
        Ok(if base.revision < own.revision { ([base, own], true) } else { ([own, base], false) })
    }

    pub(super) async fn differences(&mut self, query: &DifferencesQuery) -> Result<&Compared, String> {
        if let Some(compared) = self.compared.take().filter(|compared| compared.query == *query) {
            return Ok(self.compared.insert(compared));
        }
        let ([old, new], is_baseline_earlier) = self.states(query.baseline)?;
        let differences = Differences { is_baseline_earlier, ..Differences::default() };
        let (mut compared, mut listed) =
            (Compared { query: query.clone(), differences, deleted: Vec::new() }, [0; 2]);
        let secrets = if query.shows_secrets { Secrets::Shown } else { Secrets::Hidden };
        let mut add = |change| compared.add(change, &mut listed);
        let summary = backup::compare([&old, &new], &Selection::default(), secrets, &mut add).await;
        let (mut groups, others): (Vec<_>, Vec<_>) =
            compared.differences.groups.drain(..).partition(|group| group.totals.deleted > 0);
        groups.extend(others);
        (compared.differences.summary, compared.differences.groups) = (summary, groups);
        drop((old, new));
        Ok(self.compared.insert(compared))
    }

    /// Returns `None` for a compacted revision.
    pub(super) fn deleted_keys(&self, query: &DeletedKeysQuery) -> Option<DeletedKeys> {
        let state = self.backup.state(query.at, &self.decrypter).ok()?;
        let entries = Vec::from_iter(
            matching(&state, &query.search).into_iter().filter(|entry| entry.deleted.is_some()),
        );
        let namespace = namespace_named(&state, &query.search).map(|selection| {
            [false, true].map(|deleted| {
                state.entries(&selection).filter(|entry| entry.deleted.is_some() == deleted).count() as u64
            })
        });
        let describe = |entry: &Entry| {
            let last_value = entry.put.map(|row| row.revision);
            Some(DeletedKey { key: entry.history.key.to_vec(), deleted: entry.deleted?, last_value })
        };
        let keys = entries.iter().take(MAX_LISTED).filter_map(describe).collect();
        Some(DeletedKeys {
            count: entries.len() as u64,
            namespace,
            keys,
            compacted: self.backup.snapshot.summary.compacted,
        })
    }

    /// Returns the objects as one YAML stream, after a name for its file.
    pub(super) async fn export_objects(
        &mut self,
        objects: &Chosen,
        as_stored: bool,
    ) -> Result<(String, String, ExportReport), Refusal> {
        let (state, objects) = match objects {
            Chosen::Matching { search, at, deleted } => {
                let state = self.backup.state(*at, &self.decrypter).map_err(failed)?;
                let objects = match namespace_named(&state, search) {
                    Some(selection) => Objects::selected(&state, &selection, *deleted),
                    None => Objects::among(&state, matching(&state, search).into_iter(), *deleted),
                };
                (state, objects)
            }
            Chosen::Compared(baseline, marks) => {
                let shows_secrets =
                    self.compared.as_ref().is_some_and(|compared| compared.query.shows_secrets);
                let query = DifferencesQuery { baseline: *baseline, shows_secrets };
                let Compared { differences, deleted, .. } = self.differences(&query).await.map_err(failed)?;
                let listed = differences.groups.iter().flat_map(|group| &group.changes);
                let changed = listed.filter(|change| change.kind != ChangeKind::Deleted);
                let all =
                    deleted.iter().map(|object| (object, true)).chain(changed.map(|c| (&c.object, false)));
                let marked = all.filter(|(object, is_deleted)| marks.includes(object, *is_deleted));
                let keys: Vec<_> = marked.map(|(object, _)| object.key.clone()).collect();
                let ([old, _], _) = self.states(*baseline).map_err(failed)?;
                let entries = keys.iter().filter_map(|key| old.find(key)).collect();
                (old, Objects { entries, ..Objects::default() })
            }
        };
        let size = objects.entries.iter().filter_map(|entry| entry.put).map(|row| u64::from(row.size)).sum();
        if size > MAX_BYTES {
            return Err(Refusal::TooLarge { size, namespaces: Vec::new() });
        }
        let (form, mut text) = match as_stored {
            true => (Form::AsStored, String::new()),
            false => (Form::Applicable, format!("# To restore these objects: {APPLY_COMMAND} FILE\n")),
        };
        let mut write = |Manifest { yaml, .. }| {
            text.extend(["---\n", &yaml]);
            Ok(())
        };
        let report = backup::export(&state, &objects, form, &mut write).await.map_err(failed)?;
        // A browser renames a download whose name is taken, and the command would then apply the earlier file.
        Ok((format!("objects-{:08x}.yaml", crc32c::crc32c(text.as_bytes())), text, report))
    }

    /// Returns the body of a [`protocol::host::Op::BootCopy`].
    pub(super) async fn copy(
        &self,
        revision: Option<i64>,
        namespace: Option<String>,
    ) -> Result<Vec<u8>, Refusal> {
        let state = self.backup.state(revision, &self.decrypter).map_err(failed)?;
        let sizes = state.sizes();
        let size_with =
            |name: &[u8]| [&b""[..], name].map(|name| sizes.get(name).copied().unwrap_or(0)).iter().sum();
        let size = namespace.as_ref().map_or(sizes.values().sum(), |name| size_with(name.as_bytes()));
        if size > MAX_BYTES {
            let fitting = sizes.keys().filter(|name| !name.is_empty() && size_with(name) <= MAX_BYTES);
            let mut namespaces: Vec<_> =
                fitting.map(|name| String::from_utf8_lossy(name).into_owned()).collect();
            namespaces.sort_unstable();
            return Err(Refusal::TooLarge { size, namespaces });
        }
        let options = CopyOptions { namespace, is_rehearsal: false, encryption: self.config.clone() };
        Ok(state.copy(&options).await.map_err(failed)?.into_bytes())
    }
}

/// Returns the keys that contain a text.
fn matching<'a>(state: &State<'a>, search: &str) -> Vec<Entry<'a>> {
    state.entries(&Selection::default()).filter(|entry| contains(entry.history.key, search)).collect()
}

/// Selects a namespace, if there is one of that name.
fn namespace_named(state: &State, name: &str) -> Option<Selection> {
    let selection = Selection { namespaces: vec![name.to_owned()], ..Selection::default() };
    Some(selection).filter(|selection| !name.is_empty() && state.entries(selection).next().is_some())
}
