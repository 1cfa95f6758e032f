//! The followed value in a figure, in the form that a phase gives it.

use i18n::{T, msg};
use trace::Phase;
use yew::prelude::*;

use super::super::token::content;
use super::parts::Part;
use crate::state::views::overview::token::{Token, TokenKind, Tokens};

/// The number of bytes that a figure shows of a value.
pub const BYTES: usize = 8;

#[derive(Clone, Copy)]
pub struct Followed<'a> {
    pub t: T,
    pub tokens: Tokens<'a>,
}

impl Followed<'_> {
    /// Returns the value, if the phase has it.
    pub fn at(self, phase: Phase) -> Option<Token> {
        self.tokens.head(phase, BYTES)
    }

    /// Returns the value after its field's name.
    pub fn field(self, phase: Phase) -> Option<Html> {
        let name = self.tokens.name().map(|name| format!("{name}: "));
        Some(html! { <>{ name }<mark>{ content(&self.at(phase)?) }</mark></> })
    }

    /// Returns a box with the value among the bytes of its object. The value that etcdctl puts fills it.
    pub fn within(self, phase: Phase, caption: &str) -> Option<Part> {
        let token = self.at(phase)?;
        let (value, after) = (content(&token), (!token.text.ends_with('…')).then_some("\u{a0}…"));
        Some(match self.tokens.name() {
            Some(_) => Part::new(html! { <>{ "…\u{a0}" }<mark>{ value }</mark>{ after }</> }, caption),
            None => Part::new(value, caption).marked(true),
        })
    }

    /// Says why the value does not look as it was written, if base64 is the reason.
    pub fn base64_note(self, phase: Phase) -> Option<Html> {
        let is_base64 = self.at(phase)?.kind == TokenKind::Base64;
        is_base64.then(|| html! { <p>{ self.t.s(msg::FOLLOWED_BASE64) }</p> })
    }
}
