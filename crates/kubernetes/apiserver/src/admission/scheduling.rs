//! The Priority, DefaultTolerationSeconds and TaintNodesByCondition plugins.

use super::{Attributes, Verb};
use crate::lister::Lister;
use apimachinery::errors::ApiError;
use apimachinery::types::OrZero;
use apimachinery::types::corev1::{Node, Pod, Taint, Toleration};
use apimachinery::types::schedulingv1::PriorityClass;
use sim::Ctx;
use storage::Object;

const NOT_READY: &str = "node.kubernetes.io/not-ready";
const UNREACHABLE: &str = "node.kubernetes.io/unreachable";

/// Taints a new Node as not ready.
pub(super) fn taint_node(a: &Attributes, obj: &mut Object) -> Result<(), ApiError> {
    let Some(node) = obj.downcast_mut::<Node>().filter(|_| a.creates_object()) else { return Ok(()) };
    if !node.spec().taints().iter().any(|t| t.key() == NOT_READY && t.effect() == "NoSchedule") {
        node.spec_mut().taints_mut().push(Taint::new().with_key(NOT_READY).with_effect("NoSchedule"));
    }
    Ok(())
}

/// Adds five-minute tolerations for unready and unreachable nodes, unless the Pod has its own.
pub(super) fn tolerations(a: &Attributes, obj: &mut Object) -> Result<(), ApiError> {
    let Some(pod) = obj.downcast_mut::<Pod>() else { return Ok(()) };
    if a.verb == Verb::Delete || !a.subresource.is_empty() {
        return Ok(());
    }
    for key in [NOT_READY, UNREACHABLE] {
        let tolerates =
            |t: &Toleration| [key, ""].contains(&t.key()) && matches!(t.effect(), "NoExecute" | "");
        if !pod.spec().tolerations().iter().any(tolerates) {
            let toleration = Toleration::new().with_key(key).with_operator("Exists").with_effect("NoExecute");
            pod.spec_mut().tolerations_mut().push(toleration.with_toleration_seconds(300));
        }
    }
    Ok(())
}

/// Sets a Pod's priority and preemption policy from its PriorityClass or the default one.
pub(super) async fn priority(
    lister: &dyn Lister,
    ctx: Option<Ctx>,
    a: &Attributes,
    obj: &mut Object,
    old: Option<&Object>,
) -> Result<(), ApiError> {
    let Some(pod) = obj.downcast_mut::<Pod>().filter(|_| a.subresource.is_empty()) else { return Ok(()) };
    let spec = pod.spec_mut();
    // An update may omit the computed fields.
    if let Some(old) = old.and_then(Object::downcast::<Pod>) {
        spec.set_priority(spec.priority().or(old.spec().priority()));
        if spec.preemption_policy().is_none() {
            spec.set_preemption_policy(old.spec().preemption_policy());
        }
    }
    if a.verb != Verb::Create {
        return Ok(());
    }
    let reject = |detail: String| ApiError::forbidden("", "pods", &a.name, &detail);
    let name = spec.priority_class_name();
    let class = if name.is_empty() {
        let default = default_classes(lister).min_by_key(PriorityClass::value);
        default.inspect(|class| spec.set_priority_class_name(class.name()))
    } else {
        let found = lister.get(ctx, "", name).await;
        Some(found.ok_or_else(|| reject(format!("no PriorityClass with name {name} was found")))?)
    };
    let class = class.as_ref().or_zero();
    let value = class.value();
    if let Some(given) = spec.priority().filter(|given| *given != value) {
        return Err(reject(format!(
            "the integer value of priority ({given}) must not be provided in pod spec; priority admission controller \
             computed {value} from the given PriorityClass name"
        )));
    }
    spec.set_priority(value);
    let policy = class.preemption_policy().filter(|p| !p.is_empty()).unwrap_or("PreemptLowerPriority");
    if let Some(given) = spec.preemption_policy().filter(|given| !given.is_empty() && *given != policy) {
        return Err(reject(format!(
            "the string value of PreemptionPolicy ({given}) must not be provided in pod spec; priority admission \
             controller computed {policy} from the given PriorityClass name"
        )));
    }
    spec.set_preemption_policy(policy);
    Ok(())
}

fn default_classes(lister: &dyn Lister) -> impl Iterator<Item = PriorityClass> {
    lister.all("").into_iter().filter(PriorityClass::global_default)
}

/// Rejects a second default PriorityClass.
pub(super) fn validate_priority(lister: &dyn Lister, a: &Attributes, obj: &Object) -> Result<(), ApiError> {
    if !obj.downcast().is_some_and(PriorityClass::global_default) {
        return Ok(());
    }
    match default_classes(lister).find(|class| class.name() != obj.name()) {
        Some(o) => Err(ApiError::forbidden(
            &a.group,
            &a.resource,
            obj.name(),
            &format!("PriorityClass {} is already marked as default. Only one default can exist", o.name()),
        )),
        None => Ok(()),
    }
}
