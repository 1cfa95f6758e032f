//! `od`.

use super::{Blocks, char_name, number, printable};
use crate::getopt::{Opt, opts};
use crate::open_or_report;
use shell::{Cmd, CommandResult};

const OD: &[Opt] = &[
    Opt::value('A', "address-radix"),
    Opt::value('t', "format"),
    Opt::value('N', "read-bytes"),
    Opt::value('j', "skip-bytes"),
    Opt::optional('w', "width"),
    Opt::flag('v', "output-duplicates"),
    Opt::flag('a', ""),
    Opt::flag('b', ""),
    Opt::flag('c', ""),
    Opt::flag('d', ""),
    Opt::flag('o', ""),
    Opt::flag('x', ""),
    Opt::flag('s', ""),
    Opt::flag('i', ""),
    Opt::flag('l', ""),
];

/// An output type: a letter, a size in bytes, and whether a text column follows.
#[derive(Clone, Copy)]
struct OdType {
    kind: char,
    size: usize,
    text: bool,
}

fn od_types(spec: &str) -> Result<Vec<OdType>, String> {
    let chars: Vec<char> = spec.chars().collect();
    let mut out = Vec::new();
    let mut i = 0;
    while i < chars.len() {
        let kind = chars[i];
        i += 1;
        if !"acdouxf".contains(kind) {
            return Err(format!("invalid character '{kind}' in type string ‘{spec}’"));
        }
        let mut size = match kind {
            'a' | 'c' => 1,
            'f' => 8,
            _ => 4,
        };
        let digits: String = chars[i..].iter().take_while(|c| c.is_ascii_digit()).collect();
        if !digits.is_empty() {
            i += digits.len();
            size = digits.parse().unwrap_or(0);
        } else if let Some(s) = chars.get(i).and_then(|c| "CSIL".find(*c)) {
            size = [1, 2, 4, 8][s];
            i += 1;
        }
        let text = chars.get(i) == Some(&'z');
        i += usize::from(text);
        if ![1, 2, 4, 8].contains(&size) || kind == 'f' {
            return Err(if kind == 'f' {
                "not modelled here: floating point".into()
            } else {
                format!(
                    "invalid type string ‘{spec}’;\nthis system doesn't provide a {size}-byte integral type"
                )
            });
        }
        out.push(OdType { kind, size, text });
    }
    Ok(out)
}

impl OdType {
    fn width(&self) -> usize {
        match (self.kind, self.size) {
            ('a' | 'c', _) => 4,
            ('x', n) => 1 + n * 2,
            ('o', n) => 1 + [3, 6, 11, 22][n.trailing_zeros() as usize],
            ('u', n) => 1 + [3, 5, 10, 20][n.trailing_zeros() as usize],
            (_, n) => 1 + [4, 6, 11, 20][n.trailing_zeros() as usize],
        }
    }

    fn show(&self, part: &[u8], width: usize) -> String {
        let mut raw = [0; 8];
        raw[..part.len()].copy_from_slice(part);
        let n = u64::from_le_bytes(raw);
        let text = match self.kind {
            'c' => char_name(part[0]),
            'a' => {
                const NAMES: [&str; 33] = [
                    "nul", "soh", "stx", "etx", "eot", "enq", "ack", "bel", "bs", "ht", "nl", "vt", "ff",
                    "cr", "so", "si", "dle", "dc1", "dc2", "dc3", "dc4", "nak", "syn", "etb", "can", "em",
                    "sub", "esc", "fs", "gs", "rs", "us", "sp",
                ];
                let b = part[0] & 0x7f;
                match NAMES.get(usize::from(b)) {
                    Some(name) => (*name).to_owned(),
                    None if b == 127 => "del".into(),
                    None => char::from(b).to_string(),
                }
            }
            'x' => format!("{n:0w$x}", w = self.size * 2),
            'o' => format!("{n:0w$o}", w = self.width() - 1),
            'u' => n.to_string(),
            _ => {
                let shift = 64 - 8 * self.size as u32;
                (((n << shift) as i64) >> shift).to_string()
            }
        };
        format!("{text:>width$}")
    }
}

pub(crate) async fn od(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, OD, 1);
    let mut types = Vec::new();
    for (letter, _, value) in &o.given {
        let spec = match letter {
            't' => value.as_str(),
            'a' => "a",
            'b' => "o1",
            'c' => "c",
            'd' => "u2",
            'o' => "o2",
            'x' => "x2",
            's' => "d2",
            'i' => "d4",
            'l' => "d8",
            _ => continue,
        };
        match od_types(spec) {
            Ok(t) => types.extend(t),
            Err(message) => return cmd.fail(1, &message).await,
        }
    }
    if types.is_empty() {
        types.push(OdType { kind: 'o', size: 2, text: false });
    }
    let radix = match o.get('A').unwrap_or("o") {
        r @ ("o" | "x" | "d" | "n") => r,
        other => {
            return cmd
                .fail(
                    1,
                    &format!(
                        "invalid output address radix '{}'; it must be one character from [doxn]",
                        other.chars().next().unwrap_or(' ')
                    ),
                )
                .await;
        }
    };
    let address = |n: u64| match radix {
        "o" => format!("{n:07o}"),
        "x" => format!("{n:06x}"),
        "d" => format!("{n:07}"),
        _ => String::new(),
    };
    let value = |letter: char| o.get(letter).map(|t| (t, number(t)));
    for letter in ['N', 'j'] {
        if let Some((text, None)) = value(letter) {
            return cmd.fail(1, &format!("invalid -{letter} argument ‘{text}’")).await;
        }
    }
    let skip = value('j').and_then(|v| v.1).unwrap_or(0);
    let left = value('N').and_then(|v| v.1).unwrap_or(u64::MAX);
    let size = types.iter().map(|t| t.size).max().unwrap_or(1);
    let columns = match o.get('w') {
        Some("") => 32,
        Some(w) => w.parse().unwrap_or(16).clamp(1, 1024),
        None => 16,
    };
    let columns = (columns / size).max(1) * size;
    let mut inputs = Vec::new();
    let mut status = 0;
    for file in o.files() {
        match open_or_report(&cmd, &file, "").await? {
            Some(input) => inputs.push(input),
            None => status = 1,
        }
    }
    let mut blocks = Blocks { inputs, at: 0, skip, left };
    let mut offset = skip;
    let (mut before, mut starred): (Option<Vec<u8>>, bool) = (None, false);
    // every type's column is as wide as the widest needs for the same bytes
    let per_unit = types.iter().map(|t| t.width() * (size / t.size)).max().unwrap_or(4);
    while let Some(block) = blocks.next(columns).await {
        if !o.has('v') && before.as_ref() == Some(&block) && block.len() == columns {
            if !starred {
                cmd.out("*\n").await?;
                starred = true;
            }
        } else {
            starred = false;
            cmd.out(od_lines(&types, &address(offset), &block, columns, size, per_unit)).await?;
        }
        offset += block.len() as u64;
        before = Some(block);
    }
    if radix != "n" && !(status != 0 && blocks.inputs.is_empty()) {
        cmd.out(address(offset) + "\n").await?;
    }
    Ok(status)
}

fn od_lines(
    types: &[OdType],
    address: &str,
    block: &[u8],
    columns: usize,
    size: usize,
    per_unit: usize,
) -> String {
    let mut out = String::new();
    for (i, t) in types.iter().enumerate() {
        let mut line = if i == 0 { address.to_owned() } else { " ".repeat(address.len()) };
        let width = per_unit / (size / t.size);
        for part in block.chunks(t.size) {
            line.push_str(&t.show(part, width));
        }
        if t.text {
            let want = address.len() + per_unit * (columns / size);
            let text: String = block.iter().map(|b| printable(*b)).collect();
            line = format!("{line:<want$}  >{text}<");
        }
        out.push_str(&line);
        out.push('\n');
    }
    out
}
