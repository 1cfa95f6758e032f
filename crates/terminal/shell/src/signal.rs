//! Signals: how a running command is asked to end, and can do what it must before.
//!
//! ```text
//!   Ctrl-C, kill, timeout ─▶ Group ─┬▶ whoever listens: hears it, and ends by itself
//!                                   └▶ the rest: dropped when nobody who listens is left
//! ```

use core::task::{Context, Poll, Waker};
use futures::pin_mut;
use std::cell::{Cell, RefCell};
use std::collections::VecDeque;
use std::rc::{Rc, Weak};

/// Names and numbers.
pub(crate) const SIGNALS: [(&str, i32); 9] = [
    ("HUP", 1),
    ("INT", 2),
    ("QUIT", 3),
    ("KILL", 9),
    ("USR1", 10),
    ("USR2", 12),
    ("ALRM", 14),
    ("TERM", 15),
    ("CONT", 18),
];

/// A signal's number by its name, with or without `SIG`, or by its number.
pub fn number(name: &str) -> Option<i32> {
    let plain = name.strip_prefix("SIG").unwrap_or(name);
    let named = SIGNALS.iter().find(|s| s.0.eq_ignore_ascii_case(plain)).map(|s| s.1);
    named.or_else(|| name.parse().ok())
}

/// What gets signals together: a line of the terminal, a job, what `timeout` runs.
#[derive(Clone, Default)]
pub struct Group(Rc<Inner>);

#[derive(Default)]
struct Inner {
    sent: Cell<bool>,
    listeners: RefCell<Vec<Weak<Signals>>>,
    /// Wakes [`Group::run`].
    waker: Cell<Option<Waker>>,
}

/// The signals that come while this is kept.
pub struct Signals {
    group: Group,
    come: RefCell<VecDeque<i32>>,
    waker: Cell<Option<Waker>>,
}

fn wake(slot: &Cell<Option<Waker>>) {
    if let Some(w) = slot.take() {
        w.wake();
    }
}

impl Group {
    /// Hears the signals from now on: until the result is dropped, the command decides itself when it ends.
    pub(crate) fn listen(&self) -> Rc<Signals> {
        let one = Rc::new(Signals { group: self.clone(), come: RefCell::default(), waker: Cell::default() });
        self.0.listeners.borrow_mut().push(Rc::downgrade(&one));
        one
    }

    /// Lets somebody who listens to another group hear this one too.
    pub(crate) fn heard_by(&self, signals: &Rc<Signals>) {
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

    /// Sends a signal. False if nobody listens: whoever runs the group may drop it at once.
    pub fn send(&self, signal: i32) -> bool {
        self.0.sent.set(true);
        let listened = self.listened();
        for l in self.0.listeners.borrow().iter().filter_map(Weak::upgrade) {
            l.come.borrow_mut().push_back(signal);
            wake(&l.waker);
        }
        wake(&self.0.waker);
        listened
    }

    /// What `work` gives; `None` when a signal came and nobody who listens is left.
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
    /// The next signal, if one has come.
    pub fn take(&self) -> Option<i32> {
        self.come.borrow_mut().pop_front()
    }

    /// Ends when a signal is there to [`Signals::take`].
    pub async fn arrive(&self) {
        core::future::poll_fn(|cx| {
            if !self.come.borrow().is_empty() {
                return Poll::Ready(());
            }
            self.waker.set(Some(cx.waker().clone()));
            Poll::Pending
        })
        .await;
    }

    /// What `work` gives, unless a signal comes first.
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
