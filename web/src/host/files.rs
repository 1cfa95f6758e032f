//! Files from the user's computer. `web/js/files.ts` and `class-files.ts` read them.

use js_sys::Promise;
use serde::Deserialize;
use serde_bytes::ByteBuf;
use wasm_bindgen::prelude::*;

/// What the user chose or dropped.
#[derive(Debug, Deserialize)]
#[serde(tag = "type", rename_all = "kebab-case")]
pub enum Upload {
    File {
        name: String,
        bytes: ByteBuf,
    },
    /// A file above the size limit. It was not read.
    TooLarge {
        name: String,
    },
    Folder {
        name: String,
    },
    Unreadable {
        name: String,
    },
    /// More than one file.
    Several,
}

/// One of the files that a teacher chose or dropped, or a file in such a folder or archive.
#[derive(Debug, Deserialize)]
pub struct ClassFile {
    pub name: String,
    /// Empty if there is an `error`.
    #[serde(default)]
    pub bytes: ByteBuf,
    pub error: Option<ReadError>,
}

/// Why a [`ClassFile`] was not read.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum ReadError {
    TooLarge,
    Unreadable,
}

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(js_namespace = etcdscope, js_name = chooseClassFiles)]
    fn choose_class_files(folder: bool) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = droppedClassFiles)]
    fn dropped_class_files(event: &JsValue) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = chooseUpload)]
    fn choose_upload(limit: usize) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = droppedUpload)]
    fn dropped_upload(event: &JsValue, limit: usize) -> Promise;
    #[wasm_bindgen(js_namespace = etcdscope, js_name = onFileDrop)]
    fn on_file_drop(limit: usize, handler: &Closure<dyn FnMut(JsValue)>);
}

fn decode(value: JsValue) -> Upload {
    serde_wasm_bindgen::from_value(value).expect("files.ts declares the same type")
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
            done(decode(value));
        }
    });
}

/// Calls `handler` for every file dropped on the page, for the lifetime of the page. `limit` is in bytes.
pub fn on_drop(limit: usize, handler: impl Fn(Upload) + 'static) {
    let listener = Closure::new(move |value| handler(decode(value)));
    on_file_drop(limit, &listener);
    listener.forget();
}

/// Shows the chooser for several files or for a folder, and calls `done` with what was chosen.
pub fn choose_class(folder: bool, done: impl FnOnce(Vec<ClassFile>) + 'static) {
    when_read(choose_class_files(folder), done);
}

/// Calls `done` with the files, folders and archives of a drop event.
pub fn read_class_drop(event: &JsValue, done: impl FnOnce(Vec<ClassFile>) + 'static) {
    when_read(dropped_class_files(event), done);
}

fn when_read(promise: Promise, done: impl FnOnce(Vec<ClassFile>) + 'static) {
    super::then(promise, |value| {
        done(serde_wasm_bindgen::from_value(value).expect("class-files.ts declares the same type"))
    });
}
