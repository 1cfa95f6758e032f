//! The buttons in the editor's header.

use i18n::msg;
use yew::prelude::*;

use crate::actions::{apply, edit, files};
use crate::state::components::files::Prompt;
use crate::state::view::{Doc, Panel, ViewAction};
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub doc: Doc,
    pub ready: bool,
    pub paused: bool,
}

/// Shows nothing for a document that a command is waiting for, which has its own buttons.
#[component(FileButtons)]
pub fn file_buttons(Props { ui, doc, ready, paused }: &Props) -> Html {
    if doc.effect.is_some() {
        return Html::default();
    }
    let (t, paused) = (ui.t, *paused);
    let on = |action: fn(&Ui, &Doc, bool)| {
        let (ui, doc) = (ui.clone(), doc.clone());
        move |_| action(&ui, &doc, paused)
    };
    html! {
        <div class="file-buttons">
            <button
                class="button quiet"
                data-do="new-file"
                onclick={on(|ui, _, _| files::prompt(ui, Prompt::New))}
            >
                { t.s(msg::FILES_NEW) }
            </button>
            <button
                class="button quiet"
                data-do="open-file"
                onclick={on(|ui, _, _| ui.view.dispatch(ViewAction::TogglePanel(Panel::Files)))}
            >
                { t.s(msg::FILES_OPEN) }
            </button>
            if doc.edited || doc.is_configuration() {
                <button
                    class={if doc.is_configuration() { "button" } else { "button quiet" }}
                    data-do="save"
                    title={t.s(msg::EDITOR_HINT)}
                    onclick={on(|ui, doc, _| edit::save(ui, doc))}
                >
                    { t.s(msg::EDITOR_SAVE) }
                </button>
            }
            if !doc.is_configuration() {
                <button class="button" data-do="apply" disabled={!ready} onclick={on(apply::apply)}>
                    { t.s(if doc.is_script() { msg::EDITOR_RUN } else { msg::EDITOR_APPLY }) }
                </button>
            }
        </div>
    }
}
