//! The Metrics view's detail panel: what the selected metric measures, and how to read it from a terminal.

use protocol::Profile;
use protocol::query::metrics::{Metrics, SeriesKind};
use yew::prelude::*;

use crate::state::Ptr;
use crate::ui::Ui;

#[derive(Properties, PartialEq)]
pub struct Props {
    pub ui: Ui,
    pub metrics: Option<Ptr<Metrics>>,
    pub selected: usize,
    pub profile: Profile,
}

#[component(Definition)]
pub fn definition(Props { ui, metrics, selected, profile }: &Props) -> Html {
    let t = ui.t;
    let Some(series) = metrics.as_ref().and_then(|metrics| metrics.series.get(*selected)) else {
        return Html::default();
    };
    let name = &series.name;
    let (kind, chart) = match series.kind {
        SeriesKind::Rate => ("counter", t.s("metrics.chart.rate")),
        SeriesKind::Level | SeriesKind::Bytes => ("gauge", t.s("metrics.chart.level")),
        SeriesKind::Mean => ("histogram", t.s("metrics.chart.mean")),
    };
    // `etcd_requests_total` counts the requests of the API server's etcd client.
    let (source, scrape) = match name.starts_with("etcd_") && name != "etcd_requests_total" {
        true if *profile == Profile::Kubeadm => ("etcd", "curl -s http://127.0.0.1:2381/metrics"),
        true => ("etcd", "curl -s http://127.0.0.1:2379/metrics"),
        false => ("kube-apiserver", "kubectl get --raw /metrics"),
    };
    html! {
        <div class="scroll pad" tabindex="0" role="group" aria-label={t.s("detail.metric")}>
            <h3>{ t.f(&format!("metric.{name}"), &[]) }</h3>
            <dl class="facts">
                <div><dt>{ t.s("metrics.name") }</dt><dd><code lang="en">{ name }</code></dd></div>
                <div><dt>{ t.s("metrics.type") }</dt><dd lang="en">{ kind }</dd></div>
                <div><dt>{ t.s("start.process") }</dt><dd lang="en">{ source }</dd></div>
                <div><dt>{ t.s("metrics.chart") }</dt><dd>{ chart }</dd></div>
                <div><dt>{ t.s("metrics.command") }</dt><dd><code lang="en">{ format!("{scrape} | grep ^{name}") }</code></dd></div>
            </dl>
        </div>
    }
}
