//! `etcdscope inspect`: the flags of earlier versions, translated to the commands of `etcdscope snapshot`.
//!
//! Scripts rely on its flags, formats and exit statuses. Nothing is added to it.

use crate::output::report;
use crate::snapshot::select::Select;
use crate::snapshot::{Format, Input, Output, Printer, Reading, diff, export, get, list, status, usage};
use crate::snapshot_file::Failure;
use std::path::PathBuf;

const SUCCESSOR: &str =
    "This command is kept for existing scripts. `etcdscope snapshot` does all of it, and more.";

/// The options that choose several keys, or say what to do with them.
const MANY_KEYS: [&str; 8] =
    ["list", "prefix", "namespaces", "resources", "deleted", "export", "compare", "compare_revision"];

#[derive(clap::Args)]
#[command(after_help = SUCCESSOR)]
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
    fn selects_keys(&self) -> bool {
        self.list || self.deleted || self.prefix.is_some() || self.namespaces.len() + self.resources.len() > 0
    }
}

/// Returns the exit status: 0, or 1 for a problem with the database's contents.
pub fn run(options: Options) -> Result<i32, String> {
    // The summary lists a row without a key, but nothing that goes by keys would notice it.
    let goes_by_keys = options.selects_keys() || options.check_values || options.export.is_some();
    let goes_by_keys = goes_by_keys || options.compare.is_some() || options.compare_revision.is_some();
    match translate(options).and_then(|output| output.print().map(|()| output)) {
        Ok(Output { shortfall, flaws, .. }) => {
            Ok((shortfall.is_some() || flaws.has_wrong_checksum || flaws.has_keyless_rows && goes_by_keys)
                .into())
        }
        Err(Failure::Input(error)) => Err(error),
        Err(failure) => {
            report(&String::from(failure));
            Ok(1)
        }
    }
}

/// Runs the command of `etcdscope snapshot` that the flags stand for.
fn translate(options: Options) -> Result<Output, Failure> {
    let selects_keys = options.selects_keys();
    let Options { file, encryption_config, revision, deleted, format, as_stored, show_secrets, .. } = options;
    let input = Input { file, encryption_config };
    let select = Select {
        namespaces: options.namespaces,
        prefix: options.prefix,
        keys: Vec::from_iter(options.key),
        inspected: Some(options.resources),
        ..Select::default()
    };
    let reading = Reading { revision, deleted, salvage: false };
    let printer = Printer { output: format.unwrap_or(Format::Table) };
    let other = (options.compare.is_some() || options.compare_revision.is_some()).then_some(diff::Other {
        file: options.compare,
        revision: options.compare_revision,
        can_be_earlier: true,
    });
    match (options.export, other) {
        _ if !select.keys.is_empty() => {
            let output = get::ObjectFormat::Plain(format.unwrap_or(Format::Yaml));
            get::run(&get::Options { input, select, reading, output })
        }
        _ if options.check_values => usage::run(&usage::Options { input, select, printer, objects: false }),
        (Some(dir), other) => {
            let missing_from = None;
            export::run(&export::Options {
                input,
                select,
                reading,
                printer,
                dir,
                as_stored,
                missing_from,
                other,
            })
        }
        (None, Some(other)) => diff::show(&input, revision, &other, &select, show_secrets, &printer),
        _ if selects_keys => list::run(&list::Options { input, select, reading, printer }),
        _ => status::run(&status::Options { input, printer }),
    }
}
