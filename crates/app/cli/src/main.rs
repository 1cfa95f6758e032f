//! `etcdscope`: runs the simulated cluster from the command line.

mod changes;
mod cluster_flags;
mod explain;
mod grade;
mod inspect;
mod lessons;
mod output;
mod run;
mod serve;
mod size;
mod zip;

use clap::{CommandFactory, Parser, Subcommand};

#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// The storage path of Kubernetes, simulated
#[derive(Parser)]
#[command(name = "etcdscope", version, args_override_self = true)]
struct Cli {
    #[command(subcommand)]
    command: Option<Command>,
}

#[derive(Subcommand)]
enum Command {
    /// Run a shell script in a new cluster and exit with its status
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
    /// Summarize an etcd snapshot or database file, or decode one of its values
    Inspect(inspect::Options),
    /// Measure a cluster under load and project the growth of its database
    Size(Box<size::Options>),
}

fn main() {
    let status = match Cli::parse().command {
        Some(Command::Run(options)) => run::run(*options),
        Some(Command::Serve(options)) => serve::run(&options).map(|()| 0),
        Some(Command::Replay(options)) => serve::replay::run(&options),
        Some(Command::Lesson(command)) => Ok(lessons::run(command)),
        Some(Command::Grade(options)) => grade::run(&options).map(|()| 0),
        Some(Command::Inspect(options)) => inspect::run(&options),
        Some(Command::Size(options)) => size::run(&options).map(|()| 0),
        None => Cli::command().print_help().map(|()| 0).map_err(|e| e.to_string()),
    };
    std::process::exit(status.unwrap_or_else(|error| {
        eprintln!("etcdscope: {error}");
        2
    }));
}
