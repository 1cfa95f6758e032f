//! Compares two states of a cluster: those of two files, or of two revisions in one.
//!
//! Equal revision numbers do not prove equal values, because a restored cluster uses them again. So the first pass
//! hashes every value, and the second decodes only those that differ.

use crate::file::batches;
use crate::past::Past;
use crate::{Entry, Selection, State};
use apimachinery::json::Json;
use apimachinery::types::corev1::Namespace;
use explain::compare::Values;
use inspect::database::IndexedRow;
use inspect::decode::value_prefix;
use inspect::object_json;
use protocol::backup::{Change, ChangeKind, ComparisonSummary, Fields, ValueError};
use protocol::explanation::Comparison;
use sha2::{Digest, Sha256};
use wire::mvccpb::KeyValue;

/// The resources that record what happens to others, or change all the time. They are only counted, unless they are
/// selected.
const FOLDED: [&[u8]; 7] = [
    b"events",
    b"leases",
    b"masterleases",
    b"peerserverleases",
    b"ranges",
    b"ipaddresses",
    b"compact_rev_key",
];
/// The most characters of a value in [`Fields::values`].
const SHORT_VALUE: usize = 40;

/// Whether a comparison shows what is in Secrets.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Secrets {
    /// It shows only which entries differ.
    Hidden,
    /// It shows their values, in base64.
    Shown,
}

/// A key with its earlier and its later row. At least one exists.
struct Pair<'a> {
    key: &'a [u8],
    rows: [Option<&'a IndexedRow>; 2],
}

/// Passes each difference between an earlier and a later state to `report`: by namespace, with the Namespace itself
/// first, and then by key.
pub async fn compare(
    states: [&State<'_>; 2],
    selection: &Selection,
    secrets: Secrets,
    report: &mut dyn FnMut(Change),
) -> ComparisonSummary {
    let [_, new] = states;
    let mut pairs = differing(states, selection).await;
    let all = pairs.len();
    let is_specific = !selection.resources.is_empty() || !selection.keys.is_empty();
    pairs.retain(|pair| is_specific || !FOLDED.contains(&&*new.group(pair.key).resource));
    pairs.sort_by_cached_key(|pair| match new.group(pair.key) {
        group if *group.resource == *b"namespaces" => (group.name, false),
        group => (group.namespace, true),
    });
    let uids = [cluster_uid(states[0]).await, cluster_uid(new).await];
    let mut summary = ComparisonSummary {
        revisions: states.map(|state| state.revision),
        folded: (all - pairs.len()) as u64,
        are_different_clusters: matches!(&uids, [Some(old), Some(new)] if old != new),
        ..ComparisonSummary::default()
    };
    for batch in batches(&pairs, |pair| pair.rows.iter().flatten().map(|row| u64::from(row.size)).sum()) {
        let rows = |side: usize| Vec::from_iter(batch.iter().filter_map(|pair| Some(pair.both()?[side])));
        let old_values = states[0].backup.read_all(&rows(0)).await;
        let mut values = old_values.into_iter().zip(new.backup.read_all(&rows(1)).await);
        for Pair { key, rows } in batch {
            let (revision, kind) = match rows {
                [_, None] => (deletion(states, key), ChangeKind::Deleted),
                [None, Some(row)] => (Some(row.revision), ChangeKind::Added),
                [Some(_), Some(row)] => {
                    let (before, after) = values.next().expect("both rows have been read");
                    let is_masked = secrets == Secrets::Hidden && new.group(key).is_secret;
                    let kind = before.and_then(|before| difference(new, [before, after?], is_masked));
                    (Some(row.revision), kind.unwrap_or_else(ChangeKind::Unreadable))
                }
            };
            summary.totals.count(&kind);
            report(Change { object: states[usize::from(rows[1].is_some())].identity(key), revision, kind });
        }
    }
    summary
}

impl<'a> Pair<'a> {
    fn both(&self) -> Option<[&'a IndexedRow; 2]> {
        Some([self.rows[0]?, self.rows[1]?])
    }
}

/// Returns the selected keys whose stored bytes differ, in key order.
async fn differing<'a>(states: [&State<'a>; 2], selection: &Selection) -> Vec<Pair<'a>> {
    let live = |entry: Entry<'a>| Some((entry.history.key, entry.live()?));
    let [mut old, mut new] = states.map(|state| state.entries(selection).filter_map(live).peekable());
    let mut pairs = Vec::new();
    while let Some(key) = [old.peek(), new.peek()].into_iter().flatten().map(|(key, _)| *key).min() {
        let rows =
            [&mut old, &mut new].map(|side| side.next_if(|(next, _)| *next == key).map(|(_, row)| row));
        pairs.push(Pair { key, rows });
    }
    pairs.retain(|pair| pair.both().is_none_or(|[old, new]| !std::ptr::eq(old, new)));
    let mut digests = [Vec::new(), Vec::new()];
    for (side, digests) in digests.iter_mut().enumerate() {
        let rows = Vec::from_iter(pairs.iter().filter_map(|pair| Some(pair.both()?[side])));
        digests.resize(rows.len(), None);
        let mut hash =
            |index, kv: Result<KeyValue, _>| digests[index] = kv.ok().map(|kv| Sha256::digest(&kv.value));
        states[side].backup.visit(&rows, &mut hash).await;
    }
    let mut differs = digests[0].iter().zip(&digests[1]).map(|(old, new)| old.is_none() || old != new);
    pairs.retain(|pair| pair.both().is_none() || differs.next() == Some(true));
    pairs
}

/// Returns the revision at which a key was deleted between two states, if its tombstone remains.
fn deletion([old, new]: [&State; 2], key: &[u8]) -> Option<i64> {
    new.find(key)?.deleted.filter(|revision| *revision > old.revision)
}

async fn cluster_uid(state: &State<'_>) -> Option<String> {
    let namespace = state.last_object(state.root()?, "namespaces/kube-system").await?;
    Some(Namespace::from_json(&namespace).ok()?.uid().to_owned())
}

/// Compares two values whose stored bytes differ.
fn difference(state: &State, stored: [KeyValue; 2], is_masked: bool) -> Result<ChangeKind, ValueError> {
    if state.group(&stored[0].key).root.is_some() {
        stored.iter().try_for_each(|kv| state.decrypter.check(kv).map(drop))?;
    }
    let plain = [state.decrypter.decrypt(&stored[0])?, state.decrypter.decrypt(&stored[1])?];
    let prefixes = [0, 1].map(|side| value_prefix(&stored[side].value, Some(plain[side].len())));
    let [old, new] = plain.each_ref().map(|plain| object_json(plain).map_err(ValueError::Invalid));
    let fields = match [old?, new?] {
        [Some(mut old), Some(mut new)] => {
            if is_masked {
                mask(&mut old, &mut new);
            }
            Fields { is_masked, ..fields(&old, &new) }
        }
        _ => {
            let [before, after] = plain.map(Some);
            match (Values { before, after, stored: [None, None] }).comparison() {
                Comparison::Diff(diff) => Fields { diff, ..Fields::default() },
                _ => Fields::default(),
            }
        }
    };
    Ok(match fields.diff.lines.is_empty() {
        true => ChangeKind::Rewritten(prefixes),
        false => ChangeKind::Changed(fields),
    })
}

fn fields(old: &Json, new: &Json) -> Fields {
    let (diff, paths) = explain::diff::between(old, new);
    let short = |object: &Json| {
        let value = object.at(paths.first().filter(|_| paths.len() == 1)?)?;
        let text = value.as_str().map_or_else(|| value.to_text(), str::to_owned);
        (text.chars().count() <= SHORT_VALUE && !text.contains(char::is_control)).then_some(text)
    };
    let values = short(old).zip(short(new)).filter(|(old, new)| old != new).map(<[String; 2]>::from);
    let is_recreated = paths.contains("metadata.uid");
    Fields { values, paths: paths.into_iter().collect(), diff, is_recreated, is_masked: false }
}

/// Replaces the values of two Secrets with placeholders that differ where they do, as `kubectl diff` does. Annotations
/// are included, because tools keep copies of the data there.
fn mask(old: &mut Json, new: &mut Json) {
    for path in ["data", "stringData", "metadata.annotations"] {
        let originals = [&*old, &*new].map(|secret| secret.at(path).cloned().unwrap_or_default());
        for (secret, label) in [(&mut *old, "*** (before)"), (&mut *new, "*** (after)")] {
            for (key, value) in secret.at_mut(path).and_then(Json::as_obj_mut).into_iter().flatten() {
                let differs =
                    matches!(originals.each_ref().map(|map| map.get(key)), [Some(a), Some(b)] if a != b);
                *value = if differs { label } else { "***" }.into();
            }
        }
    }
}
