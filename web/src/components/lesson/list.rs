//! The Lessons panel: the assignment, the course by track, and the learner's progress.

use protocol::lesson::{LessonSummary, Track};
use yew::prelude::*;

use super::name::save_form;
use super::text::{line, plain};
use crate::actions::{assignment, lesson, upload};
use crate::components::glossary::Glossary;
use crate::state::components::files::upload::Target;
use crate::state::components::lesson::assignment::Assignment;
use crate::state::components::lesson::course::{self, Course, LessonFiles, Standing, request};
use crate::ui::{Ui, icon};
use i18n::{T, msg, say, terms};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub course: Course,
}

/// A numbered lesson of the course or exercise of the assignment.
struct Entry<'a> {
    /// Empty for the tour.
    number: String,
    about: &'a LessonSummary,
    standing: Standing,
    begin: Callback<MouseEvent>,
    /// The challenge that ends it.
    challenge: Option<Box<Entry<'a>>>,
}

impl Entry<'_> {
    fn mark(&self) -> Html {
        if self.number.is_empty() { icon("run") } else { self.number.as_str().into() }
    }

    fn state(&self) -> &'static str {
        match self.standing {
            Standing::Finished => "finished",
            Standing::Started { .. } => "started",
            Standing::New => "new",
        }
    }

    fn status(&self, t: T) -> Option<String> {
        match self.standing {
            Standing::Finished => Some(t.s(msg::LESSON_FINISHED).into()),
            Standing::Started { step, of } => Some(say!(t, msg::LESSON_REACHED, all = of, n = step)),
            Standing::New => None,
        }
    }
}

/// Returns the summaries of `count` files once all have arrived, so that buttons do not move under the pointer. Their
/// requests are numbered from `first`. An invalid file has none.
fn summaries(course: &Course, first: u32, count: usize) -> Option<Vec<Option<&LessonSummary>>> {
    (first..).take(count).map(|request| Some(course.summaries.get(&request)?.as_ref().ok())).collect()
}

/// Returns the built-in lessons.
fn lessons(course: &Course) -> Option<Vec<Entry<'_>>> {
    let summaries = summaries(course, request::BUILT_IN, course.built_in.len())?;
    let entry = |index: usize, number: usize| {
        Some(Entry {
            number: if number == 0 { String::new() } else { number.to_string() },
            about: summaries[index]?,
            standing: course.built_in_standing(index),
            begin: Callback::from(move |_| lesson::begin_built_in(index, None)),
            challenge: None,
        })
    };
    let with_challenge = |(number, files): (usize, LessonFiles)| {
        let challenge = files.challenge.and_then(|index| entry(index, number)).map(Box::new);
        Some(Entry { challenge, ..entry(files.lesson, number)? })
    };
    Some(course::lessons(&course.built_in).into_iter().enumerate().filter_map(with_challenge).collect())
}

#[component(LessonList)]
pub fn lesson_list(props: &Props) -> Html {
    let Props { ui, course } = props;
    let t = ui.t;
    let mut skipped = 0;
    let section = |of: &Assignment| {
        skipped += of.exercises.len();
        assigned(props, of, skipped - of.exercises.len())
    };
    let assigned: Option<Html> = course.assignments.iter().map(section).collect();
    let loaded = assigned.zip(lessons(course)).filter(|(_, lessons)| !lessons.is_empty());
    let learner = course.learner.clone();
    html! {
        <div class="lesson-list">
            if let Some((assigned, lessons)) = &loaded {
                { assigned.clone() }
                { built_in(ui, lessons) }
            } else {
                <p class="lab" role="status">{ t.s(msg::LESSON_LOADING) }</p>
            }
            <div
                class="row gap wrap"
            >
                <button class="btn sm" onclick={upload::on_click(ui, Target::Exercise)} data-do="pick">
                    { t.s(msg::LESSON_FILE) }
                </button>
            </div>
            <p class="lab">{ t.s(msg::LESSON_CLUSTER) }</p>
            <h3>{ t.s(msg::LESSON_PROGRESS) }</h3>
            <p>{ t.s(msg::LESSON_PROGRESS_TEXT) }</p>
            <div
                class="row gap wrap"
                data-drop={upload::hint(ui, &Target::Progress)}
                ondrop={upload::on_drop(ui, Target::Progress)}
            >
                <button
                    class="btn sm"
                    onclick={move |_| lesson::export_progress(&learner)}
                    data-do="progress"
                >
                    { t.s(msg::LESSON_EXPORT) }
                </button>
                <button class="btn sm" onclick={upload::on_click(ui, Target::Progress)} data-do="progressed">
                    { t.s(msg::LESSON_IMPORT) }
                </button>
            </div>
            if let Some(n) = course.imported {
                <p class="lab" role="status" data-taken={n.to_string()}>{ say!(t, msg::LESSON_TAKEN, n) }</p>
            }
            <StartOver
                ui={ui.clone()}
            />
        </div>
    }
}

fn heading(t: T, title: &str, entries: &[Entry]) -> Html {
    let finished = entries.iter().filter(|entry| entry.state() == "finished").count();
    html! {
        <div class="row">
            <h3>{ title }</h3>
            <span class="sp" />
            <span class="lab" data-cell="finished">
                { say!(t, msg::COURSE_FINISHED, n = finished, all = entries.len()) }
            </span>
        </div>
    }
}

/// Renders an assignment that follows `skipped` exercises of others.
fn assigned(props: &Props, of: &Assignment, skipped: usize) -> Option<Html> {
    let (t, ui, started) = (props.ui.t, props.ui.clone(), of.clone());
    let begin = Callback::from(move |index| assignment::begin(&ui, &started, index, false));
    let entry = |(index, about): (usize, Option<_>)| {
        let (standing, begin) = (props.course.standing(skipped + index), begin.reform(move |_| index));
        Some(Entry { number: (index + 1).to_string(), about: about?, standing, begin, challenge: None })
    };
    let summaries = summaries(&props.course, request::ASSIGNMENT + skipped as u32, of.exercises.len())?;
    let entries: Vec<_> = summaries.into_iter().enumerate().filter_map(entry).collect();
    let (ui, removed) = (props.ui.clone(), of.exercises.clone());
    let onclick = move |_| assignment::change(&ui, |all| all.retain(|other| other.exercises != removed));
    Some(html! {
        <section class="assignment">
            { heading(t, t.s(msg::ASSIGNMENT_TITLE), &entries) }
            <ol class="plain lessons">{ for entries.iter().map(|entry| item(&props.ui, entry)) }</ol>
            { save_form(&props.ui, &props.course, Some((of, 0)), "assignment-") }
            <button class="l lab" data-do="assignment-remove" {onclick}>
                { t.s(msg::ASSIGNMENT_REMOVE) }
            </button>
        </section>
    })
}

/// Renders the map of the course, and then each track.
fn built_in(ui: &Ui, entries: &[Entry]) -> Html {
    let t = ui.t;
    let tracks = || {
        let of = |track| entries.iter().filter(move |entry| entry.about.track == Some(track));
        let named = move |track: Track| (track.id(), t.s(terms::track(track)), of(track));
        Track::ALL.into_iter().filter(move |track| of(*track).next().is_some()).map(named)
    };
    let node = |entry: &Entry| {
        let title = format!("{} {}", entry.number, plain(&entry.about.title)).trim().to_owned();
        let label = [title].into_iter().chain(entry.status(t)).collect::<Vec<_>>().join(" · ");
        html! {
            <button
                class="lesson-number"
                data-state={entry.state()}
                title={label.clone()}
                aria-label={label}
                onclick={entry.begin.clone()}
            >
                { entry.mark() }
            </button>
        }
    };
    html! {
        <section class="course">
            { heading(t, t.s(msg::COURSE_TITLE), entries) }
            <dl class="course-map">
                { for tracks().map(|(id, name, entries)| html! {
                <div data-track={id}><dt>{ name }</dt><dd>{ for entries.map(node) }</dd></div>
            }) }
            </dl>
            <p>{ t.s(msg::LESSON_LIST_TEXT) }</p>
            { for tracks().map(|(id, name, entries)| html! {
                <section data-track={id}><h4>{ name }</h4>
                    if id == Track::Incidents.id() { <p class="lab">{ t.s(msg::COURSE_INCIDENTS) }</p> }
                    <ol class="plain lessons">{ for entries.map(|entry| item(ui, entry)) }</ol></section>
            }) }
        </section>
    }
}

fn item(ui: &Ui, entry: &Entry) -> Html {
    // A button cannot contain the glossary's buttons.
    let (t, about, glossary) = (ui.t, entry.about, Glossary::default());
    let n = about.minutes + entry.challenge.as_ref().map_or(0, |challenge| challenge.about.minutes);
    let minutes = (n > 0).then(|| say!(t, msg::LESSON_MINUTES, n));
    let details: Vec<String> = minutes.into_iter().chain(entry.status(t)).collect();
    html! {
        <li>
            <button type="button" onclick={entry.begin.clone()} data-lesson={about.id.clone()}>
                <span class="lesson-number" data-state={entry.state()}>{ entry.mark() }</span>
                <span class="lesson-about">
                    <b>{ line(ui, &glossary, &about.title) }</b>
                    if !about.question.is_empty() { <span>{ line(ui, &glossary, &about.question) }</span> }
                    if !details.is_empty() { <span class="lab">{ details.join(" · ") }</span> }
                </span>
            </button>
            if let Some(challenge) = &entry.challenge {
                <button
                    class="l to-challenge"
                    onclick={challenge.begin.clone()}
                    data-lesson={challenge.about.id.clone()}
                >
                    { t.s(msg::LESSON_CHALLENGE) }
                    { ": " }
                    { line(ui, &glossary, &challenge.about.title) }
                    if challenge.standing == Standing::Finished {
                        <span class="ok" aria-hidden="true">{ " ✓" }</span>
                        <span class="vh">{ " " }{ t.s(msg::LESSON_FINISHED) }</span>
                    }
                </button>
            }
        </li>
    }
}

#[derive(Properties, PartialEq)]
struct StartOverProps {
    ui: Ui,
}

/// Deletes the name and all progress after a confirmation, for the next learner at a shared computer.
#[component(StartOver)]
fn start_over(props: &StartOverProps) -> Html {
    let (t, ui) = (props.ui.t, props.ui.clone());
    let confirming = use_state(|| false);
    let (toggle, done) = (confirming.clone(), confirming.clone());
    let confirm = move |_| {
        done.set(false);
        lesson::start_over(&ui);
    };
    html! {
        <>
            <p>{ t.s(msg::COURSE_RESET_TEXT) }</p>
            <div class="row wrap">
                <button class="btn sm" data-do="start-over" onclick={move |_| toggle.set(!*toggle)}>
                    { t.s(if *confirming { msg::COURSE_RESET_CANCEL } else { msg::COURSE_RESET }) }
                </button>
                if *confirming {
                    <button class="btn sm strong" data-do="start-over-confirm" onclick={confirm}>
                        { t.s(msg::COURSE_RESET_CONFIRM) }
                    </button>
                }
            </div>
        </>
    }
}
