//! Options shared by mutating commands: dry run, validation, field manager and result output.

use crate::errors::KubectlError;
use crate::printers::ObjectPrinter;
use crate::resource::builder::Info;
use crate::resource::type_name;
use crate::{Call, ExitError};
use apimachinery::catalog::Resource;
use apimachinery::json::{Json, Map};
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use trace::{Note, ObjectResult};

/// `--dry-run`
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum DryRun {
    None,
    /// Nothing is sent.
    Client,
    /// The server processes the request without persisting it.
    Server,
}

pub(crate) const LAST_APPLIED: &str = "kubectl.kubernetes.io/last-applied-configuration";

/// Flags shared by the `create` generators.
pub(crate) const CREATE: [Flag; 8] = [
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("field-manager", ' ', FlagType::String),
    ("output", 'o', FlagType::String),
    ("save-config", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
    ("validate", ' ', FlagType::Optional("strict")),
];

impl DryRun {
    /// Returns the suffix of the result line.
    pub(crate) fn suffix(self) -> &'static str {
        match self {
            DryRun::None => "",
            DryRun::Client => " (dry run)",
            DryRun::Server => " (server dry run)",
        }
    }
}

impl Call {
    /// Parses `--dry-run`, warning about deprecated values.
    pub(crate) async fn dry_run_mode(&self) -> Result<DryRun, KubectlError> {
        Ok(self.note_dry_run(self.parse_dry_run().await?))
    }

    pub(crate) fn note_dry_run(&self, dry: DryRun) -> DryRun {
        match dry {
            DryRun::None => {}
            DryRun::Client => self.add_note(Note::DryRun(trace::DryRun::Client)),
            DryRun::Server => self.add_note(Note::DryRun(trace::DryRun::Server)),
        }
        dry
    }

    async fn parse_dry_run(&self) -> Result<DryRun, KubectlError> {
        let old = "can be replaced with --dry-run=client.";
        match self.flags.get("dry-run") {
            None | Some("none") => Ok(DryRun::None),
            Some("client") => Ok(DryRun::Client),
            Some("server") => Ok(DryRun::Server),
            Some("unchanged") => {
                self.http
                    .log
                    .klog('W', "helpers.go:714", &format!("--dry-run is deprecated and {old}"))
                    .await?;
                Ok(DryRun::Client)
            }
            Some("true") => {
                let text = format!("--dry-run=true is deprecated (boolean value) and {old}");
                self.http.log.klog('W', "helpers.go:728", &text).await?;
                Ok(DryRun::Client)
            }
            Some("false") => {
                let text =
                    "--dry-run=false is deprecated (boolean value) and can be replaced with --dry-run=none.";
                self.http.log.klog('W', "helpers.go:731", text).await?;
                Ok(DryRun::None)
            }
            Some(v) => Err(KubectlError::text(format!(
                "Invalid dry-run value ({v}). Must be \"none\", \"server\", or \"client\"."
            ))),
        }
    }

    /// `--validate`
    pub(crate) fn validation(&self) -> Result<&'static str, KubectlError> {
        match self.flags.get("validate").unwrap_or("strict") {
            "strict" | "true" => Ok("Strict"),
            "warn" => Ok("Warn"),
            "ignore" | "false" => Ok("Ignore"),
            v => Err(KubectlError::text(format!(
                "invalid - validate option {}; must be one of: strict (or true), warn, ignore (or false)",
                quote(v)
            ))),
        }
    }

    /// Builds the query parameters of a write. An empty `validation` is omitted.
    pub(crate) fn write_query<'a>(
        &'a self,
        manager: &'a str,
        validation: &'a str,
        dry: DryRun,
    ) -> Vec<(&'static str, &'a str)> {
        let manager = self.flags.get("field-manager").unwrap_or(manager);
        let dry = if dry == DryRun::Server { "All" } else { "" };
        vec![("fieldManager", manager), ("fieldValidation", validation), ("dryRun", dry)]
    }

    /// Records what has become of an object, and prints that as `what`, or prints the object in the requested format.
    pub(crate) async fn report(
        &self,
        form: Option<&ObjectPrinter>,
        resource: &Resource,
        object: &Json,
        (result, what): (ObjectResult, &str),
        dry: DryRun,
    ) -> Result<(), KubectlError> {
        self.note_result(resource, object, result);
        self.print(form, object, &shown_as(resource, object), what, dry).await
    }

    /// Prints the result line, or the object in the requested format.
    pub(crate) async fn print(
        &self,
        form: Option<&ObjectPrinter>,
        object: &Json,
        name: &str,
        what: &str,
        dry: DryRun,
    ) -> Result<(), KubectlError> {
        self.show(match form {
            None => Ok(format!("{name} {what}{}\n", dry.suffix())),
            Some(f) => f.try_text(object, name),
        })
        .await
    }

    /// Prints rendered output. On failure, prints any partial output and returns the error.
    pub(crate) async fn show(&self, text: Result<String, KubectlError>) -> Result<(), KubectlError> {
        let (text, end) = match text {
            Ok(t) => (t, Ok(())),
            Err(KubectlError::Printed(t, e)) => (t, Err(KubectlError::Text(e))),
            Err(p) => return Err(p),
        };
        self.cmd.out(crate::printers::gotemplate::bytes(&text)).await?;
        end
    }

    /// Reads a data file, or standard input for `-`. Errors use Go's wording.
    pub(crate) async fn read_data(&self, file: &str) -> Result<bytes::Bytes, String> {
        if file == "-" {
            return Ok(self.cmd.io.stdin.read_all().await.into());
        }
        let full = self.cmd.path(file);
        self.cmd.fs().read(&full).map_err(|e| e.to_string().to_lowercase())
    }
}

/// `configmap/x`
pub(crate) fn shown(info: &Info, object: &Json) -> String {
    shown_as(&info.resource, object)
}

fn shown_as(resource: &Resource, object: &Json) -> String {
    let kind = object.str_at("kind").to_lowercase();
    let group = object.str_at("apiVersion").split_once('/').map_or("", |g| g.0);
    let ty = match (kind.as_str(), group) {
        ("", _) => type_name(resource),
        (k, "") => k.to_owned(),
        (k, g) => format!("{k}.{g}"),
    };
    format!("{ty}/{}", object.str_at("metadata.name"))
}

/// Strips the last-applied annotation and, if `annotate`, regenerates it.
pub(crate) fn modified(object: &Json, annotate: bool) -> Json {
    let mut bare = object.clone();
    let annotations = bare.at("metadata.annotations").and_then(Json::as_obj).is_some();
    if !annotations && annotate {
        bare.set_at("metadata.annotations", Map::new());
    }
    if let Some(a) = bare.at_mut("metadata.annotations").and_then(Json::as_obj_mut) {
        a.remove(LAST_APPLIED);
    }
    if annotate {
        let text = format!("{}\n", bare.to_text());
        if let Some(a) = bare.at_mut("metadata.annotations").and_then(Json::as_obj_mut) {
            a.insert(LAST_APPLIED.to_owned(), text.into());
        }
    }
    bare
}

/// Returns the manifest with its compact JSON and a newline as the last-applied annotation.
pub(crate) fn with_last_applied(object: &Json) -> Json {
    modified(object, true)
}

/// Returns the last-applied configuration.
pub(crate) fn last_applied(object: &Json) -> Option<&str> {
    object.at("metadata.annotations")?.get(LAST_APPLIED)?.as_str()
}

/// Prints `configmap/x created`, or the object in the requested format.
pub(crate) async fn print_result(
    call: &Call,
    form: Option<&ObjectPrinter>,
    info: &crate::resource::select::Info,
    (result, what): (ObjectResult, &str),
) -> Result<(), ExitError> {
    call.add_note(Note::Result(crate::notes::object_ref(&info.r, &info.namespace, &info.name), result));
    Ok(call.print(form, &info.object, &info.shown(), what, DryRun::None).await?)
}

/// Pairs to set, and keys to remove.
pub(crate) type Pairs = (Vec<(String, String)>, Vec<String>);

/// Parses `key=value` arguments and, if `removes`, `key-` removals.
pub(crate) fn pairs(values: &[String], what: &str, removes: bool) -> Result<Pairs, KubectlError> {
    let (mut set, mut remove, mut invalid) = (Vec::new(), Vec::new(), Vec::new());
    for v in values {
        match v.split_once('=') {
            Some((k, value)) if !k.is_empty() => set.push((k.to_owned(), value.to_owned())),
            _ if removes && v.len() > 1 && v.ends_with('-') => remove.push(v[..v.len() - 1].to_owned()),
            _ => invalid.push(v.as_str()),
        }
    }
    if !invalid.is_empty() {
        return Err(KubectlError::text(format!("invalid {what} format: {}", invalid.join(", "))));
    }
    Ok((set, remove))
}
