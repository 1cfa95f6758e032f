//! Reads the teacher's copies of exercises, which `--lessons` names.

use super::files;
use crate::zip::is_metadata;
use lesson::Lesson;
use protocol::teach::exercises;
use std::path::Path;

/// Returns the exercises in a file, or in the YAML files of a directory without its subdirectories.
///
/// # Errors
/// If there are none, one is invalid, or one is among the `results`, where a learner could have put it.
pub fn read(path: &Path, results: &Path) -> Result<Vec<String>, String> {
    let results = results.canonicalize().map_err(|e| at(results, e))?;
    check_outside(path, &results)?;
    let paths = match path.is_dir() {
        true => files::list(path).map_err(|e| at(path, e))?.into_iter().filter(|p| is_yaml(p)).collect(),
        false => vec![path.to_owned()],
    };
    let mut all = Vec::new();
    for path in &paths {
        check_outside(path, &results)?;
        let text = std::fs::read_to_string(path).map_err(|e| at(path, e))?;
        for (lines_before, exercise) in exercises(text.trim_start_matches('\u{feff}')) {
            if let Err(mut problems) = Lesson::parse(exercise) {
                problems[0].line += lines_before as u32;
                return Err(at(path, &problems[0]));
            }
            all.push(exercise.to_owned());
        }
    }
    if all.is_empty() { Err(at(path, "no exercises found")) } else { Ok(all) }
}

fn is_yaml(path: &Path) -> bool {
    let name = path.file_name().unwrap_or_default().to_string_lossy();
    (name.ends_with(".yaml") || name.ends_with(".yml")) && !is_metadata(&name) && !path.is_dir()
}

fn check_outside(path: &Path, results: &Path) -> Result<(), String> {
    if path.canonicalize().map_err(|e| at(path, e))?.starts_with(results) {
        return Err(at(
            path,
            "--lessons must be outside the results, or a learner's file could become the marking scheme",
        ));
    }
    Ok(())
}

fn at(path: &Path, error: impl std::fmt::Display) -> String {
    format!("{}: {error}", path.display())
}
