//! Encryption at rest: the active configuration beside what each provider writes and reads, how the stored values begin, and
//! a key rotation in its four steps, done for real.

use std::rc::Rc;

use protocol::query::encryption::{
    Encryption, EncryptionRule, Rotation, RotationStep, SECRET, StoredState, StoredValues,
};
use yew::prelude::*;

use crate::actions::{ask, encrypt};
use crate::i18n::num;
use crate::state::Ptr;
use crate::state::view::{ViewAction, ViewKind};
use crate::ui::{Ui, icon, key_text, typed};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub seals: Option<Ptr<Encryption>>,
    /// The configuration that is being written.
    pub draft: Option<Rc<str>>,
    pub paused: bool,
}

#[component(EncryptionView)]
pub fn encryption(props: &Props) -> Html {
    let t = props.ui.t;
    let set = {
        let view = props.ui.view.clone();
        move |text: Option<&str>| view.dispatch(ViewAction::Seal(text.map(Rc::from)))
    };
    // What is in force now is no draft any more; where there is none, one is there to begin with.
    {
        let set = set.clone();
        use_effect_with(props.seals.as_ref().map(|e| e.text.clone()), move |text| match text.as_deref() {
            Some("") => set(Some(encrypt::FIRST)),
            Some(_) => set(None),
            None => {}
        });
    }
    let Some(e) = &props.seals else { return Html::default() };
    let paused = props.paused;
    let edit = {
        let (set, text) = (set.clone(), props.draft.is_none().then(|| e.text.clone()));
        Callback::from(move |_: MouseEvent| set(text.as_deref()))
    };
    let typing = {
        let set = set.clone();
        Callback::from(move |e: InputEvent| set(Some(&typed(&e))))
    };
    let turn = |config: Option<Rc<str>>| {
        Callback::from(move |_: MouseEvent| {
            encrypt::turn(config.as_deref().map(str::to_string), paused);
        })
    };
    let take = turn(props.draft.clone());
    html! {
        <div class="enc">
            <section class="kcol" aria-label={t.s("encryption.config")}>
                <div class="ph"><b lang="en">{ "EncryptionConfiguration" }</b><code class="cut lab" lang="en">{ &e.path }</code><span class="sp" />
                    if !e.text.is_empty() { <button class="btn sm" data-do="seal-edit" aria-pressed={props.draft.is_some().to_string()} onclick={edit}>{ t.s("seal.edit") }</button> }</div>
                if !e.error.is_empty() { <p class="err"><b>{ t.s("seal.down") }</b><br /><code lang="en">{ &e.error }</code></p> }
                if e.text.is_empty() {
                    <div class="pad"><p>{ t.s("seal.none") }</p>
                        <textarea class="mono area" data-do="config" rows="14" spellcheck="false" lang="en" aria-label={t.s("encryption.config")}
                            value={props.draft.as_deref().unwrap_or_default().to_string()} oninput={typing} />
                        <button class="btn" data-do="seal-on" onclick={take}>{ t.s("encryption.on") }</button>
                        <p class="lab">{ t.s("encryption.restart") }{ " " }{ t.s("encryption.text") }</p></div>
                } else if let Some(text) = &props.draft {
                    <div class="pad draft"><textarea class="mono area" data-do="config" spellcheck="false" lang="en" aria-label={t.s("encryption.config")} value={text.to_string()} oninput={typing} />
                        <div class="row gap"><button class="btn" data-do="seal-use" onclick={take}>{ t.s("encryption.change") }</button>
                            <button class="btn" data-do="seal-off" onclick={turn(None)}>{ t.s("encryption.off") }</button></div>
                        <p class="lab">{ t.s("encryption.restart") }</p></div>
                } else {
                    <div class="scroll fill conf mono" tabindex="0" role="group" aria-label={t.s("encryption.config")} lang="en">{ for lines(props, e) }</div>
                }
            </section>
            <section class="scroll kcol" tabindex="0" aria-label={t.s("seal.data")}>
                if let Some(draft) = e.draft.as_ref().filter(|_| props.draft.as_deref() != Some(&e.text)) {
                    <div class="sec wide" data-do="seal-draft" aria-live="polite"><h3>{ t.s("seal.draft") }</h3>
                        { match draft {
                            Ok(list) => html! { <>{ rules(props, list) }
                                if e.lost > 0 { <p class="bad">{ "✕ " }{ t.f("rotate.remove.breaks", &[("n", num(e.lost))]) }</p> }</> },
                            Err(why) => html! { <p class="err"><code lang="en">{ why }</code></p> },
                        } }</div>
                }
                <div class="sec wide"><h3>{ t.s("seal.providers") }</h3>{ rules(props, &e.rules) }</div>
                <div class="sec wide"><h3>{ t.s("seal.stored") }</h3>
                    <table class="tbl stored"><thead><tr><th>{ t.s("cache.resource") }</th><th>{ t.s("history.begins") }</th><th class="r">{ t.s("seal.values") }</th><th>{ t.s("start.state") }</th></tr></thead>
                        <tbody>{ for e.stored.iter().map(|s| stored(props, s)) }</tbody></table>
                    <p class="lab">{ t.s("seal.keys") }</p>
                </div>
                if !e.rotation.is_empty() {
                    <div class="sec wide"><h3>{ t.s("seal.rotation") }</h3>
                        <ol class="plain rot">{ for e.rotation.iter().enumerate().map(|(i, s)| step(props, e, i + 1, s)) }</ol></div>
                }
            </section>
        </div>
    }
}

/// The file's lines, each key and provider with what it does.
fn lines(props: &Props, e: &Encryption) -> Vec<Html> {
    let t = props.ui.t;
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
                    <span class={classes!("does", writes.then_some("strong"))} lang={t.0.tag()}>{ if writes { t.s("seal.does.write") } else { t.s("seal.does.read") } }{ " " }
                        <code lang="en">{ if prefix.is_empty() { "k8s\\0".to_string() } else { prefix } }</code></span>
                }
            </div>
        }
    };
    e.text.lines().enumerate().map(line).collect()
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
        <table class="tbl"><thead><tr><th>{ t.s("cache.resource") }</th><th>{ t.s("seal.writes") }</th><th>{ t.s("seal.reads") }</th></tr></thead>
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
        StoredState::Current => ("", "✓ ", "seal.current"),
        StoredState::Stale => ("warn", "○ ", "seal.stale"),
        StoredState::Unreadable => ("bad", "✕ ", "seal.unreadable"),
    };
    let (view, key) = (props.ui.view.clone(), s.key.clone());
    let open = Callback::from(move |_: MouseEvent| {
        view.dispatch(ViewAction::Key(Some(key.as_slice().into())));
        view.dispatch(ViewAction::Show(ViewKind::Keyspace));
    });
    html! {
        <tr><td lang="en">if s.resource.is_empty() { <span lang={t.0.tag()}>{ t.s("encryption.rest") }</span> } else { <b>{ &s.resource }</b> }</td>
            <td><code lang="en">{ &s.prefix }</code></td>
            <td class="r">if s.key.is_empty() { { num(s.count) } } else { <button class="l" title={key_text(&s.key)} aria-label={t.f("seal.open", &[("n", num(s.count)), ("key", key_text(&s.key))])} onclick={open}>{ num(s.count) }</button> }</td>
            <td class="wrap"><span class={class}>{ mark }{ t.f(word, &[]) }</span>
                if !s.error.is_empty() { <br /><code class="bad" lang="en">{ &s.error }</code> }</td></tr>
    }
}

fn step(props: &Props, e: &Encryption, n: usize, s: &RotationStep) -> Html {
    let t = props.ui.t;
    let args = [("key", s.key.clone()), ("n", num(s.values))];
    let (what, after) = match s.kind {
        Rotation::Add => ("rotate.add", "rotate.add.after"),
        Rotation::Promote => ("rotate.promote", "rotate.promote.after"),
        Rotation::Rewrite => ("rotate.rewrite", "rotate.rewrite.after"),
        Rotation::Remove if s.values > 0 => ("rotate.remove", "rotate.remove.breaks"),
        Rotation::Remove => ("rotate.remove", "rotate.remove.after"),
    };
    let breaks = s.kind == Rotation::Remove && s.values > 0;
    let (config, paused) = (s.config.clone(), props.paused);
    let mut names: Vec<&str> =
        e.stored.iter().filter(|s| s.state == StoredState::Stale).map(|s| s.resource.as_str()).collect();
    names.dedup();
    // `replace` also rewrites what `apply` compares with, and then no Pod can be applied again.
    let command = match names.contains(&"pods") {
        true => format!(
            "kubectl annotate {} --all --all-namespaces --overwrite rewritten=$(date +%s)",
            names.join(",")
        ),
        false => format!("kubectl get {} --all-namespaces -o json | kubectl replace -f -", names.join(",")),
    };
    let shown = (s.kind == Rotation::Rewrite && s.possible).then(|| command.clone());
    let go = Callback::from(move |_: MouseEvent| {
        if config.is_empty() {
            ask::run(&command, paused);
        } else {
            encrypt::turn(Some(config.replace(SECRET, &encrypt::secret())), paused);
        }
    });
    html! {
        <li class={classes!(s.next.then_some("next"), (!s.possible).then_some("off"))} aria-current={s.next.then_some("step")}>
            <span class="num">{ n }</span>
            <span class="what"><b>{ t.f(what, &args) }</b><span class={classes!("lab", breaks.then_some("bad"))}>{ if breaks { "✕ " } else { "" } }{ t.f(after, &args) }</span>
                if let Some(command) = shown { <code class="lab" lang="en">{ command }</code> }</span>
            <button class="btn sm" disabled={!s.possible} data-do={what} onclick={go}>if s.next { { icon("forward") } }{ t.s("rotate.do") }</button>
        </li>
    }
}
