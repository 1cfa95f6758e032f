//! Loads the catalog and searches it. `web/js/learn` does both.

use i18n::Lang;
use js_sys::Promise;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::state::learn::catalog::{Catalog, Hit};
use crate::state::ptr::Ptr;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope)]
    fn catalog(lang: &str) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope)]
    fn search(lang: &str, query: &str) -> Promise;
}

/// Downloads the catalog of a language. A notice reports a failure.
pub fn load_catalog(lang: Lang, done: impl FnOnce(Catalog) + 'static) {
    super::then(catalog(lang.tag()), |value| {
        done(serde_wasm_bindgen::from_value(value).expect("it is built in"))
    });
}

/// Returns the catalog of a language, which is downloaded once it `is_needed`. A notice reports a failure.
#[hook]
pub fn use_catalog(lang: Lang, is_needed: bool) -> Option<Ptr<Catalog>> {
    let loaded = use_state(|| None);
    let setter = loaded.setter();
    use_effect_with(is_needed.then_some(lang), |lang| {
        let request = lang.map(|lang| latest(catalog(lang.tag()), setter));
        move || drop(request)
    });
    (*loaded).clone()
}

/// Returns the results for a query, the best first; `None` for a blank query, and until the search has loaded.
#[hook]
pub fn use_search(lang: Lang, query: AttrValue) -> Option<Ptr<Vec<Hit>>> {
    let hits = use_state(|| None);
    let setter = hits.setter();
    use_effect_with((lang, query), |(lang, query)| {
        let is_blank = query.trim().is_empty();
        if is_blank {
            setter.set(None);
        }
        let request = (!is_blank).then(|| latest(search(lang.tag(), query), setter));
        move || drop(request)
    });
    (*hits).clone()
}

/// Stores the value of a promise, unless the returned handle has been dropped by then.
fn latest<T: serde::de::DeserializeOwned + 'static>(
    promise: Promise,
    setter: UseStateSetter<Option<Ptr<T>>>,
) -> impl Sized {
    let handle = std::rc::Rc::new(setter);
    let setter = std::rc::Rc::downgrade(&handle);
    super::then(promise, move |value| {
        if let Some(setter) = setter.upgrade() {
            setter
                .set(Some(Ptr::new(serde_wasm_bindgen::from_value(value).expect("the catalog is built in"))));
        }
    });
    handle
}
