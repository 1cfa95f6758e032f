//! Batches HTTP/2 frames for the simulated network. Used by both the client and the server.
//!
//! Like grpc-go, the sender combines the frames that are ready into one write. A write always contains
//! complete frames.

use bytes::{Bytes, BytesMut};
use wire::grpc::{Frame, FrameError};

/// Encodes and concatenates frames.
pub fn join(frames: &[Frame]) -> Bytes {
    if let [one] = frames {
        return one.encode();
    }
    let mut out = BytesMut::new();
    for f in frames {
        out.extend_from_slice(&f.encode());
    }
    out.freeze()
}

/// Decodes the output of [`join`] without copying DATA payloads.
///
/// # Errors
/// A frame is truncated or invalid.
pub fn split(mut bytes: Bytes) -> Result<Vec<Frame>, FrameError> {
    let mut out = Vec::new();
    while !bytes.is_empty() {
        if bytes.len() < 9 {
            return Err(FrameError::Length);
        }
        let len = 9 + u32::from_be_bytes([0, bytes[0], bytes[1], bytes[2]]) as usize;
        if bytes.len() < len {
            return Err(FrameError::Length);
        }
        out.push(Frame::decode(&bytes.split_to(len))?);
    }
    Ok(out)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn frames_join_and_split() {
        let frames = vec![
            Frame::Headers { stream: 1, headers: wire::grpc::response_headers(), end_stream: false },
            Frame::Data { stream: 1, data: Bytes::from_static(b"\0\0\0\0\0"), end_stream: false },
            Frame::cancel(3),
        ];
        let bytes = join(&frames);
        assert_eq!(split(bytes.clone()).unwrap(), frames);
        assert_eq!(split(bytes.slice(..bytes.len() - 1)), Err(FrameError::Length));
        assert_eq!(split(Bytes::from_static(b"\0\0")), Err(FrameError::Length));
    }
}
