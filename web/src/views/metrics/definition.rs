//! The Metrics view's *Details*: what the selected metric measures, and how to read it without the chart.

use i18n::{msg, say};
use protocol::Profile;
use protocol::query::metrics::{Aggregation, METRICS, Metric, Program, STORAGE_SIZE};
use yew::prelude::*;

use crate::query::{self, use_query};
use crate::state::views::metrics::MetricsSelection;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub selection: MetricsSelection,
    pub profile: Profile,
}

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
            let (by, percentile) = match metric.program {
                Program::Etcd => ("instance, le", percentile),
                Program::ApiServer => ("le", 99),
            };
            let q = f64::from(percentile) / 100.0;
            format!("histogram_quantile({q}, sum by ({by}) (rate({name}_bucket[{window}s])))")
        }
    }
}

#[component(Definition)]
pub fn definition(Props { ui, selection, profile }: &Props) -> Html {
    let metrics = use_query(Some(query::metrics(*selection))).found();
    let Some(window) = metrics.as_ref().map(|metrics| &metrics.window) else { return Html::default() };
    let (t, metric) = (ui.t, &METRICS[selection.metric]);
    let name = metric.name;
    let chart = match metric.aggregation {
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
    let former = former_names(name);
    html! {
        <div
            class="scroll pad metric-definition"
            tabindex="0"
            role="group"
            aria-label={i18n::metrics::title(t, name)}
        >
            <h3>{ i18n::metrics::title(t, name) }</h3>
            <p>{ i18n::metrics::about(t, name) }</p>
            <dl class="facts">
                { code(t.s(msg::METRICS_NAME), metric.selector()) }
                if !former.is_empty() { { code(t.s(msg::METRICS_FORMER), former.join(", ")) } }
                <div><dt>{ t.s(msg::START_PROCESS) }</dt><dd lang="en">{ process }</dd></div>
                <div><dt>{ t.s(msg::METRICS_CHART) }</dt><dd>{ chart }</dd></div>
                { code("PromQL", promql(metric, *window, selection.percentile)) }
                { code(t.s(msg::METRICS_COMMAND), format!("{scrape} | grep ^{}", metric.family)) }
            </dl>
        </div>
    }
}
