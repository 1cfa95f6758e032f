//! `kubectl attach`.

use super::pod_target::{
    CONTAINER, QUIET, STDIN, TIMEOUT, TTY, connection_error, container, named, pod, timeout, without_tty,
};
use crate::errors::KubectlError;
use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};
use sim::Duration;

pub(crate) const ATTACH: &[Flag] =
    &[CONTAINER, STDIN, TTY, QUIET, TIMEOUT, ("detach-keys", ' ', FlagType::String)];

const RECORDED: &str = "All commands and output from this session will be recorded in container logs, including credentials and \
sensitive information passed through the command prompt.\nIf you don't see a command prompt, try pressing enter.";

/// Waits for the Pod at `path` and attaches to it, for `kubectl run -i`.
pub(crate) async fn attach_new(call: &Call, path: &str) -> ExitError {
    let timeout = match timeout(call, 60) {
        Ok(p) => p,
        Err(f) => return f,
    };
    let deadline = call.cmd.sim().now() + timeout;
    let p = loop {
        match call.http.get(path).await {
            Ok(Ok(p)) if p.str_at("status.phase") != "Pending" => break p,
            Ok(Err(s)) => return KubectlError::Status(s).into(),
            Err(f) => return f,
            Ok(Ok(_)) if call.cmd.sim().now() >= deadline => {
                return ExitError::error("timed out waiting for the condition");
            }
            Ok(Ok(_)) => call.cmd.sim().sleep(Duration::from_millis(100)).await,
        }
    };
    let refused = connection_error(call, &p, "kubectl run -i").await;
    let Some(why) = refused.1.strip_prefix("error: ") else { return refused };
    let log = why.strip_prefix("unable to upgrade connection: ").unwrap_or(why);
    let warnings = async {
        call.note(format!("warning: couldn't fetch pre-attach logs: {log}")).await?;
        without_tty(call).await?;
        call.note(RECORDED).await?;
        let name = p.str_at("metadata.name");
        call.note(format!("warning: couldn't attach to pod/{name}, falling back to streaming logs: {why}"))
            .await
    };
    match warnings.await {
        Ok(()) => ExitError(1, format!("Error from server: {log}")),
        Err(f) => f,
    }
}

pub(crate) async fn attach(call: &Call) -> RunResult {
    let timeout = timeout(call, 60)?;
    let of = match call.flags.args.as_slice() {
        [] => return Err(ExitError::error("at least 1 argument is required for attach")),
        [of] => of.clone(),
        [ty, name] => format!("{ty}/{name}"),
        many => {
            return Err(ExitError::error(format!(
                "expected POD, TYPE/NAME, or TYPE NAME, (at most 2 arguments) saw {}: [{}]",
                many.len(),
                many.join(" ")
            )));
        }
    };
    let p = pod(call, named(call, &of).await?, timeout).await?;
    let phase = p.str_at("status.phase");
    if matches!(phase, "Succeeded" | "Failed") {
        return Err(ExitError::error(format!(
            "cannot attach a container in a completed pod; current phase is {phase}"
        )));
    }
    container(call, &p, call.flags.get("container").unwrap_or("")).await.map_err(
        |ExitError(status, text)| {
            ExitError(status, text.replacen("error: ", "error: cannot attach to the container: ", 1))
        },
    )?;
    if !call.flags.on("quiet") {
        call.note(RECORDED).await?;
    }
    Err(connection_error(call, &p, "kubectl attach").await)
}
