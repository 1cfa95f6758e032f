//! The form for decoding pasted, dropped or chosen bytes, with the key and configuration to decrypt them.

use std::rc::Rc;

use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::components::upload;
use crate::host;
use crate::state::components::files::upload::UploadTarget;
use crate::state::view::ViewAction;
use crate::state::views::bytes::{BytesAction, DecoderAction, DecoderInput};
use crate::ui::{Ui, typed};
use i18n::{msg, num, say};

/// The longest input shown in the text area, in bytes. A browser lays all of it out on every key press.
const MAX_SHOWN: usize = 64 * 1024;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub own: Rc<DecoderInput>,
    /// Leaves room for the decoded value below.
    pub small: bool,
}

#[component(DecoderForm)]
pub fn decoder_form(props: &Props) -> Html {
    let (ui, t) = (&props.ui, props.ui.t);
    let on_input = |action: fn(String) -> DecoderAction| {
        let view = ui.dispatcher.clone();
        move |e: InputEvent| view.dispatch(ViewAction::Bytes(BytesAction::Decoder(action(typed(&e)))))
    };
    let write = on_input(|text| DecoderAction::Data(text.as_bytes().into()));
    let (key, config) = (on_input(DecoderAction::Key), on_input(DecoderAction::Config));
    // A long paste bypasses the text area.
    let view = ui.dispatcher.clone();
    let paste = move |e: Event| {
        let data = host::pasted(&e);
        if data.len() > MAX_SHOWN {
            e.prevent_default();
            view.dispatch(ViewAction::Bytes(BytesAction::Decoder(DecoderAction::Data(data.into()))));
        }
    };
    // Only the length of long or binary input is shown.
    let short = Some(&*props.own.data).filter(|d| d.len() <= MAX_SHOWN);
    let text = short
        .and_then(|d| std::str::from_utf8(d).ok())
        .filter(|t| !t.contains('\0'))
        .unwrap_or_default()
        .to_string();
    let file = text.is_empty() && !props.own.data.is_empty();
    let file_note = if file {
        format!(" · {}", say!(t, msg::OWN_FILE, n = num(props.own.data.len() as u64)))
    } else {
        String::new()
    };
    html! {
        <div class={classes!("own", props.small.then_some("small"))}>
            <label class="input">
                <span class="label">{ t.s(msg::OWN_BYTES) }{ file_note }</span>
                <TextField>
                    <textarea
                        class="mono area"
                        data-do="paste"
                        lang="en"
                        value={text}
                        oninput={write}
                        onpaste={paste}
                        placeholder="00000000  6b 38 73 00 …  |k8s.…|"
                    />
                </TextField>
            </label>
            <button class="button small" onclick={upload::on_click(ui, UploadTarget::DecoderValue)}>
                { t.s(msg::OWN_OPEN) }
            </button>
            <label class="more">
                <span class="label">{ t.s(msg::OWN_KEY) }</span>
                <TextField>
                    <input
                        class="mono"
                        lang="en"
                        value={props.own.key.clone()}
                        oninput={key}
                        placeholder="/registry/secrets/default/…"
                    />
                </TextField>
            </label>
            <label
                data-drop={upload::hint(ui, &UploadTarget::DecoderConfig)}
                ondrop={upload::on_drop(ui, UploadTarget::DecoderConfig)}
            >
                <span class="label">{ t.s(msg::OWN_CONFIG) }</span>
                <TextField>
                    <textarea
                        class="mono area"
                        data-do="config"
                        lang="en"
                        value={props.own.config.clone()}
                        oninput={config}
                        placeholder="kind: EncryptionConfiguration"
                    />
                </TextField>
            </label>
        </div>
    }
}
