//! Encode, Decode, Encrypt and Decrypt: one field's bytes, above what the whole value consists of.

use i18n::{T, msg, num, say};
use protocol::explanation::{
    CipherField, CipherPart, CipherSummary, CodecSummary, EncodedField, PartKind, field_name,
};
use protocol::query::Form;
use trace::{ProviderAttempt, ProviderResult};
use yew::prelude::*;

use super::super::{Scene, envelope};
use super::followed::BYTES;
use super::parts::{Part, error, fact, parts, printable, size};
use crate::components::size_bar::{Segment, shares, size_bar};
use crate::components::turn_on_encryption::TurnOnEncryption;
use crate::state::highlight::Highlight;
use crate::state::views::overview::token::hex;
use crate::ui::{Icon, icon};

pub fn codec(t: T, highlight: &Highlight, codec: &CodecSummary, decodes: bool) -> Html {
    let figure = one_field(
        t,
        highlight,
        &codec.fields,
        |field| &field.path,
        |field, is_marked| {
            let text = html! {
                <code class="field" lang="en" title={field.path.clone()}>
                    { field_name(&field.path) }
                    { ": " }
                    if is_marked { <mark>{ &field.text }</mark> } else { { &field.text } }
                </code>
            };
            let bytes = parts("", encoded_field(t, codec.form, field, is_marked));
            html! {
                <div class="encoded-field steps" data-field={field.path.clone()}>
                    { for if decodes { [bytes, text] } else { [text, bytes] } }
                </div>
            }
        },
    );
    html! { <>{ figure }{ shares(t, &codec.shares) }</> }
}

/// Draws the field that has the mark, or without any the first. One that the user has chosen has no substitute.
fn one_field<F>(
    t: T,
    highlight: &Highlight,
    fields: &[F],
    path: fn(&F) -> &String,
    draw: impl Fn(&F, bool) -> Html,
) -> Option<Html> {
    let first = fields.first()?;
    Some(match (fields.iter().find(|field| highlight.is(path(field))), highlight.chosen()) {
        (Some(field), _) => draw(field, true),
        (None, Some(path)) => html! { <p class="no-field">{ say!(t, msg::FOLLOWED_ABSENT, path) }</p> },
        (None, None) => draw(first, false),
    })
}

fn encoded_field(t: T, form: Form, field: &EncodedField, is_marked: bool) -> Vec<Part> {
    let whole = |bytes: &[u8]| hex(bytes, BYTES, bytes.len());
    let value = match form {
        Form::Json => text(&field.value, field.value_bytes),
        _ => hex(&field.value, BYTES, field.value_bytes),
    };
    let name = match form {
        Form::Protobuf => Part::new(whole(&field.tag), t.s(msg::CODEC_TAG)).note(say!(
            t,
            msg::CODEC_NUMBER,
            n = field.number
        )),
        Form::Json => Part::new(printable(&field.tag), t.s(msg::CODEC_NAME)).note(size(t, field.tag.len())),
        _ => Part::new(hex(&field.tag, 3, field.tag.len()), t.s(msg::CODEC_NAME)).note(printable(&field.tag)),
    };
    let length = (!field.length.is_empty())
        .then(|| Part::new(whole(&field.length), t.s(msg::CODEC_LENGTH)).note(size(t, field.value_bytes)));
    let offset = field.offset + field.tag.len() + field.length.len();
    let value = Part::new(value, t.s(msg::CODEC_VALUE))
        .note(say!(t, msg::CODEC_OFFSET, n = num(offset as u64)))
        .marked(is_marked);
    [name].into_iter().chain(length).chain([value]).collect()
}

/// Formats the first bytes of a run of `total` as text.
fn text(bytes: &[u8], total: usize) -> String {
    printable(bytes) + if total > bytes.len() { "…" } else { "" }
}

pub fn cipher(scene: &Scene, highlight: &Highlight, cipher: &CipherSummary, failure: Option<&str>) -> Html {
    let (t, decrypts) = (scene.ui.t, !cipher.attempts.is_empty());
    let draw = |field: &CipherField, is_marked| before_after(t, cipher, field, is_marked);
    let figure = one_field(t, highlight, &cipher.fields, |field| &field.path, draw);
    let attempts = (cipher.attempts.len() > 1 || failure.is_some() && decrypts).then(|| {
        let rows =
            html! { <dl class="fields">{ for cipher.attempts.iter().map(|each| attempt(t, each)) }</dl> };
        fact(t.s(msg::CIPHER_PROVIDERS), rows)
    });
    let keys = cipher.keys.as_ref().filter(|_| failure.is_none());
    html! {
        <>
            <div class="cipher">
                { figure }
                { failure.map(error) }
                { keys.map(|keys| fact(t.s(msg::ENVELOPE_TITLE), envelope::key_list(t, keys))) }
                { attempts.filter(|_| keys.is_none()) }
                if cipher.provider.is_none() && !decrypts {
                    <section>
                        <TurnOnEncryption
                            ui={scene.ui.clone()}
                            resource={cipher.resource.clone()}
                            done={t.s(msg::CIPHER_TURNED_ON)}
                        />
                    </section>
                }
            </div>
            { size_bar(t, &cipher.parts.iter().map(|part| segment(t, part)).collect::<Vec<_>>()) }
        </>
    }
}

/// Renders a field on both sides of the provider, in the order of the request.
fn before_after(t: T, cipher: &CipherSummary, field: &CipherField, is_marked: bool) -> Html {
    let readable = |caption| {
        Part::new(text(&field.plain, field.bytes), t.s(caption)).note(hex(&field.plain, BYTES, field.bytes))
    };
    let stored = |caption| match cipher.provider {
        None => readable(caption),
        Some(_) => {
            let bytes = html! { <>{ icon(Icon::Lock) }{ hex(&field.stored, BYTES - 1, field.bytes) }</> };
            Part::new(bytes, t.s(caption)).note(t.s(msg::CIPHER_IN_PLACE))
        }
    };
    let plain = Part { caption: field_name(&field.path).into(), ..readable(msg::CODEC_VALUE) };
    let both = match cipher.attempts.is_empty() {
        true => [plain, stored(msg::CIPHER_SENT)],
        false => [stored(msg::CIPHER_STORED), plain],
    };
    parts("steps", both.map(|part| part.marked(is_marked)))
}

fn segment(t: T, part: &CipherPart) -> Segment {
    let (class, name) = match part.kind {
        PartKind::Prefix => ("by-client", msg::CIPHER_PREFIX),
        PartKind::Iv => ("by-server minor", msg::CIPHER_IV),
        PartKind::Nonce => ("by-server minor", msg::CIPHER_NONCE),
        PartKind::Ciphertext => ("by-server", msg::CIPHER_TEXT),
        PartKind::Tag => ("by-client minor", msg::CIPHER_TAG),
        PartKind::Envelope => ("other", msg::CIPHER_ENVELOPE),
    };
    let name = html! {
        <>
            { t.s(name) }
            if part.kind == PartKind::Prefix { { " " }<code lang="en">{ printable(&part.head) }</code> }
        </>
    };
    Segment { class, name, bytes: part.bytes }
}

fn attempt(t: T, attempt: &ProviderAttempt) -> Html {
    let (class, result) = match attempt.result {
        ProviderResult::NoMatch => (None, msg::PROVIDERS_NO_MATCH),
        ProviderResult::Failed => (Some("bad"), msg::PROVIDERS_FAILED),
        ProviderResult::Succeeded => (Some("good"), msg::PROVIDERS_MATCH),
        ProviderResult::NotTried => (None, msg::PROVIDERS_NOT_TRIED),
    };
    let name = trace::provider_and_key(&attempt.prefix)
        .map_or("identity".into(), |(name, key)| format!("{name} {key}"));
    html! { <div {class}><dt lang="en">{ name }</dt><dd>{ t.s(result) }</dd></div> }
}
