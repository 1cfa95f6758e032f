//! Bindings to the browser services that `web/js/boot.ts` exposes as `globalThis.etcdscope`.

pub mod chart;
pub mod exercise;
pub mod files;
pub mod learn;
pub mod pending;

use js_sys::{Array, Function, Object, Promise, Reflect};
use wasm_bindgen::prelude::*;

pub use pending::timeout;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = console, js_name = error)]
    fn log_error(error: &JsValue);
    /// Uses the click that is being handled to allow a later [`copy_reserved`].
    #[wasm_bindgen(js_namespace = etcdscope, js_name = reserveCopy)]
    pub fn reserve_copy();
    /// Resolves to whether the text is on the clipboard.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = copyReserved)]
    pub fn copy_reserved(text: &str) -> Promise;
    /// Reads a parameter from the URL's fragment or query.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub fn param(name: &str) -> Option<String>;
    /// Reads a value that only this tab has, and that survives a reload.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = tabValue)]
    pub fn tab_value(key: &str) -> Option<String>;
    /// Stores such a value, if the browser allows it.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = setTabValue)]
    pub fn set_tab_value(key: &str, value: &str);
    /// Returns the page's URL without its query and fragment.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub fn place() -> String;
    /// Returns whether other people can open a link to this page. The single file offers files instead.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = hasLinks)]
    pub fn has_links() -> bool;
    /// Returns whether the last visit may have ended in a freeze. Another tab with a guest looks the same.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = followsFreeze)]
    pub fn follows_freeze() -> bool;
    /// Returns the URL of an `AssetId` of assets.ts, if this build has that file.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = assetUrl)]
    pub fn asset_url(id: &str) -> Option<String>;
    /// Writes `[name, value]` pairs to the URL's fragment.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub fn address(pairs: &Array);
    /// Loads a language's glossary, as objects with `id`, `term` and `text`.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub fn glossary(lang: &str) -> Promise;
    /// Creates a [`Term`] in `host`. `hooks` is a `TermHooks`.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = term)]
    pub fn open_term(host: &web_sys::HtmlElement, hooks: &JsValue) -> Promise;
    /// Creates an [`Editor`] in `host`. `hooks` is an `EditorHooks`.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = editor)]
    pub fn open_editor(host: &web_sys::HtmlElement, text: &str, hooks: &JsValue) -> Promise;
    /// Returns the text of a paste event.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub fn pasted(event: &JsValue) -> Vec<u8>;
    /// Outlines the elements that match the first of these selectors that matches any. An empty list outlines nothing.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub fn outline(selectors: Vec<String>);
    /// Outlines the last line of a terminal that contains a text.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = outlineOutput)]
    pub fn outline_output(terminal: u32, text: &str);
    /// Compresses text for a URL.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub fn pack(text: &str) -> Promise;
    /// Asks for the full screen, which a browser grants only after a click or a key press.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = requestFullscreen)]
    pub fn request_fullscreen();
    /// Returns `count` cryptographically random bytes, in base64.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub fn random(count: u32) -> String;
    /// Writes text to the clipboard. WebKit allows that only while a click or a key is being handled.
    #[wasm_bindgen(js_namespace = etcdscope)]
    pub fn copy(text: &str) -> Promise;
    /// Shows the notice of an uncaught error, which does not depend on this module.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = reportPanic)]
    pub fn report_panic(message: &str);

    /// One terminal (term.ts).
    #[derive(Clone)]
    pub type Term;
    /// Prints a command's output.
    #[wasm_bindgen(method)]
    pub fn write(this: &Term, text: &str);
    /// Shows a prompt. With `more`, it continues an incomplete command.
    #[wasm_bindgen(method)]
    pub fn prompt(this: &Term, text: &str, more: bool);
    /// Marks a command as running, and echoes it if it was not typed here.
    #[wasm_bindgen(method)]
    pub fn busy(this: &Term, command: &str);
    #[wasm_bindgen(method)]
    pub fn clear(this: &Term);
    /// Shows or hides what is typed for the running command.
    #[wasm_bindgen(method)]
    pub fn echo(this: &Term, on: bool);
    /// Clears the screen. With `keep`, the line being edited is preserved.
    #[wasm_bindgen(method)]
    pub fn reset(this: &Term, keep: bool);
    /// Turns input buffering on or off.
    #[wasm_bindgen(method)]
    pub fn hold(this: &Term, on: bool);
    #[wasm_bindgen(method)]
    pub fn forget(this: &Term);
    #[wasm_bindgen(method, js_name = forgetHistory)]
    pub fn forget_history(this: &Term);
    #[wasm_bindgen(method)]
    pub fn cols(this: &Term) -> u16;
    #[wasm_bindgen(method)]
    pub fn rows(this: &Term) -> u16;
    /// Completes the word that starts at byte `from`, or lists the candidates.
    #[wasm_bindgen(method)]
    pub fn completions(this: &Term, from: u32, words: &Array);
    /// Enters text as if it were typed.
    #[wasm_bindgen(method, js_name = type)]
    pub fn type_text(this: &Term, text: &str);
    #[wasm_bindgen(method, js_name = focus)]
    pub fn focus_term(this: &Term);
    /// Applies the page's current colours.
    #[wasm_bindgen(method)]
    pub fn theme(this: &Term);
    /// Serializes the screen for [`Term::load`].
    #[wasm_bindgen(method)]
    pub fn serialize(this: &Term, running: &Array) -> String;
    /// Loads the result of [`Term::serialize`].
    #[wasm_bindgen(method)]
    pub fn load(this: &Term, saved: &str);
    #[wasm_bindgen(method, js_name = dispose)]
    pub fn dispose_term(this: &Term);

    /// One editor (editor.ts).
    #[derive(Clone)]
    pub type Editor;
    #[wasm_bindgen(method)]
    pub fn text(this: &Editor) -> String;
    /// Replaces the text and resets the undo history, unless the text is unchanged.
    #[wasm_bindgen(method)]
    pub fn set(this: &Editor, text: &str);
    /// Sets the accessible name.
    #[wasm_bindgen(method, js_name = setLabel)]
    pub fn set_label(this: &Editor, label: &str);
    /// Replaces the diagnostics: `[line, column, end line, end column, message]`, counted from 1.
    #[wasm_bindgen(method)]
    pub fn diagnose(this: &Editor, list: &Array);
    /// Replaces the field marks: `[start, end, field, hue, pattern, highlight]`, in UTF-8 bytes.
    #[wasm_bindgen(method)]
    pub fn mark(this: &Editor, list: &Array);
    /// Responds to the pending request for completions with `[label, detail]` pairs that start at byte `from`.
    #[wasm_bindgen(method)]
    pub fn suggestions(this: &Editor, from: u32, words: &Array);
    /// Scrolls a byte offset into view.
    #[wasm_bindgen(method)]
    pub fn show(this: &Editor, byte: u32);
    /// Moves the focus to the start of a line, counted from 1.
    #[wasm_bindgen(method, js_name = goToLine)]
    pub fn go_to_line(this: &Editor, line: u32, select_value: bool);
    #[wasm_bindgen(method, js_name = dispose)]
    pub fn dispose_editor(this: &Editor);
}

/// Builds the object of callbacks and options that [`open_term`] and [`open_editor`] take.
pub struct Hooks(Object);

impl Hooks {
    pub fn new() -> Self {
        Hooks(Object::new())
    }

    /// Sets a property.
    pub fn value(self, name: &str, value: impl Into<JsValue>) -> Self {
        Reflect::set(&self.0, &name.into(), &value.into()).expect("a plain object takes any property");
        self
    }

    /// Sets a callback.
    pub fn function(self, name: &str, function: &Function) -> Self {
        self.value(name, function.clone())
    }

    /// Returns the finished object.
    pub fn js(self) -> JsValue {
        self.0.into()
    }
}

/// Calls `done` with the value of a promise. A rejection is logged to the console.
pub fn then(promise: Promise, done: impl FnOnce(JsValue) + 'static) {
    wasm_bindgen_futures::spawn_local(async move {
        match wasm_bindgen_futures::JsFuture::from(promise).await {
            Ok(value) => done(value),
            Err(error) => log_error(&error),
        }
    });
}

/// Returns the real date, in seconds since the Unix epoch.
pub fn date() -> u64 {
    (js_sys::Date::now() / 1000.0) as u64
}

/// Whether the page is embedded in another site.
pub fn embedded() -> bool {
    param("embed").is_some()
}
