//! `etcdctl defrag`.

use super::endpoint::endpoints;
use crate::log::LIBRARY;
use crate::{Call, GENERIC, RunResult, error_text};
use wire::etcdserverpb::*;

pub(crate) async fn defrag(call: &Call) -> RunResult {
    let mut status = 0;
    for (name, client) in endpoints(call, LIBRARY).await? {
        let client = call.connector.login(&client).await?;
        let start = call.cmd.sim().now();
        let r = client.defragment(None, DefragmentRequest {}).await;
        let took = gocompat::time::format_std_duration(call.cmd.sim().now() - start);
        match r {
            Ok(_) => call.print(format!("Finished defragmenting etcd member[{name}]. took {took}\n")).await?,
            Err(e) => {
                let text =
                    format!("Failed to defragment etcd member[{name}]. took {took}. ({})\n", error_text(&e));
                call.eprint(text).await?;
                status = GENERIC;
            }
        }
    }
    Ok(status)
}
