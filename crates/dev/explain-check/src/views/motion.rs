//! Every token is a message or a stage of the trace, and its receiver changes only after it has arrived.

use super::{Evidence, Screens};
use crate::verdict::Verdict;
use base64::prelude::{BASE64_STANDARD_NO_PAD, Engine};
use page_state::stepper::{Cursor, Screen};
use page_state::views::overview::diagram::{Ack, Diagram, Wire};
use page_state::views::overview::motion::{Frame, Hop, frames};
use protocol::explanation::SampleValue;
use protocol::query::Path;
use sim::{TraceId, TraceRecord};
use trace::{Attribute, Phase, Stage, find};

pub fn check(evidence: &Evidence, screens: &Screens) -> Verdict {
    let Some((path, _)) = screens.requests.first() else { return Ok(()) };
    let Some(t) = evidence.world.sim().trace().get(TraceId(path.request.trace)) else { return Ok(()) };
    let at = |step| {
        Diagram::of(path, &screens.cluster, Cursor { step, screen: Screen::Disk, ..Cursor::default() }, false)
    };
    for frame in frames(&at(None), &at(path.steps.passed.len().checked_sub(1))) {
        for hop in &frame.hops {
            ensure!(is_recorded(&t, path, &frame, *hop), "{hop:?} is not in the trace of {}", t.request);
            let is_early = match *hop {
                Hop::ToLeader(row) | Hop::ToFollower { row, .. } => {
                    frame.diagram.rows[row].ack != Ack::Pending
                }
                Hop::Apply(row) => frame.diagram.rows[row].revision.is_some(),
                _ => false,
            };
            ensure!(!is_early, "the effect of {hop:?} precedes it");
        }
    }
    let payloads = || t.spans.iter().flat_map(|span| span.input().into_iter().chain(span.output()));
    for sample in path.explanation.samples.iter().filter_map(|(_, samples)| samples.first()) {
        let bytes = match &sample.value {
            SampleValue::Text(text) | SampleValue::Base64(text) => text.trim_end_matches('…').as_bytes(),
            SampleValue::Encoded(bytes) | SampleValue::Encrypted(bytes) => bytes,
        };
        // The trace has an object in memory as JSON, with base64. Its last digit depends on the next byte.
        let base64 = BASE64_STANDARD_NO_PAD.encode(bytes);
        let occurs = |bytes: &[u8]| {
            bytes.is_empty()
                || payloads().any(|payload| payload.windows(bytes.len()).any(|part| part == bytes))
        };
        ensure!(
            occurs(bytes) || occurs(&base64.as_bytes()[..base64.len() - 1]),
            "{sample:?} is in no payload of {}",
            t.request
        );
    }
    Ok(())
}

fn is_recorded(t: &TraceRecord, path: &Path, frame: &Frame, hop: Hop) -> bool {
    use Stage::*;
    let name = |row: usize| &frame.diagram.rows[row].look.name;
    let ran = |stages: &[Stage], row: Option<usize>| {
        stages
            .iter()
            .flat_map(|stage| t.spans_of(*stage))
            .any(|span| row.is_none_or(|row| *span.process == **name(row)))
    };
    let quorums = || {
        t.spans.iter().filter_map(
            |span| find!(span.attributes, Attribute::Acknowledged { members, voters } => (members, voters)),
        )
    };
    let acknowledged = |row| quorums().any(|(members, _)| members.contains(name(row)));
    let position = |phase: Phase| path.steps.pipeline.position(phase);
    match hop {
        Hop::Apply(row) => ran(&[Mvcc, Range], Some(row)),
        Hop::ToLeader(row) | Hop::ToFollower { row, .. } => {
            ran(&[Append, ReadIndex], Some(row))
                || acknowledged(row)
                || path.lost.iter().any(|(_, to)| to == name(row))
        }
        Hop::Along(wire) => match wire {
            Wire::Enter => path.steps.pipeline.is_direct() || ran(&[Kubectl, Http], None),
            // A request passes through the phases that it skips.
            Wire::Next(_, to) => path.steps.passed.iter().any(|step| position(step.phase) >= position(to)),
            Wire::ToEtcd(..) => ran(&[ClientTxn, Propose, ReadIndex, Range, TxnResponse, EtcdWatch], None),
            Wire::FromEtcd(_) => ran(&[Range, TxnResponse, EtcdWatch], None),
            Wire::Return(_) | Wire::Leave => ran(&[Response], None) || path.request.outcome.is_some(),
            Wire::Event => ran(&[EtcdWatch], None),
            Wire::FromCache => ran(&[Route], None),
            Wire::Fetched => ran(&[Range], None),
            Wire::Fetching => ran(&[Route, ReadIndex, Range], None),
            Wire::Retry => ran(&[Mvcc], None),
            Wire::ToCache => ran(&[WatchCache], None),
            Wire::ToWatchers => {
                ran(if path.steps.pipeline.is_direct() { &[EtcdWatch] } else { &[Watcher] }, None)
            }
        },
    }
}
