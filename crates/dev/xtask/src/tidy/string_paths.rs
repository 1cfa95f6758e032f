//! Keeps calls such as `str_at("spec.nodeName")` from spreading. The compiler checks `apimachinery::types` instead.

use super::{File, Report};

/// The methods of `Json` and `Struct` that take a path.
const METHODS: &str = "at at_mut bool_at ensure_map ensure_struct has int_at items_at list_at map_at push_at \
    quantity_at remove_at set_at str_at str_map_at strs_at struct_at struct_at_mut structs_at \
    structs_at_mut time_at";

/// The calls that each crate may have outside its tests. Lower a number when calls are removed.
const LIMITS: &[(&str, usize)] = &[
    ("app/backup", 6),
    ("app/cluster", 36),
    ("app/explain", 51),
    ("app/inspect", 18),
    ("app/lesson", 8),
    ("app/session", 6),
    ("dev/explain-check", 25),
    ("dev/fuzz", 3),
    ("dev/golden", 1),
    ("kubernetes/api", 1459),
    ("kubernetes/apimachinery", 72),
    ("kubernetes/apiserver", 92),
    ("kubernetes/client", 9),
    ("kubernetes/controllers", 2),
    ("kubernetes/soak", 9),
    ("kubernetes/storage", 37),
    ("terminal/kubectl", 1271),
];

/// Reports each crate that uses `apimachinery` and exceeds its limit, which is 0 unless it is listed.
pub fn check(files: &[File], report: &mut Report) {
    for manifest in files.iter().filter(|file| file.text.contains("apimachinery")) {
        let name = manifest.name.strip_prefix("crates/").and_then(|name| name.strip_suffix("/Cargo.toml"));
        let Some(name) = name else { continue };
        let dir = format!("crates/{name}/src/");
        let sources =
            files.iter().filter(|file| file.name.starts_with(&dir) && !file.name.ends_with("tests.rs"));
        let found: usize = sources.map(|file| calls(&file.text)).sum();
        let limit = LIMITS.iter().find(|(listed, _)| *listed == name).map_or(0, |(_, limit)| *limit);
        if found > limit {
            report.error(&dir, 1, format!("{found} calls take a string path; the limit is {limit}"));
        }
    }
}

fn calls(source: &str) -> usize {
    let code = source.split("\nmod tests {").next().unwrap_or("");
    METHODS.split(' ').map(|method| code.matches(&format!(".{method}(")).count()).sum()
}

#[test]
fn literals_and_constants_count_outside_tests() {
    let source = "pod.str_at(\"a.b\"); pod.has(PATH); text.split_at(1);\nmod tests { pod.at(PATH); }";
    let files = [("Cargo.toml", "apimachinery"), ("src/lib.rs", source)]
        .map(|(name, text)| File { name: format!("crates/app/new/{name}"), text: text.into() });
    let mut report = Report::default();
    check(&files, &mut report);
    assert_eq!(report.errors, ["crates/app/new/src/:1: 2 calls take a string path; the limit is 0"]);
}
