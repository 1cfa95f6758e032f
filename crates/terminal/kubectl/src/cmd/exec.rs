//! `kubectl exec`.

use super::pod_target::{
    CONTAINER, QUIET, STDIN, TIMEOUT, TTY, connection_error, container, named, pod, timeout, without_tty,
};
use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};

pub(crate) const EXEC: &[Flag] =
    &[CONTAINER, STDIN, TTY, QUIET, TIMEOUT, ("filename", 'f', FlagType::String)];

pub(crate) async fn exec(call: &Call) -> RunResult {
    let flags = &call.flags;
    let of = flags.args.first().filter(|_| flags.dash != Some(0));
    let words = flags.dash.map_or(0, |d| flags.args.len() - d);
    let files = flags.get("filename").is_some();
    if flags.dash.is_none() && (flags.args.len() > 1 || files && of.is_some()) {
        return Err(
            call.usage("exec [POD] [COMMAND] is not supported anymore. Use exec [POD] -- [COMMAND] instead")
        );
    }
    let timeout = timeout(call, 60)?;
    if of.is_none() && !files {
        return Err(ExitError::error("pod, type/name or --filename must be specified"));
    }
    if words == 0 {
        return Err(ExitError::error("you must specify at least one command for the container"));
    }
    let Some(of) = of else { return Err(ExitError::missing("kubectl exec -f")) };
    let p = pod(call, named(call, of).await?, timeout).await?;
    let phase = p.str_at("status.phase");
    if matches!(phase, "Succeeded" | "Failed") {
        return Err(ExitError::error(format!(
            "cannot exec into a container in a completed pod; current phase is {phase}"
        )));
    }
    container(call, &p, flags.get("container").unwrap_or("")).await?;
    without_tty(call).await?;
    Err(connection_error(call, &p, "kubectl exec").await)
}
