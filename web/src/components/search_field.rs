//! The field of Learn's search, there and in the top bar.

use i18n::msg;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::state::view::ViewAction;
use crate::ui::{Ui, typed};

/// Renders the field. Enter moves to the first result.
pub fn search_field(ui: &Ui, query: &AttrValue) -> Html {
    let view = ui.dispatcher.clone();
    let onkeydown = |e: KeyboardEvent| {
        if e.key() == "Enter" && !e.is_composing() && crate::dom::focus(".search-results a") {
            e.prevent_default();
        }
    };
    html! {
        <TextField>
            <input
                type="search"
                class="search-field"
                aria-label={ui.t.s(msg::SEARCH_TITLE)}
                placeholder={ui.t.s(msg::SEARCH_HINT)}
                value={query}
                oninput={move |e| view.dispatch(ViewAction::Search(typed(&e).into()))}
                {onkeydown}
            />
        </TextField>
    }
}
