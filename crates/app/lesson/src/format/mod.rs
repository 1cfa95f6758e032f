//! Reads an exercise, and checks the rules that its shape does not express. [`script`] declares the format.
//!
//! The order matters, because the digest seeds each learner's variant: the YAML is parsed, its digest is computed,
//! `<<name>>` is substituted, and only then is it read into types.

pub(crate) mod action;
pub(crate) mod diagnostics;
pub(crate) mod evidence;
pub(crate) mod moves;
mod strict;
pub(crate) mod target;
pub(crate) mod variables;
pub(crate) mod view;

use crate::goal::expression::{Advice, Expression, Keep, Move, Predict, Text, View};
use action::{ActionSpec, Kind};
use apimachinery::json;
use apimachinery::json::Json;
use collect::CollectTree;
use diagnostics::{Diagnostics, Node, Rules, to_value};
use evidence::Evidence;
use moves::check_all;
use protocol::Config;
use protocol::lesson::{self as page, Stop, Track};
use protocol::teach::Problem;
use script::{Duration, Exercise, ExerciseStep, Recap, World};
use sha2::{Digest, Sha256};
use std::collections::{BTreeMap, BTreeSet};
use variables::{Variable, Variant};
use view::view;

/// Maximum size of a lesson file, in bytes.
pub const MAX_FILE_SIZE: usize = 1 << 20;

/// A validated lesson, with all its expressions parsed.
#[derive(Clone, Debug, PartialEq)]
pub struct Lesson {
    /// Kebab-case; names the lesson in links and results.
    pub id: String,
    /// The title in the lesson list.
    pub title: Text,
    /// The question that the lesson answers.
    pub question: Text,
    /// The part of the course that a built-in lesson belongs to.
    pub track: Option<Track>,
    /// Whether it belongs to the first hour: the tour, an essential lesson, or the challenge of one.
    pub is_essential: bool,
    /// Whether the page hides what a step does not use, as it does in the first hour.
    pub is_focused: bool,
    /// The IDs of the built-in lessons that should be taken before it.
    pub builds_on: Vec<String>,
    /// The IDs of the glossary's terms that it introduces.
    pub teaches: Vec<String>,
    /// Whether it is a challenge: its `goals` must all be true at once, and the page gives no advice of its own.
    pub is_challenge: bool,
    /// The virtual seconds after which this challenge may no longer be solvable. The page shows it, and the check's
    /// slow reader keeps to it. What happens afterwards is up to the cluster and the keep conditions.
    pub deadline: Option<u32>,
    /// The ID of the lesson that this challenge ends.
    pub follows: Option<String>,
    /// The commands that the learner has been taught, as a reminder.
    pub commands: Vec<String>,
    /// The last screen.
    pub recap: Option<Recap<Expression>>,
    /// Estimated duration; 0 if unknown.
    pub minutes: u16,
    /// The initial cluster configuration.
    pub config: Config,
    /// Initial files for the terminals, by their paths.
    pub files: BTreeMap<String, String>,
    /// The moves that prepare the cluster, before the first step.
    pub setup: Vec<Move>,
    /// The steps, in order; at least one.
    pub steps: Vec<StepSpec>,
    /// Whether the learner cannot reveal any solution, not even a value or a selection that the cluster determines.
    pub hides_solutions: bool,
    /// Alternative solutions that the goals must accept.
    pub alternatives: Vec<Branch>,
    /// Wrong answers that the goals must reject.
    pub refused: Vec<Branch>,
    /// SHA-256, in hexadecimal, of the parts that affect a grade. Wording, hints and solutions do not.
    pub digest: String,
    /// The variables. Every other field has their values in it.
    pub variables: Vec<Variable>,
    /// Which values they have. Without variables, it is always the default.
    pub variant: page::Variant,
}

/// One step of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepSpec {
    /// The heading.
    pub title: Option<Text>,
    /// The instructions.
    pub text: Text,
    /// What a presentation says in place of the text.
    pub caption: Option<Text>,
    /// The view that a presentation opens in place of `view`.
    pub figure: Option<View>,
    /// The view to open when the step starts.
    pub view: Option<View>,
    /// A breakpoint while the step is current.
    pub stop: Option<Stop>,
    /// A question that must be answered before the step can end.
    pub predict: Option<Predict>,
    /// Named expressions evaluated when the step starts. They cannot refer to each other.
    pub remember: BTreeMap<String, Expression>,
    /// The `actions`, followed by the `goals`. Without any, the learner presses Continue.
    pub actions: Vec<ActionSpec>,
    /// The number of `actions`, which are met in order. The `goals` are met after them, in any order.
    pub ordered: usize,
    /// Whether its `goals` must all be true at once. In a challenge, every step is one.
    pub is_challenge: bool,
    /// The moves that meet its `goals`; empty if there are none.
    pub solution: Vec<Move>,
    /// Whether those moves begin at the start of the step. Otherwise they follow its `actions`.
    pub solution_is_whole: bool,
    /// What must stay true.
    pub keep: Vec<Keep>,
    /// What to do after each likely slip.
    pub advice: Vec<Advice>,
    /// What the step's texts assert about the cluster when it ends. Only the checker looks at them.
    pub claims: Vec<Expression>,
    /// Virtual time passes only when the learner acts.
    pub freeze: bool,
    /// The step is about a sequence, which the learner can play and replay.
    pub sequence: bool,
    /// The step uses the cluster's status.
    pub status: bool,
    /// What the step is about; by default the learner's last correct selection.
    pub evidence: Option<Evidence>,
    /// The takeaway, shown when the step has ended.
    pub after: Option<Text>,
    /// Increasingly specific hints.
    pub hints: Vec<Text>,
}

/// Other moves for one step: an alternative solution or a wrong answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    /// The index of the step at whose start the moves are played.
    pub step: usize,
    pub moves: Vec<Move>,
    /// For a wrong answer, what keeps the step from ending.
    pub obstacle: Obstacle,
}

/// What keeps a step from ending.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Obstacle {
    /// The index in [`StepSpec::actions`] of the first that is not met.
    Goal(usize),
    /// The index in [`StepSpec::keep`] of a condition that is broken.
    Keep(usize),
}

impl Lesson {
    /// Parses and validates a lesson file.
    ///
    /// # Errors
    /// Returns all diagnostics, sorted by line.
    pub fn parse(text: &str) -> Result<Lesson, Vec<Problem>> {
        Lesson::parse_with(text, Rules::Basic)
    }

    /// Like [`Lesson::parse`], under the given rules.
    pub fn parse_with(text: &str, rules: Rules) -> Result<Lesson, Vec<Problem>> {
        Lesson::parse_variant(text, rules, Variant::Default)
    }

    /// Like [`Lesson::parse_with`], with other values of the variables.
    pub fn parse_variant(text: &str, rules: Rules, variant: Variant) -> Result<Lesson, Vec<Problem>> {
        let single = |line, message| vec![Problem::at_line(line, message)];
        if text.len() > MAX_FILE_SIZE {
            return Err(single(1, format!("a lesson file must not exceed {MAX_FILE_SIZE} bytes")));
        }
        let json = apimachinery::yaml::to_json_strict(text.as_bytes())
            .map_err(|e| single(e.line.unwrap_or(1), e.to_string()))?;
        let diagnostics = Diagnostics::new(text, rules);
        let lesson = read(&json, variant, &diagnostics).filter(|_| !diagnostics.has_errors());
        lesson.ok_or_else(|| diagnostics.into_list())
    }

    /// Reports whether any step is a challenge.
    pub(crate) fn has_challenge(&self) -> bool {
        self.steps.iter().any(|step| step.is_challenge)
    }

    /// Counts the actions that are the learner's own, and all actions. An own action is a value to enter, or a goal
    /// whose commands are not displayed.
    pub fn own_actions(&self) -> (usize, usize) {
        let all = || self.steps.iter().flat_map(|step| step.actions.iter().map(move |action| (step, action)));
        (all().filter(|(step, action)| action.is_own(&step.text)).count(), all().count())
    }

    /// Returns the name that the variables were drawn from, if any.
    pub fn learner(&self) -> Option<&str> {
        if let page::Variant::Learner(name) = &self.variant { Some(name) } else { None }
    }

    /// Returns the name and value of each variable.
    pub fn values(&self) -> Vec<(String, String)> {
        self.variables.iter().map(|variable| (variable.name.clone(), variable.value.clone())).collect()
    }

    /// Returns the variables and functions that the lesson's expressions use.
    pub fn names(&self) -> BTreeSet<String> {
        self.steps.iter().flat_map(StepSpec::programs).flat_map(|program| program.names()).collect_tree()
    }
}

impl StepSpec {
    /// Returns the expressions that are evaluated once, when the step starts.
    pub(crate) fn early_programs(&self) -> impl Iterator<Item = &Expression> {
        let prediction = self.predict.iter().flat_map(|p| p.options.iter().chain([&p.question]));
        let texts =
            prediction.chain(&self.title).chain([&self.text]).chain(self.keep.iter().map(|keep| &keep.text));
        texts.flat_map(Text::placeholders).chain(self.view.iter().flat_map(|view| &view.revision))
    }

    /// Returns the expressions that are evaluated until the step ends.
    pub(crate) fn late_programs(&self) -> impl Iterator<Item = &Expression> {
        let goals = self.actions[self.ordered..].iter().flat_map(|goal| goal.text.iter().chain(&goal.now));
        self.predict.iter().flat_map(|p| &p.why).chain(&self.after).chain(goals).flat_map(Text::placeholders)
    }

    fn programs(&self) -> impl Iterator<Item = &Expression> {
        (self.early_programs().chain(self.late_programs()))
            .chain(self.hints.iter().chain(&self.caption).flat_map(Text::placeholders))
            .chain(self.figure.iter().flat_map(|view| &view.revision))
            .chain(self.remember.values())
            .chain(self.actions.iter().flat_map(ActionSpec::programs))
            .chain(self.evidence.iter().flat_map(Evidence::programs))
            .chain(
                self.keep
                    .iter()
                    .flat_map(|keep| keep.lost.iter().flat_map(Text::placeholders).chain([&keep.cel])),
            )
            .chain(self.advice.iter().flat_map(|advice| advice.text.placeholders().chain([&advice.when])))
            .chain(&self.claims)
    }

    /// Returns everything that the learner may read in the step.
    pub(crate) fn texts(&self) -> impl Iterator<Item = &Text> {
        (self.title.iter().chain([&self.text]).chain(&self.after).chain(&self.hints))
            .chain(self.predict.iter().flat_map(Predict::texts))
            .chain(self.actions.iter().flat_map(ActionSpec::texts))
            .chain(self.keep.iter().flat_map(|keep| keep.lost.iter().chain([&keep.text])))
            .chain(self.advice.iter().map(|advice| &advice.text))
    }

    /// Reports whether the action with this index is a command that only shows the value that the next one asks for.
    /// Any other way to find that value is as good.
    pub(crate) fn is_lookup(&self, index: usize) -> bool {
        matches!(
            self.actions[..self.ordered].get(index..index + 2),
            Some([ActionSpec { kind: Kind::Run(_), cel: None, .. }, ActionSpec { kind: Kind::Enter, .. }])
        )
    }

    /// Reports whether the clock stays stopped at this action until the learner presses Play.
    pub(crate) fn needs_play(&self, action: &ActionSpec) -> bool {
        self.freeze && self.sequence && action.kind == Kind::Wait
    }
}

/// Returns the value of [`Lesson::digest`].
fn digest(lesson: &Json) -> String {
    let step = |step: &Json| {
        let condition = |goal: &Json| match goal.get("enter") {
            Some(value) => json!({"enter": (value.clone())}),
            None => Json::from(goal.str_at("cel").trim()),
        };
        let keep = step.items_at("keep").iter().map(|keep| json!({"keep": (condition(keep))}));
        let actions = step.items_at("actions").iter().map(action::graded);
        let challenge = step.get("challenge").filter(|value| **value == Json::Bool(true)).cloned();
        let goals: Json = actions
            .chain(step.items_at("goals").iter().map(condition))
            .chain(keep)
            .chain(challenge)
            .collect();
        let options = step.items_at("predict.options").len() as i64;
        json!([goals, (step.get("remember").cloned()), (step.at("predict.right").cloned()), options])
    };
    // An empty field means the same as a missing one.
    let is_empty = |value: &Json| value.as_obj().is_some_and(|o| o.is_empty()) || *value == json!([]);
    let field = |name| lesson.get(name).filter(|value| !is_empty(value)).cloned();
    // What was added to the format appears only where it is used, so older exercises keep their digests.
    let challenge = field("challenge").filter(|value| *value == Json::Bool(true));
    let steps: Json =
        lesson.items_at("steps").iter().map(step).chain(challenge).chain(field("expressions")).collect();
    let graded = json!([(field("world")), (field("files")), (field("setup")), (field("variables")), steps]);
    Sha256::digest(graded.to_text()).iter().map(|b| format!("{b:02x}")).collect()
}

fn read(json: &Json, variant: Variant, diagnostics: &Diagnostics) -> Option<Lesson> {
    let (document, digest) = (to_value(json), digest(json));
    let root = Node::root(&document, diagnostics);
    for step in root.get("steps").items().iter().filter(|step| !step.get("type").is_missing()) {
        step.get("type").report("has been replaced; write `actions: [{run: COMMAND}]`");
    }
    let mut variables = variables::parse(&root.get("variables"));
    for variable in &mut variables {
        variable.value = variable.value_in(variant, document["id"].as_str().unwrap_or_default(), &digest);
    }
    let document =
        variables::substitute(&root, &variables, &variables::expressions(&root, &variables), variant);
    let root = Node::root(&document, diagnostics);
    let variant = if variables.is_empty() { page::Variant::Default } else { variant.into() };
    let Some(file) = root.read() else {
        // The steps that can be read may still have mistakes, such as an action of no kind.
        let steps = root.get("steps").items();
        steps.iter().for_each(|node| _ = node.read().map(|written| step(written, node)));
        return None;
    };
    let mut lesson = Lesson { digest, variables, variant, ..lesson(file, &root) };
    for action in lesson.steps.iter_mut().flat_map(|step| &mut step.actions) {
        if let (Kind::Run(run), false) = (&mut action.kind, lesson.variant == page::Variant::Default) {
            run.vary(lesson.variables.iter().map(|variable| &variable.value));
        }
    }
    if diagnostics.is_strict() {
        strict::check(&lesson, &root);
    }
    Some(lesson)
}

fn lesson(file: Exercise<Expression>, node: &Node) -> Lesson {
    let is_kebab_case = file.id.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-');
    node.require(is_kebab_case, "id", "must be kebab-case");
    node.require(!file.steps.is_empty(), "steps", "is missing");
    node.require(
        file.solution.len() <= file.steps.len(),
        "solution",
        "must have one list of moves for each step",
    );
    let mut steps = node.get("steps").convert(file.steps, step);
    steps.iter_mut().for_each(|step| step.is_challenge |= file.challenge);
    let solution = node.get("solution").convert(file.solution, |moves, node| Some(check_all(moves, node)));
    for (step, moves) in steps.iter_mut().zip(solution).filter(|(step, _)| step.solution.is_empty()) {
        let does_action =
            |script: &Move| step.actions[..step.ordered].iter().any(|action| action.is_done_by(script));
        let is_early =
            |script: &Move| step.ordered == 0 || matches!(script, Move::Answer { .. }) || does_action(script);
        (step.solution_is_whole, step.solution) = (moves.iter().any(is_early), moves);
    }
    let needs_step = |m: &Move| matches!(m, Move::Answer { .. } | Move::Continue | Move::Enter { .. });
    let message = "cannot answer a question or continue: no step has started";
    node.require(!file.setup.iter().any(needs_step), "setup", message);
    let seconds = |time: &String| Some((Duration::parse(time)?.0 / 1_000_000_000) as u32).filter(|n| *n > 0);
    let deadline = file.deadline.as_ref().map(seconds);
    node.require(deadline != Some(None), "deadline", "must be a time such as 90s or 3m, from 1s to 1h");
    for field in ["follows", "deadline"] {
        node.require(file.challenge || node.get(field).is_missing(), field, "requires `challenge: true`");
    }
    Lesson {
        id: file.id,
        is_essential: file.essential,
        is_focused: file.focused || file.essential,
        builds_on: file.builds_on,
        teaches: file.teaches,
        is_challenge: file.challenge,
        deadline: deadline.flatten(),
        follows: file.follows,
        commands: trimmed(file.commands),
        recap: file.recap.map(|written| recap(written, &node.get("recap"))),
        track: file.track.map(|track| track.0),
        setup: check_all(file.setup, &node.get("setup")),
        title: file.title,
        question: file.question.unwrap_or_default(),
        minutes: file.minutes.map_or(0, |minutes| minutes.0 as u16),
        config: config(file.world, &file.files, node),
        files: file.files,
        hides_solutions: file.hide_solutions,
        alternatives: node
            .get("also")
            .convert(file.also, |written, node| branch(written, &steps, false, node)),
        refused: node
            .get("refused")
            .convert(file.refused, |written, node| branch(written, &steps, true, node)),
        steps,
        digest: String::new(),
        variables: Vec::new(),
        variant: page::Variant::Default,
    }
}

/// Returns the index of what a field counts from 1, of which there are `count`.
fn index(number: Option<u32>, count: usize, node: &Node) -> usize {
    let index = number.map(|number| number as usize - 1).filter(|index| *index < count.max(1));
    node.require(index.is_some(), "", &format!("must be a number from 1 to {}", count.max(1)));
    index.unwrap_or(0)
}

fn branch(
    branch: script::Branch<Expression>,
    steps: &[StepSpec],
    is_wrong: bool,
    node: &Node,
) -> Option<Branch> {
    if !is_wrong {
        node.allow_fields(&["step", "moves"]);
    }
    let step =
        index(branch.step.map(|n| n.0).or((steps.len() == 1).then_some(1)), steps.len(), &node.get("step"));
    let (StepSpec { actions, keep, .. }, goal) = (steps.get(step)?, branch.goal.map(|n| n.0));
    let obstacle = match branch.keep {
        None => Obstacle::Goal(index(goal.or((!is_wrong).then_some(1)), actions.len(), &node.get("goal"))),
        Some(number) => Obstacle::Keep(index(Some(number.0), keep.len(), &node.get("keep"))),
    };
    Some(Branch { step, moves: check_all(branch.moves, &node.get("moves")), obstacle })
}

fn trimmed(commands: Vec<String>) -> Vec<String> {
    commands.iter().map(|line| line.trim_end().to_owned()).collect()
}

fn recap(recap: Recap<Expression>, node: &Node) -> Recap<Expression> {
    node.require((1..=3).contains(&recap.points.len()), "points", "must be 1 to 3");
    check_question(&recap.review, &node.get("review"));
    let asked: Vec<&Text> = recap.review.iter().flat_map(Predict::texts).collect();
    for (field, texts) in [("points", recap.points.iter().collect()), ("review", asked)] {
        let is_constant = texts.into_iter().flat_map(Text::placeholders).next().is_none();
        node.require(is_constant, field, "cannot have placeholders: a recap is about every cluster");
    }
    Recap { commands: trimmed(recap.commands), stage: view(recap.stage, &node.get("stage")), ..recap }
}

/// Checks the `world` and the `files` of an exercise or a script, and returns its configuration.
pub(crate) fn config(world: World, files: &BTreeMap<String, String>, node: &Node) -> Config {
    for path in files.keys().filter(|path| !path.starts_with('/') && !path.starts_with("~/")) {
        node.get("files").report(format!("{path}: must be a path from / or ~/ with the file's text"));
    }
    let mut config = Config::from(world);
    // A file does not say which releases it was written for.
    session::upgrade::flags(&mut config);
    let message = "needs the kubeadm profile, Kubernetes and its controllers";
    node.get("world").require(!config.leader_elect || config.can_elect_leaders(), "leader_elect", message);
    config
}

fn step(step: ExerciseStep<Expression>, node: &Node) -> Option<StepSpec> {
    // A recorded command says enough by itself.
    if step.actions.is_empty() {
        node.require_fields(&["text"]);
    }
    check_question(&step.predict, &node.get("predict"));
    let mut actions = node.get("actions").convert(step.actions, ActionSpec::new);
    let ordered = actions.len();
    actions.extend(node.get("goals").convert(step.goals, ActionSpec::of_goal));
    let stop = step.stop.and_then(|script::Stop { stage, verb, resource }| {
        if !verb.is_empty() {
            node.get("stop").get("verb").require_one_of(&verb, &script::Stop::VERBS);
        }
        Some(Stop { stage: stage?.0, verb, resource })
    });
    Some(StepSpec {
        title: step.title,
        text: step.text.unwrap_or_default(),
        is_challenge: step.challenge,
        solution_is_whole: ordered == 0 && !step.solution.is_empty(),
        solution: check_all(step.solution, &node.get("solution")),
        evidence: step.evidence.map(|evidence| Evidence::new(evidence, &node.get("evidence"))),
        view: view(step.stage, &node.get("stage")),
        stop,
        freeze: step.freeze,
        sequence: step.sequence,
        status: step.status,
        keep: step.keep,
        advice: step.advice,
        claims: step.claims,
        predict: step.predict,
        remember: step.remember,
        actions,
        ordered,
        caption: step.caption,
        figure: view(step.figure, &node.get("figure")),
        after: step.after,
        hints: step.hints,
    })
}

fn check_question(question: &Option<Predict>, node: &Node) {
    if let Some(Predict { options, right, .. }) = question {
        node.require((2..=6).contains(&options.len()), "options", "must be 2 to 6");
        index(Some(right.0), options.len(), &node.get("right"));
    }
}
