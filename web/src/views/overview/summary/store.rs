//! Store: the new row, the transaction that created it, and the key's revisions.

use i18n::{T, msg, num, say};
use protocol::explanation::{BucketRow, StoreSummary, Transaction};
use trace::{Phase, TxnKind};
use yew::prelude::*;

use super::followed::Followed;
use super::parts::{Part, fact, parts, path, size};

pub fn store(followed: Followed, store: &StoreSummary) -> Html {
    let (t, txn) = (followed.t, &store.transaction);
    let reason = store.guard.filter(|_| !txn.compares.is_empty()).map(|guard| match guard {
        (TxnKind::Create, _) | (_, 0) => msg::STORE_CREATE,
        _ => msg::STORE_UPDATE,
    });
    let request =
        html! { <>{ transaction(txn) }{ reason.map(|reason| html! { <p>{ t.s(reason) }</p> }) }</> };
    let title = t.s(if txn.compares.is_empty() { msg::STORE_REQUEST } else { msg::STORE_TXN });
    html! {
        <>
            { store.effect.row().map(|own| row(followed, Phase::Store, own, store.more_rows, true)) }
            <div class="figure-facts">
                if *txn != Transaction::default() { { fact(title, request) } }
                if let Some(row) = store.effect.row() {
                    { fact(t.s(msg::STORE_INDEX), key_index(t, row, &store.history)) }
                }
            </div>
        </>
    }
}

/// Renders a row of the database, which is the first of `1 + more`. A read can leave out its value.
pub fn row(followed: Followed, phase: Phase, row: &BucketRow, more: usize, has_value: bool) -> Html {
    let (t, caption) = (followed.t, followed.t.s(msg::CODEC_VALUE));
    let bytes = size(t, row.value_bytes);
    let value = match followed.within(phase, caption) {
        _ if row.version == 0 => Part::new("–", caption).note(t.s(msg::INDEX_TOMBSTONE)),
        _ if !has_value => Part::new("–", caption).note(t.s(msg::RANGE_NO_VALUE)),
        Some(part) => part.note(bytes),
        None => Part::new(bytes, caption),
    };
    let version = (row.version > 0).then(|| say!(t, msg::STORE_VERSION, version = row.version));
    let more = (more > 0).then(|| say!(t, msg::STORE_MORE, n = num(more as u64)));
    let revision = Part::new(row.mod_revision, t.s(msg::UPDATE_REVISION)).note(version.unwrap_or_default());
    parts(
        "db-row",
        [revision, Part::new(path(&row.key), t.s(msg::PHASE_KEY)).note(more.unwrap_or_default()), value],
    )
}

fn transaction(txn: &Transaction) -> Html {
    let clause = |word: &'static str, parts: &[String], class: Option<&'static str>, sign: &'static str| {
        html! { if !parts.is_empty() { <li {class}><b>{ word }</b>{ parts.join(", ") }<i>{ sign }</i></li> } }
    };
    let skipped = |branch| (txn.succeeded != Some(branch)).then_some("skipped");
    let (class, sign) = match txn.succeeded {
        Some(true) => (None, " ✓"),
        Some(false) => (Some("broken"), " ✕"),
        None => (None, ""),
    };
    html! {
        <ol class="txn mono" lang="en">
            if txn.compares.is_empty() {
                { clause("", &txn.success, None, "") }
            } else {
                { clause("if ", &txn.compares, class, sign) }
                { clause("then ", &txn.success, skipped(true), "") }
                { clause("else ", &txn.failure, skipped(false), "") }
            }
        </ol>
    }
}

fn key_index(t: T, row: &BucketRow, history: &[Option<i64>]) -> Html {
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
        <><div class="row">{ for history.iter().map(revision) }</div><p>{ t.s(msg::STORE_INDEX_TEXT) }</p></>
    }
}
