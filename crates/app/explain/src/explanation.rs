//! Assembles the [`Explanation`] of a request from its parts.

use crate::request_trace::client_name;
use crate::walk::Walk;
use crate::{Context, call, conditions, ending, fate, messages, outcome, subject, summary};
use cluster::World;
use protocol::explanation::{DiskSummary, Explanation, Outcome, PhaseReport, PhaseState};
use protocol::query::Steps;
use sim::TraceRecord;
use trace::{Attribute, Phase, Stage, find};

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
        followed: summary::followed::path(walk).map(str::to_owned),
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
            _ => report.state = phase_state(walk, report.phase, undecided),
        }
    }
    explanation.messages = messages::of(walk, &explanation);
    explanation.samples = summary::samples::of(walk, &explanation);
    explanation.members = messages::members(walk, &explanation);
    explanation.processes = conditions::histories(walk, &explanation.members);
    explanation
}

/// Returns the state of a phase that has not made the request fail. `undecided` is whether etcd may still apply it.
fn phase_state(walk: &Walk, phase: Phase, undecided: bool) -> PhaseState {
    let steps = &walk.steps;
    let position = |phase| steps.pipeline.position(phase);
    let reached = walk.attempt_steps().map(|(_, step)| (step.stage, step.phase)).chain(steps.next);
    let mut later = reached.filter(|(stage, _)| *stage != Stage::DbPage).map(|(_, other)| position(other));
    let left = later.any(|other| other > position(phase))
        || steps.finished
        || walk.is_earlier()
        || steps.next.is_some_and(|(stage, _)| stage == Stage::DbPage);
    let complete = match phase {
        Phase::Replicate => {
            walk.caused(Stage::Commit).chain(walk.caused(Stage::Apply)).any(|span| span.passed)
        }
        Phase::Store => walk.last(phase, Stage::Mvcc).is_some_and(|span| span.passed),
        // What an API server makes of the event does not concern the request that caused it.
        Phase::Notify => walk.step(phase, Stage::EtcdWatch).is_some_and(|step| !steps.passed[step].failed),
        // The request has survived an objection that was based on a cached object, or has failed later.
        Phase::Read | Phase::Admission => walk.spans(phase).any(|span| span.passed),
        _ => walk.last_step(phase).is_some_and(|step| !steps.passed[step].failed),
    };
    match phase {
        Phase::Respond if !ending::is_delivered(walk.t) => PhaseState::Unused,
        _ if complete && left => PhaseState::Done,
        // The response ends its phase even while the next step is unknown.
        Phase::Respond if walk.last(phase, Stage::Response).is_some() => PhaseState::Done,
        // An endpoint without objects, such as `/version`, has no response stage.
        Phase::Respond if left && ending::handled(walk.t).is_some() => PhaseState::Done,
        Phase::Replicate | Phase::Store | Phase::Notify if undecided => PhaseState::Undecided,
        _ if left => PhaseState::Unused,
        _ => PhaseState::Pending,
    }
}

/// Explains a request only as far as its outcome needs, which takes a small part of the time. It does not use the
/// recorder.
pub(crate) fn explain_outcome(walk: &Walk) -> Explanation {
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

/// Everything on which the explanation of one request depends. While it stays equal, so does the explanation.
#[derive(PartialEq)]
pub(crate) struct Progress {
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
