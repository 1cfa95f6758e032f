//! The lesson file format: one YAML document. See `docs/LESSONS.md`.

use crate::action::Action;
use crate::evidence::Evidence;
use crate::markup::Text;
use crate::moves::Move;
use crate::reader::{Diagnostics, Node, Rules};
use crate::variables::{self, Variable, Variant};
use crate::view::{ViewSelection, view};
use apimachinery::json;
use apimachinery::json::Json;
use cel::Program;
use protocol::lesson::{Stop, Track};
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
    /// Estimated duration; 0 if unknown.
    pub minutes: u16,
    /// The initial cluster configuration.
    pub config: Config,
    /// Initial files for the terminals, as (path, contents).
    pub files: Vec<(String, String)>,
    /// The moves that prepare the cluster, before the first step.
    pub setup: Vec<Move>,
    /// The steps, in order; at least one.
    pub steps: Vec<Step>,
    /// The moves that complete each step that has `goals`; possibly for only the first steps, or none.
    pub solution: Vec<Vec<Move>>,
    /// Alternative solutions that the goals must accept.
    pub alternatives: Vec<Branch>,
    /// Wrong answers that the goals must reject.
    pub wrong_answers: Vec<Branch>,
    /// SHA-256, in hexadecimal, of the parts that affect a grade. Wording, hints and solutions do not.
    pub digest: String,
    /// The variables. Every other field has their values in it.
    pub variables: Vec<Variable>,
    /// The name that their values were drawn from, if there are variables and they do not have their defaults.
    pub learner: Option<String>,
}

/// One step of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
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
    pub actions: Vec<Action>,
    /// The number of `actions`, which are met in order. The `goals` are met after them, in any order.
    pub ordered: usize,
    /// Virtual time passes only when the learner acts.
    pub freeze: bool,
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

/// Other moves for one step: an alternative solution or a wrong answer.
#[derive(Clone, Debug, PartialEq)]
pub struct Branch {
    /// The index of the step at whose start the moves are played.
    pub step: usize,
    pub moves: Vec<Move>,
    /// For a wrong answer, the index in [`Step::actions`] of the first that stays unmet.
    pub stuck_at: usize,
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
        let single = |line, message| vec![Problem { line, path: String::new(), message, warning: None }];
        if text.len() > MAX_FILE_SIZE {
            return Err(single(1, format!("a lesson file must not exceed {MAX_FILE_SIZE} bytes")));
        }
        let json = apimachinery::yaml::to_json_strict(text.as_bytes())
            .map_err(|e| single(e.line.unwrap_or(1), e.to_string()))?;
        let diagnostics = Diagnostics::new(text, rules);
        let (root, digest) = (Node::root(&json, &diagnostics), digest(&json));
        let (mut variables, mut learner) = (variables::parse(&root.get("variables")), None);
        for variable in &mut variables {
            if let Variant::Learner(name) = variant {
                variable.value = variable.draw(&variables::seed(json.str_at("id"), &digest, name));
                learner = Some(name.to_owned());
            }
        }
        let json = variables::substitute(&root, &variables, variant);
        let lesson = Lesson { digest, variables, learner, ..lesson(&Node::root(&json, &diagnostics)) };
        let list = diagnostics.into_list();
        if list.is_empty() { Ok(lesson) } else { Err(list) }
    }

    /// Returns the name and value of each variable.
    pub fn values(&self) -> Vec<(String, String)> {
        self.variables.iter().map(|variable| (variable.name.clone(), variable.value.clone())).collect()
    }

    /// Returns the variables and functions that the lesson's expressions use.
    pub fn names(&self) -> BTreeSet<String> {
        self.steps.iter().flat_map(Step::programs).flat_map(Program::names).collect()
    }
}

impl Step {
    /// Returns the expressions that are evaluated once, when the step starts.
    pub(crate) fn early_programs(&self) -> impl Iterator<Item = &Program> {
        let prediction = self.predict.iter().flat_map(|p| p.options.iter().chain([&p.question]));
        let texts = prediction.chain(&self.title).chain([&self.text]);
        texts.flat_map(Text::placeholders).chain(self.view.iter().flat_map(|view| &view.revision))
    }

    /// Returns the expressions that are evaluated until the step ends.
    pub(crate) fn late_programs(&self) -> impl Iterator<Item = &Program> {
        let goals = self.actions[self.ordered..].iter().flat_map(|goal| &goal.text);
        self.predict.iter().map(|p| &p.why).chain(&self.after).chain(goals).flat_map(Text::placeholders)
    }

    fn programs(&self) -> impl Iterator<Item = &Program> {
        (self.early_programs().chain(self.late_programs()))
            .chain(self.hints.iter().flat_map(Text::placeholders))
            .chain(self.remember.iter().map(|(_, program)| program))
            .chain(self.actions.iter().flat_map(Action::programs))
            .chain(self.evidence.iter().flat_map(Evidence::programs))
    }
}

/// Returns the value of [`Lesson::digest`].
fn digest(lesson: &Json) -> String {
    let step = |step: &Json| {
        let goals = step.items_at("goals").iter().map(|goal| Json::from(goal.str_at("cel").trim()));
        let goals: Json = step.items_at("actions").iter().map(crate::action::graded).chain(goals).collect();
        let options = step.items_at("predict.options").len() as i64;
        json!([goals, (step.get("remember").cloned()), (step.at("predict.right").cloned()), options])
    };
    // An empty field means the same as a missing one.
    let is_empty = |value: &Json| value.as_obj().is_some_and(|o| o.is_empty()) || *value == json!([]);
    let field = |name| lesson.get(name).filter(|value| !is_empty(value)).cloned();
    let steps: Json = lesson.items_at("steps").iter().map(step).collect();
    let graded = json!([(field("world")), (field("files")), (field("setup")), (field("variables")), steps]);
    Sha256::digest(graded.to_text()).iter().map(|b| format!("{b:02x}")).collect()
}

fn lesson(node: &Node) -> Lesson {
    const FIELDS: [&str; 15] = [
        "format",
        "id",
        "title",
        "track",
        "minutes",
        "question",
        "variables",
        "world",
        "files",
        "setup",
        "steps",
        "solution",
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
    let files = node.get("files");
    let paths = files.json.as_obj().map(|o| o.keys().cloned().collect::<Vec<_>>()).unwrap_or_default();
    let files = paths.into_iter().map(|name| {
        let text = files.json.get(&name).and_then(|t| t.as_str());
        if text.is_none() || !(name.starts_with('/') || name.starts_with("~/")) {
            files.report(format!("{name}: must be a path from / or ~/ with the file's text"));
        }
        (name, text.unwrap_or_default().to_owned())
    });
    let steps: Vec<Step> = node.get("steps").items().iter().map(step).collect();
    if steps.is_empty() {
        node.get("steps").report("is missing");
    }
    let moves = |node: &Node| node.items().iter().filter_map(Move::parse).collect::<Vec<Move>>();
    let solution: Vec<Vec<Move>> = node.get("solution").items().iter().map(moves).collect();
    let branch = |node: &Node, is_wrong: bool| {
        node.allow_fields(if is_wrong { &["step", "goal", "moves"] } else { &["step", "moves"] });
        let step = node.get("step").number(1, steps.len().max(1) as u64, None) as usize - 1;
        let actions = steps.get(step).map_or(1, |step| step.actions.len().max(1));
        let goal = node.get("goal").number(1, actions as u64, (!is_wrong).then_some(1));
        Branch { step, moves: moves(&node.get("moves")), stuck_at: goal as usize - 1 }
    };
    let alternatives = node.get("also").items().iter().map(|node| branch(node, false)).collect();
    let wrong_answers = node.get("refused").items().iter().map(|node| branch(node, true)).collect();
    if node.is_strict() && !solution.is_empty() {
        node.get("solution").report("a built-in lesson has its solutions in its actions");
    }
    if node.is_strict() && !steps.iter().flat_map(|step| &step.actions).any(Action::is_find) {
        node.get("steps").report("can be finished without a find action");
    }
    if solution.len() > steps.len() {
        node.get("solution").report("must have one list of moves for each step");
    }
    let setup = moves(&node.get("setup"));
    if setup.iter().any(|m| matches!(m, Move::Answer(_) | Move::Continue)) {
        node.get("setup").report("cannot answer a question or continue: no step has started");
    }
    let track = node.get("track").required_if_strict().one_of(&Track::ALL.map(Track::id));
    Lesson {
        id,
        track: Track::ALL.into_iter().find(|t| t.id() == track),
        setup,
        title: node.get("title").required_text(),
        question: node.get("question").required_if_strict().text().unwrap_or_default(),
        minutes: node.get("minutes").required_if_strict().number(1, 240, Some(0)) as u16,
        config: config(&node.get("world")),
        files: files.collect(),
        steps,
        solution,
        alternatives,
        wrong_answers,
        digest: String::new(),
        variables: Vec::new(),
        learner: None,
    }
}

fn config(node: &Node) -> Config {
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
        "nodes",
        "controllers",
        "kube",
        "encryption",
        "apiserver_flags",
        "etcd_flags",
    ]);
    let config = Config {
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
        ..default
    };
    if config.leader_elect && !config.can_elect_leaders() {
        node.get("leader_elect").report("needs the kubeadm profile, Kubernetes and its controllers");
    }
    config
}

fn step(node: &Node) -> Step {
    if !node.get("type").is_missing() {
        node.get("type").report("has been replaced; write `actions: [{run: COMMAND}]`");
        return Step::default();
    }
    node.allow_fields(&[
        "title", "text", "stage", "stop", "freeze", "remember", "predict", "actions", "goals", "evidence",
        "after", "hints",
    ]);
    let mut actions: Vec<Action> = node.get("actions").items().iter().filter_map(Action::parse).collect();
    let ordered = actions.len();
    actions.extend(node.get("goals").items().iter().filter_map(Action::parse_goal));
    let remember = node.get("remember");
    let names = remember.json.as_obj().map(|o| o.keys().cloned().collect::<Vec<_>>()).unwrap_or_default();
    if node.is_strict() && actions.len() > ordered {
        node.get("goals").report("a built-in lesson has `actions` instead");
    }
    if node.is_strict() && node.get("evidence").is_missing() && !actions.iter().any(Action::selects) {
        node.get("evidence").report("is missing, and the step has no find action");
    }
    Step {
        title: node.get("title").required_if_strict().text(),
        text: node.get("text").required_text(),
        evidence: Evidence::parse(&node.get("evidence")),
        view: view(&node.get("stage")),
        stop: stop(&node.get("stop")),
        freeze: node.get("freeze").boolean(false),
        predict: predict(&node.get("predict")),
        remember: names.into_iter().filter_map(|n| Some((n.clone(), remember.get(&n).program()?))).collect(),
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
