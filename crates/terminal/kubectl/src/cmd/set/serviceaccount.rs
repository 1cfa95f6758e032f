//! `kubectl set serviceaccount`.

use super::{Setting, pod_spec};
use crate::{Call, ExitError, RunResult};

pub(crate) async fn serviceaccount(call: &Call) -> RunResult {
    let Some((name, resources)) = call.flags.args.split_last() else {
        return Err(ExitError::error("serviceaccount is required"));
    };
    let mut setting = Setting::of(call, resources).await?;
    setting.check()?;
    setting.unchanged_too = true;
    setting
        .run("serviceaccount updated", "failed to patch ServiceAccountName ", Vec::new(), |o, _| {
            pod_spec(o)?.set_at("serviceAccountName", name.as_str());
            Ok(true)
        })
        .await
}
