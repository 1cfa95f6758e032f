//! Helpers for running commands and accessing files, with context in their errors.

use std::ffi::OsStr;
use std::io::{BufRead, BufReader};
use std::path::{Path, PathBuf};
use std::process::{Command, Stdio};
use std::time::Instant;

/// A result whose error is the message to print before exiting.
pub type Result<T = ()> = std::result::Result<T, String>;

/// Returns the repository root. Prefers the run-time variable, because the target directory may have been
/// copied from another checkout.
pub fn root() -> PathBuf {
    let here = std::env::var_os("CARGO_MANIFEST_DIR").unwrap_or_else(|| env!("CARGO_MANIFEST_DIR").into());
    Path::new(&here).ancestors().nth(3).expect("xtask is three folders deep").to_path_buf()
}

/// Returns Cargo's target directory.
pub fn target() -> PathBuf {
    match std::env::var_os("CARGO_TARGET_DIR") {
        Some(dir) => root().join(dir),
        None => root().join("target"),
    }
}

/// Runs `work`, logging its start and its duration.
pub fn step<T>(label: &str, work: impl FnOnce() -> Result<T>) -> Result<T> {
    eprintln!("xtask: {label} …");
    let start = Instant::now();
    let value = work()?;
    eprintln!("xtask: {label}: {:.1} s", start.elapsed().as_secs_f64());
    Ok(value)
}

/// Creates a command that runs in the repository root.
pub fn cmd(program: impl AsRef<OsStr>, args: &[&str]) -> Command {
    let mut command = Command::new(program);
    command.args(args).current_dir(root());
    command
}

/// Creates a command for the Cargo that started xtask.
pub fn cargo(args: &[&str]) -> Command {
    let mut command = cmd(std::env::var("CARGO").unwrap_or_else(|_| "cargo".into()), args);
    // These variables describe xtask. ring's build script depends on them, so if they reached the nested build, a
    // plain `cargo test` would compile ring again, and with it every crate that uses TLS.
    for (key, _) in std::env::vars_os() {
        if ["CARGO_MANIFEST_", "CARGO_PKG_"].iter().any(|prefix| key.to_string_lossy().starts_with(prefix)) {
            command.env_remove(key);
        }
    }
    // Huge pages in jemalloc make rustc about 10% faster.
    if Path::new("/sys/kernel/mm/transparent_hugepage").exists() {
        command.env("MALLOC_CONF", "thp:always,metadata_thp:always");
    }
    command
}

/// Runs a command. A non-zero exit status is an error.
pub fn run(command: &mut Command) -> Result {
    let status = command.status().map_err(|e| format!("{}: {e}", command_line(command)))?;
    if status.success() { Ok(()) } else { Err(format!("{}: {status}", command_line(command))) }
}

/// Runs a command and returns its standard output.
pub fn output(command: &mut Command) -> Result<String> {
    let out = command.output().map_err(|e| format!("{}: {e}", command_line(command)))?;
    if out.status.success() {
        Ok(String::from_utf8_lossy(&out.stdout).into_owned())
    } else {
        Err(format!("{}: {}\n{}", command_line(command), out.status, String::from_utf8_lossy(&out.stderr)))
    }
}

/// Runs a command, and calls `each` with every line of its standard output as it is printed.
pub fn for_each_line(command: &mut Command, mut each: impl FnMut(&str) -> Result) -> Result {
    let name = command_line(command);
    let context = |error: std::io::Error| format!("{name}: {error}");
    let mut child = command.stdout(Stdio::piped()).spawn().map_err(context)?;
    for line in BufReader::new(child.stdout.take().expect("stdout is piped")).split(b'\n') {
        each(&String::from_utf8_lossy(&line.map_err(context)?))?;
    }
    let status = child.wait().map_err(context)?;
    if status.success() { Ok(()) } else { Err(format!("{name}: {status}")) }
}

fn command_line(command: &Command) -> String {
    let mut text = command.get_program().to_string_lossy().into_owned();
    for arg in command.get_args() {
        text.push(' ');
        text.push_str(&arg.to_string_lossy());
    }
    text
}

/// Returns whether `program --version` succeeds.
pub fn is_installed(program: &str) -> bool {
    Command::new(program).arg("--version").output().is_ok_and(|o| o.status.success())
}

pub fn read(path: &Path) -> Result<Vec<u8>> {
    std::fs::read(path).map_err(|e| format!("{}: {e}", path.display()))
}

pub fn read_text(path: &Path) -> Result<String> {
    String::from_utf8(read(path)?).map_err(|_| format!("{}: not UTF-8", path.display()))
}

pub fn write(path: &Path, data: impl AsRef<[u8]>) -> Result {
    if let Some(dir) = path.parent() {
        std::fs::create_dir_all(dir).map_err(|e| format!("{}: {e}", dir.display()))?;
    }
    std::fs::write(path, data).map_err(|e| format!("{}: {e}", path.display()))
}

/// Creates `dir`, deleting any previous contents.
pub fn recreate_dir(dir: &Path) -> Result {
    if dir.exists() {
        std::fs::remove_dir_all(dir).map_err(|e| format!("{}: {e}", dir.display()))?;
    }
    std::fs::create_dir_all(dir).map_err(|e| format!("{}: {e}", dir.display()))
}

/// Lists the files under `dir` recursively and in order, skipping build output and dependencies.
pub fn files(dir: &Path) -> Vec<PathBuf> {
    let mut found = Vec::new();
    let mut todo = vec![dir.to_path_buf()];
    while let Some(dir) = todo.pop() {
        let Ok(entries) = std::fs::read_dir(&dir) else { continue };
        for entry in entries.flatten() {
            let path = entry.path();
            let name = entry.file_name();
            if path.is_dir() {
                let name = name.to_string_lossy();
                if !["target", "dist", "node_modules", ".git"].contains(&name.as_ref()) {
                    todo.push(path);
                }
            } else {
                found.push(path);
            }
        }
    }
    found.sort();
    found
}

/// Lists the base names of [`files`].
pub fn file_names(dir: &Path) -> Vec<String> {
    files(dir).iter().filter_map(|path| Some(path.file_name()?.to_string_lossy().into_owned())).collect()
}
