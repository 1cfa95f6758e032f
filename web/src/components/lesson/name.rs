//! The learner's name: the form that saves a result under it, and the dialog that asks for it before a variant starts.

use i18n::msg;
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::state::learn::assignment::Assignment;
use crate::state::learn::course::{Course, CourseAction};
use crate::state::page::CourseIntent;
use crate::state::ptr::Ptr;
use crate::state::session::SessionAction;
use crate::ui::{Ui, typed};

fn field(ui: &Ui, id: String, value: &str, oninput: impl Fn(String) + 'static) -> Html {
    html! {
        <TextField>
            <input
                class="learner-name"
                data-do={id}
                aria-label={ui.t.s(msg::LESSON_NAME)}
                placeholder={ui.t.s(msg::LESSON_NAME)}
                required=true
                pattern=r".*\S.*"
                maxlength="100"
                value={value.to_owned()}
                oninput={move |e: InputEvent| oninput(typed(&e))}
            />
        </TextField>
    }
}

/// Renders the form that downloads the results of the assignment `at` one of its exercises, or else that of the running
/// lesson. `prefix` starts each `data-do`.
pub fn save_form(ui: &Ui, course: &Course, at: Option<(&Assignment, usize)>, prefix: &str) -> Html {
    let (t, owner, learner, of) = (ui.t, ui.clone(), course.learner.clone(), at.map(|(of, _)| of.clone()));
    let label = if of.as_ref().is_some_and(|of| of.exercises.len() > 1) {
        msg::ASSIGNMENT_SAVE
    } else {
        msg::LESSON_RESULT
    };
    let name = match of.clone().filter(Assignment::has_variables).zip(at) {
        Some((of, _)) if of.needs_name() => return Html::default(),
        Some((of, (_, index))) => {
            let (name, onclick) = (of.learner.clone(), move |_| {
                owner.dispatch(SessionAction::Course(CourseAction::Naming(Some((
                    Ptr::new(of.clone()),
                    index,
                )))))
            });
            html! {
                <span class="spacer">
                    <bdi>{ name }</bdi>
                    { " " }
                    <button type="button" class="link label" data-do="rename" {onclick}>
                        { t.s(msg::NAME_CHANGE) }
                    </button>
                </span>
            }
        }
        None => field(ui, format!("{prefix}learner"), &learner, move |name| {
            owner.dispatch(CourseIntent::SetLearner(name))
        }),
    };
    let onsubmit = ui.on(CourseIntent::ExportResult(of)).reform(|e: SubmitEvent| e.prevent_default());
    html! {
        <form class="row wrap" {onsubmit}>
            { name }
            <button class="button small" data-do={format!("{prefix}result")}>{ t.s(label) }</button>
        </form>
    }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// See [`Course::naming`].
    pub assignment: Ptr<Assignment>,
    /// The name that was entered last.
    pub learner: String,
}

#[component(NameDialog)]
pub fn name_dialog(Props { ui, assignment: of, learner }: &Props) -> Html {
    let (t, node) = (ui.t, use_node_ref());
    use_effect_with(node.clone(), |node| {
        _ = node.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal())
    });
    let is_first = of.needs_name();
    let name = use_state(|| if is_first { learner.clone() } else { of.learner.clone() });
    let (onsubmit, setter) = (ui.on(CourseIntent::EnterName(name.trim().to_owned())), name.setter());
    let (session, dialog) = (ui.dispatcher.clone(), node.clone());
    let onclose = move |_| session.dispatch(SessionAction::Course(CourseAction::Naming(None)));
    let cancel = move |_| dialog.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close);
    html! {
        <dialog class="file-dialog name-dialog" ref={node} aria-labelledby="name-title" {onclose}>
            <form method="dialog" {onsubmit}>
                <h2 id="name-title">{ t.s(if is_first { msg::NAME_ASK } else { msg::NAME_CHANGE }) }</h2>
                <p>{ t.s(if is_first { msg::NAME_ASK_TEXT } else { msg::NAME_CHANGE_TEXT }) }</p>
                { field(ui, "variant-name".into(), &name, move |name| setter.set(name)) }
                <div class="dialog-buttons">
                    <button type="button" class="button" onclick={cancel}>
                        { t.s(msg::COURSE_RESET_CANCEL) }
                    </button>
                    <button class="button primary" data-do="start-variant">{ t.s(msg::NAME_START) }</button>
                </div>
            </form>
        </dialog>
    }
}
