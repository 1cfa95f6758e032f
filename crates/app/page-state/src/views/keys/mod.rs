//! The selected key and revision, which Keys and Bytes share, and the state of the list of keys.

pub mod excerpt;
pub mod list;

use std::rc::Rc;

use crate::views::keys::list::{KeyList, KeyListAction};

use protocol::query::versions::Folder;
use protocol::query::{Key, KeyRow, Write};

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
    /// The diagram's first row, once the user has scrolled it.
    pub first_row: Option<u32>,
    /// An incomplete key typed in Bytes.
    pub typing: Option<String>,
    /// Each of the user's writes selects its key, until another is selected.
    pub follows_writes: bool,
    /// The list of keys.
    pub list: KeyList,
}

/// A change to the [`KeySelection`].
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
    /// Sets the incomplete key.
    Typing(String),
    /// Turns on [`KeySelection::follows_writes`].
    FollowWrites,
    /// Changes the list of keys.
    List(KeyListAction),
}

impl KeySelection {
    /// Returns the keys that the diagram shows.
    pub fn shown_folder(&self) -> Folder {
        self.key.as_ref().map_or_else(|| Folder::Prefix(self.folder.clone()), |key| Folder::Of(key.to_vec()))
    }

    /// Returns the row of a key's history that is selected, and what is known of its write.
    pub fn entry<'a>(&self, key: &'a Key) -> Option<(&'a KeyRow, Option<&'a Write>)> {
        let mut rows = key.history.iter().rev().enumerate();
        let (age, row) = rows.find(|(_, row)| self.revision.is_none_or(|at| row.mod_revision <= at))?;
        Some((row, key.writes.get(age)))
    }

    /// Reports whether the selection is a read that etcd refuses. A row that the compaction kept can still be selected.
    pub fn is_compacted(&self, key: &Key) -> bool {
        let is_kept = |at| self.at != Some(at) && key.history.iter().any(|row| row.mod_revision == at);
        self.revision.is_some_and(|at| at < key.compacted && !is_kept(at))
    }

    /// Applies an action.
    pub fn apply(&mut self, action: KeysAction) {
        match action {
            KeysAction::Select(key) => {
                key.iter().for_each(|key| self.list.reveal(key));
                (self.list.latest, self.follows_writes, self.first_row) = (None, false, None);
                (self.key, self.typing, self.revision, self.base) = (key, None, self.at, None);
            }
            KeysAction::Folder(prefix) => {
                self.apply(KeysAction::Select(None));
                self.folder = prefix;
            }
            KeysAction::FirstRow(row) => self.first_row = Some(row),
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
