//! `golden`: runs chosen scripts and shows where our side differs. The library's text says how to call it.

use golden::score::{self, Score};
use golden::{expected, names, run::Replay, run_all};
use std::collections::BTreeMap;
use std::process::ExitCode;

const USAGE: &str = "usage: golden [GLOB…] [-v|-q] [--bless]

  GLOB                   scripts by world/name or name: 'etcd/watch_*', get_lists (default: all)
  -v                     every command with its output, not only the diffs
  -q                     one line a script
  --bless                rewrite tests/golden/expected-differences.txt for the chosen scripts, and docs/SCORECARD.md for all
";

#[derive(Default)]
struct Options {
    patterns: Vec<String>,
    verbose: bool,
    quiet: bool,
    bless: bool,
}

fn show(name: &str, replay: &Replay, o: &Options) {
    let (agree, all) = (replay.agreeing(), replay.commands);
    if o.quiet {
        if replay.agrees() {
            println!("{name:<52} {agree:>3}/{all:<3} agrees");
        } else {
            println!("{name:<52} {agree:>3}/{all:<3} differs: {}", replay.reason());
        }
        return;
    }
    println!("=== {name}: {agree} of {all} commands agree");
    for step in &replay.steps {
        if step.agrees() && !o.verbose {
            continue;
        }
        let mark = if step.agrees() { "agrees" } else { "DIFFERS" };
        println!("{mark} {}:{} $ {}", name, step.line, step.command.replace('\n', "\n> "));
        if step.agrees() {
            print!("{}", step.ours);
            if step.our_status != 0 {
                println!("? {}", step.our_status);
            }
        } else {
            print!("{}", step.diff());
        }
    }
    if let Some(why) = &replay.stopped {
        println!("STOPPED {why}");
    }
}

fn run(o: &Options) -> Result<bool, String> {
    let chosen = names(&o.patterns)?;
    if chosen.is_empty() {
        return Err(format!("no script matches {:?}", o.patterns));
    }
    let mut known = expected::load()?;
    let mut totals: BTreeMap<&str, [usize; 4]> = BTreeMap::new();
    let mut good = true;
    let mut score = Score::default();
    run_all(&chosen, |name, replay| {
        show(name, replay, o);
        score.add(name, replay);
        let t = totals.entry(if name.starts_with("etcd/") { "etcd" } else { "kube" }).or_default();
        t[0] += usize::from(replay.agrees());
        t[1] += 1;
        t[2] += replay.agreeing();
        t[3] += replay.commands;
        if replay.agrees() {
            if o.bless {
                known.remove(name);
            }
        } else {
            good = false;
            if o.bless {
                known.insert(name.to_owned(), replay.reason());
            }
        }
    })?;
    for (world, [scripts, all, commands, all_commands]) in totals {
        println!("{world}: {scripts} of {all} scripts, {commands} of {all_commands} commands agree");
    }
    if o.bless {
        let everything = names(&[])?;
        known.retain(|name, _| everything.contains(name));
        expected::store(&known)?;
        if everything == chosen {
            let path = score::path();
            std::fs::write(&path, score.text()?).map_err(|e| format!("{}: {e}", path.display()))?;
        }
    }
    Ok(good || o.bless)
}

fn main() -> ExitCode {
    let mut o = Options::default();
    for arg in std::env::args().skip(1) {
        match arg.as_str() {
            "-v" => o.verbose = true,
            "-q" => o.quiet = true,
            "--bless" => o.bless = true,
            "-h" | "--help" => {
                print!("{USAGE}");
                return ExitCode::SUCCESS;
            }
            a if a.starts_with('-') => {
                eprint!("golden: unknown flag {a}\n\n{USAGE}");
                return ExitCode::from(2);
            }
            _ => o
                .patterns
                .push(arg.trim_end_matches(".golden").trim_start_matches("tests/golden/").to_owned()),
        }
    }
    match run(&o) {
        Ok(true) => ExitCode::SUCCESS,
        Ok(false) => ExitCode::FAILURE,
        Err(why) => {
            eprintln!("golden: {why}");
            ExitCode::from(2)
        }
    }
}
