//! `cargo xtask bench`: prints sizes and speeds next to their targets and the previous run on this machine.
//! Missing a target does not fail the run.

use std::collections::BTreeMap;
use std::process::Command;
use std::time::Instant;

use crate::sh::{self, Result, cargo, cmd, root, step, target};
use crate::{browser, dist, single_file, test};

/// Number of result files in the grading benchmark.
const CLASS_SIZE: usize = 200;

#[derive(clap::ValueEnum, Clone, Copy, Debug)]
pub enum Part {
    /// Download size and load times at 20 and 1.6 Mbit/s, and the search
    Load,
    /// Responsiveness and memory of the page, and the single file
    Page,
    /// Engine throughput in Chromium
    Engine,
    /// Native engine throughput, and grading
    Native,
    /// Opening, exporting and comparing 1 GB snapshots, and kubectl on one, natively and in Chromium
    Snapshot,
    /// `etcdscope serve` next to kube-apiserver and etcd, if tests/conformance/build.sh has built them
    Serve,
    /// A cold build, in an empty target directory
    Build,
}

/// Measures `parts`, or all but the cold build if it is empty.
pub fn bench(parts: &[Part]) -> Result {
    let parts = if parts.is_empty() {
        &[Part::Load, Part::Page, Part::Engine, Part::Native, Part::Snapshot, Part::Serve]
    } else {
        parts
    };
    let mut table = Table::start();
    parts.iter().try_for_each(|p| step(&format!("bench {p:?}").to_lowercase(), || measure(*p, &mut table)))
}

fn measure(part: Part, table: &mut Table) -> Result {
    let profile = dist::Profile::Dist;
    match part {
        Part::Load => {
            dist::build(profile, None)?;
            table.collect(browser::playwright("bench")?.arg("load.bench"))
        }
        Part::Page => {
            single_file::build(profile, None)?;
            let program = test::native_program()?;
            table.collect(browser::playwright("bench")?.arg("page.bench").env("ETCDSCOPE", program))
        }
        Part::Engine => {
            // Selecting the page too resolves the same features as the site's build, which is then reused.
            dist::compile(profile, &["-p", "etcdscope-web", "-p", "etcdscope-bench", "--features=wasm"])?;
            let workload = profile.artifact("workload.wasm");
            table.collect(browser::playwright("bench")?.arg("engine.bench").env("WORKLOAD_WASM", workload))
        }
        Part::Native => {
            table.collect(&mut cargo(&["bench", "-q", "-p", "etcdscope-mvcc", "--bench", "store"]))?;
            table.collect(&mut cargo(&["bench", "-q", "-p", "etcdscope-bench", "--", "50000"]))?;
            grading(table)
        }
        Part::Snapshot => {
            dist::build(profile, None)?;
            sh::run(&mut cargo(&["build", "--release", "--quiet", "-p", "etcdscope-cli"]))?;
            let dir = target().join("xtask/snapshot");
            sh::recreate_dir(&dir)?;
            for (example, file, sizes) in [
                ("large_snapshot", "large.db", ""),
                ("large_backup", "monday.db", "300 1000"),
                ("large_backup", "tuesday.db", "300 1000 next-day"),
                ("large_backup", "small.db", "100 200"),
            ] {
                let mut command =
                    cargo(&["run", "--release", "-q", "-p", "etcdscope-bench", "--example", example]);
                sh::run(command.arg(dir.join(file)).args(sizes.split_whitespace()))?;
            }
            let program = target().join("release/etcdscope");
            let mut command = browser::playwright("bench")?;
            table.collect(command.arg("snapshot.bench").env("SNAPSHOTS", &dir).env("ETCDSCOPE", program))?;
            sh::recreate_dir(&dir)
        }
        Part::Serve => serve(table),
        Part::Build => {
            let dir = target().join("xtask/cold");
            sh::recreate_dir(&dir)?;
            let start = Instant::now();
            sh::run(cargo(&["xtask", "build"]).env("CARGO_TARGET_DIR", &dir).env_remove("ENGINE_WASM"))?;
            table.add("cold `cargo xtask build`, s", start.elapsed().as_secs_f64().round(), "")?;
            sh::recreate_dir(&dir)
        }
    }
}

/// Compares a served cluster with upstream's servers. The Go program skips this if they are not built.
fn serve(table: &mut Table) -> Result {
    if !cfg!(target_os = "linux") || sh::output(&mut cmd("go", &["version"])).is_err() {
        eprintln!("skipped: upstream's servers need Linux, Go and tests/conformance/build.sh");
        return Ok(());
    }
    sh::run(&mut cargo(&["build", "--release", "--quiet", "-p", "etcdscope-cli"]))?;
    let program = target().join("release/etcdscope");
    table.collect(cmd("go", &["-C", "tests/conformance", "run", "./cmd/bench"]).arg(program))
}

fn grading(table: &mut Table) -> Result {
    sh::run(&mut cargo(&["build", "--release", "--quiet", "-p", "etcdscope-cli"]))?;
    let program = target().join("release/etcdscope");
    let dir = target().join("xtask/class");
    sh::recreate_dir(&dir)?;
    let solve = |lesson| sh::output(cmd(&program, &["lesson", "solve"]).arg(lesson));
    let results =
        sh::files(&root().join("static/lessons")).into_iter().map(solve).collect::<Result<Vec<_>>>()?;
    for (i, result) in results.iter().cycle().take(CLASS_SIZE).enumerate() {
        // Identical files would be refused as duplicates.
        let result = result.replace(r#""learner": """#, &format!(r#""learner": "{i}""#));
        sh::write(&dir.join(format!("{i}.json")), result)?;
    }
    let start = Instant::now();
    let grades = sh::output(cmd(&program, &["grade"]).arg(dir))?;
    let seconds = (start.elapsed().as_secs_f64() * 10.0).round() / 10.0;
    let accepted = grades.lines().filter(|row| row.contains(",done,")).count();
    if accepted != CLASS_SIZE {
        return Err(format!("only {accepted} of {CLASS_SIZE} valid results were accepted"));
    }
    table.add(&format!("grading {CLASS_SIZE} lesson results, s"), seconds, "60")
}

/// Parses a benchmark's output line, `name<TAB>value[<TAB>target]`.
fn parse_row(line: &str) -> Option<(&str, f64, &str)> {
    let mut cells = line.split('\t');
    Some((cells.next()?, cells.next()?.trim().parse().ok()?, cells.next().unwrap_or("")))
}

/// The latest value of each measurement, persisted in `target/bench.tsv`.
struct Table(BTreeMap<String, f64>);

impl Table {
    /// Loads the previous run and prints the header.
    fn start() -> Table {
        println!("{:<74} {:>12} {:>10} {:>9}", "", "value", "target", "change");
        let saved = sh::read_text(&target().join("bench.tsv")).unwrap_or_default();
        Table(saved.lines().filter_map(parse_row).map(|(name, value, _)| (name.into(), value)).collect())
    }

    /// Prints a row and saves it for the next run.
    fn add(&mut self, name: &str, value: f64, target_value: &str) -> Result {
        let previous = self.0.insert(name.into(), value).filter(|old| *old != 0.0);
        let change = previous.map_or(String::new(), |old| format!("×{:.2}", value / old));
        println!("{name:<74} {value:>12} {target_value:>10} {change:>9}");
        let rows: String = self.0.iter().map(|(name, value)| format!("{name}\t{value}\n")).collect();
        sh::write(&target().join("bench.tsv"), rows)
    }

    /// Runs a benchmark and adds its rows as it prints them. Its other output is shown only if it fails.
    fn collect(&mut self, command: &mut Command) -> Result {
        let mut other = String::new();
        let result = sh::for_each_line(command, |line| match parse_row(line) {
            Some((name, value, target)) => self.add(name, value, target),
            None => {
                other.extend([line, "\n"]);
                Ok(())
            }
        });
        result.map_err(|error| other + &error)
    }
}
