//! POSIX basic and extended regular expressions, as `grep`, `sed`, `awk` and `[[ =~ ]]` take them, on the `regex`
//! crate.
//!
//! The crate prefers the first alternative where POSIX wants the longest match: `grep -o 'a|ab'` finds `a` here.

use regex::bytes::{Regex, RegexBuilder};

/// A regular expression dialect.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Syntax {
    /// BRE with GNU's `\+`, `\?`, `\|`.
    Basic,
    /// ERE.
    Extended,
    /// `grep -F`
    Fixed,
    /// The subset of `grep -P` that the `regex` crate supports.
    Perl,
}

/// Matching options.
#[derive(Clone, Copy, Debug, Default)]
pub struct Flags {
    /// Matches case-insensitively.
    pub ignore_case: bool,
    /// `^` and `$` match at line ends (sed's `M`).
    pub multi_line: bool,
}

/// Translates a pattern to the crate's syntax. An error is GNU's text, e.g. `Unmatched ( or \(`.
pub fn translate(pattern: &str, syntax: Syntax) -> Result<String, String> {
    match syntax {
        Syntax::Fixed => Ok(regex::escape(pattern)),
        Syntax::Perl => Ok(pattern.to_string()),
        Syntax::Basic | Syntax::Extended => Translate {
            chars: pattern.chars().collect(),
            at: 0,
            extended: syntax == Syntax::Extended,
            out: String::new(),
            open: 0,
            can_repeat: false,
            start: true,
        }
        .run(),
    }
}

/// Compiles a POSIX or Perl pattern. The error is grep's message.
pub fn compile(pattern: &str, syntax: Syntax, flags: Flags) -> Result<Regex, String> {
    let source = translate(pattern, syntax)?;
    build(&source, flags)
}

/// Compiles a pattern already in the crate's syntax.
pub fn build(source: &str, flags: Flags) -> Result<Regex, String> {
    RegexBuilder::new(source)
        .case_insensitive(flags.ignore_case)
        .multi_line(flags.multi_line)
        .dot_matches_new_line(true)
        .unicode(true)
        .size_limit(8 << 20)
        .nest_limit(120)
        .build()
        .map_err(|e| match e {
            regex::Error::CompiledTooBig(_) => "Regular expression too big".to_string(),
            _ => "Invalid regular expression".to_string(),
        })
}

struct Translate {
    chars: Vec<char>,
    at: usize,
    extended: bool,
    out: String,
    open: u32,
    /// Whether the previous item can be repeated by `*`.
    can_repeat: bool,
    /// At the start of an expression or alternative.
    start: bool,
}

impl Translate {
    fn run(mut self) -> Result<String, String> {
        while let Some(&c) = self.chars.get(self.at) {
            self.at += 1;
            let ext = self.extended;
            match c {
                '\\' => self.escape()?,
                '.' => self.atom("."),
                '[' => {
                    let set = self.bracket()?;
                    self.atom(&set);
                }
                '*' if self.can_repeat => self.repeat("*"),
                '*' if ext && self.start => {} // GNU: a star at the start repeats nothing
                '*' => self.atom("\\*"),
                '^' if ext || self.start => {
                    self.out.push('^');
                    self.can_repeat = false;
                }
                '$' if ext || self.at_end() => {
                    self.out.push('$');
                    self.can_repeat = false;
                    self.start = false;
                }
                '(' if ext => self.group(),
                ')' if ext && self.open > 0 => self.close(),
                ')' if ext => self.atom("\\)"),
                '|' if ext => self.alternative(),
                '+' | '?' if ext => {
                    if self.can_repeat {
                        self.repeat(c.encode_utf8(&mut [0; 4]));
                    } else {
                        self.atom(&format!("\\{c}"));
                    }
                }
                '{' if ext => {
                    let at = self.at;
                    match self.interval("}") {
                        Ok(text) if self.can_repeat => self.repeat(&text),
                        _ => {
                            self.at = at;
                            self.atom("\\{");
                        }
                    }
                }
                c => {
                    let text = regex::escape(c.encode_utf8(&mut [0; 4]));
                    self.atom(&text);
                }
            }
        }
        if self.open > 0 {
            return Err("Unmatched ( or \\(".into());
        }
        Ok(self.out)
    }

    fn atom(&mut self, text: &str) {
        self.out.push_str(text);
        self.can_repeat = true;
        self.start = false;
    }

    /// A repetition; repeated again it is grouped, since the crate reads `a*?` as a lazy star.
    fn repeat(&mut self, text: &str) {
        if self.out.ends_with(['*', '+', '?', '}'])
            && !self.out.ends_with("\\*")
            && !self.out.ends_with("\\+")
        {
            if text == "*" && self.out.ends_with('*') {
                return;
            }
            // the last repeated atom cannot be found cheaply; a repeat of a repeat of it matches what `*` does
            self.out.pop();
            while text != "}" && self.out.ends_with(|c: char| c.is_ascii_digit() || c == ',' || c == '{') {
                self.out.pop();
            }
            self.out.push('*');
            return;
        }
        self.out.push_str(text);
    }

    fn group(&mut self) {
        self.open += 1;
        self.out.push('(');
        self.can_repeat = false;
        self.start = true;
    }

    fn close(&mut self) {
        self.open -= 1;
        self.out.push(')');
        self.can_repeat = true;
        self.start = false;
    }

    fn alternative(&mut self) {
        self.out.push('|');
        self.can_repeat = false;
        self.start = true;
    }

    /// Whether a `$` of a basic expression is an anchor: at the end, or before `\)` and `\|`.
    fn at_end(&self) -> bool {
        match self.chars.get(self.at) {
            None => true,
            Some('\\') => matches!(self.chars.get(self.at + 1), Some(')' | '|')),
            Some(_) => false,
        }
    }

    fn escape(&mut self) -> Result<(), String> {
        let Some(&c) = self.chars.get(self.at) else { return Err("Trailing backslash".into()) };
        self.at += 1;
        let basic = !self.extended;
        match c {
            '(' if basic => self.group(),
            ')' if basic => {
                if self.open == 0 {
                    return Err("Unmatched ) or \\)".into());
                }
                self.close();
            }
            '|' if basic => self.alternative(),
            '+' | '?' if basic => {
                if self.can_repeat {
                    self.repeat(c.encode_utf8(&mut [0; 4]));
                } else {
                    self.atom(&format!("\\{c}"));
                }
            }
            '{' if basic => {
                let text = self.interval("\\}")?;
                if !self.can_repeat {
                    return Err("Invalid preceding regular expression".into());
                }
                self.repeat(&text);
            }
            '1'..='9' => return Err(format!("not modelled here: the back-reference \\{c} in a pattern")),
            'w' | 'W' | 's' | 'S' => self.atom(match c {
                'w' => "[[:word:]]",
                'W' => "[^[:word:]]",
                's' => "[[:space:]]",
                _ => "[^[:space:]]",
            }),
            'b' | 'B' => {
                self.out.push_str(if c == 'b' { "\\b" } else { "\\B" });
                self.start = false;
            }
            '<' => self.out.push_str("\\b{start}"),
            '>' => self.out.push_str("\\b{end}"),
            '`' => self.out.push_str("\\A"),
            '\'' => self.out.push_str("\\z"),
            'n' => self.atom("\\n"),
            't' => self.atom("\\t"),
            c => {
                let text = regex::escape(c.encode_utf8(&mut [0; 4]));
                self.atom(&text);
            }
        }
        Ok(())
    }

    /// `{n,m}` after its opening.
    fn interval(&mut self, close: &str) -> Result<String, String> {
        let rest: String = self.chars[self.at..].iter().take(24).collect();
        let Some(end) = rest.find(close) else {
            return Err(if self.extended { "Unmatched { ".into() } else { "Unmatched \\{".into() });
        };
        let inside = &rest[..end];
        let (low, high) = match inside.split_once(',') {
            Some((l, h)) => (l, Some(h)),
            None => (inside, None),
        };
        let number = |s: &str| match s.parse::<u32>() {
            Ok(n) if n <= 32767 => Ok(n),
            Ok(_) => Err("Regular expression too big".to_string()),
            Err(_) => Err("Invalid content of \\{\\}".to_string()),
        };
        let low = if low.is_empty() && high.is_some() { 0 } else { number(low)? };
        let text = match high {
            None => format!("{{{low}}}"),
            Some("") => format!("{{{low},}}"),
            Some(h) => {
                let high = number(h)?;
                if high < low {
                    return Err("Invalid content of \\{\\}".into());
                }
                format!("{{{low},{high}}}")
            }
        };
        self.at += inside.chars().count() + close.len();
        Ok(text)
    }

    fn bracket(&mut self) -> Result<String, String> {
        const UNMATCHED: &str = "Unmatched [, [^, [:, [., or [=";
        let mut out = String::from("[");
        if self.chars.get(self.at) == Some(&'^') {
            self.at += 1;
            out.push('^');
        }
        let mut first = true;
        loop {
            let Some(&c) = self.chars.get(self.at) else { return Err(UNMATCHED.into()) };
            if c == ']' && !first {
                self.at += 1;
                break;
            }
            first = false;
            if c == '['
                && let Some(&kind @ (':' | '.' | '=')) = self.chars.get(self.at + 1)
            {
                let rest: String = self.chars[self.at + 2..].iter().take(16).collect();
                let Some(end) = rest.find(&format!("{kind}]")) else { return Err(UNMATCHED.into()) };
                let name = &rest[..end];
                self.at += 2 + name.chars().count() + 2;
                if kind == ':' {
                    out.push_str(match name {
                        // Approximated without Unicode tables: ASCII letters and everything from U+00AA on.
                        "alpha" => "a-zA-Z\\x{aa}-\\x{10ffff}",
                        "digit" => "0-9",
                        "alnum" => "a-zA-Z0-9\\x{aa}-\\x{10ffff}",
                        "upper" => "[:upper:]",
                        "lower" => "[:lower:]",
                        "space" => "[:space:]",
                        "blank" => "[:blank:]",
                        "punct" => "[:punct:]",
                        "xdigit" => "[:xdigit:]",
                        "cntrl" => "[:cntrl:]",
                        "print" => "[:print:]",
                        "graph" => "[:graph:]",
                        _ => return Err("Invalid character class name".into()),
                    });
                } else {
                    name.chars().for_each(|c| push_literal(&mut out, c));
                }
                continue;
            }
            if self.chars.get(self.at + 1) == Some(&'-')
                && let Some(&high) = self.chars.get(self.at + 2)
                && high != ']'
            {
                if c > high {
                    return Err("Invalid range end".into());
                }
                push_literal(&mut out, c);
                out.push('-');
                push_literal(&mut out, high);
                self.at += 3;
                continue;
            }
            push_literal(&mut out, c);
            self.at += 1;
        }
        out.push(']');
        Ok(out)
    }
}

fn push_literal(out: &mut String, c: char) {
    if c.is_alphanumeric() {
        out.push(c);
    } else {
        out.push_str(&format!("\\x{{{:x}}}", u32::from(c)));
    }
}
