//! The Kubernetes protobuf encoding, in which built-in objects are stored in etcd.
//!
//! ```text
//! "k8s\0" ‖ runtime.Unknown { 1: TypeMeta { apiVersion, kind }, 2: the object, 3: "", 4: "" }
//! ```
//!
//! The output matches upstream's generated code: fields are written in ascending number, non-pointer fields
//! are written even when zero, maps are sorted by key, and repeated scalars are unpacked. Decoding drops
//! unknown fields.

pub use super::proto_check::check;
pub use super::proto_encode::{encode, put_bytes, put_message, put_varint};

use crate::catalog::Gvk;
use crate::object::{Struct, Value};
use crate::quantity::Quantity;
use crate::schema::{Field, Kind, ProtoStep, TypeId, schema};
use crate::time::Time;

/// `k8s\0`: the first bytes of every value that Kubernetes stores as protobuf.
pub const MAGIC: [u8; 4] = [0x6b, 0x38, 0x73, 0x00];

pub(super) const VARINT: u64 = 0;
pub(super) const FIXED64: u64 = 1;
pub(super) const LEN: u64 = 2;
const FIXED32: u64 = 5;

/// A protobuf decoding error. `Display` matches upstream.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum ProtoError {
    /// The input is empty.
    #[error("empty data")]
    Empty,
    /// The bytes do not begin with [`MAGIC`].
    #[error("provided data does not appear to be a protobuf message, expected prefix [107 56 115 0]")]
    NoMagic,
    /// Nothing follows [`MAGIC`].
    #[error("empty body")]
    EmptyBody,
    /// `io.ErrUnexpectedEOF`: the input ends inside a value.
    #[error("unexpected EOF")]
    UnexpectedEof,
    /// `ErrIntOverflowGenerated`: a varint of more than 64 bits.
    #[error("proto: integer overflow")]
    Overflow,
    /// `ErrInvalidLengthGenerated`: a length that is negative as an int64.
    #[error("proto: negative length found during unmarshaling")]
    NegativeLength,
    /// A known field has the wrong wire type. Holds the wire type and the Go field name.
    #[error("proto: wrong wireType = {0} for field {1}")]
    WireType(u64, String),
    /// A field number is not positive. Holds the message name, the number and the raw tag.
    #[error("proto: {0}: illegal tag {1} (wire type {2})")]
    IllegalTag(&'static str, i64, u64),
    /// Wire type 4, 6 or 7.
    #[error("proto: illegal wireType {0}")]
    IllegalWireType(u64),
    /// `runtime.NewNotRegisteredErrForKind`: the envelope names a kind that the schema lacks.
    #[error("no kind \"{}\" is registered for version \"{}\" in scheme \"pkg/runtime/scheme.go:111\"", .0.kind, .0.api_version())]
    NoKind(Gvk),
    /// The object has too many fields for [`super::spans`].
    #[error(transparent)]
    TooLarge(#[from] super::budget::TooLarge),
    /// A field has invalid content, or the nesting limit is exceeded.
    #[error("{0}")]
    Value(String),
}

/// A cursor over an encoded message.
pub(super) struct Reader<'a> {
    pub b: &'a [u8],
    pub at: usize,
}

impl<'a> Reader<'a> {
    /// Reads a varint. Unlike prost, Go ignores excess bits in the tenth byte, and has two different errors.
    pub fn varint(&mut self) -> Result<u64, ProtoError> {
        let mut v = 0u64;
        for shift in (0..).step_by(7) {
            if shift >= 64 {
                return Err(ProtoError::Overflow);
            }
            let c = *self.b.get(self.at).ok_or(ProtoError::UnexpectedEof)?;
            self.at += 1;
            v |= u64::from(c & 0x7f) << shift;
            if c < 0x80 {
                break;
            }
        }
        Ok(v)
    }
    pub fn bytes(&mut self) -> Result<&'a [u8], ProtoError> {
        let n = self.varint()?;
        if n as i64 as i128 != i128::from(n) {
            return Err(ProtoError::NegativeLength);
        }
        let end = usize::try_from(n).ok().and_then(|n| self.at.checked_add(n)).filter(|e| *e <= self.b.len());
        let end = end.ok_or(ProtoError::UnexpectedEof)?;
        let b = &self.b[self.at..end];
        self.at = end;
        Ok(b)
    }
    pub fn fixed(&mut self, n: usize) -> Result<&'a [u8], ProtoError> {
        let b = self.b.get(self.at..self.at + n).ok_or(ProtoError::UnexpectedEof)?;
        self.at += n;
        Ok(b)
    }
    /// Reads a field number and wire type, or returns `None` at the end of the message.
    pub fn tag(&mut self, message: &'static str) -> Result<Option<(u32, u64)>, ProtoError> {
        if self.at >= self.b.len() {
            return Ok(None);
        }
        let t = self.varint()?;
        let (number, wire) = ((t >> 3) as i32, t & 7);
        if number <= 0 {
            return Err(ProtoError::IllegalTag(message, i64::from(number), t));
        }
        Ok(Some((number as u32, wire)))
    }
    pub fn skip(&mut self, wire: u64) -> Result<(), ProtoError> {
        match wire {
            VARINT => self.varint().map(drop),
            FIXED64 => self.fixed(8).map(drop),
            LEN => self.bytes().map(drop),
            FIXED32 => self.fixed(4).map(drop),
            3 => {
                // A group: skip to its end, counting nested ones.
                let mut depth = 1;
                while depth > 0 {
                    match self.varint()? & 7 {
                        3 => depth += 1,
                        4 => depth -= 1,
                        w => self.skip(w)?,
                    }
                }
                Ok(())
            }
            w => Err(ProtoError::IllegalWireType(w)),
        }
    }
}

/// The `runtime.Unknown` message that wraps an encoded object.
pub struct Envelope<'a> {
    /// The object's type, which the inner message does not record.
    pub gvk: Gvk,
    /// The object's message.
    pub raw: &'a [u8],
    /// Always empty in practice, meaning uncompressed.
    pub content_encoding: String,
    /// Always empty in practice, meaning protobuf.
    pub content_type: String,
}

/// Decodes the envelope without decoding the object inside it.
pub fn envelope(data: &[u8]) -> Result<Envelope<'_>, ProtoError> {
    if data.is_empty() {
        return Err(ProtoError::Empty);
    }
    let Some(body) = data.strip_prefix(&MAGIC) else { return Err(ProtoError::NoMagic) };
    if body.is_empty() {
        return Err(ProtoError::EmptyBody);
    }
    let mut r = Reader { b: body, at: 0 };
    let (mut api_version, mut kind) = (String::new(), String::new());
    let mut out = Envelope {
        gvk: Gvk::default(),
        raw: &[],
        content_encoding: String::new(),
        content_type: String::new(),
    };
    while let Some((n, w)) = r.tag("Unknown")? {
        let name = ["TypeMeta", "Raw", "ContentEncoding", "ContentType"].get(n as usize - 1);
        match (n, name) {
            (_, Some(name)) if w != LEN => return Err(ProtoError::WireType(w, (*name).to_owned())),
            (1, _) => {
                let mut t = Reader { b: r.bytes()?, at: 0 };
                while let Some((n, w)) = t.tag("TypeMeta")? {
                    match n {
                        1 if w != LEN => return Err(ProtoError::WireType(w, "APIVersion".to_owned())),
                        2 if w != LEN => return Err(ProtoError::WireType(w, "Kind".to_owned())),
                        1 => api_version = text(t.bytes()?),
                        2 => kind = text(t.bytes()?),
                        _ => t.skip(w)?,
                    }
                }
            }
            (2, _) => out.raw = r.bytes()?,
            (3, _) => out.content_encoding = text(r.bytes()?),
            (4, _) => out.content_type = text(r.bytes()?),
            _ => r.skip(w)?,
        }
    }
    out.gvk = Gvk::from_api_version(&api_version, &kind);
    Ok(out)
}

/// Decodes a stored value, setting the object's `apiVersion` and `kind` from the envelope.
pub fn decode(data: &[u8]) -> Result<(Gvk, Struct), ProtoError> {
    let e = envelope(data)?;
    let t = schema()
        .kind(&e.gvk.group, &e.gvk.version, &e.gvk.kind)
        .ok_or_else(|| ProtoError::NoKind(e.gvk.clone()))?;
    let mut s = decode_message(t.id, e.raw)?;
    s.set_gvk(&e.gvk);
    Ok((e.gvk, s))
}

/// Decodes a bare message, dropping unknown fields.
pub fn decode_message(ty: TypeId, b: &[u8]) -> Result<Struct, ProtoError> {
    let mut s = Struct::new(ty);
    merge(&mut s, &schema().ty(ty).steps, b, 0)?;
    Ok(s)
}

/// Protects the small WebAssembly stack. Upstream has no limit.
pub(super) const MAX_DEPTH: u32 = 500;

fn text(b: &[u8]) -> String {
    // The strict check is several times faster than the lossy conversion.
    str::from_utf8(b).map_or_else(|_| String::from_utf8_lossy(b).into_owned(), str::to_owned)
}

fn merge(s: &mut Struct, list: &'static [ProtoStep], b: &[u8], depth: u32) -> Result<(), ProtoError> {
    if depth > MAX_DEPTH {
        return Err(ProtoError::Value("not modelled here: protobuf nested deeper than 500 levels".into()));
    }
    let t = s.ty();
    let mut r = Reader { b, at: 0 };
    // Fields normally arrive in ascending order, so resume the search at the previous match.
    let mut at = 0;
    while let Some((n, wire)) = r.tag(t.go_name())? {
        let found = (at..list.len()).chain(0..at).find(|i| list[*i].number() == n);
        let Some(i) = found else {
            r.skip(wire)?;
            continue;
        };
        at = i;
        match &list[i] {
            ProtoStep::Wrapper { steps, go_name, .. } => {
                if wire != LEN {
                    return Err(ProtoError::WireType(wire, (*go_name).to_owned()));
                }
                merge(s, steps, r.bytes()?, depth + 1)?;
            }
            ProtoStep::Field { id, .. } => read_field(s, t.field_by_id(*id), wire, &mut r, depth)?,
        }
    }
    Ok(())
}

fn read_field(
    s: &mut Struct,
    f: &'static Field,
    wire: u64,
    r: &mut Reader<'_>,
    depth: u32,
) -> Result<(), ProtoError> {
    match &f.kind {
        Kind::List(e) => {
            let list = s.entry(f);
            let Value::List(l) = list else { return Ok(()) };
            if wire == LEN
                && matches!(**e, Kind::Bool | Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64)
            {
                let mut packed = Reader { b: r.bytes()?, at: 0 };
                while packed.at < packed.b.len() {
                    l.push(read(e, VARINT, &mut packed, None, f, depth)?);
                }
                return Ok(());
            }
            l.push(read(e, wire, r, None, f, depth)?);
        }
        Kind::Map(e) => {
            if wire != LEN {
                return Err(ProtoError::WireType(wire, f.go_name()));
            }
            let mut entry = Reader { b: r.bytes()?, at: 0 };
            let (mut key, mut val) = (String::new(), None);
            while let Some((n, w)) = entry.tag("Entry")? {
                match n {
                    1 if w == LEN => key = text(entry.bytes()?),
                    2 => val = Some(read(e, w, &mut entry, None, f, depth)?),
                    _ => entry.skip(w)?,
                }
            }
            let val = val.unwrap_or_else(|| match **e {
                Kind::Bytes => Value::Null,
                _ => Value::zero(e),
            });
            if let Value::Map(m) = s.entry(f) {
                m.insert(key, val);
            }
        }
        k => {
            let old = match k {
                Kind::Struct(_) => s.remove_id(f.id),
                _ => None,
            };
            let v = read(k, wire, r, old, f, depth)?;
            s.set_id(f.id, v);
        }
    }
    Ok(())
}

fn read(
    kind: &Kind,
    wire: u64,
    r: &mut Reader<'_>,
    old: Option<Value>,
    field: &Field,
    depth: u32,
) -> Result<Value, ProtoError> {
    let expected = match kind {
        Kind::Bool | Kind::Int32 | Kind::Int64 | Kind::UInt32 | Kind::UInt64 => VARINT,
        Kind::Float64 => FIXED64,
        _ => LEN,
    };
    if wire != expected {
        return Err(ProtoError::WireType(wire, field.go_name()));
    }
    Ok(match kind {
        Kind::Bool => Value::Bool(r.varint()? != 0),
        Kind::Int32 => Value::Int(i64::from(r.varint()? as i32)),
        Kind::Int64 | Kind::UInt64 => Value::Int(r.varint()? as i64),
        Kind::UInt32 => Value::Int(i64::from(r.varint()? as u32)),
        Kind::Float64 => {
            let b = r.fixed(8)?;
            Value::Double(f64::from_bits(u64::from_le_bytes(b.try_into().unwrap_or_default())))
        }
        Kind::Str => Value::Str(text(r.bytes()?)),
        Kind::Bytes => Value::Bytes(r.bytes()?.to_vec()),
        Kind::Struct(t) => {
            let mut s = match old {
                Some(Value::Struct(s)) => s,
                _ => Struct::new(*t),
            };
            merge(&mut s, &schema().ty(*t).steps, r.bytes()?, depth + 1)?;
            Value::Struct(s)
        }
        k => read_custom(k, r.bytes()?, depth)?,
    })
}

/// Decodes a type that has a custom protobuf encoding.
pub(super) fn read_custom(kind: &Kind, b: &[u8], depth: u32) -> Result<Value, ProtoError> {
    let empty = b.is_empty();
    let mut r = Reader { b, at: 0 };
    let (mut ints, mut payloads) = ([0i64; 3], Vec::new());
    while let Some((n, w)) = r.tag("Message")? {
        match (n, w) {
            (1..=2, VARINT) => ints[n as usize] = r.varint()? as i64,
            (_, LEN) => payloads.push((n, r.bytes()?)),
            (_, w) => r.skip(w)?,
        }
    }
    let all = |n: u32| payloads.iter().filter(move |(number, _)| *number == n).map(|(_, bytes)| *bytes);
    let last = |n: u32| all(n).next_back();
    Ok(match kind {
        Kind::Time | Kind::MicroTime if empty => Value::Time(Time::ZERO),
        Kind::Time => Value::Time(Time { secs: ints[1], nanos: 0 }),
        Kind::MicroTime => {
            let total = i128::from(ints[1]) * 1_000_000_000 + i128::from(ints[2] as i32 / 1000 * 1000);
            Value::Time(Time {
                secs: total.div_euclid(1_000_000_000) as i64,
                nanos: total.rem_euclid(1_000_000_000) as u32,
            })
        }
        Kind::Duration => Value::Int(ints[1]),
        Kind::Quantity => {
            let t = last(1).map(text).unwrap_or_default();
            let q = if t.is_empty() { Ok(Quantity::from_canonical("0".into())) } else { Quantity::parse(&t) };
            Value::Quantity(q.map_err(|e| ProtoError::Value(e.to_string()))?)
        }
        Kind::IntOrString if ints[1] == 1 => Value::Str(last(3).map(text).unwrap_or_default()),
        Kind::IntOrString => Value::Int(i64::from(ints[2] as i32)),
        Kind::RawExtension | Kind::FieldsV1 | Kind::Json => Value::Raw(last(1).unwrap_or_default().to_vec()),
        Kind::WrappedList(e) => {
            let items = all(1).map(|b| match **e {
                Kind::Str => Ok(Value::Str(text(b))),
                _ => Err(ProtoError::Value("not modelled here: a wrapped list of other than strings".into())),
            });
            Value::List(items.collect::<Result<Vec<_>, _>>()?)
        }
        Kind::PropsOrArray(t) | Kind::PropsOrBool(t) | Kind::PropsOrStrings(t) => {
            let decode_props = |b: &[u8]| -> Result<Value, ProtoError> {
                let mut s = Struct::new(*t);
                merge(&mut s, &schema().ty(*t).steps, b, depth + 1)?;
                Ok(Value::Struct(s))
            };
            let schema_number = if matches!(kind, Kind::PropsOrBool(_)) { 2 } else { 1 };
            if let Some(b) = last(schema_number) {
                return decode_props(b);
            }
            match kind {
                Kind::PropsOrBool(_) => Value::Bool(ints[1] != 0),
                Kind::PropsOrStrings(_) => Value::List(all(2).map(|b| Value::Str(text(b))).collect()),
                _ => Value::List(all(2).map(decode_props).collect::<Result<Vec<_>, _>>()?),
            }
        }
        _ => return Err(ProtoError::Value("not a message kind".into())),
    })
}
