//! The Rust types of fields, and of the elements of lists and maps.

use super::{List, Marker, Typed};
use crate::json::Json;
use crate::object::{Struct, Value};
use crate::quantity::Quantity;
use crate::schema::{TypeId, schema};
use crate::time::Time;
use std::sync::{LazyLock, OnceLock};

/// A type that is stored as a [`Value`].
pub trait Element: Into<Value> + 'static {
    /// What a getter returns, such as `&str` for `String`.
    type Ref<'a>;

    /// Reads a value, or returns Go's zero value if there is none.
    fn read(value: Option<&Value>) -> Self::Ref<'_>;
}

macro_rules! elements {
    ($($owned:ty => $read:ty, $convert:expr, $zero:expr;)*) => {$(
        impl Element for $owned {
            type Ref<'a> = $read;

            fn read(value: Option<&Value>) -> Self::Ref<'_> {
                value.and_then($convert).unwrap_or($zero)
            }
        }
    )*};
}

static ZERO_QUANTITY: LazyLock<Quantity> = LazyLock::new(|| Quantity::from_canonical("0".into()));

elements! {
    bool => bool, Value::as_bool, false;
    i64 => i64, Value::as_int, 0;
    f64 => f64, |value| if let Value::Double(number) = value { Some(*number) } else { None }, 0.0;
    String => &'a str, Value::as_str, "";
    Vec<String> => List<'a, String>, |value| Some(List::of(Some(value))), List::default();
    Vec<u8> => &'a [u8], Value::as_bytes, &[];
    RawJson => &'a [u8], Value::as_bytes, &[];
    Time => Time, Value::as_time, Time::ZERO;
    Quantity => &'a Quantity, Value::as_quantity, &ZERO_QUANTITY;
    Value => &'a Value, Some, &Value::Null;
}

impl<M: Marker> Element for Typed<M> {
    type Ref<'a> = &'a Self;

    fn read(value: Option<&Value>) -> &Self {
        Typed::wrap(struct_or_zero(value, M::TYPE))
    }
}

fn struct_or_zero(value: Option<&Value>, ty: TypeId) -> &Struct {
    static ZEROS: LazyLock<Vec<OnceLock<Struct>>> =
        LazyLock::new(|| vec![OnceLock::new(); schema().types().len()]);
    value
        .and_then(Value::as_struct)
        .unwrap_or_else(|| ZEROS[usize::from(ty.0)].get_or_init(|| Struct::new(ty)))
}

/// The JSON text in a `RawExtension`, a `FieldsV1` or an apiextensions `JSON`.
pub struct RawJson(pub Vec<u8>);

impl From<&Json> for RawJson {
    fn from(json: &Json) -> RawJson {
        RawJson(json.to_vec())
    }
}

impl From<RawJson> for Value {
    fn from(raw: RawJson) -> Value {
        Value::Raw(raw.0)
    }
}

/// `intstr.IntOrString`
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum IntOrString {
    /// A count or a port number.
    Int(i64),
    /// A percentage such as `25%`, or the name of a port.
    Str(String),
}

impl Element for IntOrString {
    type Ref<'a> = IntOrString;

    fn read(value: Option<&Value>) -> IntOrString {
        match value {
            Some(Value::Str(text)) => IntOrString::Str(text.clone()),
            other => IntOrString::Int(i64::read(other)),
        }
    }
}

impl From<IntOrString> for Value {
    fn from(value: IntOrString) -> Value {
        match value {
            IntOrString::Int(number) => Value::Int(number),
            IntOrString::Str(text) => Value::Str(text),
        }
    }
}
