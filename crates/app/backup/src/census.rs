//! Counts values by the key that encrypts them and by their stored version, and finds those that cannot be read.
//!
//! Removing a key loses every value that needs it. So the encrypted values under every etcd prefix are counted, and no
//! key is reported as unneeded while it is unknown which key some value needs.

use crate::past::Past;
use crate::{Backup, Selection, State};
use apimachinery::catalog;
use indexmap::IndexMap;
use inspect::database::{Group, IndexedRow};
use inspect::snapshot::Decrypter;
use protocol::backup::{Census, Failure, Identity, KeyUse, KeyVerdict, ResourceVersions, ValueError};
use std::collections::BTreeMap;
use wire::mvccpb::KeyValue;

/// Why kube-apiserver rejects a value in plaintext.
const NO_IDENTITY: &str =
    "no matching prefix found: it is plaintext, and its resource has no identity provider";

/// What has been counted of one resource.
#[derive(Default)]
struct Tally {
    /// One of its keys.
    key: Vec<u8>,
    /// Whether its values are not objects of the API. Only the encrypted ones are then counted, and none is decoded.
    is_opaque: bool,
    /// The prefixes of the keys that the configuration has for it.
    configured: Vec<String>,
    /// Whether the configuration has no providers for it, or has `identity` among them.
    reads_plaintext: bool,
    /// Whether its name in a configuration is certain, so that a key that is not `configured` is an error.
    has_known_name: bool,
    /// By prefix and key ID.
    uses: IndexMap<(String, String), KeyUse>,
    versions: IndexMap<String, u64>,
    /// The revision and the version of the last write.
    newest: (i64, String),
    unknown: u64,
    /// See [`Census::unaccounted`].
    unaccounted: u64,
}

/// Reads every row of a file, and decrypts and decodes the live objects.
pub async fn census(backup: &Backup, decrypter: &Decrypter) -> Census {
    let state = backup.state(None, decrypter).expect("the latest revision is readable");
    let index = backup.snapshot.model.index();
    let key_of = |row: &IndexedRow| index.history_of(row).map(|history| history.key);
    let is_object = |key| state.group(key).is_object();
    let is_counted = |row: &&IndexedRow| key_of(row).is_some_and(|key| is_object(key) || !row.is_plaintext());
    let rows: Vec<&IndexedRow> =
        index.rows().iter().filter(|row| !row.is_tombstone()).filter(is_counted).collect();
    let everything = Selection::default();
    let foreign = state.entries(&everything).filter(|entry| state.is_foreign(entry.history.key));
    let mut census = Census {
        foreign_keys: foreign.filter_map(|entry| entry.live()).count() as u64,
        unaccounted: index.damaged_rows(),
        release: state.release().await,
        ..Census::default()
    };
    let (mut tallies, mut removed) = (BTreeMap::<String, Tally>::new(), BTreeMap::<_, Vec<_>>::new());
    let mut count = |position: usize, kv: Result<KeyValue, ValueError>| {
        let (row, key) = (rows[position], key_of(rows[position]).unwrap_or_default());
        let resource = String::from_utf8_lossy(&state.group(key).resource).into_owned();
        let tally = tallies.entry(resource).or_insert_with_key(|resource| match is_object(key) {
            true => Tally {
                key: key.to_vec(),
                configured: decrypter.prefixes(resource),
                reads_plaintext: decrypter.reads_plaintext(resource),
                has_known_name: has_known_name(&state.group(key)),
                ..Tally::default()
            },
            false => Tally { is_opaque: true, ..Tally::default() },
        });
        match tally.count(row, kv, &state) {
            Some(ValueError::Removed(kind)) => removed.entry(kind).or_default().push(state.identity(key)),
            Some(error) => census.failures.push(Failure { object: state.identity(key), error }),
            None => {}
        }
    };
    backup.visit(&rows, &mut count).await;
    census.failures.sort_by(|a, b| a.object.key.cmp(&b.object.key));
    census.removed = removed.into_iter().collect();
    let leftovers = backup.snapshot.summary.unused_space.as_ref().map(|space| space.copies);
    if leftovers > Some(0) {
        let new = || Tally { configured: decrypter.prefixes("secrets"), ..Tally::default() };
        tallies.entry("secrets".to_owned()).or_insert_with(new);
    }
    for (resource, tally) in tallies {
        census.unaccounted += tally.unaccounted;
        census.versions.extend(tally.versions(&resource, &state).await);
        let uses = tally.key_uses(&resource, leftovers);
        if resource == "secrets" || uses.iter().any(|used| !used.prefix.is_empty()) {
            census.encryption.extend(uses);
        } else {
            census.other_values += uses.iter().map(|used| used.current).sum::<u64>();
        }
    }
    let verdicts = verdicts(&census);
    census.encryption.iter_mut().zip(verdicts).for_each(|(used, verdict)| used.verdict = verdict);
    census
}

/// How one live value is stored.
pub struct StoredForm {
    /// What it is.
    pub object: Identity,
    /// As in [`KeyUse::prefix`].
    pub prefix: String,
    /// As in [`KeyUse::key_id`].
    pub key_id: String,
    /// The stored version; `None` if the value is not an object that can be read.
    pub version: Option<String>,
}

/// Passes each selected live value to `report`, in no particular order. Those whose rows cannot be read are skipped;
/// they are among [`Census::failures`].
pub async fn stored_forms(state: &State<'_>, selection: &Selection, report: &mut dyn FnMut(StoredForm)) {
    let rows = Vec::from_iter(state.entries(selection).filter_map(|entry| entry.live()));
    let mut describe = |_, kv: Result<KeyValue, ValueError>| {
        let Ok(kv) = kv else { return };
        report(StoredForm {
            object: state.identity(&kv.key),
            prefix: state.decrypter.prefix(&kv).map(|prefix| prefix.text).unwrap_or_default(),
            key_id: encryption::layout(&kv.value, None).key_id.unwrap_or_default(),
            version: state.decrypter.check(&kv).ok().map(|gvk| gvk.version),
        });
    };
    state.backup.visit(&rows, &mut describe).await;
}

/// Reports whether a key tells its resource's name, as that of a built-in or a custom resource does. That of a removed
/// resource, such as `podsecuritypolicy`, or of an aggregated API server need not.
fn has_known_name(Group { resource, name, .. }: &Group) -> bool {
    let is_built_in = catalog::all().iter().any(|known| known.resource.as_bytes() == &**resource);
    (is_built_in || resource.contains(&b'.')) && !name.contains(&b'/')
}

/// Judges each of [`Census::encryption`] by the values of the whole file, because resources can share a key.
fn verdicts(census: &Census) -> Vec<KeyVerdict> {
    // The numbers of live values and old revisions, by prefix and key ID.
    let mut totals = IndexMap::<(&str, Option<&str>), (u64, u64)>::new();
    for used in &census.encryption {
        for key_id in [None, Some(&used.key_id[..])] {
            let (current, old) = totals.entry((&used.prefix, key_id)).or_default();
            (*current, *old) = (*current + used.current, *old + used.old);
        }
    }
    let has_ambiguous_names = census.encryption.iter().any(|used| used.ambiguous > 0);
    let verdict = |used: &KeyUse| {
        // Without a key ID, the row of a KMS provider stands for all its keys.
        let (current, old) = totals[&(&used.prefix[..], Some(&used.key_id[..]).filter(|id| !id.is_empty()))];
        match used.prefix.is_empty() {
            true if used.current > 0 => KeyVerdict::Rewrite,
            true if used.old > 0 => KeyVerdict::Compact,
            true if used.in_free_pages > Some(0) => KeyVerdict::Defragment,
            true => KeyVerdict::Unused,
            false if used.current > 0 => KeyVerdict::Needed,
            false if current > 0 => KeyVerdict::NeededElsewhere,
            false if census.unaccounted > 0 => KeyVerdict::Unknown,
            false if old > 0 || has_ambiguous_names => KeyVerdict::OnlyOldRevisions,
            false => KeyVerdict::Unused,
        }
    };
    census.encryption.iter().map(verdict).collect()
}

impl Tally {
    /// Counts a put. Returns the error of a live value that is damaged or of a removed type, or whose key the
    /// configuration lacks.
    fn count(
        &mut self,
        row: &IndexedRow,
        kv: Result<KeyValue, ValueError>,
        state: &State,
    ) -> Option<ValueError> {
        let decrypter = state.decrypter;
        let kv = match kv {
            Ok(kv) => kv,
            Err(error) => {
                self.unaccounted += 1;
                return Some(error);
            }
        };
        let (prefix, is_ambiguous) =
            decrypter.prefix(&kv).map(|prefix| (prefix.text, prefix.is_ambiguous)).unwrap_or_default();
        let key_id = encryption::layout(&kv.value, None).key_id.unwrap_or_default();
        let lacks_key_id = prefix.starts_with("k8s:enc:kms:v2:") && key_id.is_empty();
        let is_configured = !self.has_known_name
            || if prefix.is_empty() { self.reads_plaintext } else { self.configured.contains(&prefix) };
        let used = self.uses.entry((prefix.clone(), key_id)).or_default();
        used.ambiguous += u64::from(is_ambiguous);
        if !row.current {
            used.old += 1;
            return None;
        }
        used.current += 1;
        let error = match (!self.is_opaque).then(|| state.check(&kv)) {
            None => decrypter.check_key(&kv).err()?,
            Some(Ok(gvk)) => {
                if row.revision > self.newest.0 {
                    self.newest = (row.revision, gvk.version.clone());
                }
                *self.versions.entry(gvk.version).or_default() += 1;
                match () {
                    () if is_configured => return None,
                    () if prefix.is_empty() => ValueError::MissingKey { prefix, message: NO_IDENTITY.into() },
                    () => ValueError::OtherResource { prefix },
                }
            }
            Some(Err(ValueError::Removed(kind))) => {
                let version = kind.api_version.rsplit('/').next().unwrap_or_default();
                *self.versions.entry(version.to_owned()).or_default() += 1;
                return Some(ValueError::Removed(kind));
            }
            Some(Err(error)) => {
                self.unknown += 1;
                match error {
                    ValueError::Invalid(message) if !prefix.is_empty() => {
                        ValueError::Ciphertext { prefix, message }
                    }
                    other => other,
                }
            }
        };
        let has_failed = !matches!(error, ValueError::NoConfiguration(_) | ValueError::Kms(_));
        // A ciphertext whose prefix is damaged looks like plaintext that is no object.
        let has_no_key = has_failed && decrypter.check_key(&kv).is_err();
        self.unaccounted += u64::from(is_ambiguous || has_no_key || lacks_key_id);
        *if has_failed { &mut used.failed } else { &mut used.unchecked } += 1;
        has_failed.then_some(error)
    }

    /// Adds the configured keys that nothing uses, and sorts the keys as the configuration does. Plaintext comes last.
    fn key_uses(mut self, resource: &str, leftovers: Option<u64>) -> Vec<KeyUse> {
        let configured = self.configured;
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
        if written.is_empty() {
            // Only objects of a removed type remain, or none can be read.
            written = counts.keys().next().cloned().unwrap_or_default();
        }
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
