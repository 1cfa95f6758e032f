//! The results of Learn's search.

use i18n::msg;
use yew::prelude::*;

use crate::components::learn_link;
use crate::dom;
use crate::host::learn::use_search;
use crate::state::learn::catalog::{Catalog, Hit, HitKind};
use crate::state::learn::{Launch, LearnPage};
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub query: AttrValue,
    pub catalog: Ptr<Catalog>,
}

#[component(Results)]
pub fn results(Props { ui, query, catalog }: &Props) -> Html {
    let t = ui.t;
    let hits = use_search(t.0, query.clone());
    html! {
        <div class="search-results">
            <p role="status">
                if hits.as_ref().is_some_and(|hits| hits.is_empty()) {
                    { t.s(msg::SEARCH_NONE) }
                    { answers_link(ui) }
                } else if hits.as_ref().is_some_and(|hits| hits[0].is_weak) {
                    { t.s(msg::SEARCH_WEAK) }
                    { answers_link(ui) }
                } else if hits.is_some() {
                    <span class="visually-hidden">{ t.s(msg::SEARCH_FOUND) }</span>
                }
            </p>
            if let Some(hits) = hits.filter(|hits| !hits.is_empty()) {
                <ol class="card">{ for hits.iter().map(|hit| item(ui, hit, catalog)) }</ol>
            }
        </div>
    }
}

/// Renders a link to the list of answers, which it scrolls to even if that is the open one.
fn answers_link(ui: &Ui) -> Html {
    let link = learn_link::to_page(ui, LearnPage::Answers, ui.t.s(msg::LEARN_ALL).into());
    html! { <span onclick={|_| dom::scroll_to_top("#deeper", None)}>{ link }</span> }
}

fn item(ui: &Ui, hit: &Hit, catalog: &Catalog) -> Html {
    let title = html! { <b>{ &hit.title }</b> };
    let label = |key| Some(html! { <span class="label">{ ui.t.s(key) }</span> });
    let (title, aside) = match hit.kind {
        HitKind::Answer => (learn_link::to_answer(ui, &hit.id, title), scenario_button(ui, &hit.id, catalog)),
        HitKind::Lesson => (learn_link::to_lesson(ui, &hit.id, title), label(msg::SEARCH_LESSON)),
        HitKind::Term => (title, label(msg::GLOSSARY_TITLE)),
    };
    html! { <li class="entry">{ title }<p>{ &hit.summary }</p>{ aside }</li> }
}

fn scenario_button(ui: &Ui, id: &str, catalog: &Catalog) -> Option<Html> {
    catalog.answer(id)?.scenario.as_ref()?;
    let launch = Launch::Scenario { answer: id.to_owned(), keep_running: false };
    let onclick = ui.on(ViewAction::Launch(Some(launch)));
    Some(html! { <button class="button small" {onclick}>{ ui.t.s(msg::SEARCH_SCENARIO) }</button> })
}
