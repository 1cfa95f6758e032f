//! The API server that the views show, and that buttons act on.

use std::rc::Rc;

use protocol::ViewKind;
use protocol::query::Cluster;

use crate::following::command::Followed;
use crate::session::Session;
use crate::view::{Subject, View};

/// The process of the first API server. The names of the others start with it.
pub const FIRST: &str = "kube-apiserver";

/// The selected API server, and what buttons need to know about the others.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct SelectedServer {
    /// Its position in the cluster's list.
    pub index: usize,
    /// The name of its process.
    pub name: Rc<str>,
    /// Its URL, unless it is the first, which the kubeconfig names.
    url: Option<Rc<str>>,
    /// Whether the cluster has other API servers.
    pub several: bool,
    /// Whether any two servers have different EncryptionConfigurations.
    pub encryption_differs: bool,
}

impl SelectedServer {
    /// Selects the server at `index`, or the first if there is no such server.
    pub fn new(cluster: &Cluster, index: usize) -> SelectedServer {
        let index = if index < cluster.apiservers.len() { index } else { 0 };
        let server = cluster.apiservers.get(index);
        SelectedServer {
            index,
            name: server.map_or(FIRST.into(), |server| server.process.name.as_str().into()),
            url: server.filter(|_| index > 0).map(|server| server.url.as_str().into()),
            several: cluster.apiservers.len() > 1,
            encryption_differs: cluster.apiservers.iter().any(|server| server.encryption_differs),
        }
    }

    /// Addresses a kubectl command to this server. Any other command is returned unchanged.
    pub fn address(&self, command: &str) -> String {
        match (command.strip_prefix("kubectl "), &self.url) {
            (Some(arguments), Some(url)) => format!("kubectl --server {url} {arguments}"),
            _ => command.to_owned(),
        }
    }

    /// Returns the server for which a button turns encryption on or off: all (`None`), unless that would overwrite the
    /// different keys of another.
    pub fn encryption_target(&self) -> Option<usize> {
        self.encryption_differs.then_some(self.index)
    }
}

/// Reports whether the current view draws the followed request, which only one server has received.
pub fn shows_request(view: &View) -> bool {
    matches!(
        (view.view_kind, view.bytes.subject),
        (ViewKind::Overview, _) | (ViewKind::Bytes, Subject::Request)
    )
}

/// Returns the index of the server that received the request on screen, if another one is selected. The selector is
/// above the request and reads as its heading, so it has to name that server.
pub fn correction(session: &Session, view: &View) -> Option<usize> {
    // The path of a request can still arrive after the user has stopped following it.
    let is_shown = shows_request(view) && session.trace() == Followed::of(session, view).trace;
    let name = session.path.request.server.as_ref().filter(|_| is_shown)?;
    let index = session.cluster.apiservers.iter().position(|server| server.process.name == *name)?;
    (index != view.cluster.api_server).then_some(index)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::fixtures;
    use crate::ptr::Ptr;
    use protocol::query::{ApiServer, Process};

    #[test]
    fn the_selector_names_the_server_of_the_request_on_screen() {
        let server = |name: &str| ApiServer {
            process: Process { name: name.into(), ..Process::default() },
            ..ApiServer::default()
        };
        let mut path = fixtures::path(&fixtures::GET, None);
        path.request.server = Some(FIRST.into());
        let apiservers = vec![server(FIRST), server("kube-apiserver-2")];
        let cluster = Ptr::new(Cluster { apiservers, ..Cluster::default() });
        let mut session = Session { cluster, ..Session::default() };
        (session.following.trace, session.path) = (Some(path.request.trace), Ptr::new(path));
        let corrected = |session: &Session, kind, subject, selected| {
            let mut view = View::new("a.yaml", "");
            (view.view_kind, view.bytes.subject, view.cluster.api_server) = (kind, subject, selected);
            correction(session, &view)
        };
        assert_eq!(corrected(&session, ViewKind::Overview, Subject::Stored, 1), Some(0));
        assert_eq!(corrected(&session, ViewKind::Overview, Subject::Stored, 0), None);
        assert_eq!(corrected(&session, ViewKind::Bytes, Subject::Request, 1), Some(0));
        assert_eq!(corrected(&session, ViewKind::Bytes, Subject::Stored, 1), None);
        assert_eq!(corrected(&session, ViewKind::Encryption, Subject::Stored, 1), None);

        // The user has chosen the second server, and the path of its request has not arrived yet.
        session.following.trace = Some(8);
        assert_eq!(corrected(&session, ViewKind::Overview, Subject::Stored, 1), None);
    }

    #[test]
    fn only_kubectl_commands_for_another_server_get_a_flag() {
        let server = |url: &str| ApiServer { url: url.into(), ..ApiServer::default() };
        let cluster =
            Cluster { apiservers: vec![server("https://a"), server("https://b")], ..Cluster::default() };
        let address = |index, command| SelectedServer::new(&cluster, index).address(command);
        assert_eq!(address(0, "kubectl get pods"), "kubectl get pods");
        assert_eq!(address(1, "kubectl get pods"), "kubectl --server https://b get pods");
        assert_eq!(address(1, "etcdctl get a"), "etcdctl get a");
        assert_eq!(address(2, "kubectl get pods"), "kubectl get pods");
    }
}
