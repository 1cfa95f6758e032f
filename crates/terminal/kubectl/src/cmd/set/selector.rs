//! `kubectl set selector`.

use super::{Setting, flags};
use crate::{Call, ExitError, RunResult};
use apimachinery::json::Json;
use apimachinery::selector::labels::{Operator, Selector};
use gocompat::pflag::{Flag, FlagType};

pub(crate) const SELECTOR: &[Flag] = flags!(("resource-version", ' ', FlagType::String));

pub(crate) async fn selector(call: &Call) -> RunResult {
    let Some((text, resources)) = call.flags.args.split_last() else {
        return Err(ExitError::error("one selector is required"));
    };
    let parsed = Selector::parse(text)
        .map_err(|e| ExitError::error(format!("couldn't parse the selector string \"{text}\": {e}")))?;
    let setting = Setting::of(call, resources).await?;
    let version = call.flags.get("resource-version").filter(|v| !v.is_empty());
    let mut labels = Json::obj();
    let mut others = Vec::new();
    for r in &parsed.requirements {
        let operator = match r.operator {
            Operator::Equals | Operator::DoubleEquals => {
                let value = r.values.first().map_or("", String::as_str);
                if let Some(m) = labels.as_obj_mut() {
                    m.insert(r.key.clone(), value.into());
                }
                continue;
            }
            Operator::NotEquals => Operator::NotIn,
            other => other,
        };
        others.push(format!("{{{} {operator:?} [{}]}}", r.key, r.values.join(" ")));
    }
    if !others.is_empty() {
        let text = format!("match expression [{}] not supported on this object", others.join(" "));
        return Err(ExitError::error(text));
    }
    let mut setting = setting;
    setting.unchanged_too = true;
    for i in setting.infos.iter_mut().filter(|_| version.is_some()) {
        i.object.remove_at("metadata.resourceVersion");
    }
    if let Some(i) = setting.infos.iter().find(|i| i.object.str_at("kind") != "Service") {
        let _ = i;
        return Err(ExitError::error("setting a selector is only supported for Services"));
    }
    setting
        .run("selector updated", "", Vec::new(), |o, _| {
            if let Some(v) = version {
                o.set_at("metadata.resourceVersion", v);
            }
            o.set_at("spec.selector", labels.clone());
            Ok(true)
        })
        .await
}
