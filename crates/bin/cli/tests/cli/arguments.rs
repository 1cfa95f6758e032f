//! The flags and exit codes of `etcdscope`, which scripts rely on.

use std::process::Command;

fn exit_code(args: &str) -> Option<i32> {
    Command::new(env!("CARGO_BIN_EXE_etcdscope"))
        .args(args.split_whitespace())
        .output()
        .unwrap()
        .status
        .code()
}

#[test]
fn exit_codes() {
    for args in ["", "help", "-h", "run --help", "run --world etcd --etcd-flags --max-txn-ops=7 -"] {
        assert_eq!(exit_code(args), Some(0), "{args}");
    }
    for args in ["lesson check missing.yaml", "lesson solve missing.yaml"] {
        assert_eq!(exit_code(args), Some(1), "{args}");
    }
    for args in ["typo", "run a b", "run --seed x", "run --members 6", "run missing", "lesson", "grade"] {
        assert_eq!(exit_code(args), Some(2), "{args}");
    }
}

#[test]
fn leader_election_is_refused_where_it_would_have_no_effect() {
    assert_eq!(exit_code("run --leader-elect --members 2 -"), Some(0));
    for flag in ["--profile basic", "--world etcd", "--controllers off"] {
        assert_eq!(exit_code(&format!("run --leader-elect {flag} -")), Some(2), "{flag}");
    }
}

#[test]
fn a_command_replaces_the_script() {
    assert_eq!(exit_code("run --world etcd -c false"), Some(1));
    assert_eq!(exit_code("run --world etcd -c x=false -c $x"), Some(1));
    assert_eq!(exit_code("run --world etcd -c true -"), Some(2));
}

#[test]
fn flags_are_suggested_and_completed() {
    let output = |args: [&str; 2]| Command::new(env!("CARGO_BIN_EXE_etcdscope")).args(args).output().unwrap();
    let error = String::from_utf8(output(["run", "--member"]).stderr).unwrap();
    assert!(error.contains("a similar argument exists: '--members'"), "{error}");
    let script = String::from_utf8(output(["completion", "bash"]).stdout).unwrap();
    assert!(script.contains("--leader-elect"), "{script}");
}
