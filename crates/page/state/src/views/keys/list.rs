//! The state of the key list: a tree of all keys, or the matches of a search.

use protocol::query::Written;

/// The prefix of the API server's keys.
const REGISTRY: &str = "/registry/";
/// The most groups that revealing a key expands. Each holds a copy of its prefix.
const MAX_REVEALED: usize = 32;

/// The search, scroll position and expanded groups.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct KeyList {
    /// The text that listed keys contain. While it is empty, all keys are shown as a tree.
    pub search: String,
    /// The first row requested from the engine.
    pub first: u32,
    /// The user's latest write, until Keys has opened on it.
    pub latest: Option<Written>,
    /// The prefixes of the expanded groups.
    expanded: Vec<Vec<u8>>,
}

/// A change to the [`KeyList`].
#[derive(Clone)]
pub enum KeyListAction {
    /// Sets the search, and returns to the first row.
    Search(String),
    /// Sets the first row to request.
    Scroll(u32),
    /// Expands or collapses the group with this prefix.
    Toggle(Vec<u8>),
    /// The user has written this key.
    Written(Written),
}

impl Default for KeyList {
    fn default() -> KeyList {
        KeyList { search: String::new(), first: 0, latest: None, expanded: vec![REGISTRY.into()] }
    }
}

impl KeyList {
    /// Applies an action.
    pub fn apply(&mut self, action: KeyListAction) {
        match action {
            KeyListAction::Search(text) => (self.search, self.first) = (text, 0),
            KeyListAction::Scroll(first) => self.first = first,
            KeyListAction::Toggle(group) => match self.expanded.iter().position(|other| *other == group) {
                Some(index) => drop(self.expanded.remove(index)),
                None => self.expanded.push(group),
            },
            KeyListAction::Written(written) => self.latest = Some(written),
        }
    }

    /// Makes a key visible: expands its groups, and clears a search that it does not match.
    pub fn reveal(&mut self, key: &[u8]) {
        if !String::from_utf8_lossy(key).contains(&self.search) {
            self.apply(KeyListAction::Search(String::new()));
        }
        for (slash, _) in key.iter().enumerate().skip(1).filter(|(_, byte)| **byte == b'/').take(MAX_REVEALED)
        {
            if !self.expanded.iter().any(|group| **group == key[..=slash]) {
                self.expanded.push(key[..=slash].to_vec());
            }
        }
    }

    /// Returns the expanded groups of the tree, or `None` while a search is shown as a flat list.
    pub fn groups(&self) -> Option<Vec<Vec<u8>>> {
        self.search.is_empty().then(|| self.expanded.clone())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn revealing_a_key_expands_its_groups_and_keeps_a_matching_search() {
        let mut list = KeyList::default();
        list.apply(KeyListAction::Search("web".into()));
        list.reveal(b"/registry/pods/default/web");
        assert_eq!((list.search.as_str(), list.groups()), ("web", None));
        list.reveal(b"/a");
        let groups = ["/registry/", "/registry/pods/", "/registry/pods/default/"];
        assert_eq!(list.groups(), Some(groups.map(Vec::from).to_vec()));
        list.reveal(&[b'/'; 60_000]);
        assert_eq!(list.expanded.len(), groups.len() + MAX_REVEALED);
    }
}
