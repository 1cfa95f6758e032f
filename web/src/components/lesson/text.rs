//! Renders the inline markup of lesson text.

use protocol::lesson::{Line, Run};
use yew::prelude::*;

use crate::components::glossary::{Glossary, next_term};
use crate::state::view::ViewAction;
use crate::ui::Ui;

/// Renders a line. Terms link to the glossary, and values taken from the cluster are bold.
pub fn line(ui: &Ui, glossary: &Glossary, line: &Line) -> Html {
    let run = |run: &Run| match run {
        Run::Text(text) => html! { { text } },
        Run::Code(text) => html! { <code lang="en">{ text }</code> },
        Run::Value(text) => html! { <b class="filled">{ text }</b> },
        Run::Term(text) => match next_term(text, &glossary.0, &[]) {
            Some((.., at)) => {
                let term = &glossary.0[at];
                let (view, id) = (ui.view.clone(), term.id.clone());
                let open =
                    Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Glossary(id.clone())));
                html! {
                    <button type="button" class="term" title={term.text.clone()} onclick={open}>
                        { text }
                    </button>
                }
            }
            None => html! { <em>{ text }</em> },
        },
    };
    html! { <>{ for line.iter().map(run) }</> }
}
