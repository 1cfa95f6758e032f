//! `kubectl cp`.

use super::pod_target::{CONTAINER, connection_error};
use crate::errors::KubectlError;
use crate::{Call, ExitError, RunResult};
use gocompat::pflag::{Flag, FlagType};

pub(crate) const CP: &[Flag] =
    &[CONTAINER, ("no-preserve", ' ', FlagType::Bool), ("retries", ' ', FlagType::Int)];

pub(crate) async fn cp(call: &Call) -> RunResult {
    let [from, to] = call.flags.args.as_slice() else {
        return Err(ExitError::error("source and destination are required"));
    };
    let remote = |spec: &str| match spec.split_once(':') {
        None => Ok(false),
        Some((pod, _)) if pod.is_empty() || pod.matches('/').count() > 1 => {
            Err(KubectlError::text("filespec must match the canonical format: [[namespace/]pod:]file/path"))
        }
        Some(_) => Ok(true),
    };
    match (remote(from)?, remote(to)?) {
        (true, true) => Err(ExitError::error("one of src or dest must be a local file specification")),
        (false, false) => Err(ExitError::error("one of src or dest must be a remote file specification")),
        (false, true) if call.cmd.fs().stat(&call.cmd.path(from)).is_err() => {
            Err(ExitError::error(format!("{from} doesn't exist in local filesystem")))
        }
        (there, _) => {
            let spec = if there { from } else { to };
            let place = spec.split(':').next().unwrap_or_default();
            let (namespace, name) = place.split_once('/').unwrap_or((&call.namespace, place));
            let path = format!("/api/v1/namespaces/{namespace}/pods/{name}");
            let p = call.http.get(&path).await?.map_err(KubectlError::Status)?;
            Err(connection_error(call, &p, "kubectl cp").await)
        }
    }
}
