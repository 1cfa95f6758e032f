//! Simulated processes, which own tasks and connections and can be paused, crashed and restarted.

use crate::Sim;
use crate::condition::Conditions;
use crate::executor::TaskId;
use core::future::Future;
use core::pin::Pin;
use core::task::{Context, Poll};
use futures::FutureExt;
use futures::channel::oneshot;
use std::rc::Rc;

/// An index into the process table.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct ProcId(pub(crate) u32);

pub(crate) struct ProcState {
    pub(crate) name: Rc<str>,
    /// Stands for the process's own work.
    pub(crate) writer: Rc<crate::Writer>,
    pub(crate) alive: bool,
    pub(crate) paused: bool,
    crashed: bool,
    pub(crate) starts: u32,
    pub(crate) conditions: Conditions,
    on_exit: Vec<Box<dyn FnOnce()>>,
}

/// A handle to a process, such as an etcd member, the API server or a terminal.
#[derive(Clone)]
pub struct Process {
    sim: Sim,
    pub(crate) id: ProcId,
    name: Rc<str>,
}

impl Process {
    pub(crate) fn named(sim: &Sim, name: &str) -> Process {
        let mut procs = sim.0.procs.borrow_mut();
        let index = procs.iter().position(|p| &*p.name == name).unwrap_or_else(|| {
            let writer = Rc::new(crate::Writer { name: name.into(), process: name.into() });
            procs.push(ProcState {
                name: name.into(),
                writer,
                alive: true,
                paused: false,
                crashed: false,
                starts: 1,
                conditions: Conditions::new(sim),
                on_exit: Vec::new(),
            });
            procs.len() - 1
        });
        let name = procs[index].name.clone();
        Process {
            sim: sim.clone(),
            id: ProcId(u32::try_from(index).expect("fewer than 2^32 processes")),
            name,
        }
    }

    /// Returns the process name, which is also its host name and disk name.
    pub fn name(&self) -> &str {
        &self.name
    }

    /// Returns the simulation that runs this process.
    pub fn sim(&self) -> &Sim {
        &self.sim
    }

    /// Spawns a task. Dropping the returned [`Task`] detaches it.
    pub fn spawn<T: 'static>(&self, future: impl Future<Output = T> + 'static) -> Task<T> {
        let (tx, rx) = oneshot::channel();
        // An async block would hold the future twice. The result is dropped if the task is detached.
        let id = self.sim.spawn_in(self.id, Box::pin(future.map(|value| drop(tx.send(value)))));
        Task { sim: self.sim.clone(), id, rx }
    }

    /// Calls `release` when the process next ends, to break a reference cycle that would outlive its tasks.
    pub fn on_exit(&self, release: impl FnOnce() + 'static) {
        self.sim.0.procs.borrow_mut()[self.id.0 as usize].on_exit.push(Box::new(release));
    }

    /// Waits until the process has ended. Returns at once if it is not running.
    pub async fn exited(&self) {
        if self.alive() {
            let (sender, receiver) = oneshot::channel::<()>();
            self.on_exit(move || drop(sender));
            let _ = receiver.await; // it ends when the sender is dropped
        }
    }

    /// Kills the process: drops its tasks and closes its connections, listeners and inboxes. Unsynced disk
    /// writes may be lost or torn.
    pub fn crash(&self) {
        self.sim.record_change();
        let on_exit = {
            let mut procs = self.sim.0.procs.borrow_mut();
            let p = &mut procs[self.id.0 as usize];
            p.alive = false;
            p.paused = false;
            core::mem::take(&mut p.on_exit)
        };
        self.record_activity();
        self.sim.0.parked.borrow_mut().remove(&self.id);
        self.sim.trace().crashing(Some(&self.name));
        self.sim.abort_all(self.id);
        on_exit.into_iter().for_each(|release| release());
        self.sim.trace().crashing(None);
        self.sim.net().disconnect(self);
        self.sim.disk(&self.name).crash();
    }

    /// Records that a running process is about to be killed by a fault or a signal. [`Process::crash`] does not,
    /// because orderly exits end with it too.
    pub fn record_crash(&self) {
        let p = &mut self.sim.0.procs.borrow_mut()[self.id.0 as usize];
        p.crashed |= p.alive;
    }

    /// Returns true from [`Process::record_crash`] to the next restart.
    pub fn has_crashed(&self) -> bool {
        self.sim.0.procs.borrow()[self.id.0 as usize].crashed
    }

    /// Syncs the process's disk, then kills it like [`Process::crash`].
    pub fn stop(&self) {
        self.sim.disk(&self.name).sync_all();
        self.crash();
    }

    /// Marks a crashed process as running. The caller spawns its tasks again.
    pub fn restart(&self) {
        self.sim.record_change();
        let mut procs = self.sim.0.procs.borrow_mut();
        let p = &mut procs[self.id.0 as usize];
        if !p.alive {
            p.alive = true;
            p.crashed = false;
            p.starts += 1;
        }
        drop(procs);
        self.record_activity();
    }

    /// Suspends the process like `SIGSTOP`: its tasks are not polled, and incoming messages queue up.
    pub fn pause(&self) {
        self.sim.record_change();
        self.sim.0.procs.borrow_mut()[self.id.0 as usize].paused = true;
        self.record_activity();
    }

    /// Undoes [`Process::pause`].
    pub fn resume(&self) {
        self.sim.record_change();
        self.sim.0.procs.borrow_mut()[self.id.0 as usize].paused = false;
        self.record_activity();
        let wakers = self.sim.0.parked.borrow_mut().remove(&self.id).unwrap_or_default();
        for w in wakers {
            w.wake();
        }
    }

    /// Returns false between a crash and the next restart.
    pub fn alive(&self) -> bool {
        self.sim.0.procs.borrow()[self.id.0 as usize].alive
    }

    /// Returns whether the process is paused.
    pub fn paused(&self) -> bool {
        self.sim.0.procs.borrow()[self.id.0 as usize].paused
    }

    /// Returns the number of starts, including the first.
    pub fn starts(&self) -> u32 {
        self.sim.0.procs.borrow()[self.id.0 as usize].starts
    }
}

/// A task handle. Awaiting it yields the task's output, or `None` if the task was aborted.
pub struct Task<T> {
    sim: Sim,
    id: TaskId,
    rx: oneshot::Receiver<T>,
}

impl<T> Task<T> {
    /// Aborts the task by dropping its future.
    pub fn abort(&self) {
        self.sim.abort(self.id);
    }
}

impl<T> Future for Task<T> {
    type Output = Option<T>;
    fn poll(mut self: Pin<&mut Self>, cx: &mut Context<'_>) -> Poll<Option<T>> {
        Pin::new(&mut self.rx).poll(cx).map(Result::ok)
    }
}
