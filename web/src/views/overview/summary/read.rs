//! Route, Range and Cache: where a read goes, and what it finds.

use protocol::explanation::{CacheSummary, RangeSummary, RouteSummary};
use trace::{KeyHistory, RouteReason};
use yew::prelude::*;

use super::key::key;
use super::parts::{card, fields};
use crate::state::highlight::FieldHighlight;
use crate::ui::Ui;
use i18n::{Msg, T, duration, msg, num, say};

/// The revisions of a key that are drawn.
const MAX_REVISIONS: usize = 7;

pub fn route(ui: &Ui, highlight: &FieldHighlight, route: &RouteSummary) -> Html {
    let range = || route.key.as_ref().map(|parts| key(ui, highlight, parts));
    routing_rules(ui.t, route.reason).or_else(range).unwrap_or_default()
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
        <table class="table routing">
            <thead>
                <tr><th>{ t.s(msg::ROUTING_REQUEST) }</th><th>{ t.s(msg::ROUTING_SOURCE) }</th></tr>
            </thead>
            <tbody>{ for RULES.into_iter().enumerate().map(row) }</tbody>
        </table>
    })
}

/// Renders a key's revisions on a line, with the one that was read marked.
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
        let note =
            if read { Some(msg::INDEX_CHOSEN) } else { revision.tombstone.then_some(msg::INDEX_TOMBSTONE) };
        html! {
            <li>
                <span
                    class={classes!("revision", read.then_some("chosen"), revision.tombstone.then_some("tombstone"))}
                >
                    { revision.revision }
                </span>
                for (_, name) in writers.iter().filter(|(at, _)| *at == revision.revision).take(1) {
                    <span class="label writer" lang="en">{ name }</span>
                }
                <span class="label">{ note.map(|note| t.s(note)) }</span>
            </li>
        }
    };
    html! {
        <section class="key-history">
            <h3>{ t.s(msg::INDEX_TITLE) }{ " " }<code lang="en">{ &history.key }</code></h3>
            <ol>
                { omitted(history.omitted.0 + start) }
                { for (start..end).map(revision) }
                { omitted(history.omitted.1 + all.len() - end) }
            </ol>
        </section>
    }
}

pub fn range(t: T, range: &RangeSummary, error: Option<Html>) -> Html {
    let read = range.read.as_ref().filter(|_| !range.probe && range.pages.is_none());
    let row = range.row.as_ref().filter(|_| read.is_some()).map(|row| {
        let value = match read.is_some_and(|read| read.keys_only) {
            true => t.s(msg::RANGE_NO_VALUE).into(),
            false => say!(t, msg::BYTES, n = num(row.value_bytes as u64)),
        };
        let rows = [
            ("create_revision", row.create_revision.to_string()),
            ("mod_revision", row.mod_revision.to_string()),
            ("version", row.version.to_string()),
            ("value", value),
        ];
        let first = read.is_some_and(|read| read.returned > 1);
        let title = match read.is_some_and(|read| read.only_index) {
            true => t.s(msg::RANGE_ONLY_INDEX).into(),
            false => {
                say!(t, if first { msg::RANGE_FIRST } else { msg::RANGE_ROW }, revision = row.mod_revision)
            }
        };
        card(title, fields(rows))
    });
    html! {
        <>
            <div class="cards range">
                { read.and_then(|read| read.index.as_ref()).map(|index| history(t, index, &range.writers)) }
                { row }
            </div>
            { error }
        </>
    }
}

pub fn cache(t: T, cache: &CacheSummary) -> Html {
    let large = |text: String| html! { <b class="large">{ text }</b> };
    let wait = cache.wait.map(|(revision, required)| {
        let note = match cache.waited {
            _ if revision >= required => t.s(msg::CACHED_FRESH).into(),
            Some(waited) => say!(t, msg::CACHED_WAITED, time = duration(waited)),
            None => t.s(msg::CACHED_BEHIND).into(),
        };
        let relation = if revision >= required { "≥" } else { "<" };
        card(
            t.s(msg::CACHED_REVISIONS),
            html! { <>{ large(format!("{revision} {relation} {required}")) }<p>{ note }</p></> },
        )
    });
    let read = cache.read.map(|_| {
        let counts = say!(t, msg::NOW_PLACE, n = num(cache.returned as u64), of = num(cache.examined as u64));
        let matches = html! { <>{ large(counts) }<p>{ t.s(msg::CACHED_MATCHED) }</p></> };
        let sent = html! { <>{ large(say!(t, msg::BYTES, n = 0)) }<p>{ t.s(msg::CACHED_SENT_TEXT) }</p></> };
        html! { <>{ card(t.s(msg::CACHED_ITEMS), matches) }{ card(t.s(msg::CACHED_SENT), sent) }</> }
    });
    html! { <div class="cards">{ wait }{ read }</div> }
}
