//! Lesson markup: `` `code` ``, `*term*`, `{expression}`, and blank lines between paragraphs.
//!
//! In a text of several lines, code that is alone on its line is a command, which is shown on a line of its own.
//! So is a block between two fences of three backticks.
//!
//! `{` starts an expression only before a letter and not after `$`, so JSON, JSONPath and `${name}` need no escaping.

use cel::Program;
use protocol::lesson::{Inline, Lang, Line};

/// Literal text or a placeholder.
#[derive(Clone, Debug, PartialEq)]
enum Piece {
    Text(String),
    Placeholder(Program),
}

impl Piece {
    fn placeholder(&self) -> Option<&Program> {
        match self {
            Piece::Placeholder(program) => Some(program),
            Piece::Text(_) => None,
        }
    }
}

#[derive(Clone, Debug, PartialEq)]
enum Part {
    Plain(Piece),
    Code(Vec<Piece>),
    Command(Vec<Piece>),
    Term(String),
}

/// Parsed markup in one language.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Markup {
    paragraphs: Vec<Vec<Part>>,
}

/// Shown for a placeholder that has no value.
pub const UNKNOWN: &str = "?";

const FENCE: &str = "```";

/// Parses up to the first of the `delimiters`. Returns the pieces and the remaining text, which starts with it.
fn pieces<'a>(text: &'a str, delimiters: &[char]) -> Result<(Vec<Piece>, &'a str), String> {
    let (mut out, mut plain, mut rest) = (Vec::new(), String::new(), text);
    while let Some(c) = rest.chars().next().filter(|c| !delimiters.contains(c)) {
        let after = &rest[c.len_utf8()..];
        if c == '{' && after.starts_with(|c: char| c.is_ascii_alphabetic()) && !plain.ends_with('$') {
            let len = expression(after).ok_or_else(|| format!("{{{after}: the brace is not closed"))?;
            if !plain.is_empty() {
                out.push(Piece::Text(core::mem::take(&mut plain)));
            }
            let source = &after[..len];
            out.push(Piece::Placeholder(Program::new(source).map_err(|e| format!("{{{source}}}: {e}"))?));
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

impl Markup {
    /// Parses markup. Fails on an unclosed delimiter or an invalid expression.
    pub fn parse(text: &str) -> Result<Markup, String> {
        let (mut paragraphs, has_lines) = (Vec::new(), text.trim().contains('\n'));
        for paragraph in split_paragraphs(text).iter().map(|p| p.trim()).filter(|p| !p.is_empty()) {
            let (mut parts, mut rest) = (Vec::new(), paragraph);
            while !rest.is_empty() {
                if let Some(fenced) = rest.strip_prefix(FENCE) {
                    let (block, after) = fenced.split_once(FENCE).ok_or("a ``` is not closed")?;
                    parts.push(Part::Command(pieces(&fenced_commands(block), &[])?.0));
                    rest = after;
                } else if let Some(code) = rest.strip_prefix('`') {
                    let (inside, after) = pieces(code, &['`'])?;
                    let unclosed = || format!("the backtick before {code:?} is not closed");
                    let before = &paragraph[..paragraph.len() - rest.len()];
                    rest = after.strip_prefix('`').ok_or_else(unclosed)?;
                    let neighbours = [before.rsplit('\n').next(), rest.split('\n').next()];
                    let is_alone = neighbours.iter().flatten().all(|text| text.trim().is_empty());
                    parts.push(if has_lines && is_alone {
                        Part::Command(inside)
                    } else {
                        Part::Code(inside)
                    });
                } else if let Some(term) = rest.strip_prefix('*') {
                    let (inside, after) = term.split_once('*').ok_or("a * is not closed")?;
                    parts.push(Part::Term(inside.to_owned()));
                    rest = after;
                } else {
                    let (plain, after) = pieces(rest, &['`', '*'])?;
                    parts.extend(plain.into_iter().map(Part::Plain));
                    rest = after;
                }
            }
            paragraphs.push(parts);
        }
        Ok(Markup { paragraphs })
    }

    /// Returns the placeholder expressions.
    pub fn placeholders(&self) -> impl Iterator<Item = &Program> {
        fn inside(part: &Part) -> &[Piece] {
            match part {
                Part::Plain(p) => core::slice::from_ref(p),
                Part::Code(list) | Part::Command(list) => list,
                Part::Term(_) => &[],
            }
        }
        self.paragraphs.iter().flatten().flat_map(inside).filter_map(Piece::placeholder)
    }

    /// Renders the paragraphs, using `fill` to evaluate placeholders.
    pub fn paragraphs(&self, fill: &dyn Fn(&Program) -> String) -> Vec<Line> {
        let text = |piece: &Piece| match piece {
            Piece::Text(t) => t.clone(),
            Piece::Placeholder(f) => fill(f),
        };
        let run = |part: &Part| match part {
            Part::Plain(Piece::Text(t)) => Inline::Text(t.clone()),
            Part::Plain(Piece::Placeholder(f)) => Inline::Value(fill(f)),
            Part::Term(t) => Inline::Term(t.clone()),
            Part::Code(list) => Inline::Code(list.iter().map(text).collect()),
            Part::Command(list) => Inline::Command(list.iter().map(text).collect()),
        };
        self.paragraphs.iter().map(|p| p.iter().map(run).collect()).collect()
    }

    /// Renders all paragraphs as one text. The page shows the line feed between two as a space.
    pub fn line(&self, fill: &dyn Fn(&Program) -> String) -> Line {
        let lines = self.paragraphs(fill);
        lines.join(&Inline::Text("\n".to_owned()))
    }
}

/// Parses a text that has no placeholders, such as the note of an answer. A link to another answer,
/// `[text](answer:NAME)`, becomes its text.
///
/// # Errors
/// Those of [`Markup::parse`].
pub fn prose(mut text: &str) -> Result<Line, String> {
    let mut unlinked = String::new();
    while let Some((before, target)) = text.split_once("](answer:") {
        let ((before, label), (_, after)) =
            before.rsplit_once('[').zip(target.split_once(')')).ok_or("a link is incomplete")?;
        unlinked.extend([before, label]);
        text = after;
    }
    Ok(Markup::parse(&(unlinked + text))?.line(&|braced| format!("{{{}}}", braced.source())))
}

/// A command, a key or a number, in which placeholders are the only markup.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Template(Vec<Piece>);

impl Template {
    /// Parses a template. Fails on an unclosed brace or an invalid expression.
    pub fn parse(text: &str) -> Result<Template, String> {
        Ok(Template(pieces(text.trim(), &[])?.0))
    }

    /// Returns the placeholder expressions.
    pub fn placeholders(&self) -> impl Iterator<Item = &Program> {
        self.0.iter().filter_map(Piece::placeholder)
    }

    /// Substitutes the placeholders.
    ///
    /// # Errors
    /// Names the first for which `value` has none.
    pub fn fill(&self, value: impl Fn(&Program) -> Option<String>) -> Result<String, String> {
        let text = self.0.iter().map(|piece| match piece {
            Piece::Text(text) => Ok(text.clone()),
            Piece::Placeholder(p) => value(p).ok_or_else(|| format!("{{{}}} has no value", p.source())),
        });
        text.collect()
    }
}

/// A text in all three languages.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Text {
    pub en: Markup,
    pub ko: Markup,
    pub ja: Markup,
}

impl Text {
    pub fn get(&self, lang: Lang) -> &Markup {
        match lang {
            Lang::En => &self.en,
            Lang::Ko => &self.ko,
            Lang::Ja => &self.ja,
        }
    }

    /// Returns the placeholder expressions of all languages.
    pub fn placeholders(&self) -> impl Iterator<Item = &Program> {
        self.en.placeholders().chain(self.ko.placeholders()).chain(self.ja.placeholders())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(text: &str) -> Line {
        Markup::parse(text).unwrap().line(&|p| format!("<{}>", p.source()))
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
        assert_eq!(Markup::parse("a\nb\n\nc").unwrap().paragraphs(&|_| String::new()).len(), 2);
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
    fn prose_keeps_braces_and_the_text_of_a_link() {
        let expected = [
            Inline::Text("[a] b, c ".into()),
            Inline::Term("d".into()),
            Inline::Text(" ".into()),
            Inline::Code("{end}".into()),
        ];
        assert_eq!(prose("[a] [b](answer:x), [c](answer:y) *d* `{end}`").unwrap(), expected);
        assert!(prose("[a](answer:x").is_err());
    }

    #[test]
    fn rejects_unclosed_markup() {
        for text in ["a `b", "a *b", "{revision", "{a b}", "`{key(}`", "```\nls\n\nb"] {
            assert!(Markup::parse(text).is_err(), "{text}");
        }
    }
}
