//! Bounds the recursion of a program's own functions, which jaq runs on the native stack without a limit.
//!
//! ```text
//!   def f: 1 + f;   ─▶   def f:__guard( 1 + f);
//! ```
//! `__guard` counts how many bodies are being evaluated inside each other. Unlike the size of the stack, that number is
//! the same on every platform. Tail calls count too; the built-in loops, such as `until` and `recurse`, do not.

use super::{Kind, Val};
use jaq_core::load::lex::{Lexer, StrPart, Tok, Token};
use jaq_core::native::Fun;
use jaq_core::{Bind, Exn, Native, ValXs};
use std::cell::Cell;

/// The most nested calls. With twice as many, a body that uses `map_values` overflows the stack of Node.js.
pub(super) const MAX_DEPTH: u32 = 128;
const GUARD: &str = "__guard";

/// The nesting of a running program's calls.
#[derive(Default)]
pub(super) struct Depth {
    calls: Cell<u32>,
    /// This stays set, because `def f: f + f;` would otherwise reach the limit on each of its branches.
    exceeded: Cell<bool>,
}

impl Depth {
    pub(super) fn is_exceeded(&self) -> bool {
        self.exceeded.get()
    }

    /// Returns the outputs of a function's body. Beyond the limit, it halts instead, which `try` does not catch.
    fn call<'a, T: 'a>(&'a self, body: impl FnOnce() -> ValXs<'a, T, Val> + 'a) -> ValXs<'a, T, Val> {
        let mut outputs = Some(std::iter::once_with(body).flatten());
        Box::new(std::iter::from_fn(move || {
            if self.is_exceeded() || self.calls.get() == MAX_DEPTH {
                self.exceeded.set(true);
                return outputs.take().map(|_| Err(Exn::halt(5)));
            }
            self.calls.update(|calls| calls + 1);
            let output = outputs.as_mut().and_then(Iterator::next);
            self.calls.update(|calls| calls - 1);
            output
        }))
    }
}

/// Returns `__guard(f)`, which acts as `f` does, also in `path` and on the left of `|=`.
pub(super) fn guard() -> Fun<Kind> {
    let native = Native::<Kind>::new(|(mut caller, input)| {
        let (body, context) = caller.pop_fun();
        caller.data().depth.call(move || body.run((context, input)))
    })
    .with_paths(|(mut caller, input)| {
        let (body, context) = caller.pop_fun();
        caller.data().depth.call(move || body.paths((context, input)))
    })
    .with_update(|(mut caller, input), update| {
        let (body, context) = caller.pop_fun();
        caller.data().depth.call(move || body.update((context, input), update))
    });
    (GUARD, [Bind::Fun(())].into(), native)
}

/// Returns a valid program with a guard around the body of each function, or `None` if it defines none.
pub(super) fn guard_definitions(program: &str) -> Option<String> {
    let mut delimiters = Vec::new();
    find_bodies(&Lexer::new(program).lex().ok()?, &mut delimiters);
    let (mut guarded, opening) = (program.to_owned(), format!(":{GUARD}("));
    for &delimiter in delimiters.iter().rev() {
        let replacement = if delimiter == ":" { &opening } else { ");" };
        guarded.replace_range(jaq_core::load::span(program, delimiter), replacement);
    }
    (!delimiters.is_empty()).then_some(guarded)
}

/// Appends the `:` before each body and the `;` after it, in the order of the text.
fn find_bodies<'a>(tokens: &[Token<&'a str>], delimiters: &mut Vec<&'a str>) {
    let mut open = 0;
    for (index, token) in tokens.iter().enumerate() {
        match token {
            Token(":", _) if ends_with_signature(&tokens[..index]) => {
                open += 1;
                delimiters.push(token.0);
            }
            Token(";", _) if open > 0 => {
                open -= 1;
                delimiters.push(token.0);
            }
            Token(_, Tok::Block(inner)) => find_bodies(inner, delimiters),
            Token(_, Tok::Str(parts)) => {
                for part in parts {
                    if let StrPart::Term(inner) = part {
                        find_bodies(std::slice::from_ref(inner), delimiters);
                    }
                }
            }
            _ => {}
        }
    }
}

fn ends_with_signature(tokens: &[Token<&str>]) -> bool {
    matches!(
        tokens,
        [.., Token("def", _), Token(_, Tok::Word | Tok::Fmt)]
            | [.., Token("def", _), Token(_, Tok::Word | Tok::Fmt), Token(_, Tok::Block(_))]
    )
}
