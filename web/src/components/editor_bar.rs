//! The bar below a document that a command such as `kubectl edit` is waiting for.

use i18n::{msg, say};
use yew::prelude::*;

use crate::state::components::documents::Doc;
use crate::state::page::CommandIntent;
use crate::ui::Ui;

/// Returns nothing for an ordinary file.
pub fn editor_bar(ui: &Ui, doc: &Doc) -> Html {
    let Some((_, terminal)) = doc.effect else { return Html::default() };
    let t = ui.t;
    html! {
        <div class="bar asked">
            <span class="label">{ say!(t, msg::EDITOR_WAITS, n = terminal) }</span>
            <span class="spacer" />
            <button class="button small" onclick={ui.on(CommandIntent::CancelEdit)}>
                { t.s(msg::EDITOR_CLOSE) }
            </button>
            <button class="button small" data-do="save" onclick={ui.on(CommandIntent::Save)}>
                { t.s(msg::EDITOR_SAVE) }
            </button>
            if !ui.in_lesson() {
                <button
                    class="button small"
                    data-do="save-follow"
                    onclick={ui.on(CommandIntent::SaveAndFollow)}
                >
                    { t.s(msg::EDITOR_FOLLOW) }
                </button>
            }
        </div>
    }
}
