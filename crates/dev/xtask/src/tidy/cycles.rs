//! Checks that no import cycle crosses the top-level modules of the crates in [`CHECKED`].

use std::collections::{BTreeMap, BTreeSet};

use super::{File, Report};

const CHECKED: [&str; 6] = [
    "crates/app/session/src/",
    "crates/etcd/mvcc/src/",
    "crates/kubernetes/apimachinery/src/",
    "crates/kubernetes/apiserver/src/",
    "crates/kubernetes/storage/src/",
    "web/src/",
];

/// Reports each module that imports itself through others, and imports of re-exports from the crate root,
/// which could hide a cycle. Test modules are ignored.
pub fn check(files: &[File], report: &mut Report) {
    for dir in CHECKED {
        let mut graph: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
        for file in files.iter().filter(|f| !f.name.ends_with("tests.rs")) {
            let Some(path) = file.name.strip_prefix(dir).and_then(|p| p.strip_suffix(".rs")) else {
                continue;
            };
            let path: Vec<&str> = path.trim_end_matches("/mod").split('/').collect();
            let imports = imports(&file.text, path.len());
            graph.entry(path[0]).or_default().extend(imports.into_iter().filter(|name| name != path[0]));
        }
        for (module, imports) in &graph {
            for name in imports.iter().filter(|name| !graph.contains_key(name.as_str())) {
                report.error(dir, 1, format!("{module} must import {name} from the module that defines it"));
            }
            let mut reached = BTreeSet::new();
            let mut pending: Vec<&String> = imports.iter().collect();
            while let Some(next) = pending.pop() {
                if reached.insert(next.as_str()) {
                    pending.extend(graph.get(next.as_str()).into_iter().flatten());
                }
            }
            if reached.contains(module) {
                report.error(dir, 1, format!("{module} is part of an import cycle"));
            }
        }
    }
}

/// Returns the names in the crate root that a module `depth` levels below it refers to.
fn imports(source: &str, depth: usize) -> Vec<String> {
    let lines = source.lines().take_while(|line| *line != "mod tests {");
    let code: String = lines.filter(|line| !line.trim_start().starts_with("//")).collect();
    let first_name = |text: &str| -> String {
        text.trim_start().chars().take_while(|c| c.is_alphanumeric() || "_*".contains(*c)).collect()
    };
    let mut names = Vec::new();
    for path in code.replace(&"super::".repeat(depth), "crate::").split("crate::").skip(1) {
        names.push(first_name(path));
        let mut nesting = 0;
        for (i, c) in path.char_indices() {
            nesting += i32::from(c == '{') - i32::from(c == '}');
            match (nesting, c) {
                (0, _) => break,
                (1, '{' | ',') => names.push(first_name(&path[i + 1..])),
                _ => {}
            }
        }
    }
    names.retain(|name| !name.is_empty());
    names
}

#[test]
fn cycles_and_root_imports_are_reported() {
    let files = [
        ("a.rs", "use crate::{c::{X, Y}, b::Z};"),
        ("b/inner.rs", "use super::Sibling;\nfn f() { super::super::a::g() }"),
        ("c/mod.rs", "// See crate::a.\nuse crate::Server;"),
    ]
    .map(|(name, text)| File { name: format!("{}{name}", CHECKED[0]), text: text.into() });
    let mut report = Report::default();
    check(&files, &mut report);
    let expected = [
        "a is part of an import cycle",
        "b is part of an import cycle",
        "c must import Server from the module that defines it",
    ];
    assert_eq!(report.errors, expected.map(|e| format!("{}:1: {e}", CHECKED[0])));
}
