//! Words the versions of a key, in Keys.

use protocol::explanation::changes::{Verb, Write};
use protocol::query::versions::{Bar, ReadResult};
use protocol::query::{Key, KeyRow};

use crate::excerpt::cut;
use crate::headline::{Headline, Tone};
use crate::{T, changes, key_text, msg, num, say};

/// The most characters of a key's name in a sentence.
const MAX_NAME: usize = 40;

/// Labels a version or a tombstone.
pub fn bar(t: T, bar: &Bar) -> String {
    match bar.version {
        0 => t.s(msg::HISTORY_TOMBSTONE).into(),
        n => say!(t, if bar.is_recreation { msg::VERSIONS_AGAIN } else { msg::VERSIONS_VERSION }, n),
    }
}

/// Says what a read returns.
pub fn read(t: T, result: ReadResult) -> String {
    match result {
        ReadResult::Version { version, .. } => say!(t, msg::VERSIONS_VERSION, n = version),
        ReadResult::Deleted => t.s(msg::VERSIONS_READ_DELETED).into(),
        ReadResult::NotYet => t.s(msg::VERSIONS_READ_NOT_YET).into(),
        ReadResult::Compacted => t.s(msg::VERSIONS_READ_COMPACTED).into(),
    }
}

/// Says what the write of a row did to a key, and who made it if that was `recorded`.
pub fn write(t: T, key: &[u8], row: &KeyRow, recorded: Option<&Write>) -> String {
    let name = name(key);
    match (recorded, row.version) {
        (Some(write), _) => changes::brief(t, write),
        (None, 0) => say!(t, msg::VERSIONS_DELETED, name),
        (None, 1) => say!(t, msg::VERSIONS_CREATED, name),
        (None, n) => say!(t, msg::VERSIONS_UPDATED, name, n),
    }
}

/// Says what happened to a key in the `row` that a read `at` a revision selects, and what has happened since.
pub fn headline(t: T, key: &Key, at: Option<i64>, row: Option<&KeyRow>) -> Headline {
    let number = |revision: i64| num(revision.unsigned_abs());
    let horizon =
        (key.compacted > 0).then(|| say!(t, msg::LINE_KEY_HORIZON, revision = number(key.compacted)));
    let missing = |lead| Headline::new(Tone::Warning, lead, horizon.unwrap_or_default());
    match (at, row) {
        (Some(at), _) if at > key.revision => Headline::new(
            Tone::Warning,
            say!(t, msg::LINE_KEY_FUTURE, revision = number(at)),
            say!(t, msg::LINE_KEY_NEWEST, revision = number(key.revision)),
        ),
        (_, Some(row)) => row_headline(t, key, row),
        (Some(at), None) if at < key.compacted => {
            missing(say!(t, msg::LINE_KEYS_COMPACTED, revision = number(at)))
        }
        (Some(at), None) => missing(say!(t, msg::KEYS_ABSENT_AT, n = number(at))),
        (None, None) => missing(t.s(msg::KEYS_ABSENT).into()),
    }
}

fn row_headline(t: T, key: &Key, row: &KeyRow) -> Headline {
    let (name, n, revision) = (name(&key.key), row.version, num(row.mod_revision.unsigned_abs()));
    let earlier = key.history.partition_point(|other| other.mod_revision < row.mod_revision);
    let later = key.history.iter().filter(|other| other.mod_revision > row.mod_revision).count() as u32
        + key.omitted[1];
    let newest = key.newest();
    let is_marked = key.recorded_write(row.mod_revision).is_some_and(|write| write.verb == Verb::Marked);
    if is_marked && newest.is_some_and(|newest| newest.create_revision == row.create_revision) {
        return Headline::new(Tone::Plain, t.s(msg::LINE_KEY_MARKED), say!(t, msg::LINE_KEY_MARKED_REST, n));
    }
    if let Some(tombstone) = newest.filter(|newest| is_marked && newest.version == 0) {
        let lead =
            say!(t, msg::LINE_KEY_DELETED, name, revision = num(tombstone.mod_revision.unsigned_abs()));
        return Headline::new(Tone::Plain, lead, say!(t, msg::LINE_KEY_MARKED_FIRST, n));
    }
    let lead = match row.version {
        0 => say!(t, msg::LINE_KEY_DELETED, name, revision),
        _ => say!(t, msg::LINE_KEY_STORED, name, n, revision),
    };
    let rest = match newest.filter(|newest| newest.version == 0) {
        Some(tombstone) if later > 0 => {
            say!(t, msg::LINE_KEY_DELETED_LATER, revision = num(tombstone.mod_revision.unsigned_abs()))
        }
        Some(_) if earlier > 0 && key.compacted < row.mod_revision => t.s(msg::LINE_KEY_KEPT).into(),
        Some(_) => t.s(msg::LINE_KEY_DROPPED).into(),
        None if later > 0 => say!(t, msg::LINE_KEY_LATER, n = num(later)),
        None => t.s(msg::LINE_KEY_CURRENT).into(),
    };
    Headline::new(Tone::Plain, lead, rest)
}

/// Returns the start of a key's last segment.
fn name(key: &[u8]) -> String {
    cut(&key_text(last_segment(key)), MAX_NAME)
}

/// Returns the name of a key or a group in the tree. A slash that ends no group is part of it, so `/z` is not `z`.
pub fn last_segment(mut key: &[u8]) -> &[u8] {
    while let Some(slash) = (1..key.len().saturating_sub(1)).find(|at| key[*at] == b'/') {
        key = &key[slash + 1..];
    }
    key
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn keys_of_one_group_have_different_names() {
        let names = ["z", "/z", "/a/z", "/a//z", "/a/z/"].map(|key| last_segment(key.as_bytes()));
        assert_eq!(names, ["z", "/z", "z", "/z", "z/"].map(str::as_bytes));
    }

    #[test]
    fn the_headline_says_what_a_revision_did_and_what_has_happened_since() {
        let row = |(mod_revision, version)| KeyRow { mod_revision, version, ..KeyRow::default() };
        let said = |rows: &[(i64, i64)], compacted, at: Option<i64>| {
            let history = rows.iter().copied().map(row).collect();
            let key = Key {
                key: "/a/web".into(),
                compacted,
                revision: 9,
                history,
                omitted: [0; 2],
                writes: Vec::new(),
            };
            let selected = key.history.iter().rfind(|row| at.is_none_or(|at| row.mod_revision <= at));
            let line = headline(T::default(), &key, at, selected);
            format!("{} {}", line.lead, line.rest)
        };
        let horizon = "A compaction has dropped the history before revision 7. Only a backup has that.";
        let life = [(2, 1), (4, 2), (6, 0)];
        assert_eq!(
            said(&life[..2], 0, Some(3)),
            "Revision 2 stored version 1 of web. 1 later write followed."
        );
        assert_eq!(said(&life[..2], 0, None), "Revision 4 stored version 2 of web. It is the current one.");
        assert_eq!(
            said(&life, 0, Some(4)),
            "Revision 4 stored version 2 of web. Revision 6 deleted the key."
        );
        assert_eq!(
            said(&life, 0, None),
            "Revision 6 deleted web. Its last version stays until a compaction."
        );
        assert_eq!(
            said(&life[2..], 6, None),
            "Revision 6 deleted web. A compaction has dropped its versions."
        );
        assert_eq!(said(&[], 7, None), format!("This key does not exist. {horizon}"));
        assert_eq!(said(&[], 7, Some(4)), format!("Revision 4 has been compacted. {horizon}"));
        assert_eq!(
            said(&life, 0, Some(12)),
            "Revision 12 does not exist. The newest is 9; an undo or a restore takes revisions back."
        );
    }
}
