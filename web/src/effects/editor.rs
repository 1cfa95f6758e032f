//! Synchronizes the editor with the cluster's files and the browser's storage.

use std::collections::BTreeMap;
use std::rc::Rc;

use js_sys::{Array, JSON};
use protocol::ViewKind;
use protocol::query::{FileQuery, Source, ValueQuery};
use protocol::samples::SAMPLES;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use super::query::{self, EXCERPT, QueryOrigin, QueryState, WHOLE, use_query, use_query_of};
use super::storage::{pref, set_pref};
use crate::host;
use crate::state::components::documents::{Doc, DocumentAction, Documents};
use crate::state::components::files::rules;
use crate::state::inspected::{self, Inspected};
use crate::state::page::FileIntent;
use crate::state::session::Session;
use crate::state::view::snapshot::Snapshot;
use crate::state::view::{View, ViewAction};
use crate::state::views::bytes::BytesSource;
use crate::ui::Ui;

/// With `own`, the user's own cluster is running and unsaved text is stored for the next visit.
#[hook]
pub fn use_documents(ui: &Ui, view: &View, own: bool) {
    // Open the requested file, and show what commands write to the open one.
    let Documents { doc, opening, wanted, .. } = &view.editor;
    let file = use_query(
        opening
            .as_ref()
            .or(doc.effect.is_none().then_some(&doc.path))
            .map(|path| FileQuery { path: path.clone() }),
    );
    let reader = ui.clone();
    use_effect_with((opening.clone(), file), move |(_, file)| {
        reader.dispatch(FileIntent::Read(file.clone()))
    });
    let (file, dispatch) = (use_query(wanted.clone().map(|path| FileQuery { path })), ui.dispatcher.clone());
    use_effect_with(file, move |file| {
        if *file != QueryState::Loading {
            let text = file.found().and_then(|file| Some(rules::text(&file.data).ok()?.into()));
            dispatch.dispatch(ViewAction::Editor(DocumentAction::Wanted(text)));
        }
    });
    // While this tab stores no text, another may.
    let dispatch = ui.dispatcher.clone();
    use_effect_with(own, move |own| {
        let stored = || stored().map(|view| view.editor.unsaved()).unwrap_or_default();
        let merge = move |base| dispatch.dispatch(ViewAction::Editor(DocumentAction::Merge(base, stored())));
        let base = (!own).then(stored);
        move || base.into_iter().for_each(merge)
    });
    // This effect must follow the one above, so that the other tab's text is read before it is replaced.
    use_effect_with((own, view.editor.clone()), |(own, documents)| {
        if *own {
            let Documents { doc, drafts, .. } = documents.own();
            store(&doc, &drafts);
        }
    });
}

/// Returns the current view's value and the editor's parsed text.
#[hook]
pub fn use_inspected(session: &Session, view: &View) -> Inspected {
    let value = use_query(
        inspected::source(session, view).map(|source| value_query(source, view.view_kind, &view.bytes)),
    );
    let text = &view.editor.doc.text;
    // With one document there is nothing to choose, and the text is not parsed again for each request.
    let object =
        value.found().filter(|_| text.contains("\n---")).and_then(|value| inspected::identity(&value));
    let text = use_query(Some(query::value(Source::Text { text: text.to_string(), object }, EXCERPT)));
    Inspected { value, text: text.found() }
}

/// Returns the value that is selected in an opened file, if there is a file.
#[hook]
pub fn use_inspected_in_file(file: Option<&Snapshot>) -> Option<Inspected> {
    let query = file.and_then(|file| Some(value_query(file.source()?, file.view_kind, &file.bytes)));
    let value = use_query_of(QueryOrigin::File, query);
    file.map(|_| Inspected { value, text: None })
}

fn value_query(source: Source, kind: ViewKind, bytes: &BytesSource) -> ValueQuery {
    let outline = kind == ViewKind::Bytes;
    ValueQuery { source, len: if outline && bytes.is_hex() { WHOLE } else { EXCERPT }, outline }
}

/// The size limit of a stored text that the user has not edited, in bytes. It can be a stranger's, and is drawn before
/// a freeze can be noticed, so drawing it must be fast. A larger one is read from its file again.
const MAX_UNEDITED: usize = 1 << 14;

/// Stores the open document and the drafts for the next visit. A document that a command is waiting for is not
/// stored, because a reload ends the command.
fn store(doc: &Doc, drafts: &BTreeMap<String, Rc<str>>) {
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
        set_pref("texts", &String::from(rows));
    }
}

/// Returns the initial view with the texts that [`store`] saved.
fn stored() -> Option<View> {
    let rows: Array = JSON::parse(&pref("texts")?).ok()?.dyn_into().ok()?;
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
pub(super) fn initial_view() -> View {
    stored().filter(|_| !host::embedded()).unwrap_or_else(first_sample)
}
