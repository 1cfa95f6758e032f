//! The values of the backend's rows.

use bolt::{Chunks, Encode};
use bytes::Bytes;
use prost::Message;
use prost::encoding::{WireType, encode_key, encode_varint};
use std::rc::Rc;
use wire::mvccpb::KeyValue;

/// The field number of `KeyValue.value`.
const VALUE_FIELD: u32 = 5;

/// A row's value. In the `key` bucket it is the store's own `KeyValue`, encoded only when the file is written.
#[derive(Clone, Debug)]
pub struct Value(Repr);

#[derive(Clone, Debug)]
enum Repr {
    KeyValue { size: u32, kv: Rc<KeyValue> },
    Bytes(Rc<Bytes>),
}

impl From<Rc<KeyValue>> for Value {
    fn from(kv: Rc<KeyValue>) -> Value {
        let size = u32::try_from(kv.encoded_len()).expect("rows stay below 4 GiB");
        Value(Repr::KeyValue { size, kv })
    }
}

impl From<Bytes> for Value {
    fn from(bytes: Bytes) -> Value {
        Value(Repr::Bytes(Rc::new(bytes)))
    }
}

impl Value {
    /// Returns the value of a row in the `key` bucket.
    pub fn key_value(&self) -> Option<&Rc<KeyValue>> {
        if let Repr::KeyValue { kv, .. } = &self.0 { Some(kv) } else { None }
    }

    /// Returns the value of a row in any other bucket.
    pub fn bytes(&self) -> Option<&Bytes> {
        if let Repr::Bytes(bytes) = &self.0 { Some(bytes) } else { None }
    }

    /// Returns the value as it is in the file.
    pub fn encoded(&self) -> Bytes {
        match &self.0 {
            Repr::KeyValue { kv, .. } => kv.encode_to_vec().into(),
            Repr::Bytes(bytes) => Bytes::clone(bytes),
        }
    }
}

impl bolt::Value for Value {
    fn size(&self) -> usize {
        match &self.0 {
            Repr::KeyValue { size, .. } => *size as usize,
            Repr::Bytes(bytes) => bytes.len(),
        }
    }
}

impl Encode for Value {
    fn encode(&self, out: &mut Chunks) {
        match &self.0 {
            Repr::Bytes(bytes) => out.share(bytes),
            Repr::KeyValue { kv, .. } if kv.value.is_empty() => kv.encode_raw(out.buffer()),
            // The fields before and after the value are encoded separately, so that the value is not copied.
            Repr::KeyValue { kv, .. } => {
                KeyValue { key: kv.key.clone(), value: Bytes::new(), lease: 0, ..**kv }
                    .encode_raw(out.buffer());
                encode_key(VALUE_FIELD, WireType::LengthDelimited, out.buffer());
                encode_varint(kv.value.len() as u64, out.buffer());
                out.share(&kv.value);
                KeyValue { lease: kv.lease, ..KeyValue::default() }.encode_raw(out.buffer());
            }
        }
    }
}
