//! `cargo xtask test`: every check of the project, in the order in which a failure is cheapest to learn of.
//! Parts run alone by their name; nothing is skipped silently.

use std::path::{Path, PathBuf};
use std::process::Command;
use std::sync::OnceLock;

use crate::sh::{self, Result, cargo, cmd, root, run, step};
use crate::{dist, browser, serve, tidy};

type Part = (&'static str, fn() -> Result);

const PARTS: [Part; 7] = [
    ("fmt", fmt),
    ("tidy", tidy::tidy),
    ("clippy", clippy),
    ("unit", unit),
    ("golden", golden),
    ("wasm", wasm),
    ("e2e", e2e),
];

/// Runs all parts, or those that are named.
pub fn test(names: &[String]) -> Result {
    for name in names {
        if !PARTS.iter().any(|(part, _)| part == name) {
            let known: Vec<&str> = PARTS.iter().map(|(part, _)| *part).collect();
            return Err(format!("no part {name:?}; the parts are {}", known.join(", ")));
        }
    }
    let chosen = |name: &str| names.is_empty() || names.iter().any(|n| n == name);
    if (chosen("clippy") || chosen("unit")) && (chosen("wasm") || chosen("e2e")) {
        // Linking the page keeps one core busy for minutes, and a browser takes a while to install: meanwhile the others test.
        std::thread::spawn(page);
        std::thread::spawn(browser::find);
    }
    // The unit tests are built by clippy, and what was recorded is among them.
    let wanted = |name: &str| chosen(name) && !(names.is_empty() && matches!(name, "clippy" | "golden"));
    let run = |(name, part): Part| if wanted(name) { step(&format!("test {name}"), part) } else { Ok(()) };
    let [before @ .., unit, golden, wasm, e2e] = PARTS;
    before.into_iter().try_for_each(run)?;
    // None of them keeps all cores busy by itself.
    std::thread::scope(|scope| {
        let beside = scope.spawn(|| run(wasm).and_then(|()| run(e2e)));
        run(unit).and_then(|()| run(golden)).and(beside.join().expect("a part returns its failure"))
    })
}

/// The page as it is given away, built once.
fn page() -> Result<PathBuf> {
    static PAGE: OnceLock<Result<PathBuf>> = OnceLock::new();
    PAGE.get_or_init(|| dist::build(dist::Build::Small)).clone()
}

fn fmt() -> Result {
    run(&mut cargo(&["fmt", "--all", "--check"]))
}

fn clippy() -> Result {
    run(&mut cargo(&["clippy", "--workspace", "--all-targets", "--quiet", "--", "-D", "warnings"]))
}

/// Clippy compiles as rustc does: what it has looked at need not be compiled once more.
fn linted(args: &[&str]) -> Command {
    let mut command = cargo(args);
    command
        .env("CARGO_INCREMENTAL", "0")
        .env("RUSTC_WORKSPACE_WRAPPER", "clippy-driver")
        .env("CLIPPY_ARGS", "-Dwarnings__CLIPPY_HACKERY__");
    command
}

/// Everything but xtask. Beside the others its libraries would get other features, and be compiled once more.
const PRODUCT: [&str; 3] = ["--workspace", "--exclude", "xtask"];

/// The native program, and the tests and benchmarks beside it, built once.
fn native() -> Result<PathBuf> {
    static BUILT: OnceLock<Result> = OnceLock::new();
    let build = || {
        run(linted(&["build", "--profile", "test", "--tests", "--examples", "--bench", "*", "--quiet"])
            .args(PRODUCT))
    };
    BUILT.get_or_init(|| step("building the native program and its tests", build)).clone()?;
    Ok(sh::target().join("debug/etcdscope"))
}

fn unit() -> Result {
    native()?;
    // They give way to a browser's tests, which have to be on time.
    run(linted(&["test", "--quiet", "--config", "target.'cfg(unix)'.runner='nice -n 5'"]).args(PRODUCT))?;
    run(&mut linted(&["test", "--quiet", "-p", "xtask"]))
}

/// What was recorded from the originals, alone (it also runs as part of `unit`).
fn golden() -> Result {
    let packages = ["mvcc", "kube", "raft", "golden"].map(|p| format!("etcdscope-{p}"));
    let mut args = vec!["test", "--tests"];
    packages.iter().for_each(|p| args.extend(["-p", p.as_str()]));
    run(&mut cargo(&args))
}

/// The engine module in Node and in Chromium: it imports nothing, a checkpoint continues bit for bit, and the same seed and script
/// give the same as natively.
fn wasm() -> Result {
    let native = native()?;
    page()?;
    let engine = dist::engine(dist::Build::Small)?;
    run(cmd("node", &["--test", "tests/wasm/"])
        .env("ENGINE_WASM", engine)
        .env("CHROMIUM", browser::find()?)
        .env("ETCDSCOPE", native))
}

/// The page in a real browser.
fn e2e() -> Result {
    let chromium = browser::find()?;
    let dist = page()?;
    let (address, _server) = serve::start(dist, 0)?;
    browser(&chromium, &address, "tests/e2e/")
}

/// Runs a Node script (or a folder of tests) against the served page.
pub fn browser(chromium: &str, address: &str, what: &str) -> Result {
    run(&mut in_browser(chromium, address, what)?)
}

/// The command that does it.
pub fn in_browser(chromium: &str, address: &str, what: &str) -> Result<Command> {
    dist::npm()?;
    let path = root().join(what);
    let mut command = if path.is_dir() {
        let mut tests: Vec<String> = sh::files(&path)
            .iter()
            .filter(|p| p.to_string_lossy().ends_with(".test.mjs"))
            .map(|p| p.strip_prefix(root()).unwrap_or(p).to_string_lossy().into_owned())
            .collect();
        tests.insert(0, "--test".into());
        // One more than there are cores: pages also wait for their worlds.
        let cores = std::thread::available_parallelism().map_or(1, usize::from);
        tests.insert(1, format!("--test-concurrency={}", cores + 1));
        let tests: Vec<&str> = tests.iter().map(String::as_str).collect();
        cmd("node", &tests)
    } else {
        cmd("node", &[what])
    };
    let shots = sh::target().join("shots");
    command
        .env("CHROMIUM", chromium)
        .env("PAGE", format!("http://{address}/"))
        .env("SHOTS", Path::new(&shots));
    Ok(command)
}
