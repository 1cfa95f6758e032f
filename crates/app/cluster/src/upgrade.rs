//! Brings a cluster that ran earlier releases of Kubernetes and etcd to those that are modelled, as `kubeadm upgrade`
//! would: its manifests get the new images, and lose the flags that no longer exist. Its data is not touched.

use crate::SavedCluster;
use protocol::Replacement;
use serde::{Deserialize, Serialize};
use upstream::{ETCD, KUBERNETES};

/// The versions of a cluster's programs, such as `3.7.5`. The default is what is modelled.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Releases {
    kubernetes: String,
    etcd: String,
}

impl Default for Releases {
    fn default() -> Releases {
        Releases { kubernetes: KUBERNETES.to_string(), etcd: ETCD.to_string() }
    }
}

impl Releases {
    /// Returns those of etcdscope 0.1.0 and 0.2.0, which did not save them.
    pub(crate) fn first() -> Releases {
        Releases { kubernetes: "1.36.2".into(), etcd: "3.6.14".into() }
    }

    fn images(&self) -> [String; 4] {
        let image = |program| format!("registry.k8s.io/kube-{program}:v{}", self.kubernetes);
        let etcd = format!("registry.k8s.io/etcd:{}-0", self.etcd);
        [etcd, image("apiserver"), image("controller-manager"), image("scheduler")]
    }
}

/// Translates the flags of an earlier etcd, separated by spaces, and adds each change to `changes`.
pub fn etcd_flags(flags: &str, changes: &mut Vec<Replacement>) -> String {
    if flags.split_whitespace().all(|flag| etcd_server::successor(flag).is_none()) {
        return flags.to_owned();
    }
    let translate = |flag: &str| replace_flag(flag, changes).unwrap_or_else(|| flag.to_owned());
    flags.split_whitespace().map(translate).filter(|flag| !flag.is_empty()).collect::<Vec<_>>().join(" ")
}

fn replace_flag(old: &str, changes: &mut Vec<Replacement>) -> Option<String> {
    let new = etcd_server::successor(old)?;
    note(changes, old, &new);
    Some(new)
}

fn note(changes: &mut Vec<Replacement>, old: &str, new: &str) {
    let change = Replacement { old: old.to_owned(), new: new.to_owned() };
    if old != new && !changes.contains(&change) {
        changes.push(change);
    }
}

impl SavedCluster {
    /// Upgrades the cluster, and returns what has changed: nothing if it was saved with the releases that are modelled.
    pub fn upgrade(&mut self) -> Vec<Replacement> {
        let (old, new, mut changes) = (std::mem::take(&mut self.releases), Releases::default(), Vec::new());
        if old == new {
            return changes;
        }
        note(&mut changes, &format!("etcd {}", old.etcd), &format!("etcd {}", new.etcd));
        if self.config.kube {
            note(
                &mut changes,
                &format!("Kubernetes {}", old.kubernetes),
                &format!("Kubernetes {}", new.kubernetes),
            );
        }
        self.config.etcd_flags = etcd_flags(&self.config.etcd_flags, &mut changes);
        // The manifest of a stopped member is wherever the user has moved it.
        for (_, parts) in &mut self.files {
            let text =
                parts.iter().all(|part| part.len() < MAX_MANIFEST).then(|| String::from_utf8(parts.concat()));
            if let Some(upgraded) = text.and_then(|text| manifest(&text.ok()?, &old, &mut changes)) {
                *parts = vec![upgraded.into()];
            }
        }
        changes
    }
}

/// A longer file, in bytes, is not taken for a manifest.
const MAX_MANIFEST: usize = 1 << 16;

/// Upgrades the manifest of a static Pod; `None` if the text is something else.
fn manifest(text: &str, old: &Releases, changes: &mut Vec<Replacement>) -> Option<String> {
    let is_static_pod =
        text.lines().any(|line| line == "kind: Pod") && text.contains("namespace: kube-system");
    is_static_pod.then_some(())?;
    let mut out = String::new();
    for line in text.split_inclusive('\n') {
        let item = line.trim().strip_prefix("- ").unwrap_or_default().trim_matches(['"', '\'', ' ']);
        match replace_flag(item, changes) {
            Some(new) if new.is_empty() => {}
            Some(new) => out += &line.replace(item, &new),
            None => out += line,
        }
    }
    for (old, new) in old.images().iter().zip(Releases::default().images()) {
        if out.contains(old) {
            note(changes, old, &new);
            out = out.replace(old, &new);
        }
    }
    Some(out)
}
