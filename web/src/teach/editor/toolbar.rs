//! Chooses, creates, opens, downloads and deletes drafts.

use gloo::utils::window;
use web_sys::HtmlSelectElement;
use yew::prelude::*;

use super::Resources;
use crate::effects::drafts::{Drafts, DraftsAction};
use crate::state::page::FileIntent;
use crate::state::teach::names::{file_name, unused_id};
use crate::ui::{Icon, Ui, icon};
use i18n::{msg, say};

#[derive(Properties, PartialEq)]
pub(super) struct Props {
    pub ui: Ui,
    pub drafts: UseReducerHandle<Drafts>,
    pub resources: Resources,
    /// Shows the file chooser.
    pub open_file: Callback<MouseEvent>,
}

#[component(DraftBar)]
pub(super) fn draft_bar(Props { ui, drafts, resources, open_file }: &Props) -> Html {
    let (t, lang, tools) = (ui.t, ui.t.0.tag(), &resources.tools);
    // The templates, then the built-in lessons, each with its ID and title.
    let sources = use_memo(lang, |lang| {
        let all = tools.templates(lang).into_iter().chain(resources.lessons.iter().cloned());
        all.map(|text| (tools.heading(&text, lang), text)).collect::<Vec<_>>()
    });
    let templates = sources.len() - resources.lessons.len();
    let headings: Vec<_> = drafts.list.iter().map(|draft| tools.heading(&draft.text, lang)).collect();
    let (id, title) = headings.get(drafts.open).cloned().unwrap_or_default();
    let source = use_state(|| 0);

    // A copy gets its own ID, because progress and results are kept by ID.
    let create = {
        let built_in = sources[templates..].iter().map(|(heading, _)| heading);
        let taken: Vec<String> = headings.iter().chain(built_in).map(|(id, _)| id.clone()).collect();
        let (drafts, tools, ((id, _), text)) = (drafts.dispatcher(), tools.clone(), sources[*source].clone());
        move |_| {
            if let Some(exercise) = tools.parse(&text, lang) {
                drafts.dispatch(DraftsAction::Add(exercise.set("id", unused_id(&id, &taken))));
            }
        }
    };
    let text = drafts.current().map(|draft| draft.text.clone()).unwrap_or_default();
    let download = ui.on(FileIntent::SaveText(file_name(&id, ""), text));
    let dispatcher = drafts.dispatcher();
    let delete = move |_| {
        if window().confirm_with_message(&say!(t, msg::EXERCISE_DELETE_CONFIRM, title)) == Ok(true) {
            dispatcher.dispatch(DraftsAction::Delete);
        }
    };
    let index = |e: Event| e.target_unchecked_into::<HtmlSelectElement>().selected_index() as usize;
    let option = |selected: bool, index: usize, (id, title): &(String, String)| {
        let label = if title.is_empty() { t.s(msg::EXERCISE_UNTITLED) } else { title };
        html! {
            <option key={format!("{index}-{selected}")} value={id.clone()} {selected}>
                { format!("{label} ({id})") }
            </option>
        }
    };
    let group = |range: std::ops::Range<usize>| {
        range.map(|i| option(i == *source, i, &sources[i].0)).collect::<Html>()
    };
    let (dispatcher, setter) = (drafts.dispatcher(), source.setter());
    html! {
        <div class="card-head draft-bar">
            <label class="row">
                { t.s(msg::EXERCISE_DRAFT) }
                <select
                    autocomplete="off"
                    class="pick"
                    data-do="draft"
                    onchange={move |e| dispatcher.dispatch(DraftsAction::Open(index(e)))}
                >
                    { for headings.iter().enumerate().map(|(i, heading)| option(i == drafts.open, i, heading)) }
                </select>
            </label>
            <button
                class="button quiet"
                data-do="download-draft"
                aria-label={t.s(msg::EXERCISE_DOWNLOAD)}
                title={t.s(msg::EXERCISE_DOWNLOAD)}
                onclick={download}
            >
                { icon(Icon::Download) }
            </button>
            <button
                class="button quiet"
                data-do="delete-draft"
                aria-label={t.s(msg::EXERCISE_DELETE)}
                title={t.s(msg::EXERCISE_DELETE)}
                onclick={delete}
            >
                { icon(Icon::Trash) }
            </button>
            <span class="spacer" />
            <label class="row">
                { t.s(msg::EXERCISE_FROM) }
                <select
                    autocomplete="off"
                    class="pick"
                    data-do="draft-source"
                    onchange={move |e| setter.set(index(e))}
                >
                    <optgroup label={t.s(msg::EXERCISE_TEMPLATES)}>{ group(0..templates) }</optgroup>
                    <optgroup label={t.s(msg::EXERCISE_BUILT_IN)}>
                        { group(templates..sources.len()) }
                    </optgroup>
                </select>
            </label>
            <button class="button small" data-do="new-draft" onclick={create}>
                { t.s(msg::EXERCISE_NEW) }
            </button>
            <button class="button small" data-do="open-exercise" onclick={open_file}>
                { t.s(msg::EXERCISE_OPEN) }
            </button>
        </div>
    }
}
