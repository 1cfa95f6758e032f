//! `kubectl patch`.

use super::apply::local;
use crate::errors::{KubectlError, done};
use crate::flags::{Spec, Takes};
use crate::options::{DryRun, shown};
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::{Json, go_quote};

pub(crate) const PATCH: &[Spec] = &[
    ("allow-missing-template-keys", ' ', Takes::Switch),
    ("dry-run", ' ', Takes::Default("unchanged")),
    ("field-manager", ' ', Takes::Value),
    ("filename", 'f', Takes::Value),
    ("kustomize", 'k', Takes::Value),
    ("local", ' ', Takes::Switch),
    ("output", 'o', Takes::Value),
    ("patch", 'p', Takes::Value),
    ("patch-file", ' ', Takes::Value),
    ("record", ' ', Takes::Switch),
    ("recursive", 'R', Takes::Switch),
    ("show-managed-fields", ' ', Takes::Switch),
    ("subresource", ' ', Takes::Value),
    ("template", ' ', Takes::Value),
    ("type", ' ', Takes::Value),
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
                go_quote(t)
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
            .map_err(|e| ExitError::error(format!("unable to parse {}: {}", go_quote(text), e.message)))?;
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
            Err(p) if p.is("UnsupportedMediaType") => {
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
    let what = if info.object == new { "patched (no change)" } else { "patched" };
    // Upstream omits the dry-run suffix here.
    call.print(form, &new, &shown(&info, &new), what, DryRun::None).await
}
