//! Names this engine: a result is only comparable with a replay by the same code, so the version holds a digest of every
//! source and data file that a world is made of.

use std::path::{Path, PathBuf};

/// The rooms that a replay runs through.
const ROOMS: [&str; 15] = [
    "sim",
    "protocol",
    "wire",
    "raft",
    "mvcc",
    "etcd",
    "kube",
    "expression",
    "seal",
    "apiserver",
    "controllers",
    "shell",
    "playground",
    "engine",
    "lesson",
];

fn files(dir: &Path, out: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(dir).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() { files(&path, out) } else { out.push(path) }
    }
}

/// FNV-1a, 64 bits: names things, protects nothing.
fn mix(mut hash: u64, bytes: &[u8]) -> u64 {
    for b in bytes {
        hash = (hash ^ u64::from(*b)).wrapping_mul(0x0100_0000_01b3);
    }
    hash
}

fn main() {
    let crates = Path::new(env!("CARGO_MANIFEST_DIR")).join("..");
    let mut all = Vec::new();
    for folder in ROOMS.iter().flat_map(|r| ["src", "data"].map(|part| crates.join(r).join(part))) {
        if folder.exists() {
            println!("cargo::rerun-if-changed={}", folder.display());
            files(&folder, &mut all);
        }
    }
    all.sort();
    let hash = all.iter().fold(0xcbf2_9ce4_8422_2325, |hash, path| {
        let name = path.strip_prefix(&crates).unwrap_or(path).to_string_lossy().replace('\\', "/");
        mix(mix(hash, name.as_bytes()), &std::fs::read(path).unwrap_or_default())
    });
    println!("cargo::rustc-env=ENGINE_VERSION={}+{hash:016x}", env!("CARGO_PKG_VERSION"));
}
