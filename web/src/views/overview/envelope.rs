//! The chain of keys behind one KMS value: key encryption key, seed and data encryption key.

use trace::{EnvelopeKeys, Stage};
use yew::prelude::*;

use i18n::{Msg, T, msg, say};

/// The number of bytes shown of each key.
const SHOWN: usize = 6;

fn abbreviated(key: &[u8]) -> String {
    key.iter().take(SHOWN).map(|byte| format!("{byte:02x}")).collect::<String>() + "…"
}

/// Renders the keys that a transformer or decrypt stage used. Those that it did not get are left out.
pub fn key_chain(t: T, stage: Stage, keys: &EnvelopeKeys) -> Html {
    let link = |title: Msg, value: String, note: String| {
        html! {
            <li><b>{ t.s(title) }</b>{ " " }<code lang="en">{ value }</code><p class="label">{ note }</p></li>
        }
    };
    let source = match (stage, keys.plugin_calls) {
        (Stage::Transformer, 0) => t.s(msg::ENVELOPE_MEMORY).into(),
        (Stage::Transformer, _) => t.s(msg::ENVELOPE_GENERATED).into(),
        (_, 0) => t.s(msg::ENVELOPE_HIT).into(),
        _ => say!(t, msg::ENVELOPE_MISS, n = keys.plugin_calls),
    };
    let derived = say!(t, msg::ENVELOPE_DERIVED, info = abbreviated(&keys.info));
    html! {
        <ol class="key-chain" aria-label={t.s(msg::ENVELOPE_TITLE)}>
            { link(msg::ENVELOPE_KEK, keys.key_id.clone(), t.s(msg::ENVELOPE_KEK_TEXT).into()) }
            if !keys.seed.is_empty() {
                { link(msg::ENVELOPE_SEED, abbreviated(&keys.seed), source) }
                { link(msg::ENVELOPE_DEK, abbreviated(&keys.dek), derived) }
            } else if !keys.dek.is_empty() {
                { link(msg::ENVELOPE_DEK, abbreviated(&keys.dek), source) }
            }
        </ol>
    }
}

/// Renders the same keys in short, with whether the plugin was called.
pub fn key_list(t: T, keys: &EnvelopeKeys) -> Html {
    let row = |title: Msg, value: String| {
        html! { <div><dt>{ t.s(title) }</dt><dd lang="en" class="cut">{ value }</dd></div> }
    };
    html! {
        <dl class="fields">
            if !keys.key_id.is_empty() { { row(msg::ENVELOPE_KEK, keys.key_id.clone()) } }
            if !keys.seed.is_empty() { { row(msg::ENVELOPE_SEED, abbreviated(&keys.seed)) } }
            if !keys.dek.is_empty() { { row(msg::ENVELOPE_DEK, abbreviated(&keys.dek)) } }
            { row(msg::ENVELOPE_CALLS, keys.plugin_calls.to_string()) }
        </dl>
    }
}
