//! The text log format of `k8s.io/klog/v2`.

use crate::time::civil;
use gocompat::strconv::quote;

/// Formats a log line: severity, timestamp, PID 1, upstream source location and message.
pub fn line(severity: char, unix_nanos: i64, place: &str, text: &str) -> String {
    let (_, month, day, h, m, s) = civil(unix_nanos.div_euclid(1_000_000_000));
    let micros = unix_nanos.rem_euclid(1_000_000_000) / 1000;
    format!("{severity}{month:02}{day:02} {h:02}:{m:02}:{s:02}.{micros:06} {:7} {place}] {text}", 1)
}

/// Formats a structured value: quoted, or as a delimited block if it spans several lines.
pub fn value(text: &str) -> String {
    if text.contains('\n') { format!("<\n\t{}\n >", text.replace('\n', "\n\t")) } else { quote(text) }
}
