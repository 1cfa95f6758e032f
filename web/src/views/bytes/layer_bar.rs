//! The bar in the figure's caption: from the file inwards to the decrypted value, or the main stages of a request.

use i18n::{msg, say, terms};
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
            <button class="button quiet small" aria-pressed={pressed.map(|on| on.to_string())} {onclick}>
                { name }
                if !detail.is_empty() { <span class="label">{ detail }</span> }
            </button>
        </li>
    }
}

/// Renders the layers of a stored or pasted value.
pub fn of_value(ui: &Ui, cluster: &Cluster, value: &Value, shown: Level) -> Html {
    let (t, at) = (ui.t, value.placement.as_ref());
    let level = |(level, _): (Level, usize)| {
        let (name, detail) = match level {
            Level::Page => (msg::DETAIL_PAGE, at.map(|at| at.row.page.to_string())),
            Level::Row => (msg::BYTES_ROW, None),
            Level::Value => (msg::INSPECTOR_VALUE, None),
            Level::Decrypted => (msg::BYTES_PLAIN, None),
        };
        let select = ui.on(ViewAction::Bytes(BytesAction::Level(level)));
        crumb(t.s(name), detail.unwrap_or_default(), Some(level == shown), select)
    };
    let file = at.map(|at| open_in_storage(ui, cluster, at.member.as_deref(), &at.row));
    html! {
        <ol class="layer-bar" aria-label={t.s(msg::BYTES_LAYERS)}>
            { file.map(|open| crumb(t.s(msg::BYTES_FILE), String::new(), None, open)) }
            { for levels(value).into_iter().map(level) }
        </ol>
    }
}

/// Says what the rows of a layer do not.
pub fn note(ui: &Ui, cluster: &Cluster, value: &Value, shown: Level) -> Html {
    let t = ui.t;
    match (shown, &value.placement) {
        (Level::Page, Some(at)) => placement(ui, cluster, at.member.as_deref(), &at.row),
        (Level::Row, Some(at)) => html! {
            <p>
                { say!(t, msg::BYTES_ROW_KEY, revision = at.row.revision) }
                { " " }
                <code>{ hex_text(&at.row_key) }</code>
                if matches!(value.row, Some(StoredRow::Tombstone { .. })) {
                    { " " }
                    { t.s(msg::BYTES_ROW_KEY_TOMBSTONE) }
                }
            </p>
        },
        (Level::Decrypted, _) => html! { <p class="warn">{ t.s(msg::BYTES_PLAIN_NOTE) }</p> },
        _ => Html::default(),
    }
}

/// Renders the main stages of a request, and the phase in which it failed.
pub fn of_request(ui: &Ui, path: &Path, shown: Option<SpanId>) -> Html {
    let t = ui.t;
    let stage = |(phase, span)| {
        let select = ui.on(ViewAction::Bytes(BytesAction::Span(Some(span))));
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
