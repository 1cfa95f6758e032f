//! The teacher's copies of exercises, which the browser keeps for grading.

use protocol::teach::{exercise_id, exercises};

/// A change to the copies.
#[derive(Clone, Debug, PartialEq)]
pub enum LibraryChange {
    /// Puts the exercises of an assignment first. Earlier versions stay, because learners may have worked on them.
    Add(String),
    /// Removes the copy with this text.
    Remove(String),
}

impl LibraryChange {
    /// Applies it.
    pub fn apply(self, library: &mut Vec<String>) {
        match self {
            LibraryChange::Add(assignment) => {
                let new: Vec<_> = exercises(&assignment)
                    .into_iter()
                    .map(|(_, text)| format!("{}\n", text.trim_end()))
                    .collect();
                library.retain(|text| !new.contains(text));
                library.splice(..0, new);
            }
            LibraryChange::Remove(text) => library.retain(|other| *other != text),
        }
    }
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
            super::LibraryChange::Add(assignment.into()).apply(&mut library);
        }
        assert_eq!(super::list(&library), [("b", false), ("a", false), ("a", true)]);
    }
}
