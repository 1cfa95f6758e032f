//! The API server that the views show, and that buttons act on.

use std::rc::Rc;

use protocol::query::Cluster;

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

#[cfg(test)]
mod tests {
    use super::*;
    use protocol::query::ApiServer;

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
