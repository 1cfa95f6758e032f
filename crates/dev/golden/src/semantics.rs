//! Reads `tests/golden/semantics.txt`, which groups the scripts by topic for the scorecard.

use crate::{folder, glob};

/// A topic and the glob patterns of its scripts.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Semantic {
    /// The title in the scorecard.
    pub name: String,
    patterns: Vec<String>,
}

impl Semantic {
    /// Returns whether a script (`world/name`) covers this topic.
    pub fn has(&self, script: &str) -> bool {
        self.patterns.iter().any(|p| glob(p.as_bytes(), script.as_bytes()))
    }
}

/// Reads the topics. Fails on an I/O error or a line without patterns.
pub fn load() -> Result<Vec<Semantic>, String> {
    let path = folder().join("semantics.txt");
    let text = std::fs::read_to_string(&path).map_err(|e| format!("{}: {e}", path.display()))?;
    let lines = text.lines().filter(|l| !l.is_empty() && !l.starts_with('#'));
    lines
        .map(|line| {
            let (name, patterns) =
                line.split_once(": ").ok_or_else(|| format!("{}: no patterns: {line}", path.display()))?;
            let patterns = patterns.split_whitespace().map(str::to_owned).collect();
            Ok(Semantic { name: name.to_owned(), patterns })
        })
        .collect()
}
