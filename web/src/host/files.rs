//! Files from the user's computer. `web/js/files.ts` and `class-files.ts` read them.

use js_sys::Promise;
use serde::Deserialize;
use serde_bytes::ByteBuf;
use wasm_bindgen::prelude::*;

use crate::state::teach::results::Batch;

/// What the user chose or dropped.
#[derive(Debug, Deserialize)]
pub struct Upload {
    pub name: String,
    /// The browser's `File`.
    #[serde(with = "serde_wasm_bindgen::preserve")]
    pub file: JsValue,
    /// The contents. Only their start if the file is too large, and empty after any other `error`.
    #[serde(default)]
    pub bytes: ByteBuf,
    pub error: Option<UploadError>,
}

/// Why an [`Upload`] was not read completely.
#[derive(Clone, Copy, Debug, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum UploadError {
    TooLarge,
    Folder,
    Unreadable,
    /// More than one file.
    Several,
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope, js_name = chooseClassFiles)]
    fn choose_class_files(folder: bool) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = storedClassFiles)]
    fn stored_class_files() -> Promise;
    /// Deletes the class's files from the browser's storage.
    #[wasm_bindgen(js_namespace = etcdscope, js_name = clearClassFiles)]
    pub fn clear_class();
    #[wasm_bindgen(js_namespace = etcdscope, js_name = droppedClassFiles)]
    fn dropped_class_files(event: &JsValue) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = chooseUpload)]
    fn choose_upload(limit: usize) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = droppedUpload)]
    fn dropped_upload(event: &JsValue, limit: usize) -> Promise;
}

/// Shows the file chooser, and calls `done` unless it is cancelled. `limit` is in bytes.
pub fn choose(limit: usize, done: impl FnOnce(Upload) + 'static) {
    when_uploaded(choose_upload(limit), done);
}

/// Calls `done` if a drop event carries files. `limit` is in bytes.
pub fn read_drop(event: &JsValue, limit: usize, done: impl FnOnce(Upload) + 'static) {
    when_uploaded(dropped_upload(event, limit), done);
}

fn when_uploaded(promise: Promise, done: impl FnOnce(Upload) + 'static) {
    super::then(promise, |value| {
        if !value.is_null() {
            done(serde_wasm_bindgen::from_value(value).expect("files.ts declares the same type"));
        }
    });
}

/// Shows the chooser for several files or for a folder, and calls `done` with what was chosen.
pub fn choose_class(folder: bool, done: impl FnOnce(Batch) + 'static) {
    when_read(choose_class_files(folder), done);
}

/// Calls `done` with the files, folders and archives of a drop event.
pub fn read_class_drop(event: &JsValue, done: impl FnOnce(Batch) + 'static) {
    when_read(dropped_class_files(event), done);
}

/// Calls `done` with the files that were added in earlier visits.
pub fn load_class(done: impl FnOnce(Batch) + 'static) {
    when_read(stored_class_files(), done);
}

fn when_read(promise: Promise, done: impl FnOnce(Batch) + 'static) {
    super::then(promise, |value| {
        done(serde_wasm_bindgen::from_value(value).expect("class-files.ts declares the same type"))
    });
}
