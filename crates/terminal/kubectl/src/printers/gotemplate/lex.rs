//! The lexer, with the error messages of `text/template/parse`.

use gocompat::strconv::quote;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Kind {
    Error,
    Eof,
    Text,
    LeftDelim,
    RightDelim,
    Space,
    Assign,
    Declare,
    Pipe,
    LeftParen,
    RightParen,
    /// Any other printable character.
    Char,
    CharConstant,
    Number,
    Str,
    RawStr,
    Bool,
    Dot,
    Field,
    Variable,
    Identifier,
    /// `if`, `end`, `nil`, …
    Keyword,
}

/// A token.
#[derive(Clone, Debug)]
pub(super) struct Item {
    pub(super) kind: Kind,
    /// Byte offset in the source.
    pub(super) pos: usize,
    pub(super) text: String,
    pub(super) line: usize,
}

impl Item {
    /// Formats the token for error messages.
    pub(super) fn shown(&self) -> String {
        match self.kind {
            Kind::Eof => "EOF".into(),
            Kind::Error => self.text.clone(),
            Kind::Keyword | Kind::Dot => format!("<{}>", self.text),
            _ if self.text.len() > 10 => {
                format!("{}...", quote(&self.text.chars().take(10).collect::<String>()))
            }
            _ => quote(&self.text),
        }
    }

    pub(super) fn is(&self, keyword: &str) -> bool {
        self.kind == Kind::Keyword && self.text == keyword
    }
}

const KEYWORDS: [&str; 11] =
    ["block", "break", "continue", "define", "else", "end", "if", "nil", "range", "template", "with"];
const SPACES: [char; 4] = [' ', '\t', '\r', '\n'];

pub(super) struct Lexer<'a> {
    input: &'a str,
    pos: usize,
    start: usize,
    start_line: usize,
    inside: bool,
    parens: i32,
    /// Set after an error; only EOF follows.
    ended: bool,
}

fn alphanumeric(c: char) -> bool {
    c == '_' || c.is_alphabetic() || c.is_numeric()
}

/// Go's `%#U`: `U+0025 '%'`.
fn unicode(c: Option<char>) -> String {
    match c {
        Some(c) if c.is_control() => format!("U+{:04X}", u32::from(c)),
        Some(c) => format!("U+{:04X} '{c}'", u32::from(c)),
        None => "U+FFFFFFFFFFFFFFFF".into(),
    }
}

impl<'a> Lexer<'a> {
    pub(super) fn new(input: &'a str) -> Lexer<'a> {
        Lexer { input, pos: 0, start: 0, start_line: 1, inside: false, parens: 0, ended: false }
    }

    fn rest(&self) -> &'a str {
        &self.input[self.pos..]
    }

    fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    fn next(&mut self) -> Option<char> {
        let c = self.peek()?;
        self.pos += c.len_utf8();
        Some(c)
    }

    fn accept(&mut self, valid: &str) -> bool {
        let fits = self.peek().is_some_and(|c| valid.contains(c));
        if fits {
            self.next();
        }
        fits
    }

    fn accept_run(&mut self, valid: impl Fn(char) -> bool) {
        while self.peek().is_some_and(&valid) {
            self.next();
        }
    }

    /// Discards the pending input.
    fn ignore(&mut self) {
        self.start_line += self.input[self.start..self.pos].matches('\n').count();
        self.start = self.pos;
    }

    fn emit(&mut self, kind: Kind) -> Item {
        let text = self.input[self.start..self.pos].to_owned();
        let item = Item { kind, pos: self.start, text, line: self.start_line };
        self.ignore();
        item
    }

    fn error(&mut self, text: impl Into<String>) -> Item {
        self.ended = true;
        Item { kind: Kind::Error, pos: self.start, text: text.into(), line: self.start_line }
    }

    /// Returns the next token.
    pub(super) fn item(&mut self) -> Item {
        if self.ended {
            return Item { kind: Kind::Eof, pos: 0, text: "EOF".into(), line: self.start_line };
        }
        if self.inside { self.action() } else { self.text() }
    }

    fn text(&mut self) -> Item {
        loop {
            let Some(at) = self.rest().find("{{") else {
                self.pos = self.input.len();
                return if self.pos > self.start { self.emit(Kind::Text) } else { self.emit(Kind::Eof) };
            };
            let after = &self.rest()[at + 2..];
            let trims = after.starts_with('-') && after[1..].starts_with(SPACES);
            if at > 0 {
                let whole = &self.rest()[..at];
                let kept = if trims { whole.trim_end_matches(SPACES).len() } else { at };
                let end = self.pos + at;
                self.pos += kept;
                let item = self.emit(Kind::Text);
                self.pos = end;
                self.ignore();
                if !item.text.is_empty() {
                    return item;
                }
            }
            self.pos += 2;
            let marker = if trims { 2 } else { 0 };
            if self.rest()[marker..].starts_with("/*") {
                self.pos += marker;
                self.ignore();
                match self.comment() {
                    Some(e) => return e,
                    None => continue,
                }
            }
            let item = self.emit(Kind::LeftDelim);
            self.inside = true;
            self.parens = 0;
            self.pos += marker;
            self.ignore();
            return item;
        }
    }

    fn comment(&mut self) -> Option<Item> {
        let Some(end) = self.rest()[2..].find("*/") else { return Some(self.error("unclosed comment")) };
        self.pos += 2 + end + 2;
        let Some(trims) = self.right_delim() else {
            return Some(self.error("comment ends before closing delimiter"));
        };
        self.close(trims);
        self.ignore();
        None
    }

    /// At a closing delimiter, returns whether it has a trim marker.
    fn right_delim(&self) -> Option<bool> {
        let rest = self.rest();
        if rest.starts_with(SPACES) && rest[1..].starts_with("-}}") {
            return Some(true);
        }
        rest.starts_with("}}").then_some(false)
    }

    fn close(&mut self, trims: bool) {
        self.pos += if trims { 4 } else { 2 };
        if trims {
            self.accept_run(|c| SPACES.contains(&c));
        }
    }

    fn action(&mut self) -> Item {
        if let Some(trims) = self.right_delim() {
            if self.parens != 0 {
                return self.error("unclosed left paren");
            }
            if trims {
                self.pos += 2;
                self.ignore();
            }
            self.pos += 2;
            let item = self.emit(Kind::RightDelim);
            if trims {
                self.accept_run(|c| SPACES.contains(&c));
                self.ignore();
            }
            self.inside = false;
            return item;
        }
        let Some(c) = self.next() else { return self.error("unclosed action") };
        match c {
            c if SPACES.contains(&c) => {
                // The last space may belong to ` -}}`.
                while self.peek().is_some_and(|c| SPACES.contains(&c)) && self.right_delim().is_none() {
                    self.next();
                }
                self.emit(Kind::Space)
            }
            '=' => self.emit(Kind::Assign),
            ':' if self.next() == Some('=') => self.emit(Kind::Declare),
            ':' => self.error("expected :="),
            '|' => self.emit(Kind::Pipe),
            '"' => self.quoted('"', "unterminated quoted string", Kind::Str),
            '\'' => self.quoted('\'', "unterminated character constant", Kind::CharConstant),
            '`' => match self.rest().find('`') {
                None => self.error("unterminated raw quoted string"),
                Some(at) => {
                    self.pos += at + 1;
                    self.emit(Kind::RawStr)
                }
            },
            '$' => self.name(Kind::Variable, Kind::Variable),
            '.' if !self.peek().is_some_and(|c| c.is_ascii_digit()) => self.name(Kind::Field, Kind::Dot),
            '.' | '+' | '-' | '0'..='9' => {
                self.pos = self.start;
                self.number()
            }
            c if alphanumeric(c) => {
                self.accept_run(alphanumeric);
                if !self.at_terminator() {
                    let text = format!("bad character {}", unicode(self.peek()));
                    return self.error(text);
                }
                let word = &self.input[self.start..self.pos];
                let kind = match word {
                    "true" | "false" => Kind::Bool,
                    w if KEYWORDS.contains(&w) => Kind::Keyword,
                    _ => Kind::Identifier,
                };
                self.emit(kind)
            }
            '(' => {
                self.parens += 1;
                self.emit(Kind::LeftParen)
            }
            ')' => {
                self.parens -= 1;
                if self.parens < 0 {
                    return self.error("unexpected right paren");
                }
                self.emit(Kind::RightParen)
            }
            c if c.is_ascii_graphic() => self.emit(Kind::Char),
            c => {
                let text = format!("unrecognized character in action: {}", unicode(Some(c)));
                self.error(text)
            }
        }
    }

    fn quoted(&mut self, end: char, open: &str, kind: Kind) -> Item {
        loop {
            match self.next() {
                Some('\\') if !matches!(self.peek(), None | Some('\n')) => drop(self.next()),
                None | Some('\n' | '\\') => return self.error(open),
                Some(c) if c == end => return self.emit(kind),
                Some(_) => {}
            }
        }
    }

    /// Scans `.name` or `$name`. Emits `alone` for a bare `.` or `$`.
    fn name(&mut self, kind: Kind, alone: Kind) -> Item {
        if self.at_terminator() {
            return self.emit(alone);
        }
        self.accept_run(alphanumeric);
        if !self.at_terminator() {
            let text = format!("bad character {}", unicode(self.peek()));
            return self.error(text);
        }
        self.emit(kind)
    }

    fn at_terminator(&self) -> bool {
        match self.peek() {
            None | Some('.' | ',' | '|' | ':' | ')' | '(') => true,
            Some(c) => SPACES.contains(&c) || self.rest().starts_with("}}"),
        }
    }

    fn number(&mut self) -> Item {
        self.accept("+-");
        let mut digits = "0123456789_";
        if self.accept("0") {
            if self.accept("xX") {
                digits = "0123456789abcdefABCDEF_";
            } else if self.accept("oO") {
                digits = "01234567_";
            } else if self.accept("bB") {
                digits = "01_";
            }
        }
        self.accept_run(|c| digits.contains(c));
        if self.accept(".") {
            self.accept_run(|c| digits.contains(c));
        }
        if digits.len() == 11 && self.accept("eE") || digits.len() == 23 && self.accept("pP") {
            self.accept("+-");
            self.accept_run(|c| c.is_ascii_digit() || c == '_');
        }
        self.accept("i");
        if self.peek().is_some_and(alphanumeric) {
            self.next();
            let text = format!("bad number syntax: {}", quote(&self.input[self.start..self.pos]));
            return self.error(text);
        }
        self.emit(Kind::Number)
    }
}
