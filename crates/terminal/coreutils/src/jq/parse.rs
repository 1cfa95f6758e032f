//! Parses a stream of JSON values, with jq's error messages and positions.
//!
//! The parser is iterative, but depth is limited because evaluation recurses over the values.

use super::value::Val;
use jaq_core::ValT;

/// Maximum nesting depth (jq 1.6's limit; 1.7 allows 10,000).
const DEPTH: usize = 256;

enum Open {
    Array(Vec<Val>),
    Object(Vec<(Val, Val)>, Option<Val>),
}

#[derive(Clone, Copy, PartialEq)]
enum State {
    Normal,
    Text,
    Escape,
}

pub(super) struct Parser<'a> {
    data: &'a [u8],
    at: usize,
    line: u32,
    column: u32,
    stack: Vec<Open>,
    next: Option<Val>,
    token: Vec<u8>,
    state: State,
    failed: bool,
}

impl<'a> Parser<'a> {
    pub(super) fn new(data: &'a [u8]) -> Parser<'a> {
        let at = if data.starts_with(b"\xef\xbb\xbf") { 3 } else { 0 };
        Parser {
            data,
            at,
            line: 1,
            column: 0,
            stack: Vec::new(),
            next: None,
            token: Vec::new(),
            state: State::Normal,
            failed: false,
        }
    }

    /// Counts newlines consumed through the last value; jq reads whole lines.
    pub(super) fn lines_read(&self) -> u32 {
        let end = self.data[self.at..]
            .iter()
            .position(|b| *b == b'\n')
            .map_or(self.data.len(), |n| self.at + n + 1);
        self.line - 1 + self.data[self.at..end].iter().filter(|b| **b == b'\n').count() as u32
    }

    fn error(&mut self, what: &str, eof: bool) -> Result<Val, String> {
        self.failed = true;
        let eof = if eof { " at EOF" } else { "" };
        Err(format!("{what}{eof} at line {}, column {}", self.line, self.column))
    }

    fn value(&mut self, v: Val) -> Result<(), &'static str> {
        if self.next.is_some() {
            return Err("Expected separator between values");
        }
        self.next = Some(v);
        Ok(())
    }

    fn literal(&mut self) -> Result<(), &'static str> {
        if self.token.is_empty() {
            return Ok(());
        }
        let token = core::mem::take(&mut self.token);
        let v = match token.as_slice() {
            b"true" => Val::Bool(true),
            b"false" => Val::Bool(false),
            b"null" => Val::Null,
            b"nan" => Val::from(f64::NAN),
            [b't' | b'f', ..] | [b'n', ..] => return Err("Invalid literal"),
            t => number(t).ok_or("Invalid numeric literal")?,
        };
        self.value(v)
    }

    fn structure(&mut self, c: u8) -> Result<(), &'static str> {
        match c {
            b'[' | b'{' => {
                if self.stack.len() >= DEPTH {
                    return Err("Exceeds depth limit for parsing");
                }
                if self.next.is_some() {
                    return Err("Expected separator between values");
                }
                let open = if c == b'[' { Open::Array(Vec::new()) } else { Open::Object(Vec::new(), None) };
                self.stack.push(open);
            }
            b':' => match (self.stack.last_mut(), self.next.take()) {
                (Some(Open::Object(_, key @ None)), Some(v)) => {
                    if !matches!(v, Val::Str(_)) {
                        return Err("Object keys must be strings");
                    }
                    *key = Some(v);
                }
                (None | Some(Open::Object(_, None)), None) => return Err("Expected string key before ':'"),
                _ => return Err("':' not as part of an object"),
            },
            b',' => {
                let Some(v) = self.next.take() else { return Err("Expected value before ','") };
                match self.stack.last_mut() {
                    Some(Open::Array(a)) => a.push(v),
                    Some(Open::Object(o, key)) => match key.take() {
                        Some(k) => o.push((k, v)),
                        None => return Err("Objects must consist of key:value pairs"),
                    },
                    None => return Err("Expected value before ','"),
                }
            }
            b']' => match self.stack.pop() {
                Some(Open::Array(mut a)) => {
                    match self.next.take() {
                        Some(v) => a.push(v),
                        None if !a.is_empty() => return Err("Expected another array element"),
                        None => {}
                    }
                    self.next = Some(a.into_iter().collect());
                }
                _ => return Err("Unmatched ']'"),
            },
            _ => match self.stack.pop() {
                Some(Open::Object(mut o, key)) => {
                    match (key, self.next.take()) {
                        (Some(k), Some(v)) => o.push((k, v)),
                        (None, Some(_)) => return Err("Objects must consist of key:value pairs"),
                        (Some(_), None) => return Err("Unmatched '}'"),
                        (None, None) if !o.is_empty() => return Err("Expected another key-value pair"),
                        (None, None) => {}
                    }
                    self.next = Some(Val::from_map(o).map_err(|_| "Object keys must be strings")?);
                }
                _ => return Err("Unmatched '}'"),
            },
        }
        Ok(())
    }

    fn text(&mut self) -> Result<(), &'static str> {
        let token = core::mem::take(&mut self.token);
        let v = unescape(&token)?;
        self.value(Val::from(v))
    }

    fn done(&mut self) -> Option<Val> {
        if self.stack.is_empty() { self.next.take() } else { None }
    }

    /// Returns the next value, or `None` at end of input or after an error.
    pub(super) fn next_value(&mut self) -> Option<Result<Val, String>> {
        if self.failed {
            return None;
        }
        while let Some(&c) = self.data.get(self.at) {
            self.at += 1;
            self.column += 1;
            if c == b'\n' {
                self.line += 1;
                self.column = 0;
            }
            let step = match self.state {
                State::Normal => match c {
                    b' ' | b'\t' | b'\r' | b'\n' => self.literal(),
                    b'[' | b'{' | b':' | b',' | b']' | b'}' => self.literal().and_then(|()| {
                        // A complete value before a bracket is a separate input.
                        if self.stack.is_empty() && self.next.is_some() && matches!(c, b'[' | b'{') {
                            self.at -= 1;
                            self.column -= 1;
                            return Ok(());
                        }
                        self.structure(c)
                    }),
                    b'"' => self.literal().map(|()| self.state = State::Text),
                    c => {
                        self.token.push(c);
                        continue;
                    }
                },
                State::Text if c == b'"' => {
                    self.state = State::Normal;
                    self.text()
                }
                State::Text | State::Escape => {
                    let escapes = c == b'\\' && self.state == State::Text;
                    self.state = if escapes { State::Escape } else { State::Text };
                    self.token.push(c);
                    continue;
                }
            };
            if let Err(what) = step {
                return Some(self.error(what, false));
            }
            if let Some(v) = self.done() {
                return Some(Ok(v));
            }
        }
        if self.state != State::Normal {
            return Some(self.error("Unfinished string", true));
        }
        if let Err(what) = self.literal() {
            return Some(self.error(what, true));
        }
        if !self.stack.is_empty() {
            return Some(self.error("Unfinished JSON term", true));
        }
        self.done().map(Ok)
    }
}

fn number(t: &[u8]) -> Option<Val> {
    let text = std::str::from_utf8(t).ok()?;
    if text.contains(|c: char| !(c.is_ascii_digit() || "+-.eE".contains(c))) || text.starts_with('+') {
        return None;
    }
    let _: f64 = text.parse().ok()?;
    Val::from_num(text).ok()
}

fn unescape(token: &[u8]) -> Result<String, &'static str> {
    let mut out = Vec::with_capacity(token.len());
    let mut it = token.iter().copied();
    let hex = |it: &mut dyn Iterator<Item = u8>| -> Option<u32> {
        let mut n = 0;
        for _ in 0..4 {
            n = n * 16 + char::from(it.next()?).to_digit(16)?;
        }
        Some(n)
    };
    while let Some(c) = it.next() {
        if c != b'\\' {
            out.push(c);
            continue;
        }
        match it.next() {
            Some(c @ (b'"' | b'\\' | b'/')) => out.push(c),
            Some(b'b') => out.push(8),
            Some(b'f') => out.push(12),
            Some(b'n') => out.push(b'\n'),
            Some(b'r') => out.push(b'\r'),
            Some(b't') => out.push(b'\t'),
            Some(b'u') => {
                let mut code = hex(&mut it).ok_or("Invalid escape")?;
                if (0xd800..0xdc00).contains(&code) {
                    let mut ahead = it.clone();
                    let low = (ahead.next() == Some(b'\\') && ahead.next() == Some(b'u'))
                        .then(|| hex(&mut ahead))
                        .flatten();
                    if let Some(low @ 0xdc00..0xe000) = low {
                        code = 0x10000 + ((code - 0xd800) << 10) + (low - 0xdc00);
                        it = ahead;
                    }
                }
                let c = char::from_u32(code).unwrap_or('\u{fffd}');
                out.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes());
            }
            _ => return Err("Invalid escape"),
        }
    }
    Ok(String::from_utf8(out).unwrap_or_else(|e| String::from_utf8_lossy(e.as_bytes()).into_owned()))
}
