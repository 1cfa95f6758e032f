//! Checks the WCAG 2.2 contrast ratio of each foreground and background pair in the colour tokens.

use std::collections::BTreeMap;

use super::{File, Report};

const TOKENS: &str = "static/styles/10-tokens.css";

/// Text colours with their backgrounds. The minimum ratio is 4.5.
const TEXT: [(&str, &[&str]); 22] = [
    ("ink", SURFACES),
    ("ink-2", SURFACES),
    ("ink-3", SURFACES),
    ("client", &["page", "card", "sunken", "client-tint"]),
    ("api", &["page", "card", "sunken", "api-tint"]),
    ("etcd", &["page", "card", "sunken", "etcd-tint"]),
    ("ok", &["page", "card", "sunken", "ok-tint"]),
    ("warn", &["page", "card", "sunken", "warn-tint"]),
    ("bad", &["page", "card", "sunken", "bad-tint"]),
    ("button-ink", &["button"]),
    ("mark-ink", &["mark"]),
    ("on-color", &["ink", "ink-2", "client", "api", "etcd", "ok", "warn", "bad"]),
    ("series-1", &["card"]),
    ("series-2", &["card"]),
    ("series-3", &["card"]),
    ("series-4", &["card"]),
    ("series-5", &["card"]),
    ("series-6", &["card"]),
    ("key", &["card", "sunken"]),
    ("string", &["card", "sunken"]),
    ("terminal-ink", &["terminal", "terminal-line"]),
    ("terminal-dim", &["terminal", "terminal-line"]),
];

/// Lines that carry meaning, with their backgrounds. The minimum ratio is 3.
const LINES: [(&str, &[&str]); 4] = [
    ("line-strong", &["page", "card", "sunken"]),
    ("focus", SURFACES),
    ("mark-line", &["card", "sunken"]),
    ("terminal-focus", &["terminal"]),
];

const SURFACES: &[&str] = &[
    "page",
    "card",
    "sunken",
    "pressed",
    "client-tint",
    "api-tint",
    "etcd-tint",
    "ok-tint",
    "warn-tint",
    "bad-tint",
];

type Rgb = [f64; 3];

pub fn contrast(files: &[File], report: &mut Report) {
    let Some(file) = files.iter().find(|f| f.name == TOKENS) else {
        report.error(TOKENS, 1, "the tokens are missing");
        return;
    };
    let Some((light, rest)) = file.text.split_once(r#"[data-theme="dark"]"#) else {
        report.error(TOKENS, 1, "there is no dark theme");
        return;
    };
    // The dark theme inherits the tokens that it does not set.
    for (theme, text) in [("light", light), ("dark", &format!("{light}{rest}"))] {
        let colours = tokens(text);
        let get = |name: &str| colours.get(name).copied();
        let mut check = |what: String, a: Option<Rgb>, b: Option<Rgb>, wanted: f64| match (a, b) {
            (Some(a), Some(b)) if ratio(a, b) >= wanted => {}
            (Some(a), Some(b)) => {
                report.error(
                    TOKENS,
                    1,
                    format!("{theme}: {what} is {:.2}, {wanted} is required", ratio(a, b)),
                );
            }
            _ => report.error(TOKENS, 1, format!("{theme}: {what}: a token is missing")),
        };
        for (pairs, wanted) in [(TEXT.as_slice(), 4.5), (LINES.as_slice(), 3.0)] {
            for (ink, surfaces) in pairs {
                for surface in *surfaces {
                    check(format!("{ink} on {surface}"), get(ink), get(surface), wanted);
                }
            }
        }
    }
}

/// Parses `--name:#rrggbb` pairs.
fn tokens(text: &str) -> BTreeMap<String, Rgb> {
    text.split("--")
        .filter_map(|part| {
            let (name, value) = part.split_once(':')?;
            let hex = value.trim().strip_prefix('#')?.get(..6)?;
            let number = u32::from_str_radix(hex, 16).ok()?;
            Some((name.to_string(), [16, 8, 0].map(|shift| f64::from(number >> shift & 0xff) / 255.0)))
        })
        .collect()
}

fn luminance(colour: Rgb) -> f64 {
    let [r, g, b] = colour.map(|c| if c <= 0.04045 { c / 12.92 } else { ((c + 0.055) / 1.055).powf(2.4) });
    0.2126 * r + 0.7152 * g + 0.0722 * b
}

fn ratio(a: Rgb, b: Rgb) -> f64 {
    let (a, b) = (luminance(a), luminance(b));
    (a.max(b) + 0.05) / (a.min(b) + 0.05)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn black_on_white_is_21() {
        assert!((ratio([0.0; 3], [1.0; 3]) - 21.0).abs() < 1e-9);
    }

    #[test]
    fn ratio_is_computed_from_tokens() {
        let colours = tokens(":root{--card:#ffffff; --ink:#17191c;}");
        assert!((ratio(colours["ink"], colours["card"]) - 17.6).abs() < 0.05);
    }
}
