//! Encryption at rest: how the stored values are encrypted, what each provider writes and reads, and a guided key rotation.

mod configuration;
mod rotation;

use std::rc::Rc;

use protocol::query::encryption::{Encryption, EncryptionRule, StoredState, StoredValues};
use yew::prelude::*;

pub use self::configuration::Configuration;
use crate::actions::encrypt;
use crate::components::size::Size;
use crate::i18n::num;
use crate::state::Ptr;
use crate::state::frame::{FrameAction, Tab};
use crate::state::view::{KeysAction, Select, ViewAction, ViewKind};
use crate::ui::{Seg, Ui, key_text};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub encryption: Option<Ptr<Encryption>>,
    /// The configuration being edited.
    pub draft: Option<Rc<str>>,
    pub paused: bool,
    pub size: Size,
}

#[component(EncryptionView)]
pub fn encryption_view(props: &Props) -> Html {
    let t = props.ui.t;
    let section = use_state(|| 0);
    // A new configuration ends the edit. Without any, the draft starts as an example.
    let view = props.ui.view.clone();
    use_effect_with(props.encryption.as_ref().map(|e| e.text.clone()), move |text| {
        if let Some(text) = text {
            view.dispatch(ViewAction::Select(Select::EncryptionDraft(
                text.is_empty().then(|| encrypt::FIRST.into()),
            )));
        }
    });
    let Some(e) = &props.encryption else { return Html::default() };
    let mut sections = vec![
        (t.s("encryption.stored"), stored_values(props, e)),
        (t.s("encryption.providers"), providers(props, e)),
    ];
    if !e.rotation.is_empty() {
        sections.push((t.s("encryption.rotation"), rotation::steps(&props.ui, e, props.paused)));
    }
    // A short main area shows one section at a time.
    let tabbed = props.size.height < 440;
    let chosen = usize::min(*section, sections.len() - 1);
    let options: Vec<AttrValue> = sections.iter().map(|(title, _)| AttrValue::from(*title)).collect();
    let mut shown = sections.into_iter().enumerate().filter(|(i, _)| !tabbed || *i == chosen).map(
        |(_, (title, content))| {
            html! { <div class="sec"><h3 class={tabbed.then_some("vh")}>{ title }</h3>{ content }</div> }
        },
    );
    html! {
        <div class="enc">
            <div class="ph">
                <span class="summary">{ summary(props, e) }</span>
                <button class="btn sm open-detail" onclick={props.ui.on_frame(FrameAction::Show(Tab::Detail))}>{ t.s("detail.configuration") }</button>
                if tabbed { <Seg label={t.s("view.section")} {options} {chosen} choose={move |i| section.set(i)} /> }
            </div>
            if !e.error.is_empty() { <p class="err"><b>{ t.s("encryption.down") }</b><br /><code lang="en">{ &e.error }</code></p> }
            <div class="enc-sections scroll" tabindex="0" role="group" aria-label={t.s("encryption.data")}>
                <div>{ for shown.by_ref().take(2) }</div>{ for shown }
            </div>
        </div>
    }
}

/// Names the resources whose new writes are encrypted.
fn summary(props: &Props, e: &Encryption) -> String {
    let encrypts = |rule: &&EncryptionRule| rule.prefixes.first().is_some_and(|prefix| !prefix.is_empty());
    let resources: Vec<&str> = e.rules.iter().filter(encrypts).map(|rule| rule.resource.as_str()).collect();
    match resources.is_empty() {
        true => props.ui.t.s("encryption.summary.off").into(),
        false => props.ui.t.f("encryption.summary.on", &[("resources", resources.join(", "))]),
    }
}

fn stored_values(props: &Props, e: &Encryption) -> Html {
    let t = props.ui.t;
    html! {
        <>
            <table class="tbl stored"><thead><tr><th>{ t.s("cache.resource") }</th><th>{ t.s("encryption.prefix") }</th><th class="r">{ t.s("encryption.values") }</th><th>{ t.s("start.state") }</th></tr></thead>
                <tbody>{ for e.stored.iter().map(|s| stored(props, s)) }</tbody></table>
            <p class="lab">{ t.s("encryption.keys") }</p>
        </>
    }
}

/// Lists the active providers, and those of the draft if it differs.
fn providers(props: &Props, e: &Encryption) -> Html {
    let t = props.ui.t;
    html! {
        <>
            { rules(props, &e.rules) }
            if let Some(draft) = e.draft.as_ref().filter(|_| props.draft.as_deref() != Some(&e.text)) {
                <div class="preview" data-do="encryption-draft" aria-live="polite"><h4>{ t.s("encryption.draft") }</h4>
                    { match draft {
                        Ok(list) => rules(props, list),
                        Err(why) => html! { <p class="err"><code lang="en">{ why }</code></p> },
                    } }</div>
            }
        </>
    }
}

fn begins(t: crate::i18n::T, prefix: &str) -> Html {
    if prefix.is_empty() {
        t.s("encryption.plain").into()
    } else {
        html! { <code lang="en">{ prefix.to_string() }</code> }
    }
}

/// What each resource is written with, and what can be read.
fn rules(props: &Props, list: &[EncryptionRule]) -> Html {
    let t = props.ui.t;
    let rest = t.s(if list.is_empty() { "encryption.everything" } else { "encryption.rest" });
    html! {
        <table class="tbl"><thead><tr><th>{ t.s("cache.resource") }</th><th>{ t.s("encryption.writes") }</th><th>{ t.s("encryption.reads") }</th></tr></thead>
            <tbody>{ for list.iter().map(|r| rule(props, r)) }
                if list.iter().all(|r| r.resource != "*.*") {
                    <tr><td>{ rest }</td><td>{ t.s("encryption.plain") }</td><td>{ t.s("encryption.plain") }</td></tr>
                }</tbody></table>
    }
}

fn rule(props: &Props, r: &EncryptionRule) -> Html {
    let t = props.ui.t;
    html! {
        <tr><td lang="en"><b>{ &r.resource }</b></td><td>{ begins(t, r.prefixes.first().map_or("", String::as_str)) }</td>
            <td class="wrap">{ for r.prefixes.iter().enumerate().map(|(i, p)| html! { <>{ if i > 0 { ", " } else { "" } }{ begins(t, p) }</> }) }</td></tr>
    }
}

fn stored(props: &Props, s: &StoredValues) -> Html {
    let t = props.ui.t;
    let (class, mark, word) = match s.state {
        StoredState::Current => ("", "✓ ", "encryption.current"),
        StoredState::Stale => ("warn", "○ ", "encryption.stale"),
        StoredState::Unreadable => ("bad", "✕ ", "encryption.unreadable"),
    };
    let (view, key) = (props.ui.view.clone(), s.key.clone());
    let open = Callback::from(move |_: MouseEvent| {
        view.dispatch(ViewAction::Keys(KeysAction::Select(Some(key.as_slice().into()))));
        view.dispatch(ViewAction::Show(ViewKind::Keys));
    });
    html! {
        <tr><td lang="en">if s.resource.is_empty() { <span lang={t.0.tag()}>{ t.s("encryption.rest") }</span> } else { <b>{ &s.resource }</b> }</td>
            <td><code lang="en">{ &s.prefix }</code></td>
            <td class="r">if s.key.is_empty() { { num(s.count) } } else { <button class="l" title={key_text(&s.key)} aria-label={t.f("encryption.show", &[("n", num(s.count)), ("key", key_text(&s.key))])} onclick={open}>{ num(s.count) }</button> }</td>
            <td class="wrap"><span class={class}>{ mark }{ t.f(word, &[]) }</span>
                if !s.error.is_empty() { <br /><code class="bad" lang="en">{ &s.error }</code> }</td></tr>
    }
}
