//! Only their owner can read the files that the program writes.

use crate::serve::server::{command, empty_dir};
use std::fs::{self, Permissions};
use std::os::unix::fs::{PermissionsExt, chown, symlink};
use std::path::Path;
use std::process::{Command, Output};

fn mode(path: &Path) -> u32 {
    path.metadata().unwrap().permissions().mode() & 0o777
}

fn run(dir: &Path, flags: &str) -> Output {
    command(dir, &format!("run --world etcd {flags} -c")).arg("etcdctl put a b").output().unwrap()
}

#[test]
fn new_existing_and_linked_files_are_private() {
    let dir = empty_dir("private-files");
    for name in ["existing", "target"] {
        fs::write(dir.join(name), "old ".repeat(100_000)).unwrap();
        fs::set_permissions(dir.join(name), Permissions::from_mode(0o666)).unwrap();
    }
    symlink("target", dir.join("link")).unwrap();
    assert!(run(&dir, "--trace new --explain existing --changes link").status.success());
    assert!(command(&dir, "grade new -o grades").status().unwrap().success());
    for name in ["new", "existing", "target", "grades"] {
        assert_eq!(mode(&dir.join(name)), 0o600, "{name}");
        assert!(!fs::read_to_string(dir.join(name)).unwrap().contains("old old"), "{name}");
    }
}

#[test]
fn devices_and_pipes_are_written_as_they_are() {
    let dir = empty_dir("private-pipes");
    assert!(Command::new("mkfifo").args(["-m", "644"]).arg(dir.join("fifo")).status().unwrap().success());
    // A reader that also has it open for writing neither waits for a writer nor keeps one waiting.
    let fifo = fs::File::options().read(true).write(true).open(dir.join("fifo")).unwrap();
    let output = run(&dir, "--trace /dev/stdout --explain /dev/null --changes fifo");
    assert!(output.status.success());
    assert!(String::from_utf8_lossy(&output.stdout).contains("resourceSpans"));
    let change = std::io::BufRead::lines(std::io::BufReader::new(fifo)).next().unwrap().unwrap();
    assert!(change.starts_with(r#"{"revision":2,"key":"a""#), "{change}");
    assert_eq!(mode(&dir.join("fifo")), 0o644);
}

#[test]
fn a_file_of_another_user_is_refused() {
    let dir = empty_dir("private-foreign");
    fs::write(dir.join("theirs"), "").unwrap();
    // Only root can give a file away.
    if chown(dir.join("theirs"), Some(12345), None).is_ok() {
        assert_eq!(run(&dir, "--trace theirs").stderr, b"etcdscope: theirs: it belongs to another user\n");
        assert_eq!(fs::read(dir.join("theirs")).unwrap(), b"");
    }
}
