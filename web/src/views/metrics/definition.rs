//! The detail: what the selected metric measures, and how to read it without the chart.

use i18n::{T, msg, say};
use protocol::Profile;
use protocol::query::metrics::{Aggregation, Metric, Program, STORAGE_SIZE};
use yew::prelude::*;

use crate::state::views::metrics::MetricChart;

/// Returns the names that a metric had in earlier Kubernetes versions, the latest first.
fn former_names(name: &str) -> &'static [&'static str] {
    match name {
        "apiserver_resource_objects" => &["apiserver_storage_objects", "etcd_object_counts"],
        "apiserver_cache_list_total" => &["apiserver_cache_list_total"],
        STORAGE_SIZE => &["apiserver_storage_db_total_size_in_bytes", "etcd_db_total_size_in_bytes"],
        _ => &[],
    }
}

/// Returns the query that draws the same lines in Prometheus.
fn promql(metric: &Metric, window: u32, percentile: u8) -> String {
    let name = metric.selector();
    match metric.aggregation {
        Aggregation::Rate | Aggregation::ByteRate => format!("sum by (instance) (rate({name}[{window}s]))"),
        Aggregation::Value | Aggregation::Size => format!("sum by (instance) ({name})"),
        Aggregation::ByResource => format!("max by (group, resource) ({name})"),
        Aggregation::Percentiles => {
            let by = if metric.program == Program::Etcd { "instance, le" } else { "le" };
            let q = f64::from(percentile) / 100.0;
            format!("histogram_quantile({q}, sum by ({by}) (rate({name}_bucket[{window}s])))")
        }
    }
}

/// Renders the detail. `window` is the number of seconds that a rate or a percentile covers.
pub fn panel(t: T, chart: &MetricChart, window: u32, profile: Profile) -> Html {
    let metric = chart.metric();
    let lines = match metric.aggregation {
        Aggregation::Rate | Aggregation::ByteRate => say!(t, msg::METRICS_CHART_RATE, n = window),
        Aggregation::Value | Aggregation::Size => t.s(msg::METRICS_CHART_VALUE).into(),
        Aggregation::ByResource => t.s(msg::METRICS_CHART_RESOURCES).into(),
        Aggregation::Percentiles => say!(t, msg::METRICS_CHART_PERCENTILES, n = window),
    };
    let (process, scrape) = match (metric.program, profile) {
        (Program::Etcd, Profile::Kubeadm) => ("etcd", "curl -s http://127.0.0.1:2381/metrics"),
        (Program::Etcd, _) => ("etcd", "curl -s http://127.0.0.1:2379/metrics"),
        (Program::ApiServer, _) => ("kube-apiserver", "kubectl get --raw /metrics"),
    };
    let code = |term: &'static str, text: String| {
        html! { <div><dt>{ term }</dt><dd><code lang="en">{ text }</code></dd></div> }
    };
    let former = former_names(metric.name);
    html! {
        <section class="detail-panel chart-detail metric-definition" aria-labelledby="metric-name">
            <header>
                <h2 id="metric-name" lang="en">
                    <span class={classes!("detail-name", super::part(metric.program))}>{ process }</span>
                    { " " }
                    <code>{ metric.selector() }</code>
                </h2>
            </header>
            <div class="scroll" tabindex="0" role="group" aria-labelledby="metric-name">
                <p>{ i18n::metrics::about(t, metric.name) }</p>
                <dl class="facts">
                    { code("PromQL", promql(metric, window, chart.percentile)) }
                    { code(t.s(msg::METRICS_COMMAND), format!("{scrape} | grep ^{}", metric.family)) }
                    <div><dt>{ t.s(msg::METRICS_CHART) }</dt><dd>{ lines }</dd></div>
                    if !former.is_empty() { { code(t.s(msg::METRICS_FORMER), former.join(", ")) } }
                </dl>
            </div>
        </section>
    }
}
