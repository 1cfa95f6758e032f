//! The `table` format of `etcdscope snapshot`.

use super::status::{Sizes, Summary, UnusedSpace, Usage};
use gocompat::tabwriter::TabWriter;
use inspect::database::History;
use protocol::query::storage::RowState;
use protocol::snapshot::Checksum;
use protocol::text::printable;

/// The number of rows of a ranking.
const TOP: usize = 10;

pub fn size(bytes: u64) -> String {
    etcdctl::printer::human(bytes.try_into().unwrap_or(i64::MAX))
}

/// Aligns the rows.
pub fn align<const N: usize>(rows: impl IntoIterator<Item = [String; N]>) -> String {
    let cells = |row: [String; N]| row.iter().map(|cell| printable(cell)).collect();
    TabWriter::table().format_rows(&rows.into_iter().map(cells).collect::<Vec<_>>())
}

/// Formats a blank line and a table with the first of `count` rows, or nothing if there are none.
pub fn section<const N: usize>(
    head: [&str; N],
    rows: impl Iterator<Item = [String; N]>,
    count: u64,
) -> String {
    let rows: Vec<_> = [head.map(String::from)].into_iter().chain(rows).collect();
    match (rows.len() as u64 - 1, align(rows)) {
        (0, _) => String::new(),
        (shown, table) if shown < count => format!("\n{table}… and {} more\n", count - shown),
        (_, table) => format!("\n{table}"),
    }
}

fn groups(title: &str, list: &[Usage], count: u64) -> String {
    let rows = list.iter().take(TOP).map(|u| {
        let name = if u.name.is_empty() { "<none>" } else { &u.name };
        [name.to_owned(), u.keys.to_string(), u.rows.to_string(), size(u.current_bytes), size(u.old_bytes)]
    });
    section([title, "KEYS", "REVISIONS", "CURRENT", "OLD"], rows, count)
}

fn keys(title: &str, list: &[Usage]) -> String {
    let row = |u: &Usage| [u.name.clone(), u.rows.to_string(), size(u.current_bytes), size(u.old_bytes)];
    section([title, "REVISIONS", "CURRENT", "OLD"], list.iter().take(TOP).map(row), 0)
}

/// Says what the search for Secrets has found, and what it has examined.
fn unused_space(space: &UnusedSpace) -> String {
    let pages = if space.free_pages == 1 { "page" } else { "pages" };
    let searched = format!(
        "{} free {pages} and the rest of the other pages ({})",
        space.free_pages,
        size(space.searched_bytes)
    );
    match space.plaintext_copies {
        0 => format!("no plaintext Secret found in {searched}; a partly overwritten one can be missed"),
        1 => format!("1 plaintext copy of a Secret found in {searched}; defragment to remove it"),
        n => format!("{n} plaintext copies of Secrets found in {searched}; defragment to remove them"),
    }
}

fn properties(s: &Summary) -> String {
    let checksum = match s.checksum {
        Checksum::Absent => "absent",
        Checksum::Valid => "valid",
        Checksum::Mismatch => "MISMATCH: the file changed after it was saved",
    };
    let alarms: Vec<_> = s.alarms.iter().map(|a| format!("{} (member {})", a.alarm, a.member)).collect();
    let or = |text: String, default: &str| if text.is_empty() { default.to_owned() } else { text };
    let rows = [
        ("Cluster version:", or(s.version.clone(), "<unknown>")),
        (
            "Kubernetes:",
            s.kubernetes.as_ref().map_or("<unknown>".to_owned(), |guess| format!("probably {guess}")),
        ),
        ("SHA-256:", checksum.to_owned()),
        ("Revision:", s.revision.to_string()),
        ("Compact revision:", s.compact_revision.to_string()),
        ("Keys:", format!("{} ({})", s.keys, size(s.current_bytes))),
        ("Old revisions:", format!("{} ({})", s.rows - s.keys, size(s.old_bytes))),
        (
            "Secrets:",
            format!("{} ({} with plaintext in a stored revision)", s.secrets, s.unencrypted_secrets.count),
        ),
        ("Unused space:", s.unused_space.as_ref().map_or("<unknown>".to_owned(), unused_space)),
        ("Alarms:", or(alarms.join(", "), "<none>")),
    ];
    align(rows.map(|(name, value)| [name.to_owned(), value]))
}

pub fn summary(s: &Summary) -> String {
    let sizes = [
        ("now", &s.now),
        ("after compaction", &s.after_compaction),
        ("after defragmentation", &s.after_defragmentation),
        ("after both", &s.after_compaction_and_defragmentation),
    ];
    let size_row =
        |(when, sizes): (&str, &Sizes)| [when.to_owned(), size(sizes.size), size(sizes.size_in_use)];
    let secrets = s.unencrypted_secrets.items.iter().map(|secret| {
        let exposed = if secret.keys > 0 { "current value" } else { "old revisions only" };
        [secret.name.clone(), exposed.to_owned()]
    });
    let leftovers = s.unused_space.as_ref().map(|space| {
        let rows = space.secrets.items.iter().map(|secret| {
            let key = secret.key.as_deref().unwrap_or("<unknown key>");
            [key.to_owned(), secret.copies.to_string(), secret.page.to_string()]
        });
        section(["PLAINTEXT IN UNUSED SPACE", "COPIES", "FIRST PAGE"], rows, space.secrets.count)
    });
    let undecodable = s.undecodable.items.iter();
    let undecodable =
        undecodable.map(|r| [r.key.clone(), r.revision.to_string(), r.page.to_string(), r.error.clone()]);
    [
        properties(s),
        section(["DATABASE", "SIZE", "IN USE"], sizes.into_iter().map(size_row), 0),
        groups("RESOURCE", &s.resources.items, s.resources.count),
        groups("NAMESPACE", &s.namespaces.items, s.namespaces.count),
        keys("LARGEST KEYS", &s.largest_keys),
        keys("MOST REWRITTEN KEYS", &s.most_rewritten_keys),
        section(["UNENCRYPTED SECRETS", "PLAINTEXT IN"], secrets, s.unencrypted_secrets.count),
        leftovers.unwrap_or_default(),
        section(["UNDECODABLE", "REVISION", "PAGE", "ERROR"], undecodable, s.undecodable.count),
    ]
    .concat()
}

/// Lists the revisions of a key, oldest first.
pub fn history(history: History) -> String {
    let rows = history.rows().map(|row| {
        let state = match history.state(row) {
            RowState::Current => "current".to_owned(),
            RowState::Superseded(revision) => format!("replaced at {revision}"),
            RowState::Tombstone => "tombstone".to_owned(),
        };
        let row = history.describe(row);
        [row.mod_revision.to_string(), row.version.to_string(), size(row.size.into()), state]
    });
    align([["REVISION", "VERSION", "SIZE", "STATE"].map(String::from)].into_iter().chain(rows))
}
