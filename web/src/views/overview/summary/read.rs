//! Route, Range and Cache: where a read goes, and what it finds.

use i18n::{Msg, T, duration, msg, num, say};
use protocol::explanation::{CacheSummary, RangeSummary, RouteSummary};
use trace::{KeyHistory, Phase, RouteReason};
use yew::prelude::*;

use super::followed::Followed;
use super::key::key;
use super::parts::{Part, fact, parts};
use super::store::row;
use crate::state::highlight::Highlight;

/// The revisions of a key that are drawn.
const MAX_REVISIONS: usize = 7;

pub fn route(t: T, highlight: &Highlight, route: &RouteSummary) -> Html {
    let range = || route.key.as_ref().map(|parts| key(t, highlight, parts));
    routing_rules(t, route.reason).or_else(range).unwrap_or_default()
}

/// Renders the rules for gets and lists, marking the one that applied. Returns `None` if none of them did.
fn routing_rules(t: T, reason: RouteReason) -> Option<Html> {
    const RULES: [(Msg, Msg); 5] = [
        (msg::ROUTING_GET, msg::ROUTING_GET_SOURCE),
        (msg::ROUTING_LIST, msg::RULE_LATEST),
        (msg::ROUTING_ANY, msg::RULE_ANY),
        (msg::ROUTING_NOT_OLDER, msg::RULE_AT_LEAST),
        (msg::ROUTING_EXACT, msg::RULE_EXACT),
    ];
    let applied = match reason {
        RouteReason::ConsistentGet => 0,
        RouteReason::ConsistentList => 1,
        RouteReason::AnyVersion => 2,
        RouteReason::NotOlderThan(_) => 3,
        RouteReason::Snapshot(_) | RouteReason::NoSnapshot(_) => 4,
        _ => return None,
    };
    let row = |(i, (request, source)): (usize, (Msg, Msg))| {
        html! {
            <tr
                class={(i == applied).then_some("selected-row")}
                aria-current={(i == applied).then_some("true")}
            >
                <td>{ t.s(request) }</td>
                <td>{ t.s(source) }</td>
            </tr>
        }
    };
    Some(html! {
        <table class="summary-table routing">
            <thead>
                <tr><th>{ t.s(msg::ROUTING_REQUEST) }</th><th>{ t.s(msg::ROUTING_SOURCE) }</th></tr>
            </thead>
            <tbody>{ for RULES.into_iter().enumerate().map(row) }</tbody>
        </table>
    })
}

/// Renders a key's revisions, with the one that was read marked.
fn history(t: T, history: &KeyHistory, writers: &[(i64, String)]) -> Html {
    let all = &history.revisions;
    let chosen = all.iter().position(|r| Some(r.revision) == history.chosen && !r.tombstone);
    let end = chosen.map_or(all.len(), |chosen| (chosen + 3).min(all.len()));
    let start = end.saturating_sub(MAX_REVISIONS);
    let omitted = |n: usize| {
        (n > 0).then(|| html! { <li class="label omitted">{ format!("+{}", num(n as u64)) }</li> })
    };
    let revision = |index: usize| {
        let (revision, read) = (all[index], chosen == Some(index));
        html! {
            <li>
                <span
                    class={classes!("revision", read.then_some("chosen"), revision.tombstone.then_some("tombstone"))}
                >
                    { revision.revision }
                </span>
                for (_, name) in writers.iter().filter(|(at, _)| *at == revision.revision).take(1) {
                    <span class="label">{ say!(t, msg::INDEX_WRITER, name) }</span>
                }
                if revision.tombstone { <span class="label">{ t.s(msg::INDEX_TOMBSTONE) }</span> }
                if read { <span class="visually-hidden">{ t.s(msg::INDEX_CHOSEN) }</span> }
            </li>
        }
    };
    html! {
        <ol class="key-revisions">
            { omitted(history.omitted.0 + start) }
            { for (start..end).map(revision) }
            { omitted(history.omitted.1 + all.len() - end) }
        </ol>
    }
}

pub fn range(followed: Followed, range: &RangeSummary) -> Html {
    let t = followed.t;
    if range.probe {
        return parts("", [Part::new(range.revision, t.s(msg::UPDATE_REVISION))]);
    }
    let Some(read) = range.read.as_ref().filter(|_| range.pages.is_none()) else { return Html::default() };
    let more = read.returned.saturating_sub(1);
    html! {
        <>
            { range.row.as_ref().map(|first| row(followed, Phase::Range, first, more, !read.keys_only)) }
            <div class="figure-facts">
                { read.index.as_ref().map(|index| fact(t.s(msg::INDEX_TITLE), history(t, index, &range.writers))) }
                if read.only_index { <p>{ t.s(msg::RANGE_ONLY_INDEX) }</p> }
            </div>
        </>
    }
}

pub fn cache(followed: Followed, cache: &CacheSummary) -> Html {
    let t = followed.t;
    let wait = cache.wait.map(|(revision, required)| {
        let note = match cache.waited {
            _ if revision >= required => t.s(msg::CACHED_FRESH).into(),
            Some(waited) => say!(t, msg::CACHED_WAITED, time = duration(waited)),
            None => t.s(msg::CACHED_BEHIND).into(),
        };
        let relation = if revision >= required { "≥" } else { "<" };
        Part::new(format!("{revision} {relation} {required}"), t.s(msg::CACHED_REVISIONS)).note(note)
    });
    let matches = cache.read.map(|_| {
        let counts = format!("{} / {}", num(cache.returned as u64), num(cache.examined as u64));
        Part::new(counts, t.s(msg::CACHED_ITEMS)).note(t.s(msg::CACHED_MATCHED))
    });
    let value = followed.within(Phase::Cache, t.s(msg::CACHED_DECODED));
    parts("cached", [wait, matches, value].into_iter().flatten())
}
