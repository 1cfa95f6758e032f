//! Reads the container of a static Pod manifest, and resolves its paths through `hostPath` volumes.

use apimachinery::catalog::Gvk;
use apimachinery::codec::json::{FieldValidation, decode};
use apimachinery::json::Json;
use collect::CollectTree;
use kube_client::object;
use shell::Fs;
use std::collections::BTreeMap;
use upstream::KUBERNETES;

/// The first container of a static Pod.
#[derive(Clone, Debug, Default)]
pub(crate) struct Container {
    /// The whole manifest.
    pub pod: Json,
    /// `command` without the program's name, followed by `args`.
    pub args: Vec<String>,
    /// The variables in `env` that have a literal value.
    pub env: BTreeMap<String, String>,
    mounts: Vec<Mount>,
    /// The directory on the host with the container's own files. If it is empty, the container sees the host's.
    root: String,
}

/// A mounted `hostPath` volume. Both paths are absolute.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Mount {
    volume: String,
    container_path: String,
    host_path: String,
    /// `hostPath.type`, such as `DirectoryOrCreate`.
    kind: String,
    read_only: bool,
}

impl Container {
    /// Reads the manifest at `path`, whose container must run `program`. The error is the kubelet's message.
    pub fn read(fs: &Fs, path: &str, program: &str) -> Result<Container, String> {
        let text = fs.read(path).map_err(|e| format!("{path}: {e}"))?;
        Container::parse(&text, program).map_err(|e| format!("{path}: {e}"))
    }

    /// Returns a bare container, for a manifest that has been invalid since the cluster was opened.
    pub fn placeholder(program: &str) -> Container {
        let mut pod = apimachinery::json!({"apiVersion": "v1", "kind": "Pod"});
        pod.set_at("metadata.namespace", "kube-system");
        pod.set_at("metadata.name", program);
        pod.set_at("spec.containers", vec![object([("name", program.into()), ("image", "unknown".into())])]);
        Container { pod, ..Container::default() }
    }

    /// Creates the directories that a shell finds in the container: those of the image, and the mount points.
    pub fn create_root(&self, fs: &Fs) {
        let mount_points = self.mounts.iter().map(|mount| mount.container_path.as_str());
        for path in ["/home", "/root", "/tmp", "/var/backups"].into_iter().chain(mount_points) {
            let _ = fs.mkdir_all(&Fs::resolve(&self.root, &format!(".{path}"))); // a file may be in the way
        }
    }

    fn parse(text: &[u8], program: &str) -> Result<Container, String> {
        let pod = apimachinery::yaml::to_json(text).map_err(|e| e.converting())?;
        let containers = pod.items_at("spec.containers");
        let container =
            containers.first().ok_or("couldn't parse as pod(no containers): it has nothing to run")?;
        // A flag that has lost its indentation becomes an item of this list.
        if let Some(i) = containers.iter().position(|item| item.as_obj().is_none()) {
            return Err(format!("couldn't parse as pod(spec.containers[{i}] is not an object)"));
        }
        let words = |key: &str| -> Result<Vec<String>, String> {
            let word = |(i, item): (usize, &Json)| {
                let invalid =
                    || format!("couldn't parse as pod(spec.containers[0].{key}[{i}] is not a string)");
                item.as_str().map(str::to_owned).ok_or_else(invalid)
            };
            container.items_at(key).iter().enumerate().map(word).collect()
        };
        let command = words("command")?;
        if let Some(name) = command.first().filter(|name| name.rsplit('/').next() != Some(program)) {
            return Err(format!("exec: {name:?}: executable file not found in $PATH"));
        }
        let variable = |v: &Json| Some((v.str_at("name").to_owned(), v.get("value")?.as_str()?.to_owned()));
        Ok(Container {
            args: command.into_iter().skip(1).chain(words("args")?).collect(),
            env: container.items_at("env").iter().filter_map(variable).collect_tree(),
            mounts: mounts(&pod, container)?,
            root: String::new(),
            pod,
        })
    }

    /// Validates the Pod as the kubelet does (`tryDecodeSinglePod`), and confines the container to its volumes and the
    /// directory `root`. The error is the kubelet's message.
    pub fn isolate(mut self, root: String) -> Result<Container, String> {
        let gvk = Gvk::new("", "v1", "Pod");
        if (self.pod.str_at("apiVersion"), self.pod.str_at("kind")) != ("v1", "Pod") {
            return Err("couldn't parse as pod(apiVersion and kind are not v1 and Pod)".into());
        }
        if self.pod.str_at("metadata.namespace").is_empty() {
            self.pod.set_at("metadata.namespace", "default");
        }
        let decoded = decode(&gvk, &self.pod, FieldValidation::Ignore);
        let (mut pod, _) = decoded.map_err(|error| format!("couldn't parse as pod({error})"))?;
        api::defaults::apply(&mut pod);
        let errors = api::validation::validate_create(&gvk, &pod);
        if !errors.is_empty() {
            return Err(format!("invalid pod: {}", apimachinery::errors::aggregate(&errors)));
        }
        if self.pod.items_at("spec.containers").len() + self.pod.items_at("spec.initContainers").len() > 1 {
            return Err("not modelled here: a static Pod with several containers".into());
        }
        Ok(Container { root, ..self })
    }

    /// Checks the type of each volume, and creates what is to be created, and removes the last container's own files.
    pub fn set_up_volumes(&self, fs: &Fs) -> Result<(), String> {
        if !self.root.is_empty() {
            let _ = fs.remove_all(&self.root); // most containers write nothing there
        }
        for Mount { volume, host_path, kind, .. } in &self.mounts {
            let (is_valid, expected) = match kind.as_str() {
                "DirectoryOrCreate" => (fs.mkdir_all(host_path).is_ok(), "directory"),
                "Directory" => (fs.is_dir(host_path), "directory"),
                "FileOrCreate" if fs.stat(host_path).is_err() => (fs.write(host_path, b"").is_ok(), "file"),
                "File" | "FileOrCreate" => (fs.stat(host_path).is_ok_and(|stat| !stat.dir), "file"),
                _ => continue,
            };
            if !is_valid {
                return Err(format!(
                    "MountVolume.SetUp failed for volume {volume:?} : hostPath type check failed: {host_path} is not a {expected}"
                ));
            }
        }
        Ok(())
    }

    /// Returns the innermost mount that contains `path`, and the rest of the path.
    fn mount_of(&self, path: &str) -> Option<(&Mount, String)> {
        let path = Fs::resolve("/", path);
        let mounts = self.mounts.iter().filter_map(|mount| {
            let rest = path.strip_prefix(mount.container_path.trim_end_matches('/'))?;
            (rest.is_empty() || rest.starts_with('/')).then(|| (mount, rest.to_owned()))
        });
        mounts.min_by_key(|(_, rest)| rest.len())
    }

    /// Reports whether `path` is in the container's own file system, where the host's files are not visible.
    pub fn is_unmounted(&self, path: &str) -> bool {
        !self.root.is_empty() && self.mount_of(path).is_none()
    }

    /// Reports whether `path` is in a volume that is mounted read-only.
    pub fn is_read_only(&self, path: &str) -> bool {
        self.mount_of(path).is_some_and(|(mount, _)| mount.read_only)
    }

    /// Returns the path on the host that the container sees as `path`. An empty path stays empty.
    pub fn host_path(&self, path: &str) -> String {
        match self.mount_of(path) {
            _ if path.is_empty() => String::new(),
            Some((mount, rest)) => Fs::resolve("/", &format!("{}{rest}", mount.host_path)),
            None if self.root.is_empty() => path.to_owned(),
            None => Fs::resolve(&self.root, &format!(".{}", Fs::resolve("/", path))),
        }
    }
}

/// Returns a Pod as kubeadm writes it (`phases/controlplane/manifests.go`), without its probes and volumes.
pub(crate) fn control_plane_pod(program: &str, cpu: &str, flags: Vec<String>) -> Json {
    let mut pod = apimachinery::json!({
        "apiVersion": "v1",
        "kind": "Pod",
        "metadata": {
            "labels": {"component": program, "tier": "control-plane"},
            "name": program,
            "namespace": "kube-system"
        },
        "spec": {
            "containers": [{
                "image": (format!("registry.k8s.io/{program}:v{KUBERNETES}")),
                "imagePullPolicy": "IfNotPresent",
                "name": program,
                "resources": {"requests": {"cpu": cpu}}
            }],
            "hostNetwork": true,
            "priority": 2000001000,
            "priorityClassName": "system-node-critical",
            "securityContext": {"seccompProfile": {"type": "RuntimeDefault"}}
        },
        "status": {}
    });
    let command = core::iter::once(program.to_owned()).chain(flags);
    pod.set_at("spec.containers[0].command", command.map(Json::from).collect::<Json>());
    pod
}

/// Adds a read-only `hostPath` volume for `directory` to a Pod, and mounts it at the same path. The volume gets a
/// number after its `name` if that is taken.
pub(crate) fn add_volume(pod: &mut Json, name: &str, directory: &str) {
    let is_free =
        |name: &String| pod.items_at("spec.volumes").iter().all(|volume| volume.str_at("name") != name);
    let mut names = (1..).map(|n| if n == 1 { name.to_owned() } else { format!("{name}-{n}") });
    let name = Json::from(names.find(is_free).unwrap_or_default());
    let source = object([("path", directory.into()), ("type", "DirectoryOrCreate".into())]);
    let mount = object([("mountPath", directory.into()), ("name", name.clone()), ("readOnly", true.into())]);
    let volume = object([("hostPath", source), ("name", name)]);
    for (list, item) in [("spec.containers[0].volumeMounts", mount), ("spec.volumes", volume)] {
        pod.set_at(list, [pod.items_at(list), &[item]].concat());
    }
}

/// Formats arguments as lines of a container's `command`. A value on its own is quoted, since it might be a number.
pub(crate) fn command_items<'a>(args: impl Iterator<Item = &'a str>) -> String {
    let item = |arg: &str| match arg.starts_with("--") && !arg.ends_with(':') {
        true => format!("    - {arg}\n"),
        false => format!("    - {}\n", Json::from(arg).to_text()),
    };
    args.map(item).collect()
}

fn mounts(pod: &Json, container: &Json) -> Result<Vec<Mount>, String> {
    let mut mounts = Vec::new();
    for (i, mount) in container.items_at("volumeMounts").iter().enumerate() {
        let name = mount.str_at("name");
        let volume = pod.items_at("spec.volumes").iter().find(|volume| volume.str_at("name") == name);
        let volume = volume.ok_or_else(|| {
            format!("invalid pod: spec.containers[0].volumeMounts[{i}].name: Not found: {name:?}")
        })?;
        let (container_path, host_path) = (mount.str_at("mountPath"), volume.str_at("hostPath.path"));
        if container_path.is_empty() {
            return Err(format!(
                "invalid pod: spec.containers[0].volumeMounts[{i}].mountPath: Required value"
            ));
        }
        if host_path.is_empty() {
            return Err(format!("not modelled here: volume {name:?}, which has no hostPath.path"));
        }
        mounts.push(Mount {
            volume: name.to_owned(),
            container_path: Fs::resolve("/", container_path),
            host_path: Fs::resolve(&Fs::resolve("/", host_path), mount.str_at("subPath")),
            read_only: mount.bool_at("readOnly") == Some(true),
            kind: volume.str_at("hostPath.type").to_owned(),
        });
    }
    Ok(mounts)
}

#[cfg(test)]
mod tests {
    use super::*;

    const POD: &str = "spec:
  containers:
  - command: [/usr/local/bin/etcd, --a]
    args: [--b]
    volumeMounts: [{name: outer, mountPath: /var/lib}, {name: inner, mountPath: /var/lib/etcd/}]
  volumes: [{name: outer, hostPath: {path: /srv}}, {name: inner, hostPath: {path: /restored, type: Directory}}]
";

    #[test]
    fn the_innermost_mount_provides_a_path() {
        let container = Container::parse(POD.as_bytes(), "etcd").unwrap();
        assert_eq!(container.args, ["--a", "--b"]);
        assert_eq!(container.host_path("/var/lib/etcd"), "/restored");
        assert_eq!(container.host_path("/var/lib/etcd/member"), "/restored/member");
        assert_eq!(container.host_path("/var/lib/etcd-2"), "/srv/etcd-2");
        assert_eq!(container.host_path("/var/library"), "/var/library");
        let isolated = Container { root: "/own".into(), ..container.clone() };
        assert_eq!(isolated.host_path("/var/lib/../../../etc"), "/own/etc");
        assert!(container.set_up_volumes(&Fs::new()).unwrap_err().ends_with("/restored is not a directory"));
    }

    #[test]
    fn invalid_containers_are_rejected() {
        let error = |from, to| Container::parse(POD.replacen(from, to, 1).as_bytes(), "etcd").unwrap_err();
        assert_eq!(
            error("/usr/local/bin/etcd", "etdc"),
            r#"exec: "etdc": executable file not found in $PATH"#
        );
        assert_eq!(
            error("--b", "{b: 1}"),
            "couldn't parse as pod(spec.containers[0].args[0] is not a string)"
        );
        assert_eq!(
            error("inner", "x"),
            r#"invalid pod: spec.containers[0].volumeMounts[1].name: Not found: "x""#
        );
    }
}
