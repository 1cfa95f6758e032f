//! The leader's view of replication to one follower (upstream: `tracker.Progress`, `tracker.Inflights`).
//!
//! ```text
//!              matched          next
//!   1 ────────────┼──────────────┼──────────▶
//!    acknowledged     in flight     not sent
//! ```
//!
//! These are `matchIndex` and `nextIndex` of the Raft paper's figure 2. `next` is a guess, and moves back when it
//! is wrong. `matched` is confirmed and only grows within a term, so commits are counted from it alone.

use std::collections::VecDeque;
use std::fmt;

/// The replication mode for a follower.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ProgressState {
    /// The follower's last matching index is unknown. The leader sends one append at a time.
    #[default]
    Probe,
    /// The leader pipelines appends, up to the in-flight limit.
    Replicate,
    /// Replication is paused until a snapshot has been delivered.
    Snapshot,
}

impl fmt::Display for ProgressState {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            ProgressState::Probe => "StateProbe",
            ProgressState::Replicate => "StateReplicate",
            ProgressState::Snapshot => "StateSnapshot",
        })
    }
}

/// The last entry index of each unacknowledged `MsgApp`, oldest first.
///
/// Limiting them keeps the leader from queueing its whole log for a slow follower.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Inflights {
    size: usize,
    last: VecDeque<u64>,
}

impl Inflights {
    /// Creates a window of at most `size` messages.
    pub fn new(size: usize) -> Inflights {
        Inflights { size, last: VecDeque::new() }
    }

    /// Records a message whose last entry has index `last`.
    pub fn add(&mut self, last: u64) {
        assert!(!self.full(), "cannot add into a Full inflights");
        self.last.push_back(last);
    }

    /// Frees the messages that end at or before index `to`.
    pub fn free_to(&mut self, to: u64) {
        while self.last.front().is_some_and(|l| *l <= to) {
            self.last.pop_front();
        }
    }

    /// Returns whether the window is full.
    pub fn full(&self) -> bool {
        self.last.len() >= self.size
    }

    /// Returns the number of messages in flight.
    pub fn count(&self) -> usize {
        self.last.len()
    }
}

/// The replication progress of one node.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Progress {
    /// The highest index known to match the leader's log.
    pub matched: u64,
    /// The next index to send.
    pub next: u64,
    /// The highest commit index that was sent.
    pub(crate) sent_commit: u64,
    /// The replication mode.
    pub state: ProgressState,
    /// The index of the snapshot in flight, in [`ProgressState::Snapshot`].
    pub pending_snapshot: u64,
    /// Whether the node has responded since the last quorum check.
    pub recent_active: bool,
    /// Whether appends are paused until the node responds.
    pub flow_paused: bool,
    /// Unacknowledged appends.
    pub inflights: Inflights,
    /// Whether the node is a non-voting learner.
    pub is_learner: bool,
}

impl Progress {
    fn reset_state(&mut self, state: ProgressState) {
        self.flow_paused = false;
        self.pending_snapshot = 0;
        self.state = state;
        self.inflights.last.clear();
    }

    pub(crate) fn become_probe(&mut self) {
        let pending = if self.state == ProgressState::Snapshot { self.pending_snapshot } else { 0 };
        self.reset_state(ProgressState::Probe);
        self.next = (self.matched + 1).max(pending + 1);
        self.clamp_sent_commit();
    }

    pub(crate) fn become_snapshot(&mut self, index: u64) {
        self.reset_state(ProgressState::Snapshot);
        self.pending_snapshot = index;
        self.next = index + 1;
        self.sent_commit = index;
    }

    /// Lowers `sent_commit` after `next` moves back: the follower cannot have committed entries that it
    /// lacks.
    fn clamp_sent_commit(&mut self) {
        self.sent_commit = self.sent_commit.min(self.next - 1);
    }

    /// Returns whether sending commit index `index` could advance the follower's commit index.
    pub(crate) fn can_bump_commit(&self, index: u64) -> bool {
        index > self.sent_commit && self.sent_commit < self.next - 1
    }

    pub(crate) fn become_replicate(&mut self) {
        self.reset_state(ProgressState::Replicate);
        self.next = self.matched + 1;
    }

    /// Records that `n` entries were sent, starting at `next`.
    pub(crate) fn sent_entries(&mut self, n: u64) {
        match self.state {
            ProgressState::Replicate => {
                if n > 0 {
                    // Pipelining: assume delivery, so that the next append need not wait (thesis, section 10.2.2).
                    self.next += n;
                    self.inflights.add(self.next - 1);
                }
                self.flow_paused = self.inflights.full();
            }
            ProgressState::Probe => {
                // If the guess is wrong, further appends would only be rejected too.
                if n > 0 {
                    self.flow_paused = true;
                }
            }
            ProgressState::Snapshot => unreachable!("sending append in unhandled state StateSnapshot"),
        }
    }

    /// Records an acknowledgement up to index `n`. Returns false if it is outdated.
    pub(crate) fn maybe_update(&mut self, n: u64) -> bool {
        if n <= self.matched {
            return false;
        }
        self.matched = n;
        self.next = self.next.max(n + 1);
        self.flow_paused = false;
        true
    }

    /// Moves `next` back after the follower rejected the append following index `rejected`. Returns false if
    /// the rejection is outdated.
    pub(crate) fn maybe_decr_to(&mut self, rejected: u64, hint: u64) -> bool {
        if self.state == ProgressState::Replicate {
            if rejected <= self.matched {
                return false;
            }
            self.next = self.matched + 1;
            self.clamp_sent_commit();
            return true;
        }
        // Only the current probe counts. Rejections of appends pipelined before it may still be arriving.
        if self.next - 1 != rejected {
            return false;
        }
        self.next = rejected.min(hint + 1).max(self.matched + 1);
        self.clamp_sent_commit();
        self.flow_paused = false;
        true
    }

    /// Returns whether appends to this node are throttled.
    pub fn is_paused(&self) -> bool {
        match self.state {
            ProgressState::Probe | ProgressState::Replicate => self.flow_paused,
            ProgressState::Snapshot => true,
        }
    }
}

impl fmt::Display for Progress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} match={} next={}", self.state, self.matched, self.next)?;
        if self.is_learner {
            f.write_str(" learner")?;
        }
        if self.is_paused() {
            f.write_str(" paused")?;
        }
        if self.pending_snapshot > 0 {
            write!(f, " pendingSnap={}", self.pending_snapshot)?;
        }
        if !self.recent_active {
            f.write_str(" inactive")?;
        }
        if self.inflights.count() > 0 {
            write!(f, " inflight={}", self.inflights.count())?;
            if self.inflights.full() {
                f.write_str("[full]")?;
            }
        }
        Ok(())
    }
}
