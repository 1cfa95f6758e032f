//! How much attention a sentence asks for.

/// The kind of a headline.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    /// All is well.
    Plain,
    /// Something needs attention.
    Warning,
    /// Something has failed.
    Failure,
    /// The data may be out of date.
    Stale,
    /// The members that have the data are not running.
    Unknown,
}
