//! Starts, inspects and injects faults into a cluster on the simulated network.
//!
//! Members are named m1, m2, … and addressed by index from 0. As in etcd's Procfile, their client ports are
//! 2379, 22379, 32379, … and their peer ports are 2380, 22380, 32380, ….

use crate::member::{EntryView, LogLine, Member, MemberStatus, Peer, Shared};
use crate::metrics::MetricsSample;
use crate::wal::Wal;
use crate::{ClusterConfig, api, id};
use bytes::Bytes;
use etcd_client::Client;
use sim::{Process, Sim};
use std::rc::Rc;
use wire::raftpb::HardState;

/// Returns the name, client URL and peer URL of member `index`.
fn member_address(index: u32) -> (String, String, String) {
    let url = |port: &str| match index {
        0 => format!("http://127.0.0.1:{port}"),
        i => format!("http://127.0.0.1:{}{port}", i + 1),
    };
    (format!("m{}", index + 1), url("2379"), url("2380"))
}

/// No running member knows the peer URL given to [`Cluster::join`].
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[error("error validating peerURLs: member count is unequal")]
pub struct UnknownPeerUrl;

/// A handle to a running cluster. Clones refer to the same cluster.
#[derive(Clone)]
pub struct Cluster {
    shared: Rc<Shared>,
}

impl Cluster {
    /// Starts each member from its disk. Members with empty disks bootstrap a new cluster.
    ///
    /// # Panics
    /// If `config.members` is not between 1 and 9.
    pub fn start(sim: &Sim, config: ClusterConfig) -> Cluster {
        assert!((1..=9).contains(&config.members), "a cluster has 1 to 9 members");
        let peer = |i| {
            let (name, client_url, peer_url) = member_address(i);
            let id = id::member_id(core::slice::from_ref(&peer_url), &config.token);
            Rc::new(Peer::new(sim.process(&name), id, client_url, peer_url, false))
        };
        Cluster::with_peers(sim, &config, (0..config.members).map(peer).collect())
    }

    /// Starts a single-member cluster in the process `process_name`.
    pub(crate) fn standalone(
        sim: &Sim,
        process_name: &str,
        name: &str,
        client_url: String,
        peer_url: String,
    ) -> Cluster {
        let config = ClusterConfig { members: 1, ..ClusterConfig::default() };
        let id = id::member_id(core::slice::from_ref(&peer_url), &config.token);
        let mut peer = Peer::new(sim.process(process_name), id, client_url, peer_url, false);
        peer.name = name.to_owned();
        Cluster::with_peers(sim, &config, vec![Rc::new(peer)])
    }

    fn with_peers(sim: &Sim, config: &ClusterConfig, peers: Vec<Rc<Peer>>) -> Cluster {
        let cluster = Cluster { shared: Rc::new(Shared::new(sim, config.clone(), peers)) };
        (0..cluster.len()).for_each(|index| cluster.start_member(index));
        cluster
    }

    /// Opens a member's ports, loads its disk and serves requests. The process exits if the disk is unreadable.
    fn start_member(&self, index: usize) {
        let shared = self.shared.clone();
        let ports = api::listen(&shared, index);
        self.process(index).spawn(async move {
            match Member::load(&shared, index).await {
                Ok((member, wal)) => {
                    member.run(wal);
                    api::serve(&member, ports);
                }
                Err(e) => {
                    shared.log(index, "fatal", e.to_string());
                    shared.peer(index).process.crash();
                }
            }
        });
    }

    /// Starts a member that was registered with `member add`, and returns its index. It catches up from the
    /// leader's log or a snapshot.
    pub fn join(&self, peer_url: &str) -> Result<usize, UnknownPeerUrl> {
        let index = self.len();
        let known = self.shared.peers().iter().find_map(|p| {
            let m = p.running.borrow().clone()?;
            let members = m.membership.borrow();
            members.members.values().find(|i| i.peer_urls.iter().any(|u| u == peer_url)).map(|i| i.id)
        });
        let id = known.ok_or(UnknownPeerUrl)?;
        let (name, client_url, _) = member_address(u32::try_from(index).unwrap_or(u32::MAX));
        let peer = Peer::new(self.shared.sim.process(&name), id, client_url, peer_url.to_owned(), true);
        self.shared.peers.borrow_mut().push(Rc::new(peer));
        self.start_member(index);
        Ok(index)
    }

    /// Returns the number of members, including stopped and removed ones.
    pub fn len(&self) -> usize {
        self.shared.peers.borrow().len()
    }

    /// Always returns false.
    pub fn is_empty(&self) -> bool {
        self.shared.peers.borrow().is_empty()
    }

    /// Returns the cluster ID.
    pub fn id(&self) -> u64 {
        self.shared.cluster_id
    }

    /// Returns the ID of member `index`.
    pub fn member_id(&self, index: usize) -> u64 {
        self.shared.peer(index).id
    }

    /// Returns the process of member `index`.
    pub fn process(&self, index: usize) -> Process {
        self.shared.peer(index).process.clone()
    }

    /// Returns the configuration that the cluster was started with.
    pub fn config(&self) -> &ClusterConfig {
        &self.shared.config
    }

    /// Returns the client URLs of all members.
    pub fn client_urls(&self) -> Vec<String> {
        self.shared.peers().iter().map(|p| p.client_url.clone()).collect()
    }

    /// Creates a client in `process` that connects to all members.
    pub fn client(&self, process: &Process) -> Client {
        Client::new(&self.shared.sim, process, self.client_urls())
    }

    /// Returns the trace context of the request that created `revision`, if it is still known.
    pub fn request_of_revision(&self, revision: i64) -> Option<sim::Ctx> {
        self.shared.revision_ctx(revision)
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
        let peer = self.shared.peer(index);
        peer.process.crash();
        peer.running.take();
    }

    /// Commits a member's backend and stops it without losing writes.
    pub fn stop(&self, index: usize) {
        let peer = self.shared.peer(index);
        if let Some(m) = peer.running.borrow().as_ref() {
            m.commit();
        }
        peer.process.stop();
        peer.running.take();
    }

    /// Restarts a member from its disk. Does nothing if it is running.
    pub fn restart(&self, index: usize) {
        let p = self.process(index);
        if !p.alive() {
            p.restart();
            self.start_member(index);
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
                let peer = self.shared.peer(i);
                let m = peer.running.borrow();
                let m = m.as_ref().filter(|m| m.process.alive() && m.is_leader())?;
                let term = m.node.borrow().status().hard_state.term;
                Some((term, i))
            })
            .max()
            .map(|(_, i)| i)
    }

    /// Starts a leadership transfer to member `to`. Returns false if there is no leader.
    pub fn transfer_leader(&self, to: usize) -> bool {
        let Some(leader) = self.leader() else { return false };
        let Some(m) = self.shared.peer(leader).running.borrow().clone() else { return false };
        m.node.borrow_mut().transfer_leader(self.member_id(to));
        m.raft.wake.notify();
        true
    }

    /// Returns a running member's status, including its last `window` log entries.
    pub fn status(&self, index: usize, window: u64) -> Option<MemberStatus> {
        self.shared.peer(index).running.borrow().as_ref().map(|m| m.view(window))
    }

    /// Returns an entry of a running member's Raft log, unless it has been compacted.
    pub fn log_entry(&self, index: usize, log_index: u64) -> Option<wire::raftpb::Entry> {
        self.shared.peer(index).running.borrow().as_ref()?.log_entry(log_index)
    }

    /// Returns a running member's applied index.
    pub fn applied(&self, index: usize) -> Option<u64> {
        self.shared.peer(index).running.borrow().as_ref().map(|m| m.raft.applied.get())
    }

    /// Returns [`Cluster::status`] for every member.
    pub fn statuses(&self, window: u64) -> Vec<Option<MemberStatus>> {
        (0..self.len()).map(|i| self.status(i, window)).collect()
    }

    /// Returns a member's recent log output, across restarts.
    pub fn log(&self, index: usize) -> Vec<LogLine> {
        self.shared.peer(index).log.borrow().iter().cloned().collect()
    }

    /// Exports a running member's database as a bbolt file.
    pub(crate) fn export_database(&self, index: usize) -> Option<Bytes> {
        let member = self.shared.peer(index).running.borrow().clone()?;
        member.commit();
        let backend = member.backend.borrow();
        Some(mvcc::bolt::write(backend.rows()))
    }

    /// Calls `f` with a member's store. Returns `None` if the member is not running.
    pub fn with_store<T>(&self, index: usize, f: impl FnOnce(&mvcc::Store) -> T) -> Option<T> {
        self.shared.peer(index).running.borrow().as_ref().map(|m| f(&m.store.borrow()))
    }

    /// Samples a running member's metrics for charts.
    pub fn sample_metrics(&self, index: usize) -> Option<MetricsSample> {
        self.shared.peer(index).running.borrow().as_ref().map(|m| m.sample_metrics())
    }
}
