//! Holds the [`Recording`] of the exercise editor, which sees every input and event while it is active.

use std::cell::RefCell;

use crate::state::teach::recording::Recording;

thread_local! {
    static ACTIVE: RefCell<Option<Recording>> = const { RefCell::new(None) };
}

/// Starts an empty recording, in place of any other.
pub fn start() {
    ACTIVE.set(Some(Recording::default()));
}

/// Ends the recording and returns it.
pub fn stop() -> Recording {
    ACTIVE.take().unwrap_or_default()
}

/// Reports whether inputs are being recorded.
pub fn is_active() -> bool {
    ACTIVE.with_borrow(Option::is_some)
}

/// Calls `record` if a recording is active.
pub fn with(record: impl FnMut(&mut Recording)) {
    ACTIVE.with_borrow_mut(|active| active.iter_mut().for_each(record));
}
