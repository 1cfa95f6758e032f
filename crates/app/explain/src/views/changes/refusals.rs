//! Whether a refused write would be refused now. A query sends no request, so this follows from what has changed since
//! the latest attempt.

use cluster::World;
use protocol::explanation::changes::State;
use sim::journal::{Change, Effect, Records, Refusal};
use trace::Obstacle;
use wire::etcdserverpb::AlarmType;

/// Returns the kinds whose objects decide whether a write meets an obstacle.
fn deciding_kinds(obstacle: Obstacle) -> &'static [&'static str] {
    match obstacle {
        Obstacle::Quota => &["ResourceQuota"],
        Obstacle::LimitRange => &["LimitRange"],
        Obstacle::PodSecurity => &["Namespace"],
        Obstacle::ServiceAccount => &["ServiceAccount"],
        Obstacle::Policy => &["ValidatingAdmissionPolicy", "ValidatingAdmissionPolicyBinding", "Namespace"],
        Obstacle::Webhook => &["MutatingWebhookConfiguration", "ValidatingWebhookConfiguration", "Namespace"],
        Obstacle::NoSpace => &[],
        Obstacle::Other => {
            &["PriorityClass", "RuntimeClass", "ClusterRole", "ClusterRoleBinding", "RoleBinding"]
        }
    }
}

/// Returns the state that one of the journal's open refusals gives its object; `None` if a later attempt has succeeded.
pub(crate) fn state(world: &World, journal: &Records, change: &Change, refusal: &Refusal) -> Option<State> {
    let refused = change.subject.object.borrow();
    let refused = refused.as_ref()?;
    let mut has_changed = refusal.obstacle == Obstacle::NoSpace
        && world.newest_member().is_some_and(|slot| !slot.etcd.has_alarm(slot.index, AlarmType::NoSpace));
    let since = journal.changes().iter().rev().take_while(|later| later.id > refusal.after.get());
    for later in since.filter(|later| later.is_write()) {
        let object = later.subject.object.borrow();
        let Some(object) = object.as_ref() else { continue };
        let namespace = if object.kind == "Namespace" { &object.name } else { &object.namespace };
        if !namespace.is_empty() && *namespace != refused.namespace {
            continue;
        }
        if matches!(later.effect, Effect::Put { version: 1, .. })
            && refusal.child.as_ref() == Some(&object.kind)
            && object
                .owner
                .as_ref()
                .is_some_and(|(kind, name)| (kind, name) == (&refused.kind, &refused.name))
        {
            return None;
        }
        has_changed |= deciding_kinds(refusal.obstacle).contains(&&*object.kind);
    }
    Some(if has_changed { State::AwaitsRetry } else { State::Refused(refusal.obstacle) })
}
