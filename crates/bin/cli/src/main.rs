//! `etcdscope`: runs the simulated cluster from the command line.

mod changes;
mod cluster_flags;
mod explain;
mod grade;
mod inspect;
mod lessons;
mod output;
mod progress;
mod run;
mod serve;
mod size;
mod snapshot;
mod snapshot_file;
mod source;
mod zip;

use clap::{CommandFactory, Parser, Subcommand};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

const EXAMPLES: &str = "\
Examples:
  etcdscope run                         Open a prompt in a new cluster
  etcdscope run -c 'kubectl get ns'     Run one command in a new cluster
  etcdscope serve --dir cluster         Serve a cluster for your own kubectl
  etcdscope snapshot verify backup.db   Check a backup of a real cluster
  etcdscope snapshot --help             Get objects back from a backup
  etcdscope size --nodes 100            Project the growth of the database
  etcdscope grade results.zip           Grade the results of a class";

const COMPLETION_EXAMPLES: &str = "\
Examples:
  source <(etcdscope completion bash)
  etcdscope completion fish | source";

/// The storage path of Kubernetes, simulated
#[derive(Parser)]
#[command(name = "etcdscope", version, args_override_self = true, after_help = EXAMPLES)]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Subcommand)]
enum Command {
    /// Run a command or a shell script in a new cluster, or open a prompt there
    Run(Box<run::Options>),
    /// Run a cluster in real time, on loopback ports for real kubectl, Helm, etcdctl and controllers
    Serve(Box<serve::Options>),
    /// Run a recording of `serve` again without its clients, and check that the responses are the same
    Replay(serve::replay::Options),
    /// Check or solve lesson files
    #[command(subcommand)]
    Lesson(lessons::Command),
    /// Replay a directory or zip archive of lesson results and write a table of grades
    Grade(grade::Options),
    /// Verify a backup of a real cluster, and get, export or compare its objects
    #[command(subcommand, after_help = snapshot::EXAMPLES)]
    Snapshot(Box<snapshot::Command>),
    /// Summarize an etcd snapshot, and list, export or compare its objects
    #[command(hide = true)]
    Inspect(Box<inspect::Options>),
    /// Measure a cluster under load and project the growth of its database
    Size(Box<size::Options>),
    /// Print a script that completes this program's arguments in your shell
    #[command(after_help = COMPLETION_EXAMPLES)]
    Completion { shell: clap_complete::Shell },
}

fn main() {
    let status = match Cli::try_parse() {
        Ok(cli) => run(cli),
        // It can quote an argument, such as the name of someone else's file.
        Err(error) if error.use_stderr() => {
            output::print_error(&error.to_string());
            Ok(error.exit_code())
        }
        Err(help) => output::print(&help.to_string()).map(|()| 0),
    };
    std::process::exit(status.unwrap_or_else(|error| {
        output::report(&error);
        2
    }));
}

/// Returns the exit status, or the error that ends the program with status 2.
fn run(cli: Cli) -> Result<i32, String> {
    match cli.command {
        Some(Command::Run(options)) => run::run(*options),
        Some(Command::Serve(options)) => serve::run(&options).map(|()| 0),
        Some(Command::Replay(options)) => serve::replay::run(&options),
        Some(Command::Lesson(command)) => lessons::run(command),
        Some(Command::Grade(options)) => grade::run(&options).map(|()| 0),
        Some(Command::Inspect(options)) => inspect::run(*options),
        Some(Command::Snapshot(command)) => snapshot::run(&command),
        Some(Command::Size(options)) => size::run(&options).map(|()| 0),
        Some(Command::Completion { shell }) => {
            // The generator panics at a closed pipe.
            let mut script = Vec::new();
            clap_complete::generate(shell, &mut Cli::command(), "etcdscope", &mut script);
            output::print(&String::from_utf8_lossy(&script)).map(|()| 0)
        }
        None => output::print(&Cli::command().render_help().to_string()).map(|()| 0),
    }
}
