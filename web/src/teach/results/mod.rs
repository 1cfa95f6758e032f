//! Class results: shows the dropped result files by learner and by question.

mod detail;
mod gradebook;
mod table;

use std::rc::Rc;

use ::gradebook::table::csv;
use i18n::{Msg, msg, say};
use yew::prelude::*;

use super::library;
use crate::components::lesson::text::plain;
use crate::host::files;
use crate::state::page::FileIntent;
use crate::state::ptr::Ptr;
use crate::state::teach::class::{Class, classes};
use crate::state::teach::results::{Entry, Results, ResultsAction, gradebook, rows};
use crate::ui::{Icon, Seg, Ui, icon};

/// The steps that lead to results, which are shown until there are some.
const HOW_TO: [Msg; 3] = [msg::RESULTS_HOW_WRITE, msg::RESULTS_HOW_SOLVE, msg::RESULTS_HOW_DROP];

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub results: Ptr<Results>,
    pub narrow: bool,
    /// The tabs of the teacher's tools.
    pub children: Html,
}

#[component(ClassResults)]
pub fn class_results(props: &Props) -> Html {
    let (t, results) = (props.ui.t, &props.results);
    let entries = Rc::new(results.entries());
    let book = gradebook(&entries);
    let shows_book = results.shows_gradebook(&book);
    let classes = classes(&entries);
    let chosen = results
        .shown
        .as_ref()
        .and_then(|(id, digest)| classes.iter().position(|class| class.is(id, digest)))
        .unwrap_or(0);
    let class = classes.get(chosen).filter(|_| !shows_book);
    let selected = class
        .and_then(|class| class.entries.iter().find(|entry| Some(entry.id) == results.selected))
        .copied();
    let refused: Vec<&Entry> = entries.iter().filter(|entry| entry.grade.refused.is_some()).collect();
    let (graded, all) = results.progress();
    let (exported, ui) = (entries.clone(), props.ui.clone());
    let export = move |_| {
        let (name, text) = match shows_book {
            true => ("gradebook.csv", gradebook(&exported).csv()),
            false => ("results.csv", csv(&rows(&exported))),
        };
        // Without a byte order mark, Excel does not read the file as UTF-8.
        ui.dispatch(FileIntent::SaveText(name.into(), format!("\u{feff}{text}")));
    };
    let dispatcher = props.ui.dispatcher.clone();
    let choose = move |index| dispatcher.dispatch(ResultsAction::Gradebook(index == 0));
    let dispatcher = props.ui.dispatcher.clone();
    let ondrop = move |e: DragEvent| {
        let dispatcher = dispatcher.clone();
        files::read_class_drop(&e, move |files| dispatcher.dispatch(ResultsAction::Add(files)));
    };
    html! {
        <div class="class-results" data-drop={t.s(msg::DROP_RESULTS)} {ondrop}>
            <div class="teach-head">
                { props.children.clone() }
                <span class="spacer" />
                if !classes.is_empty() {
                    <button
                        class="button small"
                        data-do="print-results"
                        disabled={graded < all}
                        onclick={|_| _ = gloo::utils::window().print()}
                    >
                        { t.s(msg::PRINT_RESULTS) }
                    </button>
                }
                <button
                    class="button small primary"
                    data-do="export-csv"
                    disabled={all == 0 || graded < all}
                    onclick={export}
                >
                    { t.s(msg::RESULTS_EXPORT) }
                </button>
            </div>
            <div class="card results-main">
                { drop_area(props, refused.len()) }
                if !classes.is_empty() {
                    <div class="card-head">
                        <Seg
                            label={t.s(msg::TEACH_RESULTS)}
                            options={vec![t.s(msg::GRADEBOOK_TITLE).into(), t.s(msg::GRADEBOOK_ONE).into()]}
                            chosen={usize::from(!shows_book)}
                            {choose}
                        />
                        { class.map(|_| exercise_select(props, &classes, chosen)) }
                    </div>
                }
                <div
                    role="alert"
                >
                    if results.unsaved { <p class="err">{ t.s(msg::RESULTS_UNSAVED) }</p> }
                </div>
                <div class="scroll fill" tabindex="0" role="group" aria-label={t.s(msg::TEACH_RESULTS)}>
                    if shows_book {
                        { gradebook::render(props, &book, &entries) }
                    } else if let Some(class) = class {
                        { table::learners(props, class, selected) }
                        <ol class="print-only goal-legend">
                            for (.., text) in class.goals() { <li>{ plain(text) }</li> }
                        </ol>
                    }
                    if !refused.is_empty() { { table::refused(t, &refused) } }
                    if all == 0 {
                        <ol class="teach-steps">
                            for (n, key) in (1..).zip(HOW_TO) {
                                <li class="tile">
                                    <span class="task-mark" aria-hidden="true">{ n }</span>
                                    { t.s(key) }
                                </li>
                            }
                        </ol>
                    }
                    if let Some(class) = class.filter(|_| props.narrow) {
                        { detail::most_missed(props, class) }
                    }
                    { library::list(&props.ui, results, refused.iter().any(|entry| entry.needs_exercise)) }
                    <p class="pad ink2">{ t.s(msg::RESULTS_PROOF) }</p>
                </div>
            </div>
            if let Some(class) = class.filter(|_| !props.narrow) {
                <div
                    class="card results-side scroll"
                    tabindex="0"
                    role="group"
                    aria-label={t.s(msg::RESULTS_DETAILS)}
                >
                    { detail::most_missed(props, class) }
                    if let Some(entry) = selected {
                        { detail::learner(props, class, entry) }
                    } else {
                        <p class="pad ink2">{ t.s(msg::RESULTS_SELECT) }</p>
                    }
                </div>
            }
        </div>
    }
}

fn exercise_select(props: &Props, classes: &[Class], chosen: usize) -> Html {
    let keys: Vec<_> =
        classes.iter().map(|class| (class.outline.about.id.clone(), class.outline.digest.clone())).collect();
    let option = |(index, class): (usize, &Class)| {
        let (id, digest) = &keys[index];
        let has_versions = keys.iter().filter(|(other, _)| other == id).count() > 1;
        let version = if has_versions { format!(" #{}", &digest[..6]) } else { String::new() };
        html! {
            <option key={format!("{id}-{digest}-{}", index == chosen)} selected={index == chosen}>
                { format!("{}{version} ({})", plain(&class.outline.about.title), class.counted().count()) }
            </option>
        }
    };
    let options: Html = classes.iter().enumerate().map(option).collect();
    let dispatcher = props.ui.dispatcher.clone();
    let onchange = move |e: Event| {
        if let Some((id, digest)) =
            keys.get(e.target_unchecked_into::<web_sys::HtmlSelectElement>().selected_index() as usize)
        {
            dispatcher.dispatch(ResultsAction::Show(id.clone(), digest.clone()));
        }
    };
    html! {
        <select autocomplete="off" class="pick" aria-label={props.ui.t.s(msg::RESULTS_EXERCISE)} {onchange}>
            { options }
        </select>
    }
}

fn drop_area(Props { ui, results, .. }: &Props, refused: usize) -> Html {
    let t = ui.t;
    let choose = |folder: bool| {
        let dispatcher = ui.dispatcher.clone();
        move |_| {
            let dispatcher = dispatcher.clone();
            files::choose_class(folder, move |files| dispatcher.dispatch(ResultsAction::Add(files)));
        }
    };
    let (graded, all) = results.progress();
    let dispatcher = ui.dispatcher.clone();
    let clear = move |_| dispatcher.dispatch(ResultsAction::Clear);
    html! {
        <div class="drop-area">
            <span class="spacer">
                <b>{ t.s(msg::RESULTS_DROP) }</b>
                { " " }
                <span class="ink2">{ t.s(msg::RESULTS_PRIVATE) }</span>
            </span>
            <span role="status" data-cell="grading">
                if graded < all {
                    <progress max={all.to_string()} value={graded.to_string()} aria-hidden="true" />
                    { say!(t, msg::RESULTS_GRADING, all, n = graded) }
                } else if all > 0 {
                    <span class="ok">{ icon(Icon::Check) }{ say!(t, msg::RESULTS_GRADED, n = graded) }</span>
                    if refused > 0 {
                        <span class="bad">{ say!(t, msg::RESULTS_REFUSED_COUNT, n = refused) }</span>
                    }
                }
            </span>
            <button class="button small" data-do="choose-results" onclick={choose(false)}>
                { t.s(msg::RESULTS_CHOOSE) }
            </button>
            <button class="button small" data-do="choose-folder" onclick={choose(true)}>
                { t.s(msg::RESULTS_FOLDER) }
            </button>
            if all > 0 {
                <button class="button small" data-do="clear-results" onclick={clear}>
                    { t.s(msg::RESULTS_CLEAR) }
                </button>
            }
        </div>
    }
}
