//! Learn, which replaces the view: the search, the lessons and the answers.

pub mod article;
mod assignments;
mod course;
mod next;
mod progress;
pub mod scenario;
mod search;
mod standing;

use i18n::{T, msg, terms};
use protocol::lesson::Track;
use yew::prelude::*;

use crate::components::learn_link;
use crate::components::search_field::search_field;
use crate::components::upload;
use crate::dom;
use crate::host::learn::use_catalog;
use crate::state::components::files::upload::UploadTarget;
use crate::state::learn::LearnPage;
use crate::state::learn::catalog::{Catalog, Lesson};
use crate::state::learn::course::Course;
use crate::state::ptr::Ptr;
use crate::state::view::ViewAction;
use crate::ui::{Seg, Ui};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub page: LearnPage,
    pub query: AttrValue,
    pub course: Course,
    /// The ID of the scenario whose cluster is running.
    pub scenario: Option<String>,
}

#[component(Learn)]
pub fn learn(props: &Props) -> Html {
    let Props { ui, page, .. } = props;
    let catalog = use_catalog(ui.t.0, true);
    use_position(page, &props.query, props.scenario.clone(), catalog.is_some());
    let answer = match (page, &catalog) {
        (LearnPage::Answer(id), Some(catalog)) => catalog.answer(id),
        _ => None,
    };
    html! {
        <main
            class="learn scroll"
            id="region-main"
            tabindex="-1"
            aria-label={ui.t.s(msg::LEARN_TITLE)}
            data-drop={upload::hint(ui, &UploadTarget::Exercise)}
            ondrop={upload::on_drop(ui, UploadTarget::Exercise)}
        >
            <div class="learn-content" tabindex="-1">
                if let Some(answer) = answer {
                    { course::back_button(ui) }
                    <article::Article
                        key={answer.id.clone()}
                        ui={ui.clone()}
                        title={answer.title.clone()}
                        html={answer.html.clone()}
                        scenario={answer.scenario.as_ref().map(|_| answer.id.clone())}
                    />
                } else if let Some(catalog) = &catalog {
                    { index(props, catalog) }
                } else {
                    <p role="status">{ ui.t.s(msg::LEARN_LOADING) }</p>
                }
            </div>
        </main>
    }
}

/// Scrolls to the start of each page and focuses it. Back in the index, it returns to the link of the last answer,
/// and in the illustrated article to the section that has opened the running `scenario`.
#[hook]
fn use_position(page: &LearnPage, query: &AttrValue, scenario: Option<String>, is_loaded: bool) {
    let previous = use_mut_ref(|| LearnPage::Index);
    use_effect_with((page.clone(), query.clone(), is_loaded), move |(page, query, _)| {
        let is_typing = dom::exists(":is(.search-field, .palette *):focus");
        let has_returned = match previous.replace(page.clone()) {
            _ if dom::exists("#deeper .segmented :focus") => true,
            _ if !is_typing && scenario.as_deref().is_some_and(article::return_to_section) => true,
            LearnPage::Answer(id) if query.is_empty() && !is_typing => {
                dom::focus(&format!(".learn-content [href='#learn={id}']"))
            }
            _ => false,
        };
        let start = if matches!(page, LearnPage::Answers | LearnPage::Incidents) {
            "#deeper"
        } else {
            ".learn-content"
        };
        if !has_returned {
            _ = is_typing || dom::focus(start);
            dom::scroll_to_top(start, None);
        }
    });
}

fn index(props @ Props { ui, page, query, course, .. }: &Props, catalog: &Ptr<Catalog>) -> Html {
    let t = ui.t;
    html! {
        <>
            if matches!(page, LearnPage::Answer(_)) {
                <p class="notice warning" role="alert">{ t.s(msg::LEARN_UNKNOWN) }</p>
            }
            <h2
                class="visually-hidden"
            >
                { t.s(msg::LEARN_TITLE) }
            </h2>
            { course::back_button(ui) }
            { search_field(ui, query) }
            <search::Results ui={ui.clone()} {query} catalog={catalog.clone()} />
            { assignments::list(ui, course) }
            { course::essentials(ui, course, catalog) }
            { deeper(props, catalog) }
            { progress::section(ui, course) }
        </>
    }
}

/// Renders one of three lists: the other lessons, the incidents or the answers.
fn deeper(Props { ui, page, course, .. }: &Props, catalog: &Catalog) -> Html {
    let (t, view) = (ui.t, ui.dispatcher.clone());
    let lessons = |are_incidents: bool| {
        let is_listed = |l: &&Lesson| !l.is_essential && (l.track == Track::Incidents.id()) == are_incidents;
        let mut listed: Vec<_> = catalog.lessons.iter().filter(is_listed).collect();
        if are_incidents {
            listed.sort_by_cached_key(|incident| course.readiness(&incident.id));
        }
        listed
            .into_iter()
            .map(|lesson| (lesson.track.as_str(), course::item(ui, course, catalog, lesson)))
            .collect()
    };
    let answers = catalog.answers.iter().map(|answer| {
        let link = learn_link::to_answer(ui, &answer.id, answer.title.as_str().into());
        (answer.track.as_str(), html! { <li class="entry">{ link }</li> })
    });
    let (chosen, text, items) = match page {
        LearnPage::Index => (0, msg::COURSE_DEEPER_TEXT, lessons(false)),
        LearnPage::Incidents => (1, msg::COURSE_INCIDENTS, lessons(true)),
        LearnPage::Answers | LearnPage::Answer(_) => (2, msg::LEARN_INDEX_DESCRIPTION, answers.collect()),
    };
    let pages = [LearnPage::Index, LearnPage::Incidents, LearnPage::Answers];
    let names = [msg::LESSON_TITLE, msg::COURSE_TRACK_INCIDENTS, msg::LEARN_QUESTIONS];
    html! {
        <section>
            <div class="learn-section" id="deeper" tabindex="-1">
                <h3>{ t.s(msg::COURSE_DEEPER) }</h3>
                <p>{ t.s(text) }</p>
                <Seg
                    label={t.s(msg::COURSE_DEEPER)}
                    options={names.map(|name| AttrValue::from(t.s(name))).to_vec()}
                    {chosen}
                    choose={move |i: usize| view.dispatch(ViewAction::Learn(Some(pages[i].clone())))}
                />
            </div>
            { by_track(t, items) }
        </section>
    }
}

/// Renders list items, each with the ID of its track, under the names of the tracks.
fn by_track(t: T, items: Vec<(&str, Html)>) -> Html {
    let of =
        |track: Track| items.iter().filter(move |(id, _)| *id == track.id()).map(|(_, item)| item.clone());
    html! {
        <div class="learn-tracks">
            for track in Track::ALL.into_iter().filter(|track| of(*track).next().is_some()) {
                <section class="card" data-track={track.id()}>
                    <h4>{ t.s(terms::track(track)) }</h4>
                    <ul>{ for of(track) }</ul>
                </section>
            }
        </div>
    }
}
