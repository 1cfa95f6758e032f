//! The teacher's drafts of exercises, which several tabs can edit.
//!
//! No tab owns them, as one does the saved cluster. Each change is merged with what the other tabs have stored.

use serde::{Deserialize, Serialize};

/// The YAML of an exercise that is being written.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Draft {
    /// Identifies the draft while its `id` field is edited.
    pub key: String,
    /// The YAML.
    pub text: String,
}

/// The list that all tabs share.
pub trait Store {
    /// Returns the stored drafts.
    fn read(&self) -> Vec<Draft>;
    /// Replaces them, and returns whether that succeeded.
    fn write(&mut self, list: &[Draft]) -> bool;
    /// Returns a key that no draft has.
    fn new_key(&mut self) -> String;
}

/// All drafts, and which one is open.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drafts {
    /// The drafts, as this tab shows them.
    pub list: Vec<Draft>,
    /// The index of the draft being edited.
    pub open: usize,
    /// Another tab changed a draft at the same time, and its version was added to the list.
    pub forked: bool,
    /// What the store had when this tab last used it.
    stored: Vec<Draft>,
}

/// A change to the [`Drafts`].
pub enum DraftsAction {
    /// Adds a draft with this text, and opens it.
    Add(String),
    /// Opens the draft with this index.
    Open(usize),
    /// Replaces the text of the open draft.
    Edit(String),
    /// Deletes the open draft.
    Delete,
    /// Another tab has written to the store.
    Refresh,
}

fn position(list: &[Draft], key: &str) -> Option<usize> {
    list.iter().position(|draft| draft.key == key)
}

impl Drafts {
    /// Reads the stored drafts, and opens the one with this key, or else the first.
    pub fn load(store: &impl Store, key: &str) -> Drafts {
        let list = store.read();
        Drafts { open: position(&list, key).unwrap_or(0), forked: false, stored: list.clone(), list }
    }

    /// Returns the draft being edited.
    pub fn current(&self) -> Option<&Draft> {
        self.list.get(self.open)
    }

    /// Applies an action, and merges the result with what other tabs have stored.
    pub fn apply(&mut self, action: DraftsAction, store: &mut impl Store) {
        match action {
            DraftsAction::Add(text) => {
                self.open = self.list.len();
                self.list.push(Draft { key: store.new_key(), text });
            }
            DraftsAction::Open(index) => (self.open, self.forked) = (index, false),
            DraftsAction::Edit(text) if self.current().is_some() => self.list[self.open].text = text,
            DraftsAction::Delete if self.current().is_some() => {
                self.list.remove(self.open);
                self.open = self.open.saturating_sub(1);
            }
            DraftsAction::Edit(_) | DraftsAction::Delete | DraftsAction::Refresh => {}
        }
        self.merge(store);
    }

    /// Makes this tab's changes to the stored list. An edit wins over a deletion, and two edits give two drafts.
    fn merge(&mut self, store: &mut impl Store) {
        let theirs = store.read();
        let mut merged = theirs.clone();
        merged.retain(|draft| !self.stored.contains(draft) || position(&self.list, &draft.key).is_some());
        for mine in self.list.iter().filter(|draft| !self.stored.contains(draft)) {
            let Some(index) = position(&merged, &mine.key) else {
                merged.push(mine.clone());
                continue;
            };
            let other = std::mem::replace(&mut merged[index], mine.clone());
            if other != *mine && !self.stored.contains(&other) {
                merged.push(Draft { key: store.new_key(), ..other });
                self.forked = true;
            }
        }
        self.open = self.current().and_then(|draft| position(&merged, &draft.key)).unwrap_or(0);
        self.stored = if merged != theirs && store.write(&merged) { merged.clone() } else { theirs };
        self.list = merged;
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[derive(Default)]
    struct Memory {
        list: Vec<Draft>,
        keys: u32,
        full: bool,
    }

    impl Store for Memory {
        fn read(&self) -> Vec<Draft> {
            self.list.clone()
        }
        fn write(&mut self, list: &[Draft]) -> bool {
            (!self.full).then(|| self.list = list.to_vec()).is_some()
        }
        fn new_key(&mut self) -> String {
            self.keys += 1;
            self.keys.to_string()
        }
    }

    fn two_tabs() -> (Memory, Drafts, Drafts) {
        let (mut store, mut tab) = (Memory::default(), Drafts::default());
        tab.apply(DraftsAction::Add("a".into()), &mut store);
        (store, tab.clone(), tab)
    }

    fn edit(text: &str) -> DraftsAction {
        DraftsAction::Edit(text.into())
    }

    fn texts(list: &[Draft]) -> Vec<&str> {
        list.iter().map(|draft| draft.text.as_str()).collect()
    }

    #[test]
    fn no_edit_of_two_tabs_is_lost() {
        for (first, second, expected, forked) in [
            (edit("b"), DraftsAction::Refresh, &["b"][..], false),
            (edit("b"), edit("b"), &["b"], false),
            (edit("b"), edit("c"), &["c", "b"], true),
            (edit("b"), DraftsAction::Delete, &["b"], false),
            (DraftsAction::Delete, edit("c"), &["c"], false),
            (DraftsAction::Delete, DraftsAction::Refresh, &[], false),
            (DraftsAction::Add("b".into()), edit("c"), &["c", "b"], false),
        ] {
            let (mut store, mut one, mut other) = two_tabs();
            one.apply(first, &mut store);
            other.apply(second, &mut store);
            assert_eq!((&texts(&store.list)[..], other.forked), (expected, forked));
            assert_eq!(other.list, store.list);
        }
    }

    #[test]
    fn a_refused_change_is_kept_until_it_fits() {
        let (mut store, mut tab, _) = two_tabs();
        store.full = true;
        tab.apply(edit("b"), &mut store);
        tab.apply(DraftsAction::Refresh, &mut store);
        assert_eq!([texts(&tab.list), texts(&store.list)], [["b"], ["a"]]);
        store.full = false;
        tab.apply(DraftsAction::Add("c".into()), &mut store);
        assert_eq!(texts(&store.list), ["b", "c"]);
    }
}
