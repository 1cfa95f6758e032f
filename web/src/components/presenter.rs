//! Presenter mode: full screen, with the last command as a caption.

use gloo::events::EventListener;
use gloo::utils::{document, document_element};
use i18n::msg;
use yew::prelude::*;

use crate::state::frame::FrameAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// The last command of the selected terminal.
    pub command: Option<String>,
}

/// Keeps the page in full screen while it is mounted. If the browser refuses, presenter mode fills the window instead.
#[component(Presenter)]
pub fn presenter(props: &Props) -> Html {
    let (ui, t) = (props.ui.clone(), props.ui.t);
    use_effect_with((), move |()| {
        let _ = document_element().request_fullscreen();
        crate::dom::focus("#region-main");
        // In full screen the browser handles Esc itself.
        let listener = EventListener::new(&document(), "fullscreenchange", move |_| {
            if document().fullscreen_element().is_none() {
                ui.frame(FrameAction::Present(false));
            }
        });
        move || {
            drop(listener);
            if document().fullscreen_element().is_some() {
                document().exit_fullscreen();
            }
        }
    });
    html! {
        <header class="caption">
            <h1 class="visually-hidden" lang="en">{ "etcdscope" }</h1>
            if let Some(command) = &props.command {
                <code class="cut" lang="en">{ "$ " }{ command }</code>
            } else {
                <span class="label cut">{ t.s(msg::PRESENT_HINT) }</span>
            }
            <span class="spacer" />
            <button
                class="tool sm"
                data-do="stop-presenting"
                onclick={props.ui.on_frame(FrameAction::Present(false))}
            >
                { t.s(msg::PRESENT_STOP) }
            </button>
        </header>
    }
}
