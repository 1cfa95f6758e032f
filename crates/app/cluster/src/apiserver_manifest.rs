//! kube-apiserver's static Pod manifest, and the files that it names.

use crate::apiserver_instance::{ApiServerInstance, PORT};
use crate::static_pod::{add_volume, command_items, control_plane_pod};
use apimachinery::json::Json;
use cluster_types::{Config, Profile};
use upstream::KUBERNETES;

const PKI: &str = "/etc/kubernetes/pki";
pub(crate) const TOKEN_FILE: &str = "/etc/kubernetes/pki/tokens.csv";
/// Path of the key that signs ServiceAccount tokens.
pub(crate) const SERVICE_ACCOUNT_KEY: &str = "/etc/kubernetes/pki/sa.key";
pub(crate) const SERVICE_ACCOUNT_PUBLIC_KEY: &str = "/etc/kubernetes/pki/sa.pub";

/// kubeadm's volumes on a Debian host, by name (`phases/controlplane/volumes.go`).
const VOLUMES: [(&str, &str); 5] = [
    ("ca-certs", "/etc/ssl/certs"),
    ("etc-ca-certificates", "/etc/ca-certificates"),
    ("k8s-certs", PKI),
    ("usr-local-share-ca-certificates", "/usr/local/share/ca-certificates"),
    ("usr-share-ca-certificates", "/usr/share/ca-certificates"),
];

/// Returns the manifest of a server whose etcd has the client URLs `etcd`.
pub(crate) fn manifest(instance: ApiServerInstance, config: &Config, etcd: &[String]) -> String {
    let mut flags = vec![
        format!("--advertise-address={}", instance.advertise_address()),
        format!("--bind-address={}", instance.bind_address()),
        format!("--secure-port={PORT}"),
        format!("--etcd-servers={}", etcd.join(",")),
    ];
    if config.profile == Profile::Kubeadm {
        flags.extend([
            format!("--etcd-cafile={PKI}/etcd/ca.crt"),
            format!("--etcd-certfile={PKI}/apiserver-etcd-client.crt"),
            format!("--etcd-keyfile={PKI}/apiserver-etcd-client.key"),
        ]);
    }
    flags.extend([
        "--authorization-mode=Node,RBAC".to_owned(),
        "--allow-privileged=true".to_owned(),
        "--service-account-issuer=https://kubernetes.default.svc".to_owned(),
        format!("--service-account-key-file={SERVICE_ACCOUNT_PUBLIC_KEY}"),
        format!("--service-account-signing-key-file={SERVICE_ACCOUNT_KEY}"),
        format!("--token-auth-file={TOKEN_FILE}"),
        "--service-cluster-ip-range=10.96.0.0/12".to_owned(),
    ]);
    if config.encryption.is_some() {
        flags.push(format!("--encryption-provider-config={}", instance.encryption_config()));
    }
    if config.profile == Profile::Kubeadm {
        flags.sort();
        flags.extend(config.apiserver_flags.split_whitespace().map(str::to_owned));
        return apimachinery::yaml::from_json(&kubeadm_pod(instance, config, flags));
    }
    let flags =
        command_items(flags.iter().map(String::as_str).chain(config.apiserver_flags.split_whitespace()));
    let name = instance.name();
    format!(
        "apiVersion: v1
kind: Pod
metadata:
  name: {name}
  namespace: kube-system
spec:
  containers:
  - name: kube-apiserver
    image: registry.k8s.io/kube-apiserver:v{KUBERNETES}
    command:
    - kube-apiserver
{flags}  hostNetwork: true
",
    )
}

/// Returns kubeadm's Pod with its volumes.
fn kubeadm_pod(instance: ApiServerInstance, config: &Config, flags: Vec<String>) -> Json {
    let mut pod = control_plane_pod("kube-apiserver", "250m", flags);
    for (name, directory) in VOLUMES {
        add_volume(&mut pod, name, directory);
    }
    for (name, _, directory) in
        encryption_volumes(&instance.encryption_config(), config.encryption.as_deref())
    {
        add_volume(&mut pod, name, directory);
    }
    pod
}

/// Returns the path of the KMS plugin's socket, if the EncryptionConfiguration `config` names it.
pub(crate) fn kms_socket(config: &str) -> Option<&'static str> {
    let config = apimachinery::yaml::to_json(config.as_bytes()).ok()?;
    let mut providers = config.items_at("resources").iter().flat_map(|entry| entry.items_at("providers"));
    let is_named = providers.any(|provider| provider.str_at("kms.endpoint") == kms::ENDPOINT);
    kms::ENDPOINT.strip_prefix("unix://").filter(|_| is_named)
}

/// Returns what a server must see to use the EncryptionConfiguration `config` at the path `file`: the name of a
/// volume, a path, and the directory to mount for it.
pub(crate) fn encryption_volumes<'a>(
    file: &'a str,
    config: Option<&str>,
) -> Vec<(&'static str, &'a str, &'a str)> {
    let paths = [("enc", config.and(Some(file))), ("kms-plugin", config.and_then(kms_socket))];
    paths.into_iter().filter_map(|(name, path)| Some((name, path?, path?.rsplit_once('/')?.0))).collect()
}
