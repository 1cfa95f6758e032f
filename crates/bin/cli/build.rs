//! Embeds `static/lessons` in the program, so that grading works without the repository.

use std::fmt::Write;
use std::path::Path;

fn main() {
    let folder = Path::new(&std::env::var("CARGO_MANIFEST_DIR").expect("cargo sets it"))
        .join("../../../static/lessons");
    println!("cargo::rerun-if-changed={}", folder.display());
    let entries = std::fs::read_dir(&folder).into_iter().flatten().flatten();
    let mut files: Vec<_> =
        entries.map(|e| e.path()).filter(|p| p.extension().is_some_and(|e| e == "yaml")).collect();
    files.sort();
    let mut list = String::from("[");
    for file in files {
        write!(list, "include_str!({:?}),", file.display().to_string())
            .expect("writing to a String cannot fail");
    }
    list.push(']');
    let out = std::env::var("OUT_DIR").expect("Cargo sets OUT_DIR");
    std::fs::write(Path::new(&out).join("lessons.rs"), list).expect("OUT_DIR is writable");
}
