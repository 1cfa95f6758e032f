//! Replays interaction transcripts of go.etcd.io/raft. Every directive must produce the transcript's output,
//! including log lines.

mod datadriven;
mod describe;
mod env;

use std::path::Path;

/// The result of replaying a transcript.
#[derive(Debug, PartialEq)]
enum Verdict {
    /// All of this number of directives agree.
    Agrees(usize),
    /// The first line that differs. The text is `None` past the end of an output.
    Differs { line: usize, upstream: Option<String>, ours: Option<String> },
    /// The directive at `line` needs `feature`. All earlier ones agree.
    NotModelled { line: usize, feature: &'static str },
}

fn replay(transcript: &str) -> Verdict {
    let mut env = env::InteractionEnv::default();
    let directives = datadriven::parse(transcript);
    for directive in &directives {
        let output = match env.directive(directive) {
            Ok(output) => output,
            Err(feature) => return Verdict::NotModelled { line: directive.line, feature },
        };
        let (ours, upstream) = (output.trim_end(), directive.expected.trim_end());
        if ours != upstream {
            let at = ours.lines().zip(upstream.lines()).take_while(|(a, b)| a == b).count();
            let [ours, upstream] = [ours, upstream].map(|text| text.lines().nth(at).map(str::to_owned));
            return Verdict::Differs { line: directive.expected_line + at, upstream, ours };
        }
    }
    Verdict::Agrees(directives.len())
}

/// Replays every file in `folder`, in the order of their names.
fn replay_all(folder: &Path) -> Vec<(String, Verdict)> {
    let files = std::fs::read_dir(folder).expect("a folder of transcripts");
    let mut names: Vec<_> = files.map(|f| f.expect("a file").file_name().display().to_string()).collect();
    names.sort();
    let read = |name: &str| std::fs::read_to_string(folder.join(name)).expect("a text file");
    names.iter().map(|name| (name.clone(), replay(&read(name)))).collect()
}

/// These transcripts were written for this project, and their output was recorded from upstream.
#[test]
fn matches_recorded_transcripts() {
    let mut verdicts = replay_all(&Path::new(env!("CARGO_MANIFEST_DIR")).join("../../../tests/golden/raft"));
    assert!(verdicts.len() > 40, "{verdicts:?}");
    verdicts.retain(|(name, verdict)| match verdict {
        Verdict::Agrees(directives) => *directives == 0,
        Verdict::Differs { .. } => true,
        Verdict::NotModelled { .. } => name != "async_storage_writes_three_nodes.txt",
    });
    assert!(verdicts.is_empty(), "{verdicts:#?}");
}

/// Upstream's own transcripts are not in this repository. This writes the rows of `raft.tsv`.
#[test]
#[ignore = "needs the Go module cache; run by tests/conformance/suites.sh"]
fn matches_upstream_testdata() {
    let var = |name| std::env::var(name).expect(name);
    let mut rows = String::new();
    for (name, verdict) in replay_all(Path::new(&var("SUITE_DIR"))) {
        let (result, detail) = match verdict {
            Verdict::Agrees(0) => panic!("{name} has no directives"),
            Verdict::Agrees(directives) => ("agrees", format!("{directives} directives")),
            Verdict::NotModelled { line, feature } => {
                ("not modelled", format!("{feature}, from line {line}"))
            }
            Verdict::Differs { line, upstream, ours } => {
                let show =
                    |text: Option<String>| text.map_or("nothing".into(), |t| format!("`{}`", t.trim()));
                (
                    "differs",
                    format!("line {line}: upstream has {}; etcdscope has {}", show(upstream), show(ours)),
                )
            }
        };
        rows += &format!("{name}\t{result}\t{detail}\n");
    }
    std::fs::write(var("SUITE_VERDICTS"), rows).expect("a writable file");
}

#[test]
fn stops_at_a_feature_that_is_not_modelled() {
    let start = "log-level none\n----\nok\n\nadd-nodes 1 voters=(1) index=4";
    let verdict = replay(&format!("{start} async-storage-writes=true\n----\nok\n"));
    assert_eq!(verdict, Verdict::NotModelled { line: 5, feature: "asynchronous storage writes" });
    let verdict = replay(&format!("{start}\n----\nok\n\npropose-conf-change 1\nv8 v9\n----\nok\n"));
    assert_eq!(verdict, Verdict::NotModelled { line: 9, feature: "joint consensus" });
}

#[test]
fn reports_the_first_line_that_differs() {
    let start = "log-level warn\n----\nok\n\nadd-nodes 2 voters=(1) index=4\n----\nok\n\nraft-state\n----\n";
    let (one, two) = ("1: StateFollower (Voter) Term:0 Lead:0", "2: StateFollower (Non-Voter) Term:0 Lead:0");
    assert_eq!(replay(&format!("{start}{one}\n{two}\n")), Verdict::Agrees(3));
    let differs = |upstream| Verdict::Differs { line: 12, upstream, ours: Some(two.into()) };
    assert_eq!(replay(&format!("{start}{one}\n{one}\n")), differs(Some(one.into())));
    assert_eq!(replay(&format!("{start}{one}\n")), differs(None));
}
