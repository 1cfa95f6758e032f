//! `kubectl set resources`.

use super::{Setting, containers, flags, pod_spec};
use crate::errors::KubectlError;
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use apimachinery::quantity::Quantity;
use gocompat::pflag::{Flag, FlagType};

pub(crate) const RESOURCES: &[Flag] = flags!(
    ("containers", 'c', FlagType::String),
    ("limits", ' ', FlagType::String),
    ("requests", ' ', FlagType::String),
);

/// `cpu=100m,memory=1Gi`
fn quantities(text: &str) -> Result<Vec<(String, String)>, KubectlError> {
    let mut out = Vec::new();
    for part in text.split(',').filter(|_| !text.is_empty()) {
        let [name, value] = part.split('=').collect::<Vec<_>>()[..] else {
            return Err(KubectlError::text(format!(
                "invalid argument syntax {part}, expected <resource>=<value>"
            )));
        };
        let q = Quantity::parse(value).map_err(|e| KubectlError::text(e.to_string()))?;
        out.push((name.to_owned(), q.as_str().to_owned()));
    }
    Ok(out)
}

/// `kubectl set resources`
pub(crate) async fn resources(call: &Call) -> RunResult {
    let setting = Setting::of(call, &call.flags.args).await?;
    setting.check()?;
    let get = |f: &str| call.flags.get(f).unwrap_or("");
    if get("limits").is_empty() && get("requests").is_empty() {
        return Err(ExitError::error(
            "you must specify an update to requests or limits (in the form of --requests/--limits)",
        ));
    }
    let all = [("limits", quantities(get("limits"))?), ("requests", quantities(get("requests"))?)];
    let pattern = call.flags.get("containers").unwrap_or("*");
    let failed = "failed to patch resources update to pod template ";
    setting
        .run("resource requirements updated", failed, Vec::new(), |o, errors| {
            let found = containers(pod_spec(o)?, pattern);
            if found.is_empty() {
                errors.push(KubectlError::text(format!("error: unable to find container named {pattern}")));
                return Ok(false);
            }
            for c in found {
                for (field, values) in all.iter().filter(|a| !a.1.is_empty()) {
                    let path = format!("resources.{field}");
                    let mut m = c.at(&path).and_then(Json::as_obj).cloned().unwrap_or_default();
                    m.extend(values.iter().map(|(k, v)| (k.clone(), Json::from(v))));
                    c.set_at(&path, m);
                }
            }
            Ok(true)
        })
        .await
}
