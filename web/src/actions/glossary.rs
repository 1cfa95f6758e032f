//! Loads the glossary from `static/glossary`.

use serde::Deserialize;

use crate::host;

/// One term in the reader's language.
#[derive(Clone, Debug, Default, PartialEq, Eq, Deserialize)]
pub struct Term {
    /// The same in every language.
    pub id: String,
    pub term: String,
    pub text: String,
}

/// Calls `done` with the terms of a language, shortly after the engine has started.
pub fn load(lang: &str, done: impl FnOnce(Vec<Term>) + 'static) {
    host::then(host::glossary(lang), |terms| {
        done(serde_wasm_bindgen::from_value(terms).expect("the glossary is built in"))
    });
}
