//! `etcdctl del`.

use super::get::{no_table, range};
use crate::printer::{self, Format, Obj};
use crate::{Call, ExitError, RunResult};
use gocompat::strconv::quote_bytes;
use prost::Message as _;
use wire::etcdserverpb::*;

pub(super) fn del_request(call: &Call) -> Result<DeleteRangeRequest, ExitError> {
    let f = &call.flags;
    let (key, range_end) = range("del", call.args(), f.on("prefix"), f.on("from-key"))?;
    Ok(DeleteRangeRequest { key, range_end, prev_kv: f.on("prev-kv") })
}

pub(crate) async fn del(call: &Call) -> RunResult {
    let req = del_request(call)?;
    if call.args().len() == 2 && !call.flags.on("range") {
        let text = format!(
            "Warning: Keys between {} and {} will be deleted. Please interrupt the command within next 2 seconds to cancel. You can provide `--range` flag to avoid the delay.\n",
            quote_bytes(call.args()[0].as_bytes()),
            quote_bytes(call.args()[1].as_bytes())
        );
        call.eprint(text).await?;
        call.cmd.sim().sleep(sim::Duration::from_secs(2)).await;
    }
    let r = call.client.delete_range(None, req).await?;
    call.print(del_text(call, &r)?).await?;
    Ok(0)
}

pub(super) fn del_json(r: &DeleteRangeResponse) -> String {
    let mut o = Obj::default();
    o.raw("header", &printer::header_json(r.header.as_ref())).int("deleted", r.deleted);
    o.list("prev_kvs", &r.prev_kvs.iter().map(printer::kv_json).collect::<Vec<_>>());
    o.end()
}

pub(super) fn del_text(call: &Call, r: &DeleteRangeResponse) -> Result<Vec<u8>, ExitError> {
    no_table(call)?;
    let hex = call.hex();
    Ok(match call.format() {
        Format::Json => (del_json(r) + "\n").into_bytes(),
        Format::Protobuf => r.encode_to_vec(),
        Format::Fields => {
            let mut s =
                printer::header_fields(r.header.as_ref(), hex) + &format!("\"Deleted\" : {}\n", r.deleted);
            r.prev_kvs.iter().for_each(|kv| s += &printer::kv_fields("Prev", kv, hex));
            s.into_bytes()
        }
        _ => {
            let mut out = format!("{}\n", r.deleted).into_bytes();
            r.prev_kvs.iter().for_each(|kv| out.extend(printer::kv_simple(kv, hex, false)));
            out
        }
    })
}
