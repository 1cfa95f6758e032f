//! Variables, which give each learner of an assignment a variant of an exercise.
//!
//! `<<name>>` is replaced in every string of the file before the rest is read, so it works alike in texts, commands
//! and expressions. A value is a function of the exercise's ID and digest, the learner's name and the variable's name.
//! The named `expressions` are replaced in the same way, so that three translations need not repeat one.

use super::diagnostics::Node;
use base64::prelude::{BASE64_STANDARD, Engine};
use protocol::lesson as page;
use script::{Scalar, VariableKind};
use serde_json::Value;
use sha2::{Digest, Sha256};

/// The characters of random names and passwords. As in Kubernetes' generated names, they cannot spell a word.
const ALPHABET: &[u8] = b"bcdfghjklmnpqrstvwxz2456789";
const LETTERS: usize = 20;
const MAX_VARIABLES: usize = 20;
const MAX_CHOICES: usize = 10;
/// The longest value, in bytes. It bounds the growth of a file by substitution.
const MAX_VALUE: usize = 100;
/// The longest named expression in bytes, and the most uses of names in a file that has any. They bound its growth.
const MAX_EXPRESSION: usize = 1000;
const MAX_USES: usize = 2000;
/// The fields that are read before there is a learner.
const CONSTANT_FIELDS: [&str; 5] = ["id", "title", "question", "variables", "follows"];

/// The fields of a step that a worksheet or the class results show.
const WORDING: [&str; 5] = ["title", "text", "question", "options", "run"];

/// Selects the values of an exercise's variables.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Variant<'a> {
    /// The values outside an assignment.
    Default,
    /// Those of the learner with this name. Case and spacing do not matter.
    Learner(&'a str),
    /// Other values for more practice, counted from 1.
    Practice(u16),
    /// The defaults, but `‹name›` in the wording, which then describes all variants.
    Labels,
}

impl<'a> From<Option<&'a str>> for Variant<'a> {
    fn from(learner: Option<&'a str>) -> Variant<'a> {
        learner.map_or(Variant::Default, Variant::Learner)
    }
}

impl<'a> From<&'a page::Variant> for Variant<'a> {
    fn from(variant: &'a page::Variant) -> Variant<'a> {
        match variant {
            page::Variant::Default => Variant::Default,
            page::Variant::Learner(name) => Variant::Learner(name),
            page::Variant::Practice(number) => Variant::Practice(*number),
        }
    }
}

impl From<Variant<'_>> for page::Variant {
    fn from(variant: Variant) -> page::Variant {
        match variant {
            Variant::Default | Variant::Labels => page::Variant::Default,
            Variant::Learner(name) => page::Variant::Learner(name.to_owned()),
            Variant::Practice(number) => page::Variant::Practice(number),
        }
    }
}

impl Variant<'_> {
    /// Returns the seed of the values in hexadecimal, given the exercise's ID and digest; empty for the defaults.
    pub fn seed(self, id: &str, digest: &str) -> String {
        let name = match self {
            Variant::Default | Variant::Labels => return String::new(),
            Variant::Learner(name) => protocol::teach::name_key(name),
            // No learner has this seed, because the key of a name has no space.
            Variant::Practice(number) => format!("practice {number}"),
        };
        Sha256::digest(format!("{id}\n{digest}\n{name}"))[..8].iter().map(|b| format!("{b:02x}")).collect()
    }
}

/// How a learner's value is drawn.
#[derive(Clone, Debug, PartialEq)]
pub enum Kind {
    /// The default, a hyphen and five random characters.
    Name,
    /// Ten random characters.
    Password,
    /// One of these.
    Choice(Vec<String>),
}

/// A declared variable.
#[derive(Clone, Debug, PartialEq)]
pub struct Variable {
    pub name: String,
    pub kind: Kind,
    /// Its value in the variant that was read.
    pub value: String,
}

fn is_name(text: &str) -> bool {
    text.starts_with(|c: char| c.is_ascii_lowercase())
        && text.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '_')
}

fn value(Scalar(text): Scalar, node: &Node) -> Option<String> {
    node.require(text.len() <= MAX_VALUE, "", &format!("must not exceed {MAX_VALUE} bytes"));
    Some(text).filter(|text| text.len() <= MAX_VALUE)
}

impl Variable {
    /// Returns a variable that only stands for a text.
    pub fn constant(name: &str, value: String) -> Variable {
        Variable { name: name.to_owned(), kind: Kind::Name, value }
    }

    /// Checks a declaration, and returns the variable with its default value.
    fn new(script::Variable { name, kind, default, choices }: script::Variable, node: &Node) -> Variable {
        node.require(
            is_name(&name),
            "name",
            "must start with a to z, and have only letters, digits, - and _",
        );
        let (count, choices) = (choices.len(), node.get("choices").convert(choices, value));
        let kind = match kind.unwrap_or_default().0 {
            VariableKind::Name => Kind::Name,
            VariableKind::Password => Kind::Password,
            VariableKind::Choice => Kind::Choice(choices),
        };
        match kind {
            Kind::Choice(_) => node.require(
                (2..=MAX_CHOICES).contains(&count),
                "choices",
                &format!("must be 2 to {MAX_CHOICES}"),
            ),
            _ => node.require(count == 0, "choices", "needs `kind: choice`"),
        }
        Variable { name, kind, value: value(default, &node.get("default")).unwrap_or_default() }
    }

    /// Returns the value in a variant of the exercise with this ID and digest, given that [`Variable::value`] is the
    /// default. Practice variants go through the choices in order, so that the next one is always different.
    pub fn value_in(&self, variant: Variant, id: &str, digest: &str) -> String {
        match (variant, &self.kind) {
            (Variant::Default | Variant::Labels, _) => self.value.clone(),
            (Variant::Practice(number), Kind::Choice(all)) => {
                let default = all.iter().position(|choice| *choice == self.value).unwrap_or(0);
                all.iter().cycle().nth(default + usize::from(number)).cloned().unwrap_or_default()
            }
            _ => self.draw(&variant.seed(id, digest)),
        }
    }

    fn draw(&self, seed: &str) -> String {
        let random = Sha256::digest(format!("{seed}\n{}", self.name));
        // The first character is a letter, so that YAML never reads a number.
        let character = |i: usize| {
            char::from(ALPHABET[usize::from(random[i]) % if i == 0 { LETTERS } else { ALPHABET.len() }])
        };
        match &self.kind {
            Kind::Name => format!("{}-{}", self.value, (0..5).map(character).collect::<String>()),
            Kind::Password => (0..10).map(character).collect(),
            Kind::Choice(all) => all.iter().cycle().nth(random[0].into()).cloned().unwrap_or_default(),
        }
    }
}

/// Reads the list of variables, with their default values.
pub fn parse(list: &Node) -> Vec<Variable> {
    let (declared, mut all): (Vec<_>, Vec<Variable>) = (list.read().unwrap_or_default(), Vec::new());
    list.require(declared.len() <= MAX_VARIABLES, "", &format!("must be at most {MAX_VARIABLES}"));
    for (variable, node) in declared.into_iter().zip(list.items()).take(MAX_VARIABLES) {
        let variable = Variable::new(variable, &node);
        node.require(all.iter().all(|other| other.name != variable.name), "name", "is declared twice");
        all.push(variable);
    }
    all
}

/// Reads the named expressions of a document, as what replaces each name.
pub fn expressions(root: &Node, variables: &[Variable]) -> Vec<Variable> {
    let all = root.get("expressions");
    if all.is_missing() {
        return Vec::new();
    }
    let names = all.value.as_object().filter(|_| root.value.to_string().matches("<<").count() <= MAX_USES);
    if names.is_none() {
        all.report(format!("must be an object, in a file with at most {MAX_USES} uses of `<<name>>`"));
    }
    let expression = |name: &String| {
        let node = all.get(name);
        if !is_name(name) || variables.iter().any(|variable| variable.name == *name) {
            node.report("must have a name like a variable's, which no variable has");
        }
        let mut source = fill(&node.read::<Scalar>().unwrap_or_default().0, &node, variables);
        if source.len() > MAX_EXPRESSION {
            node.report(format!("must not exceed {MAX_EXPRESSION} bytes"));
            source.clear();
        }
        // Unlike parentheses, this can also start a placeholder.
        Variable::constant(name, format!("dyn({})", source.trim()))
    };
    names.iter().flat_map(|names| names.keys()).map(expression).collect()
}

/// Returns the document with each `<<name>>` and `<<name|base64>>` replaced, and reports those that cannot be.
pub fn substitute(node: &Node, variables: &[Variable], expressions: &[Variable], variant: Variant) -> Value {
    let all = || [variables, expressions].concat();
    match node.value {
        Value::String(text)
            if variant == Variant::Labels
                && node.path.split(['.', '[']).any(|field| WORDING.contains(&field)) =>
        {
            let label = |v: &Variable| Variable { value: format!("‹{}›", v.name), ..v.clone() };
            let labels: Vec<_> = variables.iter().map(label).chain(expressions.iter().cloned()).collect();
            Value::String(fill(&text.replace("|base64>>", ">> (base64)"), node, &labels))
        }
        Value::String(text) if text.contains("<<") => Value::String(fill(text, node, &all())),
        Value::Array(_) => {
            node.items().iter().map(|item| substitute(item, variables, expressions, variant)).collect()
        }
        Value::Object(_) if node.path == "expressions" => Value::Null,
        Value::Object(fields) => {
            let field = |(name, old): (&String, &Value)| {
                let new = substitute(&node.get(name), variables, expressions, variant);
                if node.path.is_empty() && CONSTANT_FIELDS.contains(&name.as_str()) && new != *old {
                    node.get(name).report("cannot use a variable");
                }
                (fill(name, node, variables), new)
            };
            let mut object = serde_json::Map::new();
            object.extend(fields.iter().map(field));
            Value::Object(object)
        }
        other => other.clone(),
    }
}

fn fill(text: &str, node: &Node, variables: &[Variable]) -> String {
    let replace = |part: &str| {
        let (before, inside) = part.strip_suffix(">>")?.rsplit_once("<<")?;
        let (name, filter) = inside.split_once('|').unwrap_or((inside, ""));
        // Anything else is the shell's syntax, as in `cat <<EOF >>file`.
        if !is_name(name) || !(filter.is_empty() || is_name(filter)) {
            return None;
        }
        match (variables.iter().find(|variable| variable.name == name), filter) {
            (Some(variable), "") => return Some(format!("{before}{}", variable.value)),
            (Some(variable), "base64") => {
                return Some(format!("{before}{}", BASE64_STANDARD.encode(&variable.value)));
            }
            (Some(_), _) => node.report(format!("<<{inside}>>: the only encoding is base64")),
            (None, _) => node.report(format!("<<{name}>> is not declared in `variables`")),
        }
        None
    };
    text.split_inclusive(">>").map(|part| replace(part).unwrap_or_else(|| part.to_owned())).collect()
}
