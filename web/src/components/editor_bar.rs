//! The bar below a document that a command such as `kubectl edit` is waiting for.

use i18n::{msg, say};
use yew::prelude::*;

use crate::actions::edit;
use crate::state::view::Doc;
use crate::ui::Ui;

/// Returns nothing for an ordinary file.
pub fn editor_bar(ui: &Ui, doc: &Doc) -> Html {
    let Some((_, terminal)) = doc.effect else { return Html::default() };
    let t = ui.t;
    let on = |action: fn(&Ui, &Doc)| {
        let (ui, doc) = (ui.clone(), doc.clone());
        move |_| action(&ui, &doc)
    };
    html! {
        <div class="bar asked">
            <span class="label">{ say!(t, msg::EDITOR_WAITS, n = terminal) }</span>
            <span class="spacer" />
            <button class="button small" onclick={on(edit::cancel)}>{ t.s(msg::EDITOR_CLOSE) }</button>
            <button class="button small" data-do="save" onclick={on(edit::save)}>
                { t.s(msg::EDITOR_SAVE) }
            </button>
            <button class="button small" data-do="save-follow" onclick={on(edit::save_and_follow)}>
                { t.s(msg::EDITOR_FOLLOW) }
            </button>
        </div>
    }
}
