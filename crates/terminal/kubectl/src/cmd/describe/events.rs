//! The Events section of a description.

use super::Describer;
use super::common::or;
use super::prefix_writer::{PrefixWriter, put};
use crate::printers::age::{seen, since, time};
use apimachinery::json::Json;

impl Describer<'_> {
    /// Lists the object's events, unless `--show-events` is off.
    pub(crate) async fn events(&self, o: &Json) -> Option<Vec<Json>> {
        self.events_about(o, o.str_at("kind"), o.str_at("metadata.uid")).await
    }

    /// Lists events by kind (empty: any) and UID. Errors yield an empty list.
    pub(crate) async fn events_about(&self, o: &Json, kind: &str, uid: &str) -> Option<Vec<Json>> {
        if !self.show_events {
            return None;
        }
        let namespace = o.str_at("metadata.namespace");
        let mut of = vec![
            format!("involvedObject.name={}", o.str_at("metadata.name")),
            format!("involvedObject.namespace={namespace}"),
        ];
        for (field, value) in [("kind", kind), ("uid", uid)] {
            if !value.is_empty() {
                of.push(format!("involvedObject.{field}={value}"));
            }
        }
        let fields = [("fieldSelector", of.join(","))];
        Some(self.list("/v1/events", namespace, &fields).await.unwrap_or_default())
    }

    fn now(&self) -> i64 {
        self.call.cmd.sim().unix_nanos()
    }

    /// Formats the age of a timestamp.
    pub(crate) fn since(&self, o: &Json, path: &str) -> String {
        since(self.now(), o, path)
    }

    /// Writes events sorted by `lastTimestamp`.
    pub(crate) fn put_events(&self, w: &mut PrefixWriter, events: Option<Vec<Json>>) {
        let Some(mut events) = events else { return };
        if events.is_empty() {
            w.row(0, "Events", "<none>");
            return;
        }
        events.sort_by_key(|e| time(e, "lastTimestamp"));
        w.write(0, "Events:\n  Type\tReason\tAge\tFrom\tMessage\n");
        w.write(1, "----\t------\t----\t----\t-------\n");
        for e in &events {
            let from = or(e.str_at("source.component"), e.str_at("reportingComponent"));
            let part = match e.str_at("involvedObject.fieldPath") {
                "" => String::new(),
                p => format!("{p}: "),
            };
            let (ty, reason, message) = (e.str_at("type"), e.str_at("reason"), e.str_at("message").trim());
            put!(w, 1, "{ty}\t{reason}\t{}\t{from}\t{part}{message}\n", seen(self.now(), e));
        }
    }
}
