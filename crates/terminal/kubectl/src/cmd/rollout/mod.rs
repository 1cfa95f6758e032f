//! `kubectl rollout restart`, `pause` and `resume`, and helpers for the other subcommands.

pub(crate) mod history;
pub(crate) mod status;

use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use trace::ObjectResult;

pub(crate) const STATUS: &[Flag] = &[
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("revision", ' ', FlagType::Int),
    ("selector", 'l', FlagType::String),
    ("timeout", ' ', FlagType::Duration),
    ("watch", 'w', FlagType::Bool),
];
pub(crate) const HISTORY: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("output", 'o', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("revision", ' ', FlagType::Int),
    ("selector", 'l', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
];
pub(crate) const UNDO: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("output", 'o', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
    ("to-revision", ' ', FlagType::Int),
];
pub(crate) const CHANGE: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("output", 'o', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
    ("selector", 'l', FlagType::String),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
];

/// Fetches the requested workloads. Fails if there is nothing to work on.
async fn workloads(call: &Call) -> Result<Vec<Result<Info, KubectlError>>, ExitError> {
    if call.flags.args.is_empty()
        && call.flags.get("filename").is_none()
        && call.flags.get("kustomize").is_none()
    {
        return Err(ExitError::error("required resource not specified"));
    }
    let mut builder = Builder::of(call);
    builder.allow_empty_selector = true;
    match builder.find(call).await {
        Ok(f) => Ok(call.objects(f.infos, true).await),
        Err(errors) => done(errors).map(|_| Vec::new()),
    }
}

async fn nothing_found(call: &Call) -> RunResult {
    call.note(format!("No resources found in {} namespace.", call.namespace)).await?;
    Ok(0)
}

/// Mutates a workload, or explains why the operation does not apply.
type Change = fn(&mut Json, &Call) -> Result<(), &'static str>;

/// Patches each workload with the result of `change`.
async fn change(call: &Call, change: Change, done_word: &str, unchanged: Option<&str>) -> RunResult {
    let form = ObjectPrinter::of_objects(call)?;
    let found = workloads(call).await?;
    if found.is_empty() {
        return nothing_found(call).await;
    }
    let mut errors = Vec::new();
    for info in found {
        let changed = match info {
            Err(p) => Err(p),
            Ok(i) => one(call, i, form.as_ref(), change, done_word, unchanged).await,
        };
        match changed {
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            r => errors.extend(r.err()),
        }
    }
    done(errors)
}

async fn one(
    call: &Call,
    mut info: Info,
    form: Option<&ObjectPrinter>,
    change: Change,
    done_word: &str,
    unchanged: Option<&str>,
) -> Result<(), KubectlError> {
    let mut new = info.object.clone();
    if let Err(why) = change(&mut new, call) {
        let r = &info.resource;
        let group = if r.group.is_empty() { String::new() } else { format!(".{}", r.group) };
        return Err(KubectlError::text(format!("error: {}{group} {} {why}", r.resource, quote(&info.name))));
    }
    let patch = apimachinery::patch::create_two_way(&info.resource.gvk(), &info.object, &new)
        .map_err(|e| KubectlError::text(e.to_string()))?;
    let mut what = done_word;
    if patch.as_obj().is_some_and(|p| p.is_empty()) {
        what = unchanged.ok_or_else(|| {
            KubectlError::text(format!(
                "failed to create patch for {}: if restart has already been triggered within the past second, please wait \
                 before attempting to trigger another",
                info.name
            ))
        })?;
    } else {
        let to = info.target(&call.write_query("kubectl-rollout", "", DryRun::None));
        let content = "application/strategic-merge-patch+json";
        let sent = call.http.put("PATCH", &to, content, &patch, &info.text, &info).await;
        info.object = sent.map_err(|p| match p {
            KubectlError::Closed(_) => p,
            p => KubectlError::text(format!("failed to patch: {}", p.message())),
        })?;
    }
    call.report(form, &info.resource, &info.object, (ObjectResult::Updated, what), DryRun::None).await
}

/// `kubectl rollout restart`
pub(crate) async fn restart(call: &Call) -> RunResult {
    let restarted = |o: &mut Json, call: &Call| {
        match o.str_at("kind") {
            "Deployment" if o.bool_at("spec.paused") == Some(true) => {
                return Err("can't restart paused deployment (run rollout resume first)");
            }
            "Deployment" | "DaemonSet" | "StatefulSet" => {}
            _ => return Err("restarting is not supported"),
        }
        let path = "spec.template.metadata.annotations";
        let mut all = o.at(path).and_then(Json::as_obj).cloned().unwrap_or_default();
        let now = apimachinery::time::Time::from_unix(call.cmd.sim().unix_nanos().div_euclid(1_000_000_000));
        all.insert("kubectl.kubernetes.io/restartedAt".into(), now.to_rfc3339().into());
        o.set_at(path, all);
        Ok(())
    };
    change(call, restarted, "restarted", None).await
}

/// `kubectl rollout pause`
pub(crate) async fn pause(call: &Call) -> RunResult {
    let paused = |o: &mut Json, _: &Call| match (o.str_at("kind"), o.bool_at("spec.paused")) {
        ("Deployment", Some(true)) => Err("is already paused"),
        ("Deployment", _) => {
            o.set_at("spec.paused", true);
            Ok(())
        }
        _ => Err("pausing is not supported"),
    };
    change(call, paused, "paused", Some("already paused")).await
}

/// `kubectl rollout resume`
pub(crate) async fn resume(call: &Call) -> RunResult {
    let resumed = |o: &mut Json, _: &Call| match (o.str_at("kind"), o.bool_at("spec.paused")) {
        ("Deployment", Some(true)) => {
            o.remove_at("spec.paused");
            Ok(())
        }
        ("Deployment", _) => Err("is not paused"),
        _ => Err("resuming is not supported"),
    };
    change(call, resumed, "resumed", Some("already resumed")).await
}
