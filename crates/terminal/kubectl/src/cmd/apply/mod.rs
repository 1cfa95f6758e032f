//! Client-side `kubectl apply`: GET, then POST with the last-applied annotation, or a three-way PATCH.

mod prune;
mod server_side;

use crate::errors::{KubectlError, done};
use crate::options::{DryRun, LAST_APPLIED, last_applied, modified};
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::catalog;
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use apimachinery::patch::{Rules, create_three_way_with};
use gocompat::pflag::{Flag, FlagType};
use trace::{ObjectResult, PatchType};

pub(crate) use crate::options::print_result;

pub(crate) const FLAGS: &[Flag] = &[
    ("all", ' ', FlagType::Bool),
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("applyset", ' ', FlagType::NotModelled),
    ("cascade", ' ', FlagType::Optional("background")),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("force", ' ', FlagType::Bool),
    ("force-conflicts", ' ', FlagType::Bool),
    ("grace-period", ' ', FlagType::Int),
    ("kustomize", 'k', FlagType::String),
    ("openapi-patch", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("overwrite", ' ', FlagType::Bool),
    ("prune", ' ', FlagType::Bool),
    ("prune-allowlist", ' ', FlagType::String),
    ("record", ' ', FlagType::Bool),
    ("recursive", 'R', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("server-side", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("subresource", ' ', FlagType::String),
    ("template", ' ', FlagType::String),
    ("timeout", ' ', FlagType::Duration),
    ("validate", ' ', FlagType::Optional("strict")),
    ("wait", ' ', FlagType::Bool),
];

const MANAGER: &str = "kubectl-client-side-apply";
/// Patch retries after a conflict: in total, and without back-off.
const RETRIES: u32 = 5;
const RETRIES_BEFORE_BACKOFF: u32 = 1;

/// Options shared by all objects of an invocation.
pub(super) struct Apply<'a> {
    pub(super) call: &'a Call,
    form: Option<ObjectPrinter>,
    pub(super) dry: DryRun,
    pub(super) validation: &'static str,
}

pub(crate) async fn apply(call: &Call) -> RunResult {
    let flags = &call.flags;
    if !flags.args.is_empty() {
        return Err(call.usage(format!("Unexpected args: [{}]", flags.args.join(" "))));
    }
    let a = Apply {
        dry: call.dry_run_mode().await?,
        validation: call.validation()?,
        form: ObjectPrinter::of_objects(call)?,
        call,
    };
    if flags.get("filename").is_none() && flags.get("kustomize").is_none() {
        return Err(ExitError::error("must specify one of -f and -k"));
    }
    call.http.usable()?;
    check(call, a.dry)?;
    if flags.on("prune") {
        // Reject invalid flags before applying anything.
        prune::allowed(&call.comma_list("prune-allowlist"))?;
    }
    let mut builder = Builder::of(call);
    builder.all = false;
    builder.validate = true;
    if !flags.on("server-side") {
        builder.subresource.clear();
    }
    let found = match builder.find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    let mut errors = Vec::new();
    let mut infos = Vec::new();
    for i in found {
        match i {
            Ok(i) => infos.push(i),
            Err(p) => errors.push(p),
        }
    }
    if infos.is_empty() && errors.is_empty() {
        return Err(ExitError::error("no objects passed to apply"));
    }
    for info in &mut infos {
        match a.one(info).await {
            Ok(()) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    if errors.is_empty() && flags.on("prune") {
        errors.extend(a.prune(&infos).await.err());
    }
    if !errors.is_empty() {
        return done(errors);
    }
    if let Some(form) = a.form.as_ref().filter(|f| !f.is_name()) {
        let text = if let [one] = infos.as_slice() {
            form.try_text(&one.object, "")
        } else {
            let mut list = Json::obj();
            list.set_at("apiVersion", "v1");
            list.set_at("kind", "List");
            list.set_at("metadata", Json::obj());
            list.set_at("items", infos.into_iter().map(|i| i.object).collect::<Vec<_>>());
            form.try_text(&list, "")
        };
        call.show(text).await?;
    }
    Ok(0)
}

/// Rejects conflicting and unsupported flags.
fn check(call: &Call, dry: DryRun) -> Result<(), ExitError> {
    let on = |f: &str| call.flags.on(f);
    let selector = call.flags.get("selector").is_some_and(|s| !s.is_empty());
    let refuse = |text: &str| Err(ExitError::error(text));
    if on("force-conflicts") && !on("server-side") {
        return refuse("--force-conflicts only works with --server-side");
    }
    if dry == DryRun::Client && on("server-side") {
        return refuse(
            "--dry-run=client doesn't work with --server-side (did you mean --dry-run=server instead?)",
        );
    }
    if on("server-side") && on("force") {
        return refuse("--force cannot be used with --server-side");
    }
    if dry == DryRun::Server && on("force") {
        return refuse("--dry-run=server cannot be used with --force");
    }
    if on("all") && selector {
        return refuse("cannot set --all and --selector at the same time");
    }
    if on("prune") {
        if on("force") {
            return refuse("--force cannot be used with --prune");
        }
        if !on("all") && !selector {
            return refuse(
                "all resources selected for prune without explicitly passing --all. To prune all resources, pass the --all \
                 flag. If you did not mean to prune all resources, specify a label selector",
            );
        }
        if on("server-side") {
            return refuse(
                "--prune is in alpha and doesn't currently work on objects created by server-side apply",
            );
        }
    }
    if call.flags.get("subresource").is_some_and(|s| !s.is_empty()) && !on("server-side") {
        return refuse("--subresource can only be specified for --server-side");
    }
    Ok(())
}

fn without_nulls(v: &mut Json) {
    match v {
        Json::Obj(m) => {
            m.retain(|_, v| !v.is_null());
            m.values_mut().for_each(without_nulls);
        }
        Json::Arr(a) => a.iter_mut().for_each(without_nulls),
        _ => {}
    }
}

/// A patch and its content type.
type ComputedPatch = Result<(Json, &'static str), KubectlError>;

impl Apply<'_> {
    async fn one(&self, info: &mut Info) -> Result<(), KubectlError> {
        let generate = info.object.str_at("metadata.generateName");
        if info.name.is_empty() && !generate.is_empty() {
            return Err(KubectlError::text(format!("from {generate}: cannot use generate name with apply")));
        }
        self.call.record(&mut info.object);
        if self.call.flags.on("server-side") {
            return self.on_server(info).await;
        }
        let wanted = modified(&info.object, true);
        let live = match self.call.get_object(info).await {
            Ok(live) => live,
            Err(p) if p.is(StatusReason::NotFound) => return self.create(info, wanted).await,
            Err(p @ KubectlError::Closed(_)) => return Err(p),
            Err(p) => {
                let what =
                    format!("retrieving current configuration of:\n{}\nfrom server for:", info.describe());
                return Err(p.sourced(&what, &info.source));
            }
        };
        if last_applied(&live).is_none() {
            let text = format!(
                "Warning: resource {}/{} is missing the {LAST_APPLIED} annotation which is required by kubectl \
                 apply. kubectl apply should only be used on resources created declaratively by either kubectl create \
                 --save-config or kubectl apply. The missing annotation will be patched automatically.",
                info.resource.resource, info.name
            );
            self.call.note(text).await?;
        }
        let (patch, patched) = self.patch(info, live, &wanted).await;
        let unchanged = patch.as_obj().is_some_and(|p| p.is_empty());
        info.object = patched.map_err(|p| {
            let text = if patch.is_null() { String::new() } else { patch.to_text() };
            p.sourced(&format!("applying patch:\n{text}\nto:\n{}\nfor:", info.describe()), &info.source)
        })?;
        self.warn_if_deleting(info).await?;
        let result = if unchanged {
            (ObjectResult::Unchanged, "unchanged")
        } else {
            (ObjectResult::Updated, "configured")
        };
        self.print_result(info, result).await
    }

    pub(super) async fn warn_if_deleting(&self, info: &Info) -> Result<(), KubectlError> {
        if !info.object.str_at("metadata.deletionTimestamp").is_empty() {
            let text = format!(
                "Warning: Detected changes to resource {} which is currently being deleted.",
                info.name
            );
            self.call.note(text).await?;
        }
        Ok(())
    }

    pub(super) async fn print_result(
        &self,
        info: &Info,
        result: (ObjectResult, &str),
    ) -> Result<(), KubectlError> {
        match &self.form {
            // The objects are printed together at the end.
            Some(f) if !f.is_name() => {
                self.call.note_result(&info.resource, &info.object, result.0);
                Ok(())
            }
            f => self.call.report(f.as_ref(), &info.resource, &info.object, result, self.dry).await,
        }
    }

    async fn create(&self, info: &mut Info, mut wanted: Json) -> Result<(), KubectlError> {
        without_nulls(&mut wanted);
        info.object = wanted;
        if self.dry != DryRun::Client {
            let q = self.call.write_query(MANAGER, self.validation, self.dry);
            let to = info.collection(&q);
            let made =
                self.call.http.put("POST", &to, "application/json", &info.object, &info.text, info).await;
            info.object = made.map_err(|p| p.sourced("creating", &info.source))?;
        }
        self.print_result(info, (ObjectResult::Created, "created")).await
    }

    /// Computes the patch against the live object, with upstream's fallbacks and warnings.
    async fn compute(&self, info: &Info, live: &Json, wanted: &Json) -> ComputedPatch {
        let gvk = info.resource.gvk();
        let built_in = catalog::by_gvr(&info.resource.gvr()).is_some();
        let content =
            if built_in { "application/strategic-merge-patch+json" } else { "application/merge-patch+json" };
        let text = last_applied(live).unwrap_or("");
        let original = match text {
            "" => Ok(Json::Null),
            t => Json::parse(t.as_bytes()).map_err(|_| "invalid JSON document".to_owned()),
        };
        let overwrite = self.call.flags.bool_or("overwrite", true);
        let rules = |r: Rules| match &original {
            Ok(o) => create_three_way_with(&gvk, o, wanted, live, r, overwrite).map_err(|e| e.to_string()),
            Err(e) => Err(e.clone()),
        };
        if built_in {
            match rules(Rules::OpenApiV3) {
                Ok(p) => return Ok((p, content)),
                Err(e) => {
                    for from in ["openapi v3 spec", "openapi spec"] {
                        let text = format!("warning: error calculating patch from {from}: {e}");
                        self.call.note(text).await?;
                    }
                }
            }
        }
        rules(Rules::GoStructs).map(|p| (p, content)).map_err(|e| {
            KubectlError::text(format!(
                "creating patch with:\noriginal:\n{text}\nmodified:\n{}\n\ncurrent:\n{}\n\nfor: {e}",
                wanted.to_text(),
                live.to_text()
            ))
        })
    }

    /// Patches the object, retrying on conflict. Returns the patch (null if none) and the result.
    async fn patch(&self, info: &Info, mut live: Json, wanted: &Json) -> (Json, Result<Json, KubectlError>) {
        let mut attempt = 0;
        loop {
            let (patch, content) = match self.compute(info, &live, wanted).await {
                Ok(p) => p,
                Err(p) => return (Json::Null, Err(p.sourced("patching", &info.source))),
            };
            let kind = if content.contains("strategic") { PatchType::Strategic } else { PatchType::Merge };
            self.call.http.record_merge(wanted, &patch, kind);
            if patch.as_obj().is_some_and(|p| p.is_empty()) {
                return (patch, Ok(live));
            }
            if self.dry == DryRun::Client {
                let patched = local(info, &live, &patch, content);
                return (patch, patched);
            }
            let q = self.call.write_query(MANAGER, self.validation, self.dry);
            let to = info.target(&q);
            match self.call.http.put("PATCH", &to, content, &patch, &info.text, info).await {
                Ok(new) => return (patch, Ok(new)),
                Err(p) if p.is(StatusReason::Conflict) && attempt < RETRIES => {
                    attempt += 1;
                    if attempt > RETRIES_BEFORE_BACKOFF {
                        self.call.cmd.sim().sleep(sim::Duration::from_secs(1)).await;
                    }
                    live = match self.call.get_object(info).await {
                        Ok(l) => l,
                        Err(p) => return (Json::Null, Err(p)),
                    };
                }
                Err(p)
                    if (p.is(StatusReason::Conflict) || p.is(StatusReason::Invalid))
                        && self.call.flags.on("force") =>
                {
                    return (wanted.clone(), self.again(info, &live, wanted).await);
                }
                Err(p) => return (patch, Err(p.sourced("patching", &info.source))),
            }
        }
    }

    /// Deletes and recreates the object for `--force`.
    async fn again(&self, info: &Info, live: &Json, wanted: &Json) -> Result<Json, KubectlError> {
        let mut options = Json::obj();
        options.set_at("propagationPolicy", "Background");
        let http = &self.call.http;
        let grace = self.call.flags.int("grace-period").filter(|g| *g >= 0).unwrap_or(0);
        options.set_at("gracePeriodSeconds", grace);
        http.put("DELETE", &info.target(&[]), "application/json", &options, &info.text, info).await?;
        loop {
            match self.call.get_plain(info).await {
                Err(p) if p.is(StatusReason::NotFound) => break,
                Err(p) => return Err(p),
                Ok(_) => self.call.cmd.sim().sleep(sim::Duration::from_secs(1)).await,
            }
        }
        let q = self.call.write_query(MANAGER, self.validation, self.dry);
        let to = info.collection(&q);
        let made = http.put("POST", &to, "application/json", wanted, &info.text, info).await;
        let Err(first) = made else { return made };
        match http.put("POST", &to, "application/json", live, "", info).await {
            Ok(_) => Err(first),
            Err(second) => Err(KubectlError::text(format!(
                "An error occurred force-replacing the existing object with the newly provided one:\n\n{}.\n\nAdditionally, \
                 an error occurred attempting to restore the original object:\n\n{}",
                first.message(),
                second.message()
            ))),
        }
    }
}

/// Returns the result of a server-side dry run of the apply.
pub(crate) async fn dry_run_apply(
    call: &Call,
    info: &Info,
    live: Option<Json>,
) -> Result<Json, KubectlError> {
    let a = Apply { call, form: None, dry: DryRun::Server, validation: "" };
    if call.flags.on("server-side") {
        return a.send_apply_patch(info).await;
    }
    match live {
        Some(live) => {
            let mut wanted = modified(&info.object, false);
            if wanted.at("metadata.annotations").is_none_or(Json::is_null) {
                wanted.set_at("metadata.annotations", Json::obj());
            }
            a.patch(info, live, &wanted).await.1
        }
        None => {
            let to = info.collection(&call.write_query(MANAGER, "", DryRun::Server));
            call.http.put("POST", &to, "application/json", &info.object, &info.text, info).await
        }
    }
}

/// Applies a patch locally.
pub(crate) fn local(info: &Info, live: &Json, patch: &Json, content: &str) -> Result<Json, KubectlError> {
    let kind = match content {
        "application/json-patch+json" => apimachinery::patch::PatchType::Json,
        "application/merge-patch+json" => apimachinery::patch::PatchType::Merge,
        _ => apimachinery::patch::PatchType::Strategic,
    };
    apimachinery::patch::apply(kind, &info.resource.gvk(), live, patch)
        .map_err(|e| KubectlError::text(format!("applying patch locally: {e}")))
}

pub(crate) const VIEW_FLAGS: &[Flag] = &[
    ("all", ' ', FlagType::Bool),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("output", 'o', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("selector", 'l', FlagType::String),
];

/// `kubectl apply view-last-applied`
pub(crate) async fn view(call: &Call) -> RunResult {
    let output = call.flags.get("output").unwrap_or("yaml");
    if output != "yaml" && output != "json" {
        return Err(call.usage(format!(
            "Unexpected -o output mode: {output}, the flag 'output' must be one of yaml|json"
        )));
    }
    let found = match Builder::of(call).find(call).await {
        Ok(f) => f,
        Err(errors) => return done(errors),
    };
    for info in call.objects(found.infos, true).await {
        let info = info?;
        let Some(text) = last_applied(&info.object) else { continue };
        let object = Json::parse(text.as_bytes()).map_err(|e| ExitError::error(e.message))?;
        let text = if output == "yaml" {
            apimachinery::yaml::from_json(&object)
        } else {
            format!("{}\n", object.pretty("  "))
        };
        call.cmd.out(text).await?;
    }
    Ok(0)
}

pub(crate) const SET_FLAGS: &[Flag] = &[
    ("create-annotation", ' ', FlagType::Bool),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("filename", 'f', FlagType::String),
    ("output", 'o', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
];

/// `kubectl apply set-last-applied`
pub(crate) async fn set(call: &Call) -> RunResult {
    let (dry, form) = (call.dry_run_mode().await?, ObjectPrinter::of_objects(call)?);
    let found = match Builder::of(call).find(call).await {
        Ok(f) => f,
        Err(errors) => return done(errors),
    };
    for info in found.infos {
        let mut info = info?;
        let text = format!("{}\n", modified(&info.object, false).to_text());
        let live = call.get_object(&info).await?;
        let before = last_applied(&live);
        if before.is_none() && !call.flags.on("create-annotation") {
            return Err(ExitError::error(format!(
                "no last-applied-configuration annotation found on resource: {}, to create the annotation, run the command \
                 with --create-annotation",
                info.name
            )));
        }
        if before.is_some_and(|b| b.trim_end() == text.trim_end()) {
            call.note_result(&info.resource, &live, ObjectResult::Unchanged);
            call.line(format!("set-last-applied {}: no changes required.", info.name)).await?;
            continue;
        }
        let mut patch = Json::obj();
        patch.set_at("metadata.annotations", Json::from_iter([(LAST_APPLIED, Json::from(text))]));
        info.object = live;
        if dry != DryRun::Client {
            let dry_run = if dry == DryRun::Server { "All" } else { "" };
            let to = info.target(&[("dryRun", dry_run)]);
            let content = "application/merge-patch+json";
            info.object = call.http.put("PATCH", &to, content, &patch, &info.text, &info).await?;
        }
        call.report(form.as_ref(), &info.resource, &info.object, (ObjectResult::Updated, "configured"), dry)
            .await?;
    }
    Ok(0)
}
