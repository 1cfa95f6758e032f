//! `cargo xtask lesson new NAME`: creates a lesson from the template.

use crate::sh::{self, Result, root};

#[derive(clap::Subcommand)]
pub enum Command {
    /// Create a lesson file in static/lessons
    New {
        /// The lesson's ID, in kebab-case
        name: String,
    },
}

/// Writes `static/lessons/NN-NAME.yaml` with the next free number and prints its path.
pub fn create(name: &str) -> Result {
    if name.is_empty() || !name.chars().all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || c == '-') {
        return Err(format!("the lesson name {name:?} is not kebab-case"));
    }
    let dir = root().join("static/lessons");
    let mut last = 0;
    for (number, rest) in sh::file_names(&dir).iter().filter_map(|file| file.split_once('-')) {
        if rest.strip_suffix(".yaml") == Some(name) {
            return Err(format!("static/lessons/{number}-{rest} already exists"));
        }
        last = number.parse::<u32>().unwrap_or(0).max(last);
    }
    let file = dir.join(format!("{:02}-{name}.yaml", last + 1));
    let template = sh::read_text(&root().join("crates/app/lesson/new.yaml"))?;
    sh::write(&file, template.replace("id: NAME", &format!("id: {name}")))?;
    println!("{}", file.display());
    Ok(())
}
