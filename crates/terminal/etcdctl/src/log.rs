//! JSON log lines on standard error: failed attempts (clientv3 `retry_interceptor.go`) and snapshot progress.

use crate::error_text;
use apimachinery::json::Json;
use core::cell::RefCell;
use etcd_client::{FailedAttempt, Failure};
use indexmap::IndexMap;
use shell::{Cmd, Exit, Io};
use sim::{Rng, Sim};
use std::rc::Rc;
use wire::rpc::Status;

/// Logger names of the default client and of a client created by a command.
pub(crate) const LIBRARY: &str = "etcd-client";
pub(crate) const COMMAND: &str = "client";

fn literal(text: &str) -> String {
    let mut out = Vec::new();
    apimachinery::json::append_logged(text, &mut out);
    String::from_utf8_lossy(&out).into_owned()
}

/// Formats a log line as zap's JSON encoder does, with the extra fields `more`.
pub(crate) fn record(
    sim: &Sim,
    level: &str,
    logger: &str,
    caller: &str,
    message: &str,
    more: &[(&str, Json)],
) -> String {
    let time = apimachinery::time::Time::from_unix_nanos(sim.unix_nanos()).to_rfc3339_micro();
    let logger = if logger.is_empty() { String::new() } else { format!("\"logger\":\"{logger}\",") };
    let value = |v: &Json| match v {
        Json::Str(s) => literal(s),
        v => v.to_text(),
    };
    let more: String = more.iter().map(|(k, v)| format!(",\"{k}\":{}", value(v))).collect();
    let message = literal(message);
    format!(
        "{{\"level\":\"{level}\",\"ts\":\"{time}\",{logger}\"caller\":\"{caller}\",\"msg\":{message}{more}}}\n"
    )
}

/// The client log. Lines are buffered until the command prints or exits, to preserve their order.
pub(crate) struct Log {
    sim: Sim,
    io: Io,
    waiting: RefCell<String>,
    rng: Rng,
    /// The source port of the connection to each member.
    ports: RefCell<IndexMap<String, u64>>,
}

impl Log {
    pub(crate) fn new(sim: &Sim, io: &Io) -> Rc<Log> {
        Rc::new(Log {
            sim: sim.clone(),
            io: io.clone(),
            waiting: RefCell::default(),
            rng: sim.rng(&format!("etcdctl/log/{}", sim.event())),
            ports: RefCell::default(),
        })
    }

    /// Buffers a line with the extra JSON fields `more`.
    pub(crate) fn add(&self, level: &str, logger: &str, caller: &str, message: &str, more: &[(&str, Json)]) {
        let line = record(&self.sim, level, logger, caller, message, more);
        self.waiting.borrow_mut().push_str(&line);
    }

    pub(crate) async fn flush(&self) -> Result<(), Exit> {
        let lines = self.waiting.take();
        if lines.is_empty() { Ok(()) } else { self.io.stderr.write(lines).await }
    }

    /// Returns a copy of `client` that logs its failures.
    pub(crate) fn of(
        self: &Rc<Log>,
        client: &etcd_client::Client,
        logger: &'static str,
    ) -> etcd_client::Client {
        let log = self.clone();
        // Go prints the client's memory address.
        let place = 0x1000_0000_0000 + self.rng.below(1 << 40) * 32;
        let first = client.endpoints().first().cloned().unwrap_or_default();
        let target = format!("etcd-endpoints://{place:#x}/{first}");
        let security = if client.uses_tls() { "tls" } else { "insecure" };
        client.on_failure(Rc::new(move |f: Failure| log.failure(logger, &target, security, &f)))
    }

    fn failure(&self, logger: &str, target: &str, security: &str, failure: &Failure) {
        let caller = |place: &str| format!("v3@v{}/{place}", upstream::ETCD);
        let error = |status: &Status| ("error", Json::from(error_text(status).as_str()));
        match failure {
            Failure::Attempt(attempt) => self.failed_attempt(logger, target, security, attempt),
            Failure::LoginForRetry(status) => {
                let message = "retrying of unary invoker failed to fetch new auth token";
                let more = [("target", Json::from(target)), error(status)];
                self.add("warn", logger, &caller("retry_interceptor.go:87"), message, &more);
            }
            Failure::LoginForStream(status) => {
                let message = "clientv3/retry_interceptor: getToken failed";
                let more = [error(status), ("stacktrace", Json::from("not modelled here"))];
                self.add("error", logger, &caller("retry_interceptor.go:120"), message, &more);
            }
            Failure::KeepAliveStream(status) => {
                let message = "error occurred during lease keep alive loop";
                self.add("warn", logger, &caller("lease.go:464"), message, &[error(status)]);
            }
        }
    }

    fn failed_attempt(&self, logger: &str, target: &str, security: &str, f: &FailedAttempt) {
        let peer = match &f.peer {
            None => "Peer{Addr: <nil>, LocalAddr: <nil>, AuthInfo: <nil>}".to_owned(),
            Some(addr) => {
                let port = || 32_768 + self.rng.below(28_232);
                let port = *self.ports.borrow_mut().entry(addr.clone()).or_insert_with(port);
                format!("Peer{{Addr: '{addr}', LocalAddr: '127.0.0.1:{port}', AuthInfo: '{security}'}}")
            }
        };
        let error = format!("rpc error: code = {} desc = {}", f.status.code.name(), f.status.message);
        let more = [
            ("target", Json::from(target)),
            ("peer", Json::from(peer.as_str())),
            ("method", Json::from(f.method)),
            ("attempt", Json::from(i64::from(f.attempt))),
            ("error", Json::from(error.as_str())),
        ];
        let caller = &format!("v3@v{}/retry_interceptor.go:68", upstream::ETCD);
        self.add("warn", logger, caller, "retrying of unary invoker failed", &more);
    }
}

/// Formats a line of etcd's JSON log, with `more` as extra fields.
pub fn line(cmd: &Cmd, level: &str, caller: &str, message: &str, more: &[(&str, &str)]) -> String {
    let more: Vec<_> = more.iter().map(|(k, v)| (*k, apimachinery::json::Json::from(*v))).collect();
    record(cmd.sim(), level, "", caller, message, &more)
}
