//! Simulation state that outlives member crashes: addresses, log output and the side tables of the trace.
//!
//! Real members share nothing, so this has no upstream counterpart.

use super::Member;
use crate::config::ClusterConfig;
use crate::membership::MemberInfo;
use bytes::Bytes;
use core::cell::{Cell, RefCell};
use sim::{Ctx, Process, Sim, Span, Time};
use std::collections::{BTreeMap, VecDeque};
use std::rc::Rc;
use wire::raftpb::Entry;

/// Maximum number of entry payloads cached for sharing between members.
const MAX_SHARED_PAYLOADS: usize = 8192;
/// Maximum number of revisions whose trace context is kept.
const MAX_TRACED_REVISIONS: usize = 4096;
/// Maximum number of log lines kept per member.
const LOG_LINES: usize = 500;

pub(crate) struct Shared {
    pub sim: Sim,
    pub cluster_id: u64,
    pub config: ClusterConfig,
    /// Every member ever started, by index.
    pub peers: RefCell<Vec<Rc<Peer>>>,
    payloads: RefCell<BTreeMap<(u64, u64), Bytes>>,
    revisions: RefCell<BTreeMap<i64, Ctx>>,
    /// Append spans of pending proposals, by request ID.
    pub append_spans: RefCell<BTreeMap<u64, Span>>,
}

impl Shared {
    pub(crate) fn new(sim: &Sim, config: ClusterConfig, peers: Vec<Rc<Peer>>) -> Shared {
        let ids: Vec<u64> = peers.iter().map(|p| p.id).collect();
        Shared {
            sim: sim.clone(),
            cluster_id: crate::id::cluster_id(&ids),
            config,
            peers: RefCell::new(peers),
            payloads: RefCell::default(),
            revisions: RefCell::default(),
            append_spans: RefCell::default(),
        }
    }

    pub(crate) fn peer(&self, index: usize) -> Rc<Peer> {
        self.peers.borrow()[index].clone()
    }

    /// Looks up a member by ID, whether or not it is running.
    pub(crate) fn peer_by_id(&self, id: u64) -> Option<Rc<Peer>> {
        self.peers.borrow().iter().find(|p| p.id == id).cloned()
    }

    pub(crate) fn peers(&self) -> Vec<Rc<Peer>> {
        self.peers.borrow().clone()
    }

    pub(crate) fn log(&self, index: usize, level: &'static str, text: String) {
        let line = LogLine { time: self.sim.now(), level, text };
        let peer = self.peer(index);
        let mut log = peer.log.borrow_mut();
        if log.len() >= LOG_LINES {
            log.pop_front();
        }
        log.push_back(line);
    }

    /// Caches the large payloads that a leader sends.
    pub(crate) fn cache_payloads(&self, entries: &[Entry]) {
        let mut known = self.payloads.borrow_mut();
        for e in entries {
            if let Some(d) = e.data.as_ref().filter(|d| d.len() >= 256) {
                known.entry((e.index, e.term)).or_insert_with(|| d.clone());
            }
        }
        while known.len() > MAX_SHARED_PAYLOADS {
            known.pop_first();
        }
    }

    /// Replaces received payloads with the leader's identical buffers, to save memory.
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

    /// Associates `revision` with a traced request, if the request advanced the store past `before`.
    pub(crate) fn link_revision(&self, revision: i64, before: i64, ctx: Ctx) {
        if revision > before {
            let mut known = self.revisions.borrow_mut();
            known.entry(revision).or_insert(ctx);
            while known.len() > MAX_TRACED_REVISIONS {
                known.pop_first();
            }
        }
    }

    /// Returns the trace context of the request that created `revision`, if it is still known.
    pub(crate) fn revision_ctx(&self, revision: i64) -> Option<Ctx> {
        self.revisions.borrow().get(&revision).copied()
    }
}

/// A line of a member's log output.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct LogLine {
    /// The virtual time at which the line was logged.
    pub time: Time,
    /// `DEBUG`, `INFO`, `WARN`, `ERROR`, `fatal`.
    pub level: &'static str,
    /// The message.
    pub text: String,
}

/// A member's identity and process, which persist across restarts.
pub(crate) struct Peer {
    pub name: String,
    pub id: u64,
    pub peer_url: String,
    pub client_url: String,
    pub process: Process,
    /// Whether the member joined an existing cluster instead of bootstrapping one.
    pub joined: bool,
    pub running: RefCell<Option<Rc<Member>>>,
    /// The consistent index of the last synced backend commit.
    pub durable: Cell<u64>,
    pub log: RefCell<VecDeque<LogLine>>,
}

impl Peer {
    pub fn new(process: Process, id: u64, client_url: String, peer_url: String, joined: bool) -> Peer {
        let name = process.name().to_owned();
        let (running, durable, log) = Default::default();
        Peer { name, id, peer_url, client_url, process, joined, running, durable, log }
    }

    /// Returns the member's bootstrap record. Client URLs are published later.
    pub fn info(&self) -> MemberInfo {
        MemberInfo {
            id: self.id,
            peer_urls: vec![self.peer_url.clone()],
            name: self.name.clone(),
            ..MemberInfo::default()
        }
    }
}
