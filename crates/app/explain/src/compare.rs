//! Compares two revisions of a key.

use crate::diff::{self, MAX_LINE_CHARS, MAX_LINES};
use apimachinery::json::Json;
use bytes::Bytes;
use cluster::World;
use inspect::decode::value_prefix;
use inspect::{elide, object_json};
use mvcc::Store;
use protocol::explanation::{Comparison, Diff, DiffLine, LineKind};

/// Returns the plaintext of a key's stored value, or the reason that there is none.
pub type Decrypt<'a> = &'a dyn Fn(&[u8], &Bytes) -> Result<Bytes, String>;

/// The plaintext values of a key at two revisions; `None` where it did not exist.
pub struct Values {
    /// The earlier value.
    pub before: Option<Bytes>,
    /// The later value.
    pub after: Option<Bytes>,
    /// Both as they are stored.
    pub stored: [Option<Bytes>; 2],
}

fn object(value: &Bytes) -> Option<Json> {
    object_json(value).ok()?
}

/// Shortens a path such as `spec.containers[0].image` to `spec.containers`.
fn two_levels(path: &str) -> &str {
    let names = path.split('[').next().unwrap_or(path);
    names.match_indices('.').nth(1).map_or(names, |(at, _)| &names[..at])
}

/// Finds the stored values. A compaction keeps the row that was current at its revision, so one before it may remain.
fn stored(store: &Store, key: &[u8], from: Option<i64>, to: i64) -> Result<[Option<Bytes>; 2], Comparison> {
    let revisions = || store.key_index(key).into_iter().flat_map(|i| i.generations()).flat_map(|g| &g.revs);
    let newest = |at: i64| store.row(*revisions().rfind(|revision| revision.main <= at)?);
    let missing = match store.compact_revision() {
        compacted if compacted >= from.unwrap_or(to) => Comparison::Compacted(compacted),
        _ => Comparison::Unavailable,
    };
    let after =
        newest(to).filter(|_| revisions().any(|revision| revision.main == to)).ok_or(missing.clone())?;
    let before = match from {
        None if !after.tombstone && after.kv.version == 1 => None,
        from => Some(newest(from.unwrap_or(to - 1)).ok_or(missing)?),
    };
    Ok([before, Some(after)].map(|row| row.filter(|row| !row.tombstone).map(|row| row.kv.value.clone())))
}

impl Values {
    /// Reads the value that revision `to` wrote, and the one at `from`, by default the one before.
    ///
    /// # Errors
    /// Why there is no comparison.
    pub fn read(
        world: &World,
        decrypt: Decrypt,
        key: &[u8],
        from: Option<i64>,
        to: i64,
    ) -> Result<Values, Comparison> {
        let values =
            world.with_store(|store| stored(store, key, from, to)).ok_or(Comparison::Unavailable)??;
        let [before, after] = values.clone().map(|value| {
            value.map(|value| decrypt(key, &value)).transpose().map_err(Comparison::Undecryptable)
        });
        Ok(Values { before: before?, after: after?, stored: values })
    }

    /// Returns the later value as an object.
    pub(crate) fn object(&self) -> Option<Json> {
        object(self.after.as_ref()?)
    }

    /// Returns the changed fields down to the second level; none unless both values are objects.
    pub fn fields(&self) -> Vec<String> {
        let Some((old, new)) = self.before.as_ref().and_then(object).zip(self.object()) else {
            return Vec::new();
        };
        let mut fields: Vec<_> =
            diff::changed_fields(&old, &new).iter().map(|p| two_levels(p).to_owned()).collect();
        fields.dedup();
        fields
    }

    /// Names the changed fields in a few words: `data.color`, or only `status` if many of its fields changed.
    pub fn summary(&self) -> String {
        let mut fields = self.fields();
        if fields.len() > 2 {
            fields.iter_mut().for_each(|field| field.truncate(field.find('.').unwrap_or(field.len())));
            fields.dedup();
        }
        fields.join(", ")
    }

    /// Returns the difference, or what else changed if no field did.
    pub fn comparison(&self) -> Comparison {
        for (value, stored) in [&self.before, &self.after].into_iter().zip(&self.stored).rev() {
            if let (Some(Err(reason)), Some(stored)) = (value.as_deref().map(object_json), stored) {
                return Comparison::Undecodable { size: stored.len() as u64, reason };
            }
        }
        match (self.diff(), &self.stored) {
            (diff, [Some(old), Some(new)]) if diff.lines.is_empty() && old != new => Comparison::Rewritten(
                [(old, &self.before), (new, &self.after)]
                    .map(|(value, plain)| value_prefix(value, plain.as_ref().map(|plain| plain.len()))),
            ),
            (diff, _) => Comparison::Diff(diff),
        }
    }

    /// Returns the difference. A value that is not an object is shown whole, as text.
    fn diff(&self) -> Diff {
        match [&self.before, &self.after].map(|value| value.as_ref().map(object)) {
            _ if self.before == self.after => Diff::default(),
            [Some(Some(old)), Some(Some(new))] => diff::between(&old, &new).0,
            [None, Some(Some(new))] => diff::whole(&new, LineKind::Added),
            [Some(Some(old)), None] => diff::whole(&old, LineKind::Removed),
            _ => {
                let [old, new] = [&self.before, &self.after].map(|value| {
                    value.iter().flat_map(|value| value.split(|byte| *byte == b'\n')).collect::<Vec<_>>()
                });
                let mut diff = Diff::default();
                for (kind, own, other) in [(LineKind::Removed, &old, &new), (LineKind::Added, &new, &old)] {
                    for (number, line) in own.iter().enumerate().take(MAX_LINES / 2) {
                        let text = match (
                            str::from_utf8(line),
                            other.get(number).map(|other| str::from_utf8(other)),
                        ) {
                            (Ok(line), Some(Ok(other))) => printable(
                                elide::common_start(line, other, MAX_LINE_CHARS).as_bytes(),
                                MAX_LINE_CHARS,
                            ),
                            _ => printable(line, MAX_LINE_CHARS),
                        };
                        diff.lines.push(DiffLine { kind, text, path: String::new() });
                    }
                    diff.omitted += own.len().saturating_sub(MAX_LINES / 2);
                }
                diff
            }
        }
    }
}

/// Returns at most `max` characters of a key or a value, with escapes for what is not printable.
pub(crate) fn printable(bytes: &[u8], max: usize) -> String {
    let mut text = String::new();
    for chunk in bytes[..bytes.len().min(4 * (max + 1))].utf8_chunks() {
        for c in chunk.valid().chars() {
            if matches!(c, '"' | '\'' | '\\') { text.push(c) } else { text.extend(c.escape_debug()) }
        }
        text.extend(chunk.invalid().escape_ascii().map(char::from));
    }
    diff::shorten(&text, max)
}
