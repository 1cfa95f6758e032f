//! Checks the dependencies between crates against the layout in ARCHITECTURE.md.

use std::collections::BTreeMap;
use std::path::Path;

use super::Report;
use crate::sh::Result;

/// A crate may depend on its own group and on the groups before it.
const GROUPS: [&str; 9] = ["base", "etcd", "kubernetes", "terminal", "model", "page", "app", "bin", "dev"];

/// Crates that only the listed crates and the groups from `app` on may use. Clients reach a server over
/// the simulated network.
const RESTRICTED: [(&str, &[&str]); 6] = [
    ("etcd/raft", &["etcd/server", "etcd/checker"]),
    ("etcd/bolt", &["etcd/mvcc"]),
    ("etcd/mvcc", &["etcd/server", "etcd/checker", "etcd/soak", "kubernetes/soak"]),
    ("etcd/server", &["etcd/checker", "etcd/soak", "kubernetes/soak"]),
    ("kubernetes/storage", &["kubernetes/apiserver"]),
    ("kubernetes/apiserver", &["kubernetes/soak"]),
];

/// Reports whether a crate is the page, its state, or one of those that it shares with the engine. They depend only on
/// each other.
fn is_in_page(name: &str) -> bool {
    ["web", "page/", "model/", "base/trace", "base/upstream", "base/gocompat"]
        .iter()
        .any(|prefix| name.starts_with(prefix))
}

/// Third-party crates that need a browser. Only `web` may use them.
const BROWSER: [&str; 7] =
    ["yew", "web-sys", "js-sys", "wasm-bindgen", "wasm-bindgen-futures", "gloo", "serde-wasm-bindgen"];

/// The dependencies of each crate, excluding dev-dependencies. A workspace crate is named by its directory
/// (`etcd/raft`, `web`), any other by its package.
pub type Workspace = BTreeMap<String, Vec<String>>;

/// Reads the workspace from the output of `cargo metadata`.
pub fn workspace(metadata: &serde_json::Value) -> Result<Workspace> {
    let directory = |path: &serde_json::Value| {
        let path = Path::new(path.as_str()?).strip_prefix(metadata["workspace_root"].as_str()?).ok()?;
        let path = path.to_string_lossy().replace('\\', "/");
        Some(path.trim_start_matches("crates/").trim_end_matches("/Cargo.toml").to_owned())
    };
    let package = |package: &serde_json::Value| {
        let dependencies = package["dependencies"].as_array()?.iter().filter(|d| d["kind"] != "dev");
        let names = dependencies.map(|d| directory(&d["path"]).or(d["name"].as_str().map(str::to_owned)));
        Some((directory(&package["manifest_path"])?, names.collect::<Option<_>>()?))
    };
    let packages = metadata["packages"].as_array().and_then(|all| all.iter().map(package).collect());
    packages.ok_or_else(|| "unexpected output from cargo metadata".into())
}

/// Reports crates outside the groups and forbidden dependencies.
pub fn check(workspace: &Workspace, report: &mut Report) {
    for (name, dependencies) in workspace {
        let manifest = format!("{}{name}/Cargo.toml", if name == "web" { "" } else { "crates/" });
        if name != "web" && group(name).is_none() {
            report.error(&manifest, 1, format!("a crate belongs in one of the groups {GROUPS:?}"));
        }
        for dependency in dependencies.iter().filter(|d| !is_allowed(name, d)) {
            report.error(&manifest, 1, format!("{name} may not depend on {dependency}"));
        }
    }
}

fn group(name: &str) -> Option<usize> {
    let (group, _) = name.split_once('/')?;
    GROUPS.iter().position(|g| *g == group)
}

fn is_allowed(name: &str, dependency: &str) -> bool {
    if group(dependency).is_none() {
        return name == "web" || !BROWSER.contains(&dependency);
    }
    if is_in_page(name) && !is_in_page(dependency) {
        return false;
    }
    match RESTRICTED.iter().find(|(restricted, _)| *restricted == dependency) {
        Some((_, users)) => users.contains(&name) || group(name) >= group("app/"),
        None => name == "web" || group(dependency) <= group(name),
    }
}

#[test]
fn dependencies_point_down_and_clients_do_not_link_servers() {
    for (name, dependency, allowed) in [
        ("etcd/raft", "base/wire", true),
        ("base/wire", "etcd/client", false),
        ("terminal/kubectl", "kubernetes/client", true),
        ("terminal/kubectl", "kubernetes/apiserver", false),
        ("kubernetes/storage", "etcd/server", false),
        ("app/cluster", "etcd/server", true),
        ("app/session", "bin/relay", false),
        ("model/i18n", "page/state", false),
        ("model/protocol", "base/sim", false),
        ("bin/engine", "js-sys", false),
        ("page/state", "web-sys", false),
        ("page/state", "yew", false),
        ("web", "model/protocol", true),
        ("web", "app/session", false),
    ] {
        assert_eq!(is_allowed(name, dependency), allowed, "{name} -> {dependency}");
    }
}
