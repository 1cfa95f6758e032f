//! The ring buffer of recent events, and its resizing (`resizeCacheLocked` in `watch_cache_history.go`).
//!
//! A watch can resume from any revision that the buffer covers. When the buffer is full, its capacity doubles
//! if even the oldest event is within the history window, and halves if less than a quarter of the events
//! are.
//!
//! The capacity follows the write rate because a disconnected client needs a span of time to come back, not a
//! number of events. The gap between the two thresholds keeps a steady rate from resizing the buffer back and
//! forth.

use super::CachedObject;
use crate::interface::EventType;
use sim::{Ctx, Time};
use std::collections::VecDeque;
use std::rc::Rc;
use std::time::Duration;

const MIN_CAPACITY: u64 = 100;
const MAX_CAPACITY: u64 = 100 * 1024;

/// One change to an object (upstream's `watchCacheEvent`).
#[derive(Clone, Debug)]
pub(super) struct RingEvent {
    pub kind: EventType,
    /// Key without the path prefix.
    pub key: Rc<str>,
    /// The new object. For a deletion, its last state with the revision of the deletion.
    pub object: Option<Rc<CachedObject>>,
    /// The object before the event.
    pub previous: Option<Rc<CachedObject>>,
    pub revision: u64,
    /// When the cache applied the event.
    pub time: Time,
    /// The trace of the write that caused the event.
    pub ctx: Option<Ctx>,
}

#[derive(Debug, PartialEq, Eq)]
pub(super) enum Resize {
    Increased,
    Decreased,
}

#[derive(Debug)]
pub(super) struct RingBuffer {
    events: VecDeque<Rc<RingEvent>>,
    capacity: u64,
    max_capacity: u64,
    window: Duration,
    /// Whether an event has been evicted since the last list.
    dropped: bool,
    /// Whether the buffer has been full since the last list.
    filled: bool,
    start: u64,
}

impl RingBuffer {
    /// Creates an empty buffer that aims to hold the events of the last `window`.
    pub fn new(window: Duration) -> RingBuffer {
        let mut max_capacity = MAX_CAPACITY;
        let mut covered = Duration::from_secs(75);
        while covered < window {
            covered *= 2;
            max_capacity *= 2;
        }
        RingBuffer {
            events: VecDeque::new(),
            capacity: MIN_CAPACITY,
            max_capacity,
            window,
            dropped: false,
            filled: false,
            start: 0,
        }
    }

    pub fn capacity(&self) -> u64 {
        self.capacity
    }

    pub fn len(&self) -> usize {
        self.events.len()
    }

    /// Returns the number of events removed so far, which is the index of the oldest one.
    pub fn start_index(&self) -> u64 {
        self.start
    }

    /// Returns whether the buffer has been full since the last list, which ends the list's snapshot.
    pub fn has_filled(&self) -> bool {
        self.filled
    }

    pub fn window(&self) -> Duration {
        self.window
    }

    /// Iterates from the oldest event.
    pub fn iter(&self) -> impl DoubleEndedIterator<Item = &Rc<RingEvent>> {
        self.events.iter()
    }

    /// Clears the buffer after a list.
    pub fn reset(&mut self) {
        self.start += self.events.len() as u64;
        self.events.clear();
        self.dropped = false;
        self.filled = false;
    }

    /// Appends an event, resizing and evicting as needed.
    pub fn push(&mut self, event: Rc<RingEvent>, now: Time) -> Option<Resize> {
        let resized = self.resize(now);
        while self.events.len() as u64 >= self.capacity {
            self.events.pop_front();
            self.start += 1;
            self.dropped = true;
        }
        self.events.push_back(event);
        self.filled |= self.events.len() as u64 == self.capacity;
        resized
    }

    fn resize(&mut self, now: Time) -> Option<Resize> {
        if (self.events.len() as u64) < self.capacity {
            return None;
        }
        let fresh = |e: &Rc<RingEvent>| now.since(e.time) < self.window;
        if self.events.front().is_some_and(fresh) {
            let wanted = (self.capacity * 2).min(self.max_capacity);
            let grew = wanted > self.capacity;
            self.capacity = wanted;
            return grew.then_some(Resize::Increased);
        }
        let quarter = self.events.len() - (self.capacity / 4) as usize;
        if self.events.get(quarter).is_some_and(|e| !fresh(e)) {
            let wanted = (self.capacity / 2).max(MIN_CAPACITY);
            let shrank = wanted < self.capacity;
            self.capacity = wanted;
            return shrank.then_some(Resize::Decreased);
        }
        None
    }

    /// Returns the oldest revision that a watch can receive. `list_revision` is that of the last list.
    pub fn oldest(&self, list_revision: u64) -> u64 {
        match self.events.front() {
            Some(e) if self.dropped => e.revision,
            // Until an eviction, the history is complete since the list, even if its first event came much later.
            _ => list_revision + 1,
        }
    }

    /// Returns the events after `revision`, oldest first.
    pub fn after(&self, revision: u64) -> impl Iterator<Item = &Rc<RingEvent>> {
        self.events.range(self.events.partition_point(|e| e.revision <= revision)..)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn event(revision: u64, seconds: u64) -> Rc<RingEvent> {
        Rc::new(RingEvent {
            kind: EventType::Modified,
            key: "/x".into(),
            object: None,
            previous: None,
            revision,
            time: Time(seconds * 1_000_000_000),
            ctx: None,
        })
    }

    #[test]
    fn the_101st_event_within_the_window_doubles_the_ring() {
        let mut ring = RingBuffer::new(Duration::from_secs(75));
        for i in 0..100 {
            assert_eq!(ring.push(event(i + 1, 0), Time(0)), None);
        }
        assert_eq!(ring.push(event(101, 1), Time(1_000_000_000)), Some(Resize::Increased));
        assert_eq!((ring.capacity(), ring.len()), (200, 101));
        assert_eq!(ring.oldest(0), 1);
        assert!(ring.has_filled());
    }

    #[test]
    fn an_idle_buffer_evicts_and_shrinks() {
        let mut ring = RingBuffer::new(Duration::from_secs(75));
        for i in 0..200 {
            ring.push(event(i + 1, 0), Time(0));
        }
        assert_eq!(ring.capacity(), 200);
        let late = Time(200 * 1_000_000_000);
        assert_eq!(ring.push(event(201, 200), late), Some(Resize::Decreased));
        assert_eq!((ring.capacity(), ring.len()), (100, 100));
        assert_eq!(ring.oldest(0), 102);
        assert_eq!(ring.after(200).count(), 1);
    }
}
