//! End-to-end test of `etcdscope lesson solve` and `etcdscope grade`.

use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

const LESSON: &str = include_str!("../../../../app/lesson/new.yaml");

fn etcdscope(args: &[&str]) -> String {
    let out = Command::new(env!("CARGO_BIN_EXE_etcdscope")).args(args).output().unwrap();
    assert!(out.status.success(), "{args:?}: {}", String::from_utf8_lossy(&out.stderr));
    String::from_utf8(out.stdout).unwrap()
}

/// A directory that is deleted on drop.
struct TempDir(PathBuf);

impl TempDir {
    fn new() -> TempDir {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR")).join(format!("grade-{}", std::process::id()));
        fs::create_dir_all(path.join("results")).unwrap();
        TempDir(path)
    }

    fn write(&self, name: &str, text: &[u8]) -> String {
        let path = self.0.join(name);
        fs::write(&path, text).unwrap();
        path.display().to_string()
    }
}

impl Drop for TempDir {
    fn drop(&mut self) {
        let _ = fs::remove_dir_all(&self.0); // best effort: it is inside target/
    }
}

#[test]
fn grades_a_directory_of_results() {
    let dir = TempDir::new();
    let lesson = dir.write("new.yaml", LESSON.replace("id: NAME", "id: new").as_bytes());
    let solved = etcdscope(&["lesson", "solve", &lesson]);
    dir.write("results/ann.json", solved.as_bytes());
    // Remove the last command but keep the claim.
    let last = solved.lines().rfind(|l| l.contains("TermLine")).unwrap();
    let without = solved.replace(&format!("{last}\n"), "");
    assert_ne!(without, solved);
    dir.write("results/bob.json", without.as_bytes());
    dir.write("results/cut.json", &solved.as_bytes()[..solved.len() / 2]);
    dir.write("results/photo.jpg", b"\xff\xd8\xff\xe0");
    // An endless loop must not block grading.
    let endless = solved.replace("etcdctl put /piyo hoge", "while true; do :; done");
    dir.write("results/endless.json", endless.as_bytes());

    let results = dir.0.join("results").display().to_string();
    let lessons = dir.0.display().to_string();
    let table = etcdscope(&["grade", &results, "--lessons", &lessons, "--patience", "20"]);
    let rows: Vec<&str> = table.lines().collect();
    assert_eq!(rows.len(), 6, "{table}");
    let version =
        &serde_json::from_str::<serde_json::Value>(&solved).unwrap()["lesson"]["digest"].to_string()[1..7];
    assert_eq!(rows[1], format!("ann.json,,new,#{version},done,,3,3,1,1,0,met,met,met,B,0"));
    let reason = "edited: it claims goal 2 of step 1 as met, the replay finds it not met";
    assert_eq!(
        rows[2],
        format!("bob.json,,new,#{version},unverified,\"{reason}\",1,3,1,1,0,met,not met,not met,B,0")
    );
    assert!(rows[3].starts_with("cut.json,,,,not graded,"), "{}", rows[3]);
    assert!(rows[4].starts_with("endless.json,") && !rows[4].contains(",met,"), "{}", rows[4]);
    assert!(rows[5].starts_with("photo.jpg,,,,not graded,not a result file"), "{}", rows[5]);

    // A result without a name has that of its file.
    let bob = format!("{results}/bob.json");
    let grade = ["grade", &bob, "--lessons", &lesson];
    let row = |flags: &[&str]| etcdscope(&[&grade[..], flags].concat()).lines().nth(1).unwrap().to_owned();
    assert_eq!(
        row(&["--format", "gradebook"]),
        format!("bob.json,1,,0,\"a result is unverified ({reason}); no name was entered\",1,1")
    );
    let accepted = "bob.json,1,1,0,\"an unverified result was accepted; no name was entered\",1,1";
    assert_eq!([row(&["--accept", "bob.json"]), row(&["--accept-all"])], [accepted; 2]);
    for (flags, error) in [
        (["--accept", "Bob"], "has no learner \"Bob\""),
        (["--accept-all", "--format=json"], "only to --format gradebook"),
    ] {
        let out = Command::new(env!("CARGO_BIN_EXE_etcdscope")).args(grade).args(flags).output().unwrap();
        assert!(!out.status.success() && String::from_utf8_lossy(&out.stderr).contains(error), "{out:?}");
    }
}
