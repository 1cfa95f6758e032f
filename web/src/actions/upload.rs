//! Delivers a dropped or chosen file to its [`Target`].
//!
//! An element accepts drops if it has both `data-drop={hint(..)}` and `ondrop={on_drop(..)}`. The innermost one wins.

use i18n::msg;
use protocol::teach::exercises;
use serde_bytes::Bytes;
use yew::{Callback, DragEvent};

use super::{files, lesson, snapshot};
use crate::host::files::{Upload, UploadError};
use crate::host::{self, messages::Request};
use crate::state::components::files::Prompt;
use crate::state::components::files::handler::Handler;
use crate::state::components::files::rules::{OpenError, uploaded_text};
use crate::state::components::files::upload::Target;
use crate::state::components::snapshot::SnapshotAction;
use crate::state::view::ViewAction;
use crate::state::views::bytes::{BytesAction, DecoderAction};
use crate::ui::Ui;

/// Lets the user choose a file for `target`.
pub fn choose(ui: &Ui, target: Target) {
    let ui = ui.clone();
    host::files::choose(target.limit_mib() << 20, move |upload| receive(&ui, target, upload));
}

/// Returns a handler that shows the file chooser for `target`.
pub fn on_click<E>(ui: &Ui, target: Target) -> Callback<E> {
    let ui = ui.clone();
    Callback::from(move |_| choose(&ui, target.clone()))
}

/// Returns a handler that delivers a dropped file to `target`.
pub fn on_drop(ui: &Ui, target: Target) -> Callback<DragEvent> {
    let ui = ui.clone();
    Callback::from(move |event: DragEvent| {
        let (ui, target) = (ui.clone(), target.clone());
        host::files::read_drop(&event, target.limit_mib() << 20, move |upload| receive(&ui, target, upload));
    })
}

/// Returns the text that says where a file will go. It covers snapshots, as the contents are unknown until the drop.
pub fn hint(ui: &Ui, target: &Target) -> String {
    match target {
        Target::Snapshot => ui.t.s(target.hint()).into(),
        _ => format!("{}\n{}", ui.t.s(target.hint()), ui.t.s(msg::DROP_ANY_SNAPSHOT)),
    }
}

fn receive(ui: &Ui, target: Target, upload: Upload) {
    let target = target.for_contents(&upload.bytes);
    let error = match upload.error {
        Some(UploadError::Several) => OpenError::Several,
        Some(UploadError::Folder) => OpenError::Folder,
        Some(UploadError::Unreadable) => OpenError::Unreadable,
        Some(UploadError::TooLarge) if !target.takes_snapshot() => {
            OpenError::TooLarge { limit_mib: target.limit_mib() }
        }
        None if target.needs_warning(&upload.bytes) => return warn(ui, target, upload),
        _ => return accept(ui, &target, &upload),
    };
    files::prompt(ui, Prompt::CannotOpen { name: upload.name, error });
}

fn warn(ui: &Ui, target: Target, upload: Upload) {
    let (name, receiver) = (upload.name.clone(), ui.clone());
    let confirm = Handler::new(move |()| {
        files::close_prompt(&receiver);
        accept(&receiver, &target, &upload);
    });
    files::prompt(ui, Prompt::ContainsKeys { name, confirm });
}

fn accept(ui: &Ui, target: &Target, upload: &Upload) {
    if let Err(error) = deliver(ui, target, upload) {
        files::prompt(ui, Prompt::CannotOpen { name: upload.name.clone(), error });
    }
}

fn deliver(ui: &Ui, target: &Target, upload: &Upload) -> Result<(), OpenError> {
    let (bytes, text) = (Bytes::new(&upload.bytes), || uploaded_text(&upload.bytes));
    let decoder = |action| ui.view.dispatch(ViewAction::Bytes(BytesAction::Decoder(action)));
    match target {
        Target::Editor => {
            files::prompt(ui, Prompt::Import { name: upload.name.clone(), text: text()?.into() })
        }
        Target::Snapshot => {
            // A panel or the teacher's tools would cover the viewer.
            ui.view.dispatch(ViewAction::Teach(None));
            host::snapshot::open(&upload.file);
        }
        Target::OtherSnapshot => host::snapshot::open_other(&upload.file),
        Target::SnapshotConfig => snapshot::dispatch(ui, SnapshotAction::Config(text()?.into())),
        Target::DecoderValue => decoder(DecoderAction::Data(upload.bytes.as_slice().into())),
        Target::DecoderConfig => decoder(DecoderAction::Config(text()?)),
        Target::Cluster => host::post(Request::ImportCluster { bytes }),
        Target::Exercise => lesson::open(&ui.session, &text()?),
        Target::Progress => host::post(Request::ImportProgress { bytes }),
        Target::TeachersCopy(add) => add.call(text()?),
        Target::Drafts(add) => exercises(&text()?).into_iter().for_each(|(_, text)| add.call(text.into())),
    }
    Ok(())
}
