//! Groups steps into the phases of their pipeline, and decides each phase's state.
//!
//! A request passes each phase once, so that its picture keeps its shape. What does not fit is folded:
//!
//! ```text
//!   request │ read  mutate  storage … mvcc (conflict)  read  mutate │ storage │ codec │ … │ response
//!   Request │                      Admission                        │   Key   │ Encode│ … │ Respond
//! ```
//!
//! A write's reads belong to the phase that needs them. When a stage returns to an earlier phase, a new attempt has
//! begun, and the previous one becomes part of that phase.

use crate::ending;
use crate::steps::{stage_of, wrote};
use crate::walk::Walk;
use protocol::explanation::PhaseState;
use protocol::query::Pipeline;
use sim::SpanRecord;
use trace::{Phase, Stage};

/// Returns the phase of a stage on the way to the response, when the step before it is in `previous`.
pub(crate) fn of_stage(pipeline: Pipeline, stage: Stage, previous: Option<Phase>) -> Phase {
    let previous = previous.unwrap_or_default();
    let phase = match stage {
        Stage::Kubectl | Stage::Etcdctl | Stage::Http | Stage::Authn | Stage::Authz => Phase::Request,
        // A patch is applied after the read, once per attempt.
        Stage::Decode | Stage::Default if previous == Phase::Request => Phase::Request,
        Stage::Decode | Stage::Default | Stage::Mutate | Stage::Strategy | Stage::Validate | Stage::Admit => {
            Phase::Admission
        }
        Stage::Route => Phase::Route,
        Stage::CacheWait | Stage::CacheRead => Phase::Cache,
        Stage::ReadIndex => Phase::ReadIndex,
        Stage::Range => Phase::Range,
        Stage::Decrypt => Phase::Decrypt,
        Stage::Deserialize => Phase::Decode,
        Stage::Storage => Phase::Key,
        Stage::Convert | Stage::Codec => Phase::Encode,
        Stage::Transformer => Phase::Encrypt,
        Stage::ClientTxn | Stage::Propose | Stage::Append | Stage::Quorum | Stage::Commit => Phase::Replicate,
        Stage::Apply | Stage::Mvcc | Stage::DbPage => Phase::Store,
        Stage::TxnResponse if previous == Phase::Store => Phase::Store,
        Stage::TxnResponse | Stage::Response => Phase::Respond,
        Stage::EtcdWatch | Stage::Reflector | Stage::WatchCache | Stage::Watcher => Phase::Notify,
    };
    match pipeline.position(phase) {
        Some(_) => phase,
        None if previous == Phase::Request && !pipeline.is_direct() => pipeline.phases()[1],
        None => previous,
    }
}

/// Returns the phase of each span of the main line. `over` is whether the line is complete.
pub(crate) fn assign(pipeline: Pipeline, line: &[&SpanRecord], over: bool) -> Vec<Phase> {
    let mut phases: Vec<Phase> = Vec::with_capacity(line.len());
    let mut attempts = vec![0];
    for (i, span) in line.iter().enumerate() {
        let previous = phases.last().copied();
        let phase = of_stage(pipeline, stage_of(span), previous);
        if previous.is_some_and(|previous| pipeline.position(phase) < pipeline.position(previous)) {
            attempts.push(i);
        }
        phases.push(phase);
    }
    // A request with several transactions is described by the last that wrote, if the others found nothing to do.
    let written = line.iter().rposition(|span| wrote(span)).filter(|_| over);
    let shown =
        attempts.iter().rposition(|start| written.is_none_or(|written| *start <= written)).unwrap_or(0);
    let folded = pipeline.phases()[1];
    for phase in phases[..attempts[shown]].iter_mut().filter(|phase| **phase != Phase::Request) {
        *phase = folded;
    }
    if let Some(later) = attempts.get(shown + 1) {
        phases[*later..].fill(Phase::Respond);
    }
    phases
}

/// Returns the state of a phase that has not made the request fail. `undecided` is whether etcd may still apply it.
pub(crate) fn state(walk: &Walk, phase: Phase, undecided: bool) -> PhaseState {
    let steps = &walk.steps;
    let position = |phase| steps.pipeline.position(phase);
    let reached = steps.passed.iter().map(|step| (step.stage, step.phase)).chain(steps.next);
    let mut later = reached.filter(|(stage, _)| *stage != Stage::DbPage).map(|(_, other)| position(other));
    let left = later.any(|other| other > position(phase))
        || steps.finished
        || steps.next.is_some_and(|(stage, _)| stage == Stage::DbPage);
    let complete = match phase {
        Phase::Replicate => {
            walk.caused(Stage::Commit).chain(walk.caused(Stage::Apply)).any(|span| span.passed)
        }
        Phase::Store => walk.last(phase, Stage::Mvcc).is_some_and(|span| span.passed),
        // What an API server makes of the event does not concern the request that caused it.
        Phase::Notify => walk.step(phase, Stage::EtcdWatch).is_some_and(|step| !steps.passed[step].failed),
        _ => walk.last_step(phase).is_some_and(|step| !steps.passed[step].failed),
    };
    match phase {
        Phase::Respond if !ending::is_delivered(walk.t) => PhaseState::Unused,
        _ if complete && left => PhaseState::Done,
        // The response ends its phase even while the next step is unknown.
        Phase::Respond if walk.last(phase, Stage::Response).is_some() => PhaseState::Done,
        // An endpoint without objects, such as `/version`, has no response stage.
        Phase::Respond if left && ending::handled(walk.t).is_some() => PhaseState::Done,
        Phase::Replicate | Phase::Store | Phase::Notify if undecided => PhaseState::Pending,
        _ if left => PhaseState::Unused,
        _ => PhaseState::Pending,
    }
}
