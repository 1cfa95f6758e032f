//! The draft's YAML, in CodeMirror.

use js_sys::Array;
use protocol::teach::Problem;
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::host::{self, Editor, Hooks};
use crate::state::ptr::Ptr;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub label: &'static str,
    pub text: String,
    /// Receives the text after each change. Only the first callback is used.
    pub edit: Callback<String>,
    pub errors: Vec<Problem>,
    /// The line to move to. Each new pointer is a new request.
    pub cursor: Option<Ptr<u32>>,
}

#[component(Source)]
pub fn source(props: &Props) -> Html {
    let (node, editor) = (use_node_ref(), use_state(|| None::<Editor>));
    use_effect_with((), {
        let (node, editor, edit, label) = (node.clone(), editor.setter(), props.edit.clone(), props.label);
        move |()| {
            let ignore = Closure::<dyn Fn()>::new(|| ()).into_js_value();
            let hooks = Hooks::new()
                .value("changed", Closure::<dyn Fn(String)>::new(move |text| edit.emit(text)).into_js_value())
                .value("leave", Closure::<dyn Fn(bool)>::new(crate::dom::next_region).into_js_value())
                .value("label", label)
                .value("wrap", true);
            // These concern manifests.
            let hooks = ["save", "over", "cursor", "pin", "suggest"]
                .into_iter()
                .fold(hooks, |hooks, name| hooks.value(name, &ignore));
            if let Some(element) = node.cast() {
                host::then(host::open_editor(&element, "", &hooks.js()), move |opened| {
                    editor.set(Some(opened.unchecked_into()))
                });
            }
        }
    });
    let opened = (*editor).clone();
    use_effect_with(opened.is_some(), {
        let editor = opened.clone();
        move |_| move || editor.iter().for_each(Editor::dispose_editor)
    });
    use_effect_with((props.text.clone(), props.errors.clone(), props.label, opened.is_some()), {
        let editor = opened.clone();
        move |(text, errors, label, _)| {
            let Some(editor) = editor else { return };
            let underline = |Problem { line, message, .. }: &Problem| {
                Array::of5(&(*line).into(), &1.into(), &(*line).into(), &u32::MAX.into(), &message.into())
            };
            editor.set(text);
            editor.set_label(label);
            editor.diagnose(&errors.iter().map(underline).collect());
        }
    });
    use_effect_with(props.cursor.clone(), move |cursor| {
        if let Some((editor, line)) = opened.zip(cursor.as_ref()) {
            editor.go_to_line(**line, false);
        }
    });
    html! { <div class="code-editor exercise-yaml" ref={node} /> }
}
