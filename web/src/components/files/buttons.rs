//! The buttons in the editor's header.

use i18n::msg;
use yew::prelude::*;

use crate::state::components::documents::Doc;
use crate::state::page::CommandIntent;
use crate::state::view::{Panel, ViewAction};
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub doc: Doc,
    pub ready: bool,
}

/// Shows nothing for a document that a command is waiting for, which has its own buttons.
#[component(FileButtons)]
pub fn file_buttons(Props { ui, doc, ready }: &Props) -> Html {
    if doc.effect.is_some() {
        return Html::default();
    }
    let t = ui.t;
    html! {
        <div class="file-buttons">
            if doc.edited || doc.is_configuration() {
                <button
                    class={if doc.is_configuration() { "button small" } else { "button quiet small" }}
                    data-do="save"
                    title={t.s(msg::EDITOR_HINT)}
                    onclick={ui.on(CommandIntent::Save)}
                >
                    { t.s(msg::EDITOR_SAVE) }
                </button>
            }
            if !doc.is_configuration() {
                <button
                    class="button small"
                    data-do="apply"
                    disabled={!ready}
                    onclick={ui.on(CommandIntent::Apply(false))}
                >
                    { t.s(if doc.is_script() { msg::EDITOR_RUN } else { msg::EDITOR_APPLY }) }
                </button>
            }
        </div>
    }
}

/// Renders the button that opens the list of files.
pub fn files_button(ui: &Ui) -> Html {
    let label = ui.t.s(msg::PANEL_FILES);
    html! {
        <button
            class="button quiet small"
            data-do="open-file"
            aria-label={label}
            aria-haspopup="dialog"
            title={label}
            onclick={ui.on(ViewAction::TogglePanel(Panel::Files))}
        >
            { icon(Icon::FileCode) }
            { icon(Icon::ChevronDown) }
        </button>
    }
}
