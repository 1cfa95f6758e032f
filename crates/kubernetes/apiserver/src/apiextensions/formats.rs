//! String formats in custom resource schemas (`kube-openapi/pkg/validation/strfmt`).

use std::net::{Ipv4Addr, Ipv6Addr};

/// The validated formats. Not modelled here: ISBNs, credit card numbers and SSNs.
const KNOWN: [&str; 16] = [
    "byte", "cidr", "date", "datetime", "duration", "email", "hexcolor", "hostname", "ipv4", "ipv6", "mac",
    "uri", "uuid", "uuid3", "uuid4", "uuid5",
];

/// Returns the normalized name of a validated format. Other formats, such as `int32`, are ignored.
pub(crate) fn known(format: &str) -> Option<&'static str> {
    let plain = format.replace('-', "");
    KNOWN.into_iter().find(|k| *k == plain)
}

fn matches(pattern: &str, s: &str) -> bool {
    regex::Regex::new(pattern).is_ok_and(|r| r.is_match(s))
}

fn date(s: &str) -> bool {
    matches("^[0-9]{4}-[0-9]{2}-[0-9]{2}$", s)
        && apimachinery::time::Time::parse(&format!("{s}T00:00:00Z")).is_ok()
}

/// Returns whether `s` is valid in a format returned by [`known`].
pub(crate) fn is_valid(format: &str, s: &str) -> bool {
    let uuid = |version: &str, variant: &str| {
        let (version, variant) = (format!("{version}[0-9a-f]{{3}}"), format!("{variant}[0-9a-f]{{3}}"));
        matches(&format!("(?i)^[0-9a-f]{{8}}-?[0-9a-f]{{4}}-?{version}-?{variant}-?[0-9a-f]{{12}}$"), s)
    };
    match format {
        "byte" => matches("^(?:[A-Za-z0-9+/]{4})*(?:[A-Za-z0-9+/]{2}==|[A-Za-z0-9+/]{3}=)?$", s),
        "cidr" => s.split_once('/').is_some_and(|(address, length)| {
            let bits = if address.parse::<Ipv4Addr>().is_ok() { 32 } else { 128 };
            (bits == 32 || address.parse::<Ipv6Addr>().is_ok())
                && length.parse::<u8>().is_ok_and(|l| l <= bits)
        }),
        "date" => date(s),
        "datetime" => {
            let lower = s.to_lowercase();
            let clock = "^([01][0-9]|2[0-3]):[0-5][0-9]:[0-5][0-9](.[0-9]+)?(z|([+-][0-9]{2}:[0-9]{2}))$";
            lower.split_once('t').is_some_and(|(day, time)| date(day) && matches(clock, time))
        }
        "duration" => {
            gocompat::time::parse_duration(s).is_ok()
                || matches(
                    "^(?i)[0-9]+ *(ns|nano|us|µs|micro|ms|milli|s|sec|m|min|h|hr|hour|d|day|w|wk|week)(ond|ute)?s?$",
                    s,
                )
        }
        "email" => matches(r"^([^<>@]+ *<)?[^\s@<>(),:;\[\]]+@[^\s@<>(),:;]+>?$", s),
        "hexcolor" => matches("^#?([0-9a-fA-F]{3}|[0-9a-fA-F]{6})$", s),
        "hostname" => {
            s.len() <= 255
                && s.split('.').all(|l| !l.is_empty() && l.len() <= 63)
                && !matches(r"[^\w.-]|^-|-$|_", s)
        }
        "ipv4" => s.parse::<Ipv4Addr>().is_ok(),
        "ipv6" => s.parse::<Ipv6Addr>().is_ok(),
        "mac" => {
            matches("^([0-9a-fA-F]{2}([:-][0-9a-fA-F]{2}){5,7}|([0-9a-fA-F]{4}[.]){2,3}[0-9a-fA-F]{4})$", s)
        }
        "uri" => matches(r"^([A-Za-z][A-Za-z0-9+.-]*:[^\s]+|/[^\s]*)$", s),
        "uuid" => uuid("[0-9a-f]", "[0-9a-f]"),
        "uuid3" => uuid("3", "[0-9a-f]"),
        "uuid4" => uuid("4", "[89ab]"),
        "uuid5" => uuid("5", "[89ab]"),
        _ => true,
    }
}
