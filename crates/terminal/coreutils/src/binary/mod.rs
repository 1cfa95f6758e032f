//! Tools for binary data: `hexdump`, `xxd`, `od`, `strings` and `cmp`.

pub(crate) mod cmp;
pub(crate) mod hexdump;
pub(crate) mod od;
pub(crate) mod strings;
pub(crate) mod xxd;

use shell::Input;

/// A number as these tools read it: decimal, `0x…`, leading-0 octal, with `b`, `k`, `m`.
fn number(text: &str) -> Option<u64> {
    let t = text.trim_start_matches('+');
    if let Some(hex) = t.strip_prefix("0x").or_else(|| t.strip_prefix("0X")) {
        return u64::from_str_radix(hex, 16).ok();
    }
    let digits = t.trim_end_matches(|c: char| c.is_ascii_alphabetic());
    let n = match digits.strip_prefix('0').filter(|d| !d.is_empty()) {
        Some(octal) => u64::from_str_radix(octal, 8).ok()?,
        None => digits.parse().ok()?,
    };
    n.checked_mul(match &t[digits.len()..] {
        "" => 1,
        "b" => 512,
        "k" | "K" => 1024,
        "m" | "M" => 1 << 20,
        _ => return None,
    })
}

/// Fixed-size blocks over several inputs, after a skip and up to a limit.
struct Blocks {
    inputs: Vec<Input>,
    at: usize,
    skip: u64,
    left: u64,
}

impl Blocks {
    async fn next(&mut self, size: usize) -> Option<Vec<u8>> {
        let mut block = Vec::new();
        while let Some(input) = self.inputs.get(self.at) {
            if self.left == 0 || block.len() == size {
                break;
            }
            let Some(chunk) = input.read().await else {
                self.at += 1;
                continue;
            };
            if self.skip >= chunk.len() as u64 {
                self.skip -= chunk.len() as u64;
                continue;
            }
            let from = usize::try_from(self.skip).unwrap_or(0);
            self.skip = 0;
            let want = (size - block.len()).min(usize::try_from(self.left).unwrap_or(usize::MAX));
            let to = (from + want).min(chunk.len());
            block.extend_from_slice(&chunk[from..to]);
            self.left -= (to - from) as u64;
            if to < chunk.len() {
                input.unread(chunk.slice(to..));
            }
        }
        (!block.is_empty()).then_some(block)
    }
}

fn printable(b: u8) -> char {
    if (32..127).contains(&b) { char::from(b) } else { '.' }
}

fn char_name(b: u8) -> String {
    match b {
        0 => "\\0".into(),
        7 => "\\a".into(),
        8 => "\\b".into(),
        9 => "\\t".into(),
        10 => "\\n".into(),
        11 => "\\v".into(),
        12 => "\\f".into(),
        13 => "\\r".into(),
        32..=126 => char::from(b).to_string(),
        b => format!("{b:03o}"),
    }
}
