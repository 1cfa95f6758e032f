//! Tracks who set each field of an object: the user, defaulting, admission or the server.
//!
//! Origins are marked from a request's trace, or recovered from the last-applied annotation. Unmarked fields are
//! classified by their path, or reported as [`Origin::Unknown`].

use crate::elide::{self, MAX_DISPLAYED, unquoted};
use apimachinery::codec::spans::{FieldSpan, json_spans};
use apimachinery::json::Json;
use collect::CollectTree;
use indexmap::IndexMap;
use protocol::query::{Change, Origin};
use std::collections::BTreeMap;

/// The path of the annotation in which `kubectl apply` keeps the manifest.
pub const LAST_APPLIED: &str = "metadata.annotations[\"kubectl.kubernetes.io/last-applied-configuration\"]";

/// Origins of leaves by path.
#[derive(Clone, Debug, Default)]
pub struct Provenance(IndexMap<String, Origin>);

/// Returns the JSON text of each leaf in a document, by path.
pub fn leaves(json: &[u8]) -> BTreeMap<String, &[u8]> {
    let spans = json_spans(json).unwrap_or_default();
    let leaf = |(i, s): (usize, &FieldSpan)| {
        let leaf = spans.get(i + 1).is_none_or(|n| n.depth <= s.depth);
        (leaf && !s.path.is_empty()).then(|| (s.path.clone(), &json[s.value.clone()]))
    };
    spans.iter().enumerate().filter_map(leaf).collect_tree()
}

/// Returns the leaves that differ between two JSON objects.
pub fn differences(before: &[u8], after: &[u8], from: &Provenance) -> Vec<Change> {
    let (old, new) = (leaves(before), leaves(after));
    let mut paths: Vec<&String> = old.keys().chain(new.keys()).collect();
    paths.sort_unstable();
    paths.dedup();
    let shown = |json: &[u8], other: Option<&[u8]>| {
        let text =
            elide::common_start(&unquoted(json), &other.map(unquoted).unwrap_or_default(), MAX_DISPLAYED);
        text.chars().take(MAX_DISPLAYED).collect()
    };
    let change = |p: &String| {
        let (a, b) = (old.get(p).map(|json| &json[..]), new.get(p).map(|json| &json[..]));
        (a != b).then(|| Change {
            path: p.clone(),
            before: a.map(|text| shown(text, b)),
            after: b.map(|text| shown(text, a)),
            origin: from.of(p, ""),
        })
    };
    paths.into_iter().filter_map(change).collect()
}

impl Provenance {
    /// Derives origins from the object alone, without a trace.
    pub fn of_object(json: &Json) -> Provenance {
        let mut out = Provenance::default();
        out.mark_last_applied(json);
        out
    }

    /// Attributes the fields in kubectl's last-applied annotation to the user.
    pub fn mark_last_applied(&mut self, json: &Json) {
        let text = json.str_at(LAST_APPLIED);
        if let Ok(manifest) = Json::parse(text.as_bytes()) {
            self.mark_sent(&manifest, true);
        }
    }

    /// Attributes the fields of a request body to the user. In a controller's request, status and system
    /// fields keep their own origin.
    pub fn mark_sent(&mut self, json: &Json, by_user: bool) {
        let text = json.to_text();
        for path in leaves(text.as_bytes()).into_keys() {
            if by_user || self.of(&path, "") == Origin::Unknown {
                // The API server moves a Secret's `stringData` into `data`.
                if let Some(key) = path.strip_prefix("stringData") {
                    self.0.entry(format!("data{key}")).or_insert(Origin::User);
                }
                self.0.entry(path).or_insert(Origin::User);
            }
        }
    }

    /// Attributes to `origin` the unmarked leaves that were added or changed between two JSON objects.
    pub fn mark_changed(&mut self, before: &[u8], after: &[u8], origin: Origin) {
        let old = leaves(before);
        for (path, value) in leaves(after) {
            if old.get(&path) != Some(&value) {
                self.0.entry(path).or_insert(origin);
            }
        }
    }

    /// Returns the origin of a field. `label` names a part of the envelope, which has no path.
    pub fn of(&self, path: &str, label: &str) -> Origin {
        if path.is_empty() {
            return if label.is_empty() { Origin::Unknown } else { Origin::Envelope };
        }
        if path.starts_with("metadata.managedFields") {
            return Origin::ManagedFields;
        }
        if path.starts_with(LAST_APPLIED) {
            return Origin::Annotation;
        }
        // A JSON leaf, such as a time or quantity, can be a nested message in protobuf.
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
