//! What a span has recorded, and where it is in its trace.

use crate::request_trace::releases_for_service;
use sim::{SpanId, SpanRecord, TraceRecord};
use trace::{Attribute, MvccResult, Stage, find};

/// The stages of one Raft proposal, in order.
pub(crate) const PROPOSAL: [Stage; 6] =
    [Stage::Propose, Stage::Append, Stage::Quorum, Stage::Commit, Stage::Apply, Stage::Mvcc];

/// Reports whether any stage on the way to the response is still running or waiting.
pub(crate) fn is_open(t: &TraceRecord) -> bool {
    t.spans.iter().any(|span| span.end.is_none() && is_main(t, span))
}

pub(crate) fn stage_of(span: &SpanRecord) -> Stage {
    span.stage.expect("steps are stages")
}

pub(crate) fn parent<'a>(t: &'a TraceRecord, span: &SpanRecord) -> Option<&'a SpanRecord> {
    t.span(span.parent?)
}

/// Returns the propose span that a span descends from, or the span itself if it is one.
pub(crate) fn proposal_of(t: &TraceRecord, span: &SpanRecord) -> Option<SpanId> {
    let mut ancestors = std::iter::successors(Some(span), |span| parent(t, span));
    ancestors.find(|span| span.stage == Some(Stage::Propose)).map(|span| span.id)
}

/// Reports whether a span is a stage on the way to the response. That excludes the later effects of a write, the grant
/// of an Event's lease, and the reads and writes of other keys, such as allocating and releasing a Service's address.
pub(crate) fn is_main(t: &TraceRecord, span: &SpanRecord) -> bool {
    let Some(stage) = span.stage else { return false };
    let is_side_call = |span: &SpanRecord| match span.stage {
        Some(Stage::Propose | Stage::TxnResponse) => {
            parent(t, span).is_some_and(|parent| parent.stage == Some(Stage::Storage))
        }
        Some(Stage::Route | Stage::Storage) => releases_for_service(t, span),
        _ => false,
    };
    let mut ancestors = std::iter::successors(parent(t, span), |span| parent(t, span));
    !is_side_call(span)
        && !ancestors.any(|ancestor| match ancestor.stage {
            Some(Stage::Mutate | Stage::Strategy | Stage::Admit) => true,
            Some(Stage::Propose) if !PROPOSAL.contains(&stage) => true,
            _ => is_side_call(ancestor),
        })
}

/// Reports whether an MVCC stage created a revision.
pub(crate) fn wrote(span: &SpanRecord) -> bool {
    find!(span.attributes, Attribute::Mvcc { result: MvccResult::Txn { .. } | MvccResult::Written, .. } => ())
        .is_some()
}

/// Reports whether a stage recorded an error, or ended without its result.
pub(crate) fn has_failed(span: &SpanRecord) -> bool {
    let attributes = &span.attributes;
    let complete = match span.stage {
        Some(Stage::ReadIndex) => {
            find!(attributes, Attribute::ReadIndexConfirmed { .. } | Attribute::SafeguardDisabled(_) => ())
                .is_some()
        }
        // The span ends without an entry if the proposal never reaches the leader.
        Some(Stage::Append) => find!(attributes, Attribute::Append { .. } => ()).is_some(),
        Some(Stage::Quorum) => find!(attributes, Attribute::QuorumReached { .. } => ()).is_some(),
        Some(Stage::Validate) => find!(attributes, Attribute::Validate { errors: 1.. } => ()).is_none(),
        Some(Stage::Authz) => find!(attributes, Attribute::Authz { allowed: false, .. } => ()).is_none(),
        _ => true,
    };
    !span.passed || !complete || attributes.error().is_some()
}

/// Returns the index of the entry that an append stage wrote.
pub(crate) fn entry_index(span: &SpanRecord) -> Option<u64> {
    find!(span.attributes, Attribute::Append { index, .. } => *index)
}
