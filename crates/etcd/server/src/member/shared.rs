//! Simulation state that outlives member crashes: the slots and the side tables of the trace.
//!
//! Real members share nothing, so this has no upstream counterpart.

use super::Slot;
use super::event::MemberObserver;
use super::trace_attributes::ReadRound;
use bytes::Bytes;
use core::cell::{Cell, RefCell};
use indexmap::IndexMap;
use sim::history::{HistoryId, Position};
use sim::journal::{Effect, Row};
use sim::{Ctx, Sim, Span};
use std::collections::BTreeMap;
use std::rc::Rc;
use wire::raftpb::{Entry, MessageType};

/// Maximum number of entry payloads cached for sharing between members.
const MAX_SHARED_PAYLOADS: usize = 8192;
/// Maximum number of revisions whose trace context is kept.
const MAX_TRACED_REVISIONS: usize = 4096;

pub(crate) struct Shared {
    pub sim: Sim,
    pub slots: RefCell<Vec<Rc<Slot>>>,
    payloads: RefCell<BTreeMap<(u64, u64), Bytes>>,
    revisions: RefCell<BTreeMap<(i64, HistoryId), Ctx>>,
    /// Append spans of pending proposals, by request ID, each with the ID of the leader that is expected to append.
    pub append_spans: RefCell<BTreeMap<u64, (u64, Span)>>,
    /// How the leader has confirmed each member's current read and its retries, by the member's ID.
    pub read_rounds: RefCell<IndexMap<u64, Vec<ReadRound>>>,
    pub observer: RefCell<Option<MemberObserver>>,
    /// Whether the members record their revisions in the simulation's journal.
    pub keeps_journal: Cell<bool>,
}

impl Shared {
    pub(crate) fn new(sim: &Sim) -> Shared {
        // Raft tolerates any duplicate except a forwarded proposal, which etcd's transport delivers at most once.
        sim.net().never_duplicate(MessageType::MsgProp.name());
        let (slots, payloads, revisions, append_spans, read_rounds, observer, keeps_journal) =
            Default::default();
        Shared {
            sim: sim.clone(),
            slots,
            payloads,
            revisions,
            append_spans,
            read_rounds,
            observer,
            keeps_journal,
        }
    }

    pub(crate) fn slot(&self, index: usize) -> Rc<Slot> {
        self.slots.borrow()[index].clone()
    }

    /// Looks up the slot in which a member last ran.
    pub(crate) fn slot_of(&self, cluster_id: u64, node_id: u64) -> Option<Rc<Slot>> {
        let ids = wire::etcdserverpb::Metadata { node_id, cluster_id };
        self.slots.borrow().iter().find(|slot| slot.ids.get() == ids).cloned()
    }

    /// Returns whether the member with this peer URL has been started but does not serve yet.
    pub(crate) fn is_starting(&self, peer_url: &String) -> bool {
        self.slots.borrow().iter().any(|slot| {
            let advertises =
                slot.config.borrow().as_ref().is_some_and(|c| c.advertise_peer_urls.contains(peer_url));
            advertises && slot.process.alive() && slot.running.borrow().is_none()
        })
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

    /// Records in the journal what the entry with this request ID has written since the revision `before`.
    pub(crate) fn record_changes(&self, request_id: u64, store: &mvcc::Store, before: i64, after: Position) {
        let row = |(_, row): (_, &mvcc::Row)| {
            let kv = &row.kv;
            let size = u32::try_from(kv.value.len()).unwrap_or(u32::MAX);
            let effect =
                if row.tombstone { Effect::Delete } else { Effect::Put { version: kv.version, size } };
            let previous = store.key_index(&kv.key).and_then(|index| index.put_at(before));
            Row { key: kv.key.clone(), effect, previous: previous.map_or(0, |revision| revision.main) }
        };
        if self.keeps_journal.get() {
            let rows = || store.rows_from(mvcc::Revision::new(before + 1, 0)).map(row).collect();
            self.sim.journal().apply(request_id, after, rows);
        }
    }

    /// Associates a store's revision with a traced request, if the request advanced the store past `before`.
    pub(crate) fn link_revision(&self, store: Position, before: i64, ctx: Ctx) {
        if store.revision > before && self.revision_ctx(store, store.revision).is_none() {
            let mut known = self.revisions.borrow_mut();
            known.insert((store.revision, store.history), ctx);
            while known.len() > MAX_TRACED_REVISIONS {
                known.pop_first();
            }
        }
    }

    /// Returns the trace context of the request that created `revision` of a store, if it is still known.
    pub(crate) fn revision_ctx(&self, store: Position, revision: i64) -> Option<Ctx> {
        let known = self.revisions.borrow();
        let mut links =
            known.range((revision, HistoryId::default())..).take_while(|((at, _), _)| *at == revision);
        links
            .find(|((_, history), _)| self.sim.histories().includes(store, *history, revision))
            .map(|(_, ctx)| *ctx)
    }
}
