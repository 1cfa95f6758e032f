//! Checks that no file refers to a path outside the repository, and that Markdown links resolve.

use super::{File, Report};
use crate::sh::root;

pub fn outside(files: &[File], report: &mut Report) {
    // Concatenated so that this file passes the check.
    let words = [concat!("/", "work/"), concat!("..", "/shared"), concat!("/", "root/")];
    // Recordings contain the home directory of the sandbox they were made in.
    for file in files.iter().filter(|f| !f.name.starts_with("tests/golden/")) {
        for (number, line) in file.text.lines().enumerate() {
            for word in words {
                if line.contains(word) && !line.contains("tidy: allow") {
                    report.error(&file.name, number + 1, format!("refers outside the repository: {word}"));
                }
            }
        }
    }
}

/// Reports relative Markdown links to files that do not exist.
pub fn links(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|f| f.name.ends_with(".md")) {
        let dir = match file.name.rfind('/') {
            Some(at) => root().join(&file.name[..at]),
            None => root(),
        };
        let mut code = false;
        for (number, line) in file.text.lines().enumerate() {
            if line.trim_start().starts_with("```") {
                code = !code;
            }
            if code {
                continue;
            }
            for link in targets(line) {
                let path = link.split('#').next().unwrap_or("");
                if path.is_empty() || path.contains("://") || path.starts_with("mailto:") {
                    continue;
                }
                if !dir.join(path).exists() {
                    report.error(&file.name, number + 1, format!("the link {link:?} is broken"));
                }
            }
        }
    }
}

/// Returns the targets of the Markdown links on one line.
fn targets(line: &str) -> Vec<&str> {
    line.split("](")
        .skip(1)
        .filter_map(|rest| rest.split(')').next())
        .map(|t| t.split(' ').next().unwrap_or(t))
        .collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn link_targets() {
        assert_eq!(super::targets("see [a](b.md#c) and ![d](e.png \"f\")"), ["b.md#c", "e.png"]);
        assert!(super::targets("no link (here)").is_empty());
    }
}
