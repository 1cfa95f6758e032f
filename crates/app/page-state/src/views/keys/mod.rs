//! The selected key and revision, which Keys and Bytes share, and the state of the list of keys.

pub mod list;

use std::rc::Rc;

use crate::views::keys::list::{KeyList, KeyListAction};

use protocol::query::Key;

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
    /// Sets the incomplete key.
    Typing(String),
    /// Turns on [`KeySelection::follows_writes`].
    FollowWrites,
    /// Changes the list of keys.
    List(KeyListAction),
}

impl KeySelection {
    /// Applies an action.
    pub fn apply(&mut self, action: KeysAction) {
        match action {
            KeysAction::Select(key) => {
                key.iter().for_each(|key| self.list.reveal(key));
                (self.list.latest, self.follows_writes) = (None, false);
                (self.key, self.typing, self.revision, self.base) = (key, None, self.at, None);
            }
            KeysAction::Revision(revision) => self.revision = revision,
            KeysAction::Base(base) => self.base = base,
            KeysAction::At(at) => (self.at, self.revision) = (at, at),
            KeysAction::FollowWrites => self.follows_writes = true,
            KeysAction::Typing(text) => self.typing = Some(text),
            KeysAction::List(action) => self.list.apply(action),
        }
    }
}

/// Reports whether either side of a comparison is stored encrypted. `from` is by default the revision before `to`.
pub fn compares_ciphertext(key: &Key, from: Option<i64>, to: i64) -> bool {
    let row_at = |revision| key.history.iter().rfind(|row| row.mod_revision <= revision);
    let mut rows = [from.unwrap_or(to - 1), to].into_iter().filter_map(row_at);
    rows.any(|row| i18n::explain::provider(&row.prefix).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::KeyRow;

    #[test]
    fn either_side_of_a_comparison_can_be_encrypted() {
        let row = |(mod_revision, prefix): (i64, &str)| KeyRow {
            mod_revision,
            prefix: prefix.into(),
            ..KeyRow::default()
        };
        let history =
            [(2, "plain"), (4, "k8s:enc:aescbc:v1:key1:"), (6, "junk"), (8, "junk")].map(row).into();
        let key = Key { history, key: Vec::new(), compacted: 0, revision: 8, omitted: 0, writes: Vec::new() };
        assert_eq!([2, 4, 6, 8].map(|to| compares_ciphertext(&key, None, to)), [false, true, true, false]);
        assert!(compares_ciphertext(&key, Some(4), 8));
    }
}
