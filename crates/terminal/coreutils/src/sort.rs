//! `sort`.

use crate::getopt::{Opt, opts};
use crate::open_or_report;
use core::cmp::Ordering;
use shell::{Cmd, CommandResult, Output};

#[derive(Clone, Copy, Default)]
struct SortOptions {
    numeric: bool,
    human: bool,
    version: bool,
    general: bool,
    month: bool,
    fold: bool,
    reverse: bool,
    blanks: bool,
    dictionary: bool,
}

impl SortOptions {
    fn set(&mut self, letter: char) -> bool {
        match letter {
            'n' => self.numeric = true,
            'h' => self.human = true,
            'V' => self.version = true,
            'g' => self.general = true,
            'M' => self.month = true,
            'f' => self.fold = true,
            'r' => self.reverse = true,
            'b' => self.blanks = true,
            'd' => self.dictionary = true,
            'i' => {}
            _ => return false,
        }
        true
    }

    fn any(&self) -> bool {
        self.numeric
            || self.human
            || self.version
            || self.general
            || self.month
            || self.fold
            || self.blanks
            || self.dictionary
    }

    fn compare(&self, a: &[u8], b: &[u8]) -> Ordering {
        let (a, b) = if self.blanks { (trim(a), trim(b)) } else { (a, b) };
        let order = if self.numeric {
            compare_numbers(trim(a), trim(b))
        } else if self.human {
            let ((ua, sa), (ub, sb)) = (human(a), human(b));
            ua.cmp(&ub).then_with(|| compare_numbers(sa, sb))
        } else if self.general {
            let value = |s: &[u8]| general(trim(s));
            value(a).total_cmp(&value(b))
        } else if self.month {
            month(a).cmp(&month(b))
        } else if self.version {
            compare_versions(a, b)
        } else if self.fold || self.dictionary {
            let key = |s: &[u8]| -> Vec<u8> {
                s.iter()
                    .filter(|c| !self.dictionary || c.is_ascii_alphanumeric() || c.is_ascii_whitespace())
                    .map(|c| if self.fold { c.to_ascii_uppercase() } else { *c })
                    .collect()
            };
            key(a).cmp(&key(b))
        } else {
            a.cmp(b)
        };
        if self.reverse { order.reverse() } else { order }
    }
}

pub(crate) fn trim(s: &[u8]) -> &[u8] {
    let from = s.iter().position(|c| !matches!(c, b' ' | b'\t')).unwrap_or(s.len());
    &s[from..]
}

fn general(s: &[u8]) -> f64 {
    let text = String::from_utf8_lossy(s);
    let mut end = text.len().min(40);
    while !text.is_char_boundary(end) {
        end -= 1;
    }
    while end > 0 {
        if text.is_char_boundary(end)
            && let Ok(v) = text[..end].parse::<f64>()
        {
            return v;
        }
        end -= 1;
    }
    f64::NEG_INFINITY
}

fn month(s: &[u8]) -> usize {
    let s = trim(s).to_ascii_uppercase();
    let names = ["JAN", "FEB", "MAR", "APR", "MAY", "JUN", "JUL", "AUG", "SEP", "OCT", "NOV", "DEC"];
    names.iter().position(|n| s.starts_with(n.as_bytes())).map_or(0, |i| i + 1)
}

/// Sign, integer digits without leading zeros, fraction without trailing zeros: numbers of any length compare exactly.
pub(crate) fn number(s: &[u8]) -> (bool, &[u8], &[u8]) {
    let (negative, s) = match s.strip_prefix(b"-") {
        Some(rest) => (true, rest),
        None => (false, s),
    };
    let end = s.iter().position(|c| !c.is_ascii_digit()).unwrap_or(s.len());
    let (whole, rest) = s.split_at(end);
    let from = whole.iter().position(|c| *c != b'0').unwrap_or(whole.len());
    let fraction = match rest.strip_prefix(b".") {
        Some(f) => {
            let end = f.iter().position(|c| !c.is_ascii_digit()).unwrap_or(f.len());
            let last = f[..end].iter().rposition(|c| *c != b'0').map_or(0, |p| p + 1);
            &f[..last]
        }
        None => &[],
    };
    let whole = &whole[from..];
    (negative && !(whole.is_empty() && fraction.is_empty()), whole, fraction)
}

fn compare_numbers(a: &[u8], b: &[u8]) -> Ordering {
    let ((na, wa, fa), (nb, wb, fb)) = (number(a), number(b));
    let size = wa.len().cmp(&wb.len()).then_with(|| wa.cmp(wb)).then_with(|| fa.cmp(fb));
    match (na, nb) {
        (false, false) => size,
        (true, true) => size.reverse(),
        (true, false) => Ordering::Less,
        (false, true) => Ordering::Greater,
    }
}

/// Debian's and GNU's version order: runs of digits by value, `~` before everything, letters before other characters.
fn compare_versions(a: &[u8], b: &[u8]) -> Ordering {
    let rank = |c: Option<&u8>| match c {
        None => 0,
        Some(c) if c.is_ascii_digit() => 0,
        Some(b'~') => -1,
        Some(c) if c.is_ascii_alphabetic() => i32::from(*c),
        Some(c) => i32::from(*c) + 256,
    };
    let (mut i, mut j) = (0, 0);
    while i < a.len() || j < b.len() {
        while a.get(i).is_some_and(|c| !c.is_ascii_digit()) || b.get(j).is_some_and(|c| !c.is_ascii_digit()) {
            let order = rank(a.get(i)).cmp(&rank(b.get(j)));
            if order != Ordering::Equal {
                return order;
            }
            i += 1;
            j += 1;
        }
        let run = |s: &[u8], from: usize| {
            s[from..].iter().position(|c| !c.is_ascii_digit()).map_or(s.len(), |p| from + p)
        };
        let (ei, ej) = (run(a, i.min(a.len())), run(b, j.min(b.len())));
        let order = compare_numbers(&a[i.min(ei)..ei], &b[j.min(ej)..ej]);
        if order != Ordering::Equal {
            return order;
        }
        (i, j) = (ei, ej);
    }
    a.cmp(b)
}

/// `-k 2,3n`: from field and character, to field and character.
#[derive(Clone)]
struct Key {
    from: (usize, usize),
    to: Option<(usize, usize)>,
    how: SortOptions,
    own: bool,
}

fn parse_key(text: &str) -> Result<Key, String> {
    let bad = |what: &str| format!("{what}: invalid field specification ‘{text}’");
    let (from, to) = match text.split_once(',') {
        Some((f, t)) => (f, Some(t)),
        None => (text, None),
    };
    let mut how = SortOptions::default();
    let mut own = false;
    let mut place = |s: &str| -> Result<(usize, usize), String> {
        let letters_at = s.find(|c: char| c.is_ascii_alphabetic()).unwrap_or(s.len());
        for letter in s[letters_at..].chars() {
            own = true;
            if !how.set(letter) {
                return Err(bad("stray character in field spec"));
            }
        }
        let (field, char) = match s[..letters_at].split_once('.') {
            Some((f, c)) => (
                f,
                c.parse()
                    .map_err(|_| format!("invalid number after '.': invalid count at start of '{}'", c))?,
            ),
            None => (&s[..letters_at], 0),
        };
        match field.parse() {
            Ok(0) => {
                Err(format!("-: invalid field specification ‘{text}’")
                    .replace("-: ", "field number is zero: "))
            }
            Ok(n) => Ok((n, char)),
            Err(_) => Err(format!("invalid number at field start: invalid count at start of '{text}'")),
        }
    };
    let from = place(from)?;
    let to = to.map(place).transpose()?;
    Ok(Key { from, to, how, own })
}

impl Key {
    fn of<'a>(&self, line: &'a [u8], separator: Option<u8>) -> &'a [u8] {
        let bounds = fields(line, separator);
        let start = match bounds.get(self.from.0 - 1) {
            Some(&(s, _)) => {
                let skip = if self.how.blanks && separator.is_none() {
                    line[s..].len() - trim(&line[s..]).len()
                } else {
                    0
                };
                s + skip + self.from.1.saturating_sub(1)
            }
            None => line.len(),
        };
        let end = match self.to {
            None => line.len(),
            Some((f, c)) => match bounds.get(f - 1) {
                Some(&(s, e)) if c > 0 => (s + c).min(e.max(s)),
                Some(&(_, e)) => e,
                None => line.len(),
            },
        };
        let start = start.min(line.len());
        &line[start..end.min(line.len()).max(start)]
    }
}

/// Start and end of each field. Without a separator a field begins with the blanks before it.
fn fields(line: &[u8], separator: Option<u8>) -> Vec<(usize, usize)> {
    let mut out = Vec::new();
    let mut at = 0;
    match separator {
        Some(sep) => {
            for part in line.split(|c| *c == sep) {
                out.push((at, at + part.len()));
                at += part.len() + 1;
            }
        }
        None => {
            while at < line.len() {
                let from = at;
                while at < line.len() && matches!(line[at], b' ' | b'\t') {
                    at += 1;
                }
                while at < line.len() && !matches!(line[at], b' ' | b'\t') {
                    at += 1;
                }
                out.push((from, at));
            }
        }
    }
    out
}

const SORT: &[Opt] = &[
    Opt::flag('n', "numeric-sort"),
    Opt::flag('h', "human-numeric-sort"),
    Opt::flag('V', "version-sort"),
    Opt::flag('g', "general-numeric-sort"),
    Opt::flag('M', "month-sort"),
    Opt::flag('f', "ignore-case"),
    Opt::flag('r', "reverse"),
    Opt::flag('b', "ignore-leading-blanks"),
    Opt::flag('d', "dictionary-order"),
    Opt::flag('i', "ignore-nonprinting"),
    Opt::flag('u', "unique"),
    Opt::flag('s', "stable"),
    Opt::flag('c', "check"),
    Opt::flag('C', ""),
    Opt::flag('m', "merge"),
    Opt::flag('z', "zero-terminated"),
    Opt::value('k', "key"),
    Opt::value('t', "field-separator"),
    Opt::value('o', "output"),
];

pub(crate) async fn sort(cmd: Cmd) -> CommandResult {
    let o = opts!(cmd, SORT, 2);
    let mut how = SortOptions::default();
    for (letter, _, _) in &o.given {
        how.set(*letter);
    }
    let mut keys = Vec::new();
    for (_, _, text) in o.given.iter().filter(|g| g.0 == 'k') {
        match parse_key(text) {
            Ok(mut key) => {
                if !key.own {
                    key.how = how;
                }
                keys.push(key);
            }
            Err(message) => return cmd.fail(2, &message).await,
        }
    }
    let separator = match o.get('t').map(str::as_bytes) {
        None => None,
        Some(b"\\0") => Some(0),
        Some([one]) => Some(*one),
        Some([]) => return cmd.fail(2, "empty tab").await,
        Some(_) => {
            return cmd.fail(2, &format!("multi-character tab ‘{}’", o.get('t').unwrap_or_default())).await;
        }
    };
    let end = if o.has('z') { 0 } else { b'\n' };
    let mut lines: Vec<Vec<u8>> = Vec::new();
    for file in o.files() {
        let Some(input) = open_or_report(&cmd, &file, "cannot read: {}: ").await? else { return Ok(2) };
        while let Some(mut line) = input.record(end).await {
            if line.last() == Some(&end) {
                line.pop();
            }
            lines.push(line);
        }
    }
    let by_keys = |a: &[u8], b: &[u8]| {
        if keys.is_empty() {
            return if how.any() {
                SortOptions { reverse: how.reverse, ..how }.compare(a, b)
            } else {
                Ordering::Equal
            };
        }
        let orders = keys.iter().map(|k| k.how.compare(k.of(a, separator), k.of(b, separator)));
        orders.fold(Ordering::Equal, Ordering::then)
    };
    let unique = o.has('u');
    let plain = keys.is_empty() && !how.any();
    let last = |a: &[u8], b: &[u8]| if how.reverse { b.cmp(a) } else { a.cmp(b) };
    let compare = |a: &[u8], b: &[u8]| {
        let order = by_keys(a, b);
        if plain || !(o.has('s') || unique) { order.then_with(|| last(a, b)) } else { order }
    };
    if o.has('c') || o.has('C') {
        for (i, pair) in lines.windows(2).enumerate() {
            let order = compare(&pair[0], &pair[1]);
            if order == Ordering::Greater || (unique && order == Ordering::Equal) {
                if o.has('c') {
                    let file = o.operands.first().map_or("-", String::as_str);
                    let text = String::from_utf8_lossy(&pair[1]).into_owned();
                    return cmd.fail(1, &format!("{file}:{}: disorder: {text}", i + 2)).await;
                }
                return Ok(1);
            }
        }
        return Ok(0);
    }
    lines.sort_by(|a, b| compare(a, b));
    if unique {
        lines.dedup_by(|b, a| if plain { a == b } else { by_keys(a, b) == Ordering::Equal });
    }
    let output = match o.get('o') {
        None => cmd.io.stdout.clone(),
        Some(file) => {
            let path = cmd.path(file);
            if let Err(error) = cmd.fs().write(&path, b"") {
                return cmd.fail(2, &format!("open failed: {file}: {error}")).await;
            }
            Output::file(cmd.fs(), &path)
        }
    };
    for mut line in lines {
        line.push(end);
        output.write(line).await?;
    }
    Ok(0)
}

/// Returns the `sort -h` key: sign and unit rank, then the number.
fn human(s: &[u8]) -> (i32, &[u8]) {
    let s = trim(s);
    let end = s.iter().position(|c| !c.is_ascii_digit() && !b".-".contains(c)).unwrap_or(s.len());
    let zero = !s[..end].iter().any(|c| (b'1'..=b'9').contains(c));
    let unit = s.get(end).and_then(|c| b"KMGTPEZY".iter().position(|u| *u == c.to_ascii_uppercase()));
    let sign = if s.starts_with(b"-") { -1 } else { 1 };
    (if zero { 0 } else { sign * (1 + unit.map_or(0, |u| u as i32 + 1)) }, s)
}
