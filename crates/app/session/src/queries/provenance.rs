//! Derives the origin of each field from the trace of the request that wrote the object.

use super::requests;
use apimachinery::json::Json;
use inspect::provenance::{Provenance, differences};
use protocol::query::{Change, Origin};
use sim::{SpanRecord, Stage, TraceRecord};

/// What a stage's additions are.
fn origin_of(stage: Stage) -> Option<Origin> {
    match stage {
        Stage::Default => Some(Origin::Defaults),
        Stage::Mutate => Some(Origin::Admission),
        Stage::Strategy | Stage::Storage | Stage::Convert => Some(Origin::System),
        _ => None,
    }
}

/// Field by field, what a stage changed; empty unless both sides are objects in JSON.
pub(super) fn changes(s: &SpanRecord, from: &Provenance) -> Vec<Change> {
    let (Some(before), Some(after)) = (s.before(), s.after()) else { return Vec::new() };
    if before == after || before.first() != Some(&b'{') || after.first() != Some(&b'{') {
        return Vec::new();
    }
    differences(before, after, from)
}

/// What a trace tells.
pub(super) fn of_trace(t: &TraceRecord) -> Provenance {
    let mut out = Provenance::default();
    let mut last = None;
    for s in &t.spans {
        let Some(stage) = s.stage else { continue };
        if stage == Stage::Kubectl
            && let Some(text) = s.before().filter(|b| !b.is_empty())
            && let Ok(json) = apimachinery::yaml::to_json(text)
        {
            out.mark_sent(&json, requests::by_person(t));
        }
        let (Some(before), Some(after)) = (s.before(), s.after()) else { continue };
        if after.first() == Some(&b'{') && stage != Stage::Answer && stage != Stage::ClientTxn {
            last = Some(after.clone());
        }
        let Some(origin) = origin_of(stage).filter(|_| before != after) else { continue };
        out.mark_changed(before, after, origin);
    }
    if let Some(json) = last.and_then(|b| Json::parse(&b).ok()) {
        out.mark_last_applied(&json);
    }
    out
}
