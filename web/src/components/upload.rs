//! Passes a dropped or chosen file to the page, with its [`UploadTarget`].
//!
//! An element accepts drops if it has both `data-drop={hint(..)}` and `ondrop={on_drop(..)}`. The innermost one wins.

use i18n::msg;
use yew::{Callback, DragEvent};

use crate::host::files;
use crate::state::components::files::upload::{Upload, UploadTarget};
use crate::state::page::FileIntent;
use crate::state::ptr::Ptr;
use crate::ui::Ui;

fn receiver(ui: &Ui, target: &UploadTarget) -> impl FnOnce(Upload) + use<> {
    let (ui, target) = (ui.clone(), target.clone());
    move |upload| ui.dispatch(FileIntent::Upload(target, Ptr::new(upload)))
}

/// Returns a handler that shows the file chooser for `target`.
pub fn on_click<E>(ui: &Ui, target: UploadTarget) -> Callback<E> {
    let ui = ui.clone();
    Callback::from(move |_| files::choose(target.limit_mib() << 20, receiver(&ui, &target)))
}

/// Returns a handler that delivers a dropped file to `target`.
pub fn on_drop(ui: &Ui, target: UploadTarget) -> Callback<DragEvent> {
    let ui = ui.clone();
    Callback::from(move |event: DragEvent| {
        files::read_drop(&event, target.limit_mib() << 20, receiver(&ui, &target))
    })
}

/// Returns the text that says where a file will go. It covers snapshots, as the contents are unknown until the drop.
pub fn hint(ui: &Ui, target: &UploadTarget) -> String {
    match target {
        UploadTarget::Snapshot => ui.t.s(target.hint()).into(),
        _ => format!("{}\n{}", ui.t.s(target.hint()), ui.t.s(msg::DROP_ANY_SNAPSHOT)),
    }
}
