//! Bindings to `web/js/exercise.ts`, which reads and edits an exercise's YAML. It is loaded on first use.
//!
//! A path is a list of keys and indexes joined by dots, such as `steps.0.text`. An edit returns the new text.

use js_sys::Promise;
use serde::Serialize;
use wasm_bindgen::prelude::*;

use crate::state::teach::edits::Document;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope, js_name = exerciseTools)]
    fn exercise_tools() -> Promise;

    /// The loaded module.
    #[derive(Clone, PartialEq)]
    pub type Tools;
    /// Returns `None` unless the text is one YAML mapping. `lang` selects the translation that is read and edited.
    #[wasm_bindgen(method)]
    pub fn parse(this: &Tools, text: &str, lang: &str) -> Option<Exercise>;
    /// Returns the templates in one language. The first is the draft of a new user.
    #[wasm_bindgen(method)]
    pub fn templates(this: &Tools, lang: &str) -> Vec<String>;
    /// Returns the URL of a QR code's image, if the text fits into one.
    #[wasm_bindgen(method, js_name = qrCode)]
    pub fn qr_code(this: &Tools, text: &str) -> Option<String>;

    /// An immutable YAML document.
    #[derive(Clone, PartialEq)]
    pub type Exercise;
    /// Returns a scalar as text, a collection as YAML, and an empty string for a missing value.
    #[wasm_bindgen(method)]
    pub fn get(this: &Exercise, path: &str) -> String;
    /// Reports whether the value exists and is not a collection.
    #[wasm_bindgen(method, js_name = isScalar)]
    pub fn is_scalar(this: &Exercise, path: &str) -> bool;
    /// Reports whether the value is a mapping of languages to texts.
    #[wasm_bindgen(method, js_name = isTranslated)]
    pub fn is_translated(this: &Exercise, path: &str) -> bool;
    /// Returns the length of a list, or 0 for anything else.
    #[wasm_bindgen(method)]
    pub fn count(this: &Exercise, path: &str) -> usize;
    #[wasm_bindgen(method, js_name = set)]
    fn set_value(this: &Exercise, path: &str, value: JsValue) -> String;
    #[wasm_bindgen(method, js_name = append)]
    fn append_values(this: &Exercise, path: &str, values: JsValue) -> String;
    #[wasm_bindgen(method, js_name = record)]
    fn record_values(this: &Exercise, path: &str, values: JsValue, append: bool) -> String;
    /// Removes a value, and its parents if they become empty.
    #[wasm_bindgen(method)]
    pub fn remove(this: &Exercise, path: &str) -> String;
    /// Returns the learners' copy, without comments.
    #[wasm_bindgen(method)]
    pub fn handout(this: &Exercise, solutions: bool, hints: bool) -> String;
}

/// Loads the module.
pub fn load(done: impl FnOnce(Tools) + 'static) {
    super::then(exercise_tools(), |tools| done(tools.unchecked_into()));
}

fn to_js(value: impl Serialize) -> JsValue {
    value
        .serialize(&serde_wasm_bindgen::Serializer::json_compatible())
        .expect("an exercise has only JSON values")
}

impl Exercise {
    /// Sets a value, and creates its parents if necessary.
    pub fn set(&self, path: &str, value: impl Serialize) -> String {
        self.set_value(path, to_js(value))
    }

    /// Adds items to a list, which is created if necessary.
    pub fn append(&self, path: &str, values: &[impl Serialize]) -> String {
        self.append_values(path, to_js(values))
    }
}

/// A draft that takes several edits.
pub struct Draft {
    tools: Tools,
    lang: &'static str,
    exercise: Exercise,
    /// The text after the last edit, if there was one.
    pub text: Option<String>,
}

impl Draft {
    /// Starts from an exercise that `tools` has parsed with `lang`.
    pub fn new(tools: &Tools, lang: &'static str, exercise: &Exercise) -> Draft {
        Draft { tools: tools.clone(), lang, exercise: exercise.clone(), text: None }
    }

    fn replace(&mut self, text: String) {
        if let Some(exercise) = self.tools.parse(&text, self.lang) {
            (self.exercise, self.text) = (exercise, Some(text));
        }
    }
}

impl Document for Draft {
    fn get(&self, path: &str) -> String {
        self.exercise.get(path)
    }

    fn count(&self, path: &str) -> usize {
        self.exercise.count(path)
    }

    fn set(&mut self, path: &str, value: impl Serialize) {
        self.replace(self.exercise.set(path, value));
    }

    fn record(&mut self, path: &str, values: &[impl Serialize], append: bool) {
        self.replace(self.exercise.record_values(path, to_js(values), append));
    }

    fn remove(&mut self, path: &str) {
        self.replace(self.exercise.remove(path));
    }
}

impl Tools {
    /// Returns the ID and the title of an exercise. The steps, which are most of a file, are parsed only if necessary.
    pub fn heading(&self, text: &str, lang: &str) -> (String, String) {
        let read = |text| self.parse(text, lang).map(|exercise| (exercise.get("id"), exercise.get("title")));
        let head = text.split_once("\nsteps:").and_then(|(head, _)| read(head));
        head.filter(|(id, title)| !id.is_empty() && !title.is_empty())
            .or_else(|| read(text))
            .unwrap_or_default()
    }
}
