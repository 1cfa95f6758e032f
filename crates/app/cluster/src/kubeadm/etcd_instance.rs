//! The names, addresses and files of each etcd member, and its manifest (kubeadm `phases/etcd/local.go`).

use crate::ApiServerInstance;
use crate::static_pod::command_items;
use cluster_types::{Config, Topology};
use upstream::ETCD;

/// The directory of etcd's certificates.
pub(super) const PKI: &str = "/etc/kubernetes/pki/etcd";

/// One of the cluster's etcd members, by its zero-based index.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) struct EtcdInstance(pub usize);

impl EtcdInstance {
    /// Returns the name that its files share.
    fn file_name(self) -> String {
        if self.0 == 0 { "etcd".to_owned() } else { format!("etcd-{}", self.0 + 1) }
    }

    /// Returns the name of the member and of its process.
    pub fn name(self) -> String {
        format!("m{}", self.0 + 1)
    }

    pub fn host_name(self) -> String {
        format!("etcd{}", self.0 + 1)
    }

    /// Returns the host that it runs on.
    pub fn host(self, config: &Config) -> String {
        match config.effective_topology() {
            Some(Topology::External) => self.host_name(),
            _ => ApiServerInstance(self.0).host(),
        }
    }

    /// Returns the address of its host. A stacked member shares it with the API server of the same index.
    pub fn ip(self, config: &Config) -> String {
        let first = if config.effective_topology() == Some(Topology::External) { 20 } else { 10 };
        format!("192.168.0.{}", first + self.0)
    }

    pub fn client_url(self) -> String {
        format!("https://{}:2379", self.host_name())
    }

    /// Returns its data directory on the host.
    pub fn data_dir(self) -> String {
        format!("/var/lib/{}", self.file_name())
    }

    pub fn peer_url(self) -> String {
        format!("https://{}:2380", self.host_name())
    }

    pub fn manifest_path(self) -> String {
        format!("/etc/kubernetes/manifests/{}.yaml", self.file_name())
    }

    pub fn log(self) -> String {
        format!("/var/log/{}.log", self.file_name())
    }

    /// Returns the manifest with which it bootstraps a cluster of `config.members`.
    pub fn manifest(self, config: &Config) -> String {
        let (name, ip) = (self.name(), self.ip(config));
        let (client_url, peer_url, loopback) =
            (self.client_url(), self.peer_url(), format!("127.0.0.{}", self.0 + 1));
        let members = (0..usize::from(config.members)).map(EtcdInstance);
        let initial_cluster =
            members.map(|m| format!("{}={}", m.name(), m.peer_url())).collect::<Vec<_>>().join(",");
        let (data_dir, extra_flags) = (self.data_dir(), command_items(config.etcd_flags.split_whitespace()));
        format!(
            "apiVersion: v1
kind: Pod
metadata:
  annotations:
    kubeadm.kubernetes.io/etcd.advertise-client-urls: {client_url}
  labels:
    component: etcd
    tier: control-plane
  name: etcd
  namespace: kube-system
spec:
  containers:
  - command:
    - etcd
    - --advertise-client-urls={client_url}
    - --cert-file={PKI}/server.crt
    - --client-cert-auth=true
    - --data-dir={data_dir}
    - --feature-gates=InitialCorruptCheck=true
    - --initial-advertise-peer-urls={peer_url}
    - --initial-cluster={initial_cluster}
    - --initial-cluster-state=new
    - --key-file={PKI}/server.key
    - --listen-client-urls=https://{loopback}:2379,https://{ip}:2379
    - --listen-metrics-urls=http://{loopback}:2381
    - --listen-peer-urls=https://{ip}:2380
    - --name={name}
    - --peer-cert-file={PKI}/peer.crt
    - --peer-client-cert-auth=true
    - --peer-key-file={PKI}/peer.key
    - --peer-trusted-ca-file={PKI}/ca.crt
    - --snapshot-count=10000
    - --trusted-ca-file={PKI}/ca.crt
    - --watch-progress-notify-interval=5s
{extra_flags}    image: registry.k8s.io/etcd:{ETCD}-0
    imagePullPolicy: IfNotPresent
    livenessProbe:
      failureThreshold: 8
      httpGet:
        host: {loopback}
        path: /livez
        port: probe-port
        scheme: HTTP
      initialDelaySeconds: 10
      periodSeconds: 10
      timeoutSeconds: 15
    name: etcd
    ports:
    - containerPort: 2381
      name: probe-port
      protocol: TCP
    readinessProbe:
      failureThreshold: 3
      httpGet:
        host: {loopback}
        path: /readyz
        port: probe-port
        scheme: HTTP
      periodSeconds: 1
      timeoutSeconds: 15
    resources:
      requests:
        cpu: 100m
        memory: 100Mi
    startupProbe:
      failureThreshold: 24
      httpGet:
        host: {loopback}
        path: /readyz
        port: probe-port
        scheme: HTTP
      initialDelaySeconds: 10
      periodSeconds: 10
      timeoutSeconds: 15
    volumeMounts:
    - mountPath: {data_dir}
      name: etcd-data
    - mountPath: {PKI}
      name: etcd-certs
  hostNetwork: true
  priority: 2000001000
  priorityClassName: system-node-critical
  securityContext:
    seccompProfile:
      type: RuntimeDefault
  volumes:
  - hostPath:
      path: {PKI}
      type: DirectoryOrCreate
    name: etcd-certs
  - hostPath:
      path: {data_dir}
      type: DirectoryOrCreate
    name: etcd-data
status: {{}}
"
        )
    }
}
