//! Derives the origin of each field from the trace of the request that wrote the object.

use apimachinery::json::Json;
use inspect::provenance::{Provenance, differences};
use protocol::query::{Change, Origin};
use sim::{SpanRecord, TraceRecord};
use trace::{Attribute, Stage, find};

/// Returns the origin of the fields that a stage sets.
fn origin_of(stage: Stage) -> Option<Origin> {
    match stage {
        Stage::Default => Some(Origin::Defaults),
        Stage::Mutate => Some(Origin::Admission),
        Stage::Strategy | Stage::Storage | Stage::Convert => Some(Origin::System),
        _ => None,
    }
}

/// Returns the fields that a stage changed; none unless its input and output are objects.
pub fn changes(s: &SpanRecord, from: &Provenance) -> Vec<Change> {
    let (Some(before), Some(after)) = (s.input(), s.output()) else { return Vec::new() };
    if s.stage == Some(Stage::Deserialize) {
        return changes_on_read(before, after, from);
    }
    if before == after || before.first() != Some(&b'{') || after.first() != Some(&b'{') {
        return Vec::new();
    }
    differences(before, after, from)
}

/// Returns how an object differs from its stored value: by defaulting, pruning, conversion and its resourceVersion.
fn changes_on_read(stored: &[u8], object: &[u8], from: &Provenance) -> Vec<Change> {
    let Ok(Some(stored)) = inspect::object_json(stored) else { return Vec::new() };
    let mut changes = differences(&stored.to_vec(), object, from);
    let converted = changes.iter().any(|change| change.path == "apiVersion");
    for change in changes.iter_mut().filter(|change| !change.path.starts_with("metadata.")) {
        change.origin = if change.before.is_none() && !converted { Origin::Defaults } else { Origin::System };
    }
    changes
}

/// Attributes each field to the manifest or to the first stage that set it.
pub fn of_trace(t: &TraceRecord) -> Provenance {
    let mut out = Provenance::default();
    let mut last = None;
    // `kubectl create secret` and similar commands build the object from their arguments, and curl has no manifest.
    let generated = t.client.is_user()
        && t.request.verb() == "POST"
        && t.spans_of(Stage::Kubectl).all(|s| s.input().is_none_or(|b| b.is_empty()));
    for s in &t.spans {
        let Some(stage) = s.stage else { continue };
        if stage == Stage::Kubectl
            && let Some(text) = s.input().filter(|b| !b.is_empty())
            && let Ok(json) = apimachinery::yaml::to_json(text)
        {
            out.mark_sent(&json, t.client.is_user());
        }
        let (Some(before), Some(after)) = (s.input(), s.output()) else { continue };
        if let Some(mut object) =
            (generated && stage == Stage::Decode).then(|| Json::parse(after).ok()).flatten()
        {
            object.remove_at("status");
            out.mark_sent(&object, true);
        }
        if after.first() == Some(&b'{') && stage != Stage::Response && stage != Stage::ClientTxn {
            last = Some(after.clone());
        }
        let patched = t.client.is_user() && find!(s.attributes, Attribute::Patch(_) => ()).is_some();
        let origin = if patched { Some(Origin::User) } else { origin_of(stage) };
        let Some(origin) = origin.filter(|_| before != after) else { continue };
        out.mark_changed(before, after, origin);
    }
    if let Some(json) = last.and_then(|b| Json::parse(&b).ok()) {
        out.mark_last_applied(&json);
    }
    out
}
