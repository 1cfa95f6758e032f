//! The editor: CodeMirror, with diagnostics, completions and field highlights from the engine.

use std::rc::Rc;

use js_sys::Array;
use protocol::Diagnostic;
use protocol::query::{Form, Value};
use wasm_bindgen::prelude::*;
use yew::prelude::*;

use crate::effects::suggestions;
use crate::highlight::use_highlight;
use crate::host::{self, Editor, Hooks};
use crate::state::components::documents::{Doc, DocumentAction};
use crate::state::highlight::{Highlight, HighlightAction};
use crate::state::page::CommandIntent;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub doc: Doc,
    /// The line to move the cursor to.
    pub line: Option<u32>,
    pub text: Option<Ptr<Value>>,
    /// Whether the followed value is not in the text, which has another object or an older value.
    pub lacks_followed: bool,
    pub diagnostics: Ptr<Vec<Diagnostic>>,
    pub label: AttrValue,
    /// Whether the editor is visible. Highlights are updated only then.
    pub seen: bool,
}

/// Keeps the callbacks alive while CodeMirror uses them.
struct Callbacks {
    _changed: Closure<dyn FnMut(String)>,
    _save: Closure<dyn FnMut()>,
    _over: Closure<dyn FnMut(i32)>,
    _cursor: Closure<dyn FnMut(i32)>,
    _pin: Closure<dyn FnMut(i32)>,
    _leave: Closure<dyn FnMut(bool)>,
    _suggest: Closure<dyn FnMut(String, u32)>,
}

#[component(ManifestEditor)]
pub fn manifest_editor(props: &Props) -> Html {
    let node = use_node_ref();
    let editor = use_state(|| None::<Editor>);
    let callbacks = use_mut_ref(|| None::<Callbacks>);
    // The callbacks read the current document and fields through these cells.
    let doc = use_mut_ref(|| props.doc.clone());
    *doc.borrow_mut() = props.doc.clone();
    let fields = use_mut_ref(Vec::<Rc<str>>::new);
    if let Some(value) = &props.text {
        *fields.borrow_mut() = value.fields.iter().map(|f| f.path.as_str().into()).collect();
    }

    {
        let (node, ui, doc, fields, editor) =
            (node.clone(), props.ui.clone(), doc.clone(), fields.clone(), editor.clone());
        let label = props.label.clone();
        use_effect_with((), move |_| {
            let path = move |field: i32| -> Option<Rc<str>> {
                usize::try_from(field).ok().and_then(|i| fields.borrow().get(i).cloned())
            };
            let view = ui.dispatcher.clone();
            let changed = Closure::<dyn FnMut(String)>::new(move |text: String| {
                view.dispatch(ViewAction::Editor(DocumentAction::Text(text.into())));
            });
            let (saver, asker) = (ui.clone(), ui.clone());
            let save = Closure::<dyn FnMut()>::new(move || saver.dispatch(CommandIntent::Save));
            let (link, find) = (ui.dispatcher.clone(), path.clone());
            let over =
                Closure::<dyn FnMut(i32)>::new(move |f| link.dispatch(HighlightAction::Hover(find(f))));
            let (link, find) = (ui.dispatcher.clone(), path.clone());
            let cursor =
                Closure::<dyn FnMut(i32)>::new(move |f| link.dispatch(HighlightAction::Hover(find(f))));
            let (link, find) = (ui.dispatcher.clone(), path);
            let pin = Closure::<dyn FnMut(i32)>::new(move |f| {
                if let Some(path) = find(f) {
                    link.dispatch(HighlightAction::Toggle(path));
                }
            });
            let leave = Closure::<dyn FnMut(bool)>::new(crate::dom::next_region);
            let suggest = Closure::<dyn FnMut(String, u32)>::new(move |text, at| {
                asker.dispatch(CommandIntent::Suggest(text, at))
            });
            if let Some(element) = node.cast::<web_sys::HtmlElement>() {
                let hooks = Hooks::new()
                    .function("changed", changed.as_ref().unchecked_ref())
                    .function("save", save.as_ref().unchecked_ref())
                    .function("over", over.as_ref().unchecked_ref())
                    .function("cursor", cursor.as_ref().unchecked_ref())
                    .function("pin", pin.as_ref().unchecked_ref())
                    .function("leave", leave.as_ref().unchecked_ref())
                    .function("suggest", suggest.as_ref().unchecked_ref())
                    .value("label", label.as_str())
                    .value("wrap", true)
                    .js();
                let text = doc.borrow().text.clone();
                host::then(host::open_editor(&element, &text, &hooks), move |opened| {
                    let opened: Editor = opened.unchecked_into();
                    suggestions::replace_editor(Some(opened.clone()));
                    editor.set(Some(opened));
                });
            }
            *callbacks.borrow_mut() = Some(Callbacks {
                _changed: changed,
                _save: save,
                _over: over,
                _cursor: cursor,
                _pin: pin,
                _leave: leave,
                _suggest: suggest,
            });
            move || {
                if let Some(editor) = suggestions::replace_editor(None) {
                    editor.dispose_editor();
                }
                drop(callbacks.borrow_mut().take());
            }
        });
    }

    // Another document was opened, or a command changed this one.
    use_effect_with((props.doc.version, (*editor).is_some()), {
        let (editor, text) = (editor.clone(), props.doc.text.clone());
        move |_| {
            if let Some(editor) = &*editor {
                editor.set(&text);
            }
        }
    });
    // A new text has moved the cursor to its start. A lesson's line has a value to replace; an error's may not.
    use_effect_with((props.line, props.doc.version, (*editor).is_some()), {
        let (editor, in_lesson) = (editor.clone(), props.ui.in_lesson());
        move |(line, ..)| {
            if let (Some(editor), Some(line)) = (&*editor, line) {
                editor.go_to_line(*line, in_lesson);
            }
        }
    });
    use_effect_with((props.label.clone(), (*editor).is_some()), {
        let editor = editor.clone();
        move |(label, _)| {
            if let Some(editor) = &*editor {
                editor.set_label(label);
            }
        }
    });
    use_effect_with((props.diagnostics.clone(), (*editor).is_some()), {
        let (editor, list) = (editor.clone(), props.diagnostics.clone());
        move |_| {
            if let Some(editor) = &*editor {
                editor.diagnose(&diagnostics(&list));
            }
        }
    });
    let highlight = use_highlight();
    let highlight =
        props.seen.then(|| if props.lacks_followed { highlight.only_pointer() } else { highlight });
    use_effect_with((props.text.clone(), highlight.clone(), (*editor).is_some()), {
        let (editor, text) = (editor.clone(), props.text.clone());
        move |_| {
            if let (Some(editor), Some(text), Some(highlight)) = (&*editor, &text, &highlight) {
                editor.mark(&marks(text, highlight));
            }
        }
    });
    html! { <div class="code-editor" ref={node} /> }
}

fn diagnostics(list: &[Diagnostic]) -> Array {
    list.iter()
        .map(|d| {
            let row = Array::new();
            for n in [d.line, d.column, d.end_line, d.end_column] {
                row.push(&n.into());
            }
            row.push(&d.message.as_str().into());
            row
        })
        .collect()
}

fn marks(value: &Value, highlight: &Highlight) -> Array {
    let Some(layer) = value.layers.iter().find(|l| matches!(l.form, Form::Yaml | Form::Json)) else {
        return Array::new();
    };
    let rows = Array::new();
    for mark in layer.marks.iter().filter(|m| m.role == protocol::query::Role::Value) {
        let Some(field) = value.fields.get(mark.field as usize).filter(|f| f.leaf) else { continue };
        let row = Array::new();
        for n in [mark.start, mark.end, mark.field, highlight.is(&field.path).into()] {
            row.push(&n.into());
        }
        rows.push(&row);
    }
    rows
}
