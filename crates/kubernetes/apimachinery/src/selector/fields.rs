//! Field selectors: `metadata.name=web,status.phase!=Running`.

/// A condition on one field.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// Field label, such as `status.phase`.
    pub field: String,
    /// `!=` instead of `=`
    pub negated: bool,
    /// The unescaped value to compare with.
    pub value: String,
}

/// A conjunction of requirements. An empty selector matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Selector {
    /// The requirements, sorted by their source text.
    pub requirements: Vec<Requirement>,
}

impl Selector {
    /// Parses a selector (`fields.ParseSelector`). The error is upstream's message text.
    pub fn parse(s: &str) -> Result<Selector, String> {
        let mut terms = split_terms(s);
        terms.sort_unstable();
        let mut requirements = Vec::new();
        for t in terms.into_iter().filter(|t| !t.is_empty()) {
            let Some((field, op, value)) = split_term(t) else {
                return Err(format!("invalid selector: '{s}'; can't understand '{t}'"));
            };
            if !(field.is_empty() && value.is_empty()) {
                let (field, negated) = (field.into(), op == "!=");
                requirements.push(Requirement { field, negated, value: unescape(value)? });
            }
        }
        Ok(Selector { requirements })
    }
    /// Returns whether it selects everything.
    pub fn is_empty(&self) -> bool {
        self.requirements.is_empty()
    }
    /// Returns whether the fields looked up by `get` match. A missing field counts as empty.
    pub fn matches<'a>(&self, get: impl Fn(&str) -> Option<&'a str>) -> bool {
        self.requirements.iter().all(|r| (get(&r.field).unwrap_or("") == r.value) != r.negated)
    }
}

impl std::fmt::Display for Selector {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        for (i, r) in self.requirements.iter().enumerate() {
            let comma = if i > 0 { "," } else { "" };
            let op = if r.negated { "!=" } else { "=" };
            write!(f, "{comma}{}{op}{}", r.field, escape(&r.value))?;
        }
        Ok(())
    }
}

/// Escapes `\`, `,` and `=` in a value (`fields.EscapeValue`).
pub fn escape(s: &str) -> String {
    s.replace('\\', "\\\\").replace(',', "\\,").replace('=', "\\=")
}

fn unescape(s: &str) -> Result<String, String> {
    let mut out = String::with_capacity(s.len());
    let mut chars = s.chars();
    while let Some(c) = chars.next() {
        match c {
            '\\' => match chars.next() {
                Some(e @ ('\\' | ',' | '=')) => out.push(e),
                Some(e) => return Err(format!("invalid field selector: invalid escape sequence: \\{e}")),
                None => return Err("invalid field selector: invalid escape sequence: \\".into()),
            },
            ',' | '=' => {
                return Err(format!("invalid field selector: unescaped character in value: {}", c as u32));
            }
            c => out.push(c),
        }
    }
    Ok(out)
}

fn split_terms(s: &str) -> Vec<&str> {
    let mut out = Vec::new();
    let (mut start, mut escaped) = (0, false);
    for (i, c) in s.char_indices() {
        match c {
            _ if escaped => escaped = false,
            '\\' => escaped = true,
            ',' => {
                out.push(&s[start..i]);
                start = i + 1;
            }
            _ => {}
        }
    }
    out.push(&s[start..]);
    out
}

fn split_term(t: &str) -> Option<(&str, &'static str, &str)> {
    t.char_indices().find_map(|(i, _)| {
        ["!=", "==", "="]
            .into_iter()
            .find(|op| t[i..].starts_with(op))
            .map(|op| (&t[..i], op, &t[i + op.len()..]))
    })
}
