//! The steps run forwards and finish, and each phase's state is backed by the trace.

use crate::case::Case;
use crate::verdict::Verdict;
use protocol::explanation::{Failure, Outcome, PhaseReport, PhaseState};
use protocol::query::RequestStep;
use sim::{Duration, SpanId};
use trace::{AdmissionResult, Attribute, MvccResult, Phase, Pipeline, Stage, find};

/// A request has ended when nothing has happened in it for this long, and no span is open.
const QUIET: Duration = Duration::from_millis(200);

pub fn check(case: &Case) -> Verdict {
    let (e, steps) = (case.e, &case.steps);
    let phases: Vec<_> = e.phases.iter().map(|report| report.phase).collect();
    ensure!(phases == steps.pipeline.phases(), "the phases are not those of {:?}", steps.pipeline);
    let walk = steps.passed.iter().filter(|step| step.stage != Stage::DbPage);
    let positions: Vec<_> = walk.map(|step| steps.pipeline.position(step.phase)).collect();
    // An update returns to Read, or to Admission with the object that it has just read.
    let returns = [Phase::Read, Phase::Admission].map(|phase| steps.pipeline.position(phase));
    let is_ordered =
        |pair: &[_]| pair[0] <= pair[1] || steps.pipeline == Pipeline::Update && returns.contains(&pair[1]);
    ensure!(
        positions.windows(2).all(is_ordered) && !positions.contains(&None),
        "the steps go backwards: {positions:?}"
    );

    let ended = case.t.end().is_some_and(|end| end + QUIET < case.context.sim.now());
    ensure!(steps.finished || !ended, "the request has ended, but stepping waits for {:?}", steps.next);
    ensure!(!steps.finished || e.outcome != Outcome::InProgress, "in progress after its last step");

    let in_state =
        |state| e.phases.iter().filter(move |report| report.state == state).map(|report| report.phase);
    let failed: Vec<_> = in_state(PhaseState::Failed).collect();
    // Whether a 404 is a failure is checked with its command.
    let is_accepted =
        failed.is_empty() && matches!(e.outcome, Outcome::Failed(Failure::Status { code: 404, .. }));
    ensure!(
        is_accepted || failed.len() == usize::from(e.outcome.is_failure()),
        "the failing phases are {failed:?}"
    );
    let pending: Vec<_> = in_state(PhaseState::Pending).chain(in_state(PhaseState::Undecided)).collect();
    let undecided = !steps.finished || matches!(e.outcome, Outcome::Unknown { .. });
    ensure!(undecided || pending.is_empty(), "finished, but {pending:?} is pending");
    failed.iter().try_for_each(|phase| blame(case, *phase))?;
    e.phases.iter().try_for_each(|report| state(case, report))
}

/// Checks that the failing phase is where the error arose, by the stage that has recorded it or by its status.
fn blame(case: &Case, phase: Phase) -> Verdict {
    let Some(Failure::Status { code, message, .. }) =
        case.e.phase(phase).and_then(|report| report.failure.as_ref())
    else {
        return Ok(());
    };
    let raised = |step: &&RequestStep| {
        let error = case.t.span(SpanId(step.span)).and_then(|span| span.attributes.error());
        step.failed && error.is_some_and(|error| message.contains(error))
    };
    let raising: Vec<_> = case.steps.passed.iter().filter(raised).map(|step| step.phase).collect();
    let is_stored = case.e.outcome.stored_at().is_some();
    ensure!(
        is_stored || raising.is_empty() || raising.contains(&phase),
        "{phase:?} is blamed for an error of {raising:?}"
    );
    let is_denial = |span: &sim::SpanRecord| {
        let denial =
            find!(span.attributes, Attribute::Admission { result: AdmissionResult::Denied(why), .. } => why);
        denial.is_some_and(|why| message.contains(why))
    };
    let is_denied = !is_stored && case.t.spans.iter().any(is_denial);
    ensure!(!is_denied || phase == Phase::Admission, "{phase:?} is blamed for a plugin's denial");
    if (case.steps.pipeline, phase) == (Pipeline::Update, Phase::Admission) {
        let is_outdated = *code == 409 && message.contains("the object has been modified");
        let is_missing = *code == 404 && case.t.spans_of(Stage::Storage).count() == 0 && raising.is_empty();
        let waited = *code == 504
            && case.t.spans_of(Stage::Admit).chain(case.t.spans_of(Stage::Mutate)).all(|s| s.passed);
        let has_plugin = case.t.spans.iter().any(|span| {
            find!(span.attributes, Attribute::Admission { result: AdmissionResult::Denied(_), .. } => ())
                .is_some()
        });
        ensure!(
            has_plugin || !(is_outdated || is_missing || waited),
            "Admission is blamed for an error of Read"
        );
    }
    Ok(())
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
        Phase::Client => false,
        Phase::Read => succeeded(&[Stage::Route]),
        Phase::Admission => {
            let stages = [Stage::Decode, Stage::Mutate, Stage::Admit, Stage::Route, Stage::Strategy];
            stages.iter().flat_map(|stage| case.t.spans_of(*stage)).any(|span| span.passed)
        }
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
        _ => case.steps.passed.iter().any(|step| step.phase == *phase && !step.failed),
    };
    ensure!(!needed || *state != PhaseState::Unused, "{phase:?} is unused, but it ran");
    if (*phase, *state) == (Phase::Request, PhaseState::Failed) {
        let later = [Stage::Strategy, Stage::Route, Stage::Propose, Stage::ReadIndex, Stage::Range];
        // A member that was paused reads the request after its client has given up.
        let in_time = |span: &&sim::SpanRecord| case.response().is_none_or(|response| span.id < response.id);
        let mut spans = later.iter().flat_map(|stage| case.t.spans_of(*stage)).filter(in_time);
        ensure!(spans.next().is_none(), "Request failed, but a later phase began");
    }
    let precedes_the_write = !matches!(phase, Phase::Respond | Phase::Notify);
    ensure!(!(stored && precedes_the_write && *state == PhaseState::Failed), "stored, but {phase:?} failed");
    Ok(())
}
