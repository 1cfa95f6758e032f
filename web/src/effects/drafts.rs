//! Keeps the teacher's drafts in this browser.

use std::rc::Rc;

use gloo::events::EventListener;
use js_sys::JSON;
use yew::prelude::*;

use super::storage::{pref, set_pref};
use crate::host;
pub use crate::state::teach::drafts::DraftsAction;
use crate::state::teach::drafts::{self, Draft, Store};

const KEY: &str = "teach.drafts";
const OPEN_KEY: &str = "teach.draft";

struct LocalStorage;

impl Store for LocalStorage {
    fn read(&self) -> Vec<Draft> {
        let value = pref(KEY).and_then(|json| JSON::parse(&json).ok());
        value.and_then(|value| serde_wasm_bindgen::from_value(value).ok()).unwrap_or_default()
    }

    fn write(&mut self, list: &[Draft]) -> bool {
        let json = serde_wasm_bindgen::to_value(list).ok().and_then(|value| JSON::stringify(&value).ok());
        set_pref(KEY, &json.map(String::from).expect("drafts are strings"))
    }

    fn new_key(&mut self) -> String {
        host::random(9)
    }
}

/// The drafts, as a reducer that stores every change.
#[derive(Clone, PartialEq)]
pub struct Drafts(drafts::Drafts);

impl std::ops::Deref for Drafts {
    type Target = drafts::Drafts;

    fn deref(&self) -> &Self::Target {
        &self.0
    }
}

impl Reducible for Drafts {
    type Action = DraftsAction;

    fn reduce(self: Rc<Self>, action: DraftsAction) -> Rc<Self> {
        let (mut drafts, is_own) = (self.0.clone(), !matches!(action, DraftsAction::Refresh));
        drafts.apply(action, &mut LocalStorage);
        if is_own {
            set_pref(OPEN_KEY, drafts.current().map_or("", |draft| &draft.key));
        }
        Drafts(drafts).into()
    }
}

/// Loads the drafts, and follows the changes of other tabs.
#[hook]
pub fn use_drafts() -> UseReducerHandle<Drafts> {
    let load = || drafts::Drafts::load(&LocalStorage, &pref(OPEN_KEY).unwrap_or_default());
    let drafts = use_reducer_eq(|| Drafts(load()));
    let dispatcher = drafts.dispatcher();
    let refresh = move |_: &Event| dispatcher.dispatch(DraftsAction::Refresh);
    use_memo((), |()| EventListener::new(&gloo::utils::window(), "storage", refresh));
    drafts
}
