//! Reads the input of the decoder for values from another etcd.

use yew::{DragEvent, Event};

use crate::host;

/// Returns the text of a paste event.
pub fn pasted(event: &Event) -> Vec<u8> {
    host::pasted(event)
}

/// Reads the dropped file.
pub fn read_dropped(event: &DragEvent, done: impl FnOnce(Vec<u8>) + 'static) {
    event.prevent_default();
    host::read_dropped_file(event, done);
}

/// Lets the user choose a file, and reads it.
pub fn read_chosen(done: impl FnOnce(Vec<u8>) + 'static) {
    host::read_chosen_file(done);
}
