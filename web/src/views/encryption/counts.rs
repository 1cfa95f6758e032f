//! The detail: the number of stored values for each resource and prefix.

use protocol::ViewKind;
use protocol::lesson::Part;
use protocol::query::encryption::{Encryption, StoredState, StoredValues};
use yew::prelude::*;

use super::providers::prefix_text;
use crate::state::frame::parts::Tool;
use crate::state::view::ViewAction;
use crate::state::views::keys::KeysAction;
use crate::ui::Ui;
use i18n::{key_text, msg, num, say};

/// Renders one row for each resource and prefix, if the values can be counted.
pub fn detail(ui: &Ui, e: &Encryption) -> Option<Html> {
    let (t, stored) = (ui.t, e.stored.as_ref()?);
    let rest = t.s(if stored.len() == 1 { msg::ENCRYPTION_EVERYTHING } else { msg::ENCRYPTION_REST });
    Some(html! {
        <section class="detail-panel">
            <header><h2 data-part={Part::Counts.name()}>{ t.s(msg::ENCRYPTION_COUNTS) }</h2></header>
            <div class="encryption-body">
                <table class="table stored" data-part={Part::Counts.name()}>
                    <thead>
                        <tr>
                            <th>{ t.s(msg::CACHE_RESOURCE) }</th>
                            <th>{ t.s(msg::ENCRYPTION_PREFIX) }</th>
                            <th class="numeric">{ t.s(msg::ENCRYPTION_VALUES) }</th>
                            <th>{ t.s(msg::START_STATE) }</th>
                        </tr>
                    </thead>
                    <tbody>{ for stored.iter().map(|s| row(ui, s, rest)) }</tbody>
                </table>
                <p class="label">{ t.s(msg::ENCRYPTION_KEYS) }</p>
            </div>
        </section>
    })
}

/// Renders a group. `rest` names the resources that no rule matches.
fn row(ui: &Ui, s: &StoredValues, rest: &str) -> Html {
    let t = ui.t;
    let (class, mark, state) = match s.state {
        StoredState::Current if s.is_encrypted() => ("good", "✓ ", msg::ENCRYPTION_CURRENT),
        StoredState::Current => ("", "", msg::ENCRYPTION_EXPOSED),
        StoredState::Stale => ("warn", "○ ", msg::ENCRYPTION_STALE),
        StoredState::Unserved => ("warn", "○ ", msg::ENCRYPTION_UNSERVED),
        StoredState::Unreadable => ("bad", "✕ ", msg::ENCRYPTION_UNREADABLE),
    };
    let select = KeysAction::Select(Some(s.key.as_slice().into()));
    let open = ui.on_each([ViewAction::Keys(select), ViewAction::Show(ViewKind::Keys)]);
    html! {
        <tr>
            <td lang="en">
                if s.resource.is_empty() {
                    <span lang={t.0.tag()}>{ rest }</span>
                } else {
                    <b>{ &s.resource }</b>
                }
            </td>
            <td>
                { prefix_text(t, &s.prefix) }
                if !s.key_id.is_empty() { <span class="label" lang="en">{ " keyID " }{ &s.key_id }</span> }
            </td>
            <td class="numeric">
                if s.key.is_empty() || !ui.parts.offers(Tool::Suggestions) {
                    { num(s.count) }
                } else {
                    <button
                        class="link"
                        title={key_text(&s.key)}
                        aria-label={say!(t, msg::ENCRYPTION_SHOW, n = num(s.count), key = key_text(&s.key))}
                        onclick={open}
                    >
                        { num(s.count) }
                    </button>
                }
            </td>
            <td class="wrap">
                <span class={class}>{ mark }{ t.s(state) }</span>
                if !s.error.is_empty() { <br /><code class="bad" lang="en">{ &s.error }</code> }
            </td>
        </tr>
    }
}
