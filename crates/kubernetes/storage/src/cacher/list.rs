//! Serves lists from the cache, at its current revision or at an earlier one.
//!
//! Upstream keeps a snapshot for the initial list and for each event in the ring buffer. A list at revision N
//! uses the newest snapshot that is not newer than N, and goes to etcd if there is none.

use super::{CachedObject, Cacher};
use crate::continue_token;
use crate::error::Operation;
use crate::interface::ListResult;
use crate::selection_predicate::SelectionPredicate;
use apimachinery::errors::ApiError;
use std::collections::BTreeMap;
use std::rc::Rc;
use trace::{Attribute, CachePart, Stage};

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

impl Cacher {
    /// Returns whether there is a snapshot for `revision`, or may be one when the cache has reached it.
    pub(crate) fn can_list_at(&self, revision: u64) -> bool {
        let state = self.state.borrow();
        let listed = Some(state.list_resource_version).filter(|_| !state.ring.has_evicted());
        let mut snapshots = listed.into_iter().chain(state.ring.iter().map(|e| e.revision));
        let oldest = snapshots.find(|snapshot| *snapshot >= state.compact_revision);
        self.snapshots && (revision > state.resource_version || oldest.is_some_and(|o| o <= revision))
    }

    /// Drops the snapshots before `revision`, to which etcd has been compacted. Watches are not affected.
    pub fn compact(&self, revision: u64) {
        // A value beyond the cache's revision must not expire the snapshots of future events.
        let mut state = self.state.borrow_mut();
        state.compact_revision = revision.min(state.resource_version + 1);
    }

    /// Returns one page, or `None` if there is no snapshot for the requested revision.
    pub(crate) async fn list(&self, ctx: Option<sim::Ctx>, options: &CacheListOptions) -> Option<ListResult> {
        let span = self.env.stage(ctx, Stage::CacheRead).await;
        let state = self.state.borrow();
        let past: BTreeMap<Rc<str>, Rc<CachedObject>>;
        let (objects, revision) = match options.exact {
            Some(rv) if !self.can_list_at(rv) => return None,
            Some(rv) if rv < state.resource_version => {
                let mut objects = state.objects.clone();
                let newer: Vec<_> =
                    state.ring.iter().rev().take_while(|e| e.revision > rv).cloned().collect();
                for e in newer {
                    match &e.previous {
                        Some(p) => objects.insert(e.key.clone(), p.clone()),
                        None => objects.remove(&e.key),
                    };
                }
                past = objects;
                (&past, rv)
            }
            Some(rv) => (&state.objects, rv),
            None => (&state.objects, state.resource_version),
        };
        let mut out = ListResult { revision: i64::try_from(revision).ok()?, ..ListResult::default() };
        let begin = options.from.clone().unwrap_or_else(|| options.key.clone());
        let in_scope: Vec<(&Rc<str>, &Rc<CachedObject>)> = if options.recursive {
            objects
                .range::<str, _>(super::keys_from(&begin))
                .take_while(|(k, _)| k.starts_with(&options.key))
                .collect()
        } else {
            objects.get_key_value(options.key.as_str()).into_iter().collect()
        };
        let mut selected: Vec<Rc<CachedObject>> = Vec::new();
        let mut last: Option<Rc<str>> = None;
        let mut fetched = 0usize;
        for (key, c) in &in_scope {
            if options.limit > 0 && selected.len() as i64 >= options.limit {
                let prefix = options.key.trim_end_matches('/');
                let next = format!("{}\0", last.as_deref().unwrap_or_default());
                out.continue_token = continue_token::encode(&next, prefix, out.revision).unwrap_or_default();
                if options.predicate.is_empty() {
                    out.remaining = Some(in_scope.len() as i64 - options.limit);
                }
                break;
            }
            fetched += 1;
            last = Some((*key).clone());
            if options.predicate.matches(&c.attributes) {
                selected.push((*c).clone());
            }
        }
        drop(state);
        out.items = selected.iter().map(|c| self.object(c)).collect();
        let part = if options.exact.is_some() { CachePart::Snapshot } else { CachePart::Store };
        super::record_read(&span, part, revision, (fetched, out.items.len()), out.items.first());
        let m = &self.env.metrics;
        let mut indexed = self.labels();
        indexed.insert(1, ("index", String::new()));
        m.inc("apiserver_cache_list_total", indexed.clone());
        m.add("apiserver_cache_list_fetched_objects_total", indexed, fetched as f64);
        m.add("apiserver_cache_list_returned_objects_total", self.labels(), out.items.len() as f64);
        Some(out)
    }

    /// Prepares a consistent read: fetches etcd's current revision and waits for the cache to reach it.
    ///
    /// # Errors
    /// 504 after three seconds; the caller then falls back to etcd.
    pub async fn wait_until_consistent(&self, ctx: Option<sim::Ctx>) -> Result<(), ApiError> {
        let current = self
            .store
            .current_revision(ctx)
            .await
            .map_err(|e| self.store.api_error(e, Operation::List, ""))?;
        if let Some(ctx) = ctx {
            self.env.sim.trace().record(ctx, Attribute::EtcdRevision(current.unsigned_abs()));
        }
        let fresh = self.wait_until_fresh(ctx, current.unsigned_abs()).await;
        let mut labels = self.labels();
        labels.push(("success", fresh.is_ok().to_string()));
        labels.push(("fallback", fresh.is_err().to_string()));
        self.env.metrics.inc("apiserver_watch_cache_consistent_read_total", labels);
        fresh
    }
}
