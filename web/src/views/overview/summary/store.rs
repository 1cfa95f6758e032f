//! Store: the transaction, the key index and the new row.

use protocol::explanation::{DiskSummary, Row, StoreSummary, Transaction};
use trace::TxnKind;
use yew::prelude::*;

use super::parts::{card, error};
use i18n::{T, msg, say};

fn transaction(txn: &Transaction) -> Html {
    let lines = |word: &'static str, parts: &[String], class: Option<&'static str>, mark: &'static str| {
        let text = if parts.is_empty() { "–".to_owned() } else { parts.join(", ") };
        html! {
            <li {class} title={text.clone()}>
                <b>{ word }</b>
                <span class="cut">{ text }</span>
                <i>{ mark }</i>
            </li>
        }
    };
    let taken = |branch| Some(if txn.succeeded == Some(branch) { "taken" } else { "skipped" });
    let (class, mark) = match txn.succeeded {
        Some(true) => (Some("met"), "✓"),
        Some(false) => (Some("broken"), "✕"),
        None => (None, ""),
    };
    html! {
        <ol class="txn mono" lang="en">
            if txn.compares.is_empty() {
                { lines("", &txn.success, None, "") }
            } else {
                { lines("if", &txn.compares, class, mark) }
                { lines("then", &txn.success, taken(true), "") }
                { lines("else", &txn.failure, taken(false), "") }
            }
        </ol>
    }
}

pub fn store(t: T, store: &StoreSummary, disk: Option<&DiskSummary>, failure: Option<&str>) -> Html {
    let txn = &store.transaction;
    let reason = match store.guard.filter(|_| !txn.compares.is_empty()) {
        Some((TxnKind::Create, _) | (_, 0)) => Some(t.s(msg::STORE_CREATE)),
        Some(_) => Some(t.s(msg::STORE_UPDATE)),
        None => None,
    };
    let request = html! { <>{ transaction(txn) }{ reason.map(|reason| html! { <p>{ reason }</p> }) }</> };
    let title = t.s(if txn.compares.is_empty() { msg::STORE_REQUEST } else { msg::STORE_TXN });
    html! {
        <div class={classes!("cards", "store-cards", failure.is_none().then_some("flow"))}>
            if *txn != Transaction::default() { { card(title, request) } }
            if let Some(row) = store.effect.row() {
                { card(t.s(msg::STORE_INDEX), key_index(t, row, &store.history)) }
                { card(t.s(msg::STORE_DATABASE), database(t, row, store.more_rows, disk)) }
            }
            { failure.map(error) }
        </div>
    }
}

fn key_index(t: T, row: &Row, history: &[Option<i64>]) -> Html {
    let revision = |revision: &Option<i64>| match *revision {
        None => html! { <span>{ "…" }</span> },
        Some(n) if n != row.mod_revision => html! { <span class="revision">{ n }</span> },
        Some(n) => {
            html! {
                <span class={classes!("revision", "chosen", (row.version == 0).then_some("tombstone"))}>
                    { n }
                </span>
            }
        }
    };
    html! {
        <>
            <code class="key" lang="en" title={row.key.clone()}>
                { for row.key.split_inclusive('/').map(|part| html! { <>{ part }<wbr /></> }) }
            </code>
            <div class="row">{ for history.iter().map(revision) }</div>
            <p>{ t.s(msg::STORE_INDEX_TEXT) }</p>
        </>
    }
}

fn database(t: T, row: &Row, more: usize, disk: Option<&DiskSummary>) -> Html {
    let content = match row.version {
        0 => t.s(msg::INDEX_TOMBSTONE).into(),
        version => say!(t, msg::STORE_ROW, version, n = i18n::num(row.value_bytes as u64)),
    };
    html! {
        <>
            <ol class="db-rows">
                <li><span>{ "…" }</span>{ t.s(msg::STORE_EARLIER) }</li>
                <li class="new"><b>{ row.mod_revision }</b>{ content }</li>
                if more > 0 {
                    <li class="new">
                        <b>{ row.mod_revision }</b>
                        { say!(t, msg::STORE_MORE, n = i18n::num(more as u64)) }
                    </li>
                }
            </ol>
            <p>
                { disk.map_or(t.s(msg::STORE_BATCH).into(), |disk| {
                    say!(t, msg::STORE_PAGE, page = disk.row.page, member = disk.member)
                }) }
            </p>
        </>
    }
}
