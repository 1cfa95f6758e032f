//! What other people's files contain never controls the terminal.

use crate::serve::server::empty_dir;
use serde_json::Value;
use std::fs;
use std::io::Read;
use std::path::Path;
use std::process::Command;

/// Sets the window's title, erases the screen through a C1 control, reverses the text and overwrites the line.
const HOSTILE: &str = "a\x1b]0;b\x07\u{9b}2J\u{202e}\x7f\rc\nforged";

fn command(dir: &Path, args: &[&str]) -> Command {
    let mut command = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
    command.current_dir(dir).args(args);
    command
}

fn piped(dir: &Path, args: &[&str]) -> Vec<u8> {
    command(dir, args).output().unwrap().stdout
}

/// Runs the program on a terminal, and checks that it shows `HOSTILE` without obeying it. Returns the screen.
#[track_caller]
fn assert_escaped(dir: &Path, args: &[&str]) -> String {
    let pty = nix::pty::openpty(None, None).unwrap();
    let mut child =
        command(dir, args).stdout(pty.slave.try_clone().unwrap()).stderr(pty.slave).spawn().unwrap();
    let mut screen = Vec::new();
    // Linux reports the end as an error.
    let _ = fs::File::from(pty.master).read_to_end(&mut screen);
    child.wait().unwrap();
    let screen = String::from_utf8(screen).unwrap();
    // The line of progress also has carriage returns.
    let is_obeyed = screen.contains(['\x1b', '\x07', '\u{9b}', '\u{202e}', '\x7f']) || screen.contains("\rc");
    assert!(screen.contains("2J") && !is_obeyed, "{args:?}: {screen:?}");
    screen
}

#[test]
fn grades_and_lessons_escape_names() {
    let dir = empty_dir("foreign-results");
    let lesson = include_str!("../../../../app/lesson/new.yaml").replace("id: NAME", "id: new");
    fs::write(dir.join("new.yaml"), &lesson).unwrap();
    fs::create_dir(dir.join("results")).unwrap();
    let result = piped(&dir, &["lesson", "solve", "new.yaml", "--learner", HOSTILE]);
    fs::write(dir.join("results").join(HOSTILE), result).unwrap();
    fs::write(
        dir.join(HOSTILE),
        format!("{lesson}\n{}: 1\n", Value::from(HOSTILE).to_string().replace(['\u{9b}', '\x7f'], "")),
    )
    .unwrap();

    let grade = |format| ["grade", "results", "--lessons", "new.yaml", "--format", format];
    for args in [
        &grade("csv")[..],
        &grade("json"),
        &grade("html"),
        &grade("gradebook"),
        &["grade", "results", "-o", "/dev/stdout"],
        &["grade", "results", "--lessons", HOSTILE],
        &["lesson", "check", HOSTILE],
        &["lesson", "solve", HOSTILE],
    ] {
        assert!(!assert_escaped(&dir, args).contains("\nforged"), "{args:?}");
    }
    assert_escaped(&dir, &["lesson", "check", &format!("--{HOSTILE}")]);
    let json = String::from_utf8(piped(&dir, &grade("json"))).unwrap();
    assert!(json.contains(r"\u009b"), "{json}");
    assert_eq!(serde_json::from_str::<Value>(&json).unwrap()[0]["file"], HOSTILE);
}

#[test]
fn a_snapshot_is_escaped_without_loss() {
    let dir = empty_dir("foreign-snapshot");
    let object = serde_json::json!({"apiVersion": "a/v1", "kind": "A", "all": HOSTILE, "one": "a\u{202e}b"});
    fs::write(dir.join("object"), object.to_string()).unwrap();
    fs::write(dir.join("name"), HOSTILE).unwrap();
    let script = r#"{ etcdctl put /registry/a/a/a <object; etcdctl put "$(cat name)" "k8s:enc:aescbc:v1:$(cat name):0"
        etcdctl snapshot save db; } >/dev/null 2>&1; cat db"#;
    let run = |script| piped(&dir, &["run", "--world=etcd", "--file=object", "--file=name", "-c", script]);
    fs::write(dir.join("db"), run(script)).unwrap();
    assert_eq!(run("cat name"), HOSTILE.as_bytes(), "the simulated terminal is raw");

    for format in ["table", "json", "yaml"] {
        for flags in [&["--list"][..], &["--key", HOSTILE], &["--key", "/registry/a/a/a"]] {
            let screen = assert_escaped(&dir, &[&["inspect", "db", "--format", format], flags].concat());
            assert!(!screen.contains("\nforged"), "{screen}");
        }
    }
    let value = |format| piped(&dir, &["inspect", "db", "--key", "/registry/a/a/a", "--format", format]);
    let from_yaml = apimachinery::yaml::to_json_strict(&value("yaml")).unwrap().to_text();
    for json in [value("json"), from_yaml.into()] {
        let read: Value = serde_json::from_slice(&json).unwrap();
        assert_eq!([&read["all"], &read["one"]], [&object["all"], &object["one"]]);
    }
}
