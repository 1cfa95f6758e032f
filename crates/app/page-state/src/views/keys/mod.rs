//! The selected key and revision, which Keys and Bytes share, and the state of the list of keys.

pub mod list;

use std::rc::Rc;

use crate::views::keys::list::{KeyList, KeyListAction};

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
