//! The file list: one folder of the terminals' file system.

use protocol::query::{FileEntry, FilesQuery};
use yew::prelude::*;

use crate::components::upload;
use crate::effects::query::use_query;
use crate::state::components::files::FilesAction;
use crate::state::components::files::rules::{HOME, abbreviate, file_name, join, parent};
use crate::state::components::files::upload::UploadTarget;
use crate::state::components::files::{Prompt, samples};
use crate::state::page::FileIntent;
use crate::state::view::View;
use crate::store::Handle;
use crate::ui::{Icon, Ui, icon};
use i18n::{Msg, msg, num, say, vars};

/// Holds the static Pod manifests and the EncryptionConfiguration.
const CONTROL_PLANE: &str = "/etc/kubernetes";

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub view: Handle<View>,
}

#[component(FileList)]
pub fn file_list(props: &Props) -> Html {
    let (t, folder) = (props.ui.t, &props.view.files.folder);
    let entries = use_query(Some(FilesQuery { dir: folder.to_string() })).found();
    let browse = |folder: &str| props.ui.on(FilesAction::Browse(folder.into()));
    html! {
        <div class="file-list" role="group" aria-label={folder.clone()} tabindex="-1">
            <div class="row wrap">
                <button
                    class="button"
                    data-do="upload"
                    onclick={upload::on_click(&props.ui, UploadTarget::Editor)}
                >
                    { t.s(msg::FILES_UPLOAD) }
                </button>
                <button
                    class="button"
                    data-do="new-file"
                    onclick={props.ui.on(FilesAction::Prompt(Some(Prompt::New)))}
                >
                    { t.s(msg::FILES_NEW_TITLE) }
                </button>
            </div>
            <p class="label">{ t.s(msg::FILES_DROP) }</p>
            <div class="row wrap">
                <h3 class="mono" lang="en">{ folder }</h3>
                <span class="spacer" />
                <button class="link" onclick={browse(HOME)}>{ t.s(msg::FILES_HOME) }</button>
                <button class="link" onclick={browse(CONTROL_PLANE)} lang="en">{ CONTROL_PLANE }</button>
                if let Some(parent) = parent(folder) {
                    <button class="link" onclick={browse(parent)}>{ t.s(msg::FILES_UP) }</button>
                }
            </div>
            if let Some(entries) = &entries {
                if entries.is_empty() {
                    <p>{ t.s(msg::FILES_EMPTY) }</p>
                } else {
                    <ul class="plain">{ for entries.iter().map(|entry| row(props, entry)) }</ul>
                }
                if folder == HOME {
                    { missing_samples(props, entries) }
                }
            }
        </div>
    }
}

fn row(props: &Props, entry: &FileEntry) -> Html {
    let (t, path) = (props.ui.t, abbreviate(&entry.path));
    let name = file_name(&path);
    if entry.dir {
        let onclick = props.ui.on(FilesAction::Browse(path.clone()));
        return html! {
            <li key={name}>
                <button class="file-name" {onclick}><code lang="en">{ name }{ "/" }</code></button>
            </li>
        };
    }
    let description = match samples::all().find(|(sample, _)| path == join(HOME, sample)) {
        _ if props.view.unsaved_text(&path).is_some() => t.s(msg::EDITOR_UNSAVED).into(),
        Some((_, description)) => t.s(description).into(),
        None => say!(t, msg::BYTES, n = num(entry.size)),
    };
    let tool = |id: &'static str, picture, key: Msg<vars::Name>, onclick: Callback<MouseEvent>| {
        let label = say!(t, key, name);
        html! {
            <button class="button quiet" data-do={id} aria-label={label.clone()} title={label} {onclick}>
                { icon(picture) }
            </button>
        }
    };
    let ask = |prompt| props.ui.on(FilesAction::Prompt(Some(prompt)));
    let download = props.ui.on(FileIntent::Download(path.clone()));
    let rename =
        tool("rename", Icon::Pencil, msg::FILES_RENAME_LABEL, ask(Prompt::Rename { path: path.clone() }));
    let delete =
        tool("delete", Icon::Trash, msg::FILES_DELETE_LABEL, ask(Prompt::Delete { path: path.clone() }));
    html! {
        <li key={name}>
            { open_button(props, &path, description) }
            { rename }
            { tool("download", Icon::Download, msg::FILES_DOWNLOAD_LABEL, download) }
            { delete }
        </li>
    }
}

fn open_button(props: &Props, path: &str, description: String) -> Html {
    html! {
        <button
            class="file-name"
            aria-current={props.view.editor.doc.is_file(path).then_some("true")}
            onclick={props.ui.on(FileIntent::Open(path.into(), None))}
        >
            <code lang="en">{ file_name(path) }</code>
            { " " }
            <span class="label">{ description }</span>
        </button>
    }
}

/// Offers the samples that were deleted, or that a lesson's cluster never had.
fn missing_samples(props: &Props, entries: &[FileEntry]) -> Html {
    let t = props.ui.t;
    let missing: Vec<_> = samples::all()
        .filter(|(name, _)| entries.iter().all(|entry| file_name(&entry.path) != *name))
        .collect();
    html! {
        if !missing.is_empty() {
            <h3>{ t.s(msg::FILES_SAMPLES) }</h3>
            <ul class="plain">
                for (name, description) in missing {
                    <li>{ open_button(props, &join(HOME, name), t.s(description).into()) }</li>
                }
            </ul>
        }
    }
}
