//! The further rules for a built-in lesson or challenge.

use super::action::{ActionSpec, Kind};
use super::diagnostics::Node;
use super::{Lesson, StepSpec};
use crate::goal::expression::{Move, Predict, Text, UNKNOWN};
use protocol::lesson::{Inline, Track};

/// The most steps of the tour or of an essential lesson.
const ESSENTIAL_STEPS: usize = 4;
/// The least share of a focused lesson's actions that are the learner's own, in percent.
const OWN_ACTIONS: usize = 40;

/// Reports what a built-in lesson or challenge must not lack or have. `root` is its document.
pub fn check(lesson: &Lesson, root: &Node) {
    let require = |holds, field, message| root.require(holds, field, message);
    check_wording(lesson, root);
    require(lesson.follows.is_some() || !root.get("question").is_missing(), "question", "is missing");
    let has_recap = lesson.recap.as_ref().is_some_and(|recap| !recap.commands.is_empty());
    if lesson.is_challenge || lesson.track == Some(Track::Tour) {
        require(has_recap, "recap", "is missing, or has no commands");
    }
    let needs_basis = lesson.follows.is_none() && !lesson.is_essential;
    require(!needs_basis || !lesson.builds_on.is_empty(), "builds_on", "is missing");
    if lesson.is_essential {
        check_essential(lesson, root);
    }
    if lesson.is_challenge {
        let [step] = &lesson.steps[..] else {
            return require(false, "steps", "a built-in challenge has one step");
        };
        require(step.ordered == 0 && step.predict.is_none(), "steps", "a challenge has only `goals`");
        require(step.hints.len() >= 2, "steps", "a challenge needs at least two hints");
        require(!step.solution.is_empty(), "solution", "is missing");
        require(!lesson.refused.is_empty(), "refused", "is missing");
        require(!lesson.variables.is_empty(), "variables", "is missing");
        require(lesson.follows.is_none() || !lesson.commands.is_empty(), "commands", "is missing");
        return;
    }
    require(
        lesson.steps.iter().all(|step| step.solution.is_empty()),
        "solution",
        "a built-in lesson has its solutions in its actions",
    );
    let (own, all) = lesson.own_actions();
    if lesson.is_focused && own * 100 < all * OWN_ACTIONS {
        let message =
            format!("only {own} of {all} actions are a value, or a goal whose command is not displayed");
        root.get("steps").report(message);
    }
    let needs_input = lesson.steps.iter().flat_map(|step| &step.actions).any(ActionSpec::needs_input);
    require(needs_input, "steps", "can be finished by pressing buttons");
    for (index, (step, node)) in lesson.steps.iter().zip(root.get("steps").items()).enumerate() {
        check_step(step, &node);
        check_taps(lesson, index, &node);
    }
}

/// Checks that a lesson has every optional text and hint, in every language.
fn check_wording(lesson: &Lesson, root: &Node) {
    let require_languages = |node: &Node, texts: &mut dyn Iterator<Item = &Text>| {
        for text in texts.filter(|text| !text.is_translated && **text != Text::default()) {
            let line = text.languages.en.line(&|_| UNKNOWN.to_owned());
            node.report(format!(
                "needs en, ko and ja for {:?}",
                line.iter().map(Inline::text).collect::<String>()
            ));
        }
    };
    let require_why =
        |question: Node| question.require_fields(if question.is_missing() { &[] } else { &["why"] });
    root.require_fields(&["track", "minutes"]);
    require_why(root.get("recap").get("review"));
    let recap = lesson.recap.iter().flat_map(|r| r.review.iter().flat_map(Predict::texts).chain(&r.points));
    require_languages(root, &mut recap.chain([&lesson.title, &lesson.question]));
    for (step, node) in lesson.steps.iter().zip(root.get("steps").items()) {
        node.require_fields(&["title", "text"]);
        require_why(node.get("predict"));
        require_languages(&node, &mut step.texts());
        node.get("keep").items().iter().for_each(|keep| keep.require_fields(&["lost"]));
        let nodes = [node.get("actions").items(), node.get("goals").items()].concat();
        for (index, (action, node)) in step.actions.iter().zip(nodes).enumerate() {
            let is_open =
                matches!(action.kind, Kind::Find(_) | Kind::Goal(_) | Kind::Enter) && index < step.ordered;
            node.require(!is_open || !action.hints.is_empty(), "hints", "is missing");
            node.require_fields(match action.kind {
                Kind::Find(_) => &["wrong"],
                Kind::Goal(_) if is_open => &["solution"],
                Kind::Goal(_) => &["now"],
                _ => &[],
            });
        }
    }
}

/// Checks that each shortcut of a step is played, as its goal's solution or in `also`.
fn check_taps(lesson: &Lesson, index: usize, node: &Node) {
    let others = || lesson.alternatives.iter().filter(|branch| branch.step == index);
    for (action, node) in lesson.steps[index].actions.iter().zip(node.get("actions").items()) {
        let is_played = |moves: &Vec<Move>| {
            matches!(&action.kind, Kind::Goal(solution) if solution == moves)
                || others().any(|branch| branch.moves == *moves)
        };
        if !action.shortcuts.iter().all(|(_, moves)| is_played(moves)) {
            node.get("taps").report("has moves that are neither the solution nor in `also`");
        }
    }
}

/// Checks that a lesson of the first hour is short, and needs no `sed`.
fn check_essential(lesson: &Lesson, root: &Node) {
    let actions = || lesson.steps.iter().flat_map(|step| &step.actions);
    let moves = actions().flat_map(|action| match &action.kind {
        Kind::Goal(moves) => moves.as_slice(),
        _ => &[],
    });
    let solutions =
        moves.chain(lesson.steps.iter().flat_map(|step| &step.solution)).filter_map(|m| match m {
            Move::Line { line, .. } => Some(line.clone()),
            _ => None,
        });
    let offered = actions().filter_map(|action| match &action.kind {
        Kind::Run(run) => run.line.fill(|_| Some(String::new())).ok(),
        _ => None,
    });
    if solutions.chain(offered).any(|line| line.split_whitespace().any(|word| word == "sed")) {
        root.get("steps").report("an essential lesson changes files in the editor, and not with sed");
    }
    if lesson.is_challenge {
        if lesson.recap.as_ref().is_none_or(|recap| recap.review.is_none()) {
            root.get("recap").get("review").report("is missing");
        }
        return;
    }
    if lesson.steps.len() > ESSENTIAL_STEPS {
        root.get("steps").report(format!("an essential lesson has at most {ESSENTIAL_STEPS} steps"));
    }
}

fn check_step(step: &StepSpec, node: &Node) {
    if step.actions.len() > step.ordered {
        node.get("goals").report("a built-in lesson has `actions` instead");
    }
    if step.evidence.is_none() && !step.actions.iter().any(ActionSpec::selects) {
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
