//! `etcdscope grade`: replays a folder of results and writes a table.
//!
//! Each file is replayed in a process of its own, as many at a time as there are processors: whatever a file does to its
//! world, the others are graded.

mod table;

use lesson::grade::{Grade, grade};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant};

/// The lessons of this release.
const LESSONS: &[&str] = &include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

const USAGE: &str = "usage: etcdscope grade DIR [flags]

  --format csv|json|html   the table's form (default csv)
  -o FILE                  write it there (default: standard output)
  --lessons DIR            other lessons than those of this release
  --patience SECONDS       longest time for one file (default 60)
";

struct Options {
    folder: PathBuf,
    format: String,
    output: Option<String>,
    lessons: Option<String>,
    patience: u64,
    /// Only this file, in this process; the grade goes to standard output as JSON.
    replay: bool,
}

fn parse(args: &[String]) -> Result<Options, String> {
    let mut folder = None;
    let mut o = Options {
        folder: PathBuf::new(),
        format: "csv".to_owned(),
        output: None,
        lessons: None,
        patience: 60,
        replay: false,
    };
    let mut it = args.iter();
    while let Some(a) = it.next() {
        let mut value = || it.next().cloned().ok_or_else(|| format!("{a} needs a value"));
        match a.as_str() {
            "--format" => o.format = value()?,
            "-o" | "--output" => o.output = Some(value()?),
            "--lessons" => o.lessons = Some(value()?),
            "--patience" => o.patience = value()?.parse().map_err(|_| "--patience: seconds are wanted")?,
            "--replay" => o.replay = true,
            _ if a.starts_with('-') => return Err(format!("unknown flag {a}")),
            _ if folder.replace(PathBuf::from(a)).is_some() => return Err("one folder at a time".to_owned()),
            _ => {}
        }
    }
    if !["csv", "json", "html"].contains(&o.format.as_str()) {
        return Err(format!("--format: {:?} is none of csv, json, html", o.format));
    }
    o.folder = folder.ok_or("a folder of results is wanted")?;
    Ok(o)
}

/// Texts of all lessons: those of a folder, or of this release.
fn lessons(folder: Option<&str>) -> Result<Vec<String>, String> {
    let Some(folder) = folder else { return Ok(LESSONS.iter().map(|&t| t.to_owned()).collect()) };
    let read = |p: &Path| std::fs::read_to_string(p).map_err(|e| format!("{}: {e}", p.display()));
    let files = files(Path::new(folder))?;
    files.iter().filter(|p| p.extension().is_some_and(|e| e == "yaml")).map(|p| read(p)).collect()
}

/// The files of a folder by name.
fn files(folder: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = std::fs::read_dir(folder).map_err(|e| format!("{}: {e}", folder.display()))?;
    let mut files: Vec<PathBuf> = entries.flatten().map(|e| e.path()).filter(|p| p.is_file()).collect();
    files.sort();
    Ok(files)
}

/// The text whose `id:` this is; a file that cannot be read as a lesson has none.
fn with_id(texts: &[String], id: &str) -> Option<String> {
    let line = format!("id: {id}");
    let named = |t: &&String| t.lines().any(|l| l.split(" #").next().unwrap_or_default().trim_end() == line);
    texts.iter().find(named).cloned()
}

fn refused(why: String) -> Grade {
    Grade { refused: Some(why), ..Grade::default() }
}

/// Grades one file in this process.
fn replay(o: &Options) -> Result<(), String> {
    let texts = lessons(o.lessons.as_deref())?;
    let found = match std::fs::read(&o.folder) {
        Ok(bytes) => grade(&bytes, &|id| with_id(&texts, id)),
        Err(e) => refused(e.to_string()),
    };
    println!("{}", serde_json::to_string(&found).expect("plain data is always JSON"));
    Ok(())
}

/// Grades one file in a process of its own.
#[allow(clippy::disallowed_methods)] // Patience is a person's: it is measured on the wall clock.
fn apart(file: &Path, o: &Options) -> Grade {
    let run = || -> std::io::Result<Grade> {
        let mut command = Command::new(std::env::current_exe()?);
        command.args(["grade", "--replay"]).arg(file);
        if let Some(l) = &o.lessons {
            command.args(["--lessons", l]);
        }
        // What it prints fits into a pipe, so that it can be read at the end.
        let mut child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
        let deadline = Instant::now() + Duration::from_secs(o.patience);
        while child.try_wait()?.is_none() {
            if Instant::now() >= deadline {
                child.kill()?;
                child.wait()?;
                return Ok(refused(format!("the replay took longer than {} s", o.patience)));
            }
            std::thread::sleep(Duration::from_millis(2));
        }
        let output = child.wait_with_output()?;
        Ok(serde_json::from_slice(&output.stdout)
            .unwrap_or_else(|_| refused(format!("the replay broke off ({})", output.status))))
    };
    run().unwrap_or_else(|e| refused(format!("the replay could not begin: {e}")))
}

fn all(o: &Options) -> Result<(), String> {
    let files = files(&o.folder)?;
    let next = Mutex::new(files.iter().enumerate());
    let grades = Mutex::new(vec![Grade::default(); files.len()]);
    let workers = std::thread::available_parallelism().map_or(1, |n| n.get());
    std::thread::scope(|s| {
        for _ in 0..workers.min(files.len()) {
            s.spawn(|| {
                loop {
                    let Some((i, file)) = next.lock().expect("no worker panics").next() else { return };
                    let grade = apart(file, o);
                    grades.lock().expect("no worker panics")[i] = grade;
                }
            });
        }
    });
    let name = |p: &PathBuf| p.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let rows: Vec<(String, Grade)> =
        files.iter().map(name).zip(grades.into_inner().expect("no worker panics")).collect();
    let text = match o.format.as_str() {
        "json" => table::json(&rows),
        "html" => table::html(&rows),
        _ => table::csv(&rows),
    };
    match &o.output {
        Some(f) => std::fs::write(f, text).map_err(|e| format!("{f}: {e}")),
        None => {
            print!("{text}");
            Ok(())
        }
    }
}

/// The exit status: 0 when a table was written, whatever is in it.
pub fn run(args: &[String]) -> i32 {
    let done = match parse(args) {
        Ok(o) if o.replay => replay(&o),
        Ok(o) => all(&o),
        Err(why) => Err(format!("{why}\n\n{USAGE}")),
    };
    done.map_or_else(
        |why| {
            eprintln!("etcdscope: {why}");
            2
        },
        |()| 0,
    )
}
