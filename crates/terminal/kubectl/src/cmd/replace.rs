//! `kubectl replace`.

use super::create::send_raw;
use super::delete::Delete;
use crate::errors::{KubectlError, done};
use crate::options::{DryRun, last_applied, with_last_applied};
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use trace::ObjectResult;

pub(crate) const REPLACE: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("cascade", ' ', FlagType::Optional("background")),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("force", ' ', FlagType::Bool),
    ("grace-period", ' ', FlagType::Int),
    ("kustomize", 'k', FlagType::String),
    ("output", 'o', FlagType::String),
    ("raw", ' ', FlagType::String),
    ("record", ' ', FlagType::Bool),
    ("recursive", 'R', FlagType::Bool),
    ("save-config", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("subresource", ' ', FlagType::String),
    ("template", ' ', FlagType::String),
    ("timeout", ' ', FlagType::Duration),
    ("validate", ' ', FlagType::Optional("strict")),
    ("wait", ' ', FlagType::Bool),
];

/// `kubectl replace`
pub(crate) async fn replace(call: &Call) -> RunResult {
    let flags = &call.flags;
    let (dry, validation) = (call.dry_run_mode().await?, call.validation()?);
    let form = ObjectPrinter::of_objects(call)?;
    if flags.get("filename").is_none() && flags.get("kustomize").is_none() {
        return Err(ExitError::error("must specify one of -f and -k"));
    }
    let force = flags.on("force");
    if flags.int("grace-period").is_some_and(|g| g >= 0) && !force {
        return Err(ExitError::error("--grace-period must have --force specified"));
    }
    if flags.get("timeout").is_some() && !force {
        return Err(ExitError::error("--timeout must have --force specified"));
    }
    if force && dry != DryRun::None {
        return Err(ExitError::error("--dry-run can not be used when --force is set"));
    }
    if let Some(raw) = flags.get("raw").filter(|r| !r.is_empty()) {
        return send_raw(call, "PUT", raw).await;
    }
    call.http.usable()?;
    let mut builder = Builder::of(call);
    builder.validate = true;
    // Upstream accepts arguments only with --force.
    builder.args.clear();
    let found = match builder.find(call).await {
        Ok(f) => f,
        Err(errors) => return done(errors),
    };
    if force {
        return again(call, found.infos, form.as_ref(), validation).await;
    }
    let mut errors = Vec::new();
    for info in found.infos {
        let replaced = match info {
            Ok(i) => put(call, i, form.as_ref(), dry, validation).await,
            Err(p) => Err(p),
        };
        match replaced {
            Ok(()) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}

/// Updates the last-applied annotation if it is requested or already present.
fn annotated(call: &Call, object: &Json) -> Json {
    if call.flags.on("save-config") || last_applied(object).is_some() {
        with_last_applied(object)
    } else {
        object.clone()
    }
}

async fn put(
    call: &Call,
    mut info: Info,
    form: Option<&ObjectPrinter>,
    dry: DryRun,
    validation: &str,
) -> Result<(), KubectlError> {
    info.object = annotated(call, &info.object);
    call.record(&mut info.object);
    if dry != DryRun::Client {
        if let Some(p) = crate::resource::builder::bad_name(&info.name) {
            return Err(p.sourced("replacing", &info.source));
        }
        // Without a resourceVersion, use the live one. The server reports a missing object.
        if info.object.str_at("metadata.resourceVersion").is_empty()
            && let Ok(live) = call.http.get(&info.target(&[])).await?
        {
            info.object.set_at("metadata.resourceVersion", live.str_at("metadata.resourceVersion"));
        }
        let to = info.target(&call.write_query("kubectl-replace", validation, dry));
        let new = call.http.put("PUT", &to, "application/json", &info.object, &info.text, &info).await;
        info.object = new.map_err(|p| p.sourced("replacing", &info.source))?;
    }
    call.report(form, &info.resource, &info.object, (ObjectResult::Updated, "replaced"), dry).await
}

/// Implements `--force`: deletes the objects, waits for their removal and recreates them.
async fn again(
    call: &Call,
    infos: Vec<Result<Info, KubectlError>>,
    form: Option<&ObjectPrinter>,
    validation: &str,
) -> RunResult {
    let mut d = Delete::of(call).await?;
    d.ignore_not_found = true;
    // --force does not change the default grace period.
    d.grace = call.flags.int("grace-period").filter(|g| *g >= 0).map(|g| g.max(1));
    d.wait = true;
    d.quiet = form.is_some_and(|f| !f.is_name());
    let found = crate::resource::builder::Found {
        infos: infos.clone(),
        ..crate::resource::builder::Found::default()
    };
    d.all(call, found).await?;
    let mut errors = Vec::new();
    for info in infos {
        let mut info = info?;
        info.object = annotated(call, &info.object);
        call.record(&mut info.object);
        let to = info.collection(&call.write_query("kubectl-replace", validation, DryRun::None));
        match call.http.put("POST", &to, "application/json", &info.object, &info.text, &info).await {
            Ok(o) => {
                call.report(form, &info.resource, &o, (ObjectResult::Created, "replaced"), DryRun::None)
                    .await?;
            }
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}
