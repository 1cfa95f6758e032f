//! Simple commands and assignments.

use super::{ParseError, Parser, Result};
use crate::ast::{Assign, AssignValue, Command, CommandKind, Part, Word};

impl Parser {
    pub(super) fn simple(&mut self) -> Result<Command> {
        let line = self.line();
        let (mut assigns, mut words, mut redirects) = (Vec::new(), Vec::new(), Vec::new());
        loop {
            let left = self.left();
            self.blanks();
            if words.is_empty() || self.follows_blank_alias(left) {
                self.unalias();
            }
            if let Some(r) = self.redirect()? {
                redirects.push(r);
                continue;
            }
            if words.is_empty() {
                if let Some(a) = self.assignment()? {
                    assigns.push(a);
                    continue;
                }
            } else if declares(&words[0]) {
                // `declare -A m=(…)`: the array is assigned after the declaration.
                let start = self.at;
                match self.assignment()? {
                    Some(a) if matches!(a.value, AssignValue::Array(_)) => {
                        words.push(Word::quoted(&a.name));
                        assigns.push(a);
                        continue;
                    }
                    _ => self.rewind(start)?,
                }
            }
            match self.word()? {
                Some(w) => words.push(w),
                None => break,
            }
        }
        if assigns.is_empty() && words.is_empty() && redirects.is_empty() {
            return Err(self.unexpected());
        }
        Ok(Command { line, kind: CommandKind::Simple { assigns, words }, redirects })
    }

    /// `name=…`, `name[…]=…`, `name+=…`, `name=(…)`.
    pub(super) fn assignment(&mut self) -> Result<Option<Assign>> {
        let start = self.at;
        let name = self.name();
        if name.is_empty() {
            return Ok(None);
        }
        let mut index = None;
        if self.peek() == Some('[') {
            self.at += 1;
            match self.index() {
                Ok(i) => index = Some(i),
                Err(_) => {
                    self.rewind(start)?;
                    return Ok(None);
                }
            }
        }
        let append = self.eat("+=");
        if !append && !self.eat("=") {
            self.rewind(start)?;
            return Ok(None);
        }
        if index.is_none() && self.eat("(") {
            let mut items = Vec::new();
            loop {
                self.newlines()?;
                if self.eat(")") {
                    break;
                }
                if self.peek().is_none() {
                    return Err(ParseError::Incomplete("array"));
                }
                let before = self.at;
                let mut key = None;
                if self.eat("[") {
                    match self.index() {
                        Ok(i) if self.eat("=") => key = Some(i),
                        _ => self.rewind(before)?,
                    }
                }
                let word = match self.word()? {
                    Some(w) => w,
                    None if key.is_some() => Word::default(),
                    None => return Err(self.unexpected()),
                };
                items.push((key, word));
            }
            return Ok(Some(Assign { name, index, append, value: AssignValue::Array(items) }));
        }
        let value = AssignValue::Word(self.word()?.unwrap_or_default());
        Ok(Some(Assign { name, index, append, value }))
    }
}

/// Whether a word is a builtin whose arguments are assignments.
pub(crate) fn declares(w: &Word) -> bool {
    let builtins = ["declare", "typeset", "local", "readonly", "export"];
    matches!(w.0.as_slice(), [Part::Text(t)] if builtins.contains(&t.as_str()))
}
