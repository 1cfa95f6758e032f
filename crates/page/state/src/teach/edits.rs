//! The exercise editor's operations that change several fields of a draft.
//!
//! They are written against a [`Document`], which in the page is the draft's YAML. A path is a list of keys and indexes
//! joined by dots, such as `steps.0.text`.

use i18n::{T, msg};
use script::Move;
use serde::Serialize;

use super::goal_presets::{GoalForm, PRESETS, Preset};
use super::recording::Recording;

/// An exercise that is being edited.
pub trait Document {
    /// Returns a scalar as text, and an empty string for a missing value.
    fn get(&self, path: &str) -> String;
    /// Returns the length of a list, or 0 for anything else.
    fn count(&self, path: &str) -> usize;
    /// Sets a value, and creates its parents if necessary.
    fn set(&mut self, path: &str, value: impl Serialize);
    /// Sets or extends a list with what was recorded, with variables in place of their default values.
    fn record(&mut self, path: &str, values: &[impl Serialize], append: bool);
    /// Removes a value, and its parents if they become empty.
    fn remove(&mut self, path: &str);
}

/// What a recording is for.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// More moves for the set-up.
    Setup,
    /// The actions of the step with this index.
    Actions(usize),
    /// The solution of that step, which follows its actions.
    Solution(usize),
    /// More steps, after the exercise's steps, of which there are this many.
    Steps(usize),
}

impl Part {
    /// Returns the path of its list. An exercise can also have the solutions of all steps in one list.
    pub fn path(self, draft: &impl Document) -> String {
        match self {
            Part::Setup => "setup".into(),
            Part::Steps(_) => "steps".into(),
            Part::Actions(step) => format!("steps.{step}.actions"),
            Part::Solution(step) if draft.count(&format!("solution.{step}")) > 0 => {
                format!("solution.{step}")
            }
            Part::Solution(step) => format!("steps.{step}.solution"),
        }
    }

    /// Returns where its recording begins: after this many steps, and whether also after the actions of the next.
    pub fn start(self) -> (usize, bool) {
        match self {
            Part::Setup => (0, false),
            Part::Actions(step) | Part::Steps(step) => (step, false),
            Part::Solution(step) => (step, true),
        }
    }
}

/// Writes a recording into the draft. An empty one changes nothing.
pub fn record(draft: &mut impl Document, t: T, part: Part, recording: &Recording) {
    let (mut moves, actions, steps) = (recording.moves(), recording.actions(t), recording.steps(t));
    match part {
        Part::Actions(_) if !actions.is_empty() => draft.record(&part.path(draft), &actions, false),
        Part::Steps(_) if !steps.is_empty() => draft.record(&part.path(draft), &steps, true),
        Part::Setup if !moves.is_empty() => draft.record(&part.path(draft), &moves, true),
        Part::Solution(step) if !moves.is_empty() => {
            // The check waits for the goals by itself.
            moves.pop_if(|last| matches!(last, Move::Sleep { .. }));
            draft.record(&format!("steps.{step}.solution"), &moves, false);
            if draft.count(&format!("solution.{step}")) > 0 {
                draft.set(&format!("solution.{step}"), [""; 0]);
            }
        }
        _ => {}
    }
}

/// Reports whether a draft has neither goals nor questions.
pub fn is_demonstration(draft: &impl Document) -> bool {
    let is_empty = |step, list| draft.count(&format!("steps.{step}.{list}")) == 0;
    (0..draft.count("steps")).all(|step| is_empty(step, "goals") && is_empty(step, "predict.options"))
}

/// Adds a step at the end.
pub fn add_step(draft: &mut impl Document, t: T) {
    draft.set(&format!("steps.{}.text", draft.count("steps")), t.s(msg::EXERCISE_STEP_TEXT));
}

/// Removes the step with this index, and its solution.
pub fn remove_step(draft: &mut impl Document, step: usize) {
    draft.remove(&format!("steps.{step}"));
    draft.remove(&format!("solution.{step}"));
}

/// Adds a question with two empty options to the step with this index.
pub fn add_question(draft: &mut impl Document, step: usize) {
    #[derive(Serialize)]
    struct Question {
        question: &'static str,
        options: [&'static str; 2],
        right: u32,
    }
    draft.set(&format!("steps.{step}.predict"), Question { question: "", options: ["", ""], right: 1 });
}

/// Adds a goal from the list to the step with this index, with a form to fill in.
pub fn add_goal(draft: &mut impl Document, t: T, step: usize, preset: &'static Preset) {
    let values = preset.parameters.iter().map(|parameter| parameter.initial.to_owned()).collect();
    let form = GoalForm { preset, values };
    let goal = format!("steps.{step}.goals.{}", draft.count(&format!("steps.{step}.goals")));
    draft.set(&format!("{goal}.text"), form.text(t));
    draft.set(&format!("{goal}.{}", form.field()), form.expression());
    draft.set(&format!("{goal}.form.kind"), preset.id);
    for parameter in preset.parameters.iter().filter(|parameter| !parameter.initial.is_empty()) {
        draft.set(&format!("{goal}.form.{}", parameter.name), parameter.initial);
    }
    if let Some(name) = preset.remember {
        draft.set(&format!("steps.{step}.remember.{name}"), name);
    }
}

/// Returns the form of the goal at this path, unless it has none or its expression was changed by hand.
pub fn goal_form(draft: &impl Document, goal: &str) -> Option<GoalForm> {
    let get = |name: &str| draft.get(&format!("{goal}.form.{name}"));
    let kind = get("kind");
    let preset = PRESETS.iter().find(|preset| preset.id == kind)?;
    let form = GoalForm { preset, values: preset.parameters.iter().map(|p| get(p.name)).collect() };
    (draft.get(&format!("{goal}.{}", form.field())) == form.expression()).then_some(form)
}

/// Sets the parameter with this index in the form of the goal at this path, and writes its expression again. Its text
/// follows too, unless the author has reworded it.
pub fn fill_goal(
    draft: &mut impl Document,
    t: T,
    goal: &str,
    mut form: GoalForm,
    index: usize,
    value: String,
) {
    let text = format!("{goal}.text");
    let is_generated = draft.get(&text) == form.text(t);
    let field = format!("{goal}.form.{}", form.preset.parameters[index].name);
    if value.is_empty() {
        draft.remove(&field)
    } else {
        draft.set(&field, &value)
    }
    form.values[index] = value;
    draft.set(&format!("{goal}.{}", form.field()), form.expression());
    if is_generated {
        draft.set(&text, form.text(t));
    }
}

/// Removes what was recorded of the command of the action at this path, which is about to be changed by hand.
pub fn forget_outcome(draft: &mut impl Document, action: &str) {
    ["requests", "status"].into_iter().for_each(|field| draft.remove(&format!("{action}.{field}")));
}
