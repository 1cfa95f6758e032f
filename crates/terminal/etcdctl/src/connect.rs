//! Creates clients from the connection flags (clientv3 `NewClientConfig`).

use crate::flags::Flags;
use crate::log::Log;
use crate::{BAD_ARGS, CONNECTION, ExitError, error_text};
use etcd_client::{BeginTrace, Client, Options};
use shell::Cmd;
use std::cell::Cell;
use std::rc::Rc;
use tls::{ClientConfig, ReadFile, TlsInfo};
use wire::rpc::Status;

/// Everything but the endpoints that a client needs.
#[derive(Clone)]
pub(crate) struct Connector {
    options: Options,
    /// User name and password, if given.
    user: Option<(String, String)>,
    /// The token to send instead of logging in.
    token: Option<String>,
    begin: BeginTrace,
}

impl Connector {
    /// Reads the global flags. Fails if a file is missing or invalid. Each call gets a trace of `request`.
    pub(crate) fn new(
        cmd: &Cmd,
        flags: &Flags,
        user: Option<(String, String)>,
        request: trace::Request,
    ) -> Result<Connector, ExitError> {
        let empty = |name: &&str| flags.was_given(name) && flags.get(name).is_empty();
        if let Some(name) = ["cert", "key", "cacert"].into_iter().find(empty) {
            return Err(ExitError(BAD_ARGS, format!("empty string is passed to --{name} option")));
        }
        let token = Some(flags.get("auth-jwt-token").to_owned()).filter(|token| !token.is_empty());
        let options = options(cmd, flags, "")?;
        let sim = cmd.sim().clone();
        let begin = move || sim.trace().begin(request.clone(), trace::Client::Etcdctl);
        // The first begins at once, so that a lesson sees a command that ends before its first call.
        let first = Cell::new(Some(begin()));
        Ok(Connector { options, user, token, begin: Rc::new(move || first.take().unwrap_or_else(&begin)) })
    }

    /// Returns the connector for another cluster, whose TLS flags start with `prefix`, such as `dest-`.
    pub(crate) fn with_prefix(
        &self,
        cmd: &Cmd,
        flags: &Flags,
        prefix: &str,
        user: Option<(String, String)>,
    ) -> Result<Connector, ExitError> {
        Ok(Connector { options: options(cmd, flags, prefix)?, user, token: None, begin: self.begin.clone() })
    }

    /// Returns a connector whose calls are noted as being for the sake of `endpoint`.
    pub(crate) fn for_endpoint(&self, cmd: &Cmd, endpoint: &str) -> Connector {
        let (sim, begin, endpoint) = (cmd.sim().clone(), self.begin.clone(), endpoint.to_owned());
        let begin = move || {
            let ctx = begin();
            sim.note(trace::Note::ForEndpoint { trace: ctx.trace.0, endpoint: endpoint.clone() });
            ctx
        };
        Connector { begin: Rc::new(begin), ..self.clone() }
    }

    /// Creates a client that logs as `logger` and has not logged in.
    pub(crate) fn dial(
        &self,
        cmd: &Cmd,
        log: &Rc<Log>,
        logger: &'static str,
        endpoints: Vec<String>,
    ) -> Client {
        let client = Client::with_options(cmd.sim(), cmd.process(), endpoints, self.options.clone());
        let client = log.of(&client.with_traces(self.begin.clone()), logger);
        match &self.token {
            Some(token) => client.with_token(token.clone()),
            None => client,
        }
    }

    /// Logs in if there is a user with a password.
    pub(crate) async fn try_login(&self, client: &Client) -> Result<Client, Status> {
        match self.user.as_ref().filter(|(_, password)| !password.is_empty()) {
            Some((name, password)) => client.login(name, password).await,
            None => Ok(client.clone()),
        }
    }

    /// Like [`Connector::try_login`], but a failure is a connection error. Upstream: `mustClient`.
    pub(crate) async fn login(&self, client: &Client) -> Result<Client, ExitError> {
        self.try_login(client).await.map_err(|s| ExitError(CONNECTION, error_text(&s)))
    }
}

fn options(cmd: &Cmd, flags: &Flags, prefix: &str) -> Result<Options, ExitError> {
    let mut options = Options { tls: tls_config(cmd, flags, prefix)?, ..Options::default() };
    let limit = |name| u32::try_from(flags.int(name).clamp(0, u32::MAX.into())).ok().filter(|n| *n > 0);
    let (send, receive) = (limit("max-request-bytes"), limit("max-recv-bytes"));
    if let (Some(send), Some(receive)) = (send, receive)
        && send > receive
    {
        let text = format!(
            "gRPC message recv limit ({receive} bytes) must be greater than send limit ({send} bytes)"
        );
        return Err(ExitError(CONNECTION, text));
    }
    options.max_send_bytes = send.unwrap_or(options.max_send_bytes);
    options.max_receive_bytes = receive.unwrap_or(options.max_receive_bytes);
    options.dial_timeout = Some(flags.duration("dial-timeout")).filter(|timeout| !timeout.is_zero());
    Ok(options)
}

/// Returns `None` if no flag asks for TLS.
fn tls_config(cmd: &Cmd, flags: &Flags, prefix: &str) -> Result<Option<ClientConfig>, ExitError> {
    let path = |name: &str| flags.get(&format!("{prefix}{name}")).to_owned();
    let on = |name: &str| flags.on(&format!("{prefix}{name}"));
    let info = TlsInfo {
        cert_file: path("cert"),
        key_file: path("key"),
        trusted_ca_file: path("cacert"),
        insecure_skip_verify: on("insecure-skip-tls-verify"),
        ..TlsInfo::default()
    };
    if info == TlsInfo::default() && on("insecure-transport") {
        return Ok(None);
    }
    let shell = cmd.shell.clone();
    let read: ReadFile = Rc::new(move |path| shell.fs().read(&shell.path(path)).ok());
    info.client_config(&read).map(Some).map_err(|e| ExitError(BAD_ARGS, e.to_string()))
}
