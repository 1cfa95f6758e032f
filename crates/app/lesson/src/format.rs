//! The file of a lesson: YAML, one lesson a file, all three languages side by side.
//!
//! `static/lessons` has examples of everything; `cargo xtask lesson new` begins one.

use crate::moves::Move;
use crate::markup::Text;
use crate::reader::{At, Fault, Faults};
use cel::Program;
use protocol::Config;
use protocol::lesson::Stop;
use sha2::{Digest, Sha256};
use std::collections::BTreeSet;
use trace::Stage;

/// Longest file that is read, bytes.
pub const LONGEST: usize = 1 << 20;
/// The views that a step may open.
const VIEWS: [&str; 8] =
    ["system", "pipeline", "bytes", "keyspace", "consensus", "cache", "encryption", "metrics"];

/// A lesson's file, checked: every goal and value in its texts has been parsed.
#[derive(Clone, Debug, PartialEq)]
pub struct Lesson {
    /// Kebab-case; names the lesson in links and results.
    pub id: String,
    /// What a list of lessons calls it.
    pub title: Text,
    /// What a reader can answer afterwards.
    pub question: Text,
    /// How long a reader takes, as the author estimates: 1 to 60.
    pub minutes: u16,
    /// The world that it begins in.
    pub world: Config,
    /// Files in its terminals: path and text.
    pub files: Vec<(String, String)>,
    /// In the order in which they are done; at least one.
    pub steps: Vec<Step>,
    /// The moves that end each step.
    pub solution: Vec<Vec<Move>>,
    /// Other ways that must be accepted.
    pub also: Vec<Vec<Move>>,
    /// Wrong answers that must not pass, to test the goals with.
    pub refused: Vec<Refused>,
    /// SHA-256 of the file, in hexadecimal: two files with one digest are the same lesson.
    pub digest: String,
}

/// What a learner reads, predicts and does before the next one begins.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Step {
    /// What is read first.
    pub text: Text,
    /// Where the page goes when the step begins.
    pub view: Option<ViewSelection>,
    /// A breakpoint while the step is current.
    pub stop: Option<Stop>,
    /// A question to answer before anything else counts.
    pub predict: Option<Predict>,
    /// A command that is offered.
    pub command: String,
    /// Values taken when the step begins; they do not see each other.
    pub remember: Vec<(String, Program)>,
    /// All of them end the step; without any the reader does.
    pub goals: Vec<Goal>,
    /// The rule learned, shown when the step has ended.
    pub after: Option<Text>,
    /// Three, from a nudge to nearly the command; none in a step without goals.
    pub hints: Vec<Text>,
}

/// Where the page goes. Only `revision` may be an expression.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ViewSelection {
    /// One of the page's views.
    pub view: String,
    /// A key in etcd to look at.
    pub key: String,
    /// A number, or an expression that gives one.
    pub revision: Option<Program>,
    /// The stage to open.
    pub stage: Option<Stage>,
    /// The field to mark: `spec.containers[0].image`.
    pub field: String,
    /// The watch cache to show: `pods`.
    pub cache: String,
    /// A file for the editor.
    pub open: String,
}

/// A question before trying.
#[derive(Clone, Debug, PartialEq)]
pub struct Predict {
    /// What is asked.
    pub question: Text,
    /// Two or more, of which one is right.
    pub options: Vec<Text>,
    /// From 1.
    pub right: u16,
    /// Shown with the answer, whichever was chosen.
    pub why: Text,
}

/// Something to achieve.
#[derive(Clone, Debug, PartialEq)]
pub struct Goal {
    /// What to achieve, for the reader.
    pub text: Text,
    /// True when it is achieved.
    pub cel: Program,
    /// What is missing, for the reader.
    pub unmet: Option<Text>,
}

/// A wrong answer: where it gets stuck, from 1.
#[derive(Clone, Debug, PartialEq)]
pub struct Refused {
    /// What is done wrong.
    pub moves: Vec<Move>,
    /// The step that it does not get past.
    pub step: u16,
    /// The goal of that step that stays unmet.
    pub goal: u16,
}

impl Lesson {
    /// Reads a file.
    ///
    /// # Errors
    /// Everything that is wrong with it, by line.
    pub fn parse(text: &str) -> Result<Lesson, Vec<Fault>> {
        let alone = |line, what| vec![Fault { line, path: String::new(), what }];
        if text.len() > LONGEST {
            return Err(alone(1, format!("a lesson's file has at most {LONGEST} bytes")));
        }
        let json = apimachinery::yaml::to_json_strict(text.as_bytes())
            .map_err(|e| alone(e.line.unwrap_or(1), e.to_string()))?;
        let faults = Faults::new(text);
        let lesson = lesson(&At::root(&json, &faults), text);
        let list = faults.into_list();
        if list.is_empty() { Ok(lesson) } else { Err(list) }
    }
}

impl Lesson {
    /// Every name that some expression of it uses.
    pub fn names(&self) -> BTreeSet<String> {
        self.steps.iter().flat_map(Step::programs).flat_map(Program::names).collect()
    }
}

impl Step {
    fn programs(&self) -> impl Iterator<Item = &Program> {
        let asked = self.predict.iter().flat_map(|p| p.options.iter().chain([&p.question, &p.why]));
        let goals = self.goals.iter().flat_map(|g| g.unmet.iter().chain([&g.text]));
        let texts = [&self.text].into_iter().chain(&self.after).chain(&self.hints).chain(asked).chain(goals);
        let view = self.view.iter().flat_map(|s| &s.revision);
        let checked = self.goals.iter().map(|g| &g.cel).chain(self.remember.iter().map(|r| &r.1));
        texts.flat_map(Text::fills).chain(view).chain(checked)
    }
}

fn lesson(at: &At, text: &str) -> Lesson {
    const FIELDS: [&str; 12] = [
        "format", "id", "title", "minutes", "question", "world", "files", "steps", "solution", "also",
        "refused", "note",
    ];
    at.only(&FIELDS);
    at.get("format").number(1, 1, None);
    let id = at.get("id").needed();
    if !id.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-') {
        at.get("id").fault("must be kebab-case");
    }
    let files = at.get("files");
    let named = files.json.as_obj().map(|o| o.keys().cloned().collect::<Vec<_>>()).unwrap_or_default();
    let files = named.into_iter().map(|name| {
        let text = files.json.get(&name).and_then(|t| t.as_str());
        if text.is_none() || !(name.starts_with('/') || name.starts_with("~/")) {
            files.fault(format!("{name}: must be a path from / or ~/ with the file's text"));
        }
        (name, text.unwrap_or_default().to_owned())
    });
    let steps: Vec<Step> = at.get("steps").items().iter().map(step).collect();
    if steps.is_empty() {
        at.get("steps").fault("is missing");
    }
    let moves = |at: &At| at.items().iter().filter_map(Move::read).collect::<Vec<Move>>();
    let solution: Vec<Vec<Move>> = at.get("solution").items().iter().map(moves).collect();
    let also: Vec<Vec<Move>> = at.get("also").items().iter().map(moves).collect();
    let refused: Vec<Refused> = at
        .get("refused")
        .items()
        .iter()
        .map(|r| {
            r.only(&["moves", "step", "goal"]);
            let step = r.get("step").number(1, steps.len().max(1) as u64, None) as u16;
            let goals = steps.get(usize::from(step) - 1).map_or(1, |s| s.goals.len().max(1));
            Refused {
                moves: moves(&r.get("moves")),
                step,
                goal: r.get("goal").number(1, goals as u64, None) as u16,
            }
        })
        .collect();
    for (name, there, wanted) in
        [("solution", solution.len(), steps.len()), ("also", also.len(), 1), ("refused", refused.len(), 3)]
    {
        if there < wanted {
            at.get(name).fault(format!("needs at least {wanted}"));
        }
    }
    Lesson {
        id,
        title: at.get("title").needed_text(),
        question: at.get("question").needed_text(),
        minutes: at.get("minutes").number(1, 60, None) as u16,
        world: world(&at.get("world")),
        files: files.collect(),
        steps,
        solution,
        also,
        refused,
        digest: Sha256::digest(text.as_bytes()).iter().map(|b| format!("{b:02x}")).collect(),
    }
}

fn world(at: &At) -> Config {
    let default = Config::default();
    if at.missing() {
        return default;
    }
    at.only(&[
        "seed",
        "members",
        "nodes",
        "controllers",
        "kube",
        "encryption",
        "apiserver_flags",
        "etcd_flags",
    ]);
    let members = at.get("members").number(1, 5, Some(u64::from(default.members))) as u8;
    if ![1, 3, 5].contains(&members) {
        at.get("members").fault("must be 1, 3 or 5");
    }
    Config {
        seed: at.get("seed").number(0, i64::MAX as u64, Some(default.seed)),
        members,
        nodes: at.get("nodes").number(0, 10, Some(u64::from(default.nodes))) as u8,
        controllers: at.get("controllers").flag(default.controllers),
        kube: at.get("kube").flag(default.kube),
        encryption: (!at.get("encryption").missing()).then(|| at.get("encryption").string()),
        apiserver_flags: at.get("apiserver_flags").string(),
        etcd_flags: at.get("etcd_flags").string(),
        ..default
    }
}

fn step(at: &At) -> Step {
    at.only(&["text", "stage", "stop", "predict", "type", "remember", "goals", "after", "hints"]);
    let goal = |at: &At| {
        at.only(&["text", "cel", "unmet"]);
        Some(Goal {
            text: at.get("text").needed_text(),
            cel: at.get("cel").program()?,
            unmet: at.get("unmet").text(),
        })
    };
    let remember = at.get("remember");
    let names = remember.json.as_obj().map(|o| o.keys().cloned().collect::<Vec<_>>()).unwrap_or_default();
    let step = Step {
        text: at.get("text").needed_text(),
        view: view(&at.get("stage")),
        stop: stop(&at.get("stop")),
        predict: predict(&at.get("predict")),
        command: at.get("type").string(),
        remember: names.into_iter().filter_map(|n| Some((n.clone(), remember.get(&n).program()?))).collect(),
        goals: at.get("goals").items().iter().filter_map(goal).collect(),
        after: at.get("after").text(),
        hints: at.get("hints").items().iter().map(At::needed_text).collect(),
    };
    let wanted = if at.get("goals").items().is_empty() { 0 } else { 3 };
    if step.hints.len() != wanted {
        at.get("hints").fault(format!("must be {wanted}: three in a step with goals, none in another"));
    }
    step
}

/// Reads the `stage` field, which older lessons call `station`.
fn stage_field(at: &At) -> Option<Stage> {
    at.get("stage").stage().or(at.get("station").stage())
}

fn view(at: &At) -> Option<ViewSelection> {
    if at.missing() {
        return None;
    }
    at.only(&["view", "key", "revision", "stage", "station", "field", "cache", "open"]);

    let revision = at.get("revision");
    Some(ViewSelection {
        view: at.get("view").word(&VIEWS),
        key: at.get("key").string(),
        revision: match revision.json.as_int() {
            Some(i) => Program::new(&i.to_string()).ok(),
            None if revision.missing() => None,
            None => revision.program(),
        },
        stage: stage_field(at),
        field: at.get("field").string(),
        cache: at.get("cache").string(),
        open: at.get("open").string(),
    })
}

fn stop(at: &At) -> Option<Stop> {
    if at.missing() {
        return None;
    }
    at.only(&["stage", "station", "verb", "resource"]);

    Some(Stop {
        verb: at.get("verb").word(&["GET", "POST", "PUT", "PATCH", "DELETE"]),
        resource: at.get("resource").string(),
        stage: stage_field(at)?,
    })
}

fn predict(at: &At) -> Option<Predict> {
    if at.missing() {
        return None;
    }
    at.only(&["question", "options", "right", "why"]);
    let options: Vec<Text> = at.get("options").items().iter().map(At::needed_text).collect();
    if !(2..=6).contains(&options.len()) {
        at.get("options").fault("must be 2 to 6");
    }
    Some(Predict {
        question: at.get("question").needed_text(),
        right: at.get("right").number(1, options.len().max(1) as u64, None) as u16,
        options,
        why: at.get("why").needed_text(),
    })
}
