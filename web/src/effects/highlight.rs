//! Releases a field that no longer applies.

use yew::prelude::*;

use crate::state::highlight::HighlightAction;
use crate::state::inspected::{self, Inspected};
use crate::state::session::Session;
use crate::state::view::View;
use crate::ui::Ui;

/// Reports each value that is shown, or the editor's text while there is none to show.
#[hook]
pub fn use_pin(ui: &Ui, session: &Session, view: &View, inspected: &Inspected) {
    let (kind, source) = match &view.cluster.snapshot {
        Some(file) => (file.view_kind, file.source()),
        None => (view.view_kind, inspected::source(session, view)),
    };
    let text = inspected.text.clone().filter(|_| source.is_none());
    let highlight = ui.dispatcher.clone();
    use_effect_with(inspected.value.found().or(text), move |value| {
        value.iter().for_each(|value| highlight.dispatch(HighlightAction::Inspect(value.clone())));
    });
    // An element that is removed under the pointer does not report that the pointer has left.
    let highlight = ui.dispatcher.clone();
    use_effect_with((kind, source), move |_| {
        highlight.dispatch(HighlightAction::Hover(None));
    });
}
