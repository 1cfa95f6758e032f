//! Routes reads to the watch cache or to etcd (`storage/cacher/delegator.go`).
//!
//! | `resourceVersion` | get | list |
//! |---|---|---|
//! | unset | etcd | the cache, once it has reached etcd's current revision; etcd on timeout |
//! | `0` | the cache as it is | the cache as it is, ignoring `limit` |
//! | not older than N | the cache, once it has reached N | the same |
//! | exactly N, or a continue token | | the cache if its ring buffer reaches back to N, otherwise etcd |

use crate::cacher::{CacheListOptions, CacheWatch, Cacher};
use crate::error::Operation;
use crate::etcd3::{FilteredWatch, RangeOptions, ReadAt, Store};
use crate::interface::{ListOptions, ListResult, WatchEvent, WatchOptions};
use crate::object::Object;
use apimachinery::errors::ApiError;
use sim::Ctx;
use std::rc::Rc;
use trace::ReadSource;

/// The storage of one resource: an etcd3 store, optionally with a watch cache in front of it.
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

    /// Returns the possibly stale object at `key`, if there is an initialized cache that has it.
    pub fn cached(&self, key: &str) -> Option<Rc<Object>> {
        self.cacher.as_ref().filter(|c| c.ready())?.peek(key)
    }

    /// Reads the object at `key`, and reports where it was read from.
    ///
    /// # Errors
    /// 404 if it does not exist, 400 for a malformed `resource_version`, 504 for one in the future.
    pub async fn get(
        &self,
        ctx: Option<Ctx>,
        key: &str,
        resource_version: &str,
    ) -> Result<(Rc<Object>, ReadSource), ApiError> {
        let name = key.rsplit('/').next().unwrap_or(key);
        let not_found = || ApiError::not_found(&self.store.group, &self.store.resource, name);
        let rv = crate::etcd3::parse_resource_version(resource_version)?;
        if !resource_version.is_empty()
            && let Some(cacher) = self.cacher.as_ref().filter(|c| c.ready())
        {
            cacher.wait_until_fresh(ctx, rv).await?;
            let found = cacher.peek(key);
            return found.map(|o| (o, ReadSource::WatchCache)).ok_or_else(not_found);
        }
        let found =
            self.store.get(ctx, key).await.map_err(|e| self.store.api_error(e, Operation::Get, name))?;
        let object = found.ok_or_else(not_found)?;
        if rv > object.resource_version() {
            let current = self.store.current_revision(ctx).await.unwrap_or(0).unsigned_abs();
            if rv > current {
                return Err(ApiError::too_large_resource_version(rv, current, 0));
            }
        }
        Ok((object, ReadSource::Etcd))
    }

    /// Reads one page of a list, and reports where it was read from.
    ///
    /// # Errors
    /// 429 while the cache is initializing, unless the list has a limit and no selectors. See also
    /// [`RangeOptions::resolve`] and [`Store::get_list`].
    pub async fn list(
        &self,
        ctx: Option<Ctx>,
        options: &ListOptions<'_>,
    ) -> Result<(ListResult, ReadSource), ApiError> {
        let range = RangeOptions::resolve(options, &self.store.etcd_key(&options.key))?;
        if let Some(result) = self.list_cached(ctx, options, &range).await? {
            return Ok((result, ReadSource::WatchCache));
        }

        let result = self.store.get_list(ctx, &range).await;
        result.map(|r| (r, ReadSource::Etcd)).map_err(|e| self.store.api_error(e, Operation::List, ""))
    }

    /// Lists from the cache. Returns `None` if the list has to be read from etcd.
    async fn list_cached(
        &self,
        ctx: Option<Ctx>,
        options: &ListOptions<'_>,
        range: &RangeOptions,
    ) -> Result<Option<ListResult>, ApiError> {
        let Some(cacher) = &self.cacher else { return Ok(None) };

        if let Some(e) = cacher.not_ready() {
            if options.limit > 0 && options.predicate.is_empty() {
                return Ok(None);
            }
            return Err(e);
        }
        let token_latest = range.from.as_ref().is_some_and(|t| t.revision < 0);
        let mut list = CacheListOptions {
            key: range.key.clone(),
            recursive: range.recursive,
            limit: if options.resource_version == "0" && range.from.is_none() { 0 } else { options.limit },
            from: range
                .from
                .as_ref()
                .map(|t| t.from_key.strip_prefix(&self.store.path_prefix).unwrap_or(&t.from_key).to_owned()),
            exact: None,
            predicate: options.predicate.clone(),
        };
        match range.at {
            ReadAt::Exact(_) if !range.recursive => return Ok(None),
            ReadAt::Exact(rv) => {
                if rv > cacher.resource_version() {
                    cacher.wait_until_fresh(ctx, rv).await?;
                }
                list.exact = Some(rv);
            }
            ReadAt::NotOlderThan(rv) => cacher.wait_until_fresh(ctx, rv).await?,
            ReadAt::Latest if options.resource_version == "0" && !token_latest => {}
            ReadAt::Latest => match cacher.wait_until_consistent(ctx).await {
                Ok(()) => {}
                Err(e) if e.code == 504 => return Ok(None),
                Err(e) => return Err(e),
            },
        }
        Ok(cacher.list(&list))
    }

    /// Starts a watch, on the cache if the resource has one. See [`Cacher::watch`] for the errors.
    pub async fn watch(&self, options: WatchOptions) -> Result<Watch, ApiError> {
        if let Some(cacher) = &self.cacher {
            return cacher.watch(options).await.map(Watch::Cache);
        }
        let watch =
            self.store.watch(options).await.map_err(|e| self.store.api_error(e, Operation::List, ""))?;
        Ok(Watch::Etcd(Box::new(watch)))
    }
}
