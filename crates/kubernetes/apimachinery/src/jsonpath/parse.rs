//! The JSONPath template parser.

use super::{Node, Param};

/// Maximum nesting of unions and filters, which are parsed recursively.
const DEPTH: u32 = 16;

pub(super) struct Parser<'t> {
    text: &'t str,
    pos: usize,
    depth: u32,
}

fn terminator(c: Option<char>) -> bool {
    matches!(c, None | Some(' ' | '\t' | '\r' | '\n' | '.' | ',' | '[' | ']' | '$' | '@' | '{' | '}'))
}

impl<'t> Parser<'t> {
    pub(super) fn new(text: &'t str, depth: u32) -> Result<Parser<'t>, String> {
        if depth > DEPTH {
            return Err(format!("not modelled here: JSONPath nested more than {DEPTH} deep"));
        }
        Ok(Parser { text, pos: 0, depth })
    }

    fn rest(&self) -> &'t str {
        &self.text[self.pos..]
    }

    fn next(&mut self) -> Option<char> {
        let c = self.rest().chars().next()?;
        self.pos += c.len_utf8();
        Some(c)
    }

    fn peek(&self) -> Option<char> {
        self.rest().chars().next()
    }

    pub(super) fn run(mut self) -> Result<Vec<Node>, String> {
        let mut out = Vec::new();
        while !self.rest().is_empty() {
            let open = self.rest().find('{').unwrap_or(self.rest().len());
            if open > 0 {
                out.push(Node::Text(self.rest()[..open].to_owned()));
            }
            self.pos += open;
            if self.next().is_some() {
                out.push(Node::List(self.action()?));
            }
        }
        Ok(out)
    }

    /// Parses a nested action with a separate parser.
    fn inner(&self, text: &str) -> Result<Vec<Node>, String> {
        let whole = format!("{{{text}}}");
        match Parser::new(&whole, self.depth + 1)?.run()?.into_iter().next() {
            Some(Node::List(l)) => Ok(l),
            _ => Ok(Vec::new()),
        }
    }

    fn action(&mut self) -> Result<Vec<Node>, String> {
        let mut out = Vec::new();
        loop {
            if self.rest().starts_with("[?(") {
                self.pos += 3;
                let f = self.filter()?;
                out.push(f);
                continue;
            }
            if self.rest().starts_with("..") {
                if matches!(out.last(), Some(Node::Recursive)) {
                    return Err("invalid multiple recursive descent".into());
                }
                self.pos += 2;
                out.push(Node::Recursive);
                if self.peek().is_some_and(|c| c == '_' || c.is_alphanumeric()) {
                    out.push(self.field());
                }
                continue;
            }
            match self.next() {
                None | Some('\r' | '\n') => return Err("unclosed action".into()),
                Some('}') => return Ok(out),
                Some(' ' | '@' | '$') => {}
                Some('[') => self.array(&mut out)?,
                Some(q @ ('"' | '\'')) => out.push(self.quote(q)?),
                Some('.') => out.push(self.field()),
                Some(c) if c == '+' || c == '-' || c.is_ascii_digit() => {
                    self.pos -= 1;
                    out.push(self.number()?);
                }
                Some(c) if c == '_' || c.is_alphanumeric() => {
                    self.pos -= c.len_utf8();
                    let start = self.pos;
                    while !terminator(self.peek()) {
                        self.next();
                    }
                    out.push(match &self.text[start..self.pos] {
                        "true" => Node::Bool(true),
                        "false" => Node::Bool(false),
                        name => Node::Identifier(name.to_owned()),
                    });
                }
                Some(c) => {
                    return Err(format!("unrecognized character in action: U+{:04X} '{c}'", u32::from(c)));
                }
            }
        }
    }

    fn field(&mut self) -> Node {
        let start = self.pos;
        while !terminator(self.peek()) {
            if self.next() == Some('\\') {
                self.next();
            }
        }
        match &self.text[start..self.pos] {
            "*" => Node::Wildcard,
            name => Node::Field(name.replace('\\', "")),
        }
    }

    fn number(&mut self) -> Result<Node, String> {
        let start = self.pos;
        if matches!(self.peek(), Some('+' | '-')) {
            self.next();
        }
        while self.peek().is_some_and(|c| c == '.' || c.is_ascii_digit()) {
            self.next();
        }
        let text = &self.text[start..self.pos];
        if let Ok(i) = text.parse() {
            return Ok(Node::Int(i));
        }
        text.parse().map(Node::Float).map_err(|_| format!("cannot parse number {text}"))
    }

    fn quote(&mut self, q: char) -> Result<Node, String> {
        let start = self.pos - 1;
        loop {
            match self.next() {
                None | Some('\n') => return Err("unterminated quoted string".into()),
                Some(c) if c == q && !self.text[..self.pos - 1].ends_with('\\') => break,
                Some(_) => {}
            }
        }
        let value = &self.text[start..self.pos];
        gocompat::strconv::unquote(value)
            .map(Node::Text)
            .ok_or_else(|| format!("unquote string {value} error invalid syntax"))
    }

    fn array(&mut self, out: &mut Vec<Node>) -> Result<(), String> {
        let start = self.pos;
        loop {
            match self.next() {
                None | Some('\n') => return Err("unterminated array".into()),
                Some(']') => break,
                Some(_) => {}
            }
        }
        let text = match &self.text[start..self.pos - 1] {
            "*" => ":",
            t => t,
        };
        if text.contains(',') {
            let parts = text.split(',').map(|p| self.inner(&format!("[{}]", p.trim_matches(' '))));
            out.push(Node::Union(parts.collect::<Result<_, _>>()?));
            return Ok(());
        }
        let key = text.strip_prefix('\'').and_then(|t| t.strip_suffix('\'')).filter(|t| !t.contains('\''));
        if let Some(key) = key {
            out.extend(self.inner(&format!(".{key}"))?);
            return Ok(());
        }
        let parts: Vec<&str> = text.split(':').collect();
        let digits = |p: &&str| p.strip_prefix('-').unwrap_or(p).bytes().all(|c| c.is_ascii_digit());
        if parts.len() > 3 || !parts.iter().all(digits) {
            return Err(format!("invalid array index {text}"));
        }
        let mut params = [Param::default(); 3];
        for i in 0..3 {
            match parts.get(i) {
                Some(p) if !p.is_empty() => {
                    params[i].known = true;
                    params[i].value = p.parse().map_err(|_| format!("array index {p} is not a number"))?;
                }
                None if i == 1 => {
                    params[1] =
                        Param { value: params[0].value.saturating_add(1), known: true, derived: true };
                }
                _ => {}
            }
        }
        out.push(Node::Array(params));
        Ok(())
    }

    fn filter(&mut self) -> Result<Node, String> {
        let start = self.pos;
        let (mut begin, mut end, mut pair) = (false, false, ' ');
        loop {
            match self.next() {
                None | Some('\n') => return Err("unterminated filter".into()),
                Some(q @ ('"' | '\'')) => {
                    if !begin {
                        (begin, pair) = (true, q);
                    } else if q == pair && !self.text[..self.pos - 1].ends_with('\\') {
                        end = true;
                    }
                }
                Some(')') if begin == end => break,
                Some(_) => {}
            }
        }
        let text = &self.text[start..self.pos - 1];
        if self.next() != Some(']') {
            return Err("unclosed array expect ]".into());
        }
        let is_op = |c: char| "!<>=".contains(c);
        let at = text.find(is_op).unwrap_or(0);
        let length = text[at..].find(|c| !is_op(c)).unwrap_or(text.len() - at);
        if at == 0 || length == 0 || at + length >= text.len() {
            return Ok(Node::Filter(self.inner(text)?, "exists".into(), Vec::new()));
        }
        let (left, op, right) = (&text[..at], &text[at..at + length], &text[at + length..]);
        Ok(Node::Filter(self.inner(left)?, op.to_owned(), self.inner(right)?))
    }
}
