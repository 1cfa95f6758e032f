//! One stored value as someone with the disk reads it: as text, with a dot for each byte that is not a character.

use std::ops::Range;
use std::rc::Rc;

use i18n::{T, key_text, msg, num, say};
use protocol::lesson::Part;
use protocol::query::encryption::Encryption;
use protocol::query::{Form, KeyQuery, Layer, Source};
use yew::prelude::*;

use super::key_picker::KeyPicker;
use crate::components::size::Size;
use crate::effects::query::{self, QueryState, use_query};
use crate::state::frame::parts::Tool;
use crate::state::ptr::Ptr;
use crate::state::views::bytes::layers;
use crate::state::views::encryption::excerpt::{Line, excerpt, prefix_len};
use crate::state::views::encryption::{exposed_revision, remark};
use crate::ui::{Icon, Ui, icon};

/// The width and height that `.stored-value` needs besides its text, in px and in em.
const MARGINS: (i32, i32) = (58, 9);

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// 0 for the first of the two values.
    pub side: usize,
    pub key_name: Rc<[u8]>,
    /// The user chose the key.
    pub pinned: bool,
    pub encryption: Ptr<Encryption>,
    /// The text typed in search of another key.
    pub search: Option<String>,
    /// The space that it may take.
    pub size: Size,
}

#[component(StoredValue)]
pub fn stored_value(props: &Props) -> Html {
    let Props { ui, key_name, encryption, size, .. } = props;
    let (t, source) = (ui.t, Source::Stored { key: key_name.to_vec(), revision: None });
    let result = use_query(Some(query::value(source, query::WHOLE)));
    let suggestions = use_query(props.search.as_deref().map(|search| query::key_suggestions(search, None)));
    let history =
        use_query(Some(KeyQuery { key: key_name.to_vec(), around: None, with_fields: false })).found();
    let exposed = history.filter(|history| history.key == **key_name).and_then(|key| exposed_revision(&key));
    let value = result.found();
    let content =
        value.as_ref().and_then(|value| Some((value, layers::stored(value)?))).map(|(value, layer)| {
            let path = value.written.as_deref().or(value.followed.as_deref());
            let (field, marked) = path.and_then(|path| layers::locate(layer, &value.fields, path)).unzip();
            let marked = marked.map_or(0..0, |bytes| bytes.start as usize..bytes.end as usize);
            let (class, sign, verdict, access) = match layer.form {
                Form::Stored => {
                    ("good", Icon::Lock, msg::ENCRYPTION_VALUE_ENCRYPTED, msg::ENCRYPTION_VALUE_PROTECTED)
                }
                _ => {
                    ("warn", Icon::LockOpen, msg::ENCRYPTION_VALUE_PLAINTEXT, msg::ENCRYPTION_VALUE_READABLE)
                }
            };
            let prefix =
                (layer.form == Form::Stored && exposed.is_none()).then_some(msg::ENCRYPTION_VALUE_PREFIX);
            html! {
                <>
                    <div
                        class="disk-text"
                        data-part={(props.side == 0).then(|| Part::Values.name())}
                        role="group"
                        aria-label={t.s(msg::ENCRYPTION_VALUE_DISK)}
                    >
                        <p class="row">
                            <span class="label cut fill">{ t.s(msg::ENCRYPTION_VALUE_DISK) }</span>
                            <b class={classes!("row", class)}>{ icon(sign) }{ t.s(verdict) }</b>
                        </p>
                        { text(t, layer, &marked, *size) }
                    </div>
                    <p class="ink2">
                        if let Some(field) = field {
                            <mark lang="en" title={field.path.clone()}>{ &field.name }</mark>
                            { " " }
                            { t.s(access) }
                            { " " }
                        }
                        if let Some(error) = value.error.as_ref().filter(|_| !encryption.stopped) {
                            { t.s(msg::ENCRYPTION_VALUE_FAILED) }
                            { " " }
                            <code class="bad" lang="en">{ error }</code>
                        } else {
                            { remark(encryption, key_name, layer).or(prefix).map(|remark| t.s(remark)) }
                        }
                        if let Some(revision) = exposed {
                            { " " }
                            <span class="warn">{ say!(t, msg::ENCRYPTION_VALUE_EXPOSED, revision) }</span>
                        }
                    </p>
                </>
            }
        });
    html! {
        <div class="stored-value" style={format!("width:{}px", size.width)}>
            if ui.parts.offers(Tool::Chooser) {
                <KeyPicker
                    ui={ui.clone()}
                    side={props.side}
                    key_name={key_name.clone()}
                    pinned={props.pinned}
                    suggestions={suggestions.found()}
                />
            } else {
                <code class="key-picker" lang="en" data-part={Part::Values.name()}>
                    { key_text(key_name) }
                </code>
            }
            { content }
            if matches!(result, QueryState::NotFound(_)) { <p class="ink2">{ t.s(msg::KEYS_ABSENT) }</p> }
        </div>
    }
}

/// Renders as much of the value as fits, with its prefix and the `marked` bytes set apart.
fn text(t: T, layer: &Layer, marked: &Range<usize>, size: Size) -> Html {
    let font = (size.width / 40).min(size.height / 16).clamp(size.font + 1, size.font * 3 / 2);
    // A character is 0.6 em wide, which a browser may round up.
    let columns = ((size.width - MARGINS.0) / ((font * 6 + 9) / 10)).max(8);
    let rows = (size.height - MARGINS.1 * size.font).max(0) / (font * 3 / 2);
    let (prefix, is_letter) = (prefix_len(layer), |at: usize| (0x20..0x7f).contains(&layer.data[at]));
    let class = |at: usize| match at {
        _ if at < prefix => Some("value-prefix"),
        _ if marked.contains(&at) => Some("highlighted"),
        _ => (!is_letter(at)).then_some("dim-text"),
    };
    let run = |run: &[usize]| {
        let letter = |&at: &usize| if is_letter(at) { char::from(layer.data[at]) } else { '·' };
        html! { <span class={class(run[0])}>{ run.iter().map(letter).collect::<String>() }</span> }
    };
    let line = |line| match line {
        Line::Hidden(n) => {
            html! { <p class="label">{ say!(t, msg::ENCRYPTION_VALUE_HIDDEN, n = num(n as u64)) }</p> }
        }
        Line::Bytes(bytes) => {
            let (offset, offsets) = (bytes.start.to_string(), bytes.collect::<Vec<usize>>());
            let runs = offsets.chunk_by(|a, b| class(*a) == class(*b)).map(run);
            html! { <code lang="en" data-at={offset}>{ for runs }</code> }
        }
    };
    html! {
        <div class="disk-lines" style={format!("font-size:{font}px;line-height:{}px", font * 3 / 2)}>
            { for excerpt(layer, marked, columns as usize, rows as usize).into_iter().map(line) }
        </div>
    }
}
