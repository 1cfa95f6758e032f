//! Encodes an OpenAPI v2 document as gnostic's `openapi.v2.Document` message, which kubectl requests.

use apimachinery::codec::proto::{put_bytes, put_message, put_varint};
use apimachinery::json::Json;

/// How a JSON value becomes a protobuf field.
enum Shape {
    /// A string, an integer or a boolean.
    Scalar,
    Double,
    /// Any value, as YAML text. JSON is written, which is a subset.
    Any,
    /// An object: the name, field number and shape of each member. [`EXTENSIONS`] stands for all `x-` members.
    Message(&'static [(&'static str, u32, Shape)]),
    /// An array: one field per element.
    Repeated(&'static Shape),
    /// An object: one field per member, with its name and value.
    Named(&'static Shape),
    /// A message with only the given field.
    Within(u32, &'static Shape),
    /// `additionalProperties`: a schema or a boolean.
    SchemaOrBool,
}
use Shape::{Any, Double, Message, Named, Repeated, Scalar, SchemaOrBool, Within};

const EXTENSIONS: &str = "x-";

static DOCUMENT: [(&str, u32, Shape); 4] = [
    ("swagger", 1, Scalar),
    ("info", 2, Message(&[("title", 1, Scalar), ("version", 2, Scalar)])),
    ("paths", 8, Within(2, &Named(&PATH_ITEM))),
    ("definitions", 9, Within(1, &Named(&SCHEMA))),
];

static PATH_ITEM: Shape = Message(&[
    ("get", 2, Message(&OPERATION)),
    ("put", 3, Message(&OPERATION)),
    ("post", 4, Message(&OPERATION)),
    ("delete", 5, Message(&OPERATION)),
    ("patch", 8, Message(&OPERATION)),
]);

static OPERATION: [(&str, u32, Shape); 4] = [
    ("consumes", 7, Repeated(&Scalar)),
    ("parameters", 8, Repeated(&Within(1, &Within(2, &Within(3, &QUERY_PARAMETER))))),
    ("responses", 9, Within(1, &Named(&Within(1, &RESPONSE)))),
    (EXTENSIONS, 13, Any),
];

static QUERY_PARAMETER: Shape = Message(&[("in", 2, Scalar), ("name", 4, Scalar), ("type", 6, Scalar)]);

static RESPONSE: Shape = Message(&[("description", 1, Scalar), ("schema", 2, Within(1, &SCHEMA))]);

static SCHEMA: Shape = Message(&[
    ("$ref", 1, Scalar),
    ("format", 2, Scalar),
    ("title", 3, Scalar),
    ("description", 4, Scalar),
    ("multipleOf", 6, Double),
    ("maximum", 7, Double),
    ("exclusiveMaximum", 8, Scalar),
    ("minimum", 9, Double),
    ("exclusiveMinimum", 10, Scalar),
    ("maxLength", 11, Scalar),
    ("minLength", 12, Scalar),
    ("pattern", 13, Scalar),
    ("maxItems", 14, Scalar),
    ("minItems", 15, Scalar),
    ("uniqueItems", 16, Scalar),
    ("maxProperties", 17, Scalar),
    ("minProperties", 18, Scalar),
    ("required", 19, Repeated(&Scalar)),
    ("enum", 20, Repeated(&Any)),
    ("additionalProperties", 21, SchemaOrBool),
    ("type", 22, Within(1, &Scalar)),
    ("items", 23, Within(1, &SCHEMA)),
    ("properties", 25, Within(1, &Named(&SCHEMA))),
    ("externalDocs", 29, Message(&[("description", 1, Scalar), ("url", 2, Scalar)])),
    ("example", 30, Any),
    (EXTENSIONS, 31, Any),
]);

pub(super) fn encode(document: &Json) -> Vec<u8> {
    let mut out = Vec::new();
    members(&mut out, &DOCUMENT, document);
    out
}

fn members(out: &mut Vec<u8>, fields: &[(&str, u32, Shape)], object: &Json) {
    for (name, number, shape) in fields {
        if *name == EXTENSIONS {
            named(out, *number, shape, object, EXTENSIONS);
        } else if let Some(value) = object.get(name) {
            field(out, *number, shape, value);
        }
    }
}

/// Writes the members whose names start with `prefix`.
fn named(out: &mut Vec<u8>, number: u32, shape: &Shape, object: &Json, prefix: &str) {
    for (name, value) in object.as_obj().into_iter().flatten().filter(|(name, _)| name.starts_with(prefix)) {
        put_message(out, number, |out| {
            put_bytes(out, 1, name.as_bytes());
            field(out, 2, shape, value);
        });
    }
}

fn field(out: &mut Vec<u8>, number: u32, shape: &Shape, value: &Json) {
    let tag = u64::from(number) << 3;
    match (shape, value) {
        (Scalar, Json::Str(text)) => put_bytes(out, number, text.as_bytes()),
        (Scalar, _) => {
            put_varint(out, tag);
            put_varint(out, value.as_int().or(value.as_bool().map(i64::from)).unwrap_or(0) as u64);
        }
        (Double, _) => {
            put_varint(out, tag | 1);
            out.extend(value.as_float().unwrap_or(0.0).to_le_bytes());
        }
        (Any, _) => put_message(out, number, |out| put_bytes(out, 2, &value.to_vec())),
        (Message(fields), _) => put_message(out, number, |out| members(out, fields, value)),
        (Repeated(shape), _) => {
            value.as_arr().into_iter().flatten().for_each(|item| field(out, number, shape, item))
        }
        (Named(shape), _) => named(out, number, shape, value, ""),
        (Within(inner, shape), _) => put_message(out, number, |out| field(out, *inner, shape, value)),
        (SchemaOrBool, Json::Bool(_)) => field(out, number, &Within(2, &Scalar), value),
        (SchemaOrBool, _) => field(out, number, &Within(1, &SCHEMA), value),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_schema_has_the_field_numbers_of_gnostic() {
        let schema = br#"{"type":"object","maxProperties":3,"additionalProperties":true,"x-a":"b"}"#;
        let mut out = Vec::new();
        field(&mut out, 2, &SCHEMA, &Json::parse(schema).unwrap());
        let expected: [&[u8]; 5] = [
            b"\x12\x22",
            b"\x88\x01\x03",
            b"\xaa\x01\x02\x10\x01",
            b"\xb2\x01\x08\x0a\x06object",
            b"\xfa\x01\x0c\x0a\x03x-a\x12\x05\x12\x03\"b\"",
        ];
        assert_eq!(out, expected.concat());
    }
}
