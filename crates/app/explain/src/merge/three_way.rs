//! Client-side apply. The last applied manifest, the new one, the live object and the patch that kubectl made of them
//! are walked together. What is set or deleted is read from the patch, and the other three only give the reason.

use super::owners::locate;
use super::{IMPLICIT, MAX_ROWS, item, member, root, text};
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use apimachinery::managedfields;
use apimachinery::patch::MergeSchema;
use apimachinery::types::metav1::ObjectMeta;
use indexmap::IndexSet;
use inspect::provenance::LAST_APPLIED;
use protocol::explanation::merge::{FieldName, Merge, MergeAction, MergeRow};
use sim::TraceRecord;
use trace::{Attribute, PatchType, find};

const ANNOTATION: &str = "kubectl.kubernetes.io/last-applied-configuration";
/// The number of fields that were never applied, and can be shown beside the changes.
const MAX_PROMINENT_LEFT: usize = 3;

/// One place in each of the four documents.
#[derive(Clone, Copy)]
struct Values<'a> {
    last: Option<&'a Json>,
    file: Option<&'a Json>,
    live: Option<&'a Json>,
    patch: Option<&'a Json>,
}

impl<'a> Values<'a> {
    fn map(self, f: impl Fn(&'a Json) -> Option<&'a Json>) -> Values<'a> {
        let [last, file, live, patch] =
            [self.last, self.file, self.live, self.patch].map(|value| value.and_then(&f));
        Values { last, file, live, patch }
    }

    /// Returns those that are present, the manifest's first.
    fn all(self) -> impl Iterator<Item = &'a Json> + Clone {
        [self.file, self.last, self.live, self.patch].into_iter().flatten()
    }
}

/// Returns the merge that kubectl has recorded in the trace of its get; `None` if there is none, or it is evicted.
pub fn three_way(t: &TraceRecord) -> Option<Merge> {
    let recorded =
        |span: &&sim::SpanRecord| find!(span.attributes, Attribute::ThreeWayMerge(_) => ()).is_some();
    let span = t.spans.iter().rfind(recorded)?;
    let (file, patch) = (Json::parse(span.input()?).ok()?, Json::parse(span.output()?).ok()?);
    let live = Json::parse(crate::ending::response(t)?.output()?).ok()?;
    let last = ObjectMeta::from_json(live.get("metadata")?).ok()?;
    let last = last.annotations().get(ANNOTATION).and_then(|text| Json::parse(text.as_bytes()).ok());
    let is_strategic = span.attributes.0.contains(&Attribute::ThreeWayMerge(PatchType::Strategic));
    let schema =
        if is_strategic { MergeSchema::strategic(&Gvk::of_json(&file)) } else { MergeSchema::default() };
    let mut rows = Vec::new();
    let values = Values { last: last.as_ref(), file: Some(&file), live: Some(&live), patch: Some(&patch) };
    walk_map(&mut rows, &root(), values, schema, "");
    let notable = notable(&rows, &live);
    rows.sort_by_key(|MergeRow { action, field, .. }| {
        (!action.is_deletion(), (!action.is_change()).then(|| (*action, !notable.contains(&field.keyed))))
    });
    let prominent = rows.iter().filter(|row| row.action.is_change()).count() + notable.len();
    let omitted = rows.drain(MAX_ROWS.min(rows.len())..).count();
    let (is_unchanged, prominent) = (patch == Json::obj(), prominent.min(rows.len()));
    let has_string_data = Gvk::of_json(&file).kind == "Secret"
        && last.iter().chain([&file]).any(|manifest| manifest.get("stringData").is_some());
    Some(Merge { has_last_applied: last.is_some(), has_string_data, is_unchanged, rows, prominent, omitted })
}

/// Picks the fields that were never applied, and are shown beside the changes. If there are many, most are defaults, so
/// only those count whose manager has set few, as `kubectl label` and `kubectl scale` do.
fn notable(rows: &[MergeRow], live: &Json) -> Vec<String> {
    let left: Vec<_> = rows
        .iter()
        .filter(|row| row.action == MergeAction::Leaves)
        .map(|row| row.field.keyed.clone())
        .collect();
    if left.len() <= MAX_PROMINENT_LEFT {
        return left;
    }
    let managers = managedfields::managers(live).unwrap_or_default();
    // A controller's bookkeeping is written with the status.
    let by_manager = managers.iter().filter(|(id, _)| id.subresource != "status").map(|(_, owned)| {
        let names = owned.set.paths().into_iter().map(|path| locate(live, &path).0.keyed);
        names.filter(|name| left.contains(name)).collect::<Vec<_>>()
    });
    let few: IndexSet<_> = by_manager.filter(|names| names.len() <= MAX_PROMINENT_LEFT).flatten().collect();
    few.into_iter().take(MAX_PROMINENT_LEFT).collect()
}

fn add(rows: &mut Vec<MergeRow>, field: FieldName, values: Values, action: MergeAction) {
    let [last_applied, file, live] = [values.last, values.file, values.live].map(|value| value.map(text));
    rows.push(MergeRow { field, last_applied, file, live, action });
}

/// Adds the row of a value that the patch sets as a whole, or leaves.
fn add_leaf(rows: &mut Vec<MergeRow>, field: FieldName, values: Values) {
    let action = match values {
        Values { patch: Some(_), .. } if values.last == values.file => MergeAction::Restores,
        Values { patch: Some(_), .. } => MergeAction::Sets,
        Values { file: Some(_), .. } => MergeAction::Equal,
        Values { live: Some(_), .. } => MergeAction::Leaves,
        _ => return,
    };
    add(rows, field, values, action);
}

/// Walks a map. `merge_key` names an item that exists, and is in the patch only for that purpose.
fn walk_map(rows: &mut Vec<MergeRow>, at: &FieldName, values: Values, schema: MergeSchema, merge_key: &str) {
    let directive = |name: &str| values.patch.and_then(|patch| patch.get(name)).and_then(Json::as_arr);
    let documents = [values.file, values.last, values.live].into_iter().flatten();
    let keys: IndexSet<_> = documents.filter_map(Json::as_obj).flat_map(|map| map.keys()).collect();
    for key in keys.into_iter().filter(|key| *key != merge_key) {
        let own = values.map(|map| map.get(key));
        let field = member(at, key, own.file.is_some());
        let is_retained =
            directive("$retainKeys").is_none_or(|kept| kept.iter().any(|kept| kept.as_str() == Some(key)));
        // An empty map is a value, except for the one that kubectl adds to hold its annotation.
        let has_members =
            own.all().any(|value| *value != Json::obj()) || field.keyed == "metadata.annotations";
        let is_map = has_members && own.all().all(|value| value.as_obj().is_some());
        let list = schema.merged_list(key).filter(|_| own.all().all(|value| value.as_arr().is_some()));
        match own.patch {
            _ if field.keyed == LAST_APPLIED => {}
            None if IMPLICIT.contains(&field.keyed.as_str()) => {}
            Some(Json::Null) if own.file.is_some() => add(rows, field, own, MergeAction::Clears),
            Some(Json::Null) => add(rows, field, own, MergeAction::Deletes),
            None if !is_retained && own.live.is_some() => add(rows, field, own, MergeAction::Drops),
            _ if is_map => walk_map(rows, &field, own, schema.member(key), ""),
            _ if let Some(list) = list => {
                let deleted =
                    directive(&format!("$deleteFromPrimitiveList/{key}")).map_or(&[][..], |all| all);
                if directive(&format!("$setElementOrder/{key}")).is_some() {
                    add_order(rows, &field, own, list.1);
                }
                walk_list(rows, &field, own, list, deleted);
            }
            _ => add_leaf(rows, field, own),
        }
    }
}

fn key_of<'a>(item: &'a Json, merge_key: &str) -> &'a Json {
    item.get(merge_key).unwrap_or(item)
}

/// Adds a row for a list if the manifest has its items in another order than the cluster.
fn add_order(rows: &mut Vec<MergeRow>, at: &FieldName, values: Values, merge_key: &str) {
    let keys = |list: Option<&Json>| -> Option<Vec<String>> {
        Some(list?.as_arr()?.iter().map(|item| text(key_of(item, merge_key))).collect())
    };
    let [last, Some(file), Some(live)] = [values.last, values.file, values.live].map(keys) else { return };
    if file.iter().filter(|key| live.contains(key)).ne(live.iter().filter(|key| file.contains(key))) {
        let [last_applied, file, live] = [last, Some(file), Some(live)].map(|keys| Some(keys?.join(", ")));
        rows.push(MergeRow { field: at.clone(), last_applied, file, live, action: MergeAction::Reorders });
    }
}

/// Walks a list whose items are merged by `merge_key`, or by their values if that is empty.
fn walk_list(
    rows: &mut Vec<MergeRow>,
    at: &FieldName,
    values: Values,
    (schema, merge_key): (MergeSchema, &str),
    deleted: &[Json],
) {
    let items = values.all().filter_map(Json::as_arr).flatten();
    let keys: IndexSet<_> = items.map(|item| key_of(item, merge_key).to_text()).collect();
    for key in keys {
        let has_key = |item: &Json| key_of(item, merge_key).to_text() == key;
        let own = values.map(|list| list.as_arr()?.iter().find(|item| has_key(item)));
        let index = values.file.and_then(Json::as_arr).and_then(|list| list.iter().position(has_key));
        let field = item(at, key.trim_matches('"'), index);
        if own.patch.is_some_and(|patch| patch.get("$patch") == Some(&"delete".into()))
            || deleted.iter().any(has_key)
        {
            add(rows, field, own, MergeAction::Deletes);
        } else if merge_key.is_empty() {
            add_leaf(rows, field, own);
        } else {
            walk_map(rows, &field, own, schema, if own.live.is_some() { merge_key } else { "" });
        }
    }
}
