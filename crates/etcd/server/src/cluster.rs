//! Starts, inspects and injects faults into members on the simulated network.
//!
//! A [`Cluster`] is a row of slots, addressed by index from 0. A slot is a process with its disk and log. Each start
//! brings its own [`MemberConfig`], so which cluster a member belongs to is decided by its flags and its disk.

use crate::backend::DiskBackend;
use crate::initial_cluster::InitialCluster;
use crate::member::{EntryView, LogLine, Member, MemberEvent, MemberStatus, Shared, Slot, meta_number};
use crate::metrics::MetricsSample;
use crate::wal::Wal;
use crate::{ClusterConfig, ExitReason, MemberConfig, Membership, ShutdownSignal, api, id};
use bytes::Bytes;
use etcd_client::{Client, Options};
use sim::history::Position;
use sim::{Process, Sim};
use std::rc::Rc;
use trace::Shutdown;
use wire::raftpb::{ConfState, HardState};

/// A handle to a group of members. Clones refer to the same group.
#[derive(Clone)]
pub struct Cluster {
    shared: Rc<Shared>,
}

impl Cluster {
    /// Creates a cluster without slots.
    pub fn new(sim: &Sim) -> Cluster {
        Cluster { shared: Rc::new(Shared::new(sim)) }
    }

    /// Starts the members m1, m2, … from their disks. Members with empty disks bootstrap a new cluster.
    ///
    /// # Panics
    /// If `config.members` is not between 1 and 9, or `config.args` is invalid.
    pub fn start(sim: &Sim, config: ClusterConfig) -> Cluster {
        assert!((1..=9).contains(&config.members), "a cluster has 1 to 9 members");
        let cluster = Cluster::new(sim);
        for i in 0..config.members {
            let member = config.member(i).expect("validated flags");
            cluster.start_member(cluster.push_slot(&member.name), member);
        }
        cluster
    }

    /// Makes the members record each revision in the simulation's journal, which has space for one cluster.
    pub fn keep_journal(&self) {
        self.shared.keeps_journal.set(true);
    }

    /// Adds a slot with the process and disk `name`, and returns its index. Nothing runs in it yet.
    pub fn add_slot(&self, name: &str) -> usize {
        let index = self.push_slot(name);
        self.process(index).stop();
        index
    }

    fn push_slot(&self, name: &str) -> usize {
        self.shared.slots.borrow_mut().push(Rc::new(Slot::new(self.shared.sim.process(name))));
        self.len() - 1
    }

    /// Starts a member from the disk of slot `index`, after stopping the one that runs there. If it cannot start, the
    /// process exits now or later, and [`Cluster::exit_reason`] says why.
    pub fn start_member(&self, index: usize, config: impl Into<Rc<MemberConfig>>) {
        let (shared, slot, config) = (self.shared.clone(), self.shared.slot(index), config.into());
        if slot.config.replace(Some(config.clone())).is_some() {
            slot.stop();
        }
        slot.exit_reason.take();
        slot.shutdown.take();
        slot.process.restart();
        // Views need the IDs before the member has read its WAL.
        if slot.ids.get().node_id == 0
            && config.flags.get("initial-cluster-state") == "new"
            && let Ok(cluster) = InitialCluster::parse(&config.initial_cluster, &config.name)
        {
            slot.ids.set(id::of_new_cluster(
                &cluster.members(config.flags.get("initial-cluster-token")),
                &config.name,
            ));
        }
        for (flag, value) in &config.not_modelled {
            slot.log("warn", format!("not modelled here: --{flag}={value}"), Vec::new());
        }
        let listeners = match api::listen(&slot, &config) {
            Ok(listeners) => listeners,
            Err(reason) => return slot.exit(reason),
        };
        self.process(index).spawn(async move {
            match Member::load(&shared, &slot, config).await {
                Ok((member, wal)) => {
                    member.run(wal);
                    api::serve(&member, listeners);
                }
                Err(reason) => slot.exit(reason),
            }
        });
    }

    /// Stops slot `index` for a `reason` that arose outside the member, such as an invalid command line.
    pub fn fail(&self, index: usize, reason: ExitReason) {
        self.shared.slot(index).exit(reason);
    }

    /// Returns why a member exited by itself. `None` while it runs, and if it was stopped or crashed.
    pub fn exit_reason(&self, index: usize) -> Option<ExitReason> {
        self.shared.slot(index).exit_reason.borrow().clone()
    }

    /// Waits until [`Cluster::exit_reason`] has a value, and returns it.
    pub async fn exited(&self, index: usize) -> ExitReason {
        let slot = self.shared.slot(index);
        loop {
            if let Some(reason) = self.exit_reason(index) {
                return reason;
            }
            slot.exited.changed_since(slot.exited.count()).await;
        }
    }

    /// Passes each later line of a slot's log to `sink`, unless `--log-level` suppresses it.
    pub fn on_log(&self, index: usize, sink: impl Fn(&LogLine) + 'static) {
        self.shared.slot(index).sink.replace(Some(Box::new(sink)));
    }

    /// Passes each later event of any member to `observer`, with the member's ID. The observer runs in the middle of
    /// the member's work, so it must not call into the cluster.
    pub fn observe(&self, observer: impl Fn(u64, MemberEvent) + 'static) {
        self.shared.observer.replace(Some(Box::new(observer)));
    }

    /// Returns the number of slots, including those of stopped and removed members.
    pub fn len(&self) -> usize {
        self.shared.slots.borrow().len()
    }

    /// Returns whether there are no slots.
    pub fn is_empty(&self) -> bool {
        self.len() == 0
    }

    /// Returns the ID of the cluster that the last member in slot `index` belonged to, or 0.
    pub fn cluster_id(&self, index: usize) -> u64 {
        self.shared.slot(index).ids.get().cluster_id
    }

    /// Returns the ID of the last member in slot `index`, or 0.
    pub fn member_id(&self, index: usize) -> u64 {
        self.shared.slot(index).ids.get().node_id
    }

    /// Returns the cluster ID and the members that the running member with the highest applied index knows.
    pub fn membership(&self) -> Option<(u64, Vec<wire::etcdserverpb::Member>)> {
        let running = (0..self.len()).filter_map(|index| self.shared.slot(index).running.borrow().clone());
        let newest = running.max_by_key(|member| member.raft.applied.get())?;
        Some((newest.cluster_id, newest.membership.borrow().list()))
    }

    /// Returns the membership that a running member has applied.
    pub fn applied_membership(&self, index: usize) -> Option<Membership> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| m.membership.borrow().clone())
    }

    /// Reads the consistent index and the membership from a member's database file. Works while it is stopped.
    pub fn membership_on_disk(&self, index: usize) -> Option<(u64, Membership)> {
        DiskBackend::inspect(&self.shared.sim.disk(self.process(index).name()), |rows| {
            (meta_number(rows, mvcc::backend::meta::CONSISTENT_INDEX), Membership::restore(rows))
        })
    }

    /// Returns the configuration of a running member's Raft node.
    pub fn conf_state(&self, index: usize) -> Option<ConfState> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| m.node.borrow().conf_state())
    }

    /// Reports whether a member is running and takes itself for the leader.
    pub fn is_leader(&self, index: usize) -> bool {
        self.shared.slot(index).running.borrow().as_ref().is_some_and(|m| m.is_leader())
    }

    /// Returns the term of the last entry that a running member has applied.
    pub fn applied_term(&self, index: usize) -> Option<u64> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| m.raft.applied_term.get())
    }

    /// Reports whether a member is running and knows of an alarm of this kind.
    pub fn has_alarm(&self, index: usize, kind: wire::etcdserverpb::AlarmType) -> bool {
        self.shared
            .slot(index)
            .running
            .borrow()
            .as_ref()
            .is_some_and(|m| m.alarms.borrow().iter().any(|(_, raised)| *raised == kind as i32))
    }

    /// Reports whether a member is running with authentication enabled.
    pub fn requires_authentication(&self, index: usize) -> bool {
        self.shared.slot(index).running.borrow().as_ref().is_some_and(|m| m.auth.borrow().enabled())
    }

    /// Reports whether `id` is in [`Cluster::membership`]. `None` if no member runs.
    pub fn has_member(&self, id: u64) -> Option<bool> {
        Some(self.membership()?.1.iter().any(|member| member.id == id))
    }

    /// Returns the process of member `index`.
    pub fn process(&self, index: usize) -> Process {
        self.shared.slot(index).process.clone()
    }

    /// Returns the configuration that a slot was last started with.
    pub fn config(&self, index: usize) -> Option<Rc<MemberConfig>> {
        self.shared.slot(index).config.borrow().clone()
    }

    /// Returns the first advertised client URL of each slot. It is empty for a slot that was never started.
    pub fn client_urls(&self) -> Vec<String> {
        let url = |index| self.config(index)?.advertise_client_urls.first().cloned();
        (0..self.len()).map(|index| url(index).unwrap_or_default()).collect()
    }

    /// Reports whether a member listens for clients at `address` (`host:port`), or did when it last ran.
    pub fn has_client_address(&self, index: usize, address: &str) -> bool {
        let net = self.process(index).sim().net();
        let is_same = |url: &String| crate::transport::address(&net, url) == net.resolve_host(address);
        self.config(index).is_some_and(|config| config.listen_client_urls.iter().any(is_same))
    }

    /// Creates a client in `process` that connects to all members, with the [`tls::fixtures`] if they use TLS.
    pub fn client(&self, process: &Process) -> Client {
        self.connect(process, self.client_urls().into_iter().filter(|url| !url.is_empty()).collect())
    }

    /// Like [`Cluster::client`], but connects only to the member in slot `index`.
    pub fn client_of(&self, process: &Process, index: usize) -> Client {
        let urls = self.config(index).map(|config| config.advertise_client_urls.clone());
        self.connect(process, urls.unwrap_or_default())
    }

    fn connect(&self, process: &Process, urls: Vec<String>) -> Client {
        let tls = urls.iter().any(|url| url.starts_with("https://")).then(tls::fixtures::client_config);
        Client::with_options(&self.shared.sim, process, urls, Options { tls, ..Options::default() })
    }

    /// Returns the trace context of the request that created `revision` of a store, if it is still known.
    pub fn request_of_revision(&self, store: Position, revision: i64) -> Option<sim::Ctx> {
        self.shared.revision_ctx(store, revision)
    }

    /// Returns the position of a member's store in its history, now or when the member stopped.
    pub fn position(&self, index: usize) -> Position {
        self.shared.slot(index).position.get()
    }

    /// Reads the hard state and the last `window` entries from a member's WAL. Works while the member is
    /// stopped.
    pub fn read_wal(&self, index: usize, window: usize) -> Option<(HardState, Vec<EntryView>)> {
        let contents = Wal::read(&self.shared.sim.disk(self.process(index).name())).ok()?;
        let skip = contents.entries.len().saturating_sub(window);
        Some((contents.hard_state, contents.entries[skip..].iter().map(EntryView::new).collect()))
    }

    /// Kills a member. Its unsynced writes are lost or torn.
    pub fn crash(&self, index: usize) {
        let slot = self.shared.slot(index);
        slot.process.crash();
        slot.running.take();
    }

    /// Begins a graceful shutdown: the member drains its clients, hands over its leadership and exits. That takes at
    /// most twice the request timeout; [`Process::exited`] waits for it. A second signal has no effect.
    ///
    /// A member that has not joined its cluster yet has no signal handler, and exits at once.
    pub fn shut_down(&self, index: usize, signal: ShutdownSignal) {
        let slot = self.shared.slot(index);
        let ready = slot.running.borrow().clone().filter(|member| member.published.count() > 0);
        match ready {
            Some(member) => drop(slot.process.spawn(member.shut_down(signal))),
            None => slot.process.stop(),
        }
    }

    /// Returns the progress of a member's graceful shutdown. `None` if it has not begun one, or did not live to finish
    /// it.
    pub fn shutdown(&self, index: usize) -> Option<Shutdown> {
        let slot = self.shared.slot(index);
        slot.shutdown.get().filter(|phase| slot.process.alive() || matches!(phase, Shutdown::Finished { .. }))
    }

    /// Commits a member's backend and stops it at once, without losing writes or handing over its leadership.
    pub fn stop(&self, index: usize) {
        self.shared.slot(index).stop();
    }

    /// Starts a member again with its last configuration. Does nothing if it is running or was never started.
    pub fn restart(&self, index: usize) {
        if let Some(config) = self.config(index).filter(|_| !self.process(index).alive()) {
            self.start_member(index, config);
        }
    }

    /// Pauses a member's process, like SIGSTOP.
    pub fn pause(&self, index: usize) {
        self.process(index).pause();
    }

    /// Resumes a paused member.
    pub fn resume(&self, index: usize) {
        self.process(index).resume();
    }

    /// Returns the index of the leader. If several members claim leadership, the highest term wins.
    pub fn leader(&self) -> Option<usize> {
        (0..self.len())
            .filter_map(|i| {
                let slot = self.shared.slot(i);
                let m = slot.running.borrow();
                let m = m.as_ref().filter(|m| m.process.alive() && m.is_leader())?;
                let term = m.node.borrow().status().hard_state.term;
                Some((term, i))
            })
            .max()
            .map(|(_, i)| i)
    }

    /// Starts a leadership transfer to member `to`. Returns false if there is no leader.
    pub fn transfer_leader(&self, to: usize) -> bool {
        self.transfer_leader_to_id(self.member_id(to))
    }

    /// Like [`Cluster::transfer_leader`], for a member that need not have a slot here.
    pub fn transfer_leader_to_id(&self, id: u64) -> bool {
        let Some(leader) = self.leader() else { return false };
        let Some(m) = self.shared.slot(leader).running.borrow().clone() else { return false };
        m.node.borrow_mut().transfer_leader(id);
        m.raft.wake.notify();
        true
    }

    /// Returns a running member's status, including its last `window` log entries.
    pub fn status(&self, index: usize, window: u64) -> Option<MemberStatus> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| m.view(window))
    }

    /// Returns an entry of a running member's Raft log, unless it has been compacted.
    pub fn log_entry(&self, index: usize, log_index: u64) -> Option<wire::raftpb::Entry> {
        self.shared.slot(index).running.borrow().as_ref()?.log_entry(log_index)
    }

    /// Returns a running member's applied index.
    pub fn applied(&self, index: usize) -> Option<u64> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| m.raft.applied.get())
    }

    /// Returns [`Cluster::status`] for every member.
    pub fn statuses(&self, window: u64) -> Vec<Option<MemberStatus>> {
        (0..self.len()).map(|i| self.status(i, window)).collect()
    }

    /// Returns a member's recent log output, across restarts.
    pub fn log(&self, index: usize) -> Vec<LogLine> {
        self.shared.slot(index).lines.borrow().iter().cloned().collect()
    }

    /// Calls `f` with a member's store. Returns `None` if the member is not running.
    pub fn with_store<T>(&self, index: usize, f: impl FnOnce(&mvcc::Store) -> T) -> Option<T> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| f(&m.store.borrow()))
    }

    /// Calls `f` with a member's committed rows and their pages. Returns `None` if the member is not running.
    pub fn with_backend<T>(&self, index: usize, f: impl FnOnce(&mvcc::Backend) -> T) -> Option<T> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| f(m.backend.borrow().rows()))
    }

    /// Returns the file that `etcdctl snapshot save` would write, with its SHA-256, without disturbing the member.
    pub fn snapshot_file(&self, index: usize) -> Option<Bytes> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| m.snapshot_file())
    }

    /// Returns what a running member's `/metrics` would report now, without a request.
    pub fn metrics(&self, index: usize) -> Option<metrics::Registry> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| m.collect_metrics().clone())
    }

    /// Samples a running member's metrics for charts.
    pub fn sample_metrics(&self, index: usize) -> Option<MetricsSample> {
        self.shared.slot(index).running.borrow().as_ref().map(|m| m.sample_metrics())
    }
}
