//! The markup of a step's texts: `` `code` ``, `*term*`, `{expression}`, `[text](answer:NAME)`, and blank lines between
//! paragraphs.
//!
//! In a text of several lines, code that is alone on its line is a command, which is shown on a line of its own.
//! So is a block between two fences of three backticks.
//!
//! `{` starts an expression only before a letter and not after `$`, so JSON, JSONPath and `${name}` need no escaping.

use crate::value::Scalar;
use protocol::lesson::{Inline, Line};
use serde::de::{DeserializeOwned, Error};
use serde::{Deserialize, Deserializer, Serialize, Serializer};

/// A CEL expression. It is serialized as its source.
pub trait Expression: Clone + Default + Serialize + DeserializeOwned {
    /// Parses it, or says what is wrong with it.
    fn parse(source: &str) -> Result<Self, String>;

    /// Returns it as it was written.
    fn source(&self) -> &str;
}

impl Expression for String {
    fn parse(source: &str) -> Result<String, String> {
        Ok(source.to_owned())
    }

    fn source(&self) -> &str {
        self
    }
}

/// Literal text or a placeholder.
#[derive(Clone, Debug, PartialEq)]
enum Piece<E> {
    Text(String),
    Placeholder(E),
}

impl<E> Piece<E> {
    fn placeholder(&self) -> Option<&E> {
        match self {
            Piece::Placeholder(program) => Some(program),
            Piece::Text(_) => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
enum Part<E> {
    Plain(Piece<E>),
    Code(Vec<Piece<E>>),
    Command(Vec<Piece<E>>),
    Term(String),
    Link { text: String, answer: String },
}

/// Parsed markup in one language.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Markup<E = String> {
    source: String,
    paragraphs: Vec<Vec<Part<E>>>,
}

const FENCE: &str = "```";

fn starts_placeholder(before: &str, rest: &str) -> bool {
    let is_braced =
        rest.strip_prefix('{').is_some_and(|after| after.starts_with(|c: char| c.is_ascii_alphabetic()));
    is_braced && !before.ends_with('$')
}

/// Splits a text that starts with a link into the link's text, the name of its answer, and the rest.
fn link(text: &str) -> Option<(&str, &str, &str)> {
    let inside = text.strip_prefix('[')?;
    let (label, rest) = inside.split_at(inside.find(['[', ']'])?);
    let target = rest.strip_prefix("](answer:")?;
    let (answer, rest) = target.split_at(target.find(|c: char| !c.is_ascii_alphanumeric() && c != '-')?);
    Some((label, answer, rest.strip_prefix(')')?))
}

/// Parses until the remaining text satisfies `is_end`. Returns the pieces and that text.
fn pieces<E: Expression>(text: &str, is_end: fn(&str) -> bool) -> Result<(Vec<Piece<E>>, &str), String> {
    let (mut out, mut plain, mut rest) = (Vec::new(), String::new(), text);
    while let Some(c) = rest.chars().next().filter(|_| !is_end(rest)) {
        let after = &rest[c.len_utf8()..];
        if starts_placeholder(&plain, rest) {
            let len = expression(after).ok_or_else(|| format!("{{{after}: the brace is not closed"))?;
            if !plain.is_empty() {
                out.push(Piece::Text(core::mem::take(&mut plain)));
            }
            let source = &after[..len];
            out.push(Piece::Placeholder(E::parse(source).map_err(|e| format!("{{{source}}}: {e}"))?));
            rest = &after[len + 1..];
            continue;
        }
        plain.push(c);
        rest = after;
    }
    if !plain.is_empty() {
        out.push(Piece::Text(plain));
    }
    Ok((out, rest))
}

/// Returns the offset of the closing brace, skipping string literals and nested braces.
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

/// Splits a text at the blank lines that are outside fenced blocks.
fn split_paragraphs(text: &str) -> Vec<String> {
    let (mut paragraphs, mut is_in_block) = (Vec::<String>::new(), false);
    for lines in text.split("\n\n") {
        match paragraphs.last_mut().filter(|_| is_in_block) {
            Some(paragraph) => paragraph.extend(["\n\n", lines]),
            None => paragraphs.push(lines.to_owned()),
        }
        is_in_block ^= lines.matches(FENCE).count() % 2 == 1;
    }
    paragraphs
}

/// Returns the text between two fences, without the name of its language and the indentation that its lines share.
fn fenced_commands(block: &str) -> String {
    let is_language = |text: &str| text.trim().chars().all(|c| c.is_alphanumeric() || "-+_".contains(c));
    let commands =
        block.split_once('\n').filter(|(first, _)| is_language(first)).map_or(block, |(_, rest)| rest);
    let lines: Vec<_> = commands.trim_end().lines().skip_while(|line| line.trim().is_empty()).collect();
    let indentation = |line: &&str| line.bytes().position(|byte| byte != b' ');
    let shared = lines.iter().filter_map(indentation).min().unwrap_or(0);
    lines.iter().map(|line| line.get(shared..).unwrap_or("")).collect::<Vec<_>>().join("\n")
}

impl<E: Expression> Markup<E> {
    /// Parses markup. Fails on an unclosed delimiter or an invalid expression.
    pub fn parse(text: &str) -> Result<Markup<E>, String> {
        let (mut paragraphs, has_lines) = (Vec::new(), text.trim().contains('\n'));
        for paragraph in split_paragraphs(text).iter().map(|p| p.trim()).filter(|p| !p.is_empty()) {
            let (mut parts, mut rest) = (Vec::new(), paragraph);
            while !rest.is_empty() {
                if let Some(fenced) = rest.strip_prefix(FENCE) {
                    let (block, after) = fenced.split_once(FENCE).ok_or("a ``` is not closed")?;
                    parts.push(Part::Command(pieces(&fenced_commands(block), |_| false)?.0));
                    rest = after;
                } else if let Some(code) = rest.strip_prefix('`') {
                    let (inside, after) = pieces(code, |rest| rest.starts_with('`'))?;
                    let unclosed = || format!("the backtick before {code:?} is not closed");
                    let before = &paragraph[..paragraph.len() - rest.len()];
                    rest = after.strip_prefix('`').ok_or_else(unclosed)?;
                    let is_visible = |c: &char| *c == '\n' || !c.is_whitespace();
                    let neighbours = [before.chars().rfind(is_visible), rest.chars().find(is_visible)];
                    let is_alone = neighbours.iter().flatten().all(|c| *c == '\n');
                    parts.push(if has_lines && is_alone {
                        Part::Command(inside)
                    } else {
                        Part::Code(inside)
                    });
                } else if let Some(term) = rest.strip_prefix('*') {
                    let (inside, after) = term.split_once('*').ok_or("a * is not closed")?;
                    parts.push(Part::Term(inside.to_owned()));
                    rest = after;
                } else if let Some((text, answer, after)) = link(rest) {
                    parts.push(Part::Link { text: text.to_owned(), answer: answer.to_owned() });
                    rest = after;
                } else {
                    let (plain, after) =
                        pieces(rest, |rest| rest.starts_with(['`', '*']) || link(rest).is_some())?;
                    parts.extend(plain.into_iter().map(Part::Plain));
                    rest = after;
                }
            }
            paragraphs.push(parts);
        }
        Ok(Markup { source: text.to_owned(), paragraphs })
    }
}

impl<E> Markup<E> {
    /// Returns the placeholder expressions.
    pub fn placeholders(&self) -> impl Iterator<Item = &E> {
        fn inside<E>(part: &Part<E>) -> &[Piece<E>] {
            match part {
                Part::Plain(p) => core::slice::from_ref(p),
                Part::Code(list) | Part::Command(list) => list,
                Part::Term(_) | Part::Link { .. } => &[],
            }
        }
        self.paragraphs.iter().flatten().flat_map(inside).filter_map(Piece::placeholder)
    }

    /// Renders the paragraphs, using `fill` to evaluate placeholders.
    pub fn paragraphs(&self, fill: &dyn Fn(&E) -> String) -> Vec<Line> {
        let text = |piece: &Piece<E>| match piece {
            Piece::Text(t) => t.clone(),
            Piece::Placeholder(f) => fill(f),
        };
        let run = |part: &Part<E>| match part {
            Part::Plain(Piece::Text(t)) => Inline::Text(t.clone()),
            Part::Plain(Piece::Placeholder(f)) => Inline::Value(fill(f)),
            Part::Term(t) => Inline::Term(t.clone()),
            Part::Link { text, answer } => Inline::Link { text: text.clone(), answer: answer.clone() },
            Part::Code(list) => Inline::Code(list.iter().map(text).collect()),
            Part::Command(list) => Inline::Command(list.iter().map(text).collect()),
        };
        self.paragraphs.iter().map(|p| p.iter().map(run).collect()).collect()
    }

    /// Renders all paragraphs as one text. The page shows the line feed between two as a space.
    pub fn line(&self, fill: &dyn Fn(&E) -> String) -> Line {
        let lines = self.paragraphs(fill);
        lines.join(&Inline::Text("\n".to_owned()))
    }
}

impl Markup {
    /// Renders a text that has no placeholders, such as the note of a step. Braces stay as they are.
    pub fn literal(&self) -> Vec<Line> {
        self.paragraphs(&|source| format!("{{{source}}}"))
    }
}

/// A command, a key or a number, in which placeholders are the only markup.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Template<E = String> {
    source: String,
    pieces: Vec<Piece<E>>,
}

impl<E: Expression> Template<E> {
    /// Parses a template. Fails on an unclosed brace or an invalid expression.
    pub fn parse(text: &str) -> Result<Template<E>, String> {
        Ok(Template { source: text.to_owned(), pieces: pieces(text.trim(), |_| false)?.0 })
    }

    /// Returns the placeholder expressions.
    pub fn placeholders(&self) -> impl Iterator<Item = &E> {
        self.pieces.iter().filter_map(Piece::placeholder)
    }

    /// Substitutes the placeholders.
    ///
    /// # Errors
    /// Names the first for which `value` has none.
    pub fn fill(&self, value: impl Fn(&E) -> Option<String>) -> Result<String, String> {
        let text = self.pieces.iter().map(|piece| match piece {
            Piece::Text(text) => Ok(text.clone()),
            Piece::Placeholder(p) => value(p).ok_or_else(|| format!("{{{}}} has no value", p.source())),
        });
        text.collect()
    }
}

impl Template {
    /// Returns the template that stands for exactly this text, by escaping the braces that would start a placeholder.
    pub fn literal(text: &str) -> Template {
        let escape = |(at, c)| match starts_placeholder(&text[..at], &text[at..]) {
            true => r#"{string("{")}"#.to_owned(),
            false => String::from(c),
        };
        Template {
            source: text.char_indices().map(escape).collect(),
            pieces: vec![Piece::Text(text.to_owned())],
        }
    }
}

macro_rules! written_as_source {
    ($($type:ident),*) => {$(
        impl<E> Serialize for $type<E> {
            fn serialize<S: Serializer>(&self, serializer: S) -> Result<S::Ok, S::Error> {
                serializer.serialize_str(&self.source)
            }
        }

        impl<'de, E: Expression> Deserialize<'de> for $type<E> {
            fn deserialize<D: Deserializer<'de>>(deserializer: D) -> Result<Self, D::Error> {
                $type::parse(&Scalar::deserialize(deserializer)?.0).map_err(Error::custom)
            }
        }
    )*};
}

written_as_source!(Markup, Template);

#[cfg(test)]
mod tests {
    use super::*;

    fn line(text: &str) -> Line {
        <Markup>::parse(text).unwrap().line(&|source| format!("<{source}>"))
    }

    #[test]
    fn parses_markup() {
        let text = |t: &str| Inline::Text(t.into());
        let (code, value) = (|t: &str| Inline::Code(t.into()), |t: &str| Inline::Value(t.into()));
        assert_eq!(line("a `b` c"), [text("a "), code("b"), text(" c")]);
        assert_eq!(
            line("a *세대*(generation)"),
            [text("a "), Inline::Term("세대".into()), text("(generation)")]
        );
        assert_eq!(line("at {revision}."), [text("at "), value("<revision>"), text(".")]);
        assert_eq!(line("`get --rev={was.x}`"), [code("get --rev=<was.x>")]);
        assert_eq!(line("{key(\"a}`\").version}"), [value("<key(\"a}`\").version>")]);
        assert_eq!(line("`'{\"a\":{}}' {.data}`"), [code("'{\"a\":{}}' {.data}")]);
        assert_eq!(<Markup>::parse("a\nb\n\nc").unwrap().paragraphs(&|_| String::new()).len(), 2);
    }

    #[test]
    fn code_that_is_alone_on_one_of_several_lines_is_a_command() {
        let commands = |text| {
            let command = |run| if let Inline::Command(command) = run { Some(command) } else { None };
            line(text).into_iter().filter_map(command).collect::<Vec<_>>()
        };
        assert_eq!(commands("Run:\n\n`rm -rf a`\n\n`ls {leader}`"), ["rm -rf a", "ls <leader>"]);
        assert_eq!(commands("`rm -rf a` \n `ls`\nThen see `b`\n`c` and `d`."), ["rm -rf a", "ls"]);
        assert_eq!(commands("`cd a\nls`"), ["cd a\nls"]);
        assert_eq!(commands("Run:\n```sh\ncd a\nls\n```"), ["cd a\nls"]);
        assert_eq!(commands("```\ncd a\n\nls\n```\n\nThen `b`."), ["cd a\n\nls"]);
        assert_eq!(commands("```shell-session\nls\n```"), ["ls"]);
        assert_eq!(commands("```cd a\nls```"), ["cd a\nls"]);
        assert_eq!(commands("Run:\n  ```\n  a:\n    b: c\n  ```"), ["a:\n  b: c"]);
        assert_eq!(commands("`NOSPACE`\n"), [""; 0]);
    }

    #[test]
    fn a_note_keeps_its_braces_and_links_only_to_answers() {
        let link = Inline::Link { text: "b".into(), answer: "x-1".into() };
        let expected = [
            Inline::Text("[a] ".into()),
            link,
            Inline::Text(" [c](d) ".into()),
            Inline::Code("{end}".into()),
        ];
        assert_eq!(Markup::parse("[a] [b](answer:x-1) [c](d) `{end}`").unwrap().literal(), [expected]);
    }

    #[test]
    fn rejects_unclosed_markup() {
        for text in ["a `b", "a *b", "{revision", "```\nls\n\nb"] {
            assert!(<Markup>::parse(text).is_err(), "{text}");
        }
    }
}
