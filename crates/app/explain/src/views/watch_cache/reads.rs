//! Describes how recent reads of a resource were served.

use crate::request_trace::{self, full_target, info, outcome};
use cluster::{ApiServerSupervisor, World};
use protocol::query::watch_cache::{Read, Refusal, Rule};
use sim::{SpanId, Time, TraceId, TraceRecord};
use trace::{Attribute, ReadSource, RouteReason, Stage, find};

/// Of the user's reads, and of the components'. Their retries in an outage must not displace the user's.
const MAX_READS: usize = 8;

fn parameter<'a>(target: &'a str, name: &str) -> Option<&'a str> {
    let (_, query) = target.split_once('?')?;
    query.split('&').find_map(|p| p.split_once('=').filter(|(n, _)| *n == name).map(|(_, v)| v))
}

/// Returns the resourceVersion semantics of a read.
fn rule(verb: &str, target: &str) -> Rule {
    let version = parameter(target, "resourceVersion").unwrap_or_default();
    let has = |name: &str| parameter(target, name).is_some_and(|v| !v.is_empty() && v != "0");
    match (verb, version) {
        ("get", "") => Rule::Quorum,
        ("watch", "" | "0") => Rule::State,
        ("watch", _) => Rule::Events,
        _ if has("continue") => Rule::Continue,
        (_, "") => Rule::Latest,
        (_, "0") => Rule::Any,
        _ if parameter(target, "resourceVersionMatch") == Some("Exact") => Rule::Exact,
        ("list", _) if has("limit") && !has("resourceVersionMatch") => Rule::Exact,
        _ => Rule::AtLeast,
    }
}

/// Describes a request if it is a read of `resource`.
fn read(t: &TraceRecord, group: &str, resource: &str, now: Time) -> Option<Read> {
    let info = info(t).filter(|i| i.resource == resource && i.group == group && i.subresource.is_empty())?;
    let verb = info.verb.as_str();
    if !matches!(verb, "get" | "list" | "watch") {
        return None;
    }
    let target = full_target(t);
    let mut out = Read {
        trace: t.id.0,
        client: t.client.clone(),
        verb: verb.to_owned(),
        start: t.start.0,
        rule: rule(verb, &target),
        target,
        ..Read::default()
    };
    if let Some(outcome) = outcome(t) {
        (out.code, out.error) = (outcome.code, outcome.message);
    }
    let mut read_at = None;
    for attribute in t.spans.iter().flat_map(|span| &span.attributes.0) {
        match attribute {
            Attribute::Route(reason) => {
                out.source = Some(reason.source());
                out.bypassed_cache = *reason == RouteReason::CacheNotReady;
            }
            Attribute::Served { items, resource_version, .. } => {
                (out.items, out.revision) = (items.map(|items| items as u32), *resource_version);
            }
            // A range that returns nothing only requests etcd's current revision.
            Attribute::Range(range) if range.returned > 0 => {
                read_at = Some(range.read_revision.unsigned_abs())
            }
            Attribute::CacheRead { revision, .. } => read_at = Some(*revision),
            Attribute::EtcdRevision(revision) => out.etcd = Some(*revision),
            Attribute::CacheWait { revision, .. } => out.cache_revision = Some(*revision),
            Attribute::CacheWaited(wait) => out.waited = format!("{wait:?}"),
            Attribute::WatchFailed { code, message } => {
                (out.code, out.error, out.is_error_event) = (*code, message.clone(), true);
            }
            _ => {}
        }
    }
    // A list's resourceVersion is the revision that was read, but an object's is that of its last change.
    if verb == "get" {
        out.revision = out.revision.and(read_at);
    }
    out.refusal = refusal(t, &out, now);
    Some(out)
}

/// Returns the cause of a failure, from the step that Overview marks as failed.
fn refusal(t: &TraceRecord, read: &Read, now: Time) -> Option<Refusal> {
    let steps = (read.code >= 400).then(|| crate::steps::of(t, now))?;
    let failed = t.span(SpanId(steps.passed[steps.failure?].span))?;
    match (failed.stage?, failed.attributes.error()) {
        (Stage::CacheWait, Some(_)) => {
            find!(failed.attributes, Attribute::CacheWait { required, .. } => Refusal::NotReached(*required))
        }
        (Stage::ReadIndex, _) => Some(Refusal::NoQuorum),
        (Stage::Range, Some(error)) if error == wire::rpc::errors::COMPACTED.text => Some(Refusal::Compacted),
        _ => (read.is_error_event && read.code == 410 && read.source == Some(ReadSource::WatchCache))
            .then_some(Refusal::TooOld),
    }
}

/// Returns the latest reads of a resource that a server received: the user's and then the components'.
pub(super) fn recent(world: &World, server: &ApiServerSupervisor, group: &str, resource: &str) -> Vec<Read> {
    let received = |t: &&TraceRecord| request_trace::server(t) == Some(server.process().name());
    let latest = |is_user| -> Vec<Read> {
        world.sim().trace().scan(TraceId(0), |all| {
            let own = all.rev().filter(|t| t.client.is_user() == is_user).filter(received);
            own.filter_map(|t| read(t, group, resource, world.sim().now())).take(MAX_READS).collect()
        })
    };
    [latest(true), latest(false)].concat()
}
