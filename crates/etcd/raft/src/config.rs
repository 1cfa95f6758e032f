//! Node configuration (upstream: `raft.Config`).

use crate::MemoryStorage;
use std::rc::Rc;

/// The way a leader confirms its leadership before a linearizable read.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ReadOnlyOption {
    /// Exchanges heartbeats with a quorum.
    #[default]
    Safe,
    /// Relies on the leader lease. Requires `check_quorum` and bounded clock drift.
    LeaseBased,
}

/// Receives a log level (`DEBUG`, `INFO`, `WARN` or `ERROR`) and a message.
pub type Logger = Rc<dyn Fn(&'static str, String)>;

/// Receives a node's new role, its term, and the line that it logs for the transition.
pub type RoleObserver = Box<dyn Fn(crate::StateRole, u64, &str)>;

/// Parameters for starting a node.
pub struct Config {
    /// The ID of this node. Must not be 0.
    pub id: u64,
    /// Election timeout in ticks, randomized to between one and two times this value.
    pub election_tick: u32,
    /// Heartbeat interval in ticks.
    pub heartbeat_tick: u32,
    /// The log and hard state recovered from disk.
    pub storage: MemoryStorage,
    /// The last index applied before a restart, or 0 for a new node.
    pub applied: u64,
    /// Maximum size in bytes of the entries in one `MsgApp`.
    pub max_size_per_msg: u64,
    /// Maximum size in bytes of [`crate::Ready::committed_entries`]. 0 selects `max_size_per_msg`.
    pub max_committed_size_per_ready: u64,
    /// Maximum size in bytes of a leader's uncommitted entries. 0 means no limit.
    pub max_uncommitted_entries_size: u64,
    /// Maximum number of unacknowledged `MsgApp` messages per follower.
    pub max_inflight_msgs: usize,
    /// Makes a leader step down after an election timeout without a quorum, and makes followers ignore vote
    /// requests while their leader is active.
    pub check_quorum: bool,
    /// Makes a node check that it could win an election before it increments its term.
    pub pre_vote: bool,
    /// The way linearizable reads are confirmed.
    pub read_only_option: ReadOnlyOption,
    /// Makes a follower drop proposals instead of forwarding them to the leader.
    pub disable_proposal_forwarding: bool,
    /// Makes a leader become a follower when it applies its own removal or demotion. etcd leaves this off and
    /// stops a removed member.
    pub step_down_on_removal: bool,
    /// Returns a random number in `0..n`, for election timeouts.
    pub random: Box<dyn FnMut(u64) -> u64>,
    /// Destination of log messages.
    pub logger: Logger,
    /// Observes role transitions. Upstream only logs them.
    pub on_role_change: RoleObserver,
}

impl Config {
    /// Returns etcd's settings, without logging or randomness. Replace `random` in a cluster of several nodes,
    /// or their election timers expire together.
    pub fn new(id: u64, storage: MemoryStorage) -> Config {
        Config {
            id,
            election_tick: 10,
            heartbeat_tick: 1,
            storage,
            applied: 0,
            max_size_per_msg: 1 << 20,
            max_committed_size_per_ready: 0,
            max_uncommitted_entries_size: 0,
            max_inflight_msgs: 512,
            check_quorum: true,
            pre_vote: true,
            read_only_option: ReadOnlyOption::Safe,
            disable_proposal_forwarding: false,
            step_down_on_removal: false,
            random: Box::new(|_| 0),
            on_role_change: Box::new(|_, _, _| {}),
            logger: Rc::new(|_, _| {}),
        }
    }
}
