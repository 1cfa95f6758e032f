//! The selected version of a key: who wrote it, and what etcd keeps beside its value.

use i18n::{T, msg, num, say, versions};
use protocol::query::{Key, KeyRow};
use yew::prelude::*;

use super::Props;
use super::old_object::OldObjectButtons;
use crate::components::writer::sign;
use crate::state::frame::parts::Tool;
use crate::state::views::keys::can_restore;

pub fn detail(Props { ui, selection, file, .. }: &Props, key: &Key) -> Option<Html> {
    let (t, (row, write)) = (ui.t, selection.shown_entry(key)?);
    let revision = row.mod_revision;
    Some(html! {
        <section class="detail-panel version-panel" aria-labelledby="version-title">
            <header>
                { write.map(|write| sign(&write.writer, None, None)) }
                <h2 id="version-title">
                    <span class="detail-name">{ i18n::changes::revision(t, revision) }</span>
                    { " " }
                    { versions::write(t, &key.key, row, write) }
                </h2>
            </header>
            if row.version > 0 { { facts(t, row) } }
            // In a lesson, bringing an object back can be the task.
            if can_restore(key, row) && ui.parts.offers(Tool::Operations) && !ui.in_lesson() {
                <OldObjectButtons
                    key={format!("{revision} {}", i18n::key_text(&key.key))}
                    ui={ui.clone()}
                    etcd_key={key.key.clone()}
                    {revision}
                    is_deleted={key.newest().is_some_and(|newest| newest.version == 0)}
                    is_in_file={file.is_some()}
                />
            }
        </section>
    })
}

fn facts(t: T, row: &KeyRow) -> Html {
    let fact = |name: &'static str, value: i64, meaning| {
        html! { <span lang="en" title={t.s(meaning)}><code>{ name }</code>{ " " }{ value }</span> }
    };
    html! {
        <p class="key-facts">
            <span>{ say!(t, msg::BYTES, n = num(row.size)) }</span>
            { fact("version", row.version, msg::HISTORY_VERSION) }
            { fact("create_revision", row.create_revision, msg::HISTORY_CREATE) }
            <span>
                { fact("mod_revision", row.mod_revision, msg::HISTORY_MOD) }
                if row.is_object { { " = resourceVersion" } }
            </span>
            if row.lease != 0 { <code>{ format!("lease {:x}", row.lease) }</code> }
        </p>
    }
}
