//! Signal delivery.
//!
//! ```text
//!   Ctrl-C, kill, timeout ─▶ Group ─┬▶ commands with a handler: exit on their own
//!                                   └▶ the rest: dropped once no handler is left
//! ```

use core::task::{Context, Poll, Waker};
use futures::pin_mut;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::{Rc, Weak};

/// SIGCONT.
pub const CONT: i32 = 18;
/// SIGSTOP. Only a daemon can be suspended.
pub const STOP: i32 = 19;
/// The message for SIGSTOP to anything else.
pub const STOP_GAP: &str = "not modelled here: SIGSTOP to a program in a terminal";

pub(crate) const SIGNALS: [(&str, i32); 10] = [
    ("HUP", 1),
    ("INT", 2),
    ("QUIT", 3),
    ("KILL", 9),
    ("USR1", 10),
    ("USR2", 12),
    ("ALRM", 14),
    ("TERM", 15),
    ("CONT", CONT),
    ("STOP", STOP),
];

/// Parses a signal number, or a name with or without `SIG`.
pub fn number(name: &str) -> Option<i32> {
    let plain = name.strip_prefix("SIG").unwrap_or(name);
    let named = SIGNALS.iter().find(|s| s.0.eq_ignore_ascii_case(plain)).map(|s| s.1);
    named.or_else(|| name.parse().ok())
}

/// A process group: a foreground line, a job, or the command run by `timeout`.
#[derive(Clone, Default)]
pub struct Group(Rc<Inner>);

#[derive(Default)]
struct Inner {
    sent: Cell<bool>,
    listeners: RefCell<Vec<Weak<Signals>>>,
    /// Wakes [`Group::run`].
    waker: Cell<Option<Waker>>,
}

/// A signal handler, installed until dropped.
pub struct Signals {
    group: Group,
    pending: RefCell<VecDeque<i32>>,
    waker: Cell<Option<Waker>>,
}

fn wake(slot: &Cell<Option<Waker>>) {
    if let Some(w) = slot.take() {
        w.wake();
    }
}

impl Group {
    /// Installs a handler. Signals do not terminate the command until the result is dropped.
    pub(crate) fn listen(&self) -> Rc<Signals> {
        let one =
            Rc::new(Signals { group: self.clone(), pending: RefCell::default(), waker: Cell::default() });
        self.0.listeners.borrow_mut().push(Rc::downgrade(&one));
        one
    }

    /// Also delivers this group's signals to another group's handler.
    pub(crate) fn add_handler(&self, signals: &Rc<Signals>) {
        self.0.listeners.borrow_mut().push(Rc::downgrade(signals));
    }

    fn listened(&self) -> bool {
        let mut all = self.0.listeners.borrow_mut();
        all.retain(|l| l.strong_count() > 0);
        !all.is_empty()
    }

    /// Whether a signal was sent before.
    pub(crate) fn signalled(&self) -> bool {
        self.0.sent.get()
    }

    /// Lets [`Group::run`] end the group's other commands, if the last handler of a signal has exited.
    pub(crate) async fn yield_if_signalled(&self) {
        if self.signalled() && !self.listened() {
            core::future::pending().await
        }
    }

    /// Sends a signal. Returns false if there is no handler, in which case the group may be dropped.
    pub fn send(&self, signal: i32) -> bool {
        self.0.sent.set(true);
        let listened = self.listened();
        for l in self.0.listeners.borrow().iter().filter_map(Weak::upgrade) {
            l.pending.borrow_mut().push_back(signal);
            wake(&l.waker);
        }
        wake(&self.0.waker);
        listened
    }

    /// Runs `work`. Returns `None` once the group has been signalled and no handler is left.
    pub async fn run<T>(&self, work: impl Future<Output = T>) -> Option<T> {
        pin_mut!(work);
        core::future::poll_fn(|cx: &mut Context<'_>| match work.as_mut().poll(cx) {
            Poll::Ready(done) => Poll::Ready(Some(done)),
            Poll::Pending if self.0.sent.get() && !self.listened() => Poll::Ready(None),
            Poll::Pending => {
                self.0.waker.set(Some(cx.waker().clone()));
                Poll::Pending
            }
        })
        .await
    }
}

impl Signals {
    /// Takes the next pending signal.
    pub fn take(&self) -> Option<i32> {
        self.pending.borrow_mut().pop_front()
    }

    /// Waits until a signal is pending.
    pub async fn arrive(&self) {
        core::future::poll_fn(|cx| {
            if !self.pending.borrow().is_empty() {
                return Poll::Ready(());
            }
            self.waker.set(Some(cx.waker().clone()));
            Poll::Pending
        })
        .await;
    }

    /// Runs `work`, or returns `None` if a signal arrives first.
    pub async fn or<T>(&self, work: impl Future<Output = T>) -> Option<T> {
        pin_mut!(work);
        let arrive = self.arrive();
        pin_mut!(arrive);
        match futures::future::select(work, arrive).await {
            futures::future::Either::Left((done, _)) => Some(done),
            futures::future::Either::Right(_) => None,
        }
    }
}

impl Drop for Signals {
    fn drop(&mut self) {
        wake(&self.group.0.waker);
    }
}
