//! Encode, Decode, Encrypt and Decrypt: the bytes of a value, and of one field in it.

use protocol::explanation::{CipherSummary, CodecSummary, EncodedField, PartKind, Share};
use protocol::query::Form;
use trace::ProviderResult;
use yew::prelude::*;

use super::super::{Scene, envelope};
use super::parts::{Part, bar, card, error, hex, parts, printable};
use crate::components::turn_on_encryption::TurnOnEncryption;
use crate::state::highlight::related;
use crate::state::highlight::{FieldHighlight, HighlightAction};
use crate::ui::Ui;
use i18n::{T, msg, num, say};

/// The bytes shown of each random part of an encrypted value.
const RANDOM_BYTES: usize = 4;
/// The bytes of a field that are shown in hexadecimal before and after encryption.
const FIELD_BYTES: usize = 7;

fn size(t: T, bytes: usize) -> String {
    say!(t, msg::BYTES, n = num(bytes as u64))
}

pub fn codec(scene: &Scene, highlight: &FieldHighlight, codec: &CodecSummary) -> Html {
    let (ui, t) = (&scene.ui, scene.ui.t);
    let share = |(share, bytes): &(Share, usize)| {
        let (class, key) = match share {
            Share::Framing => ("framing", msg::SHARE_FRAMING),
            Share::Yours => ("yours", msg::SHARE_YOURS),
            Share::Annotation => ("added", msg::ORIGIN_ANNOTATION),
            Share::ManagedFields => ("added", msg::ORIGIN_MANAGED),
            Share::Added => ("added", msg::SHARE_ADDED),
            Share::Other => ("framing", msg::SHARE_OTHER),
        };
        (class, t.s(key), *bytes)
    };
    let carried = scene
        .path
        .explanation
        .followed
        .as_deref()
        .and_then(|path| codec.fields.iter().find(|field| related(path, &field.path)));
    let field =
        codec.fields.iter().find(|field| highlight.is(&field.path)).or(carried).or(codec.fields.first());
    html! {
        <>
            { bar(codec.shares.iter().map(share)) }
            { field.map(|field| encoded_field(ui, highlight, codec.form, field)) }
        </>
    }
}

fn encoded_field(ui: &Ui, highlight: &FieldHighlight, form: Form, field: &EncodedField) -> Html {
    let t = ui.t;
    let (hue, _) = highlight.style(&field.path);
    let hue = if hue == 0 { 4 } else { hue };
    let cut = if field.value_bytes > field.value.len() { "…" } else { "" };
    let value = Part::new(hex(&field.value, field.value_bytes), t.s(msg::CODEC_VALUE), hue).note(match field
        .length
        .len()
    {
        0 if form == Form::Protobuf => field.text.clone(),
        _ => printable(&field.value) + cut,
    });
    let all = match form {
        Form::Protobuf => vec![
            Part::new(hex(&field.tag, 0), t.s(msg::CODEC_TAG), 0).note(say!(
                t,
                msg::CODEC_NUMBER,
                n = field.number
            )),
            Part::new(hex(&field.length, 0), t.s(msg::CODEC_LENGTH), 0).note(size(t, field.value_bytes)),
            value,
        ],
        Form::Json => vec![
            Part::new(printable(&field.tag), t.s(msg::CODEC_NAME), 0).note(size(t, field.tag.len())),
            Part::new(printable(&field.value) + cut, t.s(msg::CODEC_VALUE), hue)
                .note(size(t, field.value_bytes)),
        ],
        _ => vec![
            Part::new(hex(&field.tag, 0), t.s(msg::CODEC_NAME), 0).note(printable(&field.tag)),
            Part::new(hex(&field.length, 0), t.s(msg::CODEC_LENGTH), 0).note(size(t, field.value_bytes)),
            value,
        ],
    };
    let (link, path) = (ui.highlight.clone(), std::rc::Rc::<str>::from(field.path.as_str()));
    html! {
        <div class="encoded-field" data-field={field.path.clone()}>
            <div>
                <button
                    class="mono"
                    lang="en"
                    title={field.path.clone()}
                    onclick={move |_| link.dispatch(HighlightAction::Toggle(path.clone()))}
                >
                    { &field.name }
                    { ": " }
                    <span class="underlined" data-h={hue.to_string()}>{ &field.text }</span>
                </button>
                <p class="label">{ say!(t, msg::CODEC_OFFSET, n = num(field.offset as u64)) }</p>
                <p class="label needs-dock">{ t.s(msg::CODEC_HINT) }</p>
            </div>
            { parts(all) }
        </div>
    }
}

pub fn cipher(
    scene: &Scene,
    highlight: &FieldHighlight,
    cipher: &CipherSummary,
    failure: Option<&str>,
) -> Html {
    let (t, decrypts) = (scene.ui.t, !cipher.attempts.is_empty());
    let part = |part: &protocol::explanation::CipherPart| {
        let (key, hue, shown) = match part.kind {
            PartKind::Prefix => (msg::CIPHER_PREFIX, 1, 0),
            PartKind::Iv => (msg::CIPHER_IV, 0, RANDOM_BYTES),
            PartKind::Nonce => (msg::CIPHER_NONCE, 0, RANDOM_BYTES),
            PartKind::Ciphertext => (msg::CIPHER_TEXT, 4, 2 * RANDOM_BYTES),
            PartKind::Tag => (msg::CIPHER_TAG, 0, RANDOM_BYTES),
            PartKind::Envelope => (msg::CIPHER_ENVELOPE, 6, RANDOM_BYTES),
        };
        // A KMS value has twice as many parts.
        let shown = if cipher.parts.len() > 4 { shown / 2 } else { shown };
        let text = match part.kind {
            PartKind::Prefix => printable(&part.head),
            _ => hex(&part.head[..shown.min(part.head.len())], part.bytes),
        };
        Part::new(text, format!("{} · {}", t.s(key), num(part.bytes as u64)), hue)
    };
    let field = cipher.fields.iter().find(|field| highlight.is(&field.path)).or(cipher.fields.first());
    let field = field.map(|field| {
        let form = |key, bytes: &[u8], readable: bool| {
            html! {
                <div class={readable.then_some("readable")}>
                    <dt>{ t.s(key) }</dt>
                    <dd lang="en">
                        <code>{ printable(bytes) }{ (field.bytes > bytes.len()).then_some("…") }</code>
                    </dd>
                    <dd lang="en" class="label mono">
                        { hex(&bytes[..bytes.len().min(FIELD_BYTES)], field.bytes) }
                    </dd>
                </div>
            }
        };
        let plain = form(msg::CIPHER_PLAIN, &field.plain, true);
        let stored = |key| form(key, &field.stored, cipher.provider.is_none());
        let forms =
            if decrypts { [stored(msg::CIPHER_STORED), plain] } else { [plain, stored(msg::CIPHER_SENT)] };
        card(field.path.clone(), html! { <dl class="before-after">{ for forms }</dl> })
    });
    let attempts =
        (cipher.attempts.len() > 1 || failure.is_some() && !cipher.attempts.is_empty()).then(|| {
            let attempt = |attempt: &trace::ProviderAttempt| {
                let (class, key) = match attempt.result {
                    ProviderResult::NoMatch => (None, msg::PROVIDERS_NO_MATCH),
                    ProviderResult::Failed => (Some("bad"), msg::PROVIDERS_FAILED),
                    ProviderResult::Succeeded => (Some("good"), msg::PROVIDERS_MATCH),
                    ProviderResult::NotTried => (None, msg::PROVIDERS_NOT_TRIED),
                };
                let name = trace::provider_and_key(&attempt.prefix)
                    .map_or("identity".into(), |(name, key)| format!("{name} {key}"));
                html! { <div {class}><dt lang="en">{ name }</dt><dd>{ t.s(key) }</dd></div> }
            };
            card(
                t.s(msg::CIPHER_PROVIDERS),
                html! { <dl class="fields">{ for cipher.attempts.iter().map(attempt) }</dl> },
            )
        });
    let keys = cipher.keys.as_ref().filter(|_| failure.is_none());
    html! {
        <>
            <div class="cipher-parts">{ parts(cipher.parts.iter().map(part)) }</div>
            <div class="cards cipher">
                { field }
                { keys.map(|keys| card(t.s(msg::ENVELOPE_TITLE), envelope::key_list(t, keys))) }
                { attempts }
                { failure.map(error) }
            </div>
            if cipher.provider.is_none() && !decrypts {
                <div>
                    <TurnOnEncryption
                        ui={scene.ui.clone()}
                        resource={cipher.resource.clone()}
                        paused={scene.paused}
                        done={t.s(msg::CIPHER_TURNED_ON)}
                    />
                </div>
            }
        </>
    }
}
