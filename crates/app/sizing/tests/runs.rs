//! Runs small clusters, and checks that each parameter has its effect and that projections come true.

use protocol::sizing::{
    Measured, Parameters, Phase, Plan, Report, Resource, ResourceUsage, SizingEventKind, Tier, Update,
};
use sizing::SizingRun;

/// Per minute: 60 Lease renewals, 6 Pod replacements, 1 ConfigMap update, 10 gets and 6 lists.
fn tiny() -> Parameters {
    let small = Tier::Small.parameters();
    Parameters {
        nodes: 10,
        pods: 60,
        pod_churn_percent: 10,
        configmap_updates: 1,
        members: 1,
        duration_minutes: 1,
        ..small
    }
}

fn run(parameters: Parameters) -> Report {
    SizingRun::start(Plan { parameters, divisor: 1 }).unwrap().finish()
}

fn usage(measured: &Measured, resource: Resource) -> ResourceUsage {
    *measured.resources.iter().find(|usage| usage.resource == resource).unwrap()
}

fn marks(measured: &Measured, kind: SizingEventKind) -> Vec<u32> {
    measured.marks.iter().filter(|mark| mark.kind == kind).map(|mark| mark.seconds).collect()
}

fn per_minute(rate: f64) -> u32 {
    (rate * 60.0).round() as u32
}

#[track_caller]
fn assert_within(percent: f64, actual: u64, expected: u64) {
    let difference = actual.abs_diff(expected) as f64 / expected as f64 * 100.0;
    assert!(difference <= percent, "{actual} is {difference:.1} % from {expected}");
}

#[test]
fn sends_the_load_that_the_parameters_describe() {
    let parameters = Parameters {
        secret_updates: 3,
        watchers: 2,
        custom_resources: 5,
        custom_resource_bytes: 10_000,
        ..tiny()
    };
    let measured = run(parameters).measured;
    assert_eq!(measured.first_error, None);
    assert_eq!(Resource::ALL.map(|r| usage(&measured, r).keys), [10, 10, 60, 1, 3, 5]);
    // A replacement is three revisions: the deletionTimestamp, the tombstone and the new Pod.
    assert_eq!(measured.summary.writes.map(per_minute), [0, 60, 18, 1, 3, 0]);
    assert_eq!(per_minute(measured.summary.watch_events), 18 * 3, "the Pod's node and two watchers");
    assert_eq!(per_minute(measured.summary.reads), 16);
    assert_within(5.0, usage(&measured, Resource::Pods).stored_bytes, 60 * 2048);
    assert_within(10.0, usage(&measured, Resource::ConfigMaps).stored_bytes, 4096);
    assert_within(10.0, usage(&measured, Resource::Widgets).stored_bytes, 5 * 10_000);
}

#[test]
fn slices_do_not_change_the_result() {
    let mut sliced = SizingRun::start(Plan { parameters: tiny(), divisor: 1 }).unwrap();
    let mut updates = Vec::new();
    let (report, csv) = loop {
        match sliced.advance(97) {
            Update::Running(progress) => updates.push(progress),
            Update::Done { report, csv } => break (*report, csv),
        }
    };
    assert_eq!(report, run(tiny()));
    assert!(updates.is_sorted_by_key(|progress| progress.percent));
    assert_eq!((updates[0].phase, updates[0].total), (Phase::Load, 81));
    let samples: Vec<_> = updates.into_iter().flat_map(|progress| progress.samples).collect();
    assert_eq!(samples, report.measured.samples[..6]);
    let rows: Vec<Vec<_>> = csv.lines().map(|line| line.split(',').collect()).collect();
    assert_eq!(rows.len(), 8);
    assert_eq!((rows[0][5], rows[7][0], rows[7][5]), ("leases_writes_per_second", "60", "1"));
}

#[test]
fn without_the_watch_cache_reads_and_watches_reach_etcd() {
    let [on, off] = [true, false].map(|watch_cache| run(Parameters { watch_cache, ..tiny() }).measured);
    assert_eq!(off.first_error, None);
    assert_eq!(on.summary.watch_events, off.summary.watch_events);
    assert_eq!(
        per_minute(off.summary.etcd_watch_events),
        18 * 11,
        "every Pod event, for each node and for the API server itself"
    );
    let extra_reads = per_minute(off.summary.etcd_reads - on.summary.etcd_reads);
    assert!(extra_reads >= 10 + 60, "each get, and a read before each update: {extra_reads}");
    assert!(off.summary.etcd_sent_bytes > 5.0 * on.summary.etcd_sent_bytes);
}

#[test]
fn commits_wait_for_the_disk() {
    let median = |disk_latency_ms| {
        let measured = run(Parameters { members: 3, disk_latency_ms, ..tiny() }).measured;
        measured.summary.commit_latency.unwrap().p50_ms
    };
    let (fast, slow) = (median(1), median(40));
    assert!((1.0..5.0).contains(&fast) && (40.0..90.0).contains(&slow), "{fast} ms and {slow} ms");
}

#[test]
fn the_projected_time_to_the_quota_comes_true() {
    let parameters =
        Parameters { nodes: 50, configmap_updates: 5, compaction_minutes: 0, quota_mib: 4, ..tiny() };
    let projected = run(Parameters { duration_minutes: 2, ..parameters }).projected.requested;
    assert!(projected.reaches_quota);
    assert_eq!(projected.largest, Resource::Leases);

    let minutes = projected.seconds_to_quota as u32 / 60 + 2;
    assert!(minutes > 8, "the projection reaches well beyond the measurement");
    let measured = run(Parameters { duration_minutes: minutes, ..parameters }).measured;
    assert_within(
        5.0,
        projected.seconds_to_quota,
        marks(&measured, SizingEventKind::QuotaExceeded)[0].into(),
    );
    assert_eq!(measured.first_error.as_deref(), Some("etcdserver: mvcc: database space exceeded"));
    assert_eq!(measured.samples.last().unwrap().writes, [0.0; 6]);
    assert!(marks(&measured, SizingEventKind::Compaction).is_empty());
}

#[test]
fn compaction_stops_the_growth_at_the_projected_size() {
    let report = run(Parameters { nodes: 50, compaction_minutes: 1, duration_minutes: 6, ..tiny() });
    assert_eq!(marks(&report.measured, SizingEventKind::Compaction), [120, 180, 240, 300, 360]);
    let projected = report.projected.requested;
    assert!(!projected.reaches_quota);
    assert_within(10.0, projected.steady_bytes.unwrap(), report.measured.summary.db_size_bytes);
}

#[test]
fn a_scaled_down_run_projects_the_full_one() {
    let parameters =
        Parameters { nodes: 120, pods: 1_200, pod_churn_percent: 2, configmap_updates: 12, ..tiny() };
    let scaled = SizingRun::start(Plan { parameters, divisor: 4 }).unwrap().finish();
    assert_eq!((scaled.measured.parameters.pods, scaled.projected.requested.pods), (300, 1_200));
    let (projected, full) = (scaled.projected.requested, run(parameters).measured);
    let size = projected.initial_bytes + (projected.growth_bytes_per_second * 60.0) as u64;
    assert_within(10.0, size, full.summary.db_size_bytes);
}

#[test]
fn reports_objects_that_exceed_the_quota() {
    let report =
        run(Parameters { custom_resources: 200, custom_resource_bytes: 100_000, quota_mib: 4, ..tiny() });
    assert_eq!(marks(&report.measured, SizingEventKind::QuotaExceeded), [0]);
    let created = usage(&report.measured, Resource::Widgets).keys;
    assert!(created < 200 && report.measured.objects_not_created >= 200 - created);
    let projected = report.projected.requested;
    assert_eq!((projected.seconds_to_quota, projected.largest), (0, Resource::Widgets));
}

#[test]
fn refuses_parameters_out_of_range() {
    let error = SizingRun::start(Plan { parameters: Parameters { nodes: 0, ..tiny() }, divisor: 1 }).err();
    assert_eq!(error.as_deref(), Some("nodes must be a whole number from 1 to 5000"));
}
