//! Files from the user's computer. `web/js/files.ts` and `class-files.ts` read them.

use js_sys::Promise;
use serde::Deserialize;
use serde_bytes::ByteBuf;
use wasm_bindgen::prelude::*;

use crate::state::components::files::upload::{Upload, UploadError};
use crate::state::ptr::Ptr;
use crate::state::teach::results::Batch;

/// An [`Upload`] as `files.ts` declares it.
#[derive(Deserialize)]
struct Read {
    name: String,
    #[serde(with = "serde_wasm_bindgen::preserve")]
    file: JsValue,
    #[serde(default)]
    bytes: ByteBuf,
    error: Option<UploadError>,
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope, js_name = chooseClassFiles)]
    fn choose_class_files(folder: bool) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = storedClassFiles)]
    fn stored_class_files() -> Promise;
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
            let Read { name, file, bytes, error } =
                serde_wasm_bindgen::from_value(value).expect("the types agree");
            done(Upload { name, file: Ptr::new(Box::new(file)), bytes, error });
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
