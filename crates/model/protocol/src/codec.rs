//! The encoding of the messages, which is postcard's.

use serde::Serialize;
use serde::de::DeserializeOwned;

/// Protocol version, reported in decoding errors.
const VERSION: u32 = 1;

/// Encodes a message.
pub fn encode<T: Serialize>(value: &T) -> Vec<u8> {
    postcard::to_allocvec(value).expect("plain data always encodes into a growing buffer")
}

/// Decodes a message. The error describes the mismatch.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T, String> {
    postcard::from_bytes(bytes).map_err(|e| format!("protocol version {VERSION}: {e}"))
}
