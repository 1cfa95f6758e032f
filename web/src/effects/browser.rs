//! Connects the page to the browser: the window, the URL and the colour scheme.

use gloo::events::EventListener;
use gloo::utils::window;
use js_sys::Array;
use protocol::ViewKind;
use yew::prelude::*;

use super::prefs::Prefs;
use super::terminals;
use crate::state::learn::Launch;
use crate::state::session::Session;
use crate::state::view::snapshot::SnapshotAction;
use crate::state::view::{View, ViewAction};
use crate::state::views::sizing::{Form, SizingAction};
use crate::ui::Ui;
use crate::{address, dom, host, state};

/// Reports the window's size. While `save_terminals` is set, the terminals' text is saved when the page is left.
#[hook]
pub fn use_window(ui: &Ui, save_terminals: bool) {
    let ui = ui.clone();
    let resize = move |_: &Event| ui.dispatch(ViewAction::Resize(dom::window_size()));
    use_memo((), |()| EventListener::new(&window(), "resize", resize));
    use_memo(save_terminals, |save| {
        save.then(|| EventListener::new(&window(), "pagehide", |_| terminals::save_screens()))
    });
}

/// Writes the current state to the URL, and follows the browser's Back and Forward buttons.
#[hook]
pub fn use_address(ui: &Ui, session: &Session, view: &View, embedded: bool) {
    let dispatcher = ui.dispatcher.clone();
    use_effect_with(session.scenario.is_some(), move |&shows_answer| {
        let listener = EventListener::new(&window(), "popstate", move |_| {
            let (learn, file) =
                (address::learn_page(), host::param("file").and_then(|id| ViewKind::from_id(&id)));
            if file.is_none() {
                dispatcher.dispatch(SnapshotAction::Close);
            }
            if let Some(kind) = address::named() {
                dispatcher.dispatch(ViewAction::Show(kind));
                if kind == ViewKind::Sizing {
                    dispatcher.dispatch(SizingAction::Set(Form::from_params(host::param)));
                }
                // Back leads from one answer's cluster to another's, but never out of a lesson or the user's own.
                if let Some(answer) = host::param("answer").filter(|_| shows_answer) {
                    dispatcher
                        .dispatch(ViewAction::Launch(Some(Launch::Scenario { answer, keep_running: true })));
                }
            }
            dispatcher.dispatch(ViewAction::Learn(learn));
            if let Some(kind) = file {
                dispatcher.dispatch(SnapshotAction::Show(kind));
            }
        });
        move || drop(listener)
    });
    // A linked lesson stays in the URL until it has started.
    let starting = session.replaced.is_none() && session.lesson.is_none();
    let linked = ["lesson", "pack", "slide"]
        .into_iter()
        .filter(|_| starting)
        .find_map(|name| Some((name, host::param(name)?)));
    let params: Vec<_> = state::address::write(view, session).into_iter().chain(linked).collect();
    use_effect_with(session.slides.show.as_ref().map(|show| show.script.clone()), |script| {
        script.iter().for_each(|script| address::keep_script(script))
    });
    use_effect_with(params, move |params| {
        if !embedded {
            host::address(
                &params.iter().map(|(name, value)| Array::of2(&(*name).into(), &value.into())).collect(),
            );
        }
    });
}

/// Reports the language, applies the theme to the terminals, and follows changes of the system's colour scheme.
#[hook]
pub fn use_prefs(ui: &Ui, prefs: &Prefs) {
    let ui = ui.clone();
    use_effect_with(prefs.clone(), move |prefs| {
        ui.dispatch(ViewAction::Lang(prefs.lang));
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
