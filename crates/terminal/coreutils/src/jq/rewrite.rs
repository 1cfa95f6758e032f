//! Inserts the checks of [`super::recursion`] into a program's text, because jaq has no hook for calls.
//!
//! Each function's body gets a guard. A guard would keep jaq from running tail calls without the stack, so those call a
//! loop inside the guard instead. Entering the loop needs stack too, and counts as a call:
//!
//! ```text
//!   def f: 1 + f;    ─▶   def f: __guard(1 + f);
//!   def f: .a | f;   ─▶   def f: __guard(
//!                           def __loop($__calls): __tail_calls($__calls) | (.a | __loop($__calls + 1));
//!                           __guard(__loop(0)));
//! ```

use super::recursion::{GUARD, TAIL_CALLS};
use jaq_core::load::lex::{Lexer, StrPart, Tok, Token};
use jaq_core::load::parse::{BinaryOp, Def, Parser, Term};
use jaq_core::load::span;
use std::ops::Range;

/// Returns a valid program with the checks inserted, or `None` if it defines no function.
pub(super) fn guard_definitions(program: &str) -> Option<String> {
    let mut rewriter = Rewriter { program, edits: Vec::new() };
    rewriter.visit(&Lexer::new(program).lex().ok()?);
    rewriter.edits.sort_by_key(|(range, _)| range.start);
    let mut guarded = program.to_owned();
    for (range, text) in rewriter.edits.iter().rev() {
        guarded.replace_range(range.clone(), text);
    }
    (!rewriter.edits.is_empty()).then_some(guarded)
}

struct Rewriter<'a> {
    program: &'a str,
    /// Disjoint byte ranges of the program, each with its replacement.
    edits: Vec<(Range<usize>, String)>,
}

impl Rewriter<'_> {
    /// Replaces `token`, which is a slice of the program.
    fn replace(&mut self, token: &str, text: impl Into<String>) {
        self.edits.push((span(self.program, token), text.into()));
    }

    fn visit(&mut self, tokens: &[Token<&str>]) {
        let mut open = Vec::new();
        for (index, token) in tokens.iter().enumerate() {
            match token {
                Token(":", _) => open.extend(signature_start(&tokens[..index]).map(|start| (start, token.0))),
                Token(";", _) => {
                    if let Some((start, colon)) = open.pop() {
                        self.guard(&tokens[start..=index], colon, token.0);
                    }
                }
                Token(_, Tok::Block(inner)) => self.visit(inner),
                Token(_, Tok::Str(parts)) => {
                    for part in parts {
                        if let StrPart::Term(inner) = part {
                            self.visit(std::slice::from_ref(inner));
                        }
                    }
                }
                _ => {}
            }
        }
    }

    /// Wraps the body of a definition, which lies between `colon` and `semicolon`.
    fn guard(&mut self, definition: &[Token<&str>], colon: &str, semicolon: &str) {
        let parsed = Parser::new(definition).parse(|parser| parser.defs()).unwrap_or_default();
        if let [function] = parsed.as_slice()
            && self.redirect_tail_calls(function, &function.body)
        {
            // The loop uses the function's filter parameters, so its own are placeholders.
            let list = |placeholder| -> String {
                let names = function.args.iter();
                names.flat_map(|&name| [";", if is_filter(name) { placeholder } else { name }]).collect()
            };
            let (parameters, arguments) = (list("$__unused"), list("0"));
            self.replace(
                colon,
                format!(":{GUARD}(def __loop($__calls{parameters}):{TAIL_CALLS}($__calls)|("),
            );
            self.replace(semicolon, format!(");{GUARD}(__loop(0{arguments})));"));
        } else {
            self.replace(colon, format!(":{GUARD}("));
            self.replace(semicolon, ");");
        }
    }

    /// Redirects the tail calls of `function` in `term` to the loop. Returns whether there were any.
    fn redirect_tail_calls(&mut self, function: &Def<&str>, term: &Term<&str>) -> bool {
        let shadows = |local: &Def<&str>| local.name == function.name || function.args.contains(&local.name);
        let tails: Vec<&Term<&str>> = match term {
            Term::Call(name, arguments) => return self.redirect_call(function, name, arguments),
            Term::BinOp(left, BinaryOp::Comma, right) => vec![left, right],
            Term::BinOp(_, BinaryOp::Pipe(_) | BinaryOp::Alt, right) => vec![right],
            Term::IfThenElse(branches, otherwise) => {
                branches.iter().map(|(_, then)| then).chain(otherwise.as_deref()).collect()
            }
            Term::Def(locals, rest) if !locals.iter().any(shadows) => vec![rest],
            _ => Vec::new(),
        };
        tails.iter().fold(false, |found, tail| self.redirect_tail_calls(function, tail) | found)
    }

    /// Redirects a call of `function` that passes its filters on unchanged. Others, such as `f(g | g)`, nest closures.
    fn redirect_call(&mut self, function: &Def<&str>, name: &str, arguments: &[Term<&str>]) -> bool {
        if name != function.name || arguments.len() != function.args.len() {
            return false;
        }
        if arguments.is_empty() {
            self.replace(name, "__loop($__calls+1)");
            return true;
        }
        let mut filters = Vec::new();
        for (parameter, argument) in function.args.iter().zip(arguments).filter(|(name, _)| is_filter(name)) {
            match argument {
                Term::Call(filter, none) if filter == parameter && none.is_empty() => filters.push(filter),
                _ => return false,
            }
        }
        let rest = self.program[span(self.program, name).end..].trim_start();
        let Some(parenthesis @ "(") = rest.get(..1) else { return false }; // A comment is in between.
        self.replace(name, "__loop");
        self.replace(parenthesis, "($__calls+1;");
        for filter in filters {
            self.replace(filter, "0");
        }
        true
    }
}

fn is_filter(parameter: &str) -> bool {
    !parameter.starts_with('$')
}

/// Returns the index of `def` if the tokens end with a function's signature.
fn signature_start(tokens: &[Token<&str>]) -> Option<usize> {
    match tokens {
        [before @ .., Token("def", _), Token(_, Tok::Word | Tok::Fmt)]
        | [before @ .., Token("def", _), Token(_, Tok::Word | Tok::Fmt), Token(_, Tok::Block(_))] => {
            Some(before.len())
        }
        _ => None,
    }
}
