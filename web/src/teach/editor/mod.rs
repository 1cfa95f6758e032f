//! The exercise editor: a form and its YAML, beside a live preview.
//!
//! A draft's text is the only state. The form edits it through `Exercise`, the engine validates it in the background,
//! and the preview runs its last valid version in the page's lesson panel and terminals.

pub mod demonstration;
mod drafts;
mod fields;
mod form;
mod goals;
mod handout;
pub mod preview;
mod problems;
mod recording;
mod source;
mod toolbar;
mod variables;
mod worksheet;

use std::rc::Rc;

use i18n::msg;
use protocol::slides::Script;
use yew::prelude::*;

use self::drafts::{Action, use_drafts};
use self::fields::Form;
use self::handout::Handout;
pub use self::preview::Cluster;
use self::preview::{Target, use_preview};
use self::problems::use_problems;
use self::recording::use_recorder;
use self::source::Source;
use self::toolbar::DraftBar;
use crate::actions::{lesson, present, upload};
use crate::host::exercise::{self, Draft, Tools};
use crate::state::Ptr;
use crate::state::components::files::handler::Handler;
use crate::state::components::files::upload::Target as UploadTarget;
use crate::state::teach::problems::Place;
use crate::state::teach::slides::Origin;
use crate::state::teach::{TeachTab, edits};
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// Once opened, the editor stays mounted, so that a recording continues in the views.
    pub visible: bool,
    pub cluster: Cluster,
}

/// What the editor loads when it is first opened.
#[derive(Clone, PartialEq)]
struct Resources {
    tools: Tools,
    /// The files of the built-in lessons.
    lessons: Rc<[String]>,
}

#[component(ExerciseEditor)]
pub fn exercise_editor(Props { ui, visible, cluster }: &Props) -> Html {
    let resources = use_state(|| None);
    use_effect_with(*visible && resources.is_none(), {
        let resources = resources.setter();
        move |needed| {
            if *needed {
                exercise::load(|tools| {
                    lesson::load(move |lessons| {
                        resources.set(Some(Resources { tools, lessons: lessons.into() }))
                    })
                });
            }
        }
    });
    match (*resources).clone() {
        Some(resources) => {
            html! { <Workspace ui={ui.clone()} visible={*visible} cluster={cluster.clone()} {resources} /> }
        }
        None => Html::default(),
    }
}

#[derive(Properties, PartialEq)]
struct WorkspaceProps {
    ui: Ui,
    visible: bool,
    cluster: Cluster,
    resources: Resources,
}

#[component(Workspace)]
fn workspace(WorkspaceProps { ui, visible, cluster, resources }: &WorkspaceProps) -> Html {
    let (t, tools) = (ui.t, &resources.tools);
    let drafts = use_drafts();
    use_effect_with(drafts.list.is_empty(), {
        let (drafts, tools) = (drafts.dispatcher(), tools.clone());
        move |empty| {
            if *empty {
                drafts.dispatch(Action::Add(tools.templates(t.0.tag()).swap_remove(0)));
            }
        }
    });
    let (key, text) =
        drafts.current().map(|draft| (draft.key.clone(), draft.text.clone())).unwrap_or_default();
    let exercise = use_memo((text.clone(), t), |(text, t)| tools.parse(text, t.0.tag()));
    // The draft's key, and the step that has been chosen in it, or `None` for all steps.
    let selected = use_state(|| (String::new(), None));
    let at_first = use_memo(key.clone(), |_| {
        let draft = exercise.as_ref().as_ref().map(|exercise| Draft::new(tools, t.0.tag(), exercise));
        draft.is_none_or(|draft| !edits::is_demonstration(&draft)).then_some(0)
    });
    let last_step = exercise.as_ref().as_ref().map_or(usize::MAX, |e| e.count("steps").saturating_sub(1));
    let tab = (if selected.0 == key { selected.1 } else { *at_first }).map(|step: usize| step.min(last_step));
    let step = tab.unwrap_or(0);
    let edit = {
        let drafts = drafts.dispatcher();
        Callback::from(move |text| drafts.dispatch(Action::Edit(text)))
    };
    let select = {
        let key = key.clone();
        Callback::from(move |step| selected.set((key.clone(), step)))
    };

    let problems = use_problems(&text, (*exercise).as_ref());
    let valid = exercise.as_ref().clone().filter(|_| problems.is_valid());
    let target = valid.as_ref().map(|exercise| Target::new(&key, &text, exercise, step));
    let preview = use_preview(ui, cluster, target, *visible);
    let form = exercise.as_ref().clone().map(|exercise| Form {
        t,
        exercise,
        tools: tools.clone(),
        edit: edit.clone(),
        problems: problems.located(t),
    });
    let recorder =
        use_recorder(ui, cluster, &preview, form.clone().filter(|_| problems.is_valid()), &key, *visible);
    let (handing_out, cursor) = (use_state(|| false), use_state(|| None));
    if !visible {
        return Html::default();
    }

    let go_to_line = {
        let cursor = cursor.setter();
        Callback::from(move |line| cursor.set(Some(Ptr::new(line))))
    };
    let hand_out = |open| {
        let handing_out = handing_out.setter();
        Callback::from(move |()| handing_out.set(open))
    };
    let dispatcher = drafts.dispatcher();
    let file_target = UploadTarget::Drafts(Handler::new(move |text| dispatcher.dispatch(Action::Add(text))));
    let (presenter, script) = (ui.clone(), Script::Exercise(text.clone()));
    let present = move |_| present::start(&presenter, script.clone(), Origin::Teach(TeachTab::Editor));
    let opener = select.clone();
    let go_to_place = Callback::from(move |Place { step, anchor, .. }| {
        step.into_iter().for_each(|step| opener.emit(Some(step)));
        fields::focus(format!("[data-problem='{anchor}']"));
    });
    html! {
        <>
            <main
                class="teach"
                id="region-main"
                tabindex="-1"
                aria-label={t.s(msg::TEACH_TITLE)}
                data-preview={preview.state()}
                data-drop={upload::hint(ui, &file_target)}
                ondrop={upload::on_drop(ui, file_target.clone())}
            >
                <div class="teach-head">
                    { super::tabs(ui, TeachTab::Editor) }
                    <span class="spacer" />
                    <button
                        class="button small"
                        data-do="check-exercise"
                        onclick={problems.check.reform(|_| ())}
                    >
                        { t.s(msg::EXERCISE_CHECK) }
                    </button>
                    <button
                        class="button small"
                        data-do="present-draft"
                        disabled={!problems.is_valid()}
                        onclick={present}
                    >
                        { t.s(msg::PRESENT_START) }
                    </button>
                    <button
                        class="button small primary"
                        data-do="hand-out"
                        onclick={hand_out(true).reform(|_| ())}
                    >
                        { t.s(msg::HANDOUT_OPEN) }
                    </button>
                </div>
                <div class="card fill">
                    <DraftBar
                        {t}
                        drafts={drafts.clone()}
                        resources={resources.clone()}
                        open_file={upload::on_click(ui, file_target)}
                    />
                    if drafts.forked { <p class="err" role="alert">{ t.s(msg::EXERCISE_FORKED) }</p> }
                    <div class="exercise-panes">
                        <div class="exercise-form scroll">
                            if let Some(form) = &form {
                                { form::render(form, tab, &select, preview.goals(cluster, step), &recorder) }
                            } else {
                                <p class="ink2">{ t.s(msg::EXERCISE_SYNTAX) }</p>
                            }
                        </div>
                        <Source
                            {key}
                            label={t.s(msg::EXERCISE_YAML)}
                            {text}
                            {edit}
                            errors={problems.errors()}
                            cursor={(*cursor).clone()}
                        />
                    </div>
                    { problems.render(t, &go_to_place, &go_to_line) }
                </div>
                if *handing_out {
                    <Handout
                        ui={ui.clone()}
                        drafts={(*drafts).clone()}
                        resources={resources.clone()}
                        failed_check={problems.failed_check()}
                        onclose={hand_out(false)}
                    />
                }
            </main>
            <section class="preview-head" aria-labelledby="preview-title">
                <span class="spacer" id="preview-title">{ t.s(msg::EXERCISE_PREVIEW_TITLE) }</span>
                <button
                    class="button small"
                    data-do="restart-preview"
                    disabled={!problems.is_valid()}
                    onclick={preview.restart.reform(move |_| (step, false))}
                >
                    { t.s(msg::EXERCISE_RESTART) }
                </button>
            </section>
        </>
    }
}
