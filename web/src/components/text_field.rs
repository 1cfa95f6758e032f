//! Keeps what the user types out of the browser's own files and services.

use std::rc::Rc;

use yew::prelude::*;

#[derive(Properties, PartialEq)]
pub struct Props {
    /// One `<input>` or `<textarea>`.
    pub children: Html,
    /// The field is for the sentences of an exercise, so the browser may correct them.
    #[prop_or_default]
    pub is_prose: bool,
}

/// Renders a text field, which may receive a real key or the name of a real object. `cargo xtask tidy` requires it
/// around each one.
///
/// Unless `autocomplete` is off, a browser writes a field's text to its session file and offers it again later. Some
/// check spelling on a server. A phone's corrections would spoil code.
#[component(TextField)]
pub fn text_field(props: &Props) -> Html {
    let Html::VTag(mut field) = props.children.clone() else { unreachable!("the child is one element") };
    let tag = Rc::make_mut(&mut field);
    tag.add_attribute("autocomplete", "off");
    if !props.is_prose {
        tag.add_attribute("spellcheck", "false");
        tag.add_attribute("autocapitalize", "off");
        tag.add_attribute("autocorrect", "off");
    }
    Html::VTag(field)
}
