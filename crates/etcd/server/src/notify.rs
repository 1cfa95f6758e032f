//! Change notification between the tasks of one process.

use core::cell::{Cell, RefCell};
use core::task::{Poll, Waker};

/// An awaitable counter. Waiters pass the last count they saw, so no notification is lost.
#[derive(Default)]
pub struct Notify {
    count: Cell<u64>,
    waiting: RefCell<Vec<Waker>>,
}

impl Notify {
    /// Returns the number of notifications so far.
    pub fn count(&self) -> u64 {
        self.count.get()
    }

    /// Increments the count and wakes all waiters.
    pub fn notify(&self) {
        self.count.set(self.count.get() + 1);
        self.waiting.borrow_mut().drain(..).for_each(Waker::wake);
    }

    /// Waits until the count exceeds `seen` and returns the new count.
    pub async fn changed_since(&self, seen: u64) -> u64 {
        core::future::poll_fn(|cx| {
            if self.count.get() > seen {
                return Poll::Ready(self.count.get());
            }
            // A task that selects over several futures polls repeatedly. Avoid piling up its wakers.
            let mut waiting = self.waiting.borrow_mut();
            if !waiting.last().is_some_and(|last| last.will_wake(cx.waker())) {
                waiting.push(cx.waker().clone());
            }
            Poll::Pending
        })
        .await
    }

    /// Waits until `done` returns true, checking after each notification.
    pub async fn until(&self, mut done: impl FnMut() -> bool) {
        let mut seen = self.count();
        while !done() {
            seen = self.changed_since(seen).await;
        }
    }
}
