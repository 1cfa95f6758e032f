//! Label selectors: `app=web,tier in (a, b),!canary`, and the `LabelSelector` struct of the API.

use crate::json::Json;
use crate::meta::{is_qualified_name, is_valid_label_value};
use crate::types::Map;
use crate::types::metav1::LabelSelector;
use gocompat::strconv::quote;
use std::collections::BTreeMap;

/// The operator of a requirement.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Operator {
    /// `key in (a,b)`: the label has one of the values.
    In,
    /// `key notin (a,b)`: the label is missing or has none of the values.
    NotIn,
    /// `key=a`.
    Equals,
    /// `key==a`: equivalent to `Equals`.
    DoubleEquals,
    /// `key!=a`: also matches if the label is missing.
    NotEquals,
    /// `key`: the label exists.
    Exists,
    /// `!key`.
    DoesNotExist,
    /// `key>1`: false unless both sides are integers.
    GreaterThan,
    /// `key<1`: false unless both sides are integers.
    LessThan,
}

/// One requirement on one key.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Requirement {
    /// The label's key, with its prefix: `app.kubernetes.io/name`.
    pub key: String,
    /// Determines how many values are allowed.
    pub operator: Operator,
    /// The operands; sorted if parsed from a string.
    pub values: Vec<String>,
}

/// A conjunction of requirements. An empty selector matches everything.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Selector {
    /// The requirements, sorted by key.
    pub requirements: Vec<Requirement>,
    /// Selects no object, whatever `requirements` holds: a missing LabelSelector.
    pub nothing: bool,
}

impl Requirement {
    /// Creates a validated requirement. The error is upstream's message text.
    pub fn new(key: &str, operator: Operator, values: Vec<String>) -> Result<Requirement, String> {
        let mut errors = Vec::new();
        // Paths here begin at the root, whose name is nil in Go.
        label_key(key, "key", &mut errors);
        let list = || go_json(&values);
        let mut bad = |detail: &str| errors.push(format!("values: Invalid value: {}: {detail}", list()));
        match operator {
            Operator::In | Operator::NotIn if values.is_empty() => {
                bad("for 'in', 'notin' operators, values set can't be empty");
            }
            Operator::Equals | Operator::DoubleEquals | Operator::NotEquals if values.len() != 1 => {
                bad("exact-match compatibility requires one single value");
            }
            Operator::Exists | Operator::DoesNotExist if !values.is_empty() => {
                bad("values set must be empty for exists and does not exist");
            }
            Operator::GreaterThan | Operator::LessThan => {
                if values.len() != 1 {
                    bad("for 'Gt', 'Lt' operators, exactly one value is required");
                }
                for (i, v) in values.iter().enumerate() {
                    if v.parse::<i64>().is_err() {
                        errors.push(format!(
                            "values[{i}]: Invalid value: {}: for 'Gt', 'Lt' operators, the value must be an integer",
                            quote(v)
                        ));
                    }
                }
            }
            _ => {}
        }
        for (i, v) in values.iter().enumerate() {
            let m = is_valid_label_value(v);
            if !m.is_empty() {
                errors.push(format!("values[{i}][{key}]: Invalid value: {}: {}", quote(v), m.join("; ")));
            }
        }
        match errors.len() {
            0 => Ok(Requirement { key: key.into(), operator, values }),
            1 => Err(errors.remove(0)),
            _ => Err(format!("[{}]", errors.join(", "))),
        }
    }

    /// Returns whether the label looked up by `get` satisfies the requirement.
    pub fn matches<'a>(&self, get: &impl Fn(&str) -> Option<&'a str>) -> bool {
        let v = get(&self.key);
        let among = |v: &str| self.values.iter().any(|x| x == v);
        match self.operator {
            Operator::In | Operator::Equals | Operator::DoubleEquals => v.is_some_and(among),
            Operator::NotIn | Operator::NotEquals => !v.is_some_and(among),
            Operator::Exists => v.is_some(),
            Operator::DoesNotExist => v.is_none(),
            Operator::GreaterThan | Operator::LessThan => {
                let number = |s: &str| s.parse::<i64>().ok();
                match (v.and_then(number), self.values.first().and_then(|s| number(s))) {
                    (Some(a), Some(b)) if self.operator == Operator::GreaterThan => a > b,
                    (Some(a), Some(b)) => a < b,
                    _ => false,
                }
            }
        }
    }
}

fn go_json(values: &[String]) -> String {
    values.iter().map(Json::from).collect::<Json>().to_text()
}

fn label_key(key: &str, path: &str, errors: &mut Vec<String>) {
    let m = is_qualified_name(key);
    if !m.is_empty() {
        errors.push(format!("{path}: Invalid value: {}: {}", quote(key), m.join("; ")));
    }
}

impl std::fmt::Display for Requirement {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let mut values = self.values.clone();
        values.sort_unstable();
        let values = values.join(",");
        let k = &self.key;
        match self.operator {
            Operator::DoesNotExist => write!(f, "!{k}"),
            Operator::Exists => write!(f, "{k}"),
            Operator::Equals => write!(f, "{k}={values}"),
            Operator::DoubleEquals => write!(f, "{k}=={values}"),
            Operator::NotEquals => write!(f, "{k}!={values}"),
            Operator::GreaterThan => write!(f, "{k}>{values}"),
            Operator::LessThan => write!(f, "{k}<{values}"),
            Operator::In => write!(f, "{k} in ({values})"),
            Operator::NotIn => write!(f, "{k} notin ({values})"),
        }
    }
}

impl std::fmt::Display for Selector {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        let texts: Vec<String> = self.requirements.iter().map(ToString::to_string).collect();
        f.write_str(&texts.join(","))
    }
}

impl Selector {
    /// Returns a selector that matches every object.
    pub fn everything() -> Selector {
        Selector::default()
    }
    /// Returns a selector that matches no object.
    pub fn nothing() -> Selector {
        Selector { nothing: true, ..Selector::default() }
    }
    /// Parses a selector (`labels.Parse`). The error is upstream's message text.
    pub fn parse(s: &str) -> Result<Selector, String> {
        Parser { items: lex(s), at: 0 }.parse().map(Selector::sorted_by_key)
    }
    fn sorted_by_key(mut requirements: Vec<Requirement>) -> Selector {
        requirements.sort_by(|a, b| a.key.cmp(&b.key));
        Selector { requirements, nothing: false }
    }
    /// Returns a selector that requires every label in `set`.
    pub fn from_set(set: &BTreeMap<String, String>) -> Selector {
        let requirements = set
            .iter()
            .map(|(k, v)| Requirement { key: k.clone(), operator: Operator::Equals, values: vec![v.clone()] })
            .collect();
        Selector { requirements, nothing: false }
    }
    /// Converts a `LabelSelector`: nil matches nothing and empty matches everything. The error is upstream's
    /// message text.
    pub fn from_label_selector(s: Option<&LabelSelector>) -> Result<Selector, String> {
        let Some(s) = s else { return Ok(Selector::nothing()) };
        let mut requirements = Vec::new();
        for (k, v) in s.match_labels() {
            requirements.push(Requirement::new(k, Operator::Equals, vec![v.to_owned()])?);
        }
        for e in s.match_expressions() {
            let op = match e.operator() {
                "In" => Operator::In,
                "NotIn" => Operator::NotIn,
                "Exists" => Operator::Exists,
                "DoesNotExist" => Operator::DoesNotExist,
                o => return Err(format!("{} is not a valid label selector operator", quote(o))),
            };
            requirements.push(Requirement::new(e.key(), op, e.values().to_vec())?);
        }
        Ok(Selector::sorted_by_key(requirements))
    }
    /// Converts an unstructured `LabelSelector`, like [`Selector::from_label_selector`].
    pub fn from_json(s: Option<&Json>) -> Result<Selector, String> {
        let typed = s.filter(|s| !s.is_null()).map(LabelSelector::from_json).transpose();
        Selector::from_label_selector(typed.map_err(|e| e.to_string())?.as_ref())
    }
    /// Returns whether it selects everything.
    pub fn is_empty(&self) -> bool {
        self.requirements.is_empty() && !self.nothing
    }
    /// Returns whether the labels looked up by `get` match.
    pub fn matches_with<'a>(&self, get: impl Fn(&str) -> Option<&'a str>) -> bool {
        !self.nothing && self.requirements.iter().all(|r| r.matches(&get))
    }
    /// Returns whether the labels of a built-in object are selected.
    pub fn selects(&self, labels: Map<'_, String>) -> bool {
        self.matches_with(|key| labels.get(key))
    }
    /// Returns whether an object with these labels is selected.
    pub fn matches(&self, labels: &BTreeMap<String, String>) -> bool {
        self.matches_with(|k| labels.get(k).map(String::as_str))
    }
}

#[derive(Clone, Debug, PartialEq, Eq)]
enum Token {
    Error,
    End,
    Close,
    Comma,
    Not,
    DoubleEquals,
    Equals,
    Greater,
    Id,
    In,
    Less,
    NotEquals,
    NotIn,
    Open,
}

fn special(c: u8) -> bool {
    matches!(c, b'=' | b'!' | b'(' | b')' | b',' | b'>' | b'<')
}

fn token(s: &str) -> Option<Token> {
    Some(match s {
        ")" => Token::Close,
        "," => Token::Comma,
        "!" => Token::Not,
        "==" => Token::DoubleEquals,
        "=" => Token::Equals,
        ">" => Token::Greater,
        "in" => Token::In,
        "<" => Token::Less,
        "!=" => Token::NotEquals,
        "notin" => Token::NotIn,
        "(" => Token::Open,
        _ => return None,
    })
}

fn lex(s: &str) -> Vec<(Token, String)> {
    let b = s.as_bytes();
    let mut out = Vec::new();
    let mut i = 0;
    loop {
        while i < b.len() && matches!(b[i], b' ' | b'\t' | b'\r' | b'\n') {
            i += 1;
        }
        // Upstream treats a NUL byte as the end of input.
        if i >= b.len() || b[i] == 0 {
            out.push((Token::End, String::new()));
            return out;
        }
        let start = i;
        if special(b[i]) {
            // The longest run of special characters that is an operator.
            let mut found: Option<Token> = None;
            while i < b.len() && special(b[i]) {
                match token(&s[start..=i]) {
                    Some(t) => found = Some(t),
                    None if found.is_some() => break,
                    None => {}
                }
                i += 1;
            }
            match found {
                Some(t) => out.push((t, s[start..i].to_string())),
                None => out.push((Token::Error, format!("error expected: keyword found '{}'", &s[start..i]))),
            }
        } else {
            while i < b.len() && b[i] != 0 && !special(b[i]) && !matches!(b[i], b' ' | b'\t' | b'\r' | b'\n')
            {
                i += 1;
            }
            let word = &s[start..i];
            out.push((token(word).unwrap_or(Token::Id), word.to_string()));
        }
    }
}

struct Parser {
    items: Vec<(Token, String)>,
    at: usize,
}

impl Parser {
    /// Values may be called "in" and "notin".
    fn peek(&self) -> (Token, String) {
        let (t, l) = self.items.get(self.at).cloned().unwrap_or((Token::End, String::new()));
        (if matches!(t, Token::In | Token::NotIn) { Token::Id } else { t }, l)
    }
    fn take(&mut self) -> (Token, String) {
        let x = self.peek();
        self.at += 1;
        x
    }

    fn parse(&mut self) -> Result<Vec<Requirement>, String> {
        let mut out = Vec::new();
        loop {
            let (t, l) = self.peek();
            match t {
                Token::Id | Token::Not => {
                    out.push(self.requirement().map_err(|e| format!("unable to parse requirement: {e}"))?);
                    let (t, l) = self.take();
                    match t {
                        Token::End => return Ok(out),
                        Token::Comma => {
                            let (t, l) = self.peek();
                            if !matches!(t, Token::Id | Token::Not) {
                                return Err(format!("found '{l}', expected: identifier after ','"));
                            }
                        }
                        _ => return Err(format!("found '{l}', expected: ',' or 'end of string'")),
                    }
                }
                Token::End => return Ok(out),
                _ => return Err(format!("found '{l}', expected: !, identifier, or 'end of string'")),
            }
        }
    }

    fn requirement(&mut self) -> Result<Requirement, String> {
        let (mut t, mut key) = self.take();
        let not = t == Token::Not;
        if not {
            (t, key) = self.take();
        }
        if t != Token::Id {
            return Err(format!("found '{key}', expected: identifier"));
        }
        let mut errors = Vec::new();
        label_key(&key, "<nil>", &mut errors);
        if let Some(e) = errors.pop() {
            return Err(e);
        }
        if not {
            return Requirement::new(&key, Operator::DoesNotExist, Vec::new());
        }
        if matches!(self.peek().0, Token::End | Token::Comma) {
            return Requirement::new(&key, Operator::Exists, Vec::new());
        }
        let (t, l) = self.items.get(self.at).cloned().unwrap_or((Token::End, String::new()));
        self.at += 1;
        let op = match t {
            Token::In => Operator::In,
            Token::NotIn => Operator::NotIn,
            Token::Equals => Operator::Equals,
            Token::DoubleEquals => Operator::DoubleEquals,
            Token::NotEquals => Operator::NotEquals,
            Token::Greater => Operator::GreaterThan,
            Token::Less => Operator::LessThan,
            _ => return Err(format!("found '{l}', expected: in, notin, =, ==, !=, gt, lt")),
        };
        let mut values =
            if matches!(op, Operator::In | Operator::NotIn) { self.values()? } else { self.exact()? };
        values.sort_unstable();
        values.dedup();
        Requirement::new(&key, op, values)
    }

    fn values(&mut self) -> Result<Vec<String>, String> {
        let (t, l) = self.take();
        if t != Token::Open {
            return Err(format!("found '{l}' expected: '('"));
        }
        let (t, l) = self.peek();
        match t {
            Token::Id | Token::Comma => {
                let v = self.identifiers()?;
                if self.take().0 != Token::Close {
                    return Err(format!("found '{l}', expected: ')'"));
                }
                Ok(v)
            }
            Token::Close => {
                self.take();
                Ok(vec![String::new()])
            }
            _ => Err(format!("found '{l}', expected: ',', ')' or identifier")),
        }
    }

    fn identifiers(&mut self) -> Result<Vec<String>, String> {
        let mut out = Vec::new();
        loop {
            let (t, l) = self.take();
            match t {
                Token::Id => {
                    out.push(l);
                    let (t, l) = self.peek();
                    match t {
                        Token::Comma => {}
                        Token::Close => return Ok(out),
                        _ => return Err(format!("found '{l}', expected: ',' or ')'")),
                    }
                }
                Token::Comma => {
                    if out.is_empty() {
                        out.push(String::new());
                    }
                    match self.peek().0 {
                        Token::Close => {
                            out.push(String::new());
                            return Ok(out);
                        }
                        Token::Comma => out.push(String::new()),
                        _ => {}
                    }
                }
                _ => return Err(format!("found '{l}', expected: ',', or identifier")),
            }
        }
    }

    fn exact(&mut self) -> Result<Vec<String>, String> {
        if matches!(self.peek().0, Token::End | Token::Comma) {
            return Ok(vec![String::new()]);
        }
        let (t, l) = self.take();
        if t == Token::Id { Ok(vec![l]) } else { Err(format!("found '{l}', expected: identifier")) }
    }
}
