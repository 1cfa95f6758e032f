//! The sentences that answer the question of a sizing run.

use protocol::sizing::{Projection, Sample};

use crate::{T, duration, msg, num, say, size};

/// Says how long writes take, from the summary of a whole run: a main sentence, and the rest.
pub fn latency(t: T, summary: &Sample) -> [String; 2] {
    let Some(latency) = summary.commit_latency else {
        return [t.s(msg::SIZING_CONCLUSION_NO_WRITES).into(), String::new()];
    };
    let time = |ms: f64| duration((ms * 1e6) as u64);
    [
        say!(t, msg::SIZING_CONCLUSION_LATENCY, time = time(latency.p50_ms)),
        say!(t, msg::SIZING_CONCLUSION_LATENCY_TAIL, time = time(latency.p99_ms)),
    ]
}

/// Says how many watch events are sent.
pub fn fan_out(t: T, summary: &Sample) -> [String; 2] {
    [
        say!(t, msg::SIZING_CONCLUSION_FAN_OUT, n = rate(summary.watch_events)),
        say!(t, msg::SIZING_CONCLUSION_FAN_OUT_ETCD, n = rate(summary.etcd_watch_events)),
    ]
}

/// Says how many reads reach etcd.
pub fn reads(t: T, summary: &Sample) -> [String; 2] {
    [
        say!(t, msg::SIZING_CONCLUSION_READS, n = rate(summary.etcd_reads)),
        say!(t, msg::SIZING_CONCLUSION_READS_CLIENTS, n = rate(summary.reads)),
    ]
}

/// Says how much is written.
pub fn writes(t: T, summary: &Sample) -> [String; 2] {
    [say!(t, msg::SIZING_CONCLUSION_WRITES, n = rate(summary.writes.iter().sum())), String::new()]
}

fn rate(per_second: f64) -> String {
    if per_second < 10.0 { format!("{per_second:.1}") } else { num(per_second.round() as u64) }
}

/// Says how large the database would get.
pub fn growth(t: T, projection: &Projection) -> String {
    let history = period(t, projection.history_seconds.unwrap_or_default().into());
    let (quota, time) = (size(projection.quota_bytes), period(t, projection.seconds_to_quota));
    match (projection.steady_bytes, projection.reaches_quota) {
        _ if projection.seconds_to_quota == 0 => say!(t, msg::SIZING_VERDICT_FULL, quota),
        (None, _) => say!(t, msg::SIZING_VERDICT_REACHES, quota, time),
        (Some(_), true) => say!(t, msg::SIZING_VERDICT_DESPITE, quota, time),
        (Some(steady), false) => say!(t, msg::SIZING_VERDICT_STEADY, history, size = size(steady)),
    }
}

/// Says that a run of `measured_seconds` has ended before the size levels off, or nothing.
pub fn still_growing(t: T, projection: &Projection, measured_seconds: u32) -> &'static str {
    let ends_early = !projection.reaches_quota && Some(measured_seconds) <= projection.history_seconds;
    if ends_early { t.s(msg::SIZING_VERDICT_STILL_GROWING) } else { "" }
}

/// Says what makes the database grow, and what compaction prevents.
pub fn causes(t: T, projection: &Projection) -> String {
    let (quota, time) = (size(projection.quota_bytes), period(t, projection.seconds_to_quota));
    let fastest = projection.terms.first().filter(|_| projection.seconds_to_quota > 0);
    let mut sentences = Vec::new();
    if !projection.reaches_quota {
        sentences.push(say!(t, msg::SIZING_VERDICT_REACHES, quota, time));
    }
    sentences.extend(fastest.map(|term| {
        let share = format!("{:.0}", 100.0 * term.growth_share);
        say!(t, msg::SIZING_VERDICT_GROWTH, resource = term.resource.name(), percent = share)
    }));
    if projection.reaches_quota && fastest.is_none_or(|term| term.resource != projection.largest) {
        sentences.push(say!(t, msg::SIZING_VERDICT_LARGEST, resource = projection.largest.name()));
    }
    t.join(&sentences.iter().map(String::as_str).collect::<Vec<_>>())
}

/// Formats a time in the largest unit of which it has at least two.
pub fn period(t: T, seconds: u64) -> String {
    let units = [(86_400, msg::SIZING_DAYS), (3_600, msg::SIZING_HOURS), (60, msg::SIZING_MINUTES)];
    let (unit, key) =
        units.into_iter().find(|(unit, _)| seconds >= 2 * unit).unwrap_or((1, msg::SIZING_SECONDS));
    let count = seconds as f64 / unit as f64;
    let count =
        if count < 100.0 { ((count * 10.0).round() / 10.0).to_string() } else { num(count.round() as u64) };
    say!(t, key, n = count)
}

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::sizing::{Latency, Resource};

    fn text(sentences: [String; 2]) -> String {
        sentences.join(" | ").replace('\u{a0}', " ")
    }

    #[test]
    fn each_question_is_answered_in_its_own_terms() {
        let summary = Sample {
            commit_latency: Some(Latency { p50_ms: 52.5, p90_ms: 90.0, p99_ms: 104.0 }),
            watch_events: 1250.4,
            etcd_watch_events: 5.62,
            ..Sample::default()
        };
        assert_eq!(
            text(latency(T::default(), &summary)),
            "A typical write takes 52.5 ms. | That is the median. 99% of the writes take at most 104.0 ms."
        );
        assert_eq!(text(latency(T::default(), &Sample::default())), "No write was acknowledged. | ");
        assert_eq!(
            text(fan_out(T::default(), &summary)),
            "Clients receive 1,250 watch events per second. | \
             etcd sends kube-apiserver 5.6 per second, for all resources."
        );
    }

    #[test]
    fn a_run_that_ends_before_the_size_levels_off_says_so() {
        let projection = Projection {
            nodes: 50,
            pods: 1000,
            terms: Vec::new(),
            empty_bytes: 0,
            initial_overhead: 1.0,
            growth_overhead: 1.0,
            initial_bytes: 4_000_000,
            growth_bytes_per_second: 7000.0,
            quota_bytes: 2 << 30,
            seconds_to_quota: 306_000,
            history_seconds: Some(600),
            steady_bytes: Some(8_200_000),
            reaches_quota: false,
            largest: Resource::Pods,
        };
        let t = T::default();
        assert_eq!(
            text([growth(t, &projection), causes(t, &projection)]),
            "With compaction, etcd would level off at about 8.2 MB after 10 minutes. | \
             Without compaction, etcd would reach its 2.1 GB quota in about 3.5 days."
        );
        assert_eq!(
            [600, 1200].map(|seconds| still_growing(t, &projection, seconds).is_empty()),
            [false, true]
        );
    }

    #[test]
    fn a_period_has_the_largest_unit_that_fits_twice() {
        let periods = [1, 600, 100_000, 259_200].map(|seconds| period(T::default(), seconds));
        assert_eq!(periods, ["1 second", "10 minutes", "27.8 hours", "3 days"]);
    }
}
