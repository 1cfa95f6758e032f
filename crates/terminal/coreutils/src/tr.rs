//! `tr`.

use crate::getopt::{Opt, OptError, Opts};
use shell::{Cmd, CommandResult};

const TR: &[Opt] = &[
    Opt::flag('d', "delete"),
    Opt::flag('s', "squeeze-repeats"),
    Opt::flag('c', "complement"),
    Opt::flag('C', ""),
    Opt::flag('t', "truncate-set1"),
];

/// The bytes of a `tr` set, in order. `[x*n]` is kept as a filler when `n` is missing.
struct Set {
    bytes: Vec<u8>,
    /// The position and byte of `[x*]`.
    fill: Option<(usize, u8)>,
    /// Where `[:lower:]` or `[:upper:]` begins.
    cases: Vec<(usize, bool)>,
}

fn parse_set(text: &str) -> Result<Set, String> {
    let raw = text.as_bytes();
    let mut set = Set { bytes: Vec::new(), fill: None, cases: Vec::new() };
    // escapes first: a byte and whether it was escaped
    let mut chars: Vec<(u8, bool)> = Vec::new();
    let mut i = 0;
    while i < raw.len() {
        if raw[i] != b'\\' {
            chars.push((raw[i], false));
            i += 1;
            continue;
        }
        i += 1;
        let Some(&c) = raw.get(i) else {
            chars.push((b'\\', true));
            break;
        };
        let octal = raw[i..].iter().take(3).take_while(|b| (b'0'..=b'7').contains(b)).count();
        if octal > 0 {
            let value = raw[i..i + octal].iter().fold(0u32, |v, b| v * 8 + u32::from(b - b'0'));
            chars.push(((value & 0xff) as u8, true));
            i += octal;
            continue;
        }
        let b = match c {
            b'n' => b'\n',
            b't' => b'\t',
            b'r' => b'\r',
            b'a' => 7,
            b'b' => 8,
            b'f' => 12,
            b'v' => 11,
            c => c,
        };
        chars.push((b, true));
        i += 1;
    }
    let mut i = 0;
    while i < chars.len() {
        let (c, escaped) = chars[i];
        if c == b'[' && !escaped {
            let rest: Vec<u8> = chars[i + 1..].iter().map(|c| c.0).collect();
            if rest.first() == Some(&b':')
                && let Some(close) = rest.windows(2).position(|w| w == b":]").filter(|p| *p > 0)
            {
                let name = String::from_utf8_lossy(&rest[1..close]).into_owned();
                let test: fn(&u8) -> bool = match name.as_str() {
                    "alpha" => u8::is_ascii_alphabetic,
                    "digit" => u8::is_ascii_digit,
                    "alnum" => u8::is_ascii_alphanumeric,
                    "upper" => u8::is_ascii_uppercase,
                    "lower" => u8::is_ascii_lowercase,
                    "space" => |b| matches!(b, b' ' | 9..=13),
                    "blank" => |b| matches!(b, b' ' | b'\t'),
                    "punct" => u8::is_ascii_punctuation,
                    "xdigit" => u8::is_ascii_hexdigit,
                    "cntrl" => u8::is_ascii_control,
                    "print" => |b| (32..127).contains(b),
                    "graph" => |b| (33..127).contains(b),
                    _ => return Err(format!("invalid character class ‘{name}’")),
                };
                if name == "upper" || name == "lower" {
                    set.cases.push((set.bytes.len(), name == "upper"));
                }
                set.bytes.extend((0..=255u8).filter(test));
                i += close + 3;
                continue;
            }
            if rest.get(1) == Some(&b'*')
                && let Some(close) = rest.iter().position(|b| *b == b']').filter(|p| *p >= 2)
            {
                let digits = String::from_utf8_lossy(&rest[2..close]).into_owned();
                let n = if digits.starts_with('0') {
                    u32::from_str_radix(&digits, 8).ok()
                } else {
                    digits.parse().ok()
                };
                match n.filter(|n| *n > 0) {
                    Some(n) => set.bytes.extend(core::iter::repeat_n(rest[0], (n as usize).min(1 << 16))),
                    None => set.fill = Some((set.bytes.len(), rest[0])),
                }
                i += close + 2;
                continue;
            }
        }
        if chars.get(i + 1) == Some(&(b'-', false))
            && let Some(&(high, _)) = chars.get(i + 2)
        {
            if high < c {
                let show = |b: u8| char::from(b).to_string();
                return Err(format!(
                    "range-endpoints of '{}-{}' are in reverse collating sequence order",
                    show(c),
                    show(high)
                ));
            }
            set.bytes.extend(c..=high);
            i += 3;
            continue;
        }
        set.bytes.push(c);
        i += 1;
    }
    Ok(set)
}

pub(crate) async fn tr(cmd: Cmd) -> CommandResult {
    let o = match Opts::parse_first(&cmd.args, TR) {
        Ok(o) => o,
        Err(error) => return error.report(&cmd, 1).await,
    };
    let (delete, squeeze, complement) = (o.has('d'), o.has('s'), o.has('c') || o.has('C'));
    let Some(first) = o.operands.first() else {
        return OptError("missing operand".into()).report(&cmd, 1).await;
    };
    let second = o.operands.get(1);
    if second.is_none() && !delete && !squeeze {
        report_with_hint(&cmd, first, "Two strings must be given when translating.").await?;
        return Ok(1);
    }
    if second.is_none() && delete && squeeze {
        report_with_hint(&cmd, first, "Two strings must be given when both deleting and squeezing repeats.")
            .await?;
        return Ok(1);
    }
    if let Some(extra) = o.operands.get(if delete && !squeeze { 1 } else { 2 }) {
        cmd.err(format!("tr: extra operand ‘{extra}’\n")).await?;
        if delete && !squeeze && o.operands.len() == 2 {
            cmd.err("Only one string may be given when deleting without squeezing repeats.\n").await?;
        }
        cmd.err("Try 'tr --help' for more information.\n").await?;
        return Ok(1);
    }
    let sets = parse_set(first).and_then(|a| Ok((a, second.map(|s| parse_set(s)).transpose()?)));
    let (mut a, b) = match sets {
        Ok(sets) => sets,
        Err(message) => return cmd.fail(1, &message).await,
    };
    if complement {
        a.bytes = (0..=255).filter(|c| !a.bytes.contains(c)).collect();
        a.cases.clear();
    }
    let member = |set: &[u8]| {
        let mut table = [false; 256];
        set.iter().for_each(|c| table[usize::from(*c)] = true);
        table
    };
    let mut map: [u8; 256] = core::array::from_fn(|i| i as u8);
    let gone = member(if delete { &a.bytes } else { &[] });
    let squeezed = match (&b, squeeze) {
        (_, false) => [false; 256],
        (Some(b), true) => member(&b.bytes),
        (None, true) => member(&a.bytes),
    };
    if let Some(b) = &b
        && !delete
    {
        let mut to = b.bytes.clone();
        if let Some((at, c)) = b.fill {
            let missing = a.bytes.len().saturating_sub(to.len());
            to.splice(at..at, core::iter::repeat_n(c, missing));
        }
        // `[:lower:]` to `[:upper:]` goes letter by letter
        if to.is_empty() {
            return cmd.fail(1, "when not truncating set1, string2 must be non-empty").await;
        }
        if !o.has('t')
            && let Some(&last) = to.last()
        {
            to.resize(a.bytes.len().max(to.len()), last);
        }
        for (from, to) in a.bytes.iter().zip(&to) {
            map[usize::from(*from)] = *to;
        }
    }
    let mut last: Option<u8> = None;
    while let Some(chunk) = cmd.io.stdin.read().await {
        let mut out = Vec::with_capacity(chunk.len());
        for c in chunk.iter() {
            if gone[usize::from(*c)] {
                continue;
            }
            let c = map[usize::from(*c)];
            if squeezed[usize::from(c)] && last == Some(c) {
                continue;
            }
            last = Some(c);
            out.push(c);
        }
        cmd.out(out).await?;
    }
    Ok(0)
}

async fn report_with_hint(cmd: &Cmd, first: &str, hint: &str) -> Result<(), shell::Exit> {
    cmd.err(format!("tr: missing operand after ‘{first}’\n{hint}\nTry 'tr --help' for more information.\n"))
        .await
}
