//! Reads the input of the decoder for values from another etcd.

use yew::{DragEvent, Event};

use super::files;
use crate::host::{self, files::Upload};
use crate::state::files::Prompt;
use crate::ui::Ui;

/// The size limit of a file. The largest value that etcd accepts by default is about 7.5 MiB as a hex dump.
const MAX_MIB: usize = 16;

/// Returns the text of a paste event.
pub fn pasted(event: &Event) -> Vec<u8> {
    host::pasted(event)
}

/// Reads the dropped file, or reports why it cannot be read.
pub fn read_dropped(ui: &Ui, event: &DragEvent, done: impl FnOnce(Vec<u8>) + 'static) {
    host::files::read_drop(event, MAX_MIB << 20, accept(ui.clone(), done));
}

/// Lets the user choose a file and reads it, or reports why it cannot be read.
pub fn read_chosen(ui: &Ui, done: impl FnOnce(Vec<u8>) + 'static) {
    host::files::choose(MAX_MIB << 20, accept(ui.clone(), done));
}

fn accept(ui: Ui, done: impl FnOnce(Vec<u8>)) -> impl FnOnce(Upload) {
    move |upload| match files::contents(upload, MAX_MIB) {
        (_, Ok(bytes)) => done(bytes),
        (name, Err(error)) => files::prompt(&ui, Prompt::CannotOpen { name, error }),
    }
}
