//! `etcdctl put`.

use super::get::{bytes, no_table};
use crate::printer::{self, Format, Obj};
use crate::{BAD_ARGS, Call, ExitError, RunResult};
use bytes::Bytes;
use prost::Message as _;
use wire::etcdserverpb::*;

pub(super) async fn put_request(call: &Call) -> Result<PutRequest, ExitError> {
    let args = call.args();
    let ignore_value = call.flags.on("ignore-value");
    let lease = call.flags.get("lease");
    if args.is_empty() {
        let text = "put command needs 1 argument and input from stdin or 2 arguments";
        return Err(ExitError(BAD_ARGS, text.to_owned()));
    }
    if ignore_value && args.len() > 1 {
        let text = "put command needs only 1 argument when 'ignore-value' is set";
        return Err(ExitError(BAD_ARGS, text.to_owned()));
    }
    let value = if ignore_value {
        Bytes::new()
    } else if args.len() > 1 {
        bytes(&args[1])
    } else {
        let all = call.cmd.io.stdin.read_all().await;
        if all.is_empty() {
            let text = "put command needs 1 argument and input from stdin or 2 arguments";
            return Err(ExitError(BAD_ARGS, text.to_owned()));
        }
        all.into()
    };
    let id = gocompat::strconv::parse_int(lease, 16)
        .map_err(|e| ExitError(BAD_ARGS, format!("bad lease ID ({e}), expecting ID in Hex")))?;
    Ok(PutRequest {
        key: bytes(&args[0]),
        value,
        lease: id,
        prev_kv: call.flags.on("prev-kv"),
        ignore_value,
        ignore_lease: call.flags.on("ignore-lease"),
    })
}

pub(crate) async fn put(call: &Call) -> RunResult {
    let req = put_request(call).await?;
    let r = call.client.put(None, req).await?;
    call.print(put_text(call, &r)?).await?;
    Ok(0)
}

pub(super) fn put_json(r: &PutResponse) -> String {
    let mut o = Obj::default();
    o.raw("header", &printer::header_json(r.header.as_ref()));
    if let Some(kv) = &r.prev_kv {
        o.raw("prev_kv", &printer::kv_json(kv));
    }
    o.end()
}

pub(super) fn put_text(call: &Call, r: &PutResponse) -> Result<Vec<u8>, ExitError> {
    no_table(call)?;
    let hex = call.hex();
    Ok(match call.format() {
        Format::Json => (put_json(r) + "\n").into_bytes(),
        Format::Protobuf => r.encode_to_vec(),
        Format::Fields => {
            let mut s = printer::header_fields(r.header.as_ref(), hex);
            if let Some(kv) = &r.prev_kv {
                s += &printer::kv_fields("Prev", kv, hex);
            }
            s.into_bytes()
        }
        _ => {
            let mut out = b"OK\n".to_vec();
            if let Some(kv) = &r.prev_kv {
                out.extend(printer::kv_simple(kv, hex, false));
            }
            out
        }
    })
}
