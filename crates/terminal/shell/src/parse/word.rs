//! Words: quotes, parameters, substitutions, braces.

use super::{ParseError, Parser, Result, is_word_char};
use crate::ast::{Param, Part, Word};

impl Word {
    /// Text in which nothing is expanded.
    pub fn quoted(text: &str) -> Word {
        Word(vec![Part::Quoted(text.to_owned())])
    }

    /// The text of a word without expansions (the end of a here-document).
    pub fn literal(&self) -> String {
        let mut s = String::new();
        for p in &self.0 {
            match p {
                Part::Text(t) | Part::Quoted(t) => s.push_str(t),
                Part::Double(parts) => s.push_str(&Word(parts.clone()).literal()),
                _ => {}
            }
        }
        s
    }
}

fn push(parts: &mut Vec<Part>, c: char) {
    match parts.last_mut() {
        Some(Part::Text(t)) => t.push(c),
        _ => parts.push(Part::Text(c.to_string())),
    }
}

impl Parser {
    /// Parses a word. Returns `None` at an operator, a newline or end of input.
    pub(super) fn word(&mut self) -> Result<Option<Word>> {
        let mut parts = Vec::new();
        let start = self.at;
        while let Some(c) = self.peek() {
            match c {
                '\\' => match self.peek_at(1) {
                    Some('\n') => self.at += 2,
                    Some(q) => {
                        parts.push(Part::Quoted(q.to_string()));
                        self.at += 2;
                    }
                    None => return Err(ParseError::Incomplete("escape")),
                },
                '\'' => {
                    self.at += 1;
                    let text = self.until('\'', "quote")?;
                    parts.push(Part::Quoted(text));
                }
                '"' => {
                    self.at += 1;
                    let inner = self.double()?;
                    parts.push(Part::Double(inner));
                }
                '$' if self.peek_at(1) == Some('\'') => {
                    self.at += 2;
                    let text = self.ansi_quote()?;
                    parts.push(Part::Quoted(text));
                }
                // `$"…"` is left untranslated.
                '$' if self.peek_at(1) == Some('"') => self.at += 1,
                '$' => self.dollar(&mut parts, false)?,
                '`' => {
                    self.at += 1;
                    let text = self.until('`', "backquote")?;
                    let text = text.replace("\\`", "`").replace("\\$", "$");
                    parts.push(Part::Command(self.inner(&text).whole()?));
                }
                '{' => match self.brace()? {
                    Some(list) => parts.push(Part::Brace(list)),
                    None => {
                        push(&mut parts, '{');
                        self.at += 1;
                    }
                },
                '<' | '>' if self.peek_at(1) == Some('(') => {
                    self.at += 2;
                    let list = self.deeper(|p| p.list(&[")"]))?;
                    if !self.eat(")") {
                        return Err(if self.peek().is_none() {
                            ParseError::Incomplete("process substitution")
                        } else {
                            self.unexpected()
                        });
                    }
                    parts.push(Part::Process(list, c == '>'));
                }
                c if is_word_char(c) => {
                    push(&mut parts, c);
                    self.at += 1;
                }
                _ => break,
            }
        }
        Ok((self.at > start).then_some(Word(parts)))
    }

    /// The right side of `=~` or `==` in `[[`: a word that may hold groups, `(a|b)` or `@(a|b)`, with blanks in them.
    pub(super) fn pattern_word(&mut self, regex: bool) -> Result<Option<Word>> {
        let mut parts: Vec<Part> = Vec::new();
        let mut open = 0u32;
        while let Some(c) = self.peek() {
            let extended =
                matches!(parts.last(), Some(Part::Text(t)) if t.ends_with(['?', '*', '+', '@', '!']));
            match c {
                '(' if regex || open > 0 || extended => open += 1,
                ')' if open > 0 => open -= 1,
                '|' if open > 0 || regex && self.peek_at(1) != Some('|') => {}
                c if open > 0 && !is_word_char(c) && c != '\n' => {}
                c if is_word_char(c) => {
                    let Some(Word(more)) = self.word()? else { break };
                    parts.extend(more);
                    continue;
                }
                _ => break,
            }
            push(&mut parts, c);
            self.at += 1;
        }
        Ok((!parts.is_empty()).then_some(Word(parts)))
    }

    /// Consumes text through `end`. If it is missing, the position is kept for the error's line number.
    fn until(&mut self, end: char, what: &'static str) -> Result<String> {
        let (start, mut s) = (self.at, String::new());
        loop {
            match self.peek() {
                None => {
                    self.at = start;
                    return Err(ParseError::Incomplete(what));
                }
                Some(c) if c == end => {
                    self.at += 1;
                    return Ok(s);
                }
                Some('\\') if end == '`' && self.peek_at(1) == Some('`') => {
                    s.push_str("\\`");
                    self.at += 2;
                }
                Some(c) => {
                    s.push(c);
                    self.at += 1;
                }
            }
        }
    }

    fn double(&mut self) -> Result<Vec<Part>> {
        self.deeper(|p| {
            let (start, mut parts) = (p.at, Vec::new());
            loop {
                match p.peek() {
                    None => {
                        p.at = start;
                        return Err(ParseError::Incomplete("double quote"));
                    }
                    Some('"') => {
                        p.at += 1;
                        return Ok(parts);
                    }
                    Some('\\') => p.double_escape(&mut parts, "$`\"\\"),
                    Some('$') => p.dollar(&mut parts, true)?,
                    Some('`') => {
                        p.at += 1;
                        let text = p.until('`', "backquote")?;
                        parts.push(Part::Command(p.inner(&text.replace("\\`", "`")).whole()?));
                    }
                    Some(c) => {
                        push(&mut parts, c);
                        p.at += 1;
                    }
                }
            }
        })
    }

    fn double_escape(&mut self, parts: &mut Vec<Part>, special: &str) {
        match self.peek_at(1) {
            Some('\n') => self.at += 2,
            Some(c) if special.contains(c) => {
                push(parts, c);
                self.at += 2;
            }
            _ => {
                push(parts, '\\');
                self.at += 1;
            }
        }
    }

    /// Parses the expansion after `$`, if any. `quoted` applies within double quotes and here-documents.
    fn dollar(&mut self, parts: &mut Vec<Part>, quoted: bool) -> Result<()> {
        self.at += 1;
        match self.peek() {
            Some('(') if self.peek_at(1) == Some('(') => {
                self.at += 2;
                let word = self.deeper(|p| p.arith_until("))"))?;
                parts.push(Part::Arith(word.0));
            }
            Some('(') => {
                self.at += 1;
                let list = self.deeper(|p| p.list(&[")"]))?;
                if !self.eat(")") {
                    return Err(if self.peek().is_none() {
                        ParseError::Incomplete("command substitution")
                    } else {
                        self.unexpected()
                    });
                }
                parts.push(Part::Command(list));
            }
            Some('[') => {
                self.at += 1;
                let word = self.deeper(|p| p.arith_until("]"))?; // as old scripts write `$((…))`
                parts.push(Part::Arith(word.0));
            }
            Some('{') => {
                self.at += 1;
                let p = self.deeper(|p| p.param(quoted))?;
                parts.push(Part::Param(p));
            }
            Some(c) if "?#@*$!-".contains(c) || c.is_ascii_digit() => {
                self.at += 1;
                parts.push(Part::Param(plain(c.to_string())));
            }
            Some(c) if c == '_' || c.is_ascii_alphabetic() => {
                let name = self.name();
                parts.push(Part::Param(plain(name)));
            }
            _ => push(parts, '$'),
        }
        Ok(())
    }

    /// `$'…'`
    fn ansi_quote(&mut self) -> Result<String> {
        let (start, mut raw) = (self.at, String::new());
        loop {
            match self.peek() {
                None => {
                    self.at = start;
                    return Err(ParseError::Incomplete("quote"));
                }
                Some('\'') => {
                    self.at += 1;
                    return Ok(crate::printf::escapes(&raw));
                }
                Some('\\') if self.peek_at(1) == Some('\'') => {
                    raw.push('\'');
                    self.at += 2;
                }
                Some('\\') => {
                    raw.push('\\');
                    raw.extend(self.peek_at(1));
                    self.at += 2;
                }
                Some(c) => {
                    raw.push(c);
                    self.at += 1;
                }
            }
        }
    }

    fn param(&mut self, quoted: bool) -> Result<Param> {
        let mut p = plain(String::new());
        if self.peek() == Some('#') && self.peek_at(1) != Some('}') {
            self.at += 1;
            p.length = true;
        } else if self.peek() == Some('!')
            && self.peek_at(1).is_some_and(|c| c == '_' || c.is_ascii_alphanumeric())
        {
            self.at += 1;
            p.indirect = true;
        }
        p.name = match self.peek() {
            Some(c) if "?#@*$!-".contains(c) => {
                self.at += 1;
                c.to_string()
            }
            Some(c) if c.is_ascii_digit() => {
                let mut n = String::new();
                while let Some(d) = self.peek().filter(char::is_ascii_digit) {
                    n.push(d);
                    self.at += 1;
                }
                n
            }
            _ => self.name(),
        };
        if self.peek() == Some('[') && !p.name.is_empty() {
            self.at += 1;
            p.index = Some(self.index()?);
        }
        const OPS: [&str; 21] = [
            ":-", ":=", ":+", ":?", "%%", "##", "//", "/#", "/%", "^^", ",,", "-", "=", "+", "?", "%", "#",
            "/", ":", "^", ",",
        ];
        for op in OPS {
            if self.eat(op) {
                p.op = op.to_owned();
                break;
            }
        }
        if !p.op.is_empty() {
            // Inside double quotes, single quotes still quote in patterns but not in other operands.
            let quoted = quoted && matches!(p.op.trim_start_matches(':'), "-" | "=" | "+" | "?");
            p.word = self.param_word(p.op.starts_with('/'), quoted)?;
            if p.op.starts_with('/') && self.eat("/") {
                p.with = self.param_word(false, false)?;
            }
        }
        if p.op.is_empty()
            && self.peek() == Some('@')
            && let Some(how) = self.peek_at(1).filter(|c| "QULuEPAKak".contains(*c))
        {
            self.at += 2;
            p.op = format!("@{how}");
        }
        match self.peek() {
            Some('}') if !p.name.is_empty() => {
                self.at += 1;
                Ok(p)
            }
            None => Err(ParseError::Incomplete("parameter")),
            _ => Err(ParseError::Syntax("bad substitution".to_owned())),
        }
    }

    /// Parses a subscript after `[`, consuming the `]`.
    pub(super) fn index(&mut self) -> Result<Word> {
        let mut parts = Vec::new();
        let mut open = 0u32;
        loop {
            match self.peek() {
                None | Some('\n') => return Err(ParseError::Incomplete("index")),
                Some(']') if open == 0 => {
                    self.at += 1;
                    return Ok(Word(parts));
                }
                Some('\'') => {
                    self.at += 1;
                    let t = self.until('\'', "quote")?;
                    parts.push(Part::Quoted(t));
                }
                Some('"') => {
                    self.at += 1;
                    let inner = self.double()?;
                    parts.push(Part::Double(inner));
                }
                Some('$') => self.dollar(&mut parts, false)?,
                Some(c) => {
                    open = if c == '[' { open + 1 } else { open.saturating_sub(u32::from(c == ']')) };
                    push(&mut parts, c);
                    self.at += 1;
                }
            }
        }
    }

    fn param_word(&mut self, stop_at_slash: bool, quoted: bool) -> Result<Word> {
        let mut parts = Vec::new();
        loop {
            match self.peek() {
                None => return Err(ParseError::Incomplete("parameter")),
                Some('}') => return Ok(Word(parts)),
                Some('/') if stop_at_slash => return Ok(Word(parts)),
                Some('\\') => {
                    parts.extend(self.peek_at(1).map(|c| Part::Quoted(c.to_string())));
                    self.at = (self.at + 2).min(self.chars.len());
                }
                Some('\'') if !quoted => {
                    self.at += 1;
                    let t = self.until('\'', "quote")?;
                    parts.push(Part::Quoted(t));
                }
                Some('"') => {
                    self.at += 1;
                    let inner = self.double()?;
                    parts.push(Part::Double(inner));
                }
                Some('$') if !quoted && self.peek_at(1) == Some('\'') => {
                    self.at += 2;
                    let text = self.ansi_quote()?;
                    parts.push(Part::Quoted(text));
                }
                Some('$') => self.dollar(&mut parts, quoted)?,
                Some(c) => {
                    push(&mut parts, c);
                    self.at += 1;
                }
            }
        }
    }

    /// Parses an arithmetic expression, consuming `end`.
    pub(super) fn arith_until(&mut self, end: &str) -> Result<Word> {
        let mut parts = Vec::new();
        let mut open = 0u32;
        loop {
            if open == 0 && self.eat(end) {
                return Ok(Word(parts));
            }
            match self.peek() {
                None => return Err(ParseError::Incomplete("arithmetic")),
                Some('$') => self.dollar(&mut parts, false)?,
                Some('`') => {
                    self.at += 1;
                    let text = self.until('`', "backquote")?;
                    parts.push(Part::Command(self.inner(&text).whole()?));
                }
                Some('"') => self.at += 1,
                Some(c) => {
                    open = if c == '(' { open + 1 } else { open.saturating_sub(u32::from(c == ')')) };
                    push(&mut parts, c);
                    self.at += 1;
                }
            }
        }
    }

    /// `{a,b}` or `{1..3}`; `None` if it is not one.
    fn brace(&mut self) -> Result<Option<Vec<Word>>> {
        let start = self.at;
        let mut close = start + 1;
        let mut open = 1;
        while open > 0 {
            match self.chars.get(close) {
                Some('{') => open += 1,
                Some('}') => open -= 1,
                Some(c) if is_word_char(*c) && !"'\"$`\\".contains(*c) => {}
                _ => return Ok(None),
            }
            close += 1;
            self.spend(1)?;
        }
        let inner: String = self.chars[start + 1..close - 1].iter().collect();
        if let Some(range) = sequence(&inner) {
            self.spend(range.iter().map(String::len).sum())?;
            self.at = close;
            return Ok(Some(range.iter().map(|s| Word::quoted(s)).collect()));
        }
        let mut items = vec![String::new()];
        let mut level = 0;
        for c in inner.chars() {
            match c {
                ',' if level == 0 => items.push(String::new()),
                c => {
                    level += i32::from(c == '{') - i32::from(c == '}');
                    items.last_mut().expect("one at least").push(c);
                }
            }
        }
        if items.len() < 2 {
            return Ok(None);
        }
        self.at = close;
        let word = |s: &String| -> Result<Word> {
            if self.depth > 32 {
                return Err(ParseError::Syntax("maximum nesting level exceeded".to_owned()));
            }
            let mut p = self.inner(s);
            p.depth += 1;
            Ok(p.word()?.unwrap_or_default())
        };
        items.iter().map(word).collect::<Result<_>>().map(Some)
    }
}

fn sequence(inner: &str) -> Option<Vec<String>> {
    let (a, b) = inner.split_once("..")?;
    let (b, step) = b.split_once("..").map_or((b, 1), |(b, s)| (b, s.parse::<i64>().unwrap_or(0)));
    let step = step.unsigned_abs().max(1) as usize;
    if let (Ok(x), Ok(y)) = (a.parse::<i64>(), b.parse::<i64>()) {
        if x.abs_diff(y) > 100_000 || a.len().max(b.len()) > 100 {
            return None;
        }
        let padded = |t: &str| t.trim_start_matches('-').starts_with('0') && t.len() > 1;
        let width = if padded(a) || padded(b) { a.len().max(b.len()) } else { 0 };
        let list: Vec<i64> = if x <= y { (x..=y).collect() } else { (y..=x).rev().collect() };
        return Some(list.into_iter().step_by(step).map(|n| format!("{n:0width$}")).collect());
    }
    let one = |s: &str| Some(s.chars().next()?).filter(|c| c.is_ascii_alphabetic() && s.len() == 1);
    let (x, y) = (one(a)?, one(b)?);
    let list: Vec<char> = if x <= y { (x..=y).collect() } else { (y..=x).rev().collect() };
    Some(list.into_iter().step_by(step).map(String::from).collect())
}

fn plain(name: String) -> Param {
    Param {
        name,
        index: None,
        length: false,
        indirect: false,
        op: String::new(),
        word: Word::default(),
        with: Word::default(),
    }
}

impl Parser {
    /// Parses the entire input.
    fn whole(&mut self) -> Result<crate::ast::List> {
        let list = self.deeper(|p| p.list(&[]))?;
        match self.peek() {
            None => Ok(list),
            Some(_) => Err(self.unexpected()),
        }
    }

    /// The body of a here-document: parameters and substitutions, but no quotes.
    pub(super) fn here_body(&mut self) -> Result<Word> {
        let mut parts = Vec::new();
        while let Some(c) = self.peek() {
            match c {
                '\\' => self.double_escape(&mut parts, "$`\\"),
                '$' => self.dollar(&mut parts, true)?,
                '`' => {
                    self.at += 1;
                    let text = self.until('`', "backquote")?;
                    parts.push(Part::Command(self.inner(&text).whole()?));
                }
                c => {
                    push(&mut parts, c);
                    self.at += 1;
                }
            }
        }
        Ok(Word(vec![Part::Double(parts)]))
    }
}
