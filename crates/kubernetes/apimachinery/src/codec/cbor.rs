//! The CBOR encoding (RFC 8949) in which custom resources are stored if `CBORServingAndStorage` is enabled.
//!
//! A value is the self-described CBOR tag followed by one map. Strings and map keys are byte strings, lengths are
//! definite, numbers have their shortest form, and map entries are sorted by their encoded keys. Equal objects
//! therefore have equal bytes, which the storage layer relies on to detect updates that change nothing.
//!
//! ```
//! use apimachinery::{codec::cbor, json};
//!
//! let object = json!({"kind": "Jar", "size": 1.5});
//! let bytes = cbor::encode(&object);
//! //                  tag 55799   map  "kind"   "Jar"  "size"  1.5 in 16 bits
//! assert_eq!(bytes, b"\xd9\xd9\xf7\xa2\x44kind\x43Jar\x44size\xf9\x3e\x00");
//! assert_eq!(cbor::decode(&bytes), Ok(object));
//! ```

use super::budget::{self, TooLarge};
use super::spans::{Content, Damage, FieldSpan};
use crate::json::{Json, MAX_TREE_DEPTH, Map, PathElem, append_path};
use ciborium_ll::{Decoder, Encoder, Header, simple, tag};
use gocompat::strconv::quote;
use std::ops::Range;

/// The self-described CBOR tag, 55799, with which every stored value starts.
pub const MAGIC: [u8; 3] = [0xd9, 0xd9, 0xf7];

/// The tag of a byte string that JSON represents in base64.
const EXPECTED_BASE64: u64 = 22;

/// Data that is nested more deeply has no diagnostic notation.
const MAX_DIAGNOSTIC_DEPTH: usize = 100;

/// Upstream's names of the major types.
const TYPE_NAMES: [&str; 8] = [
    "positive integer",
    "negative integer",
    "byte string",
    "UTF-8 text string",
    "array",
    "map",
    "tag",
    "primitives",
];

/// A CBOR decoding error. `Display` matches upstream, which first reads only `apiVersion` and `kind`.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
pub enum CborError {
    /// The data is not one well-formed map.
    #[error("unable to determine group/version/kind: {0}")]
    Malformed(String),
    /// The map has a value that JSON cannot represent, or a duplicate key.
    #[error("cbor: {0}")]
    Value(String),
    /// The data uses a feature that upstream supports but never writes.
    #[error("not modelled here: {0}")]
    NotModelled(&'static str),
}

/// Encodes an object deterministically.
pub fn encode(object: &Json) -> Vec<u8> {
    let mut out = MAGIC.to_vec();
    write_value(&mut out, object);
    out
}

fn write_header(out: &mut Vec<u8>, header: Header) {
    let Ok(()) = Encoder::from(out).push(header);
}

fn write_string(out: &mut Vec<u8>, text: &str) {
    write_header(out, Header::Bytes(Some(text.len())));
    out.extend_from_slice(text.as_bytes());
}

fn write_value(out: &mut Vec<u8>, value: &Json) {
    match value {
        Json::Null => write_header(out, Header::Simple(simple::NULL)),
        Json::Bool(b) => write_header(out, Header::Simple(if *b { simple::TRUE } else { simple::FALSE })),
        Json::Int(i @ 0..) => write_header(out, Header::Positive(i.unsigned_abs())),
        Json::Int(i) => write_header(out, Header::Negative(i.unsigned_abs() - 1)),
        Json::Float(f) => write_header(out, Header::Float(*f)),
        Json::Str(text) => write_string(out, text),
        Json::Arr(items) => {
            write_header(out, Header::Array(Some(items.len())));
            items.iter().for_each(|item| write_value(out, item));
        }
        Json::Obj(members) => {
            write_header(out, Header::Map(Some(members.len())));
            // An encoded key starts with its length, so shorter keys sort first.
            let mut members: Vec<_> = members.iter().collect();
            members.sort_by_key(|(key, _)| key.len());
            for (key, member) in members {
                write_string(out, key);
                write_value(out, member);
            }
        }
    }
}

/// Decodes an object. It also accepts text strings, indefinite lengths and tags, which [`encode`] never writes.
pub fn decode(data: &[u8]) -> Result<Json, CborError> {
    Parser::new(data, None).object()
}

/// Returns the spans of an object in byte order. A member's key is its `tag`, and the header of a string, array or
/// map is its `len`.
pub fn spans(data: &[u8]) -> Result<Vec<FieldSpan>, CborError> {
    let (spans, result) = parse_spans(data);
    result.map(|_| spans)
}

/// See [`super::spans::readable_spans`].
pub(super) fn readable_spans(data: &[u8]) -> (Vec<FieldSpan>, Option<Damage>) {
    let (mut spans, result) = parse_spans(data);
    // If damage has made a key of a map or an array, its entry follows the spans of its items.
    let bad_key = spans.windows(2).position(|pair| pair[1].tag.start < pair[0].tag.start);
    let bad_key = bad_key.map(|index| spans.split_off(index + 1)[0].tag.start);
    // A span has neither a header nor content until its value has been parsed.
    let offset = spans.last().map_or(0, |s| if s.value.end == s.tag.end { s.tag.start } else { s.value.end });
    (
        spans,
        result.err().map(|error| Damage { offset: bad_key.unwrap_or(offset), message: error.to_string() }),
    )
}

fn parse_spans(data: &[u8]) -> (Vec<FieldSpan>, Result<Json, CborError>) {
    let magic = FieldSpan { value: 0..MAGIC.len(), ..empty_span(String::new(), "magic", 0..0, 1) };
    let mut parser = Parser::new(data, Some(Vec::from_iter(data.starts_with(&MAGIC).then_some(magic))));
    let result = parser.object();
    (parser.spans.unwrap_or_default(), result)
}

/// Formats well-formed data in CBOR's diagnostic notation, as upstream does in its errors.
pub fn diagnostic(data: &[u8]) -> String {
    Parser::new(data, None).diagnostic(0).unwrap_or_default()
}

fn empty_span(path: String, label: &'static str, tag: Range<usize>, depth: u16) -> FieldSpan {
    FieldSpan {
        path,
        label,
        number: 0,
        wire: 2,
        len: tag.end..tag.end,
        value: tag.end..tag.end,
        tag,
        depth,
        content: Content::Other,
    }
}

fn malformed(text: impl std::fmt::Display) -> CborError {
    CborError::Malformed(format!("cbor: {text}"))
}

fn unexpected_eof() -> CborError {
    CborError::Malformed("unexpected EOF".to_owned())
}

fn not_accepted(type_name: &str, what: &str) -> String {
    format!("data item of cbor type {type_name} is not accepted by protocol: {what}")
}

fn duplicate_key(key: &str, index: usize) -> String {
    format!("found duplicate map key {} at map element index {index}", quote(key))
}

struct Parser<'a> {
    data: &'a [u8],
    at: usize,
    /// The first [`CborError::Value`]. Parsing continues, because malformed data is reported first.
    invalid: Option<String>,
    /// The first duplicate key of the outermost map, which upstream finds while it looks for the kind.
    outer_duplicate: Option<String>,
    /// The spans so far, if they are wanted, and the path of the current value.
    spans: Option<Vec<FieldSpan>>,
    path: String,
}

impl<'a> Parser<'a> {
    fn new(data: &'a [u8], spans: Option<Vec<FieldSpan>>) -> Parser<'a> {
        Parser { data, at: 0, invalid: None, outer_duplicate: None, spans, path: String::new() }
    }

    fn object(&mut self) -> Result<Json, CborError> {
        let type_name = self.type_name(if self.data.starts_with(&MAGIC) { MAGIC.len() } else { 0 });
        let (value, _) = self.value(0)?;
        if self.at < self.data.len() {
            let extra = self.data.len() - self.at;
            return Err(malformed(format!("{extra} bytes of extraneous data starting at index {}", self.at)));
        }
        let hint = match value {
            Json::Obj(_) | Json::Null => {
                self.outer_duplicate.take().map_or(Ok(()), |e| Err(malformed(e)))?;
                return self.invalid.take().map_or(Ok(value), |e| Err(CborError::Value(e)));
            }
            Json::Arr(_) => " (cannot decode CBOR array to struct without toarray option)",
            _ => "",
        };
        Err(malformed(format!("cannot unmarshal {type_name} into Go value of type v1.TypeMeta{hint}")))
    }

    /// Returns the major type of the item that starts at offset `at`.
    fn type_name(&self, at: usize) -> &'static str {
        self.data.get(at).map_or("", |byte| TYPE_NAMES[usize::from(byte >> 5)])
    }

    fn reject(&mut self, reason: String) -> Json {
        self.invalid.get_or_insert(reason);
        Json::Null
    }

    /// Rejects a string, array or map whose eight-byte length does not fit Go's `int`.
    fn check_length(&self) -> Result<(), CborError> {
        let Some(&[initial, ref length @ ..]) = self.data[self.at..].first_chunk::<9>() else {
            return Ok(());
        };
        let length = u64::from_be_bytes(*length);
        let consequence = match initial {
            _ if i64::try_from(length).is_ok() => return Ok(()),
            0x5b | 0x7b => "causing",
            0x9b | 0xbb => "it would cause",
            _ => return Ok(()),
        };
        Err(malformed(format!(
            "{} length {length} is too large, {consequence} integer overflow",
            self.type_name(self.at)
        )))
    }

    fn header(&mut self) -> Result<Header, CborError> {
        self.check_length()?;
        let mut decoder = Decoder::from(&self.data[self.at..]);
        let header = decoder.pull().map_err(|error| {
            match (error, self.data.get(self.at).map(|byte| byte & 0x1f)) {
                (ciborium_ll::Error::Syntax(_), Some(info @ 28..)) => malformed(format!(
                    "invalid additional information {info} for type {}",
                    self.type_name(self.at)
                )),
                // This includes a length that exceeds the address space.
                _ => unexpected_eof(),
            }
        })?;
        self.at += decoder.offset();
        Ok(header)
    }

    /// Returns whether an array, map or string has another item after `read` items, and skips its break code if not.
    fn has_next(&mut self, length: Option<usize>, read: usize) -> bool {
        let is_break = length.is_none() && self.data.get(self.at) == Some(&0xff);
        self.at += usize::from(is_break);
        length.map_or(!is_break, |length| read < length)
    }

    /// Reads the content of a string of major type `type_name`. An indefinite one consists of chunks.
    fn content(&mut self, length: Option<usize>, type_name: &str) -> Result<Vec<u8>, CborError> {
        if let Some(length) = length {
            let bytes = self.data[self.at..].get(..length).ok_or_else(unexpected_eof)?;
            self.at += length;
            return Ok(bytes.to_vec());
        }
        let mut out = Vec::new();
        while self.has_next(None, 0) {
            let chunk_type = self.type_name(self.at);
            match self.header()? {
                _ if chunk_type != type_name => {
                    return Err(malformed(format!(
                        "wrong element type {chunk_type} for indefinite-length {type_name}"
                    )));
                }
                Header::Bytes(length @ Some(_)) | Header::Text(length @ Some(_)) => {
                    out.extend(self.content(length, type_name)?);
                }
                _ => {
                    return Err(malformed(format!(
                        "indefinite-length {type_name} chunk is not definite-length"
                    )));
                }
            }
        }
        Ok(out)
    }

    /// Reads one value, and returns it with the offset of its content. A number is its own content.
    ///
    /// The functions that recurse leave all other work to helpers, which keeps their stack frames small.
    fn value(&mut self, depth: u16) -> Result<(Json, usize), CborError> {
        let (start, header, base64) = self.item(depth)?;
        let content = self.at;
        let value = match header {
            Header::Array(length) => self.array(length, depth),
            Header::Map(length) => self.map(length, depth),
            _ => return self.leaf(start, header, base64),
        };
        value.map(|value| (value, content))
    }

    /// Skips tags. Returns the offset and header of the next item, and whether it is tagged as base64.
    fn item(&mut self, depth: u16) -> Result<(usize, Header, bool), CborError> {
        if usize::from(depth) > MAX_TREE_DEPTH {
            return Err(CborError::NotModelled("CBOR nested deeper than 1000 levels"));
        }
        let mut base64 = false;
        loop {
            let start = self.at;
            match self.header()? {
                Header::Tag(tag::BIGPOS | tag::BIGNEG) => {
                    return Err(malformed(not_accepted("tag", "bignum")));
                }
                Header::Tag(0 | 1 | 21 | 23) => {
                    return Err(CborError::NotModelled("CBOR tags for times, base64url and base16"));
                }
                Header::Tag(number) => base64 |= number == EXPECTED_BASE64,
                header => return Ok((start, header, base64)),
            }
        }
    }

    /// Like [`Parser::value`], for an item that is neither an array nor a map.
    fn leaf(&mut self, start: usize, header: Header, base64: bool) -> Result<(Json, usize), CborError> {
        let (content, type_name) = (self.at, self.type_name(start));
        let (Header::Bytes(length) | Header::Text(length)) = header else {
            return Ok((self.scalar(header, type_name)?, start));
        };
        let (bytes, is_text) = (self.content(length, type_name)?, matches!(header, Header::Text(_)));
        let value = match std::str::from_utf8(&bytes) {
            Err(_) if is_text => self.reject("invalid UTF-8 string".to_owned()),
            _ if base64 && !is_text => Json::Str(super::base64_encode(&bytes)),
            _ => Json::Str(String::from_utf8_lossy(&bytes).into_owned()),
        };
        Ok((value, content))
    }

    fn scalar(&mut self, header: Header, type_name: &str) -> Result<Json, CborError> {
        Ok(match header {
            Header::Positive(n) | Header::Negative(n) => {
                let n = if header == Header::Positive(n) { i128::from(n) } else { -1 - i128::from(n) };
                i64::try_from(n).map(Json::Int).unwrap_or_else(|_| {
                    self.reject(format!(
                        "cannot unmarshal {type_name} into Go value of type int64 ({n} overflows Go's int64)"
                    ))
                })
            }
            Header::Float(f) if f.is_nan() => {
                return Err(malformed(not_accepted(type_name, "floating-point NaN")));
            }
            Header::Float(f) if f.is_infinite() => {
                return Err(malformed(not_accepted(type_name, "floating-point infinity")));
            }
            Header::Float(f) => Json::Float(f),
            Header::Simple(simple::FALSE) => Json::Bool(false),
            Header::Simple(simple::TRUE) => Json::Bool(true),
            Header::Simple(simple::NULL) => Json::Null,
            Header::Simple(n) => {
                self.reject(not_accepted(type_name, &format!("simple value {n} is not recognized")))
            }
            _ => return Err(malformed("unexpected \"break\" code")),
        })
    }

    fn array(&mut self, length: Option<usize>, depth: u16) -> Result<Json, CborError> {
        let mut items = Vec::new();
        while self.has_next(length, items.len()) {
            let open = self.open_span(|| PathElem::Index(items.len()), self.at, depth + 1)?;
            let (item, content) = self.value(depth + 1)?;
            self.close_span(open, content);
            items.push(item);
        }
        Ok(Json::Arr(items))
    }

    fn map(&mut self, length: Option<usize>, depth: u16) -> Result<Json, CborError> {
        let (mut members, mut read) = (Map::new(), 0);
        while self.has_next(length, read) {
            let start = self.at;
            let key = self.key(&members, read, depth + 1)?;
            let open = self.open_span(|| PathElem::Key(key.clone()), start, depth + 1)?;
            let (member, content) = self.value(depth + 1)?;
            self.close_span(open, content);
            members.insert(key, member);
            read += 1;
        }
        Ok(Json::Obj(members))
    }

    /// Reads the key of the map entry at position `index`, which must be a string that `members` lacks.
    fn key(&mut self, members: &Map, index: usize, depth: u16) -> Result<String, CborError> {
        let type_name = self.type_name(self.at);
        match self.value(depth)?.0 {
            Json::Str(key) if !members.contains_key(&key) => return Ok(key),
            Json::Str(key) if depth == 1 => {
                self.outer_duplicate.get_or_insert_with(|| duplicate_key(&key, index));
                Json::Null
            }
            Json::Str(key) => self.reject(duplicate_key(&key, index)),
            _ => self.reject(format!("cannot unmarshal {type_name} into Go value of type string")),
        };
        Ok(String::new())
    }

    /// Starts the span of a member or element at offset `start`. Returns its index and its parent's path.
    fn open_span(
        &mut self,
        name: impl FnOnce() -> PathElem,
        start: usize,
        depth: u16,
    ) -> Result<Option<(usize, String)>, CborError> {
        let Some(spans) = &mut self.spans else { return Ok(None) };
        budget::allow(spans.len()).map_err(|TooLarge| CborError::NotModelled(TooLarge::WHAT))?;
        let (parent, name) = (self.path.clone(), name());
        append_path(&mut self.path, &name);
        let label = if matches!(name, PathElem::Key(_)) { "member" } else { "element" };
        spans.push(empty_span(self.path.clone(), label, start..self.at, depth));
        Ok(Some((spans.len() - 1, parent)))
    }

    fn close_span(&mut self, open: Option<(usize, String)>, content: usize) {
        if let Some(((index, parent), spans)) = open.zip(self.spans.as_mut()) {
            (spans[index].len.end, spans[index].value) = (content, content..self.at);
            self.path = parent;
        }
    }

    fn diagnostic(&mut self, depth: usize) -> Result<String, CborError> {
        let type_name = self.type_name(self.at);
        Ok(match self.header()? {
            _ if depth > MAX_DIAGNOSTIC_DEPTH => return Err(unexpected_eof()),
            Header::Tag(number) => format!("{number}({})", self.diagnostic(depth + 1)?),
            Header::Bytes(length) => {
                format!("'{}'", String::from_utf8_lossy(&self.content(length, type_name)?))
            }
            Header::Text(length) => quote(&String::from_utf8_lossy(&self.content(length, type_name)?)),
            header @ (Header::Array(length) | Header::Map(length)) => {
                let (mut items, is_map) = (Vec::new(), matches!(header, Header::Map(_)));
                while self.has_next(length, items.len()) {
                    let key = if is_map { self.diagnostic(depth + 1)? + ": " } else { String::new() };
                    items.push(key + &self.diagnostic(depth + 1)?);
                }
                let items = format!("{}{}", if length.is_none() { "_ " } else { "" }, items.join(", "));
                if is_map { format!("{{{items}}}") } else { format!("[{items}]") }
            }
            header => self.scalar(header, type_name)?.to_text(),
        })
    }
}
