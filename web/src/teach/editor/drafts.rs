//! The teacher's drafts, which this browser keeps.

use std::rc::Rc;

use js_sys::JSON;
use serde::{Deserialize, Serialize};
use yew::Reducible;

use crate::host;

const KEY: &str = "teach.drafts";
const OPEN_KEY: &str = "teach.draft";

/// The YAML of an exercise that is being written.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Draft {
    /// Identifies the draft while its `id` field is edited.
    pub key: String,
    pub text: String,
}

/// All drafts, and which one is open.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Drafts {
    pub list: Vec<Draft>,
    /// The index of the draft being edited.
    pub open: usize,
    /// The browser refused to store the last change.
    pub unsaved: bool,
}

/// A change to the [`Drafts`].
pub enum Action {
    Add(String),
    Open(usize),
    /// Replaces the text of the open draft.
    Edit(String),
    /// Deletes the open draft.
    Delete,
}

fn stored() -> Vec<Draft> {
    let value = host::pref(KEY).and_then(|json| JSON::parse(&json).ok());
    value.and_then(|value| serde_wasm_bindgen::from_value(value).ok()).unwrap_or_default()
}

/// Stores or deletes one draft, preserving another tab's changes to the others. Returns whether that succeeded.
fn store(draft: &Draft, keep: bool) -> bool {
    let mut list = stored();
    match list.iter_mut().find(|other| other.key == draft.key) {
        Some(other) => *other = draft.clone(),
        None => list.push(draft.clone()),
    }
    list.retain(|other| keep || other.key != draft.key);
    let json = serde_wasm_bindgen::to_value(&list).ok().and_then(|value| JSON::stringify(&value).ok());
    let json = json.map(String::from).expect("drafts are strings");
    host::set_pref(KEY, &json);
    host::pref(KEY) == Some(json)
}

impl Drafts {
    /// Reads the stored drafts, and opens the one that was open last, or else the first.
    pub fn load() -> Drafts {
        let (list, key) = (stored(), host::pref(OPEN_KEY));
        let open = list.iter().position(|draft| Some(&draft.key) == key.as_ref()).unwrap_or(0);
        Drafts { list, open, unsaved: false }
    }

    /// Returns the draft being edited.
    pub fn current(&self) -> Option<&Draft> {
        self.list.get(self.open)
    }
}

impl Reducible for Drafts {
    type Action = Action;

    fn reduce(self: Rc<Self>, action: Action) -> Rc<Self> {
        let mut drafts = (*self).clone();
        match action {
            Action::Add(text) => {
                let draft = Draft { key: host::random(9), text };
                (drafts.open, drafts.unsaved) = (drafts.list.len(), !store(&draft, true));
                drafts.list.push(draft);
            }
            Action::Open(index) => drafts.open = index,
            Action::Edit(text) => {
                let Some(draft) = drafts.list.get_mut(drafts.open) else { return self };
                draft.text = text;
                drafts.unsaved = !store(draft, true);
            }
            Action::Delete if drafts.current().is_some() => {
                store(&drafts.list.remove(drafts.open), false);
                drafts.open = drafts.open.saturating_sub(1);
            }
            Action::Delete => {}
        }
        host::set_pref(OPEN_KEY, drafts.current().map_or("", |draft| &draft.key));
        drafts.into()
    }
}
