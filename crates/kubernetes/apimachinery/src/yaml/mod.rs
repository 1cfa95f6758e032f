//! YAML as `sigs.k8s.io/yaml` reads and prints it: YAML 1.1 scalars with go-yaml v2's resolver, on libyaml's events.
//!
//! Reading: events (libyaml-safer) → an arena of nodes with positions → [`Json`], with anchors (under go-yaml's
//! alias budget), merge keys, duplicate keys and go-yaml's error texts. Printing: sorted keys and scalar styles as
//! `yaml.Marshal` chooses them.

mod decode;
mod input;
mod kyaml;
mod positions;
mod print;
mod resolve;
mod stream;
mod tree;

pub use kyaml::kyaml;
pub use positions::{Position, positions};
pub use print::from_json;
pub use stream::{StreamError, decode_stream, transcoded};

use crate::json::Json;

/// A YAML error. `Display` matches go-yaml: `yaml: line 3: mapping values are not allowed in this context`.
#[derive(Clone, Debug, PartialEq, Eq, thiserror::Error)]
#[error("{message}")]
pub struct YamlError {
    /// Begins with `yaml: `.
    pub message: String,
    /// 1-based line of the error, if known. The line in the message may be one less, as in go-yaml.
    pub line: Option<u32>,
    /// 1-based column in characters
    pub column: Option<u32>,
}

impl YamlError {
    fn new(message: impl Into<String>) -> YamlError {
        YamlError { message: format!("yaml: {}", message.into()), line: None, column: None }
    }
    fn at(message: impl Into<String>, line: u32, column: u32) -> YamlError {
        YamlError { line: Some(line + 1), column: Some(column + 1), ..YamlError::new(message) }
    }
    /// Returns the message with the prefix `error converting YAML to JSON: `.
    pub fn converting(&self) -> String {
        format!("error converting YAML to JSON: {}", self.message)
    }
}

/// Converts the first document to JSON (`yaml.YAMLToJSON`). The last duplicate key wins, and an empty
/// document is null.
pub fn to_json(text: &[u8]) -> Result<Json, YamlError> {
    decode::decode(text, false)
}

/// Converts like [`to_json`], but rejects duplicate keys (`yaml.YAMLToJSONStrict`).
pub fn to_json_strict(text: &[u8]) -> Result<Json, YamlError> {
    decode::decode(text, true)
}
