//! How a view presents its data.

use i18n::{Msg, msg};

/// How the detail panel shows a value.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ValueFormat {
    /// As YAML or JSON.
    Text,
    /// As a tree of fields.
    Tree,
    /// As a hex dump.
    Bytes,
}

impl ValueFormat {
    /// Returns the locale key of the format's name.
    pub fn key(self) -> Msg {
        match self {
            ValueFormat::Text => msg::BYTES_TEXT,
            ValueFormat::Tree => msg::INSPECTOR_TREE,
            ValueFormat::Bytes => msg::INSPECTOR_BYTES,
        }
    }
}

/// The choices that each view has for itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// Tables instead of drawings.
    pub table: bool,
    /// `None` is the view's default.
    pub value_format: Option<ValueFormat>,
}
