//! `strftime` in the C locale, for `printf`, `date` and the tools that print a time.

use jiff::fmt::strtime::{BrokenDownTime, Config, PosixCustom};
use jiff::tz::{Offset, TimeZone};
use jiff::{Error, Timestamp};

/// Formats Unix nanoseconds in UTC, like GNU `strftime`.
pub fn format(pattern: &str, nanos: i64) -> String {
    format_at(pattern, nanos, (0, "UTC"))
}

/// Like [`format()`], in a zone with this offset in seconds east of UTC and this abbreviation. An unknown conversion
/// is printed as it is.
pub fn format_at(pattern: &str, nanos: i64, (offset, zone): (i64, &str)) -> String {
    let format = || -> Result<String, Error> {
        let offset = Offset::from_seconds(offset.try_into().unwrap_or(i32::MAX))?;
        let time = Timestamp::from_nanosecond(nanos.into())?.to_zoned_datetime(TimeZone::fixed(offset));
        // A fixed offset has no abbreviation.
        let parts: Vec<_> = pattern.split("%%").map(|part| part.replace("%Z", zone)).collect();
        let config = Config::new().custom(PosixCustom::new()).lenient(true);
        BrokenDownTime::from(&time).to_string_with_config(&config, parts.join("%%"))
    };
    format().unwrap_or_else(|_| pattern.to_owned())
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The expected values are the output of GNU date.
    #[test]
    fn conversions_are_those_of_gnu_date() {
        let pattern = "%a %A %b %B %c|\
             %C %d %D %e %F %G %H %I %j %k %l %m %M %N %3N %p %P %r %R %s %S %T %u %U %V %w %W %x %X %y %Y \
             %z %:z %::z %Z|\
             %-d %_m %^a %%Z %J %";
        assert_eq!(
            format(pattern, 1_767_229_323_012_000_000),
            "Thu Thursday Jan January Thu Jan  1 01:02:03 2026|\
             20 01 01/01/26  1 2026-01-01 2026 01 01 001  1  1 01 02 012000000 012 AM am 01:02:03 AM 01:02 \
             1767229323 03 01:02:03 4 00 01 4 00 01/01/26 01:02:03 26 2026 +0000 +00:00 +00:00:00 UTC|\
             1  1 THU %Z %J %"
        );
        assert_eq!(
            format_at(pattern, 4_102_488_000_000_000_000, (19_800, "IST")),
            "Fri Friday Jan January Fri Jan  1 17:30:00 2100|\
             21 01 01/01/00  1 2100-01-01 2099 17 05 001 17  5 01 30 000000000 000 PM pm 05:30:00 PM 17:30 \
             4102488000 00 17:30:00 5 00 53 5 00 01/01/00 17:30:00 00 2100 +0530 +05:30 +05:30:00 IST|\
             1  1 FRI %Z %J %"
        );
    }
}
