//! Bounds the recursion of a program's own functions, which jaq runs on the native stack without a limit.
//!
//! ```text
//!   def f: 1 + f;   ─▶   def f:__guard( 1 + f);
//! ```
//! `__guard` counts how many bodies are being evaluated inside each other. Unlike the size of the stack, that number is
//! the same on every platform. Tail calls count too; the built-in loops, such as `until` and `recurse`, need no stack,
//! and count their iterations instead.

use super::{Kind, Val};
use jaq_core::load::lex::{Lexer, StrPart, Tok, Token};
use jaq_core::native::Fun;
use jaq_core::{Bind, Exn, Native, ValXs};
use std::cell::Cell;

/// The most nested calls. With twice as many, a body that uses `map_values` overflows the stack of Node.js.
const MAX_DEPTH: u32 = 128;
/// The most iterations between two outputs, during which a program cannot be interrupted.
const MAX_ITERATIONS: u32 = 1_000_000;
const GUARD: &str = "__guard";

/// How close a running program is to the limits.
#[derive(Default)]
pub(super) struct Limits {
    calls: Cell<u32>,
    iterations: Cell<u32>,
    /// This stays set, because `def f: f + f;` would otherwise reach the limit on each of its branches.
    exceeded: Cell<bool>,
}

impl Limits {
    /// Names the limit that the last output has exceeded, if any, and starts to count for the next.
    pub(super) fn check(&self) -> Result<(), String> {
        if self.exceeded.get() {
            Err(format!("recursion deeper than {MAX_DEPTH} calls"))
        } else if self.iterations.take() > MAX_ITERATIONS {
            Err(format!("more than {MAX_ITERATIONS} iterations without output"))
        } else {
            Ok(())
        }
    }

    /// Counts an iteration, and returns its input.
    fn iterate<'a, T: 'a>(&self, input: T) -> ValXs<'a, T, Val> {
        self.iterations.update(|iterations| iterations.saturating_add(1));
        let is_allowed = self.iterations.get() <= MAX_ITERATIONS;
        Box::new(std::iter::once(if is_allowed { Ok(input) } else { Err(Exn::halt(5)) }))
    }

    /// Returns the outputs of a function's body. Beyond the limit, it halts instead, which `try` does not catch.
    fn call<'a, T: 'a>(&'a self, body: impl FnOnce() -> ValXs<'a, T, Val> + 'a) -> ValXs<'a, T, Val> {
        let mut outputs = Some(std::iter::once_with(body).flatten());
        Box::new(std::iter::from_fn(move || {
            if self.exceeded.get() || self.calls.get() == MAX_DEPTH {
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
        caller.data().limits.call(move || body.run((context, input)))
    })
    .with_paths(|(mut caller, input)| {
        let (body, context) = caller.pop_fun();
        caller.data().limits.call(move || body.paths((context, input)))
    })
    .with_update(|(mut caller, input), update| {
        let (body, context) = caller.pop_fun();
        caller.data().limits.call(move || body.update((context, input), update))
    });
    (GUARD, [Bind::Fun(())].into(), native)
}

/// Returns `__iteration`, which acts as `.` does.
pub(super) fn iteration() -> Fun<Kind> {
    let native = Native::<Kind>::new(|(context, input)| context.data().limits.iterate(input))
        .with_paths(|(context, input)| context.data().limits.iterate(input))
        // On the left of `|=`, jaq nests the iterations.
        .with_update(|(context, input), update| context.data().limits.call(move || update(input)));
    ("__iteration", [].into(), native)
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
