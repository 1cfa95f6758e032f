//! The deleted keys that a search finds, and for an opened file the buttons that export the results.

use i18n::{key_text, msg, num, say};
use protocol::backup::DeletedKey;
use protocol::query::DeletedKeysQuery;
use protocol::snapshot::Chosen;
use yew::prelude::*;

use super::export;
use crate::effects::query::use_query;
use crate::state::view::snapshot::Snapshot;
use crate::state::views::keys::KeysAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub file: Option<Snapshot>,
    pub search: String,
    /// The revision at which the keys are listed.
    pub at: Option<i64>,
    /// The number of live keys that match.
    pub live: u64,
}

#[component(SearchResults)]
pub fn search_results(Props { ui, file, search, at, live }: &Props) -> Html {
    let t = ui.t;
    let Some(deleted) = use_query(Some(DeletedKeysQuery { search: search.clone(), at: *at })).found() else {
        return Html::default();
    };
    let button = |state, label, count, deleted| {
        export::button(ui, state, label, count, Chosen::Matching { search: search.clone(), at: *at, deleted })
    };
    let [live_count, deleted_count] = deleted.namespace.unwrap_or([*live, deleted.count]);
    let [live_label, deleted_label] = match deleted.namespace {
        Some(_) => [
            say!(t, msg::SNAPSHOT_EXPORT_NAMESPACE, name = search, n = num(live_count)),
            say!(t, msg::SNAPSHOT_EXPORT_NAMESPACE_DELETED, name = search, n = num(deleted_count)),
        ],
        None => [
            say!(t, msg::SNAPSHOT_EXPORT_OBJECTS, n = num(live_count)),
            say!(t, msg::SNAPSHOT_EXPORT_DELETED, n = num(deleted_count)),
        ],
    };
    let more = deleted.count - deleted.keys.len() as u64;
    let horizon =
        (deleted.compacted > 0).then(|| say!(t, msg::SNAPSHOT_DELETED_HORIZON, revision = deleted.compacted));
    html! {
        <>
            if deleted.count > 0 {
                <section class="deleted-keys" data-cell="deleted-keys" aria-labelledby="deleted-keys">
                    <h3 id="deleted-keys">{ say!(t, msg::SNAPSHOT_DELETED, n = num(deleted.count)) }</h3>
                    <ul class="scroll">
                        { for deleted.keys.iter().map(|key| row(ui, key, file.is_some())) }
                        if more > 0 { <li class="ink2">{ say!(t, msg::STORAGE_BY_MORE, n = num(more)) }</li> }
                    </ul>
                </section>
            } else if *live == 0 {
                <p class="pad ink2" role="status">{ t.s(msg::KEYS_UNMATCHED) }</p>
            }
            <div class="export-bar">
                if let Some(state) = file {
                    if live_count > 0 { { button(state, live_label, live_count, false) } }
                    if deleted_count > 0 { { button(state, deleted_label, deleted_count, true) } }
                    if live_count + deleted_count > 0 { { export::option(ui, state) } }
                }
                <span
                    class="label"
                >
                    { horizon }
                </span>
            </div>
        </>
    }
}

/// Renders a key. It opens at its tombstone, which can be restored, or in a file at its last value, to be downloaded.
fn row(ui: &Ui, DeletedKey { key, deleted, last_value }: &DeletedKey, is_in_file: bool) -> Html {
    let (view, own, revision) =
        (ui.dispatcher.clone(), key.clone(), last_value.filter(|_| is_in_file).unwrap_or(*deleted));
    let onclick = move |_| {
        view.dispatch(KeysAction::Select(Some(own.as_slice().into())));
        view.dispatch(KeysAction::Revision(Some(revision)));
    };
    html! {
        <li>
            <button class="link mono cut" lang="en" title={key_text(key)} {onclick}>
                <bdi>{ key_text(key) }</bdi>
            </button>
            <span class="label">{ say!(ui.t, msg::SNAPSHOT_DELETED_AT, revision = *deleted) }</span>
        </li>
    }
}
