//! The page's subscriptions. A query is evaluated when its inputs change, and sent when its result changes.
//!
//! Most events change nothing that an expensive query reads. Such a query has a *fingerprint*, a cheap summary of what
//! it depends on, and is evaluated again only when that differs.

use crate::outbox::Outbox;
use crate::queries::{Fingerprint, QueryContext};
use protocol::{AnyQuery, Event, QueryResult, SubscriptionId};
use std::collections::BTreeMap;

struct Subscription {
    query: AnyQuery,
    fingerprint: Option<Fingerprint>,
    /// The result that was sent last.
    sent: Option<QueryResult>,
}

#[derive(Default)]
pub struct Subscriptions {
    active: BTreeMap<SubscriptionId, Subscription>,
    stale: bool,
    lesson_stale: bool,
}

impl Subscriptions {
    pub fn subscribe(&mut self, id: SubscriptionId, query: AnyQuery) {
        self.active.insert(id, Subscription { query, fingerprint: None, sent: None });
    }

    pub fn unsubscribe(&mut self, id: SubscriptionId) {
        self.active.remove(&id);
    }

    /// Reports whether the Storage view is open.
    pub fn has_database(&self) -> bool {
        self.active.values().any(|subscription| matches!(subscription.query, AnyQuery::Database(_)))
    }

    /// Records that the cluster may have changed since the last refresh.
    pub fn invalidate(&mut self) {
        self.stale = true;
    }

    /// Records that the lesson may have changed. Most changes of the cluster leave it as it is.
    pub fn invalidate_lesson(&mut self) {
        self.lesson_stale = true;
    }

    /// Makes the next refresh evaluate every query about the cluster, whatever its fingerprint.
    pub fn reevaluate(&mut self) {
        self.active.values_mut().for_each(|subscription| subscription.fingerprint = None);
        self.invalidate();
    }

    /// Sends the results that are new or have changed.
    pub fn refresh(&mut self, context: &QueryContext, outbox: &Outbox) {
        let stale = core::mem::take(&mut self.stale);
        let lesson_stale = core::mem::take(&mut self.lesson_stale);
        let is_stale =
            |query: &AnyQuery| if matches!(query, AnyQuery::Lesson(_)) { lesson_stale } else { stale };
        let due = self.active.iter_mut().filter(|(_, s)| is_stale(&s.query) || s.sent.is_none());
        for (id, subscription) in due {
            let fingerprint = context.fingerprint(&subscription.query);
            if fingerprint.is_some() && fingerprint == subscription.fingerprint {
                continue;
            }
            subscription.fingerprint = fingerprint;
            let result = context.evaluate(&subscription.query);
            if subscription.sent.as_ref() != Some(&result) {
                subscription.sent = Some(result.clone());
                outbox.push(Event::QueryResult { id: *id, result });
            }
        }
    }
}
