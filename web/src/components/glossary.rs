//! The glossary (`static/glossary`), and prose that links to its terms once it has loaded.

use std::rc::Rc;

use i18n::msg;
use yew::prelude::*;

use crate::actions::glossary::{self, Term};
use crate::dom::reveal;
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
            glossary::load(lang, move |list| terms.set(Glossary(Rc::new(list))));
        });
    }
    (*terms).clone()
}

/// A writing system. Adjacent characters of one script belong to the same word.
#[derive(PartialEq)]
enum Script {
    Latin,
    Hangul,
    Katakana,
    Kanji,
}

fn script(c: char) -> Option<Script> {
    match c {
        'a'..='z' | 'A'..='Z' | '0'..='9' | '_' | '-' => Some(Script::Latin),
        '가'..='힣' => Some(Script::Hangul),
        'ァ'..='ヺ' | 'ー' => Some(Script::Katakana),
        '一'..='鿿' => Some(Script::Kanji),
        _ => None,
    }
}

/// Reports whether a match is a whole word, allowing a plural s or a Korean particle.
fn whole(text: &str, start: usize, end: usize) -> bool {
    let joined = |a: Option<char>, b: Option<char>| {
        let (a, b) = (a.and_then(script), b.and_then(script));
        a.is_some() && a == b
    };
    let (before, word, rest) = (&text[..start], &text[start..end], &text[end..]);
    let rest = rest.strip_prefix('s').unwrap_or(rest);
    let last = word.chars().next_back();
    !joined(before.chars().next_back(), word.chars().next())
        && (last.and_then(script) == Some(Script::Hangul) || !joined(last, rest.chars().next()))
}

/// Returns the range and index of the first term that is not yet linked, preferring the longest match.
pub fn next_term(text: &str, terms: &[Term], linked: &[usize]) -> Option<(usize, usize, usize)> {
    let mut from = 0;
    loop {
        let found = terms.iter().enumerate().filter(|(_, t)| !t.term.is_empty()).filter_map(|(i, t)| {
            let mut places =
                text[from..].match_indices(&t.term).map(|(at, m)| (from + at, from + at + m.len()));
            places.find(|(start, end)| whole(text, *start, *end)).map(|(start, end)| (start, end, i))
        });
        let next = found.min_by_key(|(start, end, _)| (*start, usize::MAX - end))?;
        if !linked.contains(&next.2) {
            return Some(next);
        }
        from = next.1;
    }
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
        let (view, id) = (props.ui.view.clone(), term.id.clone());
        let open = Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Glossary(id.clone())));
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
    let view = props.ui.view.clone();
    let keys = Callback::from(move |_: MouseEvent| view.dispatch(ViewAction::Panel(Some(Panel::Help))));
    html! {
        <>
            <p><button class="l" onclick={keys}>{ t.s(msg::HELP_TITLE) }</button></p>
            <input
                type="search"
                class="find"
                aria-label={t.s(msg::GLOSSARY_FIND)}
                placeholder={t.s(msg::GLOSSARY_FIND)}
                value={(*wanted).clone()}
                oninput={find}
            />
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

#[cfg(test)]
mod tests {
    use super::*;

    fn terms(words: &[&str]) -> Vec<Term> {
        words.iter().map(|w| Term { term: w.to_string(), ..Term::default() }).collect()
    }

    #[test]
    fn the_earliest_and_longest_term_is_linked() {
        let all = terms(&["commit", "backend commit", "term"]);
        assert_eq!(next_term("a backend commit", &all, &[]), Some((2, 16, 1)));
        assert_eq!(next_term("terminal, terms", &all, &[]), Some((10, 14, 2)), "whole words, and plurals");
        assert_eq!(next_term("terms", &all, &[2]), None, "once");
        assert_eq!(next_term("워치 캐시의", &terms(&["워치", "워치 캐시"]), &[]).map(|m| m.2), Some(1));
        assert_eq!(
            next_term("워치 캐시", &terms(&["워치", "워치 캐시"]), &[1]),
            None,
            "no part of a longer one"
        );
        assert_eq!(next_term("기본값, スキーマ, 数値", &terms(&["값", "キー", "値"]), &[]), None);
    }
}
