//! Collects the licence notices of the crates and JavaScript packages in the site and the command-line program.

use std::collections::{BTreeMap, BTreeSet};
use std::path::{Path, PathBuf};

use serde_json::Value;

use crate::sh::{self, Result, cargo, root};

/// The name of the file in a built site.
pub const FILE: &str = "licenses.txt";

const INTRODUCTION: &str = "\
etcdscope is licensed under Apache-2.0. It reproduces schemas, default objects and messages of Kubernetes (Copyright
The Kubernetes Authors) and etcd (Copyright The etcd Authors), and includes the Rust standard library (Copyright The
Rust Project Contributors), all under the same licence. The notices of its other dependencies follow that licence.
";

struct Package {
    /// The name, version and SPDX licence expression.
    title: String,
    /// The authors and the repository, for a package that is published without a licence file.
    origin: String,
    dir: PathBuf,
}

/// Writes [`FILE`] in `dir`: our licence, followed by each distinct notice and the packages that have it.
pub fn write(dir: &Path) -> Result {
    let mut titles = BTreeMap::<String, Vec<String>>::new();
    for package in crates()?.into_iter().chain(npm_packages()?) {
        for text in texts(&package)? {
            titles.entry(text).or_default().push(package.title.clone());
        }
    }
    let rule = "=".repeat(80);
    let sections: BTreeSet<_> = titles
        .iter()
        .map(|(text, titles)| format!("\n{rule}\n{}\n{rule}\n\n{text}\n", titles.join("\n")))
        .collect();
    let own = sh::read_text(&root().join("LICENSE"))?;
    sh::write(&dir.join(FILE), format!("{INTRODUCTION}\n{own}{}", String::from_iter(sections)))
}

/// Returns the contents of a package's licence files, or else a reference to its authors.
fn texts(package: &Package) -> Result<BTreeSet<String>> {
    let mut files = sh::files(&package.dir);
    files.retain(|path| path.file_name().is_some_and(|name| is_notice(&name.to_string_lossy())));
    if files.is_empty() {
        return Ok([format!("The standard text of the licence applies. Authors: {}", package.origin)].into());
    }
    files.iter().map(|path| Ok(sh::read_text(path)?.replace('\r', "").trim().to_owned())).collect()
}

fn is_notice(file: &str) -> bool {
    let file = file.to_lowercase();
    ["license", "licence", "copying", "copyright", "notice"].iter().any(|start| file.starts_with(start))
        && !file.ends_with(".rs")
}

/// Lists the third-party crates that are linked into a distributed program on any platform.
fn crates() -> Result<Vec<Package>> {
    // The graph of `cargo metadata` also has what only the tests and tools enable.
    let tree = sh::output(
        cargo(&["tree", "--target=all", "--edges=normal,no-proc-macro", "--prefix=none"]).args([
            "-p",
            "etcdscope-cli",
            "-p",
            "etcdscope-engine",
            "-p",
            "etcdscope-web",
        ]),
    )?;
    let linked: BTreeSet<_> = tree.lines().collect();
    let metadata = parse(&sh::output(&mut cargo(&["metadata", "--format-version=1"]))?)?;
    let packages = metadata["packages"].as_array().ok_or("unexpected output from cargo metadata")?;
    let package = |package: &Value| {
        let name = format!("{} v{}", text(&package["name"]), text(&package["version"]));
        let origin = package["authors"].as_array().into_iter().flatten().chain([&package["repository"]]);
        // The line of one of our own crates ends with its path, and does not match.
        linked.contains(name.as_str()).then(|| Package {
            title: format!("{name} ({})", license(package)),
            origin: origin.map(text).collect::<Vec<_>>().join(", "),
            dir: Path::new(text(&package["manifest_path"])).with_file_name(""),
        })
    };
    Ok(packages.iter().filter_map(package).collect())
}

/// Lists the packages of package-lock.json that are not only for development.
fn npm_packages() -> Result<Vec<Package>> {
    let lock = parse(&sh::read_text(&root().join("package-lock.json"))?)?;
    let packages = lock["packages"].as_object().ok_or("package-lock.json has no packages")?;
    let package = |(path, package): (&String, &Value)| {
        let (_, name) = path.rsplit_once("node_modules/").filter(|_| package["dev"] != true)?;
        Some(Package {
            title: format!("{name} v{} ({})", text(&package["version"]), license(package)),
            origin: format!("https://www.npmjs.com/package/{name}"),
            dir: root().join(path),
        })
    };
    Ok(packages.iter().filter_map(package).collect())
}

fn parse(json: &str) -> Result<Value> {
    serde_json::from_str(json).map_err(|e| e.to_string())
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn license(package: &Value) -> &str {
    package["license"].as_str().unwrap_or("see below")
}
