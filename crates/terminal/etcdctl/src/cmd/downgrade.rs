//! `etcdctl downgrade`.

use crate::{BAD_ARGS, Call, ExitError, RunResult};
use wire::etcdserverpb::*;

pub(crate) async fn downgrade(call: &Call, name: &str) -> RunResult {
    let bad = |text: &str| Err(ExitError(BAD_ARGS, text.to_owned()));
    if name == "downgrade cancel" {
        let action = downgrade_request::DowngradeAction::Cancel as i32;
        let r = call.client.downgrade(None, DowngradeRequest { action, version: String::new() }).await?;
        call.print(format!("Downgrade cancel success, cluster version {}\n", r.version)).await?;
        return Ok(0);
    }
    let version = match call.args() {
        [] => return bad("TARGET_VERSION not provided"),
        [v] if v.is_empty() => return bad("target version not provided"),
        [v] => v.clone(),
        _ => return bad("too many arguments"),
    };
    let (action, done) = match name {
        "downgrade enable" => (downgrade_request::DowngradeAction::Enable, "enable"),
        _ => (downgrade_request::DowngradeAction::Validate, "validate"),
    };
    let request = DowngradeRequest { action: action as i32, version };
    let r = call.client.downgrade(None, request).await?;
    call.print(format!("Downgrade {done} success, cluster version {}\n", r.version)).await?;
    Ok(0)
}
