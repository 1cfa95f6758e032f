//! Replays each recorded script as a test named `WORLD/NAME`, and checks the explanations of its requests. The full
//! tier adds `kubeadm/WORLD/NAME`. The test `scorecard` needs all scripts, and checks the documents derived from them.
//!
//! To start each kind of cluster only once, a single thread replays the selected scripts, in forked processes. A test
//! only waits for its verdict, so it holds no lock that a forked process could need.
//!
//! `main` lists the tests; `#[test]` has no effect in this file.

use explain_check::{Report, Sentences};
use golden::{Profile, expected, names, profiles, replay::Replay, run_all, scorecard::Scorecard};
use libtest_mimic::{Arguments, Failed, Trial};
use std::collections::BTreeMap;
use std::process::ExitCode;
use std::sync::mpsc::{self, Sender};

/// As in the `etcdscope` command. The C library's allocator would take a sixth of the time.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// Fewer requests than this mean that the checker has missed many.
const MIN_REQUESTS: usize = 20_000;

/// Ends a test that is waiting.
type Verdict = Sender<Result<(), Failed>>;

fn main() -> Result<ExitCode, String> {
    let arguments = Arguments::from_args();
    let mut all = names(&[])?;
    assert!(!all.is_empty(), "tests/golden has no scripts");
    golden::sort_by_cluster(&mut all);
    let is_full = std::env::var_os("ETCDSCOPE_FULL").is_some();
    let independent = if is_full { profiles::independent(all.clone())? } else { Vec::new() };

    let mut tests = Vec::new();
    // Adds a test, and returns where to send its verdict if it will run.
    let mut add = |name: &str| {
        let (sender, receiver) = mpsc::channel();
        let test = Trial::test(name, move || receiver.recv().map_err(|_| "the replays ended early")?);
        let runs = !(arguments.list || arguments.is_filtered_out(&test) || arguments.is_ignored(&test));
        tests.push(test);
        runs.then_some(sender)
    };
    let basic = all.iter().filter_map(|name| Some((name.clone(), add(name)?))).collect();
    let scorecard = add("scorecard");
    let kubeadm = independent
        .iter()
        .filter_map(|name| Some((name.clone(), add(&format!("kubeadm/{name}"))?)))
        .collect();

    let selection = Selection { basic, scorecard, kubeadm };
    #[expect(clippy::disallowed_methods, reason = "all simulations stay on this thread")]
    let replays = std::thread::spawn(move || selection.replay(&all));
    let conclusion = libtest_mimic::run(&arguments, tests);
    replays.join().map_err(|_| "the replays panicked")??;
    Ok(conclusion.exit_code())
}

/// The tests that run. Those of each profile are keyed by their script.
struct Selection {
    basic: BTreeMap<String, Verdict>,
    scorecard: Option<Verdict>,
    kubeadm: BTreeMap<String, Verdict>,
}

impl Selection {
    /// Replays those of `all` scripts that a test needs, and sends each test its verdict.
    fn replay(self, all: &[String]) -> Result<(), String> {
        let known = expected::load()?;
        let (mut score, mut explanations) = (Scorecard::default(), Report::default());
        let mut needed = all.to_vec();
        needed.retain(|name| self.scorecard.is_some() || self.basic.contains_key(name));
        run_all(&needed, Profile::Basic, |name, replay| {
            score.add(name, replay);
            // The script's own test reports its violations.
            explanations.add(name, &Report { violations: Vec::new(), ..replay.explanations.clone() });
            if let Some(test) = self.basic.get(name) {
                _ = test.send(check_script(replay, known.get(name)));
            }
        })?;
        if let Some(file) = Sentences::file() {
            std::fs::write(file, explanations.sentences.table()).map_err(|error| error.to_string())?;
        }
        if let Some(test) = self.scorecard {
            explanations.conclude("the recorded scripts", MIN_REQUESTS);
            _ = test.send(check_documents(&score));
        }
        let needed: Vec<_> = all.iter().filter(|name| self.kubeadm.contains_key(*name)).cloned().collect();
        run_all(&needed, Profile::Kubeadm, |name, replay| {
            _ = self.kubeadm[name].send(check_script(replay, None))
        })
    }
}

/// Checks that a script differs only if it is expected to, and that its explanations are true.
fn check_script(replay: &Replay, expected_difference: Option<&String>) -> Result<(), Failed> {
    let mut problems = Vec::new();
    match (replay.agrees(), expected_difference) {
        (true, Some(reason)) => {
            problems.push(format!("agrees now; take it out of expected-differences.txt ({reason})"));
        }
        (false, None) => {
            problems.push(format!("differs: {}", replay.reason()));
            let steps = replay.steps.iter().filter(|step| !step.agrees()).take(3);
            problems
                .extend(steps.map(|step| format!("line {} $ {}\n{}", step.line, step.command, step.diff())));
        }
        _ => {}
    }
    problems.extend(replay.explanations.violations.iter().map(|text| format!("false explanation: {text}")));
    if problems.is_empty() { Ok(()) } else { Err(problems.join("\n").into()) }
}

/// Checks that the differences are the accepted ones, and then that the scorecard is current.
fn check_documents(score: &Scorecard) -> Result<(), Failed> {
    let [scorecard, differences] = score.documents()?;
    let is_current = |(path, text): &(_, String)| std::fs::read_to_string(path).is_ok_and(|old| old == *text);
    if !is_current(&differences) {
        let bless = "cargo xtask golden --bless";
        return Err(format!(
            "the replays do not match docs/reference/DIFFERENCES.md; to accept that, run `{bless}`"
        )
        .into());
    }
    if std::env::var_os("ETCDSCOPE_GENERATE").is_some() {
        std::fs::write(&scorecard.0, &scorecard.1)?;
    }
    if !is_current(&scorecard) {
        return Err("docs/reference/SCORECARD.md is stale: run `cargo xtask generate scorecard`".into());
    }
    Ok(())
}
