//! Why a piece of work runs.

use serde::{Deserialize, Serialize};

/// What started a piece of work. If several things did, the first in this order stands for them.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Origin {
    /// The user ran a command.
    Command,
    /// A watch delivered an event.
    Watch,
    /// An informer listed its objects, at startup or after its watch expired.
    Relist,
    /// Earlier work failed, and its backoff has elapsed.
    Retry,
    /// A timer that earlier work set has fired.
    Timer,
    /// The containers that a kubelet was told to stop have stopped.
    ContainersStopped,
    /// An etcd lease expired.
    Lease,
    /// The process does this at intervals.
    Periodic,
    /// The process does this once, when it starts.
    #[default]
    Startup,
}

impl Origin {
    /// Returns the name in `etcdscope run --changes` and in lesson goals. There, whatever ends a wait is a timer, and
    /// everything that a process does on its own schedule is periodic.
    pub fn name(self) -> &'static str {
        match self {
            Origin::Command => "command",
            Origin::Watch => "watch",
            Origin::Relist => "relist",
            Origin::Retry | Origin::Timer | Origin::ContainersStopped => "timer",
            Origin::Lease => "lease",
            Origin::Periodic | Origin::Startup => "periodic",
        }
    }
}
