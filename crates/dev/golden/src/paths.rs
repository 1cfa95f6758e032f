//! Fails a script during which the code used a string path that names no field of the object's type.

use apimachinery::path_check::UnknownPaths;

const FILE: &str = "generic-paths.txt";

/// Returns an error that lists the paths which `generic-paths.txt` does not allow.
pub fn check(unknown: &UnknownPaths) -> Result<(), String> {
    let allowed = std::fs::read_to_string(crate::folder().join(FILE)).map_err(|e| format!("{FILE}: {e}"))?;
    let patterns: Vec<&str> = allowed.lines().filter(|line| !line.starts_with('#')).collect();
    let wrong: Vec<String> = unknown
        .iter()
        .map(|(ty, path)| format!("{ty} {path}"))
        .filter(|line| !patterns.iter().any(|pattern| crate::glob(pattern.as_bytes(), line.as_bytes())))
        .collect();
    if wrong.is_empty() { Ok(()) } else { Err(format!("no such field (see {FILE}): {}", wrong.join(", "))) }
}
