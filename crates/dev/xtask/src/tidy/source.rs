//! Checks sources for nondeterminism and for oversized files.

use super::{File, Report};

/// Sources of nondeterminism, each with the reason it is forbidden.
const NONDETERMINISTIC: [(&str, &str); 8] = [
    ("std::time::Instant", "time comes from sim"),
    ("std::time::SystemTime", "time comes from sim"),
    ("SystemTime::now", "time comes from sim"),
    ("Instant::now", "time comes from sim"),
    ("std::thread", "the simulation is single-threaded"),
    ("thread_rng", "randomness comes from sim"),
    ("HashMap", "its order differs between runs"),
    ("HashSet", "its order differs between runs"),
];

pub fn determinism(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|f| f.name.ends_with(".rs") && f.name.starts_with("crates/")) {
        if file.name.starts_with("crates/dev/xtask/") {
            continue;
        }
        // Hosts of the simulation may use the wall clock and threads, but not hash order.
        let host = ["crates/app/cli/", "crates/dev/golden/", "crates/dev/soak/"]
            .iter()
            .any(|c| file.name.starts_with(c))
            || file.name.contains("/benches/");
        for (number, line) in file.text.lines().enumerate() {
            let code = line.split("//").next().unwrap_or("");
            for (word, why) in NONDETERMINISTIC {
                let about_time = !word.starts_with("Hash");
                if code.contains(word) && !(host && about_time) {
                    report.error(&file.name, number + 1, format!("{word}: {why}"));
                }
            }
        }
    }
}

/// Limits a Rust or TypeScript file to 900 lines, with a warning above 600.
pub fn sizes(files: &[File], report: &mut Report) {
    for file in files.iter().filter(|f| f.name.ends_with(".rs") || f.name.ends_with(".ts")) {
        let lines = file.text.lines().count();
        if lines > 900 {
            report.error(&file.name, lines, format!("{lines} lines; the limit is 900"));
        } else if lines > 600 {
            report.warn(&file.name, lines, format!("{lines} lines; consider splitting the file"));
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn file(name: &str, text: &str) -> File {
        File { name: name.into(), text: text.into() }
    }

    #[test]
    fn wall_clock_is_found_outside_comments() {
        let mut report = Report::default();
        let text = "// Instant::now in a comment\nlet t = Instant::now();\n";
        determinism(&[file("crates/etcd/mvcc/src/lib.rs", text)], &mut report);
        assert_eq!(report.errors, ["crates/etcd/mvcc/src/lib.rs:2: Instant::now: time comes from sim"]);
    }
}
