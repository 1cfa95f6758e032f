//! The charts' series: their agreement with `/metrics`, their marks and their bounds.

use crate::common::Page;
use protocol::lesson::MetricsTab;
use protocol::query::MetricsQuery;
use protocol::query::metrics::{Aggregation, METRICS, MetricEventKind, Metrics, Program, Subject, TimeRange};
use protocol::{Config, Fault};

const TABS: [MetricsTab; 4] =
    [MetricsTab::Overview, MetricsTab::Disk, MetricsTab::Cache, MetricsTab::Database];
const WAL_FSYNC: &str = "etcd_disk_wal_fsync_duration_seconds";

fn query(page: &mut Page, tab: MetricsTab, range: TimeRange) -> Metrics {
    page.query(MetricsQuery { tab, range })
}

/// Returns the subject and the present value of each line of a metric.
fn latest(page: &mut Page, name: &str) -> Vec<(Subject, f64)> {
    let index = METRICS.iter().position(|metric| metric.name == name).unwrap();
    let metrics = query(page, METRICS[index].tab, TimeRange::Recent);
    let lines = metrics.series.into_iter().find(|series| series.metric == index).unwrap().lines;
    lines.into_iter().map(|line| (line.subject, *line.values.last().unwrap())).collect()
}

/// Returns the present values in thousandths.
fn millis(page: &mut Page, name: &str) -> Vec<String> {
    latest(page, name).iter().map(|(_, value)| format!("{:.2}", value * 1000.0)).collect()
}

/// Sums the series in the text of `/metrics` that start with `prefix`.
fn scraped(text: &str, prefix: &str) -> f64 {
    let values =
        text.lines().filter_map(|line| line.strip_prefix(prefix)).filter(|v| v.starts_with([' ', '{']));
    values.map(|rest| rest.rsplit(' ').next().unwrap().parse::<f64>().unwrap()).sum()
}

#[test]
fn values_agree_with_a_scrape() {
    let mut page = Page::bare(1, 1);
    page.enter(1, "for i in $(seq 90); do kubectl create configmap c$i; done; sleep 65");
    let server = page.enter(1, "kubectl get --raw /metrics");
    let member = page.enter(1, "curl -s http://127.0.0.1:2379/metrics");
    for metric in &METRICS {
        let text = if metric.program == Program::Etcd { &member } else { &server };
        // A misspelt name would be drawn as zero.
        let process = if metric.program == Program::Etcd { "m1" } else { "kube-apiserver" };
        let suffix = if metric.aggregation == Aggregation::Percentiles { "_count" } else { "" };
        page.session.probe().metric(process, &format!("{}{suffix}", metric.family)).unwrap();
        let lines = latest(&mut page, metric.name);
        let value = match metric.aggregation {
            Aggregation::Value | Aggregation::Size => lines[0].1,
            Aggregation::ByResource => lines.iter().map(|line| line.1).sum(),
            _ => continue,
        };
        assert_eq!(value, scraped(text, metric.family), "{}", metric.name);
    }
    let configmaps = scraped(&server, r#"apiserver_resource_objects{group="",resource="configmaps"}"#);
    assert!(configmaps >= 90.0);
    assert_eq!(
        latest(&mut page, "apiserver_resource_objects")[0],
        (Subject::Resource("configmaps".into()), configmaps)
    );
    assert!(page.session.probe().metric("m1", "etcd_bogus").is_err());
}

#[test]
fn the_objects_are_listed_until_the_metric_has_counted_them() {
    let mut page = Page::bare(1, 1);
    page.enter(1, "for i in $(seq 90); do kubectl create configmap c$i; done");
    let stored = page.enter(1, "kubectl get configmaps -A -o name | wc -l").trim().parse().unwrap();
    let uncounted = |page: &mut Page| query(page, MetricsTab::Overview, TimeRange::Recent).uncounted;
    assert_eq!(uncounted(&mut page).unwrap()[0], ("configmaps".to_owned(), stored));
    page.pass(65);
    assert_eq!(uncounted(&mut page), None);
    let series = query(&mut page, MetricsTab::Overview, TimeRange::Recent).series;
    let mut lines = series.iter().flat_map(|series| &series.lines);
    let line = lines.find(|line| line.subject == Subject::Resource("configmaps".into())).unwrap();
    assert_eq!(line.values.iter().find(|value| !value.is_nan()), Some(&(stored as f64)), "it was never zero");
}

#[test]
fn a_slow_disk_shows_in_its_members_percentiles_until_the_window_has_passed() {
    let mut page = Page::new(Config { kube: false, ..Config::default() }, 1);
    page.fault(Fault::SlowDisk { process: "m2".into(), fsync: 100_000_000 });
    page.enter(1, "sleep 1; for i in $(seq 48); do etcdctl put k v; sleep 0.25; done");
    // 1 ms is in the bucket from 0 to 1 ms, and 100 ms in that from 64 to 128 ms.
    let (fast, slow) = (["0.50", "0.90", "0.99"], ["96.00", "121.60", "127.36"]);
    assert_eq!(millis(&mut page, WAL_FSYNC), [fast, slow, fast].concat());
    page.pass(12);
    assert_eq!(millis(&mut page, WAL_FSYNC), ["NaN"; 9]);
}

#[test]
fn a_rate_does_not_span_a_restart() {
    let mut page = Page::new(Config { kube: false, ..Config::default() }, 1);
    page.enter(1, "for i in $(seq 24); do etcdctl put k v; sleep 0.5; done");
    let rate = latest(&mut page, "etcd_server_proposals_committed_total")[0].1;
    assert!((1.85..2.05).contains(&rate), "{rate}");
    page.fault(Fault::Crash { process: "m1".into() });
    const SENT: &str = "etcd_network_client_grpc_sent_bytes_total";
    assert!(latest(&mut page, SENT)[0].1.is_nan());
    page.fault(Fault::Restart { process: "m1".into() });
    page.pass(3);
    assert_eq!(latest(&mut page, SENT)[0].1, 0.0);
}

#[test]
fn elections_and_maintenance_are_marked_and_the_history_is_bounded() {
    let mut page = Page::new(Config { kube: false, ..Config::default() }, 1);
    page.enter(1, "etcdctl put k v; sleep 2; etcdctl compact 2; sleep 2; etcdctl defrag; sleep 2");
    page.fault(Fault::Crash { process: page.leader().unwrap() });
    page.pass(700);
    let all = query(&mut page, MetricsTab::Disk, TimeRange::All);
    let kinds: Vec<_> = all.marks.iter().map(|mark| mark.kind).collect();
    assert_eq!(
        kinds,
        [MetricEventKind::Compaction, MetricEventKind::Defragmentation, MetricEventKind::Election]
    );
    // The interval has doubled twice.
    assert_eq!((all.times[100] - all.times[99] + 500_000_000) / 1_000_000_000, 4);
    let recent = query(&mut page, MetricsTab::Disk, TimeRange::Recent);
    assert!((300..=301).contains(&recent.times.len()));
    assert_eq!((recent.marks.len(), recent.window), (0, 10));
    assert_eq!(query(&mut page, MetricsTab::Overview, TimeRange::All).series, []);
}

#[test]
fn sampling_and_queries_do_not_disturb_the_cluster() {
    let run = |charted: bool| {
        let mut page = Page::bare(1, 1);
        if !charted {
            page.session.disable_metrics();
        }
        page.enter(1, "kubectl create configmap a; sleep 3");
        for tab in TABS.into_iter().filter(|_| charted) {
            query(&mut page, tab, TimeRange::Recent);
        }
        let server = page.enter(1, "kubectl get --raw /metrics");
        let member = page.enter(1, "curl -s http://127.0.0.1:2379/metrics");
        (server, member, page.session.progress().event)
    };
    assert_eq!(run(true), run(false));
}
