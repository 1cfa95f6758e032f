//! Derives what the page says about a request from its trace, on demand.
//!
//! ```text
//!   TraceRecord ─▶ steps ─▶ Walk ─┬─▶ outcome
//!                                 ├─▶ one summary for each phase ─▶ Explanation ─▶ i18n ─▶ page, `run --explain`
//!                                 └─▶ messages
//! ```
//!
//! [`command`] explains the command that sent it, and [`merge`] what apply did with each field.
//! [`views`] has a module for each view, which reads what it shows from these and from the cluster.
//!
//! Nothing here changes the cluster. The replay of the recorded scripts checks every [`Explanation`] against the
//! response, the store and the Raft logs.
//!
//! The diagram, the phone layout, the screen-reader text and `etcdscope run --explain` all read this one model, so they
//! cannot disagree.

#![warn(missing_docs)]

pub mod call;
pub mod command;
pub mod compare;
mod conditions;
mod context;
pub mod diff;
mod ending;
pub mod fate;
pub mod merge;
mod messages;
mod outcome;
pub mod payload;
mod phases;
pub mod provenance;
pub mod request_trace;
pub mod source;
pub mod stage_source;
pub mod steps;
pub mod store;
mod subject;
mod summary;
pub mod views;
mod walk;

pub use context::Context;
pub use subject::request_key;

use cluster::World;
use protocol::explanation::{DiskSummary, Explanation, Outcome, PhaseReport, PhaseState};
use protocol::query::Steps;
use sim::TraceRecord;
use trace::{Attribute, Client, Phase, Stage, find};
use walk::Walk;

/// Explains a request as far as it has run in a cluster, such as a [`World`].
pub fn request<'a>(cluster: impl Into<Context<'a>>, t: &TraceRecord) -> Explanation {
    let walk = Walk::new(cluster.into(), t);
    let mut explanation = attempt(&walk, None);
    let earlier =
        walk.steps.retries.iter().map(|start| attempt(&walk.attempt_of(start - 1), Some(&explanation)));
    explanation.earlier = earlier.collect();
    // A phase that only an earlier attempt has reached is shown as it was then.
    for report in explanation.phases.iter_mut().filter(|report| report.state == PhaseState::Unused) {
        let (phase, earlier) = (report.phase, explanation.earlier.iter_mut().flat_map(|e| &mut e.phases));
        for earlier in earlier.filter(|earlier| (earlier.phase, earlier.state) == (phase, PhaseState::Done)) {
            earlier.is_earlier = true;
            report.clone_from(earlier);
        }
    }
    explanation
}

/// Explains one attempt. An earlier one gets the subject and the outcome from the `last`.
fn attempt(walk: &Walk, last: Option<&Explanation>) -> Explanation {
    let t = walk.t;
    let failing = walk.failing_phase().filter(|_| last.is_none() && !ending::is_expected(t));
    let report = |phase: &Phase| {
        let failure =
            ending::failure(t).or_else(|| ending::watch_failure(t)).filter(|_| failing == Some(*phase));
        let summary = summary::of(walk, *phase);
        let stall = failure.as_ref().and_then(|_| conditions::stall(walk));
        PhaseReport { summary, failure, stall, ..PhaseReport::new(*phase, PhaseState::Failed) }
    };
    let disk = walk.last(Phase::Store, Stage::DbPage).and_then(|span| {
        let row = find!(span.attributes, Attribute::DbRow(row) => trace::RowLocation::clone(row))?;
        Some(DiskSummary { member: span.process.to_string(), row })
    });
    let mut explanation = Explanation {
        client: client_name(t).to_owned(),
        subject: last.map_or_else(|| subject::of(walk), |last| last.subject.clone()),
        phases: walk.steps.pipeline.phases().iter().map(report).collect(),
        call: call::of(walk),
        disk,
        followed: walk.followed().map(str::to_owned),
        ..Explanation::default()
    };
    explanation.outcome = last.map_or_else(|| outcome::of(walk, &explanation), |last| last.outcome.clone());
    explanation.change = explanation
        .outcome
        .stored_at()
        .and_then(|revision| fate::change_id(walk.context.sim, t.id, revision));
    let undecided = matches!(explanation.outcome, Outcome::Unknown { .. });
    for report in explanation.phases.iter_mut().filter(|report| Some(report.phase) != failing) {
        match last.and_then(|last| last.phase(report.phase)) {
            Some(shared) if matches!(report.phase, Phase::Respond | Phase::Notify) => {
                report.clone_from(shared)
            }
            _ => report.state = phases::state(walk, report.phase, undecided),
        }
    }
    explanation.messages = messages::of(walk, &explanation);
    explanation.samples = summary::samples::of(walk, &explanation);
    explanation.members = messages::members(walk, &explanation);
    explanation.processes = conditions::histories(walk, &explanation.members);
    explanation
}

/// Explains a request only as far as its outcome needs, which takes a small part of the time. It does not use the
/// recorder.
fn explain_outcome(walk: &Walk) -> Explanation {
    let (t, failing) = (walk.t, walk.failing_phase());
    let report = |phase: &Phase| {
        let is_needed = match phase {
            Phase::Route | Phase::Range | Phase::Cache => true,
            Phase::Read => failing == Some(Phase::Read),
            Phase::Admission => t.request.verb() == "DELETE",
            Phase::Replicate | Phase::Store => t.request.is_direct(),
            _ => false,
        };
        let failure =
            (failing == Some(*phase)).then(|| ending::failure(t).or_else(|| ending::watch_failure(t)));
        let summary = is_needed.then(|| summary::of(walk, *phase)).flatten();
        let state = if failure.is_some() { PhaseState::Failed } else { PhaseState::Pending };
        PhaseReport { summary, failure: failure.flatten(), ..PhaseReport::new(*phase, state) }
    };
    let mut explanation = Explanation {
        client: client_name(t).to_owned(),
        subject: subject::of(walk),
        call: call::of(walk),
        phases: walk.steps.pipeline.phases().iter().map(report).collect(),
        ..Explanation::default()
    };
    explanation.outcome = outcome::of(walk, &explanation);
    explanation
}

pub(crate) fn client_name(t: &TraceRecord) -> &str {
    match (&t.client, &t.writer) {
        (Client::Terminal(_), _) => "curl",
        (Client::Component(_), Some(writer)) => &writer.name,
        (client, _) => client.name(),
    }
}

/// Runs the cluster for a second of virtual time, so that the watch events and the backend commit that follow a
/// response have happened.
pub fn settle(world: &World) {
    let sim = world.sim();
    let deadline = sim.now() + sim::Duration::from_secs(1);
    while sim.next_event_at().is_some_and(|next| next <= deadline) {
        sim.step();
    }
}

/// Returns the traces of the requests that commands in a terminal have sent, oldest first.
pub fn user_requests(world: &World) -> Vec<TraceRecord> {
    let is_own = |t: &&TraceRecord| t.client.is_user() && !t.spans.is_empty();
    world.sim().trace().scan(sim::TraceId(0), |all| all.filter(is_own).cloned().collect())
}

/// Everything on which the explanation of one request depends. While it stays equal, so does the explanation.
#[derive(PartialEq)]
pub struct Progress {
    steps: Steps,
    /// The numbers of attributes, of payloads and of ended spans.
    recorded: [usize; 3],
    /// What has become of its write.
    fate: fate::Fate,
    /// The number of changes that its last revision has caused.
    effects: usize,
    /// Whether its command accepts its 404.
    is_expected: bool,
    /// The present state of the processes.
    conditions: Vec<protocol::explanation::Condition>,
}

impl Progress {
    /// Measures a request whose steps are `steps`.
    pub fn of(world: &World, t: &TraceRecord, steps: &Steps) -> Progress {
        let count = |f: fn(&sim::SpanRecord) -> usize| t.spans.iter().map(f).sum();
        let recorded = [
            count(|span| span.attributes.0.len()),
            count(|span| usize::from(span.has_payload())),
            count(|span| usize::from(span.end.is_some())),
        ];
        let fate = fate::Write::of(world, t).fate;
        let revision =
            |span: &sim::SpanRecord| find!(span.attributes, Attribute::Mvcc { revision, .. } => *revision);
        let revision = t.spans_of(Stage::Mvcc).rev().find_map(revision);
        let effects =
            revision.map_or(0, |revision| world.sim().journal().records().effects_of(revision).count());
        let (is_expected, conditions) = (ending::is_expected(t), conditions::present(world.into()));
        Progress { steps: steps.clone(), recorded, fate, effects, is_expected, conditions }
    }
}
