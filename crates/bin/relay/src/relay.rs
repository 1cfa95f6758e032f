//! Starts the relay: binds a port for each server, and writes the files that clients need.

use crate::{Addresses, Error, Router, client_files, listener, pki, router};
use protocol::external::{CallId, Message, Server};
use std::path::PathBuf;
use std::sync::Arc;
use tokio::sync::mpsc;

/// The ports of one kind of server.
#[derive(Clone, Copy)]
pub struct Ports {
    /// The number of servers.
    pub count: u8,
    /// The port of the first, which the others follow. With 0, the system chooses each one.
    pub first: u16,
}

/// What to listen on.
pub struct Options {
    /// The directory for the clients' files. It is created if necessary.
    pub dir: PathBuf,
    /// The API servers' ports.
    pub apiservers: Ports,
    /// The members' ports.
    pub members: Ports,
    /// Whether the members' ports accept HTTP/2 without TLS, from any local user.
    pub etcd_plaintext: bool,
}

/// Listening ports. Their tasks run on the current Tokio runtime until it ends.
pub struct Relay {
    /// Where clients connect.
    pub addresses: Addresses,
    /// What the clients send. They wait while it is not being read.
    pub messages: mpsc::Receiver<(CallId, Message)>,
    /// Takes the replies.
    pub router: Arc<Router>,
    /// Keeps a second relay from replacing the clients' files.
    _lock: std::fs::File,
}

impl Relay {
    /// Binds the ports and writes the clients' files.
    ///
    /// # Errors
    /// A port or the directory is in use, another user controls the directory, or one of the files has contents that no
    /// relay wrote.
    pub async fn start(options: &Options) -> Result<Relay, Error> {
        // Over HTTP/1.1, each watch is a connection. If the limit cannot be raised, further clients wait.
        let _ = rlimit::increase_nofile_limit(4 * listener::MAX_CONNECTIONS as u64);
        let (credentials, tls) = pki::generate().map_err(Error::Certificates)?;
        let (router, messages) = Router::new(router::MAX_BACKLOG);
        let listen = async |ports: Ports, server: fn(u8) -> Server, secure: bool| {
            let mut urls = Vec::new();
            for index in 0..ports.count {
                let port = if ports.first == 0 { 0 } else { u32::from(ports.first) + u32::from(index) };
                let (socket, address) =
                    listener::bind(port).await.map_err(|error| Error::Listen(port, error))?;
                urls.push(format!("{}://{address}", if secure { "https" } else { "http" }));
                let (tls, router) = (secure.then(|| tls.clone()), router.clone());
                tokio::spawn(listener::accept(socket, move |stream| {
                    listener::negotiate(stream, tls.clone(), server(index), router.clone())
                }));
            }
            Ok(urls)
        };
        let apiservers = listen(options.apiservers, Server::ApiServer, true).await?;
        let members = listen(options.members, Server::Member, !options.etcd_plaintext).await?;
        let (dir, _lock) =
            client_files::lock(&options.dir).map_err(|e| Error::File(options.dir.clone(), e))?;
        let addresses = Addresses::new(&dir, apiservers, members);
        client_files::write(&dir, &addresses, &credentials, options.etcd_plaintext)?;
        Ok(Relay { addresses, messages, router, _lock })
    }
}
