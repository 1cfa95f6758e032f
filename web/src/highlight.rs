//! Reads the highlighted field from the contexts that the root component provides.

use yew::prelude::*;

use crate::state::Ptr;
use crate::state::highlight::{FieldHighlight, Highlight, Slots};

/// Returns the highlight and the slots, and renders the component again when either changes.
#[hook]
pub fn use_highlight() -> FieldHighlight {
    FieldHighlight {
        state: use_context::<Highlight>().unwrap_or_default(),
        slots: use_context::<Ptr<Slots>>().unwrap_or_default(),
    }
}
