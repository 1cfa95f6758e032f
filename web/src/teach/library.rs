//! Stores and lists the teacher's copies of exercises. One is added only by handing it out or by choosing it here.

use i18n::{msg, say};
use protocol::teach::Job;
use yew::prelude::*;

use crate::actions::upload;
use crate::host::{jobs, stored};
use crate::state::components::files::handler::Handler;
use crate::state::components::files::upload::Target;
use crate::state::components::notice::Topic;
use crate::state::session::SessionAction;
use crate::state::teach::results::{Action, Results};
use crate::state::teach::{library, problems};
use crate::store::Handle;
use crate::ui::{Icon, Ui, icon};

const KEY: &str = "teach.copies";

/// Returns the exercises, newest first.
pub fn all() -> Vec<String> {
    stored::load(KEY)
}

/// Adds the exercises of an assignment, and returns whether they will outlast the page.
pub fn remember(assignment: &str) -> bool {
    stored::change(KEY, |all| library::add(all, assignment))
}

/// Adds the exercises of a file if all are valid.
async fn add(file: String) -> Result<(), (Topic, String)> {
    for exercise in crate::state::components::lesson::course::documents(&file) {
        if let Some(problem) = problems::found(jobs::outcome(&Job::Parse { exercise }).await).first() {
            return Err((Topic::InvalidExercise, problem.to_string()));
        }
    }
    remember(&file);
    Ok(())
}

/// Renders the copies, and the button that adds one. They are folded unless `open` is set.
pub fn list(ui: &Ui, results: &Handle<Results>, open: bool) -> Html {
    let (t, session, dispatcher) = (ui.t, ui.session.clone(), results.dispatcher());
    let target = Target::TeachersCopy(Handler::new(move |file| {
        let (session, dispatcher) = (session.clone(), dispatcher.clone());
        wasm_bindgen_futures::spawn_local(async move {
            session.dispatch(match add(file).await {
                Ok(()) => SessionAction::Dismiss(Topic::InvalidExercise),
                Err((topic, detail)) => SessionAction::Notify(topic, detail),
            });
            dispatcher.dispatch(Action::Library(all()));
        });
    }));
    let item = |((id, is_earlier), text): ((&str, bool), &String)| {
        let (dispatcher, text) = (results.dispatcher(), text.clone());
        let label = say!(t, msg::EXERCISE_REMOVE, name = id);
        let question = say!(t, msg::RESULTS_COPIES_REMOVE, name = id);
        let onclick = move |_| {
            if gloo::utils::window().confirm_with_message(&question) == Ok(true) {
                stored::change::<String>(KEY, |all| all.retain(|other| *other != text));
                dispatcher.dispatch(Action::Library(all()));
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
            <button class="button small" data-do="add-copy" onclick={upload::on_click(ui, target)}>
                { t.s(msg::RESULTS_COPIES_ADD) }
            </button>
        </details>
    }
}
