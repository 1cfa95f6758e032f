//! Texts of lessons: `` `code` ``, `*term*`, `{expression}`, and empty lines between paragraphs.
//!
//! A `{` begins an expression only before a letter, so that JSON and JSONPath can stand in code as they are.

use cel::Program;
use protocol::lesson::{Lang, Line, Run};

/// Stretches of code or of plain text: written there, or filled in.
#[derive(Clone, Debug, PartialEq)]
enum Piece {
    Text(String),
    Fill(Program),
}

#[derive(Clone, Debug, PartialEq)]
enum Part {
    Plain(Piece),
    Code(Vec<Piece>),
    Term(String),
}

/// A text in one language.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Prose {
    paragraphs: Vec<Vec<Part>>,
}

/// What a fill shows that has no value yet.
pub const UNKNOWN: &str = "?";

/// Reads pieces up to the character `end` (or the end of the text), which is taken too.
fn pieces(text: &str, end: Option<char>) -> Result<(Vec<Piece>, &str), String> {
    let (mut out, mut plain, mut rest) = (Vec::new(), String::new(), text);
    while let Some(c) = rest.chars().next() {
        let after = &rest[c.len_utf8()..];
        if Some(c) == end {
            rest = after;
            if !plain.is_empty() {
                out.push(Piece::Text(plain));
            }
            return Ok((out, rest));
        }
        // Plain text ends where another mark begins.
        if end.is_none() && matches!(c, '`' | '*') {
            break;
        }
        if c == '{' && after.starts_with(|c: char| c.is_ascii_alphabetic()) {
            let len = expression(after).ok_or_else(|| format!("{{{after}: the brace is not closed"))?;
            if !plain.is_empty() {
                out.push(Piece::Text(core::mem::take(&mut plain)));
            }
            let source = &after[..len];
            out.push(Piece::Fill(Program::new(source).map_err(|e| format!("{{{source}}}: {e}"))?));
            rest = &after[len + 1..];
            continue;
        }
        plain.push(c);
        rest = after;
    }
    if end.is_some() {
        return Err(format!("the mark before {text:?} is not closed"));
    }
    if !plain.is_empty() {
        out.push(Piece::Text(plain));
    }
    Ok((out, rest))
}

/// Length of the expression before its closing brace; quotes and inner braces are passed over.
fn expression(text: &str) -> Option<usize> {
    let (mut quote, mut open) = (None, 0);
    let mut chars = text.char_indices();
    while let Some((at, c)) = chars.next() {
        match (quote, c) {
            (Some(_), '\\') => drop(chars.next()),
            (Some(q), c) if q == c => quote = None,
            (Some(_), _) => {}
            (None, '"' | '\'') => quote = Some(c),
            (None, '{') => open += 1,
            (None, '}') if open == 0 => return Some(at),
            (None, '}') => open -= 1,
            _ => {}
        }
    }
    None
}

impl Prose {
    /// Reads a text.
    ///
    /// # Errors
    /// A mark that is not closed, or an expression that is none.
    pub fn parse(text: &str) -> Result<Prose, String> {
        let mut paragraphs = Vec::new();
        for paragraph in text.trim().split("\n\n").map(str::trim).filter(|p| !p.is_empty()) {
            let (mut parts, mut rest) = (Vec::new(), paragraph);
            while !rest.is_empty() {
                if let Some(code) = rest.strip_prefix('`') {
                    let (inside, after) = pieces(code, Some('`'))?;
                    parts.push(Part::Code(inside));
                    rest = after;
                } else if let Some(term) = rest.strip_prefix('*') {
                    let (inside, after) = term.split_once('*').ok_or("a * is not closed")?;
                    parts.push(Part::Term(inside.to_owned()));
                    rest = after;
                } else {
                    let (plain, after) = pieces(rest, None)?;
                    parts.extend(plain.into_iter().map(Part::Plain));
                    rest = after;
                }
            }
            paragraphs.push(parts);
        }
        Ok(Prose { paragraphs })
    }

    /// The expressions in it.
    pub fn fills(&self) -> impl Iterator<Item = &Program> {
        fn inside(part: &Part) -> &[Piece] {
            match part {
                Part::Plain(p) => core::slice::from_ref(p),
                Part::Code(list) => list,
                Part::Term(_) => &[],
            }
        }
        self.paragraphs.iter().flatten().flat_map(inside).filter_map(|p| match p {
            Piece::Fill(f) => Some(f),
            Piece::Text(_) => None,
        })
    }

    /// Its paragraphs, with what `fill` gives for the expressions.
    pub fn paragraphs(&self, fill: &dyn Fn(&Program) -> String) -> Vec<Line> {
        let run = |part: &Part| match part {
            Part::Plain(Piece::Text(t)) => Run::Text(t.clone()),
            Part::Plain(Piece::Fill(f)) => Run::Value(fill(f)),
            Part::Term(t) => Run::Term(t.clone()),
            Part::Code(list) => {
                let text = |p: &Piece| match p {
                    Piece::Text(t) => t.clone(),
                    Piece::Fill(f) => fill(f),
                };
                Run::Code(list.iter().map(text).collect())
            }
        };
        self.paragraphs.iter().map(|p| p.iter().map(run).collect()).collect()
    }

    /// The same as one line.
    pub fn line(&self, fill: &dyn Fn(&Program) -> String) -> Line {
        let lines = self.paragraphs(fill);
        lines.join(&Run::Text(" ".to_owned()))
    }
}

/// A text in all three languages.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Text {
    /// English.
    pub en: Prose,
    /// Korean.
    pub ko: Prose,
    /// Japanese.
    pub ja: Prose,
}

impl Text {
    /// The text in a language.
    pub fn get(&self, lang: Lang) -> &Prose {
        match lang {
            Lang::En => &self.en,
            Lang::Ko => &self.ko,
            Lang::Ja => &self.ja,
        }
    }

    /// The expressions of all three.
    pub fn fills(&self) -> impl Iterator<Item = &Program> {
        self.en.fills().chain(self.ko.fills()).chain(self.ja.fills())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(text: &str) -> Line {
        Prose::parse(text).unwrap().line(&|p| format!("<{}>", p.source()))
    }

    #[test]
    fn marks() {
        let text = |t: &str| Run::Text(t.into());
        let (code, value) = (|t: &str| Run::Code(t.into()), |t: &str| Run::Value(t.into()));
        assert_eq!(line("a `b` c"), [text("a "), code("b"), text(" c")]);
        assert_eq!(
            line("a *세대*(generation)"),
            [text("a "), Run::Term("세대".into()), text("(generation)")]
        );
        assert_eq!(line("at {revision}."), [text("at "), value("<revision>"), text(".")]);
        assert_eq!(line("`get --rev={was.x}`"), [code("get --rev=<was.x>")]);
        assert_eq!(line("{key(\"a}`\").version}"), [value("<key(\"a}`\").version>")]);
        assert_eq!(line("`'{\"a\":{}}' {.data}`"), [code("'{\"a\":{}}' {.data}")]);
        assert_eq!(Prose::parse("a\nb\n\nc").unwrap().paragraphs(&|_| String::new()).len(), 2);
    }

    #[test]
    fn open_marks_are_errors() {
        for text in ["a `b", "a *b", "{revision", "{a b}", "`{key(}`"] {
            assert!(Prose::parse(text).is_err(), "{text}");
        }
    }
}
