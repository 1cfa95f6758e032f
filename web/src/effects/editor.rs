//! Synchronizes the editor with the cluster's files and the browser's storage.

use protocol::query::FileQuery;
use yew::prelude::*;

use crate::actions::{edit, files, open};
use crate::query::{QueryState, use_query};
use crate::state::components::documents::Documents;
use crate::state::components::files::{Prompt, rules};
use crate::state::components::notice::Topic;
use crate::state::session::SessionAction;
use crate::state::view::{DocumentAction, View, ViewAction};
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
    use_effect_with((opening.clone(), file), {
        let ui = ui.clone();
        move |state| match state {
            (Some(path), QueryState::Found(file)) => finish_opening(&ui, path, Some(&file.data)),
            (Some(path), QueryState::NotFound(_)) => {
                finish_opening(&ui, path, open::sample(path).map(str::as_bytes))
            }
            (None, QueryState::Found(file)) => {
                if let Ok(text) = rules::text(&file.data) {
                    ui.view.dispatch(ViewAction::Editor(DocumentAction::Changed(
                        file.path.clone(),
                        text.into(),
                    )));
                }
            }
            _ => {}
        }
    });
    let (file, dispatch) = (use_query(wanted.clone().map(|path| FileQuery { path })), ui.view.clone());
    use_effect_with(file, move |file| {
        if *file != QueryState::Loading {
            let text = file.found().and_then(|file| Some(rules::text(&file.data).ok()?.into()));
            dispatch.dispatch(ViewAction::Editor(DocumentAction::Wanted(text)));
        }
    });
    // While this tab stores no text, another may.
    let dispatch = ui.view.clone();
    use_effect_with(own, move |own| {
        let stored = || edit::stored().map(|view| view.editor.unsaved()).unwrap_or_default();
        let merge = move |base| dispatch.dispatch(ViewAction::Editor(DocumentAction::Merge(base, stored())));
        let base = (!own).then(stored);
        move || base.into_iter().for_each(merge)
    });
    // This effect must follow the one above, so that the other tab's text is read before it is replaced.
    use_effect_with((own, view.editor.clone()), |(own, documents)| {
        if *own {
            let Documents { doc, drafts, .. } = documents.own();
            edit::store(&doc, &drafts);
        }
    });
}

/// Shows a requested file in the editor, or reports why it cannot be opened.
fn finish_opening(ui: &Ui, path: &str, contents: Option<&[u8]>) {
    match contents.map(rules::text) {
        Some(Ok(text)) => {
            ui.view.dispatch(ViewAction::Editor(DocumentAction::Open(path.into(), text.into(), None)))
        }
        Some(Err(error)) => {
            files::prompt(ui, Prompt::CannotOpen { name: rules::file_name(path).into(), error })
        }
        None => ui.session.dispatch(SessionAction::Notify(Topic::FileNotFound, path.into())),
    }
    ui.view.dispatch(ViewAction::Opening(None));
}
