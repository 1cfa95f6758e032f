//! `etcdscope snapshot`: checks a backup of a real cluster, and lists, exports or compares its objects.

pub mod diff;
pub mod export;
pub mod get;
mod kubectl;
pub mod list;
pub mod select;
pub mod status;
mod table;
pub mod usage;
mod verify;

use crate::output::{print, report};
use crate::snapshot_file::{self, Failure, Flaws, SnapshotFile};
use apimachinery::json::Json;
use inspect::snapshot::Decrypter;

pub const EXAMPLES: &str = "\
Examples:
  # Find out whether a backup is good
  etcdscope snapshot verify backup.db --encryption-config enc.yaml

  # Print one Secret, and get a deleted namespace back
  etcdscope snapshot get backup.db secret db -n shop --encryption-config enc.yaml
  etcdscope snapshot export backup.db -n shop --dir shop --encryption-config enc.yaml

  # Find out whether an encryption key can be removed
  etcdscope snapshot usage backup.db --encryption-config enc.yaml

The file is never modified. Unless a command's help says otherwise, the exit status is 0 for a complete result, 1 if \
the file is damaged or lacks what was requested, and 2 for a usage error.";

#[derive(clap::Subcommand)]
pub enum Command {
    /// Show a snapshot's revision and size, and what fills it
    Status(status::Options),
    /// Check that a backup is intact and that every object in it can be read
    Verify(verify::Options),
    /// List the keys of objects, including deleted ones
    List(list::Options),
    /// Print objects as they are stored
    Get(get::Options),
    /// Write objects to a directory, as YAML that restores them
    Export(export::Options),
    /// Show the objects that differ between two snapshots, or two revisions of one
    Diff(diff::Options),
    /// Show which encryption keys and stored versions are still in use, and by which objects
    Usage(usage::Options),
    /// Run the built-in kubectl on a copy of a snapshot
    Kubectl(kubectl::Options),
}

/// The file that a command reads.
#[derive(clap::Args, Default)]
pub struct Input {
    /// A snapshot (plain, gzip or zip), a member's data directory or its member/snap/db, or - for standard input
    pub file: String,
    /// Decrypt with this EncryptionConfiguration: the file of kube-apiserver's --encryption-provider-config
    #[arg(long, value_name = "FILE")]
    pub encryption_config: Option<String>,
}

impl Input {
    fn open(&self, salvages: bool) -> Result<(SnapshotFile, Decrypter), Failure> {
        let decrypter = snapshot_file::decrypter(self.encryption_config.as_deref())?;
        let open = if salvages { SnapshotFile::salvage } else { SnapshotFile::open };
        Ok((open(&self.file)?, decrypter))
    }
}

/// Which values of a file a command reads.
#[derive(clap::Args, Default)]
pub struct Reading {
    /// Read the objects as of this revision instead of the latest
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(i64).range(1..))]
    pub revision: Option<i64>,
    /// Only deleted objects, with their last values. etcd keeps those until it compacts, usually for 5 to 10 minutes
    #[arg(long)]
    pub deleted: bool,
    /// Read what is left of a damaged or truncated file, say what is missing, and exit with status 1
    #[arg(long, conflicts_with = "revision")]
    pub salvage: bool,
}

#[derive(clap::ValueEnum, Clone, Copy, PartialEq, Eq)]
pub enum Format {
    Table,
    Json,
    Yaml,
}

#[derive(clap::Args)]
pub struct Printer {
    /// The output format
    #[arg(short, long, value_name = "FORMAT", default_value = "table")]
    pub output: Format,
}

impl Printer {
    fn format<T: serde::Serialize>(&self, result: &T, table: impl FnOnce(&T) -> String) -> String {
        let json = || serde_json::to_string_pretty(result).expect("a result has only strings and numbers");
        match self.output {
            Format::Table => table(result),
            Format::Json => json() + "\n",
            Format::Yaml => apimachinery::yaml::from_json(
                &Json::parse(json().as_bytes()).expect("serde_json writes JSON"),
            ),
        }
    }
}

/// What a command prints, and what its exit status depends on.
#[derive(Default)]
pub struct Output {
    text: String,
    /// Why that is not the whole result, if it is not.
    pub shortfall: Option<String>,
    /// What is wrong with the files. It has been reported.
    pub flaws: Flaws,
    /// Whether a comparison has found a difference.
    differs: bool,
    /// The command or the option to try next.
    hint: Option<String>,
}

impl Output {
    /// Prints the result, and reports its shortfall.
    pub fn print(&self) -> Result<(), Failure> {
        print(&self.text).map_err(Failure::Input)?;
        self.shortfall.iter().for_each(|reason| report(reason));
        Ok(())
    }
}

/// Returns the exit status, or the error that ends the program with status 2.
pub fn run(command: &Command) -> Result<i32, String> {
    let output = match command {
        Command::Verify(options) => return verify::run(options),
        Command::Kubectl(options) => return kubectl::run(options),
        Command::Status(options) => status::run(options),
        Command::List(options) => list::run(options),
        Command::Get(options) => get::run(options),
        Command::Export(options) => export::run(options),
        Command::Diff(options) => diff::run(options),
        Command::Usage(options) => usage::run(options),
    };
    // As in diff(1), the status 1 is taken by "different".
    let trouble = if matches!(command, Command::Diff(_)) { 2 } else { 1 };
    match output.and_then(|output| output.print().map(|()| output)) {
        Ok(output) => {
            output.hint.iter().for_each(|hint| report(&format!("hint: {hint}")));
            let is_complete = output.shortfall.is_none() && output.flaws == Flaws::default();
            Ok(if is_complete { output.differs.into() } else { trouble })
        }
        Err(failure @ (Failure::Input(_) | Failure::OtherFormat(_))) => Err(failure.into()),
        Err(failure) => {
            report(&String::from(failure));
            Ok(trouble)
        }
    }
}
