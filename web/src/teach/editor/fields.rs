//! The form's controls. Each shows the value at a path of the draft, and writes it back.

use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::problems::{self, Located};
use crate::components::text_field::TextField;
use crate::host::exercise::{Draft, Exercise, Tools};
use crate::state::teach::edits::{self, Document};
use crate::ui::{Icon, icon, typed};
use i18n::{Msg, T, msg, say, vars};

/// A draft that is being edited.
#[derive(Clone, PartialEq)]
pub struct Form {
    pub t: T,
    pub exercise: Exercise,
    pub tools: Tools,
    /// Receives the draft's new text.
    pub edit: Callback<String>,
    pub problems: Located,
    /// Whether the preview's cluster is running.
    pub has_preview: bool,
}

/// What a text field holds.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Kind {
    Text,
    /// Text that is removed from the draft when it is empty.
    Optional,
    Code,
    /// Code that is removed from the draft when it is empty.
    OptionalCode,
    /// The command of an action.
    Command,
}

impl Form {
    /// Returns a handler that replaces the draft with the result of `change`.
    pub fn on<E: 'static>(&self, change: impl Fn(&Form, E) -> String + 'static) -> Callback<E> {
        let form = self.clone();
        Callback::from(move |event| form.edit.emit(change(&form, event)))
    }

    /// Returns the draft, for an operation that reads or changes several fields.
    pub fn draft(&self) -> Draft {
        Draft::new(&self.tools, self.t.0.tag(), &self.exercise)
    }

    /// Returns the text after such an operation, which must change something.
    pub fn change(&self, operation: impl FnOnce(&mut Draft)) -> String {
        let mut draft = self.draft();
        operation(&mut draft);
        draft.text.expect("the library reads what it has written")
    }

    /// Renders the problems of the part of the form with this path.
    pub fn problems(&self, anchor: &str) -> Html {
        problems::at(self.t, &self.problems, anchor)
    }

    /// Renders a labelled text field, which grows with its text.
    pub fn text(&self, label: &str, path: &str, kind: Kind) -> Html {
        html! { <label class="field"><span>{ label }</span>{ self.input(None, path, kind) }</label> }
    }

    fn input(&self, label: Option<String>, path: &str, kind: Kind) -> Html {
        let (value, target) = (self.exercise.get(path), path.to_owned());
        // Emptying one translation must not remove the others.
        let optional =
            matches!(kind, Kind::Optional | Kind::OptionalCode) && !self.exercise.is_translated(path);
        let oninput = self.on(move |form, e: InputEvent| match typed(&e) {
            text if text.is_empty() && optional => form.exercise.remove(&target),
            text if kind == Kind::Command => form.change(|draft| {
                edits::forget_outcome(draft, target.trim_end_matches(".run"));
                draft.set(&target, text);
            }),
            text => form.exercise.set(&target, text),
        });
        let code = matches!(kind, Kind::Code | Kind::OptionalCode | Kind::Command);
        let rows = value.split('\n').map(|line| line.len() / 60 + 1).sum::<usize>().min(8);
        html! {
            <TextField is_prose={!code}>
                <textarea
                    class={classes!("area", code.then_some("mono"))}
                    data-field={path.to_owned()}
                    aria-label={label}
                    rows={rows.to_string()}
                    {value}
                    {oninput}
                />
            </TextField>
        }
    }

    /// Renders a choice of `(value, label)`. The empty value removes the field, and a number is written as one.
    pub fn choice(&self, label: &str, path: &str, mut options: Vec<(String, String)>) -> Html {
        let (current, target) = (self.exercise.get(path), path.to_owned());
        if !options.iter().any(|(value, _)| *value == current) {
            options.push((current.clone(), current.clone()));
        }
        let onchange = self.on(move |form, e: Event| {
            let value = e.target_unchecked_into::<HtmlSelectElement>().value();
            match value.parse::<u32>() {
                Ok(number) => form.exercise.set(&target, number),
                Err(_) if value.is_empty() => form.exercise.remove(&target),
                Err(_) => form.exercise.set(&target, value),
            }
        });
        // A browser ignores `selected` on an option that the user has chosen before, so such an option is replaced.
        let option = |(value, label): (String, String)| {
            let selected = value == current;
            html! { <option key={format!("{value}-{selected}")} {value} {selected}>{ label }</option> }
        };
        html! {
            <label class="field">
                <span>{ label }</span>
                <select autocomplete="off" class="pick" data-field={path.to_owned()} {onchange}>
                    { for options.into_iter().map(option) }
                </select>
            </label>
        }
    }

    /// Renders a field that is either `true` or missing.
    pub fn checkbox(&self, label: &str, path: &str) -> Html {
        let (checked, target) = (self.exercise.get(path) == "true", path.to_owned());
        let onchange = self.on(move |form, _: Event| {
            form.change(|draft| {
                if let Some(action) = target.strip_suffix(".fails") {
                    edits::forget_outcome(draft, action);
                    draft.remove(&format!("{action}.code"));
                }
                if checked { draft.remove(&target) } else { draft.set(&target, true) }
            })
        });
        html! {
            <label class="row">
                <input type="checkbox" data-field={path.to_owned()} {checked} {onchange} />
                { label }
            </label>
        }
    }

    /// Renders a button that changes the draft.
    pub fn button(
        &self,
        action: &'static str,
        label: &str,
        change: impl Fn(&Form) -> String + 'static,
    ) -> Html {
        html! {
            <button class="button small" data-do={action} onclick={self.on(move |form, _| change(form))}>
                { label }
            </button>
        }
    }

    /// Renders a button that adds an empty text to a list, and moves the focus there.
    pub fn add(&self, action: &'static str, label: &str, path: &str) -> Html {
        let path = path.to_owned();
        self.button(action, label, move |form| {
            focus(format!("[data-field='{path}.{}']", form.exercise.count(&path)));
            form.exercise.append(&path, &[""])
        })
    }

    /// Renders the button that removes the item called `name`.
    pub fn remove(&self, name: &str, change: impl Fn(&Form) -> String + 'static) -> Html {
        let label = say!(self.t, msg::EXERCISE_REMOVE, name);
        html! {
            <button
                class="button quiet"
                data-do="remove"
                aria-label={label.clone()}
                title={label}
                onclick={self.on(move |form, _| change(form))}
            >
                { icon(Icon::Trash) }
            </button>
        }
    }

    /// Renders a list of texts or moves. `name` is the locale key of an item's name.
    pub fn list(&self, name: Msg<vars::N>, path: &str, kind: Kind) -> Html {
        let item = |index: usize| {
            let (name, path) = (say!(self.t, name, n = index + 1), format!("{path}.{index}"));
            // A move other than a command is edited in the YAML.
            let content = if kind == Kind::Code && !self.exercise.is_scalar(&path) {
                html! { <code class="area" lang="en">{ self.exercise.get(&path) }</code> }
            } else {
                self.input(Some(name.clone()), &path, kind)
            };
            html! {
                <li class="row">
                    <span class="label" aria-hidden="true">{ index + 1 }</span>
                    { content }
                    { self.remove(&name, move |form| form.exercise.remove(&path)) }
                </li>
            }
        };
        html! { <ol>{ for (0..self.exercise.count(path)).map(item) }</ol> }
    }
}

/// Moves the focus to an element once the next render has created it. A fold around it is opened.
pub fn focus(selector: String) {
    crate::host::timeout(0, move || {
        if let Ok(Some(element)) = gloo::utils::document().query_selector(&selector) {
            _ = element.closest("details").ok().flatten().map(|fold| fold.set_attribute("open", ""));
            _ = wasm_bindgen::JsCast::unchecked_into::<web_sys::HtmlElement>(element).focus();
        }
    })
    .forget();
}
