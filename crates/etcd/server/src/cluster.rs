//! A cluster of 1, 3 or 5 members on the simulated network.
//!
//! Members are called m1 … m5. Client URLs are `http://127.0.0.1:2379`, `:22379`, `:32379`, …, peer URLs the same with 80 at
//! the end, as in etcd's own Procfile. [`Shared`] holds what the world knows about the members from outside, so that it
//! survives their crashes: logs, side tables of the trace, and how far everybody's backend is durable.

use crate::member::{EntryView, LogLine, Member, MemberStatus, Peer, Shared};
use crate::metrics::Figures;
use crate::wal::Wal;
use crate::{ClusterConfig, api, id};
use bytes::Bytes;
use etcd_client::Client;
use sim::{Process, Sim};
use std::rc::Rc;
use wire::raftpb::HardState;

/// Name, client URL and peer URL of member `index`.
fn place(index: u32) -> (String, String, String) {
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

/// A running cluster. Clones are handles to the same one.
#[derive(Clone)]
pub struct Cluster {
    shared: Rc<Shared>,
}

impl Cluster {
    /// Starts the members, each from its disk: empty disks begin a new cluster.
    ///
    /// # Panics
    /// With no member or more than nine.
    pub fn start(sim: &Sim, config: ClusterConfig) -> Cluster {
        assert!((1..=9).contains(&config.members), "a cluster has 1 to 9 members");
        let peer = |i| {
            let (name, client_url, peer_url) = place(i);
            let id = id::member_id(core::slice::from_ref(&peer_url), &config.token);
            Rc::new(Peer::new(sim.process(&name), id, client_url, peer_url, false))
        };
        Cluster::with_peers(sim, &config, (0..config.members).map(peer).collect())
    }

    /// One member called `name`, as the process `place`.
    pub(crate) fn alone(sim: &Sim, place: &str, name: &str, client_url: String, peer_url: String) -> Cluster {
        let config = ClusterConfig { members: 1, ..ClusterConfig::default() };
        let id = id::member_id(core::slice::from_ref(&peer_url), &config.token);
        let mut peer = Peer::new(sim.process(place), id, client_url, peer_url, false);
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

    /// Starts a new member that the cluster was told of (`member add`) with this peer URL; it gets the log or a snapshot from
    /// the others. Its index.
    ///
    /// # Errors
    /// When no running member knows that URL, in etcd's words.
    pub fn join(&self, peer_url: &str) -> Result<usize, UnknownPeerUrl> {
        let index = self.len();
        let known = self.shared.peers().iter().find_map(|p| {
            let m = p.running.borrow().clone()?;
            let members = m.membership.borrow();
            members.members.values().find(|i| i.peer_urls.iter().any(|u| u == peer_url)).map(|i| i.id)
        });
        let id = known.ok_or(UnknownPeerUrl)?;
        let (name, client_url, _) = place(u32::try_from(index).unwrap_or(u32::MAX));
        let peer = Peer::new(self.shared.sim.process(&name), id, client_url, peer_url.to_owned(), true);
        self.shared.peers.borrow_mut().push(Rc::new(peer));
        self.start_member(index);
        Ok(index)
    }

    /// Number of members.
    pub fn len(&self) -> usize {
        self.shared.peers.borrow().len()
    }

    /// Never: a cluster has members.
    pub fn is_empty(&self) -> bool {
        self.shared.peers.borrow().is_empty()
    }

    /// The cluster's id.
    pub fn id(&self) -> u64 {
        self.shared.cluster_id
    }

    /// Id of member `index` (0 is m1).
    pub fn member_id(&self, index: usize) -> u64 {
        self.shared.peer(index).id
    }

    /// The process of member `index`.
    pub fn process(&self, index: usize) -> Process {
        self.shared.peer(index).process.clone()
    }

    /// Times and limits of all members.
    pub fn tuning(&self) -> &ClusterConfig {
        &self.shared.config
    }

    /// Client URLs of all members.
    pub fn client_urls(&self) -> Vec<String> {
        self.shared.peers().iter().map(|p| p.client_url.clone()).collect()
    }

    /// A client of all members that runs in `process`.
    pub fn client(&self, process: &Process) -> Client {
        Client::new(&self.shared.sim, process, self.client_urls())
    }

    /// The request that made a revision, while its trace is kept.
    pub fn request_of_revision(&self, revision: i64) -> Option<sim::Ctx> {
        self.shared.revision_ctx(revision)
    }

    /// What a stopped member's disk holds: its hard state, and at most `window` entries of its log's end.
    pub fn on_disk(&self, index: usize, window: usize) -> Option<(HardState, Vec<EntryView>)> {
        let contents = Wal::read(&self.shared.sim.disk(self.process(index).name())).ok()?;
        let skip = contents.entries.len().saturating_sub(window);
        Some((contents.hard_state, contents.entries[skip..].iter().map(EntryView::of).collect()))
    }

    /// Kills a member: what it had not synced is lost or torn.
    pub fn crash(&self, index: usize) {
        let peer = self.shared.peer(index);
        peer.process.crash();
        let gone = peer.running.borrow_mut().take();
        drop(gone);
    }

    /// Stops a member in order: what it has written stays, and it hands leadership over to another member first if it can.
    pub fn stop(&self, index: usize) {
        let peer = self.shared.peer(index);
        if let Some(m) = peer.running.borrow().as_ref() {
            m.commit();
        }
        peer.process.stop();
        let gone = peer.running.borrow_mut().take();
        drop(gone);
    }

    /// Starts a crashed or stopped member from its disk. Nothing happens when it runs.
    pub fn restart(&self, index: usize) {
        let p = self.process(index);
        if !p.alive() {
            p.restart();
            self.start_member(index);
        }
    }

    /// Freezes a member.
    pub fn pause(&self, index: usize) {
        self.process(index).pause();
    }

    /// Lets a frozen member go on.
    pub fn resume(&self, index: usize) {
        self.process(index).resume();
    }

    /// The member that leads, as far as the members themselves believe: of several the one with the highest term.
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

    /// Asks the leader to hand over to member `to`. False when there is no leader.
    pub fn transfer_leader(&self, to: usize) -> bool {
        let Some(leader) = self.leader() else { return false };
        let Some(m) = self.shared.peer(leader).running.borrow().clone() else { return false };
        m.node.borrow_mut().transfer_leader(self.member_id(to));
        m.raft.wake.notify();
        true
    }

    /// The state of member `index` with at most `window` entries of its log; `None` while it does not run.
    pub fn status(&self, index: usize, window: u64) -> Option<MemberStatus> {
        self.shared.peer(index).running.borrow().as_ref().map(|m| m.view(window))
    }

    /// Index of the last entry that a member has applied; `None` while it does not run.
    pub fn applied(&self, index: usize) -> Option<u64> {
        self.shared.peer(index).running.borrow().as_ref().map(|m| m.raft.applied.get())
    }

    /// The states of all members that run.
    pub fn statuses(&self, window: u64) -> Vec<Option<MemberStatus>> {
        (0..self.len()).map(|i| self.status(i, window)).collect()
    }

    /// The last lines of a member's log, over its restarts.
    pub fn log(&self, index: usize) -> Vec<LogLine> {
        self.shared.peer(index).log.borrow().iter().cloned().collect()
    }

    /// A running member's database as a file of bbolt's.
    pub(crate) fn saved(&self, index: usize) -> Option<Bytes> {
        let member = self.shared.peer(index).running.borrow().clone()?;
        member.commit();
        let backend = member.backend.borrow();
        Some(mvcc::bolt::write(backend.rows()))
    }

    /// Looks into a member's store; `None` while it does not run.
    pub fn with_store<T>(&self, index: usize, f: impl FnOnce(&mvcc::Store) -> T) -> Option<T> {
        self.shared.peer(index).running.borrow().as_ref().map(|m| f(&m.store.borrow()))
    }

    /// What is drawn of a member over time; `None` while it does not run.
    pub fn figures(&self, index: usize) -> Option<Figures> {
        self.shared.peer(index).running.borrow().as_ref().map(|m| m.figures())
    }
}
