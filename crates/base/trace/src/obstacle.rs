//! Why the API server refuses a write.

use serde::{Deserialize, Serialize};

/// What kept a write from being stored.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Obstacle {
    /// The admission plugin ResourceQuota.
    Quota,
    /// The admission plugin LimitRanger.
    LimitRange,
    /// The admission plugin PodSecurity.
    PodSecurity,
    /// The admission plugin ServiceAccount.
    ServiceAccount,
    /// A ValidatingAdmissionPolicy.
    Policy,
    /// An admission webhook, or the failure to call one.
    Webhook,
    /// etcd's alarm NOSPACE.
    NoSpace,
    /// Another plugin or stage, such as authorization or validation.
    Other,
}
