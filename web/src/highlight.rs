//! Reads the highlighted field from the contexts that the root component provides.

use std::rc::Rc;

use yew::prelude::*;

use crate::state::highlight::Highlight;

/// The context with [`Highlight::default`](field@Highlight::default), which the frame derives from what it shows.
#[derive(Clone, Default, PartialEq)]
pub struct DefaultField(pub Option<Rc<str>>);

/// Returns the highlight, and renders the component again when it changes.
#[hook]
pub fn use_highlight() -> Highlight {
    let mut highlight = use_context::<Highlight>().unwrap_or_default();
    highlight.default = use_context::<DefaultField>().unwrap_or_default().0;
    highlight
}

/// Wraps what may show another object than the followed one, so that it marks only a field that the user chooses.
pub fn other_object(content: Html) -> Html {
    html! {
        <ContextProvider<DefaultField> context={DefaultField(None)}>
            { content }
        </ContextProvider<DefaultField>>
    }
}
