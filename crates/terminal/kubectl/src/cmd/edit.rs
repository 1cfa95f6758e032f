//! `kubectl edit`, `create --edit` and `apply edit-last-applied`. The editor reopens until the objects are
//! valid.
//!
//! The editor is `$KUBE_EDITOR`, `$EDITOR` or `vi`, which opens the page's editor.

use crate::errors::{KubectlError, done};
use crate::options::{DryRun, LAST_APPLIED, last_applied, with_last_applied};
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::resource::files::type_error;
use crate::{Call, ExitError, RunResult};
use apimachinery::catalog;
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("output", 'o', FlagType::String),
    ("output-patch", ' ', FlagType::Bool),
    ("record", ' ', FlagType::Bool),
    ("recursive", 'R', FlagType::Bool),
    ("save-config", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("subresource", ' ', FlagType::String),
    ("template", ' ', FlagType::String),
    ("validate", ' ', FlagType::Optional("strict")),
    ("windows-line-endings", ' ', FlagType::NotModelledBool),
];

#[derive(Clone, Copy, PartialEq)]
enum Mode {
    /// Patches live objects.
    Normal,
    /// Creates objects from files.
    Create,
    /// Edits the last-applied annotation.
    LastApplied,
}

const HEADER: &str = "# Please edit the object below. Lines beginning with a '#' will be ignored,\n\
    # and an empty file will abort the edit. If an error occurs while saving this file will be\n\
    # reopened with the relevant failures.\n#\n";
const APPLIED_HEADER: &str = "# Please edit the 'last-applied-configuration' annotations below.\n\
    # Lines beginning with a '#' will be ignored, and an empty file will abort the edit.\n#\n";

/// `kubectl edit`
pub(crate) async fn edit(call: &Call) -> RunResult {
    let infos = found(call).await?;
    if infos.is_empty() {
        return Err(ExitError::error("edit cancelled, no objects found"));
    }
    EditSession::new(call, Mode::Normal)?.run(infos).await
}

/// `kubectl apply edit-last-applied`
pub(crate) async fn last(call: &Call) -> RunResult {
    let mut infos = Vec::new();
    for info in found(call).await? {
        let Some(text) = last_applied(&info.object) else { continue };
        infos.extend(read(call, text.as_bytes()).await?.into_iter().next());
    }
    if infos.is_empty() {
        return Err(ExitError::error(
            "no last-applied-configuration annotation found on resources, to create the annotation, use command `kubectl \
             apply set-last-applied --create-annotation`",
        ));
    }
    EditSession::new(call, Mode::LastApplied)?.run(infos).await
}

/// Runs `kubectl create --edit`, opening the editor once per object.
pub(crate) async fn before_create(call: &Call) -> RunResult {
    let found = match Builder::of(call).find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    for info in found {
        let status = EditSession::new(call, Mode::Create)?.run(vec![info?]).await?;
        if status != 0 {
            return Ok(status);
        }
    }
    Ok(0)
}

/// Fetches the objects named by arguments or files.
async fn found(call: &Call) -> Result<Vec<Info>, ExitError> {
    let mut builder = Builder::of(call);
    builder.allow_empty_selector = true;
    let found = match builder.find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors).map(|_| Vec::new()),
    };
    let (mut infos, mut errors) = (Vec::new(), Vec::new());
    for i in call.objects(found, true).await {
        match i {
            Ok(i) => infos.push(i),
            Err(p) => errors.push(p),
        }
    }
    done(errors)?;
    Ok(infos)
}

async fn read(call: &Call, text: &[u8]) -> Result<Vec<Info>, KubectlError> {
    Builder::default().stream(call, text, "edited-file").await.into_iter().collect()
}

fn without_comments(text: &str) -> String {
    let comment = |l: &&str| l.trim().starts_with('#') && !l.trim().starts_with("#!");
    text.split_inclusive('\n').filter(|l| !comment(l)).collect()
}

/// Normalizes text for comparison: its parsed value or, failing that, its lines.
fn content(text: &str) -> Vec<u8> {
    apimachinery::yaml::to_json(text.as_bytes())
        .map_or_else(|_| without_comments(text).into_bytes(), |v| v.to_vec())
}

/// Prefixes continuation lines with `# `.
fn commented(text: &str) -> String {
    let mut out = String::new();
    let mut rest = text.chars().peekable();
    while let Some(c) = rest.next() {
        out.push(c);
        if c == '\n' && rest.peek().is_some_and(|n| *n != '#') {
            out += "# ";
        }
    }
    out
}

/// A summary and its causes, shown when the editor reopens.
type Reason = (String, Vec<String>);

/// The outcome of one round of editing.
#[derive(Default)]
struct Results {
    reasons: Vec<Reason>,
    file: String,
    invalid: bool,
    retryable: bool,
    not_found: bool,
}

impl Results {
    /// Records a server error and returns its message.
    fn add(&mut self, p: &KubectlError, info: &Info) -> String {
        let r = &info.resource;
        let group = if r.group.is_empty() { String::new() } else { format!(".{}", r.group) };
        let what = format!("{}{group} {}", r.resource, quote(&info.name));
        if p.is(StatusReason::Invalid) {
            let causes = match p {
                KubectlError::Status(s) => s.items_at("details.causes"),
                _ => &[],
            };
            let cause = |c: &Json| format!("{}: {}", c.str_at("field"), c.str_at("message"));
            self.invalid = true;
            self.reasons.push((format!("{what} was not valid"), causes.iter().map(cause).collect()));
            return format!("error: {what} is invalid");
        }
        if p.is(StatusReason::NotFound) {
            self.not_found = true;
            return format!("error: {what} could not be found on the server");
        }
        self.retryable = true;
        format!("error: {what} could not be patched: {}", p.message())
    }
}

struct EditSession<'a> {
    call: &'a Call,
    mode: Mode,
    form: Option<ObjectPrinter>,
    json: bool,
    validation: &'static str,
}

impl<'a> EditSession<'a> {
    fn new(call: &'a Call, mode: Mode) -> Result<EditSession<'a>, ExitError> {
        let output = call.flags.get("output").unwrap_or("");
        if !matches!(output, "" | "yaml" | "json") {
            return Err(ExitError::error(format!(
                "unable to match a printer suitable for the output format {}, allowed formats are: json,kyaml,yaml",
                quote(output)
            )));
        }
        let form = ObjectPrinter::of_objects(call)?;
        Ok(EditSession { call, mode, form, json: output == "json", validation: call.validation()? })
    }

    /// Renders the initial editor content.
    fn text(&self, infos: &[Info]) -> String {
        let bare = |i: &Info| {
            let mut o = i.object.clone();
            o.remove_at("metadata.managedFields");
            o
        };
        let object = if let [one] = infos {
            bare(one)
        } else {
            let mut list = Json::obj();
            list.set_at("apiVersion", "v1");
            list.set_at("kind", "List");
            list.set_at("metadata", Json::obj());
            list.set_at("items", infos.iter().map(bare).collect::<Vec<_>>());
            list
        };
        if self.json {
            format!("{}\n", object.pretty("    "))
        } else {
            apimachinery::yaml::from_json(&object)
        }
    }

    fn header(&self, reasons: &[Reason]) -> String {
        if self.json {
            return String::new();
        }
        let mut out = if self.mode == Mode::LastApplied { APPLIED_HEADER } else { HEADER }.to_owned();
        for (head, others) in reasons {
            out += &format!("# {}{}\n", commented(head), if others.is_empty() { "" } else { ":" });
            for o in others {
                out += &format!("# * {}\n", commented(o));
            }
            out += "#\n";
        }
        out
    }

    /// Runs the editor and returns the edited text and the temporary file's path.
    async fn launch(&self, text: &str) -> Result<(String, String), ExitError> {
        let cmd = &self.call.cmd;
        let number = cmd.sim().rng("kubectl-edit").below(1 << 32);
        let file = format!("/tmp/kubectl-edit-{number}{}", if self.json { ".json" } else { ".yaml" });
        let failed =
            |e: shell::FsError| ExitError::error(format!("open {file}: {}", e.to_string().to_lowercase()));
        cmd.fs().write(&file, text.as_bytes()).map_err(failed)?;
        let named = |v: &str| cmd.env.get(v).filter(|e| !e.is_empty());
        let editor = named("KUBE_EDITOR").or_else(|| named("EDITOR")).map_or("vi", String::as_str);
        let mut words: Vec<String> = if editor.contains(' ') && editor.contains(['"', '\'', '\\']) {
            let shell = named("SHELL").map_or("/bin/bash", String::as_str);
            vec![shell.to_owned(), "-c".into(), format!("{editor} {}", quote(&file))]
        } else {
            editor.split(' ').map(str::to_owned).chain([file.clone()]).collect()
        };
        let name = words.remove(0);
        if !cmd.exists(&name) {
            return Err(ExitError::error(format!("unable to launch the editor {}", quote(editor))));
        }
        if cmd.run(&name, words, &cmd.io).await != 0 {
            return Err(ExitError::error(format!("there was a problem with the editor {}", quote(editor))));
        }
        let edited = cmd.fs().read(&file).map_err(failed)?;
        Ok((String::from_utf8_lossy(&edited).into_owned(), file))
    }

    /// Reports where the changes were saved, then returns `e`.
    async fn preserved(&self, e: impl Into<ExitError>, file: &str) -> ExitError {
        if !file.is_empty() && self.call.cmd.fs().stat(file).is_ok() {
            let text = format!("A copy of your changes has been stored to {}", quote(file));
            if let Err(closed) = self.call.note(text).await {
                return closed;
            }
        }
        e.into()
    }

    async fn run(&self, infos: Vec<Info>) -> RunResult {
        let fs = self.call.cmd.fs();
        let original = self.text(&infos);
        let (mut results, mut edited, mut again) = (Results::default(), String::new(), false);
        loop {
            // Yield, because a scripted editor can keep this loop running forever.
            self.call.cmd.sim().sleep(shell::TURN).await;
            let body = if again { without_comments(&edited) } else { original.clone() };
            let text = self.header(&results.reasons) + &body;
            let before = core::mem::take(&mut edited);
            let (new, file) = match self.launch(&text).await {
                Ok(e) => e,
                Err(e) => return Err(self.preserved(e, &results.file).await),
            };
            edited = new;
            if again && content(&before) == content(&edited) {
                let e = ExitError::error("Edit cancelled, no valid changes were saved.");
                return Err(self.preserved(e, &file).await);
            }
            if !results.file.is_empty() {
                // The file may already have been removed.
                let _ = fs.remove(&results.file);
            }
            results = Results { file: file.clone(), ..Results::default() };
            if let Some(e) = self.invalid(&edited) {
                again = true;
                self.call.note(results.add(&e, &infos[0])).await?;
                continue;
            }
            let has_lines = edited.lines().any(|l| !l.trim().is_empty() && !l.trim().starts_with('#'));
            if content(&original) == content(&edited) || !has_lines {
                let _ = fs.remove(&file);
                let why = if has_lines { "no changes made" } else { "saved file was empty" };
                for info in infos.iter() {
                    self.call.note_result(&info.resource, &info.object, ObjectResult::Unchanged);
                }
                self.call.note(format!("Edit cancelled, {why}.")).await?;
                return Ok(0);
            }
            let updated = match read(self.call, edited.as_bytes()).await {
                Ok(u) => u,
                Err(p) => {
                    again = true;
                    let head = format!("The edited file had a syntax error: {}", p.message());
                    results.reasons.push((head, Vec::new()));
                    continue;
                }
            };
            for u in updated {
                if let Err(p) = self.save(&infos, u, &mut results).await {
                    return Err(self.preserved(p, &file).await);
                }
            }
            if results.retryable {
                let text = format!("You can run `kubectl replace -f {file}` to try this update again.");
                self.call.note(text).await?;
                return Ok(1);
            }
            if results.not_found {
                let text =
                    format!("The edits you made on deleted resources have been saved to {}", quote(&file));
                self.call.note(text).await?;
                return Ok(1);
            }
            if !results.invalid {
                let _ = fs.remove(&file);
                return Ok(0);
            }
            again = true;
        }
    }

    /// Returns the client-side validation error, if any.
    fn invalid(&self, edited: &str) -> Option<KubectlError> {
        if self.validation == "Ignore" {
            return None;
        }
        let why = match apimachinery::yaml::to_json(edited.as_bytes()) {
            Ok(v) => type_error(&v)?,
            Err(e) => e.message,
        };
        let message = format!("Invalid value: \"The edited file failed validation\": {why}");
        let cause = Json::from_iter([("field", Json::from("<nil>")), ("message", message.into())]);
        let mut s = Json::obj();
        s.set_at("reason", "Invalid");
        s.set_at("details.causes", vec![cause]);
        Some(KubectlError::Status(s))
    }

    async fn save(&self, infos: &[Info], mut new: Info, results: &mut Results) -> Result<(), KubectlError> {
        let call = self.call;
        if new.resource.namespaced && new.namespace != call.namespace {
            return Err(KubectlError::text(format!(
                "the namespace from the provided object {} does not match the namespace {}. You must pass \
                 '--namespace={}' to perform this operation.",
                quote(&new.namespace),
                quote(&call.namespace),
                new.namespace
            )));
        }
        if call.flags.on("save-config") {
            new.object = with_last_applied(&new.object);
        }
        if self.mode == Mode::Create {
            let to = new.collection(&call.write_query("kubectl-create", self.validation, DryRun::None));
            new.object = call.http.put("POST", &to, "application/json", &new.object, &new.text, &new).await?;
            return self.print_result(&new, (ObjectResult::Created, "created")).await;
        }
        let uid = new.object.str_at("metadata.uid");
        let Some(old) = infos.iter().find(|i| i.object.str_at("metadata.uid") == uid) else {
            return Err(KubectlError::text(format!(
                "no original object found for &unstructured.Unstructured{{Object:{}}}",
                apimachinery::jsonpath::go_syntax(&new.object)
            )));
        };
        let mut before = old.object.clone();
        before.remove_at("metadata.managedFields");
        if before == new.object {
            return self.print_result(&new, (ObjectResult::Unchanged, "skipped")).await;
        }
        if self.mode == Mode::LastApplied {
            let text = format!("{}\n", new.object.to_text());
            let mut patch = Json::obj();
            patch.set_at("metadata.annotations", Json::from_iter([(LAST_APPLIED, Json::from(text))]));
            let to =
                new.target(&call.write_query("kubectl-client-side-apply", self.validation, DryRun::None));
            call.http.put("PATCH", &to, "application/merge-patch+json", &patch, &new.text, &new).await?;
            return self.print_result(&new, (ObjectResult::Updated, "edited")).await;
        }
        let gvk = new.resource.gvk();
        let (patch, content) = if catalog::by_gvr(&new.resource.gvr()).is_some() {
            (
                apimachinery::patch::create_two_way(&gvk, &before, &new.object),
                "application/strategic-merge-patch+json",
            )
        } else {
            let patch = apimachinery::patch::create_three_way_json(&before, &new.object, &before);
            (patch, "application/merge-patch+json")
        };
        let patch = patch.map_err(|e| KubectlError::text(e.to_string()))?;
        if ["apiVersion", "kind", "metadata.name"].iter().any(|f| patch.at(f).is_some()) {
            return Err(KubectlError::text("At least one of apiVersion, kind and name was changed"));
        }
        if call.flags.on("output-patch") {
            call.line(format!("Patch: {}", patch.to_text())).await?;
        }
        let to = new.target(&call.write_query("kubectl-edit", self.validation, DryRun::None));
        match call.http.put("PATCH", &to, content, &patch, &new.text, &new).await {
            Ok(o) => {
                new.object = o;
                self.print_result(&new, (ObjectResult::Updated, "edited")).await
            }
            Err(p @ KubectlError::Closed(_)) => Err(p),
            Err(p) => Ok(call.note(results.add(&p, &new)).await?),
        }
    }

    async fn print_result(&self, info: &Info, result: (ObjectResult, &str)) -> Result<(), KubectlError> {
        self.call.report(self.form.as_ref(), &info.resource, &info.object, result, DryRun::None).await
    }
}
