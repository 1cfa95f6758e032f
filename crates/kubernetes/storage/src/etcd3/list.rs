//! GetList: reads a key range in pages at one revision, and filters the decoded objects.

use super::corrupt::MAX_REPORTED;
use super::{ObjectState, Store};
use crate::continue_token;
use crate::error::StorageError;
use crate::interface::{
    ListOptions, ListResult, ResourceVersionMatch, invalid_resource_version, parse_resource_version,
};
use crate::selection_predicate::SelectionPredicate;
use apimachinery::errors::ApiError;
use bytes::Bytes;
use sim::Ctx;
use std::ops::ControlFlow;
use wire::etcdserverpb::RangeRequest;
use wire::mvccpb::KeyValue;
use wire::prefix_end;

/// The revision that a list reads at.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ReadAt {
    /// The current revision.
    Latest,
    /// The current revision, which must be at least this one.
    NotOlderThan(u64),
    /// Exactly this revision.
    Exact(u64),
}

/// List options with the resourceVersion and the continue token resolved.
#[derive(Clone)]
pub struct RangeOptions {
    /// A prefix such as `/pods/default/`, or one object's key.
    pub key: String,
    /// Whether `key` is a prefix.
    pub recursive: bool,
    /// The revision to read at.
    pub at: ReadAt,
    /// Maximum number of objects; 0 means no limit.
    pub limit: i64,
    /// The position after the previous page.
    pub from: Option<continue_token::ContinueToken>,
    /// Label and field selectors.
    pub predicate: SelectionPredicate,
}

const MAX_PAGE: i64 = 10_000;

const EXPIRED: &str = "The resourceVersion for the provided list is too old.";
const INCONSISTENT: &str = "The provided continue parameter is too old to display a consistent list result. You can \
    start a new list without the continue parameter, or use the continue token in this response to retrieve the \
    remainder of the results. Continuing with the provided token results in an inconsistent list - objects that were \
    created, modified, or deleted between the time the first chunk was returned and now may show up in the list.";

impl RangeOptions {
    /// Selects every object at or under `key`, at the latest revision.
    pub fn all(key: &str, recursive: bool) -> RangeOptions {
        let predicate = SelectionPredicate::default();
        RangeOptions { key: key.to_owned(), recursive, at: ReadAt::Latest, limit: 0, from: None, predicate }
    }

    /// Validates the client's options (`ValidateListOptions`). `full_prefix` is the list's etcd key.
    ///
    /// # Errors
    /// 400 for a malformed resourceVersion or continue token, or if both are given.
    pub fn resolve(q: &ListOptions<'_>, full_prefix: &str) -> Result<RangeOptions, ApiError> {
        let mut out = RangeOptions {
            limit: q.limit,
            predicate: q.predicate.clone(),
            ..RangeOptions::all(&q.key, q.recursive)
        };
        if !q.continue_token.is_empty() && q.recursive {
            let token = continue_token::decode(q.continue_token, full_prefix)
                .map_err(|e| ApiError::bad_request(format!("invalid continue token: {e}")))?;
            if !["", "0"].contains(&q.resource_version) {
                return Err(ApiError::bad_request(
                    "specifying resource version is not allowed when using continue",
                ));
            }
            if token.revision > 0 {
                out.at = ReadAt::Exact(token.revision.unsigned_abs());
            }
            out.from = Some(token);
            return Ok(out);
        }
        let rv = parse_resource_version(q.resource_version).map_err(invalid_resource_version)?;
        out.at = match q.resource_version_match {
            _ if rv == 0 => ReadAt::Latest,
            ResourceVersionMatch::Exact => ReadAt::Exact(rv),
            ResourceVersionMatch::NotOlderThan => ReadAt::NotOlderThan(rv),
            ResourceVersionMatch::Unset if q.recursive && q.limit > 0 => ReadAt::Exact(rv),
            ResourceVersionMatch::Unset => ReadAt::NotOlderThan(rv),
        };
        Ok(out)
    }
}

impl Store {
    /// Reads one page from etcd. While selectors leave the page short, it reads on with a doubled limit.
    ///
    /// # Errors
    /// 410 if the revision is compacted, 504 if it is in the future. One unreadable value fails the list.
    pub async fn get_list(
        &self,
        ctx: Option<Ctx>,
        options: &RangeOptions,
    ) -> Result<ListResult, StorageError> {
        let prefix = self.etcd_key(&options.key);
        let mut key: Bytes = match &options.from {
            Some(t) => t.from_key.clone().into_bytes().into(),
            None => prefix.clone().into_bytes().into(),
        };
        let range_end = if options.recursive { prefix_end(prefix.as_bytes()) } else { Bytes::new() };
        let mut at = match options.at {
            ReadAt::Exact(rv) => i64::try_from(rv).unwrap_or(i64::MAX),
            _ => 0,
        };
        let mut list_revision = at;
        let mut page = if options.recursive { options.limit } else { 0 };
        let mut out = ListResult::default();
        let (mut fetched, mut evaluated) = (0, 0);
        let mut last_key = Bytes::new();
        let mut more;
        let mut count;
        loop {
            let req = RangeRequest {
                key: key.clone(),
                range_end: range_end.clone(),
                limit: page,
                revision: at,
                ..RangeRequest::default()
            };
            let timed = self.time_request(if options.recursive { "list" } else { "get" });
            let result = self.client.range(ctx, req).await;
            timed.finish(&result);
            let resp = match result {
                Ok(r) => r,
                Err(s) if s.is(wire::rpc::errors::FUTURE_REV) => {
                    let current = self.current_revision(None).await.unwrap_or(0).unsigned_abs();
                    return Err(ApiError::too_large_resource_version(at.unsigned_abs(), current, 0).into());
                }
                Err(s) => return Err(self.list_error(s, options, &key, &prefix)),
            };
            let header = resp.header.map_or(0, |h| h.revision);
            if let ReadAt::NotOlderThan(rv) = options.at
                && header.unsigned_abs() < rv
            {
                return Err(ApiError::too_large_resource_version(rv, header.unsigned_abs(), 0).into());
            }
            if list_revision == 0 {
                list_revision = header;
                if options.limit > 0 {
                    at = header;
                }
            }
            more = resp.more;
            count = resp.count;
            fetched += resp.kvs.len();
            let mut unread = resp.kvs.len();
            let full = |out: &ListResult| options.limit > 0 && out.items.len() as i64 >= options.limit;
            let select = |kv: &KeyValue, state: ObjectState| {
                last_key = kv.key.clone();
                unread -= 1;
                evaluated += 1;
                if let Some(object) = state.object.filter(|obj| self.matches(&options.predicate, obj)) {
                    out.items.push(object);
                    out.stored_sizes.push(kv.value.len());
                }
                if full(&out) { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
            };
            self.read_page(ctx, &resp.kvs, select).await?;
            more |= unread > 0;
            if !more || options.limit == 0 || full(&out) {
                break;
            }
            page = (page * 2).min(MAX_PAGE);
            let mut next = last_key.to_vec();
            next.push(0);
            key = next.into();
        }
        let labels = &self.metric_labels;
        let m = &self.env.metrics;
        m.inc("apiserver_storage_list_total", labels);
        m.add("apiserver_storage_list_fetched_objects_total", labels, fetched as f64);
        m.add("apiserver_storage_list_evaluated_objects_total", labels, f64::from(evaluated));
        m.add("apiserver_storage_list_returned_objects_total", labels, out.items.len() as f64);
        out.revision = list_revision;
        if more && options.limit > 0 {
            let next = format!("{}\0", String::from_utf8_lossy(&last_key));

            out.continue_token = continue_token::encode(&next, &prefix, list_revision).unwrap_or_default();
            if options.predicate.is_empty() {
                out.remaining = Some(count - options.limit);
            }
        }
        Ok(out)
    }

    /// Passes the objects of one response to `consume`. Corrupt objects are collected, so that the error names them
    /// all.
    async fn read_page(
        &self,
        ctx: Option<Ctx>,
        mut kvs: &[KeyValue],
        mut consume: impl FnMut(&KeyValue, ObjectState) -> ControlFlow<()>,
    ) -> Result<(), StorageError> {
        let mut corrupt = Vec::new();
        while corrupt.len() <= MAX_REPORTED
            && let Err((failed, error)) = self.read_values(ctx, kvs, &mut consume).await
        {
            let key = String::from_utf8_lossy(&failed.key).into_owned();
            match error.at_key(&key) {
                error @ StorageError::CorruptObject { .. } => corrupt.push(error),
                StorageError::Transform(source) => return Err(StorageError::TransformKey { key, source }),
                error => return Err(error),
            }
            kvs = &kvs[kvs.partition_point(|kv| kv.key <= failed.key)..];
        }
        if corrupt.is_empty() { Ok(()) } else { Err(self.corrupt_list_error(&corrupt)) }
    }

    fn list_error(
        &self,
        s: wire::rpc::Status,
        options: &RangeOptions,
        key: &Bytes,
        prefix: &str,
    ) -> StorageError {
        if s.is(wire::rpc::errors::COMPACTED) {
            if options.from.is_none() {
                return ApiError::expired(EXPIRED).into();
            }
            let key = String::from_utf8_lossy(key);
            let mut e = ApiError::expired(INCONSISTENT);
            e.continue_token = continue_token::encode(&key, prefix, -1);
            if e.continue_token.is_none() {
                e.message = "The provided continue parameter is too old to display a consistent list result. You can \
                    start a new list without the continue parameter."
                    .to_owned();
            }
            return e.into();
        }
        s.into()
    }
}
