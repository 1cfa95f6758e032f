//! Loads the glossary from `static/glossary`.

use crate::host;
use crate::state::components::glossary::Term;

/// Calls `done` with the terms of a language, shortly after the engine has started.
pub fn load(lang: &str, done: impl FnOnce(Vec<Term>) + 'static) {
    host::then(host::glossary(lang), |terms| {
        done(serde_wasm_bindgen::from_value(terms).expect("the glossary is built in"))
    });
}
