//! Lists in the browser's local storage. One that the browser refuses to store lasts until the page is closed.

use std::cell::RefCell;
use std::collections::BTreeMap;

use js_sys::JSON;
use serde::{Serialize, de::DeserializeOwned};

thread_local! {
    static UNSAVED: RefCell<BTreeMap<&'static str, Option<String>>> = RefCell::default();
}

/// Reads a list, which is empty if there is none.
pub fn load<T: DeserializeOwned>(key: &str) -> Vec<T> {
    let json = UNSAVED.with_borrow(|all| all.get(key).cloned().flatten()).or_else(|| super::pref(key));
    json.and_then(|json| serde_wasm_bindgen::from_value(JSON::parse(&json).ok()?).ok()).unwrap_or_default()
}

/// Replaces a list, and returns whether it could be stored.
pub fn save<T: Serialize>(key: &'static str, list: &[T]) -> bool {
    let json = serde_wasm_bindgen::to_value(list).ok().and_then(|value| JSON::stringify(&value).ok());
    let json = json.map(String::from).expect("the list has only JSON values");
    let is_stored = super::set_pref(key, &json);
    UNSAVED.with_borrow_mut(|all| all.insert(key, (!is_stored).then_some(json)));
    is_stored
}

/// Changes a list as it is stored now, which another tab may have changed. Returns whether it could be stored.
pub fn change<T: Serialize + DeserializeOwned>(key: &'static str, edit: impl FnOnce(&mut Vec<T>)) -> bool {
    let mut list = load(key);
    edit(&mut list);
    save(key, &list)
}
