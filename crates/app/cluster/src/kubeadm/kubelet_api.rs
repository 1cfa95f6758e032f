//! The kubelet's API on port 10250, through which the API server reaches a container (`pkg/kubelet/server`).
//!
//! ```text
//!   kubectl ── pods/NAME/log, pods/NAME/exec ──▶ kube-apiserver ── /containerLogs/…, /exec/… ──▶ kubelet
//! ```

use super::exec;
use crate::static_pod::{Attempt, LogOptions, StaticPod};
use apiserver::Query;
use futures::StreamExt;
use shell::Fs;
use sim::{Closed, Conn, Process};
use std::rc::Rc;
use wire::http::{LAST_CHUNK, Limits, Parser, Request, Response, chunk};

/// Serves the containers of `pods` at the IP address `address`, until `process` ends.
pub(super) fn serve(process: &Process, address: &str, fs: &Fs, pods: &[Rc<StaticPod>]) {
    let listener = process.sim().net().listen(process, &format!("{address}:10250"));
    tls::secure(&listener, tls::ServerConfig::kubernetes());
    let api = Rc::new(Api { process: process.clone(), fs: fs.clone(), pods: pods.to_vec() });
    process.spawn(async move {
        while let Some(conn) = listener.accept().await {
            api.process.spawn(api.clone().respond(conn));
        }
    });
}

struct Api {
    process: Process,
    fs: Fs,
    pods: Vec<Rc<StaticPod>>,
}

impl Api {
    async fn respond(self: Rc<Self>, conn: Conn) -> Option<()> {
        let mut parser = Parser::requests(Limits::default());
        parser.push(&conn.recv().await?.body);
        let request = parser.next_request(&mut None).ok()??;
        let (status, text) = match tls::accept(&conn).ok().and_then(|session| session.client) {
            Some(_) => (400, self.route(&request, &conn).await.err()?),
            None => (401, "Unauthorized".to_owned()),
        };
        conn.send(Response::new(status).with_body(text).encode(), None).await.ok()
    }

    /// Streams the response, or returns the reason for rejecting the request.
    async fn route(&self, request: &Request, conn: &Conn) -> Result<(), String> {
        let ["", endpoint, namespace, name, container] = request.path().split('/').collect::<Vec<_>>()[..]
        else {
            return Err(format!("not modelled here: {}", request.path()));
        };
        let is_named = |attempt: &Rc<Attempt>| {
            attempt.pod.str_at("metadata.namespace") == namespace
                && attempt.pod.str_at("metadata.name") == name
        };
        let pod = self.pods.iter().find(|pod| pod.attempts().first().is_some_and(is_named));
        let pod = pod.ok_or_else(|| format!("pod {name:?} does not exist"))?;
        let (attempts, query) = (pod.attempts(), Query::parse(request.query()));
        if endpoint == "exec" {
            request.header("upgrade").ok_or("Upgrade request required")?;
            if attempts[0].exit().is_some() {
                return Err(format!("container not found ({container:?})"));
            }
            exec::serve(&self.process, &self.fs, pod, &attempts[0], &query, conn).await;
            return Ok(());
        }
        if let Some(option) =
            ["limitBytes", "sinceTime"].into_iter().find(|option| query.get(option).is_some())
        {
            return Err(format!("not modelled here: {option}"));
        }
        // During a back-off, the latest container is also the previous one.
        let attempt = attempts.get(usize::from(query.flag("previous") && pod.error().is_none()));
        let attempt = attempt.filter(|attempt| attempt.hash == attempts[0].hash);
        let attempt = attempt.ok_or_else(|| {
            format!("previous terminated container {container:?} in pod {name:?} not found")
        })?;
        let _ = send_log(attempt, &query, conn).await; // the client may have disconnected
        Ok(())
    }
}

async fn send_log(attempt: &Attempt, query: &Query, conn: &Conn) -> Result<(), Closed> {
    let seconds = query.text("sinceSeconds").parse::<u32>().ok();
    let mut log = attempt.read_log(LogOptions {
        follow: query.flag("follow"),
        tail: query.text("tailLines").parse().ok(),
        since: seconds.map(|seconds| conn.sim().unix_nanos() - i64::from(seconds) * 1_000_000_000),
        timestamps: query.flag("timestamps"),
    });
    conn.send(Response::new(200).with_header("Content-Type", "text/plain").encode_chunked_head(), None)
        .await?;
    while let Some(text) = log.next().await {
        if !text.is_empty() {
            conn.send(chunk(text.as_bytes()), None).await?;
        }
    }
    conn.send(LAST_CHUNK.into(), None).await
}
