//! One member's state and background tasks.
//!
//! ```text
//!   tick (100 ms) ─┐                 ┌─▶ messages to other members
//!   inbox ─────────┼─▶ RawNode ─▶ raft loop ─▶ WAL, fsync
//!   propose, read ─┘                 └─▶ apply loop ─▶ Store ─▶ who waits, watchers
//!                                                        └─▶ backend loop (100 ms or 10,000 operations), fsync
//! ```
//!
//! [`Member`] and its tasks are volatile: a crash drops them, and a restart recovers from disk.
//!
//! Upstream: `server/etcdserver/server.go`.

mod apply;
mod backend_loop;
mod backend_maintenance;
mod bootstrap;
mod compactor;
mod conf_change;
pub(crate) mod corrupt_check;
mod event;
mod lease_expiry;
mod propose;
mod raft_loop;
mod read_index;
mod shared;
mod shutdown;
mod slot;
mod slow_operations;
mod status;
mod trace_attributes;

pub(crate) use bootstrap::meta_number;
pub use event::MemberEvent;
pub(crate) use propose::{ApplyResponse, ApplyResult, LEASE_COST, put_cost, txn_cost};
pub(crate) use shared::Shared;
pub use shutdown::ShutdownSignal;
pub use slot::LogLine;
pub(crate) use slot::Slot;
pub use status::{EntryView, FollowerView, MemberStatus};

use crate::auth::AuthStore;
use crate::backend::DiskBackend;
use crate::id::IdGenerator;
use crate::membership::{MemberInfo, Membership};
use crate::metrics::Metrics;
use crate::notify::Notify;
use crate::transport::PeerState;
use crate::wal::Wal;
use crate::{ExitReason, MemberConfig};
use bootstrap::{Bootstrapped, Origin};
use collect::CollectTree;
use core::cell::{Cell, RefCell};
use core::time::Duration;
use futures::channel::{mpsc, oneshot};
use indexmap::IndexMap;
use mvcc::{Bucket, Store, StreamId};
use prost::Message as _;
use raft::{MemoryStorage, RawNode, StateRole};
use sim::history::Position;
use sim::{Process, Sim, Span, Time};
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;
use upstream::{ETCD, Release};
use wire::etcdserverpb::{AlarmMember, ResponseHeader};
use wire::raftpb::{ConfState, Entry, Snapshot};

/// The cluster version and storage schema version.
pub(crate) const CLUSTER_VERSION: Release = Release { patch: 0, ..ETCD };
/// Delay before a removed member stops, so that the others can learn of the removal.
const STOP_DELAY: Duration = Duration::from_secs(1);

/// Raft state and notifications shared between the member's tasks.
#[derive(Default)]
pub(crate) struct RaftState {
    pub lead: Cell<u64>,
    pub role: Cell<StateRole>,
    /// When this member last became leader.
    pub elected_at: Cell<Option<Time>>,
    /// The simulation event in which this member last became leader.
    pub elected_in: Cell<u64>,
    /// When this leader last sent a heartbeat to each peer.
    pub heartbeats_sent: RefCell<IndexMap<u64, Time>>,
    /// When the Raft loop last looked for a `Ready`. `lead` and `role` are no newer than this.
    pub polled_at: Cell<Time>,
    pub committed: Cell<u64>,
    pub applied: Cell<u64>,
    /// Term of the last applied entry.
    pub applied_term: Cell<u64>,
    /// Wakes the Raft loop to check for a `Ready`.
    pub wake: Notify,
    /// Leader or role changed.
    pub soft: Notify,
    /// A new leader was elected.
    pub leader_changed: Notify,
    /// The first entry of a term was applied.
    pub first_commit_in_term: Notify,
    /// Entries were applied, or a backend commit or compaction made progress.
    pub apply: Notify,
}

/// A running member.
pub(crate) struct Member {
    pub shared: Rc<Shared>,
    pub sim: Sim,
    pub process: Process,
    pub slot: Rc<Slot>,
    pub config: Rc<MemberConfig>,
    pub id: u64,
    pub cluster_id: u64,
    /// The members of the cluster that this member created or joined. Empty after a restart.
    pub initial_members: Vec<MemberInfo>,
    pub node: RefCell<RawNode>,
    pub storage: MemoryStorage,
    pub store: RefCell<Store>,
    pub auth: RefCell<AuthStore>,
    pub backend: RefCell<DiskBackend>,
    pub membership: RefCell<Membership>,
    pub alarms: RefCell<BTreeSet<(u64, i32)>>,
    pub ids: IdGenerator,
    pub wait: RefCell<BTreeMap<u64, oneshot::Sender<ApplyResult>>>,
    pub raft: RaftState,
    pub read: read_index::ReadState,
    pub conf_state: RefCell<ConfState>,
    pub metrics: Metrics,
    pub registry: metrics::Registry,
    pub peers: RefCell<BTreeMap<u64, PeerState>>,
    /// Notifies each Watch call when its stream has queued responses.
    pub watch_streams: RefCell<BTreeMap<StreamId, Rc<Notify>>>,
    /// Spans of traced writes that are committed but not yet applied, by log index.
    pub commit_spans: RefCell<BTreeMap<u64, Span>>,
    pub backend_state: backend_loop::BackendState,
    /// These wake the backend commit, lease expiry and watcher sync loops.
    pub backend_wake: Notify,
    pub lease_wake: Notify,
    pub sync_wake: Notify,
    /// Notified once the member has published its name and client URLs.
    pub published: Notify,
    /// Notified once a graceful shutdown has begun.
    pub draining: Notify,
    pub clients: shutdown::ClientConnections,
    /// The consistent index written with the last commit.
    consistent_index: Cell<u64>,
    /// The index of the newest `.snap` file.
    snapshot_index: Cell<u64>,
    /// The consistent index of the last synced commit.
    durable_index: Cell<u64>,
    /// The index at which log compaction was last due.
    log_compacted_at: Cell<u64>,
}

impl Member {
    /// Recovers a member from its WAL and backend. Without a WAL, it creates or joins a cluster.
    pub(crate) async fn load(
        shared: &Rc<Shared>,
        slot: &Rc<Slot>,
        config: Rc<MemberConfig>,
    ) -> Result<(Rc<Member>, Wal), ExitReason> {
        let Bootstrapped { origin, ids, wal, storage, backend, membership, initial_members } =
            bootstrap::bootstrap(shared, slot, &config).await?;
        let (sim, process, id) = (shared.sim.clone(), slot.process.clone(), ids.node_id);
        let rng = sim.rng(&format!("raft/{}", process.name()));
        let logs = slot.clone();
        let mut node = RawNode::new(raft::Config {
            election_tick: config.election_ticks(),
            pre_vote: config.flags.on("pre-vote"),
            random: Box::new(move |n| rng.below(n)),
            on_role_change: raft_loop::record_elections(process.clone()),
            logger: Rc::new(move |level, text| logs.log(level, text, Vec::new())),
            ..raft::Config::new(id, storage.clone())
        });
        if origin == Origin::NewCluster {
            node.bootstrap(&initial_members.iter().map(|info| (info.id, info.to_json())).collect::<Vec<_>>());
        }
        let mut store = Store::restore(config.store(), backend.rows());
        slot.position.set(Position { revision: store.revision(), ..backend.position() });
        let auth = AuthStore::restore(backend.rows(), store.batch_tx());
        let consistent = meta_number(backend.rows(), mvcc::backend::meta::CONSISTENT_INDEX);
        let alarms = stored_alarms(backend.rows());
        let raft = RaftState::default();
        raft.applied.set(storage.first_index() - 1);
        raft.applied_term.set(meta_number(backend.rows(), mvcc::backend::meta::TERM));
        let millis = u64::try_from(sim.unix_nanos() / 1_000_000).unwrap_or(0);
        let conf_state = node.conf_state();
        let member = Rc::new(Member {
            membership: RefCell::new(membership),
            alarms: RefCell::new(alarms),
            ids: IdGenerator::new(id, millis),
            shared: shared.clone(),
            sim,
            process,
            slot: slot.clone(),
            config,
            id,
            cluster_id: ids.cluster_id,
            initial_members,
            node: RefCell::new(node),
            storage,
            store: RefCell::new(store),
            auth: RefCell::new(auth),
            backend: RefCell::new(backend),
            wait: RefCell::default(),
            raft,
            read: read_index::ReadState::default(),
            conf_state: RefCell::new(conf_state),
            metrics: Metrics::default(),
            registry: crate::metrics::registry(),
            peers: RefCell::default(),
            watch_streams: RefCell::default(),
            commit_spans: RefCell::default(),
            backend_state: backend_loop::BackendState::default(),
            backend_wake: Notify::default(),
            lease_wake: Notify::default(),
            sync_wake: Notify::default(),
            published: Notify::default(),
            draining: Notify::default(),
            clients: shutdown::ClientConnections::default(),
            consistent_index: Cell::new(consistent),
            snapshot_index: Cell::new(crate::snap::last_index(&shared.sim.disk(slot.process.name()))),
            durable_index: Cell::new(consistent),
            log_compacted_at: Cell::new(0),
        });
        if origin == Origin::Restarted {
            let backend_ahead = consistent > member.node.borrow().status().hard_state.commit;
            let compaction_pending = member.store.borrow().compaction_pending();
            member.emit(MemberEvent::Recovered {
                torn_wal: wal.was_torn(),
                backend_ahead,
                compaction_pending,
            });
        }
        if origin == Origin::Restarted && member.config.initial_corrupt_check {
            member.initial_corrupt_check().await?;
        }
        Ok((member, wal))
    }

    /// Spawns the member's background tasks.
    pub(crate) fn run(self: &Rc<Self>, wal: Wal) {
        self.slot.running.replace(Some(self.clone()));
        let slot = self.slot.clone();
        self.process.on_exit(move || drop(slot.running.take()));
        let p = self.process.clone();
        let inbox = self.sim.net().bind(&p, p.name());
        let (tx, rx) = mpsc::unbounded();
        p.spawn(raft_loop::inbox_loop(self.clone(), inbox));
        p.spawn(raft_loop::raft_loop(self.clone(), wal, tx));
        p.spawn(raft_loop::tick_loop(self.clone()));
        p.spawn(apply::apply_loop(self.clone(), rx));
        p.spawn(backend_loop::commit_loop(self.clone()));
        p.spawn(lease_expiry::expiry_loop(self.clone()));
        if let Some(keep) = self.config.retention {
            p.spawn(compactor::compaction_loop(self.clone(), keep));
        }
        p.spawn(backend_loop::watch_sync_loop(self.clone()));
        p.spawn(read_index::read_loop(self.clone()));
        p.spawn(propose::publish(self.clone()));
        p.spawn(propose::monitor_version(self.clone()));
        self.update_peers();
    }

    pub(crate) fn log(&self, level: &'static str, text: String) {
        self.slot.log(level, text, Vec::new());
    }

    /// Makes the member exit after [`STOP_DELAY`].
    pub(crate) fn stop_later(&self, reason: ExitReason) {
        let (slot, delay) = (self.slot.clone(), self.sim.sleep(STOP_DELAY));
        self.process.spawn(async move {
            delay.await;
            slot.exit(reason);
        });
    }

    pub(crate) fn name(&self) -> &str {
        self.process.name()
    }

    pub(crate) fn is_learner(&self) -> bool {
        self.membership.borrow().members.get(&self.id).is_some_and(|m| m.is_learner)
    }

    /// Returns the version of the database's schema, which follows the cluster version.
    pub(crate) fn storage_version(&self) -> Option<String> {
        self.membership.borrow().cluster_version.clone()
    }

    pub(crate) fn quorum_size(&self) -> usize {
        self.conf_state.borrow().voters.len() / 2 + 1
    }

    pub(crate) fn is_leader(&self) -> bool {
        self.raft.role.get() == StateRole::Leader
    }

    /// Builds a response header. A `revision` of 0 selects the current revision.
    pub(crate) fn header(&self, revision: i64) -> ResponseHeader {
        let revision = if revision == 0 { self.store.borrow().revision() } else { revision };
        ResponseHeader { revision, ..self.member_header() }
    }

    /// Builds a response header without a revision.
    pub(crate) fn member_header(&self) -> ResponseHeader {
        ResponseHeader {
            cluster_id: self.cluster_id,
            member_id: self.id,
            revision: 0,
            raft_term: self.raft.applied_term.get(),
        }
    }

    /// Wakes the Watch calls that have queued responses, and the sync loop if a watcher has fallen behind.
    pub(crate) fn wake_watchers(&self) {
        if self.store.borrow().unsynced_watchers() > 0 {
            self.sync_wake.notify();
        }
        let ready = self.store.borrow_mut().take_ready_watch_streams();
        let streams = self.watch_streams.borrow();
        for id in ready {
            if let Some(n) = streams.get(&id) {
                n.notify();
            }
        }
    }

    /// Returns the lessor's clock: nanoseconds since the start of the simulation.
    pub(crate) fn nanos(&self) -> u64 {
        self.sim.now().0
    }
}

pub(crate) enum Apply {
    Entries(Vec<Entry>),
    /// A snapshot to install, and a channel that signals completion.
    Snapshot(Snapshot, oneshot::Sender<()>),
}

/// Reads the active alarms as (member ID, alarm type) pairs.
fn stored_alarms(rows: &mvcc::Backend) -> BTreeSet<(u64, i32)> {
    let alarms = rows.bucket(Bucket::Alarm).filter_map(|(k, _)| AlarmMember::decode(k).ok());
    alarms.map(|a| (a.member_id, a.alarm)).collect_tree()
}
