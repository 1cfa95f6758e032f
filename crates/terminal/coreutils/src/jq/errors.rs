//! Translates jaq errors to jq's messages.

use super::parse::Parser;
use jaq_core::compile::Undefined;
use jaq_core::load;

/// Translates known jaq errors to jq's messages.
pub(super) fn translate(text: &str) -> String {
    try_translate(text).unwrap_or_else(|| text.to_owned())
}

fn try_translate(text: &str) -> Option<String> {
    let rest = text.strip_prefix("cannot use ")?;
    let (shown, what) = rest.rsplit_once(" as ")?;
    let v = Parser::new(shown.as_bytes()).next_value()?.ok()?;
    Some(match what {
        "array" => v.bad("cannot be sorted, as it is not an array"),
        "string" => v.bad("cannot be matched, as it is not a string"),
        "number" => v.bad("number required"),
        "integer" => "Range bounds must be numeric".to_owned(),
        other => v.bad(&format!("cannot be used as {other}")),
    })
}

/// Returns the 1-based line of `part` in `program`.
fn line_of(program: &str, part: &str) -> usize {
    let at = (part.as_ptr() as usize).checked_sub(program.as_ptr() as usize).filter(|n| *n <= program.len());
    program.as_bytes()[..at.unwrap_or(0)].iter().filter(|b| **b == b'\n').count() + 1
}

/// Formats a syntax error.
pub(super) fn load(program: &str, error: &load::Error<&str>) -> String {
    let found = match error {
        load::Error::Io(_) => {
            return "jq: error: not modelled here: modules\njq: 1 compile error\n".to_owned();
        }
        load::Error::Lex(e) => match e.first() {
            Some((load::lex::Expect::Delim(_), _)) | None => &program[program.len()..],
            Some((_, at)) => *at,
        },
        load::Error::Parse(e) => e.first().map_or(&program[program.len()..], |e| e.1),
    };
    let token = match found.chars().next() {
        None => "$end",
        Some('"') => "QQSTRING_START",
        Some('.') if found.len() > 1 && found.as_bytes()[1].is_ascii_alphabetic() => "FIELD",
        Some(c) if c.is_ascii_digit() => "LITERAL",
        Some(c) if c.is_ascii_alphabetic() || c == '_' => "IDENT",
        Some('|') => "'|'",
        Some(',') => "','",
        Some(';') => "';'",
        Some(':') => "':'",
        Some('%') => "'%'",
        Some(')') => "')'",
        Some('$') => "'$'",
        Some('*') => "'*'",
        Some('/') => "'/'",
        Some('+') => "'+'",
        Some('-') => "'-'",
        Some(_) => "INVALID_CHARACTER",
    };
    let line = line_of(program, found);
    let pad = " ".repeat(column_of(program, found));
    format!(
        "jq: error: syntax error, unexpected {token} (Unix shell quoting issues?) at <top-level>, line {line}:\n{program}{pad}\njq: 1 compile error\n"
    )
}

/// Returns the column that jq reports: at the end of the program, that of the last token.
fn column_of(program: &str, found: &str) -> usize {
    let at = (found.as_ptr() as usize).checked_sub(program.as_ptr() as usize).filter(|n| *n < program.len());
    if let Some(at) = at {
        return at;
    }
    let body = program.trim_end();
    let word = body.trim_end_matches(|c: char| c.is_alphanumeric() || c == '_');
    if word.len() < body.len() { word.len() } else { body.len().saturating_sub(1) }
}

/// Formats errors for undefined names.
pub(super) fn undefined(program: &str, errors: &[&(&str, Undefined)]) -> String {
    let mut out = String::new();
    for (name, kind) in errors {
        let shown = match kind {
            Undefined::Filter(arity) => format!("{name}/{arity}"),
            Undefined::Var => (*name).to_owned(),
            Undefined::Label => format!("$*label-{}", name.trim_start_matches('$')),
            _ => (*name).to_owned(),
        };
        let line = line_of(program, name);
        out += &format!("jq: error: {shown} is not defined at <top-level>, line {line}:\n{program}\n");
    }
    let n = errors.len();
    out + &format!("jq: {n} compile error{}\n", if n == 1 { "" } else { "s" })
}
