//! Routes reads to the watch cache or to etcd (`storage/cacher/delegator.go`).
//!
//! | `resourceVersion` | get | list |
//! |---|---|---|
//! | unset | etcd | the cache, once it has reached etcd's current revision; etcd on timeout |
//! | `0` | the cache as it is | the cache as it is, ignoring `limit` |
//! | not older than N | the cache, once it has reached N | the same |
//! | exactly N, or a continue token | | the cache if it has a snapshot at N, otherwise etcd |
//!
//! The cache trails etcd by an unknown amount, so it can serve a read only if the client accepts stale data or
//! there is a revision to wait for. A consistent list gets that revision from one small etcd read, which costs far
//! less than fetching and decoding every object. For a get, that round trip may as well fetch the object.

use crate::cacher::{CacheListOptions, CacheWatch, Cacher};
use crate::env::OptionalSpan;
use crate::error::Operation;
use crate::etcd3::{FilteredWatch, RangeOptions, ReadAt, Store};
use crate::interface::{
    ListOptions, ListResult, ResourceVersionMatch, Stats, WatchEvent, WatchOptions, invalid_resource_version,
    parse_resource_version,
};
use crate::object::Object;
use apimachinery::errors::ApiError;
use sim::{Ctx, Span};
use std::rc::Rc;
use trace::{Attribute, ReadSource, RouteReason, Stage, StorageOp};

/// The storage of one resource: an etcd3 store, optionally with a watch cache in front of it.
#[derive(Clone)]
pub struct CacheDelegator {
    /// The store, which takes all writes.
    pub store: Rc<Store>,
    /// The watch cache, unless it is disabled for the resource.
    pub cacher: Option<Rc<Cacher>>,
}

/// A client's open watch.
pub enum Watch {
    /// Served by the watch cache.
    Cache(CacheWatch),
    /// Served by an etcd watch of its own.
    Etcd(Box<FilteredWatch>),
}

impl Watch {
    /// Waits for the next event. Returns `None` when the watch ends without an error.
    pub async fn next(&mut self) -> Option<Result<WatchEvent, ApiError>> {
        match self {
            Watch::Cache(watch) => watch.next().await.map(Ok),
            Watch::Etcd(watch) => watch.next().await,
        }
    }
}

impl CacheDelegator {
    /// Returns false while the watch cache is initializing.
    pub fn ready(&self) -> bool {
        self.cacher.as_ref().is_none_or(|c| c.ready())
    }

    /// Returns false until the watch cache has been initialized once.
    pub fn has_synced(&self) -> bool {
        self.cacher.as_ref().is_none_or(|c| c.has_synced())
    }

    /// Counts the objects in the watch cache, or in etcd if there is none. Returns `None` on failure.
    pub async fn stats(&self) -> Option<Stats> {
        match &self.cacher {
            Some(cacher) => cacher.stats().await,
            None => {
                Some(Stats { objects: self.store.count().await.ok()?.unsigned_abs(), average_size: None })
            }
        }
    }

    /// Returns the possibly stale object at `key`, if the cache has it, also while the cache is reinitializing.
    ///
    /// A write can safely start from it: if it is stale, the transaction's `mod_revision` comparison fails.
    pub fn cached(&self, key: &str) -> Option<Rc<Object>> {
        self.cacher.as_ref()?.peek(key)
    }

    /// Like [`CacheDelegator::cached`], as the route and cache read stages of a write. A miss has no stages, because
    /// the store then routes the read to etcd.
    pub async fn cached_for_write(&self, ctx: Option<Ctx>, key: &str) -> Option<Rc<Object>> {
        self.cached(key)?;
        let span = self.store.env.stage(ctx, Stage::Route).await;
        self.store.record_route(&span, RouteReason::CachedObject, || StorageOp::Get {
            key: self.store.etcd_key(key),
        });
        self.cacher.as_ref()?.get(span.inside(ctx), key).await
    }

    /// Reads the object at `key`. Returns `None` if there is none.
    ///
    /// # Errors
    /// 504 for a `resource_version` in the future. As upstream, a malformed one is a 500
    /// from the cache and a 400 from etcd.
    pub async fn get(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        resource_version: &str,
    ) -> Result<Option<Rc<Object>>, ApiError> {
        let name = key.rsplit('/').next().unwrap_or(key);
        let rv = parse_resource_version(resource_version).map_err(|text| match &self.cacher {
            Some(cacher) if cacher.ready() => ApiError::raw(text),
            _ => invalid_resource_version(text),
        })?;
        let span = self.store.env.stage(ctx, Stage::Route).await;
        let ctx = span.inside(ctx);
        let reason = match &self.cacher {
            None => RouteReason::NoCache,
            Some(_) if resource_version.is_empty() => RouteReason::ConsistentGet,
            // One key is little work for etcd, so a get needs no 429 (`CacheDelegator.Get`).
            Some(cacher) if !cacher.ready() => RouteReason::CacheNotReady,
            Some(_) if rv == 0 => RouteReason::AnyVersion,
            Some(_) => RouteReason::NotOlderThan(rv),
        };
        self.store.record_route(&span, reason, || StorageOp::Get { key: self.store.etcd_key(key) });
        let cacher = self.cacher_for(reason);
        let found = if let Some(cacher) = cacher {
            cacher.wait_until_fresh(ctx, rv).await?;
            cacher.get(ctx, key).await
        } else {
            self.store
                .get_routed(ctx, key, rv)
                .await
                .map_err(|e| self.store.api_error(e, Operation::Get, name))?
        };
        Ok(found.inspect(|object| record_served(&span, reason, None, Some(object.resource_version()))))
    }

    /// Reads one page of a list.
    ///
    /// # Errors
    /// 429 while the cache is initializing, unless the list has a limit and no selectors, or needs etcd anyway. See
    /// also [`RangeOptions::resolve`] and [`Store::get_list`].
    pub async fn list(&self, ctx: Option<Ctx>, options: &ListOptions<'_>) -> Result<ListResult, ApiError> {
        let range = RangeOptions::resolve(options, &self.store.etcd_key(&options.key))?;
        let consistent = self.cacher.as_ref().filter(|cacher| {
            preferred_route(cacher, options, &range) == RouteReason::ConsistentList
                && (cacher.ready() || !is_cheap(options))
        });
        let mut fallback = None;
        let result = self.list_with_fallback(ctx, options, &range, &mut fallback).await;
        if let Some(cacher) = consistent {
            cacher.count_consistent_read(result.is_ok(), fallback.is_some());
        }
        result
    }

    /// Routes a list. If the cache cannot serve it after all, sets `fallback` to the reason and reads from etcd.
    async fn list_with_fallback(
        &self,
        ctx: Option<Ctx>,
        options: &ListOptions<'_>,
        range: &RangeOptions,
        fallback: &mut Option<RouteReason>,
    ) -> Result<ListResult, ApiError> {
        let key = self.store.etcd_key(&options.key);
        loop {
            let span = self.store.env.stage(ctx, Stage::Route).await;
            let ctx = span.inside(ctx);
            let route = fallback.map_or_else(|| self.route_list(options, range), Ok);
            let reason = route.inspect_err(|e| span.record(|| Attribute::Failed(e.message.clone())))?;
            self.store.record_route(&span, reason, || StorageOp::GetList { key: key.clone() });
            let list = match self.cacher_for(reason) {
                Some(cacher) => self.list_cached(ctx, cacher, reason, options, range).await?,
                None => Some(
                    self.store
                        .get_list(ctx, range)
                        .await
                        .map_err(|e| self.store.api_error(e, Operation::List, ""))?,
                ),
            };
            if let Some(list) = list {
                record_served(&span, reason, Some(list.items.len()), Some(list.revision.unsigned_abs()));
                if !list.continue_token.is_empty() {
                    span.record(|| Attribute::MorePages);
                }
                return Ok(list);
            }
            // Both reasons route to etcd, so the loop runs at most twice.
            *fallback = Some(match reason {
                RouteReason::Snapshot(rv) => RouteReason::NoSnapshot(rv),
                _ => RouteReason::CacheTimeout,
            });
        }
    }

    /// Chooses between the cache and etcd for a list.
    fn route_list(&self, options: &ListOptions<'_>, range: &RangeOptions) -> Result<RouteReason, ApiError> {
        let Some(cacher) = &self.cacher else { return Ok(RouteReason::NoCache) };
        let reason = preferred_route(cacher, options, range);
        match cacher.not_ready().filter(|_| reason.source() == ReadSource::WatchCache) {
            None => Ok(reason),
            Some(_) if is_cheap(options) => Ok(RouteReason::CacheNotReady),
            Some(e) => Err(e),
        }
    }

    fn cacher_for(&self, reason: RouteReason) -> Option<&Rc<Cacher>> {
        self.cacher.as_ref().filter(|_| reason.source() == ReadSource::WatchCache)
    }

    /// Lists from the cache. Returns `None` if the list has to be read from etcd after all.
    async fn list_cached(
        &self,
        ctx: Option<Ctx>,
        cacher: &Cacher,
        reason: RouteReason,
        options: &ListOptions<'_>,
        range: &RangeOptions,
    ) -> Result<Option<ListResult>, ApiError> {
        match reason {
            RouteReason::Snapshot(rv) if rv > cacher.resource_version() => {
                cacher.wait_until_fresh(ctx, rv).await?
            }
            RouteReason::NotOlderThan(rv) => cacher.wait_until_fresh(ctx, rv).await?,
            RouteReason::ConsistentList => match cacher.wait_until_consistent(ctx).await {
                // The client named no revision, so a lagging cache is no reason to fail its request.
                Err(e) if e.code == 504 => return Ok(None),
                result => result?,
            },
            _ => {}
        }
        let list = CacheListOptions {
            key: range.key.clone(),
            recursive: range.recursive,
            // `computeListLimit`: a list at resourceVersion 0 is returned whole, however large it is.
            limit: if options.resource_version == "0" { 0 } else { options.limit },
            from: range
                .from
                .as_ref()
                .map(|t| t.from_key.strip_prefix(&self.store.path_prefix).unwrap_or(&t.from_key).to_owned()),
            exact: if let RouteReason::Snapshot(rv) = reason { Some(rv) } else { None },
            predicate: options.predicate.clone(),
        };
        Ok(cacher.list(ctx, &list).await)
    }

    /// Starts a watch, on the cache if the resource has one. See [`Cacher::watch`] for the errors.
    pub async fn watch(&self, options: WatchOptions) -> Result<Watch, ApiError> {
        let span = self.store.env.stage(options.ctx, Stage::Route).await;
        let reason = if self.cacher.is_some() { RouteReason::Watch } else { RouteReason::NoCache };
        self.store
            .record_route(&span, reason, || StorageOp::Watch { key: self.store.etcd_key(&options.key) });
        record_served(&span, reason, None, None);
        let options = WatchOptions { ctx: span.inside(options.ctx), ..options };
        if let Some(cacher) = &self.cacher {
            return cacher.watch(options).await.map(Watch::Cache);
        }
        let watch =
            self.store.watch(options).await.map_err(|e| self.store.api_error(e, Operation::List, ""))?;
        Ok(Watch::Etcd(Box::new(watch)))
    }
}

/// Returns the route of a list if the cache is ready (`ShouldDelegateList`).
fn preferred_route(cacher: &Cacher, options: &ListOptions<'_>, range: &RangeOptions) -> RouteReason {
    // Such a token comes with the 410 for a compacted list: it continues at the latest revision.
    let token_latest = range.from.as_ref().is_some_and(|t| t.revision < 0);
    match range.at {
        ReadAt::Exact(rv) if range.recursive && cacher.can_list_at(rv) => RouteReason::Snapshot(rv),
        ReadAt::Exact(rv) => RouteReason::NoSnapshot(rv),
        // The cache takes this for an exact list, and has no snapshots of single keys.
        ReadAt::NotOlderThan(rv)
            if options.limit > 0 && options.resource_version_match == ResourceVersionMatch::Unset =>
        {
            RouteReason::NoSnapshot(rv)
        }
        ReadAt::NotOlderThan(rv) => RouteReason::NotOlderThan(rv),
        ReadAt::Latest if options.resource_version == "0" && !token_latest => RouteReason::AnyVersion,
        ReadAt::Latest => RouteReason::ConsistentList,
    }
}

/// Returns whether etcd may serve a list in place of a cache that is not ready (`shouldDelegateListOnNotReadyCache`).
///
/// After a restart, many clients list at once, and passing them all on could overload etcd. A limit bounds the work
/// only without selectors: with one, filling a page can take a scan of every key.
fn is_cheap(options: &ListOptions<'_>) -> bool {
    options.limit > 0 && options.predicate.is_empty()
}

fn record_served(
    span: &Option<Span>,
    reason: RouteReason,
    items: Option<usize>,
    resource_version: Option<u64>,
) {
    span.record(|| Attribute::Served { source: reason.source(), items, resource_version });
}
