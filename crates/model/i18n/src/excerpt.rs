//! Cuts names and errors to the length that a sentence has space for.

/// The number of characters of an error message that a sentence includes.
pub(crate) const MAX_MESSAGE: usize = 160;
/// The number of characters of a name or a key that a sentence includes.
const MAX_NAME: usize = 90;

/// Returns the start of a name or a key.
pub(crate) fn shorten(name: &str) -> String {
    cut(name, MAX_NAME)
}

/// Returns the start of an error.
pub(crate) fn first_line(error: &str) -> String {
    let first = error.lines().next().unwrap_or_default();
    // kubectl apply describes the object on the lines between, and ends with the cause.
    let is_lead_in = first.starts_with("error when ") && first.ends_with(':');
    let line = error.lines().next_back().filter(|_| is_lead_in).unwrap_or(first);
    cut(line.strip_prefix("error: ").unwrap_or(line), MAX_MESSAGE)
}

/// Cuts a text to `max` characters, and marks the cut.
pub(crate) fn cut(text: &str, max: usize) -> String {
    text.char_indices().nth(max).map_or_else(|| text.to_owned(), |(end, _)| format!("{}…", &text[..end]))
}
