//! One stored value: its key, whether it is encrypted, and an annotated excerpt of its bytes.

use std::ops::Range;
use std::rc::Rc;

use protocol::lesson::Part;
use protocol::query::encryption::{Encryption, StoredState};
use protocol::query::{Form, Layer, Source, Value};
use yew::prelude::*;

use super::counts::state_key;
use super::key_picker::KeyPicker;
use crate::query::{self, QueryState, use_query};
use crate::state::Ptr;
use crate::state::views::encryption::excerpt::{Excerpt, Line, Note};
use crate::ui::Ui;
use i18n::{T, msg, num, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// 0 for the first of the two values.
    pub side: usize,
    pub key_name: Option<Rc<[u8]>>,
    /// The user chose the key.
    pub pinned: bool,
    pub encryption: Ptr<Encryption>,
    /// The text typed in search of another key.
    pub search: Option<String>,
    /// Rows in each of the excerpt's two parts.
    pub rows: usize,
}

#[component(StoredValue)]
pub fn stored_value(props: &Props) -> Html {
    let (t, key) = (props.ui.t, props.key_name.as_deref());
    let source = key.map(|key| Source::Stored { key: key.to_vec(), revision: None });
    let result = use_query(source.map(|source| query::value(source, query::WHOLE)));
    let suggestions = use_query(props.search.as_deref().map(|search| query::key_suggestions(search, None)));
    let value = result.found();
    let followed = value.as_ref().and_then(|value| value.written.as_deref().or(value.followed.as_deref()));
    // The last layer is the backend row, which contains the one before it.
    let stored = value.as_ref().and_then(|value| Some((value, value.layers.iter().nth_back(1)?)));
    html! {
        <div class="stored-value">
            <KeyPicker
                ui={props.ui.clone()}
                side={props.side}
                key_name={props.key_name.clone()}
                pinned={props.pinned}
                suggestions={suggestions.found()}
            />
            if let Some(((value, layer), key)) = stored.zip(key) {
                { facts(t, value, layer, state(&props.encryption, key, layer), props.encryption.stopped) }
                if let Some(error) = &value.error { <p class="bad"><code lang="en">{ error }</code></p> }
                { dump(t, layer, &Excerpt::new(layer, &value.fields, followed, props.rows)) }
            } else if key.is_none() {
                <p class="ink2">
                    { t.s(if props.side == 0 { msg::ENCRYPTION_VALUE_NONE } else { msg::ENCRYPTION_VALUE_SECOND }) }
                </p>
            } else if matches!(result, QueryState::NotFound(_)) {
                <p class="ink2">{ t.s(msg::KEYS_ABSENT) }</p>
            }
        </div>
    }
}

/// Returns the state of the value's group, or `None` for plaintext that the configuration does not cover.
fn state(encryption: &Encryption, key: &[u8], layer: &Layer) -> Option<StoredState> {
    let groups = encryption
        .stored
        .iter()
        .flatten()
        .filter(|group| !group.key_prefix.is_empty() && key.starts_with(&group.key_prefix));
    let matching = groups.filter(|group| match layer.form {
        Form::Protobuf => group.prefix == r"k8s\0",
        Form::Cbor => group.prefix == r"\xd9\xd9\xf7",
        _ => !group.prefix.is_empty() && layer.data.starts_with(group.prefix.as_bytes()),
    });
    let key_id = layer
        .parts
        .iter()
        .find(|part| part.name == "keyID")
        .and_then(|part| layer.data.get(part.start as usize..part.end as usize));
    let matching = matching.filter(|group| key_id.is_none_or(|id| id == group.key_id.as_bytes()));
    // The name of one key can start with that of another, and only the layer's own name is then the whole prefix.
    matching.min_by_key(|group| group.prefix != layer.name).map(|group| group.state)
}

fn facts(t: T, value: &Value, layer: &Layer, state: Option<StoredState>, is_server_down: bool) -> Html {
    let (class, mark, word) = match layer.form {
        _ if value.error.is_some() && !is_server_down => ("bad", "✕ ", msg::ENCRYPTION_VALUE_UNREADABLE),
        Form::Stored => ("ok", "✓ ", msg::ENCRYPTION_VALUE_ENCRYPTED),
        _ => ("bad", "✕ ", msg::ENCRYPTION_VALUE_PLAINTEXT),
    };
    let revision = value.revision.unwrap_or_default();
    let stale = state.filter(|state| *state == StoredState::Stale && value.error.is_none());
    html! {
        <>
            <b class={classes!("verdict", class)} data-part={Part::Values.name()}>
                <span aria-hidden="true">{ mark }</span>
                { t.s(word) }
            </b>
            <p class="dim-text">
                { say!(t, msg::ENCRYPTION_VALUE_FACTS, n = num(layer.total), revision) }
                if let Some(state) = stale { { " · " }{ t.s(state_key(state)) } }
            </p>
        </>
    }
}

fn dump(t: T, layer: &Layer, excerpt: &Excerpt) -> Html {
    let hex = |byte: u8| format!("{byte:02x}");
    let letter = |byte: u8| if (0x20..0x7f).contains(&byte) { char::from(byte) } else { '.' }.to_string();
    let line = |line: &Line| match line {
        Line::Hidden(n) => html! {
            <tr>
                <td colspan="4" class="label">
                    { "··· " }
                    { say!(t, msg::ENCRYPTION_VALUE_HIDDEN, n = num(*n as u64)) }
                </td>
            </tr>
        },
        Line::Row { bytes, notes } => html! {
            <tr>
                <th scope="row" class="mono">{ format!("{:03x}", bytes.start) }</th>
                <td class="mono digits">{ runs(layer, excerpt, bytes, hex, " ") }</td>
                <td class="mono letters" lang="en">{ runs(layer, excerpt, bytes, letter, "") }</td>
                <td class="notes">{ for notes.iter().map(|n| note(t, n)) }</td>
            </tr>
        },
    };
    html! {
        <table class="excerpt" aria-label={t.s(msg::BYTES_STORED)}>
            <tbody>{ for excerpt.lines.iter().map(line) }</tbody>
        </table>
    }
}

/// Formats the bytes of a row, marking the prefix and the followed value.
fn runs(
    layer: &Layer,
    excerpt: &Excerpt,
    bytes: &Range<usize>,
    format: fn(u8) -> String,
    separator: &'static str,
) -> Html {
    let class = |at: &usize| {
        excerpt
            .prefix
            .contains(at)
            .then_some("magic")
            .or(excerpt.marked.contains(at).then_some("highlighted"))
    };
    let offsets: Vec<usize> = bytes.clone().collect();
    let run = |(i, run): (usize, &[usize])| {
        let text = run.iter().map(|&at| format(layer.data[at])).collect::<Vec<_>>().join(separator);
        html! { <>if i > 0 { { separator } }<span class={class(&run[0])}>{ text }</span></> }
    };
    offsets.chunk_by(|a, b| class(a) == class(b)).enumerate().map(run).collect()
}

fn note(t: T, note: &Note) -> Html {
    let text = match note {
        Note::Protobuf => t.s(msg::ENCRYPTION_NOTE_PROTOBUF).into(),
        Note::Cbor => t.s(msg::ENCRYPTION_NOTE_CBOR).into(),
        Note::Json => t.s(msg::ENCRYPTION_NOTE_JSON).into(),
        Note::Provider => t.s(msg::ENCRYPTION_NOTE_PROVIDER).into(),
        Note::KeyName => t.s(msg::ENCRYPTION_NOTE_KEY).into(),
        Note::ProviderName => t.s(msg::ENCRYPTION_NOTE_NAME).into(),
        Note::KeyId => t.s(msg::ENCRYPTION_NOTE_KEY_ID).into(),
        Note::EncryptedSeed => t.s(msg::ENCRYPTION_NOTE_SEED).into(),
        Note::EncryptedDek => t.s(msg::ENCRYPTION_NOTE_DEK).into(),
        Note::Iv => t.s(msg::ENCRYPTION_NOTE_IV).into(),
        Note::Nonce => t.s(msg::ENCRYPTION_NOTE_NONCE).into(),
        Note::Ciphertext => t.s(msg::ENCRYPTION_NOTE_CIPHERTEXT).into(),
        Note::Tag => t.s(msg::ENCRYPTION_NOTE_TAG).into(),
        Note::Field(path) => {
            html! {
                <b lang="en">
                    { for path.split_inclusive('.').map(|segment| html! { <>{ segment }<wbr /></> }) }
                </b>
            }
        }
    };
    html! { <span><span aria-hidden="true">{ "←\u{a0}" }</span>{ text }{ " " }</span> }
}
