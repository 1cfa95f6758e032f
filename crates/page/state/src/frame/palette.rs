//! Matches the entries of the command palette.

/// Reports whether the name contains every typed word.
pub fn fits(name: &str, typed: &str) -> bool {
    let name = name.to_lowercase();
    typed.split_whitespace().all(|word| name.contains(&word.to_lowercase()))
}

#[cfg(test)]
mod tests {
    use super::fits;

    #[test]
    fn every_word_counts() {
        assert!(fits("View: Watch cache", "cache view"));
        assert!(!fits("View: Watch cache", "cache bytes"));
        assert!(fits("anything", ""));
    }
}
