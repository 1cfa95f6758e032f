//! How a view presents its data.

/// The choices that each view has for itself.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Presentation {
    /// Tables instead of drawings.
    pub table: bool,
}
