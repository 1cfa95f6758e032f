//! kubectl's JSONPath templates (`client-go/util/jsonpath`): text with `{.a.b[0]['c'][*]}`, `{range .items[*]}…{end}`,
//! filters, slices, unions, `..` and literals. The parser reads an action at a time, the evaluator walks the nodes.

mod parse;

use crate::json::Json;
use gocompat::strconv::quote;
use parse::Parser;
use std::borrow::Cow;

#[derive(Clone, Debug)]
enum Node {
    List(Vec<Node>),
    Text(String),
    Field(String),
    Array([Param; 3]),
    Filter(Vec<Node>, String, Vec<Node>),
    Int(i64),
    Float(f64),
    Bool(bool),
    Wildcard,
    Recursive,
    Union(Vec<Vec<Node>>),
    Identifier(String),
}

/// A slice bound, which may be explicit, omitted, or derived from the start index.
#[derive(Clone, Copy, Debug, Default)]
struct Param {
    value: i64,
    known: bool,
    derived: bool,
}

/// A parsed JSONPath template. All errors of its methods are upstream's message text.
#[derive(Clone, Debug)]
pub struct Template {
    text: String,
    nodes: Vec<Node>,
    allow_missing: bool,
}

type Values<'a> = Vec<Cow<'a, Json>>;

impl Template {
    /// Parses a template.
    pub fn parse(text: &str) -> Result<Template, String> {
        Ok(Template { text: text.to_owned(), nodes: Parser::new(text, 0)?.run()?, allow_missing: true })
    }

    /// Makes missing keys an error.
    pub fn strict(mut self) -> Template {
        self.allow_missing = false;
        self
    }

    /// Renders the template for a value.
    pub fn execute(&self, root: &Json) -> Result<String, String> {
        let results = self.find(root)?;
        let mut out = String::new();
        for r in results {
            let parts: Vec<String> = r.iter().map(|v| text_of(v)).collect();
            out += &parts.join(" ");
        }
        Ok(out)
    }

    /// Renders like kubectl's printer, whose error includes the template and the object.
    pub fn printed(&self, root: &Json) -> Result<String, String> {
        self.execute(root).map_err(|e| {
            format!(
                "error executing jsonpath {}: Error executing template: {e}. Printing more information for debugging the \
                 template:\n\ttemplate was:\n\t\t{}\n\tobject given to jsonpath engine was:\n\t\t{}\n\n\n",
                quote(&self.text),
                self.text,
                go_syntax(root)
            )
        })
    }

    /// Renders each result as a JSON array (`jsonpath-as-json`).
    pub fn json(&self, root: &Json) -> Result<String, String> {
        let mut out = String::new();
        for r in self.find(root)? {
            let list: Json = r.into_iter().map(Cow::into_owned).collect();
            out += &list.pretty("    ");
            out.push('\n');
        }
        Ok(out)
    }

    /// Returns the matches of each action.
    pub fn find<'a>(&self, root: &'a Json) -> Result<Vec<Values<'a>>, String> {
        let mut run = Evaluator { allow_missing: self.allow_missing, ..Evaluator::default() };
        let mut out = Vec::new();
        run.find(&self.nodes, 0, vec![Cow::Borrowed(root)], &mut out, 0)?;
        Ok(out)
    }

    /// Returns all matches.
    pub fn values(&self, root: &Json) -> Vec<Json> {
        let found = self.find(root).unwrap_or_default();
        found.into_iter().flatten().map(Cow::into_owned).collect()
    }

    /// Returns the first match.
    pub fn first<'a>(&self, root: &'a Json) -> Option<Cow<'a, Json>> {
        self.find(root).ok()?.into_iter().next()?.into_iter().next()
    }
}

/// Formats objects and lists as JSON, and scalars like `fmt.Sprint`.
pub fn text_of(v: &Json) -> String {
    match v {
        Json::Obj(_) | Json::Arr(_) | Json::Null => v.to_text(),
        other => go_print(other),
    }
}

/// Formats a value like Go's `fmt.Sprint`.
pub fn go_print(v: &Json) -> String {
    crate::patch::go_value(v)
}

/// Formats a value like Go's `%#v`.
pub fn go_syntax(v: &Json) -> String {
    match v {
        Json::Null => "interface {}(nil)".into(),
        Json::Bool(b) => b.to_string(),
        Json::Int(i) => i.to_string(),
        Json::Float(_) => go_print(v),
        Json::Str(s) => quote(s),
        Json::Arr(a) => {
            format!("[]interface {{}}{{{}}}", a.iter().map(go_syntax).collect::<Vec<_>>().join(", "))
        }
        Json::Obj(m) => {
            let parts: Vec<String> =
                m.iter().map(|(k, v)| format!("{}:{}", quote(k), go_syntax(v))).collect();
            format!("map[string]interface {{}}{{{}}}", parts.join(", "))
        }
    }
}

/// Evaluation state: the open ranges and the end of the last one.
#[derive(Default)]
struct Evaluator {
    allow_missing: bool,
    begin: u32,
    inside: u32,
    end: u32,
    last_end: Option<usize>,
}

impl Evaluator {
    fn find<'a>(
        &mut self,
        nodes: &[Node],
        from: usize,
        here: Values<'a>,
        out: &mut Vec<Values<'a>>,
        depth: u32,
    ) -> Result<(), String> {
        if depth > 64 {
            return Err("not modelled here: JSONPath ranges nested more than 64 deep".into());
        }
        let mut i = from;
        while let Some(node) = nodes.get(i) {
            let found = self.walk(here.clone(), node)?;
            if self.end > 0 && self.end <= self.inside {
                self.end -= 1;
                self.last_end = Some(i);
                return Ok(());
            }
            if self.begin > 0 {
                self.begin -= 1;
                self.inside += 1;
                if found.is_empty() {
                    // Walk the body anyway to find the end of the range.
                    self.find(nodes, i + 1, Vec::new(), &mut Vec::new(), depth + 1)?;
                }
                for v in found {
                    self.find(nodes, i + 1, vec![v], out, depth + 1)?;
                }
                self.inside -= 1;
                if let Some(e) = self.last_end.filter(|e| *e > i) {
                    i = e;
                }
                i += 1;
                continue;
            }
            out.push(found);
            i += 1;
        }
        Ok(())
    }

    fn all<'a>(&mut self, mut here: Values<'a>, nodes: &[Node]) -> Result<Values<'a>, String> {
        for n in nodes {
            here = self.walk(here, n)?;
        }
        Ok(here)
    }

    fn walk<'a>(&mut self, here: Values<'a>, node: &Node) -> Result<Values<'a>, String> {
        let own = |v: Json, n: usize| vec![Cow::Owned(v); n];
        Ok(match node {
            Node::List(nodes) => self.all(here, nodes)?,
            Node::Text(t) => vec![Cow::Owned(t.as_str().into())],
            Node::Int(n) => own((*n).into(), here.len()),
            Node::Float(f) => own(Json::Float(*f), here.len()),
            Node::Bool(b) => own((*b).into(), here.len()),
            Node::Field(name) => {
                if here.is_empty() {
                    return Ok(here);
                }
                let found: Values<'a> = here.into_iter().filter_map(|v| member(v, name)).collect();
                if found.is_empty() && !self.allow_missing {
                    return Err(format!("{name} is not found"));
                }
                found
            }
            Node::Wildcard => here.into_iter().flat_map(children).collect(),
            Node::Recursive => {
                let mut out = Vec::new();
                for v in here {
                    descend(v, &mut out);
                }
                out
            }
            Node::Array(params) => {
                let mut out = Vec::new();
                for v in here {
                    slice(v, *params, &mut out)?;
                }
                out
            }
            Node::Union(lists) => {
                let mut out = Vec::new();
                for l in lists {
                    out.extend(self.all(here.clone(), l)?);
                }
                out
            }
            Node::Filter(left, op, right) => self.filter(here, left, op, right)?,
            Node::Identifier(name) => match name.as_str() {
                "range" => {
                    self.begin += 1;
                    here
                }
                "end" if self.inside > 0 => {
                    self.end += 1;
                    Vec::new()
                }
                "end" => return Err("not in range, nothing to end".into()),
                other => return Err(format!("unrecognized identifier {other}")),
            },
        })
    }

    fn filter<'a>(
        &mut self,
        here: Values<'a>,
        left: &[Node],
        op: &str,
        right: &[Node],
    ) -> Result<Values<'a>, String> {
        let mut out = Vec::new();
        for v in here {
            if !matches!(*v, Json::Arr(_)) {
                return Err(format!("{} is not array or slice and cannot be filtered", go_print(&v)));
            }
            for item in children(v) {
                let lefts = self.all(vec![item.clone()], left);
                if op == "exists" {
                    if lefts.is_ok_and(|l| !l.is_empty()) {
                        out.push(item);
                    }
                    continue;
                }
                let lefts = lefts?;
                if lefts.is_empty() {
                    continue;
                }
                if lefts.len() > 1 {
                    return Err("can only compare one element at a time".into());
                }
                let rights = self.all(vec![item.clone()], right)?;
                if rights.is_empty() {
                    continue;
                }
                if rights.len() > 1 {
                    return Err("can only compare one element at a time".into());
                }
                if compare(&lefts[0], op, &rights[0])? {
                    out.push(item);
                }
            }
        }
        Ok(out)
    }
}

fn member<'a>(v: Cow<'a, Json>, name: &str) -> Option<Cow<'a, Json>> {
    match v {
        Cow::Borrowed(v) => v.get(name).map(Cow::Borrowed),
        Cow::Owned(v) => v.get(name).cloned().map(Cow::Owned),
    }
}

/// The values in an object or a list.
fn children(v: Cow<'_, Json>) -> Values<'_> {
    match v {
        Cow::Borrowed(Json::Obj(m)) => m.values().map(Cow::Borrowed).collect(),
        Cow::Borrowed(Json::Arr(a)) => a.iter().map(Cow::Borrowed).collect(),
        Cow::Owned(Json::Obj(m)) => m.into_values().map(Cow::Owned).collect(),
        Cow::Owned(Json::Arr(a)) => a.into_iter().map(Cow::Owned).collect(),
        _ => Vec::new(),
    }
}

fn descend<'a>(v: Cow<'a, Json>, out: &mut Values<'a>) {
    let inner = children(v.clone());
    if !inner.is_empty() {
        out.push(v);
        for i in inner {
            descend(i, out);
        }
    }
}

fn slice<'a>(v: Cow<'a, Json>, mut p: [Param; 3], out: &mut Values<'a>) -> Result<(), String> {
    let len = match &*v {
        Json::Null => return Ok(()),
        Json::Arr(a) => i64::try_from(a.len()).unwrap_or(i64::MAX),
        other => {
            let ty = match other {
                Json::Obj(_) => "map[string]interface {}",
                Json::Str(_) => "string",
                Json::Bool(_) => "bool",
                Json::Int(_) => "int64",
                _ => "float64",
            };
            return Err(format!("{ty} is not array or slice"));
        }
    };
    if !p[0].known {
        p[0].value = 0;
    }
    if p[0].value < 0 {
        p[0].value = p[0].value.saturating_add(len);
    }
    if !p[1].known {
        p[1].value = len;
    }
    if p[1].value < 0 || p[1].value == 0 && p[1].derived {
        p[1].value = p[1].value.saturating_add(len);
    }
    let (from, to) = (p[0].value, p[1].value);
    if from == to {
        return Ok(());
    }
    if from >= len || from < 0 {
        return Err(format!("array index out of bounds: index {from}, length {len}"));
    }
    if to > len || to < 0 {
        return Err(format!("array index out of bounds: index {}, length {len}", to - 1));
    }
    if from > to {
        return Err(format!("starting index {from} is greater than ending index {to}"));
    }
    let step = if p[2].known { p[2].value } else { 1 };
    if step <= 0 {
        return Err("step must be > 0".into());
    }
    let index = |n: i64| usize::try_from(n).unwrap_or(0);
    out.extend(children(v).into_iter().take(index(to)).skip(index(from)).step_by(index(step)));
    Ok(())
}

fn compare(a: &Json, op: &str, b: &Json) -> Result<bool, String> {
    use core::cmp::Ordering::{Equal, Greater, Less};
    let order = match (a, b) {
        (Json::Int(x), Json::Int(y)) => Some(x.cmp(y)),
        (Json::Float(x), Json::Float(y)) => x.partial_cmp(y),
        (Json::Str(x), Json::Str(y)) => Some(x.cmp(y)),
        (Json::Bool(x), Json::Bool(y)) => {
            return match op {
                "==" => Ok(x == y),
                "!=" => Ok(x != y),
                _ => Err("invalid type for comparison".into()),
            };
        }
        (Json::Obj(_) | Json::Arr(_) | Json::Null, _) | (_, Json::Obj(_) | Json::Arr(_) | Json::Null) => {
            return Err("invalid type for comparison".into());
        }
        _ => return Err("incompatible types for comparison".into()),
    };
    Ok(match op {
        "==" => order == Some(Equal),
        "!=" => order != Some(Equal),
        "<" => order == Some(Less),
        ">" => order == Some(Greater),
        "<=" => matches!(order, Some(Less | Equal)),
        ">=" => matches!(order, Some(Greater | Equal)),
        _ => return Err(format!("unrecognized filter operator {op}")),
    })
}
