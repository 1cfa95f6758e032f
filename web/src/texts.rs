//! What the editor holds: texts that commands hand over, files that are opened, and the own text beside a lesson's.

use yew::prelude::*;

use crate::actions::{edit, open};
use crate::state::session::{Notice, Session, SessionAction};
use crate::state::view::{View, ViewAction};
use crate::ui::Ui;

/// Keeps the editor in step with the world; `own`: what is typed is kept over a reload.
#[hook]
pub fn use_texts(ui: &Ui, session: &UseReducerHandle<Session>, view: &UseReducerHandle<View>, own: bool) {
    // `kubectl edit` hands its text over; a file that was requested is opened.
    {
        let (ui, session) = (ui.clone(), session.clone());
        let request = session.edit.clone().filter(|_| !session.looking_back());
        use_effect_with(request, move |request| {
            let Some(request) = request else { return };
            if session.busy(request.term) {
                ui.view.dispatch(ViewAction::Open(
                    request.name.clone(),
                    request.text.as_str().into(),
                    Some((request.effect, request.term)),
                ));
            }
            ui.session.dispatch(SessionAction::EditTaken);
        });
    }
    // A command that has ended waits for no text; what waits in the past is none of the present's business.
    {
        let asked = view.asked.iter().chain([&view.doc]).filter_map(|d| d.effect);
        let idle: Vec<u32> = asked.map(|(_, term)| term).filter(|term| !session.busy(*term)).collect();
        let view = view.dispatcher();
        use_effect_with(Some(idle).filter(|_| !session.looking_back() && session.ready), move |idle| {
            if let Some(idle) = idle.clone().filter(|idle| !idle.is_empty()) {
                view.dispatch(ViewAction::Idle(idle));
            }
        });
    }
    {
        let ui = ui.clone();
        use_effect_with(
            (session.file.clone(), session.no_file.clone(), view.opening.clone()),
            move |(file, none, opening)| {
                let Some(path) = opening else {
                    if let Some(file) = file {
                        let text = String::from_utf8_lossy(&file.data);
                        ui.view.dispatch(ViewAction::Changed(file.path.clone(), text.into()));
                    }
                    return;
                };
                let text = match file {
                    Some(file) if file.path == *path => {
                        Some(String::from_utf8_lossy(&file.data).into_owned())
                    }
                    // What comes with the page is there for everybody, until it is saved.
                    _ if none.as_ref().is_some_and(|none| none == path) => {
                        let sample = open::sample(path).map(str::to_owned);
                        if sample.is_none() {
                            ui.view.dispatch(ViewAction::Opening(None));
                            ui.session.dispatch(SessionAction::Notice(Notice {
                                key: "notice.nofile",
                                text: path.clone(),
                            }));
                        }
                        sample
                    }
                    _ => None,
                };
                if let Some(text) = text {
                    ui.view.dispatch(ViewAction::Open(path.clone(), text.into(), None));
                    ui.view.dispatch(ViewAction::Opening(None));
                    ui.session.dispatch(SessionAction::ForgetFile);
                }
            },
        );
    }
    // Whoever leaves a lesson finds the own text again.
    {
        let dispatch = view.dispatcher();
        let was = use_mut_ref(|| false);
        use_effect_with((session.began, session.lesson.is_some()), move |(_, is)| {
            match (was.replace(*is), *is) {
                (false, true) => dispatch.dispatch(ViewAction::Park),
                (true, false) => dispatch.dispatch(ViewAction::Unpark),
                _ => {}
            }
        });
    }
    // A reload finds it as it was. This comes after the effect above: what a lesson left in the editor is not the own text.
    {
        use_effect_with((own, view.doc.clone(), view.drafts.clone()), |(own, doc, drafts)| {
            if *own {
                edit::keep(doc, drafts);
            }
        });
    }
}
