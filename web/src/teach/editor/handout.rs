//! Hands out drafts and built-in lessons as one assignment: a link, its QR code, or a file.

use std::rc::Rc;

use protocol::teach::exercises;
use web_sys::{HtmlDialogElement, HtmlInputElement};
use yew::prelude::*;

use super::Resources;
use super::fields::focus;
use super::worksheet::Print;
use crate::components::text_field::TextField;
use crate::effects::drafts::Drafts;
use crate::host;
use crate::host::exercise::Tools;
use crate::links::{self, presentation_embed_code};
use crate::state::learn::course::Course;
use crate::state::page::{EditorIntent, FileIntent};
use crate::state::ptr::Ptr;
use crate::state::teach::editor::Editor;
use crate::state::teach::library::LibraryChange;
use crate::state::teach::links::is_loopback;
use crate::state::teach::names::file_name;
use crate::ui::Ui;
use i18n::{Msg, T, msg, num, say, terms};

/// Mail and chat programs may cut a link with more characters than this.
const LONG_LINK: usize = 8000;

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub ui: Ui,
    pub drafts: Drafts,
    pub resources: Resources,
    pub editor: Ptr<Editor>,
    /// Whether this browser has stored the teacher's copies.
    pub is_kept: bool,
    pub onclose: Callback<()>,
}

/// An exercise that can be chosen.
#[derive(Clone)]
struct Item {
    id: String,
    title: String,
    text: String,
    is_draft: bool,
}

#[derive(Clone, PartialEq)]
struct Choice {
    /// The indexes of the items, in the order in which they were chosen.
    items: Vec<usize>,
    solutions: bool,
    hints: bool,
}

#[derive(PartialEq)]
struct Assignment {
    /// The stem of its file names.
    name: String,
    link: String,
    qr_code: Option<String>,
    /// The teacher's copy, compressed for a link that presents it, if it is one exercise.
    presented: Option<String>,
    learners_copy: String,
    teachers_copy: String,
}

/// Why an assignment was refused: a sentence, and the engine's message.
type Refusal = (String, String);

/// Packs the items into a link, unless one of the drafts among them has a problem.
async fn prepare(
    t: T,
    tools: Tools,
    items: Vec<Item>,
    choice: &Choice,
    problems: &[Option<String>],
) -> Result<Assignment, Refusal> {
    let (mut learners, mut teachers, mut problems) = (Vec::new(), Vec::new(), problems.iter().cloned());
    for (index, item) in items.iter().enumerate() {
        let invalid = |reason| (say!(t, msg::HANDOUT_INVALID, title = item.title), reason);
        if item.is_draft
            && let Some(problem) = problems.next().flatten()
        {
            return Err(invalid(problem));
        }
        if items[..index].iter().any(|other| other.id == item.id) {
            return Err((say!(t, msg::HANDOUT_DUPLICATE, id = item.id), String::new()));
        }
        let exercise = tools.parse(&item.text, t.0.tag()).ok_or_else(|| invalid(String::new()))?;
        learners.push(exercise.handout(choice.solutions, choice.hints));
        teachers.extend(exercises(&item.text).into_iter().map(|(_, text)| format!("{}\n", text.trim_end())));
    }
    let learners_copy = learners.join("---\n");
    let pack = async |text: &str| {
        let packed = wasm_bindgen_futures::JsFuture::from(host::pack(text)).await.ok();
        let unavailable = (t.s(msg::NOTICE_SCRIPT_UNAVAILABLE).to_owned(), String::new());
        packed.and_then(|packed| packed.as_string()).ok_or(unavailable)
    };
    let link = format!("{}#pack={}", host::place(), pack(&learners_copy).await?);
    let presented = if let [only] = &teachers[..] { Some(pack(only).await?) } else { None };
    let name = if let [item] = &items[..] { item.id.clone() } else { "assignment".into() };
    let teachers_copy = teachers.join("---\n");
    Ok(Assignment {
        name,
        qr_code: tools.qr_code(&link).filter(|_| host::has_links()),
        link,
        presented,
        learners_copy,
        teachers_copy,
    })
}

#[component(Handout)]
pub(super) fn handout(Props { ui, drafts, resources, editor, is_kept, onclose }: &Props) -> Html {
    let (t, tools, node) = (ui.t, &resources.tools, use_node_ref());
    use_effect_with(node.clone(), |node| {
        _ = node.cast::<HtmlDialogElement>().map(|dialog| dialog.show_modal())
    });
    let items = use_memo((), |()| {
        let own = drafts.list.iter().map(|draft| (&draft.text, true));
        let item = |(text, is_draft): (&String, bool)| {
            let (id, title) = tools.heading(text, t.0.tag());
            let title = if title.is_empty() { t.s(msg::EXERCISE_UNTITLED).into() } else { title };
            Item { id, title, text: text.clone(), is_draft }
        };
        own.chain(resources.lessons.iter().map(|text| (text, false))).map(item).collect::<Vec<_>>()
    });
    // The name of each group, and the indexes of its items. The course is in the order that a new learner sees.
    let groups = use_memo((), |()| {
        let (own, course) =
            (drafts.list.len(), Course { built_in: resources.lessons.clone(), ..Course::default() });
        let mut groups: Vec<(Msg, Vec<usize>)> = vec![(msg::EXERCISE_DRAFTS, (0..own).collect())];
        for (track, files) in course.sections() {
            let name = track.map_or(msg::COURSE_ESSENTIALS, terms::track);
            groups.push((name, files.iter().map(|file| own + file).collect()));
        }
        groups
    });
    let choice = use_state(|| Choice { items: vec![drafts.open], solutions: false, hints: true });
    // The choice that was submitted last, and its outcome once there is one.
    let submitted = use_state(|| None::<(Choice, Option<Result<Rc<Assignment>, Refusal>>)>);
    let outcome = submitted.as_ref().filter(|(of, _)| *of == *choice).map(|(_, outcome)| outcome.as_ref());
    let busy = matches!(*submitted, Some((_, None)));

    let chosen = |choice: &Choice| choice.items.iter().map(|index| items[*index].clone()).collect::<Vec<_>>();
    let create = {
        let drafts = chosen(&choice).into_iter().filter(|item| item.is_draft).map(|item| item.text);
        let (check, choice, submitted) =
            (ui.on(EditorIntent::CheckHandout(drafts.collect())), (*choice).clone(), submitted.setter());
        move |_| {
            if !busy {
                check.emit(());
                submitted.set(Some((choice.clone(), None)));
            }
        }
    };
    use_effect_with(editor.handout_problems.clone(), {
        let waiting = submitted.as_ref().filter(|_| busy).map(|(choice, _)| (chosen(choice), choice.clone()));
        let (ui, submitted, tools) = (ui.clone(), submitted.setter(), tools.clone());
        move |problems| {
            let Some(((items, choice), problems)) = waiting.zip(problems.clone()) else { return };
            wasm_bindgen_futures::spawn_local(async move {
                let outcome = prepare(t, tools, items, &choice, &problems).await;
                if let Ok(assignment) = &outcome {
                    ui.dispatch(EditorIntent::Library(LibraryChange::Add(assignment.teachers_copy.clone())));
                }
                focus(".handout .button.primary".into());
                submitted.set(Some((choice, Some(outcome.map(Rc::new)))));
            });
        }
    });
    let checkbox = |name: String, label: Html, checked: bool, toggled: Choice| {
        let choice = choice.setter();
        html! {
            <label class="row">
                <input
                    type="checkbox"
                    data-choose={name}
                    {checked}
                    onchange={move |_| choice.set(toggled.clone())}
                />
                { label }
            </label>
        }
    };
    let item = |(index, item): (usize, &Item)| {
        let (mut toggled, position) =
            ((*choice).clone(), choice.items.iter().position(|other| *other == index));
        match position {
            Some(position) => _ = toggled.items.remove(position),
            None => toggled.items.push(index),
        }
        let order = position.filter(|_| choice.items.len() > 1).map(|position| position + 1);
        let label = html! {
            <>
                <span class="spacer">
                    <bdi>{ &item.title }</bdi>
                    { " " }
                    <code class="ink2">{ &item.id }</code>
                </span>
                <b>{ order }</b>
            </>
        };
        checkbox(item.id.clone(), label, position.is_some(), toggled)
    };
    let group = |(name, indexes): &(Msg, Vec<usize>)| {
        html! {
            <fieldset>
                <legend>{ t.s(*name) }</legend>
                { for indexes.iter().map(|index| item((*index, &items[*index]))) }
            </fieldset>
        }
    };
    let dialog = node.clone();
    let close = move |_| dialog.cast::<HtmlDialogElement>().iter().for_each(HtmlDialogElement::close);
    let toggled_hints = Choice { hints: !choice.hints, ..(*choice).clone() };
    let toggled_solutions = Choice { solutions: !choice.solutions, ..(*choice).clone() };
    let unchecked =
        chosen(&choice).into_iter().filter(|item| item.is_draft && !editor.passed.contains(&item.text));
    let solutions_label = t.s(msg::HANDOUT_SOLUTIONS).into();
    html! {
        <dialog
            class="file-dialog handout"
            ref={node}
            aria-labelledby="handout-title"
            onclose={onclose.reform(|_| ())}
        >
            <h2 id="handout-title">{ t.s(msg::HANDOUT_OPEN) }</h2>
            for item in unchecked {
                <p class="warn" data-cell="unchecked">
                    { say!(t, msg::HANDOUT_UNCHECKED, title = item.title) }
                </p>
            }
            if let Some(Some(Ok(assignment))) = outcome {
                <Links ui={ui.clone()} assignment={assignment.clone()} is_kept={*is_kept} />
                <Print
                    ui={ui.clone()}
                    assignment={assignment.teachers_copy.clone()}
                    sheet={editor.sheet.clone()}
                />
            } else {
                <p class="ink2">{ t.s(msg::HANDOUT_CHOOSE) }</p>
                <div class="tile handout-items scroll">{ for groups.iter().map(group) }</div>
                { checkbox("with-hints".into(), t.s(msg::HANDOUT_HINTS).into(), choice.hints, toggled_hints) }
                { checkbox("with-solutions".into(), solutions_label, choice.solutions, toggled_solutions) }
                if let Some(Some(Err((sentence, reason)))) = outcome {
                    <p class="err" role="alert">{ sentence }{ " " }<code lang="en">{ reason }</code></p>
                }
            }
            <div class="dialog-buttons">
                <span role="status">if busy { { t.s(msg::HANDOUT_PREPARING) } }</span>
                <button class="button" data-do="close-handout" onclick={close}>
                    { t.s(msg::PANEL_CLOSE) }
                </button>
                if !matches!(outcome, Some(Some(Ok(_)))) {
                    <button
                        class="button primary"
                        data-do="create-handout"
                        disabled={choice.items.is_empty()}
                        onclick={create}
                    >
                        { t.s(if host::has_links() { msg::HANDOUT_CREATE } else { msg::HANDOUT_CREATE_FILE }) }
                    </button>
                }
            </div>
        </dialog>
    }
}

#[derive(Properties, PartialEq)]
struct LinksProps {
    ui: Ui,
    assignment: Rc<Assignment>,
    is_kept: bool,
}

#[component(Links)]
fn links(LinksProps { ui, assignment, is_kept }: &LinksProps) -> Html {
    let Assignment { name, link, qr_code, presented, learners_copy, teachers_copy } = &**assignment;
    let (t, has_links) = (ui.t, host::has_links());
    // The button that was used last.
    let copied = use_state(|| "");
    let copy = |action: &'static str, label, text: String| {
        let setter = copied.setter();
        let onclick = move |_| {
            let setter = setter.clone();
            host::then(host::copy(&text), move |_| setter.set(action));
        };
        html! {
            <>
                <button
                    class={classes!("button", "small", (action == "copy-link").then_some("primary"))}
                    data-do={action}
                    {onclick}
                >
                    { t.s(label) }
                </button>
                <span role="status">if *copied == action { { t.s(msg::HANDOUT_COPIED) } }</span>
            </>
        }
    };
    let is_local = is_loopback(&gloo::utils::window().location().hostname().unwrap_or_default());
    let download = |suffix, text: &String| ui.on(FileIntent::SaveText(file_name(name, suffix), text.clone()));
    html! {
        <div class="handout-links">
            <div>
                if has_links {
                    <label class="field">
                        <span>{ t.s(msg::HANDOUT_LINK) }</span>
                        <TextField>
                            <input
                                class="mono"
                                data-cell="handout-link"
                                readonly=true
                                value={link.clone()}
                                onfocus={|e: FocusEvent| e.target_unchecked_into::<HtmlInputElement>().select()}
                            />
                        </TextField>
                    </label>
                } else {
                    <p>{ t.s(msg::HANDOUT_FILE_TEXT) }</p>
                }
                <p class="row wrap">
                    if has_links { { copy("copy-link", msg::HANDOUT_COPY, link.clone()) } }
                    <button
                        class={classes!("button", "small", (!has_links).then_some("primary"))}
                        data-do="download-handout"
                        onclick={download("", learners_copy)}
                    >
                        { t.s(msg::HANDOUT_FILE) }
                    </button>
                </p>
                if has_links && is_local {
                    <p class="warn" data-cell="loopback">{ t.s(msg::HANDOUT_LOOPBACK) }</p>
                }
                if has_links && link.len() > LONG_LINK {
                    <p class="warn">{ say!(t, msg::HANDOUT_LONG, n = num(link.len() as u64)) }</p>
                } else if has_links && qr_code.is_none() {
                    <p class="ink2">{ t.s(msg::HANDOUT_NO_QR) }</p>
                }
                if *is_kept {
                    <p>{ t.s(msg::HANDOUT_KEPT) }</p>
                } else {
                    <p class="err">{ t.s(msg::HANDOUT_UNSAVED) }</p>
                }
                <p>
                    <button
                        class="button small"
                        data-do="download-teachers-copy"
                        onclick={download("-teacher", teachers_copy)}
                    >
                        { t.s(msg::HANDOUT_TEACHER) }
                    </button>
                </p>
                if let Some(packed) = presented.as_ref().filter(|_| has_links) {
                    <p>{ t.s(msg::HANDOUT_PRESENTED) }</p>
                    <p class="row wrap">
                        { copy("copy-presentation", msg::HANDOUT_PRESENTED_LINK, links::presentation_link(packed)) }
                        { copy("copy-embed", msg::HANDOUT_PRESENTED_EMBED, presentation_embed_code(packed, t.0)) }
                    </p>
                }
            </div>
            if let Some(image) = qr_code {
                <img data-cell="qr-code" src={image.clone()} alt={t.s(msg::HANDOUT_QR)} />
            }
        </div>
    }
}
