//! Saves, imports and deletes the learner's progress.

use i18n::{msg, say};
use protocol::worker::Request;
use yew::prelude::*;

use crate::components::upload;
use crate::state::components::files::upload::UploadTarget;
use crate::state::learn::course::Course;
use crate::state::page::CourseIntent;
use crate::ui::{Ui, UiProps};

/// Renders the last section of Learn.
pub fn section(ui: &Ui, course: &Course) -> Html {
    let (t, learner) = (ui.t, course.learner.clone());
    html! {
        <section class="learn-progress">
            <div class="learn-section"><h3>{ t.s(msg::LESSON_PROGRESS) }</h3></div>
            <div class="learn-tracks">
                <div class="card pad">
                    <p>{ t.s(msg::LESSON_CLUSTER) }{ " " }{ t.s(msg::LESSON_PROGRESS_TEXT) }</p>
                    <div
                        class="row wrap"
                        data-drop={upload::hint(ui, &UploadTarget::Progress)}
                        ondrop={upload::on_drop(ui, UploadTarget::Progress)}
                    >
                        <button
                            class="button small"
                            onclick={ui.on(Request::ExportProgress { learner })}
                            data-do="progress"
                        >
                            { t.s(msg::LESSON_EXPORT) }
                        </button>
                        <button
                            class="button small"
                            onclick={upload::on_click(ui, UploadTarget::Progress)}
                            data-do="progressed"
                        >
                            { t.s(msg::LESSON_IMPORT) }
                        </button>
                        <button
                            class="button small"
                            onclick={upload::on_click(ui, UploadTarget::Exercise)}
                            data-do="pick"
                        >
                            { t.s(msg::LESSON_FILE) }
                        </button>
                    </div>
                    if let Some(n) = course.imported {
                        <p class="label" role="status" data-taken={n.to_string()}>
                            { say!(t, msg::LESSON_TAKEN, n) }
                        </p>
                    }
                </div>
                <StartOver ui={ui.clone()} />
            </div>
        </section>
    }
}

/// Deletes the name and all progress after a confirmation, for the next learner at a shared computer.
#[component(StartOver)]
fn start_over(props: &UiProps) -> Html {
    let (t, ui) = (props.ui.t, props.ui.clone());
    let confirming = use_state(|| false);
    let (toggle, done) = (confirming.clone(), confirming.clone());
    let confirm = move |_| {
        done.set(false);
        ui.dispatch(CourseIntent::StartOver);
    };
    html! {
        <div class="card pad">
            <p>{ t.s(msg::COURSE_RESET_TEXT) }</p>
            <div class="row wrap">
                <button class="button small" data-do="start-over" onclick={move |_| toggle.set(!*toggle)}>
                    { t.s(if *confirming { msg::COURSE_RESET_CANCEL } else { msg::COURSE_RESET }) }
                </button>
                if *confirming {
                    <button class="button small" data-do="start-over-confirm" onclick={confirm}>
                        { t.s(msg::COURSE_RESET_CONFIRM) }
                    </button>
                }
            </div>
        </div>
    }
}
