//! Reads a document into the format's types, and reports every error of shape with its path.
//!
//! It differs from `serde_json` in three ways:
//!
//! - A field that is null or an empty string counts as missing, as it is in the editor's form.
//! - An enum is an object that has a variant's name among its fields, such as `{sleep: 5s}`. If that variant holds
//!   another enum, the field's value names the inner variant, as in `{fault: crash, member: m1}`.
//! - A type with a shorthand asks for a newtype struct. It then gets an object's deserializer, or any other value
//!   itself. Unlike `untagged`, this buffers nothing, so an error inside the object keeps its path.

use serde::de::value::{EnumAccessDeserializer, StrDeserializer};
use serde::de::{self, DeserializeOwned, DeserializeSeed, Error, Unexpected, Visitor};
use serde_json::Value;
use std::cell::RefCell;
use std::collections::BTreeSet;
use std::fmt;
use std::iter::Peekable;

const MAX_ERRORS: usize = 100;

/// A value that does not have the shape of its type.
#[derive(Debug)]
pub struct ShapeError {
    /// Where it is, such as `steps[0].goals`; empty for the whole document.
    pub path: String,
    /// What is wrong, such as "must be a list, not a string". It is `None` if the value is missing.
    pub message: Option<String>,
    /// Whether `path` starts at the root yet, rather than at the value that failed.
    is_located: bool,
}

/// Reads a document.
///
/// # Errors
/// Returns up to 100 errors. Of an object that lacks several fields, it names the first.
pub fn read<T: DeserializeOwned>(document: &Value) -> Result<T, Vec<ShapeError>> {
    // serde stops at the first error, so each further pass leaves out what has failed or has been read before.
    let (done, mut errors) = (RefCell::default(), Vec::new());
    while errors.len() < MAX_ERRORS && !RefCell::<BTreeSet<String>>::borrow(&done).contains("") {
        let error = match T::deserialize(Node { value: document, path: String::new(), done: &done }) {
            Ok(value) if errors.is_empty() => return Ok(value),
            Ok(_) => break,
            Err(error) => error,
        };
        if done.borrow_mut().insert(error.path.clone()) {
            // A value only seems to be missing if all that it has was left out.
            let is_inside = |earlier: &ShapeError| earlier.path.starts_with(&format!("{}.", error.path));
            if error.message.is_some() || !errors.iter().any(is_inside) {
                errors.push(error);
            }
        } else {
            // Its parent cannot do without it.
            done.borrow_mut().insert(error.path[..error.path.rfind(['.', '[']).unwrap_or(0)].to_owned());
        }
    }
    Err(errors)
}

fn join(parent: &str, field: &str) -> String {
    let dot = if parent.is_empty() || field.is_empty() { "" } else { "." };
    format!("{parent}{dot}{field}")
}

impl ShapeError {
    fn new(field: &str, message: Option<String>) -> ShapeError {
        ShapeError { path: field.to_owned(), message, is_located: false }
    }

    /// Returns it as an error of the value at `path`, unless it is one of a value inside that.
    fn at(self, path: &str) -> ShapeError {
        if self.is_located {
            self
        } else {
            ShapeError { path: join(path, &self.path), is_located: true, ..self }
        }
    }
}

impl fmt::Display for ShapeError {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        write!(f, "{}: {}", self.path, self.message.as_deref().unwrap_or("is missing"))
    }
}

impl std::error::Error for ShapeError {}

impl de::Error for ShapeError {
    fn custom<T: fmt::Display>(message: T) -> ShapeError {
        ShapeError::new("", Some(message.to_string()))
    }

    fn invalid_type(found: Unexpected, expected: &dyn de::Expected) -> ShapeError {
        let found = match found {
            Unexpected::Unit => return ShapeError::new("", None),
            Unexpected::Bool(_) => "a boolean",
            Unexpected::Str(_) => "a string",
            Unexpected::Seq => "a list",
            Unexpected::Map => "an object",
            _ => "a number",
        };
        ShapeError::custom(format_args!("must be {expected}, not {found}"))
    }

    fn unknown_variant(name: &str, expected: &'static [&'static str]) -> ShapeError {
        ShapeError::custom(format_args!("{name:?} is not one of {}", expected.join(", ")))
    }

    fn unknown_field(field: &str, expected: &'static [&'static str]) -> ShapeError {
        let others =
            if expected.is_empty() { "no others".into() } else { format!("one of {}", expected.join(", ")) };
        ShapeError::new(field, Some(format!("unknown field; expected {others}")))
    }

    fn missing_field(field: &'static str) -> ShapeError {
        ShapeError::new(field, None)
    }
}

/// A value of the document.
struct Node<'a> {
    value: &'a Value,
    path: String,
    /// The paths that earlier passes have dealt with.
    done: &'a RefCell<BTreeSet<String>>,
}

impl<'a> Node<'a> {
    fn read<T: DeserializeSeed<'a>>(self, seed: T) -> Result<T::Value, ShapeError> {
        let path = self.path.clone();
        seed.deserialize(self).map_err(|error| error.at(&path))
    }

    /// Returns the items of a list or the fields of an object.
    fn children(self) -> impl Iterator<Item = (&'a str, Node<'a>)> {
        let Node { value, path, done } = self;
        let items = value.as_array().into_iter().flatten().map(|value| (None, value));
        let fields =
            value.as_object().into_iter().flatten().map(|(name, value)| (Some(name.as_str()), value));
        let child = move |(index, (name, value))| match name {
            Some(name) => (name, Node { value, path: join(&path, name), done }),
            None => ("", Node { value, path: format!("{path}[{index}]"), done }),
        };
        items
            .chain(fields)
            .enumerate()
            .map(child)
            .filter(|(_, node)| !node.done.borrow().contains(&node.path))
    }

    /// Returns the fields of an object, other than its `tag` and those of the `known` ones that are empty.
    fn fields(self, known: &'static [&str], tag: Option<&'a str>) -> Result<Children<'a>, ShapeError> {
        let is_empty =
            move |name: &str, value: &Value| (value.is_null() || value == "") && known.contains(&name);
        let is_given =
            move |(name, node): &(&'a str, Node)| Some(*name) != tag && !is_empty(name, node.value);
        match self.value {
            Value::Object(_) => Ok(Children::new(self.children().filter(is_given))),
            other => Err(is_not(other, "an object")),
        }
    }
}

fn is_not(value: &Value, expected: &str) -> ShapeError {
    let found = match value {
        Value::Null => Unexpected::Unit,
        Value::Bool(value) => Unexpected::Bool(*value),
        Value::Number(_) => Unexpected::Other("a number"),
        Value::String(text) => Unexpected::Str(text),
        Value::Array(_) => Unexpected::Seq,
        Value::Object(_) => Unexpected::Map,
    };
    ShapeError::invalid_type(found, &expected)
}

impl<'a> de::Deserializer<'a> for Node<'a> {
    type Error = ShapeError;

    fn deserialize_any<V: Visitor<'a>>(self, visitor: V) -> Result<V::Value, ShapeError> {
        match self.value {
            Value::Null => visitor.visit_unit(),
            Value::Bool(value) => visitor.visit_bool(*value),
            Value::Number(number) if let Some(number) = number.as_i64() => visitor.visit_i64(number),
            Value::Number(number) => visitor.visit_f64(number.as_f64().unwrap_or_default()),
            Value::String(text) => visitor.visit_str(text),
            Value::Array(_) => visitor.visit_seq(Children::new(self.children())),
            Value::Object(_) => visitor.visit_map(Children::new(self.children())),
        }
    }

    fn deserialize_bool<V: Visitor<'a>>(self, visitor: V) -> Result<V::Value, ShapeError> {
        visitor.visit_bool(self.value.as_bool().ok_or_else(|| ShapeError::custom("must be true or false"))?)
    }

    fn deserialize_u64<V: Visitor<'a>>(self, visitor: V) -> Result<V::Value, ShapeError> {
        visitor.visit_u64(self.value.as_u64().ok_or_else(|| ShapeError::custom("must be a whole number"))?)
    }

    fn deserialize_newtype_struct<V: Visitor<'a>>(self, _: &str, visitor: V) -> Result<V::Value, ShapeError> {
        if self.value.is_object() {
            visitor.visit_newtype_struct(self)
        } else {
            self.deserialize_any(visitor)
        }
    }

    fn deserialize_map<V: Visitor<'a>>(self, visitor: V) -> Result<V::Value, ShapeError> {
        match self.value.is_object() || self.value.as_array().is_some_and(Vec::is_empty) {
            true => visitor.visit_map(Children::new(self.children())),
            false => Err(is_not(self.value, "an object")),
        }
    }

    fn deserialize_option<V: Visitor<'a>>(self, visitor: V) -> Result<V::Value, ShapeError> {
        if self.value.is_null() { visitor.visit_none() } else { visitor.visit_some(self) }
    }

    fn deserialize_seq<V: Visitor<'a>>(self, visitor: V) -> Result<V::Value, ShapeError> {
        match self.value {
            Value::Array(_) | Value::Null => visitor.visit_seq(Children::new(self.children())),
            _ => Err(is_not(self.value, "a list")),
        }
    }

    fn deserialize_struct<V: Visitor<'a>>(
        self,
        _: &str,
        fields: &'static [&str],
        visitor: V,
    ) -> Result<V::Value, ShapeError> {
        visitor.visit_map(self.fields(fields, None)?)
    }

    fn deserialize_enum<V: Visitor<'a>>(
        self,
        name: &str,
        variants: &'static [&'static str],
        visitor: V,
    ) -> Result<V::Value, ShapeError> {
        let unknown =
            || ShapeError::custom(format_args!("is not {name}; expected one of {}", variants.join(", ")));
        let name = variants.iter().find(|variant| self.value.get(variant).is_some()).ok_or_else(unknown)?;
        visitor.visit_enum(Variant { name, tag: None, object: self })
    }

    serde::forward_to_deserialize_any! {
        <V: Visitor<'a>> i8 i16 i32 i64 u8 u16 u32 f32 f64 char str string bytes byte_buf unit unit_struct tuple
        tuple_struct identifier ignored_any
    }
}

/// The items or the fields that have yet to be read.
struct Children<'a>(Peekable<Box<dyn Iterator<Item = (&'a str, Node<'a>)> + 'a>>);

impl<'a> Children<'a> {
    fn new(all: impl Iterator<Item = (&'a str, Node<'a>)> + 'a) -> Children<'a> {
        Children(Iterator::peekable(Box::new(all)))
    }
}

impl<'a> de::SeqAccess<'a> for Children<'a> {
    type Error = ShapeError;

    fn next_element_seed<T: DeserializeSeed<'a>>(&mut self, seed: T) -> Result<Option<T::Value>, ShapeError> {
        let Some((_, node)) = self.0.next() else { return Ok(None) };
        let (path, done) = (node.path.clone(), node.done);
        node.read(seed).inspect(|_| _ = done.borrow_mut().insert(path)).map(Some)
    }
}

impl<'a> de::MapAccess<'a> for Children<'a> {
    type Error = ShapeError;

    fn next_key_seed<T: DeserializeSeed<'a>>(&mut self, seed: T) -> Result<Option<T::Value>, ShapeError> {
        self.0.peek().map(|(name, _)| seed.deserialize(StrDeserializer::new(name))).transpose()
    }

    fn next_value_seed<T: DeserializeSeed<'a>>(&mut self, seed: T) -> Result<T::Value, ShapeError> {
        self.0.next().expect("serde reads a value after its key").1.read(seed)
    }
}

/// An object that is a variant of an enum.
struct Variant<'a> {
    name: &'a str,
    /// The field whose value is `name`, unless `name` is itself a field.
    tag: Option<&'a str>,
    object: Node<'a>,
}

impl<'a> de::EnumAccess<'a> for Variant<'a> {
    type Error = ShapeError;
    type Variant = Self;

    fn variant_seed<T: DeserializeSeed<'a>>(self, seed: T) -> Result<(T::Value, Self), ShapeError> {
        let variant = seed.deserialize(StrDeserializer::<ShapeError>::new(self.name));
        Ok((variant.map_err(|error| ShapeError::new(self.tag.unwrap_or_default(), error.message))?, self))
    }
}

impl<'a> de::VariantAccess<'a> for Variant<'a> {
    type Error = ShapeError;

    fn unit_variant(self) -> Result<(), ShapeError> {
        Ok(())
    }

    fn newtype_variant_seed<T: DeserializeSeed<'a>>(self, seed: T) -> Result<T::Value, ShapeError> {
        let (tag, value) = (self.name, &self.object.value[self.name]);
        let name = value.as_str().ok_or_else(|| ShapeError::new(tag, is_not(value, "a string").message))?;
        seed.deserialize(EnumAccessDeserializer::new(Variant { name, tag: Some(tag), ..self }))
    }

    fn tuple_variant<V: Visitor<'a>>(self, _: usize, visitor: V) -> Result<V::Value, ShapeError> {
        de::Deserializer::deserialize_seq(self.object, visitor)
    }

    fn struct_variant<V: Visitor<'a>>(
        self,
        fields: &'static [&str],
        visitor: V,
    ) -> Result<V::Value, ShapeError> {
        visitor.visit_map(self.object.fields(fields, self.tag)?)
    }
}

#[cfg(test)]
mod tests {
    use crate::{Move, Script};
    use serde_json::json;

    #[test]
    fn every_error_has_the_path_of_its_field() {
        let document = json!({
            "world": {"members": 9, "kube": "no"},
            "steps": [
                {"moves": ["ls", {"fault": "cut", "from": "m1"}, {"fault": "melt"}, 2], "slow": null},
                {"moves": [{"sleep": "1s"}], "note": {"en": "a", "fr": null}},
                {"moves": [{"line": "ls", "terminal": 0}, {"sleep": "1s", "timeout": "2s"}], "claims": "true"},
            ],
            "until": {"steps": 2},
        });
        let errors = super::read::<Script>(&document).unwrap_err();
        let short = |error: &super::ShapeError| error.to_string().split(", ").next().unwrap().to_owned();
        assert_eq!(
            errors.iter().map(short).collect::<Vec<_>>(),
            [
                "steps[0].moves[1].to: is missing",
                "steps[0].moves[2].fault: \"melt\" is not one of crash",
                "steps[0].moves[3]: is not a move; to run it as a command",
                "steps[1].note.fr: unknown field; expected one of en",
                "steps[2].claims: must be a list",
                "steps[2].moves[0].terminal: must be a number from 1 to 8",
                "steps[2].moves[1].timeout: unknown field; expected one of sleep",
                "until.evidence: is missing",
                "world.kube: must be true or false",
                "world.members: must be a number from 1 to 5",
            ]
        );
    }

    #[test]
    fn a_move_is_written_as_it_was_read() {
        let written = json!([
            "ls",
            "continue",
            {"line": "continue", "terminal": 1, "wait": true},
            {"fault": "stop-host", "host": "cp1"},
            {"fault": "recover-etcd"},
            {"encryption": null},
            {"hold": "authn", "process": "apiserver"},
        ]);
        let moves: Vec<Move> = super::read(&written).unwrap();
        assert_eq!(json!(moves), written);
        assert_eq!(
            moves[3..].iter().map(ToString::to_string).collect::<Vec<_>>(),
            ["stop host cp1", "recover etcd", "encryption: off", "hold: authn"]
        );
    }
}
