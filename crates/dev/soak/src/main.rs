//! `cargo xtask soak`: runs seeded fault plans on all cores, and reduces those that fail.

mod failure;
mod summary;
mod workload;

use clap::builder::{PossibleValuesParser, TypedValueParser};
use clap::{Parser, ValueEnum};
use failure::Failure;
use std::num::NonZeroUsize;
use std::path::PathBuf;
use std::process::ExitCode;
use std::sync::Mutex;
use std::sync::atomic::{AtomicU64, Ordering};
use std::thread;
use summary::Summary;
use trace::Safeguard;
use workload::Plan;

/// Runs seeded fault plans against a simulated cluster, and checks its guarantees
#[derive(Parser)]
#[command(bin_name = "cargo xtask soak")]
struct Cli {
    /// What the clients do
    #[arg(long, value_enum, default_value_t = Workload::Etcd)]
    workload: Workload,
    /// The number of seeds to run
    #[arg(long, value_name = "N", default_value_t = 100, value_parser = clap::value_parser!(u64).range(1..))]
    #[arg(conflicts_with = "single")]
    seeds: u64,
    /// The first of those seeds
    #[arg(long, value_name = "SEED", default_value_t = 0, conflicts_with = "single")]
    first: u32,
    /// Run one seed, and show its faults
    #[arg(long, group = "single")]
    seed: Option<u64>,
    /// Run the plan in a JSON file
    #[arg(long, value_name = "FILE", group = "single")]
    plan: Option<PathBuf>,
    /// Keep only the faults, or the steps of a walk, with these indexes
    #[arg(long, value_name = "INDEXES", value_delimiter = ',', num_args = 0..=1, requires = "single")]
    faults: Option<Vec<usize>>,
    /// Print the plan as JSON instead of running it
    #[arg(long, requires = "single")]
    print: bool,
    /// Switch off a safeguard
    #[arg(long, value_name = "SAFEGUARD", value_parser = safeguard_parser())]
    disable: Vec<Safeguard>,
    /// Run the remaining seeds after a failure, and do not reduce failures
    #[arg(long, conflicts_with = "single")]
    keep_going: bool,
    /// The number of threads [default: the number of cores]
    #[arg(long, value_name = "N")]
    jobs: Option<NonZeroUsize>,
}

#[derive(Clone, Copy, PartialEq, ValueEnum)]
enum Workload {
    /// Operations and watches on etcd
    Etcd,
    /// Operations and watches on encrypted Secrets, through several API servers
    Kubernetes,
    /// Commands and faults in the page, with its views checked after each step
    Page,
}

fn safeguard_parser() -> impl TypedValueParser<Value = Safeguard> {
    PossibleValuesParser::new(Safeguard::ALL.iter().map(|s| s.name()))
        .try_map(|name| Safeguard::ALL.iter().copied().find(|s| s.name() == name).ok_or("unknown safeguard"))
}

fn main() -> ExitCode {
    let cli = Cli::parse();
    failure::record_panics();
    let passed = match cli.workload {
        Workload::Etcd => run::<etcd_soak::Plan>(&cli),
        Workload::Kubernetes => run::<kube_soak::Plan>(&cli),
        Workload::Page if !cli.disable.is_empty() => {
            Err("--disable does not apply to --workload page".into())
        }
        Workload::Page => run::<page_soak::Plan>(&cli),
    };
    match passed {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(error) => {
            eprintln!("error: {error}");
            ExitCode::from(2)
        }
    }
}

/// Runs what the flags select, and returns whether nothing failed.
fn run<S: Plan>(cli: &Cli) -> Result<bool, String> {
    let mut single = single_plan::<S>(cli)?;
    let switch = Safeguard::ModRevisionComparison;
    let is_disabled = |plan: &mut S| plan.safeguards().is_some_and(|all| all.disabled.contains(&switch));
    if cli.workload == Workload::Etcd && single.as_mut().map_or(cli.disable.contains(&switch), is_disabled) {
        return Err(format!("{} is a safeguard of the API server: use --workload kubernetes", switch.name()));
    }
    Ok(single.map_or_else(|| run_seeds::<S>(cli), |plan| run_single(cli, &plan)))
}

/// Returns the plan that `--seed` or `--plan` selects, with the other flags applied.
fn single_plan<S: Plan>(cli: &Cli) -> Result<Option<S>, String> {
    let mut plan = match (cli.seed, &cli.plan) {
        (Some(seed), _) => S::from_seed(seed),
        (None, Some(path)) => {
            let text = std::fs::read_to_string(path).map_err(|e| format!("{}: {e}", path.display()))?;
            serde_json::from_str(&text).map_err(|e| format!("{}: {e}", path.display()))?
        }
        (None, None) => return Ok(None),
    };
    plan.safeguards().into_iter().for_each(|all| all.disabled.extend(&cli.disable));
    if let Some(indexes) = &cli.faults {
        let missing =
            |index| format!("--faults: {index} is not an index of the {} faults", plan.faults().len());
        let fault = |index: &usize| plan.faults().get(*index).cloned().ok_or_else(|| missing(*index));
        plan = plan.with_faults(indexes.iter().map(fault).collect::<Result<_, _>>()?);
    }
    plan.check()?;
    Ok(Some(plan))
}

fn run_single(cli: &Cli, plan: &impl Plan) -> bool {
    if cli.print {
        println!("{}", serde_json::to_string_pretty(plan).expect("a plan has no maps"));
        return true;
    }
    let outcome = failure::run(plan);
    failure::print_details(plan, &outcome);
    let mut summary = Summary::default();
    summary.add(&outcome);
    print!("\n{summary}");
    Failure::of(&outcome).is_none()
}

fn run_seeds<S: Plan>(cli: &Cli) -> bool {
    let (next, summary, failed) = (AtomicU64::new(0), Mutex::new(Summary::default()), Mutex::new(Vec::new()));
    let work = || {
        while cli.keep_going || lock(&failed).is_empty() {
            let offset = next.fetch_add(1, Ordering::Relaxed);
            if offset >= cli.seeds {
                return;
            }
            let seed = u64::from(cli.first) + offset;
            let mut plan = S::from_seed(seed);
            plan.safeguards().into_iter().for_each(|all| all.disabled.extend(&cli.disable));
            let outcome = failure::run(&plan);
            lock(&summary).add(&outcome);
            if let Some(failure) = Failure::of(&outcome) {
                println!("seed {seed}: {failure}");
                lock(&failed).push((seed, plan, failure));
            }
        }
    };
    let jobs = cli.jobs.or(thread::available_parallelism().ok()).map_or(1, usize::from);
    #[expect(clippy::disallowed_methods, reason = "each simulation stays on one thread")]
    thread::scope(|scope| (0..jobs.min(cli.seeds as usize)).for_each(|_| drop(scope.spawn(work))));
    print!("{}", lock(&summary));
    let failed = lock(&failed);
    let first = failed.iter().min_by_key(|(seed, ..)| *seed);
    if let Some((seed, plan, failure)) = first.filter(|_| !cli.keep_going) {
        println!("\nReducing the faults of seed {seed}.");
        failure::print_reduced(*seed, plan, failure);
    }
    first.is_none()
}

fn lock<T>(mutex: &Mutex<T>) -> std::sync::MutexGuard<'_, T> {
    mutex.lock().expect("no thread panics while it holds a lock")
}
