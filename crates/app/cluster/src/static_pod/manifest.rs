//! Reads the container of a static Pod manifest, and resolves its paths through `hostPath` volumes.

use apimachinery::json::Json;
use shell::Fs;
use std::collections::BTreeMap;

/// The first container of a static Pod.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct Container {
    /// `command` without the program's name, followed by `args`.
    pub args: Vec<String>,
    /// The variables in `env` that have a literal value.
    pub env: BTreeMap<String, String>,
    mounts: Vec<Mount>,
}

/// A mounted `hostPath` volume. Both paths are absolute.
#[derive(Clone, Debug, PartialEq, Eq)]
struct Mount {
    volume: String,
    container_path: String,
    host_path: String,
    /// `hostPath.type`, such as `DirectoryOrCreate`.
    kind: String,
}

impl Container {
    /// Reads the manifest at `path`, whose container must run `program`. The error is the kubelet's message.
    pub fn read(fs: &Fs, path: &str, program: &str) -> Result<Container, String> {
        let text = fs.read(path).map_err(|e| format!("{path}: {e}"))?;
        Container::parse(&text, program).map_err(|e| format!("{path}: {e}"))
    }

    fn parse(text: &[u8], program: &str) -> Result<Container, String> {
        let pod = apimachinery::yaml::to_json(text).map_err(|e| e.converting())?;
        let container = pod
            .at("spec.containers[0]")
            .ok_or("couldn't parse as pod(no containers): it has nothing to run")?;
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
            env: container.items_at("env").iter().filter_map(variable).collect(),
            mounts: mounts(&pod, container)?,
        })
    }

    /// Checks the type of each volume, and creates the directories that are to be created.
    pub fn set_up_volumes(&self, fs: &Fs) -> Result<(), String> {
        for Mount { volume, host_path, kind, .. } in &self.mounts {
            let (is_valid, expected) = match kind.as_str() {
                "DirectoryOrCreate" => (fs.mkdir_all(host_path).is_ok(), "directory"),
                "Directory" => (fs.is_dir(host_path), "directory"),
                "File" => (fs.stat(host_path).is_ok_and(|stat| !stat.dir), "file"),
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

    /// Returns the path on the host that the container sees as `path`, if a volume provides it. The innermost mount
    /// wins.
    pub fn volume_path(&self, path: &str) -> Option<String> {
        let path = Some(path).filter(|path| !path.is_empty()).map(|path| Fs::resolve("/", path))?;
        let below = |mount: &Mount| {
            let rest = path.strip_prefix(mount.container_path.trim_end_matches('/'))?;
            (rest.is_empty() || rest.starts_with('/'))
                .then(|| (rest.len(), format!("{}{rest}", mount.host_path)))
        };
        self.mounts.iter().filter_map(below).min().map(|(_, path)| Fs::resolve("/", &path))
    }

    /// Like [`Container::volume_path`], but a path outside the volumes is the host's: a container has no file
    /// system of its own here.
    pub fn host_path(&self, path: &str) -> String {
        self.volume_path(path).unwrap_or_else(|| path.to_owned())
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
        assert_eq!(container.volume_path("/var/library"), None);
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
