//! Server-side Table printing for `kubectl get` (`pkg/printers/internalversion`).

mod apps;
mod core;
mod infrastructure;
mod pod;

use apimachinery::catalog::Gvk;
use apimachinery::duration::human;
use apimachinery::json::{Json, append_string};
use apimachinery::jsonpath::{Template, text_of};

/// A `TableColumnDefinition`.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Column {
    name: String,
    /// `string`, `integer`, `date`, …
    kind: String,
    /// `name` for the name column.
    format: String,
    description: String,
    /// 0 is always shown, 1 only in wide output.
    priority: i64,
}

/// Builds the cells of a row from an object and the current Unix time in seconds.
pub type Cells = fn(&Json, i64) -> Vec<Json>;

/// The printer of one kind.
pub struct Printer {
    columns: Vec<Column>,
    cells: Source,
    /// Whether the objects are StorageClasses, whose names depend on the rest of the list.
    marks_default_class: bool,
}

enum Source {
    Builtin(Cells),
    /// Path and type of each column.
    Crd(Vec<(Option<Template>, String)>),
}

/// A built-in column: its heading, its type, and whether only wide output has it.
pub(crate) type ColumnSpec = (&'static str, &'static str, bool);

const NAME: ColumnSpec = column("Name");
const AGE: ColumnSpec = column("Age");

const fn column(heading: &'static str) -> ColumnSpec {
    (heading, "string", false)
}

const fn wide(heading: &'static str) -> ColumnSpec {
    (heading, "string", true)
}

fn columns(list: &[ColumnSpec]) -> Vec<Column> {
    list.iter()
        .map(|(name, kind, wide)| Column {
            name: (*name).to_owned(),
            kind: (*kind).to_owned(),
            format: if *name == "Name" { "name".to_owned() } else { String::new() },
            description: describe(name),
            priority: i64::from(*wide),
        })
        .collect()
}

fn describe(name: &str) -> String {
    match name {
        "Name" => "Name of the object".to_owned(),
        "Age" => "Time since the object was created".to_owned(),
        n => format!("{n} of the object"),
    }
}

impl Printer {
    /// Returns the printer for a built-in kind.
    pub fn builtin(gvk: &Gvk) -> Printer {
        let found = match gvk.group.as_str() {
            "" | "events.k8s.io" => core::lookup(&gvk.kind),
            group => apps::lookup(group, &gvk.kind).or_else(|| infrastructure::lookup(group, &gvk.kind)),
        };
        let (list, cells) = found.unwrap_or((DEFAULT.to_vec(), default_cells));
        let mut columns = columns(&list);
        if gvk.kind == "StorageVersionMigration" {
            // Upstream does not mark this column as the name, so kubectl never prefixes it with the kind.
            columns[0].format.clear();
        }
        Printer { columns, cells: Source::Builtin(cells), marks_default_class: gvk.kind == "StorageClass" }
    }

    /// Returns a printer for a CRD's `additionalPrinterColumns`, defaulting to Name and Age.
    pub fn custom(list: &[Json]) -> Printer {
        let mut definitions = columns(&[NAME]);
        let mut paths = Vec::new();
        for c in list {
            definitions.push(Column {
                name: c.str_at("name").to_owned(),
                kind: c.str_at("type").to_owned(),
                format: c.str_at("format").to_owned(),
                description: c.str_at("description").to_owned(),
                priority: c.int_at("priority").unwrap_or(0),
            });
            let path = match c.str_at("jsonPath") {
                "" => c.str_at("JSONPath"),
                p => p,
            };
            let kind = c.str_at("type").to_owned();
            let (template, description) =
                (Template::parse(&format!("{{{path}}}")).ok(), c.str_at("description"));
            if description.is_empty()
                && let Some(c) = definitions.last_mut()
            {
                c.description = format!("Custom resource definition column (in JSONPath format): {path}");
            }
            paths.push((template, kind));
        }
        if list.is_empty() {
            definitions.extend(columns(&[("Age", "date", false)]));
            paths.push((Template::parse("{.metadata.creationTimestamp}").ok(), "date".to_owned()));
        }
        Printer { columns: definitions, cells: Source::Crd(paths), marks_default_class: false }
    }

    /// Appends `columnDefinitions` as JSON.
    pub fn columns_text(&self, out: &mut Vec<u8>) {
        out.push(b'[');
        for (i, c) in self.columns.iter().enumerate() {
            if i > 0 {
                out.push(b',');
            }
            for (n, (name, value)) in
                [("name", &c.name), ("type", &c.kind), ("format", &c.format), ("description", &c.description)]
                    .into_iter()
                    .enumerate()
            {
                out.extend_from_slice(if n == 0 { b"{\"" } else { b",\"" });
                out.extend_from_slice(name.as_bytes());
                out.extend_from_slice(b"\":");
                append_string(value, out);
            }
            out.extend_from_slice(format!(",\"priority\":{}}}", c.priority).as_bytes());
        }
        out.push(b']');
    }

    /// Returns the cells of each object's row. `now` is Unix time in seconds, and `is_list` is false for the response
    /// to a get and for a watch event.
    pub fn rows(&self, objects: &[Json], is_list: bool, now: i64) -> Vec<Vec<Json>> {
        let mut rows: Vec<_> = objects.iter().map(|obj| self.cells(obj, now)).collect();
        if is_list && self.marks_default_class {
            infrastructure::mark_default_class(objects, &mut rows);
        }
        rows
    }

    fn cells(&self, obj: &Json, now: i64) -> Vec<Json> {
        match &self.cells {
            Source::Builtin(f) => f(obj, now),
            Source::Crd(paths) => {
                let mut out = vec![text(obj.str_at("metadata.name"))];
                out.extend(paths.iter().map(|(path, kind)| custom_cell(obj, path, kind, now)));
                out
            }
        }
    }
}

/// Builds a cell from the first JSONPath match (`customresource/tableconvertor`).
fn custom_cell(obj: &Json, path: &Option<Template>, kind: &str, now: i64) -> Json {
    match (kind, path.as_ref().and_then(|p| p.first(obj)).as_deref()) {
        (_, None | Some(Json::Null)) => Json::Null,
        ("string", Some(v)) => text(&text_of(v)),
        ("date", Some(Json::Str(s))) if apimachinery::time::Time::parse(s).is_err() => text("<invalid>"),
        ("date", Some(Json::Str(s))) => since(s, now),
        ("integer", Some(Json::Float(f))) => Json::Int(*f as i64),
        ("integer" | "number", Some(v @ (Json::Int(_) | Json::Float(_)))) => v.clone(),
        ("boolean", Some(v @ Json::Bool(_))) => v.clone(),
        _ => Json::Null,
    }
}

/// Columns for kinds without a dedicated printer.
const DEFAULT: &[ColumnSpec] = &[NAME, ("Created At", "date", false)];

fn default_cells(obj: &Json, _now: i64) -> Vec<Json> {
    vec![text(obj.str_at("metadata.name")), text(obj.str_at("metadata.creationTimestamp"))]
}

/// Returns a row's `conditions` as JSON. Only completed Pods have any.
pub fn row_condition(gvk: &Gvk, obj: &Json) -> Option<&'static str> {
    if gvk.group.is_empty() && gvk.kind == "Pod" { pod::row_condition(obj) } else { None }
}

/// Returns the integer at `path`, or 0.
pub(crate) fn int(obj: &Json, path: &str) -> i64 {
    obj.int_at(path).unwrap_or(0)
}

pub(crate) fn none_if_empty(s: &str) -> String {
    if s.is_empty() { "<none>".to_owned() } else { s.to_owned() }
}

/// Formats labels as `a=1,b=2`, or `<none>`.
pub(crate) fn labels_text(map: Option<&Json>) -> String {
    let parts: Vec<String> = map
        .and_then(Json::as_obj)
        .into_iter()
        .flatten()
        .map(|(k, v)| format!("{k}={}", v.as_str().unwrap_or("")))
        .collect();
    none_if_empty(&parts.join(","))
}

/// Formats a label selector, or `<none>`.
pub(crate) fn selector_text(selector: Option<&Json>) -> String {
    match apimachinery::selector::labels::Selector::from_json(selector) {
        Ok(selector) => none_if_empty(&selector.to_string()),
        Err(_) => "<error>".to_owned(),
    }
}

/// Returns names and images of containers, each joined by commas.
pub(crate) fn joined_containers(list: &[Json]) -> (String, String) {
    let join = |f: &str| list.iter().map(|c| c.str_at(f)).collect::<Vec<_>>().join(",");
    (join("name"), join("image"))
}

pub(crate) fn text(s: &str) -> Json {
    Json::Str(s.to_owned())
}

/// Returns time since creation.
pub(crate) fn age(obj: &Json, now: i64) -> Json {
    since(obj.str_at("metadata.creationTimestamp"), now)
}

/// Returns time since an RFC 3339 time; `<unknown>` without one.
pub(crate) fn since(time: &str, now: i64) -> Json {
    match apimachinery::time::Time::parse(time) {
        Ok(t) if !t.is_zero() => text(&human(now - t.unix_nanos().div_euclid(1_000_000_000))),
        _ => text("<unknown>"),
    }
}
