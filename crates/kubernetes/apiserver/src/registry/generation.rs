//! When the generation of a custom resource moves.

use crate::object::Object;
use apimachinery::json::Json;

/// The rule of custom resources: anything but metadata, and but status if that is a subresource.
pub fn custom_at_update(new: &mut Object, old: &Object, status_subresource: bool) {
    let strip = |o: &Object| {
        let mut j = without_metadata(o);
        if status_subresource {
            j.remove_at("status");
        }
        j
    };
    let generation = old.generation() + i64::from(strip(new) != strip(old));
    new.set_int("metadata.generation", generation);
}

fn without_metadata(o: &Object) -> Json {
    let mut j = o.to_json();
    j.remove_at("metadata");
    j
}
