//! `cargo xtask generate`: rewrites the committed files that are derived from the code.
//!
//! Each has a test that fails when it is stale, and that writes it first if `ETCDSCOPE_GENERATE` is set.

use clap::ValueEnum;

use crate::sh::{self, Result, cargo, step};

/// The commands for the files that this one leaves alone.
pub const OTHER_FILES: &str = "\
These come from upstream. They need Go, and tests/conformance/README.md describes the set-up:
  tests/golden/{etcd,kube,manifests}        cargo xtask record
  the rest of tests/golden                  see the table in tests/golden/README.md
  apimachinery/data/schema.tsv              tests/conformance/schema/make.sh
  apiserver/data/{flags,feature_gates}.tsv  go -C tests/conformance/kube run -trimpath ./settings $PWD/crates/kubernetes/apiserver/data
  api/data/internal.tsv                     go -C tests/conformance/kube run ./internaltypes > crates/kubernetes/api/data/internal.tsv

These were taken from upstream by hand. Their first line, or the README beside them, says what they hold:
  apimachinery/data/catalog.tsv, api/data/timezones.txt, apiserver/data/bootstrap.jsonl

These record accepted behaviour. Update them only for an intended change, and read the diff:
  expected-differences.txt, DIFFERENCES.md  cargo xtask golden --bless
  snapshots of explanations                 INSTA_UPDATE=always cargo test
  digests of the reference runs             see crates/app/lesson/tests/all/versions.rs";

#[derive(ValueEnum, Clone, Copy, Debug)]
pub enum Part {
    /// web/js/generated: the TypeScript types of messages and result files
    Types,
    /// static/lesson.schema.json, from the types of the format
    Schema,
    /// docs/reference/SCORECARD.md, from a replay of every recording
    Scorecard,
    /// *.output.json in static/answers and static/illustrated, from their scenarios, whose claims must still hold
    Answers,
}

/// Rewrites the files of `parts`, or of all parts if it is empty.
pub fn generate(parts: &[Part]) -> Result {
    for part in if parts.is_empty() { Part::value_variants() } else { parts } {
        let (files, tests) = match part {
            Part::Types => ("web/js/generated", ["--tests", "the_generated_typescript_is_current"]),
            Part::Schema => ("static/lesson.schema.json", ["--lib", "the_generated_schema_is_current"]),
            Part::Scorecard => ("docs/reference/SCORECARD.md", ["--test=scripts", "scorecard"]),
            Part::Answers => ("static/answers", ["--test=answers", "answers/"]),
        };
        step(&format!("generating {files}"), || run_tests(tests))?;
    }
    if parts.is_empty() {
        println!("\n{OTHER_FILES}");
    }
    Ok(())
}

/// Runs the tests that `selection` names, and shows their output only if they fail.
fn run_tests(selection: [&str; 2]) -> Result {
    let mut command = cargo(&["test", "--quiet"]);
    command.args(selection).env("ETCDSCOPE_GENERATE", "1");
    let mut output = String::new();
    let result = sh::for_each_line(&mut command, |line| {
        output.extend([line, "\n"]);
        Ok(())
    });
    result.map_err(|error| output + &error)
}
