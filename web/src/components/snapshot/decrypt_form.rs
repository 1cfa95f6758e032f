//! The form that asks for the cluster's EncryptionConfiguration. It closes once that is accepted.

use std::rc::Rc;

use i18n::{Msg, msg};
use protocol::snapshot::Request;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::components::upload;
use crate::state::components::files::upload::UploadTarget;
use crate::state::view::snapshot::{Form, Snapshot, SnapshotAction};
use crate::ui::{Ui, typed};

/// Returns the form as it opens.
pub fn blank() -> Form {
    Form::Decrypt(Rc::default(), None)
}

/// Returns the label of a button that opens it.
pub fn label(file: &Snapshot) -> Msg {
    if file.has_keys { msg::SNAPSHOT_KEYS_OTHER } else { msg::SNAPSHOT_DECRYPT }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub text: Rc<str>,
    pub error: Option<String>,
}

#[component(DecryptForm)]
pub fn decrypt_form(Props { ui, text, error }: &Props) -> Html {
    let (t, typist) = (ui.t, ui.clone());
    use_effect_with((), |()| _ = crate::dom::focus("#snapshot-config"));
    // A paste is the whole configuration. Typed text can be valid before it is complete, so it waits for the button.
    let oninput = move |e: InputEvent| match typed(&e) {
        text if e.input_type() == "insertFromPaste" => typist.dispatch(Request::Configure(text)),
        text => typist.dispatch(SnapshotAction::Form(Some(Form::Decrypt(text.into(), None)))),
    };
    html! {
        <div class="snapshot-config">
            <label for="snapshot-config">{ t.s(msg::SNAPSHOT_CONFIG) }</label>
            <TextField>
                <textarea
                    id="snapshot-config"
                    class="mono area"
                    data-do="snapshot-config"
                    lang="en"
                    rows="4"
                    placeholder="kind: EncryptionConfiguration"
                    aria-invalid={error.is_some().to_string()}
                    value={text.to_string()}
                    {oninput}
                />
            </TextField>
            if let Some(error) = error { <p class="err" role="alert"><code lang="en">{ error }</code></p> }
            <div class="snapshot-form">
                <button
                    class="button small primary"
                    data-do="use-keys"
                    disabled={text.trim().is_empty()}
                    onclick={ui.on(Request::Configure(text.to_string()))}
                >
                    { t.s(msg::SNAPSHOT_KEYS_USE) }
                </button>
                <button
                    class="button small"
                    data-do="choose-keys"
                    onclick={upload::on_click(ui, UploadTarget::SnapshotConfig)}
                >
                    { t.s(msg::OWN_OPEN) }
                </button>
                <button class="button small quiet" onclick={ui.on(SnapshotAction::Form(None))}>
                    { t.s(msg::SNAPSHOT_CANCEL) }
                </button>
            </div>
        </div>
    }
}
