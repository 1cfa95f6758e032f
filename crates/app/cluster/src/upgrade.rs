//! Brings a cluster that ran earlier releases of Kubernetes and etcd to those that are modelled, as `kubeadm upgrade`
//! would: its manifests get the new images, and lose the flags that no longer exist. Its data is not touched.

use crate::SavedCluster;
use crate::releases::Releases;
use apimachinery::catalog::Gvk;
use apimachinery::types::corev1::Pod;
use apimachinery::yaml;
use cluster_types::Config;
use cluster_types::status::Replacement;

/// Translates an argument of an earlier release, as [`etcd_server::successor`] does.
type Successor = fn(&str) -> Option<String>;

/// Translates the flags of an earlier etcd and kube-apiserver, and returns what has changed.
pub fn flags(config: &mut Config) -> Vec<Replacement> {
    let mut changes = Vec::new();
    let programs: [(&mut String, Successor); 2] = [
        (&mut config.etcd_flags, etcd_server::successor),
        (&mut config.apiserver_flags, apiserver::successor),
    ];
    for (flags, successor) in programs {
        let before = changes.len();
        let words = translate(flags.split_whitespace(), successor, &mut changes);
        if changes.len() > before {
            *flags = words.join(" ");
        }
    }
    changes
}

/// Replaces or removes the `arguments` that need it, and adds each change to `changes`.
fn translate<'a>(
    arguments: impl Iterator<Item = &'a str>,
    successor: Successor,
    changes: &mut Vec<Replacement>,
) -> Vec<String> {
    let one = |old: &str| {
        let Some(new) = successor(old) else { return Some(old.to_owned()) };
        changes.push(replacement(old, &new));
        Some(new).filter(|new| !new.is_empty())
    };
    arguments.filter_map(one).collect()
}

fn replacement(old: &str, new: &str) -> Replacement {
    Replacement { old: old.to_owned(), new: new.to_owned(), copies: Vec::new() }
}

/// Adds a change unless it is listed already, and notes the `copy` of a manifest in which it was made.
fn note(changes: &mut Vec<Replacement>, change: Replacement, copy: Option<&str>) {
    let at = changes.iter().position(|listed| listed.old == change.old).unwrap_or(changes.len());
    if at == changes.len() {
        changes.push(change);
    }
    changes[at].copies.extend(copy.map(str::to_owned));
}

impl SavedCluster {
    /// Upgrades the cluster, and returns what has changed: nothing if it was saved with the releases that are modelled.
    pub fn upgrade(&mut self) -> Vec<Replacement> {
        let (old, new, mut changes) = (std::mem::take(&mut self.releases), Releases::default(), Vec::new());
        if old == new {
            return changes;
        }
        changes.push(replacement(&format!("etcd {}", old.etcd), &format!("etcd {}", new.etcd)));
        if self.config.kube {
            let name = |releases: &Releases| format!("Kubernetes {}", releases.kubernetes);
            changes.push(replacement(&name(&old), &name(&new)));
        }
        changes.extend(flags(&mut self.config));
        // The manifest of a stopped member is wherever the user has moved it, and looks like a backup.
        for (path, parts) in &mut self.files {
            let is_short = parts.iter().map(|part| part.len()).sum::<usize>() < MAX_MANIFEST;
            let text = is_short.then(|| String::from_utf8(parts.concat()).ok()).flatten();
            if let Some((upgraded, edits)) = text.and_then(|text| manifest(&text, &old)) {
                *parts = vec![upgraded.into()];
                let copy = Some(path.as_str()).filter(|path| !path.contains("/etc/kubernetes/manifests/"));
                edits.into_iter().for_each(|edit| note(&mut changes, edit, copy));
            }
        }
        changes.retain(|change| change.old != change.new);
        // The flags follow the versions and the images.
        changes.sort_by_key(|change| change.old.starts_with('-'));
        changes
    }
}

/// A longer file, in bytes, is not taken for a manifest.
const MAX_MANIFEST: usize = 1 << 16;

fn parse_pod(text: &str) -> Option<Pod> {
    let json = yaml::to_json(text.as_bytes()).ok().filter(|json| Gvk::of_json(json).kind == "Pod")?;
    Pod::from_json(&json).ok()
}

/// Upgrades the manifest of a control plane Pod, and lists the changes; `None` if there are none.
fn manifest(text: &str, old: &Releases) -> Option<(String, Vec<Replacement>)> {
    let mut pod = parse_pod(text)?;
    let (container, mut changes) = (pod.spec_mut().containers_mut().iter_mut().next()?, Vec::new());
    let successor: Successor = match container.command().first().and_then(|path| path.rsplit('/').next()) {
        Some("etcd") => etcd_server::successor,
        Some("kube-apiserver") => apiserver::successor,
        _ => |_| None,
    };
    let [command, args] =
        [container.command(), container.args()].map(|words| translate(words.iter(), successor, &mut changes));
    container.set_command(command);
    container.set_args(args);
    for (old, new) in old.images().iter().zip(Releases::default().images()) {
        if container.image() == old && *old != new {
            changes.push(replacement(old, &new));
            container.set_image(new);
        }
    }
    // Editing the lines keeps comments and layout. If that gives another Pod, the whole file is rewritten.
    let edit = |line: &str| match changes
        .iter()
        .find(|change| line.trim_end().trim_end_matches(['"', '\'']).ends_with(&change.old))
    {
        Some(change) if change.new.is_empty() => String::new(),
        Some(change) => line.replace(&change.old, &change.new),
        None => line.to_owned(),
    };
    let edited: String = text.split_inclusive('\n').map(edit).collect();
    let is_right = parse_pod(&edited).is_some_and(|parsed| parsed.to_json() == pod.to_json());
    (!changes.is_empty()).then(|| (if is_right { edited } else { yaml::from_json(&pod.to_json()) }, changes))
}

#[test]
fn a_manifest_is_upgraded_in_any_style() {
    let upgraded = |text: &str| manifest(text, &Releases::first()).map(|(text, _)| text);
    let block = |gates: &str| {
        format!(
            "kind: Pod # mine\nspec:\n  containers:\n  - command:\n    - kube-apiserver\n{gates}    - --v=2\n"
        )
    };
    let (both, one) =
        ("    - --feature-gates=BtreeWatchCache=true,KMSv1=true\n", "    - --feature-gates=KMSv1=true\n");
    assert_eq!(upgraded(&block(both)), Some(block(one)));
    assert_eq!(upgraded(&block("    - '--feature-gates=BtreeWatchCache=true'\n")), Some(block("")));
    assert_eq!(upgraded(&block(one)), None);
    let flow =
        r#"{"kind": "Pod", "spec": {"containers": [{"command": ["etcd", "--discovery=x", "--name=m1"]}]}}"#;
    let pod = parse_pod(&upgraded(flow).unwrap()).unwrap();
    assert_eq!(pod.spec().containers().first().unwrap().command().to_vec(), ["etcd", "--name=m1"]);
}
