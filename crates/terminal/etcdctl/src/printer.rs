//! Output formats shared by the commands: JSON, `fields` and tables.

use gocompat::strconv::quote_bytes;
use wire::etcdserverpb::ResponseHeader;
use wire::mvccpb::KeyValue;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Format {
    Simple,
    Json,
    Fields,
    Table,
    Protobuf,
}

impl Format {
    pub(crate) fn parse(s: &str) -> Option<Format> {
        Some(match s {
            "simple" => Format::Simple,
            "json" => Format::Json,
            "fields" => Format::Fields,
            "table" => Format::Table,
            "protobuf" => Format::Protobuf,
            _ => return None,
        })
    }
}

/// Builds an object like `encoding/json`: fields in order, omitting zero values tagged `omitempty`.
#[derive(Default)]
pub(crate) struct Obj(String);

impl Obj {
    pub(crate) fn raw(&mut self, name: &str, json: &str) -> &mut Obj {
        if !self.0.is_empty() {
            self.0.push(',');
        }
        self.0 += &format!("\"{name}\":{json}");
        self
    }
    pub(crate) fn int(&mut self, name: &str, v: i64) -> &mut Obj {
        if v == 0 { self } else { self.raw(name, &v.to_string()) }
    }
    pub(crate) fn uint(&mut self, name: &str, v: u64) -> &mut Obj {
        if v == 0 { self } else { self.raw(name, &v.to_string()) }
    }
    pub(crate) fn bool(&mut self, name: &str, v: bool) -> &mut Obj {
        if v { self.raw(name, "true") } else { self }
    }
    pub(crate) fn text(&mut self, name: &str, v: &str) -> &mut Obj {
        if v.is_empty() { self } else { self.raw(name, &json_string(v)) }
    }
    pub(crate) fn bytes(&mut self, name: &str, v: &[u8]) -> &mut Obj {
        if v.is_empty() {
            self
        } else {
            self.raw(name, &format!("\"{}\"", apimachinery::codec::base64_encode(v)))
        }
    }
    pub(crate) fn list(&mut self, name: &str, items: &[String]) -> &mut Obj {
        if items.is_empty() { self } else { self.raw(name, &format!("[{}]", items.join(","))) }
    }
    pub(crate) fn end(&self) -> String {
        format!("{{{}}}", self.0)
    }
}

/// Encodes a string like `encoding/json`.
pub(crate) fn json_string(s: &str) -> String {
    let mut out = Vec::new();
    apimachinery::json::append_string(s, &mut out);
    String::from_utf8_lossy(&out).into_owned()
}

pub(crate) fn header_json(h: Option<&ResponseHeader>) -> String {
    let h = h.copied().unwrap_or_default();
    let mut o = Obj::default();
    o.uint("cluster_id", h.cluster_id).uint("member_id", h.member_id).int("revision", h.revision);
    o.uint("raft_term", h.raft_term);
    o.end()
}

/// Returns the header fields, which the lease commands embed in their response.
pub(crate) fn header_flat(h: Option<&ResponseHeader>) -> Obj {
    Obj(header_json(h).trim_start_matches('{').trim_end_matches('}').to_owned())
}

pub(crate) fn kv_json(kv: &KeyValue) -> String {
    let mut o = Obj::default();
    o.bytes("key", &kv.key).int("create_revision", kv.create_revision).int("mod_revision", kv.mod_revision);
    o.int("version", kv.version).bytes("value", &kv.value).int("lease", kv.lease);
    o.end()
}

/// Formats an ID in decimal, or as 16 hexadecimal digits with `--hex`.
pub(crate) fn id(n: u64, hex: bool) -> String {
    if hex { format!("{n:x}") } else { n.to_string() }
}

pub(crate) fn header_fields(h: Option<&ResponseHeader>, hex: bool) -> String {
    let h = h.copied().unwrap_or_default();
    let mut s =
        format!("\"ClusterID\" : {}\n\"MemberID\" : {}\n", id(h.cluster_id, hex), id(h.member_id, hex));
    if h.revision > 0 {
        s += &format!("\"Revision\" : {}\n", h.revision);
    }
    s + &format!("\"RaftTerm\" : {}\n", h.raft_term)
}

pub(crate) fn kv_fields(prefix: &str, kv: &KeyValue, hex: bool) -> String {
    let lease = if hex { format!("{:016x}", kv.lease) } else { kv.lease.to_string() };
    format!(
        "\"{prefix}Key\" : {}\n\"{prefix}CreateRevision\" : {}\n\"{prefix}ModRevision\" : {}\n\"{prefix}Version\" : {}\n\"{prefix}Value\" : {}\n\"{prefix}Lease\" : {lease}\n",
        quote_bytes(&kv.key),
        kv.create_revision,
        kv.mod_revision,
        kv.version,
        quote_bytes(&kv.value)
    )
}

/// Formats the key and the value on separate lines, as `\x66\x6f` if `hex` is set.
pub(crate) fn kv_simple(kv: &KeyValue, hex: bool, value_only: bool) -> Vec<u8> {
    let mut out = Vec::new();
    let fields: &[&[u8]] = if value_only { &[&kv.value] } else { &[&kv.key, &kv.value] };
    for f in fields {
        if hex {
            f.iter().for_each(|b| out.extend_from_slice(format!("\\x{b:02x}").as_bytes()));
        } else {
            out.extend_from_slice(f);
        }
        out.push(b'\n');
    }
    out
}

/// Draws a table like tablewriter 1.1, with a centred header and right-aligned cells.
pub fn table(header: &[&str], rows: &[Vec<String>]) -> String {
    let width = |i: usize| rows.iter().map(|row| row[i].chars().count()).fold(header[i].len(), usize::max);
    let widths: Vec<usize> = (0..header.len()).map(width).collect();
    let rule = |[left, middle, right]: [&str; 3]| {
        format!(
            "{left}{}{right}\n",
            widths.iter().map(|w| "─".repeat(w + 2)).collect::<Vec<_>>().join(middle)
        )
    };
    let mut out = rule(["┌", "┬", "┐"]);
    out.extend(header.iter().zip(&widths).map(|(name, width)| format!("│ {name:^width$} ")));
    out += "│\n";
    out += &rule(["├", "┼", "┤"]);
    for row in rows {
        out.extend(row.iter().zip(&widths).map(|(cell, width)| format!("│ {cell:>width$} ")));
        out += "│\n";
    }
    out + &rule(["└", "┴", "┘"])
}

/// Formats a size in SI units, like go-humanize.
pub fn human(n: i64) -> String {
    const UNITS: [&str; 7] = ["B", "kB", "MB", "GB", "TB", "PB", "EB"];
    let n = n.max(0) as u64;
    if n < 10 {
        return format!("{n} B");
    }
    let mut unit = 0;
    let mut scale = 1u64;
    while unit < 6 && n / scale >= 1000 {
        scale *= 1000;
        unit += 1;
    }
    let tenths = (n as f64 / scale as f64 * 10.0 + 0.5).floor() / 10.0;
    if tenths < 10.0 {
        format!("{tenths:.1} {}", UNITS[unit])
    } else {
        format!("{tenths:.0} {}", UNITS[unit])
    }
}
