//! `etcdscope run --file`, and the hint that suggests it.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

/// Returns a new directory with `app/cm.yaml` and `secret`.
fn directory(name: &str) -> PathBuf {
    let dir = Path::new(env!("CARGO_TARGET_TMPDIR")).join("run-files").join(name);
    let _ = fs::remove_dir_all(&dir);
    fs::create_dir_all(dir.join("app")).unwrap();
    let manifest = "{apiVersion: v1, kind: ConfigMap, metadata: {name: local}}";
    fs::write(dir.join("app/cm.yaml"), format!("---\n{manifest}\n")).unwrap();
    fs::write(dir.join("secret"), "s3cret\n").unwrap();
    dir
}

/// Returns the exit status, standard output and standard error.
fn run(dir: &Path, flags: &str, command: &str) -> (i32, String, String) {
    let mut program = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
    program.args(["run", "--world=etcd", "--members=1", "-c", command]).args(flags.split_whitespace());
    let output = program.current_dir(dir).output().unwrap();
    let text = |bytes| String::from_utf8(bytes).unwrap();
    (output.status.code().unwrap(), text(output.stdout), text(output.stderr))
}

#[test]
fn a_local_manifest_is_stored_and_the_host_is_not_written() {
    let dir = directory("apply");
    let command = "kubectl apply -f app; cat secret; echo changed > secret; rm -r app
        etcdctl get /registry/configmaps/default/local --print-value-only | head -c 4";
    let output = run(&dir, "--world=kube --file app/ --file secret --file ./secret", command);
    assert_eq!(output, (0, "configmap/local created\ns3cret\nk8s\0".into(), String::new()));
    assert_eq!(fs::read_to_string(dir.join("secret")).unwrap(), "s3cret\n");
    assert!(dir.join("app/cm.yaml").exists());
}

#[test]
fn a_bad_path_is_refused_by_name() {
    let dir = directory("refused");
    fs::File::create(dir.join("app/large")).unwrap().set_len(32 << 20).unwrap();
    fs::write(dir.join("app/secret"), "").unwrap();
    for (flags, error) in [
        ("--file missing", "--file missing: "),
        (
            "--file app/",
            "--file app/large: too large: the limit for all files is 32 MiB; to start on a snapshot, use --snapshot\n",
        ),
        ("--file secret --file app/secret", "--file app/secret: secret is also copied to ~/secret\n"),
    ] {
        let (status, output, message) = run(&dir, flags, "echo ran");
        assert_eq!((status, output.as_str()), (2, ""));
        assert!(message.starts_with(&format!("etcdscope: {error}")), "{message}");
    }
}

#[cfg(unix)]
#[test]
fn no_link_leads_out_of_a_folder() {
    let dir = directory("links");
    for (target, link) in
        [("../secret", "app/out"), ("..", "app/up"), (".", "app/cycle"), ("cm.yaml", "app/in")]
    {
        std::os::unix::fs::symlink(target, dir.join(link)).unwrap();
    }
    let (_, output, warnings) = run(&dir, "--file app", "ls app; head -1 app/in");
    assert_eq!(output, "cm.yaml\nin\n---\n");
    let warning =
        |name| format!("etcdscope: warning: skipped app/{name}: the link leads out of the folder\n");
    let cycle = "etcdscope: warning: skipped app/cycle: a link to a folder is not copied\n";
    assert_eq!(warnings, [cycle, &warning("out"), &warning("up")].concat());
}

#[test]
fn the_flag_is_suggested_only_for_a_missing_path_that_the_host_has() {
    let dir = directory("hint");
    let hint = "etcdscope: hint: app/cm.yaml is on this machine, but the cluster has its own files.";
    let (status, _, advice) = run(&dir, "--world=kube", "kubectl apply -f app/cm.yaml");
    assert_eq!(
        (status, advice),
        (1, format!("{hint} Start with --file app/cm.yaml to copy it to ~/cm.yaml\n"))
    );
    assert_eq!(
        run(&dir, "--file app/cm.yaml", "cat app/cm.yaml").2,
        format!("{hint} Its copy is ~/cm.yaml\n")
    );
    for command in ["cat nowhere", "mkdir app", "echo secret", "mkdir app; touch secret; rm -r app secret"] {
        assert_eq!(run(&dir, "", command).2, "", "{command}");
    }
}

#[test]
fn a_command_reads_standard_input() {
    let manifest = fs::File::open(directory("stdin").join("app/cm.yaml")).unwrap();
    let mut program = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
    let output = program.args(["run", "-c", "kubectl apply -f -"]).stdin(manifest).output().unwrap();
    assert_eq!(String::from_utf8_lossy(&output.stdout), "configmap/local created\n");
}

#[test]
fn the_log_of_a_script_has_no_hint() {
    let dir = directory("log");
    fs::write(dir.join("script"), "cat secret").unwrap();
    let mut program = Command::new(env!("CARGO_BIN_EXE_etcdscope"));
    let output = program.args(["run", "--world=etcd", "script"]).current_dir(dir).output().unwrap();
    assert_eq!((output.status.code(), &*String::from_utf8_lossy(&output.stderr)), (Some(1), ""));
}
