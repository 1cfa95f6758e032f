//! What a metric reads now, and its course as a single line.

use i18n::headline::{self, Headline, Tone};
use i18n::{Msg, T, msg, say, vars};
use protocol::query::Cluster;
use protocol::query::metrics::{Aggregation, Metric, Program};

use super::charts::MetricChart;
use crate::components::chart::{Series, format_time};

impl MetricChart {
    /// Returns the highest line's value at each sample, or the sum of the resources. It is NaN where no line has one.
    fn course(&self) -> impl Iterator<Item = f64> {
        let is_sum = self.metric().aggregation == Aggregation::ByResource;
        (0..self.data.times.len()).map(move |index| {
            let values = self.data.series.iter().map(|line| line.at(index)).filter(|value| value.is_finite());
            values.reduce(|a, b| if is_sum { a + b } else { a.max(b) }).unwrap_or(f64::NAN)
        })
    }

    /// Formats the present value.
    pub fn value(&self, t: T) -> String {
        self.data.unit.format(t, self.course().last().unwrap_or(f64::NAN))
    }

    /// Returns the course as an SVG path in a square of 100 units, with zero at the bottom.
    pub fn sparkline(&self) -> String {
        let top = self.course().fold(f64::MIN_POSITIVE, f64::max);
        let step = 100.0 / self.data.times.len().saturating_sub(1).max(1) as f64;
        let (mut path, mut follows_gap) = (String::new(), true);
        for (index, value) in self.course().enumerate() {
            if value.is_finite() {
                let point = format!("{:.1} {:.0}", index as f64 * step, 100.0 - value / top * 100.0);
                path += &if follows_gap { format!("M{point}h0") } else { format!("L{point}") };
            }
            follows_gap = !value.is_finite();
        }
        path
    }

    /// Says what the metric reads now. It does not judge the value.
    pub fn headline(&self, t: T, cluster: &Cluster) -> Headline {
        let (title, unit) = (self.title(t), self.data.unit);
        let samples = || self.course().zip(&self.data.times).filter(|(value, _)| value.is_finite());
        let describe = |text: Msg<vars::TimeValue>, (value, time): (f64, &f64)| {
            say!(t, text, time = format_time(*time), value = unit.format(t, value))
        };
        if !self.course().last().is_some_and(f64::is_finite) {
            let rest = match samples().last() {
                Some(last) => describe(msg::METRICS_LAST, last),
                None => t.s(msg::METRICS_NO_SAMPLES).into(),
            };
            return outage(t, self.metric(), cluster)
                .unwrap_or_else(|| Headline::new(Tone::Plain, say!(t, msg::METRICS_NO_VALUE, title), rest));
        }

        let value = self.value(t);
        let peak = samples().reduce(|peak, sample| if sample.0 > peak.0 { sample } else { peak });
        let peak = peak.filter(|peak| unit.format(t, peak.0) != value);
        let peak =
            peak.map_or_else(|| t.s(msg::METRICS_AT_PEAK).into(), |peak| describe(msg::METRICS_PEAK, peak));
        let reading = match self.metric().aggregation {
            Aggregation::Percentiles => say!(t, msg::METRICS_AT_MOST, percent = self.percentile, value),
            Aggregation::ByResource => say!(t, msg::METRICS_TOTAL, value),
            _ => value.clone(),
        };
        if !self.compares_processes() {
            return Headline::new(Tone::Plain, say!(t, msg::METRICS_NOW, reading, title), peak);
        }

        let now = |line: &Series| line.at(self.data.times.len() - 1);
        let having = |value: &str| {
            let lines = self.data.series.iter().filter(|line| unit.format(t, now(line)) == value);
            t.list(&lines.map(|line| &line.label).collect::<Vec<_>>())
        };
        let silent = having(&unit.format(t, f64::NAN));
        let lowest = unit.format(t, self.data.series.iter().map(now).fold(f64::NAN, f64::min));
        let rest = if !silent.is_empty() {
            say!(t, msg::METRICS_SILENT, names = silent)
        } else if lowest != value {
            say!(t, msg::METRICS_LOWEST, names = having(&lowest), value = lowest)
        } else {
            peak
        };
        Headline::new(Tone::Plain, say!(t, msg::METRICS_NOW_ON, names = having(&value), reading, title), rest)
    }
}

/// Says that no process of the metric's program is running, if that is so.
fn outage(t: T, metric: &Metric, cluster: &Cluster) -> Option<Headline> {
    match metric.program {
        Program::Etcd => headline::doubt(t, &cluster.source).filter(|line| line.tone == Tone::Unknown),
        Program::ApiServer => (cluster.apiservers.iter().all(|server| !server.process.alive))
            .then(|| Headline::new(Tone::Warning, t.s(msg::METRICS_SERVER_DOWN), "")),
    }
}

#[cfg(test)]
mod tests {
    use protocol::query::metrics::METRICS;
    use protocol::query::{DataSource, StoreCopy};

    use super::*;
    use crate::components::chart::ChartData;

    const NAN: f64 = f64::NAN;

    fn chart(name: &str, lines: &[[f64; 3]]) -> MetricChart {
        let index = METRICS.iter().position(|metric| metric.name == name).unwrap();
        let series = lines.iter().zip(1..).map(|(line, n)| Series::new(format!("m{n}"), line.to_vec(), n));
        let data = ChartData { times: vec![1.0, 2.0, 3.0], series: series.collect(), ..ChartData::default() };
        MetricChart { index, percentile: 99, data: data.into() }
    }

    fn text(chart: &MetricChart, source: DataSource) -> String {
        let line = chart.headline(T::default(), &Cluster { source, ..Cluster::default() });
        format!("{} | {}", line.lead, line.rest).replace('\u{a0}', " ")
    }

    #[test]
    fn the_headline_has_the_present_value_and_who_reports_it() {
        let current = || DataSource::Current(StoreCopy { member: "m1".into(), revision: 1 });
        for (lines, expected) in [
            (&[[1.0, 9.0, 4.0]][..], "Keys: 4. | The peak was 9, at 2 s."),
            (&[[4.0; 3], [4.0; 3]], "Keys: 4 on m1, m2. | It has not been higher in this time range."),
            (&[[1.0; 3], [4.0; 3], [1.0; 3]], "Keys: 4 on m2. | The lowest is 1, on m1, m3."),
            (&[[4.0; 3], [4.0, 4.0, NAN]], "Keys: 4 on m1. | There is no value from m2."),
            (&[[4.0, 5.0, NAN]], "Keys: no value now. | The last was 5, at 2 s."),
            (&[[NAN; 3]], "Keys: no value now. | There are no samples in this time range."),
        ] {
            assert_eq!(text(&chart("etcd_debugging_mvcc_keys_total", lines), current()), expected);
        }
        let objects = chart("apiserver_resource_objects", &[[2.0; 3], [3.0; 3]]);
        assert_eq!(
            objects.headline(T::default(), &Cluster::default()).lead,
            "Objects by resource: 5 in all."
        );
    }

    #[test]
    fn a_stopped_program_is_named_instead_of_a_value() {
        let down = |name| text(&chart(name, &[[1.0, 1.0, NAN]]), DataSource::Unavailable { on_disk: false });
        assert_eq!(down("etcd_server_is_leader"), "Unknown: no etcd member is running. | ");
        assert_eq!(down("etcd_requests_total"), "Unknown: kube-apiserver is not running. | ");
    }

    #[test]
    fn a_sparkline_keeps_its_gaps() {
        assert_eq!(chart("etcd_requests_total", &[[0.0, NAN, 2.0]]).sparkline(), "M0.0 100h0M100.0 0h0");
    }
}
