//! The annotated EncryptionConfiguration, and its editor.

use std::rc::Rc;

use protocol::query::EncryptionQuery;
use protocol::query::encryption::Encryption;
use yew::prelude::*;

use super::servers::restart_note;
use crate::components::text_field::TextField;
use crate::effects::query::use_query;
use crate::state::frame::parts::Tool;
use crate::state::page::ClusterIntent;
use crate::state::view::ViewAction;
use crate::state::views::encryption::EncryptionAction;
use crate::state::views::encryption::configuration::prefixes;
use crate::ui::{Ui, UiProps, typed};
use i18n::{T, msg, num, say};

/// Shows the file in *Details*.
#[component(ConfigurationInForce)]
pub fn configuration_in_force(UiProps { ui }: &UiProps) -> Html {
    match use_query(Some(EncryptionQuery { draft: None })).found() {
        Some(e) if e.text.is_empty() => html! { <p class="pad ink2">{ ui.t.s(msg::ENCRYPTION_NO_FILE) }</p> },
        Some(e) => listing(ui.t, &e),
        None => Html::default(),
    }
}

/// Renders the file, or the `draft` while it is edited, with the buttons that apply it.
pub fn editor(ui: &Ui, e: &Encryption, draft: &Option<Rc<str>>) -> Html {
    let t = ui.t;
    let enabled = !e.text.is_empty();
    let text = draft.is_none().then(|| Rc::from(e.text.as_str()));
    let toggle_edit = ui.on(ViewAction::Encryption(EncryptionAction::Draft(text)));
    let view = ui.dispatcher.clone();
    let oninput =
        move |e| view.dispatch(ViewAction::Encryption(EncryptionAction::Draft(Some(typed(&e).into()))));
    let apply = |config: Option<Rc<str>>, server| {
        ui.on(ClusterIntent::Encrypt(config.as_deref().map(str::to_string), server))
    };
    let (server, target) = (&ui.server, ui.server.encryption_target());
    html! {
        <div class="configuration">
            <div class="row wrap">
                if !enabled {
                    <b class="warn">{ t.s(msg::ENCRYPTION_PROPOSED) }</b>
                } else if ui.parts.offers(Tool::Operations) {
                    if draft.is_some() {
                        <button
                            class="button small"
                            data-do="encryption-use"
                            title={say!(t, msg::ENCRYPTION_RESTART, name = server.name)}
                            onclick={apply(draft.clone(), Some(server.index))}
                        >
                            if server.several {
                                { say!(t, msg::SERVERS_APPLY, n = server.index + 1) }
                            } else {
                                { t.s(msg::EDITOR_APPLY) }
                            }
                        </button>
                        if server.several {
                            <button
                                class="button small"
                                data-do="encryption-use-all"
                                title={t.s(msg::ENCRYPTION_RESTART_ALL)}
                                onclick={apply(draft.clone(), None)}
                            >
                                { t.s(msg::SERVERS_APPLY_ALL) }
                            </button>
                        }
                        <button
                            class="button small"
                            data-do="encryption-off"
                            title={restart_note(ui)}
                            onclick={apply(None, target)}
                        >
                            { t.s(msg::ENCRYPTION_OFF) }
                        </button>
                    } else {
                        <code class="cut label fill" lang="en" title={e.path.clone()}>{ &e.path }</code>
                    }
                    <button
                        class="button small"
                        data-do="encryption-edit"
                        aria-pressed={draft.is_some().to_string()}
                        onclick={toggle_edit}
                    >
                        { t.s(msg::ENCRYPTION_EDIT) }
                    </button>
                }
            </div>
            if let Some(text) = draft {
                <TextField>
                    <textarea
                        class="mono area"
                        rows={text.lines().count().clamp(6, 30).to_string()}
                        readonly={!ui.parts.offers(Tool::Operations)}
                        data-do="config"
                        lang="en"
                        aria-label={t.s(msg::ENCRYPTION_CONFIG)}
                        value={text.to_string()}
                        {oninput}
                    />
                </TextField>
                <div aria-live="polite">
                    if let Some(Err(why)) = &e.draft {
                        <p class="err"><code lang="en">{ why }</code></p>
                    } else if let Some(n @ 1..) = e.lost.filter(|_| **text != *e.text) {
                        <p class="err">{ "✕ " }{ say!(t, msg::ROTATE_REMOVE_BREAKS, n = num(n)) }</p>
                    } else if e.lost.is_none() && !e.text.is_empty() && **text != *e.text {
                        <p class="err">{ t.s(msg::ENCRYPTION_UNCOUNTED) }</p>
                    }
                </div>
            } else {
                { listing(t, e) }
            }
        </div>
    }
}

/// Renders the file's lines, noting whether each key is used for writing or only for reading.
fn listing(t: T, e: &Encryption) -> Html {
    let note = |(prefix, writes): (String, bool)| {
        html! {
            <span class={classes!("key-role", writes.then_some("strong"))} lang={t.0.tag()}>
                { if writes { t.s(msg::ENCRYPTION_DOES_WRITE) } else { t.s(msg::ENCRYPTION_DOES_READ) } }
                { " " }
                <code lang="en">{ if prefix.is_empty() { "k8s\\0".to_string() } else { prefix } }</code>
            </span>
        }
    };
    let line = |(n, (text, prefixes)): (usize, (&str, Vec<_>))| {
        html! { <div key={n}>{ text }{ for prefixes.into_iter().map(note) }</div> }
    };
    html! {
        <div
            class="scroll fill configuration-text mono"
            tabindex="0"
            role="group"
            aria-label={t.s(msg::ENCRYPTION_CONFIG)}
            lang="en"
        >
            { for e.text.lines().zip(prefixes(&e.text)).enumerate().map(line) }
        </div>
    }
}
