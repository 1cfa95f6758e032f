//! Finds and loads the recorded scripts.

use crate::script;
use std::path::PathBuf;

/// The folder `tests/golden` of this repository.
pub fn folder() -> PathBuf {
    PathBuf::from(env!("CARGO_MANIFEST_DIR")).join("../../../tests/golden")
}

/// Returns the sorted names (`world/name`) of the scripts that match a pattern, or all if there is none.
///
/// # Errors
/// The folder cannot be read.
pub fn names(patterns: &[String]) -> Result<Vec<String>, String> {
    let mut names = Vec::new();
    for world in ["etcd", "kube"] {
        let dir = folder().join(world);
        let entries = std::fs::read_dir(&dir).map_err(|e| format!("{}: {e}", dir.display()))?;
        for entry in entries {
            let file = entry.map_err(|e| format!("{}: {e}", dir.display()))?.file_name();
            let Some(stem) = file.to_str().and_then(|f| f.strip_suffix(".golden")) else { continue };
            let name = format!("{world}/{stem}");
            let chosen =
                |p: &String| glob(p.as_bytes(), name.as_bytes()) || glob(p.as_bytes(), stem.as_bytes());
            if patterns.is_empty() || patterns.iter().any(chosen) {
                names.push(name);
            }
        }
    }
    names.sort();
    Ok(names)
}

/// Whether a pattern of `*`, `?` and plain bytes matches the whole text.
pub fn glob(pattern: &[u8], text: &[u8]) -> bool {
    let (mut p, mut t) = (0, 0);
    let mut retry: Option<(usize, usize)> = None;
    while t < text.len() {
        match pattern.get(p) {
            Some(b'*') => {
                retry = Some((p + 1, t));
                p += 1;
            }
            Some(&c) if c == b'?' || c == text[t] => {
                p += 1;
                t += 1;
            }
            _ => match retry {
                Some((after, from)) => {
                    retry = Some((after, from + 1));
                    p = after;
                    t = from + 1;
                }
                None => return false,
            },
        }
    }
    pattern[p..].iter().all(|c| *c == b'*')
}

/// Loads a script by its name.
///
/// # Errors
/// The file cannot be read or is not a script.
pub(crate) fn load(name: &str) -> Result<script::Script, String> {
    let path = folder().join(format!("{name}.golden"));
    let text = std::fs::read_to_string(&path).map_err(|e| format!("{}: {e}", path.display()))?;
    script::parse(&text).map_err(|e| format!("{}: {e}", path.display()))
}
