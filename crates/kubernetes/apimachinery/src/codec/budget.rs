//! Limits the memory that showing one object takes.
//!
//! Two stored bytes can be a field that takes a kilobyte as JSON, or in its path. The limit is far above the objects of
//! real clusters, and the API server's decoders do not apply it.

use crate::json::Json;

/// The most fields and list elements of an object.
const MAX_FIELDS: usize = 300_000;
/// This many levels of indentation take about as much memory as a field.
const LEVELS_PER_FIELD: usize = 64;

/// An object exceeds the limit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, thiserror::Error)]
#[error("not modelled here: {}", TooLarge::WHAT)]
pub struct TooLarge;

impl TooLarge {
    pub(super) const WHAT: &str = "an object with more than 300,000 fields";
}

/// Checks a number of fields.
pub(super) fn allow(fields: usize) -> Result<(), TooLarge> {
    if fields > MAX_FIELDS { Err(TooLarge) } else { Ok(()) }
}

/// Checks that a decoded object is small enough to be printed or compared. A deeply nested field counts several times.
pub fn check(object: &Json) -> Result<(), TooLarge> {
    allow(count(object, 0))
}

fn count(value: &Json, depth: usize) -> usize {
    let below = match value {
        Json::Obj(fields) => fields.values().map(|field| count(field, depth + 1)).sum(),
        Json::Arr(items) => items.iter().map(|item| count(item, depth + 1)).sum(),
        _ => 0,
    };
    1 + depth / LEVELS_PER_FIELD + below
}
