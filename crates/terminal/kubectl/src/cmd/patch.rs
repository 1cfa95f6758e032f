//! `kubectl patch`.

use super::apply::local;
use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use trace::ObjectResult;

pub(crate) const PATCH: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("local", ' ', FlagType::Bool),
    ("output", 'o', FlagType::String),
    ("patch", 'p', FlagType::String),
    ("patch-file", ' ', FlagType::String),
    ("record", ' ', FlagType::Bool),
    ("recursive", 'R', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("subresource", ' ', FlagType::String),
    ("template", ' ', FlagType::String),
    ("type", ' ', FlagType::String),
];

pub(crate) async fn patch(call: &Call) -> RunResult {
    let flags = &call.flags;
    let dry = call.dry_run_mode().await?;
    let text = flags.get("patch").unwrap_or("");
    let file = flags.get("patch-file").unwrap_or("");
    if !text.is_empty() && !file.is_empty() {
        return Err(ExitError::error("cannot specify --patch and --patch-file together"));
    }
    if text.is_empty() && file.is_empty() {
        return Err(ExitError::error(
            "must specify --patch or --patch-file containing the contents of the patch",
        ));
    }
    let here = flags.on("local");
    if here && !flags.args.is_empty() {
        return Err(ExitError::error("cannot specify --local and server resources"));
    }
    let content = match flags.get("type").map_or("strategic".into(), str::to_lowercase).as_str() {
        "strategic" | "" => "application/strategic-merge-patch+json",
        "merge" => "application/merge-patch+json",
        "json" => "application/json-patch+json",
        _ => {
            let t = flags.get("type").unwrap_or("");
            return Err(ExitError::error(format!(
                "--type must be one of [json merge strategic], not {}",
                quote(t)
            )));
        }
    };
    let data = if file.is_empty() {
        text.to_owned()
    } else {
        let read = call.read_data(file).await;
        let read =
            read.map_err(|e| ExitError::error(format!("unable to read patch file: open {file}: {e}")))?;
        String::from_utf8_lossy(&read).into_owned()
    };
    // Text that starts like JSON is sent unchanged; the server validates it.
    let body = if data.trim_start().starts_with('{') {
        Json::parse(data.as_bytes()).ok()
    } else {
        let json = apimachinery::yaml::to_json(data.as_bytes())
            .map_err(|e| ExitError::error(format!("unable to parse {}: {}", quote(text), e.message)))?;
        Some(json)
    };
    let form = ObjectPrinter::of_objects(call)?;
    let found = match Builder::of(call).find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    if found.is_empty() {
        return Err(ExitError::error("no objects passed to patch"));
    }
    let mut errors = Vec::new();
    let infos = if here { found } else { call.objects(found, false).await };
    for info in infos {
        let patched = match info {
            Err(p) => Err(p),
            Ok(i) => {
                let local = here || dry == DryRun::Client;
                one(call, i, form.as_ref(), content, body.as_ref(), &data, (dry, local)).await
            }
        };
        match patched {
            Ok(()) => {}
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}

async fn one(
    call: &Call,
    info: Info,
    form: Option<&ObjectPrinter>,
    content: &str,
    body: Option<&Json>,
    data: &str,
    (dry, here): (DryRun, bool),
) -> Result<(), KubectlError> {
    let new = if here {
        let body = body.ok_or_else(|| KubectlError::text("unexpected end of JSON input"))?;
        local(&info, &info.object, body, content)?
    } else {
        let to = info.target(&call.write_query("kubectl-patch", "", dry));
        let req = wire::http::Request::new("PATCH", to)
            .with_header("Accept", "application/json")
            .with_header("Content-Type", content)
            .with_body(body.map_or(data.as_bytes().to_vec(), Json::to_vec));
        match call.http.call(req, data, Some(&info)).await {
            Ok(new) => new,
            Err(p) if p.is(StatusReason::UnsupportedMediaType) => {
                return Err(KubectlError::text(format!(
                    "{content} is not supported by {}: {}",
                    info.resource.gvk(),
                    p.message()
                )));
            }
            Err(p) => return Err(p),
        }
    };
    let new = if dry == DryRun::None && !here {
        call.record_by_patch(&info, "kubectl-patch", new).await?
    } else {
        new
    };
    let result = match info.object == new {
        true => (ObjectResult::Unchanged, "patched (no change)"),
        false => (ObjectResult::Updated, "patched"),
    };
    // Upstream omits the dry-run suffix here.
    call.report(form, &info.resource, &new, result, DryRun::None).await
}
