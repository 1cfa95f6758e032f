//! `kubectl diff`: compares live objects with a dry-run apply, using `diff` or `$KUBECTL_EXTERNAL_DIFF`.

use super::apply::dry_run_apply;
use crate::errors::{KubectlError, done};
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::errors::StatusReason;
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("concurrency", ' ', FlagType::Int),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("force-conflicts", ' ', FlagType::Bool),
    ("kustomize", 'k', FlagType::String),
    ("prune", ' ', FlagType::NotModelledBool),
    ("prune-allowlist", ' ', FlagType::NotModelled),
    ("recursive", 'R', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("server-side", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("show-secrets", ' ', FlagType::Bool),
];

/// Exits with 1 if there are differences, so error statuses are one higher than usual.
pub(crate) async fn diff(call: &Call) -> RunResult {
    call.add_note(trace::Note::DryRun(trace::DryRun::Server));
    let found = compare(call).await;
    if matches!(found, Ok(1)) {
        call.add_note(trace::Note::Negative(trace::Negative::Differences));
    }
    found
        .map_err(|ExitError(status, text)| ExitError(if text.is_empty() { status } else { status + 1 }, text))
}

async fn compare(call: &Call) -> RunResult {
    let flags = &call.flags;
    if !flags.args.is_empty() {
        return Err(call.usage(format!("Unexpected args: [{}]", flags.args.join(" "))));
    }
    if flags.get("filename").is_none() && flags.get("kustomize").is_none() {
        return Err(ExitError::error("must specify one of -f and -k"));
    }
    if flags.on("force-conflicts") && !flags.on("server-side") {
        return Err(ExitError::error("--force-conflicts only works with --server-side"));
    }
    let number = || call.cmd.sim().rng("kubectl-diff").below(1 << 32);
    let folders = [format!("/tmp/LIVE-{}", number()), format!("/tmp/MERGED-{}", number())];
    let fs = call.cmd.fs();
    for f in &folders {
        fs.mkdir_all(f)
            .map_err(|e| ExitError::error(format!("mkdir {f}: {}", e.to_string().to_lowercase())))?;
    }
    let ended = match all(call, &folders).await {
        Ok(()) => external(call, &folders).await,
        Err(f) => Err(f),
    };
    for f in &folders {
        // Cleanup errors are ignored, as upstream.
        let _ = fs.remove_all(f);
    }
    ended
}

/// Writes the live and merged version of each object.
async fn all(call: &Call, folders: &[String; 2]) -> Result<(), ExitError> {
    let found = match Builder::of(call).find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors).map(drop),
    };
    for info in found {
        let info = info?;
        let live = match call.get_object(&info).await {
            Ok(o) => Some(o),
            Err(p) if p.is(StatusReason::NotFound) => None,
            Err(p) => return Err(p.into()),
        };
        let merged = dry_run_apply(call, &info, live.clone()).await?;
        if live.as_ref().is_some_and(|l| !l.str_at("metadata.deletionTimestamp").is_empty()) {
            let text = format!(
                "Warning: Detected changes to resource {} which is currently being deleted.",
                info.name
            );
            call.note(text).await?;
        }
        let mut sides = [live, Some(merged)];
        if !call.flags.on("show-managed-fields") {
            sides.iter_mut().flatten().for_each(|s| drop(s.remove_at("metadata.managedFields")));
        }
        if info.resource.kind == "Secret" && info.resource.version == "v1" && !call.flags.on("show-secrets") {
            mask(&mut sides);
        }
        let result = match &sides {
            [None, _] => ObjectResult::Created,
            [live, merged] if live == merged => ObjectResult::Unchanged,
            _ => ObjectResult::Updated,
        };
        call.note_result(&info.resource, &info.object, result);
        for (folder, side) in folders.iter().zip(&sides) {
            let text = side.as_ref().map(apimachinery::yaml::from_json).unwrap_or_default();
            let file = format!("{folder}/{}", file_name(&info));
            call.cmd
                .fs()
                .write(&file, text.as_bytes())
                .map_err(|e| ExitError::error(format!("open {file}: {}", e.to_string().to_lowercase())))?;
        }
    }
    Ok(())
}

fn file_name(info: &Info) -> String {
    let r = &info.resource;
    let dot = if r.group.is_empty() { "" } else { "." };
    format!("{}{dot}{}.{}.{}.{}", r.group, r.version, r.kind, info.namespace, info.name)
}

/// Masks a Secret's values while still showing which ones change.
fn mask([live, merged]: &mut [Option<Json>; 2]) {
    let data = |o: &Option<Json>| o.as_ref().and_then(|o| o.get("data")).and_then(Json::as_obj).cloned();
    let (before, after) = (data(live), data(merged));
    let masks = |own: Option<&apimachinery::json::Map>,
                 other: Option<&apimachinery::json::Map>,
                 changed: &str|
     -> Json {
        let one = |(k, v): (&String, &Json)| {
            let differs = other.and_then(|o| o.get(k)).is_some_and(|o| o != v);
            (k.clone(), Json::from(if differs { changed } else { "***" }))
        };
        own.into_iter().flatten().map(one).collect()
    };
    if let (Some(l), true) = (live, before.is_some()) {
        l.set_at("data", masks(before.as_ref(), after.as_ref(), "*** (before)"));
    }
    if let (Some(m), true) = (merged, after.is_some()) {
        m.set_at("data", masks(after.as_ref(), before.as_ref(), "*** (after)"));
    }
}

/// Runs `diff` or `KUBECTL_EXTERNAL_DIFF` on the two directories.
async fn external(call: &Call, folders: &[String; 2]) -> RunResult {
    let mut words: Vec<String> = match call.cmd.env.get("KUBECTL_EXTERNAL_DIFF").filter(|d| !d.is_empty()) {
        None => ["diff", "-u", "-N"].map(str::to_owned).to_vec(),
        Some(own) => {
            let plain = |w: &str| w.chars().all(|c| c.is_ascii_alphanumeric() || c == '-' || c == '=');
            let mut words = own.split(' ');
            let program = words.next().unwrap_or_default().to_owned();
            [program]
                .into_iter()
                .chain(words.filter(|w| !w.is_empty() && plain(w)).map(str::to_owned))
                .collect()
        }
    };
    let program = words.remove(0);
    // Options precede the directories for the default program and follow them for a custom one.
    let own = call.cmd.env.get("KUBECTL_EXTERNAL_DIFF").is_some_and(|d| !d.is_empty());
    let args =
        if own { [folders.as_slice(), &words].concat() } else { [&words, folders.as_slice()].concat() };
    if !call.cmd.exists(&program) {
        return Err(KubectlError::text(format!(
            "failed to run {0}: exec: {0}: executable file not found in $PATH",
            quote(&program)
        ))
        .into());
    }
    match call.cmd.run(&program, args, &call.cmd.io).await {
        s @ (0 | 1) => Ok(s),
        // The reader closed early.
        141 => Ok(1),
        s => Err(ExitError::error(format!("failed to run {}: exit status {s}", quote(&program)))),
    }
}
