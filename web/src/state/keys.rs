//! The selected key and revision, which Keys and Bytes share, and the state of the list of keys.

use std::rc::Rc;

use super::key_list::KeyList;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct KeySelection {
    pub key: Option<Rc<[u8]>>,
    /// The revision at which the selected key is read. `None` is the latest.
    pub revision: Option<i64>,
    /// The revision at which all keys are listed.
    pub at: Option<i64>,
    /// An incomplete key typed in Bytes.
    pub typing: Option<String>,
    pub list: KeyList,
}

pub enum KeysAction {
    Select(Option<Rc<[u8]>>),
    Revision(Option<i64>),
    At(Option<i64>),
    Typing(String),
}

impl KeySelection {
    pub fn apply(&mut self, action: KeysAction) {
        match action {
            KeysAction::Select(key) => {
                key.iter().for_each(|key| self.list.reveal(key));
                self.list.latest = None;
                (self.key, self.typing, self.revision) = (key, None, self.at);
            }
            KeysAction::Revision(revision) => self.revision = revision,
            KeysAction::At(at) => (self.at, self.revision) = (at, at),
            KeysAction::Typing(text) => self.typing = Some(text),
        }
    }
}
