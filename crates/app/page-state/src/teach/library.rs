//! The teacher's copies of exercises, which the browser keeps for grading.

use protocol::teach::{exercise_id, exercises};

/// Puts the exercises of an assignment first. Earlier versions stay, because learners may have worked on them.
pub fn add(library: &mut Vec<String>, assignment: &str) {
    let new: Vec<_> =
        exercises(assignment).into_iter().map(|(_, text)| format!("{}\n", text.trim_end())).collect();
    library.retain(|text| !new.contains(text));
    library.splice(..0, new);
}

/// Returns the ID of each copy, and whether a later one has the same.
pub fn list(library: &[String]) -> Vec<(&str, bool)> {
    let ids: Vec<_> = library.iter().map(|text| exercise_id(text)).collect();
    ids.iter().enumerate().map(|(i, id)| (id.unwrap_or("…"), id.is_some() && ids[..i].contains(id))).collect()
}

#[cfg(test)]
mod tests {
    #[test]
    fn an_earlier_version_stays_and_a_repeated_one_is_listed_once() {
        let mut library = Vec::new();
        for assignment in ["id: a\n---\nid: b", "id: b\n---\nid: a\nminutes: 5"] {
            super::add(&mut library, assignment);
        }
        assert_eq!(super::list(&library), [("b", false), ("a", false), ("a", true)]);
    }
}
