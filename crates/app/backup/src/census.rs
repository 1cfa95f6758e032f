//! Counts values by the key that encrypts them and by their stored version, and finds those that cannot be read.

use crate::{Backup, State};
use indexmap::IndexMap;
use inspect::database::Row;
use inspect::snapshot::Decrypter;
use protocol::backup::{Census, Failure, KeyUse, ResourceVersions, ValueError};
use std::collections::BTreeMap;
use wire::mvccpb::KeyValue;

/// What has been counted of one resource.
#[derive(Default)]
struct Tally {
    /// One of its keys.
    key: Vec<u8>,
    /// By prefix and key ID.
    uses: IndexMap<(String, String), KeyUse>,
    versions: IndexMap<String, u64>,
    /// The revision and the version of the last write.
    newest: (i64, String),
    unknown: u64,
}

/// Reads every row of a file, and decrypts and decodes the live objects.
pub async fn census(backup: &Backup, decrypter: &Decrypter) -> Census {
    let state = backup.state(None, decrypter).expect("the latest revision is readable");
    let index = backup.snapshot.model.index();
    let key_of = |row: &Row| index.history_of(row).map(|history| history.key);
    let is_object = |row: &&Row| key_of(row).is_some_and(|key| state.is_object(&state.group(key)));
    let rows: Vec<&Row> = index.rows().iter().filter(|row| !row.is_tombstone()).filter(is_object).collect();
    let (mut tallies, mut census) = (BTreeMap::<String, Tally>::new(), Census::default());
    let mut count = |position: usize, kv: Result<KeyValue, ValueError>| {
        let (row, key) = (rows[position], key_of(rows[position]).unwrap_or_default());
        let resource = String::from_utf8_lossy(&state.group(key).resource).into_owned();
        let tally =
            tallies.entry(resource).or_insert_with(|| Tally { key: key.to_vec(), ..Tally::default() });
        if let Some(error) = tally.count(row, kv, decrypter) {
            census.failures.push(Failure { object: state.identity(key), error });
        }
    };
    backup.visit(&rows, &mut count).await;
    census.failures.sort_by(|a, b| a.object.key.cmp(&b.object.key));
    let leftovers = backup.snapshot.summary.unused_space.as_ref().map(|space| space.copies);
    if leftovers > Some(0) {
        tallies.entry("secrets".to_owned()).or_default();
    }
    for (resource, tally) in tallies {
        census.versions.extend(tally.versions(&resource, &state).await);
        let uses = tally.key_uses(&resource, decrypter, leftovers);
        if resource == "secrets" || uses.iter().any(|used| !used.prefix.is_empty()) {
            census.encryption.extend(uses);
        } else {
            census.other_values += uses.iter().map(|used| used.current).sum::<u64>();
        }
    }
    census
}

impl Tally {
    /// Counts a put. Returns the error of a live value that is damaged, or whose key the configuration lacks.
    fn count(
        &mut self,
        row: &Row,
        kv: Result<KeyValue, ValueError>,
        decrypter: &Decrypter,
    ) -> Option<ValueError> {
        let kv = match kv {
            Ok(kv) => kv,
            Err(error) => return Some(error),
        };
        let prefix = decrypter.prefix(&kv).map(|prefix| prefix.text).unwrap_or_default();
        let key_id = encryption::layout(&kv.value, None).key_id.unwrap_or_default();
        let used = self.uses.entry((prefix, key_id)).or_default();
        if !row.current {
            used.old += 1;
            return None;
        }
        used.current += 1;
        let error = match decrypter.check(&kv) {
            Ok(gvk) => {
                if row.revision > self.newest.0 {
                    self.newest = (row.revision, gvk.version.clone());
                }
                *self.versions.entry(gvk.version).or_default() += 1;
                return None;
            }
            Err(error) => error,
        };
        self.unknown += 1;
        let has_failed = matches!(error, ValueError::Invalid(_));
        *if has_failed { &mut used.failed } else { &mut used.unchecked } += 1;
        has_failed.then_some(error)
    }

    /// Adds the configured keys that nothing uses, and sorts the keys as the configuration does. Plaintext comes last.
    fn key_uses(mut self, resource: &str, decrypter: &Decrypter, leftovers: Option<u64>) -> Vec<KeyUse> {
        let configured = decrypter.prefixes(resource);
        for prefix in &configured {
            if self.uses.keys().all(|(stored, _)| stored != prefix) {
                self.uses.insert((prefix.clone(), String::new()), KeyUse::default());
            }
        }
        if resource == "secrets" {
            self.uses.entry(Default::default()).or_default().in_free_pages = leftovers;
        }
        let named =
            |((prefix, key_id), used)| KeyUse { resource: resource.to_owned(), prefix, key_id, ..used };
        let mut uses: Vec<KeyUse> = self.uses.into_iter().map(named).collect();
        uses.sort_by_cached_key(|used| {
            let position = configured.iter().position(|prefix| *prefix == used.prefix).unwrap_or(usize::MAX);
            (used.prefix.is_empty(), position, used.prefix.clone(), used.key_id.clone())
        });
        uses
    }

    /// Returns `None` for a resource without live objects.
    async fn versions(&self, resource: &str, state: &State<'_>) -> Option<ResourceVersions> {
        if self.versions.is_empty() && self.unknown == 0 {
            return None;
        }
        let (mut counts, mut written) = (self.versions.clone(), self.newest.1.clone());
        if let Some(definition) = state.definition(&self.key).await {
            for version in definition.status().stored_versions() {
                counts.entry(version.to_owned()).or_default();
            }
            let storage = definition.spec().versions().iter().find(|version| version.storage());
            written = storage.map_or(written, |version| version.name().to_owned());
        }
        let mut counts = Vec::from_iter(counts);
        counts.sort_unstable();
        Some(ResourceVersions { resource: resource.to_owned(), counts, written, unknown: self.unknown })
    }
}
