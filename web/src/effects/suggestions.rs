//! Passes the engine's completions to the editor. Like a terminal's output, they are not part of the state.

use std::cell::RefCell;

use js_sys::Array;
use protocol::Event;

use crate::host::Editor;

thread_local! {
    static OPEN: RefCell<Option<Editor>> = const { RefCell::new(None) };
}

/// Sets the editor that is on screen, and returns the one before.
pub fn replace_editor(editor: Option<Editor>) -> Option<Editor> {
    OPEN.replace(editor)
}

pub(super) fn deliver(event: &Event) {
    if let (Event::Suggestions { from, list, .. }, Some(editor)) = (event, OPEN.with_borrow(Clone::clone)) {
        let words: Array =
            list.iter().map(|s| Array::of2(&s.text.as_str().into(), &s.detail.as_str().into())).collect();
        editor.suggestions(*from, &words);
    }
}
