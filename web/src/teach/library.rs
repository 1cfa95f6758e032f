//! The teacher's copies of exercises, which this browser keeps for grading.

use protocol::teach::exercises;

use crate::host;

const KEY: &str = "teach.library";
/// The oldest exercises are forgotten beyond this many bytes, because browsers limit local storage.
const MAX_SIZE: usize = 1 << 20;

/// Returns the exercises, newest first.
pub fn all() -> Vec<String> {
    exercises(&host::pref(KEY).unwrap_or_default()).into_iter().map(|(_, text)| text.to_owned()).collect()
}

/// Adds the exercises of an assignment. Earlier versions are kept, because learners may have worked on them.
pub fn remember(assignment: &str) {
    let mut list: Vec<String> =
        exercises(assignment).into_iter().map(|(_, text)| format!("{}\n", text.trim_end())).collect();
    let earlier: Vec<String> = all().into_iter().filter(|text| !list.contains(text)).collect();
    let mut size: usize = list.iter().map(String::len).sum();
    list.extend(earlier.into_iter().take_while(|text| {
        size += text.len();
        size <= MAX_SIZE
    }));
    host::set_pref(KEY, &list.join("---\n"));
}
