//! A cluster of 1, 3 or 5 members on the simulated network.
//!
//! Members are called m1 … m5. Client URLs are `http://127.0.0.1:2379`, `:22379`, `:32379`, …, peer URLs the same with 80 at
//! the end, as in etcd's own Procfile. [`Shared`] holds what the world knows about the members from outside, so that it
//! survives their crashes: logs, side tables of the trace, and how far everybody's backend is durable.

use crate::member::{
    EntryView, LogLine, Member, MemberStatus, Peer, QUOTA_BACKEND_BYTES, Retention, push_line,
};
use crate::metrics::Figures;
use crate::wal::Wal;
use crate::{Tuning, id};
use bytes::Bytes;
use core::cell::RefCell;
use etcd_client::Client;
use sim::{Ctx, Process, Sim, Span};
use std::collections::BTreeMap;
use std::rc::Rc;
use wire::raftpb::{Entry, HardState};

/// Payloads that are remembered so that members share them.
const SHARED_PAYLOADS: usize = 8192;
/// Revisions whose trace contexts are remembered.
const FOLLOWED_REVISIONS: usize = 4096;

/// Name, client URL and peer URL of member `index`.
fn place(index: u32) -> (String, String, String) {
    let url = |port: &str| match index {
        0 => format!("http://127.0.0.1:{port}"),
        i => format!("http://127.0.0.1:{}{port}", i + 1),
    };
    (format!("m{}", index + 1), url("2379"), url("2380"))
}

/// What a cluster is started with.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ClusterConfig {
    /// How many members: 1, 3 or 5 (any number up to 9 works).
    pub members: u32,
    /// `--initial-cluster-token`.
    pub token: String,
    /// `--quota-backend-bytes`.
    pub quota_backend_bytes: u64,
    /// `--auto-compaction-retention`, as `--auto-compaction-mode` reads it.
    pub retention: Option<Retention>,
    /// Times and limits.
    pub tuning: Tuning,
}

impl Default for ClusterConfig {
    /// Three members, etcd's own defaults.
    fn default() -> ClusterConfig {
        ClusterConfig {
            members: 3,
            token: "etcd-cluster".into(),
            quota_backend_bytes: QUOTA_BACKEND_BYTES,
            retention: None,
            tuning: Tuning::default(),
        }
    }
}

/// See the module's text.
pub(crate) struct Shared {
    pub sim: Sim,
    pub cluster_id: u64,
    pub quota: u64,
    pub retention: Option<Retention>,
    pub tuning: Tuning,
    /// Everybody who was ever started; a member's index is its place here.
    peers: RefCell<Vec<Rc<Peer>>>,
    payloads: RefCell<BTreeMap<(u64, u64), Bytes>>,
    revisions: RefCell<BTreeMap<i64, Ctx>>,
    /// Spans of requests that are about to be appended, by request id.
    pub append_spans: RefCell<BTreeMap<u64, Span>>,
}

impl Shared {
    /// Member `index`.
    pub(crate) fn peer(&self, index: usize) -> Rc<Peer> {
        self.peers.borrow()[index].clone()
    }

    /// The member with this id, if it was ever started.
    pub(crate) fn peer_by_id(&self, id: u64) -> Option<Rc<Peer>> {
        self.peers.borrow().iter().find(|p| p.id == id).cloned()
    }

    /// Everybody.
    pub(crate) fn peers(&self) -> Vec<Rc<Peer>> {
        self.peers.borrow().clone()
    }

    pub(crate) fn log(&self, index: usize, level: &'static str, text: String) {
        let line = LogLine { time: self.sim.now(), level, text };
        push_line(&mut self.peer(index).log.borrow_mut(), line);
    }

    /// Remembers the payloads that a leader sends.
    pub(crate) fn note_payloads(&self, entries: &[Entry]) {
        let mut known = self.payloads.borrow_mut();
        for e in entries {
            if let Some(d) = e.data.as_ref().filter(|d| d.len() >= 256) {
                known.entry((e.index, e.term)).or_insert_with(|| d.clone());
            }
        }
        while known.len() > SHARED_PAYLOADS {
            known.pop_first();
        }
    }

    /// Replaces payloads that just arrived by the leader's own bytes, which are the same, so that they are held once.
    pub(crate) fn share_payloads(&self, entries: &mut [Entry]) {
        let known = self.payloads.borrow();
        for e in entries {
            if let Some(d) = known.get(&(e.index, e.term))
                && e.data.as_ref() == Some(d)
            {
                e.data = Some(d.clone());
            }
        }
    }

    /// Remembers which request made the revisions after `before` up to `revision`.
    pub(crate) fn note_revision(&self, revision: i64, before: i64, ctx: Ctx) {
        if revision > before {
            let mut known = self.revisions.borrow_mut();
            known.entry(revision).or_insert(ctx);
            while known.len() > FOLLOWED_REVISIONS {
                known.pop_first();
            }
        }
    }

    /// The request that made a revision, if it is followed.
    pub(crate) fn revision_ctx(&self, revision: i64) -> Option<Ctx> {
        self.revisions.borrow().get(&revision).copied()
    }
}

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
        Cluster::of(sim, &config, (0..config.members).map(peer).collect())
    }

    /// One member called `name`, as the process `place`.
    pub(crate) fn alone(sim: &Sim, place: &str, name: &str, client_url: String, peer_url: String) -> Cluster {
        let config = ClusterConfig { members: 1, ..ClusterConfig::default() };
        let id = id::member_id(core::slice::from_ref(&peer_url), &config.token);
        let mut peer = Peer::new(sim.process(place), id, client_url, peer_url, false);
        peer.name = name.to_owned();
        Cluster::of(sim, &config, vec![Rc::new(peer)])
    }

    fn of(sim: &Sim, config: &ClusterConfig, peers: Vec<Rc<Peer>>) -> Cluster {
        let ids: Vec<u64> = peers.iter().map(|p| p.id).collect();
        let shared = Rc::new(Shared {
            sim: sim.clone(),
            cluster_id: id::cluster_id(&ids),
            quota: config.quota_backend_bytes,
            retention: config.retention,
            tuning: config.tuning,
            payloads: RefCell::default(),
            revisions: RefCell::default(),
            append_spans: RefCell::default(),
            peers: RefCell::new(peers),
        });
        let cluster = Cluster { shared };
        (0..cluster.len()).for_each(|index| Member::start(&cluster.shared, index));
        cluster
    }

    /// Starts a new member that the cluster was told of (`member add`) with this peer URL; it gets the log or a snapshot from
    /// the others. Its index.
    ///
    /// # Errors
    /// When no running member knows that URL, in etcd's words.
    pub fn join(&self, peer_url: &str) -> Result<usize, String> {
        let index = self.len();
        let known = self.shared.peers().iter().find_map(|p| {
            let m = p.running.borrow().clone()?;
            let members = m.membership.borrow();
            members.members.values().find(|i| i.peer_urls.iter().any(|u| u == peer_url)).map(|i| i.id)
        });
        let id = known.ok_or("error validating peerURLs: member count is unequal")?;
        let (name, client_url, _) = place(u32::try_from(index).unwrap_or(u32::MAX));
        let peer = Peer::new(self.shared.sim.process(&name), id, client_url, peer_url.to_owned(), true);
        self.shared.peers.borrow_mut().push(Rc::new(peer));
        Member::start(&self.shared, index);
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
    pub fn tuning(&self) -> Tuning {
        self.shared.tuning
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
            Member::start(&self.shared, index);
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
