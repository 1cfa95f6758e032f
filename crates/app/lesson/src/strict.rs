//! The rules for the structure of a built-in lesson or challenge. Those for single fields are where they are read.

use crate::action::{Action, Kind};
use crate::format::{Lesson, Step};
use crate::reader::Node;
use protocol::lesson::Track;

/// Reports what a built-in lesson or challenge must not lack or have. `root` is its document.
pub fn check(lesson: &Lesson, root: &Node) {
    let require = |holds: bool, field: &str, message: &str| {
        if !holds {
            root.get(field).report(message);
        }
    };
    require(lesson.follows.is_some() || !root.get("question").is_missing(), "question", "is missing");
    let has_recap = lesson.recap.as_ref().is_some_and(|recap| !recap.commands.is_empty());
    if lesson.is_challenge || lesson.track == Some(Track::Tour) {
        require(has_recap, "recap", "is missing, or has no commands");
    }
    if lesson.is_challenge {
        let [step] = &lesson.steps[..] else {
            return require(false, "steps", "a built-in challenge has one step");
        };
        require(step.ordered == 0 && step.predict.is_none(), "steps", "a challenge has only `goals`");
        require(step.hints.len() >= 2, "steps", "a challenge needs at least two hints");
        require(!lesson.solution.is_empty(), "solution", "is missing");
        require(!lesson.refused.is_empty(), "refused", "is missing");
        require(!lesson.variables.is_empty(), "variables", "is missing");
        require(lesson.follows.is_none() || !lesson.commands.is_empty(), "commands", "is missing");
        return;
    }
    require(lesson.solution.is_empty(), "solution", "a built-in lesson has its solutions in its actions");
    let has_find = lesson.steps.iter().flat_map(|step| &step.actions).any(Action::is_find);
    require(has_find, "steps", "can be finished without a find action");
    lesson.steps.iter().zip(root.get("steps").items()).for_each(|(step, node)| check_step(step, &node));
}

fn check_step(step: &Step, node: &Node) {
    if step.actions.len() > step.ordered {
        node.get("goals").report("a built-in lesson has `actions` instead");
    }
    if step.evidence.is_none() && !step.actions.iter().any(Action::selects) {
        node.get("evidence").report("is missing, and the step has no find action");
    }
    if step.freeze && !step.sequence && step.actions.first().is_some_and(|first| first.kind == Kind::Wait) {
        node.get("sequence")
            .report("is missing, so the wait would pass while the learner reads the step before");
    }
    for (index, (action, node)) in step.actions.iter().zip(node.get("actions").items()).enumerate() {
        if matches!(action.kind, Kind::Run(_)) && action.cel.is_none() && !step.is_lookup(index) {
            node.report("is judged only by its text; add `cel`, or have the learner `enter` what it shows");
        }
    }
}
