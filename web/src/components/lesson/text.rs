//! Renders the inline markup of lesson text.

use protocol::lesson::{Inline, Line};
use yew::prelude::*;

use crate::components::glossary::Glossary;
use crate::components::learn_link;
use crate::state::components::glossary::{next_term, part_class};
use crate::state::view::ViewAction;
use crate::ui::Ui;
use i18n::lesson::Control;

/// Renders code so that a line breaks between its words, and not after the hyphens of a flag.
pub fn words(code: &str) -> Html {
    html! {
        for word in code.split_inclusive([' ', '\n']) {
            if word.starts_with('-') {
                <span class="flag">{ word.trim_end() }</span>
                { &word[word.trim_end().len()..] }
            } else {
                { word }
            }
        }
    }
}

/// Renders a list of commands in one box.
pub fn commands(lines: &[String]) -> Html {
    html! {
        <ul class="plain command commands" lang="en">
            for line in lines { <li><code>{ words(line) }</code></li> }
        </ul>
    }
}

/// Renders a command as typed, and any other control as the way to it.
pub fn control(control: &Control) -> Html {
    html! {
        <li>
            { control.path() }
            if !control.code.is_empty() { <code lang="en" class="command">{ words(&control.code) }</code> }
        </li>
    }
}

/// Renders a line. A term links to the glossary or has its part's color. Values from the cluster are bold.
pub fn line(ui: &Ui, glossary: &Glossary, line: &Line) -> Html {
    let run = |run: &Inline| match run {
        Inline::Text(text) => html! { { text } },
        Inline::Code(text) => html! { <code lang="en">{ words(text) }</code> },
        Inline::Command(text) => html! { <code lang="en" class="command own-line">{ words(text) }</code> },
        Inline::Value(text) => html! { <b class="filled">{ text }</b> },
        Inline::Link { text, answer } => learn_link::to_answer(ui, answer, html! { { text } }),
        Inline::Term(text) if part_class(text).is_some() => {
            html! { <b class={part_class(text)}>{ text }</b> }
        }
        Inline::Term(text) => {
            match [text, &text.to_lowercase()].iter().find_map(|t| next_term(t, &glossary.0, &[])) {
                Some((.., at)) => {
                    let term = &glossary.0[at];
                    let open = ui.on(ViewAction::Glossary(term.id.clone()));
                    html! {
                        <button type="button" class="term" title={term.text.clone()} onclick={open}>
                            { text }
                        </button>
                    }
                }
                None => html! { <em>{ text }</em> },
            }
        }
    };
    // A term is a button, after which a line could break before punctuation.
    let punctuation = |index: usize| match (line.get(index.wrapping_sub(1)), line.get(index)) {
        (Some(Inline::Term(_)), Some(Inline::Text(text))) => {
            text.split_at(text.find(|c| !",.:;)、。".contains(c)).unwrap_or(text.len()))
        }
        _ => ("", ""),
    };
    html! {
        for (index, each) in line.iter().enumerate() {
            if let Inline::Term(_) = each {
                <span class="nowrap">{ run(each) }{ punctuation(index + 1).0 }</span>
            } else if !punctuation(index).0.is_empty() {
                { punctuation(index).1 }
            } else {
                { run(each) }
            }
        }
    }
}

/// Returns a line without its formatting.
pub fn plain(line: &Line) -> String {
    line.iter().map(Inline::text).collect()
}
