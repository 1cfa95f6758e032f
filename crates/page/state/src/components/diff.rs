//! Finds the value that has the mark in the lines of a difference.

use protocol::explanation::{DiffLine, LineKind};

/// Splits a line before its field's value. Returns `None` if the line has no value, or one that another line replaces.
pub fn split_value<'a>(line: &'a DiffLine, lines: &[DiffLine]) -> Option<(&'a str, &'a str)> {
    let is_replaced = || lines.iter().any(|other| other.kind == LineKind::Added && other.path == line.path);
    if line.kind == LineKind::Folded || line.kind == LineKind::Removed && is_replaced() {
        return None;
    }
    let content = line.text.trim_start().trim_start_matches("- ");
    // A list's item and the later lines of a text have no key, but can contain a colon.
    let is_key = |key: &str| line.path.trim_end_matches("\"]").ends_with(key.trim_matches('"'));
    let value = match content.split_once(": ").or(content.strip_suffix(':').zip(Some(""))) {
        Some((key, value)) if is_key(key) => value,
        _ => content,
    };
    (!value.is_empty()).then(|| line.text.split_at(line.text.len() - value.len()))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn line(kind: LineKind, path: &str, text: &str) -> DiffLine {
        DiffLine { kind, path: path.into(), text: text.into() }
    }

    #[test]
    fn a_value_follows_its_key_or_the_indentation() {
        for (path, text, value) in [
            ("spec.containers[0].image", "  - image: a:1", Some("a:1")),
            ("data[\"a.b\"]", "  a.b: c: d", Some("c: d")),
            ("data.config", "    port: 80", Some("port: 80")),
            ("args[0]", "- -v", Some("-v")),
            ("metadata.labels", "  labels:", None),
        ] {
            let line = line(LineKind::Added, path, text);
            assert_eq!(split_value(&line, &[]).map(|(_, value)| value), value);
        }
    }

    #[test]
    fn an_old_value_is_marked_only_without_a_new_one() {
        let lines = [line(LineKind::Removed, "a", "a: 1"), line(LineKind::Added, "a", "a: 2")];
        assert_eq!(split_value(&lines[0], &lines), None);
        assert_eq!(split_value(&lines[0], &lines[..1]), Some(("a: ", "1")));
    }
}
