//! `kubectl patch` and `kubectl replace`.

use super::apply::local;
use super::builder::{Builder, Info};
use super::create::send_raw;
use super::delete::Delete;
use super::errors::{Problem, done};
use super::flags::{Spec, Takes};
use super::form::Form;
use super::options::{DryRun, last_applied, shown, with_last_applied};
use super::{Call, Done, Fail};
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

/// `kubectl patch`
pub(crate) async fn patch(call: &Call) -> Done {
    let flags = &call.flags;
    let dry = call.dry_run_mode().await?;
    let text = flags.get("patch").unwrap_or("");
    let file = flags.get("patch-file").unwrap_or("");
    if !text.is_empty() && !file.is_empty() {
        return Err(Fail::error("cannot specify --patch and --patch-file together"));
    }
    if text.is_empty() && file.is_empty() {
        return Err(Fail::error("must specify --patch or --patch-file containing the contents of the patch"));
    }
    let here = flags.on("local");
    if here && !flags.args.is_empty() {
        return Err(Fail::error("cannot specify --local and server resources"));
    }
    let content = match flags.get("type").map_or("strategic".into(), str::to_lowercase).as_str() {
        "strategic" | "" => "application/strategic-merge-patch+json",
        "merge" => "application/merge-patch+json",
        "json" => "application/json-patch+json",
        _ => {
            let t = flags.get("type").unwrap_or("");
            return Err(Fail::error(format!(
                "--type must be one of [json merge strategic], not {}",
                go_quote(t)
            )));
        }
    };
    let data = if file.is_empty() {
        text.to_owned()
    } else {
        let read = call.read_data(file).await;
        let read = read.map_err(|e| Fail::error(format!("unable to read patch file: open {file}: {e}")))?;
        String::from_utf8_lossy(&read).into_owned()
    };
    // A text that is JSON to its first byte is sent as it is; whether it is a patch is for the server to say.
    let body = if data.trim_start().starts_with('{') {
        Json::parse(data.as_bytes()).ok()
    } else {
        let json = apimachinery::yaml::to_json(data.as_bytes())
            .map_err(|e| Fail::error(format!("unable to parse {}: {}", go_quote(text), e.message)))?;
        Some(json)
    };
    let form = Form::of_objects(call)?;
    let found = match Builder::of(call).find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    if found.is_empty() {
        return Err(Fail::error("no objects passed to patch"));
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
            Err(p @ Problem::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}

async fn one(
    call: &Call,
    info: Info,
    form: Option<&Form>,
    content: &str,
    body: Option<&Json>,
    data: &str,
    (dry, here): (DryRun, bool),
) -> Result<(), Problem> {
    let new = if here {
        let body = body.ok_or_else(|| Problem::text("unexpected end of JSON input"))?;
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
                return Err(Problem::text(format!(
                    "{content} is not supported by {}: {}",
                    info.resource.gvk(),
                    p.message()
                )));
            }
            Err(p) => return Err(p),
        }
    };
    let new = if dry == DryRun::None && !here {
        call.record_there(&info, "kubectl-patch", new).await?
    } else {
        new
    };
    let what = if info.object == new { "patched (no change)" } else { "patched" };
    // The original's printer forgets that it was a dry run.
    call.print(form, &new, &shown(&info, &new), what, DryRun::None).await
}

pub(crate) const REPLACE: &[Spec] = &[
    ("allow-missing-template-keys", ' ', Takes::Switch),
    ("cascade", ' ', Takes::Default("background")),
    ("dry-run", ' ', Takes::Default("unchanged")),
    ("field-manager", ' ', Takes::Value),
    ("filename", 'f', Takes::Value),
    ("force", ' ', Takes::Switch),
    ("grace-period", ' ', Takes::Int),
    ("kustomize", 'k', Takes::Value),
    ("output", 'o', Takes::Value),
    ("raw", ' ', Takes::Value),
    ("record", ' ', Takes::Switch),
    ("recursive", 'R', Takes::Switch),
    ("save-config", ' ', Takes::Switch),
    ("show-managed-fields", ' ', Takes::Switch),
    ("subresource", ' ', Takes::Value),
    ("template", ' ', Takes::Value),
    ("timeout", ' ', Takes::Duration),
    ("validate", ' ', Takes::Default("strict")),
    ("wait", ' ', Takes::Switch),
];

/// `kubectl replace`
pub(crate) async fn replace(call: &Call) -> Done {
    let flags = &call.flags;
    let (dry, validation) = (call.dry_run_mode().await?, call.validation()?);
    let form = Form::of_objects(call)?;
    if flags.get("filename").is_none() && flags.get("kustomize").is_none() {
        return Err(Fail::error("must specify one of -f and -k"));
    }
    let force = flags.on("force");
    if flags.int("grace-period").is_some_and(|g| g >= 0) && !force {
        return Err(Fail::error("--grace-period must have --force specified"));
    }
    if flags.get("timeout").is_some() && !force {
        return Err(Fail::error("--timeout must have --force specified"));
    }
    if force && dry != DryRun::None {
        return Err(Fail::error("--dry-run can not be used when --force is set"));
    }
    if let Some(raw) = flags.get("raw").filter(|r| !r.is_empty()) {
        return send_raw(call, "PUT", raw).await;
    }
    call.http.usable()?;
    let mut builder = Builder::of(call);
    builder.validate = true;
    // The original takes arguments only with --force.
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
            Err(p @ Problem::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}

/// The annotation is written anew where asked for, or where it is.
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
    form: Option<&Form>,
    dry: DryRun,
    validation: &str,
) -> Result<(), Problem> {
    info.object = annotated(call, &info.object);
    call.record(&mut info.object);
    if dry != DryRun::Client {
        if let Some(p) = super::builder::bad_name(&info.name) {
            return Err(p.sourced("replacing", &info.source));
        }
        // Without a version it replaces what is there now; what is not there is the server's to say.
        if info.object.str_at("metadata.resourceVersion").is_empty()
            && let Ok(live) = call.http.get(&info.target(&[])).await?
        {
            info.object.set_at("metadata.resourceVersion", live.str_at("metadata.resourceVersion"));
        }
        let to = info.target(&call.write_query("kubectl-replace", validation, dry));
        let new = call.http.put("PUT", &to, "application/json", &info.object, &info.text, &info).await;
        info.object = new.map_err(|p| p.sourced("replacing", &info.source))?;
    }
    let name = shown(&info, &info.object);
    call.print(form, &info.object, &name, "replaced", dry).await
}

/// `--force`: deletes all, waits until they are gone, creates all.
async fn again(
    call: &Call,
    infos: Vec<Result<Info, Problem>>,
    form: Option<&Form>,
    validation: &str,
) -> Done {
    let mut d = Delete::of(call).await?;
    d.ignore_not_found = true;
    // Unless told otherwise the objects end as gracefully as they would without --force.
    d.grace = call.flags.int("grace-period").filter(|g| *g >= 0).map(|g| g.max(1));
    d.wait = true;
    d.quiet = form.is_some_and(|f| !f.is_name());
    let found = super::builder::Found { infos: infos.clone(), ..super::builder::Found::default() };
    d.all(call, found).await?;
    let mut errors = Vec::new();
    for info in infos {
        let mut info = info?;
        info.object = annotated(call, &info.object);
        call.record(&mut info.object);
        let to = info.collection(&call.write_query("kubectl-replace", validation, DryRun::None));
        match call.http.put("POST", &to, "application/json", &info.object, &info.text, &info).await {
            Ok(o) => {
                let name = shown(&info, &o);
                call.print(form, &o, &name, "replaced", DryRun::None).await?;
            }
            Err(p) => errors.push(p),
        }
    }
    done(errors)
}
