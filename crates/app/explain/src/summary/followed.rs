//! The field that is followed through a request.

use super::admission::{comparable, current, kind, result};
use super::request::request_object;
use crate::request_trace::info;
use crate::subject;
use crate::walk::Walk;
use apimachinery::catalog::Gvk;
use apimachinery::json::Json;
use inspect::followed::field;
use inspect::provenance::{Provenance, leaves};
use protocol::explanation::{ApiAction, WriteKind};
use trace::{Phase, Stage};

/// Returns the path of the followed field, which is the same for every attempt.
pub(crate) fn path<'a>(walk: &'a Walk) -> Option<&'a str> {
    walk.followed.get_or_init(|| choose(&walk.attempt_of(usize::MAX))).as_deref()
}

/// Chooses a field of the object that the request writes or reads, as far as it has run.
fn choose(walk: &Walk) -> Option<String> {
    match subject::action(info(walk.t)?)? {
        ApiAction::Get | ApiAction::List => {
            let stages = [(Phase::Decode, Stage::Deserialize), (Phase::Cache, Stage::CacheRead)];
            let read = stages.into_iter().find_map(|(phase, stage)| walk.last(phase, stage)?.output());
            let decrypted = || walk.last(Phase::Decrypt, Stage::Decrypt)?.output();
            let object = inspect::object_json(read.or_else(decrypted)?).ok()??;
            field(&object, None, &Provenance::of_object(&object))
        }
        ApiAction::Create | ApiAction::Update | ApiAction::Bind if kind(walk) != WriteKind::Delete => {
            // This object no longer has the fields that the server has dropped.
            let Some(new) = result(walk) else { return sent(walk) };
            let old = current(walk);
            let converted = old.as_ref().and_then(|old| comparable(walk, old, new.clone()));
            field(
                converted.as_ref().unwrap_or(&new),
                old.as_ref().filter(|_| converted.is_some()),
                walk.origins(),
            )
        }
        _ => None,
    }
}

/// Chooses from the request's body, which is all that is known before admission.
fn sent(walk: &Walk) -> Option<String> {
    let body = request_object(walk.t).filter(|body| body.as_obj().is_some() && !omits_items(body))?;
    let mut from = Provenance::default();
    from.mark_sent(&body, walk.t.client.is_user());
    field(&body, None, &from).filter(|_| Gvk::of_json(&body).kind != "Binding")
}

/// Reports whether a strategic merge patch changes a list of several items. Its indexes are then not the object's.
fn omits_items(patch: &Json) -> bool {
    leaves(&patch.to_vec()).keys().any(|path| path.contains("$setElementOrder") && path.contains("[1]"))
}
