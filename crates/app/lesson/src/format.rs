//! The lesson file format: one YAML document. See `docs/LESSONS.md`.

use crate::markup::{CommandTemplate, Text};
use crate::moves::Move;
use crate::reader::{Diagnostics, Node, Rules};
use apimachinery::json;
use apimachinery::json::Json;
use cel::Program;
use protocol::lesson::{EncryptionTab, RaftTab, SizingTab, Stop, StorageTab, Track, ViewTab};
use protocol::query::metrics::MetricsTab;
use protocol::sizing::{Parameter, Parameters, Tier};
use protocol::teach::Problem;
use protocol::{Config, Profile, Topology};
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use trace::{Phase, Stage};

/// Maximum size of a lesson file, in bytes.
pub const MAX_FILE_SIZE: usize = 1 << 20;
/// The views that a step may open.
const VIEWS: [&str; 10] =
    ["overview", "changes", "bytes", "keys", "raft", "cache", "encryption", "storage", "metrics", "sizing"];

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
    /// The moves that complete each step; possibly for only the first steps, or none.
    pub solution: Vec<Vec<Move>>,
    /// Alternative solutions that the goals must accept.
    pub alternatives: Vec<Vec<Move>>,
    /// Wrong answers that the goals must reject.
    pub wrong_answers: Vec<WrongAnswer>,
    /// SHA-256, in hexadecimal, of the parts that affect a grade. Wording, hints and solutions do not.
    pub digest: String,
}

/// One step of a lesson.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
    /// The instructions.
    pub text: Text,
    /// The view to open when the step starts.
    pub view: Option<ViewSelection>,
    /// A breakpoint while the step is current.
    pub stop: Option<Stop>,
    /// A question that must be answered before the step can end.
    pub predict: Option<Predict>,
    /// The command that the page offers to run; may be empty.
    pub command: CommandTemplate,
    /// Whether that command is meant to fail.
    pub command_fails: bool,
    /// Named expressions evaluated when the step starts. They cannot refer to each other.
    pub remember: Vec<(String, Program)>,
    /// Conditions that complete the step. Without any, the learner presses Continue.
    pub goals: Vec<Goal>,
    /// The takeaway, shown when the step has ended.
    pub after: Option<Text>,
    /// Increasingly specific hints.
    pub hints: Vec<Text>,
}

/// A view and the selection within it. Only `revision` may be an expression.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewSelection {
    /// One of the page's views.
    pub view: String,
    /// The etcd key to select.
    pub key: String,
    /// The revision to select.
    pub revision: Option<Program>,
    /// The phase whose summary to open.
    pub phase: Option<Phase>,
    /// The stage to open.
    pub stage: Option<Stage>,
    /// The field to highlight, such as `spec.containers[0].image`.
    pub field: String,
    /// The watch cache to show: `pods`.
    pub cache: String,
    /// A file for the editor.
    pub open: String,
    /// The tab within the view.
    pub tab: Option<ViewTab>,
    /// The index of the API server to select.
    pub server: Option<usize>,
    /// The values of the Sizing view's form.
    pub sizing: Option<Parameters>,
}

/// A multiple-choice question, answered before trying the task.
#[derive(Clone, Debug, PartialEq)]
pub struct Predict {
    pub question: Text,
    /// Two to six options.
    pub options: Vec<Text>,
    /// The correct option, counted from 1.
    pub right: u16,
    /// The explanation, shown after any answer.
    pub why: Text,
}

/// A condition that the learner must make true.
#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    /// The description shown to the learner.
    pub text: Text,
    /// A boolean expression over the cluster.
    pub cel: Program,
    /// Shown while the goal is not met.
    pub unmet: Option<Text>,
}

/// A wrong answer and where it must get stuck.
#[derive(Clone, Debug, PartialEq)]
pub struct WrongAnswer {
    pub moves: Vec<Move>,
    /// The step that stays incomplete, counted from 1.
    pub step: u16,
    /// That step's first unmet goal, counted from 1.
    pub goal: u16,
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
        let single = |line, message| vec![Problem { line, path: String::new(), message, warning: None }];
        if text.len() > MAX_FILE_SIZE {
            return Err(single(1, format!("a lesson file must not exceed {MAX_FILE_SIZE} bytes")));
        }
        let json = apimachinery::yaml::to_json_strict(text.as_bytes())
            .map_err(|e| single(e.line.unwrap_or(1), e.to_string()))?;
        let diagnostics = Diagnostics::new(text, rules);
        let lesson = lesson(&Node::root(&json, &diagnostics));
        let list = diagnostics.into_list();
        if list.is_empty() { Ok(lesson) } else { Err(list) }
    }

    /// Returns the variables and functions that the lesson's expressions use.
    pub fn names(&self) -> BTreeSet<String> {
        self.steps.iter().flat_map(Step::programs).flat_map(Program::names).collect()
    }
}

impl Step {
    fn programs(&self) -> impl Iterator<Item = &Program> {
        let prediction = self.predict.iter().flat_map(|p| p.options.iter().chain([&p.question, &p.why]));
        let goals = self.goals.iter().flat_map(|g| g.unmet.iter().chain([&g.text]));
        let texts =
            [&self.text].into_iter().chain(&self.after).chain(&self.hints).chain(prediction).chain(goals);
        let view = self.view.iter().flat_map(|s| &s.revision);
        let checked = self.goals.iter().map(|g| &g.cel).chain(self.remember.iter().map(|r| &r.1));
        texts.flat_map(Text::placeholders).chain(self.command.placeholders()).chain(view).chain(checked)
    }
}

/// Returns the value of [`Lesson::digest`].
fn digest(lesson: &Json) -> String {
    let step = |step: &Json| {
        let goals: Json =
            step.items_at("goals").iter().map(|goal| Json::from(goal.str_at("cel").trim())).collect();
        let options = step.items_at("predict.options").len() as i64;
        json!([goals, (step.get("remember").cloned()), (step.at("predict.right").cloned()), options])
    };
    // An empty field means the same as a missing one.
    let is_empty = |value: &Json| value.as_obj().is_some_and(|o| o.is_empty()) || *value == json!([]);
    let field = |name| lesson.get(name).filter(|value| !is_empty(value)).cloned();
    let steps: Json = lesson.items_at("steps").iter().map(step).collect();
    let graded = json!([(field("world")), (field("files")), (field("setup")), steps]);
    Sha256::digest(graded.to_text()).iter().map(|b| format!("{b:02x}")).collect()
}

fn lesson(node: &Node) -> Lesson {
    const FIELDS: [&str; 14] = [
        "format", "id", "title", "track", "minutes", "question", "world", "files", "setup", "steps",
        "solution", "also", "refused", "note",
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
    let alternatives: Vec<Vec<Move>> = node.get("also").items().iter().map(moves).collect();
    let wrong_answers: Vec<WrongAnswer> = node
        .get("refused")
        .items()
        .iter()
        .map(|r| {
            r.allow_fields(&["moves", "step", "goal"]);
            let step = r.get("step").number(1, steps.len().max(1) as u64, None) as u16;
            let goals = steps.get(usize::from(step) - 1).map_or(1, |s| s.goals.len().max(1));
            WrongAnswer {
                moves: moves(&r.get("moves")),
                step,
                goal: r.get("goal").number(1, goals as u64, None) as u16,
            }
        })
        .collect();
    for (name, count, wanted) in [
        ("solution", solution.len(), steps.len()),
        ("also", alternatives.len(), 1),
        ("refused", wrong_answers.len(), 3),
    ] {
        if count < wanted && node.is_strict() {
            node.get(name).report(format!("needs at least {wanted}"));
        }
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
        digest: digest(node.json),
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
        "nodes",
        "controllers",
        "kube",
        "encryption",
        "apiserver_flags",
        "etcd_flags",
    ]);
    let members = node.get("members").number(1, 5, Some(u64::from(default.members))) as u8;
    if ![1, 3, 5].contains(&members) {
        node.get("members").report("must be 1, 3 or 5");
    }
    Config {
        seed: node.get("seed").number(0, i64::MAX as u64, Some(default.seed)),
        members,
        apiservers: node.get("apiservers").number(1, protocol::MAX_APISERVERS.into(), Some(1)) as u8,
        profile: Profile::from_name(&node.get("profile").one_of(&Profile::NAMES)).unwrap_or_default(),
        topology: Topology::from_name(&node.get("topology").one_of(&Topology::NAMES)),
        nodes: node.get("nodes").number(0, 10, Some(u64::from(default.nodes))) as u16,
        controllers: node.get("controllers").boolean(default.controllers),
        kube: node.get("kube").boolean(default.kube),
        encryption: (!node.get("encryption").is_missing()).then(|| node.get("encryption").string()),
        apiserver_flags: node.get("apiserver_flags").string(),
        etcd_flags: node.get("etcd_flags").string(),
        ..default
    }
}

fn step(node: &Node) -> Step {
    node.allow_fields(&[
        "text", "stage", "stop", "predict", "type", "fails", "remember", "goals", "after", "hints",
    ]);
    let goal = |node: &Node| {
        node.allow_fields(&["text", "cel", "unmet"]);
        Some(Goal {
            text: node.get("text").required_text(),
            cel: node.get("cel").program()?,
            unmet: node.get("unmet").text(),
        })
    };
    let remember = node.get("remember");
    let names = remember.json.as_obj().map(|o| o.keys().cloned().collect::<Vec<_>>()).unwrap_or_default();
    let step = Step {
        text: node.get("text").required_text(),
        view: view(&node.get("stage")),
        stop: stop(&node.get("stop")),
        predict: predict(&node.get("predict")),
        command: node.get("type").command(),
        command_fails: node.get("fails").boolean(false),
        remember: names.into_iter().filter_map(|n| Some((n.clone(), remember.get(&n).program()?))).collect(),
        goals: node.get("goals").items().iter().filter_map(goal).collect(),
        after: node.get("after").text(),
        hints: node.get("hints").items().iter().map(Node::required_text).collect(),
    };
    if step.command_fails && node.get("type").is_missing() {
        node.get("fails").report("requires type");
    }
    let wanted = if node.get("goals").items().is_empty() { 0 } else { 3 };
    if step.hints.len() != wanted && node.is_strict() {
        node.get("hints").report(format!("must be {wanted}: three in a step with goals, none otherwise"));
    }
    step
}

fn tab(node: &Node, view: &str) -> Option<ViewTab> {
    let tabs: &[(&str, ViewTab)] = match view {
        "raft" => &[
            ("topology", ViewTab::Raft(RaftTab::Topology)),
            ("sequence", ViewTab::Raft(RaftTab::Sequence)),
            ("guarantees", ViewTab::Raft(RaftTab::Guarantees)),
        ],
        "encryption" => &[
            ("values", ViewTab::Encryption(EncryptionTab::Values)),
            ("providers", ViewTab::Encryption(EncryptionTab::Providers)),
            ("rotation", ViewTab::Encryption(EncryptionTab::Rotation)),
            ("kms", ViewTab::Encryption(EncryptionTab::Kms)),
        ],
        "storage" => &[
            ("pages", ViewTab::Storage(StorageTab::Pages)),
            ("space", ViewTab::Storage(StorageTab::Space)),
            ("maintenance", ViewTab::Storage(StorageTab::Maintenance)),
        ],
        "metrics" => &[
            ("overview", ViewTab::Metrics(MetricsTab::Overview)),
            ("disk", ViewTab::Metrics(MetricsTab::Disk)),
            ("cache", ViewTab::Metrics(MetricsTab::Cache)),
            ("database", ViewTab::Metrics(MetricsTab::Database)),
        ],
        "sizing" => &[
            ("measured", ViewTab::Sizing(SizingTab::Measured)),
            ("projected", ViewTab::Sizing(SizingTab::Projected)),
            ("quoted", ViewTab::Sizing(SizingTab::Quoted)),
        ],
        _ if node.is_missing() => return None,
        _ => {
            node.report("requires view: raft, encryption, storage, metrics or sizing");
            return None;
        }
    };
    let name = node.one_of(&tabs.iter().map(|(name, _)| *name).collect::<Vec<_>>());
    tabs.iter().find(|(other, _)| *other == name).map(|(_, tab)| *tab)
}

/// Reads a tier and the parameters that differ from it, named as the flags of `etcdscope size`.
fn sizing(node: &Node) -> Option<Parameters> {
    if node.is_missing() {
        return None;
    }
    node.allow_fields(&[&["tier", "watch-cache"][..], &Parameter::ALL.map(Parameter::name)].concat());
    let name = node.get("tier").one_of(&Tier::ALL.map(Tier::name));
    let mut parameters =
        Tier::ALL.into_iter().find(|tier| tier.name() == name).unwrap_or(Tier::Small).parameters();
    parameters.watch_cache = node.get("watch-cache").boolean(true);
    for parameter in Parameter::ALL {
        let field = node.get(parameter.name());
        if field.is_missing() {
            continue;
        }
        if let Err(error) = parameters.set(parameter, field.json.as_int().unwrap_or(-1)) {
            field.report(error.to_string());
        }
    }
    if node.get(Parameter::ConfigMapUpdates.name()).is_missing() {
        parameters.configmap_updates = Parameters::usual_configmap_updates(parameters.nodes);
    }
    Some(parameters)
}

fn view(node: &Node) -> Option<ViewSelection> {
    if node.is_missing() {
        return None;
    }
    node.allow_fields(&[
        "view", "key", "revision", "phase", "stage", "field", "cache", "open", "tab", "server", "sizing",
    ]);

    let (view, revision) = (node.get("view").one_of(&VIEWS), node.get("revision"));
    let (phase, stage) = (node.get("phase").phase(), node.get("stage").stage());
    if phase.is_some() && stage.is_some() {
        node.get("phase").report("a step opens either a phase or a stage");
    }
    Some(ViewSelection {
        tab: tab(&node.get("tab"), &view),
        sizing: sizing(&node.get("sizing")),
        view,
        server: (node.get("server").number(1, protocol::MAX_APISERVERS.into(), Some(0)) as usize)
            .checked_sub(1),
        key: node.get("key").string(),
        revision: match revision.json.as_int() {
            Some(i) => Program::new(&i.to_string()).ok(),
            None if revision.is_missing() => None,
            None => revision.program(),
        },
        phase,
        stage,
        field: node.get("field").string(),
        cache: node.get("cache").string(),
        open: node.get("open").string(),
    })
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
