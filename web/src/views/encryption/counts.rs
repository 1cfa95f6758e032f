//! The number of stored values for each resource and prefix.

use protocol::ViewKind;
use protocol::lesson::Part;
use protocol::query::encryption::{Encryption, StoredState, StoredValues};
use yew::prelude::*;

use crate::state::view::{KeysAction, ViewAction};
use crate::ui::Ui;
use i18n::{Msg, key_text, msg, num, say};

/// Returns the locale key of a state's description.
pub fn state_key(state: StoredState) -> Msg {
    match state {
        StoredState::Current => msg::ENCRYPTION_CURRENT,
        StoredState::Stale => msg::ENCRYPTION_STALE,
        StoredState::Unreadable => msg::ENCRYPTION_UNREADABLE,
        StoredState::Unserved => msg::ENCRYPTION_UNSERVED,
    }
}

/// Renders one row for each resource and prefix.
pub fn table(ui: &Ui, e: &Encryption) -> Html {
    let t = ui.t;
    let Some(stored) = &e.stored else { return Html::default() };
    html! {
        <div class="section">
            <h3 data-part={Part::Counts.name()}>{ t.s(msg::ENCRYPTION_COUNTS) }</h3>
            <table class="table stored" data-part={Part::Counts.name()}>
                <thead>
                    <tr>
                        <th>{ t.s(msg::CACHE_RESOURCE) }</th>
                        <th>{ t.s(msg::ENCRYPTION_PREFIX) }</th>
                        <th class="numeric">{ t.s(msg::ENCRYPTION_VALUES) }</th>
                        <th>{ t.s(msg::START_STATE) }</th>
                    </tr>
                </thead>
                <tbody>{ for stored.iter().map(|s| row(ui, s)) }</tbody>
            </table>
            <p class="label">{ t.s(msg::ENCRYPTION_KEYS) }</p>
        </div>
    }
}

fn row(ui: &Ui, s: &StoredValues) -> Html {
    let t = ui.t;
    let (class, mark) = match s.state {
        StoredState::Current => ("", "✓ "),
        StoredState::Stale | StoredState::Unserved => ("warn", "○ "),
        StoredState::Unreadable => ("bad", "✕ "),
    };
    let (view, key) = (ui.view.clone(), s.key.clone());
    let open = Callback::from(move |_: MouseEvent| {
        view.dispatch(ViewAction::Keys(KeysAction::Select(Some(key.as_slice().into()))));
        view.dispatch(ViewAction::Show(ViewKind::Keys));
    });
    html! {
        <tr>
            <td lang="en">
                if s.resource.is_empty() {
                    <span lang={t.0.tag()}>{ t.s(msg::ENCRYPTION_REST) }</span>
                } else {
                    <b>{ &s.resource }</b>
                }
            </td>
            <td>
                if s.prefix.is_empty() {
                    { t.s(msg::ENCRYPTION_PLAIN) }
                } else {
                    <code lang="en">{ &s.prefix }</code>
                }
                if !s.key_id.is_empty() {
                    <br />
                    <span class="label" lang="en">{ "keyID " }{ &s.key_id }</span>
                }
            </td>
            <td class="numeric">
                if s.key.is_empty() {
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
                <span class={class}>{ mark }{ t.s(state_key(s.state)) }</span>
                if !s.error.is_empty() { <br /><code class="bad" lang="en">{ &s.error }</code> }
            </td>
        </tr>
    }
}
