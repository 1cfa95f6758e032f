//! The HTTPS port of the scheduler and the controller manager. It needs no etcd, so a process that runs is healthy.

use crate::Daemon;
use sim::{Conn, Process};
use wire::http::{Limits, Parser, Response};

/// Listens until the process ends.
pub(crate) fn serve(daemon: Daemon, process: &Process) {
    let addr = if daemon == Daemon::Manager { "127.0.0.1:10257" } else { "127.0.0.1:10259" };
    let (port, owner) = (process.sim().net().listen(process, addr), process.clone());
    tls::secure(&port, tls::ServerConfig::kubernetes());
    process.spawn(async move {
        while let Some(conn) = port.accept().await {
            owner.spawn(respond_once(daemon, conn));
        }
    });
}

async fn respond_once(daemon: Daemon, conn: Conn) {
    let (mut parser, mut partial) = (Parser::requests(Limits::default()), None);
    while let Some(frame) = conn.recv().await {
        parser.push(&frame.body);
        let (status, text) = match parser.next_request(&mut partial) {
            Ok(None) => continue,
            Ok(_) if tls::accept(&conn).is_err() => {
                (400, "Client sent an HTTP request to an HTTPS server.\n".to_owned())
            }
            Ok(Some(request)) => match (daemon, request.target.as_str()) {
                (_, "/healthz") | (Daemon::Scheduler, "/livez") => (200, "ok".into()),
                (_, target) => (501, conn.sim().not_modelled(format!("{}'s {target}", daemon.name())) + "\n"),
            },
            Err(error) => (400, format!("400 Bad Request: {error}")),
        };
        let response = Response::new(status).with_header("Connection", "close").with_body(text);
        let _ = conn.send(response.encode(), frame.ctx).await; // the client may have left
        break;
    }
    conn.close();
}
