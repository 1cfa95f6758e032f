//! Masks `hexdump -C` output at the byte level, so that lengths are still compared.

use regex::bytes::Regex;
use std::fmt::Write;
use std::sync::LazyLock;

fn compiled(pattern: &str) -> Regex {
    regex::bytes::RegexBuilder::new(pattern).unicode(false).build().expect("a constant pattern")
}

static LINE: LazyLock<Regex> = LazyLock::new(|| {
    compiled(r"^\t?([0-9a-f]{8})  ((?:[0-9a-f]{2} ){1,8}) ?((?:[0-9a-f]{2} ){0,8}) *\|.{1,16}\|$")
});
static ENCRYPTED_PREFIX: LazyLock<Regex> = LazyLock::new(|| compiled("k8s:enc:[a-z0-9]+:v[12]:[^:]{1,32}:"));
static RFC3339: LazyLock<Regex> =
    LazyLock::new(|| compiled(r"[0-9]{4}-[0-9]{2}-[0-9]{2}T[0-9]{2}:[0-9]{2}:[0-9]{2}(\.[0-9]+)?Z"));

/// A dump's line: its offset and bytes.
fn read(line: &str) -> Option<(usize, Vec<u8>)> {
    let m = LINE.captures(line.strip_suffix('\n').unwrap_or(line).as_bytes())?;
    let text = |i: usize| m.get(i).map_or("", |g| std::str::from_utf8(g.as_bytes()).unwrap_or(""));
    let offset = usize::from_str_radix(text(1), 16).ok()?;
    let hex = text(2).split_ascii_whitespace().chain(text(3).split_ascii_whitespace());
    Some((offset, hex.map(|h| u8::from_str_radix(h, 16)).collect::<Result<_, _>>().ok()?))
}

/// Masks UIDs, resource versions, timestamps and ciphertext in every hex dump of a text.
pub(crate) fn dumps(text: &str) -> String {
    let lines: Vec<&str> = text.split_inclusive('\n').collect();
    let mut out = String::with_capacity(text.len());
    let mut at = 0;
    while at < lines.len() {
        let (mut data, mut start, mut next) = (Vec::new(), 0, at);
        while let Some((offset, row)) = lines.get(next).and_then(|l| read(l)) {
            if next == at {
                start = offset;
            }
            if offset != start + data.len() || (next > at && data.len() % 16 != 0) {
                break;
            }
            data.extend(row);
            next += 1;
        }
        if data.is_empty() {
            out.push_str(lines[at]);
            at += 1;
            continue;
        }
        hide(&mut data);
        let tab = if lines[at].starts_with('\t') { "\t" } else { "" };
        for (i, row) in data.chunks(16).enumerate() {
            out.push_str(tab);
            write_row(&mut out, start + 16 * i, row);
        }
        at = next;
    }
    out
}

fn write_row(out: &mut String, offset: usize, row: &[u8]) {
    let _ = write!(out, "{offset:08x}  "); // a String takes everything
    for i in 0..16 {
        if i == 8 {
            out.push(' ');
        }
        match row.get(i) {
            Some(b) => {
                let _ = write!(out, "{b:02x} "); // a String takes everything
            }
            None => out.push_str("   "),
        }
    }
    out.push_str(" |");
    out.extend(row.iter().map(|b| if (0x20..0x7f).contains(b) { char::from(*b) } else { '.' }));
    out.push_str("|\n");
}

/// Masks the bytes of one dump in place.
pub(crate) fn hide(data: &mut [u8]) {
    let encrypted = ENCRYPTED_PREFIX.find(data).map(|m| m.end());
    let (d, rest) = data.split_at_mut(encrypted.unwrap_or(data.len()));
    rest.fill(0xff);
    for i in 0..d.len().saturating_sub(2) {
        if matches!(d[i], 0x2a | 0x22) && d[i + 1] == 0x24 && uid_like(&d[i + 2..]) {
            let end = (i + 38).min(d.len());
            d[i + 2..end].iter_mut().filter(|c| **c != b'-').for_each(|c| *c = b'u');
            // In a response, the resourceVersion follows the UID.
            if let [0x32, n @ 1..20, rest @ ..] = &mut d[end..] {
                rest.iter_mut().take(usize::from(*n)).filter(|c| c.is_ascii_digit()).for_each(|c| *c = b'0');
            }
        }
        if d[i] == 8 && d[i + 1] == 8 && stamp_like(&d[i + 2..]) {
            let end = (i + 7).min(d.len());
            d[i + 2..end].fill(0);
        }
    }
    let times: Vec<_> = RFC3339.find_iter(d).map(|m| m.range()).collect();
    for range in times {
        d[range].iter_mut().filter(|c| c.is_ascii_digit()).for_each(|c| *c = b'0');
    }
}

fn uid_like(d: &[u8]) -> bool {
    d.iter().take(36).enumerate().all(|(i, c)| match i {
        8 | 13 | 18 | 23 => *c == b'-',
        _ => matches!(c, b'0'..=b'9' | b'a'..=b'f'),
    })
}

fn stamp_like(d: &[u8]) -> bool {
    d.iter().take(7).enumerate().all(|(i, c)| match i {
        0..4 => *c >= 0x80,
        4 => *c < 0x80,
        5 => *c == 0x10,
        _ => *c == 0,
    })
}
