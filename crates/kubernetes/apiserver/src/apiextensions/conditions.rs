//! The status conditions of a CustomResourceDefinition.

use apimachinery::time::Time;
use apimachinery::types::apiextensionsv1::{CustomResourceDefinition, CustomResourceDefinitionCondition};

/// Returns whether the condition of the type `kind` is true.
pub fn is_true(crd: &CustomResourceDefinition, kind: &str) -> bool {
    crd.status().conditions().iter().find(|c| c.r#type() == kind).is_some_and(|c| c.status() == "True")
}

/// Sets a condition. `lastTransitionTime` changes only if the status does.
pub fn set_condition(
    crd: &mut CustomResourceDefinition,
    now: Time,
    kind: &str,
    status: &str,
    reason: &str,
    message: &str,
) {
    let new = CustomResourceDefinitionCondition::new()
        .with_type(kind)
        .with_status(status)
        .with_last_transition_time(now)
        .with_reason(reason)
        .with_message(message);
    let old = crd.status_mut().conditions_mut().iter_mut().find(|c| c.r#type() == kind);
    match old {
        Some(old) if old.status() == status => {
            *old = new.with_last_transition_time(old.last_transition_time())
        }
        Some(old) => *old = new,
        None => crd.status_mut().conditions_mut().push(new),
    }
}
