//! Groups steps into the phases of their pipeline.
//!
//! An update's steps follow its route, which can lead back to Read:
//!
//! ```text
//!   Request │ Read │ Admission │ Encode │ … │ Store (conflict) ║ Read │ Admission │ … │ Store │ Respond
//!                          attempt 1                           ║            attempt 2
//! ```
//!
//! Any other request passes each phase once. What does not fit, such as the pages of a list, is folded into the phase
//! in which it starts again.

use crate::spans::{has_failed, stage_of, wrote};
use sim::SpanRecord;
use trace::{AdmissionResult, Attribute, Phase, Pipeline, Stage, StorageOp, StrategyStep, find};

/// The number of an update's earlier attempts that keep their phases. Those before are part of the first Read.
const MAX_EARLIER_ATTEMPTS: usize = 3;

/// Returns the phase of a stage on the way to the response, when the step before it is in `previous`.
fn of_stage(pipeline: Pipeline, stage: Stage, previous: Option<Phase>) -> Phase {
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

/// Returns the phase of the stage that follows `line`, whose spans are in `phases`.
pub(crate) fn of_next(pipeline: Pipeline, stage: Stage, line: &[&SpanRecord], phases: &[Phase]) -> Phase {
    let previous = phases.last().copied();
    if pipeline != Pipeline::Update {
        return of_stage(pipeline, stage, previous);
    }
    match stage {
        Stage::Route | Stage::CacheWait | Stage::CacheRead | Stage::ReadIndex | Stage::Range => Phase::Read,
        Stage::Decrypt | Stage::Deserialize => Phase::Read,
        // A deletion has no object to mutate, and its handler calls the plugins before it reads.
        Stage::Mutate if previous == Some(Phase::Request) => Phase::Request,
        // The storage stage opens the next phase. Only a strategy gives it an object to encode.
        Stage::Storage => {
            let mut since_read =
                line.iter().zip(phases).rev().take_while(|(_, phase)| **phase != Phase::Read);
            let encodes = since_read.any(|(span, _)| span.stage == Some(Stage::Strategy));
            if encodes { Phase::Encode } else { Phase::Replicate }
        }
        _ => of_stage(pipeline, stage, previous),
    }
}

/// Returns the phase of each span of an update's main line, and the index at which each later attempt begins.
fn of_update(line: &[&SpanRecord], over: bool) -> (Vec<Phase>, Vec<usize>) {
    let (mut phases, mut retries) = (Vec::with_capacity(line.len()), Vec::new());
    for (i, span) in line.iter().enumerate() {
        let decided = find!(span.attributes,
            Attribute::Strategy(StrategyStep::Conflict { .. }) => Phase::Read,
            Attribute::Admission { result: AdmissionResult::Denied(_), .. } => Phase::Admission,
            Attribute::Storage(StorageOp::Delete { .. }) => Phase::Replicate,
        );
        let phase = match decided {
            Some(phase) => phase,
            None if span.stage == Some(Stage::Mutate) && has_failed(span) => Phase::Admission,
            None => of_next(Pipeline::Update, stage_of(span), &line[..i], &phases),
        };
        if phases.last() == Some(&Phase::Store) && !matches!(phase, Phase::Store | Phase::Respond) {
            retries.push(i);
        }
        phases.push(phase);
    }
    // A request with several transactions is described by the last that wrote, if the others found nothing to do.
    if let Some(written) = line.iter().rposition(|span| wrote(span)).filter(|_| over) {
        let later = retries.split_off(retries.partition_point(|start| *start <= written));
        later.first().into_iter().for_each(|start| phases[*start..].fill(Phase::Respond));
    }
    let folded = retries.drain(..retries.len().saturating_sub(MAX_EARLIER_ATTEMPTS)).next_back();
    for phase in phases[..folded.unwrap_or(0)].iter_mut().filter(|phase| **phase != Phase::Request) {
        *phase = Phase::Read;
    }
    (phases, retries)
}

/// Returns the phase of each span of the main line, and [`Steps::retries`](protocol::query::Steps::retries). `over` is
/// whether the line is complete.
pub(crate) fn assign(pipeline: Pipeline, line: &[&SpanRecord], over: bool) -> (Vec<Phase>, Vec<usize>) {
    match pipeline {
        Pipeline::Update => of_update(line, over),
        _ => (folded(pipeline, line, over), Vec::new()),
    }
}

fn folded(pipeline: Pipeline, line: &[&SpanRecord], over: bool) -> Vec<Phase> {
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
