//! Checks the Jepsen histories of etcd that come with github.com/anishathalye/porcupine. They are not in this
//! repository: `tests/conformance/suites.sh` provides them, with Porcupine's verdicts.

use bytes::Bytes;
use checker::{Operation, Register, RegisterInput, RegisterOutput, Verdict, linearizability};
use std::collections::BTreeMap;
use std::path::PathBuf;

type Op = Operation<RegisterInput, RegisterOutput>;

const MAX_STEPS: u64 = 20_000_000;

/// Parses a Jepsen log, whose lines are `INFO jepsen.util - PROCESS :TYPE :FUNCTION VALUE`. The time of an
/// event is its line number. An operation that times out or never completes has an unknown outcome.
fn parse(log: &str) -> Result<Vec<Op>, String> {
    let bytes = |word: &str| Bytes::from(word.to_owned());
    let mut history: Vec<Op> = Vec::new();
    let mut pending = BTreeMap::new();
    for (time, line) in (1..).zip(log.lines()) {
        let invalid = || format!("line {time}: unexpected event: {line}");
        let words: Vec<&str> = line.split([' ', '\t', '[', ']']).filter(|word| !word.is_empty()).collect();
        let ["INFO", "jepsen.util", "-", process, event @ ..] = &words[..] else { return Err(invalid()) };
        let client: u32 = process.parse().map_err(|_| invalid())?;
        if let [":invoke", call @ ..] = event {
            let input = match call {
                [":read", "nil"] => RegisterInput::Read,
                [":write", value] => RegisterInput::Write(bytes(value)),
                [":cas", old, new] => RegisterInput::Cas { expected: Some(bytes(old)), new: bytes(new) },
                _ => return Err(invalid()),
            };
            if pending.insert(client, history.len()).is_some() {
                return Err(invalid());
            }
            history.push(Op { client, input, call: time, output: None, ret: time });
            continue;
        }
        let op = &mut history[pending.remove(&client).ok_or_else(invalid)?];
        op.ret = time;
        op.output = match (&op.input, event) {
            (_, [":info" | ":fail", _, ":timed-out"]) => None,
            (RegisterInput::Read, [":ok", ":read", value]) => {
                Some(RegisterOutput::Value((*value != "nil").then(|| bytes(value))))
            }
            (RegisterInput::Write(_), [":ok", ":write", _]) => Some(RegisterOutput::Done),
            (RegisterInput::Cas { .. }, [kind @ (":ok" | ":fail"), ":cas", _, _]) => {
                Some(RegisterOutput::Swapped(*kind == ":ok"))
            }
            _ => return Err(invalid()),
        };
    }
    Ok(history)
}

/// Returns the result and the detail columns of `porcupine.tsv`.
fn compare(history: &[Op], expected: &str, max_steps: u64) -> (&'static str, String) {
    let ours = match linearizability::check(&Register, history, max_steps) {
        Verdict::Linearizable(_) => "linearizable",
        Verdict::Violation { .. } => "not linearizable",
        Verdict::Unknown(_) => "unknown",
    };
    if ours == expected {
        ("agrees", ours.to_owned())
    } else {
        ("differs", format!("Porcupine: {expected}; etcdscope: {ours}"))
    }
}

#[test]
#[ignore = "needs the Go module cache; run by tests/conformance/suites.sh"]
fn matches_porcupine() {
    let path = |name| PathBuf::from(std::env::var_os(name).expect(name));
    let read = |path| std::fs::read_to_string(path).expect("a text file");
    let mut rows = String::new();
    for line in read(path("SUITE_EXPECTED")).lines() {
        let (name, expected) = line.split_once('\t').expect("a name and a verdict");
        let history = parse(&read(path("SUITE_DIR").join(name))).expect(name);
        assert!(!history.is_empty(), "{name} is empty");
        let (result, detail) = compare(&history, expected, MAX_STEPS);
        rows += &format!("{name}\t{result}\t{detail}\n");
    }
    std::fs::write(path("SUITE_VERDICTS"), rows).expect("a writable file");
}

fn log(events: &[&str]) -> String {
    events.iter().map(|event| format!("INFO  jepsen.util - {event}\n")).collect()
}

#[test]
fn parses_outcomes_and_timeouts() {
    let history = parse(&log(&[
        "7\t:invoke\t:cas\t[10 11]",
        "8  :invoke :write 12",
        "7\t:fail\t:cas\t[10 11]",
        "8 :info :write :timed-out",
        "7 :invoke :read nil",
        "7 :ok :read nil",
    ]));
    let cas = RegisterInput::Cas { expected: Some("10".into()), new: "11".into() };
    let op = |client, input, call, output, ret| Op { client, input, call, output, ret };
    let expected = vec![
        op(7, cas, 1, Some(RegisterOutput::Swapped(false)), 3),
        op(8, RegisterInput::Write("12".into()), 2, None, 4),
        op(7, RegisterInput::Read, 5, Some(RegisterOutput::Value(None)), 6),
    ];
    assert_eq!(history, Ok(expected));
}

#[test]
fn rejects_events_that_it_does_not_understand() {
    for second in ["2 :ok :read nil", "1 :invoke :read nil", "1 :ok :write 5", "2 :invoke :append 5"] {
        let error = parse(&log(&["1 :invoke :read nil", second])).unwrap_err();
        assert!(error.starts_with("line 2:"), "{error}");
    }
}

#[test]
fn a_wrong_or_unknown_verdict_differs() {
    let stale = ["1 :invoke :write 5", "1 :ok :write 5", "2 :invoke :read nil", "2 :ok :read nil"];
    let history = parse(&log(&stale)).unwrap();
    assert_eq!(compare(&history, "not linearizable", 100).0, "agrees");
    assert_eq!(compare(&history, "linearizable", 100).0, "differs");
    let unknown = "Porcupine: linearizable; etcdscope: unknown";
    assert_eq!(compare(&history, "linearizable", 1), ("differs", unknown.into()));
}
