//! `etcdscope inspect`: summarizes a snapshot or a member's database file, and lists, exports or compares its objects.

mod check;
mod compare;
mod export;
mod list;
mod summary;
mod table;

use crate::output::{print, report};
use crate::snapshot_file::{self, Failure, SnapshotFile, now};
use apimachinery::json::Json;
use backup::{Objects, Selection, State};
use inspect::snapshot::Decrypter;
use std::path::PathBuf;

const EXAMPLES: &str = "\
Examples:
  # Find out what fills it
  etcdscope inspect backup.db

  # List a namespace's keys, and write its objects as YAML to apply
  etcdscope inspect backup.db --namespace shop
  etcdscope inspect backup.db --namespace shop --export shop --encryption-config enc.yaml

  # See what has changed
  etcdscope inspect monday.db --compare tuesday.db

  # Find out whether an encryption key or a stored version is still in use
  etcdscope inspect backup.db --check-values --encryption-config enc.yaml";

/// The options that choose several keys, or say what to do with them.
const MANY_KEYS: [&str; 8] =
    ["list", "prefix", "namespaces", "resources", "deleted", "export", "compare", "compare_revision"];

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
#[command(group(clap::ArgGroup::new("state").args(MANY_KEYS).arg("key").multiple(true)))]
#[command(group(clap::ArgGroup::new("values").args(MANY_KEYS).args(["key", "check_values"]).multiple(true)))]
#[command(group(clap::ArgGroup::new("comparison").args(["compare", "compare_revision"]).multiple(true)))]
pub struct Options {
    /// A snapshot of etcd 3.4 to 3.7, or a copy of member/snap/db: plain, gzip or zip. Use - for standard input
    file: String,
    /// Print the decoded value of this key instead of a summary
    #[arg(long, value_name = "KEY", allow_hyphen_values = true, conflicts_with_all = MANY_KEYS)]
    key: Option<String>,
    /// Read the keys as of this revision instead of the latest
    #[arg(long, value_name = "N", requires = "state", value_parser = clap::value_parser!(i64).range(1..))]
    revision: Option<i64>,
    /// Decrypt with this EncryptionConfiguration
    #[arg(long, value_name = "FILE", requires = "values")]
    encryption_config: Option<String>,
    /// The default is yaml for a value, and otherwise table. With --key, table also lists the key's revisions
    #[arg(long)]
    format: Option<Format>,
    /// Count the values by encryption key and by stored version, and list those that cannot be read
    #[arg(long, conflicts_with = "state")]
    check_values: bool,

    /// List the keys, including deleted ones. Each of the next four options implies this
    #[arg(long, help_heading = "Select keys", conflicts_with_all = ["export", "comparison"])]
    list: bool,
    /// Only the keys that start with this
    #[arg(long, help_heading = "Select keys", value_name = "TEXT", allow_hyphen_values = true)]
    prefix: Option<String>,
    /// Only this namespace and its objects; repeatable
    #[arg(
        short,
        long = "namespace",
        help_heading = "Select keys",
        value_name = "NAME",
        value_delimiter = ','
    )]
    namespaces: Vec<String>,
    /// Only this resource, such as secrets, deploy or widgets.example.com; repeatable
    #[arg(long = "resource", help_heading = "Select keys", value_name = "NAME", value_delimiter = ',')]
    resources: Vec<String>,
    /// Only the keys that have been deleted, with their last values
    #[arg(long, help_heading = "Select keys", conflicts_with = "comparison")]
    deleted: bool,

    /// Write the selected objects to a new directory, as YAML to apply. With --compare, the deleted ones
    #[arg(long, help_heading = "Export", value_name = "DIR")]
    export: Option<PathBuf>,
    /// Write every selected value with all its fields, to read rather than to apply
    #[arg(long, help_heading = "Export", requires = "export")]
    as_stored: bool,

    /// Show the selected objects that differ in this snapshot. The lower revision counts as the earlier state
    #[arg(long, help_heading = "Compare", value_name = "FILE")]
    compare: Option<String>,
    /// Compare with this revision: of the --compare file, or else of the same file
    #[arg(long, help_heading = "Compare", value_name = "N", value_parser = clap::value_parser!(i64).range(1..))]
    compare_revision: Option<i64>,
    /// Show the values of changed Secrets
    #[arg(long, help_heading = "Compare", requires = "comparison")]
    show_secrets: bool,
}

impl Options {
    /// Fails if no state knows one of the resources or namespaces.
    fn selection(&self, states: &[&State]) -> Result<Selection, Failure> {
        let mut resources = Vec::new();
        for name in &self.resources {
            let found: Vec<_> = states.iter().flat_map(|state| now(state.resources_named(name))).collect();
            if found.is_empty() {
                return Err(Failure::Data(format!("the snapshot doesn't have a resource type {name:?}")));
            }
            resources.extend(found);
        }
        // A single namespace without keys gives an empty result, which says more.
        for name in self.namespaces.iter().filter(|_| self.namespaces.len() > 1) {
            let own = Selection { namespaces: vec![name.clone()], ..Selection::default() };
            if states.iter().all(|state| state.entries(&own).next().is_none()) {
                return Err(Failure::Data(format!("the snapshot doesn't have a namespace {name:?}")));
            }
        }
        let prefix = self.prefix.clone().unwrap_or_default().into_bytes();
        Ok(Selection { prefix, namespaces: self.namespaces.clone(), resources })
    }

    fn selects_keys(&self) -> bool {
        self.list || self.deleted || self.prefix.is_some() || self.namespaces.len() + self.resources.len() > 0
    }

    /// Formats a result in the chosen format.
    fn format<T: serde::Serialize>(&self, result: &T, table: impl FnOnce(&T) -> String) -> String {
        let json = || serde_json::to_string_pretty(result).expect("a result has only strings and numbers");
        match self.format {
            Some(Format::Table) | None => table(result),
            Some(Format::Json) => json() + "\n",
            Some(Format::Yaml) => apimachinery::yaml::from_json(
                &Json::parse(json().as_bytes()).expect("serde_json writes JSON"),
            ),
        }
    }
}

#[derive(clap::ValueEnum, Clone, Copy, PartialEq, Eq)]
enum Format {
    Table,
    Json,
    Yaml,
}

/// What the command prints.
struct Output {
    text: String,
    /// Why that is not the whole result, if it is not.
    shortfall: Option<String>,
}

impl From<String> for Output {
    fn from(text: String) -> Output {
        Output { text, shortfall: None }
    }
}

/// Returns the exit status: 0, or 1 for a problem with the database's contents.
pub fn run(options: &Options) -> Result<i32, String> {
    match inspect(options) {
        Ok(is_sound) => Ok((!is_sound).into()),
        Err(Failure::Input(error)) => Err(error),
        Err(Failure::Data(error)) => {
            report(&error);
            Ok(1)
        }
    }
}

/// Prints the result. Returns whether it is complete and the files are intact.
fn inspect(options: &Options) -> Result<bool, Failure> {
    let decrypter = snapshot_file::decrypter(options.encryption_config.as_deref())?;
    options.export.iter().try_for_each(|directory| export::check_directory(directory))?;
    if options.file == "-" && options.compare.as_deref() == Some("-") {
        return Err(Failure::Input("only one of the two files can be standard input".into()));
    }
    let file = SnapshotFile::open(&options.file)?;
    let other = options.compare.as_deref().map(SnapshotFile::open).transpose()?;
    let output = match (&options.key, &options.export) {
        (Some(key), _) => value(options, &file, key, &decrypter)?,
        _ if options.check_values => check::run(options, &file, &decrypter),
        _ if other.is_some() || options.compare_revision.is_some() => {
            compare::run(options, [&file, other.as_ref().unwrap_or(&file)], &decrypter)?
        }
        (_, Some(directory)) => {
            let state = file.state(options.revision, &decrypter)?;
            let selection = options.selection(&[&state])?;
            let objects = Objects::selected(&state, &selection, options.deleted);
            let others = state.entries(&selection).count() - objects.entries.len();
            if objects.is_empty() {
                return Err(Failure::Data(list::nothing_found(options, &state, others)));
            }
            match (others, options.deleted) {
                (0, _) => {}
                (_, false) => {
                    report(&format!("{others} of the matching keys had been deleted; see --deleted"))
                }
                // The snapshot may be from the middle of a namespace's deletion.
                (_, true) => report(&format!(
                    "{others} of the matching keys were not deleted, or not yet; --revision exports an earlier state"
                )),
            }
            export::run(options, &state, &objects, directory)?
        }
        _ if options.selects_keys() => list::run(options, &file.state(options.revision, &decrypter)?)?,
        _ => options.format(&summary::Summary::new(&file.backup.snapshot), table::summary).into(),
    };
    print(&output.text).map_err(Failure::Input)?;
    output.shortfall.iter().for_each(|reason| report(reason));
    // The summary lists a row without a key, but nothing that goes by keys would notice it.
    let goes_by_keys = options.selects_keys() || options.check_values || options.export.is_some();
    let goes_by_keys = goes_by_keys || other.is_some() || options.compare_revision.is_some();
    let verify = |file: &SnapshotFile| file.verify() & (!goes_by_keys || file.verify_rows());
    Ok(verify(&file) & other.as_ref().is_none_or(verify) && output.shortfall.is_none())
}

/// Decodes one key. Its revisions are listed even if it has no readable value.
fn value(
    options: &Options,
    file: &SnapshotFile,
    key: &str,
    decrypter: &Decrypter,
) -> Result<Output, Failure> {
    let snapshot = &file.backup.snapshot;
    let history =
        snapshot.model.index().history(key.as_bytes()).filter(|_| options.format == Some(Format::Table));
    let history = history.map(table::history);
    let decode = || {
        let (_, row) = snapshot.find(key.as_bytes(), options.revision).map_err(|e| e.to_string())?;
        let kv = now(file.backup.read(row)).map_err(|e| e.to_string())?;
        let object = decrypter.object(&kv).map_err(|e| e.to_string())?;
        decrypter.warning(&kv).iter().for_each(|warning| report(&format!("{key}: warning: {warning}")));
        Ok::<_, String>(object)
    };
    Ok(match (decode(), history) {
        (Ok(object), _) if options.format == Some(Format::Json) => (object.pretty("    ") + "\n").into(),
        (Ok(object), None) => apimachinery::yaml::from_json(&object).into(),
        (Ok(object), Some(history)) => (history + "\n" + &apimachinery::yaml::from_json(&object)).into(),
        (Err(error), Some(text)) => Output { text, shortfall: Some(format!("{key}: {error}")) },
        (Err(error), None) => return Err(Failure::Data(format!("{key}: {error}"))),
    })
}
