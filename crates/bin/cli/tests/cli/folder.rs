//! Runs the program in a directory with the recorded snapshots.

use crate::inspect::{database, recording, text};
use serde_json::Value;
use std::path::PathBuf;
use std::process::Command;

/// The flag for the keys of Monday's and Tuesday's snapshots.
pub const KEYS: &str = "--encryption-config keys.yaml";

/// A directory with the snapshots and their keys.
pub struct Folder(pub PathBuf);

pub struct Outcome {
    pub status: i32,
    pub stdout: String,
    pub stderr: String,
}

impl Folder {
    pub fn new() -> Folder {
        let name = std::thread::current().name().unwrap().replace(':', "_");
        let path = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join(name);
        let _ = std::fs::remove_dir_all(&path); // It is missing in the first run.
        std::fs::create_dir_all(&path).unwrap();
        for name in ["monday", "tuesday", "kubernetes", "etcd-3.5"] {
            std::fs::write(path.join(format!("{name}.db")), database(name)).unwrap();
        }
        for name in
            ["colons-in-key-name.zip", "colons-in-key-name.json", "two-prefixes.db.gz", "two-prefixes.yaml"]
        {
            std::fs::copy(recording(name), path.join(name)).unwrap();
        }
        std::fs::write(path.join("keys.yaml"), text("two-keys.yaml")).unwrap();
        Folder(path)
    }

    /// Runs the program with these words, and then with a `script` for `run`.
    pub fn run(&self, words: &str, script: &str) -> Outcome {
        let mut command = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
        command.current_dir(&self.0).args(words.split(' '));
        let output = command.args(["-c", script].iter().filter(|_| !script.is_empty())).output().unwrap();
        let [stdout, stderr] = [output.stdout, output.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        Outcome { status: output.status.code().unwrap(), stdout, stderr }
    }

    pub fn inspect(&self, words: &str) -> Outcome {
        self.run(&format!("inspect {words}"), "")
    }

    pub fn snapshot(&self, words: &str) -> Outcome {
        self.run(&format!("snapshot {words}"), "")
    }

    pub fn write(&self, name: &str, data: &[u8]) {
        std::fs::write(self.0.join(name), data).unwrap();
    }

    pub fn json(&self, words: &str) -> Value {
        serde_json::from_str(&self.inspect(&format!("{words} --format json")).stdout).unwrap()
    }

    /// Returns the names and the contents of the files in a directory, in order.
    pub fn files(&self, directory: &str) -> Vec<(String, String)> {
        let read = |entry: std::fs::DirEntry| {
            (entry.file_name().into_string().unwrap(), std::fs::read_to_string(entry.path()).unwrap())
        };
        let mut files: Vec<_> =
            self.0.join(directory).read_dir().unwrap().map(Result::unwrap).map(read).collect();
        files.sort();
        files
    }

    /// Runs a script in a simulated cluster, and saves a snapshot of it as `made.db`.
    pub fn make(&self, flags: &str, script: &str) {
        let script = format!("{{ {script}; etcdctl snapshot save s.db; }} >/dev/null 2>&1; cat s.db");
        let mut command = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
        command.current_dir(&self.0).args([
            "run",
            "--members=1",
            "--nodes=0",
            "--controllers=off",
            "-c",
            &script,
        ]);
        std::fs::write(
            self.0.join("made.db"),
            command.args(flags.split_whitespace()).output().unwrap().stdout,
        )
        .unwrap();
    }
}

#[track_caller]
pub fn assert_has(text: &str, part: &str) {
    assert!(text.contains(part), "{part:?} is not in:\n{text}");
}
