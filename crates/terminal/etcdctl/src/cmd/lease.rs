//! `lease grant`, `revoke`, `timetolive`, `list`, `keep-alive`.

use super::get::no_table;
use crate::printer::{self, Format};
use crate::{BAD_ARGS, CONNECTION, Call, ExitError, GENERIC, RunResult, UNSUPPORTED, error_text};
use bytes::Bytes;
use gocompat::strconv::{parse_int, quote_bytes};
use prost::Message as _;
use wire::etcdserverpb::*;

fn lease_id(call: &Call, missing: &str, what: &str) -> Result<i64, ExitError> {
    let [a] = call.args() else { return Err(ExitError(BAD_ARGS, missing.to_owned())) };
    parse_int(a, 16).map_err(|e| ExitError(BAD_ARGS, format!("bad {what} ({e}), expecting ID in Hex")))
}

/// For lease responses, `-w protobuf` prints only the header and `-w table` is unsupported.
fn only_header(call: &Call, h: Option<&ResponseHeader>) -> Result<Option<Bytes>, ExitError> {
    no_table(call)?;
    let bytes = h.copied().unwrap_or_default().encode_to_vec();
    Ok((call.format() == Format::Protobuf).then(|| bytes.into()))
}

pub(crate) async fn grant(call: &Call) -> RunResult {
    let [a] = call.args() else {
        return Err(ExitError(BAD_ARGS, "lease grant command needs TTL argument".to_owned()));
    };
    let ttl = parse_int(a, 10).map_err(|e| ExitError(BAD_ARGS, format!("bad TTL ({e})")))?;
    let req = LeaseGrantRequest { ttl, id: 0 };
    let r = call.client.lease_grant(None, req).await;
    let r = r.map_err(|e| ExitError(GENERIC, format!("failed to grant lease ({})", error_text(&e))))?;
    let h = r.header.as_ref();
    if let Some(bytes) = only_header(call, h)? {
        call.print(bytes).await?;
        return Ok(0);
    }
    let text = match call.format() {
        Format::Json => {
            let mut o = printer::header_flat(h);
            o.raw("ID", &r.id.to_string()).raw("TTL", &r.ttl.to_string()).raw("Error", "\"\"");
            o.end() + "\n"
        }
        Format::Fields => {
            let id = if call.hex() { format!("{:016x}", r.id) } else { r.id.to_string() };
            format!("{}\"ID\" : {id}\n\"TTL\" : {}\n", printer::header_fields(h, call.hex()), r.ttl)
        }
        _ => format!("lease {:016x} granted with TTL({}s)\n", r.id, r.ttl),
    };
    call.print(text).await?;
    Ok(0)
}

pub(crate) async fn revoke(call: &Call) -> RunResult {
    let id = lease_id(call, "lease revoke command needs 1 argument", "lease ID arg")?;
    let r = call.client.lease_revoke(None, LeaseRevokeRequest { id }).await;
    let r = r.map_err(|e| ExitError(GENERIC, format!("failed to revoke lease ({})", error_text(&e))))?;
    no_table(call)?;
    let text = match call.format() {
        Format::Protobuf => {
            let h = r.header.unwrap_or_default();
            let text = format!(
                "marshal unsupported for type clientv3.LeaseRevokeResponse ({{cluster_id:{} member_id:{} revision:{} raft_term:{}  {{}} [] 0}})",
                h.cluster_id, h.member_id, h.revision, h.raft_term
            );
            return Err(ExitError(UNSUPPORTED, text));
        }
        Format::Json => format!("{{\"header\":{}}}\n", printer::header_json(r.header.as_ref())),
        Format::Fields => printer::header_fields(r.header.as_ref(), call.hex()),
        _ => format!("lease {id:016x} revoked\n"),
    };
    call.print(text).await?;
    Ok(0)
}

pub(crate) async fn time_to_live(call: &Call) -> RunResult {
    let id = lease_id(call, "lease timetolive command needs lease ID as argument", "lease ID arg")?;
    let keys = call.flags.on("keys");
    let r = call.client.lease_time_to_live(None, LeaseTimeToLiveRequest { id, keys }).await;
    let r = r.map_err(|e| ExitError(CONNECTION, error_text(&e)))?;
    let h = r.header.as_ref();
    if let Some(bytes) = only_header(call, h)? {
        call.print(bytes).await?;
        return Ok(0);
    }
    let text = match call.format() {
        Format::Json => {
            let mut o = printer::header_flat(h);
            o.raw("id", &r.id.to_string())
                .raw("ttl", &r.ttl.to_string())
                .raw("granted-ttl", &r.granted_ttl.to_string());
            let keys: Vec<String> =
                r.keys.iter().map(|k| format!("\"{}\"", apimachinery::codec::base64_encode(k))).collect();
            o.raw("keys", &if keys.is_empty() { "null".to_owned() } else { format!("[{}]", keys.join(",")) });
            o.end() + "\n"
        }
        Format::Fields => {
            let id = if call.hex() { format!("{:016x}", r.id) } else { r.id.to_string() };
            let mut s = printer::header_fields(h, call.hex());
            s += &format!("\"ID\" : {id}\n\"TTL\" : {}\n\"GrantedTTL\" : {}\n", r.ttl, r.granted_ttl);
            r.keys.iter().for_each(|k| s += &format!("\"Key\" : {}\n", quote_bytes(k)));
            s
        }
        _ if r.granted_ttl == 0 && r.ttl == -1 => format!("lease {:016x} already expired\n", r.id),
        _ => {
            let mut s =
                format!("lease {:016x} granted with TTL({}s), remaining({}s)", r.id, r.granted_ttl, r.ttl);
            if keys {
                let names: Vec<String> =
                    r.keys.iter().map(|k| String::from_utf8_lossy(k).into_owned()).collect();
                s += &format!(", attached keys([{}])", names.join(" "));
            }
            s + "\n"
        }
    };
    call.print(text).await?;
    Ok(0)
}

pub(crate) async fn list(call: &Call) -> RunResult {
    let r = call.client.lease_leases(None, LeaseLeasesRequest {}).await;
    let r = r.map_err(|e| ExitError(CONNECTION, error_text(&e)))?;
    if let Some(bytes) = only_header(call, r.header.as_ref())? {
        call.print(bytes).await?;
        return Ok(0);
    }
    let text = match call.format() {
        Format::Json => {
            let mut o = printer::header_flat(r.header.as_ref());
            let ids: Vec<String> = r.leases.iter().map(|l| format!("{{\"id\":{}}}", l.id)).collect();
            o.raw("leases", &format!("[{}]", ids.join(",")));
            o.end() + "\n"
        }
        Format::Fields => {
            let mut s = printer::header_fields(r.header.as_ref(), call.hex());
            r.leases.iter().for_each(|l| s += &format!("\"ID\" : {}\n", l.id));
            s
        }
        _ => {
            let mut s = format!("found {} leases\n", r.leases.len());
            r.leases.iter().for_each(|l| s += &format!("{:016x}\n", l.id));
            s
        }
    };
    call.print(text).await?;
    Ok(0)
}

fn kept(call: &Call, r: &LeaseKeepAliveResponse) -> Result<Bytes, ExitError> {
    if let Some(bytes) = only_header(call, r.header.as_ref())? {
        return Ok(bytes);
    }
    let text = match call.format() {
        Format::Json => {
            let mut o = printer::header_flat(r.header.as_ref());
            o.raw("ID", &r.id.to_string()).raw("TTL", &r.ttl.to_string());
            o.end() + "\n"
        }
        Format::Fields => {
            format!(
                "{}\"ID\" : {}\n\"TTL\" : {}\n",
                printer::header_fields(r.header.as_ref(), call.hex()),
                r.id,
                r.ttl
            )
        }
        _ => format!("lease {:016x} keepalived with TTL({})\n", r.id, r.ttl),
    };
    Ok(text.into())
}

pub(crate) async fn keep_alive(call: &Call) -> RunResult {
    let id = lease_id(call, "lease keep-alive command needs lease ID as argument", "lease ID arg")?;
    if call.flags.on("once") {
        let r = call.client.lease_keep_alive_once(None, id).await;
        let r = r.map_err(|e| ExitError(CONNECTION, error_text(&e)))?;
        call.print(kept(call, &r)?).await?;
        return Ok(0);
    }
    let mut beats = call.client.lease_keep_alive(None, id);
    while let Some(r) = beats.recv().await {
        call.print(kept(call, &r)?).await?;
    }
    call.note(trace::Finding::LeaseLost);
    if call.format() == Format::Simple {
        call.print(format!("lease {id:016x} expired or revoked.\n")).await?;
    }
    Ok(0)
}
