//! Who is working, and why. Every task has an [`Attribution`], which moves with its work:
//!
//! ```text
//!   spawn          ─▶ the new task, if it runs in the same process
//!   Conn::send     ─▶ the server's task that receives the frame
//!   Raft proposal  ─▶ the revision, in the journal
//! ```
//!
//! Code that hands work to another task, such as a work queue, stores the [`Cause`] with the item. Code that starts
//! work sets one: a terminal, an informer, a periodic loop. No simulated program reads a cause, so none can change a
//! run.

use crate::{Command, Duration, Process, ProgramRun, Sim};
use core::pin::Pin;
use std::rc::Rc;
use trace::Origin;

/// How many triggers a cause keeps from before its previous timer, so that a timer that sets itself again does not
/// collect them forever.
const MAX_OLD_TRIGGERS: usize = 4;

/// A revision that led to a piece of work, and how.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Trigger {
    /// The etcd revision.
    pub revision: i64,
    /// How it reached the work.
    pub origin: Origin,
}

/// Why work runs. The default is the startup of its process. Clones are cheap.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Cause {
    pub(crate) origin: Origin,
    /// The [epoch](crate::journal::Records::epoch) that the triggers belong to.
    pub(crate) epoch: u32,
    /// Sorted by revision, each of which occurs once.
    pub(crate) triggers: Option<Rc<Vec<Trigger>>>,
    pub(crate) command: Option<Rc<Command>>,
}

impl Cause {
    /// Returns a cause without a revision or a command, such as [`Origin::Periodic`].
    pub fn from_origin(origin: Origin) -> Cause {
        Cause { origin, ..Cause::default() }
    }

    /// Returns what started the work.
    pub fn origin(&self) -> Origin {
        self.origin
    }

    /// Returns the revisions that led to the work, in ascending order.
    pub fn triggers(&self) -> &[Trigger] {
        self.triggers.as_deref().map_or(&[], Vec::as_slice)
    }

    /// Returns how `revision` led to the work, if it did.
    pub fn trigger(&self, revision: i64) -> Option<Origin> {
        let found = self.triggers().binary_search_by_key(&revision, |trigger| trigger.revision);
        Some(self.triggers()[found.ok()?].origin)
    }

    /// Returns the command that does the work itself.
    pub fn command(&self) -> Option<&Rc<Command>> {
        self.command.as_ref()
    }

    /// Adds the cause of other work that this work replaces, as when a queue merges two events.
    pub fn merge(&mut self, other: &Cause) {
        self.origin = self.origin.min(other.origin);
        if self.triggers.is_none() || self.epoch < other.epoch {
            (self.epoch, self.triggers) = (other.epoch, other.triggers.clone());
        } else if let Some(triggers) = self.triggers.as_mut().filter(|_| self.epoch == other.epoch) {
            let triggers = Rc::make_mut(triggers);
            for new in other.triggers() {
                match triggers.binary_search_by_key(&new.revision, |trigger| trigger.revision) {
                    Ok(i) => triggers[i].origin = triggers[i].origin.min(new.origin),
                    Err(i) => triggers.insert(i, *new),
                }
            }
        }
    }

    /// Returns the cause of work that this work leaves for later, with an origin such as [`Origin::Timer`].
    /// Work of a command or a periodic task remains so.
    #[must_use]
    pub fn deferred(&self, origin: Origin) -> Cause {
        if self.triggers.is_none() {
            return self.clone();
        }
        let is_old = |trigger: &Trigger| {
            matches!(trigger.origin, Origin::Retry | Origin::Timer | Origin::ContainersStopped)
        };
        let mut excess =
            self.triggers().iter().filter(|t| is_old(t)).count().saturating_sub(MAX_OLD_TRIGGERS);
        let kept = self.triggers().iter().filter(|trigger| {
            let drops = excess > 0 && is_old(trigger);
            excess -= usize::from(drops);
            !drops
        });
        let triggers = kept.map(|trigger| Trigger { origin, ..*trigger }).collect();
        Cause { origin, triggers: Some(Rc::new(triggers)), ..self.clone() }
    }

    /// Returns the cause without the triggers that are not revisions before `revision` in `epoch`.
    pub(crate) fn before(mut self, epoch: u32, revision: i64) -> Cause {
        let valid = self.triggers().partition_point(|t| self.epoch == epoch && t.revision < revision);
        if valid < self.triggers().len() {
            self.triggers = Some(Rc::new(self.triggers()[..valid].to_vec()));
        }
        self
    }

    pub(crate) fn from_trigger(epoch: u32, trigger: Trigger) -> Cause {
        Cause { origin: trigger.origin, epoch, triggers: Some(Rc::new(vec![trigger])), command: None }
    }
}

/// Whose work it is.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Writer {
    /// A controller or a program, such as `deployment-controller`, `kubelet` or `kubectl`.
    pub name: Rc<str>,
    /// Its process, such as `kube-controller-manager`, `kubelet@node-1` or `terminal 1`.
    pub process: Rc<str>,
}

impl Process {
    /// Returns the writer called `name` in this process.
    pub fn writer(&self, name: &str) -> Rc<Writer> {
        Rc::new(Writer { name: name.into(), process: self.name().into() })
    }
}

/// Whose work a task is doing, and why.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Attribution {
    /// `None` stands for the process of the task.
    pub writer: Option<Rc<Writer>>,
    /// Why the work runs.
    pub cause: Cause,
    /// The run of the program that is the writer, if a shell started it.
    pub run: Option<Rc<ProgramRun>>,
}

impl Sim {
    /// Returns the cause of the work in progress.
    pub fn cause(&self) -> Cause {
        self.0.attribution.borrow().cause.clone()
    }

    /// Sets the cause of the current task's work from here on.
    pub fn set_cause(&self, cause: Cause) {
        self.0.attribution.borrow_mut().cause = cause;
    }

    /// Calls `f` with another cause.
    pub fn with_cause<T>(&self, cause: Cause, f: impl FnOnce() -> T) -> T {
        let outer = core::mem::replace(&mut self.0.attribution.borrow_mut().cause, cause);
        let result = f();
        self.set_cause(outer);
        result
    }

    /// Returns the attribution of the work in progress. Inside a task, it has a writer.
    pub fn attribution(&self) -> Attribution {
        let mut attribution = self.0.attribution.borrow().clone();
        let process = || Some(self.0.procs.borrow()[self.0.polling.get()?.0 as usize].writer.clone());
        attribution.writer = attribution.writer.or_else(process);
        attribution
    }

    /// Runs `work` with its own attribution. Other futures in the same task keep theirs.
    pub async fn attribute<F: Future>(
        &self,
        mut attribution: Attribution,
        mut work: Pin<&mut F>,
    ) -> F::Output {
        core::future::poll_fn(|cx| {
            core::mem::swap(&mut attribution, &mut *self.0.attribution.borrow_mut());
            let poll = work.as_mut().poll(cx);
            core::mem::swap(&mut attribution, &mut *self.0.attribution.borrow_mut());
            poll
        })
        .await
    }

    /// Runs `work` as `writer`, for the present cause.
    pub async fn write_as<F: Future>(&self, writer: Rc<Writer>, work: Pin<&mut F>) -> F::Output {
        self.attribute(Attribution { writer: Some(writer), cause: self.cause(), run: None }, work).await
    }

    /// Returns the cause of work in response to a revision, which reached it in the way that `origin` names.
    pub fn caused_by(&self, revision: i64, origin: Origin) -> Cause {
        Cause::from_trigger(self.0.journal.borrow().epoch, Trigger { revision, origin })
    }

    /// Waits for the next round of a periodic task, which is the cause of what follows.
    pub async fn tick(&self, interval: Duration) {
        self.sleep(interval).await;
        self.set_cause(Cause::from_origin(Origin::Periodic));
    }

    /// Waits for `delay`. What follows is [deferred](Cause::deferred) work.
    pub async fn defer(&self, delay: Duration, origin: Origin) {
        self.sleep(delay).await;
        self.set_cause(self.cause().deferred(origin));
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use core::pin::pin;

    fn triggers(cause: &Cause) -> Vec<(i64, Origin)> {
        cause.triggers().iter().map(|trigger| (trigger.revision, trigger.origin)).collect()
    }

    #[test]
    fn merged_work_has_every_trigger_once() {
        let sim = Sim::new(1);
        let mut cause = sim.caused_by(7, Origin::Watch).deferred(Origin::Retry);
        cause.merge(&sim.caused_by(5, Origin::Relist));
        assert_eq!(cause.origin(), Origin::Relist);
        cause.merge(&sim.caused_by(7, Origin::Watch));
        assert_eq!(triggers(&cause), [(5, Origin::Relist), (7, Origin::Watch)]);
    }

    #[test]
    fn a_timer_that_sets_itself_again_keeps_few_triggers() {
        let sim = Sim::new(1);
        let mut cause = Cause::default();
        for revision in 1..=100 {
            cause.merge(&sim.caused_by(revision, Origin::Watch));
            cause = cause.deferred(Origin::Timer);
        }
        assert_eq!(triggers(&cause), [96, 97, 98, 99, 100].map(|revision| (revision, Origin::Timer)));
    }

    #[test]
    fn only_a_task_of_the_same_process_inherits_the_cause() {
        let sim = Sim::new(1);
        let s = sim.clone();
        let origins = sim.block_on(async move {
            s.set_cause(s.new_command("kubectl get pods"));
            let spawn = |process| {
                let sim = s.clone();
                s.process(process).spawn(async move { sim.cause().origin() })
            };
            [spawn("host").await, spawn("etcd").await]
        });
        assert_eq!(origins, Some([Some(Origin::Command), Some(Origin::Startup)]));
    }

    #[test]
    fn futures_in_one_task_keep_their_own_causes() {
        let sim = Sim::new(1);
        let s = sim.clone();
        let seen = sim.block_on(async move {
            let work = async |revision| {
                let sleep = async {
                    s.sleep(Duration::from_secs(1)).await;
                    triggers(&s.cause())[0].0
                };
                let cause = s.caused_by(revision, Origin::Watch);
                s.attribute(Attribution { cause, ..Attribution::default() }, pin!(sleep)).await
            };
            (futures::future::join(work(3), work(4)).await, s.cause().origin())
        });
        assert_eq!(seen, Some(((3, 4), Origin::Startup)));
    }
}
