//! The modal dialog for a [`Prompt`]. It is always mounted, so it also completes downloads.

use protocol::query::{FileQuery, FilesQuery, SnapshotFileQuery};
use web_sys::HtmlDialogElement;
use yew::prelude::*;

use super::name_form::NameForm;
use crate::effects::query::{QueryState, use_query};
use crate::state::components::files::FilesAction;
use crate::state::components::files::rules::{
    HOME, OpenError, Taken, check_name, file_name, join, unused_name,
};
use crate::state::components::files::{Download, Prompt};
use crate::state::page::FileIntent;
use crate::state::view::View;
use crate::store::Handle;
use crate::ui::Ui;
use i18n::{Msg, T, msg, say, size, vars};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub view: Handle<View>,
}

#[component(FileDialog)]
pub fn file_dialog(Props { ui, view }: &Props) -> Html {
    let (file, snapshot) = match view.files.download.clone() {
        Some(Download::File(path)) => (Some(FileQuery { path }), None),
        Some(Download::Snapshot(member)) => (None, Some(SnapshotFileQuery { member })),
        None => (None, None),
    };
    let (file, snapshot) = (use_query(file), use_query(snapshot));
    let download = if file == QueryState::Loading { snapshot } else { file };
    use_effect_with(download, {
        let ui = ui.clone();
        move |file| ui.dispatch(FileIntent::FinishDownload(file.clone()))
    });

    let folder = view.listed_folder().unwrap_or(HOME);
    let entries = use_query(view.listed_folder().map(|dir| FilesQuery { dir: dir.into() })).found();
    let taken = entries.map(|entries| view.taken_names(&entries));
    let importable = match (&view.files.prompt, &taken) {
        (Some(Prompt::Import { name, text }), Some(taken)) if check_name(name, taken).is_ok() => {
            Some((join(folder, name), text.clone()))
        }
        _ => None,
    };
    let content = view
        .files
        .prompt
        .as_ref()
        .filter(|_| importable.is_none())
        .and_then(|prompt| content(ui, prompt, folder, taken));
    use_effect_with(importable, {
        let ui = ui.clone();
        move |importable| {
            if let Some((path, text)) = importable {
                ui.dispatch(FileIntent::Create(path.clone(), text.clone()));
            }
        }
    });

    let node = use_node_ref();
    use_effect_with((node.clone(), content.is_some()), |(node, open)| {
        match node.cast::<HtmlDialogElement>() {
            Some(dialog) if *open => _ = dialog.show_modal(),
            Some(dialog) => dialog.close(),
            None => {}
        }
    });
    use_effect_with((view.files.focus.filter(|_| content.is_none()), ui.clone()), |(selector, ui)| {
        // The dialog must have closed, because that returns the focus to where it was.
        if let Some(selector) = selector {
            crate::dom::focus(selector);
            ui.dispatch(FilesAction::Focus(None));
        }
    });
    html! {
        <dialog
            class="file-dialog"
            ref={node}
            aria-labelledby="file-title"
            aria-describedby="file-message"
            oncancel={ui.on(FilesAction::Prompt(None))}
        >
            if let Some((title, body)) = content { <h2 id="file-title">{ title }</h2>{ body } }
        </dialog>
    }
}

/// Returns the dialog's title and body, or `None` while the names in `folder` are needed but not yet known.
fn content(ui: &Ui, prompt: &Prompt, folder: &str, taken: Option<Vec<Taken>>) -> Option<(String, Html)> {
    let t = ui.t;
    let named = |key: Msg<vars::Name>, name: &str| say!(t, key, name);
    let oncancel = ui.on(FilesAction::Prompt(None));
    let (ui, folder) = (ui.clone(), folder.to_owned());
    Some(match prompt.clone() {
        Prompt::New => {
            let (initial, taken) = (unused_name(taken.as_ref()?), taken?);
            let onsubmit =
                move |name: String| ui.dispatch(FileIntent::Create(join(&folder, &name), "".into()));
            (
                t.s(msg::FILES_NEW_TITLE).into(),
                html! {
                    <NameForm
                        key="new"
                        {t}
                        {initial}
                        {taken}
                        submit_label={t.s(msg::FILES_CREATE)}
                        {onsubmit}
                        {oncancel}
                    />
                },
            )
        }
        Prompt::Import { name, text } => {
            let onsubmit =
                move |name: String| ui.dispatch(FileIntent::Create(join(&folder, &name), text.clone()));
            let form = html! {
                <NameForm
                    key={name.clone()}
                    {t}
                    initial={name.clone()}
                    taken={taken?}
                    submit_label={t.s(msg::FILES_OPEN)}
                    can_replace=true
                    {onsubmit}
                    {oncancel}
                />
            };
            (named(msg::FILES_OPEN_TITLE, &name), form)
        }
        Prompt::ContainsKeys { target, upload } => {
            let (name, onclick) = (upload.name.clone(), ui.on(FileIntent::ConfirmUpload(target, upload)));
            // A modal dialog focuses its first button, which makes Cancel the default.
            let body = html! {
                <>
                    <div id="file-message">
                        <p>{ t.s(msg::FILES_KEYS_TEXT) }</p>
                        <p>{ t.s(msg::FILES_KEYS_INSTEAD) }</p>
                    </div>
                    <div class="dialog-buttons">
                        <button class="button" onclick={oncancel}>{ t.s(msg::FILES_CANCEL) }</button>
                        <button class="button" {onclick}>{ t.s(msg::FILES_KEYS_CONFIRM) }</button>
                    </div>
                </>
            };
            (named(msg::FILES_KEYS_TITLE, &name), body)
        }
        Prompt::Rename { path } => {
            let (initial, mut taken) = (file_name(&path).to_owned(), taken?);
            taken.retain(|taken| taken.name != initial);
            let title = named(msg::FILES_RENAME_LABEL, &initial);
            let onsubmit =
                move |name: String| ui.dispatch(FileIntent::Rename(path.clone(), join(&folder, &name)));
            (
                title,
                html! {
                    <NameForm
                        key="rename"
                        {t}
                        {initial}
                        {taken}
                        submit_label={t.s(msg::FILES_RENAME)}
                        {onsubmit}
                        {oncancel}
                    />
                },
            )
        }
        Prompt::Delete { path } => {
            let title = named(msg::FILES_DELETE_LABEL, file_name(&path));
            let body = html! {
                <>
                    <p id="file-message">{ t.s(msg::FILES_DELETE_TEXT) }</p>
                    <div class="dialog-buttons">
                        <button class="button" onclick={oncancel}>{ t.s(msg::FILES_CANCEL) }</button>
                        <button class="button" onclick={ui.on(FileIntent::Delete(path))}>
                            { t.s(msg::FILES_DELETE) }
                        </button>
                    </div>
                </>
            };
            (title, body)
        }
        Prompt::CannotOpen { name, error } => {
            let body = html! {
                <>
                    <p id="file-message">{ error_message(t, name, error) }</p>
                    <div class="dialog-buttons">
                        <button class="button" onclick={oncancel}>{ t.s(msg::PANEL_CLOSE) }</button>
                    </div>
                </>
            };
            (t.s(msg::FILES_ERROR_TITLE).into(), body)
        }
    })
}

fn error_message(t: T, name: String, error: OpenError) -> String {
    let key = match error {
        OpenError::Binary => msg::FILES_ERROR_BINARY,
        OpenError::Empty => msg::FILES_ERROR_EMPTY,
        OpenError::TooLarge { limit_mib } => {
            return say!(t, msg::FILES_ERROR_LARGE, name, limit = size((limit_mib as u64) << 20));
        }
        OpenError::Folder => msg::FILES_ERROR_FOLDER,
        OpenError::Unreadable => msg::FILES_ERROR_UNREADABLE,
        OpenError::Several => return t.s(msg::FILES_ERROR_SEVERAL).into(),
    };
    say!(t, key, name)
}
