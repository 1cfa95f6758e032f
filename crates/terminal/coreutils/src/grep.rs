//! `grep`, `egrep`, `fgrep`.

use crate::getopt::{Opt, Opts};
use crate::{open, report_error};
use regex::bytes::Regex;
use shell::regexp::{self, Flags, Syntax};
use shell::{Cmd, CommandResult, Exit, Fs, Input};
use std::collections::VecDeque;

const OPTIONS: &[Opt] = &[
    Opt::flag('i', "ignore-case"),
    Opt::flag('y', "no-ignore-case"),
    Opt::flag('v', "invert-match"),
    Opt::flag('c', "count"),
    Opt::flag('n', "line-number"),
    Opt::flag('o', "only-matching"),
    Opt::flag('E', "extended-regexp"),
    Opt::flag('F', "fixed-strings"),
    Opt::flag('G', "basic-regexp"),
    Opt::flag('P', "perl-regexp"),
    Opt::flag('w', "word-regexp"),
    Opt::flag('x', "line-regexp"),
    Opt::flag('q', "quiet"),
    Opt::flag('q', "silent"),
    Opt::flag('s', "no-messages"),
    Opt::flag('l', "files-with-matches"),
    Opt::flag('L', "files-without-match"),
    Opt::flag('r', "recursive"),
    Opt::flag('R', "dereference-recursive"),
    Opt::flag('a', "text"),
    Opt::flag('H', "with-filename"),
    Opt::flag('h', "no-filename"),
    Opt::flag('b', "byte-offset"),
    Opt::flag('z', "null-data"),
    Opt::flag('Z', "null"),
    Opt::flag('T', "initial-tab"),
    Opt::flag('U', "binary"),
    Opt::flag('\0', "line-buffered"),
    Opt::value('e', "regexp"),
    Opt::value('f', "file"),
    Opt::value('m', "max-count"),
    Opt::value('A', "after-context"),
    Opt::value('B', "before-context"),
    Opt::value('C', "context"),
    Opt::value('\0', "include"),
    Opt::value('\0', "exclude"),
    Opt::optional('\0', "color"),
    Opt::optional('\0', "colour"),
    Opt::value('\0', "binary-files"),
];

const USAGE: &str = "Usage: grep [OPTION]... PATTERNS [FILE]...\nTry 'grep --help' for more information.\n";

/// The patterns and output options of one invocation.
struct Grep {
    regexes: Vec<Regex>,
    word: bool,
    invert: bool,
    count: bool,
    number: bool,
    only: bool,
    offset: bool,
    quiet: bool,
    list: bool,
    list_without: bool,
    text: bool,
    names: bool,
    most: u64,
    before: usize,
    after: usize,
    end: u8,
}

fn word_char(b: u8) -> bool {
    b.is_ascii_alphanumeric() || b == b'_' || b >= 0x80
}

/// Finds the next match, excluding look-around context (see [`around`]).
fn found(regex: &Regex, line: &[u8], from: usize) -> Option<(usize, usize)> {
    if !regex.capture_names().any(|n| n == Some(KEPT)) {
        return regex.find_at(line, from).map(|m| (m.start(), m.end()));
    }
    let kept = regex.captures_at(line, from)?.name(KEPT)?;
    Some((kept.start(), kept.end()))
}

/// The group that holds the match proper.
const KEPT: &str = "kept";

/// Emulates `(?<=A)B(?=C)` and `A\KB` by matching everything and capturing B.
fn around(pattern: &str) -> String {
    let mut before = "";
    let mut rest = pattern;
    if let Some(inner) = rest.strip_prefix("(?<=")
        && let Some(end) = closing(inner)
    {
        (before, rest) = (&inner[..end], &inner[end + 1..]);
    } else if let Some((left, right)) = rest.rsplit_once("\\K") {
        (before, rest) = (left, right);
    }
    let mut after = "";
    if let Some(at) = rest.rfind("(?=")
        && closing(&rest[at + 3..]) == Some(rest.len() - at - 4)
    {
        (rest, after) = (&rest[..at], &rest[at + 3..rest.len() - 1]);
    }
    if before.is_empty() && after.is_empty() {
        return pattern.to_owned();
    }
    format!("(?:{before})(?P<{KEPT}>{rest})(?:{after})")
}

/// Finds the parenthesis that closes the current group.
fn closing(text: &str) -> Option<usize> {
    let (mut depth, mut escaped, mut set) = (0, false, false);
    for (i, c) in text.char_indices() {
        match c {
            _ if escaped => escaped = false,
            '\\' => escaped = true,
            '[' => set = true,
            ']' => set = false,
            '(' if !set => depth += 1,
            ')' if !set && depth == 0 => return Some(i),
            ')' if !set => depth -= 1,
            _ => {}
        }
    }
    None
}

impl Grep {
    /// The leftmost, longest match of any pattern at or after `from`.
    fn find(&self, line: &[u8], from: usize) -> Option<(usize, usize)> {
        let mut best: Option<(usize, usize)> = None;
        for regex in &self.regexes {
            let found = if self.word { self.find_word(regex, line, from) } else { found(regex, line, from) };
            best = match (best, found) {
                (Some(b), Some(f)) if (f.0, usize::MAX - f.1) < (b.0, usize::MAX - b.1) => Some(f),
                (None, f) => f,
                (b, _) => b,
            };
        }
        best
    }

    fn find_word(&self, regex: &Regex, line: &[u8], from: usize) -> Option<(usize, usize)> {
        let mut at = from;
        while at <= line.len() {
            let m = regex.find_at(line, at)?;
            let (s, mut e) = (m.start(), m.end());
            // a shorter match at the same place may end at a word's end
            while e > s || m.is_empty() {
                let left = s == 0 || !word_char(line[s - 1]);
                let right = e == line.len() || !word_char(line[e]);
                if left && right {
                    return Some((s, e));
                }
                if !left || e == s {
                    break;
                }
                let shorter = regex.find_at(&line[..e - 1], s).filter(|m| m.start() == s);
                match shorter {
                    Some(m) if m.end() > s => e = m.end(),
                    _ => break,
                }
            }
            at = s + 1;
        }
        None
    }

    async fn search(&self, cmd: &Cmd, name: &str, input: &Input) -> Result<bool, Exit> {
        let label = if self.names { format!("{name}:") } else { String::new() };
        let context = if self.names { format!("{name}-") } else { String::new() };
        let mut held: VecDeque<(u64, Vec<u8>)> = VecDeque::new();
        let (mut line_number, mut hits, mut after_left, mut offset, mut last_shown) =
            (0u64, 0u64, 0usize, 0u64, 0u64);
        let mut binary = false;
        while let Some(mut line) = input.record(self.end).await {
            let length = line.len() as u64;
            if line.last() == Some(&self.end) {
                line.pop();
            }
            line_number += 1;
            binary |= !self.text
                && self.end == b'\n'
                && (line.contains(&0) || core::str::from_utf8(&line).is_err());
            // After the match limit, only trailing context is printed.
            let hit = hits < self.most && self.find(&line, 0).is_some() != self.invert;
            if hit {
                hits += 1;
                if self.quiet || self.list || self.list_without {
                    break;
                }
                if binary && !self.count {
                    cmd.out(format!("grep: {name}: binary file matches\n")).await?;
                    return Ok(true);
                }
                if !self.count {
                    let gap = (self.before > 0 || self.after > 0)
                        && last_shown > 0
                        && line_number - held.len() as u64 > last_shown + 1;
                    if gap {
                        cmd.out("--\n").await?;
                    }
                    for (n, text) in held.drain(..) {
                        if n > last_shown {
                            self.show(cmd, &context, '-', n, offset, &text).await?;
                        }
                    }
                    if self.only {
                        self.show_parts(cmd, &label, line_number, offset, &line).await?;
                    } else {
                        self.show(cmd, &label, ':', line_number, offset, &line).await?;
                    }
                    last_shown = line_number;
                    after_left = self.after;
                }
            } else if after_left > 0 && !self.count {
                after_left -= 1;
                self.show(cmd, &context, '-', line_number, offset, &line).await?;
                last_shown = line_number;
            } else if self.before > 0 {
                held.push_back((line_number, line));
                if held.len() > self.before {
                    held.pop_front();
                }
            }
            if hits >= self.most && after_left == 0 {
                break;
            }
            offset += length;
        }
        if self.count && !self.quiet && !self.list && !self.list_without {
            cmd.out(format!("{label}{hits}\n")).await?;
        }
        Ok(hits > 0)
    }

    async fn show(
        &self,
        cmd: &Cmd,
        label: &str,
        mark: char,
        n: u64,
        offset: u64,
        line: &[u8],
    ) -> Result<(), Exit> {
        if self.only {
            return Ok(());
        }
        let mut out = label.as_bytes().to_vec();
        if self.number {
            out.extend_from_slice(format!("{n}{mark}").as_bytes());
        }
        if self.offset {
            out.extend_from_slice(format!("{offset}{mark}").as_bytes());
        }
        out.extend_from_slice(line);
        out.push(self.end);
        cmd.out(out).await
    }

    async fn show_parts(&self, cmd: &Cmd, label: &str, n: u64, offset: u64, line: &[u8]) -> Result<(), Exit> {
        if self.invert {
            return Ok(());
        }
        let mut at = 0;
        let mut out = Vec::new();
        while at <= line.len()
            && let Some((s, e)) = self.find(line, at)
        {
            if e == s {
                at = e + 1;
                continue;
            }
            out.extend_from_slice(label.as_bytes());
            if self.number {
                out.extend_from_slice(format!("{n}:").as_bytes());
            }
            if self.offset {
                out.extend_from_slice(format!("{}:", offset + s as u64).as_bytes());
            }
            out.extend_from_slice(&line[s..e]);
            out.push(self.end);
            at = e;
        }
        cmd.out(out).await
    }
}

/// `-5` is `-C 5`.
fn old_context(args: &[String]) -> Vec<String> {
    args.iter()
        .map(|a| match a.strip_prefix('-') {
            Some(d) if !d.is_empty() && d.bytes().all(|b| b.is_ascii_digit()) => format!("-C{d}"),
            _ => a.clone(),
        })
        .collect()
}

/// Returns the byte length of a leading bracket expression, in which a backslash is literal.
fn bracket(pattern: &str) -> usize {
    let list = pattern.strip_prefix("[^").or(pattern.strip_prefix('[')).unwrap_or_default();
    let mut rest = list.strip_prefix(']').unwrap_or(list);
    while let Some(c) = rest.chars().next().filter(|c| *c != ']') {
        let class = rest.starts_with("[:").then(|| rest.find(":]")).flatten();
        rest = &rest[class.map_or(c.len_utf8(), |end| end + 2)..];
    }
    pattern.len() - rest.strip_prefix(']').unwrap_or(rest).len()
}

/// Unescapes letters with no special meaning: grep reads `\t` as `t`.
fn plain_letters(pattern: &str) -> String {
    let mut out = String::new();
    let mut chars = pattern.chars();
    while let Some(c) = chars.next() {
        match (c, chars.clone().next()) {
            ('[', _) => {
                let rest = chars.as_str();
                let list = &pattern[pattern.len() - rest.len() - 1..];
                let end = bracket(list);
                out.push_str(&list[..end]);
                chars = list[end..].chars();
            }
            ('\\', Some(next)) => {
                if !next.is_ascii_alphabetic() || "wWsSbB".contains(next) {
                    out.push(c);
                }
                out.push(next);
                chars.next();
            }
            _ => out.push(c),
        }
    }
    out
}

pub(crate) async fn grep(mut cmd: Cmd) -> CommandResult {
    let mut o = match Opts::parse(&old_context(&cmd.args), OPTIONS) {
        Ok(o) => o,
        Err(error) => {
            report_error(&cmd, &error.0).await?;
            cmd.err(USAGE).await?;
            return Ok(2);
        }
    };
    if o.has_long("line-buffered") {
        cmd.io.stdout = cmd.io.stdout.unbuffered();
    }
    let mut patterns: Vec<String> = Vec::new();
    for (letter, _, value) in &o.given {
        match letter {
            'e' => patterns.extend(value.split('\n').map(str::to_owned)),
            'f' => match cmd.read_file(value).await {
                Ok(data) => patterns.extend(String::from_utf8_lossy(&data).lines().map(str::to_owned)),
                Err(error) => {
                    report_error(&cmd, &error).await?;
                    return Ok(2);
                }
            },
            _ => {}
        }
    }
    if !o.has('e') && !o.has('f') {
        if o.operands.is_empty() {
            cmd.err(USAGE).await?;
            return Ok(2);
        }
        let first = o.operands.remove(0);
        patterns.extend(first.split('\n').map(str::to_owned));
    }
    let last = o.given.iter().rev().find(|g| matches!(g.0, 'E' | 'F' | 'G' | 'P')).map(|g| g.0);
    let syntax = match (last, cmd.name.as_str()) {
        (Some('E'), _) | (None, "egrep") => Syntax::Extended,
        (Some('F'), _) | (None, "fgrep") => Syntax::Fixed,
        (Some('P'), _) => Syntax::Perl,
        _ => Syntax::Basic,
    };
    let mut regexes = Vec::new();
    for pattern in &patterns {
        let flags = Flags { ignore_case: o.has('i'), ..Flags::default() };
        let pattern = match syntax {
            Syntax::Perl => around(pattern),
            Syntax::Fixed => pattern.clone(),
            _ => plain_letters(pattern),
        };
        let built = regexp::translate(&pattern, syntax).and_then(|source| {
            let source = if o.has('x') { format!("^(?:{source})$") } else { source };
            regexp::build(&source, flags)
        });
        match built {
            Ok(regex) => regexes.push(regex),
            Err(message) => return cmd.fail(2, &message).await,
        }
    }
    let mut numbers = [0usize; 3];
    for (slot, letter) in numbers.iter_mut().zip(['C', 'B', 'A']) {
        if let Some(text) = o.get(letter) {
            match text.parse() {
                Ok(n) => *slot = n,
                Err(_) => return cmd.fail(2, &format!("{text}: invalid context length argument")).await,
            }
        }
    }
    let most = match o.get('m') {
        Some(text) => match text.parse() {
            Ok(n) => n,
            Err(_) => return cmd.fail(2, "invalid max count").await,
        },
        None => u64::MAX,
    };
    let recursive = o.has('r') || o.has('R');
    let mut files = o.operands.clone();
    let mut status_bad = false;
    if files.is_empty() {
        files.push(if recursive { ".".into() } else { "-".into() });
    }
    if recursive {
        let bare = o.operands.is_empty();
        files = files.iter().flat_map(|f| walk(&cmd, f, bare)).collect();
        let keep = |f: &String| {
            let name = f.rsplit('/').next().unwrap_or(f);
            let text: Vec<char> = name.chars().collect();
            let matches = |p: &str| {
                let chars: Vec<shell::pattern::Char> = p.chars().map(|c| (c, false)).collect();
                shell::pattern::matches(&chars, &text)
            };
            o.given.iter().filter(|g| g.1 == "include").all(|g| matches(&g.2))
                && !o.given.iter().any(|g| g.1 == "exclude" && matches(&g.2))
        };
        files.retain(keep);
    }
    let g = Grep {
        regexes,
        word: o.has('w'),
        invert: o.has('v'),
        count: o.has('c'),
        number: o.has('n'),
        only: o.has('o'),
        offset: o.has('b'),
        quiet: o.has('q'),
        list: o.has('l'),
        list_without: o.has('L'),
        text: o.has('a') || o.long("binary-files") == Some("text"),
        names: (o.has('H') || recursive || files.len() > 1) && !o.has('h'),
        most,
        before: if o.has('B') { numbers[1] } else { numbers[0] },
        after: if o.has('A') { numbers[2] } else { numbers[0] },
        end: if o.has('z') { 0 } else { b'\n' },
    };
    if most == 0 {
        return Ok(1);
    }
    let mut any = false;
    for file in &files {
        let path = cmd.path(file);
        if file != "-" && cmd.fs().is_dir(&path) {
            if !o.has('s') {
                report_error(&cmd, &format!("{file}: Is a directory")).await?;
            }
            status_bad = true;
            continue;
        }
        let input = match open(&cmd, file) {
            Ok(input) => input,
            Err(error) => {
                status_bad = true;
                if !o.has('s') {
                    report_error(&cmd, &format!("{file}: {error}")).await?;
                }
                continue;
            }
        };
        let name = if file == "-" { "(standard input)" } else { file.as_str() };
        let hit = g.search(&cmd, name, &input).await?;
        if (g.list && hit) || (g.list_without && !hit) {
            cmd.out(format!("{name}\n")).await?;
        }
        any |= hit;
        if any && g.quiet {
            return Ok(0);
        }
    }
    Ok(match (status_bad, any) {
        (true, _) => 2,
        (_, true) => 0,
        _ => 1,
    })
}

/// The files below a directory, as `grep -r` names them.
fn walk(cmd: &Cmd, top: &str, bare: bool) -> Vec<String> {
    let fs: &Fs = cmd.fs();
    if !fs.is_dir(&cmd.path(top)) {
        return vec![top.to_owned()];
    }
    let mut out = Vec::new();
    let mut stack = vec![top.to_owned()];
    while let Some(dir) = stack.pop() {
        let names = fs.list(&cmd.path(&dir)).unwrap_or_default();
        let mut below = Vec::new();
        for name in names {
            let path = format!("{}/{name}", dir.trim_end_matches('/'));
            if fs.is_dir(&cmd.path(&path)) {
                below.push(path);
            } else {
                out.push(path);
            }
        }
        stack.extend(below.into_iter().rev());
    }
    if bare {
        out.iter_mut().for_each(|f| *f = f.strip_prefix("./").unwrap_or(f).to_owned());
    }
    out
}
