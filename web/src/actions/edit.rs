//! The editor's text: checked while it is typed, saved as a file, or given to the command that requested it.

use std::collections::BTreeMap;
use std::rc::Rc;

use js_sys::{Array, JSON};
use protocol::Input;
use protocol::query::Stride;
use protocol::view::View as Ask;
use wasm_bindgen::JsCast;

use crate::host;
use crate::state::view::{Doc, View, ViewAction};
use crate::ui::Ui;

/// Requests diagnostics.
pub fn check(request_id: u32, text: &str) {
    host::view(Ask::Check { request_id, text: text.to_string() });
}

/// Ctrl-S: writes the file, or completes `kubectl edit`.
pub fn save(ui: &Ui, doc: &Doc) {
    match doc.effect {
        Some((effect, _)) => {
            host::input(Input::Edited { effect, text: Some(doc.text.to_string()) });
            ui.view.dispatch(ViewAction::EffectDone);
        }
        None => write(ui, doc),
    }
}

/// Writes the text to its file.
pub fn write(ui: &Ui, doc: &Doc) {
    host::input(Input::WriteFile { path: doc.path.clone(), data: doc.text.as_bytes().to_vec() });
    ui.view.dispatch(ViewAction::Written);
}

/// Completes `kubectl edit` and follows the write that it sends then, stage by stage.
pub fn save_and_follow(ui: &Ui, doc: &Doc) {
    let Some((_, term)) = doc.effect else { return };
    let run = super::step::follow_next_command(ui, term, Stride::Stage);
    save(ui, doc);
    host::run(run);
}

/// What is kept of all texts together, bytes; browsers give a page about 5 MB for all it keeps.
const KEPT: usize = 1 << 20;

/// Keeps the editor's text for the next visit, and what was typed into others and not saved. Text edited for a command is not kept: the
/// command ends with its world.
pub fn keep(doc: &Doc, drafts: &BTreeMap<String, Rc<str>>) {
    if doc.effect.is_some() {
        return;
    }
    let mut room = KEPT;
    let rows: Array = [(&doc.path, &doc.text, doc.edited)]
        .into_iter()
        .chain(drafts.iter().map(|(path, text)| (path, text, true)))
        .filter(|(_, text, _)| room.checked_sub(text.len()).map(|left| room = left).is_some())
        .map(|(path, text, edited)| Array::of3(&path.as_str().into(), &(&**text).into(), &edited.into()))
        .collect();
    if let Ok(rows) = JSON::stringify(&rows) {
        host::set_pref("texts", &String::from(rows));
    }
}

/// The view with the texts that [`keep`] kept.
pub fn kept() -> Option<View> {
    let rows: Array = JSON::parse(&host::pref("texts")?).ok()?.dyn_into().ok()?;
    let mut texts = rows.iter().filter_map(|row| {
        let row: Array = row.dyn_into().ok()?;
        Some((row.get(0).as_string()?, row.get(1).as_string()?, row.get(2).is_truthy()))
    });
    let (path, text, edited) = texts.next()?;
    let mut view = View::new(&path, &text);
    view.doc.edited = edited;
    view.drafts = texts.map(|(path, text, _)| (path, text.into())).collect();
    Some(view)
}

/// Closes without saving: the command goes on as after an editor that changed nothing.
pub fn give_up(ui: &Ui, effect: u64) {
    host::input(Input::Edited { effect, text: None });
    ui.view.dispatch(ViewAction::EffectDone);
}
