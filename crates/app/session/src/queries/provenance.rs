//! Who put a field into an object: read off the trace of the request that wrote it.
//!
//! The manifest's own leaves are the person's; what a stage added or changed is that stage's: *default* sets the
//! version's defaults, *mutate* is admission, *strategy* is the server. What no trace tells is read off the object itself:
//! the last-applied annotation holds what was applied. Anything else is not tracked, and says so.

use super::requests;
use apimachinery::codec::spans::{FieldSpan, json_spans};
use apimachinery::json::Json;
use protocol::window::{Change, Origin};
use sim::{SpanRecord, Stage, TraceRecord};
use std::collections::BTreeMap;

const LAST_APPLIED: &str = "metadata.annotations[\"kubectl.kubernetes.io/last-applied-configuration\"]";

/// Origins of leaves by path.
#[derive(Clone, Debug, Default)]
pub(super) struct Provenance(BTreeMap<String, Origin>);

/// Leaves of a JSON text: path and text.
fn leaves(json: &[u8]) -> BTreeMap<String, String> {
    let spans = json_spans(json).unwrap_or_default();
    let leaf = |(i, s): (usize, &FieldSpan)| {
        let leaf = spans.get(i + 1).is_none_or(|n| n.depth <= s.depth);
        (leaf && !s.path.is_empty()).then(|| (s.path.clone(), super::anatomy::text(&json[s.value.clone()])))
    };
    spans.iter().enumerate().filter_map(leaf).collect()
}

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

/// Field by field, what is different in two objects in JSON.
pub(super) fn differences(before: &[u8], after: &[u8], from: &Provenance) -> Vec<Change> {
    let (old, new) = (leaves(before), leaves(after));
    let mut paths: Vec<&String> = old.keys().chain(new.keys()).collect();
    paths.sort_unstable();
    paths.dedup();
    let change = |p: &String| {
        let (a, b) = (old.get(p), new.get(p));
        (a != b).then(|| Change {
            path: p.clone(),
            before: a.cloned(),
            after: b.cloned(),
            origin: from.of(p, ""),
        })
    };
    paths.into_iter().filter_map(change).collect()
}

impl Provenance {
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
                out.mark(&json, requests::by_person(t));
            }
            let (Some(before), Some(after)) = (s.before(), s.after()) else { continue };
            if after.first() == Some(&b'{') && stage != Stage::Answer && stage != Stage::ClientTxn {
                last = Some(after.clone());
            }
            let Some(origin) = origin_of(stage).filter(|_| before != after) else { continue };
            let old = leaves(before);
            for (path, value) in leaves(after) {
                if old.get(&path) != Some(&value) {
                    out.0.entry(path).or_insert(origin);
                }
            }
        }
        if let Some(json) = last.and_then(|b| Json::parse(&b).ok()) {
            out.applied(&json);
        }
        out
    }

    /// What an object tells by itself.
    pub(super) fn of_object(json: &Json) -> Provenance {
        let mut out = Provenance::default();
        out.applied(json);
        out
    }

    /// A manifest that was only written yet: all of it is the person's.
    pub(super) fn all_yours(json: &Json) -> Provenance {
        let mut out = Provenance::default();
        out.mark(json, true);
        out
    }

    /// The annotation that kubectl apply leaves holds the manifest.
    fn applied(&mut self, json: &Json) {
        let text = json.str_at(LAST_APPLIED);
        if let Ok(manifest) = Json::parse(text.as_bytes()) {
            self.mark(&manifest, true);
        }
    }

    /// What was sent is the person's; a controller reports a status, and hands on what the person wrote.
    fn mark(&mut self, json: &Json, by_person: bool) {
        let text = json.to_text();
        for path in leaves(text.as_bytes()).into_keys() {
            if by_person || self.of(&path, "") == Origin::Unknown {
                self.0.entry(path).or_insert(Origin::You);
            }
        }
    }

    /// The origin of a field; `label` names the envelope's parts, which have no path.
    pub(super) fn of(&self, path: &str, label: &str) -> Origin {
        if path.is_empty() {
            return if label.is_empty() { Origin::Unknown } else { Origin::Envelope };
        }
        if path.starts_with("metadata.managedFields") {
            return Origin::ManagedFields;
        }
        if path.starts_with(LAST_APPLIED) {
            return Origin::Annotation;
        }
        // A protobuf message may lie below what is one leaf in JSON (a time, a quantity).
        let mut p = path;
        loop {
            if let Some(o) = self.0.get(p) {
                return *o;
            }
            match p.rfind(['.', '[']) {
                Some(i) => p = &p[..i],
                None => break,
            }
        }
        let system = ["uid", "creationTimestamp", "generation", "resourceVersion", "deletionTimestamp"];
        match path.strip_prefix("metadata.") {
            Some(m) if system.iter().any(|s| m.starts_with(s)) => Origin::System,
            _ if path == "apiVersion" || path == "kind" => Origin::Envelope,
            _ if path.starts_with("status") => Origin::Status,
            _ => Origin::Unknown,
        }
    }
}
