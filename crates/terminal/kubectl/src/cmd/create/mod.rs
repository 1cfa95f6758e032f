//! `kubectl create -f`.

pub(crate) mod configmap;
pub(crate) mod cronjob;
pub(crate) mod data_sources;
pub(crate) mod deployment;
pub(crate) mod generator;
pub(crate) mod ingress;
pub(crate) mod job;
pub(crate) mod namespace;
pub(crate) mod pdb;
pub(crate) mod priorityclass;
pub(crate) mod quota;
pub(crate) mod role;
pub(crate) mod rolebinding;
pub(crate) mod secret;
pub(crate) mod service;
pub(crate) mod serviceaccount;
pub(crate) mod token;

use super::get::check_raw;
use crate::errors::{KubectlError, done};
use crate::options::{DryRun, with_last_applied};
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};
use trace::ObjectResult;
use wire::http::Request;

pub(crate) const FLAGS: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("edit", ' ', FlagType::Bool),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("output", 'o', FlagType::String),
    ("raw", ' ', FlagType::String),
    ("record", ' ', FlagType::Bool),
    ("recursive", 'R', FlagType::Bool),
    ("save-config", ' ', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
    ("validate", ' ', FlagType::Optional("strict")),
    ("windows-line-endings", ' ', FlagType::NotModelledBool),
];

pub(crate) async fn create(call: &Call) -> RunResult {
    let flags = &call.flags;
    if flags.get("filename").is_none() && flags.get("kustomize").is_none() && flags.args.is_empty() {
        return Err(ExitError::error("must specify one of -f and -k"));
    }
    if !flags.args.is_empty() {
        return Err(call.usage(format!("Unexpected args: [{}]", flags.args.join(" "))));
    }
    let (dry, validation) = (call.dry_run_mode().await?, call.validation()?);
    let form = ObjectPrinter::of_objects(call)?;
    if let Some(raw) = flags.get("raw").filter(|r| !r.is_empty()) {
        return send_raw(call, "POST", raw).await;
    }
    call.http.usable()?;
    if flags.on("edit") {
        return super::edit::before_create(call).await;
    }
    let mut builder = Builder::of(call);
    builder.validate = true;
    let found = match builder.find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    if found.is_empty() {
        return Err(ExitError::error("no objects passed to create"));
    }
    let mut errors = Vec::new();
    for info in found {
        let made = match info {
            Ok(i) => one(call, i, form.as_ref(), dry, validation).await,
            Err(p) => Err(p),
        };
        match made {
            Ok(()) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}

async fn one(
    call: &Call,
    mut info: Info,
    form: Option<&ObjectPrinter>,
    dry: DryRun,
    validation: &str,
) -> Result<(), KubectlError> {
    if call.flags.on("save-config") {
        info.object = with_last_applied(&info.object);
    }
    call.record(&mut info.object);
    if dry != DryRun::Client {
        let to = info.collection(&call.write_query("kubectl-create", validation, dry));
        let made = call.http.put("POST", &to, "application/json", &info.object, &info.text, &info).await;
        info.object = made.map_err(|p| p.sourced("creating", &info.source))?;
    }
    call.report(form, &info.resource, &info.object, (ObjectResult::Created, "created"), dry).await
}

/// Sends a request to the `--raw` path, with the body from `-f`.
pub(crate) async fn send_raw(call: &Call, method: &str, raw: &str) -> RunResult {
    check_raw(raw, call.flags.get("output").unwrap_or(""), false)?;
    let files = call.flags.all("filename");
    let mut req = Request::new(method, raw)
        .with_header("Accept", "application/json, */*")
        .with_header("Content-Type", "application/json");
    if let Some(f) = files.first() {
        if files.len() > 1 {
            return Err(ExitError::error("--raw can only use a single local file or stdin"));
        }
        if f.starts_with("http://") || f.starts_with("https://") {
            return Err(ExitError::error("--raw cannot read from a url"));
        }
        let data = call.read_data(f).await.map_err(|e| ExitError::error(format!("open {f}: {e}")))?;
        req = req.with_body(data);
    }
    let body = call.http.raw(req).await?;
    call.cmd.out(body).await?;
    Ok(0)
}
