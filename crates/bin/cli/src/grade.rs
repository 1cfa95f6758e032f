//! `etcdscope grade`: replays a directory or archive of result files and writes a table of grades.
//!
//! Each file is replayed in a subprocess, one per core, so that a crash or hang affects only that file.

mod copies;
mod files;
mod table;

use crate::output::{print, report, write_file};
use crate::progress;
use gradebook::table::{Row, csv, mark_duplicates};
use gradebook::{Gradebook, Graded, Learner};
use protocol::lesson::Lang;
use protocol::teach::{FileError, Grade, MarkingSchemes, Marks};
use std::io::{self, Read, Write};
use std::path::PathBuf;
use std::process::{Command, Stdio};
use std::sync::{Mutex, mpsc};
use std::time::Duration;

/// The built-in lessons.
const LESSONS: &[&str] = &include!(concat!(env!("OUT_DIR"), "/lessons.rs"));

#[derive(clap::Args)]
pub struct Options {
    /// A directory or zip archive of result files, or one such file
    #[arg(value_name = "PATH")]
    path: PathBuf,
    /// Format of the table. The gradebook is CSV with a row for each learner; the others have one for each result
    /// [default: csv, or gradebook if results are accepted]
    #[arg(long)]
    format: Option<Format>,
    /// Count this learner's unverified results in the gradebook's total; can be repeated
    #[arg(long, value_name = "NAME", allow_hyphen_values = true)]
    accept: Vec<String>,
    /// Count every unverified result in the gradebook's totals
    #[arg(long)]
    accept_all: bool,
    /// Write the table to a file instead of standard output
    #[arg(short, long, value_name = "FILE", allow_hyphen_values = true)]
    output: Option<String>,
    /// Grade against the exercises and assignments in this file or directory, as well as the built-in lessons
    #[arg(long, value_name = "PATH", allow_hyphen_values = true)]
    lessons: Option<PathBuf>,
    /// Time limit for one file
    #[arg(long = "patience", value_name = "SECONDS", default_value_t = 60)]
    timeout: u64,
    /// Grade one file from standard input in this process and print JSON
    #[arg(long, hide = true)]
    replay: bool,
}

#[derive(clap::ValueEnum, Clone, Copy)]
enum Format {
    Csv,
    Json,
    Html,
    Gradebook,
}

impl Options {
    /// Returns the format. Fails if results are accepted for one that has no totals.
    fn format(&self) -> Result<Format, String> {
        match (self.format, self.accept_all || !self.accept.is_empty()) {
            (format, false) => Ok(format.unwrap_or(Format::Csv)),
            (None | Some(Format::Gradebook), true) => Ok(Format::Gradebook),
            (Some(_), true) => Err("--accept and --accept-all apply only to --format gradebook".into()),
        }
    }
}

/// Grades one file in this process. Standard input has the teacher's copies as a line of JSON, and then the file.
fn replay() -> io::Result<()> {
    // A result must not fill the teacher's memory. Only Linux enforces this limit, and a lower one may be in force.
    #[cfg(target_os = "linux")]
    let _ = rlimit::Resource::AS.set(2 << 30, 2 << 30);
    let (mut copies, mut file) = (String::new(), Vec::new());
    io::stdin().read_line(&mut copies)?;
    io::stdin().read_to_end(&mut file)?;
    let built_in = LESSONS.iter().map(|&text| text.to_owned()).collect();
    let exercises = MarkingSchemes { assigned: serde_json::from_str(&copies)?, built_in };
    let work = lesson::grade::grade(&file, &exercises, Lang::En);
    let grades: Vec<_> = work.into_iter().map(|work| (work.grade, work.marks)).collect();
    print(&serde_json::to_string(&grades)?).map_err(io::Error::other)
}

fn refused(reason: impl ToString) -> Vec<(Grade, Marks)> {
    vec![(Grade::refused(reason.to_string()), Marks::default())]
}

/// Grades one file in a subprocess, which is stopped after `timeout` seconds.
#[expect(clippy::disallowed_methods, reason = "the thread only serves the pipes")]
fn grade_in_subprocess(file: &[u8], copies: &[String], timeout: u64) -> io::Result<Vec<(Grade, Marks)>> {
    let copies = serde_json::to_string(copies)?;
    let mut child = Command::new(std::env::current_exe()?)
        .args(["grade", "--replay", "-"])
        .stdin(Stdio::piped())
        .stdout(Stdio::piped())
        .stderr(Stdio::null())
        .spawn()?;
    let (mut stdin, stdout) = child.stdin.take().zip(child.stdout.take()).expect("both are piped");
    let (sender, receiver) = mpsc::channel();
    std::thread::scope(|s| {
        // Either pipe can fill up, so another thread serves them. It ends when the subprocess does.
        s.spawn(move || {
            let written = writeln!(stdin, "{copies}").and_then(|()| stdin.write_all(file));
            drop(stdin);
            sender.send(written.and_then(|()| io::read_to_string(stdout)))
        });
        let Ok(output) = receiver.recv_timeout(Duration::from_secs(timeout)) else {
            child.kill()?;
            child.wait()?;
            return Ok(refused(FileError::Timeout(timeout)));
        };
        let status = child.wait()?;
        let grades = output.ok().and_then(|json| serde_json::from_str(&json).ok());
        Ok(grades.unwrap_or_else(|| refused(format!("the replay crashed ({status})"))))
    })
}

#[expect(clippy::disallowed_methods, reason = "the threads only wait for subprocesses")]
fn grade_all(options: &Options) -> Result<(), String> {
    let format = options.format()?;
    let copies = options.lessons.as_ref().map_or(Ok(Vec::new()), |path| copies::read(path, &options.path))?;
    let files = files::read(&options.path).map_err(|e| format!("{}: {e}", options.path.display()))?;
    let next = Mutex::new(files.iter().enumerate());
    let grades = Mutex::new(vec![Vec::new(); files.len()]);
    let workers = std::thread::available_parallelism().map_or(1, |n| n.get());
    std::thread::scope(|s| {
        for _ in 0..workers.min(files.len()) {
            s.spawn(|| {
                loop {
                    let Some((i, file)) = next.lock().expect("lock poisoned").next() else { return };
                    progress::show(|| format!("Grading: file {} of {}", i + 1, files.len()));
                    let grade = match &file.contents {
                        Ok(bytes) => grade_in_subprocess(bytes, &copies, options.timeout)
                            .unwrap_or_else(|e| refused(format!("the replay could not start: {e}"))),
                        Err(error) => refused(error),
                    };
                    grades.lock().expect("lock poisoned")[i] = grade;
                }
            });
        }
    });
    progress::clear();
    let (grades, mut results) = (grades.into_inner().expect("lock poisoned"), Vec::new());
    for (file, grades) in files.iter().zip(&grades) {
        for (grade, marks) in grades {
            let result = Graded { file: &file.name, grade, marks, is_accepted: false };
            let is_named = options.accept.iter().any(|name| name == result.name());
            results.push(Graded { is_accepted: options.accept_all || is_named, ..result });
        }
    }
    let rows = mark_duplicates(&results);
    let text = match format {
        Format::Json => table::json(&rows),
        Format::Html => table::html(&rows),
        Format::Csv => csv(&rows),
        Format::Gradebook => gradebook(&rows, &results, options)?,
    };
    match &options.output {
        Some(path) => write_file(path, &text),
        None => print(&text),
    }
}

/// Formats the gradebook. It has no room for why a result was rejected or awaits acceptance, so that goes to standard
/// error. Fails if `--accept` names no row.
fn gradebook(rows: &[Row], results: &[Graded], options: &Options) -> Result<String, String> {
    for (file, grade) in rows {
        grade.refused.iter().for_each(|reason| report(&format!("{file:?} was not graded: {reason}")));
    }
    let results: Vec<_> =
        results.iter().zip(rows).map(|(result, (_, grade))| Graded { grade, ..*result }).collect();
    let book = Gradebook::new(&results);
    if let Some(name) = options.accept.iter().find(|name| book.learners.iter().all(|row| row.name != **name))
    {
        return Err(format!("--accept: the gradebook has no learner {name:?}"));
    }
    let scores = book.learners.iter().flat_map(Learner::scores);
    for result in scores.filter_map(|score| Some(results[score.pending?])) {
        let (name, reason) = (result.name(), result.grade.unverified.as_deref().unwrap_or_default());
        report(&format!("{:?} counts only with --accept {name:?}: it is unverified: {reason}", result.file));
    }
    Ok(book.csv())
}

/// Writes the table. Rejected result files are rows of it, not errors.
pub fn run(options: &Options) -> Result<(), String> {
    if options.replay { replay().map_err(|e| e.to_string()) } else { grade_all(options) }
}
