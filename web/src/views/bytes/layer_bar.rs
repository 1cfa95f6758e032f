//! The bar above the rows: from the file inwards to the decrypted value, or the main stages of a request.

use i18n::{msg, num, say, terms};
use protocol::SpanId;
use protocol::query::{Cluster, Path, StoredRow, Value};
use yew::prelude::*;

use crate::components::placement::{open_in_storage, placement};
use crate::state::view::ViewAction;
use crate::state::views::bytes::BytesAction;
use crate::state::views::bytes::layers::{Level, levels, main_stages};
use crate::ui::{Ui, hex_text};

fn crumb(name: &str, detail: String, pressed: Option<bool>, onclick: Callback<MouseEvent>) -> Html {
    html! {
        <li>
            <button class="button small" aria-pressed={pressed.map(|pressed| pressed.to_string())} {onclick}>
                <b>{ name }</b>
                <span class="label">{ detail }</span>
            </button>
        </li>
    }
}

/// Renders the layers of a stored or pasted value, and what the rows of the `shown` one do not say.
pub fn of_value(ui: &Ui, cluster: &Cluster, value: &Value, shown: Level) -> Html {
    let (t, at) = (ui.t, value.placement.as_ref());
    let level = |(level, index): (Level, usize)| {
        let (name, detail) = match level {
            Level::Page => (msg::DETAIL_PAGE, at.map(|at| at.row.page.to_string())),
            Level::Row => (msg::BYTES_ROW, value.revision.map(|n| say!(t, msg::LABEL_REVISION, n))),
            Level::Value => {
                (msg::INSPECTOR_VALUE, Some(say!(t, msg::BYTES, n = num(value.layers[index].total))))
            }
            Level::Decrypted => (msg::BYTES_PLAIN, Some(t.s(msg::BYTES_PLAIN_WHERE).into())),
        };
        let view = ui.view.clone();
        let select = Callback::from(move |_| view.dispatch(ViewAction::Bytes(BytesAction::Level(level))));
        crumb(t.s(name), detail.unwrap_or_default(), Some(level == shown), select)
    };
    let file = at.map(|at| {
        let path = if at.member.is_some() { "member/snap/db" } else { "" };
        crumb(
            t.s(msg::BYTES_FILE),
            path.into(),
            None,
            open_in_storage(ui, cluster, at.member.as_deref(), &at.row),
        )
    });
    let note = match (shown, at) {
        (Level::Page, Some(at)) => placement(ui, cluster, at.member.as_deref(), &at.row),
        (Level::Row, Some(at)) => html! {
            <p class="layer-note">
                { say!(t, msg::BYTES_ROW_KEY, revision = at.row.revision) }
                { " " }
                <code>{ hex_text(&at.row_key) }</code>
                if matches!(value.row, Some(StoredRow::Tombstone { .. })) {
                    { " " }
                    { t.s(msg::BYTES_ROW_KEY_TOMBSTONE) }
                }
            </p>
        },
        (Level::Decrypted, _) => html! { <p class="layer-note warn">{ t.s(msg::BYTES_PLAIN_NOTE) }</p> },
        _ => Html::default(),
    };
    html! {
        <>
            <ol class="layer-bar" aria-label={t.s(msg::BYTES_LAYERS)}>
                { file }
                { for levels(value).into_iter().map(level) }
            </ol>
            { note }
        </>
    }
}

/// Renders the main stages of a request, and the phase in which it failed.
pub fn of_request(ui: &Ui, path: &Path, shown: Option<SpanId>) -> Html {
    let t = ui.t;
    let stage = |(phase, span)| {
        let view = ui.view.clone();
        let select = Callback::from(move |_| view.dispatch(ViewAction::Bytes(BytesAction::Span(Some(span)))));
        let report = path.explanation.phase(phase).filter(|report| report.failure.is_none());
        let label = report.map(|report| i18n::conclusion::label(t, report)).unwrap_or_default();
        crumb(t.s(terms::phase(phase)), label, Some(shown == Some(span)), select)
    };
    html! {
        <ol class="layer-bar" aria-label={t.s(msg::BYTES_LAYERS)}>
            { for main_stages(path).into_iter().map(stage) }
            if let Some(report) = path.explanation.phases.iter().find(|report| report.failure.is_some()) {
                <li><b class="bad">{ "✕ " }{ t.s(terms::phase(report.phase)) }</b></li>
            }
        </ol>
    }
}
