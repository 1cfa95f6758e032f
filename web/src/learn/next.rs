//! What Learn says once the essentials are finished: a lesson, an incident and the playground to go on with.

use i18n::{msg, say};
use yew::prelude::*;

use super::course::title;
use crate::state::learn::Launch;
use crate::state::learn::catalog::{Catalog, Lesson};
use crate::state::learn::course::{Course, Standing};
use crate::state::learn::readiness::Suggestions;
use crate::state::page::ClusterIntent;
use crate::state::view::ViewAction;
use crate::ui::{Icon, Ui, icon};

/// Renders the heading, a link to each of the `essentials`, and the suggestions.
pub fn summary(ui: &Ui, course: &Course, catalog: &Catalog, essentials: &[&Lesson]) -> Html {
    let t = ui.t;
    let Suggestions { lesson, incident } = course.suggestions();
    let [lesson, incident] =
        [lesson, incident].map(|id| catalog.lessons.iter().find(|it| Some(&*it.id) == id));
    let start = |of: &Lesson| ui.on(ViewAction::Launch(Some(Launch::Lesson(of.id.clone()))));
    let lesson = lesson.map(|it| {
        let is_new = course.standing_of(&it.id) == Some(Standing::New);
        let kind = say!(t, msg::COURSE_NEXT_LESSON, n = it.minutes);
        let label = if is_new { msg::COURSE_START } else { msg::LESSON_ON };
        ("next-lesson", Icon::GraduationCap, kind, &*it.summary, &*it.title, label, start(it))
    });
    let incident = incident.map(|it| {
        let (kind, text) = (t.s(msg::COURSE_NEXT_INCIDENT).into(), t.s(msg::COURSE_NEXT_INCIDENT_TEXT));
        ("next-incident", Icon::Siren, kind, &*it.summary, text, msg::COURSE_NEXT_INCIDENT_START, start(it))
    });
    let playground = (
        "next-playground",
        Icon::FlaskConical,
        t.s(msg::PLACE_PLAYGROUND).into(),
        t.s(msg::COURSE_NEXT_PLAYGROUND),
        t.s(msg::COURSE_NEXT_PLAYGROUND_TEXT),
        msg::COURSE_NEXT_PLAYGROUND_OPEN,
        ui.on(ClusterIntent::OpenPlayground),
    );
    let tiles = [lesson, incident, Some(playground)].into_iter().flatten().enumerate();
    html! {
        <>
            <div class="learn-section">
                <h3 class="learn-title">
                    { t.s(msg::COURSE_ESSENTIALS_FINISHED) }
                    { " " }
                    <span>{ t.s(msg::COURSE_NEXT) }</span>
                </h3>
            </div>
            <ul class="plain essentials-done">
                for lesson in essentials {
                    <li>
                        if course.standing_of(&lesson.id) == Some(Standing::Finished) {
                            { icon(Icon::CircleCheck) }
                        }
                        { title(ui, course, lesson) }
                    </li>
                }
            </ul>
            <ul class="plain essentials">
                for (index, (name, sign, kind, heading, text, label, onclick)) in tiles {
                    <li class="tile suggestion">
                        { icon(sign) }
                        <span class="label">{ kind }</span>
                        <h4>{ heading }</h4>
                        <p>{ text }</p>
                        <button
                            class={classes!("button", (index == 0 && !ui.in_lesson()).then_some("primary"))}
                            data-do={name}
                            aria-label={format!("{}: {heading}", t.s(label))}
                            {onclick}
                        >
                            { t.s(label) }
                        </button>
                    </li>
                }
            </ul>
        </>
    }
}
