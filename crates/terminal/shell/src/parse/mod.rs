//! Parses source into [`crate::ast`]. Nesting is limited, so no input can exhaust the stack.

mod alias;
mod compound;
mod redirect;
mod simple;
mod unparse;
mod word;

use crate::ast::{AndOr, Command, CommandKind, List, Pipeline, Redirect, RedirectKind, Timed, Word};
use std::cell::RefCell;
use std::rc::Rc;

pub(crate) use alias::Aliases;
pub(crate) use simple::declares;
pub(crate) use unparse::definition;

/// Maximum nesting depth of compound commands, quotes and substitutions.
const DEPTH: u32 = 64;

/// An error from parsing shell input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum ParseError {
    /// The named construct is unterminated; an interactive shell prompts for more.
    Incomplete(&'static str),
    /// bash's message, without its `bash: ` and line.
    Syntax(String),
}

pub(crate) type Result<T> = core::result::Result<T, ParseError>;

/// Parses a whole script.
pub fn parse(text: &str) -> Result<List> {
    let mut p = Parser::new(text);
    let list = p.list(&[])?;
    match p.peek() {
        None => Ok(list),
        Some(_) => Err(p.unexpected()),
    }
}

pub(crate) struct Parser {
    chars: Vec<char>,
    at: usize,
    depth: u32,
    /// An offset and its line number; scripts only.
    lines: Option<(usize, u32)>,
    /// Warnings about unterminated here-documents, with line numbers.
    pub(crate) warnings: Vec<(u32, String)>,
    aliases: Rc<Aliases>,
    replaced: Vec<alias::Replaced>,
    /// Here-documents awaiting a body: (destination, delimiter, quoted, strip tabs).
    pending: Vec<(Rc<RefCell<Word>>, String, bool, bool)>,
}

impl Parser {
    pub(crate) fn new(text: &str) -> Parser {
        Parser {
            chars: text.chars().collect(),
            at: 0,
            depth: 0,
            lines: None,
            warnings: Vec::new(),
            aliases: Rc::default(),
            replaced: Vec::new(),
            pending: Vec::new(),
        }
    }

    /// Creates a parser for a script, tracking line numbers.
    pub(crate) fn program(text: &str) -> Parser {
        Parser { lines: Some((0, 1)), ..Parser::new(text) }
    }

    /// Creates a parser for nested source text.
    fn inner(&self, text: &str) -> Parser {
        Parser { depth: self.depth, aliases: self.aliases.clone(), ..Parser::new(text) }
    }

    /// Parses the next complete line, or returns `None` at the end. Aliases that it defines affect only later
    /// lines.
    pub(crate) fn next_line(&mut self, aliases: Rc<Aliases>) -> Result<Option<List>> {
        self.aliases = aliases;
        self.newlines()?;
        if self.peek().is_none() {
            return Ok(None);
        }
        let list = self.items(&[], true)?;
        match self.peek() {
            None => Ok(Some(list)),
            Some(_) if self.newline()? => Ok(Some(list)),
            Some(_) => Err(self.unexpected()),
        }
    }

    /// Returns the current line number in a script.
    pub(crate) fn line(&mut self) -> u32 {
        let Some((from, line)) = self.lines else { return 0 };
        let (from, line) = if from <= self.at { (from, line) } else { (0, 1) };
        let passed = self.chars[from..self.at].iter().filter(|c| **c == '\n').count();
        let line = line + passed as u32;
        self.lines = Some((self.at, line));
        line
    }

    fn peek(&self) -> Option<char> {
        self.chars.get(self.at).copied()
    }

    fn peek_at(&self, n: usize) -> Option<char> {
        self.chars.get(self.at + n).copied()
    }

    fn looking_at(&self, s: &str) -> bool {
        s.chars().enumerate().all(|(i, c)| self.peek_at(i) == Some(c))
    }

    fn eat(&mut self, s: &str) -> bool {
        let yes = self.looking_at(s);
        if yes {
            self.at += s.chars().count();
        }
        yes
    }

    fn deeper<T>(&mut self, f: impl FnOnce(&mut Parser) -> Result<T>) -> Result<T> {
        if self.depth >= DEPTH {
            return Err(ParseError::Syntax("maximum nesting level exceeded".to_owned()));
        }
        self.depth += 1;
        let r = f(self);
        self.depth -= 1;
        r
    }

    /// Skips blanks, line continuations and comments.
    fn blanks(&mut self) {
        loop {
            match self.peek() {
                Some(' ' | '\t' | '\r') => self.at += 1,
                Some('\\') if self.peek_at(1) == Some('\n') => self.at += 2,
                Some('#') if self.at == 0 || !is_word_char(self.chars[self.at - 1]) => {
                    while self.peek().is_some_and(|c| c != '\n') {
                        self.at += 1;
                    }
                }
                _ => return,
            }
        }
    }

    /// Consumes a newline and any pending here-document bodies.
    fn newline(&mut self) -> Result<bool> {
        if self.peek() != Some('\n') {
            return Ok(false);
        }
        let begin = self.line();
        self.at += 1;
        for (slot, end, quoted, strip) in core::mem::take(&mut self.pending) {
            let mut body = String::new();
            loop {
                if self.at >= self.chars.len() {
                    if self.lines.is_none() {
                        return Err(ParseError::Incomplete("here-document"));
                    }
                    let text = format!(
                        "warning: here-document at line {begin} delimited by end-of-file (wanted `{end}')"
                    );
                    let last = self.line() - u32::from(self.chars.last() == Some(&'\n'));
                    self.warnings.push((last, text));
                    break;
                }
                let stop = self.chars[self.at..]
                    .iter()
                    .position(|c| *c == '\n')
                    .map_or(self.chars.len(), |n| self.at + n);
                let mut line: String = self.chars[self.at..stop].iter().collect();
                self.at = (stop + 1).min(self.chars.len());
                if strip {
                    line = line.trim_start_matches('\t').to_owned();
                }
                if line == end {
                    break;
                }
                body.push_str(&line);
                body.push('\n');
            }
            *slot.borrow_mut() = if quoted { Word::quoted(&body) } else { self.inner(&body).here_body()? };
        }
        Ok(true)
    }

    fn newlines(&mut self) -> Result<()> {
        loop {
            self.blanks();
            if !self.newline()? {
                return Ok(());
            }
        }
    }

    /// Reports whether the next token terminates a list.
    fn at_end(&self, ends: &[&str]) -> bool {
        ends.iter().any(|e| {
            self.looking_at(e) && {
                let next = self.peek_at(e.chars().count());
                !e.chars().all(|c| c.is_ascii_alphabetic()) || next.is_none_or(|c| !is_word_char(c))
            }
        })
    }

    fn unexpected(&self) -> ParseError {
        let token: String = match self.peek() {
            None => return ParseError::Incomplete("command"),
            Some('\n') => "newline".to_owned(),
            Some(c) if "&|;<>()".contains(c) => {
                let double = self.peek_at(1) == Some(c) && c != '(' && c != ')';
                if double { format!("{c}{c}") } else { c.to_string() }
            }
            Some(_) => self.chars[self.at..].iter().take_while(|c| is_word_char(**c)).collect(),
        };
        ParseError::Syntax(format!("syntax error near unexpected token `{token}'"))
    }

    fn list(&mut self, ends: &[&str]) -> Result<List> {
        self.items(ends, false)
    }

    /// Parses commands up to one of `ends` or, if `line`, the end of the line.
    fn items(&mut self, ends: &[&str], line: bool) -> Result<List> {
        let mut list = Vec::new();
        loop {
            if line {
                self.blanks();
            } else {
                self.newlines()?;
            }
            if line && self.peek() == Some('\n')
                || self.peek().is_none()
                || self.at_end(ends)
                || matches!(self.peek(), Some(')' | ';'))
            {
                break;
            }
            let start = self.at;
            let mut item = self.and_or()?;
            self.blanks();
            if self.peek() == Some('&') && self.peek_at(1) != Some('&') {
                item.text = self.chars[start..self.at].iter().collect::<String>().trim().to_owned();
                self.at += 1;
                item.background = true;
            } else if self.peek() == Some(';') && !matches!(self.peek_at(1), Some(';' | '&')) {
                self.at += 1;
            } else if self.peek().is_some_and(|c| c != '\n' && c != ')' && c != ';') && !self.at_end(ends) {
                return Err(self.unexpected());
            }
            list.push(item);
        }
        if !self.pending.is_empty() && self.peek().is_none() && self.lines.is_none() {
            return Err(ParseError::Incomplete("here-document"));
        }
        Ok(list)
    }

    /// Parses a non-empty list without consuming its terminator.
    fn body(&mut self, ends: &[&str]) -> Result<List> {
        let list = self.list(ends)?;
        if self.peek().is_none() {
            return Err(ParseError::Incomplete("compound command"));
        }
        if list.is_empty() || !self.at_end(ends) {
            return Err(self.unexpected());
        }
        Ok(list)
    }

    fn and_or(&mut self) -> Result<AndOr> {
        let first = self.pipeline()?;
        let mut rest = Vec::new();
        loop {
            self.blanks();
            let and = if self.eat("&&") {
                true
            } else if self.eat("||") {
                false
            } else {
                return Ok(AndOr { first, rest, background: false, text: String::new() });
            };
            self.newlines()?;
            if self.peek().is_none() {
                return Err(ParseError::Incomplete("list"));
            }
            rest.push((and, self.pipeline()?));
        }
    }

    fn pipeline(&mut self) -> Result<Pipeline> {
        self.blanks();
        self.unalias();
        let mut negate = false;
        while self.peek() == Some('!') && self.peek_at(1).is_some_and(char::is_whitespace) {
            self.at += 1;
            negate = !negate;
            self.blanks();
        }
        let mut timed = None;
        if self.at_end(&["time"]) {
            self.at += 4;
            self.blanks();
            let posix = self.at_end(&["-p"]);
            if posix {
                self.at += 2;
                self.blanks();
            }
            timed = Some(if posix { Timed::Posix } else { Timed::Bash });
            if matches!(self.peek(), None | Some('\n' | ';')) {
                let nothing = CommandKind::Simple { assigns: Vec::new(), words: vec![Word::quoted(":")] };
                let commands = vec![Command { line: self.line(), kind: nothing, redirects: Vec::new() }];
                return Ok(Pipeline { negate, timed, commands });
            }
        }
        let mut commands = vec![self.command()?];
        loop {
            self.blanks();
            if self.peek() == Some('|') && self.peek_at(1) != Some('|') {
                self.at += 1;
                let both = self.eat("&");
                if both {
                    let dup = RedirectKind::Duplicate(Word::quoted("1"));
                    commands.last_mut().expect("one at least").redirects.push(Redirect { fd: 2, kind: dup });
                }
                self.newlines()?;
                if self.peek().is_none() {
                    return Err(ParseError::Incomplete("pipeline"));
                }
                commands.push(self.command()?);
            } else {
                return Ok(Pipeline { negate, timed, commands });
            }
        }
    }

    fn keyword(&mut self, word: &str) -> Result<()> {
        self.newlines()?;
        if self.at_end(&[word]) {
            self.at += word.chars().count();
            return Ok(());
        }
        Err(self.unexpected())
    }

    fn command(&mut self) -> Result<Command> {
        self.deeper(|p| {
            p.unalias();
            // A closing or continuing keyword cannot start a command.
            if p.at_end(&["then", "else", "elif", "fi", "do", "done", "esac"]) {
                return Err(p.unexpected());
            }
            let line = p.line();
            let kind = p.compound()?;
            match kind {
                Some(kind) => {
                    let mut redirects = Vec::new();
                    loop {
                        p.blanks();
                        match p.redirect()? {
                            Some(r) => redirects.push(r),
                            None => return Ok(Command { line, kind, redirects }),
                        }
                    }
                }
                None => p.simple(),
            }
        })
    }

    fn name(&mut self) -> String {
        let mut name = String::new();
        while let Some(c) = self.peek() {
            if c == '_' || c.is_ascii_alphabetic() || (c.is_ascii_digit() && !name.is_empty()) {
                name.push(c);
                self.at += 1;
            } else {
                break;
            }
        }
        name
    }
}

pub(crate) fn is_word_char(c: char) -> bool {
    !c.is_whitespace() && !"&|;<>()".contains(c)
}
