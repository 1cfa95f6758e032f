//! `etcdscope grade`: replays a directory of result files and writes a table of grades.
//!
//! Each file is replayed in a subprocess, one per core, so that a crash or hang affects only that file.

mod table;

use lesson::grade::{Grade, grade};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::sync::Mutex;
use std::time::{Duration, Instant};

/// The built-in lessons.
const LESSONS: &[&str] = &include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

#[derive(clap::Args)]
pub struct Options {
    /// Directory of result files
    #[arg(value_name = "DIR")]
    path: PathBuf,
    /// Format of the table
    #[arg(long, default_value = "csv")]
    format: Format,
    /// Write the table to a file instead of standard output
    #[arg(short, long, value_name = "FILE", allow_hyphen_values = true)]
    output: Option<String>,
    /// Use these lessons instead of the built-in ones
    #[arg(long, value_name = "DIR", allow_hyphen_values = true)]
    lessons: Option<String>,
    /// Time limit for one file
    #[arg(long = "patience", value_name = "SECONDS", default_value_t = 60)]
    timeout: u64,
    /// Treat the path as one result file, grade it in this process and print JSON
    #[arg(long, hide = true)]
    replay: bool,
}

#[derive(clap::ValueEnum, Clone, Copy)]
enum Format {
    Csv,
    Json,
    Html,
}

/// Reads the lessons in `dir`, or returns the built-in ones.
fn lessons(dir: Option<&str>) -> Result<Vec<String>, String> {
    let Some(dir) = dir else { return Ok(LESSONS.iter().map(|&t| t.to_owned()).collect()) };
    let read = |p: &Path| std::fs::read_to_string(p).map_err(|e| format!("{}: {e}", p.display()));
    let files = files(Path::new(dir))?;
    files.iter().filter(|p| p.extension().is_some_and(|e| e == "yaml")).map(|p| read(p)).collect()
}

/// Lists the files in a directory, sorted by name.
fn files(dir: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = std::fs::read_dir(dir).map_err(|e| format!("{}: {e}", dir.display()))?;
    let mut files: Vec<PathBuf> = entries.flatten().map(|e| e.path()).filter(|p| p.is_file()).collect();
    files.sort();
    Ok(files)
}

/// Finds a lesson by its `id:` line, without parsing every lesson.
fn find_lesson(texts: &[String], id: &str) -> Option<String> {
    let line = format!("id: {id}");
    let named = |t: &&String| t.lines().any(|l| l.split(" #").next().unwrap_or_default().trim_end() == line);
    texts.iter().find(named).cloned()
}

fn refused(reason: String) -> Grade {
    Grade { refused: Some(reason), ..Grade::default() }
}

/// Grades one file in this process.
fn replay(options: &Options) -> Result<(), String> {
    let texts = lessons(options.lessons.as_deref())?;
    let found = match std::fs::read(&options.path) {
        Ok(bytes) => grade(&bytes, &|id| find_lesson(&texts, id)),
        Err(e) => refused(e.to_string()),
    };
    println!("{}", serde_json::to_string(&found).expect("a grade is serializable"));
    Ok(())
}

/// Grades one file in a subprocess, with a timeout.
#[allow(clippy::disallowed_methods)] // The timeout is in wall time.
fn grade_in_subprocess(file: &Path, options: &Options) -> Grade {
    let run = || -> std::io::Result<Grade> {
        let mut command = Command::new(std::env::current_exe()?);
        command.args(["grade", "--replay"]).arg(file);
        if let Some(l) = &options.lessons {
            command.args(["--lessons", l]);
        }
        // The output fits in the pipe's buffer, so it can be read after the process exits.
        let mut child = command.stdin(Stdio::null()).stdout(Stdio::piped()).stderr(Stdio::null()).spawn()?;
        let deadline = Instant::now() + Duration::from_secs(options.timeout);
        while child.try_wait()?.is_none() {
            if Instant::now() >= deadline {
                child.kill()?;
                child.wait()?;
                return Ok(refused(format!("the replay took longer than {} s", options.timeout)));
            }
            std::thread::sleep(Duration::from_millis(2));
        }
        let output = child.wait_with_output()?;
        Ok(serde_json::from_slice(&output.stdout)
            .unwrap_or_else(|_| refused(format!("the replay crashed ({})", output.status))))
    };
    run().unwrap_or_else(|e| refused(format!("the replay could not start: {e}")))
}

fn grade_directory(options: &Options) -> Result<(), String> {
    let files = files(&options.path)?;
    let next = Mutex::new(files.iter().enumerate());
    let grades = Mutex::new(vec![Grade::default(); files.len()]);
    let workers = std::thread::available_parallelism().map_or(1, |n| n.get());
    std::thread::scope(|s| {
        for _ in 0..workers.min(files.len()) {
            s.spawn(|| {
                loop {
                    let Some((i, file)) = next.lock().expect("lock poisoned").next() else { return };
                    let grade = grade_in_subprocess(file, options);
                    grades.lock().expect("lock poisoned")[i] = grade;
                }
            });
        }
    });
    let name = |p: &PathBuf| p.file_name().unwrap_or_default().to_string_lossy().into_owned();
    let rows: Vec<(String, Grade)> =
        files.iter().map(name).zip(grades.into_inner().expect("lock poisoned")).collect();
    let text = match options.format {
        Format::Json => table::json(&rows),
        Format::Html => table::html(&rows),
        Format::Csv => table::csv(&rows),
    };
    match &options.output {
        Some(f) => std::fs::write(f, text).map_err(|e| format!("{f}: {e}")),
        None => {
            print!("{text}");
            Ok(())
        }
    }
}

/// Writes the table. Rejected result files are rows of it, not errors.
pub fn run(options: &Options) -> Result<(), String> {
    if options.replay { replay(options) } else { grade_directory(options) }
}
