//! `etcdctl get`.

use crate::printer::{self, Format, Obj};
use crate::{BAD_ARGS, Call, ExitError, RunResult, UNSUPPORTED};
use bytes::Bytes;
use gocompat::strconv::quote_bytes;
use prost::Message as _;
use wire::etcdserverpb::range_request::{SortOrder, SortTarget};
use wire::etcdserverpb::*;

pub(super) fn bytes(s: &str) -> Bytes {
    Bytes::copy_from_slice(s.as_bytes())
}

/// Returns the key and range end for `get` and `del`.
pub(super) fn range(
    call_name: &str,
    args: &[String],
    prefix: bool,
    from_key: bool,
) -> Result<(Bytes, Bytes), ExitError> {
    if prefix && from_key {
        let text = "`--prefix` and `--from-key` cannot be set at the same time, choose one";
        return Err(ExitError(BAD_ARGS, text.to_owned()));
    }
    if args.is_empty() || args.len() > 2 && call_name == "del" {
        let text =
            format!("{call_name} command needs one argument as key and an optional argument as range_end");
        return Err(ExitError(BAD_ARGS, text));
    }
    if args.len() > 1 && (prefix || from_key) {
        let text = "too many arguments, only accept one argument when `--prefix` or `--from-key` is set";
        return Err(ExitError(BAD_ARGS, text.to_owned()));
    }
    let mut key = bytes(&args[0]);
    let end = if prefix && key.is_empty() || from_key {
        if key.is_empty() {
            key = Bytes::from_static(&[0]);
        }
        Bytes::from_static(&[0])
    } else if prefix {
        wire::prefix_end(&key)
    } else {
        args.get(1).map(|e| bytes(e)).unwrap_or_default()
    };
    Ok((key, end))
}

pub(super) fn no_table(call: &Call) -> Result<(), ExitError> {
    match call.format() {
        Format::Table => Err(ExitError(UNSUPPORTED, "table not supported as output format".to_owned())),
        _ => Ok(()),
    }
}

pub(super) fn get_request(call: &Call) -> Result<RangeRequest, ExitError> {
    let f = &call.flags;
    let (keys_only, count_only) = (f.on("keys-only"), f.on("count-only"));
    let (key, range_end) = range("get", call.args(), f.on("prefix"), f.on("from-key"))?;
    if keys_only && count_only {
        let text = "`--keys-only` and `--count-only` cannot be set at the same time, choose one";
        return Err(ExitError(BAD_ARGS, text.to_owned()));
    }
    let serializable = match f.get("consistency") {
        "s" => true,
        "l" => false,
        other => {
            return Err(ExitError(
                UNSUPPORTED,
                format!("unknown consistency flag {}", quote_bytes(other.as_bytes())),
            ));
        }
    };
    let mut order = match f.get("order").to_uppercase().as_str() {
        "" => SortOrder::None,
        "ASCEND" => SortOrder::Ascend,
        "DESCEND" => SortOrder::Descend,
        _ => return Err(ExitError(UNSUPPORTED, format!("bad sort order {}", f.get("order")))),
    };
    let target = match f.get("sort-by").to_uppercase().as_str() {
        "CREATE" => SortTarget::Create,
        "" | "KEY" => SortTarget::Key,
        "MODIFY" => SortTarget::Mod,
        "VALUE" => SortTarget::Value,
        "VERSION" => SortTarget::Version,
        _ => return Err(ExitError(UNSUPPORTED, format!("bad sort target {}", f.get("sort-by")))),
    };
    if target == SortTarget::Key && order == SortOrder::Ascend {
        order = SortOrder::None; // the default order
    }
    for (what, min, max) in
        [("CreateRev", "min-create-rev", "max-create-rev"), ("ModRev", "min-mod-rev", "max-mod-rev")]
    {
        let (a, b) = (f.int(min), f.int(max));
        if b > 0 && a > b {
            return Err(ExitError(UNSUPPORTED, format!("getMin{what}(={a}) > getMax{what}(={b})")));
        }
    }
    Ok(RangeRequest {
        key,
        range_end,
        limit: f.int("limit"),
        revision: f.int("rev"),
        sort_order: order as i32,
        sort_target: target as i32,
        serializable,
        keys_only,
        count_only,
        min_mod_revision: f.int("min-mod-rev"),
        max_mod_revision: f.int("max-mod-rev"),
        min_create_revision: f.int("min-create-rev"),
        max_create_revision: f.int("max-create-rev"),
    })
}

pub(crate) async fn get(call: &Call) -> RunResult {
    let req = get_request(call)?;
    if call.flags.on("count-only") && call.format() != Format::Fields {
        return Err(ExitError(BAD_ARGS, "--count-only is only for `--write-out=fields`".to_owned()));
    }
    let value_only = call.flags.on("print-value-only");
    if value_only && call.format() != Format::Simple {
        return Err(ExitError(BAD_ARGS, "print-value-only is only for `--write-out=simple`".to_owned()));
    }
    let r = match call.flags.on("stream") {
        true => call.client.range_stream(None, req).await?,
        false => call.client.range(None, req).await?,
    };
    call.print(get_text(call, &r, value_only)?).await?;
    Ok(0)
}

pub(super) fn get_json(r: &RangeResponse) -> String {
    let mut o = Obj::default();
    o.raw("header", &printer::header_json(r.header.as_ref()));
    o.list("kvs", &r.kvs.iter().map(printer::kv_json).collect::<Vec<_>>());
    o.bool("more", r.more).int("count", r.count);
    o.end()
}

pub(super) fn get_text(call: &Call, r: &RangeResponse, value_only: bool) -> Result<Vec<u8>, ExitError> {
    no_table(call)?;
    let hex = call.hex();
    Ok(match call.format() {
        Format::Json => (get_json(r) + "\n").into_bytes(),
        Format::Protobuf => r.encode_to_vec(),
        Format::Fields => {
            let mut s = printer::header_fields(r.header.as_ref(), hex);
            r.kvs.iter().for_each(|kv| s += &printer::kv_fields("", kv, hex));
            (s + &format!("\"More\" : {}\n\"Count\" : {}\n", r.more, r.count)).into_bytes()
        }
        _ => r.kvs.iter().flat_map(|kv| printer::kv_simple(kv, hex, value_only)).collect(),
    })
}
