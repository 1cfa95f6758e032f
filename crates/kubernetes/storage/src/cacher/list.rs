//! Serves lists from the cache, at its current revision or at an earlier one (`Cacher.GetList`).
//!
//! Upstream keeps a snapshot for the initial list and for each event in the ring buffer. A list at revision N
//! uses the newest snapshot that is not newer than N, and goes to etcd if there is none.
//!
//! ```text
//! objects at 13    a@11  c@13
//! ring buffer      11: a modified (was a@7)   12: b deleted (was b@9)   13: c added
//! list at 11       a@11  b@9                  (12 and 13 undone)
//! ```

use super::objects::{Entry, KeyRange};
use super::{CachedObject, Cacher, State};
use crate::continue_token;
use crate::error::Operation;
use crate::etcd3::list_metrics::{self, ListCounts};
use crate::interface::ListResult;
use crate::selection_predicate::SelectionPredicate;
use apimachinery::errors::ApiError;
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::{Attribute, CachePart, ReadSource, Stage};

/// Options of a list from the cache.
#[derive(Clone, Debug)]
pub struct CacheListOptions {
    /// A prefix such as `/pods/default/`, or one object's key.
    pub key: String,
    /// Whether `key` is a prefix.
    pub recursive: bool,
    /// Maximum number of objects; 0 means no limit.
    pub limit: i64,
    /// The first key, without the path prefix.
    pub from: Option<String>,
    /// The revision to list at; `None` for the cache's current state.
    pub exact: Option<u64>,
    pub predicate: SelectionPredicate,
}

impl State {
    /// Iterates in key order over the objects that were in `range` at `revision`, by undoing the newer events.
    fn range_at<'a>(&'a self, range: KeyRange<'a>, revision: u64) -> impl Iterator<Item = Entry<'a>> {
        let mut earlier: BTreeMap<&Rc<str>, Option<&Rc<CachedObject>>> = BTreeMap::new();
        let is_listed = |key: &str| range.contains(key) && key >= range.first();
        for event in self.ring.after(revision).filter(|event| is_listed(&event.key)) {
            // Only a key's first event after `revision` has the state at `revision` as its previous object.
            earlier.entry(&event.key).or_insert(event.previous.as_ref());
        }
        let mut earlier = earlier.into_iter().peekable();
        let mut current = self.objects.range(range, None).peekable();
        std::iter::from_fn(move || {
            loop {
                let next = current.peek().map(|(key, _)| *key);
                let Some((key, object)) = earlier.next_if(|(key, _)| next.is_none_or(|next| *key <= next))
                else {
                    return current.next();
                };
                current.next_if(|(next, _)| *next == key);
                if let Some(object) = object {
                    return Some((key, object));
                }
            }
        })
    }
}

impl Cacher {
    /// Returns whether there is a snapshot for `revision`, or may be one when the cache has reached it.
    pub(crate) fn can_list_at(&self, revision: u64) -> bool {
        self.snapshots && revision > self.resource_version()
            || self.oldest_snapshot().is_some_and(|o| o <= revision)
    }

    /// Returns the oldest revision at which the cache can list.
    pub fn oldest_snapshot(&self) -> Option<u64> {
        let state = self.state.borrow();
        let listed = (!state.ring.has_filled()).then_some(state.list_resource_version);
        let events = state.ring.after(state.compact_revision.saturating_sub(1)).map(|e| e.revision);
        let oldest = listed.into_iter().chain(events).find(|snapshot| *snapshot >= state.compact_revision);
        oldest.filter(|_| self.snapshots)
    }

    /// Drops the snapshots before `revision`, to which etcd has been compacted. Watches are not affected.
    ///
    /// Without this, the same list would succeed from the cache and fail with 410 from etcd.
    pub fn compact(&self, revision: u64) {
        // A value beyond the cache's revision must not expire the snapshots of future events.
        let mut state = self.state.borrow_mut();
        state.compact_revision = revision.min(state.resource_version + 1);
    }

    /// Returns one page, or `None` if there is no snapshot for the requested revision.
    pub(crate) async fn list(&self, ctx: Option<sim::Ctx>, options: &CacheListOptions) -> Option<ListResult> {
        let span = self.env.stage(ctx, Stage::CacheRead).await;
        let state = self.state.borrow();
        if options.exact.is_some_and(|rv| !self.can_list_at(rv)) {
            return None;
        }
        let revision = options.exact.unwrap_or(state.resource_version);
        let range =
            KeyRange { key: &options.key, recursive: options.recursive, from: options.from.as_deref() };
        // As upstream, only a first page of the current state uses the index.
        let index =
            self.trigger(&options.predicate).filter(|_| options.exact.is_none() && options.from.is_none());
        let mut in_scope: Box<dyn Iterator<Item = Entry<'_>>> = match index {
            Some((_, value)) => Box::new(state.objects.range(range, Some(value))),
            None => Box::new(state.range_at(range, revision)),
        };
        let mut out = ListResult { revision: i64::try_from(revision).ok()?, ..ListResult::default() };
        let (mut examined, mut remaining, mut last) = (0usize, 0usize, "");
        while let Some((key, c)) = in_scope.next() {
            if options.limit > 0 && out.items.len() as i64 >= options.limit {
                let prefix = options.key.trim_end_matches('/');
                // The smallest key after `last`. The token holds only a key and a revision, so etcd or another API
                // server can serve the next page.
                let next = format!("{last}\0");
                out.continue_token = continue_token::encode(&next, prefix, out.revision).unwrap_or_default();
                remaining = 1 + in_scope.count();
                out.remaining = options.predicate.is_empty().then_some(remaining as i64);
                break;
            }
            examined += 1;
            last = key;
            if options.predicate.matches(&c.attributes) {
                out.items.push(self.object(c));
            }
        }
        let part = if options.exact.is_some() { CachePart::Snapshot } else { CachePart::Store };
        super::record_read(&span, part, revision, (examined, out.items.len()), out.items.first());
        let index = index.map(|(field, _)| format!("f:{field}")).unwrap_or_default();
        let counts = ListCounts { fetched: examined + remaining, evaluated: 0, returned: out.items.len() };
        list_metrics::record(&self.store, ReadSource::WatchCache, &index, counts);
        Some(out)
    }

    /// Prepares a consistent read: fetches etcd's current revision and waits for the cache to reach it.
    ///
    /// # Errors
    /// 504 after three seconds; the caller then falls back to etcd.
    pub async fn wait_until_consistent(&self, ctx: Option<sim::Ctx>) -> Result<(), ApiError> {
        // This read is linearizable, so its revision covers every write acknowledged before the list began.
        let current = self
            .store
            .current_revision(ctx)
            .await
            .map_err(|e| self.store.api_error(e, Operation::List, ""))?;
        if let Some(ctx) = ctx {
            self.env.sim.trace().record(ctx, Attribute::EtcdRevision(current.unsigned_abs()));
        }
        self.wait_until_fresh(ctx, current.unsigned_abs()).await
    }

    /// Counts a consistent list that was routed to the cache.
    pub(crate) fn count_consistent_read(&self, succeeded: bool, fell_back: bool) {
        let mut labels = self.labels().clone();
        labels.push(("success", succeeded.to_string()));
        labels.push(("fallback", fell_back.to_string()));
        self.env.metrics.inc("apiserver_watch_cache_consistent_read_total", labels);
    }
}
