//! Encodes objects as protobuf, byte for byte like upstream's generated code.

use super::proto::{FIXED64, LEN, MAGIC, VARINT};
use crate::catalog::Gvk;
use crate::object::{Struct, Value};
use crate::schema::{Field, Kind, ProtoStep, Type, schema};

/// Encodes an object for storage: the magic bytes, then a `runtime.Unknown` envelope around the message.
pub fn encode(gvk: &Gvk, s: &Struct) -> Vec<u8> {
    let mut out = Vec::with_capacity(512);
    out.extend_from_slice(&MAGIC);
    put_message(&mut out, 1, |out| {
        put_bytes(out, 1, gvk.api_version().as_bytes());
        put_bytes(out, 2, gvk.kind.as_bytes());
    });
    put_message(&mut out, 2, |out| steps(out, &s.ty().steps, s));
    out.extend_from_slice(&[0x1a, 0, 0x22, 0]);
    out
}

/// Appends a base-128 varint.
pub fn put_varint(out: &mut Vec<u8>, mut v: u64) {
    while v >= 0x80 {
        out.push(v as u8 | 0x80);
        v >>= 7;
    }
    out.push(v as u8);
}

fn tag(out: &mut Vec<u8>, number: u32, wire: u64) {
    put_varint(out, u64::from(number) << 3 | wire);
}

/// Appends a string or bytes field.
pub fn put_bytes(out: &mut Vec<u8>, number: u32, b: &[u8]) {
    tag(out, number, LEN);
    put_varint(out, b.len() as u64);
    out.extend_from_slice(b);
}

fn int_field(out: &mut Vec<u8>, number: u32, v: i64) {
    tag(out, number, VARINT);
    put_varint(out, v as u64);
}

/// Writes a length-delimited field in place, then backfills its length.
pub fn put_message(out: &mut Vec<u8>, number: u32, body: impl FnOnce(&mut Vec<u8>)) {
    tag(out, number, LEN);
    let at = out.len();
    out.push(0);
    body(out);
    let n = out.len() - at - 1;
    if n < 0x80 {
        out[at] = n as u8;
        return;
    }
    // Append the length, then move it in front of the body, over the placeholder.
    let end = out.len();
    put_varint(out, n as u64);
    let (mut length, width) = ([0; 10], out.len() - end);
    length[..width].copy_from_slice(&out[end..]);
    out.copy_within(at + 1..end, at + width);
    out[at..at + width].copy_from_slice(&length[..width]);
    out.pop();
}

fn steps(out: &mut Vec<u8>, list: &[ProtoStep], s: &Struct) {
    let t = s.ty();
    for step in list {
        match step {
            ProtoStep::Wrapper { number, steps: inner, .. } => {
                put_message(out, *number, |out| steps(out, inner, s))
            }
            ProtoStep::Field { id, .. } => field(out, t.field_by_id(*id), s.get_id(*id)),
        }
    }
}

/// Writes the non-pointer fields of an unset struct as zero values.
fn zero_steps(out: &mut Vec<u8>, list: &[ProtoStep], t: &Type) {
    for step in list {
        match step {
            ProtoStep::Wrapper { number, steps, .. } => {
                put_message(out, *number, |out| zero_steps(out, steps, t))
            }
            ProtoStep::Field { id, .. } => field(out, t.field_by_id(*id), None),
        }
    }
}

fn field(out: &mut Vec<u8>, f: &Field, v: Option<&Value>) {
    match (&f.kind, v) {
        (_, None) if f.nilable() => {}
        (Kind::List(e), Some(Value::List(l))) => {
            for v in l {
                value(out, f.number, e, v);
            }
        }
        (Kind::Map(e), Some(Value::Map(m))) => {
            for (k, v) in m {
                put_message(out, f.number, |out| {
                    put_bytes(out, 1, k.as_bytes());
                    // Only a nil byte slice is left out; other nil elements are empty messages.
                    if !matches!((v, &**e), (Value::Null, Kind::Bytes)) {
                        value(out, 2, e, v);
                    }
                });
            }
        }
        (k, Some(v)) => value(out, f.number, k, v),
        (k, None) => zero(out, f.number, k),
    }
}

fn zero(out: &mut Vec<u8>, number: u32, kind: &Kind) {
    match kind {
        Kind::Struct(t) => {
            let t = schema().ty(*t);
            put_message(out, number, |out| zero_steps(out, &t.steps, t));
        }
        Kind::Time | Kind::MicroTime | Kind::RawExtension | Kind::FieldsV1 | Kind::Json => {
            put_message(out, number, |_| {});
        }
        k => value(out, number, k, &Value::zero(k)),
    }
}

fn value(out: &mut Vec<u8>, number: u32, kind: &Kind, v: &Value) {
    match (kind, v) {
        (Kind::Bool, Value::Bool(b)) => int_field(out, number, i64::from(*b)),
        (Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64, Value::Int(i)) => {
            int_field(out, number, *i)
        }
        (Kind::Float64, Value::Double(d)) => {
            tag(out, number, FIXED64);
            out.extend_from_slice(&d.to_bits().to_le_bytes());
        }
        (Kind::Str, Value::Str(s)) => put_bytes(out, number, s.as_bytes()),
        (Kind::Bytes, Value::Bytes(b)) => put_bytes(out, number, b),
        (Kind::Time, Value::Time(t)) => put_message(out, number, |out| {
            if !t.is_zero() {
                int_field(out, 1, t.secs);
                int_field(out, 2, 0);
            }
        }),
        (Kind::MicroTime, Value::Time(t)) => put_message(out, number, |out| {
            if !t.is_zero() {
                int_field(out, 1, t.secs);
                int_field(out, 2, i64::from(t.nanos / 1000 * 1000));
            }
        }),
        (Kind::Duration, Value::Int(n)) => put_message(out, number, |out| int_field(out, 1, *n)),
        (Kind::Quantity, Value::Quantity(q)) => {
            put_message(out, number, |out| put_bytes(out, 1, q.as_str().as_bytes()));
        }
        (Kind::IntOrString, v) => put_message(out, number, |out| {
            let (ty, int, text) = match v {
                Value::Str(s) => (1, 0, s.as_str()),
                v => (0, v.as_int().unwrap_or(0), ""),
            };
            int_field(out, 1, ty);
            int_field(out, 2, int);
            put_bytes(out, 3, text.as_bytes());
        }),
        (Kind::RawExtension | Kind::FieldsV1 | Kind::Json, Value::Raw(r)) => {
            put_message(out, number, |out| {
                if !r.is_empty() {
                    put_bytes(out, 1, r);
                }
            })
        }
        (Kind::Struct(_), Value::Struct(s)) => put_message(out, number, |out| steps(out, &s.ty().steps, s)),
        (Kind::WrappedList(e), v) => put_message(out, number, |out| {
            for v in v.as_list().unwrap_or(&[]) {
                value(out, 1, e, v);
            }
        }),
        (Kind::PropsOrArray(_), v) => put_message(out, number, |out| match v {
            Value::Struct(s) => put_message(out, 1, |out| steps(out, &s.ty().steps, s)),
            v => {
                for v in v.as_list().unwrap_or(&[]) {
                    if let Value::Struct(s) = v {
                        put_message(out, 2, |out| steps(out, &s.ty().steps, s));
                    }
                }
            }
        }),
        (Kind::PropsOrBool(_), v) => put_message(out, number, |out| {
            int_field(out, 1, i64::from(!matches!(v, Value::Bool(false))));
            if let Value::Struct(s) = v {
                put_message(out, 2, |out| steps(out, &s.ty().steps, s));
            }
        }),
        (Kind::PropsOrStrings(_), v) => put_message(out, number, |out| match v {
            Value::Struct(s) => put_message(out, 1, |out| steps(out, &s.ty().steps, s)),
            v => {
                for v in v.as_list().unwrap_or(&[]) {
                    put_bytes(out, 2, v.as_str().unwrap_or("").as_bytes());
                }
            }
        }),
        // Only an unchecked setter can store a value of the wrong kind.
        _ => zero(out, number, kind),
    }
}
