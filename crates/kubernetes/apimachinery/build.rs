//! Generates the types and accessors of `src/types` from `data/schema.tsv`.

use std::collections::{BTreeMap, BTreeSet};
use std::fmt::Write;
use std::path::Path;

/// A `T` line with its `F` and `K` lines. Types and fields are numbered as in `src/schema.rs`.
struct Type<'a> {
    id: usize,
    fields: Vec<Field<'a>>,
    gvk: Option<[&'a str; 3]>,
}

struct Field<'a> {
    name: &'a str,
    pointer: bool,
    kind: &'a str,
    /// Whether this is the `apiVersion` or `kind` of a whole object.
    type_meta: bool,
}

fn parse(table: &str) -> BTreeMap<&str, Type<'_>> {
    let mut types = BTreeMap::new();
    let mut current = "";
    for line in table.lines() {
        match line.split('\t').collect::<Vec<_>>()[..] {
            ["T", name, ..] => {
                current = name;
                types.insert(name, Type { id: types.len(), fields: Vec::new(), gvk: None });
            }
            ["F", _, name, flags, kind, ..] => {
                let field =
                    Field { name, pointer: flags.contains('p'), kind, type_meta: line.contains(":TypeMeta") };
                types.get_mut(current).expect("a T line comes first").fields.push(field);
            }
            ["K", group, version, kind, name] => {
                types.get_mut(name).expect("K lines come last").gvk = Some([group, version, kind]);
            }
            _ => {}
        }
    }
    types
}

/// Converts a JSON name to snake case: `podIPs` to `pod_ips`, and `$ref` to `ref`.
fn snake_case(name: &str) -> String {
    let letters: Vec<char> = name.trim_start_matches('$').replace('-', "_").chars().collect();
    let mut out = String::new();
    for (i, c) in letters.iter().enumerate() {
        let ends_acronym =
            || letters.get(i + 1).is_some_and(char::is_ascii_lowercase) && letters[i + 1..] != ['s'];
        if i > 0 && c.is_ascii_uppercase() && (!letters[i - 1].is_ascii_uppercase() || ends_acronym()) {
            out.push('_');
        }
        out.push(c.to_ascii_lowercase());
    }
    out
}

/// Splits `core/v1.Pod` into the module `corev1` and the name `Pod`.
fn split(qualified: &str) -> (String, &str) {
    let (package, name) = qualified.split_once('.').expect("a type has a package");
    (package.replace('/', ""), name)
}

/// Returns the `Element` that holds a value of `kind`, and the type that it is read as.
fn element(kind: &str) -> (String, String) {
    if let Some(qualified) = kind.strip_prefix('@') {
        let (module, name) = split(qualified);
        return (format!("{module}::{name}"), format!("&{module}::{name}"));
    }
    let (owned, read) = match kind {
        "bool" => ("bool", "bool"),
        "int32" | "int64" => ("i64", "i64"),
        "float64" => ("f64", "f64"),
        "string" => ("String", "&str"),
        "~[]string" => ("Vec<String>", "List<'_, String>"),
        "bytes" => ("Vec<u8>", "&[u8]"),
        "quantity" => ("Quantity", "&Quantity"),
        "time" | "microtime" => ("Time", "Time"),
        "intorstring" => ("IntOrString", "IntOrString"),
        "rawextension" | "fieldsv1" | "json" => ("RawJson", "&[u8]"),
        union if union.starts_with("props-or-") => ("Value", "&Value"),
        other => panic!("the kind {other} has no Rust type"),
    };
    (owned.to_owned(), read.to_owned())
}

/// How a field is accessed. Each pair is a Rust type and the method of `Struct` in `src/types/access.rs`.
struct Accessors {
    get: (String, String),
    set: (String, String),
    get_mut: Option<(String, &'static str)>,
}

fn accessors(field: &Field<'_>) -> Accessors {
    if let Some((item, _)) = field.kind.trim_start_matches('~').strip_prefix("[]").map(element) {
        return Accessors {
            get: (format!("List<'_, {item}>"), "read_list".into()),
            set: (format!("impl IntoIterator<Item: Into<{item}>>"), format!("write_list::<{item}>")),
            get_mut: Some((format!("ListMut<'_, {item}>"), "edit_list")),
        };
    }
    if let Some((item, _)) = field.kind.strip_prefix("map:").map(element) {
        let entries = format!("impl IntoIterator<Item = (impl Into<String>, impl Into<{item}>)>");
        return Accessors {
            get: (format!("Map<'_, {item}>"), "read_map".into()),
            set: (entries, format!("write_map::<{item}>")),
            get_mut: Some((format!("MapMut<'_, {item}>"), "edit_map")),
        };
    }
    let (owned, read) = element(field.kind);
    let get = match (owned.as_str(), field.pointer) {
        ("Time", _) => ("Option<Time>".into(), "read_time".into()),
        (_, true) => (format!("Option<{read}>"), format!("read_optional::<{owned}>")),
        (_, false) => (read, format!("read::<{owned}>")),
    };
    let set = match (owned.as_str(), field.pointer) {
        ("Time", _) => ("impl Into<Option<Time>>".into(), "write_time".into()),
        ("String", true) => ("impl Into<Option<&'a str>>".into(), "write_optional_str".into()),
        (_, true) => (format!("impl Into<Option<{owned}>>"), format!("write_optional::<{owned}>")),
        ("bool" | "i64", false) => (owned.clone(), format!("write::<{owned}>")),
        (_, false) => (format!("impl Into<{owned}>"), format!("write::<{owned}>")),
    };
    let get_mut = field.kind.starts_with('@').then(|| (format!("&mut {owned}"), "edit_struct"));
    Accessors { get, set, get_mut }
}

fn write_field(out: &mut String, id: usize, field: &Field<'_>) {
    let Accessors { get: (read, reader), set: (value, writer), get_mut } = accessors(field);
    let name = snake_case(field.name);
    let raw = if ["continue", "enum", "ref", "type"].contains(&name.as_str()) { "r#" } else { "" };
    let lifetime = if value.contains("'a") { "<'a>" } else { "" };
    let mut method = |verb: &str, code: String| {
        let must_use = if code.starts_with("with_") { "#[must_use] " } else { "" };
        writeln!(out, "    /// {verb} `{}`.\n    #[inline] {must_use}pub fn {code}", field.name).unwrap();
    };
    method("Returns", format!("{raw}{name}(&self) -> {read} {{ self.0.{reader}({id}) }}"));
    let write = format!("self.0.{writer}({id}, value);");
    method("Sets", format!("set_{name}{lifetime}(&mut self, value: {value}) {{ {write} }}"));
    method("Sets", format!("with_{name}{lifetime}(mut self, value: {value}) -> Self {{ {write} self }}"));
    if let Some((edit, editor)) = get_mut {
        method("Edits", format!("{name}_mut(&mut self) -> {edit} {{ self.0.{editor}({id}) }}"));
    }
}

fn write_type(out: &mut String, qualified: &str, ty: &Type<'_>) {
    let (name, id, gvk) = (split(qualified).1, ty.id, ty.gvk);
    writeln!(out, "/// `{qualified}`\npub type {name} = Typed<{name}Marker>;").unwrap();
    writeln!(out, "#[doc(hidden)] pub enum {name}Marker {{}}").unwrap();
    let constants = format!("const TYPE: TypeId = TypeId({id}); const GVK: Option<[&str; 3]> = {gvk:?};");
    writeln!(out, "impl Marker for {name}Marker {{ {constants} }}").unwrap();
    if gvk.is_some() {
        writeln!(out, "impl KindMarker for {name}Marker {{}}").unwrap();
    }
    writeln!(out, "impl {name} {{").unwrap();
    for (id, field) in ty.fields.iter().enumerate().filter(|(_, field)| !field.type_meta) {
        write_field(out, id, field);
    }
    out.push_str("}\n");
}

fn main() {
    let [table, roots] = ["data/schema.tsv", "data/typed.txt"].map(|file| {
        println!("cargo::rerun-if-changed={file}");
        std::fs::read_to_string(file).expect("the data is readable")
    });
    let types = parse(&table);
    let mut pending: Vec<&str> = roots.lines().filter(|line| !line.starts_with('#')).collect();
    let (mut done, mut modules) = (BTreeSet::new(), BTreeMap::new());
    while let Some(qualified) = pending.pop() {
        if done.insert(qualified) {
            let ty = types.get(qualified).unwrap_or_else(|| panic!("{qualified} is not in the schema"));
            write_type(modules.entry(split(qualified).0).or_default(), qualified, ty);
            pending.extend(ty.fields.iter().filter_map(|field| Some(field.kind.split_once('@')?.1)));
        }
    }
    let mut out = String::new();
    for (module, code) in modules {
        writeln!(out, "/// The types of the Go package that upstream imports as `{module}`.").unwrap();
        writeln!(out, "#[allow(clippy::all)]\npub mod {module} {{\nuse super::*;\n{code}}}").unwrap();
    }
    let directory = std::env::var_os("OUT_DIR").expect("Cargo sets OUT_DIR");
    std::fs::write(Path::new(&directory).join("types.rs"), out).expect("OUT_DIR is writable");
}
