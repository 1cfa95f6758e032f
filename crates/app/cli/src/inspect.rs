//! `etcdscope inspect`: summarizes a snapshot or a member's database file, or decodes one of its values.

mod source;
mod summary;
mod table;

use apimachinery::json::Json;
use inspect::snapshot::{Decrypter, Scan, Snapshot, decode_row};
use protocol::snapshot::Checksum;
use source::Source;
use std::io::{ErrorKind, Write};

#[derive(clap::Args)]
pub struct Options {
    /// A snapshot of etcd 3.4 to 3.7, or a copy of member/snap/db: plain, gzip or zip. Use - for standard input
    file: String,
    /// Print the decoded value of this key instead of a summary
    #[arg(long, value_name = "KEY", allow_hyphen_values = true)]
    key: Option<String>,
    /// With --key: print the value as of this revision instead of the latest
    #[arg(long, value_name = "N", requires = "key", value_parser = clap::value_parser!(i64).range(1..))]
    revision: Option<i64>,
    /// With --key: decrypt with this EncryptionConfiguration
    #[arg(long, value_name = "FILE", requires = "key")]
    encryption_config: Option<String>,
    /// The default is table for a summary and yaml for a value. With --key, table also lists the key's revisions
    #[arg(long)]
    format: Option<Format>,
}

impl Options {
    /// Returns what messages call the input.
    fn input_name(&self) -> &str {
        if self.file == "-" { "standard input" } else { &self.file }
    }
}

#[derive(clap::ValueEnum, Clone, Copy)]
enum Format {
    Table,
    Json,
    Yaml,
}

/// Why the command failed.
enum Failure {
    /// A file cannot be read, or the configuration is invalid.
    Input(String),
    /// The database is damaged, or does not have a readable value for the key.
    Data(String),
}

/// Returns the exit status: 0, or 1 for a problem with the database's contents.
pub fn run(options: &Options) -> Result<i32, String> {
    match output(options) {
        Ok((text, checksum)) => match std::io::stdout().write_all(text.as_bytes()) {
            Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.to_string()),
            _ if checksum == Checksum::Mismatch => {
                eprintln!("etcdscope: {}: the SHA-256 checksum does not match", options.input_name());
                Ok(1)
            }
            _ => Ok(0),
        },
        Err(Failure::Input(error)) => Err(error),
        Err(Failure::Data(error)) => {
            eprintln!("etcdscope: {error}");
            Ok(1)
        }
    }
}

/// Returns the text to print, and the state of the file's checksum.
fn output(options: &Options) -> Result<(String, Checksum), Failure> {
    let decrypter = match &options.encryption_config {
        Some(path) => std::fs::read_to_string(path)
            .map_err(|e| e.to_string())
            .and_then(|text| Decrypter::new(&text))
            .map_err(|e| Failure::Input(format!("{path}: {e}")))?,
        None => Decrypter::default(),
    };
    let path = options.input_name();
    let unreadable = |e: std::io::Error| Failure::Input(format!("{path}: {e}"));
    let damaged = |e| Failure::Data(format!("{path}: {e}"));
    let file = Source::open(&options.file).map_err(|e| match e {
        source::Error::Damaged | source::Error::Empty => Failure::Data(format!("{path}: {e}")),
        _ => Failure::Input(format!("{path}: {e}")),
    })?;
    let mut scan = Scan::new(file.size().map_err(unreadable)?);
    while let Some(range) = scan.wanted() {
        scan.feed(&file.read(range).map_err(unreadable)?.into()).map_err(damaged)?;
    }
    let snapshot = scan.finish();
    if let [first, others @ ..] = &snapshot.freelist_errors[..] {
        let more = if others.is_empty() { String::new() } else { format!(", and {} more", others.len()) };
        eprintln!("etcdscope: {path}: warning: the freelist fails etcdutl's integrity check: {first}{more}");
    }
    let checksum = snapshot.info.checksum;
    let Some(key) = &options.key else { return Ok((format_summary(&snapshot, options.format), checksum)) };

    let failed = |error: &dyn std::fmt::Display| Failure::Data(format!("{key}: {error}"));
    let (history, row) = snapshot.find(key.as_bytes(), options.revision).map_err(|e| failed(&e))?;
    let data = file.read(snapshot.range_of(row)).map_err(unreadable)?;
    let kv = decode_row(row, data.into()).map_err(|e| failed(&e))?;
    let object = decrypter.object(&kv).map_err(|e| failed(&e))?;
    if let Some(warning) = decrypter.warning(&kv) {
        eprintln!("etcdscope: {key}: warning: {warning}");
    }
    let text = match options.format {
        Some(Format::Json) => object.pretty("    ") + "\n",
        Some(Format::Yaml) | None => apimachinery::yaml::from_json(&object),
        Some(Format::Table) => table::history(history) + "\n" + &apimachinery::yaml::from_json(&object),
    };
    Ok((text, checksum))
}

fn format_summary(snapshot: &Snapshot, format: Option<Format>) -> String {
    let summary = summary::Summary::new(snapshot);
    let json = || serde_json::to_string_pretty(&summary).expect("the summary has only strings and numbers");
    match format {
        Some(Format::Table) | None => table::summary(&summary),
        Some(Format::Json) => json() + "\n",
        Some(Format::Yaml) => {
            apimachinery::yaml::from_json(&Json::parse(json().as_bytes()).expect("serde_json writes JSON"))
        }
    }
}
