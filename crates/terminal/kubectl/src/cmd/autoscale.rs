//! `kubectl autoscale`: a HorizontalPodAutoscaler for a workload.

use super::create::generator::object;
use super::overrides::{create, typed};
use crate::errors::{KubectlError, done};
use crate::options::DryRun;
use crate::printers::ObjectPrinter;
use crate::resource::builder::{Builder, Info};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use apimachinery::quantity::Quantity;
use gocompat::pflag::{Flag, FlagType};
use trace::ObjectResult;

pub(crate) const FLAGS: &[Flag] = &[
    ("allow-missing-template-keys", ' ', FlagType::Bool),
    ("cpu", ' ', FlagType::String),
    ("cpu-percent", ' ', FlagType::Int),
    ("dry-run", ' ', FlagType::Optional("unchanged")),
    ("field-manager", ' ', FlagType::String),
    ("filename", 'f', FlagType::String),
    ("kustomize", 'k', FlagType::String),
    ("max", ' ', FlagType::Int),
    ("memory", ' ', FlagType::String),
    ("min", ' ', FlagType::Int),
    ("name", ' ', FlagType::String),
    ("output", 'o', FlagType::String),
    ("record", ' ', FlagType::Bool),
    ("recursive", 'R', FlagType::Bool),
    ("save-config", ' ', FlagType::Bool),
    ("show-managed-fields", ' ', FlagType::Bool),
    ("template", ' ', FlagType::String),
];

pub(crate) async fn autoscale(call: &Call) -> RunResult {
    let flags = &call.flags;
    if flags.get("cpu-percent").is_some() {
        call.note(
            "Flag --cpu-percent has been deprecated, Use --cpu with percentage or resource quantity format (e.g., '70%' for \
             utilization or '500m' for milliCPU).",
        )
        .await?;
    }
    call.required(&["max"])?;
    let dry = call.dry_run_mode().await?;
    let (min, max) = (flags.int("min").unwrap_or(-1), flags.int("max").unwrap_or(-1));
    if max < 1 {
        return Err(ExitError::error(format!(
            "--max=MAXPODS is required and must be at least 1, max: {max}"
        )));
    }
    if max < min {
        return Err(ExitError::error(format!(
            "--max=MAXPODS must be larger or equal to --min=MINPODS, max: {max}, min: {min}"
        )));
    }
    if flags.int("cpu-percent").is_some_and(|p| p > 0) && flags.get("cpu").is_some_and(|c| !c.is_empty()) {
        return Err(ExitError::error("--cpu-percent and --cpu are mutually exclusive"));
    }
    let metrics = metrics(call)?;
    let found = match Builder::of(call).find(call).await {
        Ok(f) => f.infos,
        Err(errors) => return done(errors),
    };
    let mut form = ObjectPrinter::of_objects(call)?;
    if let Some(f) = &mut form {
        f.typed = true;
    }
    let (mut errors, mut count) = (Vec::new(), 0);
    for info in call.objects(found, true).await {
        let scaled = match info {
            Ok(i) => one(call, &i, &metrics, form.as_ref(), dry).await,
            Err(p) => Err(p),
        };
        match scaled {
            Ok(()) => count += 1,
            Err(p @ KubectlError::Closed(_)) => return Err(p.into()),
            Err(p) => errors.push(p),
        }
    }
    if errors.is_empty() && count == 0 {
        return Err(ExitError::error("no objects passed to autoscale"));
    }
    done(errors)
}

/// Parses a utilization percentage or a quantity. A bare number is in `unit`.
fn target(text: &str, resource: &str, unit: &str) -> Result<Json, KubectlError> {
    let text = text.trim();
    let mut t = Json::obj();
    if let Some(percent) = text.strip_suffix('%') {
        let n = percent.parse::<i32>().ok().filter(|n| *n >= 0);
        let n = n.ok_or_else(|| KubectlError::text(format!("invalid percentage value: {percent}")))?;
        t.set_at("type", "Utilization");
        t.set_at("averageUtilization", n);
        return Ok(t);
    }
    if text.is_empty() {
        return Err(KubectlError::text("empty input"));
    }
    let q = match text.parse::<f64>() {
        Ok(n) => Quantity::parse(&format!("{n}{unit}")).map_err(|e| KubectlError::text(e.to_string()))?,
        Err(_) => Quantity::parse(text)
            .map_err(|_| KubectlError::text(format!("invalid resource {resource} value: {text}")))?,
    };
    t.set_at("type", "AverageValue");
    t.set_at("averageValue", q.as_str());
    Ok(t)
}

fn metrics(call: &Call) -> Result<Vec<Json>, KubectlError> {
    let mut out = Vec::new();
    let percent = call.flags.int("cpu-percent").filter(|p| *p > 0).map(|p| format!("{p}%"));
    for (resource, unit) in [("cpu", "m"), ("memory", "Mi")] {
        let old = percent.as_deref().filter(|_| resource == "cpu");
        if let Some(text) = call.flags.get(resource).filter(|t| !t.is_empty()).or(old) {
            let mut m = Json::obj();
            m.set_at("type", "Resource");
            m.set_at("resource.name", resource);
            m.set_at("resource.target", target(text, resource, unit)?);
            out.push(m);
        }
    }
    Ok(out)
}

async fn one(
    call: &Call,
    info: &Info,
    metrics: &[Json],
    form: Option<&ObjectPrinter>,
    dry: DryRun,
) -> Result<(), KubectlError> {
    let r = &info.resource;
    if r.subresource("scale").is_none() {
        return Err(KubectlError::text(format!(
            "cannot autoscale a {}: could not find scale subresource for {} in discovery information",
            r.kind,
            crate::resource::gvr_text(r)
        )));
    }
    let name = call.flags.get("name").filter(|n| !n.is_empty()).unwrap_or(&info.name);
    let mut o = object("autoscaling/v2", "HorizontalPodAutoscaler", name);
    if call.flags.get("namespace").is_some_and(|n| !n.is_empty()) {
        o.set_at("metadata.namespace", call.namespace.as_str());
    }
    o.set_at("spec.scaleTargetRef.apiVersion", r.api_version());
    o.set_at("spec.scaleTargetRef.kind", r.kind.as_str());
    o.set_at("spec.scaleTargetRef.name", info.name.as_str());
    o.set_at("spec.maxReplicas", call.flags.int("max").unwrap_or(0));
    if let Some(m) = call.flags.int("min").filter(|m| *m > 0) {
        o.set_at("spec.minReplicas", m);
    }
    if !metrics.is_empty() {
        o.set_at("spec.metrics", metrics.to_vec());
    }
    let (made, object) = match create(call, typed(&o)?, "kubectl-autoscale", dry).await {
        Ok(m) => m,
        Err(p @ KubectlError::Closed(_)) => return Err(p),
        // On any error, upstream falls back to autoscaling/v1 if that can express the target.
        Err(_) => create(call, old(call, &o)?, "kubectl-autoscale", dry).await?,
    };
    let what = if dry == DryRun::Client { "created" } else { "autoscaled" };
    call.report(form, &made.resource, &object, (ObjectResult::Created, what), dry).await
}

/// Converts to autoscaling/v1, which supports only CPU utilization.
fn old(call: &Call, new: &Json) -> Result<Json, KubectlError> {
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    let no = |why: &str| {
        KubectlError::text(format!(
            "failed to create autoscaling/v2 HPA and the configuration is incompatible with autoscaling/v1: {why}"
        ))
    };
    let cpu = target(get("cpu"), "cpu", "m").map_err(|p| no(&p.message()))?;
    let percent = call.flags.int("cpu-percent").filter(|p| *p >= 0);
    if !get("memory").is_empty() || percent.is_none() && cpu.str_at("type") != "Utilization" {
        return Err(no("%!w(<nil>)"));
    }
    let mut o = new.clone();
    o.set_at("apiVersion", "autoscaling/v1");
    o.remove_at("spec.metrics");
    if let Some(p) = percent {
        o.set_at("spec.targetCPUUtilizationPercentage", p);
    }
    typed(&o)
}
