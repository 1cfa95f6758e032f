//! Says why a fault or a repair has not worked, beside the button that was pressed for it.
//!
//! Such buttons are in views, menus and panels, and a menu closes before the result is known. So the message is not
//! part of any of them: it is drawn above the page, where the last click was.

use gloo::events::{EventListener, EventListenerOptions};
use gloo::utils::{body, document};
use protocol::FaultFailure;
use wasm_bindgen::JsCast;
use web_sys::Element;
use yew::prelude::*;

use super::popover::beside;
use crate::state::page::FileIntent;
use crate::state::session::SessionAction;
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// The process, and what has gone wrong for it.
    pub failure: Option<(String, FaultFailure)>,
}

/// The next click or key closes the message, and does what it would have done anyway.
#[component(FailureMessage)]
pub fn failure_message(Props { ui, failure }: &Props) -> Html {
    let pressed = use_mut_ref(|| None);
    use_effect_with((failure.is_some(), ui.dispatcher.clone()), {
        let pressed = pressed.clone();
        move |(is_shown, session)| {
            let (is_shown, session) = (*is_shown, session.clone());
            let on_input = move |e: &Event| {
                let closest = |selector| e.target()?.dyn_into::<Element>().ok()?.closest(selector).ok()?;
                let key = e.dyn_ref::<KeyboardEvent>().map(KeyboardEvent::key);
                if closest(".fault-failure").is_some() && key.as_deref() != Some("Escape") {
                    return;
                }
                if is_shown {
                    session.dispatch(SessionAction::DismissFailure);
                }
                pressed.replace(closest("button").map(|button| button.get_bounding_client_rect()));
            };
            // This runs first, while the button is still in its place.
            let options = EventListenerOptions::run_in_capture_phase();
            let listen =
                |event| EventListener::new_with_options(&document(), event, options, on_input.clone());
            let listeners = ["click", "keydown"].map(listen);
            move || drop(listeners)
        }
    });
    let (Some((process, reason)), Some(style)) = (failure, pressed.borrow().as_ref().map(beside)) else {
        return Html::default();
    };
    let (error, log) = match reason {
        FaultFailure::Exited { error, log } => (Some(error), log.clone()),
        _ => (None, None),
    };
    let message = html! {
        <div class="menu-items floating-menu fault-failure" role="alert" {style}>
            <b class="bad">{ icon(Icon::CircleX) }{ " " }{ i18n::faults::failure(ui.t, process, reason) }</b>
            if let Some(error) = error.filter(|_| ui.parts.headline) { <code lang="en">{ error }</code> }
            if let Some(path) = log { { open_log(ui, path) } }
        </div>
    };
    create_portal(message, body().into())
}

fn open_log(ui: &Ui, path: String) -> Html {
    let (ui, name) = (ui.clone(), path.clone());
    let onclick = move |_| {
        ui.dispatch(SessionAction::DismissFailure);
        ui.dispatch(FileIntent::Open(path.clone(), None));
    };
    html! { <button class="link" lang="en" {onclick}>{ name }</button> }
}
