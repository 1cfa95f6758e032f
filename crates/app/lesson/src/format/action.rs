//! The `actions` and `goals` of a step, in one form.

use super::diagnostics::Node;
use super::moves;
use super::target::Target;
use super::view::view;
use crate::goal::expression::{Expression, Move, Template, Text, View};
use crate::goal::sent_requests::is_error_code;
use apimachinery::json::Json;
use protocol::TermId;
use protocol::lesson::{Inline, SentRequest};
use script::{Action, Fault, OneOrMore, Request, Shortcut};
use trace::Phase;

/// One thing that the learner does in a step.
#[derive(Clone, Debug, PartialEq)]
pub struct ActionSpec {
    pub kind: Kind,
    /// The instruction. A command, a control or a step can go without.
    pub text: Option<Text>,
    /// The condition that meets it. For a command or a control, it replaces the check that this was used.
    ///
    /// For [`Kind::Enter`], it is the value to enter, or a list of values of which any is accepted.
    pub cel: Option<Expression>,
    /// What a presentation says in place of the text, and the view in which it shows the result.
    pub caption: Option<Text>,
    pub figure: Option<View>,
    /// Whether a presentation reveals the step's prediction after it.
    pub reveals: bool,
    /// Guidance while it is not met.
    pub unmet: Option<Text>,
    /// Increasingly specific hints.
    pub hints: Vec<Text>,
    /// The view to open when it becomes current.
    pub view: Option<View>,
    /// The virtual nanoseconds that a scripted learner lets pass afterwards, for its effects.
    pub pause: u64,
    /// The likely wrong answers, each with the reason why it is wrong.
    pub mistakes: Vec<(Mistake, Text)>,
    /// For a goal: the label and the moves of each button that stands in for a keyboard.
    pub shortcuts: Vec<(Text, Vec<Move>)>,
    /// For an item of `goals`: what is true now, and the view that shows it.
    pub now: Option<Text>,
    pub show: Option<View>,
}

/// A likely wrong answer.
#[derive(Clone, Debug, PartialEq)]
pub enum Mistake {
    /// Selecting any one of these.
    Find(Vec<Target>),
    /// Entering this value, or one of this list.
    Enter(Expression),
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
    /// The HTTP or gRPC code of that error, if it matters.
    pub code: Option<String>,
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
    fn new(line: Template, action: &Action<Expression>, node: &Node) -> OfferedCommand {
        node.require(action.fails || action.status.is_none(), "status", "requires `fails: true`");
        let code = action.code.clone().map(|code| code.0);
        node.require(action.fails || code.is_none(), "code", "requires `fails: true`");
        let message = "must be an HTTP status code from 400 to 599, or a gRPC code such as OutOfRange";
        node.require(code.as_deref().is_none_or(is_error_code), "code", message);
        let request = |Request { verb, target, body, status }| SentRequest {
            verb,
            target,
            body,
            status: status.unwrap_or_default().0,
        };
        OfferedCommand {
            line,
            terminal: action.terminal.unwrap_or_default().0,
            fails: action.fails,
            status: action.status.map(|status| status.0 as i32),
            code,
            requests: action.requests.iter().cloned().map(request).collect(),
            variables: Vec::new(),
            background: action.background,
            is_typed: action.typed,
        }
    }

    /// Adapts the recorded requests to these values of the variables. The digest of a body is that of their defaults.
    pub fn vary<'a>(&mut self, values: impl Iterator<Item = &'a String>) {
        let line = self.line.fill(|_| Some(String::new())).unwrap_or_default();
        self.variables = values.filter(|value| line.contains(*value)).cloned().collect();
        self.requests.iter_mut().for_each(|request| request.body.clear());
    }
}

impl ActionSpec {
    /// Checks an item of `actions`. Reports a diagnostic and returns `None` if it is of no known kind.
    pub fn new(mut action: Action<Expression>, node: &Node) -> Option<ActionSpec> {
        let Some((name, fields)) = Action::KINDS.into_iter().find(|(name, _)| node.value.get(name).is_some())
        else {
            let names = Action::KINDS.map(|(name, _)| name).join(", ");
            node.report(format!("is not an action; expected one of {names}"));
            return None;
        };
        node.allow_fields(&[&[name], fields, &Action::WORDING].concat());
        let (kind, cel) = if let Some(line) = action.run.take() {
            (Kind::Run(OfferedCommand::new(line, &action, node)), action.cel)
        } else if let Some(OneOrMore(moves)) = action.control.filter(|moves| !moves.0.is_empty()) {
            (Kind::Control(node.get("control").convert(moves, control)), action.cel)
        } else if let Some(phase) = action.step {
            (Kind::Step(phase.0), None)
        } else if let Some(find) = action.find {
            (Kind::Find(targets(find, &node.get("find"))?), None)
        } else if action.enter.is_some() {
            (Kind::Enter, action.enter)
        } else if action.wait.is_some() {
            (Kind::Wait, action.wait)
        } else if action.goal.is_some() {
            (Kind::Goal(moves::check_all(action.solution, &node.get("solution"))), action.goal)
        } else {
            node.get(name).report_missing();
            return None;
        };
        if !matches!(kind, Kind::Run(_) | Kind::Control(_) | Kind::Step(_)) {
            node.require_fields(&["text"]);
        }
        Some(ActionSpec {
            mistakes: node.get("wrong").convert(action.wrong, |wrong, node| mistake(wrong, &kind, node)),
            kind,
            cel,
            text: action.text,
            caption: action.caption,
            figure: view(action.figure, &node.get("figure")),
            reveals: action.reveals,
            unmet: action.unmet,
            hints: action.hints,
            view: view(action.stage, &node.get("stage")),
            pause: action.pause.unwrap_or_default().0,
            shortcuts: node.get("taps").convert(action.taps, shortcut),
            now: None,
            show: None,
        })
    }

    /// Checks an item of `goals`.
    pub fn of_goal(goal: script::Goal<Expression>, node: &Node) -> Option<ActionSpec> {
        let (kind, field, foreign) = match goal.enter {
            None => (Kind::Goal(Vec::new()), "cel", ["wrong"].as_slice()),
            Some(_) => (Kind::Enter, "enter", ["cel", "now"].as_slice()),
        };
        for name in foreign.iter().filter(|name| !node.get(name).is_missing()) {
            node.get(name).report(format!("does not apply to a goal with `{field}`"));
        }
        node.require_fields(&[field]);
        Some(ActionSpec {
            text: Some(goal.text),
            cel: Some(goal.enter.or(goal.cel)?),
            caption: None,
            figure: None,
            reveals: false,
            unmet: goal.unmet,
            hints: Vec::new(),
            view: None,
            pause: 0,
            shortcuts: Vec::new(),
            mistakes: node.get("wrong").convert(goal.wrong, |wrong, node| mistake(wrong, &kind, node)),
            now: goal.now,
            show: view(goal.show, &node.get("show")),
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

    /// Reports whether the learner has to type, select or choose something, where the other kinds need only a button.
    pub fn needs_input(&self) -> bool {
        matches!(
            self.kind,
            Kind::Goal(_) | Kind::Enter | Kind::Find(_) | Kind::Run(OfferedCommand { is_typed: true, .. })
        )
    }

    /// Reports whether the learner has to find out how to do it. `introduction` is the text of its step.
    pub fn is_own(&self, introduction: &Text) -> bool {
        let Kind::Goal(solution) = &self.kind else { return self.kind == Kind::Enter };
        let texts = self.text.iter().chain([introduction]);
        let mut runs = texts.flat_map(|text| text.languages.en.line(&|_| String::new()));
        !runs.any(|run| {
            let (Inline::Code(code) | Inline::Command(code)) = run else { return false };
            solution.iter().any(|m| matches!(m, Move::Line { line, .. } if is_same_line(line, &code)))
        })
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
    pub fn early_programs(&self) -> impl Iterator<Item = &Expression> {
        let line = if let Kind::Run(run) = &self.kind { Some(&run.line) } else { None };
        (self.text.iter().flat_map(Text::placeholders))
            .chain(line.into_iter().flat_map(Template::placeholders))
            .chain(self.view.iter().flat_map(|view| &view.revision))
    }

    /// Returns all expressions.
    pub fn programs(&self) -> impl Iterator<Item = &Expression> {
        let targets = if let Kind::Find(targets) = &self.kind { &targets[..] } else { &[] };
        let mistakes = self.mistakes.iter().flat_map(|(mistake, why)| {
            let own: Vec<&Expression> = match mistake {
                Mistake::Find(targets) => targets.iter().flat_map(Target::programs).collect(),
                Mistake::Enter(program) => vec![program],
            };
            why.placeholders().chain(own)
        });
        (self.early_programs().chain(&self.cel).chain(mistakes))
            .chain(self.unmet.iter().chain(&self.hints).chain(&self.now).flat_map(Text::placeholders))
            .chain(self.caption.iter().flat_map(Text::placeholders))
            .chain(self.show.iter().chain(&self.figure).flat_map(|view| &view.revision))
            .chain(targets.iter().flat_map(Target::programs))
    }
}

/// Checks a wrong answer to a find or an enter action.
fn mistake(wrong: script::Mistake<Expression>, kind: &Kind, node: &Node) -> Option<(Mistake, Text)> {
    let field = if *kind == Kind::Enter { "enter" } else { "find" };
    node.allow_fields(&[field, "why"]);
    node.require_fields(&[field]);
    let Kind::Find(right) = kind else { return Some((Mistake::Enter(wrong.enter?), wrong.why)) };
    let targets = targets(wrong.find?, &node.get("find"))?;
    node.require(
        targets[0].kind() == right[0].kind(),
        "find",
        "must be of the same kind as the right answer",
    );
    Some((Mistake::Find(targets), wrong.why))
}

fn shortcut(Shortcut { text, moves }: Shortcut<Expression>, node: &Node) -> Option<(Text, Vec<Move>)> {
    let are_valid =
        !moves.is_empty() && moves.iter().all(|m| matches!(m, Move::File { .. } | Move::Line { .. }));
    node.require(are_valid, "moves", "must be files to save and commands to run");
    Some((text, moves))
}

/// Checks that the page has a control for a move.
fn control(script: Move, node: &Node) -> Option<Move> {
    use Fault::{CrashMajority, IsolateMinority, Recover, RecoverEtcd};
    let is_control = match &script {
        Move::Fault(fault) => {
            !matches!(fault, IsolateMinority { .. } | CrashMajority { .. } | Recover {} | RecoverEtcd {})
        }
        Move::Interrupt { .. } | Move::Encryption { .. } | Move::File { .. } | Move::Workload { .. } => true,
        Move::Hold { .. } | Move::Release { .. } | Move::Safeguard { .. } => true,
        _ => false,
    };
    node.require(is_control, "", "is not a control of the page");
    moves::check(script, node)
}

/// Returns the alternatives of a find action, of which there is at least one.
fn targets(OneOrMore(all): OneOrMore<script::Target<Expression>>, node: &Node) -> Option<Vec<Target>> {
    node.require(!all.is_empty(), "", "must name one thing to select");
    let targets = node.convert(all, |named, node| {
        let mut all = Target::all(named, node);
        node.require(all.len() == 1, "", "must name one thing to select");
        all.pop()
    });
    let kind = targets.first()?.kind();
    node.require(
        targets.iter().all(|target| target.kind() == kind),
        "",
        "the alternatives must be of one kind",
    );
    Some(targets)
}

/// Returns the fields of an action that affect a grade.
pub fn graded(action: &Json) -> Json {
    let mut action = action.clone();
    Action::WORDING
        .into_iter()
        .chain(["solution", "wrong", "typed", "taps", "pause"])
        .for_each(|field| _ = action.remove_at(field));
    action
}
