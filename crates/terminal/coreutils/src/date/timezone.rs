//! Time zones selected by `TZ`.

use jiff::Timestamp;
use jiff::tz::{TimeZone, TimeZoneDatabase};

/// An IANA time zone or a POSIX `TZ` rule.
#[derive(Clone, Debug)]
pub(crate) struct Zone {
    rules: TimeZone,
    /// A custom abbreviation for UTC.
    name: Option<String>,
}

impl Zone {
    /// Parses `TZ`: an IANA name or a POSIX rule (`CET-1CEST,M3.5.0,M10.5.0/3`). Anything else is UTC under
    /// that name.
    pub fn of(tz: Option<&String>) -> Zone {
        let tz = tz.map_or("", |t| t.strip_prefix(':').unwrap_or(t));
        // A rule without transition dates uses the US ones.
        let rules = TimeZoneDatabase::bundled()
            .get(tz)
            .or_else(|_| TimeZone::posix(tz))
            .or_else(|_| TimeZone::posix(&format!("{tz},M3.2.0,M11.1.0")));
        if let Ok(rules) = rules {
            return Zone { rules, name: None };
        }
        let name: String = tz.chars().take_while(char::is_ascii_alphabetic).collect();
        let name = match tz {
            "" => "UTC".to_owned(),
            _ if name.len() < 3 => String::new(),
            _ => name,
        };
        Zone { rules: TimeZone::UTC, name: Some(name) }
    }

    /// Returns the UTC offset in seconds and the abbreviation at an instant.
    pub fn at(&self, nanos: i64) -> (i64, String) {
        let info = self.rules.to_offset_info(Timestamp::from_nanosecond(nanos.into()).unwrap_or_default());
        let name = self.name.clone().unwrap_or_else(|| info.abbreviation().to_owned());
        (info.offset().seconds().into(), name)
    }

    /// Returns the UTC offset for a local time.
    pub fn here(&self, shown: i64) -> i64 {
        let shown = Timestamp::from_nanosecond(shown.into()).unwrap_or_default();
        let moment = self.rules.to_ambiguous_timestamp(TimeZone::UTC.to_datetime(shown)).compatible();
        moment.map_or(0, |moment| self.rules.to_offset(moment).seconds().into())
    }
}
