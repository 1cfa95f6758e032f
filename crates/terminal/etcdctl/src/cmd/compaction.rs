//! `etcdctl compaction`.

use crate::{BAD_ARGS, Call, ExitError, GENERIC, RunResult};
use wire::etcdserverpb::*;

pub(crate) async fn compaction(call: &Call) -> RunResult {
    let [a] = call.args() else {
        return Err(ExitError(BAD_ARGS, "compaction command needs 1 argument".to_owned()));
    };
    let revision = gocompat::strconv::parse_int(a, 10).map_err(|e| ExitError(GENERIC, e))?;
    let physical = call.flags.on("physical");
    call.client.compact(None, CompactionRequest { revision, physical }).await?;
    call.print(format!("compacted revision {revision}\n")).await?;
    Ok(0)
}
