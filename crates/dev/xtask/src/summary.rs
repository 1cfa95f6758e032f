//! Counts the tests that the runners report, and prints the table that ends `cargo xtask test` and `lint`.

use std::process::Command;
use std::time::{Duration, Instant};

use crate::sh::{self, Result};

/// The numbers of tests that passed and failed.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub struct Counts {
    passed: u32,
    failed: u32,
}

impl Counts {
    /// Runs a test runner, passes its output through, and adds the totals that it prints.
    pub fn run(&mut self, runner: &mut Command) -> Result {
        sh::for_each_line(runner, |line| {
            println!("{line}");
            self.add_totals(line);
            Ok(())
        })
    }

    /// Adds the figures of a closing line of libtest, Node.js or Playwright, and ignores any other line.
    fn add_totals(&mut self, line: &str) {
        let words: Vec<&str> = line.split_whitespace().collect();
        let (passed, failed) = match words[..] {
            ["test", "result:", _, passed, "passed;", failed, "failed;", ..] => (passed, failed),
            ["ℹ", "pass", passed] | [passed, "passed", _] => (passed, "0"),
            ["ℹ", "fail" | "cancelled", failed] | [failed, "failed"] => ("0", failed),
            _ => return,
        };
        self.passed += passed.parse().unwrap_or(0);
        self.failed += failed.parse().unwrap_or(0);
    }
}

/// What one part of the run did.
pub struct Row {
    pub name: String,
    pub counts: Counts,
    pub time: Duration,
    pub result: Result,
}

impl Row {
    /// Runs `work`, and records its result and duration.
    pub fn run(name: &str, work: impl FnOnce(&mut Counts) -> Result) -> Row {
        let (start, mut counts) = (Instant::now(), Counts::default());
        let result = sh::step(name, || work(&mut counts));
        Row { name: name.into(), counts, time: start.elapsed(), result }
    }
}

/// Prints the table of a run that began at `start`, and returns its first error.
pub fn conclude(rows: Vec<Row>, start: Instant) -> Result {
    println!("\n{}", table(&rows, start.elapsed()));
    rows.into_iter().try_for_each(|row| row.result)
}

/// Formats the rows and their totals. Parts may run side by side, so their times can add up to more than `elapsed`.
fn table(rows: &[Row], elapsed: Duration) -> String {
    let line = |name: &str, result: &str, tests: &str, time: &str| {
        format!("{name:<14} {result:<6} {tests:>6} {time:>7}\n")
    };
    let clock = |time: Duration| format!("{}:{:02}", time.as_secs() / 60, time.as_secs() % 60);
    let verdict = |ok| if ok { "ok" } else { "FAILED" };
    let count = |tests: u32| if tests > 0 { tests.to_string() } else { String::new() };
    let passed: u32 = rows.iter().map(|row| row.counts.passed).sum();
    let failed: u32 = rows.iter().map(|row| row.counts.failed).sum();
    let has_tests = passed + failed > 0;
    let mut text = line("part", "result", if has_tests { "tests" } else { "" }, "time");
    for Row { name, counts, time, result } in rows {
        text += &line(name, verdict(result.is_ok()), &count(counts.passed + counts.failed), &clock(*time));
    }
    let ok = rows.iter().all(|row| row.result.is_ok());
    text += &line("total", verdict(ok), &count(passed + failed), &clock(elapsed));
    if has_tests {
        text += &format!("\n{passed} passed, {failed} failed");
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn adds_up_the_three_runners() {
        let mut counts = Counts::default();
        let output = "test result: FAILED. 100 passed; 1 failed; 3 ignored; 0 measured\nrunning 7 tests\n\
            ℹ tests 22\nℹ pass 20\nℹ fail 2\n  ✓  1 [journeys] › 9 passed (1s)\n  4 failed\n  3 passed (2.1m)";
        output.lines().for_each(|line| counts.add_totals(line));
        assert_eq!(counts, Counts { passed: 123, failed: 7 });
    }

    #[test]
    fn a_failed_part_fails_the_total() {
        let row = |name: &str, passed, failed, result| Row {
            name: name.into(),
            counts: Counts { passed, failed },
            time: Duration::from_secs(65),
            result,
        };
        let rows = [row("tidy", 0, 0, Ok(())), row("e2e", 29, 1, Err(String::new()))];
        let expected = "\
part           result  tests    time
tidy           ok               1:05
e2e            FAILED     30    1:05
total          FAILED     30    1:40

29 passed, 1 failed";
        assert_eq!(table(&rows, Duration::from_secs(100)), expected);
    }
}
