//! Redirections.

use super::{Parser, Result};
use crate::ast::{Part, Redirect, RedirectKind, Word};
use std::cell::RefCell;
use std::rc::Rc;

impl Parser {
    pub(super) fn redirect(&mut self) -> Result<Option<Redirect>> {
        let start = self.at;
        let digit =
            self.peek().and_then(|c| c.to_digit(10)).filter(|_| matches!(self.peek_at(1), Some('<' | '>')));
        if digit.is_some() {
            self.at += 1;
        }
        let here = |p: &mut Parser, strip| -> Result<RedirectKind> {
            p.blanks();
            let raw = p.word()?.ok_or_else(|| p.unexpected())?;
            let quoted = raw.0.iter().any(|w| !matches!(w, Part::Text(_)));
            let slot = Rc::new(RefCell::new(Word::default()));
            p.pending.push((slot.clone(), raw.literal(), quoted, strip));
            Ok(RedirectKind::Here(slot))
        };
        let fd = digit.map(|d| d as i32);
        let (default, kind) = if self.eat("&>>") {
            (-1, RedirectKind::Append(self.target()?))
        } else if self.eat("&>") {
            (-1, RedirectKind::Write(self.target()?))
        } else if self.eat("<<<") {
            (0, RedirectKind::HereString(self.target()?))
        } else if self.eat("<<-") {
            (0, here(self, true)?)
        } else if self.eat("<<") {
            (0, here(self, false)?)
        } else if self.eat("<&") {
            (0, RedirectKind::Duplicate(self.target()?))
        } else if digit.is_none() && (self.looking_at("<(") || self.looking_at(">(")) {
            self.at = start;
            return Ok(None);
        } else if self.eat("<>") || self.eat("<") {
            (0, RedirectKind::Read(self.target()?))
        } else if self.eat(">>") {
            (1, RedirectKind::Append(self.target()?))
        } else if self.eat(">&") {
            (1, RedirectKind::Duplicate(self.target()?))
        } else if self.eat(">|") || self.eat(">") {
            (1, RedirectKind::Write(self.target()?))
        } else {
            self.at = start;
            return Ok(None);
        };
        Ok(Some(Redirect { fd: fd.unwrap_or(default), kind }))
    }

    fn target(&mut self) -> Result<Word> {
        self.blanks();
        self.word()?.ok_or_else(|| self.unexpected())
    }
}
