//! The Encryption view's detail panel: the annotated EncryptionConfiguration, and its editor.

use std::rc::Rc;

use protocol::query::encryption::Encryption;
use yew::prelude::*;

use crate::actions::encrypt;
use crate::i18n::{T, num};
use crate::state::Ptr;
use crate::state::view::{Select, ViewAction};
use crate::ui::{Ui, typed};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub encryption: Option<Ptr<Encryption>>,
    /// The configuration being edited.
    pub draft: Option<Rc<str>>,
    pub paused: bool,
}

#[component(Configuration)]
pub fn configuration(Props { ui, encryption, draft, paused }: &Props) -> Html {
    let (t, paused) = (ui.t, *paused);
    let Some(e) = encryption else { return Html::default() };
    let enabled = !e.text.is_empty();
    let (view, text) = (ui.view.clone(), draft.is_none().then(|| Rc::from(e.text.as_str())));
    let toggle_edit = move |_| view.dispatch(ViewAction::Select(Select::EncryptionDraft(text.clone())));
    let view = ui.view.clone();
    let oninput = move |e| view.dispatch(ViewAction::Select(Select::EncryptionDraft(Some(typed(&e).into()))));
    let apply =
        |config: Option<Rc<str>>| move |_| encrypt::turn(config.as_deref().map(str::to_string), paused);
    html! {
        <div class="configuration">
            <div class="toolbar">
                if !enabled {
                    <span class="lab sp">{ t.s("encryption.restart") }</span>
                    <button class="btn sm strong" data-do="encryption-on" onclick={apply(draft.clone())}>{ t.s("encryption.on") }</button>
                } else {
                    if draft.is_some() {
                        <button class="btn sm strong" data-do="encryption-use" title={t.s("encryption.restart")} onclick={apply(draft.clone())}>{ t.s("editor.apply") }</button>
                        <button class="btn sm" data-do="encryption-off" title={t.s("encryption.restart")} onclick={apply(None)}>{ t.s("encryption.off") }</button>
                    } else {
                        <code class="cut lab" lang="en" title={e.path.clone()}>{ &e.path }</code>
                    }
                    <span class="sp" />
                    <button class="btn sm" data-do="encryption-edit" aria-pressed={draft.is_some().to_string()} onclick={toggle_edit}>{ t.s("encryption.edit") }</button>
                }
            </div>
            if let Some(text) = draft {
                <textarea class="mono" data-do="config" spellcheck="false" lang="en" aria-label={t.s("encryption.config")} value={text.to_string()} {oninput} />
                <div aria-live="polite">
                    if let Some(Err(why)) = &e.draft {
                        <p class="err"><code lang="en">{ why }</code></p>
                    } else if e.lost > 0 && **text != *e.text {
                        <p class="err">{ "✕ " }{ t.f("rotate.remove.breaks", &[("n", num(e.lost))]) }</p>
                    }
                </div>
            } else {
                <div class="scroll fill conf mono" tabindex="0" role="group" aria-label={t.s("encryption.config")} lang="en">{ for lines(t, e) }</div>
            }
        </div>
    }
}

/// Renders the file's lines, noting whether each key is used for writing or only for reading.
fn lines(t: T, e: &Encryption) -> Vec<Html> {
    let (mut provider, mut first, mut inside) = (String::new(), true, false);
    let line = |(n, text): (usize, &str)| {
        let word = text.trim_start().trim_start_matches("- ").split(':').next().unwrap_or_default();
        let mut note = None;
        match word {
            "providers" => (first, inside) = (true, true),
            "resources" => inside = false,
            "aescbc" | "aesgcm" | "secretbox" | "identity" if inside => {
                provider = word.to_string();
                if word == "identity" {
                    note = Some((first, String::new()));
                    first = false;
                }
            }
            "name" if inside && !provider.is_empty() => {
                let name = text.split_once(':').map_or("", |(_, n)| n.trim().trim_matches(['"', '\'']));
                note = Some((first, format!("k8s:enc:{provider}:v1:{name}:")));
                first = false;
            }
            _ => {}
        }
        html! {
            <div class="cl" key={n}><span class="g" aria-hidden="true">{ n + 1 }</span><span class="tx">{ text.to_string() }</span>
                if let Some((writes, prefix)) = note {
                    <span class={classes!("does", writes.then_some("strong"))} lang={t.0.tag()}>{ if writes { t.s("encryption.does.write") } else { t.s("encryption.does.read") } }{ " " }
                        <code lang="en">{ if prefix.is_empty() { "k8s\\0".to_string() } else { prefix } }</code></span>
                }
            </div>
        }
    };
    e.text.lines().enumerate().map(line).collect()
}
