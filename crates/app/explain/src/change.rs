//! What one write did, from its effect on the key and from its request.

use crate::compare::printable;
use protocol::explanation::changes::{Target, Verb, Write};
use sim::Origin;
use sim::journal::{Change, Effect, ObjectName, Subject, TracedRequest};
use trace::Request;

/// The number of characters of a key that stand for it.
const MAX_KEY: usize = 90;
/// An owner's name of up to this many characters stays in the names of what it owns.
const SHORT_OWNER: usize = 8;

pub(crate) fn target(subject: &Subject) -> Target {
    let object = subject.object.borrow();
    // The API server's own records, such as its leases and bitmaps, have no name.
    let Some(ObjectName { kind, name, owner, .. }) = object.as_ref().filter(|object| !object.name.is_empty())
    else {
        let key = printable(&subject.key, MAX_KEY);
        return Target { kind: String::new(), short_name: key.clone(), name: key };
    };
    let owner = owner.as_ref().map(|(_, owner)| owner).filter(|owner| owner.len() > SHORT_OWNER);
    let suffix = owner.and_then(|owner| name.strip_prefix(owner)?.strip_prefix('-'));
    let short_name = suffix.map_or_else(|| name.clone(), |suffix| format!("…{suffix}"));
    Target { kind: kind.clone(), name: name.clone(), short_name }
}

/// Describes a change without reading its value, which a compaction may have removed.
pub fn describe(change: &Change) -> Write {
    let target = target(&change.subject);
    let verb = match change.effect {
        Effect::Conflict { retried: true } => Verb::Retried,
        Effect::Conflict { retried: false } => Verb::Rejected,
        Effect::Refused(_) => Verb::Refused,
        Effect::Delete if change.cause.origin() == Origin::Lease => Verb::Expired,
        Effect::Delete => Verb::Deleted,
        Effect::Put { version: 1, .. } => Verb::Created,
        Effect::Put { .. } => match change.request.as_deref().filter(|traced| traced.is_writers) {
            Some(traced) => update(traced, &target.name),
            None => Verb::Updated,
        },
    };
    let (writer, child) = (change.writer.name.to_string(), change.refusal().and_then(|r| r.child.clone()));
    Write { id: change.id, revision: change.revision, writer, verb, target, child }
}

/// Returns what a request that stored another version of the object `name` asked for.
fn update(traced: &TracedRequest, name: &str) -> Verb {
    let request = &traced.request;
    let Request::Http { method, .. } = request else { return Verb::Updated };
    let mut segments = request.path().rsplit('/');
    match (method.as_str(), segments.next(), segments.next() == Some(name)) {
        ("POST", Some("eviction"), _) if traced.is_update => Verb::UpdatedStatus,
        ("DELETE", ..) | ("POST", Some("eviction"), _) => Verb::Marked,
        ("POST", Some("binding" | "bindings"), _) => Verb::Bound,
        (_, Some("status"), true) => Verb::UpdatedStatus,
        (_, Some("scale"), true) => Verb::Scaled,
        _ => Verb::Updated,
    }
}

/// Returns `create`, `update` or `delete`, for `etcdscope run --changes` and lesson goals; `None` for an attempt.
pub fn effect_name(effect: &Effect) -> Option<&'static str> {
    match effect {
        Effect::Put { version: 1, .. } => Some("create"),
        Effect::Put { .. } => Some("update"),
        Effect::Delete => Some("delete"),
        Effect::Conflict { .. } | Effect::Refused(_) => None,
    }
}

/// Reports whether a change is of an Event, unless a command made it itself.
pub(crate) fn is_event(change: &Change) -> bool {
    change.cause.origin() != Origin::Command
        && change.subject.object.borrow().as_ref().is_some_and(|object| object.kind == "Event")
}

/// Reports whether a change is of an Event, or is made at intervals, as the renewal of a lease is.
pub(crate) fn is_background(change: &Change) -> bool {
    is_event(change) || change.cause.origin() == Origin::Periodic
}
