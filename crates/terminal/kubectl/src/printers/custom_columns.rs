//! `-o custom-columns`, and the relaxed paths it shares with `--sort-by`.

use crate::errors::KubectlError;
use apimachinery::json::Json;
use apimachinery::jsonpath::{Template, go_print};
use gocompat::tabwriter::TabWriter;
use std::cell::{Cell, RefCell};

pub(crate) struct Columns {
    /// Names and paths. An invalid path is reported after the header.
    columns: Vec<(String, Result<Template, String>)>,
    /// Whether the header is still to be printed.
    header: Cell<bool>,
    /// Column widths, kept so that later rows align.
    widths: RefCell<Option<TabWriter>>,
}

/// Normalizes `metadata.name`, `.metadata.name` or `{metadata.name}` to `{.metadata.name}`.
pub(crate) fn relaxed(path: &str) -> Result<String, KubectlError> {
    if path.is_empty() {
        return Ok(String::new());
    }
    let bare = path.strip_prefix('{').and_then(|p| p.strip_suffix('}')).unwrap_or(path);
    let bare = bare.strip_prefix('.').unwrap_or(bare);
    if bare.is_empty() || bare.contains(['{', '}']) {
        return Err(KubectlError::text(
            "unexpected path string, expected a 'name1.name2' or '.name1.name2' or '{name1.name2}' or '{.name1.name2}'",
        ));
    }
    Ok(format!("{{.{bare}}}"))
}

fn template(path: &str) -> Result<Result<Template, String>, KubectlError> {
    Ok(Template::parse(&relaxed(path)?))
}

impl Columns {
    /// `NAME:.metadata.name,KIND:kind`
    pub(crate) fn parse(spec: &str, no_headers: bool) -> Result<Columns, KubectlError> {
        if spec.is_empty() {
            return Err(KubectlError::text("custom-columns format specified but no custom columns given"));
        }
        let column = |part: &str| {
            let (head, path) = part.split_once(':').ok_or_else(|| {
                KubectlError::text(format!(
                    "unexpected custom-columns spec: {part}, expected <header>:<json-path-expr>"
                ))
            })?;
            Ok((head.to_owned(), template(path)?))
        };
        Ok(Columns {
            columns: spec.split(',').map(column).collect::<Result<_, KubectlError>>()?,
            header: Cell::new(!no_headers),
            widths: RefCell::default(),
        })
    }

    /// Parses a line of headers followed by a line of paths.
    pub(crate) fn parse_file(text: &str) -> Result<Columns, KubectlError> {
        let mut lines = text.lines();
        let mut words = |what: &str| match lines.next() {
            Some(l) => Ok(l.split_whitespace().map(str::to_owned).collect::<Vec<_>>()),
            None => Err(KubectlError::text(format!(
                "invalid template, missing {what} line. Expected format is one line of space separated headers, one line of \
                 space separated column specs."
            ))),
        };
        let (heads, paths) = (words("header")?, words("spec")?);
        if heads.len() != paths.len() {
            return Err(KubectlError::text(format!(
                "number of headers ({}) and field specifications ({}) don't match",
                heads.len(),
                paths.len()
            )));
        }
        let columns = heads.into_iter().zip(&paths).map(|(h, p)| Ok((h, template(p)?)));
        Ok(Columns {
            columns: columns.collect::<Result<_, KubectlError>>()?,
            header: Cell::new(true),
            widths: RefCell::default(),
        })
    }

    /// Preserves column widths across subsequent calls.
    pub(crate) fn align(&self) {
        self.widths.borrow_mut().get_or_insert_with(TabWriter::table);
    }

    /// Renders a row for the object, or for each item of a list.
    pub(crate) fn text(&self, object: &Json) -> Result<String, KubectlError> {
        let one = [object.clone()];
        let objects = object.get("items").and_then(Json::as_arr).map_or(&one[..], Vec::as_slice);
        let mut rows = Vec::new();
        if self.header.replace(false) {
            rows.push(self.columns.iter().map(|c| c.0.clone()).collect());
        }
        for o in objects {
            let cell = |t: &Result<Template, String>| {
                let t = t
                    .as_ref()
                    .map_err(|e| KubectlError::Printed(TabWriter::table().format_rows(&rows), e.clone()))?;
                let found = t.find(o).map_err(KubectlError::Text)?;
                if found.first().is_none_or(Vec::is_empty) {
                    return Ok("<none>".to_owned());
                }
                let parts: Vec<String> = found.iter().flatten().map(|v| go_print(v)).collect();
                Ok(parts.join(","))
            };
            rows.push(self.columns.iter().map(|c| cell(&c.1)).collect::<Result<_, KubectlError>>()?);
        }
        Ok(match self.widths.borrow_mut().as_mut() {
            Some(tabs) => tabs.format_rows(&rows),
            None => TabWriter::table().format_rows(&rows),
        })
    }
}
