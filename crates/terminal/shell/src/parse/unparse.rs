//! Reformats function definitions for `declare -f` and `type`.

use super::{Parser, Result};

/// Indentation per level.
const STEP: usize = 4;

/// Operators of redirections, longer ones first.
const OPERATORS: [&str; 12] = ["&>>", "&>", "<<<", "<<-", "<<", "<&", "<>", "<", ">>", ">&", ">|", ">"];

/// Formats a function definition.
pub(crate) fn definition(name: &str, body: &str) -> String {
    let shown = Parser::new(body).function_shown(0).unwrap_or_else(|_| body.to_owned());
    format!("{name} () \n{shown}\n")
}

fn line(pad: usize) -> String {
    format!("\n{}", " ".repeat(pad))
}

impl Parser {
    fn function_shown(&mut self, pad: usize) -> Result<String> {
        self.newlines()?;
        if self.at_end(&["{"]) {
            return self.command_shown(pad);
        }
        let body = self.command_shown(pad + STEP)?;
        Ok(format!("{{ {}{body}{}}}", line(pad + STEP), line(pad)))
    }

    fn since(&self, start: usize) -> String {
        self.chars[start..self.at].iter().collect::<String>().trim().to_owned()
    }

    /// Formats commands up to one of `ends`, consuming it unless it is `esac`. `closed` adds a final
    /// semicolon.
    fn list_shown(&mut self, ends: &[&str], pad: usize, closed: bool) -> Result<String> {
        let (mut out, mut joint) = (String::new(), String::new());
        loop {
            self.blanks();
            if !self.pending.is_empty() && self.peek() == Some('\n') {
                let start = self.at;
                self.newline()?;
                out.extend(&self.chars[start..self.at]);
                joint = line(pad);
            }
            self.newlines()?;
            if self.peek().is_none() || self.at_end(ends) || self.looking_at(";;") || self.looking_at(";&") {
                break;
            }
            out += &joint;
            out += &self.and_or_shown(pad)?;
            self.blanks();
            if self.eat("&") {
                out.push_str(" &");
                joint = " ".to_owned();
            } else {
                if !self.looking_at(";;") && !self.looking_at(";&") {
                    self.eat(";");
                }
                joint = format!(";{}", line(pad));
            }
        }
        if closed && joint.starts_with(';') {
            out.push(';');
        }
        if let Some(end) = ends.iter().find(|e| **e != "esac" && self.at_end(&[**e])) {
            self.at += end.len();
        }
        Ok(out)
    }

    fn and_or_shown(&mut self, pad: usize) -> Result<String> {
        let mut out = String::new();
        loop {
            self.blanks();
            while self.looking_at("! ") || self.at_end(&["time"]) {
                let word = if self.eat("!") { "! " } else { "time " };
                self.at += if word == "time " { 4 } else { 0 };
                out += word;
                self.blanks();
            }
            out += &self.command_shown(pad)?;
            self.blanks();
            let operator = ["&&", "||", "|&", "|"].into_iter().find(|o| self.eat(o));
            out += match operator {
                Some("&&") => " && ",
                Some("||") => " || ",
                Some("|&") => " 2>&1 | ",
                Some(_) => " | ",
                None => return Ok(out),
            };
            self.newlines()?;
        }
    }

    fn command_shown(&mut self, pad: usize) -> Result<String> {
        self.deeper(|p| {
            p.blanks();
            let start = p.at;
            let mut out = match p.compound_shown(pad)? {
                Some(out) => out,
                None => {
                    p.at = start;
                    return p.simple_shown();
                }
            };
            loop {
                p.blanks();
                let start = p.at;
                if p.redirect()?.is_none() {
                    return Ok(out);
                }
                out += &format!(" {}", redirect(&p.since(start)));
            }
        })
    }

    fn simple_shown(&mut self) -> Result<String> {
        let (mut words, mut redirects) = (Vec::new(), Vec::new());
        loop {
            self.blanks();
            let start = self.at;
            if self.redirect()?.is_some() {
                redirects.push(redirect(&self.since(start)));
            } else if self.assignment()?.is_some() || self.word()?.is_some() {
                words.push(word(&self.since(start)));
            } else if words.is_empty() && redirects.is_empty() {
                return Err(self.unexpected());
            } else {
                words.extend(redirects);
                return Ok(words.join(" "));
            }
        }
    }

    fn compound_shown(&mut self, pad: usize) -> Result<Option<String>> {
        let start = self.at;
        let (inner, outer) = (line(pad + STEP), line(pad));
        if self.looking_at("((") || self.looking_at("[[") {
            self.compound()?;
            return Ok(Some(self.since(start)));
        }
        if self.eat("(") {
            return Ok(Some(format!("( {} )", self.list_shown(&[")"], pad, false)?)));
        }
        if self.at_end(&["{"]) {
            self.at += 1;
            let list = self.list_shown(&["}"], pad + STEP, false)?;
            return Ok(Some(format!("{{ {inner}{list}{outer}}}")));
        }
        if self.at_end(&["if"]) {
            self.at += 2;
            return self.if_shown(pad).map(Some);
        }
        if self.at_end(&["while", "until"]) {
            self.at += 5;
            let word = self.since(start);
            let condition = self.list_shown(&["do"], pad, true)?;
            let body = self.list_shown(&["done"], pad + STEP, true)?;
            return Ok(Some(format!("{word} {condition} do{inner}{body}{outer}done")));
        }
        if self.at_end(&["for", "select"]) {
            let kind = if self.at_end(&["for"]) { "for" } else { "select" };
            self.at += kind.len();
            self.blanks();
            let head = if self.eat("((") {
                let parts = [self.arith_shown(";")?, self.arith_shown(";")?, self.arith_shown("))")?];
                self.blanks();
                self.eat(";");
                format!("(({}))", parts.join("; "))
            } else {
                let (name, _, head) = self.loop_head()?;
                format!("{name}{};", head.strip_prefix(&format!("for {name}")).unwrap_or_default())
            };
            self.keyword("do")?;
            let body = self.list_shown(&["done"], pad + STEP, true)?;
            return Ok(Some(format!("{kind} {head}{outer}do{inner}{body}{outer}done")));
        }
        if self.at_end(&["case"]) {
            self.at += 4;
            return self.case_shown(pad).map(Some);
        }
        Ok(match self.function_head() {
            Some(name) => Some(format!("function {name} () {outer}{}", self.function_shown(pad)?)),
            None => None,
        })
    }

    fn arith_shown(&mut self, end: &str) -> Result<String> {
        let start = self.at;
        self.arith_until(end)?;
        Ok(self.since(start).trim_end_matches(end).trim().to_owned())
    }

    /// After `if` or `elif`.
    fn if_shown(&mut self, pad: usize) -> Result<String> {
        let (inner, outer) = (line(pad + STEP), line(pad));
        let condition = self.list_shown(&["then"], pad, true)?;
        let body = self.list_shown(&["elif", "else", "fi"], pad + STEP, true)?;
        let mut out = format!("if {condition} then{inner}{body}");
        let end: String = self.chars[self.at.saturating_sub(4)..self.at].iter().collect();
        if end == "elif" {
            return Ok(out + &format!("{outer}else{inner}{};{outer}fi", self.if_shown(pad + STEP)?));
        }
        if end == "else" {
            out += &format!("{outer}else{inner}{}", self.list_shown(&["fi"], pad + STEP, true)?);
        }
        Ok(out + &outer + "fi")
    }

    fn case_shown(&mut self, pad: usize) -> Result<String> {
        let (_, subject) = self.word_as_written()?.ok_or_else(|| self.unexpected())?;
        self.keyword("in")?;
        let mut out = format!("case {} in ", word(&subject));
        loop {
            self.newlines()?;
            if self.at_end(&["esac"]) {
                self.at += 4;
                return Ok(out + &line(pad) + "esac");
            }
            self.eat("(");
            let mut patterns = Vec::new();
            while let Some((_, text)) = self.word_as_written()? {
                patterns.push(text);
                self.blanks();
                self.eat("|");
            }
            if !self.eat(")") {
                return Err(self.unexpected());
            }
            let inner = line(pad + STEP);
            let body = self.list_shown(&["esac"], pad + 2 * STEP, false)?;
            let body = if body.is_empty() { "\n".to_owned() } else { line(pad + 2 * STEP) + &body };
            let end = [";;&", ";&", ";;"].into_iter().find(|e| self.eat(e)).unwrap_or(";;");
            out += &format!("{inner}{}){body}{inner}{end}", patterns.join(" | "));
        }
    }
}

fn redirect(text: &str) -> String {
    let digits = text.find(|c: char| !c.is_ascii_digit()).unwrap_or(0);
    let (fd, rest) = text.split_at(digits);
    let Some(op) = OPERATORS.into_iter().find(|o| rest.starts_with(o)) else { return text.to_owned() };
    let target = word(rest[op.len()..].trim());
    let usual = if op.starts_with('<') { "0" } else { "1" };
    match op {
        "<&" | ">&" => format!("{}{op}{target}", if fd.is_empty() { usual } else { fd }),
        "<<" | "<<-" => format!("{fd}{op}{target}"),
        _ => format!("{}{op} {target}", if fd == usual { "" } else { fd }),
    }
}

/// Formats a word, including the commands in `$(…)`.
fn word(text: &str) -> String {
    let mut out = String::new();
    let mut rest = text;
    while let Some(at) = rest.find("$(") {
        let (before, inner) = rest.split_at(at + 2);
        out += before;
        rest = inner;
        let quoted = out.matches('\'').count() % 2 == 1 && !out.contains('"');
        let mut p = Parser::new(inner);
        if !quoted
            && !inner.starts_with('(')
            && let Ok(list) = p.list_shown(&[")"], 0, false)
        {
            out += &list.replace(";\n", "; ");
            out.push(')');
            rest = &inner[p.chars[..p.at].iter().map(|c| c.len_utf8()).sum()..];
        }
    }
    out + rest
}
