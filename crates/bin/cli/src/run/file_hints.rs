//! Suggests `--file` when a command did not find a path that exists on the host.

use super::files::{Copies, from_home};
use crate::output::report;
use shell::Fs;
use std::path::{Path, PathBuf};

pub struct FileHints {
    fs: Fs,
    copies: Copies,
}

impl FileHints {
    /// Starts to record which paths are not found.
    pub fn watch(fs: &Fs, copies: Copies) -> FileHints {
        fs.take_missing();
        FileHints { fs: fs.clone(), copies }
    }

    /// Reports the host's files that a script names, has looked for and has not created.
    pub fn report(&self, script: &str) {
        for path in self.fs.take_missing() {
            // Programs also look for optional files that the user has not asked for, such as ~/.kube/kuberc.
            let found = spellings(&path).find(|(text, host)| script.contains(text) && host.exists());
            let Some((text, host)) = found else { continue };
            let name = host.file_name().unwrap_or_default().display();
            let advice = match host.canonicalize().ok().and_then(|host| self.copies.get(&host)) {
                Some(copy) if *copy == path => continue, // The script has removed it.
                Some(copy) => format!("Its copy is {}", from_home(copy)),
                None if text.contains(' ') => {
                    format!("Start with --file '{}' to copy it to ~/{name}", host.display())
                }
                None => format!("Start with --file {text} to copy it to ~/{name}"),
            };
            report(&format!("hint: {text} is on this machine, but the cluster has its own files. {advice}"));
        }
    }
}

/// Returns the ways to write a path of the cluster from its home directory, each with its meaning on the host.
fn spellings(path: &str) -> impl Iterator<Item = (String, PathBuf)> {
    let relative = path.strip_prefix(&(cluster::home_path("~") + "/"));
    let in_home =
        relative.zip(std::env::home_dir()).map(|(rest, home)| (format!("~/{rest}"), home.join(rest)));
    let literal = [path.to_owned(), relative.map_or(format!("..{path}"), str::to_owned)];
    in_home.into_iter().chain(literal.map(|text| (text.clone(), Path::new(&text).to_owned())))
}
