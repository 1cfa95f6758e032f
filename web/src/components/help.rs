//! The Help panel: the keyboard shortcuts.

use yew::prelude::*;

use crate::components::glossary::Prose;
use crate::state::view::{Panel, ViewAction};
use crate::ui::Ui;

/// The shortcuts that [`crate::keys`] handles, with the locale keys of their descriptions.
pub const KEYS: [(&str, &str); 29] = [
    ("→", "key.next"),
    ("←", "key.previous"),
    (".", "key.event"),
    (",", "key.back"),
    ("Ctrl ⏎", "key.primary"),
    ("Ctrl K", "palette.title"),
    ("Space", "key.run"),
    ("Home", "key.first"),
    ("End", "key.last"),
    ("Esc", "key.escape"),
    ("1 … 9, 0", "key.views"),
    ("`", "key.terminal"),
    ("Ctrl `", "key.terminal.next"),
    ("F", "key.field"),
    ("Shift F", "key.field.back"),
    ("[ ]", "key.group"),
    ("G", "key.go"),
    ("↑ ↓ ← →", "key.cursor"),
    ("⏎", "key.pin"),
    ("C", "key.copy"),
    ("\\", "key.even"),
    ("T", "key.table"),
    ("D X U", "key.message"),
    ("K", "key.link"),
    ("L", "lesson.title"),
    ("Y", "key.panel"),
    ("P", "present.start"),
    ("F6", "key.region"),
    ("?", "key.help"),
];

/// Renders the list of shortcuts.
pub fn help(ui: &Ui) -> Html {
    let t = ui.t;
    let view = ui.view.clone();
    let words = Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Panel(Some(Panel::Glossary))));
    html! {
        <>
            <p><Prose ui={ui.clone()} text={t.s("help.text")} /></p>
            <p><button class="l" onclick={words}>{ t.s("glossary.title") }</button></p>
            <dl class="keys">
                { for KEYS.iter().map(|(key, description_key)| html! {
                    <div><dt><kbd>{ *key }</kbd></dt><dd>{ t.f(description_key, &[]) }</dd></div>
                }) }
            </dl>
            <p class="lab">{ t.s("help.scope") }</p>
            if let Some(href) = crate::host::asset_url("licenses") {
                <p class="lab"><a class="l" {href} download="licenses.txt">{ t.s("help.licenses") }</a></p>
            }
        </>
    }
}
