//! The one format of a rounded size, which the page and the engine's lessons share.

/// Formats a number of bytes exactly as etcdctl does (`humanize.Bytes`): `512 B`, `1.4 MB`, `45 MB`, `2.1 GB`.
///
/// Every rounded size in the page and in lessons comes from here, so it matches the terminal beside it.
/// Only the space differs: it is a no-break space.
pub fn format_size(bytes: u64) -> String {
    const UNITS: [&str; 7] = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];
    let exponent = bytes.max(1).ilog(1000);
    let value = (bytes as f64 / 1000u64.pow(exponent) as f64 * 10.0 + 0.5).floor() / 10.0;
    let decimals = usize::from(exponent > 0 && value < 10.0);
    format!("{value:.decimals$}\u{a0}{}", UNITS[exponent as usize])
}
