//! Parses a sed script.

use super::script::{Action, Address, Part, Script, Step, Substitute};
use regex::bytes::Regex;
use shell::regexp::{self, Flags, Syntax};

pub(super) struct Reader<'a> {
    pub(super) chars: &'a [char],
    pub(super) at: usize,
    pub(super) syntax: Syntax,
    pub(super) expression: usize,
}

impl Reader<'_> {
    fn error<T>(&self, what: &str) -> Result<T, String> {
        Err(format!("-e expression #{}, char {}: {what}", self.expression, self.at))
    }

    fn peek(&self) -> Option<char> {
        self.chars.get(self.at).copied()
    }

    fn blanks(&mut self, newlines: bool) {
        while self.peek().is_some_and(|c| matches!(c, ' ' | '\t') || (newlines && matches!(c, '\n' | ';'))) {
            self.at += 1;
        }
    }

    fn number(&mut self) -> Option<u64> {
        let digits: String =
            self.chars[self.at..].iter().take_while(|c| c.is_ascii_digit()).take(18).collect();
        self.at += digits.len();
        digits.parse().ok()
    }

    /// Text up to an unescaped delimiter; the delimiter is taken. `\n` stays, an escaped delimiter loses its backslash.
    fn delimited(&mut self, delimiter: char, regex: bool) -> Option<String> {
        let mut out = String::new();
        let mut bracket = false;
        loop {
            let c = self.peek()?;
            self.at += 1;
            match c {
                '\\' if !bracket => {
                    let next = self.peek()?;
                    self.at += 1;
                    if next == delimiter && !(regex && "|+?(){}".contains(next)) {
                        out.push(next);
                    } else {
                        out.push('\\');
                        out.push(next);
                    }
                }
                '[' if regex && !bracket && delimiter != '[' => {
                    bracket = true;
                    out.push(c);
                    if self.peek() == Some('^') {
                        self.at += 1;
                        out.push('^');
                    }
                    if self.peek() == Some(']') {
                        self.at += 1;
                        out.push(']');
                    }
                }
                ']' if bracket => {
                    bracket = false;
                    out.push(c);
                }
                c if c == delimiter && !bracket => return Some(out),
                // The delimiter still ends a pattern with an unterminated bracket.
                c if c == delimiter && !self.chars[self.at..].contains(&']') => return Some(out),
                c => out.push(c),
            }
        }
    }

    fn regex(&self, source: &str, flags: Flags) -> Result<Option<Regex>, String> {
        if source.is_empty() {
            return Ok(None);
        }
        match regexp::compile(&controls(source), self.syntax, flags) {
            Ok(regex) => Ok(Some(regex)),
            Err(message) => self.error(&message),
        }
    }

    fn address(&mut self) -> Result<Option<Address>, String> {
        match self.peek() {
            Some('$') => {
                self.at += 1;
                Ok(Some(Address::Last))
            }
            Some(c) if c.is_ascii_digit() => {
                let n = self.number().unwrap_or(0);
                if self.peek() == Some('~') {
                    self.at += 1;
                    return Ok(Some(Address::Step(n, self.number().unwrap_or(0))));
                }
                Ok(Some(Address::Line(n)))
            }
            Some('/' | '\\') => {
                let mut delimiter = '/';
                if self.peek() == Some('\\') {
                    self.at += 1;
                    delimiter = match self.peek() {
                        Some(c) => c,
                        None => return self.error("unexpected `,'"),
                    };
                }
                self.at += 1;
                let Some(source) = self.delimited(delimiter, true) else {
                    self.at = self.chars.len();
                    return self.error("unterminated address regex");
                };
                let mut flags = Flags::default();
                while let Some(c @ ('I' | 'M')) = self.peek() {
                    self.at += 1;
                    flags.ignore_case |= c == 'I';
                    flags.multi_line |= c == 'M';
                }
                Ok(Some(Address::Match(self.regex(&source, flags)?)))
            }
            _ => Ok(None),
        }
    }

    pub(super) fn parse(&mut self, script: &mut Script, open: &mut Vec<usize>) -> Result<(), String> {
        loop {
            self.blanks(true);
            let Some(_) = self.peek() else { return Ok(()) };
            let from = self.address()?;
            let mut to = None;
            self.blanks(false);
            if from.is_some() && self.peek() == Some(',') {
                self.at += 1;
                self.blanks(false);
                to = match self.peek() {
                    Some(c @ ('+' | '~')) => {
                        self.at += 1;
                        let n = self.number().unwrap_or(0);
                        Some(if c == '+' { Address::Plus(n) } else { Address::Multiple(n) })
                    }
                    _ => self.address()?,
                };
                if to.is_none() {
                    return self.error("unexpected `,'");
                }
            }
            self.blanks(false);
            let mut negated = false;
            while self.peek() == Some('!') {
                negated = true;
                self.at += 1;
                self.blanks(false);
            }
            let Some(name) = self.peek() else {
                return self.error("missing command");
            };
            self.at += 1;
            if name == '#' {
                while self.peek().is_some_and(|c| c != '\n') {
                    self.at += 1;
                }
                continue;
            }
            if to.is_some() && matches!(name, 'q' | 'Q') {
                return self.error("command only uses one address");
            }
            let action = self.action(name, script, open)?;
            script.steps.push(Step { from, to, negated, action, active: false, until: None });
        }
    }

    fn action(&mut self, name: char, script: &mut Script, open: &mut Vec<usize>) -> Result<Action, String> {
        let action = match name {
            '{' => {
                open.push(script.steps.len());
                return Ok(Action::Block(0));
            }
            '}' => {
                let Some(start) = open.pop() else { return self.error("unexpected `}'") };
                let end = script.steps.len();
                if let Some(Step { action: Action::Block(to), .. }) = script.steps.get_mut(start) {
                    *to = end;
                }
                Action::EndBlock
            }
            's' => return self.substitute(),
            'y' => return self.translate(),
            'd' => Action::Delete,
            'D' => Action::DeleteFirst,
            'p' => Action::Print,
            'P' => Action::PrintFirst,
            'n' => Action::Next,
            'N' => Action::NextAppend,
            'h' => Action::Hold,
            'H' => Action::HoldAppend,
            'g' => Action::Get,
            'G' => Action::GetAppend,
            'x' => Action::Exchange,
            'z' => Action::Zap,
            '=' => Action::Number,
            'l' => Action::List,
            'q' | 'Q' => {
                self.blanks(false);
                let code = self.number().unwrap_or(0);
                Action::Quit((code & 0xff) as i32, name == 'q')
            }
            'a' | 'i' | 'c' => {
                let text = self.text()?;
                return Ok(match name {
                    'a' => Action::Append(text),
                    'i' => Action::Insert(text),
                    _ => Action::Change(text),
                });
            }
            ':' => {
                let label = self.word(false);
                if label.is_empty() {
                    return self.error("\":\" lacks a label");
                }
                script.labels.push((label, script.steps.len()));
                return Ok(Action::Label);
            }
            'b' => Action::Branch(self.word(true)),
            't' => Action::BranchIf(self.word(true)),
            'T' => Action::BranchIfNot(self.word(true)),
            'r' | 'w' => {
                self.blanks(false);
                let file: String = self.chars[self.at..].iter().take_while(|c| **c != '\n').collect();
                self.at += file.chars().count();
                if file.is_empty() {
                    return self.error("missing filename in r/R/w/W commands");
                }
                return Ok(if name == 'r' { Action::Read(file) } else { Action::Write(file) });
            }
            'R' | 'W' | 'e' | 'F' | 'v' => return Err(format!("not modelled here: the command `{name}'")),
            _ => return self.error(&format!("unknown command: `{name}'")),
        };
        self.blanks(false);
        match self.peek() {
            None | Some('\n' | ';' | '}' | '#') => Ok(action),
            Some(_) => {
                self.at += 1;
                self.error("extra characters after command")
            }
        }
    }

    fn word(&mut self, ends_at_semicolon: bool) -> String {
        self.blanks(false);
        let stop = |c: char| c == '\n' || c == ';' || (ends_at_semicolon && (c == '}' || c.is_whitespace()));
        let word: String = self.chars[self.at..].iter().take_while(|c| !stop(**c)).collect();
        self.at += word.chars().count();
        word.trim_end().to_owned()
    }

    /// The text of `a`, `i`, `c`, one-liner or after a backslash and newline.
    fn text(&mut self) -> Result<Vec<u8>, String> {
        self.blanks(false);
        if self.peek().is_none() {
            return self.error("expected \\ after `a', `c' or `i'");
        }
        if self.peek() == Some('\\') {
            let after = self.chars[self.at + 1..].iter().position(|c| !matches!(c, ' ' | '\t'));
            if after.is_some_and(|p| self.chars[self.at + 1 + p] == '\n') {
                self.at += 1 + after.unwrap_or(0) + 1;
            } else {
                // `a\text` keeps the blanks before the text
                self.at += 1;
            }
        }
        let mut out = String::new();
        while let Some(c) = self.peek() {
            self.at += 1;
            match c {
                '\n' => break,
                '\\' => {
                    if let Some(next) = self.peek() {
                        self.at += 1;
                        out.push(match next {
                            'a' => '\x07',
                            'f' => '\x0c',
                            'n' => '\n',
                            'r' => '\r',
                            't' => '\t',
                            'v' => '\x0b',
                            next => next,
                        });
                    }
                }
                c => out.push(c),
            }
        }
        out.push('\n');
        Ok(out.into_bytes())
    }

    fn substitute(&mut self) -> Result<Action, String> {
        let delimiter = match self.peek() {
            Some(c) if c != '\n' && c != '\\' => c,
            _ => return self.error("unterminated `s' command"),
        };
        self.at += 1;
        let pair = self.delimited(delimiter, true).and_then(|p| Some((p, self.delimited(delimiter, false)?)));
        let Some((source, with)) = pair else {
            self.at = self.chars.len();
            return self.error("unterminated `s' command");
        };
        let mut s =
            Substitute { regex: None, with: Vec::new(), global: false, print: false, number: 0, file: None };
        let mut flags = Flags::default();
        loop {
            match self.peek() {
                Some('g') => s.global = true,
                Some('p') => s.print = true,
                Some('i' | 'I') => flags.ignore_case = true,
                Some('m' | 'M') => flags.multi_line = true,
                Some('e') => return Err("not modelled here: the flag `e' of `s'".into()),
                Some(c) if c.is_ascii_digit() => {
                    s.number = usize::try_from(self.number().unwrap_or(0)).unwrap_or(usize::MAX);
                    if s.number == 0 {
                        return self.error("number option to `s' command may not be zero");
                    }
                    continue;
                }
                Some('w') => {
                    self.at += 1;
                    self.blanks(false);
                    let file: String = self.chars[self.at..].iter().take_while(|c| **c != '\n').collect();
                    self.at += file.chars().count();
                    s.file = Some(file);
                    break;
                }
                None | Some('\n' | ';' | '}' | '#' | ' ' | '\t') => break,
                Some(_) => {
                    self.at += 1;
                    return self.error("unknown option to `s'");
                }
            }
            self.at += 1;
        }
        s.regex = self.regex(&source, flags)?;
        s.with = replacement(&with);
        let groups = s.regex.as_ref().map_or(9, |r| r.captures_len() - 1);
        if let Some(bad) = s.with.iter().find_map(|p| match p {
            Part::Group(n) if *n > groups => Some(*n),
            _ => None,
        }) {
            return self.error(&format!("invalid reference \\{bad} on `s' command's RHS"));
        }
        Ok(Action::Substitute(s))
    }

    fn translate(&mut self) -> Result<Action, String> {
        let Some(delimiter) = self.peek() else { return self.error("unterminated `y' command") };
        self.at += 1;
        let pair =
            self.delimited(delimiter, false).and_then(|p| Some((p, self.delimited(delimiter, false)?)));
        let Some((from, to)) = pair else { return self.error("unterminated `y' command") };
        let plain = |s: &str| -> Vec<char> { s.replace("\\n", "\n").replace("\\\\", "\\").chars().collect() };
        let (from, to) = (plain(&from), plain(&to));
        if from.len() != to.len() {
            return self.error("strings for `y' command are different lengths");
        }
        Ok(Action::Translate(from.into_iter().zip(to).collect()))
    }
}

fn replacement(text: &str) -> Vec<Part> {
    let mut parts: Vec<Part> = Vec::new();
    let push = |c: char, parts: &mut Vec<Part>| {
        let mut utf8 = [0; 4];
        let bytes = c.encode_utf8(&mut utf8).as_bytes();
        match parts.last_mut() {
            Some(Part::Text(t)) => t.extend_from_slice(bytes),
            _ => parts.push(Part::Text(bytes.to_vec())),
        }
    };
    let mut chars = text.chars();
    while let Some(c) = chars.next() {
        match c {
            '&' => parts.push(Part::Group(0)),
            '\\' => match chars.next() {
                Some(d) if d.is_ascii_digit() => parts.push(Part::Group(d as usize - '0' as usize)),
                Some('n') => push('\n', &mut parts),
                Some('t') => push('\t', &mut parts),
                Some('r') => push('\r', &mut parts),
                Some(k @ ('U' | 'L' | 'u' | 'l' | 'E')) => parts.push(Part::Case(k as u8)),
                Some(c) => push(c, &mut parts),
                None => push('\\', &mut parts),
            },
            c => push(c, &mut parts),
        }
    }
    parts
}

/// Expands tab and newline escapes first, as GNU sed does, so `[ \t]` matches a tab.
fn controls(source: &str) -> String {
    let mut out = String::new();
    let mut chars = source.chars();
    while let Some(c) = chars.next() {
        if c != '\\' {
            out.push(c);
            continue;
        }
        match chars.next() {
            Some('t') => out.push('\t'),
            Some('n') => out.push('\n'),
            Some(c) => out.extend(['\\', c]),
            None => out.push('\\'),
        }
    }
    out
}
