//! The description of a run: a cluster, a workload and a list of faults.

use etcd_server::ClusterConfig;
use serde::{Deserialize, Serialize};
use trace::Safeguards;

/// The most members that a run ever starts, including those that it adds.
pub(crate) const MAX_MEMBERS: usize = 9;
/// The latest start and the longest duration of a fault, in milliseconds.
const MAX_FAULT_MS: u32 = 600_000;

/// Everything that determines a run. [`Plan::from_seed`] draws one; the default has no faults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Plan {
    /// Seeds the simulation: election timeouts, the clients' choices, packet loss and torn writes.
    pub seed: u64,
    /// The initial number of members.
    pub members: u32,
    /// The etcd flags of every member. The defaults keep the log short, so that snapshots are needed.
    pub flags: String,
    /// The safeguards that are switched off.
    pub safeguards: Safeguards,
    /// What the clients do.
    pub workload: Workload,
    /// The faults, in any order. They may overlap.
    pub faults: Vec<Fault>,
    /// The linearizability checker's budget for each key. Beyond it, the verdict is unknown.
    pub max_search_steps: u32,
    /// The budget of simulation events. Beyond it the run ends, and every guarantee without a violation is unknown.
    pub max_events: u32,
}

/// Clients that read, put, delete and compare-and-swap a few keys, and use leases and transactions on others.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(default, deny_unknown_fields)]
pub struct Workload {
    /// The number of clients, each with one request at a time.
    pub clients: u32,
    /// The number of keys in the history.
    pub keys: u32,
    /// The number of watchers, which keep disconnecting and resuming at another member.
    pub watchers: u32,
    /// The clients continue until the faults have ended and this many operations have succeeded.
    pub operations: u32,
    /// The mean pause between a client's requests, in milliseconds.
    pub pause_ms: u32,
    /// Whether requests are traced. Stages take time, so this changes the run.
    pub traced: bool,
}

/// A fault and its place in the schedule. Another workload can have more kinds `K` of faults.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(deny_unknown_fields)]
pub struct Fault<K = FaultKind> {
    /// The start, in milliseconds since the start of the workload.
    pub at_ms: u32,
    /// How long a condition lasts, or how long a request is retried, in milliseconds.
    pub duration_ms: u32,
    /// What happens.
    pub kind: K,
}

/// What a fault does.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case", deny_unknown_fields)]
#[allow(missing_docs)]
pub enum FaultKind {
    /// Kills members, which lose or tear their unsynced writes, and restarts them afterwards. With
    /// `after_append_us`, the crash comes that many microseconds after the first of them next appends to its log.
    Crash { target: Target, after_append_us: Option<u32> },
    /// Shuts members down gracefully, like SIGTERM, and restarts them once they have exited and the fault has ended.
    Stop { target: Target },
    /// Suspends members, like SIGSTOP.
    Pause { target: Target },
    /// Cuts the links from some members to others, and back unless `one_way` is set. On one side, [`Target::All`]
    /// means all the others. Clients still reach every member.
    Partition { from: Target, to: Target, one_way: bool },
    /// Drops this percentage of the Raft messages to and from members.
    Loss { target: Target, percent: u32 },
    /// Delivers this percentage of the Raft messages to and from members twice.
    Duplication { target: Target, percent: u32 },
    /// Delays the Raft messages to and from members, and one in five so much that others overtake it.
    Delay { target: Target, delay_ms: u32 },
    /// Makes each fsync take this long.
    SlowDisk { target: Target, fsync_ms: u32 },
    /// Requests that the leader hand over to a member.
    TransferLeader { to: Target },
    /// Adds a member and starts it. A learner is promoted once it has caught up.
    AddMember { learner: bool },
    /// Removes a member, unless fewer than two voters might remain.
    RemoveMember { target: Target },
    /// Isolates members during a burst of writes with values of this size, which makes the others compact their logs.
    SnapshotCatchUp { target: Target, value_bytes: u32 },
    /// Compacts all but the last `keep` revisions.
    Compact { keep: u32 },
    /// Defragments members.
    Defragment { target: Target },
}

/// The members that a fault affects, determined when it starts. Where one is needed, the first is used.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Target {
    /// The member with this index, from 0 for m1. Nothing, if it is not a member at the time.
    Member(u32),
    /// The leader, or the first member if there is none.
    Leader,
    /// One of the other members, counted from 0 and wrapping around.
    Follower(u32),
    /// The leader and as many others as still form a minority.
    LeaderMinority,
    /// Every member.
    All,
}

/// A plan that cannot be run.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum PlanError {
    /// A number is outside its range.
    #[error("{field} is {value}, but must be between {min} and {max}")]
    #[allow(missing_docs)]
    OutOfRange { field: &'static str, value: u32, min: u32, max: u32 },
    /// The members' flags are invalid.
    #[error("flags: {0}")]
    Flags(#[from] etcd_server::ConfigError),
}

impl Default for Plan {
    fn default() -> Plan {
        Plan {
            seed: 0,
            members: 3,
            flags: "--snapshot-count=20 --snapshot-catchup-entries=10".into(),
            safeguards: Safeguards::default(),
            workload: Workload::default(),
            faults: Vec::new(),
            max_search_steps: 1_000_000,
            max_events: 2_000_000,
        }
    }
}

impl Default for Workload {
    fn default() -> Workload {
        Workload { clients: 4, keys: 3, watchers: 2, operations: 500, pause_ms: 100, traced: false }
    }
}

/// Checks a number of a plan.
///
/// # Errors
/// `value` is below `min` or above `max`.
pub fn in_range(field: &'static str, value: u32, min: u32, max: u32) -> Result<(), PlanError> {
    if (min..=max).contains(&value) { Ok(()) } else { Err(PlanError::OutOfRange { field, value, min, max }) }
}

impl Plan {
    /// Checks the plan and returns the configuration of its cluster.
    ///
    /// # Errors
    /// A number is outside its range, or a flag is invalid.
    pub fn validate(&self) -> Result<ClusterConfig, PlanError> {
        in_range("members", self.members, 1, MAX_MEMBERS as u32)?;
        in_range("clients", self.workload.clients, 1, 32)?;
        in_range("keys", self.workload.keys, 1, 100)?;
        in_range("watchers", self.workload.watchers, 0, 32)?;
        in_range("operations", self.workload.operations, 0, 20_000)?;
        in_range("pause_ms", self.workload.pause_ms, 1, 10_000)?;
        in_range("max_search_steps", self.max_search_steps, 0, 10_000_000)?;
        Fault::validate_schedule(&self.faults)?;
        self.faults.iter().try_for_each(Fault::validate)?;
        Ok(ClusterConfig { members: self.members, args: Vec::new() }.with_flags(&self.flags)?)
    }
}

impl<K> Fault<K> {
    /// Checks the number of faults and their times.
    ///
    /// # Errors
    /// One of them is outside its range.
    pub fn validate_schedule(faults: &[Fault<K>]) -> Result<(), PlanError> {
        in_range("the number of faults", faults.len().try_into().unwrap_or(u32::MAX), 0, 200)?;
        faults.iter().try_for_each(|fault| {
            in_range("at_ms", fault.at_ms, 0, MAX_FAULT_MS)?;
            in_range("duration_ms", fault.duration_ms, 0, MAX_FAULT_MS)
        })
    }
}

impl Fault {
    fn validate(&self) -> Result<(), PlanError> {
        use FaultKind::*;
        let targets = match self.kind {
            Partition { from, to, .. } => vec![from, to],
            Crash { target, .. }
            | Stop { target }
            | Pause { target }
            | Loss { target, .. }
            | Duplication { target, .. }
            | Delay { target, .. }
            | SlowDisk { target, .. }
            | TransferLeader { to: target }
            | RemoveMember { target }
            | SnapshotCatchUp { target, .. }
            | Defragment { target } => vec![target],
            AddMember { .. } | Compact { .. } => Vec::new(),
        };
        for target in targets {
            if let Target::Member(index) = target {
                in_range("member", index, 0, MAX_MEMBERS as u32 - 1)?;
            }
        }
        match self.kind {
            Crash { after_append_us: Some(us), .. } => in_range("after_append_us", us, 0, 1_000_000),
            Loss { percent, .. } | Duplication { percent, .. } => in_range("percent", percent, 0, 100),
            Delay { delay_ms, .. } => in_range("delay_ms", delay_ms, 0, 2000),
            SlowDisk { fsync_ms, .. } => in_range("fsync_ms", fsync_ms, 1, 10_000),
            SnapshotCatchUp { value_bytes, .. } => in_range("value_bytes", value_bytes, 0, 65_536),
            _ => Ok(()),
        }
    }
}
