//! `cargo xtask`: the project's build, test and benchmark commands.

mod base_url;
mod bench;
mod browser;
mod dist;
mod format;
mod fuzz;
mod generate;
mod lesson;
mod licenses;
mod lint;
mod record;
mod serve;
mod sh;
mod single_file;
mod summary;
mod test;
mod tidy;
mod tools;
mod webdriver;

use std::process::ExitCode;

use clap::{CommandFactory, Parser, Subcommand};

use dist::Profile;

#[derive(Parser)]
#[command(bin_name = "cargo xtask", about, args_override_self = true)]
struct Cli {
    #[command(subcommand)]
    task: Option<Task>,
}

#[derive(Subcommand)]
enum Task {
    /// Build the site into dist/ with link-time optimization, as static files for any host and sub-path
    Build {
        /// Also write dist/etcdscope.html, which runs from a disk
        #[arg(long)]
        single_file: bool,
        /// Where the site will be published. Adds sitemap.xml and link previews, which need absolute URLs
        #[arg(long, value_name = "URL", value_parser = base_url::parse)]
        base_url: Option<String>,
        #[command(flatten)]
        options: dist::Options,
    },
    /// Build the site and serve it on 127.0.0.1
    Serve(serve::Options),
    /// Run the tests (by default, all parts except `browsers`)
    Test(test::Options),
    /// Check formatting, conventions, types and lints, or the named parts
    Lint { parts: Vec<lint::Part> },
    /// Format the Rust, TypeScript and CSS
    Fmt,
    /// Check the project's conventions
    Tidy,
    /// Rewrite the files that are derived from the code, or the named parts
    #[command(after_help = generate::OTHER_FILES)]
    Generate { parts: Vec<generate::Part> },
    /// Report sizes and speeds (by default, all parts except `build`)
    Bench { parts: Vec<bench::Part> },
    /// Run seeded fault plans and check the guarantees (see `soak --help`)
    #[command(disable_help_flag = true)]
    Soak {
        #[arg(allow_hyphen_values = true)]
        flags: Vec<String>,
    },
    /// Replay the recordings of upstream and show the differences (see `golden --help`)
    #[command(disable_help_flag = true)]
    Golden {
        #[arg(allow_hyphen_values = true)]
        flags: Vec<String>,
    },
    /// Fuzz the formats that users paste or open (requires a C++ compiler)
    Fuzz(fuzz::Options),
    /// Create lessons
    #[command(subcommand)]
    Lesson(lesson::Command),
    /// Record upstream's behaviour into tests/golden (requires Go)
    Record {
        /// Flags for the recorder: -only GLOB, -check, -new, -jobs N
        #[arg(allow_hyphen_values = true)]
        flags: Vec<String>,
    },
    /// Save screenshots of the page to docs/images and target/shots
    Shots {
        /// Use the existing dist/
        #[arg(long)]
        no_build: bool,
    },
    /// Build the assets that Trunk does not build (a hook in Trunk.toml)
    #[command(hide = true)]
    Parts,
}

fn main() -> ExitCode {
    let result = match Cli::try_parse() {
        Ok(Cli { task: Some(task) }) => run(task),
        Ok(Cli { task: None }) => Cli::command().print_help().map_err(|e| e.to_string()),
        Err(error) if error.use_stderr() => Err(error.to_string()),
        Err(help) => help.exit(),
    };
    match result {
        Ok(()) => ExitCode::SUCCESS,
        Err(error) => {
            eprintln!("xtask: {}", error.trim_end());
            ExitCode::FAILURE
        }
    }
}

fn run(task: Task) -> sh::Result {
    match task {
        Task::Build { single_file, base_url, options } => {
            let build = if single_file { single_file::build } else { dist::build };
            build(options.profile_or(Profile::Dist), base_url.as_deref())
        }
        Task::Serve(options) => serve::serve(options),
        Task::Test(options) => test::test(&options),
        Task::Lint { parts } => lint::lint(&parts),
        Task::Fmt => format::format(format::Mode::Write),
        Task::Tidy => tidy::tidy(),
        Task::Generate { parts } => generate::generate(&parts),
        Task::Bench { parts } => bench::bench(&parts),
        Task::Soak { flags } => sh::run(sh::cmd(test::build_program("soak")?, &[]).args(flags)),
        Task::Golden { flags } => sh::run(sh::cmd(test::build_program("golden")?, &[]).args(flags)),
        Task::Fuzz(options) => fuzz::fuzz(&options),
        Task::Lesson(lesson::Command::New { name }) => lesson::create(&name),
        Task::Record { flags } => record::record(&flags),
        Task::Shots { no_build } => {
            if !no_build {
                dist::build(Profile::Wasm, None)?;
            }
            browser::screenshots()
        }
        Task::Parts => dist::build_for_trunk(),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn parse(line: &str) -> Option<Task> {
        Cli::try_parse_from(line.split(' ')).ok()?.task
    }

    #[test]
    fn parses_flags_and_parts() {
        assert!(parse("xtask serve --port 0 --watch --quick --no-build").is_some());
        assert!(parse("xtask lint tidy types fmt clippy doc").is_some());
        assert!(parse("xtask test native wasm worker e2e --full").is_some());
        assert!(parse("xtask test --quick --browser keys").is_some());
        assert!(parse("xtask build --single-file --quick").is_some());
        assert!(parse("xtask serve --single-file").is_none());
        assert!(parse("xtask serve --connect -- --members 5").is_some());
        assert!(parse("xtask serve -- --members 5").is_none());
        assert!(parse("xtask test typo").is_none());
        let record = parse("xtask record -only etcd/* -check");
        assert!(matches!(record, Some(Task::Record { flags }) if flags == ["-only", "etcd/*", "-check"]));
        let soak = parse("xtask soak --help --seeds 5");
        assert!(matches!(soak, Some(Task::Soak { flags }) if flags == ["--help", "--seeds", "5"]));
    }
}
