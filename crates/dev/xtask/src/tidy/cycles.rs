//! Checks that no import cycle crosses the top-level modules of a crate.

use std::collections::{BTreeMap, BTreeSet};

use super::{File, Report};

const EXEMPT: [&str; 16] = [
    // Ports of upstream's programs and libraries follow its Go packages, in which files may use each other freely.
    "crates/base/gocompat/",
    "crates/base/metrics/",
    "crates/base/tls/",
    "crates/base/wire/",
    "crates/etcd/bolt/",
    "crates/etcd/client/",
    "crates/etcd/raft/",
    "crates/etcd/server/",
    "crates/kubernetes/api/",
    "crates/kubernetes/cel/",
    "crates/kubernetes/client/",
    "crates/kubernetes/controllers/",
    "crates/kubernetes/encryption/",
    "crates/kubernetes/kms/",
    "crates/terminal/",
    // The executor owns the processes and the network, and each of those schedules its work on the executor.
    "crates/base/sim/",
];

/// Reports each module that imports itself through others, and imports of what the crate root defines, which could
/// hide a cycle. Tests are ignored.
pub fn check(files: &[File], report: &mut Report) {
    let mut crates: BTreeMap<&str, Vec<(&str, &str)>> = BTreeMap::new();
    for file in files.iter().filter(|f| !EXEMPT.iter().any(|dir| f.name.starts_with(dir))) {
        if let Some((dir, path)) = file.name.strip_suffix(".rs").and_then(|name| name.split_once("/src/"))
            && !path.split('/').any(|part| part.ends_with("tests"))
        {
            crates.entry(dir).or_default().push((path.trim_end_matches("/mod"), &file.text));
        }
    }
    for (dir, sources) in crates {
        check_crate(&format!("{dir}/src/"), &sources, report);
    }
}

/// Checks one crate, given the module path and the text of each file.
fn check_crate(dir: &str, sources: &[(&str, &str)], report: &mut Report) {
    let (roots, modules): (Vec<_>, Vec<_>) =
        sources.iter().copied().partition(|(path, _)| matches!(*path, "lib" | "main"));
    let reexports: BTreeMap<_, _> = roots.iter().flat_map(|(_, text)| reexports(text)).collect();
    let is_macro = |name: &str| {
        let definition = format!("#[macro_export]\nmacro_rules! {name} ");
        sources.iter().any(|(_, text)| text.contains(&definition))
    };
    let mut names: BTreeMap<&str, BTreeSet<String>> = BTreeMap::new();
    for (path, text) in modules {
        let path: Vec<&str> = path.split('/').collect();
        names.entry(path[0]).or_default().extend(imports(text, path.len()));
    }
    let mut graph: BTreeMap<&str, BTreeSet<&str>> = BTreeMap::new();
    for (&module, imports) in &names {
        for name in imports.iter().map(String::as_str) {
            let target = if names.contains_key(name) { Some(name) } else { reexports.get(name).copied() };
            if target.is_none() && !is_macro(name) {
                report.error(dir, 1, format!("{module} imports {name}, which must be defined in a module"));
            }
            graph.entry(module).or_default().extend(target.filter(|target| *target != module));
        }
    }
    for (module, imports) in &graph {
        let back: Vec<&str> =
            imports.iter().copied().filter(|import| reaches(&graph, import, module)).collect();
        if !back.is_empty() {
            report.error(dir, 1, format!("{module} is part of an import cycle, through {}", back.join(", ")));
        }
    }
}

fn reaches(graph: &BTreeMap<&str, BTreeSet<&str>>, from: &str, to: &str) -> bool {
    let (mut reached, mut pending) = (BTreeSet::new(), vec![from]);
    while let Some(next) = pending.pop() {
        if reached.insert(next) {
            pending.extend(graph.get(next).into_iter().flatten());
        }
    }
    reached.contains(to)
}

/// Returns each name in the `pub use` declarations of a crate root, with the module or the crate that it comes from.
fn reexports(root: &str) -> impl Iterator<Item = (&str, &str)> {
    fn words(text: &str) -> impl Iterator<Item = &str> {
        text.split(|c: char| !c.is_alphanumeric() && c != '_')
            .filter(|word| !["", "crate", "self"].contains(word))
    }
    let declarations = root.split("\npub use ").skip(1).flat_map(|rest| rest.split(';').next());
    declarations
        .flat_map(|tree| tree.split(',').filter_map(move |item| words(item).last().zip(words(tree).next())))
}

/// Returns the names in the crate root that a module `depth` levels below it refers to.
fn imports(source: &str, depth: usize) -> Vec<String> {
    let lines = source.lines().take_while(|line| *line != "mod tests {");
    let (mut code, mut is_in_inline_module) = (String::new(), false);
    for line in lines.filter(|line| !line.trim_start().starts_with("//")) {
        if line.ends_with('{') && line.split(' ').take(2).any(|word| word == "mod") {
            is_in_inline_module = true;
        } else if line == "}" {
            is_in_inline_module = false;
        }
        code += &line.replace(&"super::".repeat(depth + usize::from(is_in_inline_module)), "crate::");
    }
    let first_name = |text: &str| -> String {
        text.trim_start().chars().take_while(|c| c.is_alphanumeric() || "_*".contains(*c)).collect()
    };
    let mut names = Vec::new();
    for path in code.split("crate::").skip(1) {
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn cycles_and_root_imports_are_reported() {
        let files = [
            ("lib.rs", "mod a;\npub use b::{Y, inner::X as Z};\npub use other::Foreign;\npub struct Server;"),
            ("a.rs", "use crate::{c::{X, Y}, Z};"),
            ("b/inner.rs", "use super::Sibling;\nfn f() { super::super::a::g() }"),
            ("c/mod.rs", "// See crate::a.\nuse crate::{Foreign, Server, find};"),
            ("c/tests/mod.rs", "use crate::a;"),
            ("d.rs", "#[macro_export]\nmacro_rules! find {}\nmod inline {\n    use super::*;\n}"),
        ];
        let errors = |dir: &str| {
            let mut report = Report::default();
            check(
                &files.map(|(name, text)| File { name: format!("{dir}{name}"), text: text.into() }),
                &mut report,
            );
            report.errors
        };
        let expected = [
            "c imports Server, which must be defined in a module",
            "a is part of an import cycle, through b",
            "b is part of an import cycle, through a",
        ];
        assert_eq!(errors("web/src/"), expected.map(|e| format!("web/src/:1: {e}")));
        assert!(errors("crates/terminal/shell/src/").is_empty());
    }
}
