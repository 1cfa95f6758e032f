//! Components' writes that the API server has refused. All attempts at one write share a [`Refusal`], so a controller
//! that retries forever adds nothing to the journal.

use super::{Change, Effect, Journal, Records, Row, Subject};
use crate::Ctx;
use bytes::Bytes;
use std::cell::{Cell, RefCell};
use std::rc::Rc;
use trace::Obstacle;

/// The attempts of one writer at one write, which one obstacle has stopped.
#[derive(Debug, PartialEq, Eq)]
pub struct Refusal {
    /// What stopped them.
    pub obstacle: Obstacle,
    /// The kind of the object that was to be created, if the change's subject is its owner.
    pub child: Option<String>,
    /// How many there have been.
    pub attempts: Cell<usize>,
    /// The latest.
    pub response: RefCell<ErrorResponse>,
    /// The ID of the newest change at the time of the latest.
    pub after: Cell<u64>,
}

/// The response to a refused request.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ErrorResponse {
    /// A span of the request's trace, which may have been evicted.
    pub ctx: Ctx,
    /// The HTTP status code.
    pub code: u16,
    /// The message of the Status.
    pub message: String,
}

impl Refusal {
    /// Reports whether its object has been neither written since the latest attempt nor deleted. A write makes the
    /// controller look at the object again, and so try again if it still has a reason to.
    pub fn is_open(&self, subject: &Subject) -> bool {
        (subject.deleted.get()..=self.after.get()).contains(&subject.written.get())
    }
}

impl Records {
    /// Returns the refusals that are [open](Refusal::is_open), oldest first.
    pub fn open_refusals(&self) -> impl DoubleEndedIterator<Item = (&Change, &Refusal)> {
        let all = self.refusals.iter().filter_map(|change| Some((change, &**change.refusal()?)));
        all.filter(|(change, refusal)| refusal.is_open(&change.subject))
    }
}

impl Journal<'_> {
    /// Records that the work in progress was refused a write of `key`, or the creation of a `child` of that object.
    /// Another attempt gets a change of its own only if it follows from a command that the earlier ones did not.
    pub fn refuse(self, key: &[u8], child: Option<String>, obstacle: Obstacle, response: ErrorResponse) {
        self.update(|records| {
            let (attribution, subject, ctx) = (self.0.attribution(), records.subject(key), response.ctx);
            let is_same = |change: &&Change| {
                Rc::ptr_eq(&change.subject, &subject)
                    && change.id > subject.deleted.get()
                    && attribution.writer.as_ref() == Some(&change.writer)
                    && change.refusal().is_some_and(|r| (r.obstacle, &r.child) == (obstacle, &child))
            };
            let earlier: Vec<_> = records.refusals.iter().filter(is_same).collect();
            let commands = records.commands_of(&attribution.cause);
            let is_listed = |id| earlier.iter().any(|change| change.commands.contains(id));
            let is_repeated = !earlier.is_empty() && commands.iter().all(is_listed);
            let refusal = earlier.first().and_then(|change| change.refusal()).cloned().unwrap_or_else(|| {
                let response = response.clone().into();
                Rc::new(Refusal { obstacle, child, attempts: 0.into(), response, after: 0.into() })
            });
            refusal.attempts.update(|n| n + 1);
            refusal.response.replace(response);
            refusal.after.set(records.last_id);
            records.refused += 1;
            if is_repeated {
                return self.keep_trace(records, Some(ctx), &commands);
            }
            let row = Row { key: Bytes::copy_from_slice(key), effect: Effect::Refused(refusal), previous: 0 };
            self.record(records, attribution, Some(ctx), vec![row]);
        });
    }
}
