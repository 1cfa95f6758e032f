//! The browser's local storage. A list that the browser refuses to store lasts until the page is closed.

use std::cell::RefCell;
use std::collections::BTreeMap;

use js_sys::JSON;
use serde::{Serialize, de::DeserializeOwned};
use wasm_bindgen::prelude::*;

use crate::state::learn::assignment::{Assignment, AssignmentChange, keep_within_budget};
use crate::state::teach::library::LibraryChange;

const ASSIGNMENTS: &str = "assignments";
const LIBRARY: &str = "teach.copies";

#[wasm_bindgen]
extern "C" {
    /// Reads a preference.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub(super) fn pref(key: &str) -> Option<String>;
    /// Writes a preference, and returns whether the browser has stored it. A failure gets a notice.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = setPref)]
    pub(super) fn set_pref(key: &str, value: &str) -> bool;
    /// Requests that the browser does not evict this site's storage. It may refuse, or prompt the user.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = persistStorage)]
    pub(super) fn persist();
}

thread_local! {
    static UNSAVED: RefCell<BTreeMap<&'static str, String>> = RefCell::default();
    /// The assignment that was used last, if the others have used up their budget.
    static OVER_BUDGET: RefCell<Option<Assignment>> = const { RefCell::new(None) };
}

/// Reads a list, which is empty if there is none.
fn load<T: DeserializeOwned>(key: &str) -> Vec<T> {
    let json = UNSAVED.with_borrow(|all| all.get(key).cloned()).or_else(|| pref(key));
    json.and_then(|json| serde_wasm_bindgen::from_value(JSON::parse(&json).ok()?).ok()).unwrap_or_default()
}

fn save<T: Serialize>(key: &'static str, list: &[T]) {
    let json = serde_wasm_bindgen::to_value(list).ok().and_then(|value| JSON::stringify(&value).ok());
    let json = json.map(String::from).expect("the list has only JSON values");
    let is_stored = set_pref(key, &json);
    UNSAVED.with_borrow_mut(|all| if is_stored { all.remove(key) } else { all.insert(key, json) });
}

/// Returns the assignments after a change, the one used last first, and whether the change has left that unstored.
pub(super) fn assignments(change: Option<AssignmentChange>) -> (Vec<Assignment>, bool) {
    let read = || OVER_BUDGET.with_borrow(Clone::clone).into_iter().chain(load(ASSIGNMENTS)).collect();
    let Some(change) = change else { return (read(), false) };
    let mut all = read();
    change.apply(&mut all);
    OVER_BUDGET.set(keep_within_budget(&mut all, &load(ASSIGNMENTS)));
    save(ASSIGNMENTS, &all);
    (read(), OVER_BUDGET.with_borrow(Option::is_some))
}

/// Returns the teacher's copies after a change, newest first, and whether they are stored.
pub(super) fn library(change: Option<LibraryChange>) -> (Vec<String>, bool) {
    let mut all = load(LIBRARY);
    if let Some(change) = change {
        change.apply(&mut all);
        save(LIBRARY, &all);
    }
    (all, UNSAVED.with_borrow(|unsaved| !unsaved.contains_key(LIBRARY)))
}
