//! Plays the scenarios of `static/scenarios` in the running cluster, one [`Turn`] at a time.
//!
//! They have the moves of lessons and answers, and also `pause`. The cluster is the user's and runs in real time, so
//! [`turn`] never runs it. It only says what is due at a [`ScenarioPosition`]; see [`protocol::scenario`].
//!
//! ```yaml
//! crash:
//! - note: {en: Crash <<old>>., ko: …, ja: …}       # shown during the step
//!   remember: {old: raft.leader, term: raft.term}  # evaluated as the step begins, and substituted from then on
//!   slow: true                                     # runs at a tenth of real time
//!   moves:
//!   - pause: {en: Crash, ko: …, ja: …}             # until the user presses "Next: Crash"
//!   - {fault: crash, member: <<old>>}
//!   - {wait: raft.term > int("<<term>>"), timeout: 30s}
//! ```
//!
//! `<<server>>` is the name of the selected API server. Every command runs in the position's terminal.

use crate::goal_context::GoalContext;
use crate::goal_scope::{GoalScope, Verdict, judge_now};
use crate::moves::Move;
use crate::reader::{Diagnostics, Node, Rules};
use cel::Program;
use protocol::Input;
use protocol::scenario::{Caption, ScenarioId, ScenarioPosition, State, Translated, Turn};
use session::Session;

const EXAMPLES: &str = include_str!("../../../../static/scenarios/examples.yaml");
const RAFT: &str = include_str!("../../../../static/scenarios/raft.yaml");

/// The time in which a command must end, in virtual nanoseconds.
const LINE_TIMEOUT: u64 = 60_000_000_000;
/// The same for a command that the user runs in the scenario's terminal.
const BUSY_TIMEOUT: u64 = 5_000_000_000;

pub(crate) struct LiveStep {
    pub caption: Caption,
    remember: Vec<(String, Program)>,
    pub moves: Vec<Move>,
}

/// Returns what must be done at a position, or `None` while the scenario only waits.
pub fn turn(session: &Session, from: &ScenarioPosition) -> Option<Turn> {
    let (inputs, caption) = Default::default();
    let mut turn = Turn { from: from.clone(), inputs, to: from.clone(), caption, state: State::Running };
    turn.state = advance(&mut turn, session).unwrap_or_else(State::Failed);
    (turn.to != *from || turn.state != State::Running).then_some(turn)
}

/// Passes the moves that are complete, up to one that waits, or the first with inputs. What follows depends on those.
fn advance(turn: &mut Turn, session: &Session) -> Result<State, String> {
    let (at, now) = (&mut turn.to, session.progress().now);
    let mut step = begin_step(at, session)?;
    loop {
        turn.caption.clone_from(&step.caption);
        let Some(current) = step.moves.get(at.next) else {
            if at.step + 1 == step.caption.steps {
                return Ok(State::Finished);
            } else if !turn.inputs.is_empty() {
                return Ok(State::Running);
            }
            (at.step, at.next) = (at.step + 1, 0);
            step = begin_step(at, session)?;
            continue;
        };
        if !turn.inputs.is_empty() {
            return Ok(State::Running);
        }
        let waited = now.saturating_sub(*at.since.get_or_insert(now));
        let (is_complete, timeout) = match current {
            Move::Wait { condition, timeout } => (judge_now(condition, session) == Verdict::Holds, *timeout),
            Move::Sleep(nanos) => (waited >= *nanos, u64::MAX),
            Move::Line { line, wait, .. } => {
                let last = session.last_command(at.terminal);
                let (id, is_idle) = last.map_or((0, true), |last| (last.id, last.end.get().is_some()));
                if at.sent_after.is_none() && is_idle {
                    at.sent_after = Some(id);
                    turn.inputs.push(Input::TermLine { term: at.terminal, line: line.clone() });
                } else if at.sent_after.is_none() && waited > BUSY_TIMEOUT {
                    return Ok(State::Displaced);
                }
                // The page follows the request of the last command only if the scenario has ended before it begins.
                let is_last = (at.step + 1, at.next + 1) == (step.caption.steps, step.moves.len());
                let has_begun = at.sent_after.is_some_and(|before| id > before || is_last && !wait);
                (has_begun && (is_idle || !wait), LINE_TIMEOUT)
            }
            other => {
                turn.inputs = other.inputs(session)?;
                (true, 0)
            }
        };
        if !is_complete {
            return if waited > timeout { Err(current.describe()) } else { Ok(State::Running) };
        }
        (at.next, at.since, at.sent_after) = (at.next + 1, None, None);
        if let Move::Pause(label) = current {
            let heals = matches!(step.moves.get(at.next), Some(Move::Recover(_)));
            return Ok(State::Paused { label: label.clone(), heals });
        }
    }
}

/// Reads the step at a position, and first adds the values that it remembers, unless the position has them.
pub(crate) fn begin_step(at: &mut ScenarioPosition, session: &Session) -> Result<LiveStep, String> {
    let mut step = read_step(at)?;
    step.remember.retain(|(name, _)| at.values.iter().all(|(known, _)| known != name));
    if step.remember.is_empty() {
        return Ok(step);
    }
    let scope = GoalScope { session, context: &GoalContext::new(&Default::default(), session) };
    for (name, program) in step.remember {
        let value = scope.display(&program).filter(|value| !value.is_empty());
        at.values.push((name, value.ok_or_else(|| format!("{} has no value", program.source()))?));
    }
    read_step(at)
}

fn read_step(at: &ScenarioPosition) -> Result<LiveStep, String> {
    let (file, name) = match at.scenario {
        ScenarioId::Example(example) => (EXAMPLES, example.name()),
        ScenarioId::Raft(scenario) => (RAFT, scenario.name()),
    };
    let text = at
        .values
        .iter()
        .fold(file.to_owned(), |text, (name, value)| text.replace(&format!("<<{name}>>"), value));
    let json = apimachinery::yaml::to_json_strict(text.as_bytes()).map_err(|e| e.to_string())?;
    // Diagnostics would index the text to find line numbers. This runs in every frame, so it gets none.
    let diagnostics = Diagnostics::new("", Rules::Strict);
    let steps = Node::root(&json, &diagnostics).get(name).items();
    let node = steps.get(at.step).ok_or("no such step")?;
    node.allow_fields(&["note", "remember", "slow", "moves"]);
    let (note, is_slow) = (translated(&node.get("note")), node.get("slow").boolean(false));
    let step = LiveStep {
        caption: Caption { steps: steps.len(), note, is_slow },
        remember: node.get("remember").programs(),
        moves: node.get("moves").items().iter().filter_map(read_move).collect(),
    };
    diagnostics
        .into_list()
        .first()
        .map_or(Ok(step), |problem| Err(format!("{}: {}", problem.path, problem.message)))
}

fn read_move(node: &Node) -> Option<Move> {
    if node.json.get("pause").is_none() {
        return Move::parse(node);
    }
    node.allow_fields(&["pause"]);
    Some(Move::Pause(translated(&node.get("pause"))))
}

fn translated(node: &Node) -> Translated {
    let [en, ko, ja] = ["en", "ko", "ja"].map(|lang| node.get(lang).required_string());
    Translated { en, ko, ja }
}
