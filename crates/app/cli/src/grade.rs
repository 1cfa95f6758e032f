//! `etcdscope grade`: replays a directory of result files and writes a table of grades.
//!
//! Each file is replayed in a subprocess, one per core, so that a crash or hang affects only that file.

mod table;

use protocol::lesson::Lang;
use protocol::teach::table::{Row, csv, mark_duplicates};
use protocol::teach::{Grade, MarkingSchemes, exercises};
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
    /// Grade against the exercises and assignments in this directory, as well as the built-in lessons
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

/// Returns the exercises in `dir`, followed by the built-in lessons.
fn lessons(dir: Option<&str>) -> Result<MarkingSchemes, String> {
    let mut all = Vec::new();
    let files = dir.map(|dir| files(Path::new(dir))).transpose()?.unwrap_or_default();
    for path in files.iter().filter(|p| p.extension().is_some_and(|e| e == "yaml" || e == "yml")) {
        let text = std::fs::read_to_string(path).map_err(|e| format!("{}: {e}", path.display()))?;
        all.extend(exercises(&text).into_iter().map(|(_, exercise)| exercise.to_owned()));
    }
    Ok(MarkingSchemes { assigned: all, built_in: LESSONS.iter().map(|&text| text.to_owned()).collect() })
}

/// Lists the files in a directory, sorted by name.
fn files(dir: &Path) -> Result<Vec<PathBuf>, String> {
    let entries = std::fs::read_dir(dir).map_err(|e| format!("{}: {e}", dir.display()))?;
    let mut files: Vec<PathBuf> = entries.flatten().map(|e| e.path()).filter(|p| p.is_file()).collect();
    files.sort();
    Ok(files)
}

/// Grades one file in this process.
fn replay(options: &Options) -> Result<(), String> {
    let texts = lessons(options.lessons.as_deref())?;
    let found: Vec<Grade> = match std::fs::read(&options.path) {
        Ok(bytes) => {
            lesson::grade::grade(&bytes, &texts, Lang::En).into_iter().map(|work| work.grade).collect()
        }
        Err(e) => vec![Grade::refused(e.to_string())],
    };
    println!("{}", serde_json::to_string(&found).expect("a grade is serializable"));
    Ok(())
}

/// Grades one file in a subprocess, with a timeout.
#[allow(clippy::disallowed_methods)] // The timeout is in wall time.
fn grade_in_subprocess(file: &Path, options: &Options) -> Vec<Grade> {
    let refused = |reason| vec![Grade::refused(reason)];
    let run = || -> std::io::Result<Vec<Grade>> {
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
    // Report an unreadable directory of exercises once, not as a crash of every replay.
    lessons(options.lessons.as_deref())?;
    let next = Mutex::new(files.iter().enumerate());
    let grades = Mutex::new(vec![Vec::new(); files.len()]);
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
    let mut rows: Vec<Row> = Vec::new();
    for (file, grades) in files.iter().zip(grades.into_inner().expect("lock poisoned")) {
        rows.extend(grades.into_iter().map(|grade| (name(file), grade)));
    }
    mark_duplicates(&mut rows);
    let text = match options.format {
        Format::Json => table::json(&rows),
        Format::Html => table::html(&rows),
        Format::Csv => csv(&rows),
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
