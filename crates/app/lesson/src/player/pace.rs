//! How long a scripted learner takes between moves.
//!
//! A script makes its moves within milliseconds of virtual time. A person reads first, while leases are renewed, caches
//! expire and controllers act, so an exercise that only the script can solve must be found by pausing as they do.

const SECOND: u64 = 1_000_000_000;
/// How long a slow reader takes before the first move of a challenge, in virtual nanoseconds.
pub const FIRST_READING: u64 = 120 * SECOND;
/// How long a slow reader takes before each action, prediction and later move, in virtual nanoseconds.
pub const READING: u64 = 40 * SECOND;

/// How quickly the scripted learner acts. Times are in virtual nanoseconds.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Pace {
    /// As soon as the move before has had its effect.
    Quick,
    /// After reading, while the cluster runs unless the step is frozen.
    Slow,
    /// Like `Slow`, until the pauses have used up the time that a challenge's deadline leaves for them.
    Within { spare: u64 },
    /// After one pause that takes all of that time, at the start of the step with this index.
    Late { spare: u64, step: usize },
}

impl Pace {
    /// Returns the paces of learners who have all but a second of a `deadline`, given in seconds, for a solution that
    /// takes `quick` without pauses. Returns `None` if even that is too slow.
    ///
    /// One learner is late in each of the `steps`, because a step may be frozen, or start a lease that the next needs.
    pub fn within(deadline: u32, quick: u64, steps: usize) -> Option<Vec<Pace>> {
        let spare = (u64::from(deadline) * SECOND).checked_sub(quick)?.saturating_sub(SECOND);
        let late = (0..steps).map(|step| Pace::Late { spare, step });
        Some([Pace::Within { spare }].into_iter().chain(late).collect())
    }

    /// Returns how long the learner takes for a pause of this usual length in the step with index `current`, and counts
    /// it against the deadline.
    pub fn take(&mut self, pause: u64, current: usize) -> u64 {
        match self {
            Pace::Quick => 0,
            Pace::Slow => pause,
            Pace::Within { spare } => {
                let taken = pause.min(*spare);
                *spare -= taken;
                taken
            }
            Pace::Late { spare, step } if *step == current => std::mem::take(spare),
            Pace::Late { .. } => 0,
        }
    }

    /// Describes a problem that was found at this pace.
    pub fn describe(self, is_challenge: bool, reason: &str) -> String {
        match self {
            Pace::Quick => reason.to_owned(),
            Pace::Slow if is_challenge => format!(
                "for a learner who reads for 2 minutes, and for 40 s between moves: {reason} \
                (if the challenge is meant to have a time limit, add `deadline`)"
            ),
            Pace::Slow => format!("for a learner who reads for 40 s before each action: {reason}"),
            Pace::Within { .. } | Pace::Late { .. } => {
                format!("for a slow learner who meets the `deadline`: {reason}")
            }
        }
    }
}
