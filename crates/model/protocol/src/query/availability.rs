//! What works now, and why: the model behind the first section of the Cluster panel.

use crate::explanation::changes::Target;
use serde::{Deserialize, Serialize};

/// What a user can expect of the cluster, if nothing changes.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Availability {
    /// In the order shown. A cluster with only etcd has the first two.
    pub rows: Vec<(Capability, Verdict)>,
    /// The first few nodes. Those whose kubelet is down come first if some are left out.
    pub nodes: Vec<NodePods>,
    /// How many nodes are left out, and how many Pods they are known to run.
    pub others: (usize, usize),
}

impl Availability {
    /// Returns the verdict of one row.
    pub fn of(&self, capability: Capability) -> Option<&Verdict> {
        self.rows.iter().find(|(row, _)| *row == capability).map(|(_, verdict)| verdict)
    }

    /// Returns the first node that starts no new Pods, or may miss some.
    pub fn failed_node(&self) -> Option<&NodePods> {
        self.nodes.iter().find(|node| node.state != NodeState::Running)
    }

    /// Returns the rows that are down or uncertain, other than those that are turned off or just starting.
    pub fn failures(&self) -> impl Iterator<Item = &Verdict> {
        let is_intended = |reason: &Reason| match reason {
            Reason::Off | Reason::Starting(_) => true,
            Reason::NoNodes => self.nodes.is_empty(),
            _ => false,
        };
        let verdicts = self.rows.iter().map(|(_, verdict)| verdict);
        verdicts.filter(move |verdict| verdict.works != Works::Yes && !is_intended(&verdict.reason))
    }

    /// Reports whether a row or a node has failed.
    pub fn is_degraded(&self) -> bool {
        self.failures().next().is_some() || self.failed_node().is_some()
    }

    /// Reports whether something waits for a back-off or a Lease, and then tries again by itself.
    pub fn is_recovering(&self) -> bool {
        use Reason::{AcquireFailed, AwaitsLease, Disconnected, NotWatching};
        self.nodes.iter().any(|node| matches!(node.state, NodeState::NotWatching(_)))
            || self.failures().any(|Verdict { reason, wait, .. }| {
                wait.is_some()
                    || matches!(reason, AcquireFailed(_) | AwaitsLease(_) | Disconnected(_) | NotWatching(_))
            })
    }
}

/// Something to try. Requests go to the selected API server, or to any member if only etcd runs.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Capability {
    /// Creating or updating an object.
    Writes,
    /// A get or a list without a `resourceVersion`.
    ConsistentReads,
    /// A get or a list with `resourceVersion=0`.
    CachedReads,
    /// Binding a new Pod that fits and has only the default tolerations.
    Scheduling,
    /// Reacting to a change, as by creating the ReplicaSet of a new Deployment.
    Controllers,
}

/// Whether an attempt succeeds.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Works {
    Yes,
    /// It depends on the request, such as on which member receives it.
    Uncertain,
    No,
}

/// One row.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Verdict {
    pub works: Works,
    pub reason: Reason,
    /// What happens next by itself, and in how many seconds, rounded up.
    pub wait: Option<(Wait, u64)>,
}

/// Why a [`Capability`] works or does not. A string is the name of a process, unless it is described.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reason {
    /// etcd's leader reaches this many of the voters, including itself.
    Quorum {
        reached: usize,
        voters: usize,
    },
    /// No member reaches the `quorum` of the `voters`, of which some may be `stopped` or `paused`.
    NoQuorum {
        quorum: usize,
        voters: usize,
        stopped: Vec<String>,
        paused: Vec<String>,
    },
    /// A quorum has yet to elect a leader.
    Election,
    /// The members form several clusters.
    SeparateClusters,
    /// The user holds Raft messages, or a stage of every request.
    Held,
    /// A link or a disk is slow, or a link loses messages.
    Slow,
    /// This member receives requests, but is paused or does not reach the leader.
    CutOff(String),
    /// The alarm NOSPACE.
    NoSpace,
    /// The alarm CORRUPT.
    Corrupt,
    /// etcd requires a user with permission.
    Authentication,
    Stopped(String),
    /// This member or API server is in a graceful shutdown.
    ShuttingDown(String),
    /// This member is in a graceful shutdown, and the members that stay are no quorum.
    QuorumEnding(String),
    /// It is stopped because its manifest has been moved away.
    NoManifest(String),
    /// This API server is down, and the one at `url` is ready.
    OtherServer {
        process: String,
        url: String,
    },
    Paused(String),
    /// An API server fails a readiness check.
    NotReady(String),
    /// An API server has no connection to a voter.
    Disconnected(String),
    /// An API server encrypts with a KMS plugin that is down.
    Kms,
    /// The process has caches from before a restore.
    MissedRestore(String),
    /// The watch caches are ready.
    FromMemory,
    /// They are, but may not be receiving etcd's events.
    StaleCache,
    /// The cache of this resource is not ready, while others are.
    CacheNotReady(String),
    /// The cache of this resource has stopped at a value that the server cannot decrypt or decode.
    Unreadable(String),
    /// No cache is ready.
    CachesLost,
    /// The cluster has no controllers, or no watch cache.
    Off,
    /// It runs without leader election.
    Running(String),
    /// It holds its Lease.
    Leading(String),
    /// It runs, but writes fail.
    CannotWrite(String),
    /// It still works, but its renewal is failing.
    CannotRenew(String),
    /// It has given up its Lease, and exits.
    LeaseLost(String),
    /// It has started, and has not acquired its Lease.
    AwaitsLease(String),
    /// Writes work, but its last attempt to acquire its Lease failed.
    AcquireFailed(String),
    /// It has started, and cannot list the objects that it needs before it asks for its Lease.
    CannotList(String),
    /// It has no Lease, and writes fail.
    CannotAcquire(String),
    /// It has just started, and some of its informers have yet to list.
    Starting(String),
    /// Some of its informers have no watch.
    NotWatching(String),
    /// Every node is tainted or cordoned, or there is none.
    NoNodes,
    /// The API server refuses the Pods of this `owner`, with this `message`.
    PodsRefused {
        owner: Box<Target>,
        message: String,
    },
    /// It has refused the Pods of this owner, whose controller has not tried since the obstacle changed.
    PodsAwaitRetry(Box<Target>),
}

/// A timer that is running.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Wait {
    /// The kubelet's back-off for this process.
    Restart(String),
    /// The back-off of a connection or a watch.
    Retry,
    /// The duration of another holder's Lease.
    LeaseExpiry,
    /// The deadline of a renewal.
    RenewDeadline,
}

/// The Pods that have a running container on one node, whatever the API says of them.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct NodePods {
    pub name: String,
    pub state: NodeState,
    /// How many there are, including static Pods.
    pub count: usize,
    /// The names of the first few. A static Pod has that of its program.
    pub names: Vec<String>,
}

/// The state of a machine that has a kubelet.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum NodeState {
    Running,
    /// Its kubelet has not listed its Pods since the cluster was opened, so only static Pods are known.
    Unlisted,
    /// Its kubelet is stopped or paused. The containers keep running.
    KubeletDown,
    /// Its kubelet has no watch, so it learns of no new Pod. It tries again in this many seconds, or is trying.
    NotWatching(u64),
    /// Its kubelet listed its Pods before a restore, so it can run deleted Pods and miss new ones.
    MissedRestore,
    HostStopped,
}
