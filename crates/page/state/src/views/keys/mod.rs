//! The selected key and revision, which Keys and Bytes share, and the state of the list of keys.

pub mod excerpt;
pub mod list;

use std::rc::Rc;

use crate::views::keys::list::{KeyList, KeyListAction};

use i18n::headline::{self, Headline};
use i18n::{T, versions};
use protocol::explanation::changes::Write;
use protocol::query::versions::Folder;
use protocol::query::{DataSource, Key, KeyRow};

/// The selection of Keys and Bytes.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeySelection {
    /// The selected key.
    pub key: Option<Rc<[u8]>>,
    /// The revision at which the selected key is read. `None` is the latest.
    pub revision: Option<i64>,
    /// The revision of the key that it is compared with. `None` is the one before.
    pub base: Option<i64>,
    /// The revision at which all keys are listed.
    pub at: Option<i64>,
    /// The prefix of the keys in the diagram while none is selected.
    pub folder: Vec<u8>,
    /// The first row of a folder's diagram.
    pub first_row: u32,
    /// Whether the diagram marks what a compaction would drop.
    pub previews_compaction: bool,
    /// An incomplete key typed in Bytes.
    pub typing: Option<String>,
    /// Each of the user's writes selects its key, until another is selected.
    pub follows_writes: bool,
    /// The list of keys.
    pub list: KeyList,
}

/// A change to the [`KeySelection`].
#[derive(Clone)]
pub enum KeysAction {
    /// Selects a key and reveals it in the list.
    Select(Option<Rc<[u8]>>),
    /// Reads the selected key at a revision.
    Revision(Option<i64>),
    /// Sets [`KeySelection::base`].
    Base(Option<i64>),
    /// Reads all keys at a revision.
    At(Option<i64>),
    /// Shows the keys with a prefix in place of the selected one.
    Folder(Vec<u8>),
    /// Sets [`KeySelection::first_row`].
    FirstRow(u32),
    /// Sets [`KeySelection::previews_compaction`].
    PreviewCompaction(bool),
    /// Sets the incomplete key.
    Typing(String),
    /// Turns on [`KeySelection::follows_writes`].
    FollowWrites,
    /// Changes the list of keys.
    List(KeyListAction),
}

/// What Keys draws.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Figure {
    /// The tree of keys, or the matches of a search.
    List,
    /// The versions of a folder's keys.
    Folder,
    /// The versions of one key, and the selected one's difference.
    History,
}

impl KeySelection {
    /// Returns what Keys draws. With `lists_folders`, a folder has no diagram.
    pub fn figure(&self, lists_folders: bool) -> Figure {
        match self.key {
            Some(_) => Figure::History,
            None if lists_folders || self.folder.is_empty() || !self.list.search.is_empty() => Figure::List,
            None => Figure::Folder,
        }
    }

    /// Returns the keys that the diagram shows.
    pub fn shown_folder(&self) -> Folder {
        self.key.as_ref().map_or_else(|| Folder::Prefix(self.folder.clone()), |key| Folder::Key(key.to_vec()))
    }

    /// Returns the row of a key's history that is selected.
    pub fn entry<'a>(&self, key: &'a Key) -> Option<&'a KeyRow> {
        key.history.iter().rfind(|row| self.revision.is_none_or(|at| row.mod_revision <= at))
    }

    /// Returns that row and what is known of its write, unless etcd refuses the read.
    pub fn shown_entry<'a>(&self, key: &'a Key) -> Option<(&'a KeyRow, Option<&'a Write>)> {
        let row = self.entry(key).filter(|_| !self.is_compacted(key))?;
        Some((row, key.recorded_write(row.mod_revision)))
    }

    /// Says what happened to the key at the selected revision. A file has no `source`.
    pub fn headline(&self, t: T, source: Option<&DataSource>, key: &Key) -> Headline {
        let doubt = source.and_then(|source| headline::doubt(t, source));
        doubt.unwrap_or_else(|| {
            versions::headline(t, key, self.revision, self.shown_entry(key).map(|(row, _)| row))
        })
    }

    /// Reports whether the selection is a read that etcd refuses. A row that the compaction kept can still be selected.
    pub fn is_compacted(&self, key: &Key) -> bool {
        let is_kept = |at| self.at != Some(at) && key.history.iter().any(|row| row.mod_revision == at);
        self.revision.is_some_and(|at| at < key.compacted && !is_kept(at))
    }

    /// Reports whether the followed write's version is gone, after a compaction or a restore. The latest replaces it.
    pub fn has_lost_its_write(&self, key: &Key) -> bool {
        let is_gone = |at| at <= key.revision && key.omitted[0] == 0 && self.entry(key).is_none();
        self.follows_writes
            && self.at.is_none()
            && (self.is_compacted(key) || self.revision.is_some_and(is_gone))
    }

    /// Applies an action.
    pub fn apply(&mut self, action: KeysAction) {
        match action {
            KeysAction::Select(key) => {
                key.iter().for_each(|key| self.list.reveal(key));
                (self.list.latest, self.follows_writes, self.first_row) = (None, false, 0);
                self.previews_compaction = false;
                (self.key, self.typing, self.revision, self.base) = (key, None, self.at, None);
            }
            KeysAction::Folder(prefix) => {
                self.apply(KeysAction::Select(None));
                self.folder = prefix;
            }
            KeysAction::FirstRow(row) => self.first_row = row,
            KeysAction::PreviewCompaction(on) => self.previews_compaction = on,
            KeysAction::Revision(revision) => self.revision = revision,
            KeysAction::Base(base) => self.base = base,
            KeysAction::At(at) => (self.at, self.revision) = (at, at),
            KeysAction::FollowWrites => self.follows_writes = true,
            KeysAction::Typing(text) => self.typing = Some(text),
            KeysAction::List(action) => self.list.apply(action),
        }
    }
}

/// Why the cursor cannot move to what was typed.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum RevisionError {
    /// It is not a revision number.
    Invalid,
    /// The store has not reached it.
    Future,
}

/// Parses a typed revision. As in a range request, 0 is the `latest`.
///
/// # Errors
/// Why no read can be made at it. A compacted revision is accepted, because the diagram has a place for it.
pub fn parse_revision(text: &str, latest: i64) -> Result<i64, RevisionError> {
    match text.trim().replace(',', "").parse() {
        Err(_) | Ok(..0) => Err(RevisionError::Invalid),
        Ok(0) => Ok(latest),
        Ok(revision) if revision > latest => Err(RevisionError::Future),
        Ok(revision) => Ok(revision),
    }
}

/// Reports whether a row is an old version of an object, or the deletion of one whose last version remains.
pub fn can_restore(key: &Key, row: &KeyRow) -> bool {
    let is_newest = key.newest() == Some(row);
    let put = match row.version {
        0 => key.history.iter().rfind(|other| other.mod_revision < row.mod_revision),
        _ => (!is_newest).then_some(row),
    };
    put.is_some_and(|put| put.is_object || trace::provider_and_key(&put.prefix).is_some())
}

/// Reports whether either side of a comparison is stored encrypted. `from` is by default the revision before `to`.
pub fn compares_ciphertext(key: &Key, from: Option<i64>, to: i64) -> bool {
    let row_at = |revision| key.history.iter().rfind(|row| row.mod_revision <= revision);
    let mut rows = [from.unwrap_or(to - 1), to].into_iter().filter_map(row_at);
    rows.any(|row| trace::provider_and_key(&row.prefix).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::KeyRow;

    #[test]
    fn a_future_revision_is_not_the_latest() {
        use RevisionError::*;
        let parsed = [" 7", "1,200", "0", "1201", "-1", "x"].map(|text| parse_revision(text, 1200));
        assert_eq!(parsed, [Ok(7), Ok(1200), Ok(1200), Err(Future), Err(Invalid), Err(Invalid)]);
    }

    #[test]
    fn either_side_of_a_comparison_can_be_encrypted() {
        let row = |(mod_revision, prefix): (i64, &str)| KeyRow {
            mod_revision,
            prefix: prefix.into(),
            ..KeyRow::default()
        };
        let history =
            [(2, "plain"), (4, "k8s:enc:aescbc:v1:key1:"), (6, "junk"), (8, "junk")].map(row).into();
        let key =
            Key { history, key: Vec::new(), compacted: 0, revision: 8, omitted: [0; 2], writes: Vec::new() };
        assert_eq!([2, 4, 6, 8].map(|to| compares_ciphertext(&key, None, to)), [false, true, true, false]);
        assert!(compares_ciphertext(&key, Some(4), 8));
    }
}
