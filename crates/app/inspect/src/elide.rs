//! Shortens values for display. Of two long texts, the first difference stays in view.

use apimachinery::json::Json;

/// The number of characters that are kept at the start, which name a field, and before the difference.
const HEAD: usize = 16;
const CONTEXT: usize = 8;

/// The number of characters of a value that are displayed.
pub(crate) const MAX_DISPLAYED: usize = 200;

/// Returns the text of a JSON string, or any other value as it is.
pub(crate) fn unquoted(json: &[u8]) -> String {
    let s = String::from_utf8_lossy(json);
    match Json::parse(json) {
        Ok(Json::Str(s)) => s,
        _ => s.into_owned(),
    }
}

/// Replaces the middle of the start that `text` shares with `other` by an ellipsis, if either has more than `limit`
/// characters and is therefore going to be cut.
pub fn common_start(text: &str, other: &str, limit: usize) -> String {
    let shared = text.chars().zip(other.chars()).take_while(|(a, b)| a == b).count();
    if shared <= 2 * (HEAD + CONTEXT)
        || text == other
        || [text, other].iter().all(|text| text.chars().nth(limit).is_none())
    {
        return text.to_owned();
    }
    text.chars().take(HEAD).chain(['…']).chain(text.chars().skip(shared - CONTEXT)).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_a_text_that_will_be_cut_loses_its_middle() {
        let [old, new] = ["old", "new"].map(|end| format!("release: {}{end}", "가".repeat(200)));
        assert_eq!(common_start(&old, &new, 120), "release: 가가가가가가가…가가가가가가가가old");
        assert_eq!(common_start(&old, &new, 300), old);
        assert_eq!(common_start(&old, "other", 120), old);
    }
}
