//! Links to Learn, its lessons and its scenarios. They have real addresses, so they also open in a new tab.

use i18n::msg;
use yew::prelude::*;

use crate::host::learn::use_catalog;
use crate::state::learn::{Launch, LearnPage};
use crate::state::view::ViewAction;
use crate::store::Dispatcher;
use crate::ui::Ui;

/// Dispatches an action in place of following a link, unless a modifier key asks for another tab or window.
pub fn follow(view: &Dispatcher, click: &MouseEvent, action: ViewAction) {
    if !(click.ctrl_key() || click.meta_key() || click.shift_key()) {
        click.prevent_default();
        view.dispatch(action);
    }
}

/// Renders a link to a page of Learn. From an embedded view, it opens a new tab.
pub fn to_page(ui: &Ui, page: LearnPage, content: Html) -> Html {
    let (ui, href) = (ui.clone(), format!("#learn={}", page.param()));
    if crate::host::embedded() {
        let href = format!("{}{href}&lang={}", crate::host::place(), ui.t.0.tag());
        return html! { <a class="link" {href} target="_blank">{ content }</a> };
    }
    let onclick = move |click| follow(&ui.dispatcher, &click, ViewAction::Learn(Some(page.clone())));
    html! { <a class="link" {href} {onclick}>{ content }</a> }
}

/// Renders a link to an answer.
pub fn to_answer(ui: &Ui, id: &str, content: Html) -> Html {
    to_page(ui, LearnPage::Answer(id.to_owned()), content)
}

/// Renders a link that starts a built-in lesson or challenge.
pub fn to_lesson(ui: &Ui, id: &str, content: Html) -> Html {
    let (ui, launch) = (ui.clone(), Launch::Lesson(id.to_owned()));
    let onclick = move |click| follow(&ui.dispatcher, &click, ViewAction::Launch(Some(launch.clone())));
    html! { <a href={format!("#lesson={id}")} data-lesson={id.to_owned()} {onclick}>{ content }</a> }
}

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    /// The ID of a built-in lesson.
    pub lesson: String,
}

/// Lists the answers that belong to a lesson.
#[component(LessonAnswers)]
pub fn lesson_answers(Props { ui, lesson }: &Props) -> Html {
    let catalog = use_catalog(ui.t.0, true);
    let Some(catalog) = catalog else { return Html::default() };
    html! {
        <>
            <h3 class="part-title">{ ui.t.s(msg::ARTICLE_RELATED) }</h3>
            <ul class="recap-answers">
                for answer in catalog.answers.iter().filter(|answer| answer.lessons.contains(lesson)) {
                    <li>{ to_answer(ui, &answer.id, answer.title.as_str().into()) }</li>
                }
            </ul>
        </>
    }
}
