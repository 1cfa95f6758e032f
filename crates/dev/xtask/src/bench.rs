//! `cargo xtask bench`: speed and size as one table: what, how much, its goal, and how it stands to the last run here. Speeds differ
//! from machine to machine, so the last run is kept in target/; only sizes fail a run.

use std::io::{BufRead, BufReader, Write};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::time::Instant;

use crate::sh::{self, Result, cargo, cmd, root, step, target};
use crate::{dist, browser, serve, test};

/// What a first visit may cost, compressed with brotli, bytes.
const FIRST_USE_LIMIT: usize = 1_200_000;
/// Results of a large class.
const CLASS: usize = 200;
/// Files that arrive while the page is in use, by the beginning of their names: the whole engine, the editor, the glossary; lessons
/// begin with their number. tests/e2e/first.test.mjs does without them.
const LATER: [&str; 5] = ["whole-", "editor-", "en-", "ko-", "ja-"];

/// A line of the table. Speeds come from the benchmarks as `name<TAB>value<TAB>goal`.
struct Row {
    name: String,
    value: f64,
    goal: String,
}

impl Row {
    fn read(line: &str) -> Option<Row> {
        let mut parts = line.split('\t');
        let (name, value) = (parts.next()?.to_owned(), parts.next()?.trim().parse().ok()?);
        Some(Row { name, value, goal: parts.next().unwrap_or("").trim().to_owned() })
    }
}

type Part = (&'static str, fn(&mut Table) -> Result);

/// What is measured, in this order; each part runs alone by its name.
const PARTS: [Part; 3] = [("page", page), ("engine", engine), ("native", native)];

/// Builds and measures all parts, or those that are named.
pub fn bench(names: &[String]) -> Result {
    let known = PARTS.map(|(name, _)| name);
    if let Some(name) = names.iter().find(|n| !known.contains(&n.as_str())) {
        return Err(format!("no part {name:?}; the parts are {}", known.join(", ")));
    }
    let mut table = Table::read();
    for (name, part) in PARTS {
        if names.is_empty() || names.iter().any(|n| n == name) {
            part(&mut table)?;
        }
    }
    match table.first_use {
        Some(first) if first > FIRST_USE_LIMIT => {
            Err(format!("the page needs {first} bytes of brotli, the limit is {FIRST_USE_LIMIT}"))
        }
        _ => Ok(()),
    }
}

/// The page in Chromium: what it weighs, how fast it answers.
fn page(table: &mut Table) -> Result {
    let dist = dist::build(dist::Build::Small)?;
    let rows = sizes(&dist)?;
    table.first_use = Some(rows[0].value as usize);
    rows.into_iter().try_for_each(|row| table.add(row))?;
    let (address, _server) = serve::start(dist, 0)?;
    step("the page in Chromium", || {
        table.run(&mut test::in_browser(&browser::find()?, &address, "tests/e2e/bench-page.mjs")?)
    })
}

/// The engine alone, as a module in Chromium.
fn engine(table: &mut Table) -> Result {
    let load = dist::load()?;
    step("the engine in Chromium", || {
        let script = "tests/e2e/bench-engine.mjs";
        table.run(test::in_browser(&browser::find()?, "", script)?.env("LOAD", load))
    })
}

/// The engine natively, and a class's results.
fn native(table: &mut Table) -> Result {
    step("the engine natively", || {
        table.run(&mut cargo(&["bench", "--quiet", "-p", "etcdscope-mvcc", "--bench", "store"]))?;
        let path = ["bench", "--quiet", "-p", "etcdscope-bench", "--bench", "path", "--", "50000"];
        table.run(&mut cargo(&path))
    })?;
    step("grading a class", || {
        sh::run(&mut cargo(&["build", "--release", "--quiet", "-p", "etcdscope-cli"]))?;
        let program = target().join("release/etcdscope").display().to_string();
        let folder = target().join("xtask/class");
        sh::fresh(&folder)?;
        let lessons = sh::files(&root().join("static/lessons"));
        for (i, lesson) in lessons.iter().cycle().take(CLASS).enumerate() {
            let first = folder.join(format!("{}.json", i % lessons.len()));
            let result = match i < lessons.len() {
                true => sh::output(&mut cmd(&program, &["lesson", "solve", &lesson.display().to_string()]))?,
                false => sh::read_text(&first)?,
            };
            sh::write(&folder.join(format!("{i}.json")), result)?;
        }
        let start = Instant::now();
        let graded = sh::output(&mut cmd(&program, &["grade", &folder.display().to_string()]))?;
        let took = start.elapsed().as_secs_f64();
        let done = graded.lines().filter(|row| row.contains(",done,")).count();
        if done != CLASS {
            return Err(format!("{done} of {CLASS} honest results were accepted"));
        }
        let name = format!("{CLASS} results of lessons graded, s");
        table.add(Row { name, value: (took * 10.0).round() / 10.0, goal: "60".to_owned() })
    })
}

/// What the page's files weigh; first what a first visit needs.
fn sizes(dist: &std::path::Path) -> Result<Vec<Row>> {
    let mut rows = Vec::new();
    let mut sum = 0;
    for path in sh::files(dist) {
        let file = path.file_name().unwrap_or_default().to_string_lossy().into_owned();
        let size = brotli(&sh::read(&path)?)?;
        let later =
            LATER.iter().any(|name| file.starts_with(name)) || file.starts_with(|c: char| c.is_ascii_digit());
        sum += if later { 0 } else { size };
        // Without its hash a file has the same name in the next run.
        let kind = file.split_once('-').map_or(file.as_str(), |(name, _)| name);
        let ext = file.rsplit_once('.').map_or("", |(_, ext)| ext);
        let note = if later { ", later" } else { "" };
        let name = if kind == file { file.clone() } else { format!("{kind}.{ext}") };
        rows.push(Row { name: format!("  {name}, brotli{note}"), value: size as f64, goal: String::new() });
    }
    let name = "needed for first use, bytes of brotli".to_owned();
    rows.insert(0, Row { name, value: sum as f64, goal: FIRST_USE_LIMIT.to_string() });
    Ok(rows)
}

/// Rows as they are printed, beside those of the last run here.
struct Table {
    last: Vec<Row>,
    /// Bytes of brotli that a first visit needs, once they are known.
    first_use: Option<usize>,
}

impl Table {
    fn path() -> PathBuf {
        target().join("bench.tsv")
    }

    fn read() -> Table {
        let last = sh::read_text(&Table::path()).unwrap_or_default().lines().filter_map(Row::read).collect();
        println!("{:<74} {:>12} {:>10} {:>9}", "", "now", "goal", "to last");
        Table { last, first_use: None }
    }

    /// Prints a row and keeps it for the next run.
    fn add(&mut self, row: Row) -> Result {
        let before = self.last.iter().position(|old| old.name == row.name);
        let ratio = before.map(|i| self.last[i].value).filter(|old| *old != 0.0);
        let ratio = ratio.map_or(String::new(), |old| format!("×{:.2}", row.value / old));
        println!("{:<74} {:>12} {:>10} {:>9}", row.name, row.value, row.goal, ratio);
        match before {
            Some(i) => self.last[i] = row,
            None => self.last.push(row),
        }
        let line = |r: &Row| format!("{}\t{}\t{}\n", r.name, r.value, r.goal);
        sh::write(&Table::path(), self.last.iter().map(line).collect::<String>())
    }

    /// Runs a benchmark and takes its rows as they come.
    fn run(&mut self, command: &mut Command) -> Result {
        let shown = command.get_program().to_string_lossy().into_owned();
        let mut child = command.stdout(Stdio::piped()).spawn().map_err(|e| format!("{shown}: {e}"))?;
        let out = BufReader::new(child.stdout.take().expect("piped"));
        for row in out.lines().map_while(std::result::Result::ok).filter_map(|line| Row::read(&line)) {
            self.add(row)?;
        }
        let status = child.wait().map_err(|e| e.to_string())?;
        if status.success() { Ok(()) } else { Err(format!("{shown}: {status}")) }
    }
}

/// Length after brotli 11, by Node's own zlib.
fn brotli(data: &[u8]) -> Result<usize> {
    let script = "const z=require('zlib'),c=[];process.stdin.on('data',d=>c.push(d)).on('end',()=>console.log(z.brotliCompressSync(Buffer.concat(c)).length))";
    let mut node = cmd("node", &["-e", script])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .spawn()
        .map_err(|e| format!("node: {e}"))?;
    node.stdin.take().expect("piped").write_all(data).map_err(|e| e.to_string())?;
    let out = node.wait_with_output().map_err(|e| e.to_string())?;
    String::from_utf8_lossy(&out.stdout).trim().parse().map_err(|_| "node gave no length".to_string())
}
