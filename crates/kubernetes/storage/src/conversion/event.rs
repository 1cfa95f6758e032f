//! Converts Events between core/v1, in which they are stored, and events.k8s.io/v1.

use super::with_fields;
use apimachinery::catalog::Gvk;
use apimachinery::object::Struct;

/// Corresponding fields of core/v1 and events.k8s.io/v1.
const FIELDS: &[(&str, &str)] = &[
    ("metadata", "metadata"),
    ("involvedObject", "regarding"),
    ("related", "related"),
    ("message", "note"),
    ("source", "deprecatedSource"),
    ("firstTimestamp", "deprecatedFirstTimestamp"),
    ("lastTimestamp", "deprecatedLastTimestamp"),
    ("count", "deprecatedCount"),
    ("reason", "reason"),
    ("type", "type"),
    ("eventTime", "eventTime"),
    ("series.count", "series.count"),
    ("series.lastObservedTime", "series.lastObservedTime"),
    ("action", "action"),
    ("reportingComponent", "reportingController"),
    ("reportingInstance", "reportingInstance"),
];

pub(super) fn to_events_group(s: &Struct, to: &Gvk) -> Option<Struct> {
    with_fields(s, to, FIELDS.iter().copied())
}

pub(super) fn to_core(s: &Struct, to: &Gvk) -> Option<Struct> {
    with_fields(s, to, FIELDS.iter().map(|&(core, events)| (events, core)))
}
