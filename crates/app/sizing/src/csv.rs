//! The measured samples as CSV.

use protocol::sizing::{Measured, Resource, Sample, SizingEventKind};

/// Returns the name and the value of each column.
fn columns(measured: &Measured, sample: &Sample) -> Vec<(String, String)> {
    let mut columns = Vec::new();
    let mut add = |name: &str, value: &dyn ToString| columns.push((name.to_owned(), value.to_string()));
    add("seconds", &sample.seconds);
    add("db_size_bytes", &sample.db_size_bytes);
    add("db_size_in_use_bytes", &sample.db_size_in_use_bytes);
    add("quota_bytes", &measured.parameters.quota_bytes());
    for (resource, writes) in Resource::ALL.into_iter().zip(sample.writes) {
        add(&format!("{}_writes_per_second", resource.name()), &writes);
    }
    add("watch_events_per_second", &sample.watch_events);
    add("etcd_watch_events_per_second", &sample.etcd_watch_events);
    add("reads_per_second", &sample.reads);
    add("etcd_reads_per_second", &sample.etcd_reads);
    add("etcd_sent_bytes_per_second", &sample.etcd_sent_bytes);
    add("failures_per_second", &sample.failures);
    let latency = sample.commit_latency.map(|l| [l.p50_ms, l.p90_ms, l.p99_ms].map(|ms| ms.to_string()));
    for (name, ms) in ["p50", "p90", "p99"].into_iter().zip(latency.unwrap_or_default()) {
        add(&format!("commit_latency_{name}_ms"), &ms);
    }
    let kinds = [SizingEventKind::Election, SizingEventKind::Compaction, SizingEventKind::QuotaExceeded];
    for (name, kind) in ["elections", "compactions", "nospace_alarms"].into_iter().zip(kinds) {
        add(name, &measured.marks.iter().filter(|m| m.kind == kind && m.seconds == sample.seconds).count());
    }
    columns
}

/// Formats a header and one row for each sample. No field needs quotes.
pub fn csv(measured: &Measured) -> String {
    let (names, _): (Vec<_>, Vec<_>) = columns(measured, &measured.summary).into_iter().unzip();
    let values = |sample| columns(measured, sample).into_iter().map(|(_, value)| value).collect();
    std::iter::once(names)
        .chain(measured.samples.iter().map(values))
        .map(|row| row.join(",") + "\n")
        .collect()
}
