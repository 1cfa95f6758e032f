//! What a deletion writes into an object: its deletion timestamp, grace period and finalizers.
//!
//! | The object | A further DELETE |
//! |---|---|
//! | is a Pod in its grace period | is ignored, with its propagation policy, unless it shortens the period |
//! | has finalizers | replaces the garbage collector's finalizer, and removes the object if none remains |
//! | has neither | removes it |

use super::delete::{DeleteOptions, Propagation};
use super::{Registry, strategy};
use crate::apiextensions::CLEANUP_FINALIZER;
use crate::apiextensions::conditions::set_condition;
use apimachinery::time::Time;
use apimachinery::types::corev1::Namespace;
use storage::Object;

const ORPHAN: &str = "orphan";
const FOREGROUND: &str = "foregroundDeletion";

/// The effect of a deletion on an object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Marking {
    /// Its grace period is running and stays as it is.
    Pending,
    /// It has to be stored. `grace` is in seconds, if this deletion started or shortened a grace period.
    Marked { grace: Option<i64> },
    /// Nothing delays its removal.
    Unneeded,
}

impl Registry {
    /// Marks `obj` as being deleted, if anything delays its removal (`rest.BeforeDelete` and `markAsDeleting`).
    pub(super) fn apply_deletion_marks(&self, obj: &mut Object, options: &DeleteOptions) -> Marking {
        let now = self.env.unix_seconds();
        let requested = options.grace_period_seconds.map(non_negative);
        let first_grace = strategy::grace_period(obj, requested).map(non_negative);
        let current = obj.deletion_grace().map_or(0, non_negative);
        let old_end = obj.deletion_timestamp().map(|t| t.unix_nanos().div_euclid(1_000_000_000));
        let (end, grace) = match (old_end, first_grace) {
            (None, Some(grace)) => (now.saturating_add(grace), Some(grace)),
            (Some(end), Some(_)) if current > 0 => {
                let Some(grace) = requested.filter(|grace| *grace < current) else { return Marking::Pending };
                // The shorter period counts from the first deletion. If it is already over, it must not become
                // zero, which would remove the Pod without its kubelet.
                let end = end.saturating_sub(current - grace);
                if end <= now { (now, Some(grace.min(1))) } else { (end, Some(grace)) }
            }
            _ => (old_end.map_or(now, |end| end.min(now)), None),
        };
        if let Some(policy) = self.propagation(obj, options) {
            set_propagation(obj, policy);
        }
        if grace.is_none() && obj.finalizers().is_empty() {
            return Marking::Unneeded;
        }
        if old_end.is_none() && obj.generation() > 0 {
            obj.set_generation(obj.generation().saturating_add(1));
        }
        obj.set_deletion_timestamp(Some(Time::from_unix(end)));
        obj.set_deletion_grace(grace.or(Some(0)));
        Marking::Marked { grace }
    }

    /// Returns the policy of the request, or else of the finalizers, or else of the resource. Returns `None` if garbage
    /// collection is disabled (`deletionFinalizersForGarbageCollection`).
    fn propagation(&self, obj: &Object, options: &DeleteOptions) -> Option<Propagation> {
        if !self.garbage_collection {
            return None;
        }
        let Some(default) = strategy::default_propagation(&self.info) else {
            return Some(Propagation::Background);
        };
        let stored = obj.finalizers().iter().find_map(|finalizer| match finalizer.as_str() {
            ORPHAN => Some(Propagation::Orphan),
            FOREGROUND => Some(Propagation::Foreground),
            _ => None,
        });
        Some(requested_propagation(options, Propagation::Background).or(stored).unwrap_or(default))
    }
}

/// Treats a negative grace period as one second.
fn non_negative(seconds: i64) -> i64 {
    if seconds < 0 { 1 } else { seconds }
}

/// Returns the policy that the request names. `cascading` is the meaning of `orphanDependents: false`.
fn requested_propagation(options: &DeleteOptions, cascading: Propagation) -> Option<Propagation> {
    let deprecated =
        options.orphan_dependents.map(|orphan| if orphan { Propagation::Orphan } else { cascading });
    deprecated.or(options.propagation)
}

/// Gives `obj` the garbage collector's finalizer for `policy`. One that it already has keeps its position.
fn set_propagation(obj: &mut Object, policy: Propagation) {
    set_finalizer(obj, ORPHAN, policy == Propagation::Orphan);
    set_finalizer(obj, FOREGROUND, policy == Propagation::Foreground);
}

fn set_finalizer(obj: &mut Object, name: &str, wanted: bool) {
    let mut list = obj.finalizers();
    match (list.iter().any(|f| f == name), wanted) {
        (false, true) => list.push(name.to_owned()),
        (true, false) => list.retain(|f| f != name),
        _ => return,
    }
    obj.set_finalizers(list);
}

/// Starts the termination of a Namespace.
pub(super) fn terminate_namespace(obj: &mut Object, options: &DeleteOptions, _: Time) {
    if let Some(namespace) = obj.downcast_mut::<Namespace>() {
        namespace.status_mut().set_phase("Terminating");
    }
    if let Some(policy) = requested_propagation(options, Propagation::Foreground) {
        set_propagation(obj, policy);
    }
}

/// Starts the termination of a CustomResourceDefinition, which ignores the propagation policy.
pub(super) fn terminate_crd(obj: &mut Object, _: &DeleteOptions, now: Time) {
    set_finalizer(obj, CLEANUP_FINALIZER, true);
    let Some(crd) = obj.downcast_mut() else { return };
    let message = "CustomResourceDefinition marked for deletion; CustomResource deletion will begin soon";
    set_condition(crd, now, "Terminating", "True", "InstanceDeletionPending", message);
}
