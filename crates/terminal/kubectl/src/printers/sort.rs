//! Sorts objects or table rows by a JSONPath value (`--sort-by`) or by string fields.

use super::custom_columns::relaxed;
use crate::errors::KubectlError;
use apimachinery::json::Json;
use apimachinery::jsonpath::Template;
use apimachinery::quantity::Quantity;
use gocompat::strconv::quote;

/// Sorts `items` by the value at `path` in `of(item)`.
pub(crate) fn sort<T>(items: &mut [T], path: &str, of: impl Fn(&T) -> Json) -> Result<(), KubectlError> {
    let path = relaxed(path).unwrap_or_else(|_| path.to_owned());
    let t = Template::parse(&path).map_err(KubectlError::Text)?;
    let mut keys: Vec<(usize, Option<Json>)> = Vec::new();
    for (i, item) in items.iter().enumerate() {
        let object = of(item);
        keys.push((i, t.first(&object).map(|v| v.into_owned())));
    }
    if !keys.is_empty() && keys.iter().all(|k| k.1.is_none()) {
        return Err(KubectlError::text(format!(
            "couldn't find any field with path {} in the list of objects",
            quote(&path)
        )));
    }
    // Insertion sort, which Go uses for short lists and which needs no total order.
    for i in 1..keys.len() {
        let mut j = i;
        while j > 0 && less(keys[j].1.as_ref(), keys[j - 1].1.as_ref()) {
            keys.swap(j, j - 1);
            j -= 1;
        }
    }
    let mut place = vec![0; keys.len()];
    for (to, (from, _)) in keys.iter().enumerate() {
        place[*from] = to;
    }
    for i in 0..place.len() {
        while place[i] != i {
            let to = place[i];
            items.swap(i, to);
            place.swap(i, to);
        }
    }
    Ok(())
}

fn less(a: Option<&Json>, b: Option<&Json>) -> bool {
    match (a, b) {
        (None, _) => true,
        (_, None) => false,
        (Some(Json::Int(a)), Some(Json::Int(b))) => a < b,
        (Some(Json::Float(a)), Some(Json::Float(b))) => a < b,
        (Some(Json::Str(a)), Some(Json::Str(b))) => match (Quantity::parse(a), Quantity::parse(b)) {
            (Ok(x), Ok(y)) => x.amount().compare(&y.amount()).is_lt(),
            _ => a < b,
        },
        (Some(Json::Null), Some(b)) => !b.is_null(),
        _ => false,
    }
}

/// Sorts objects by the strings at `paths`. A later path breaks ties, and equal objects keep their order.
pub(crate) fn sort_by_strings(objects: &mut [Json], paths: &[&str]) {
    objects.sort_by(|a, b| paths.iter().map(|p| a.str_at(p)).cmp(paths.iter().map(|p| b.str_at(p))));
}
