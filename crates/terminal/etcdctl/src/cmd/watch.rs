//! `watch`: events as they happen, until interrupted or cancelled by the server.

use super::{COMMANDS, get, txn};
use crate::flags::Flags;
use crate::printer::{self, Format, Obj};
use crate::{BAD_ARGS, Call, ExitError, GENERIC, INTERRUPTED, INVALID_INPUT, RunResult, error_text};
use bytes::Bytes;
use etcd_client::WatchOptions;
use futures::channel::mpsc;
use futures::future::{Either, LocalBoxFuture};
use futures::stream::FuturesUnordered;
use futures::{FutureExt, StreamExt};
use gocompat::strconv::quote_bytes;
use prost::Message;
use wire::etcdserverpb::WatchResponse;
use wire::mvccpb::Event;

const DELETE: i32 = 1;
const EXCLUSIVE: &str = "`range_end` and `--prefix` are mutually exclusive";

/// Parses the watch options and the command to run for each event.
fn arguments(call: &Call, flags: &Flags) -> Result<(WatchOptions, Vec<String>), ExitError> {
    let args = &flags.parsed.args;
    let env = |n: &str| call.cmd.env.get(n).cloned().unwrap_or_default();
    let (env_key, env_end) = (env("ETCDCTL_WATCH_KEY"), env("ETCDCTL_WATCH_RANGE_END"));
    let bad = |text: &str| ExitError(BAD_ARGS, text.to_owned());
    let (watched, exec) = match flags.parsed.dash {
        Some(n) => (&args[..n.min(args.len())], args[n.min(args.len())..].to_vec()),
        None => (&args[..], Vec::new()),
    };
    if flags.parsed.dash.is_some() && exec.is_empty() {
        return Err(bad("bad number of arguments (found separator --, but no commands)"));
    }
    let (key, end) = match (watched, env_key.as_str()) {
        ([], "") => return Err(bad("bad number of arguments")),
        ([], k) => (k.to_owned(), env_end),
        ([_, ..], k) if !k.is_empty() => {
            return Err(bad("bad number of arguments (found conflicting environment key)"));
        }
        ([k, rest @ ..], _) => (k.clone(), rest.first().cloned().unwrap_or_default()),
    };
    let prefix = flags.on("prefix");
    if prefix && !end.is_empty() {
        return Err(bad(EXCLUSIVE));
    }
    let mut key = Bytes::from(key.into_bytes());
    let range_end = if prefix && key.is_empty() {
        key = Bytes::from_static(&[0]);
        Bytes::from_static(&[0])
    } else if prefix {
        wire::prefix_end(&key)
    } else {
        Bytes::from(end.into_bytes())
    };
    let options = WatchOptions {
        key,
        range_end,
        start_revision: flags.int("rev"),
        prev_kv: flags.on("prev-kv"),
        progress_notify: flags.on("progress-notify"),
        ..WatchOptions::default()
    };
    Ok((options, exec))
}

pub(crate) async fn watch(call: &Call) -> RunResult {
    let env = |n: &str| call.cmd.env.get(n).filter(|v| !v.is_empty());
    if let (None, Some(end)) = (env("ETCDCTL_WATCH_KEY"), env("ETCDCTL_WATCH_RANGE_END")) {
        let end = quote_bytes(end.as_bytes());
        let text = format!("ETCDCTL_WATCH_KEY is empty but got ETCDCTL_WATCH_RANGE_END={end}");
        return Err(ExitError(BAD_ARGS, text));
    }
    if call.flags.on("interactive") {
        return interactive(call).await;
    }
    let (options, exec) = arguments(call, &call.flags)?;
    follow(call, options, &exec, mpsc::unbounded().1).await?;
    Err(ExitError(INTERRUPTED, "watch is canceled by the server".to_owned()))
}

/// Reads one command per line from standard input while earlier watches keep running.
async fn interactive(call: &Call) -> RunResult {
    let (start, mut started) = mpsc::unbounded::<LocalBoxFuture<'_, Result<(), ExitError>>>();
    let reading = async {
        let mut requested: Vec<mpsc::UnboundedSender<()>> = Vec::new();
        let mut has_revision = false;
        while let Some(line) = call.cmd.io.stdin.line().await {
            let line = String::from_utf8_lossy(&line).into_owned();
            let words = txn::words(&line);
            let refuse = |why: &str| call.cmd.err(format!("Invalid command{why}\n"));
            match words.first().map(String::as_str) {
                None => refuse(&format!(": {line} (watch and progress supported)")).await?,
                Some("progress") => {
                    // Upstream's watches share a stream, which reports progress only once all have caught up.
                    if has_revision && requested.len() > 1 {
                        call.cmd
                            .err("not modelled here: progress withheld by another watch's --rev\n")
                            .await?;
                    }
                    requested.retain(|w| w.unbounded_send(()).is_ok());
                }
                Some("watch") if words.len() < 2 && !call.cmd.env.contains_key("ETCDCTL_WATCH_KEY") => {
                    refuse(&format!(" {line} (command type or key is not provided)")).await?;
                }
                Some("watch") => {
                    let own = COMMANDS.iter().find(|c| c.path == "watch").map_or(&[][..], |c| c.flags);
                    let flags = Flags::parse(&words[1..], own)
                        .map_err(|ExitError(_, text)| ExitError(BAD_ARGS, text))?;
                    match arguments(call, &flags) {
                        Ok((options, exec)) => {
                            let (progress_tx, progress) = mpsc::unbounded();
                            requested.push(progress_tx);
                            has_revision |= options.start_revision > 0;
                            let watch = async move { follow(call, options, &exec, progress).await };
                            let _ = start.unbounded_send(watch.boxed_local()); // the other half lives as long
                        }
                        Err(ExitError(_, text)) if text == EXCLUSIVE => {
                            refuse(&format!(" {line} ({text})")).await?;
                        }
                        Err(e) => return Err(e),
                    }
                }
                Some(_) => refuse(&format!(" {line} (only support watch)")).await?,
            }
        }
        Err(ExitError(INVALID_INPUT, "error reading watch request line: EOF".to_owned()))
    };
    let watching = async {
        let mut all = FuturesUnordered::new();
        loop {
            futures::select_biased! {
                w = started.next() => all.extend(w),
                r = all.select_next_some() => r?,
            }
        }
    };
    futures::pin_mut!(reading, watching);
    match futures::future::select(reading, watching).await {
        Either::Left((r, _)) | Either::Right((r, _)) => r,
    }
}

/// Prints events until the server cancels the watch, and forwards progress requests.
async fn follow(
    call: &Call,
    options: WatchOptions,
    exec: &[String],
    mut progress: mpsc::UnboundedReceiver<()>,
) -> Result<(), ExitError> {
    let mut watcher =
        call.client.require_leader().watcher(None, WatchOptions { created_notify: true, ..options });
    let mut traced = watcher.trace().await;
    loop {
        let next = {
            let mut next = core::pin::pin!(watcher.recv().fuse());
            futures::select_biased! {
                r = next => Some(r),
                _ = progress.select_next_some() => None,
            }
        };
        if let Some(Some(result)) = &next
            && let Some(traced) = traced.take()
        {
            traced.finish(result.clone().map(|response| response.encode_to_vec()).as_deref()).await;
        }
        let r = match next {
            None => {
                watcher.request_progress();
                continue;
            }
            Some(None) => return Ok(()),
            // Of a rejected watch, clientv3 passes on only the reason.
            Some(Some(Ok(r))) if r.created && r.canceled => {
                WatchResponse { canceled: true, cancel_reason: r.cancel_reason, ..Default::default() }
            }
            Some(Some(Ok(r))) => r,
            Some(Some(Err(e))) => {
                WatchResponse { canceled: true, cancel_reason: error_text(&e), ..Default::default() }
            }
        };
        if r.canceled {
            let why = match (r.compact_revision, r.cancel_reason.as_str()) {
                (c, _) if c > 0 => "etcdserver: mvcc: required revision has been compacted".to_owned(),
                (_, "") => "etcdserver: mvcc: future revision".to_owned(),
                (_, reason) => reason.to_owned(),
            };
            call.eprint(format!("watch was canceled ({why})\n")).await?;
            call.print(text(call, &r)?).await?;
            return Ok(());
        }
        if r.created {
            continue;
        }
        let revision = r.header.as_ref().map_or(0, |h| h.revision);
        if r.events.is_empty() {
            call.print(format!("progress notify: {revision}\n")).await?;
        }
        call.print(text(call, &r)?).await?;
        for e in &r.events {
            run(call, exec, revision, e).await?;
        }
    }
}

/// Runs the command given after `--` for an event.
async fn run(call: &Call, exec: &[String], revision: i64, e: &Event) -> Result<(), ExitError> {
    let Some((name, args)) = exec.split_first() else { return Ok(()) };
    let kv = e.kv.clone().unwrap_or_default();
    let shell = &call.cmd.shell;
    shell.export("ETCD_WATCH_REVISION", &revision.to_string());
    shell.export("ETCD_WATCH_EVENT_TYPE", if e.r#type == DELETE { "\"DELETE\"" } else { "\"PUT\"" });
    shell.export("ETCD_WATCH_KEY", &quote_bytes(&kv.key));
    shell.export("ETCD_WATCH_VALUE", &quote_bytes(&kv.value));
    let why = match call.cmd.exists(name) {
        true => match call.cmd.run(name, args.to_vec(), &call.cmd.io).await {
            0 => return Ok(()),
            status => format!("exit status {status}"),
        },
        false => format!("exec: {}: executable file not found in $PATH", quote_bytes(name.as_bytes())),
    };
    let words: Vec<String> = exec.iter().map(|w| quote_bytes(w.as_bytes())).collect();
    call.cmd.err(format!("command [{}] error ({why})\n", words.join(" "))).await?;
    Err(ExitError(GENERIC, String::new()))
}

fn json(r: &WatchResponse) -> String {
    let event = |e: &Event| {
        let mut o = Obj::default();
        o.int("type", i64::from(e.r#type));
        if let Some(kv) = &e.kv {
            o.raw("kv", &printer::kv_json(kv));
        }
        if let Some(kv) = &e.prev_kv {
            o.raw("prev_kv", &printer::kv_json(kv));
        }
        o.end()
    };
    let events: Vec<String> = r.events.iter().map(event).collect();
    format!(
        "{{\"Header\":{},\"Events\":{},\"CompactRevision\":{},\"Canceled\":{},\"Created\":{},\"CancelReason\":{}}}\n",
        printer::header_json(r.header.as_ref()),
        if events.is_empty() { "null".to_owned() } else { format!("[{}]", events.join(",")) },
        r.compact_revision,
        r.canceled,
        r.created,
        // A response without a header comes from the client, which keeps its reason elsewhere.
        printer::json_string(if r.header.is_some() { &r.cancel_reason } else { "" })
    )
}

fn text(call: &Call, r: &WatchResponse) -> Result<Vec<u8>, ExitError> {
    get::no_table(call)?;
    let hex = call.hex();
    let name = |e: &Event| if e.r#type == DELETE { "DELETE" } else { "PUT" };
    Ok(match call.format() {
        Format::Json => json(r).into_bytes(),
        Format::Protobuf => {
            WatchResponse { watch_id: 0, cancel_reason: String::new(), fragment: false, ..r.clone() }
                .encode_to_vec()
        }
        Format::Fields => {
            let mut s = printer::header_fields(r.header.as_ref(), hex);
            for e in &r.events {
                s += &format!("\"Type\" : {}\n", name(e));
                if let Some(kv) = &e.prev_kv {
                    s += &printer::kv_fields("Prev", kv, hex);
                }
                s += &printer::kv_fields("", &e.kv.clone().unwrap_or_default(), hex);
            }
            s.into_bytes()
        }
        _ => {
            let mut out = Vec::new();
            for e in &r.events {
                out.extend_from_slice(name(e).as_bytes());
                out.push(b'\n');
                if let Some(kv) = &e.prev_kv {
                    out.extend(printer::kv_simple(kv, hex, false));
                }
                out.extend(printer::kv_simple(&e.kv.clone().unwrap_or_default(), hex, false));
            }
            out
        }
    })
}
