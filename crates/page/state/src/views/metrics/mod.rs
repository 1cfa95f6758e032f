//! The state of the Metrics view.

mod charts;
mod reading;

use protocol::lesson::MetricsTab;
use protocol::query::metrics::{METRICS, Program, TimeRange};

pub use self::charts::MetricChart;

/// What the Metrics view shows.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct MetricsSelection {
    /// The index in [`METRICS`] of the selected metric. It decides the tab.
    pub metric: usize,
    /// The time axis.
    pub range: TimeRange,
    /// The percentile at which members are compared.
    pub percentile: u8,
}

impl Default for MetricsSelection {
    fn default() -> Self {
        MetricsSelection { metric: 0, range: TimeRange::default(), percentile: 99 }
    }
}

/// A change to the [`MetricsSelection`].
#[derive(Clone)]
pub enum MetricsAction {
    /// Selects a metric by index.
    Metric(usize),
    /// Selects the first metric of a tab.
    Tab(MetricsTab),
    /// Sets the time axis.
    TimeRange(TimeRange),
    /// Sets the percentile.
    Percentile(u8),
}

impl MetricsSelection {
    /// Applies an action.
    pub fn apply(&mut self, action: MetricsAction) {
        match action {
            MetricsAction::Metric(index) => self.metric = index,
            MetricsAction::Tab(tab) => self.metric = tab.metrics().next().map_or(0, |first| first.0),
            MetricsAction::TimeRange(range) => self.range = range,
            MetricsAction::Percentile(percentile) => self.percentile = percentile,
        }
    }

    /// Returns the selection with a metric that the cluster has: without an API server, one of etcd's.
    pub fn available(self, has_api_server: bool) -> MetricsSelection {
        let in_tab = self.tab().metrics().map(|(index, _)| index);
        let mut candidates = std::iter::once(self.metric).chain(in_tab).chain(0..METRICS.len());
        let metric = candidates.find(|index| has_api_server || METRICS[*index].program == Program::Etcd);
        MetricsSelection { metric: metric.unwrap_or(self.metric), ..self }
    }

    /// Returns the tab of the selected metric.
    pub fn tab(self) -> MetricsTab {
        METRICS[self.metric].tab
    }
}

#[test]
fn a_cluster_without_an_api_server_shows_a_metric_of_etcd() {
    let tab = |metric| MetricsSelection { metric, ..MetricsSelection::default() }.available(false).tab();
    assert_eq!([0, METRICS.len() - 1].map(tab), [MetricsTab::Disk, MetricsTab::Database]);
}
