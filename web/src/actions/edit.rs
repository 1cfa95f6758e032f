//! Checks and saves the editor's text, and keeps unsaved text across page loads.

use std::collections::BTreeMap;
use std::rc::Rc;

use js_sys::{Array, JSON};
use protocol::Input;
use protocol::query::Stride;
use protocol::samples::SAMPLES;
use wasm_bindgen::JsCast;

use crate::host;
use crate::state::view::{Doc, DocumentAction, View, ViewAction};
use crate::ui::Ui;

/// Requests completions at a byte offset.
pub fn suggest(text: String, at: u32) {
    host::view(protocol::View::Suggest { request_id: 0, text, at });
}

/// Writes the file, or completes `kubectl edit`.
pub fn save(ui: &Ui, doc: &Doc) {
    match doc.effect {
        Some((effect, _)) => {
            host::input(Input::Edited { effect, text: Some(doc.text.to_string()) });
            ui.view.dispatch(ViewAction::Editor(DocumentAction::EffectDone));
        }
        None => write(ui, doc),
    }
}

/// Writes the text to its file.
pub fn write(ui: &Ui, doc: &Doc) {
    host::input(Input::WriteFile { path: doc.path.clone(), data: doc.text.as_bytes().to_vec() });
    ui.view.dispatch(ViewAction::Editor(DocumentAction::Written));
}

/// Completes `kubectl edit` and follows the resulting write.
pub fn save_and_follow(ui: &Ui, doc: &Doc) {
    let Some((_, term)) = doc.effect else { return };
    let run = super::step::follow_next_command(ui, term, Stride::Stage);
    save(ui, doc);
    host::run(run);
}

/// The size limit of a stored text that the user has not edited, in bytes. It can be a stranger's, and is drawn before
/// a freeze can be noticed, so drawing it must be fast. A larger one is read from its file again.
const MAX_UNEDITED: usize = 1 << 14;

/// Stores the open document and the drafts for the next visit. A document that a command is waiting for is not
/// stored, because a reload ends the command.
pub fn store(doc: &Doc, drafts: &BTreeMap<String, Rc<str>>) {
    if doc.effect.is_some() {
        return;
    }
    let rows: Array = [(&doc.path, &doc.text, doc.edited)]
        .into_iter()
        .chain(drafts.iter().map(|(path, text)| (path, text, true)))
        .map(|(path, text, edited)| {
            let text = (edited || text.len() <= MAX_UNEDITED).then_some(&**text);
            Array::of3(&path.as_str().into(), &text.into(), &edited.into())
        })
        .collect();
    if let Ok(rows) = JSON::stringify(&rows) {
        host::set_pref("texts", &String::from(rows));
    }
}

/// Returns the initial view with the texts that [`store`] saved.
pub fn stored() -> Option<View> {
    let rows: Array = JSON::parse(&host::pref("texts")?).ok()?.dyn_into().ok()?;
    let mut texts = rows.iter().filter_map(|row| {
        let row: Array = row.dyn_into().ok()?;
        Some((row.get(0).as_string()?, row.get(1).as_string(), row.get(2).is_truthy()))
    });
    let (path, text, edited) = texts.next()?;
    let mut view = first_sample();
    match text {
        // The file may have caused that freeze.
        _ if !edited && host::follows_freeze() => {}
        Some(text) => view = View::new(&path, &text),
        None => view.editor.opening = Some(path),
    }
    view.editor.doc.edited = edited;
    view.editor.drafts = texts.filter_map(|(path, text, _)| Some((path, text?.into()))).collect();
    Some(view)
}

fn first_sample() -> View {
    let (name, text) = SAMPLES[0];
    View::new(&format!("~/{name}"), text)
}

/// Returns the view of a page that has just loaded: with the stored texts, or else with the first sample.
pub fn initial_view() -> View {
    stored().filter(|_| !host::embedded()).unwrap_or_else(first_sample)
}

/// Closes a document without saving. The waiting command continues as if nothing was changed.
pub fn cancel(ui: &Ui, doc: &Doc) {
    let Some((effect, _)) = doc.effect else { return };
    host::input(Input::Edited { effect, text: None });
    ui.view.dispatch(ViewAction::Editor(DocumentAction::EffectDone));
}
