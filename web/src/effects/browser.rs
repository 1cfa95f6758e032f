//! Connects the page to the browser: the worker's messages, the URL, the colour scheme and the keyboard.

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::window;
use js_sys::Array;
use protocol::ViewKind;
use wasm_bindgen::JsCast;
use yew::prelude::*;

use crate::keys::Keys;
use crate::prefs::Prefs;
use crate::state::learn::Launch;
use crate::state::session::Session;
use crate::state::view::{View, ViewAction};
use crate::state::views::sizing::{Form, SizingAction};
use crate::terminals;
use crate::ui::Ui;
use crate::{address, state};
use crate::{host, receive};

/// Receives the worker's messages. While `save_terminals` is set, the terminals' text is saved when the page or cluster
/// is left.
#[hook]
pub fn use_worker(ui: &Ui, save_terminals: bool) {
    let save = use_mut_ref(|| false);
    save.replace(save_terminals);
    let session = ui.session.clone();
    use_effect_with((), move |()| {
        let save = move || *save.borrow();
        receive::listen(session, save.clone());
        let listener = EventListener::new(&window(), "pagehide", move |_| {
            if save() {
                terminals::save_screens();
            }
        });
        move || drop(listener)
    });
}

/// Writes the current state to the URL, and follows the browser's Back and Forward buttons.
#[hook]
pub fn use_address(ui: &Ui, session: &Session, view: &View, embedded: bool) {
    let dispatcher = ui.view.clone();
    use_effect_with(session.scenario.is_some(), move |&shows_answer| {
        let listener = EventListener::new(&window(), "popstate", move |_| {
            let learn = address::learn_page();
            if let Some(kind) = address::named() {
                dispatcher.dispatch(ViewAction::Show(kind));
                if kind == ViewKind::Sizing {
                    dispatcher
                        .dispatch(ViewAction::Sizing(SizingAction::Set(Form::from_params(host::param))));
                }
                // Back leads from one answer's cluster to another's, but never out of a lesson or the user's own.
                if let Some(answer) = host::param("answer").filter(|_| shows_answer) {
                    dispatcher
                        .dispatch(ViewAction::Launch(Some(Launch::Scenario { answer, keep_running: true })));
                }
            }
            dispatcher.dispatch(ViewAction::Learn(learn));
        });
        move || drop(listener)
    });
    // A linked lesson stays in the URL until it has started.
    let starting = session.replaced.is_none() && session.lesson.is_none();
    let linked =
        ["lesson", "pack"].into_iter().filter(|_| starting).find_map(|name| Some((name, host::param(name)?)));
    let params: Vec<_> = state::address::write(view, session).into_iter().chain(linked).collect();
    use_effect_with(params, move |params| {
        if !embedded {
            host::address(
                &params.iter().map(|(name, value)| Array::of2(&(*name).into(), &value.into())).collect(),
            );
        }
    });
}

/// Applies the theme to the terminals, and follows changes of the system's colour scheme.
#[hook]
pub fn use_theme(prefs: &Prefs) {
    use_effect_with(prefs.clone(), |prefs| {
        terminals::retheme();
        let prefs = prefs.clone();
        let listener = window().match_media("(prefers-color-scheme: dark)").ok().flatten().map(|scheme| {
            EventListener::new(&scheme, "change", move |_| {
                prefs.show();
                terminals::retheme();
            })
        });
        move || drop(listener)
    });
}

/// Handles the keyboard shortcuts, always with the latest state.
#[hook]
pub fn use_shortcuts(keys: &Keys) {
    let latest = use_mut_ref(|| keys.clone());
    latest.replace(keys.clone());
    use_effect_with((), move |()| {
        let options = EventListenerOptions::enable_prevent_default();
        let listener = EventListener::new_with_options(&window(), "keydown", options, move |e| {
            // Handling a key can render the page, which replaces `latest`.
            let keys = latest.borrow().clone();
            if let Some(e) = e.dyn_ref() {
                keys.handle(e);
            }
        });
        move || drop(listener)
    });
}
