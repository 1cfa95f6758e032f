//! `curl` over the simulated network, with one connection per transfer.

mod certificates;
mod config;

use crate::getopt::{Opt, Opts};
use indexmap::IndexMap;
use kube_client::transport::{ClientError, HttpClient};
use kube_client::url::{Url, UrlError};
use shell::{Cmd, CommandResult, Exit, Output};
use sim::{ConnectError, Duration};
use wire::http::{Request, Version, escape};

const OPTIONS: &[Opt] = &[
    Opt::value('X', "request"),
    Opt::value('H', "header"),
    Opt::value('d', "data"),
    Opt::value('\u{1}', "data-raw"),
    Opt::value('\u{2}', "data-binary"),
    Opt::value('\u{3}', "data-ascii"),
    Opt::value('\u{4}', "data-urlencode"),
    Opt::value('\u{5}', "json"),
    Opt::flag('G', "get"),
    Opt::flag('I', "head"),
    Opt::flag('i', "include"),
    Opt::flag('s', "silent"),
    Opt::flag('S', "show-error"),
    Opt::flag('v', "verbose"),
    Opt::flag('k', "insecure"),
    Opt::flag('f', "fail"),
    Opt::flag('L', "location"),
    Opt::flag('N', "no-buffer"),
    Opt::flag('O', "remote-name"),
    Opt::flag('g', "globoff"),
    Opt::flag('q', "disable"),
    Opt::value('o', "output"),
    Opt::value('D', "dump-header"),
    Opt::value('w', "write-out"),
    Opt::value('m', "max-time"),
    Opt::value('A', "user-agent"),
    Opt::value('e', "referer"),
    Opt::value('u', "user"),
    Opt::value('E', "cert"),
    Opt::value('T', "upload-file"),
    Opt::value('\0', "key"),
    Opt::value('\0', "cacert"),
    Opt::value('\0', "capath"),
    Opt::value('\0', "connect-timeout"),
    Opt::value('\0', "url"),
    Opt::value('\0', "retry"),
    Opt::value('\0', "retry-delay"),
    Opt::flag('\0', "compressed"),
    Opt::flag('\0', "fail-with-body"),
    Opt::flag('\0', "http1.1"),
    Opt::flag('\0', "http2"),
    Opt::flag('\0', "no-progress-meter"),
];

/// Builds the request body from the data options. Fails with an exit status and a message.
async fn body(cmd: &Cmd, o: &Opts) -> Result<Option<Vec<u8>>, (i32, String)> {
    let mut out: Option<Vec<u8>> = None;
    for (_, long, value) in &o.given {
        if !matches!(*long, "data" | "data-raw" | "data-binary" | "data-ascii" | "data-urlencode" | "json") {
            continue;
        }
        let part = match value.strip_prefix('@').filter(|_| *long != "data-raw" && *long != "data-urlencode")
        {
            None if *long == "data-urlencode" => match value.split_once('=') {
                Some((name, text)) if !name.is_empty() => format!("{name}={}", escape(text)).into_bytes(),
                Some((_, text)) => escape(text).into_bytes(),
                None => escape(value).into_bytes(),
            },
            None => value.clone().into_bytes(),
            Some(file) => {
                let Ok(data) = cmd.read_file(file).await else {
                    return Err((26, format!("Failed to open {file}")));
                };
                let mut data = data.to_vec();
                if matches!(*long, "data" | "data-ascii") {
                    data.retain(|b| !matches!(b, b'\r' | b'\n' | 0));
                }
                data
            }
        };
        match &mut out {
            Some(all) if *long != "json" => {
                all.push(b'&');
                all.extend(part);
            }
            Some(all) => all.extend(part),
            None => out = Some(part),
        }
    }
    Ok(out)
}

/// `-w` with `%{…}`.
fn write_out(format: &str, facts: &IndexMap<&str, String>) -> String {
    let mut out = String::new();
    let mut rest = format;
    while let Some(c) = rest.chars().next() {
        if let Some(name) = rest.strip_prefix("%{")
            && let Some(end) = name.find('}')
        {
            match facts.get(&name[..end]) {
                Some(value) => out.push_str(value),
                None => out.push_str(&format!("curl: unknown --write-out variable: '{}'\n", &name[..end])),
            }
            rest = &name[end + 1..];
            continue;
        }
        let escaped = [("\\n", '\n'), ("\\t", '\t'), ("\\r", '\r'), ("%%", '%')];
        if let Some((text, to)) = escaped.into_iter().find(|(text, _)| rest.starts_with(text)) {
            out.push(to);
            rest = &rest[text.len()..];
            continue;
        }
        out.push(c);
        rest = &rest[c.len_utf8()..];
    }
    out
}

pub(crate) async fn curl(cmd: Cmd) -> CommandResult {
    cmd.sim().begin_client();
    let words = match config::words(&cmd).await {
        Ok(words) => words,
        Err(file) => {
            cmd.err(format!(
                "curl: cannot read config from '{file}'\ncurl: option -K: error encountered when reading a file\n\
                 curl: try 'curl --help' or 'curl --manual' for more information\n"
            ))
            .await?;
            return Ok(26);
        }
    };
    let o = match Opts::parse(&words, OPTIONS) {
        Ok(o) => o,
        Err(error) => {
            let text = error
                .0
                .replace("unrecognized option '", "option ")
                .replace("invalid option -- '", "option -");
            let text = match text.strip_prefix("option requires an argument -- '") {
                Some(letter) => format!("option -{}: requires parameter", letter.trim_end_matches('\'')),
                None => format!("{}: is unknown", text.trim_end_matches('\'')),
            };
            cmd.err(format!(
                "curl: {text}\ncurl: try 'curl --help' or 'curl --manual' for more information\n"
            ))
            .await?;
            return Ok(2);
        }
    };
    let mut urls: Vec<String> = o.given.iter().filter(|g| g.1 == "url").map(|g| g.2.clone()).collect();
    urls.extend(o.operands.iter().cloned());
    if urls.is_empty() {
        cmd.err("curl: no URL specified!\ncurl: try 'curl --help' or 'curl --manual' for more information\n")
            .await?;
        return Ok(2);
    }
    let mut status = 0;
    for url in &urls {
        status = match o.get('m').and_then(|m| m.parse::<f64>().ok()).filter(|m| *m > 0.0) {
            None => transfer(&cmd, &o, url).await?,
            Some(limit) => {
                let limit = Duration::from_secs_f64(limit.min(4e9));
                match cmd.sim().timeout(limit, transfer(&cmd, &o, url)).await {
                    Ok(ran) => ran?,
                    Err(_) => {
                        let text = format!(
                            "Operation timed out after {} milliseconds with 0 bytes received",
                            limit.as_millis()
                        );
                        report_error(&cmd, &o, 28, &text).await?
                    }
                }
            }
        };
    }
    Ok(status)
}

/// The explanation that follows error 60.
const UNVERIFIED: &str = "\nMore details here: https://curl.se/docs/sslcerts.html\n\n\
curl failed to verify the legitimacy of the server and therefore could not\n\
establish a secure connection to it. To learn more about this situation and\n\
how to fix it, please visit the web page mentioned above.";

/// Prints the error unless silenced, and returns `status`.
async fn report_error(cmd: &Cmd, o: &Opts, status: i32, text: &str) -> Result<i32, Exit> {
    cmd.sim().note(trace::Note::Error(text.to_owned()));
    if !o.has('s') || o.has('S') {
        cmd.err(format!("curl: ({status}) {text}\n")).await?;
    }
    Ok(status)
}

/// Size of curl's output buffer.
const BUFFER: usize = 4096;

/// The progress meter, shown unless the response goes to the terminal.
struct Meter {
    shown: bool,
    started: sim::Time,
}

impl Meter {
    async fn begin(cmd: &Cmd, o: &Opts) -> Result<Meter, Exit> {
        let to_terminal = o.get('o').is_none_or(|f| f == "-") && !o.has('O') && cmd.io.stdout.is_terminal();
        let shown = !to_terminal && !o.has('s') && !o.has_long("no-progress-meter");
        let meter = Meter { shown, started: cmd.sim().now() };
        if shown {
            let head = "  % Total    % Received % Xferd  Average Speed   Time    Time     Time  Current\n\
                        \x20                                Dload  Upload   Total   Spent    Left  Speed\n";
            cmd.err(format!("{head}{}", meter.line(cmd, 0, None, 0))).await?;
        }
        Ok(meter)
    }

    /// Prints the final line of the progress meter.
    async fn end(&self, cmd: &Cmd, received: u64, announced: Option<u64>, sent: u64) -> Result<(), Exit> {
        if self.shown {
            cmd.err(self.line(cmd, received, announced, sent) + "\n").await?;
        }
        Ok(())
    }

    fn line(&self, cmd: &Cmd, received: u64, announced: Option<u64>, sent: u64) -> String {
        let seconds = cmd.sim().now().since(self.started).as_secs_f64().max(1e-6);
        let speed = |n: u64| short((n as f64 / seconds) as u64);
        let percent = |n: u64, of: u64| (n * 100).checked_div(of).unwrap_or(0);
        let all = percent(received + sent, received + sent);
        let spent = match seconds as u64 {
            0 => "--:--:--".to_owned(),
            s => format!("{}:{:02}:{:02}", s / 3600, s / 60 % 60, s % 60),
        };
        format!(
            "\r{all:3} {:>5}  {:3} {:>5}  {:3} {:>5}  {:>5}  {:>5} --:--:-- {spent:>8} --:--:-- {:>5}",
            short(received + sent),
            percent(received, announced.unwrap_or(0)),
            short(received),
            percent(sent, sent),
            short(sent),
            speed(received),
            speed(sent),
            speed(received + sent),
        )
    }
}

/// A number of bytes in five characters.
fn short(n: u64) -> String {
    match n {
        0..=99_999 => n.to_string(),
        100_000..=10_239_999 => format!("{}k", n / 1024),
        10_240_000..=104_857_599 => format!("{}.{}M", n >> 20, ((n & 0xf_ffff) * 10) >> 20),
        _ => format!("{}M", n >> 20),
    }
}

/// Formats a message head for `-v`.
fn verbose_lines(mark: char, message: &[u8]) -> String {
    let text = String::from_utf8_lossy(message);
    let head = text.split_once("\r\n\r\n").map_or(&*text, |t| t.0);
    head.split("\r\n").map(|line| format!("{mark} {line}\r\n")).collect::<String>() + &format!("{mark} \r\n")
}

async fn transfer(cmd: &Cmd, o: &Opts, text: &str) -> Result<i32, Exit> {
    let started = cmd.sim().now();
    let url = match Url::parse(text) {
        Ok(url) => url,
        Err(e @ UrlError::Scheme(_)) => return report_error(cmd, o, 1, &e.to_string()).await,
        Err(e @ UrlError::Malformed) => return report_error(cmd, o, 3, &e.to_string()).await,
    };
    let data = match body(cmd, o).await {
        Ok(data) => data,
        Err((status, text)) => return report_error(cmd, o, status, &text).await,
    };
    let mut target = url.target.clone();
    let mut data = data;
    if o.has('G')
        && let Some(query) = data.take()
    {
        let join = if target.contains('?') { '&' } else { '?' };
        target = format!("{target}{join}{}", String::from_utf8_lossy(&query));
    }
    if let Some(file) = o.get('T') {
        match cmd.read_file(file).await {
            Ok(bytes) => data = Some(bytes.to_vec()),
            Err(_) => return report_error(cmd, o, 26, &format!("Can't open '{file}'!")).await,
        }
    }
    let method = match o.get('X') {
        Some(method) => method.to_owned(),
        None if o.has('I') => "HEAD".into(),
        None if o.has('T') => "PUT".into(),
        None if data.is_some() => "POST".into(),
        None => "GET".into(),
    };
    let default = if url.https { 443 } else { 80 };
    let host = if url.port == default { url.host.clone() } else { format!("{}:{}", url.host, url.port) };
    let mut headers: Vec<(String, String)> = vec![
        ("Host".into(), host),
        ("User-Agent".into(), o.get('A').unwrap_or("curl/7.88.1").into()),
        ("Accept".into(), "*/*".into()),
    ];
    if o.has_long("json") {
        headers[2].1 = "application/json".into();
        headers.push(("Content-Type".into(), "application/json".into()));
    }
    if let Some(user) = o.get('u') {
        use base64::Engine;
        let code = base64::engine::general_purpose::STANDARD.encode(user);
        headers.push(("Authorization".into(), format!("Basic {code}")));
    }
    let named =
        o.given.iter().filter(|g| g.0 == 'H').filter_map(|g| g.2.split_once(':').or(g.2.split_once(';')));
    for (name, value) in named {
        headers.retain(|(n, _)| !n.eq_ignore_ascii_case(name));
        if !value.trim().is_empty() {
            headers.push((name.to_owned(), value.trim().to_owned()));
        }
    }
    if data.is_some() && !o.has('T') && !headers.iter().any(|(n, _)| n.eq_ignore_ascii_case("content-type")) {
        headers.push(("Content-Type".into(), "application/x-www-form-urlencoded".into()));
    }
    let mut client = HttpClient::new(cmd.sim(), cmd.process(), &url.addr());
    if url.https {
        let version = if o.has_long("http1.1") { Version::Http1 } else { Version::Http2 };
        match certificates::client_config(cmd, o) {
            Ok(config) => client = client.with_tls_config(config, version),
            Err((status, text)) => return report_error(cmd, o, status, &text).await,
        }
    }
    let mut request = Request::new(method, target);
    request.version = client.version();
    request.headers = headers;
    if let Some(data) = data {
        request = request.with_body(data);
    }
    if o.has('v') {
        let (host, port) = (&url.host, url.port);
        let text = format!("*   Trying {host}:{port}...\n* Connected to {host} ({host}) port {port} (#0)\n");
        cmd.err(text + &verbose_lines('>', &request.encode())).await?;
    }
    let meter = Meter::begin(cmd, o).await?;
    let sent = request.body.len() as u64;
    let response = client.stream(None, request).await;
    if response.is_err() {
        meter.end(cmd, 0, None, 0).await?;
    }
    let mut stream = match response {
        Ok(stream) => stream,
        Err(ClientError::Connect { error, .. }) => {
            let after = cmd.sim().now().since(started).as_millis();
            let text = match error {
                ConnectError::Refused => format!(
                    "Failed to connect to {} port {} after {after} ms: Couldn't connect to server",
                    url.host, url.port
                ),
                ConnectError::Timeout => {
                    format!(
                        "Failed to connect to {} port {} after {after} ms: Connection timed out",
                        url.host, url.port
                    )
                }
            };
            return report_error(cmd, o, if error == ConnectError::Timeout { 28 } else { 7 }, &text).await;
        }
        Err(ClientError::Unknown(host)) => {
            cmd.sim().note(trace::Note::NotModelled(trace::Gap::Host(host.clone())));
            return report_error(cmd, o, 6, &format!("Could not resolve host: {host}")).await;
        }
        Err(ClientError::Handshake(error)) => {
            let (status, mut text) = certificates::handshake_error(&error, &url);
            if status == certificates::PEER_FAILED_VERIFICATION {
                text += UNVERIFIED;
            }
            return report_error(cmd, o, status, &text).await;
        }
        Err(ClientError::Closed) => return report_error(cmd, o, 52, "Empty reply from server").await,
        Err(_) => return report_error(cmd, o, 1, "Received HTTP/0.9 when not allowed").await,
    };
    let code = stream.head.status;
    cmd.sim().note(trace::Note::HttpStatus(code));
    let version = stream.head.version;
    let head = String::from_utf8_lossy(&stream.head.encode()).into_owned();
    if o.has('v') {
        cmd.err(verbose_lines('<', head.as_bytes())).await?;
    }
    let name = match (o.get('o'), o.has('O')) {
        (Some(file), _) => Some(file.to_owned()),
        (None, true) => {
            Some(url.target.split('?').next().unwrap_or("").rsplit('/').next().unwrap_or("").to_owned())
        }
        _ => None,
    };
    let output = match name.as_deref() {
        None | Some("-") => cmd.io.stdout.clone(),
        Some("/dev/null") => Output::null(),
        Some(file) => {
            let path = cmd.path(file);
            if let Err(error) = cmd.fs().write(&path, b"") {
                cmd.err(format!("Warning: Failed to open the file {file}: {error}\n")).await?;
                return report_error(cmd, o, 23, "Failure writing output to destination").await;
            }
            Output::file(cmd.fs(), &path)
        }
    };
    let failed = code >= 400 && (o.has('f') || o.has_long("fail-with-body"));
    match o.get('D') {
        None => {}
        Some("-") => cmd.out(head.clone()).await?,
        Some(file) => {
            if let Err(error) = cmd.fs().write(&cmd.path(file), head.as_bytes()) {
                return report_error(cmd, o, 23, &format!("Failed to open {file}: {error}")).await;
            }
        }
    }
    // Output that is not a terminal is buffered, so diagnostics come first.
    let to_stdout = name.as_deref().is_none_or(|n| n == "-");
    let holds = to_stdout && !cmd.io.stdout.is_terminal() && (o.has('v') || meter.shown);
    let mut held = Vec::new();
    if o.has('i') || o.has('I') {
        held.extend_from_slice(head.as_bytes());
    }
    let mut size = 0u64;
    let mut status = 0;
    loop {
        match stream.next().await {
            Ok(Some(part)) => {
                // Verbose mode logs a placeholder for redirected data.
                if o.has('v') && size == 0 && !cmd.io.stdout.is_terminal() {
                    cmd.err(format!("{{ [{} bytes data]\n", part.len())).await?;
                }
                size += part.len() as u64;
                if !(failed && o.has('f')) {
                    held.extend_from_slice(&part);
                }
                if !holds || held.len() > BUFFER {
                    output.write(core::mem::take(&mut held)).await?;
                }
            }
            Ok(None) => break,
            Err(_) => {
                status =
                    report_error(cmd, o, 18, "transfer closed with outstanding read data remaining").await?;
                break;
            }
        }
    }
    let length = stream.head.headers.iter().find(|(n, _)| n.eq_ignore_ascii_case("content-length"));
    meter.end(cmd, size, length.and_then(|(_, v)| v.parse().ok()), sent).await?;
    if o.has('v') {
        cmd.err(format!("* Connection #0 to host {} left intact\n", url.host)).await?;
    }
    if !held.is_empty() {
        output.write(held).await?;
    }
    if failed {
        status = report_error(cmd, o, 22, &format!("The requested URL returned error: {code}")).await?;
    }
    if let Some(format) = o.get('w') {
        let header = |name: &str| {
            stream
                .head
                .headers
                .iter()
                .find(|(n, _)| n.eq_ignore_ascii_case(name))
                .map(|(_, v)| v.clone())
                .unwrap_or_default()
        };
        let seconds = cmd.sim().now().since(started).as_secs_f64();
        let facts = IndexMap::from([
            ("http_code", format!("{code:03}")),
            ("response_code", format!("{code:03}")),
            ("content_type", header("content-type")),
            ("size_download", size.to_string()),
            ("time_total", format!("{seconds:.6}")),
            ("url", text.to_owned()),
            ("url_effective", text.to_owned()),
            ("method", o.get('X').unwrap_or("GET").to_owned()),
            ("http_version", version.name().trim_start_matches("HTTP/").to_owned()),
            ("exitcode", status.to_string()),
        ]);
        cmd.out(write_out(format, &facts)).await?;
    }
    Ok(status)
}
