//! `etcdscope snapshot kubectl`: runs kubectl once on a copy of a snapshot, with nothing added to its output.

use super::Input;
use crate::cluster_flags::boot_on_copy;
use crate::output::{print_error, report, try_print_raw};
use crate::progress;
use crate::run::{FileHints, HostFiles, host_input, run_script};
use i18n::{Lang, T};
use protocol::Config;
use protocol::backup::Gap;
use shell::Output;
use std::cell::Cell;
use std::path::PathBuf;
use std::rc::Rc;

const EXAMPLES: &str = "\
Examples:
  etcdscope snapshot kubectl backup.db -- get all -n shop
  etcdscope snapshot kubectl backup.db --encryption-config enc.yaml -- describe secret db -n shop

The output and the exit status are kubectl's. A write changes only the copy, which is then discarded. For several \
commands, use `etcdscope run --snapshot FILE`, and for your own kubectl, `etcdscope serve --snapshot FILE`.";

#[derive(clap::Args)]
#[command(after_help = EXAMPLES)]
pub struct Options {
    #[command(flatten)]
    input: Input,
    /// Serve the objects as of this revision instead of the latest
    #[arg(long, value_name = "N", value_parser = clap::value_parser!(i64).range(1..))]
    revision: Option<i64>,
    /// Copy a file or folder to where kubectl runs, for its -f; repeatable
    #[arg(long = "file", value_name = "PATH")]
    files: Vec<PathBuf>,
    /// The arguments of kubectl, after --
    #[arg(required = true, trailing_var_arg = true, allow_hyphen_values = true)]
    args: Vec<String>,
}

/// Returns the exit status of kubectl.
pub fn run(Options { input, revision, files, args }: &Options) -> Result<i32, String> {
    let files = HostFiles::read(files)?;
    let config = Config { members: 1, nodes: 0, controllers: false, ..Config::default() };
    let (world, _, settings) =
        boot_on_copy(&input.file, *revision, input.encryption_config.as_deref(), config)?;
    let startup = settings.finish_start(&world)?;
    let (hints, before) = (FileHints::watch(world.files(), files.copy_into(&world)?), world.revision());
    let script = format!("kubectl {}", Vec::from_iter(args.iter().map(|arg| shell::quoted(arg))).join(" "));
    let stderr = Output::sink(|data| print_error(&String::from_utf8_lossy(data)));
    let failure = Rc::new(Cell::new(None));
    let record = failure.clone();
    let stdout =
        Output::sink(move |data| try_print_raw(data).unwrap_or_else(|error| record.set(Some(error))));
    let io = shell::Io { stdin: host_input(), stdout, stderr };
    progress::clear();
    let status = run_script(&world, &script, io)?;
    if let Some(error) = failure.take() {
        print_error(&format!("error: write /dev/stdout: {error}\n"));
        return Ok(1);
    }
    hints.report(&script);
    if status != 0 {
        // A skipped webhook cannot be the reason for a failure.
        for gap in startup.gaps.iter().filter(|gap| **gap != Gap::AdmissionWebhooks) {
            report(&format!("note: {}", i18n::backup::gap(T(Lang::En), gap)));
        }
    }
    if world.revision() != before {
        report("note: only a temporary copy was changed, not the file");
    }
    Ok(status)
}
