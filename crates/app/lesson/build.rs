//! Computes `ENGINE_VERSION`. A replay is valid only on the code that recorded it, so the version includes a
//! digest of every source and data file of the engine.

use std::path::{Path, PathBuf};

const GROUPS: [&str; 5] = ["base", "etcd", "kubernetes", "terminal", "app"];
/// Crates in those groups that cannot affect a replay.
const EXCLUDED: [&str; 2] = ["checker", "cli"];

fn files(dir: &Path, out: &mut Vec<PathBuf>) {
    for entry in std::fs::read_dir(dir).into_iter().flatten().flatten() {
        let path = entry.path();
        if path.is_dir() { files(&path, out) } else { out.push(path) }
    }
}

/// Continues a 64-bit FNV-1a hash, which is not cryptographic.
fn fnv1a(mut hash: u64, bytes: &[u8]) -> u64 {
    for b in bytes {
        hash = (hash ^ u64::from(*b)).wrapping_mul(0x0100_0000_01b3);
    }
    hash
}

fn main() {
    let crates = Path::new(&std::env::var("CARGO_MANIFEST_DIR").expect("cargo sets it")).join("../..");
    let mut all = Vec::new();
    let members = GROUPS.iter().flat_map(|group| crates.join(group).read_dir().expect("the group exists"));
    let members =
        members.flatten().map(|e| e.path()).filter(|p| !EXCLUDED.iter().any(|name| p.ends_with(name)));
    for folder in members.flat_map(|member| ["src", "data"].map(|part| member.join(part))) {
        if folder.exists() {
            println!("cargo::rerun-if-changed={}", folder.display());
            files(&folder, &mut all);
        }
    }
    // Rewording a trace message must not invalidate results.
    all.retain(|path| !path.ends_with("trace/src/text.rs"));
    all.sort();
    let hash = all.iter().fold(0xcbf2_9ce4_8422_2325, |hash, path| {
        let name = path.strip_prefix(&crates).unwrap_or(path).to_string_lossy().replace('\\', "/");
        fnv1a(fnv1a(hash, name.as_bytes()), &std::fs::read(path).unwrap_or_default())
    });
    println!("cargo::rustc-env=ENGINE_VERSION={}+{hash:016x}", env!("CARGO_PKG_VERSION"));
}
