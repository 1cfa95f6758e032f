//! The `actions` and `goals` of a step, as they are written in a lesson file.

use crate::markup::{Template, Text};
use crate::moves::{self, Move};
use crate::reader::Node;
use crate::sent_requests;
use crate::target::Target;
use crate::view::{ViewSelection, view};
use apimachinery::json::Json;
use cel::Program;
use protocol::TermId;
use protocol::lesson::SentRequest;
use trace::Phase;

/// Reads a kind of action, given the action and the value of the field that names the kind.
type ParseKind = fn(&Node, &Node) -> Option<Kind>;

/// The field that names each kind of action, the other fields that only this kind has, and its parser.
const KINDS: [(&str, &[&str], ParseKind); 7] = [
    (
        "run",
        &["terminal", "fails", "status", "requests", "background", "typed", "cel", "pause"],
        |node, line| {
            let (fails, status) = (node.get("fails").boolean(false), node.get("status"));
            if !fails && !status.is_missing() {
                status.report("requires `fails: true`");
            }
            Some(Kind::Run(OfferedCommand {
                line: line.required_template(),
                terminal: node.get("terminal").number(1, 2, Some(1)) as TermId,
                fails,
                status: (!status.is_missing()).then(|| status.number(1, 128, None) as i32),
                requests: node.get("requests").items().iter().map(sent_requests::parse).collect(),
                variables: Vec::new(),
                background: node.get("background").boolean(false),
                is_typed: node.get("typed").boolean(false),
            }))
        },
    ),
    ("control", &["cel", "pause"], |_, moves| {
        Some(Kind::Control(moves.one_or_more().iter().filter_map(control).collect()))
    }),
    ("step", &[], |_, phase| {
        phase.required_string();
        phase.phase().map(Kind::Step)
    }),
    ("find", &["wrong"], |_, value| targets(value).map(Kind::Find)),
    ("enter", &["wrong"], |_, _| Some(Kind::Enter)),
    ("wait", &[], |_, _| Some(Kind::Wait)),
    ("goal", &["solution", "taps"], |node, _| {
        let moves = node.get("solution").required_if_strict().items();
        Some(Kind::Goal(moves.iter().filter_map(Move::parse).collect()))
    }),
];
/// The fields of every action. None of them affects a grade.
const WORDING: [&str; 4] = ["text", "unmet", "hints", "stage"];

/// One thing that the learner does in a step.
#[derive(Clone, Debug, PartialEq)]
pub struct ActionSpec {
    pub kind: Kind,
    /// The instruction. A command, a control or a step can go without.
    pub text: Option<Text>,
    /// The condition that meets it. For a command or a control, it replaces the check that this was used.
    ///
    /// For [`Kind::Enter`], it is the value to enter, or a list of values of which any is accepted.
    pub cel: Option<Program>,
    /// Guidance while it is not met.
    pub unmet: Option<Text>,
    /// Increasingly specific hints.
    pub hints: Vec<Text>,
    /// The view to open when it becomes current.
    pub view: Option<ViewSelection>,
    /// The virtual nanoseconds that a scripted learner lets pass afterwards, for its effects.
    pub pause: u64,
    /// The likely wrong answers, each with the reason why it is wrong.
    pub mistakes: Vec<(Mistake, Text)>,
    /// For a goal: the label and the moves of each button that stands in for a keyboard.
    pub shortcuts: Vec<(Text, Vec<Move>)>,
    /// For an item of `goals`: what is true now, and the view that shows it.
    pub now: Option<Text>,
    pub show: Option<ViewSelection>,
}

/// A likely wrong answer.
#[derive(Clone, Debug, PartialEq)]
pub enum Mistake {
    /// Selecting any one of these.
    Find(Vec<Target>),
    /// Entering this value, or one of this list.
    Enter(Program),
}

/// How an action is done.
#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    /// By running a command.
    Run(OfferedCommand),
    /// By using the control of the page that makes these moves.
    Control(Vec<Move>),
    /// By stepping as far as this phase.
    Step(Phase),
    /// By selecting any one of these, which are of one kind.
    Find(Vec<Target>),
    /// By entering a value.
    Enter,
    /// By letting time pass.
    Wait,
    /// In whichever way the learner finds. These moves, if any, are one.
    Goal(Vec<Move>),
}

/// A command that the page offers.
#[derive(Clone, Debug, PartialEq)]
pub struct OfferedCommand {
    pub line: Template,
    pub terminal: TermId,
    /// It is meant to exit with an error.
    pub fails: bool,
    /// The exit status of that error, if it matters.
    pub status: Option<i32>,
    /// Any command that sends these counts too.
    pub requests: Vec<SentRequest>,
    /// The values that such a command must contain: those of the variables in `line`, unless they are the defaults.
    pub variables: Vec<String>,
    /// It is meant to keep running, as a watch does.
    pub background: bool,
    /// The learner is asked to type it.
    pub is_typed: bool,
}

/// Reports whether two commands differ only in white space.
pub fn is_same_line(a: &str, b: &str) -> bool {
    a.split_whitespace().eq(b.split_whitespace())
}

impl OfferedCommand {
    /// Adapts the recorded requests to these values of the variables. The digest of a body is that of their defaults.
    pub fn vary<'a>(&mut self, values: impl Iterator<Item = &'a String>) {
        let line = self.line.fill(|_| Some(String::new())).unwrap_or_default();
        self.variables = values.filter(|value| line.contains(*value)).cloned().collect();
        self.requests.iter_mut().for_each(|request| request.body.clear());
    }
}

impl ActionSpec {
    /// Parses an item of `actions`. Reports a diagnostic and returns `None` if it is of no known kind.
    pub fn parse(node: &Node) -> Option<ActionSpec> {
        let Some((name, fields, parse_kind)) =
            KINDS.into_iter().find(|(name, ..)| node.json.get(name).is_some())
        else {
            let names = KINDS.map(|(name, ..)| name).join(", ");
            node.report(format!("is not an action; expected one of {names}"));
            return None;
        };
        node.allow_fields(&[&[name], fields, &WORDING].concat());
        let value = node.get(name);
        let kind = parse_kind(node, &value)?;
        let is_open = matches!(kind, Kind::Find(_) | Kind::Goal(_) | Kind::Enter);
        if is_open && node.is_strict() && node.get("hints").items().is_empty() {
            node.get("hints").report("is missing");
        }
        let cel = match kind {
            Kind::Wait | Kind::Goal(_) | Kind::Enter => Some(value.program()?),
            _ if node.get("cel").is_missing() => None,
            _ => Some(node.get("cel").program()?),
        };
        let text = node.get("text");
        if matches!(kind, Kind::Find(_)) {
            node.get("wrong").required_if_strict();
        }
        Some(ActionSpec {
            text: if is_open || kind == Kind::Wait { Some(text.required_text()) } else { text.text() },
            mistakes: mistakes(node, &kind),
            kind,
            cel,
            unmet: node.get("unmet").text(),
            hints: node.get("hints").items().iter().map(Node::required_text).collect(),
            view: view(&node.get("stage")),
            pause: Some(node.get("pause"))
                .filter(|p| !p.is_missing())
                .and_then(|p| moves::required_duration(&p))
                .unwrap_or(0),
            shortcuts: node.get("taps").items().iter().map(shortcut).collect(),
            now: None,
            show: None,
        })
    }

    /// Parses an item of `goals`.
    pub fn parse_goal(node: &Node) -> Option<ActionSpec> {
        node.allow_fields(&["text", "cel", "enter", "wrong", "unmet", "now", "show"]);
        let (kind, field, foreign) = match node.get("enter").is_missing() {
            true => (Kind::Goal(Vec::new()), "cel", ["wrong"].as_slice()),
            false => (Kind::Enter, "enter", ["cel", "now"].as_slice()),
        };
        for name in foreign.iter().filter(|name| !node.get(name).is_missing()) {
            node.get(name).report(format!("does not apply to a goal with `{field}`"));
        }
        let now = if kind == Kind::Enter { node.get("now") } else { node.get("now").required_if_strict() };
        Some(ActionSpec {
            text: Some(node.get("text").required_text()),
            cel: Some(node.get(field).program()?),
            unmet: node.get("unmet").text(),
            hints: Vec::new(),
            view: None,
            pause: 0,
            shortcuts: Vec::new(),
            mistakes: mistakes(node, &kind),
            now: now.text(),
            show: view(&node.get("show")),
            kind,
        })
    }

    /// Reports whether a move does what its button does.
    pub fn is_done_by(&self, script: &Move) -> bool {
        match (&self.kind, script) {
            (Kind::Run(run), Move::Line { line, .. }) => {
                run.line.fill(|_| None).is_ok_and(|own| is_same_line(&own, line))
            }
            (Kind::Control(moves) | Kind::Goal(moves), _) => moves.contains(script),
            (Kind::Enter, Move::Enter { .. }) => true,
            _ => false,
        }
    }

    /// Reports whether it is a find action.
    pub fn is_find(&self) -> bool {
        matches!(self.kind, Kind::Find(_))
    }

    /// Reports whether the learner has to do it, where the other kinds need only a button or a selection.
    pub fn is_own(&self) -> bool {
        matches!(self.kind, Kind::Goal(_) | Kind::Enter | Kind::Run(OfferedCommand { is_typed: true, .. }))
    }

    /// Returns everything that the learner may read about it.
    pub fn texts(&self) -> impl Iterator<Item = &Text> {
        (self.text.iter().chain(&self.unmet).chain(&self.hints).chain(&self.now))
            .chain(self.mistakes.iter().map(|(_, why)| why))
            .chain(self.shortcuts.iter().map(|(label, _)| label))
    }

    /// Reports whether it is met by a selection, which leaves the cluster as it is.
    pub fn selects(&self) -> bool {
        matches!(self.kind, Kind::Find(_) | Kind::Step(_))
    }

    /// Returns the expressions that are evaluated once, when the action's turn comes.
    pub fn early_programs(&self) -> impl Iterator<Item = &Program> {
        let line = if let Kind::Run(run) = &self.kind { Some(&run.line) } else { None };
        (self.text.iter().flat_map(Text::placeholders))
            .chain(line.into_iter().flat_map(Template::placeholders))
            .chain(self.view.iter().flat_map(|view| &view.revision))
    }

    /// Returns all expressions.
    pub fn programs(&self) -> impl Iterator<Item = &Program> {
        let targets = if let Kind::Find(targets) = &self.kind { &targets[..] } else { &[] };
        let mistakes = self.mistakes.iter().flat_map(|(mistake, why)| {
            let own: Vec<&Program> = match mistake {
                Mistake::Find(targets) => targets.iter().flat_map(Target::programs).collect(),
                Mistake::Enter(program) => vec![program],
            };
            why.placeholders().chain(own)
        });
        (self.early_programs().chain(&self.cel).chain(mistakes))
            .chain(self.unmet.iter().chain(&self.hints).chain(&self.now).flat_map(Text::placeholders))
            .chain(self.show.iter().flat_map(|view| &view.revision))
            .chain(targets.iter().flat_map(Target::programs))
    }
}

/// Reads the `wrong` of a find or an enter action.
fn mistakes(action: &Node, kind: &Kind) -> Vec<(Mistake, Text)> {
    let mistake = |node: &Node| {
        let mistake = match kind {
            Kind::Find(right) => {
                node.allow_fields(&["find", "why"]);
                let wrong = targets(&node.get("find"))?;
                if wrong[0].kind() != right[0].kind() {
                    node.get("find").report("must be of the same kind as the right answer");
                }
                Mistake::Find(wrong)
            }
            Kind::Enter => {
                node.allow_fields(&["enter", "why"]);
                Mistake::Enter(node.get("enter").program()?)
            }
            _ => return None,
        };
        Some((mistake, node.get("why").required_text()))
    };
    action.get("wrong").items().iter().filter_map(mistake).collect()
}

fn shortcut(node: &Node) -> (Text, Vec<Move>) {
    node.allow_fields(&["text", "moves"]);
    let moves: Vec<Move> = node.get("moves").items().iter().filter_map(Move::parse).collect();
    if moves.is_empty() || !moves.iter().all(|m| matches!(m, Move::File { .. } | Move::Line { .. })) {
        node.get("moves").report("must be files to save and commands to run");
    }
    (node.get("text").required_text(), moves)
}

fn control(node: &Node) -> Option<Move> {
    let parsed = Move::parse(node)?;
    if !matches!(
        parsed,
        Move::Interrupt(_)
            | Move::Fault(_)
            | Move::Isolate(..)
            | Move::Encryption(..)
            | Move::File { .. }
            | Move::Hold(..)
            | Move::Release(..)
            | Move::Safeguard(..)
            | Move::Workload(_)
    ) {
        node.report("is not a control of the page");
    }
    Some(parsed)
}

fn targets(node: &Node) -> Option<Vec<Target>> {
    let target = |node: &Node| {
        node.allow_fields(&Target::fields());
        let mut all = Target::parse_all(node);
        if all.len() != 1 {
            node.report("must name one thing to select");
        }
        all.pop()
    };
    let targets: Vec<Target> = node.one_or_more().iter().map(target).collect::<Option<_>>()?;
    if targets.iter().any(|target| target.kind() != targets[0].kind()) {
        node.report("the alternatives must be of one kind");
    }
    Some(targets)
}

/// Returns the fields of an action that affect a grade.
pub fn graded(action: &Json) -> Json {
    let mut action = action.clone();
    WORDING
        .into_iter()
        .chain(["solution", "wrong", "typed", "taps", "pause"])
        .for_each(|field| _ = action.remove_at(field));
    action
}
