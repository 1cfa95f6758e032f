//! The buttons that copy an old version of an object, or open it in the editor, ready to be applied.

use i18n::{backup, msg, say};
use protocol::backup::OldObject;
use protocol::query::OldObjectQuery;
use yew::prelude::*;

use crate::effects::query::use_query;
use crate::host;
use crate::state::components::files::FilesAction;
use crate::state::components::files::{Prompt, rules};
use crate::state::views::keys::KeysAction;
use crate::ui::{Icon, Ui, icon};

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub etcd_key: Vec<u8>,
    /// The revision that wrote or deleted the object.
    pub revision: i64,
    /// Whether the key is deleted now.
    pub is_deleted: bool,
    /// A file's data must not reach the editor, whose text is saved with the user's cluster.
    pub is_in_file: bool,
}

#[derive(Clone, Copy, PartialEq)]
enum Destination {
    Editor,
    Clipboard,
}

#[component(OldObjectButtons)]
pub fn old_object_buttons(Props { ui, etcd_key, revision, is_deleted, is_in_file }: &Props) -> Html {
    // The manifest can have megabytes, so it is requested by a click.
    let (t, wanted, outcome) = (ui.t, use_state(|| None), use_state(String::new));
    let query = |_| OldObjectQuery { key: etcd_key.clone(), revision: *revision };
    let arrived = wanted.zip(use_query(wanted.map(query)).found());
    let (receiver, done, report) = (ui.clone(), wanted.setter(), outcome.setter());
    use_effect_with(arrived, move |arrived| {
        let Some((destination, result)) = arrived else { return };
        done.set(None);
        match &**result {
            Ok(old) => deliver(&receiver, old, *destination, report),
            Err(error) => report.set(say!(t, msg::VERSIONS_OLD_FAILED, reason = backup::error(t, error))),
        }
    });
    let request = |destination| {
        let wanted = wanted.setter();
        move |_| {
            if destination == Destination::Clipboard {
                host::reserve_copy();
            }
            wanted.set(Some(destination));
        }
    };
    html! {
        <div class="old-object">
            if !is_in_file {
                <button class="button small" data-do="open-old" onclick={request(Destination::Editor)}>
                    { icon(if *is_deleted { Icon::Undo2 } else { Icon::Pencil }) }
                    { t.s(if *is_deleted { msg::VERSIONS_OLD_RESTORE } else { msg::VERSIONS_OLD_OPEN }) }
                </button>
            }
            <button
                class="button small"
                data-do="copy-old"
                onclick={request(Destination::Clipboard)}
            >
                { icon(Icon::Copy) }
                { t.s(msg::VERSIONS_OLD_COPY) }
            </button>
            <p role="status">{ &*outcome }</p>
        </div>
    }
}

fn deliver(ui: &Ui, old: &OldObject, destination: Destination, report: UseStateSetter<String>) {
    let (t, cautions) = (ui.t, backup::cautions(ui.t, old));
    let say = move |done| t.join(&[t.s(done), &cautions]);
    if destination == Destination::Clipboard {
        return host::then(host::copy_reserved(&old.yaml), move |copied| {
            report.set(say(if copied.is_truthy() {
                msg::VERSIONS_OLD_COPIED
            } else {
                msg::VERSIONS_OLD_UNCOPIED
            }));
        });
    }
    let name = rules::manifest_name(&old.object.name, old.revision);
    // If the name is taken, the prompt asks for another.
    match rules::text(old.yaml.as_bytes()) {
        Ok(text) => {
            ui.dispatch(FilesAction::Prompt(Some(Prompt::Import { name, text: text.into() })));
            ui.dispatch(KeysAction::FollowWrites);
            report.set(say(backup::how_to_store(old)));
        }
        Err(error) => ui.dispatch(FilesAction::Prompt(Some(Prompt::CannotOpen { name, error }))),
    }
}
