//! The gradebook: a row for each learner, and a column for each exercise.

use gradebook::{Cell, Gradebook, Learner, Note, Verification};
use i18n::{T, msg, say};
use yew::prelude::*;

use super::Props;
use crate::state::teach::results::{Entry, ResultsAction};

fn note(t: T, note: &Note) -> String {
    match note {
        Note::SawSolution => t.s(msg::GRADEBOOK_NOTE_SOLUTION).into(),
        Note::Unverified(reason) => say!(t, msg::GRADEBOOK_NOTE_UNVERIFIED, reason),
        Note::Accepted => t.s(msg::GRADEBOOK_NOTE_ACCEPTED).into(),
        Note::MadeUnder(name) => say!(t, msg::GRADEBOOK_NOTE_RENAMED, name),
        Note::SameInputs(name) => say!(t, msg::GRADEBOOK_NOTE_COPY, name),
        Note::SimilarName(name) => say!(t, msg::GRADEBOOK_NOTE_SIMILAR, name),
        Note::SeveralResults => t.s(msg::GRADEBOOK_NOTE_SEVERAL).into(),
        Note::NoName => t.s(msg::GRADEBOOK_NOTE_NO_NAME).into(),
        Note::NotGraded => t.s(msg::GRADEBOOK_NOTE_REFUSED).into(),
        Note::Version(title, name) => say!(t, msg::GRADEBOOK_NOTE_VERSION, name, title),
    }
}

/// Renders a score as a button, whose `value` is the index of its result.
fn cell(t: T, cell: &Cell, entries: &[Entry]) -> Html {
    let (class, text) = match cell {
        Cell::Missing => ("dim-text", msg::GRADEBOOK_MISSING),
        Cell::NotStarted => ("dim-text", msg::GRADEBOOK_NOT_STARTED),
        Cell::NotGraded => ("warn", msg::GRADEBOOK_REFUSED),
        Cell::Scored(score) => {
            return html! {
                <td>
                    <button class="link" value={score.result.to_string()}>{ score.met }</button>
                    if score.shown > 0 {
                        <span class="dim-text">
                            { " " }
                            { say!(t, msg::GRADEBOOK_SHOWN, n = score.shown) }
                        </span>
                    }
                    if score.verification != Verification::Verified {
                        <span class="warn">{ " " }{ t.s(msg::RESULTS_UNVERIFIED) }</span>
                    }
                    if score.tries > score.answers {
                        <div class="label">
                            { say!(t, msg::GRADEBOOK_TRIES, n = score.answers, tries = score.tries) }
                        </div>
                    }
                    if let Some(better) = score.pending.filter(|pending| *pending != score.result) {
                        <div class="warn">
                            <button class="link" value={better.to_string()}>
                                { entries[better].graded().score() }
                            </button>
                            { " " }
                            { t.s(msg::RESULTS_UNVERIFIED) }
                        </div>
                    }
                </td>
            };
        }
    };
    html! { <td {class}>{ t.s(text) }</td> }
}

/// Renders the checkbox that accepts a learner's unverified results, if there are any.
fn acceptance(props: &Props, learner: &Learner, entries: &[Entry]) -> Option<Html> {
    let (t, dispatcher, checked) = (props.ui.t, props.ui.dispatcher.clone(), learner.acceptance()?);
    let digests: Vec<_> =
        learner.results.iter().filter_map(|index| entries[*index].marks.digest.clone()).collect();
    let label = say!(t, msg::GRADEBOOK_ACCEPT_LABEL, name = learner.name);
    let onchange = move |_| dispatcher.dispatch(ResultsAction::Accept(digests.clone(), !checked));
    Some(html! {
        <label class="row screen-only">
            <input type="checkbox" data-do="accept" aria-label={label} {checked} {onchange} />
            { t.s(msg::GRADEBOOK_ACCEPT) }
        </label>
    })
}

/// Renders the summary and the table. A click on a score opens its result, which is one of `entries`.
pub fn render(props: &Props, book: &Gradebook, entries: &std::rc::Rc<Vec<Entry>>) -> Html {
    let (t, dispatcher, opened) = (props.ui.t, props.ui.dispatcher.clone(), entries.clone());
    let onclick = move |click: MouseEvent| {
        let index =
            click.target_dyn_into::<web_sys::Element>().and_then(|e| e.get_attribute("value")?.parse().ok());
        if let Some(Entry { id, replay: Some((replay, _)), .. }) =
            index.and_then(|index: usize| opened.get(index))
        {
            dispatcher.dispatch(ResultsAction::Show(
                replay.outline.about.id.clone(),
                replay.outline.digest.clone(),
            ));
            dispatcher.dispatch(ResultsAction::Select(*id));
            crate::dom::focus("#region-main");
        }
    };
    let row = |learner: &Learner| {
        let notes: Vec<String> = learner.notes.iter().map(|each| note(t, each)).collect();
        html! {
            <tr>
                <th scope="row" title={learner.name.clone()}><bdi>{ &learner.name }</bdi></th>
                { for learner.cells.iter().map(|each| cell(t, each, entries)) }
                <td><span class="sum">{ learner.total() }</span>{ acceptance(props, learner, entries) }</td>
                <td class="warn notes">{ notes.join(" · ") }</td>
            </tr>
        }
    };
    html! {
        <>
            <p class="gradebook-summary">
                if let Some((n, percent)) = book.average() {
                    <b>{ say!(t, msg::GRADEBOOK_SUMMARY, n, percent) }</b>
                }
                if let Some((exercise, goal, n)) = book.most_stopped_at() {
                    { " " }
                    { say!(t, msg::GRADEBOOK_STOPPED, goal = goal + 1, n, title = exercise.title) }
                }
                if book.left_out() > 0 {
                    { " " }
                    <span class="warn">{ say!(t, msg::GRADEBOOK_LEFT_OUT, n = book.left_out()) }</span>
                }
            </p>
            <table class="grades gradebook" {onclick}>
                <thead>
                    <tr>
                        <th scope="col">{ t.s(msg::RESULTS_LEARNER) }</th>
                        for exercise in &book.exercises {
                            <th scope="col">{ format!("{} ({})", exercise.title, exercise.goals) }</th>
                        }
                        <th scope="col">{ say!(t, msg::GRADEBOOK_TOTAL, n = book.goals()) }</th>
                        <th scope="col">{ t.s(msg::GRADEBOOK_NOTES) }</th>
                    </tr>
                </thead>
                <tbody>{ for book.learners.iter().map(row) }</tbody>
            </table>
            <p class="pad ink2">{ t.s(msg::GRADEBOOK_TEXT) }</p>
        </>
    }
}
