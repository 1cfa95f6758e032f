//! The names that the exercise editor gives to new drafts, files and variables.

use i18n::{Msg, msg};

/// Returns `id`, or the first of `id-2`, `id-3` and so on that is not taken.
pub fn unused_id(id: &str, taken: &[String]) -> String {
    let numbered = (2..).map(|n| format!("{id}-{n}"));
    std::iter::once(id.to_owned())
        .chain(numbered)
        .find(|id| !taken.contains(id))
        .expect("there are more numbers than IDs")
}

/// Returns the name of an exercise's file.
pub fn file_name(id: &str, suffix: &str) -> String {
    format!("{}{suffix}.yaml", if id.is_empty() { "exercise" } else { id })
}

/// The declaration of a variable, as it is added to a draft.
#[derive(serde::Serialize)]
pub struct NewVariable {
    name: String,
    /// `name`, `password` or `choice`.
    kind: &'static str,
    default: &'static str,
    #[serde(skip_serializing_if = "<[_]>::is_empty")]
    choices: &'static [&'static str],
}

impl NewVariable {
    /// Returns one of each kind, with a name that is not `taken`, after the label of the button that adds it.
    pub fn examples(taken: &[String]) -> [(Msg, NewVariable); 3] {
        let new = |name, kind, default, choices| NewVariable {
            name: unused_id(name, taken),
            kind,
            default,
            choices,
        };
        [
            (msg::VARIABLE_ADD_NAME, new("name", "name", "demo", &[])),
            (msg::VARIABLE_ADD_PASSWORD, new("password", "password", "s3cret", &[])),
            (msg::VARIABLE_ADD_CHOICE, new("member", "choice", "m3", &["m1", "m2", "m3"])),
        ]
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_copy_gets_an_unused_id() {
        let taken = ["apply".to_owned(), "apply-2".to_owned()];
        assert_eq!(["apply", "bytes"].map(|id| super::unused_id(id, &taken)), ["apply-3", "bytes"]);
    }
}
