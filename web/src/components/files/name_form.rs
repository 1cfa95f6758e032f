//! The form for a file's name.

use web_sys::HtmlInputElement;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::state::components::files::rules::{NameError, Taken, check_name};
use crate::ui::typed;
use i18n::{T, msg, say};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub t: T,
    pub initial: String,
    pub taken: Vec<Taken>,
    pub submit_label: &'static str,
    /// Offers to replace an existing file.
    #[prop_or_default]
    pub can_replace: bool,
    pub onsubmit: Callback<String>,
    pub oncancel: Callback<MouseEvent>,
}

#[component(NameForm)]
pub fn name_form(props: &Props) -> Html {
    let t = props.t;
    let (input, value) = (use_node_ref(), use_state(|| props.initial.clone()));
    // Typing replaces the name but keeps its extension.
    use_effect_with((input.clone(), props.initial.clone()), |(input, name)| {
        let stem = name.rsplit_once('.').map_or(name.as_str(), |(stem, _)| stem);
        if let Some(input) = input.cast::<HtmlInputElement>() {
            let _ = input.focus().and(input.set_selection_range(0, stem.encode_utf16().count() as u32));
        }
    });
    let name = value.trim().to_owned();
    let error = check_name(&name, &props.taken).err();
    let message = error.map(|error| error_message(t, error, &name));
    let onreplace = {
        let name = name.clone();
        props.onsubmit.reform(move |_| name.clone())
    };
    let onsubmit = {
        let submit = props.onsubmit.clone();
        move |e: SubmitEvent| {
            e.prevent_default();
            if error.is_none() {
                submit.emit(name.clone());
            }
        }
    };
    let setter = value.setter();
    html! {
        <form {onsubmit}>
            <label for="file-name">{ t.s(msg::FILES_NAME) }</label>
            <TextField>
                <input
                    id="file-name"
                    class="mono"
                    ref={input}
                    value={(*value).clone()}
                    oninput={move |e| setter.set(typed(&e))}
                    aria-invalid={error.is_some().to_string()}
                    aria-describedby="file-message"
                />
            </TextField>
            <p id="file-message" class="name-error" role="alert">{ message }</p>
            <div class="dialog-buttons">
                <button class="button" type="button" onclick={&props.oncancel}>
                    { t.s(msg::FILES_CANCEL) }
                </button>
                if props.can_replace && error == Some(NameError::FileExists) {
                    <button class="button" type="button" onclick={onreplace}>
                        { t.s(msg::FILES_REPLACE) }
                    </button>
                }
                <button
                    class="button"
                    type="submit"
                    disabled={error.is_some()}
                >
                    { props.submit_label }
                </button>
            </div>
        </form>
    }
}

fn error_message(t: T, error: NameError, name: &str) -> String {
    match error {
        NameError::Empty => t.s(msg::FILES_NAME_EMPTY).into(),
        NameError::Invalid => t.s(msg::FILES_NAME_INVALID).into(),
        NameError::TooLong => t.s(msg::FILES_NAME_LONG).into(),
        NameError::FileExists => say!(t, msg::FILES_NAME_FILE, name),
        NameError::FolderExists => say!(t, msg::FILES_NAME_FOLDER, name),
    }
}
