//! The two ways to give an answer: by confirming a selection, and by entering a value.

use i18n::{msg, say};
use protocol::lesson::{LessonAction, Selection, SelectionKind};
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::highlight::use_highlight;
use crate::state::session::Session;
use crate::state::view::View;
use crate::store::Handle;
use crate::ui::{Ui, typed};

#[derive(Properties, PartialEq)]
pub struct ConfirmProps {
    pub ui: Ui,
    /// Counted from 1.
    pub step: u16,
    /// What the action asks for.
    pub kind: SelectionKind,
    pub session: Handle<Session>,
    pub view: Handle<View>,
}

/// Names what is selected, and sends it as the answer when the learner presses the button.
#[component(Confirm)]
pub fn confirm(ConfirmProps { ui, step, kind, session, view }: &ConfirmProps) -> Html {
    let (t, step, field) = (ui.t, *step, use_highlight().picked);
    let selection = view.selected(*kind, &session.path, field.as_deref().map(|path| &**path));
    let text = match selection.clone() {
        None => t.s(msg::LESSON_PENDING_NONE).to_owned(),
        // Only the engine can describe a write, and the view is showing it.
        Some(Selection::Write(_)) => t.s(msg::LESSON_PENDING_WRITE).to_owned(),
        Some(other) => say!(t, msg::LESSON_PENDING, item = i18n::lesson::selected(t, &other.into())),
    };
    let disabled = selection.is_none();
    let onclick = selection.map(|selection| ui.on(LessonAction::Select { step, selection }));
    html! {
        <>
            <p class="label pending" data-cell="pending" aria-live="polite">{ text }</p>
            <button class="button small primary" data-offer="confirm" {disabled} {onclick}>
                { t.s(msg::LESSON_CONFIRM) }
            </button>
        </>
    }
}

#[derive(Properties, PartialEq)]
pub struct ValueProps {
    pub ui: Ui,
    /// The step and its action, both counted from 1.
    pub step: u16,
    pub action: u16,
    /// The question, for a screen reader.
    pub label: AttrValue,
}

/// The field for a value that the learner has found.
#[component(ValueForm)]
pub fn value_form(ValueProps { ui, step, action, label }: &ValueProps) -> Html {
    let (text, step, action) = (use_state(String::new), *step, *action);
    let (input, setter, disabled) = (use_node_ref(), text.setter(), text.trim().is_empty());
    // Enter can come before the last letters have been rendered, so the field is read.
    let (t, ui, field) = (ui.t, ui.clone(), input.clone());
    let onsubmit = move |e: SubmitEvent| {
        e.prevent_default();
        let Some(field) = field.cast::<web_sys::HtmlInputElement>() else { return };
        ui.dispatch(LessonAction::Enter { step, action, value: field.value().trim().to_owned() });
    };
    html! {
        <form class="row value-form" {onsubmit}>
            <TextField>
                <input
                    ref={input}
                    class="mono"
                    data-do="value"
                    aria-label={label.clone()}
                    placeholder={t.s(msg::LESSON_VALUE)}
                    maxlength="2000"
                    value={(*text).clone()}
                    oninput={move |e: InputEvent| setter.set(typed(&e))}
                />
            </TextField>
            <button class="button small" data-do="check" {disabled}>{ t.s(msg::LESSON_CHECK) }</button>
        </form>
    }
}
