//! Limits the Events that a component writes (`EventCorrelator` in `client-go/tools/record`).
//!
//! A repeated event increments the count of the stored one. From the tenth different message with one reason,
//! events are combined into one. After 25 writes about one object, there is one more every five minutes.
//! So a ReplicaSet that creates 1,000 Pods stores ten Events.

use crate::rate_limit::{RateLimit, TokenBucket};
use apimachinery::types::corev1::Event;
use sim::{Duration, Time};
use std::collections::{BTreeMap, BTreeSet};

/// Entries in each cache.
const CACHE_SIZE: usize = 4096;
/// The number of different messages from which similar events are combined.
const AGGREGATE_MESSAGES: usize = 10;
/// Similar events that are further apart than this are not combined.
const AGGREGATE_INTERVAL: Duration = Duration::from_secs(600);
const SPAM_LIMIT: RateLimit = RateLimit { interval: Duration::from_secs(300), burst: 25 };

/// Returns the entry for `key`, creating it if needed. A full cache evicts its smallest key first.
pub(crate) fn cached<V>(cache: &mut BTreeMap<String, V>, key: String, new: impl FnOnce() -> V) -> &mut V {
    if cache.len() >= CACHE_SIZE && !cache.contains_key(&key) {
        cache.pop_first();
    }
    cache.entry(key).or_insert_with(new)
}

/// The state of one recorder.
#[derive(Default)]
pub(crate) struct Correlator {
    /// The recent messages of similar events, and the time of the last.
    similar: BTreeMap<String, (BTreeSet<String>, Time)>,
    /// The name and count of each Event.
    observed: BTreeMap<String, (String, i64)>,
    spam: BTreeMap<String, TokenBucket>,
}

impl Correlator {
    /// Sets the name, count and message with which a new event is stored. Returns false if it must be dropped.
    pub fn correlate(&mut self, event: &mut Event, now: Time) -> bool {
        let subject = event.involved_object();
        let object =
            [subject.api_version(), subject.kind(), subject.namespace(), subject.name(), subject.uid()]
                .join("/");
        let spam_key = format!("{object}\n{}", event.r#type());
        let mut key = format!("{spam_key}\n{}", event.reason());
        let message = event.message().to_owned();
        let (messages, last) = cached(&mut self.similar, key.clone(), Default::default);
        if now.since(core::mem::replace(last, now)) > AGGREGATE_INTERVAL {
            messages.clear();
        }
        messages.insert(message.clone());
        if messages.len() < AGGREGATE_MESSAGES {
            key = format!("{key}\n{}\n{message}", subject.field_path());
        } else {
            messages.pop_first();
            event.set_message(format!("(combined from similar events): {message}"));
        }
        let (name, count) = cached(&mut self.observed, key, || (event.name().to_owned(), 0));
        *count += 1;
        event.metadata_mut().set_name(name.as_str());
        event.set_count(*count);
        cached(&mut self.spam, spam_key, || TokenBucket::new(SPAM_LIMIT)).try_accept(now)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn similar_events_are_combined_and_then_dropped() {
        let mut correlator = Correlator::default();
        let mut record = |n: u32, seconds| {
            let mut event = Event::new().with_message(format!("m{n}"));
            event.metadata_mut().set_name(format!("e{n}"));
            let written = correlator.correlate(&mut event, Time::ZERO + Duration::from_secs(seconds));
            let count = event.count();
            written.then(|| format!("{} x{count} {}", event.name(), event.message()))
        };
        let written: Vec<String> = (1..=100).filter_map(|n| record(n, 0)).collect();
        assert_eq!(written.len(), 25);
        assert_eq!(written[8], "e9 x1 m9");
        assert_eq!(written[9], "e10 x1 (combined from similar events): m10");
        assert_eq!(written[24], "e10 x16 (combined from similar events): m25");
        assert_eq!(record(101, 300).unwrap(), "e10 x92 (combined from similar events): m101");
        assert_eq!(record(1, 1000).unwrap(), "e1 x2 m1");
    }
}
