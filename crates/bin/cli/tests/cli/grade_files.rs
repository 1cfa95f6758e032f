//! Which files `etcdscope grade` reads as results, and which as the teacher's copies.

use crate::archives::{SIZE, with_field, zip};
use protocol::teach::FileError::{Timeout, TooLarge, Unreadable};
use serde_json::{Value, json};
use std::fs;
use std::path::{Path, PathBuf};
use std::process::Command;

fn lesson() -> String {
    include_str!("../../../../app/lesson/new.yaml").replace("id: NAME", "id: new")
}

/// The working directory of a test.
struct Dir(PathBuf);

impl Dir {
    fn new() -> Dir {
        let path = Path::new(env!("CARGO_TARGET_TMPDIR"))
            .join(std::thread::current().name().unwrap().replace(':', "-"));
        let _ = fs::remove_dir_all(&path); // it exists only after an earlier run
        let dir = Dir(path);
        dir.write("new.yaml", lesson());
        dir
    }

    fn write(&self, name: &str, data: impl AsRef<[u8]>) {
        fs::create_dir_all(self.0.join(name).parent().unwrap()).unwrap();
        fs::write(self.0.join(name), data).unwrap();
    }

    fn run(&self, args: &str) -> Result<String, String> {
        let out = Command::new(env!("CARGO_BIN_EXE_etcdscope"))
            .current_dir(&self.0)
            .args(args.split(' '))
            .output()
            .unwrap();
        let [stdout, stderr] = [out.stdout, out.stderr].map(|bytes| String::from_utf8(bytes).unwrap());
        if out.status.success() { Ok(stdout) } else { Err(stderr) }
    }

    /// Returns each row as `FILE: done` or `FILE: REASON`.
    fn grade(&self, args: &str) -> Vec<String> {
        let rows: Vec<Value> =
            serde_json::from_str(&self.run(&format!("grade {args} --format json")).unwrap()).unwrap();
        let describe = |row: &Value| {
            let status = if row["done"] == true { "done" } else { row["refused"].as_str().unwrap() };
            format!("{}: {status}", row["file"].as_str().unwrap())
        };
        rows.iter().map(describe).collect()
    }

    fn solve(&self, learner: &str) -> Vec<u8> {
        self.run(&format!("lesson solve new.yaml --learner {learner}")).unwrap().into()
    }
}

#[test]
fn reads_subfolders_and_archives_without_metadata() {
    let dir = Dir::new();
    dir.write("in/b/bo.json", dir.solve("Bo"));
    dir.write(
        "in/class.ZIP",
        zip(&[("김/r.json", &dir.solve("Kim")), ("a.json", &dir.solve("Ann")), ("__MACOSX/a", b"x")]),
    );
    for name in ["in/.DS_Store", "in/.git/config", "in/b/Thumbs.db", "in/desktop.ini"] {
        dir.write(name, "x");
    }
    assert_eq!(dir.grade("in --lessons ."), ["a.json: done", "b/bo.json: done", "김/r.json: done"]);
    assert_eq!(dir.grade("in/class.ZIP --lessons new.yaml"), ["a.json: done", "김/r.json: done"]);
    assert_eq!(
        dir.grade("in/b/bo.json --lessons new.yaml --patience 0"),
        [format!("bo.json: {}", Timeout(0))]
    );
}

#[test]
fn a_file_that_cannot_be_read_gets_a_row() {
    let dir = Dir::new();
    let over_the_limit = (64u32 << 20) + 1;
    let large = zip(&[
        ("zed.json", &dir.solve("Zed")),
        ("big", (0..100_000).map(|n| n.to_string()).collect::<String>().as_bytes()),
    ]);
    dir.write("in/bomb.zip", with_field(&large, SIZE, &over_the_limit.to_le_bytes()));
    dir.write("in/cut.zip", &large[..100]);
    fs::File::create(dir.0.join("in/huge.json")).unwrap().set_len(over_the_limit.into()).unwrap();
    dir.write("in/many.zip", zip(&[("a", &b""[..]); 2000]));
    dir.write("in/zoe.json", dir.solve("Zoe"));
    let bad = [("big", TooLarge), ("cut.zip", Unreadable), ("huge.json", TooLarge), ("many.zip", TooLarge)];
    let rows = dir.grade("in --lessons new.yaml");
    assert_eq!(rows[..4], bad.map(|(name, error)| format!("{name}: {error}")));
    assert_eq!(rows[4..], ["zed.json: done", "zoe.json: done"]);
}

#[test]
fn the_marking_scheme_never_comes_from_the_results() {
    let dir = Dir::new();
    dir.write("in/ann.json", dir.solve("Ann"));
    dir.write("in/sub/new.yaml", lesson());
    let rows = dir.grade("in");
    assert!(rows[0].contains("no lesson") && rows[1].starts_with("sub/new.yaml: "), "{rows:?}");
    for (results, lessons) in
        [("in", "in"), ("in", "in/sub"), ("in/sub/..", "./in/sub/new.yaml"), ("new.yaml", ".")]
    {
        let error = dir.run(&format!("grade {results} --lessons {lessons}")).unwrap_err();
        assert!(error.contains("must be outside the results"), "{error}");
    }
}

#[cfg(unix)]
#[test]
fn links_cause_no_cycle_and_do_not_hide_a_learners_exercise() {
    let dir = Dir::new();
    dir.write("in/.yaml", lesson());
    for (link, target) in [("in/cycle", "."), ("in/endless", "/dev/zero"), ("link.yaml", "in/.yaml")] {
        std::os::unix::fs::symlink(target, dir.0.join(link)).unwrap();
    }
    assert_eq!(dir.grade("in"), ["cycle", "endless"].map(|name| format!("{name}: {Unreadable}")));
    assert!(dir.run("grade in --lessons .").unwrap_err().contains("must be outside the results"));
}

#[test]
fn an_invalid_or_missing_exercise_is_an_error() {
    let dir = Dir::new();
    dir.write("in/a.json", "");
    dir.write("week.yaml", lesson() + "---\nid: second\n");
    let error = dir.run("grade in --lessons .").unwrap_err();
    assert!(error.contains(&format!("week.yaml: line {}: ", lesson().lines().count() + 2)), "{error}");
    dir.write("none/notes.txt", "");
    assert_eq!(dir.run("grade in --lessons none").unwrap_err(), "etcdscope: none: no exercises found\n");
}

#[test]
fn input_and_output_can_exceed_a_pipes_buffer() {
    let dir = Dir::new();
    let mut result: Value = serde_json::from_slice(&dir.solve("Ann")).unwrap();
    // Each grade repeats these 1,200 bytes three times, so 40 grades are twice the usual 64 KiB.
    let long = json!("𠮷".repeat(300));
    (result["learner"], result["lesson"]["id"]) = (long.clone(), long);
    dir.write("all.json", json!({"lessons": vec![result; 40]}).to_string());
    let rows = dir.grade("all.json");
    assert!(rows.len() == 40 && rows[39].contains("𠮷"), "{}", rows[0]);
}
