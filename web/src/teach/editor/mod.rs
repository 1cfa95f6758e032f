//! The exercise editor: a form and its YAML, beside a live preview.
//!
//! A draft's text is the only state. The form edits it through `Exercise`, the engine validates it in the background,
//! and the preview runs its last valid version in the page's lesson panel and terminals.

pub mod demonstration;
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

use i18n::msg;
use protocol::lesson::Lesson;
use protocol::slides::Script;
use yew::prelude::*;

use self::fields::Form;
use self::handout::Handout;
use self::problems::use_problems;
use self::recording::use_recorder;
use self::source::Source;
use self::toolbar::DraftBar;
use crate::components::upload;
use crate::effects::drafts::{DraftsAction, use_drafts};
use crate::host::exercise::{self, Draft, Tools};
use crate::state::components::files::handler::Handler;
use crate::state::components::files::upload::UploadTarget;
use crate::state::page::{EditorIntent, SlideIntent};
use crate::state::ptr::Ptr;
use crate::state::teach::editor::{self, Editor};
use crate::state::teach::problems::Place;
use crate::state::teach::{TeachTab, edits};
use crate::ui::Ui;

#[derive(Clone, Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// Once opened, the editor stays mounted, so that a recording continues in the views.
    pub visible: bool,
    pub editor: Ptr<Editor>,
    /// The files of the built-in lessons.
    pub lessons: Ptr<Vec<String>>,
    /// The lesson of the preview, once that runs.
    pub preview: Option<Ptr<Lesson>>,
    pub is_library_stored: bool,
}

/// What the editor loads when it is first opened.
#[derive(Clone, PartialEq)]
struct Resources {
    tools: Tools,
    lessons: Ptr<Vec<String>>,
}

#[component(ExerciseEditor)]
pub fn exercise_editor(props: &Props) -> Html {
    let tools = use_state(|| None);
    let setter = tools.setter();
    use_effect_with(props.visible && tools.is_none(), move |needed| {
        if *needed {
            exercise::load(move |tools| setter.set(Some(tools)));
        }
    });
    let Some(tools) = (*tools).clone().filter(|_| !props.lessons.is_empty()) else { return Html::default() };
    html! {
        <Workspace outer={props.clone()} resources={Resources { tools, lessons: props.lessons.clone() }} />
    }
}

#[derive(Properties, PartialEq)]
struct WorkspaceProps {
    outer: Props,
    resources: Resources,
}

#[component(Workspace)]
fn workspace(WorkspaceProps { outer, resources }: &WorkspaceProps) -> Html {
    let Props { ui, visible, editor, preview, is_library_stored, .. } = outer;
    let (t, tools) = (ui.t, &resources.tools);
    let drafts = use_drafts();
    use_effect_with(drafts.list.is_empty(), {
        let (drafts, tools) = (drafts.dispatcher(), tools.clone());
        move |empty| {
            if *empty {
                drafts.dispatch(DraftsAction::Add(tools.templates(t.0.tag()).swap_remove(0)));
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
        Callback::from(move |text| drafts.dispatch(DraftsAction::Edit(text)))
    };
    let select = {
        let key = key.clone();
        Callback::from(move |step| selected.set((key.clone(), step)))
    };

    let problems = use_problems(editor, &text, (*exercise).as_ref());
    let id = exercise.as_ref().as_ref().map(|exercise| exercise.get("id")).unwrap_or_default();
    let initial =
        exercise.as_ref().as_ref().map(|e| ["world", "files", "setup", "variables"].map(|name| e.get(name)));
    let draft = editor::OpenDraft { key: key.clone(), text: text.clone(), id, step, initial };
    // The preview has evaluated the goals only if it is not behind the draft.
    let previewed = preview.as_ref().filter(|_| editor.valid_draft() == Some(&draft));
    let goals = previewed
        .and_then(|lesson| lesson.steps.get(step))
        .map_or(&[][..], |step| &step.actions[step.ordered..]);
    let reporter = ui.clone();
    use_effect_with(draft, move |draft| reporter.dispatch(EditorIntent::Edit(draft.clone())));
    let form = exercise.as_ref().clone().map(|exercise| Form {
        t,
        exercise,
        tools: tools.clone(),
        edit: edit.clone(),
        problems: problems.located(t),
        has_preview: preview.is_some(),
    });
    let recorder =
        use_recorder(ui, editor, preview.is_some(), form.clone().filter(|_| problems.is_valid()), *visible);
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
    let file_target =
        UploadTarget::Drafts(Handler::new(move |text| dispatcher.dispatch(DraftsAction::Add(text))));
    let present = ui.on(SlideIntent::Start(Script::Exercise(text.clone()), TeachTab::Editor));
    let opener = select.clone();
    let go_to_place = Callback::from(move |Place { step, anchor, .. }| {
        step.into_iter().for_each(|step| opener.emit(Some(step)));
        problems::go_to(&anchor);
    });
    html! {
        <>
            <main
                class="teach"
                id="region-main"
                tabindex="-1"
                aria-label={t.s(msg::TEACH_TITLE)}
                data-preview={if preview.is_some() { "running" } else { "starting" }}
                data-drop={upload::hint(ui, &file_target)}
                ondrop={upload::on_drop(ui, file_target.clone())}
            >
                <div class="teach-head">
                    { super::tabs(ui, TeachTab::Editor) }
                    <span class="spacer" />
                    <button
                        class="button small"
                        data-do="check-exercise"
                        onclick={ui.on(EditorIntent::Check)}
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
                        ui={ui.clone()}
                        drafts={drafts.clone()}
                        resources={resources.clone()}
                        open_file={upload::on_click(ui, file_target)}
                    />
                    if drafts.forked { <p class="err" role="alert">{ t.s(msg::EXERCISE_FORKED) }</p> }
                    <div class="exercise-panes">
                        <div class="exercise-form scroll">
                            if let Some(form) = &form {
                                { form::render(form, tab, &select, goals, &recorder) }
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
                        editor={editor.clone()}
                        is_kept={*is_library_stored}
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
                    onclick={ui.on(EditorIntent::RestartPreview)}
                >
                    { t.s(msg::EXERCISE_RESTART) }
                </button>
            </section>
        </>
    }
}
