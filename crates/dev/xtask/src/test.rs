//! `cargo xtask test`: runs the project's checks, the quickest first.

use std::process::Command;
use std::sync::OnceLock;
use std::thread;

use crate::sh::{self, Result, cargo, root, run, step};
use crate::{browser, dist, tidy};

#[derive(clap::ValueEnum, Clone, Copy, Debug, PartialEq)]
pub enum Part {
    Fmt,
    Tidy,
    /// Type checking of `web/js`
    Types,
    Clippy,
    /// Unit, integration and documentation tests; includes `golden`
    Unit,
    /// Comparison with the recordings of upstream
    Golden,
    /// The engine module in Node.js and Chromium, compared with the native program
    Wasm,
    /// The page in Chromium
    E2e,
}

/// xtask is tested separately, because feature unification would rebuild its dependencies.
const ALL_BUT_XTASK: [&str; 3] = ["--workspace", "--exclude", "xtask"];

/// Runs `parts`, or everything if it is empty.
pub fn test(parts: &[Part]) -> Result {
    use Part::*;
    let parts = if parts.is_empty() { &[Fmt, Tidy, Types, Clippy, Unit, Wasm, E2e] } else { parts };
    let run_selected = |group: &[Part]| {
        let mut selected = group.iter().filter(|part| parts.contains(part));
        selected.try_for_each(|part| step(&format!("test {part:?}").to_lowercase(), || run_part(*part)))
    };
    run_selected(&[Fmt, Tidy, Types])?;
    // Neither group keeps all cores busy on its own.
    thread::scope(|scope| {
        let browser_tests = scope.spawn(|| {
            if parts.contains(&Wasm) || parts.contains(&E2e) {
                scope.spawn(browser::chromium);
                dist::build(dist::Options::default())?;
            }
            run_selected(&[Wasm, E2e])
        });
        run_selected(&[Clippy, Unit, Golden]).and(browser_tests.join().expect("test thread panicked"))
    })
}

fn run_part(part: Part) -> Result {
    match part {
        Part::Fmt => run(&mut cargo(&["fmt", "--all", "--check"])),
        Part::Tidy => tidy::tidy(),
        Part::Types => {
            dist::install_npm_packages()?;
            run(&mut sh::cmd("node", &["node_modules/typescript/bin/tsc", "--project", "web/js"]))
        }
        Part::Clippy => {
            run(&mut cargo(&["clippy", "--workspace", "--all-targets", "-q", "--", "-Dwarnings"]))
        }
        Part::Unit => {
            build_native()?;
            // The browser tests run concurrently and have timeouts, so they get priority.
            let nice = "target.'cfg(unix)'.runner='nice -n 5'";
            run(cargo(&["test", "--quiet", "--no-fail-fast", "--config", nice]).args(ALL_BUT_XTASK))?;
            run(&mut cargo(&["test", "--quiet", "--profile", "dev", "-p", "xtask"]))
        }
        Part::Golden => {
            let packages = ["raft", "mvcc", "apimachinery", "api", "golden"];
            run(cargo(&["test", "--tests"]).args(packages.map(|name| format!("--package=etcdscope-{name}"))))
        }
        Part::Wasm => {
            build_native()?;
            run(node_tests("tests/wasm", 1)?
                .env("ENGINE_WASM", dist::Options::default().engine())
                .env("ETCDSCOPE", sh::target().join("debug/etcdscope")))
        }
        // One more than the number of cores, because pages spend some of their time waiting.
        Part::E2e => {
            build_native()?;
            run(node_tests("tests/e2e", thread::available_parallelism().map_or(1, usize::from) + 1)?
                .env("ETCDSCOPE", sh::target().join("debug/etcdscope")))
        }
    }
}

/// Builds the native program and the test binaries, once.
fn build_native() -> Result {
    static RESULT: OnceLock<Result> = OnceLock::new();
    let build = || run(cargo(&["test", "--no-run", "--quiet"]).args(ALL_BUT_XTASK));
    RESULT.get_or_init(|| step("building the native program and its tests", build)).clone()
}

fn node_tests(dir: &str, concurrency: usize) -> Result<Command> {
    let mut command = browser::node(&["--test", &format!("--test-concurrency={concurrency}")])?;
    command.args(sh::files(&root().join(dir)).iter().filter(|p| p.to_string_lossy().ends_with(".test.mjs")));
    Ok(command)
}
