//! `txn`: compares, then two lists of operations, from standard input.

use super::{COMMANDS, del, get, put};
use crate::flags::{Flags, GLOBAL};
use crate::printer::{self, Format, Obj};
use crate::{Call, ExitError, INVALID_INPUT, RunResult, usage};
use gocompat::strconv::quote_bytes;
use shell::Cmd;
use wire::etcdserverpb::compare::{CompareResult, CompareTarget, TargetUnion};
use wire::etcdserverpb::*;

fn invalid(text: String) -> ExitError {
    ExitError(INVALID_INPUT, text)
}

/// An operation and the invocation that prints its response.
struct Op {
    request: RequestOp,
    call: Call,
}

pub(crate) async fn txn(call: &Call) -> RunResult {
    if !call.args().is_empty() {
        return Err(ExitError(crate::BAD_ARGS, "txn command does not accept argument".to_owned()));
    }
    let interactive = call.flags.on("interactive");
    let mut compare = Vec::new();
    for line in block(call, interactive.then_some("compares:"), |line| parse_compare(line).map(drop)).await? {
        compare.push(parse_compare(&line)?);
    }
    let mut lists = Vec::new();
    for title in ["success requests (get, put, del):", "failure requests (get, put, del):"] {
        let mut ops = Vec::new();
        for line in block(call, interactive.then_some(title), |_| Ok(())).await? {
            ops.push(parse_op(call, &line).await?);
        }
        lists.push(ops);
    }
    let requests = |ops: &[Op]| ops.iter().map(|o| o.request.clone()).collect();
    let req = TxnRequest { compare, success: requests(&lists[0]), failure: requests(&lists[1]) };
    let r = call.client.txn(None, req).await?;
    let ran = &lists[usize::from(!r.succeeded)];
    call.print(response(call, &r, ran)?).await?;
    Ok(0)
}

/// Processes lines as they arrive, up to an empty line.
async fn block(
    call: &Call,
    title: Option<&str>,
    check: impl Fn(&str) -> Result<(), ExitError>,
) -> Result<Vec<String>, ExitError> {
    if let Some(t) = title {
        call.print(format!("{t}\n")).await?;
    }
    let mut lines = Vec::new();
    loop {
        let Some(line) = call.cmd.io.stdin.line().await else { return Err(invalid("EOF".to_owned())) };
        let text = String::from_utf8_lossy(&line).into_owned();
        if text.is_empty() {
            return Ok(lines);
        }
        check(&text)?;
        lines.push(text);
    }
}

/// `target("key") op "value"`.
fn parse_compare(line: &str) -> Result<Compare, ExitError> {
    let (target, rest) =
        line.split_once('(').ok_or_else(|| invalid(format!("malformed comparison: {line}")))?;
    // The error includes the fields parsed so far.
    let (mut key, mut op, mut value) = (Vec::new(), "", Vec::new());
    let mut read = || -> Option<()> {
        let (text, rest) = go_string(rest)?;
        key = text;
        let rest = rest.strip_prefix(") ")?.trim_start();
        op = rest.split(' ').next().unwrap_or(rest);
        value = go_string(rest[op.len()..].trim_start())?.0;
        Some(())
    };
    if read().is_none() {
        let (key, value) = (quote_bytes(&key), quote_bytes(&value));
        return Err(invalid(format!("malformed comparison: {line}; got {target}({key}) {op} {value}")));
    }
    let number = || {
        let text = std::str::from_utf8(&value).ok().and_then(|v| v.parse::<i64>().ok());
        text.ok_or_else(|| invalid(format!("invalid txn compare request: {line}")))
    };
    let (kind, union) = match target {
        "ver" | "version" => (CompareTarget::Version, TargetUnion::Version(number()?)),
        "c" | "create" => (CompareTarget::Create, TargetUnion::CreateRevision(number()?)),
        "m" | "mod" => (CompareTarget::Mod, TargetUnion::ModRevision(number()?)),
        "val" | "value" => (CompareTarget::Value, TargetUnion::Value(value.clone().into())),
        "lease" => return Err(panicked("bad value")),
        other => return Err(invalid(format!("malformed comparison: {line} (unknown target {other})"))),
    };
    let result = match op {
        "=" => CompareResult::Equal,
        "!=" => CompareResult::NotEqual,
        "<" => CompareResult::Less,
        ">" => CompareResult::Greater,
        _ => return Err(panicked("Unknown result op")),
    };
    Ok(Compare {
        result: result as i32,
        target: kind as i32,
        key: key.into(),
        target_union: Some(union),
        ..Compare::default()
    })
}

/// Reproduces an upstream panic, without the stack trace.
fn panicked(why: &str) -> ExitError {
    ExitError(2, format!("panic: {why}\n\ngoroutine 1 [running]:\n"))
}

/// Parses a leading double-quoted Go string. Returns its bytes and the remaining input.
fn go_string(s: &str) -> Option<(Vec<u8>, &str)> {
    let body = s.strip_prefix('"')?;
    let mut out = Vec::new();
    let mut chars = body.char_indices();
    while let Some((i, c)) = chars.next() {
        match c {
            '"' => return Some((out, &body[i + 1..])),
            '\\' => match chars.next()?.1 {
                'n' => out.push(b'\n'),
                't' => out.push(b'\t'),
                'r' => out.push(b'\r'),
                '\\' => out.push(b'\\'),
                '"' => out.push(b'"'),
                'x' => {
                    let hex: String = [chars.next()?.1, chars.next()?.1].iter().collect();
                    out.push(u8::from_str_radix(&hex, 16).ok()?);
                }
                _ => return None,
            },
            c => out.extend_from_slice(c.encode_utf8(&mut [0; 4]).as_bytes()),
        }
    }
    None
}

/// Splits a line as etcdctl's Argify does: blanks, double quotes with Go escapes, single quotes raw.
pub(super) fn words(line: &str) -> Vec<String> {
    let mut out = Vec::new();
    let mut rest = line.trim_start();
    while !rest.is_empty() {
        if let Some((text, tail)) = go_string(rest) {
            out.push(String::from_utf8_lossy(&text).into_owned());
            rest = tail.trim_start();
        } else if let Some(tail) = rest.strip_prefix('\'')
            && let Some((text, tail)) = tail.split_once('\'')
        {
            out.push(text.to_owned());
            rest = tail.trim_start();
        } else {
            let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
            out.push(rest[..end].to_owned());
            rest = rest[end..].trim_start();
        }
    }
    out
}

async fn parse_op(call: &Call, line: &str) -> Result<Op, ExitError> {
    let words = words(line);
    if words.len() < 2 {
        return Err(invalid(format!("invalid txn compare request: {line}")));
    }
    let name = words[0].as_str();
    let Some(own) = COMMANDS.iter().find(|c| c.path == name && matches!(name, "put" | "get" | "del")) else {
        return Err(invalid(format!("invalid txn request: {line}")));
    };
    let parsed = Flags::parse(&words[1..], own.flags).ok();
    // Global flags are not accepted inside a transaction.
    let Some(mut flags) = parsed.filter(|f| GLOBAL.iter().all(|s| !f.was_given(s.name))) else {
        call.print(usage::request(own)).await?;
        return Err(invalid(format!("invalid txn request: {line}")));
    };
    flags.inherit(&call.flags);
    let cmd = Cmd {
        name: call.cmd.name.clone(),
        args: Vec::new(),
        env: Default::default(),
        cwd: call.cmd.cwd.clone(),
        io: shell::Io { stdin: shell::Input::empty(), ..call.cmd.io.clone() },
        shell: call.cmd.shell.clone(),
    };
    let inner = Call {
        cmd,
        flags,
        client: call.client.clone(),
        connector: call.connector.clone(),
        log: call.log.clone(),
    };
    let request = match name {
        "put" => request_op::Request::RequestPut(put::put_request(&inner).await?),
        "get" => request_op::Request::RequestRange(get::get_request(&inner)?),
        _ => request_op::Request::RequestDeleteRange(del::del_request(&inner)?),
    };
    Ok(Op { request: RequestOp { request: Some(request) }, call: inner })
}

fn response(call: &Call, r: &TxnResponse, ops: &[Op]) -> Result<Vec<u8>, ExitError> {
    use response_op::Response;
    let responses = r.responses.iter().filter_map(|r| r.response.as_ref());
    get::no_table(call)?;
    Ok(match call.format() {
        Format::Protobuf => prost::Message::encode_to_vec(r),
        Format::Json => {
            let item = |r: &Response| {
                let inner = match r {
                    Response::ResponsePut(p) => format!("\"response_put\":{}", put::put_json(p)),
                    Response::ResponseRange(g) => format!("\"response_range\":{}", get::get_json(g)),
                    Response::ResponseDeleteRange(d) => {
                        format!("\"response_delete_range\":{}", del::del_json(d))
                    }
                    Response::ResponseTxn(_) => "\"response_txn\":{}".to_owned(),
                };
                format!("{{\"Response\":{{{inner}}}}}")
            };
            let mut o = Obj::default();
            o.raw("header", &printer::header_json(r.header.as_ref())).bool("succeeded", r.succeeded);
            o.list("responses", &responses.map(item).collect::<Vec<_>>());
            (o.end() + "\n").into_bytes()
        }
        format => {
            let mut out = if format == Format::Fields {
                let head = printer::header_fields(r.header.as_ref(), call.hex());
                (head + &format!("\"Succeeded\" : {}\n", r.succeeded)).into_bytes()
            } else {
                if r.succeeded { b"SUCCESS\n".to_vec() } else { b"FAILURE\n".to_vec() }
            };
            for (response, op) in responses.zip(ops) {
                if format != Format::Fields {
                    out.push(b'\n');
                }
                out.extend(match response {
                    Response::ResponsePut(p) => put::put_text(&op.call, p)?,
                    Response::ResponseRange(g) => get::get_text(&op.call, g, false)?,
                    Response::ResponseDeleteRange(d) => del::del_text(&op.call, d)?,
                    Response::ResponseTxn(_) => Vec::new(),
                });
            }
            out
        }
    })
}
