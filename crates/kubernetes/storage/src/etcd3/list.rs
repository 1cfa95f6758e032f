//! GetList: reads a key range at one revision, and filters the decoded objects.
//!
//! | List | Requests to etcd |
//! |---|---|
//! | without a limit, or without a selector | one RangeStream |
//! | with both | Range, repeated with a doubled limit until enough objects match |
//! | of one name | one Range for that key |

use super::corrupt::MAX_REPORTED;
use super::decode::Reader;
use super::list_metrics::{self, ListCounts};
use super::range::{MAX_PAGE, key_after};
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
use trace::ReadSource;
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

/// Ends the trace at the first corrupt object. The list has failed there, and reads on only to name the others.
fn until_corrupt(ctx: Option<Ctx>, corrupt: &[StorageError]) -> Option<Ctx> {
    ctx.filter(|_| corrupt.is_empty())
}

impl Store {
    /// Reads one page of a list from etcd.
    ///
    /// # Errors
    /// 410 if the revision is compacted, 504 if it is in the future. One unreadable value fails the list.
    pub async fn get_list(
        &self,
        ctx: Option<Ctx>,
        options: &RangeOptions,
    ) -> Result<ListResult, StorageError> {
        // With a selector, nobody knows how many keys fill a page, and a stream could not be given a limit.
        let is_streamed =
            self.range_stream && options.recursive && (options.limit <= 0 || options.predicate.is_empty());
        let (start, mut counts) = (self.env.sim.now(), ListCounts::default());
        let result = self.read_list(ctx, options, is_streamed, &mut counts).await;
        list_metrics::record(self, ReadSource::Etcd, "", counts);
        let labels = [&self.metric_labels[..], &[("streamed", is_streamed.to_string())]].concat();
        let elapsed = self.env.sim.now().since(start);
        self.env.metrics.observe_duration("apiserver_storage_list_duration_seconds", labels, elapsed);
        result
    }

    async fn read_list(
        &self,
        ctx: Option<Ctx>,
        options: &RangeOptions,
        is_streamed: bool,
        counts: &mut ListCounts,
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
        let mut corrupt = Vec::new();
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
            let resp = match self.range(until_corrupt(ctx, &corrupt), req, is_streamed).await {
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
            counts.fetched += resp.kvs.len();
            let full = |out: &ListResult| options.limit > 0 && out.items.len() as i64 >= options.limit;
            let select = |kv: &KeyValue, state: ObjectState| {
                last_key = kv.key.clone();
                counts.evaluated += 1;
                if let Some(object) = state.object.filter(|obj| self.matches(&options.predicate, obj)) {
                    out.items.push(object);
                    out.stored_sizes.push(kv.value.len());
                    counts.returned += 1;
                }
                if full(&out) { ControlFlow::Break(()) } else { ControlFlow::Continue(()) }
            };
            self.read_page(ctx, &resp.kvs, select, &mut corrupt).await?;
            let Some(last) = resp.kvs.last() else { break };
            if full(&out) {
                more |= last_key != last.key;
                break;
            }
            if !more || is_streamed {
                break;
            }
            page = (page * 2).min(MAX_PAGE);
            key = key_after(&last.key);
        }
        if !corrupt.is_empty() {
            return Err(self.corrupt_list_error(&corrupt));
        }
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

    /// Passes the objects of one response to `consume`. Corrupt objects are added to `corrupt`, so that the list's
    /// error can name them all.
    async fn read_page(
        &self,
        ctx: Option<Ctx>,
        mut kvs: &[KeyValue],
        mut consume: impl FnMut(&KeyValue, ObjectState) -> ControlFlow<()>,
        corrupt: &mut Vec<StorageError>,
    ) -> Result<(), StorageError> {
        while let Err((failed, error)) =
            self.read_values(until_corrupt(ctx, corrupt), Reader::Request, kvs, &mut consume).await
        {
            let key = String::from_utf8_lossy(&failed.key).into_owned();
            match error.at_key(&key) {
                error @ StorageError::CorruptObject { .. } => corrupt.push(error),
                StorageError::Transform(source) => return Err(StorageError::TransformKey { key, source }),
                error => return Err(error),
            }
            if corrupt.len() == MAX_REPORTED {
                return Err(self.corrupt_list_error(corrupt));
            }
            kvs = &kvs[kvs.partition_point(|kv| kv.key <= failed.key)..];
        }
        Ok(())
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
