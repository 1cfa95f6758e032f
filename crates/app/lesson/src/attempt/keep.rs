//! Keep conditions: what must stay true during a step, and which input broke it.
//!
//! A broken condition is traced to the last input that changed the cluster. The learner can then go back to just before
//! that input, instead of starting again.

use crate::goal::expression::Keep;
use crate::goal::names::reads_store;
use crate::goal::scope::{GoalScope, Verdict};
use protocol::Input;
use protocol::lesson::TimelinePosition;

/// Judges a condition. What a stale copy of the store lacks may exist elsewhere, so that is not a loss.
pub fn judge(keep: &Keep, scope: &GoalScope) -> Verdict {
    match scope.judge(&keep.cel) {
        Verdict::Fails(_) if reads_store(&keep.cel) && !scope.is_store_current() => {
            Verdict::Unknown("the running members may lack acknowledged writes".to_owned())
        }
        verdict => verdict,
    }
}

/// The inputs that broke a keep condition, if any, and the position before them.
pub type Cause = (Vec<Input>, TimelinePosition);

/// The latest judgement of a keep condition.
#[derive(Clone, Debug, PartialEq)]
pub struct KeepState {
    pub verdict: Verdict,
    /// What happened when it last stopped holding; `None` while it holds.
    pub cause: Option<Cause>,
    /// Whether it has held at any time in its step.
    pub has_held: bool,
}

impl Default for KeepState {
    fn default() -> KeepState {
        KeepState { verdict: Verdict::Holds, cause: None, has_held: false }
    }
}

impl KeepState {
    /// Records a judgement. A condition that is unknown and then broken keeps the cause of the first, because nothing
    /// shows that it still held in between.
    pub fn update(&mut self, verdict: Verdict, cause: impl FnOnce() -> Cause) {
        self.cause = (verdict != Verdict::Holds).then(|| self.cause.take().unwrap_or_else(cause));
        self.has_held |= verdict == Verdict::Holds;
        self.verdict = verdict;
    }

    pub fn is_broken(&self) -> bool {
        matches!(self.verdict, Verdict::Fails(_))
    }
}
