//! Plays the scenarios of `static/scenarios` in the running cluster, one [`Turn`] at a time.
//!
//! They are lists of [`Step`]s, whose moves can also `pause`. The cluster is the user's and runs in real time, so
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
//! `<<server>>` is the name of the selected API server. Terminal 1 is the position's terminal, and the only one.

use crate::format::diagnostics::{Diagnostics, Node, Rules, to_value};
use crate::format::variables::{Variable, Variant, substitute};
use crate::goal::context::GoalContext;
use crate::goal::expression::{Expression, Move};
use crate::goal::scope::GoalScope;
use crate::moves::{Due, poll};
use protocol::lesson::{Inline, Translated};
use protocol::scenario::{Caption, MoveProgress, ScenarioId, ScenarioPosition, State, Turn};
use script::{Fault, Number, Step, Text};
use serde_json::Value;
use session::Session;
use std::sync::LazyLock;

static EXAMPLES: LazyLock<Value> =
    LazyLock::new(|| parse(include_str!("../../../../static/scenarios/examples.yaml")));
static RAFT: LazyLock<Value> =
    LazyLock::new(|| parse(include_str!("../../../../static/scenarios/raft.yaml")));

/// How long a command that the user runs may keep the scenario's terminal busy, in virtual nanoseconds.
const BUSY_TIMEOUT: u64 = 5_000_000_000;

fn parse(file: &str) -> Value {
    to_value(&apimachinery::yaml::to_json_strict(file.as_bytes()).expect("the scenarios are YAML"))
}

/// Returns the steps of a scenario, as they are written.
pub(crate) fn steps(scenario: ScenarioId) -> &'static [Value] {
    let steps = match scenario {
        ScenarioId::Example(example) => &EXAMPLES[example.name()],
        ScenarioId::Raft(scenario) => &RAFT[scenario.name()],
    };
    steps.as_array().map_or(&[], Vec::as_slice)
}

/// Returns a text without its formatting, for a button or a line of status.
fn plain(text: &Text) -> Translated {
    text.languages.map(|markup| markup.literal().concat().iter().map(Inline::text).collect())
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
    let (steps, mut step) = (steps(at.scenario).len(), begin_step(at, session)?);
    loop {
        turn.caption =
            Caption { steps, note: step.note.as_ref().map(plain).unwrap_or_default(), is_slow: step.slow };
        let (current, is_last_step) = (step.moves.get(at.next), at.step + 1 == steps);
        if current.is_none() && is_last_step {
            return Ok(State::Finished);
        } else if !turn.inputs.is_empty() && at.progress.sent.is_none() {
            return Ok(State::Running);
        }
        let Some(current) = current else {
            (at.step, at.next) = (at.step + 1, 0);
            step = begin_step(at, session)?;
            continue;
        };
        if matches!(current, Move::Line { .. }) && at.progress.sent.is_none() && session.is_busy(at.terminal)
        {
            let waited = now.saturating_sub(*at.progress.since.get_or_insert(now));
            return Ok(if waited > BUSY_TIMEOUT { State::Displaced } else { State::Running });
        }
        // The page follows the request of the last command only if the scenario has ended before it begins.
        let is_left_running = is_last_step
            && at.next + 1 == step.moves.len()
            && matches!(current, Move::Line { wait: false, .. });
        match poll(current, &mut at.progress, at.terminal - 1, session)
            .map_err(|why| format!("{current}: {why}"))?
        {
            Due::Inputs(inputs) => turn.inputs = inputs,
            Due::Time(_) if !is_left_running => return Ok(State::Running),
            Due::Time(_) | Due::Nothing => {
                (at.next, at.progress) = (at.next + 1, MoveProgress::default());
                if let Move::Pause { pause } = current {
                    let heals = step.moves.get(at.next) == Some(&Move::Fault(Fault::RecoverEtcd {}));
                    return Ok(State::Paused { label: plain(pause), heals });
                }
            }
        }
    }
}

/// Reads the step at a position, and first adds the values that it remembers, unless the position has them.
pub(crate) fn begin_step(at: &mut ScenarioPosition, session: &Session) -> Result<Step<Expression>, String> {
    let written = steps(at.scenario).get(at.step).ok_or("no such step")?;
    let is_new = |name: &str| at.values.iter().all(|(known, _)| known != name);
    if written["remember"].as_object().is_some_and(|all| all.keys().any(|name| is_new(name))) {
        let scope = GoalScope { session, context: &GoalContext::new(&Default::default(), session) };
        for (name, program) in
            read_step(&Value::from_iter([("remember", written["remember"].clone())]), at)?.remember
        {
            let value = scope.display(&program).filter(|value| !value.is_empty());
            at.values.push((name, value.ok_or_else(|| format!("{} has no value", program.source()))?));
        }
    }
    read_step(written, at)
}

fn read_step(written: &Value, at: &ScenarioPosition) -> Result<Step<Expression>, String> {
    // Diagnostics would index the file to find line numbers. This runs in every frame, so it gets no text.
    let diagnostics = Diagnostics::new("", Rules::Strict);
    let values: Vec<_> =
        at.values.iter().map(|(name, value)| Variable::constant(name, value.clone())).collect();
    let document = substitute(&Node::root(written, &diagnostics), &values, &[], Variant::Default);
    let node = Node::root(&document, &diagnostics);
    let step: Step<Expression> = node.read().unwrap_or_default();
    node.allow_fields(&["note", "remember", "slow", "moves"]);
    let is_elsewhere = |m: &Move| matches!(m, Move::Line { terminal: Number(2..), .. });
    node.require(!step.moves.iter().any(is_elsewhere), "moves", "a scenario has one terminal");
    diagnostics
        .into_list()
        .first()
        .map_or(Ok(step), |problem| Err(format!("{}: {}", problem.path, problem.message)))
}
