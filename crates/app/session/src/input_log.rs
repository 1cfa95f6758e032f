//! The log of inputs from which a session is replayed.
//!
//! The worker keeps it as binary entries: the event index (u64), a length (u32), both little endian, and a postcard
//! [`Command`]. Share links and lesson results store it as JSON.

use protocol::{Command, Input};
use serde::{Deserialize, Serialize};

/// An input and its position in the simulation.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct LoggedInput {
    /// Index of the last event before it.
    pub event: u64,
    /// In a result file: the virtual time since the lesson started, in nanoseconds.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub time: Option<u64>,
    /// The input.
    #[serde(with = "readable")]
    pub input: Input,
}

/// Serializes the content of a written file as a string if it is valid UTF-8.
mod readable {
    use protocol::Input;
    use serde::de::Error;
    use serde::{Deserialize, Deserializer, Serialize, Serializer};
    use serde_json::Value;

    #[derive(Serialize, Deserialize)]
    struct Written {
        #[serde(rename = "WriteFile")]
        file: File,
    }

    #[derive(Serialize, Deserialize)]
    struct File {
        path: String,
        text: String,
    }

    pub fn serialize<S: Serializer>(input: &Input, to: S) -> Result<S::Ok, S::Error> {
        if let Input::WriteFile { path, data } = input
            && let Ok(text) = core::str::from_utf8(data)
        {
            let file = File { path: path.clone(), text: text.to_owned() };
            return Written { file }.serialize(to);
        }
        input.serialize(to)
    }

    pub fn deserialize<'de, D: Deserializer<'de>>(from: D) -> Result<Input, D::Error> {
        let value = Value::deserialize(from)?;
        if value.pointer("/WriteFile/text").is_some() {
            let file = serde_json::from_value::<Written>(value).map_err(D::Error::custom)?.file;
            return Ok(Input::WriteFile { path: file.path, data: file.text.into_bytes() });
        }
        serde_json::from_value(value).map_err(D::Error::custom)
    }
}

/// Consumes one binary entry and returns its event index and encoded command.
pub(crate) fn read_entry<'a>(bytes: &mut &'a [u8]) -> Result<(u64, &'a [u8]), String> {
    let cut = || "the input log is truncated".to_owned();
    let (event, rest) = bytes.split_first_chunk::<8>().ok_or_else(cut)?;
    let (len, rest) = rest.split_first_chunk::<4>().ok_or_else(cut)?;
    let (command, rest) = rest.split_at_checked(u32::from_le_bytes(*len) as usize).ok_or_else(cut)?;
    *bytes = rest;
    Ok((u64::from_le_bytes(*event), command))
}

pub(crate) fn decode_entry(event: u64, command: &[u8]) -> Result<LoggedInput, String> {
    match protocol::decode(command)? {
        Command::Input(input) => Ok(LoggedInput { event, time: None, input }),
        _ => Err("the log has a command that is not an input".to_owned()),
    }
}

/// Decodes the binary log of one run. Fails if it is malformed.
pub fn parse(mut bytes: &[u8]) -> Result<Vec<LoggedInput>, String> {
    let mut inputs = Vec::new();
    while !bytes.is_empty() {
        let (event, command) = read_entry(&mut bytes)?;
        inputs.push(decode_entry(event, command)?);
    }
    Ok(inputs)
}

/// Appends the inputs as binary entries.
pub(crate) fn write(inputs: Vec<LoggedInput>, out: &mut Vec<u8>) {
    for LoggedInput { event, input, .. } in inputs {
        let bytes = protocol::encode(&Command::Input(input));
        out.extend(event.to_le_bytes());
        out.extend((bytes.len() as u32).to_le_bytes());
        out.extend(bytes);
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_workers_log_is_read() {
        let command = protocol::encode(&Command::Input(Input::TermEof { term: 1 }));
        let mut bytes = 7u64.to_le_bytes().to_vec();
        bytes.extend((command.len() as u32).to_le_bytes());
        bytes.extend(&command);
        assert_eq!(
            parse(&bytes),
            Ok(vec![LoggedInput { event: 7, time: None, input: Input::TermEof { term: 1 } }])
        );
        assert!(parse(&bytes[..bytes.len() - 1]).is_err());
    }
}
