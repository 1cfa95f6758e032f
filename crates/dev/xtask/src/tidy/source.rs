//! Who may depend on whom, who may look at time and randomness, how large a file may be.

use super::{File, Report};

/// The rooms and the rooms each may use, as ARCHITECTURE.md draws them.
const HOUSE: [(&str, &[&str]); 19] = [
    ("crates/dev/xtask", &["protocol"]),
    ("web", &["protocol"]),
    ("crates/app/cli", &["playground", "lesson", "protocol"]),
    ("crates/app/engine", &["lesson", "playground", "protocol"]),
    ("crates/dev/bench", &["playground", "protocol", "apiserver", "sim", "wire"]),
    ("crates/app/lesson", &["playground", "kube", "expression", "protocol"]),
    ("crates/dev/golden", &["playground", "apiserver", "kube", "etcd", "shell", "sim", "protocol"]),
    (
        "crates/app/session",
        &[
            "sim",
            "protocol",
            "wire",
            "raft",
            "mvcc",
            "etcd",
            "kube",
            "seal",
            "apiserver",
            "controllers",
            "shell",
            "check",
        ],
    ),
    ("crates/etcd/checker", &["etcd", "raft", "mvcc", "wire", "sim"]),
    ("crates/terminal/shell", &["sim", "wire", "kube", "etcd", "apiserver", "seal"]),
    ("crates/kubernetes/controllers", &["sim", "wire", "kube", "apiserver"]),
    ("crates/kubernetes/apiserver", &["sim", "wire", "etcd", "kube", "seal", "expression"]),
    ("crates/kubernetes/encryption", &["kube"]),
    ("crates/kubernetes/cel", &["kube"]),
    ("crates/kubernetes/apimachinery", &[]),
    ("crates/etcd/server", &["sim", "wire", "raft", "mvcc"]),
    ("crates/etcd/mvcc", &["wire"]),
    ("crates/etcd/raft", &["wire"]),
    ("crates/base/wire", &[]),
];

const ROOMS: [&str; 19] = [
    "sim",
    "protocol",
    "wire",
    "raft",
    "mvcc",
    "etcd",
    "kube",
    "seal",
    "expression",
    "apiserver",
    "controllers",
    "shell",
    "check",
    "playground",
    "lesson",
    "golden",
    "engine",
    "cli",
    "web",
];

/// Third-party crates that know a browser: only the page may use them.
const BROWSER: [&str; 6] = ["yew", "web-sys", "js-sys", "wasm-bindgen", "wasm-bindgen-futures", "gloo"];

pub fn dependencies(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|f| f.name.ends_with("/Cargo.toml")) {
        let room = file.name.trim_end_matches("/Cargo.toml");
        let allowed = HOUSE.iter().find(|(name, _)| *name == room).map(|(_, uses)| *uses).unwrap_or(&[]);
        let mut section = "";
        for (number, line) in file.text.lines().enumerate() {
            if line.starts_with('[') {
                section = line;
            }
            if section != "[dependencies]" {
                continue;
            }
            let Some(name) =
                line.split(['=', '.', ' ']).next().filter(|n| !n.is_empty() && !n.starts_with(['#', '[']))
            else {
                continue;
            };
            if ROOMS.contains(&name) && !allowed.contains(&name) {
                report.error(&file.name, number + 1, format!("{room} may not depend on {name}"));
            }
            if BROWSER.contains(&name) && room != "web" {
                report.error(&file.name, number + 1, format!("only web may depend on {name}"));
            }
        }
    }
}

/// Words that make two runs of one seed differ, and who may say them.
const AMBIENT: [(&str, &str); 8] = [
    ("std::time::Instant", "only sim knows time"),
    ("std::time::SystemTime", "only sim knows time"),
    ("SystemTime::now", "only sim knows time"),
    ("Instant::now", "only sim knows time"),
    ("std::thread", "the world is single-threaded"),
    ("thread_rng", "randomness comes from sim"),
    ("HashMap", "its order differs between runs"),
    ("HashSet", "its order differs between runs"),
];

pub fn ambient(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|f| f.name.ends_with(".rs") && f.name.starts_with("crates/")) {
        if file.name.starts_with("crates/dev/xtask/") {
            continue;
        }
        // The command line and benchmarks are hosts: they may wait and use threads, but their order must hold too.
        // The replay of recordings runs many worlds side by side, each on one thread.
        let host = ["crates/app/cli/", "crates/dev/golden/"].iter().any(|c| file.name.starts_with(c))
            || file.name.contains("/benches/");
        for (number, line) in file.text.lines().enumerate() {
            let code = line.split("//").next().unwrap_or("");
            for (word, why) in AMBIENT {
                let about_time = !word.starts_with("Hash");
                if code.contains(word) && !(host && about_time) {
                    report.error(&file.name, number + 1, format!("{word}: {why}"));
                }
            }
        }
    }
}

/// A file above 600 lines is asking to be two; above 900 it must be. Generated tables are data.
pub fn sizes(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|f| f.name.ends_with(".rs")) {
        let lines = file.text.lines().count();
        if file.text.starts_with("// @generated") {
            continue;
        }
        if lines > 900 {
            report.error(&file.name, lines, format!("{lines} lines; 900 is the most"));
        } else if lines > 600 {
            report.warn(&file.name, lines, format!("{lines} lines; above 600 it is asking to be two files"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(name: &str, text: &str) -> File {
        File { name: name.into(), text: text.into() }
    }

    #[test]
    fn an_upward_dependency_is_found() {
        let mut report = Report::default();
        dependencies(
            &[file("crates/etcd/raft/Cargo.toml", "[dependencies]\nwire = {}\netcd = {}\nyew = \"1\"\n")],
            &mut report,
        );
        assert_eq!(
            report.errors,
            [
                "crates/etcd/raft/Cargo.toml:3: crates/etcd/raft may not depend on etcd",
                "crates/etcd/raft/Cargo.toml:4: only web may depend on yew"
            ]
        );
    }

    #[test]
    fn ambient_time_is_found_outside_comments() {
        let mut report = Report::default();
        let text = "// Instant::now in a comment\nlet t = Instant::now();\n";
        ambient(&[file("crates/etcd/mvcc/src/lib.rs", text)], &mut report);
        assert_eq!(report.errors, ["crates/etcd/mvcc/src/lib.rs:2: Instant::now: only sim knows time"]);
    }
}
