//! The chain of keys behind one KMS value: key encryption key, seed and data encryption key.

use trace::{EnvelopeKeys, Stage};
use yew::prelude::*;

use i18n::T;

/// The number of bytes shown of each key.
const SHOWN: usize = 6;

fn abbreviated(key: &[u8]) -> String {
    key.iter().take(SHOWN).map(|byte| format!("{byte:02x}")).collect::<String>() + "…"
}

/// Renders the keys that a transformer or decrypt stage used. Those that it did not get are left out.
pub fn key_chain(t: T, stage: Stage, keys: &EnvelopeKeys) -> Html {
    let calls = [("n", keys.plugin_calls.to_string())];
    let link = |title: &'static str, value: String, note: String| {
        html! {
            <li data-key={title}>
                <b>{ t.s(title) }</b>
                { " " }
                <code lang="en">{ value }</code>
                <p class="lab">{ note }</p>
            </li>
        }
    };
    let source = match (stage, keys.plugin_calls) {
        (Stage::Transformer, 0) => t.s("envelope.memory").into(),
        (Stage::Transformer, _) => t.s("envelope.generated").into(),
        (_, 0) => t.s("envelope.hit").into(),
        _ => t.f("envelope.miss", &calls),
    };
    let derived = t.f("envelope.derived", &[("info", abbreviated(&keys.info))]);
    html! {
        <ol class="full key-chain" aria-label={t.s("envelope.title")}>
            { link("envelope.kek", keys.key_id.clone(), t.s("envelope.kek.text").into()) }
            if !keys.seed.is_empty() {
                { link("envelope.seed", abbreviated(&keys.seed), source) }
                { link("envelope.dek", abbreviated(&keys.dek), derived) }
            } else if !keys.dek.is_empty() {
                { link("envelope.dek", abbreviated(&keys.dek), source) }
            }
        </ol>
    }
}

/// Renders the same keys in short, with whether the plugin was called.
pub fn key_list(t: T, keys: &EnvelopeKeys) -> Html {
    let row = |title: &'static str, value: String| {
        html! { <div><dt>{ t.s(title) }</dt><dd lang="en" class="cut">{ value }</dd></div> }
    };
    html! {
        <dl class="fields">
            if !keys.key_id.is_empty() { { row("envelope.kek", keys.key_id.clone()) } }
            if !keys.seed.is_empty() { { row("envelope.seed", abbreviated(&keys.seed)) } }
            if !keys.dek.is_empty() { { row("envelope.dek", abbreviated(&keys.dek)) } }
            { row("envelope.calls", keys.plugin_calls.to_string()) }
        </dl>
    }
}
