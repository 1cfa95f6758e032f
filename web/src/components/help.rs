//! The Help panel: the keyboard shortcuts.

use i18n::{Msg, msg, say};
use protocol::{ETCD, KUBERNETES};
use yew::prelude::*;

use crate::components::glossary::Prose;
use crate::state::view::{Panel, ViewAction};
use crate::ui::Ui;

/// The shortcuts that [`crate::keys`] handles, with the locale keys of their descriptions.
pub const KEYS: [(&str, Msg); 28] = [
    ("→", msg::KEY_NEXT),
    ("←", msg::KEY_PREVIOUS),
    (".", msg::KEY_EVENT),
    (",", msg::KEY_BACK),
    ("Ctrl ⏎", msg::KEY_PRIMARY),
    ("Ctrl K", msg::PALETTE_TITLE),
    ("Space", msg::KEY_RUN),
    ("Home", msg::KEY_FIRST),
    ("End", msg::KEY_LAST),
    ("Esc", msg::KEY_ESCAPE),
    ("1 … 9, 0", msg::KEY_VIEWS),
    ("`", msg::KEY_TERMINAL),
    ("Ctrl `", msg::KEY_TERMINAL_NEXT),
    ("F", msg::KEY_FIELD),
    ("Shift F", msg::KEY_FIELD_BACK),
    ("[ ]", msg::KEY_GROUP),
    ("G", msg::KEY_GO),
    ("↑ ↓ ← →", msg::KEY_CURSOR),
    ("⏎", msg::KEY_PIN),
    ("C", msg::KEY_COPY),
    ("T", msg::KEY_TABLE),
    ("D X U", msg::KEY_MESSAGE),
    ("K", msg::KEY_LINK),
    ("L", msg::LEARN_TITLE),
    ("Y", msg::KEY_PANEL),
    ("P", msg::PRESENT_START),
    ("F6", msg::KEY_REGION),
    ("?", msg::KEY_HELP),
];

/// Renders the list of shortcuts.
pub fn help(ui: &Ui) -> Html {
    let t = ui.t;
    let words = ui.on(ViewAction::Panel(Some(Panel::Glossary)));
    html! {
        <>
            <p>
                <Prose
                    ui={ui.clone()}
                    text={say!(t, msg::HELP_TEXT, kubernetes = KUBERNETES.series(), etcd = ETCD.series())}
                />
            </p>
            <p><button class="button small" onclick={words}>{ t.s(msg::GLOSSARY_TITLE) }</button></p>
            <dl class="keys">
                { for KEYS.iter().map(|(key, description_key)| html! {
                    <div><dt><kbd>{ *key }</kbd></dt><dd>{ t.s(*description_key) }</dd></div>
                }) }
            </dl>
            <p class="label">{ t.s(msg::HELP_SCOPE) }</p>
            if let Some(href) = crate::host::asset_url("licenses") {
                <p class="label">
                    <a class="link" {href} download="licenses.txt">{ t.s(msg::HELP_LICENSES) }</a>
                </p>
            }
        </>
    }
}
