//! Generates the typed views of `src/view` from `data/schema.tsv`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::Path;

/// The types that get a view, as do the types of their fields.
const ROOTS: [&str; 5] =
    ["core/v1.Pod", "core/v1.Node", "coordination/v1.Lease", "apps/v1.Deployment", "apps/v1.ReplicaSet"];

/// The columns of an `F` line that a view needs.
struct Field<'a> {
    name: &'a str,
    pointer: bool,
    kind: &'a str,
}

/// Returns each type's index and fields, which are numbered as in `src/schema.rs`.
fn parse(table: &str) -> BTreeMap<&str, (usize, Vec<Field<'_>>)> {
    let mut types = BTreeMap::new();
    let mut current = "";
    for line in table.lines() {
        match line.split('\t').collect::<Vec<_>>()[..] {
            ["T", name, ..] => {
                current = name;
                types.insert(name, (types.len(), Vec::new()));
            }
            ["F", _, name, flags, kind, ..] => {
                let (_, fields) = types.get_mut(current).expect("a T line comes first");
                fields.push(Field { name, pointer: flags.contains('p'), kind });
            }
            _ => {}
        }
    }
    types
}

/// Converts a JSON name to a method name: `podIPs` to `pod_ips`, and `type` to `r#type`.
fn method_name(name: &str) -> String {
    let letters: Vec<char> = name.chars().collect();
    let mut out = String::new();
    for (i, c) in letters.iter().enumerate() {
        let ends_acronym =
            || letters.get(i + 1).is_some_and(char::is_ascii_lowercase) && letters[i + 1..] != ['s'];
        if i > 0 && c.is_ascii_uppercase() && (!letters[i - 1].is_ascii_uppercase() || ends_acronym()) {
            out.push('_');
        }
        out.push(c.to_ascii_lowercase());
    }
    if out == "type" { "r#type".to_owned() } else { out }
}

fn view_name(qualified: &str) -> &str {
    qualified.rsplit('.').next().expect("a split is not empty")
}

/// Returns the Rust type that a field is read as.
fn rust_type(kind: &str, pointer: bool) -> String {
    if let Some(element) = kind.strip_prefix("[]") {
        return format!("List<'a, {}>", rust_type(element, false));
    }
    if let Some(element) = kind.strip_prefix("map:") {
        return format!("Map<'a, {}>", rust_type(element, false));
    }
    if let Some(name) = kind.strip_prefix('@') {
        return format!("{}<'a>", view_name(name));
    }
    let scalar = match kind {
        "bool" => "bool",
        "int32" | "int64" => "i64",
        "string" | "quantity" => "&'a str",
        "time" | "microtime" => return "Option<Time>".to_owned(),
        "intorstring" | "fieldsv1" => return "Source<'a>".to_owned(),
        other => panic!("views cannot read the kind {other}"),
    };
    if pointer { format!("Option<{scalar}>") } else { scalar.to_owned() }
}

fn main() {
    println!("cargo::rerun-if-changed=data/schema.tsv");
    let table = std::fs::read_to_string("data/schema.tsv").expect("the schema is readable");
    let types = parse(&table);
    let (mut pending, mut done) = (ROOTS.to_vec(), BTreeSet::new());
    let mut out = String::new();
    while let Some(qualified) = pending.pop() {
        if !done.insert(qualified) {
            continue;
        }
        let (index, fields) = &types[qualified];
        writeln!(out, "view! {{ {}, {qualified:?}, {index},", view_name(qualified)).unwrap();
        for (id, field) in fields.iter().enumerate() {
            let (method, ty) = (method_name(field.name), rust_type(field.kind, field.pointer));
            writeln!(out, "    {method}({id}, {:?}) -> {ty};", field.name).unwrap();
            pending.extend(field.kind.split_once('@').map(|(_, name)| name));
        }
        out.push_str("}\n");
    }
    let directory = std::env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR");
    std::fs::write(Path::new(&directory).join("views.rs"), out).expect("OUT_DIR is writable");
}
