//! Converts the server's `Table` responses to rows of cells.

use apimachinery::json::Json;
use apimachinery::jsonpath::go_print;

#[derive(Clone, Debug, Default)]
pub(crate) struct TableOptions {
    /// `-o wide`
    pub(crate) wide: bool,
    /// `-A`
    pub(crate) namespace: bool,
    /// `--show-labels`
    pub(crate) labels: bool,
    /// `-L`
    pub(crate) label_columns: Vec<String>,
    /// `--no-headers`
    pub(crate) no_headers: bool,
    /// The name prefix (`pod` in `pod/web`) when several kinds are listed.
    pub(crate) kind: Option<String>,
}

/// Prints successive tables of one kind, repeating the header only when the columns change.
#[derive(Default)]
pub(crate) struct TablePrinter {
    shown: TableOptions,
    columns: Vec<Json>,
    printed_headers: bool,
}

impl TablePrinter {
    pub(crate) fn new(shown: TableOptions) -> TablePrinter {
        TablePrinter { shown, ..TablePrinter::default() }
    }

    /// Returns the rows to print. A watch event type becomes the first column.
    pub(crate) fn rows(&mut self, table: &Json, event: Option<&str>) -> Vec<Vec<String>> {
        let columns = table.items_at("columnDefinitions");
        let rows = table.items_at("rows");
        let same = columns.is_empty() || columns == self.columns.as_slice();
        if !same {
            self.columns = columns.to_vec();
            self.printed_headers = false;
        }
        if rows.is_empty() {
            return Vec::new();
        }
        let mut out = Vec::new();
        let printed = core::mem::replace(&mut self.printed_headers, true);
        if !self.shown.no_headers && !printed {
            let mut h = header(&self.columns, &self.shown);
            if event.is_some() {
                h.insert(0, "EVENT".into());
            }
            out.push(h);
        }
        for mut row in body(&self.columns, rows, &self.shown) {
            if let Some(e) = event {
                row.insert(0, format!("{e:<8}"));
            }
            out.push(row);
        }
        pad_first_row(&mut out);
        out
    }
}

/// Pads the first row to the longest cell of each column but the last. Upstream counts bytes here, so a cell that is
/// not ASCII makes its column wider than needed.
fn pad_first_row(rows: &mut [Vec<String>]) {
    let Some((first, rest)) = rows.split_first_mut() else { return };
    for (i, cell) in first.iter_mut().enumerate().rev().skip(1) {
        let longest = rest.iter().filter_map(|row| row.get(i)).map(String::len).max().unwrap_or(0);
        cell.push_str(&" ".repeat(longest.saturating_sub(cell.len())));
    }
}

/// Formats a value like `fmt.Sprint`, on one line.
pub(crate) fn cell(v: &Json) -> String {
    match v {
        Json::Null => String::new(),
        Json::Str(s) => match s.find(['\n', '\r', '\x0c']) {
            Some(at) => format!("{}...", escape(&s[..at])),
            None => escape(s),
        },
        other => escape(&go_print(other)),
    }
}

/// Escapes terminal control characters.
fn escape(s: &str) -> String {
    s.replace('\x1b', "^[")
}

/// Returns the indexes of the visible `columnDefinitions`.
fn columns(definitions: &[Json], shown: &TableOptions) -> Vec<usize> {
    let keep = |d: &Json| shown.wide || d.int_at("priority").unwrap_or(0) == 0;
    definitions.iter().enumerate().filter(|(_, d)| keep(d)).map(|(i, _)| i).collect()
}

pub(crate) fn header(definitions: &[Json], shown: &TableOptions) -> Vec<String> {
    let mut h: Vec<String> = Vec::new();
    if shown.namespace {
        h.push("NAMESPACE".into());
    }
    h.extend(columns(definitions, shown).into_iter().map(|i| definitions[i].str_at("name").to_uppercase()));
    h.extend(shown.label_columns.iter().map(|l| l.rsplit('/').next().unwrap_or(l).to_uppercase()));
    if shown.labels {
        h.push("LABELS".into());
    }
    h
}

pub(crate) fn body(definitions: &[Json], rows: &[Json], shown: &TableOptions) -> Vec<Vec<String>> {
    let columns = columns(definitions, shown);
    let name = definitions.iter().position(|d| d.str_at("format") == "name" && d.str_at("type") == "string");
    let line = |row: &Json| {
        let cells = row.items_at("cells");
        let labels = row.at("object.metadata.labels");
        let mut l: Vec<String> = Vec::new();
        if shown.namespace {
            l.push(row.str_at("object.metadata.namespace").to_owned());
        }
        for i in &columns {
            let text = cells.get(*i).map(cell).unwrap_or_default();
            match &shown.kind {
                Some(k) if name == Some(*i) => l.push(format!("{k}/{text}")),
                _ => l.push(text),
            }
        }
        for c in &shown.label_columns {
            l.push(labels.and_then(|l| l.get(c)).and_then(Json::as_str).unwrap_or_default().to_owned());
        }
        if shown.labels {
            l.push(all_labels(labels));
        }
        l
    };
    rows.iter().map(line).collect()
}

/// Formats labels as `a=1,b=2` or `<none>`.
fn all_labels(l: Option<&Json>) -> String {
    match l.and_then(Json::as_obj) {
        Some(m) if !m.is_empty() => {
            m.iter().map(|(k, v)| format!("{k}={}", cell(v))).collect::<Vec<_>>().join(",")
        }
        _ => "<none>".into(),
    }
}
