//! `cargo xtask lesson new NAME`: begins a lesson's file.

use crate::sh::{Result, root};
use std::fs;

/// Writes `static/lessons/N-NAME.yaml`, a small lesson that holds and says how to go on.
pub fn lesson(args: &[String]) -> Result {
    let [command, name] = args else { return Err("usage: cargo xtask lesson new NAME".into()) };
    let kebab = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-';
    if command != "new" || name.is_empty() || !name.chars().all(kebab) {
        return Err("usage: cargo xtask lesson new NAME (kebab-case)".into());
    }
    let folder = root().join("static/lessons");
    let names: Vec<String> = fs::read_dir(&folder)
        .into_iter()
        .flatten()
        .flatten()
        .map(|e| e.file_name().to_string_lossy().into_owned())
        .collect();
    if let Some(there) =
        names.iter().find(|n| n.split_once('-').is_some_and(|n| n.1 == format!("{name}.yaml")))
    {
        return Err(format!("static/lessons/{there} is there already"));
    }
    let number = |n: &String| n.split_once('-')?.0.parse::<u32>().ok();
    let next = names.iter().filter_map(number).max().unwrap_or(0) + 1;
    let file = folder.join(format!("{next}-{name}.yaml"));
    let template = root().join("crates/app/lesson/new.yaml");
    let text = fs::read_to_string(&template).map_err(|e| format!("{}: {e}", template.display()))?;
    fs::create_dir_all(&folder).map_err(|e| format!("{}: {e}", folder.display()))?;
    fs::write(&file, text.replace("id: NAME", &format!("id: {name}")))
        .map_err(|e| format!("{}: {e}", file.display()))?;
    println!("{}", file.display());
    Ok(())
}
