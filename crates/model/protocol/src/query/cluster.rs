//! The cluster: members with their Raft state, the other processes, and the links between members.

use cluster_types::status::{Host, OutageCause, RaftRole, Standing};
use serde::{Deserialize, Serialize};

/// The processes of the cluster and the links between etcd members.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
pub struct Cluster {
    /// The etcd processes by name, including those that are no longer members, and then the other members.
    pub members: Vec<Member>,
    /// The member whose applied configuration gives each [`Member::standing`]; `None` if none has one.
    pub configuration_of: Option<String>,
    /// Whose store the other queries read.
    pub source: super::DataSource,
    /// Event index of the last leader election, or 0.
    pub elected: u64,
    /// The latest change to one of the `processes`, with the index of its event. An election is left out once its
    /// winner has stepped down.
    pub latest_change: Option<(u64, trace::ClusterEvent)>,
    /// The members, the API servers and the controllers.
    pub processes: Vec<Process>,
    /// Empty if only etcd runs.
    pub apiservers: Vec<ApiServer>,
    /// Whether the controller manager and the scheduler hold Leases, and exit if they cannot renew them.
    pub elects_leaders: bool,
    /// Both directions between any two members.
    pub links: Vec<Link>,
    /// Each resource that the selected API server configures, with the provider that encrypts its writes, in
    /// matching order.
    pub encryption: Vec<(String, String)>,
    /// The settings in the static Pod manifests that have no effect in the simulation.
    pub not_modelled: Vec<Setting>,
    /// How etcd is installed, which decides its endpoints.
    pub profile: crate::Profile,
    /// Empty if the cluster has no topology.
    pub hosts: Vec<Host>,
    /// The processes that are down or misconfigured for a reason other than an injected fault.
    pub outages: Vec<Outage>,
    /// The safeguards that are switched off.
    pub safeguards: trace::Safeguards,
    /// The programs outside the simulation that have a watch or a delay, sorted by name.
    pub programs: Vec<Program>,
    /// What works now.
    pub availability: super::availability::Availability,
}

/// A program outside the simulation.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Program {
    /// The first word of its User-Agent.
    pub name: String,
    /// The delay that [`crate::Input::DelayWatches`] has set, in ns.
    pub watch_delay: u64,
}

/// Returns the smallest majority of this many voters. The rest may fail.
pub fn quorum(voters: usize) -> usize {
    voters / 2 + 1
}

impl Cluster {
    /// Reports whether the engine has not described the cluster yet.
    pub fn is_loading(&self) -> bool {
        self.members.is_empty() && self.processes.is_empty()
    }

    /// Returns the voters, running or not.
    pub fn voters(&self) -> impl Iterator<Item = &Member> {
        self.members.iter().filter(|m| m.is_voter())
    }

    /// Counts the voters and the learners, as `etcdctl member list` does.
    pub fn size(&self) -> usize {
        self.members.iter().filter(|m| m.is_member()).count()
    }

    /// Returns the smallest majority of the voters.
    pub fn quorum(&self) -> usize {
        quorum(self.voters().count())
    }

    /// Returns the leader of the highest term. A partitioned member can still be the leader of an earlier one.
    pub fn leader(&self) -> Option<&Member> {
        self.members.iter().filter(|m| m.role == RaftRole::Leader).max_by_key(|m| m.term)
    }

    /// Reports whether a member's process is suspended. It keeps its role, but does nothing.
    pub fn is_paused(&self, m: &Member) -> bool {
        m.role != RaftRole::Stopped && self.processes.iter().any(|p| p.name == m.name && p.paused)
    }

    /// Reports whether a member is down because a fault or a signal has killed it.
    pub fn has_crashed(&self, m: &Member) -> bool {
        self.processes.iter().any(|p| p.name == m.name && p.state == ProcessState::Crashed)
    }

    /// Reports whether a member takes itself for the leader, although its cluster has elected another since.
    pub fn is_stale_leader(&self, m: &Member) -> bool {
        m.role == RaftRole::Leader
            && self.separate_clusters().is_empty()
            && self.leader().is_some_and(|leader| leader.term > m.term)
    }

    /// Returns the IDs and members of the clusters that the members form, or none if they form only one.
    pub fn separate_clusters(&self) -> &[(u64, Vec<String>)] {
        let clusters = self.outages.iter().find_map(|outage| match &outage.cause {
            OutageCause::ClusterIdMismatch { clusters, .. } => Some(clusters.as_slice()),
            _ => None,
        });
        clusters.unwrap_or_default()
    }

    /// Reports whether a process cannot be started because its manifest has been moved away.
    pub fn lacks_manifest(&self, process: &str) -> bool {
        self.outages.iter().any(|outage| {
            outage.process == process && matches!(outage.cause, OutageCause::ManifestMissing { .. })
        })
    }

    /// Returns the host that a process runs on.
    pub fn host_of(&self, process: &str) -> Option<&Host> {
        self.hosts
            .iter()
            .find(|host| host.processes.iter().chain([&host.kubelet]).any(|name| name == process))
    }
}

/// A process that is down, or that cannot serve the cluster's data. It can have several causes.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outage {
    /// The name of its process.
    pub process: String,
    pub cause: OutageCause,
}

/// An API server, and how it disagrees with the others.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ApiServer {
    pub process: Process,
    /// The URL for `kubectl --server`.
    pub url: String,
    /// Whether its EncryptionConfiguration differs from the first server's. For a stopped server, that is its file.
    pub encryption_differs: bool,
    /// The resources, such as `pods`, whose cache lacks an event that another server's has.
    pub lagging_caches: Vec<String>,
    /// The members that it is connected to. Each gets its share of the requests, whether or not it can serve them.
    pub members: Vec<String>,
}

/// A command-line setting, written as `--flag=value`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Setting {
    /// Such as `etcd` or `kube-apiserver`.
    pub program: String,
    /// The name of the flag, without dashes.
    pub flag: String,
    /// Its value, or one item of its list.
    pub value: String,
}

/// The Raft and store state of an etcd member. For a stopped member, the state on its disk.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Member {
    /// `m1`, `m2`, ….
    pub name: String,
    /// The member ID, conventionally shown in hexadecimal.
    pub id: u64,
    /// The URL for `etcdctl --endpoints`. It is empty if the member has no process.
    pub client_url: String,
    pub standing: Standing,
    pub startup: Startup,
    /// How far its graceful shutdown has come. `None` if it is running normally, or has crashed.
    pub shutdown: Option<trace::Shutdown>,
    pub role: RaftRole,
    pub term: u64,
    /// The member it voted for in this term; 0: none.
    pub vote: u64,
    /// Index of the oldest entry that has not been compacted.
    pub first_index: u64,
    /// Index of the last log entry.
    pub last_index: u64,
    /// The commit index.
    pub commit: u64,
    /// The applied index.
    pub applied: u64,
    /// The store's revision.
    pub revision: u64,
    /// Size of the backend in bytes.
    pub db_size: u64,
    /// The newest entries, oldest first.
    pub log: Vec<Entry>,
}

impl Member {
    /// Reports whether its latest entries include one for `key` that it does not know to be committed.
    pub fn has_pending(&self, key: &str) -> bool {
        self.log.iter().any(|entry| entry.index > self.commit && entry.key.as_deref() == Some(key))
    }

    /// Reports whether it counts in a quorum.
    pub fn is_voter(&self) -> bool {
        self.standing == Standing::Voter
    }

    /// Reports whether it is in a graceful shutdown. It then refuses new clients, but still takes part in Raft.
    pub fn is_shutting_down(&self) -> bool {
        matches!(self.shutdown, Some(trace::Shutdown::Draining | trace::Shutdown::HandingOver { .. }))
    }

    /// Reports whether it is a voter or a learner.
    pub fn is_member(&self) -> bool {
        matches!(self.standing, Standing::Voter | Standing::Learner)
    }
}

/// What [`crate::Fault::Restart`] can do for a stopped member.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum Startup {
    /// It starts from its disk.
    #[default]
    Possible,
    /// It is starting already. The initial corruption check can wait several seconds for each unreachable peer.
    Underway,
    /// It has exited by itself or is not a member, or its manifest or data directory has changed.
    Doubtful,
    /// Nothing, because it has no process or no manifest.
    Impossible,
}

/// An entry of a member's Raft log.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Entry {
    pub index: u64,
    /// The term of the leader that appended it.
    pub term: u64,
    /// `txn /registry/pods/default/dnsutils`, `lease grant`, `empty`, …
    pub summary: String,
    /// Whether it is about a lease, of etcd's or of Kubernetes'. An idle cluster appends little else.
    pub is_lease: bool,
    /// The first key that the entry changes, unless that depends on a comparison.
    pub key: Option<String>,
    /// The value that it puts there, if that is short text.
    pub value: Option<String>,
    /// Payload, bytes.
    pub size: u32,
}

/// A simulated process.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Process {
    /// The name used in a [`crate::Fault`].
    pub name: String,
    /// False from a crash to the restart.
    pub alive: bool,
    /// Whether the user has suspended it.
    pub paused: bool,
    /// Whether it is ready, or why not.
    pub state: ProcessState,
    /// In [`Cluster::processes`], the seconds until the kubelet starts it again, rounded up.
    pub restart_in: Option<u64>,
}

/// Whether a [`Process`] does its work.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub enum ProcessState {
    /// It has exited, or its host is stopped.
    #[default]
    Stopped,
    /// The user has suspended it.
    Paused,
    /// It runs, but is not ready.
    Starting,
    /// It runs and is ready.
    Ready,
    /// It is an API server in a graceful shutdown. For a member, see [`Member::shutdown`].
    Stopping,
    /// A fault or a signal has killed it.
    Crashed,
}

/// One direction between two members.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Link {
    /// The sending member.
    pub from: String,
    /// The receiving member.
    pub to: String,
    /// Whether all messages are dropped.
    pub cut: bool,
    /// One-way latency in nanoseconds, including `delay`.
    pub latency: u64,
    /// Injected delay in nanoseconds.
    pub delay: u64,
    /// Lost messages per thousand.
    pub loss: u16,
}
