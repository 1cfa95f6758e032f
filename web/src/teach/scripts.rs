//! The list of what can be presented.

use i18n::{Msg, msg, say};
use protocol::scenario::{Example, RaftScenario, ScenarioId};
use protocol::slides::Script;
use yew::prelude::*;

use crate::host::learn::use_catalog;
use crate::state::learn::catalog::{Answer, Catalog, Lesson};
use crate::state::page::SlideIntent;
use crate::state::teach::TeachTab;
use crate::state::view::ViewAction;
use crate::state::views::overview::example;
use crate::ui::{Icon, UiProps, icon};

#[component(Scripts)]
pub fn scripts(UiProps { ui }: &UiProps) -> Html {
    let (t, catalog) = (ui.t, use_catalog(ui.t.0, true));
    let exercise = |id: &String| ui.on(SlideIntent::StartLesson(id.clone()));
    let lesson = |Lesson { id, summary, title, minutes, challenge, .. }: &Lesson| {
        let minutes = minutes - challenge.as_ref().map_or(0, |challenge| challenge.minutes);
        html! {
            <li>
                <button data-present={id.clone()} onclick={exercise(id)}>
                    <b>{ summary }</b>
                    { " " }
                    <span class="label">{ say!(t, msg::LESSON_MINUTES, n = minutes) }</span>
                    <span class="question">{ title }</span>
                </button>
                if let Some(challenge) = challenge {
                    <button
                        class="link label"
                        data-present={challenge.id.clone()}
                        onclick={exercise(&challenge.id)}
                    >
                        { t.s(msg::LESSON_CHALLENGE) }
                        <span class="visually-hidden">{ ": " }{ &challenge.title }</span>
                    </button>
                }
            </li>
        }
    };
    let lessons = |catalog: &Catalog, is_essential| {
        catalog.lessons.iter().filter(|each| each.is_essential == is_essential).map(lesson).collect()
    };
    let item = |id: String, label: Html, script: Script| {
        let onclick = ui.on(SlideIntent::Start(script, TeachTab::Present));
        html! { <li><button data-present={id} {onclick}>{ label }</button></li> }
    };
    let scenario = |name: String, id, title: Msg, text: &str| {
        let label = html! { <><b>{ t.s(title) }</b><span class="question">{ text }</span></> };
        item(name, label, Script::Scenario { id, title: t.s(title).into(), text: text.into() })
    };
    let examples = Example::ALL.into_iter().map(|each| {
        let (title, text) = example::texts(each);
        scenario(format!("example-{}", each.name()), ScenarioId::Example(each), title, t.s(text))
    });
    let raft = RaftScenario::ALL.into_iter().map(|each| {
        scenario(
            format!("raft-{}", each.name()),
            ScenarioId::Raft(each),
            crate::state::scenario::title(each),
            "",
        )
    });
    let answer = |Answer { id, title, summary, scenario, repair, .. }: &Answer| {
        let scenario = repair.as_ref().or(scenario.as_ref())?.clone();
        let script = Script::Answer { question: title.clone(), summary: summary.clone(), scenario };
        Some(item(format!("answer-{id}"), title.into(), script))
    };
    let answers = |catalog: &Catalog| catalog.answers.iter().filter_map(answer).collect();
    let section = |title, picture, is_short: bool, items: Html| {
        html! {
            <section class="card">
                <h2>
                    { icon(picture) }
                    { t.s(title) }
                    if is_short { <span class="label">{ t.s(msg::PRESENT_SHORT) }</span> }
                </h2>
                <ul>{ items }</ul>
            </section>
        }
    };
    html! {
        <div class="scripts scroll fill">
            <p>
                { t.s(msg::PRESENT_INTRO) }
                { " " }
                <button class="link" onclick={ui.on(ViewAction::Teach(Some(TeachTab::Editor)))}>
                    { t.s(msg::PRESENT_OWN) }
                </button>
            </p>
            if let Some(catalog) = &catalog {
                { section(msg::PRESENT_FIRST_HOUR, Icon::GraduationCap, false, lessons(catalog, true)) }
                { section(msg::PRESENT_LESSONS, Icon::BookOpen, false, lessons(catalog, false)) }
                { section(msg::PRESENT_EXAMPLES, Icon::CirclePlay, true, examples.collect()) }
                { section(msg::VIEW_RAFT, Icon::Network, true, raft.collect()) }
                { section(msg::PRESENT_ANSWERS, Icon::CircleQuestionMark, true, answers(catalog)) }
            } else {
                <p role="status">{ t.s(msg::LEARN_LOADING) }</p>
            }
        </div>
    }
}
