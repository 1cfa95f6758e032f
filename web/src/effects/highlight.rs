//! Assigns the fields their colours, and unpins a field that no longer applies.

use protocol::ViewKind;
use yew::prelude::*;

use crate::state::Ptr;
use crate::state::highlight::{HighlightAction, Slots, assign_slots};
use crate::state::inspected::{self, Inspected};
use crate::state::session::Session;
use crate::state::view::View;
use crate::ui::Ui;

/// Reports each value that is shown, or the editor's text while there is none to show.
#[hook]
pub fn use_pin(ui: &Ui, session: &Session, view: &View, inspected: &Inspected) {
    let text = inspected.text.clone().filter(|_| inspected::source(session, view).is_none());
    let highlight = ui.highlight.clone();
    use_effect_with(inspected.value.found().or(text), move |value| {
        value.iter().for_each(|value| highlight.dispatch(HighlightAction::Inspect(value.clone())));
    });
}

/// Returns the slots of the editor's fields. Bytes can show another object, and then colours that object's fields.
#[hook]
pub fn use_slots(view: &View, inspected: &Inspected) -> Ptr<Slots> {
    // A manifest that cannot be parsed keeps its colours.
    let parsed = use_mut_ref(|| None);
    if inspected.text.as_ref().is_none_or(|text| !text.fields.is_empty()) {
        parsed.replace(inspected.text.clone());
    }
    let text = parsed.borrow().clone();
    let of_text =
        use_memo(text, |text| Ptr::new(text.as_ref().map(|t| assign_slots(&t.fields)).unwrap_or_default()));
    let value = inspected.value.found().filter(|_| view.view_kind == ViewKind::Bytes);
    let of_value = use_memo(value, |value| value.as_ref().map(|value| Ptr::new(assign_slots(&value.fields))));
    (*of_value).clone().filter(|slots| !slots.keys().eq(of_text.keys())).unwrap_or_else(|| (*of_text).clone())
}
