//! Decodes a protobuf watch stream: `metav1.WatchEvent` messages, each after its length in four big-endian bytes.

use crate::rest::RequestError;
use crate::transport::ResponseStream;
use apimachinery::codec::proto;
use apimachinery::object::Struct;
use apimachinery::types::OrZero;
use apimachinery::types::metav1::{Status, WatchEvent};
use bytes::{Buf, BytesMut};

/// An event other than `ERROR`.
pub(crate) enum Event {
    /// `ADDED` or `MODIFIED`, which a cache treats alike.
    Changed(Struct),
    Deleted(Struct),
    Bookmark(Struct),
}

pub(crate) struct Watch {
    pub stream: ResponseStream,
    buffer: BytesMut,
}

impl Watch {
    pub fn new(stream: ResponseStream) -> Watch {
        Watch { stream, buffer: BytesMut::new() }
    }

    /// Returns the next event, or `None` if the stream has ended or broken.
    ///
    /// # Errors
    /// An `ERROR` event or a malformed one, which closes the stream.
    pub async fn next(&mut self) -> Result<Option<Event>, RequestError> {
        loop {
            if let Some((length, rest)) = self.buffer.split_first_chunk()
                && let Some(frame) = rest.get(..u32::from_be_bytes(*length) as usize)
            {
                let (event, used) = (decode(frame), length.len() + frame.len());
                self.buffer.advance(used);
                return event.map(Some).inspect_err(|_| self.stream.close());
            }
            let Ok(Some(chunk)) = self.stream.next().await else { return Ok(None) };
            self.buffer.extend_from_slice(&chunk);
        }
    }
}

fn decode(frame: &[u8]) -> Result<Event, RequestError> {
    let message = proto::decode_message(WatchEvent::TYPE, frame).map_err(RequestError::client_side)?;
    let event = message.downcast::<WatchEvent>().or_zero();
    let (_, object) = proto::decode(event.object()).map_err(RequestError::client_side)?;
    match event.r#type() {
        "ADDED" | "MODIFIED" => Ok(Event::Changed(object)),
        "DELETED" => Ok(Event::Deleted(object)),
        "BOOKMARK" => Ok(Event::Bookmark(object)),
        _ => Err(object.downcast::<Status>().or_zero().into()),
    }
}
