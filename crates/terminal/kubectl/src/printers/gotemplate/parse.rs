//! Go template parser. Error messages match upstream's `text/template/parse`.

use super::funcs::FUNCTIONS;
use super::lex::{Item, Kind, Lexer};
use super::literal::number;
use gocompat::strconv::{quote, unquote};
use indexmap::IndexMap;

/// Maximum nesting depth of parentheses and blocks.
const DEPTH: usize = 200;

#[derive(Clone, Debug)]
pub(super) struct Node {
    /// Byte offset in the source.
    pub(super) pos: usize,
    pub(super) what: NodeKind,
}

#[derive(Clone, Debug)]
pub(super) enum NodeKind {
    Text(String),
    Action(Box<Node>),
    Break,
    Continue,
    /// `if`, `with` or `range`: pipeline, body, else.
    Control(&'static str, Box<Node>, Vec<Node>, Option<Vec<Node>>),
    Template(String, Option<Box<Node>>),
    /// Variables, whether they are assigned rather than declared, and commands.
    Pipe(Vec<String>, bool, Vec<Node>),
    Command(Vec<Node>),
    Field(Vec<String>),
    Variable(Vec<String>),
    Chain(Box<Node>, Vec<String>),
    Identifier(String),
    Dot,
    Nil,
    Bool(bool),
    Int(i64, String),
    Float(f64, String),
    Str(String, String),
}

fn list(l: &[Node]) -> String {
    l.iter().map(Node::shown).collect()
}

impl Node {
    /// Formats the node for error messages.
    pub(super) fn shown(&self) -> String {
        match &self.what {
            NodeKind::Text(t) => t.clone(),
            NodeKind::Action(p) => format!("{{{{{}}}}}", p.shown()),
            NodeKind::Break => "{{break}}".into(),
            NodeKind::Continue => "{{continue}}".into(),
            NodeKind::Control(name, pipe, body, other) => {
                let other = other.as_ref().map(|o| format!("{{{{else}}}}{}", list(o))).unwrap_or_default();
                format!("{{{{{name} {}}}}}{}{other}{{{{end}}}}", pipe.shown(), list(body))
            }
            NodeKind::Template(name, pipe) => {
                let pipe = pipe.as_ref().map(|p| format!(" {}", p.shown())).unwrap_or_default();
                format!("{{{{template {}{pipe}}}}}", quote(name))
            }
            NodeKind::Pipe(vars, assign, commands) => {
                let vars = match vars.as_slice() {
                    [] => String::new(),
                    v => format!("{} {} ", v.join(", "), if *assign { "=" } else { ":=" }),
                };
                vars + &commands.iter().map(Node::shown).collect::<Vec<_>>().join(" | ")
            }
            NodeKind::Command(args) => args.iter().map(Node::argument).collect::<Vec<_>>().join(" "),
            NodeKind::Field(f) => format!(".{}", f.join(".")),
            NodeKind::Variable(v) => v.join("."),
            NodeKind::Chain(n, f) => format!("{}.{}", n.argument(), f.join(".")),
            NodeKind::Identifier(i) => i.clone(),
            NodeKind::Dot => ".".into(),
            NodeKind::Nil => "nil".into(),
            NodeKind::Bool(b) => b.to_string(),
            NodeKind::Int(_, t) | NodeKind::Float(_, t) | NodeKind::Str(_, t) => t.clone(),
        }
    }

    /// Formats the node as an argument, parenthesizing a pipeline.
    fn argument(&self) -> String {
        match self.what {
            NodeKind::Pipe(..) => format!("({})", self.shown()),
            _ => self.shown(),
        }
    }
}

/// Parse trees by template name. The main template is `output`.
pub(super) type Trees = IndexMap<String, Vec<Node>>;

/// The terminator of a node list.
enum End {
    End,
    Else,
}

struct Parser<'a> {
    lexer: Lexer<'a>,
    /// Stack of lookahead tokens.
    back: Vec<Item>,
    /// Line of the last token scanned.
    line: usize,
    vars: Vec<String>,
    trees: Trees,
    ranges: usize,
    depth: usize,
    action_line: usize,
}

type ParseResult<T> = Result<T, String>;

pub(super) fn parse(text: &str) -> ParseResult<Trees> {
    let mut p = Parser {
        lexer: Lexer::new(text),
        back: Vec::new(),
        line: 1,
        vars: vec!["$".into()],
        trees: Trees::new(),
        ranges: 0,
        depth: 0,
        action_line: 0,
    };
    let mut root = Vec::new();
    loop {
        let item = p.next();
        if item.kind == Kind::Eof {
            break;
        }
        if item.kind == Kind::LeftDelim {
            let after = p.next_word();
            if after.is("define") {
                p.definition()?;
                continue;
            }
            p.back.push(after);
        }
        p.back.push(item);
        match p.piece()? {
            Ok(n) => root.push(n),
            Err(End::End) => return p.fail("unexpected {{end}}"),
            Err(End::Else) => return p.fail("unexpected {{else}}"),
        }
    }
    p.add("output".into(), root)?;
    Ok(p.trees)
}

fn is_blank(l: &[Node]) -> bool {
    l.iter().all(|n| matches!(&n.what, NodeKind::Text(t) if t.trim().is_empty()))
}

impl Parser<'_> {
    fn next(&mut self) -> Item {
        if let Some(i) = self.back.pop() {
            return i;
        }
        let item = self.lexer.item();
        self.line = item.line;
        item
    }

    fn next_word(&mut self) -> Item {
        loop {
            let item = self.next();
            if item.kind != Kind::Space {
                return item;
            }
        }
    }

    fn peek(&mut self) -> Item {
        let item = self.next();
        self.back.push(item.clone());
        item
    }

    fn peek_word(&mut self) -> Item {
        let item = self.next_word();
        self.back.push(item.clone());
        item
    }

    fn fail<T>(&self, text: impl AsRef<str>) -> ParseResult<T> {
        Err(format!("template: output:{}: {}", self.line, text.as_ref()))
    }

    fn unexpected<T>(&self, item: &Item, context: &str) -> ParseResult<T> {
        if item.kind != Kind::Error {
            return self.fail(format!("unexpected {} in {context}", item.shown()));
        }
        let mut extra = String::new();
        if self.action_line != 0 && self.action_line != item.line {
            let action = if item.text.ends_with(" action") { "" } else { " in action" };
            extra = format!("{action} started at output:{}", self.action_line);
        }
        self.fail(format!("{}{extra}", item.text))
    }

    fn expect(&mut self, kind: Kind, context: &str) -> ParseResult<Item> {
        let item = self.next_word();
        if item.kind == kind { Ok(item) } else { self.unexpected(&item, context) }
    }

    fn add(&mut self, name: String, tree: Vec<Node>) -> ParseResult<()> {
        match self.trees.get(&name) {
            Some(t) if !is_blank(t) => {
                if is_blank(&tree) {
                    return Ok(());
                }
                self.fail(format!("template: multiple definition of template {}", quote(&name)))
            }
            _ => {
                self.trees.insert(name, tree);
                Ok(())
            }
        }
    }

    /// Parses the body of `define` or `block` in a new variable scope.
    fn named(&mut self, name: String, context: &str) -> ParseResult<()> {
        let (vars, ranges) = (core::mem::replace(&mut self.vars, vec!["$".into()]), self.ranges);
        self.ranges = 0;
        let (body, end) = self.items()?;
        if matches!(end, End::Else) {
            return self.fail(format!("unexpected {{{{else}}}} in {context}"));
        }
        (self.vars, self.ranges) = (vars, ranges);
        self.add(name, body)
    }

    fn template_name(&mut self, context: &str) -> ParseResult<(usize, String)> {
        let item = self.next_word();
        if !matches!(item.kind, Kind::Str | Kind::RawStr) {
            return self.unexpected(&item, context);
        }
        match unquote(&item.text) {
            Some(n) => Ok((item.pos, n)),
            None => self.fail("invalid syntax"),
        }
    }

    fn definition(&mut self) -> ParseResult<()> {
        let (_, name) = self.template_name("define clause")?;
        self.expect(Kind::RightDelim, "define clause")?;
        self.named(name, "define clause")
    }

    /// Parses nodes up to `end` or `else`.
    fn items(&mut self) -> ParseResult<(Vec<Node>, End)> {
        if self.depth >= DEPTH {
            return self.fail("max expression depth exceeded");
        }
        self.depth += 1;
        let mut out = Vec::new();
        loop {
            if self.peek_word().kind == Kind::Eof {
                return self.fail("unexpected EOF");
            }
            match self.piece()? {
                Ok(n) => out.push(n),
                Err(end) => {
                    self.depth -= 1;
                    return Ok((out, end));
                }
            }
        }
    }

    fn piece(&mut self) -> ParseResult<Result<Node, End>> {
        let item = self.next_word();
        match item.kind {
            Kind::Text => Ok(Ok(Node { pos: item.pos, what: NodeKind::Text(item.text) })),
            Kind::LeftDelim => {
                self.action_line = item.line;
                let n = self.action();
                self.action_line = 0;
                n
            }
            _ => self.unexpected(&item, "input"),
        }
    }

    fn action(&mut self) -> ParseResult<Result<Node, End>> {
        let item = self.next_word();
        let word = if item.kind == Kind::Keyword { item.text.as_str() } else { "" };
        let node = match word {
            "block" => {
                let (pos, name) = self.template_name("block clause")?;
                let pipe = self.pipeline("block clause", Kind::RightDelim)?;
                self.named(name.clone(), "block clause")?;
                Node { pos, what: NodeKind::Template(name, Some(Box::new(pipe))) }
            }
            "break" | "continue" => {
                let context = format!("{{{{{word}}}}}");
                self.expect(Kind::RightDelim, &context)?;
                if self.ranges == 0 {
                    return self.fail(format!("{context} outside {{{{range}}}}"));
                }
                Node {
                    pos: item.pos,
                    what: if word == "break" { NodeKind::Break } else { NodeKind::Continue },
                }
            }
            "else" => {
                let after = self.peek_word();
                if !after.is("if") && !after.is("with") {
                    self.expect(Kind::RightDelim, "else")?;
                }
                return Ok(Err(End::Else));
            }
            "end" => {
                self.expect(Kind::RightDelim, "end")?;
                return Ok(Err(End::End));
            }
            "if" => self.control("if")?,
            "range" => self.control("range")?,
            "with" => self.control("with")?,
            "template" => {
                let (pos, name) = self.template_name("template clause")?;
                let after = self.next_word();
                let mut pipe = None;
                if after.kind != Kind::RightDelim {
                    self.back.push(after);
                    pipe = Some(Box::new(self.pipeline("template clause", Kind::RightDelim)?));
                }
                Node { pos, what: NodeKind::Template(name, pipe) }
            }
            _ => {
                let pos = item.pos;
                self.back.push(item);
                Node { pos, what: NodeKind::Action(Box::new(self.pipeline("command", Kind::RightDelim)?)) }
            }
        };
        Ok(Ok(node))
    }

    fn control(&mut self, name: &'static str) -> ParseResult<Node> {
        let vars = self.vars.len();
        let pipe = self.pipeline(name, Kind::RightDelim)?;
        self.ranges += usize::from(name == "range");
        let (body, end) = self.items()?;
        self.ranges -= usize::from(name == "range");
        let mut other = None;
        if matches!(end, End::Else) {
            let after = self.peek();
            if name != "range" && after.is(name) {
                self.next();
                if self.depth >= DEPTH {
                    return self.fail("max expression depth exceeded");
                }
                self.depth += 1;
                other = Some(vec![self.control(name)?]);
                self.depth -= 1;
            } else {
                let (items, end) = self.items()?;
                if matches!(end, End::Else) {
                    return self.fail("expected end; found {{else}}");
                }
                other = Some(items);
            }
        }
        self.vars.truncate(vars);
        Ok(Node { pos: pipe.pos, what: NodeKind::Control(name, Box::new(pipe), body, other) })
    }

    fn pipeline(&mut self, context: &str, end: Kind) -> ParseResult<Node> {
        let pos = self.peek_word().pos;
        let (mut vars, mut assign) = (Vec::new(), false);
        while self.peek_word().kind == Kind::Variable {
            let v = self.next_word();
            let after = self.next();
            let next = if after.kind == Kind::Space { self.next_word() } else { after.clone() };
            let comma = next.kind == Kind::Char && next.text == ",";
            if !comma && !matches!(next.kind, Kind::Assign | Kind::Declare) {
                self.back.push(next);
                if after.kind == Kind::Space {
                    self.back.push(after);
                }
                self.back.push(v);
                break;
            }
            vars.push(v.text.clone());
            self.vars.push(v.text);
            if !comma {
                assign = next.kind == Kind::Assign;
                break;
            }
            if context != "range" || vars.len() > 1 {
                return self.fail(format!("too many declarations in {context}"));
            }
            if !matches!(self.peek_word().kind, Kind::Variable | Kind::RightDelim | Kind::RightParen) {
                return self.fail("range can only initialize variables");
            }
        }
        let mut commands = Vec::new();
        loop {
            let item = self.next_word();
            match item.kind {
                k if k == end => break,
                Kind::Bool
                | Kind::CharConstant
                | Kind::Dot
                | Kind::Field
                | Kind::Identifier
                | Kind::Number
                | Kind::RawStr
                | Kind::Str
                | Kind::Variable
                | Kind::LeftParen => {}
                Kind::Keyword if item.text == "nil" => {}
                _ => return self.unexpected(&item, context),
            }
            self.back.push(item);
            commands.push(self.command()?);
        }
        if commands.is_empty() {
            return self.fail(format!("missing value for {context}"));
        }
        for (i, c) in commands.iter().enumerate().skip(1) {
            let NodeKind::Command(args) = &c.what else { continue };
            let value = matches!(
                args[0].what,
                NodeKind::Bool(_)
                    | NodeKind::Dot
                    | NodeKind::Nil
                    | NodeKind::Int(..)
                    | NodeKind::Float(..)
                    | NodeKind::Str(..)
            );
            if value {
                return self.fail(format!("non executable command in pipeline stage {}", i + 1));
            }
        }
        Ok(Node { pos, what: NodeKind::Pipe(vars, assign, commands) })
    }

    fn command(&mut self) -> ParseResult<Node> {
        let pos = self.peek_word().pos;
        let mut args = Vec::new();
        loop {
            self.peek_word();
            args.extend(self.operand()?);
            let item = self.next();
            match item.kind {
                Kind::Space => continue,
                Kind::RightDelim | Kind::RightParen => self.back.push(item),
                Kind::Pipe => {}
                _ => return self.unexpected(&item, "operand"),
            }
            break;
        }
        if args.is_empty() {
            return self.fail("empty command");
        }
        Ok(Node { pos, what: NodeKind::Command(args) })
    }

    fn operand(&mut self) -> ParseResult<Option<Node>> {
        let Some(node) = self.term()? else { return Ok(None) };
        let first = self.peek();
        if first.kind != Kind::Field {
            return Ok(Some(node));
        }
        let mut fields = Vec::new();
        while self.peek().kind == Kind::Field {
            fields.push(self.next().text[1..].to_owned());
        }
        let joined = |mut own: Vec<String>| {
            own.append(&mut fields.clone());
            own
        };
        let what = match node.what {
            NodeKind::Field(f) => NodeKind::Field(joined(f)),
            NodeKind::Variable(v) => NodeKind::Variable(joined(v)),
            NodeKind::Bool(_)
            | NodeKind::Str(..)
            | NodeKind::Int(..)
            | NodeKind::Float(..)
            | NodeKind::Nil
            | NodeKind::Dot => {
                return self.fail(format!("unexpected . after term {}", quote(&node.shown())));
            }
            _ => NodeKind::Chain(Box::new(node), fields),
        };
        Ok(Some(Node { pos: first.pos, what }))
    }

    fn term(&mut self) -> ParseResult<Option<Node>> {
        let item = self.next_word();
        let what = match item.kind {
            Kind::Identifier if !FUNCTIONS.contains(&item.text.as_str()) => {
                return self.fail(format!("function {} not defined", quote(&item.text)));
            }
            Kind::Identifier => NodeKind::Identifier(item.text),
            Kind::Dot => NodeKind::Dot,
            Kind::Keyword if item.text == "nil" => NodeKind::Nil,
            Kind::Variable if !self.vars.contains(&item.text) => {
                return self.fail(format!("undefined variable {}", quote(&item.text)));
            }
            Kind::Variable => NodeKind::Variable(vec![item.text]),
            Kind::Field => NodeKind::Field(vec![item.text[1..].to_owned()]),
            Kind::Bool => NodeKind::Bool(item.text == "true"),
            Kind::CharConstant => match unquote(&item.text).filter(|c| c.chars().count() == 1) {
                Some(c) => NodeKind::Int(c.chars().next().map_or(0, |c| i64::from(u32::from(c))), item.text),
                None => return self.fail(format!("malformed character constant: {}", item.text)),
            },
            Kind::Number => match number(&item.text) {
                Ok(w) => w,
                Err(e) => return self.fail(e),
            },
            Kind::Str | Kind::RawStr => match unquote(&item.text) {
                Some(s) => NodeKind::Str(s, item.text),
                None => return self.fail("invalid syntax"),
            },
            Kind::LeftParen => {
                if self.depth >= DEPTH {
                    return self.fail("max expression depth exceeded");
                }
                self.depth += 1;
                let pipe = self.pipeline("parenthesized pipeline", Kind::RightParen)?;
                self.depth -= 1;
                return Ok(Some(pipe));
            }
            _ => {
                self.back.push(item);
                return Ok(None);
            }
        };
        Ok(Some(Node { pos: item.pos, what }))
    }
}
