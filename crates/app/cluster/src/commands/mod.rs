//! The programs installed in a terminal. `etcd`, `etcdutl` and `kms-plugin` are defined here because they need
//! server code.

mod etcd;
mod etcdutl;
mod kms_plugin;

use shell::{Commands, command};

/// Returns every program by name.
pub fn commands() -> Commands {
    let mut c = coreutils::commands();
    etcdctl::register(&mut c);
    kubectl::register(&mut c);
    c.insert("k", c["kubectl"]);
    c.insert("etcd", command!(etcd::etcd));
    c.insert("etcdutl", command!(etcdutl::etcdutl));
    c.insert("kms-plugin", command!(kms_plugin::kms_plugin));
    c
}
