//! `kubectl proxy`: an HTTP server on this machine that passes requests on to the API server with the user's
//! credentials.
//!
//! ```text
//!   curl ── HTTP ──▶ 127.0.0.1:8001 ─ filter(path, host, method) ─ + Authorization ──▶ 127.0.0.1:6443
//!        ◀── head, then each part of the body as it comes (a watch streams until either side closes it) ──
//! ```
//! It ends when its command does. Not modelled here: `--www`, `--unix-socket`, upgrades, klog lines.

use crate::http::Http;
use crate::{Call, ExitError, RunResult};
use futures::stream::{FuturesUnordered, StreamExt};
use futures::{FutureExt, select_biased};
use gocompat::pflag::{Flag, FlagType};
use regex::Regex;
use sim::{Conn, Ctx};
use wire::http::{LAST_CHUNK, Limits, Parser, Request, Response, chunk};

pub(crate) const FLAGS: &[Flag] = &[
    ("port", 'p', FlagType::Int),
    ("address", ' ', FlagType::String),
    ("accept-hosts", ' ', FlagType::String),
    ("accept-paths", ' ', FlagType::String),
    ("reject-paths", ' ', FlagType::String),
    ("reject-methods", ' ', FlagType::String),
    ("disable-filter", ' ', FlagType::Bool),
    ("api-prefix", ' ', FlagType::String),
    ("append-server-path", ' ', FlagType::NotModelledBool),
    ("keepalive", ' ', FlagType::Duration),
    ("www", 'w', FlagType::NotModelled),
    ("www-prefix", 'P', FlagType::NotModelled),
    ("unix-socket", 'u', FlagType::NotModelled),
];

/// Start of the ephemeral port range.
const EPHEMERAL: u64 = 32_768;
const EPHEMERAL_END: u64 = 60_999;

/// The allowed paths, hosts and methods.
struct Filter {
    accept_paths: Vec<Regex>,
    reject_paths: Vec<Regex>,
    accept_hosts: Vec<Regex>,
    reject_methods: Vec<Regex>,
}

impl Filter {
    fn new(call: &Call) -> Result<Filter, ExitError> {
        let list = |flag: &str, default: &str| -> Result<Vec<Regex>, ExitError> {
            let text = call.flags.get(flag).unwrap_or(default);
            let parts = text.split(',').filter(|_| !text.is_empty());
            parts
                .map(|p| {
                    Regex::new(p).map_err(|_| {
                        ExitError::error(format!("Error compiling re: error parsing regexp: `{p}`"))
                    })
                })
                .collect()
        };
        Ok(Filter {
            accept_paths: list("accept-paths", "^.*")?,
            reject_paths: list("reject-paths", "^/api/.*/pods/.*/exec,^/api/.*/pods/.*/attach")?,
            accept_hosts: list("accept-hosts", r"^localhost$,^127\.0\.0\.1$,^\[::1\]$")?,
            reject_methods: list("reject-methods", "^$")?,
        })
    }

    fn accepts(&self, method: &str, path: &str, host: &str) -> bool {
        let any = |list: &[Regex], s: &str| list.iter().any(|r| r.is_match(s));
        !any(&self.reject_paths, path)
            && !any(&self.reject_methods, method)
            && any(&self.accept_paths, path)
            && any(&self.accept_hosts, host)
    }
}

/// Strips the port from a Host header.
fn host_only(header: &str) -> &str {
    match header.rsplit_once(':') {
        Some((host, port))
            if port.bytes().all(|b| b.is_ascii_digit()) && (!host.contains(':') || host.ends_with(']')) =>
        {
            host.strip_prefix('[').and_then(|h| h.strip_suffix(']')).unwrap_or(host)
        }
        _ => header,
    }
}

/// `kubectl proxy`
pub(crate) async fn proxy(call: &Call) -> RunResult {
    let port = call.flags.int("port").unwrap_or(8001);
    let filter = if call.flags.on("disable-filter") { None } else { Some(Filter::new(call)?) };
    if filter.as_ref().is_some_and(|f| f.reject_paths.is_empty() || f.reject_methods.is_empty()) {
        let text =
            "Request filter has been relaxed, your proxy may be vulnerable to attacks, please be cautious";
        call.http.log.klog('W', "proxy.go:182", text).await?;
    }
    let mut prefix = call.flags.get("api-prefix").unwrap_or("/").to_owned();
    if !prefix.ends_with('/') {
        prefix.push('/');
    }
    let address = call.flags.get("address").unwrap_or("127.0.0.1");
    let net = call.cmd.sim().net();
    // The simulation has a single host, so clients always connect over loopback.
    let local = |port: u64| format!("127.0.0.1:{port}");
    let port = match u64::try_from(port) {
        Ok(0) => {
            let rng = call.cmd.sim().rng("kubectl proxy");
            let mut port = EPHEMERAL + rng.below(EPHEMERAL_END - EPHEMERAL);
            while net.listening(&local(port)) {
                port = EPHEMERAL + (port + 1 - EPHEMERAL) % (EPHEMERAL_END - EPHEMERAL);
            }
            port
        }
        Ok(p) if p <= 65_535 => p,
        _ => return Err(ExitError::error(format!("listen tcp: address {port}: invalid port"))),
    };
    if net.listening(&local(port)) {
        return Err(ExitError::error(format!("listen tcp {address}:{port}: bind: address already in use")));
    }
    let listener = net.listen(call.cmd.process(), &local(port));
    let shown = if matches!(address, "0.0.0.0" | "::" | "") { "[::]" } else { address };
    call.line(format!("Starting to serve on {shown}:{port}")).await?;
    let mut open = FuturesUnordered::new();
    loop {
        select_biased! {
            conn = listener.accept().fuse() => match conn {
                Some(conn) => open.push(serve(&call.http, filter.as_ref(), &prefix, conn)),
                None => return Ok(0),
            },
            () = open.select_next_some() => {}
        }
    }
}

/// Serves the requests of a connection sequentially.
async fn serve(http: &Http, filter: Option<&Filter>, prefix: &str, conn: Conn) {
    let mut parser = Parser::requests(Limits { body: 64 << 20, ..Limits::default() });
    let (mut partial, mut ctx) = (None, None);
    loop {
        match parser.next_request(&mut partial) {
            Ok(Some(req)) => {
                let close = req.header("connection").is_some_and(|c| c.eq_ignore_ascii_case("close"));
                if pass(http, filter, prefix, &conn, req, ctx.take()).await.is_none() || close {
                    return conn.close();
                }
            }
            Ok(None) => match conn.recv().await {
                Some(frame) => {
                    ctx = frame.ctx.or(ctx);
                    parser.push(&frame.body);
                }
                None => return,
            },
            Err(_) => {
                let text = text(400, "400 Bad Request").with_header("Connection", "close");
                let _ = conn.send(text.encode(), ctx).await; // it is closed next
                return conn.close();
            }
        }
    }
}

/// Builds a response from the proxy itself.
fn text(status: u16, body: &str) -> Response {
    Response::new(status)
        .with_header("Content-Type", "text/plain; charset=utf-8")
        .with_header("X-Content-Type-Options", "nosniff")
        .with_body(format!("{body}\n"))
}

const HOP_BY_HOP: &[&str] = &[
    "connection",
    "proxy-connection",
    "keep-alive",
    "proxy-authenticate",
    "proxy-authorization",
    "te",
    "trailer",
    "transfer-encoding",
    "upgrade",
    "content-length",
];

/// Forwards a request. Returns `None` if either side disconnects.
async fn pass(
    http: &Http,
    filter: Option<&Filter>,
    prefix: &str,
    conn: &Conn,
    mut req: Request,
    ctx: Option<Ctx>,
) -> Option<()> {
    let host = host_only(req.header("host").unwrap_or("")).to_owned();
    let Some(rest) = req.target.strip_prefix(prefix) else {
        return conn.send(text(404, "404 page not found").encode(), ctx).await.ok();
    };
    if !prefix.starts_with("/api") && prefix != "/" {
        req.target = format!("/{rest}");
    }
    if filter.is_some_and(|f| !f.accepts(&req.method, req.path(), &host)) {
        return conn.send(text(403, "Forbidden").encode(), ctx).await.ok();
    }
    let head = req.method == "HEAD";
    req.headers.retain(|(n, _)| {
        !HOP_BY_HOP.contains(&n.to_ascii_lowercase().as_str()) && !n.eq_ignore_ascii_case("host")
    });
    req.headers.push(("X-Forwarded-For".into(), "127.0.0.1".into()));
    let mut response = match http.client.stream(ctx, req).await {
        Ok(a) => a,
        Err(e) => return conn.send(text(500, &e.to_string()).encode(), ctx).await.ok(),
    };
    let length = response
        .head
        .headers
        .iter()
        .find(|h| h.0.eq_ignore_ascii_case("content-length"))
        .map(|h| h.1.clone());
    let mut out = Response::new(response.head.status);
    out.headers = response.head.headers.clone();
    out.headers.retain(|(n, _)| !HOP_BY_HOP.contains(&n.to_ascii_lowercase().as_str()));
    if let Some(l) = &length {
        out.headers.push(("Content-Length".into(), l.clone()));
    }
    out.headers.sort_by(|a, b| a.0.cmp(&b.0)); // as Go's reverse proxy writes them on
    let whole = length.is_some() || head || matches!(out.status, 100..=199 | 204 | 304);
    let first = if whole { out.encode() } else { out.encode_chunked_head() };
    conn.send(first, ctx).await.ok()?;
    loop {
        match response.next().await {
            Ok(Some(part)) => {
                let ctx = response.last_ctx().or(ctx);
                conn.send(if whole { part } else { chunk(&part) }, ctx).await.ok()?;
            }
            Ok(None) if whole => return Some(()),
            Ok(None) => return conn.send(bytes::Bytes::from_static(LAST_CHUNK), ctx).await.ok(),
            Err(_) => return None,
        }
    }
}

#[cfg(test)]
mod tests {
    use super::host_only;

    #[test]
    fn hosts() {
        assert_eq!(host_only("localhost:8001"), "localhost");
        assert_eq!(host_only("127.0.0.1"), "127.0.0.1");
        assert_eq!(host_only("[::1]:8001"), "::1");
    }
}
