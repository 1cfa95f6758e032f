//! The glossary (`static/glossary`), and prose that links to its terms once it has loaded.

use std::rc::Rc;

use i18n::msg;
use yew::prelude::*;

use crate::components::text_field::TextField;
use crate::dom::reveal;
use crate::host;
use crate::state::components::glossary::{Term, next_term};
use crate::state::view::{Panel, ViewAction};
use crate::ui::{Ui, typed};

/// The terms, provided as a context. Empty until they have loaded.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Glossary(pub Rc<Vec<Term>>);

/// Loads the glossary, and reloads it when the language changes.
#[hook]
pub fn use_glossary(lang: &'static str) -> Glossary {
    let terms = use_state(Glossary::default);
    {
        let terms = terms.clone();
        use_effect_with(lang, move |lang| {
            host::then(host::glossary(lang), move |list| {
                terms.set(Glossary(Rc::new(
                    serde_wasm_bindgen::from_value(list).expect("the glossary is built in"),
                )))
            });
        });
    }
    (*terms).clone()
}

#[derive(Properties, PartialEq)]
pub struct ProseProps {
    pub ui: Ui,
    pub text: AttrValue,
}

/// Renders text in which the first use of each term opens the glossary.
#[component(Prose)]
pub fn prose(props: &ProseProps) -> Html {
    let glossary = use_context::<Glossary>().unwrap_or_default();
    let mut rest: &str = &props.text;
    let mut linked = Vec::new();
    let mut out = Vec::new();
    while let Some((start, end, at)) = next_term(rest, &glossary.0, &linked) {
        let term = &glossary.0[at];
        let open = props.ui.on(ViewAction::Glossary(term.id.clone()));
        out.push(html! {
            <>
                { &rest[..start] }
                <button type="button" class="term" title={term.text.clone()} onclick={open}>
                    { &rest[start..end] }
                </button>
            </>
        });
        rest = &rest[end..];
        linked.push(at);
    }
    html! { <>{ for out }{ rest }</> }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// The term that was requested.
    pub word: Option<String>,
}

/// Renders the searchable list of terms.
#[component(GlossaryPanel)]
pub fn glossary_panel(props: &Props) -> Html {
    let t = props.ui.t;
    let glossary = use_context::<Glossary>().unwrap_or_default();
    let wanted = use_state(String::new);
    let find = {
        let wanted = wanted.clone();
        Callback::from(move |e: InputEvent| wanted.set(typed(&e)))
    };
    use_effect_with((props.word.clone(), glossary.0.len()), |(word, _)| {
        if let Some(word) = word {
            reveal(&format!("#word-{word}"));
        }
    });
    let search = wanted.to_lowercase();
    let fits = |term: &&Term| {
        search.is_empty() || [&term.term, &term.text].iter().any(|text| text.to_lowercase().contains(&search))
    };
    let keys = props.ui.on(ViewAction::Panel(Some(Panel::Help)));
    html! {
        <>
            <p><button class="button small" onclick={keys}>{ t.s(msg::HELP_TITLE) }</button></p>
            <TextField>
                <input
                    type="search"
                    class="find"
                    aria-label={t.s(msg::GLOSSARY_FIND)}
                    placeholder={t.s(msg::GLOSSARY_FIND)}
                    value={(*wanted).clone()}
                    oninput={find}
                />
            </TextField>
            <dl class="words">
                for term in glossary.0.iter().filter(fits) {
                    <div
                        id={format!("word-{}", term.id)}
                        class={classes!((props.word.as_ref() == Some(&term.id)).then_some("on"))}
                    >
                        <dt>{ &term.term }</dt>
                        <dd>{ &term.text }</dd>
                    </div>
                }
            </dl>
        </>
    }
}
