//! The lesson file format: one YAML document. See `docs/reference/LESSONS.md`.

mod strict;

use crate::action::{ActionSpec, Kind};
use crate::advice::Advice;
use crate::evidence::Evidence;
use crate::keep::Keep;
use crate::markup::Text;
use crate::moves::{self, Move};
use crate::reader::{Diagnostics, Node, Rules};
use crate::variables::{self, Variable, Variant};
use crate::view::{ViewSelection, view};
use apimachinery::json;
use apimachinery::json::Json;
use cel::Program;
use collect::CollectTree;
use protocol::lesson::{self as page, Stop, Track};
use protocol::teach::Problem;
use protocol::{Config, Profile, Topology};
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;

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
    /// Whether it belongs to the first hour: the tour, an essential lesson, or the challenge of one. The page then
    /// hides what a step does not use, and the strict rules are stricter.
    pub is_essential: bool,
    /// The IDs of the built-in lessons that should be taken before it.
    pub builds_on: Vec<String>,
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
    pub recap: Option<Recap>,
    /// Estimated duration; 0 if unknown.
    pub minutes: u16,
    /// The initial cluster configuration.
    pub config: Config,
    /// Initial files for the terminals, as (path, contents).
    pub files: Vec<(String, String)>,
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

/// What to remember of a lesson.
#[derive(Clone, Debug, PartialEq)]
pub struct Recap {
    /// One to three points, without placeholders.
    pub points: Vec<Text>,
    /// The commands for a real cluster.
    pub commands: Vec<String>,
    /// A question about an earlier lesson, without placeholders. It is not graded.
    pub review: Option<Predict>,
    /// The view to end on.
    pub view: Option<ViewSelection>,
}

/// One step of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct StepSpec {
    /// The heading.
    pub title: Option<Text>,
    /// The instructions.
    pub text: Text,
    /// The view to open when the step starts.
    pub view: Option<ViewSelection>,
    /// A breakpoint while the step is current.
    pub stop: Option<Stop>,
    /// A question that must be answered before the step can end.
    pub predict: Option<Predict>,
    /// Named expressions evaluated when the step starts. They cannot refer to each other.
    pub remember: Vec<(String, Program)>,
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
    pub claims: Vec<Program>,
    /// Virtual time passes only when the learner acts.
    pub freeze: bool,
    /// The step is about a sequence, which the learner can play and replay.
    pub sequence: bool,
    /// What the step is about; by default the learner's last correct selection.
    pub evidence: Option<Evidence>,
    /// The takeaway, shown when the step has ended.
    pub after: Option<Text>,
    /// Increasingly specific hints.
    pub hints: Vec<Text>,
}

/// A multiple-choice question, answered before trying the task.
#[derive(Clone, Debug, PartialEq)]
pub struct Predict {
    pub question: Text,
    /// Two to six options.
    pub options: Vec<Text>,
    /// The correct option, counted from 1.
    pub right: u16,
    /// The explanation, shown when the step is complete, whatever the answer.
    pub why: Text,
}

impl Predict {
    /// Returns the question, the options and the explanation.
    pub(crate) fn texts(&self) -> impl Iterator<Item = &Text> {
        [&self.question].into_iter().chain(&self.options).chain([&self.why])
    }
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
        let (root, digest) = (Node::root(&json, &diagnostics), digest(&json));
        let mut variables = variables::parse(&root.get("variables"));
        for variable in &mut variables {
            variable.value =
                variable.value_in(variant, root.get("id").json.as_str().unwrap_or_default(), &digest);
        }
        let json =
            variables::substitute(&root, &variables, &variables::expressions(&root, &variables), variant);
        let variant = if variables.is_empty() { page::Variant::Default } else { variant.into() };
        let mut lesson = Lesson { digest, variables, variant, ..lesson(&Node::root(&json, &diagnostics)) };
        for action in lesson.steps.iter_mut().flat_map(|step| &mut step.actions) {
            if let (Kind::Run(run), false) = (&mut action.kind, lesson.variant == page::Variant::Default) {
                run.vary(lesson.variables.iter().map(|variable| &variable.value));
            }
        }
        if rules == Rules::Strict {
            strict::check(&lesson, &root);
        }
        let list = diagnostics.into_list();
        if list.is_empty() { Ok(lesson) } else { Err(list) }
    }

    /// Reports whether any step is a challenge.
    pub(crate) fn has_challenge(&self) -> bool {
        self.steps.iter().any(|step| step.is_challenge)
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
        self.steps.iter().flat_map(StepSpec::programs).flat_map(Program::names).collect_tree()
    }
}

impl StepSpec {
    /// Returns the expressions that are evaluated once, when the step starts.
    pub(crate) fn early_programs(&self) -> impl Iterator<Item = &Program> {
        let prediction = self.predict.iter().flat_map(|p| p.options.iter().chain([&p.question]));
        let texts =
            prediction.chain(&self.title).chain([&self.text]).chain(self.keep.iter().map(|keep| &keep.text));
        texts.flat_map(Text::placeholders).chain(self.view.iter().flat_map(|view| &view.revision))
    }

    /// Returns the expressions that are evaluated until the step ends.
    pub(crate) fn late_programs(&self) -> impl Iterator<Item = &Program> {
        let goals = self.actions[self.ordered..].iter().flat_map(|goal| goal.text.iter().chain(&goal.now));
        self.predict.iter().map(|p| &p.why).chain(&self.after).chain(goals).flat_map(Text::placeholders)
    }

    fn programs(&self) -> impl Iterator<Item = &Program> {
        (self.early_programs().chain(self.late_programs()))
            .chain(self.hints.iter().flat_map(Text::placeholders))
            .chain(self.remember.iter().map(|(_, program)| program))
            .chain(self.actions.iter().flat_map(ActionSpec::programs))
            .chain(self.evidence.iter().flat_map(Evidence::programs))
            .chain(self.keep.iter().flat_map(Keep::programs))
            .chain(self.advice.iter().flat_map(Advice::programs))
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
        let actions = step.items_at("actions").iter().map(crate::action::graded);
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

fn lesson(node: &Node) -> Lesson {
    const FIELDS: [&str; 24] = [
        "format",
        "id",
        "title",
        "track",
        "essential",
        "builds_on",
        "minutes",
        "question",
        "challenge",
        "deadline",
        "follows",
        "commands",
        "recap",
        "variables",
        "expressions",
        "world",
        "files",
        "setup",
        "steps",
        "solution",
        "hide_solutions",
        "also",
        "refused",
        "note",
    ];
    node.allow_fields(&FIELDS);
    node.get("format").number(1, 1, None);
    let id = node.get("id").required_string();
    if !id.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-') {
        node.get("id").report("must be kebab-case");
    }
    let mut steps: Vec<StepSpec> = node.get("steps").items().iter().map(step).collect();
    if steps.is_empty() {
        node.get("steps").report("is missing");
    }
    let moves = |node: &Node| node.items().iter().filter_map(Move::parse).collect::<Vec<Move>>();
    let is_challenge = node.get("challenge").boolean(false);
    steps.iter_mut().for_each(|step| step.is_challenge |= is_challenge);
    let solution: Vec<Vec<Move>> = node.get("solution").items().iter().map(moves).collect();
    for (step, moves) in steps.iter_mut().zip(&solution).filter(|(step, _)| step.solution.is_empty()) {
        let does_action =
            |script: &Move| step.actions[..step.ordered].iter().any(|action| action.is_done_by(script));
        let is_early =
            |script: &Move| step.ordered == 0 || matches!(script, Move::Choose(_)) || does_action(script);
        (step.solution_is_whole, step.solution) = (moves.iter().any(is_early), moves.clone());
    }
    let branch = |node: &Node, is_wrong: bool| {
        node.allow_fields(if is_wrong { &["step", "goal", "keep", "moves"] } else { &["step", "moves"] });
        let only = (steps.len() == 1).then_some(1);
        let step = node.get("step").number(1, steps.len().max(1) as u64, only) as usize - 1;
        let (actions, keep) = steps.get(step).map_or((1, 1), |step| (step.actions.len(), step.keep.len()));
        let index = |field, count: usize, default| {
            node.get(field).number(1, count.max(1) as u64, default) as usize - 1
        };
        let obstacle = match node.get("keep").is_missing() {
            true => Obstacle::Goal(index("goal", actions, (!is_wrong).then_some(1))),
            false => Obstacle::Keep(index("keep", keep, None)),
        };
        Branch { step, moves: moves(&node.get("moves")), obstacle }
    };
    let alternatives = node.get("also").items().iter().map(|node| branch(node, false)).collect();
    let refused = node.get("refused").items().iter().map(|node| branch(node, true)).collect();
    if solution.len() > steps.len() {
        node.get("solution").report("must have one list of moves for each step");
    }
    let setup = moves(&node.get("setup"));
    if setup.iter().any(|m| matches!(m, Move::Choose(_) | Move::Continue | Move::Enter { .. })) {
        node.get("setup").report("cannot answer a question or continue: no step has started");
    }
    let track = node.get("track").required_if_strict().one_of(&Track::ALL.map(Track::id));
    let follows = Some(node.get("follows").string()).filter(|id| !id.is_empty());
    let deadline = deadline(&node.get("deadline"));
    for (field, is_set) in [("follows", follows.is_some()), ("deadline", deadline.is_some())] {
        if is_set && !is_challenge {
            node.get(field).report("requires `challenge: true`");
        }
    }
    Lesson {
        id,
        is_essential: node.get("essential").boolean(false),
        builds_on: node.get("builds_on").items().iter().map(Node::required_string).collect(),
        is_challenge,
        deadline,
        follows,
        commands: commands(&node.get("commands")),
        recap: recap(&node.get("recap")),
        track: Track::ALL.into_iter().find(|t| t.id() == track),
        setup,
        title: node.get("title").required_text(),
        question: node.get("question").text().unwrap_or_default(),
        minutes: node.get("minutes").required_if_strict().number(1, 240, Some(0)) as u16,
        config: config(&node.get("world")),
        files: files(&node.get("files")),
        steps,
        hides_solutions: node.get("hide_solutions").boolean(false),
        alternatives,
        refused,
        digest: String::new(),
        variables: Vec::new(),
        variant: page::Variant::Default,
    }
}

/// Reads an optional `deadline`, in whole seconds.
fn deadline(node: &Node) -> Option<u32> {
    if node.is_missing() {
        return None;
    }
    let seconds =
        moves::duration(&node.string()).map(|nanos| (nanos / 1_000_000_000) as u32).filter(|n| *n > 0);
    if seconds.is_none() {
        node.report("must be a time such as 90s or 3m, from 1s to 1h");
    }
    seconds
}

fn commands(node: &Node) -> Vec<String> {
    node.items().iter().map(|line| line.required_string().trim_end().to_owned()).collect()
}

fn recap(node: &Node) -> Option<Recap> {
    if node.is_missing() {
        return None;
    }
    node.allow_fields(&["points", "commands", "review", "stage"]);
    let points: Vec<Text> = node.get("points").items().iter().map(Node::required_text).collect();
    if !(1..=3).contains(&points.len()) {
        node.get("points").report("must be 1 to 3");
    }
    let review = predict(&node.get("review"));
    let asked: Vec<&Text> = review.iter().flat_map(Predict::texts).collect();
    for (field, texts) in [("points", points.iter().collect()), ("review", asked)] {
        if texts.into_iter().flat_map(Text::placeholders).next().is_some() {
            node.get(field).report("cannot have placeholders: a recap is about every cluster");
        }
    }
    Some(Recap { points, commands: commands(&node.get("commands")), review, view: view(&node.get("stage")) })
}

/// Reads optional `files`, as (path, contents).
pub(crate) fn files(node: &Node) -> Vec<(String, String)> {
    let file = |path: &String| {
        let text = node.json.get(path).and_then(|t| t.as_str());
        if text.is_none() || !(path.starts_with('/') || path.starts_with("~/")) {
            node.report(format!("{path}: must be a path from / or ~/ with the file's text"));
        }
        (path.clone(), text.unwrap_or_default().to_owned())
    };
    node.json.as_obj().iter().flat_map(|files| files.keys()).map(file).collect()
}

/// Reads an optional `world`.
pub(crate) fn config(node: &Node) -> Config {
    let default = Config::default();
    if node.is_missing() {
        return default;
    }
    node.allow_fields(&[
        "seed",
        "members",
        "apiservers",
        "profile",
        "topology",
        "leader_elect",
        "samples",
        "nodes",
        "controllers",
        "kube",
        "encryption",
        "apiserver_flags",
        "etcd_flags",
    ]);
    let mut config = Config {
        seed: node.get("seed").number(0, i64::MAX as u64, Some(default.seed)),
        members: node.get("members").number(1, protocol::MAX_MEMBERS.into(), Some(default.members.into()))
            as u8,
        apiservers: node.get("apiservers").number(1, protocol::MAX_APISERVERS.into(), Some(1)) as u8,
        profile: Profile::from_name(&node.get("profile").one_of(&Profile::NAMES)).unwrap_or_default(),
        topology: Topology::from_name(&node.get("topology").one_of(&Topology::NAMES)),
        nodes: node.get("nodes").number(0, 10, Some(u64::from(default.nodes))) as u16,
        controllers: node.get("controllers").boolean(default.controllers),
        kube: node.get("kube").boolean(default.kube),
        encryption: (!node.get("encryption").is_missing()).then(|| node.get("encryption").string()),
        apiserver_flags: node.get("apiserver_flags").string(),
        etcd_flags: node.get("etcd_flags").string(),
        leader_elect: node.get("leader_elect").boolean(false),
        samples: node.get("samples").boolean(false),
        ..default
    };
    // A file does not say which releases it was written for.
    session::upgrade::flags(&mut config);
    if config.leader_elect && !config.can_elect_leaders() {
        node.get("leader_elect").report("needs the kubeadm profile, Kubernetes and its controllers");
    }
    config
}

fn step(node: &Node) -> StepSpec {
    if !node.get("type").is_missing() {
        node.get("type").report("has been replaced; write `actions: [{run: COMMAND}]`");
        return StepSpec::default();
    }
    node.allow_fields(&[
        "title",
        "text",
        "stage",
        "stop",
        "freeze",
        "remember",
        "predict",
        "actions",
        "goals",
        "evidence",
        "after",
        "hints",
        "keep",
        "advice",
        "claims",
        "sequence",
        "challenge",
        "solution",
    ]);
    let mut actions: Vec<ActionSpec> =
        node.get("actions").items().iter().filter_map(ActionSpec::parse).collect();
    let ordered = actions.len();
    actions.extend(node.get("goals").items().iter().filter_map(ActionSpec::parse_goal));
    let solution: Vec<Move> = node.get("solution").items().iter().filter_map(Move::parse).collect();
    // A recorded command says enough by itself.
    let needs_text = ordered == 0 || node.is_strict() || !node.get("text").is_missing();
    StepSpec {
        title: node.get("title").required_if_strict().text(),
        text: if needs_text { node.get("text").required_text() } else { Text::default() },
        is_challenge: node.get("challenge").boolean(false),
        solution_is_whole: ordered == 0 && !solution.is_empty(),
        solution,
        evidence: Evidence::parse(&node.get("evidence")),
        view: view(&node.get("stage")),
        stop: stop(&node.get("stop")),
        freeze: node.get("freeze").boolean(false),
        sequence: node.get("sequence").boolean(false),
        keep: node.get("keep").items().iter().filter_map(Keep::parse).collect(),
        advice: node.get("advice").items().iter().filter_map(Advice::parse).collect(),
        claims: node.get("claims").items().iter().filter_map(Node::program).collect(),
        predict: predict(&node.get("predict")),
        remember: node.get("remember").programs(),
        actions,
        ordered,
        after: node.get("after").text(),
        hints: node.get("hints").items().iter().map(Node::required_text).collect(),
    }
}

fn stop(node: &Node) -> Option<Stop> {
    if node.is_missing() {
        return None;
    }
    node.allow_fields(&["stage", "verb", "resource"]);

    Some(Stop {
        verb: node.get("verb").one_of(&["GET", "POST", "PUT", "PATCH", "DELETE"]),
        resource: node.get("resource").string(),
        stage: node.get("stage").stage()?,
    })
}

fn predict(node: &Node) -> Option<Predict> {
    if node.is_missing() {
        return None;
    }
    node.allow_fields(&["question", "options", "right", "why"]);
    let options: Vec<Text> = node.get("options").items().iter().map(Node::required_text).collect();
    if !(2..=6).contains(&options.len()) {
        node.get("options").report("must be 2 to 6");
    }
    Some(Predict {
        question: node.get("question").required_text(),
        right: node.get("right").number(1, options.len().max(1) as u64, None) as u16,
        options,
        why: node.get("why").required_if_strict().text().unwrap_or_default(),
    })
}
