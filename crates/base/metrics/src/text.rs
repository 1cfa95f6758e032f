//! The Prometheus text exposition format (`prometheus/common/expfmt`).

use crate::{Kind, Labels, Registry};
use gocompat::strconv::format_float;

impl Registry {
    /// Renders every family that has at least one series.
    pub fn render(&self) -> String {
        let inner = self.0.borrow();
        let mut out = String::new();
        for (kind, name, help) in inner.families {
            let Some(all_series) = inner.series.get(name) else { continue };
            let type_name = match kind {
                Kind::Counter => "counter",
                Kind::Gauge => "gauge",
                Kind::Histogram(_) => "histogram",
            };
            out += &format!("# HELP {name} {help}\n# TYPE {name} {type_name}\n");
            for (labels, series) in all_series {
                let mut sample = |suffix: &str, le: Option<&str>, value: f64| {
                    out += &format!("{name}{suffix}{} {}\n", format_labels(labels, le), format_float(value));
                };
                let Kind::Histogram(bounds) = kind else {
                    sample("", None, series.value);
                    continue;
                };
                let mut cumulative = 0;
                for (bucket, bound) in bounds.iter().enumerate() {
                    cumulative += series.buckets.get(bucket).unwrap_or(&0);
                    sample("_bucket", Some(&format_float(*bound)), cumulative as f64);
                }
                sample("_bucket", Some("+Inf"), series.count as f64);
                sample("_sum", None, series.value);
                sample("_count", None, series.count as f64);
            }
        }
        out
    }
}

/// Formats `{name="value",...}` sorted by name, with the bucket bound `le` last.
fn format_labels(labels: &Labels, le: Option<&str>) -> String {
    let mut pairs: Vec<(&str, &str)> = labels.iter().map(|(name, value)| (*name, value.as_str())).collect();
    pairs.sort_unstable();
    pairs.extend(le.map(|le| ("le", le)));
    let escape = |value: &str| value.replace('\\', "\\\\").replace('"', "\\\"").replace('\n', "\\n");
    let pairs: Vec<_> = pairs.iter().map(|(name, value)| format!("{name}=\"{}\"", escape(value))).collect();
    if pairs.is_empty() { String::new() } else { format!("{{{}}}", pairs.join(",")) }
}
