//! The REST client: applies the kubeconfig, adds kubectl's headers, starts a trace per request and converts
//! errors.

use crate::ExitError;
use crate::errors::KubectlError;
use crate::klog::Log;
use crate::kubeconfig::{self, KubeConfig};
use crate::resource::builder::Info;
use apimachinery::errors::ApiError;
use apimachinery::json::Json;
use gocompat::pflag::Flags;
use kube_client::transport::{ClientError, HttpClient, ResponseStream};
use shell::Cmd;
use sim::Span;
use std::cell::{Cell, RefCell};
use std::collections::BTreeSet;
use std::rc::Rc;
use trace::{Attribute, Note, ObjectRef, PatchType, Stage};
use upstream::KUBERNETES;
use wire::http::{Request, Response};

/// The Accept header for server-side printing.
pub(crate) const TABLE: &str = "application/json;as=Table;v=v1;g=meta.k8s.io,\
    application/json;as=Table;v=v1beta1;g=meta.k8s.io,application/json";

/// An API server client configured from a kubeconfig.
#[derive(Clone)]
pub(crate) struct Http {
    pub(crate) client: HttpClient,
    sim: sim::Sim,
    url: String,
    /// A configuration error, reported at the first request.
    broken: Option<(i32, String)>,
    /// `-v`
    pub(crate) log: Log,
    /// Whether a token is sent.
    token: bool,
    /// `--request-timeout`
    timeout: Option<sim::Duration>,
    /// Deadline of the current stream.
    until: Cell<Option<sim::Time>>,
    warned: Rc<RefCell<BTreeSet<String>>>,
    pub(crate) purpose: Cell<Purpose>,
    /// The object that the next request is sent for.
    concern: RefCell<Option<ObjectRef>>,
    /// The kubectl stage of the last get of an object.
    last_get: Cell<Option<sim::Ctx>>,
}

/// The kind of request that a command exists to send. The trace marks its other requests as auxiliary.
#[derive(Clone, Copy)]
pub(crate) enum Purpose {
    Read,
    Watch,
    Write,
    /// The user has given the URL.
    Any,
}

impl Purpose {
    fn is_served_by(self, req: &Request) -> bool {
        // Discovery stops at the version: /api/v1, /apis/apps/v1.
        let depth = req.path().matches('/').count();
        let discovery = depth <= if req.path().starts_with("/apis") { 3 } else { 2 };
        match self {
            Purpose::Read => !discovery,
            Purpose::Watch => req.query().split('&').any(|parameter| parameter == "watch=true"),
            Purpose::Write => req.method != "GET",
            Purpose::Any => true,
        }
    }
}

/// Ends the kubectl span, recording a transport error.
fn end<T>(span: Span, result: Result<T, ClientError>) -> Result<T, ClientError> {
    result.inspect_err(|error| span.record(|| Attribute::Failed(error.to_string())))
}

fn host(url: &str) -> &str {
    url.split_once("://").map_or(url, |s| s.1)
}

/// Adds the `timeout` query parameter.
fn with_timeout(target: &str, timeout: sim::Duration) -> String {
    let (path, query) = target.split_once('?').unwrap_or((target, ""));
    let text = gocompat::time::format_std_duration(timeout);
    let own = format!("timeout={text}");
    let mut all: Vec<&str> =
        query.split('&').filter(|p| !p.is_empty() && !p.starts_with("timeout=")).collect();
    all.push(&own);
    all.sort_by_key(|p| p.split('=').next());
    format!("{path}?{}", all.join("&"))
}

impl Http {
    /// Builds a client from kubeconfig and flags, and returns it with the context's namespace. Configuration
    /// errors are deferred to the first request.
    pub(crate) fn open(cmd: &Cmd, flags: &Flags, purpose: Purpose) -> (Http, String) {
        let (config, mut broken) = match KubeConfig::read(cmd, flags) {
            Ok(c) => (c.all, None),
            Err(ExitError(status, text)) => (Json::obj(), Some((status, text))),
        };
        let named = |flag: &str, otherwise: &str| -> String {
            flags.global(flag).filter(|v| !v.is_empty()).unwrap_or(otherwise).to_owned()
        };
        // An entry named by a flag must exist; one named by the context need not.
        let requested = |flag: &str| flags.global(flag).is_some_and(|v| !v.is_empty());
        let mut check = |section: &str, name: &str, must: bool, text: String| {
            let found = config.get(section).and_then(|s| s.get(name));
            if found.is_none() && must && !name.is_empty() && broken.is_none() {
                broken = Some((1, text));
            }
            found.cloned().unwrap_or_default()
        };
        let name = named("context", config.str_at("current-context"));
        let text = format!("Error in configuration: context was not found for specified context: {name}");
        let context = check("contexts", &name, true, text);
        let name = named("cluster", context.str_at("cluster"));
        let text = format!("error: no server found for cluster \"{name}\"");
        let cluster = check("clusters", &name, requested("cluster"), text);
        let name = named("user", context.str_at("user"));
        let text = format!("error: auth info \"{name}\" does not exist");
        let user = check("users", &name, requested("user"), text);
        if flags.get("as").is_none()
            && user.str_at("act-as").is_empty()
            && (flags.get("as-group").is_some() || flags.get("as-uid").is_some())
        {
            let text = "error: requesting uid, groups or user-extra for admin without impersonating a user";
            broken = broken.or(Some((1, text.into())));
        }
        let server = named("server", cluster.str_at("server"));
        let server = if server.is_empty() { "http://localhost:8080" } else { &server };
        let url = if server.contains("://") { server.to_owned() } else { format!("http://{server}") };
        let url = url.trim_end_matches('/').to_owned();
        // The API server's certificate is not modelled, so naming any CA is enough.
        let trusts = flags.on("insecure-skip-tls-verify")
            || cluster.bool_at("insecure-skip-tls-verify") == Some(true)
            || ["certificate-authority", "certificate-authority-data"]
                .iter()
                .any(|k| !cluster.str_at(k).is_empty());
        let mut client = HttpClient::new(cmd.sim(), cmd.process(), host(&url));
        if url.starts_with("https:") {
            let trust = if trusts { tls::Trust::Any } else { tls::Trust::System };
            let config = tls::ClientConfig { trust, ..tls::ClientConfig::default() };
            client = client.with_tls_config(config, wire::http::Version::Http2);
        }
        let token = named("token", user.str_at("token"));
        if !token.is_empty() {
            client = client.with_header("Authorization", &format!("Bearer {token}"));
        }
        let who = named("as", user.str_at("act-as"));
        if !who.is_empty() {
            client = client.with_header("Impersonate-User", &who);
        }
        let own = user.items_at("act-as-groups").iter().filter_map(Json::as_str);
        let groups = flags.all("as-group");
        let groups = if groups.is_empty() { own.collect() } else { groups };
        for group in groups {
            client = client.with_header("Impersonate-Group", group);
        }
        if let Some(uid) = flags.get("as-uid") {
            client = client.with_header("Impersonate-Uid", uid);
        }
        let namespace = match context.str_at("namespace") {
            "" => "default".to_owned(),
            n => n.to_owned(),
        };
        if let Some(t) = flags.get("request-timeout")
            && t.parse::<i64>().is_err()
            && gocompat::time::parse_duration(t).is_err()
        {
            let text = "error: Invalid timeout value. Timeout must be a single integer in seconds, or an integer followed \
                        by a corresponding time unit (e.g. 1s | 2m | 3h)";
            broken = broken.or(Some((1, text.into())));
        }
        let known = ["client-certificate", "client-certificate-data", "username", "exec", "auth-provider"];
        let named = !token.is_empty() || known.iter().any(|k| user.get(k).is_some());
        if broken.is_none() && !named && url.starts_with("https:") {
            // Without credentials, upstream prompts for a user name and fails on a script's empty input.
            broken = Some((1, "Please enter Username: error: EOF".into()));
        }
        let timeout = flags.get("request-timeout").and_then(|t| match t.parse::<i64>() {
            Ok(seconds) => Some(seconds.saturating_mul(1_000_000_000)),
            Err(_) => gocompat::time::parse_duration(t).ok(),
        });
        let timeout = timeout.and_then(|n| u64::try_from(n).ok()).filter(|n| *n > 0);
        let log = Log::new(cmd, flags.int("v").unwrap_or(0), &kubeconfig::files(cmd, flags));
        let http = Http {
            client,
            sim: cmd.sim().clone(),
            url,
            broken,
            log,
            token: !token.is_empty(),
            timeout: timeout.map(sim::Duration::from_nanos),
            until: Cell::default(),
            warned: Rc::default(),
            purpose: purpose.into(),
            concern: RefCell::default(),
            last_get: Cell::default(),
        };
        (http, namespace)
    }

    /// Runs the kubectl stage. Its span stays open while the caller waits for the response.
    async fn begin(&self, req: Request, manifest: &str) -> (Span, Request) {
        let mut req =
            req.with_header("User-Agent", format!("kubectl/v{KUBERNETES} (linux/amd64) kubernetes/$Format"));
        req.version = self.client.version();
        if let Some(t) = self.timeout {
            req.target = with_timeout(&req.target, t);
        }
        let ctx =
            self.sim.trace().begin(trace::Request::http(&req.method, req.path()), trace::Client::Kubectl);
        let (trace, is_auxiliary) = (ctx.trace.0, !self.purpose.get().is_served_by(&req));
        self.concern.take().into_iter().for_each(|object| self.sim.note(Note::Concerns { trace, object }));
        if is_auxiliary {
            self.sim.note(Note::Auxiliary { trace });
        }
        let span = self.sim.stage(&ctx, Stage::Kubectl, "kubectl").await;
        if req.method == "GET" {
            self.last_get.set(Some(span.ctx()));
        }
        span.record_input(|| Vec::from(manifest));
        span.record_output(|| req.encode());
        if is_auxiliary {
            span.record(|| Attribute::Auxiliary);
        }
        span.pass();
        (span, req)
    }

    /// Says which object the next request is sent for.
    pub(crate) fn concern(&self, info: &Info) {
        self.concern.replace(Some(crate::notes::object_ref(&info.resource, &info.namespace, &info.name)));
    }

    /// Records apply's merge in the trace of the last get, whose response it has used.
    pub(crate) fn record_merge(&self, manifest: &Json, patch: &Json, kind: PatchType) {
        let Some(ctx) = self.last_get.get() else { return };
        let span = self.sim.trace().span(&ctx, "three-way merge", "kubectl");
        span.record(|| Attribute::ThreeWayMerge(kind));
        span.record_input(|| manifest.to_vec());
        span.record_output(|| patch.to_vec());
    }

    /// Returns the deferred configuration error, if any.
    pub(crate) fn usable(&self) -> Result<(), ExitError> {
        match &self.broken {
            Some((status, text)) => Err(ExitError(*status, text.clone())),
            None => Ok(()),
        }
    }

    pub(crate) fn url(&self) -> &str {
        &self.url
    }

    fn lost(&self, req: &Request, e: &ClientError) -> KubectlError {
        let verb = match req.method.as_str() {
            "GET" => "Get",
            "POST" => "Post",
            "PUT" => "Put",
            "PATCH" => "Patch",
            "DELETE" => "Delete",
            other => other,
        };
        let addr = host(&self.url);
        let error = match e {
            ClientError::Connect { error: sim::ConnectError::Refused, .. } => {
                format!("dial tcp {}: connect: connection refused", addr.replace("localhost", "127.0.0.1"))
            }
            e => e.to_string(),
        };
        KubectlError::Url { verb: verb.to_owned(), url: format!("{}{}", self.url, req.target), error }
    }

    /// Sends a request and reads the response, whatever its status.
    pub(crate) async fn send(&self, req: Request, manifest: &str) -> Result<Response, KubectlError> {
        self.usable()?;
        let (span, req) = self.begin(req, manifest).await;
        self.log.request(&req, &self.url, self.token).await?;
        let start = self.sim.unix_nanos();
        let response = self.client.request(Some(span.ctx()), req.clone()).await;
        let response = end(span, response).map_err(|e| self.lost(&req, &e))?;
        self.log.response(&req, &self.url, &response, self.sim.unix_nanos() - start).await?;
        self.warn(&response.headers).await?;
        Ok(response)
    }

    /// Returns the number of warnings printed.
    pub(crate) fn warnings(&self) -> usize {
        self.warned.borrow().len()
    }

    /// Prints a response's warnings, without duplicates.
    async fn warn(&self, headers: &[(String, String)]) -> Result<(), KubectlError> {
        for (name, value) in headers {
            if !name.eq_ignore_ascii_case("warning") {
                continue;
            }
            // The format is `299 - "text"`, with an HTTP quoted-string.
            let Some(text) = value.splitn(3, ' ').nth(2).and_then(|t| t.strip_prefix('"')) else { continue };
            let mut out = String::new();
            let mut chars = text.chars();
            while let Some(c) = chars.next() {
                match c {
                    '"' => break,
                    '\\' => out.extend(chars.next()),
                    c => out.push(c),
                }
            }
            if self.warned.borrow_mut().insert(out.clone()) {
                self.sim.note(Note::Warning(crate::notes::excerpt(&out)));
                self.log.line(&format!("Warning: {out}")).await?;
            }
        }
        Ok(())
    }

    /// Sends a request; status 400 and above is an error. `about` names the resource if the server's error
    /// does not.
    pub(crate) async fn call(
        &self,
        req: Request,
        manifest: &str,
        about: Option<&Info>,
    ) -> Result<Json, KubectlError> {
        about.into_iter().for_each(|info| self.concern(info));
        let response = self.send(req.clone(), manifest).await?;
        if response.status < 400 {
            return parse_body(&response);
        }
        let problem = refused(&req, &response, about);
        self.log.save_error(&response);
        Err(problem)
    }

    /// Sends a `--raw` request and returns the body unchanged.
    pub(crate) async fn raw(&self, req: Request) -> Result<bytes::Bytes, KubectlError> {
        let response = self.send(req.clone(), "").await?;
        if response.status < 400 { Ok(response.body) } else { Err(refused(&req, &response, None)) }
    }

    /// Sends a `--raw` request and streams the body, which may be a watch.
    pub(crate) async fn copy(&self, req: Request, to: &shell::Output) -> Result<(), KubectlError> {
        let mut stream = self.stream(req.clone()).await?;
        self.warn(&stream.head.headers).await?;
        if stream.head.status < 400 {
            while let Some(part) = self.part(&mut stream).await? {
                to.write(part).await.map_err(ExitError::from)?;
            }
            return Ok(());
        }
        let mut body = Vec::new();
        while let Some(part) = self.part(&mut stream).await? {
            body.extend_from_slice(&part);
        }
        Err(refused(&req, &stream.head.with_body(body), None))
    }

    /// Sends an object or patch and returns the resulting object.
    pub(crate) async fn put(
        &self,
        method: &str,
        target: &str,
        content: &str,
        body: &Json,
        manifest: &str,
        about: &Info,
    ) -> Result<Json, KubectlError> {
        let mut text = if method == "POST" && body.at("metadata.resourceVersion").is_some() {
            // A create must not carry a resourceVersion.
            let mut new = body.clone();
            new.remove_at("metadata.resourceVersion");
            new.to_vec()
        } else {
            body.to_vec()
        };
        if method != "PATCH" {
            text.push(b'\n');
        }
        let req = Request::new(method, target)
            .with_header("Accept", "application/json")
            .with_header("Content-Type", content)
            .with_body(text);
        self.call(req, manifest, Some(about)).await
    }

    /// Sends a request with a streamed response.
    pub(crate) async fn stream(&self, req: Request) -> Result<ResponseStream, ExitError> {
        self.usable()?;
        let (span, req) = self.begin(req, "").await;
        self.log.request(&req, &self.url, self.token).await?;
        let start = self.sim.unix_nanos();
        self.until.set(self.timeout.map(|p| self.sim.now() + p));
        let s = self.client.stream(Some(span.ctx()), req.clone()).await;
        let s = end(span, s).map_err(|e| self.lost(&req, &e))?;
        let head = s.head.clone().with_body("");
        self.log.response(&req, &self.url, &head, self.sim.unix_nanos() - start).await?;
        Ok(s)
    }

    /// Reads the next chunk. Returns `None` when the stream ends or `--request-timeout` expires.
    pub(crate) async fn part(&self, s: &mut ResponseStream) -> Result<Option<bytes::Bytes>, ExitError> {
        let next = match self.until.get() {
            None => s.next().await,
            Some(until) => match self.sim.timeout(until.since(self.sim.now()), s.next()).await {
                Ok(next) => next,
                Err(_) => return Ok(None),
            },
        };
        next.map_err(|e| ExitError(1, format!("Unable to connect to the server: {e}")))
    }

    /// Sends a request; status 400 and above yields the server's Status.
    pub(crate) async fn json(&self, req: Request, manifest: &str) -> Result<Result<Json, Json>, ExitError> {
        match self.call(req, manifest, None).await {
            Ok(v) => Ok(Ok(v)),
            Err(KubectlError::Status(s)) => Ok(Err(s)),
            Err(p) => Err(p.into()),
        }
    }

    pub(crate) async fn get(&self, target: &str) -> Result<Result<Json, Json>, ExitError> {
        self.json(Request::new("GET", target).with_header("Accept", "application/json"), "").await
    }

    /// Sends a request with a JSON body.
    pub(crate) async fn write(
        &self,
        method: &str,
        target: &str,
        content: &str,
        body: &Json,
        manifest: &str,
    ) -> Result<Result<Json, Json>, ExitError> {
        let req = Request::new(method, target)
            .with_header("Accept", "application/json")
            .with_header("Content-Type", content)
            .with_body(body.to_vec());
        self.json(req, manifest).await
    }
}

fn parse_body(response: &Response) -> Result<Json, KubectlError> {
    if response.body.starts_with(b"k8s\0") {
        let (gvk, s) = apimachinery::codec::proto::decode(&response.body)
            .map_err(|e| KubectlError::text(e.to_string()))?;
        let mut object = apimachinery::codec::json::encode(&s);
        object.set_at("apiVersion", gvk.api_version());
        object.set_at("kind", gvk.kind);
        return Ok(object);
    }
    Json::parse(&response.body).map_err(|e| KubectlError::text(e.message))
}

/// Converts an error response.
fn refused(req: &Request, response: &Response, about: Option<&Info>) -> KubectlError {
    if let Ok(s) = parse_body(response)
        && s.str_at("kind") == "Status"
    {
        return KubectlError::Status(s);
    }
    let is_text = response.header("content-type").is_none_or(|media| media.starts_with("text/"));
    let text = if is_text { String::from_utf8_lossy(&response.body) } else { "unknown".into() };
    let (group, resource, name) = about.map_or(("", "", ""), |i| {
        (i.resource.group.as_str(), i.resource.resource.as_str(), if i.list { "" } else { i.name.as_str() })
    });
    let s =
        ApiError::generic_server_response(response.status, &req.method, (group, resource), name, text.trim());
    KubectlError::Status(s.to_status().to_json())
}

/// Formats a Status like kubectl's `CheckErr`. `doing` is `error when creating "x.yaml": ` or empty.
pub(crate) fn status_text(status: &Json, doing: &str) -> String {
    let (reason, message) = match status {
        Json::Str(s) => ("", s.as_str()),
        s => (s.str_at("reason"), s.str_at("message")),
    };
    if reason == "Invalid" {
        let (kind, name) = (status.str_at("details.kind"), status.str_at("details.name"));
        let causes = status.items_at("details.causes");
        let head = if !kind.is_empty() || !name.is_empty() {
            format!("The {kind} \"{name}\" is invalid")
        } else if causes.is_empty() && !message.is_empty() {
            return format!("The request is invalid: {message}");
        } else {
            "The request is invalid".to_owned()
        };
        let mut lines: Vec<String> = Vec::new();
        for c in causes {
            let l = format!("{}: {}", c.str_at("field"), c.str_at("message"));
            if !lines.contains(&l) {
                lines.push(l);
            }
        }
        // Each cause gets a newline, even if it already ends with one.
        return match lines.as_slice() {
            [] => head,
            [one] => format!("{head}: {one}\n"),
            many => format!("{head}: \n* {}\n", many.join("\n* ")),
        };
    }
    if reason.is_empty() {
        format!("Error from server: {doing}{message}")
    } else {
        format!("Error from server ({reason}): {doing}{message}")
    }
}
