//! KYAML (`sigs.k8s.io/yaml/kyaml`): YAML with braces and brackets, quoted strings and a comma after everything.

use super::resolve::is_timestamp;
use crate::json::{Node, NodeKind, parse_node};
use gocompat::strconv::is_print;
use std::fmt::Write;

/// Formats JSON text like `kubectl -o kyaml`, preserving field order.
pub fn kyaml(json: &[u8]) -> String {
    let mut out = "---\n".to_owned();
    if let Ok(node) = parse_node(json) {
        value(&node, json, 0, &mut out);
    }
    out.push('\n');
    out
}

fn indent(level: usize, out: &mut String) {
    out.extend(core::iter::repeat_n("  ", level));
}

fn value(v: &Node, source: &[u8], level: usize, out: &mut String) {
    match &v.kind {
        NodeKind::Null | NodeKind::Bool(_) | NodeKind::Int(_) | NodeKind::Float(_) => {
            let range = v.range.start as usize..v.range.end as usize;
            out.push_str(&String::from_utf8_lossy(source.get(range).unwrap_or_default()));
        }
        NodeKind::Str(s) => string(s, level + 1, out),
        NodeKind::Arr(a) if a.is_empty() => out.push_str("[]"),
        NodeKind::Obj(o) if o.is_empty() => out.push_str("{}"),
        // Adjacent brackets of nested collections share a line.
        NodeKind::Arr(a) if a.iter().all(|v| matches!(v.kind, NodeKind::Arr(_) | NodeKind::Obj(_))) => {
            out.push('[');
            for (i, v) in a.iter().enumerate() {
                out.push_str(if i > 0 { ", " } else { "" });
                value(v, source, level, out);
            }
            out.push(']');
        }
        NodeKind::Arr(a) => {
            out.push_str("[\n");
            for v in a {
                indent(level + 1, out);
                value(v, source, level + 1, out);
                out.push_str(",\n");
            }
            indent(level, out);
            out.push(']');
        }
        NodeKind::Obj(o) => {
            out.push_str("{\n");
            for (k, _, v) in o {
                indent(level + 1, out);
                key(k, out);
                out.push_str(": ");
                value(v, source, level + 1, out);
                out.push_str(",\n");
            }
            indent(level, out);
            out.push('}');
        }
    }
}

fn key(k: &str, out: &mut String) {
    if needs_quotes(k) {
        out.push('"');
        for c in k.chars() {
            match c {
                '\n' => out.push_str("\\n"),
                '\t' => out.push_str("\\t"),
                c => escaped(c, out),
            }
        }
        out.push('"');
    } else {
        out.push_str(k);
    }
}

/// A string in quotes; each of several lines has a line of its own, folded by a backslash.
fn string(s: &str, level: usize, out: &mut String) {
    const FOLD: &str = "\\\n";
    let several = s.contains('\n');
    out.push('"');
    if several {
        out.push_str(FOLD);
    }
    for c in s.chars() {
        if out.ends_with('\n') {
            indent(level, out);
            // Escape leading whitespace, which folding would remove.
            out.push(if c.is_whitespace() && c != '\n' { '\\' } else { ' ' });
        }
        match c {
            '\n' => {
                out.push_str("\\n");
                out.push_str(FOLD);
            }
            '\t' => out.push('\t'),
            c => escaped(c, out),
        }
    }
    if several {
        if !out.ends_with('\n') {
            out.push_str(FOLD);
        }
        indent(level, out);
    }
    out.push('"');
}

fn escaped(c: char, out: &mut String) {
    let short = match c {
        '"' => "\\\"",
        '\\' => "\\\\",
        c if is_print(c) => return out.push(c),
        '\u{7}' => "\\a",
        '\u{8}' => "\\b",
        '\u{c}' => "\\f",
        '\r' => "\\r",
        '\u{b}' => "\\v",
        '\0' => "\\0",
        '\u{1b}' => "\\e",
        '\u{85}' => "\\N",
        '\u{a0}' => "\\_",
        '\u{2028}' => "\\L",
        '\u{2029}' => "\\P",
        c => {
            let n = u32::from(c);
            let _ = match n {
                0..0x20 | 0x7f => write!(out, "\\x{n:02x}"),
                0x80..0x10000 => write!(out, "\\u{n:04x}"),
                _ => write!(out, "\\U{n:08x}"),
            };
            return;
        }
    };
    out.push_str(short);
}

fn needs_quotes(s: &str) -> bool {
    let last = s.chars().count().saturating_sub(1);
    let plain = |(i, c): (usize, char)| {
        c.is_alphanumeric() || c == '_' || i > 0 && i < last && ['-', '.', '/'].contains(&c)
    };
    s.is_empty() || ambiguous(s) || !s.chars().enumerate().all(plain)
}

/// Whether some YAML parser may read a plain text as other than a string.
fn ambiguous(s: &str) -> bool {
    const WORDS: [&str; 11] = ["null", "true", "y", "yes", "on", "t", "false", "n", "no", "off", "f"];
    if WORDS.contains(&s.to_lowercase().as_str()) {
        return true;
    }
    let bare = s.replace('_', "");
    let float =
        bare.parse::<f64>().is_ok_and(|f| f.is_finite() || !bare.contains(|c: char| c.is_ascii_digit()));
    let unsigned = bare.strip_prefix(['+', '-']).unwrap_or(&bare).to_lowercase();
    let prefixed = [("0x", 16), ("0o", 8), ("0b", 2)]
        .iter()
        .any(|(p, radix)| unsigned.strip_prefix(p).is_some_and(|d| i64::from_str_radix(d, *radix).is_ok()));
    float || prefixed || is_timestamp(s)
}
