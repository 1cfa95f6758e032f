//! Lists the teacher's copies of exercises. One is added only by handing it out or by choosing it here.

use i18n::{msg, say};
use yew::prelude::*;

use crate::components::upload;
use crate::state::components::files::upload::UploadTarget;
use crate::state::page::EditorIntent;
use crate::state::teach::library::{self, LibraryChange};
use crate::state::teach::results::Results;
use crate::ui::{Icon, Ui, icon};

/// Renders the copies, and the button that adds one. They are folded unless `open` is set.
pub fn list(ui: &Ui, results: &Results, open: bool) -> Html {
    let t = ui.t;
    let item = |((id, is_earlier), text): ((&str, bool), &String)| {
        let (dispatcher, text) = (ui.dispatcher.clone(), text.clone());
        let label = say!(t, msg::EXERCISE_REMOVE, name = id);
        let question = say!(t, msg::RESULTS_COPIES_REMOVE, name = id);
        let onclick = move |_| {
            if gloo::utils::window().confirm_with_message(&question) == Ok(true) {
                dispatcher.dispatch(EditorIntent::Library(LibraryChange::Remove(text.clone())));
            }
        };
        html! {
            <li class="row">
                <code>{ id }</code>
                if is_earlier { <span class="label">{ t.s(msg::RESULTS_COPIES_EARLIER) }</span> }
                <button class="button quiet" aria-label={label} {onclick}>{ icon(Icon::Trash) }</button>
            </li>
        }
    };
    html! {
        <details class="teachers-copies pad" {open}>
            <summary>{ say!(t, msg::RESULTS_COPIES, n = results.library.len()) }</summary>
            <p>{ t.s(msg::RESULTS_COPIES_TEXT) }</p>
            <ul class="plain">
                { for library::list(&results.library).into_iter().zip(&results.library).map(item) }
            </ul>
            <button
                class="button small"
                data-do="add-copy"
                onclick={upload::on_click(ui, UploadTarget::TeachersCopy)}
            >
                { t.s(msg::RESULTS_COPIES_ADD) }
            </button>
        </details>
    }
}
