//! The queue of events that have not been sent to the page yet.

use protocol::Event;
use std::cell::{Cell, RefCell};

/// The simulation waits when this much terminal output is queued: `yes` prints faster than a page can draw.
const MAX_BACKLOG: usize = 64 * 1024;
/// The cost of scrolling by one line, in bytes of output.
const LINE_COST: usize = 32;

#[derive(Default)]
pub struct Outbox {
    events: RefCell<Vec<Event>>,
    backlog: Cell<usize>,
}

impl Outbox {
    pub fn push(&self, event: Event) {
        if let Event::Term { data, .. } = &event {
            let lines = data.iter().filter(|b| **b == b'\n').count();
            self.backlog
                .update(|n| n.saturating_add(data.len()).saturating_add(lines.saturating_mul(LINE_COST)));
        }
        self.events.borrow_mut().push(event);
    }

    /// Reports that an input could not be applied.
    pub fn reject(&self, subject: &str, reason: &str) {
        self.push(Event::Rejected { subject: subject.to_owned(), reason: reason.to_owned() });
    }

    pub fn is_empty(&self) -> bool {
        self.events.borrow().is_empty()
    }

    pub fn is_full(&self) -> bool {
        self.backlog.get() >= MAX_BACKLOG
    }

    pub fn take(&self) -> Vec<Event> {
        self.backlog.set(0);
        self.events.take()
    }
}
