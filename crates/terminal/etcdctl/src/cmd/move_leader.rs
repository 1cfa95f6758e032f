//! `etcdctl move-leader`.

use super::endpoint::endpoints;
use crate::log::LIBRARY;
use crate::printer::Format;
use crate::{BAD_ARGS, Call, ExitError, RunResult};
use wire::etcdserverpb::*;

pub(crate) async fn move_leader(call: &Call) -> RunResult {
    let [a] = call.args() else {
        return Err(ExitError(BAD_ARGS, "move-leader command needs 1 argument".to_owned()));
    };
    let target = gocompat::strconv::parse_uint(a, 16).map_err(|e| ExitError(BAD_ARGS, e))?;
    let all = endpoints(call, LIBRARY).await?;
    let names: Vec<String> = all.iter().map(|e| e.0.clone()).collect();
    for (_, client) in all {
        let client = call.connector.login(&client).await?;
        let s = client.auxiliary().status(None, StatusRequest {}).await?;
        let me = s.header.as_ref().map_or(0, |h| h.member_id);
        if s.leader != me {
            continue;
        }
        client.move_leader(None, MoveLeaderRequest { target_id: target }).await?;
        let text = match call.format() {
            Format::Json => "{}\n".to_owned(),
            _ => format!("Leadership transferred from {me:x} to {target:x}\n"),
        };
        call.print(text).await?;
        return Ok(0);
    }
    Err(ExitError(BAD_ARGS, format!("no leader endpoint given at [{}]", names.join(" "))))
}
