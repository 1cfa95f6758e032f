//! The steps run forwards and finish, and each phase's state is backed by the trace.

use crate::{Case, Verdict};
use protocol::explanation::{Outcome, PhaseReport, PhaseState};
use sim::Duration;
use trace::{Attribute, MvccResult, Phase, Stage, find};

/// A request has ended when nothing has happened in it for this long, and no span is open.
const QUIET: Duration = Duration::from_millis(200);

pub fn check(case: &Case) -> Verdict {
    let (e, steps) = (case.e, &case.steps);
    let phases: Vec<_> = e.phases.iter().map(|report| report.phase).collect();
    ensure!(phases == steps.pipeline.phases(), "the phases are not those of {:?}", steps.pipeline);
    let walk = steps.passed.iter().filter(|step| step.stage != Stage::DbPage);
    let positions: Vec<_> = walk.map(|step| steps.pipeline.position(step.phase)).collect();
    ensure!(positions.is_sorted() && !positions.contains(&None), "the steps go backwards: {positions:?}");

    let ended = case.t.end().is_some_and(|end| end + QUIET < case.context.sim.now());
    ensure!(steps.finished || !ended, "the request has ended, but stepping waits for {:?}", steps.next);
    ensure!(!steps.finished || e.outcome != Outcome::InProgress, "in progress after its last step");

    let in_state =
        |state| e.phases.iter().filter(move |report| report.state == state).map(|report| report.phase);
    let failed: Vec<_> = in_state(PhaseState::Failed).collect();
    ensure!(failed.len() == usize::from(e.outcome.is_failure()), "the failing phases are {failed:?}");
    let pending: Vec<_> = in_state(PhaseState::Pending).collect();
    let undecided = !steps.finished || matches!(e.outcome, Outcome::Unknown { .. });
    ensure!(undecided || pending.is_empty(), "finished, but {pending:?} is pending");
    e.phases.iter().try_for_each(|report| state(case, report))
}

fn state(case: &Case, report: &PhaseReport) -> Verdict {
    let PhaseReport { phase, state, failure, .. } = report;
    ensure!(failure.is_some() == (*state == PhaseState::Failed), "{phase:?} is {state:?}, with {failure:?}");
    let succeeded = |stages: &[Stage]| {
        let mut spans = stages.iter().flat_map(|stage| case.t.spans_of(*stage));
        spans.any(|span| span.passed && span.attributes.error().is_none())
    };
    let shown = match phase {
        Phase::Request => succeeded(&[Stage::Http, Stage::Etcdctl]),
        Phase::Admission => succeeded(&[Stage::Mutate, Stage::Admit, Stage::Route, Stage::Strategy]),
        Phase::Key => case.t.spans_of(Stage::Storage).any(|span| span.passed),
        Phase::Encode => succeeded(&[Stage::Codec]),
        Phase::Encrypt => succeeded(&[Stage::Transformer]),
        Phase::Replicate => succeeded(&[Stage::Commit, Stage::Apply]),
        Phase::Store => case.t.spans_of(Stage::Mvcc).any(|span| {
            find!(span.attributes, Attribute::Mvcc { result: MvccResult::Failed(_), .. } => ()).is_none()
        }),
        Phase::Respond => (case.response().is_some() || case.status().is_some()) && case.is_delivered(),
        Phase::Notify => succeeded(&[Stage::EtcdWatch]),
        Phase::Route => case.t.spans_of(Stage::Route).any(|span| span.passed),
        Phase::ReadIndex => succeeded(&[Stage::ReadIndex]),
        Phase::Range => succeeded(&[Stage::Range]),
        Phase::Decrypt => succeeded(&[Stage::Decrypt]),
        Phase::Decode => succeeded(&[Stage::Deserialize]),
        Phase::Cache => succeeded(&[Stage::CacheRead, Stage::CacheWait]),
    };
    ensure!(shown || *state != PhaseState::Done, "{phase:?} is done, but the trace does not show it");

    let stored = case.e.outcome.stored_at().is_some() && case.steps.finished;
    let needed = match phase {
        Phase::Request => true,
        Phase::Replicate | Phase::Store => stored,
        Phase::Respond => case.status().is_some() && case.steps.finished && case.is_delivered(),
        _ => false,
    };
    ensure!(!needed || *state != PhaseState::Unused, "{phase:?} is unused, but it ran");
    if (*phase, *state) == (Phase::Request, PhaseState::Failed) {
        let call = case.t.spans_of(Stage::Etcdctl).next_back().map(|call| call.id);
        let later = [Stage::Mutate, Stage::Route, Stage::Propose, Stage::ReadIndex, Stage::Range];
        // A member that was paused reads the request after its client has given up.
        let in_time = |span: &&sim::SpanRecord| case.response().is_none_or(|response| span.id < response.id);
        let mut spans = later.iter().flat_map(|stage| case.t.spans_of(*stage)).filter(in_time);
        ensure!(
            !spans.any(|span| call.is_none() || span.parent == call),
            "Request failed, but a later phase began"
        );
    }
    let precedes_the_write = !matches!(phase, Phase::Respond | Phase::Notify);
    ensure!(!(stored && precedes_the_write && *state == PhaseState::Failed), "stored, but {phase:?} failed");
    Ok(())
}
