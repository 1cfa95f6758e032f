//! `-o`: the forms objects are printed in other than tables.

pub(crate) mod age;
mod custom_columns;
pub(crate) mod gotemplate;
pub(crate) mod sort;
pub(crate) mod table;

use crate::errors::KubectlError;
use crate::{Call, ExitError};
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::FieldValidation;
use apimachinery::json::Json;
use apimachinery::jsonpath::Template;
use custom_columns::Columns;
use std::cell::Cell;

/// How objects are printed.
pub(crate) struct ObjectPrinter {
    kind: Kind,
    /// `--show-managed-fields`
    managed: bool,
    /// Whether a document was printed before.
    printed: Cell<bool>,
    /// The objects are made here, so that their fields print in the order of their types.
    pub(crate) typed: bool,
}

enum Kind {
    Name,
    Yaml,
    Kyaml,
    Json,
    Path(Template),
    PathJson(Template),
    Go(gotemplate::Template),
    Columns(Columns),
}

const ALL: &str = "custom-columns,custom-columns-file,go-template,go-template-file,json,jsonpath,jsonpath-as-json,\
    jsonpath-file,kyaml,name,template,templatefile,wide,yaml";
const OBJECTS: &str = "go-template,go-template-file,json,jsonpath,jsonpath-as-json,jsonpath-file,kyaml,name,template,\
    templatefile,yaml";

/// Forms that `--template` gives the template of.
const TEMPLATES: [&str; 7] = [
    "go-template",
    "go-template-file",
    "jsonpath",
    "jsonpath-as-json",
    "jsonpath-file",
    "template",
    "templatefile",
];

impl ObjectPrinter {
    /// `None`: a table.
    pub(crate) fn parse(output: &str) -> Result<Option<ObjectPrinter>, ExitError> {
        Ok(ObjectPrinter::kind(output, ALL, false, &|f| Err(KubectlError::missing(format!("-o {f}"))))?
            .map(|kind| ObjectPrinter { kind, managed: false, printed: Cell::new(false), typed: false }))
    }

    /// The form a call of `get` asks for; `None`: a table.
    pub(crate) fn of_get(call: &Call) -> Result<Option<ObjectPrinter>, KubectlError> {
        ObjectPrinter::of(call, ALL)
    }

    /// The form a call of another command asks for; `None`: a line that says what was done.
    pub(crate) fn of_objects(call: &Call) -> Result<Option<ObjectPrinter>, KubectlError> {
        ObjectPrinter::of(call, OBJECTS)
    }

    fn of(call: &Call, allowed: &str) -> Result<Option<ObjectPrinter>, KubectlError> {
        let output = call.flags.get("output").unwrap_or("");
        // --template alone means a Go template; with -o it is that form's template.
        let given = call.flags.get("template").filter(|t| !t.is_empty());
        let output = match (output, given) {
            (o, None) => o.to_owned(),
            ("", Some(t)) => format!("go-template={t}"),
            (o, Some(t)) if TEMPLATES.contains(&o.split('=').next().unwrap_or(o)) => {
                format!("{}={t}", o.split('=').next().unwrap_or(o))
            }
            (o, Some(_)) => o.to_owned(),
        };
        let output = output.as_str();
        let read = |f: &str| match call.cmd.fs().read(&call.cmd.path(f)) {
            Ok(b) => Ok(String::from_utf8_lossy(&b).into_owned()),
            Err(e) => Err(KubectlError::text(e.to_string().to_lowercase())),
        };
        let kind = ObjectPrinter::kind(output, allowed, call.flags.on("no-headers"), &read)?;
        let kind = match kind {
            Some(Kind::Path(t)) if !call.flags.not_off("allow-missing-template-keys") => {
                Some(Kind::Path(t.strict()))
            }
            Some(Kind::Go(t)) => Some(Kind::Go(t.strict(!call.flags.not_off("allow-missing-template-keys")))),
            k => k,
        };
        let managed = call.flags.on("show-managed-fields");
        Ok(kind.map(|kind| ObjectPrinter { kind, managed, printed: Cell::new(false), typed: false }))
    }

    fn kind(
        output: &str,
        allowed: &str,
        no_headers: bool,
        read: &dyn Fn(&str) -> Result<String, KubectlError>,
    ) -> Result<Option<Kind>, KubectlError> {
        let (form, rest) = output.split_once('=').unwrap_or((output, ""));
        // These forms take no value, and may be written in capitals.
        let lower = output.to_lowercase();
        let bare = ["json", "yaml", "kyaml", "name"];
        let form = bare.into_iter().find(|f| *f == lower).unwrap_or(form);
        if output.is_empty() || output == "wide" && allowed == ALL {
            return Ok(None);
        }
        if !allowed.split(',').any(|a| a == form) || form == "wide" || bare.contains(&form) && form != lower {
            return Err(KubectlError::text(format!(
                "unable to match a printer suitable for the output format {}, allowed formats are: {allowed}",
                apimachinery::json::go_quote(output)
            )));
        }
        let template = |t: &str| {
            if t.is_empty() {
                return Err(KubectlError::text("template format specified but no template given"));
            }
            Template::parse(t).map_err(|e| KubectlError::text(format!("error parsing jsonpath {t}, {e}")))
        };
        Ok(Some(match form {
            "name" => Kind::Name,
            "yaml" => Kind::Yaml,
            "kyaml" => Kind::Kyaml,
            "json" => Kind::Json,
            "jsonpath" => Kind::Path(template(rest)?),
            "jsonpath-as-json" => Kind::PathJson(template(rest)?),
            "jsonpath-file" => {
                let text = read(rest).map_err(|p| {
                    KubectlError::text(format!(
                        "error reading --template {rest}, open {rest}: {}",
                        p.message()
                    ))
                })?;
                Kind::Path(template(&text)?)
            }
            "custom-columns" => Kind::Columns(Columns::parse(rest, no_headers)?),
            "custom-columns-file" => {
                let text = read(rest).map_err(|p| {
                    KubectlError::text(format!("error reading template {rest}, open {rest}: {}", p.message()))
                })?;
                Kind::Columns(Columns::parse_file(&text)?)
            }
            "go-template" | "template" | "go-template-file" | "templatefile" => {
                if rest.is_empty() {
                    return Err(KubectlError::text("template format specified but no template given"));
                }
                let text = match form {
                    "go-template" | "template" => rest.to_owned(),
                    _ => read(rest).map_err(|p| {
                        KubectlError::text(format!(
                            "error reading --template {rest}, open {rest}: {}",
                            p.message()
                        ))
                    })?,
                };
                Kind::Go(
                    gotemplate::Template::parse(&text)
                        .map_err(|e| KubectlError::text(format!("error parsing template {text}, {e}")))?,
                )
            }
            other => return Err(KubectlError::missing(format!("-o {other}"))),
        }))
    }

    /// `-o name`
    /// Lets columns of one's own keep their widths from here on; whether there are any.
    pub(crate) fn align(&self) -> bool {
        if let Kind::Columns(c) = &self.kind {
            c.align();
        }
        matches!(self.kind, Kind::Columns(_))
    }

    pub(crate) fn is_name(&self) -> bool {
        matches!(self.kind, Kind::Name)
    }

    /// The text of one object or list; `name` is `configmap/x`.
    pub(crate) fn text(&self, object: &Json, name: &str) -> String {
        self.try_text(object, name).unwrap_or_else(|p| format!("{}\n", p.alone()))
    }

    /// The same; a template may fail.
    pub(crate) fn try_text(&self, object: &Json, name: &str) -> Result<String, KubectlError> {
        let bare = || {
            let mut o = object.clone();
            if !self.managed {
                o.remove_at("metadata.managedFields");
                if let Some(items) = o.get_mut("items").and_then(Json::as_arr_mut) {
                    for i in items {
                        i.remove_at("metadata.managedFields");
                    }
                }
                o.remove_at("object.metadata.managedFields");
            }
            o
        };
        Ok(match &self.kind {
            Kind::Name => format!("{name}\n"),
            Kind::Yaml => {
                let mark = if self.printed.replace(true) { "---\n" } else { "" };
                format!("{mark}{}", apimachinery::yaml::from_json(&bare()))
            }
            Kind::Kyaml => {
                let o = bare();
                let text = self.typed.then(|| compact(&o)).flatten().unwrap_or_else(|| o.to_text());
                apimachinery::yaml::kyaml(text.as_bytes())
            }
            Kind::Json => {
                let o = bare();
                match self.typed.then(|| ordered(&o)).flatten() {
                    Some(text) => format!("{text}\n"),
                    None => format!("{}\n", o.pretty("    ")),
                }
            }
            Kind::Path(t) => t.printed(object).map_err(KubectlError::Text)?,
            Kind::PathJson(t) => t.json(object).map_err(KubectlError::Text)?,
            Kind::Go(t) => {
                let raw =
                    || self.typed.then(|| compact(object)).flatten().unwrap_or_else(|| object.to_text());
                t.printed(object, &raw).map_err(|f| KubectlError::Printed(f.printed, f.error))?
            }
            Kind::Columns(c) => c.text(object)?,
        })
    }
}

/// An object with its fields in the order of its type, as Go prints a struct.
pub(crate) fn compact(o: &Json) -> Option<String> {
    let gvk = Gvk::from_api_version(o.str_at("apiVersion"), o.str_at("kind"));
    let (s, _) = apimachinery::codec::json::decode(&gvk, o, FieldValidation::Ignore).ok()?;
    Some(String::from_utf8_lossy(&apimachinery::codec::json::to_vec(&gvk, &s)).into_owned())
}

/// The same on lines of its own.
fn ordered(o: &Json) -> Option<String> {
    let text = apimachinery::json::indent_text(compact(o)?.as_bytes(), "    ");
    Some(String::from_utf8_lossy(&text).trim_end().to_owned())
}

/// The compact text of a value whose objects have their fields in this order; others come after, sorted.
pub(crate) fn in_order(v: &Json, order: &[&str]) -> String {
    match v {
        Json::Arr(a) => format!("[{}]", a.iter().map(|v| in_order(v, order)).collect::<Vec<_>>().join(",")),
        Json::Obj(m) => {
            let mut fields: Vec<(&String, &Json)> = m.iter().collect();
            fields.sort_by_key(|(k, _)| order.iter().position(|o| o == k).unwrap_or(order.len()));
            let field = |(k, v): &(&String, &Json)| {
                format!("{}:{}", Json::from(k.as_str()).to_text(), in_order(v, order))
            };
            format!("{{{}}}", fields.iter().map(field).collect::<Vec<_>>().join(","))
        }
        other => other.to_text(),
    }
}
