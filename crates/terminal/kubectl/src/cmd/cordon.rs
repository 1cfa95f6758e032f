//! `kubectl cordon` and `uncordon`.

use crate::errors::done;
use crate::options::DryRun;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] =
    &[("dry-run", ' ', FlagType::Optional("unchanged")), ("selector", 'l', FlagType::String)];

/// `kubectl cordon`
pub(crate) async fn cordon(call: &Call) -> RunResult {
    let (nodes, dry) = nodes(call).await?;
    mark(call, &nodes, dry, true).await
}

/// `kubectl uncordon`
pub(crate) async fn uncordon(call: &Call) -> RunResult {
    let (nodes, dry) = nodes(call).await?;
    mark(call, &nodes, dry, false).await
}

/// Resolves the nodes given by name or selector.
pub(super) async fn nodes(call: &Call) -> Result<(Vec<Info>, DryRun), ExitError> {
    let flags = &call.flags;
    let selector = flags.get("selector");
    if flags.args.is_empty() && selector.is_none() {
        return Err(call.usage(format!("USAGE: {} NODE [flags]", call.command.word())));
    }
    if !flags.args.is_empty() && selector.is_some_and(|s| !s.is_empty()) {
        return Err(call.usage("cannot specify both a node name and a --selector option"));
    }
    let dry = call.dry_run_mode().await?;
    if let Some(s) = flags.get("pod-selector").filter(|s| !s.is_empty())
        && apimachinery::selector::labels::Selector::parse(s).is_err()
    {
        return Err(ExitError::error("--pod-selector=<pod_selector> must be a valid label selector"));
    }
    let mut builder = Builder::of(call);
    builder.all = false;
    if flags.args.iter().any(|a| a.contains('/')) {
        builder.single_type = true;
    } else {
        builder.args.insert(0, "nodes".to_owned());
    }
    let found = match builder.find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return Err(done(errors).err().unwrap_or(ExitError(1, String::new()))),
    };
    let mut out = Vec::new();
    for i in call.objects(found, true).await {
        let i = i?;
        if i.resource.kind != "Node" {
            let what = quote(&crate::resource::gvr_text(&i.resource));
            return Err(ExitError::error(format!("expected resource of type node, got {what}")));
        }
        out.push(i);
    }
    Ok((out, dry))
}

pub(super) async fn mark(call: &Call, nodes: &[Info], dry: DryRun, on: bool) -> RunResult {
    for n in nodes {
        let un = if on { "" } else { "un" };
        let what = if (n.object.bool_at("spec.unschedulable") == Some(true)) == on {
            call.note_result(&n.resource, &n.object, ObjectResult::Unchanged);
            format!("already {un}cordoned")
        } else {
            let mut body = Json::obj();
            body.set_at("spec.unschedulable", if on { Json::from(true) } else { Json::Null });
            if dry != DryRun::Client {
                let q = if dry == DryRun::Server { "All" } else { "" };
                let to = n.target(&[("dryRun", q)]);
                let kind = "application/strategic-merge-patch+json";
                if let Err(p) = call.http.put("PATCH", &to, kind, &body, "", n).await {
                    let name = quote(&n.name);
                    call.note(format!("error: unable to {un}cordon node {name}: {}", p.message())).await?;
                    continue;
                }
            }
            call.note_result(&n.resource, &n.object, ObjectResult::Updated);
            format!("{un}cordoned")
        };
        call.line(format!("node/{} {what}{}", n.name, dry.suffix())).await?;
    }
    Ok(0)
}
