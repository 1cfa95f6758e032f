//! The sign of a writer, which is the same in every view.

use yew::prelude::*;

use crate::state::views::changes::writer;
use crate::ui::icon;

/// Renders the icon of a writer in its colour, with the class of a shape and a count.
pub fn sign(writer: &str, shape: Option<&'static str>, count: Option<Html>) -> Html {
    let (picture, hue) = writer::look(writer);
    html! {
        <span class={classes!("writer", shape)} style={format!("--writer:{}", hue.css())}>
            { icon(picture) }
            { count }
        </span>
    }
}
