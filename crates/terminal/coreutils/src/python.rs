//! `python3 -m json.tool`, which many pipe answers through. No other Python is modelled.

use crate::options;
use shell::{Cmd, CommandResult};

/// JSON as it was written, keys in their order.
enum Value {
    /// A number, `true`, `false` or `null` as Python writes it.
    Plain(String),
    Text(String),
    List(Vec<Value>),
    Object(Vec<(String, Value)>),
}

struct Reader<'a> {
    text: &'a [char],
    at: usize,
    depth: u32,
}

/// What is wrong, and before which character.
type Read<T> = Result<T, (String, usize)>;

/// Python stops at a depth of about a thousand.
const DEPTH: u32 = 500;

impl Reader<'_> {
    fn peek(&self) -> Option<char> {
        self.text.get(self.at).copied()
    }

    fn blank(&mut self) {
        while matches!(self.peek(), Some(' ' | '\t' | '\n' | '\r')) {
            self.at += 1;
        }
    }

    fn wrong<T>(&self, what: &str) -> Read<T> {
        Err((what.to_owned(), self.at))
    }

    fn value(&mut self) -> Read<Value> {
        if self.depth > DEPTH {
            return self.wrong("not modelled here: JSON nested so deep");
        }
        match self.peek() {
            Some('"') => self.string().map(Value::Text),
            Some('[') => self.list(),
            Some('{') => self.object(),
            _ => self.plain(),
        }
    }

    fn plain(&mut self) -> Read<Value> {
        for word in ["null", "true", "false", "NaN", "Infinity", "-Infinity"] {
            if self.text[self.at..].iter().take(word.len()).copied().eq(word.chars()) {
                self.at += word.len();
                return Ok(Value::Plain(word.to_owned()));
            }
        }
        let (from, mut at) = (self.at, self.at);
        let digit = |i: usize| self.text.get(i).is_some_and(char::is_ascii_digit);
        let digits = |mut i: usize| {
            while digit(i) {
                i += 1;
            }
            i
        };
        at += usize::from(self.peek() == Some('-'));
        if !digit(at) {
            return self.wrong("Expecting value");
        }
        at = if self.text[at] == '0' { at + 1 } else { digits(at) };
        let whole = at;
        if self.text.get(at) == Some(&'.') && digit(at + 1) {
            at = digits(at + 1);
        }
        if matches!(self.text.get(at), Some('e' | 'E')) {
            let sign = usize::from(matches!(self.text.get(at + 1), Some('+' | '-')));
            if digit(at + 1 + sign) {
                at = digits(at + 1 + sign);
            }
        }
        let text: String = self.text[from..at].iter().collect();
        self.at = at;
        Ok(Value::Plain(match text.as_str() {
            "-0" => "0".to_owned(),
            _ if at == whole => text,
            _ => float(text.parse().unwrap_or(0.0)),
        }))
    }

    fn string(&mut self) -> Read<String> {
        let from = self.at;
        self.at += 1;
        let mut out = String::new();
        // The first half of a character in UTF-16.
        let mut half: Option<u32> = None;
        loop {
            let Some(c) = self.peek() else {
                return Err(("Unterminated string starting at".to_owned(), from));
            };
            match c {
                '"' => break,
                '\\' => {
                    let Some(c) = self.text.get(self.at + 1) else {
                        return Err(("Unterminated string starting at".to_owned(), from));
                    };
                    let plain = match c {
                        '"' | '\\' | '/' => *c,
                        'b' => '\u{8}',
                        'f' => '\u{c}',
                        'n' => '\n',
                        'r' => '\r',
                        't' => '\t',
                        'u' => {
                            let hex: String = self.text.iter().skip(self.at + 2).take(4).collect();
                            let unit = u32::from_str_radix(&hex, 16).ok().filter(|_| hex.len() == 4);
                            let Some(unit) = unit else {
                                return Err(("Invalid \\uXXXX escape".to_owned(), self.at + 1));
                            };
                            self.at += 6;
                            let c = match (half.take(), unit) {
                                (Some(high), 0xDC00..0xE000) => {
                                    0x10000 + ((high - 0xD800) << 10) + unit - 0xDC00
                                }
                                (_, 0xD800..0xDC00) => {
                                    half = Some(unit);
                                    continue;
                                }
                                _ => unit,
                            };
                            out.push(char::from_u32(c).unwrap_or('\u{FFFD}'));
                            continue;
                        }
                        _ => return self.wrong("Invalid \\escape"),
                    };
                    out.push(plain);
                    self.at += 2;
                }
                c if c < ' ' => return self.wrong("Invalid control character at"),
                c => {
                    out.push(c);
                    self.at += 1;
                }
            }
        }
        self.at += 1;
        Ok(out)
    }

    fn list(&mut self) -> Read<Value> {
        let mut all = Vec::new();
        self.at += 1;
        self.depth += 1;
        self.blank();
        if self.peek() != Some(']') {
            loop {
                all.push(self.value()?);
                self.blank();
                match self.peek() {
                    Some(',') => self.at += 1,
                    Some(']') => break,
                    _ => return self.wrong("Expecting ',' delimiter"),
                }
                self.blank();
            }
        }
        self.at += 1;
        self.depth -= 1;
        Ok(Value::List(all))
    }

    fn object(&mut self) -> Read<Value> {
        let mut all: Vec<(String, Value)> = Vec::new();
        self.at += 1;
        self.depth += 1;
        self.blank();
        if self.peek() != Some('}') {
            loop {
                if self.peek() != Some('"') {
                    return self.wrong("Expecting property name enclosed in double quotes");
                }
                let key = self.string()?;
                self.blank();
                if self.peek() != Some(':') {
                    return self.wrong("Expecting ':' delimiter");
                }
                self.at += 1;
                self.blank();
                let value = self.value()?;
                match all.iter_mut().find(|m| m.0 == key) {
                    Some(m) => m.1 = value,
                    None => all.push((key, value)),
                }
                self.blank();
                match self.peek() {
                    Some(',') => self.at += 1,
                    Some('}') => break,
                    _ => return self.wrong("Expecting ',' delimiter"),
                }
                self.blank();
            }
        }
        self.at += 1;
        self.depth -= 1;
        Ok(Value::Object(all))
    }
}

/// A float as Python's `repr` writes it.
fn float(f: f64) -> String {
    if f.is_infinite() {
        return if f > 0.0 { "Infinity" } else { "-Infinity" }.to_owned();
    }
    let text = format!("{f:e}");
    let (digits, exponent) = text.split_once('e').unwrap_or((&text, "0"));
    match exponent.parse::<i32>().unwrap_or(0) {
        -4..16 => format!("{f:?}"),
        e => format!("{digits}e{}{:02}", if e < 0 { '-' } else { '+' }, e.abs()),
    }
}

/// How it is written.
struct Writer {
    /// What one level is moved in by; `None`: all on one line.
    indent: Option<String>,
    comma: &'static str,
    colon: &'static str,
    ascii: bool,
    sorted: bool,
    out: String,
}

impl Writer {
    fn line(&mut self, depth: usize) {
        if let Some(i) = &self.indent {
            self.out.push('\n');
            self.out += &i.repeat(depth);
        }
    }

    fn text(&mut self, s: &str) {
        self.out.push('"');
        for c in s.chars() {
            match c {
                '"' => self.out += "\\\"",
                '\\' => self.out += "\\\\",
                '\n' => self.out += "\\n",
                '\r' => self.out += "\\r",
                '\t' => self.out += "\\t",
                '\u{8}' => self.out += "\\b",
                '\u{c}' => self.out += "\\f",
                c if c < ' ' || (self.ascii && c > '~') => {
                    for unit in c.encode_utf16(&mut [0; 2]) {
                        self.out += &format!("\\u{unit:04x}");
                    }
                }
                c => self.out.push(c),
            }
        }
        self.out.push('"');
    }

    fn value(&mut self, v: Value, depth: usize) {
        match v {
            Value::Plain(p) => self.out += &p,
            Value::Text(t) => self.text(&t),
            Value::List(l) if l.is_empty() => self.out += "[]",
            Value::Object(m) if m.is_empty() => self.out += "{}",
            Value::List(l) => {
                for (i, v) in l.into_iter().enumerate() {
                    self.out += if i == 0 { "[" } else { self.comma };
                    self.line(depth + 1);
                    self.value(v, depth + 1);
                }
                self.line(depth);
                self.out.push(']');
            }
            Value::Object(mut m) => {
                if self.sorted {
                    m.sort_by(|a, b| a.0.cmp(&b.0));
                }
                for (i, (k, v)) in m.into_iter().enumerate() {
                    self.out += if i == 0 { "{" } else { self.comma };
                    self.line(depth + 1);
                    self.text(&k);
                    self.out += self.colon;
                    self.value(v, depth + 1);
                }
                self.line(depth);
                self.out.push('}');
            }
        }
    }
}

pub(crate) async fn python(mut cmd: Cmd) -> CommandResult {
    if cmd.args.len() < 2 || cmd.args[0] != "-m" || cmd.args[1] != "json.tool" {
        cmd.err("not modelled here: python (only python3 -m json.tool)\n").await?;
        return Ok(1);
    }
    cmd.args.drain(..2);
    let long = [
        ("sort-keys", 's'),
        ("no-ensure-ascii", 'a'),
        ("indent", 'i'),
        ("tab", 't'),
        ("no-indent", 'n'),
        ("compact", 'c'),
    ];
    let o = options!(cmd, "", "i", &long);
    let file = o.operands.first().map_or("-", String::as_str);
    let text = match cmd.read_file(file).await {
        Ok(t) => String::from_utf8_lossy(&t).into_owned(),
        Err(_) => {
            let why = format!("can't open '{file}': [Errno 2] No such file or directory: '{file}'");
            cmd.err(format!("{USAGE}python -m json.tool: error: argument infile: {why}\n")).await?;
            return Ok(2);
        }
    };
    let chars: Vec<char> = text.chars().collect();
    let mut r = Reader { text: &chars, at: 0, depth: 0 };
    r.blank();
    let read = r.value().and_then(|v| {
        r.blank();
        if r.at < chars.len() { r.wrong("Extra data") } else { Ok(v) }
    });
    let value = match read {
        Ok(v) => v,
        Err((what, at)) => {
            let before = &chars[..at.min(chars.len())];
            let line = before.iter().filter(|c| **c == '\n').count() + 1;
            let column = at - before.iter().rposition(|c| *c == '\n').map_or(0, |i| i + 1) + 1;
            cmd.err(format!("{what}: line {line} column {column} (char {at})\n")).await?;
            return Ok(1);
        }
    };
    let indent = match o.value('i').and_then(|n| n.parse::<usize>().ok()) {
        _ if o.has('c') || o.has('n') => None,
        _ if o.has('t') => Some("\t".to_owned()),
        n => Some(" ".repeat(n.unwrap_or(4).min(80))),
    };
    let mut w = Writer {
        comma: if indent.is_none() && !o.has('c') { ", " } else { "," },
        colon: if o.has('c') { ":" } else { ": " },
        indent,
        ascii: !o.has('a'),
        sorted: o.has('s'),
        out: String::new(),
    };
    w.value(value, 0);
    w.out.push('\n');
    match o.operands.get(1) {
        Some(to) => match cmd.fs().write(&cmd.path(to), w.out.as_bytes()) {
            Ok(()) => Ok(0),
            Err(e) => cmd.fail(1, &format!("{to}: {e}")).await,
        },
        None => cmd.out(w.out).await.map(|()| 0),
    }
}

const USAGE: &str = "\
usage: python -m json.tool [-h] [--sort-keys] [--no-ensure-ascii]
                           [--json-lines]
                           [--indent INDENT | --tab | --no-indent | --compact]
                           [infile] [outfile]
";
