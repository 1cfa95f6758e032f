//! Reads the highlighted field from the contexts that the root component provides.

use std::rc::Rc;

use yew::prelude::*;

use crate::state::highlight::{FieldHighlight, Highlight};

/// The context with [`Highlight::default`](field@Highlight::default), which the frame derives from what it shows.
#[derive(Clone, Default, PartialEq)]
pub struct DefaultField(pub Option<Rc<str>>);

/// Returns the highlight, and renders the component again when it changes.
#[hook]
pub fn use_highlight() -> FieldHighlight {
    let mut state = use_context::<Highlight>().unwrap_or_default();
    state.default = use_context::<DefaultField>().unwrap_or_default().0;
    FieldHighlight { state, slots: Default::default() }
}
