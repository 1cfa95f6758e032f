//! Field validation errors (`pkg/util/validation/field`), such as `spec.containers[0].image: Required value`.

use crate::json::Json;
use crate::object::{Struct, Value};
use gocompat::strconv::quote;
use std::fmt;

/// A path in an object, for messages: `spec.containers[0].image`, `metadata.annotations[key]`.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Path(String);

impl Path {
    /// Creates a root path.
    pub fn new(name: &str) -> Path {
        Path(name.to_string())
    }
    /// Appends `.name`.
    pub fn child(&self, name: &str) -> Path {
        if self.0.is_empty() { Path::new(name) } else { Path([&self.0, ".", name].concat()) }
    }
    /// Appends a list index, `[3]`.
    pub fn index(&self, i: usize) -> Path {
        Path(format!("{}[{i}]", self.0))
    }
    /// Appends a map key, `[key]`.
    pub fn key(&self, key: &str) -> Path {
        Path(format!("{}[{key}]", self.0))
    }
    /// Returns the formatted path, which is empty for the object itself.
    pub fn as_str(&self) -> &str {
        &self.0
    }
}

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(&self.0)
    }
}

/// The category of a field error.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum ErrorType {
    /// The value refers to something that does not exist.
    NotFound,
    /// A required value is missing.
    Required,
    /// The value must be unique.
    Duplicate,
    /// The value is malformed or out of range.
    Invalid,
    /// The value is not in the enumeration.
    NotSupported,
    /// The field may not be set here, whatever its value.
    Forbidden,
    /// A string exceeds its maximum length.
    TooLong,
    /// A list has too many elements.
    TooMany,
    /// A list has too few elements.
    TooFew,
    /// The check itself failed.
    Internal,
}

impl ErrorType {
    /// Returns the message prefix, such as `Invalid value`.
    pub fn text(self) -> &'static str {
        match self {
            ErrorType::NotFound => "Not found",
            ErrorType::Required => "Required value",
            ErrorType::Duplicate => "Duplicate value",
            ErrorType::Invalid => "Invalid value",
            ErrorType::NotSupported => "Unsupported value",
            ErrorType::Forbidden => "Forbidden",
            ErrorType::TooLong => "Too long",
            ErrorType::TooMany => "Too many",
            ErrorType::TooFew => "Too few",
            ErrorType::Internal => "Internal error",
        }
    }
    /// Returns the cause's `reason` in a Status: `FieldValueInvalid`.
    pub fn reason(self) -> &'static str {
        match self {
            ErrorType::NotFound => "FieldValueNotFound",
            ErrorType::Required => "FieldValueRequired",
            ErrorType::Duplicate => "FieldValueDuplicate",
            ErrorType::Invalid => "FieldValueInvalid",
            ErrorType::NotSupported => "FieldValueNotSupported",
            ErrorType::Forbidden => "FieldValueForbidden",
            ErrorType::TooLong => "FieldValueTooLong",
            ErrorType::TooMany => "FieldValueTooMany",
            ErrorType::TooFew => "FieldValueTooFew",
            ErrorType::Internal => "InternalError",
        }
    }
}

/// The rejected value, as included in the message.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum BadValue {
    /// Not shown.
    Omit,
    /// Shown in Go quotes.
    Str(String),
    /// Shown as it is: numbers, booleans, JSON.
    Raw(String),
}

impl From<&str> for BadValue {
    fn from(s: &str) -> BadValue {
        BadValue::Str(s.to_string())
    }
}
impl From<&String> for BadValue {
    fn from(s: &String) -> BadValue {
        BadValue::Str(s.clone())
    }
}
impl From<String> for BadValue {
    fn from(s: String) -> BadValue {
        BadValue::Str(s)
    }
}
impl From<i64> for BadValue {
    fn from(i: i64) -> BadValue {
        BadValue::Raw(i.to_string())
    }
}
impl From<bool> for BadValue {
    fn from(b: bool) -> BadValue {
        BadValue::Raw(b.to_string())
    }
}
impl From<&Json> for BadValue {
    fn from(j: &Json) -> BadValue {
        match j {
            Json::Str(s) => BadValue::Str(s.clone()),
            j => BadValue::Raw(j.to_text()),
        }
    }
}
impl From<&Struct> for BadValue {
    fn from(s: &Struct) -> BadValue {
        BadValue::Raw(String::from_utf8_lossy(&crate::codec::json::to_text(s)).into_owned())
    }
}
impl From<Option<&Value>> for BadValue {
    /// Nil prints `null`.
    fn from(v: Option<&Value>) -> BadValue {
        match v {
            None => BadValue::Raw("null".into()),
            Some(v) => BadValue::from(v),
        }
    }
}
impl From<&Value> for BadValue {
    fn from(v: &Value) -> BadValue {
        match v {
            Value::Str(s) => BadValue::Str(s.clone()),
            v => BadValue::Raw(crate::codec::json::value_text(v)),
        }
    }
}

/// A validation error for one field (`field.Error`).
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct FieldError {
    /// The category of the error.
    pub error_type: ErrorType,
    /// The field's path: `spec.containers[0].image`.
    pub field: String,
    /// The rejected value. Some error types omit it from the message.
    pub bad_value: BadValue,
    /// The rule that was broken; may be empty.
    pub detail: String,
}

impl FieldError {
    fn make(
        error_type: ErrorType,
        path: &Path,
        bad_value: BadValue,
        detail: impl Into<String>,
    ) -> FieldError {
        FieldError { error_type, field: path.0.clone(), bad_value, detail: detail.into() }
    }
    /// Reports a missing value.
    pub fn required(path: &Path, detail: impl Into<String>) -> FieldError {
        FieldError::make(ErrorType::Required, path, BadValue::Omit, detail)
    }
    /// Reports an invalid value; `detail` states the constraint.
    pub fn invalid(path: &Path, value: impl Into<BadValue>, detail: impl Into<String>) -> FieldError {
        FieldError::make(ErrorType::Invalid, path, value.into(), detail)
    }
    /// Reports a reference to something that does not exist.
    pub fn not_found(path: &Path, value: impl Into<BadValue>) -> FieldError {
        FieldError::make(ErrorType::NotFound, path, value.into(), "")
    }
    /// Reports a duplicate value.
    pub fn duplicate(path: &Path, value: impl Into<BadValue>) -> FieldError {
        FieldError::make(ErrorType::Duplicate, path, value.into(), "")
    }
    /// Reports a field that may not be set.
    pub fn forbidden(path: &Path, detail: impl Into<String>) -> FieldError {
        FieldError::make(ErrorType::Forbidden, path, BadValue::Omit, detail)
    }
    /// Reports a value that is not one of `valid`.
    pub fn not_supported(path: &Path, value: impl Into<BadValue>, valid: &[&str]) -> FieldError {
        let list = valid.iter().map(|v| quote(v)).collect::<Vec<_>>().join(", ");
        let detail = if valid.is_empty() { String::new() } else { format!("supported values: {list}") };
        FieldError::make(ErrorType::NotSupported, path, value.into(), detail)
    }
    /// Reports a value longer than `max` bytes. A negative `max` is left out of the message.
    pub fn too_long(path: &Path, max: i64) -> FieldError {
        FieldError::make(ErrorType::TooLong, path, BadValue::Omit, at_most(max))
    }
    /// Reports a list with too many items. Negative counts are left out of the message.
    pub fn too_many(path: &Path, actual: i64, max: i64) -> FieldError {
        let detail = match max {
            1 => "must have at most 1 item".into(),
            n if n >= 0 => format!("must have at most {n} items"),
            _ => "has too many items".to_string(),
        };
        let actual = if actual >= 0 { actual.into() } else { BadValue::Omit };
        FieldError::make(ErrorType::TooMany, path, actual, detail)
    }
    /// Reports that validation itself failed.
    pub fn internal(path: &Path, error: impl Into<String>) -> FieldError {
        FieldError::make(ErrorType::Internal, path, BadValue::Omit, error)
    }

    /// Returns the message without the field: `Invalid value: "x": must be …`.
    pub fn body(&self) -> String {
        let mut s = self.error_type.text().to_string();
        let shown = !matches!(
            self.error_type,
            ErrorType::Required | ErrorType::Forbidden | ErrorType::TooLong | ErrorType::Internal
        );
        match &self.bad_value {
            BadValue::Str(v) if shown => s = format!("{s}: {}", quote(v)),
            BadValue::Raw(v) if shown => s = format!("{s}: {v}"),
            _ => {}
        }
        if self.detail.is_empty() { s } else { format!("{s}: {}", self.detail) }
    }
}

fn at_most(max: i64) -> String {
    match max {
        1 => "may not be more than 1 byte".into(),
        n if n >= 0 => format!("may not be more than {n} bytes"),
        _ => "value is too long".into(),
    }
}

impl fmt::Display for FieldError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}: {}", self.field, self.body())
    }
}
