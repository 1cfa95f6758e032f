//! `cargo xtask test`: runs the native, Node.js and browser tests, and ends with a table of the results.

use std::path::PathBuf;
use std::process::Command;
use std::sync::OnceLock;
use std::thread;
use std::time::Instant;

use clap::ValueEnum;

use crate::sh::{self, Result, cargo, run, step, target};
use crate::summary::{self, Counts, Row};
use crate::{browser, dist, lint, single_file, tools, webdriver};

#[derive(clap::Args)]
pub struct Options {
    parts: Vec<Part>,
    /// Add the browser tests beyond the main journeys, with languages, viewports and accessibility scans, and check the
    /// explanations of background requests and of soak runs. Builds the site as `cargo xtask build` does. Without
    /// parts, also runs `cargo xtask lint doc`
    #[arg(long)]
    full: bool,
    /// Run only the browser tests, of either tier, whose file or title matches
    #[arg(long, value_name = "REGEX", conflicts_with = "parts")]
    browser: Option<String>,
    #[command(flatten)]
    build: dist::Options,
}

impl Options {
    /// Returns whether browser tests beyond the main journeys may run.
    fn full_tier(&self) -> bool {
        self.full || self.browser.is_some()
    }

    /// The full tier tests the modules that are published.
    fn profile(&self) -> dist::Profile {
        self.build.profile_or(if self.full { dist::Profile::Dist } else { dist::Profile::Wasm })
    }
}

#[derive(ValueEnum, Clone, Copy, Debug, PartialEq)]
enum Part {
    /// Unit, integration and documentation tests, including the recordings and the lessons
    Native,
    /// The engine module in Node.js and Chromium, compared with the native program
    Wasm,
    /// The worker in Node.js, with a fake clock
    Worker,
    /// The terminal's line editor in Node.js
    Terminal,
    /// The static pages and the search in Node.js
    Site,
    /// The page in Chromium
    E2e,
    /// One journey in WebKitGTK and in Firefox. It runs only when it is named
    Browsers,
}

/// Runs the selected parts, or all but [`Part::Browsers`].
pub fn test(options: &Options) -> Result {
    use Part::*;
    let start = Instant::now();
    let parts = match options.parts.as_slice() {
        _ if options.browser.is_some() => &[E2e][..],
        [] => &[Native, Wasm, Worker, Terminal, Site, E2e],
        parts => parts,
    };
    let needs_site = [Wasm, Worker, E2e, Browsers].iter().any(|part| parts.contains(part));
    if options.full && ![Native, E2e, Browsers].iter().any(|part| parts.contains(part)) {
        return Err("--full applies only to the parts native, e2e and browsers".into());
    }
    if options.build.quick && !needs_site {
        return Err("--quick applies only to the parts wasm, worker, e2e and browsers".into());
    }
    let run_group = |group: &[Part]| -> Vec<Row> {
        let selected = group.iter().filter(|part| parts.contains(part));
        selected
            .map(|part| Row::run(&format!("{part:?}").to_lowercase(), |c| run_part(*part, options, c)))
            .collect()
    };
    let passed = |rows: &[Row]| rows.iter().all(|row| row.result.is_ok());

    if needs_site || parts.contains(&Terminal) || parts.contains(&Site) {
        tools::npm_packages()?;
    }
    if needs_site {
        tools::wasm_target()?;
    }
    if parts.contains(&Wasm) || parts.contains(&E2e) {
        browser::chromium()?;
    }
    if parts.contains(&Browsers) {
        webdriver::require()?;
    }

    let mut rows = Vec::new();
    // Neither group keeps all cores busy on its own.
    thread::scope(|scope| {
        let page = needs_site.then(|| {
            scope.spawn(|| {
                let needs_single_file = options.full_tier() || parts.contains(&Browsers);
                let build = if needs_single_file { single_file::build } else { dist::build };
                let mut rows = vec![Row::run("build site", |_| build(options.profile(), None))];
                if passed(&rows) {
                    rows.extend(run_group(&[Worker, Wasm, E2e, Browsers]));
                }
                rows
            })
        });
        if parts.contains(&Native) {
            rows.push(Row::run("build native", |_| {
                native_program().and_then(|_| run(&mut cargo(&["test", "--no-run"])))
            }));
        }
        if passed(&rows) {
            rows.extend(run_group(&[Native]));
        }
        rows.extend(page.into_iter().flat_map(|thread| thread.join().expect("test thread panicked")));
    });
    rows.extend(run_group(&[Terminal, Site]));
    if options.full && options.parts.is_empty() && options.browser.is_none() {
        rows.push(Row::run("doc", |_| lint::run_part(lint::Part::Doc)));
    }
    summary::conclude(rows, start)
}

fn run_part(part: Part, options: &Options, counts: &mut Counts) -> Result {
    match part {
        Part::Native => {
            let mut command = cargo(&["test", "--quiet", "--no-fail-fast"]);
            command.envs(options.full.then_some(("ETCDSCOPE_FULL", "1")));
            let mut workspace = counts.run(&mut command);
            if options.full {
                let soak = ["--test", "soak", "--", "--ignored"];
                workspace = workspace.and(counts.run(cargo(&["test", "--quiet"]).args(soak)));
            }
            workspace.and(counts.run(&mut cargo(&["test", "--quiet", "--profile", "dev", "-p", "xtask"])))
        }
        Part::Wasm => counts.run(
            node_test(bundle_tests("wasm")?, options)
                .env("CHROMIUM", browser::chromium()?)
                .env("ETCDSCOPE", native_program()?),
        ),
        Part::Worker => counts.run(&mut node_test(bundle_tests("worker")?, options)),
        Part::Terminal => counts.run(&mut node_test(bundle_tests("terminal")?, options)),
        Part::Site => counts.run(&mut node_test(bundle_tests("site")?, options)),
        Part::E2e => {
            let mut command = browser::playwright(if options.full_tier() { "full" } else { "journeys" })?;
            if options.full_tier() {
                command.env("WHOLE_CHROMIUM", browser::whole_chromium()?);
            }
            command.args(options.browser.iter().flat_map(|pattern| ["--grep", pattern]));
            counts.run(command.env("ETCDSCOPE", native_program()?))
        }
        Part::Browsers => counts.run(&mut webdriver::journey()?),
    }
}

/// Builds the native program, once, and returns its path.
pub fn native_program() -> Result<PathBuf> {
    static BUILT: OnceLock<Result<PathBuf>> = OnceLock::new();
    BUILT.get_or_init(|| step("building the native program", || build_program("etcdscope"))).clone()
}

/// Builds one of the workspace's programs from the same crates as the tests, and returns its path.
pub fn build_program(name: &str) -> Result<PathBuf> {
    // Cargo enables the features of dev-dependencies only if it builds a test. Any will do, and this one is small.
    run(&mut cargo(&["build", "--profile", "test", "--bin", name, "--test", "transcripts"]))?;
    Ok(target().join("debug").join(name))
}

/// Bundles `tests/FOLDER/*.test.ts` with the page's modules that they import, and returns the resulting files.
fn bundle_tests(folder: &str) -> Result<Vec<PathBuf>> {
    let out = target().join(format!("xtask/{folder}-tests"));
    sh::recreate_dir(&out)?;
    let sources = format!("tests/{folder}/*.test.ts");
    // The banner lets bundled CommonJS packages load the modules of Node.js.
    run(dist::esbuild(&[
        &sources,
        "--platform=node",
        "--format=esm",
        "--external:@playwright/test",
        "--sourcemap=inline",
    ])
    .arg("--banner:js=import{createRequire}from'node:module';const require=createRequire(import.meta.url);")
    .args(["--out-extension:.js=.mjs", &format!("--outdir={}", out.display())]))?;
    Ok(sh::files(&out))
}

/// Returns a command that runs the `*.test.mjs` among `files` against the engine module.
fn node_test(files: Vec<PathBuf>, options: &Options) -> Command {
    let mut command = sh::cmd("node", &["--enable-source-maps", "--test", "--test-reporter=spec"]);
    command.args(files.iter().filter(|path| path.to_string_lossy().ends_with(".test.mjs")));
    command.env("ENGINE_WASM", options.profile().engine());
    command
}
