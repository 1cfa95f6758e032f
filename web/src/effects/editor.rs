//! Synchronizes the editor with the cluster: its files, and the commands that wait for an edit.

use protocol::query::FileQuery;
use yew::prelude::*;

use crate::actions::{edit, files, open};
use crate::query::{QueryState, use_query};
use crate::state::components::documents::Documents;
use crate::state::components::files::{Prompt, rules};
use crate::state::components::notice::Topic;
use crate::state::session::{Session, SessionAction};
use crate::state::view::{DocumentAction, View, ViewAction};
use crate::store::Handle;
use crate::ui::Ui;

/// With `own`, the user's own cluster is running and unsaved text is stored for the next visit.
#[hook]
pub fn use_documents(ui: &Ui, session: &Handle<Session>, view: &Handle<View>, own: bool) {
    // Open the document of a command such as `kubectl edit`.
    {
        let (ui, session) = (ui.clone(), session.clone());
        let request = session.terminals.edit.clone().filter(|_| !session.is_rewound());
        use_effect_with(request, move |request| {
            let Some(request) = request else { return };
            if session.busy(request.term) {
                ui.view.dispatch(ViewAction::Editor(DocumentAction::Open(
                    request.name.clone(),
                    request.text.as_str().into(),
                    Some((request.effect, request.term)),
                )));
            }
            ui.session.dispatch(SessionAction::EditOpened);
        });
    }
    // Close the documents of commands that have ended, unless the cluster is showing the past.
    {
        let waiting = view.editor.effects();
        let idle: Vec<u32> = waiting.map(|(_, term)| term).filter(|term| !session.busy(*term)).collect();
        let view = ui.view.clone();
        use_effect_with(Some(idle).filter(|_| !session.is_rewound() && session.has_cluster()), move |idle| {
            if let Some(idle) = idle.clone().filter(|idle| !idle.is_empty()) {
                view.dispatch(ViewAction::Editor(DocumentAction::Idle(idle)));
            }
        });
    }
    // Open the requested file, and show what commands write to the open one.
    let Documents { doc, opening, .. } = &view.editor;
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
    // While this tab stores no text, another may.
    let dispatch = ui.view.clone();
    use_effect_with(own, move |own| {
        let stored = || edit::stored().map(|view| view.editor.unsaved()).unwrap_or_default();
        let merge = move |base| dispatch.dispatch(ViewAction::Editor(DocumentAction::Merge(base, stored())));
        let base = (!own).then(stored);
        move || base.into_iter().for_each(merge)
    });
    // This effect must follow the one above, so that the other tab's text is read before it is replaced.
    {
        use_effect_with((own, view.editor.doc.clone(), view.editor.drafts.clone()), |(own, doc, drafts)| {
            if *own {
                edit::store(doc, drafts);
            }
        });
    }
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
