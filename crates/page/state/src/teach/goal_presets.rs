//! The exercise editor's list of common goals, and the CEL that each writes.

use i18n::{Msg, T, msg, say};

/// A kind of goal in the list.
pub struct Preset {
    /// The value of its option.
    pub id: &'static str,
    /// The label of its option.
    pub label: Msg,
    /// What the teacher fills in.
    pub parameters: &'static [Parameter],
    /// Returns what the learner reads, for the parameters' values.
    pub text: fn(T, &[String]) -> String,
    /// Returns the expression for the parameters' values.
    pub cel: fn(&[String]) -> String,
    /// Whether that expression is a value for the learner to enter, and not a condition.
    pub is_value: bool,
    /// A variable that the step must remember for it.
    pub remember: Option<&'static str>,
}

/// A parameter of a [`Preset`].
pub struct Parameter {
    /// Its name in `data-parameter` attributes.
    pub name: &'static str,
    /// The label of its field.
    pub label: Msg,
    /// Its initial value.
    pub example: &'static str,
    /// The value and the label of each choice; empty for free text.
    pub choices: &'static [(&'static str, Msg)],
}

const fn text(name: &'static str, label: Msg, example: &'static str) -> Parameter {
    Parameter { name, label, example, choices: &[] }
}

const fn choice(name: &'static str, label: Msg, choices: &'static [(&'static str, Msg)]) -> Parameter {
    Parameter { name, label, example: choices[0].0, choices }
}

/// The HTTP statuses of a rejected write.
const STATUSES: [(&str, Msg); 5] = [
    ("", msg::EXERCISE_STATUS_ANY),
    ("422", msg::EXERCISE_STATUS_INVALID),
    ("409", msg::EXERCISE_STATUS_CONFLICT),
    ("403", msg::EXERCISE_STATUS_FORBIDDEN),
    ("404", msg::EXERCISE_STATUS_NOT_FOUND),
];

/// The fields of `key()` that a learner can be asked for.
const PROPERTIES: [(&str, Msg); 4] = [
    ("mod_revision", msg::EXERCISE_PROPERTY_MODIFIED),
    ("create_revision", msg::EXERCISE_PROPERTY_CREATED),
    ("version", msg::EXERCISE_PROPERTY_VERSION),
    ("text", msg::EXERCISE_PROPERTY_TEXT),
];

/// The list, in order.
pub const PRESETS: [Preset; 8] = [
    Preset {
        id: "key",
        label: msg::EXERCISE_PRESET_KEY,
        parameters: &[text("key", msg::EXERCISE_PARAMETER_KEY, "/registry/configmaps/default/demo")],
        text: |t, p| say!(t, msg::EXERCISE_PRESET_KEY_TEXT, key = p[0]),
        cel: |p| match p[0].starts_with("/registry/") {
            true => format!("readable({})", quote(&p[0])),
            false => format!("key({}) != null", quote(&p[0])),
        },
        is_value: false,
        remember: None,
    },
    Preset {
        id: "field",
        label: msg::EXERCISE_PRESET_FIELD,
        parameters: &[
            text("resource", msg::EXERCISE_PARAMETER_RESOURCE, "configmaps"),
            text("namespace", msg::EXERCISE_PARAMETER_NAMESPACE, "default"),
            text("name", msg::EXERCISE_PARAMETER_NAME, "demo"),
            text("field", msg::EXERCISE_PARAMETER_FIELD, "data.color"),
            text("value", msg::EXERCISE_PARAMETER_VALUE, "blue"),
        ],
        text: |t, p| say!(t, msg::EXERCISE_PRESET_FIELD_TEXT, field = p[3], name = p[2], value = p[4]),
        cel: |p| {
            let object = format!("object({}, {}, {})", quote(&p[0]), quote(&p[1]), quote(&p[2]));
            format!("{object} != null && string({object}{}) == {}", selector(&p[3]), quote(&p[4]))
        },
        is_value: false,
        remember: None,
    },
    Preset {
        id: "encrypted",
        label: msg::EXERCISE_PRESET_ENCRYPTED,
        parameters: &[
            text("key", msg::EXERCISE_PARAMETER_KEY, "/registry/secrets/default/demo"),
            text("provider", msg::EXERCISE_PARAMETER_PROVIDER, "aescbc"),
        ],
        text: |t, p| say!(t, msg::EXERCISE_PRESET_ENCRYPTED_TEXT, key = p[0], provider = p[1]),
        cel: |p| format!("readable({0}) && key({0}).provider == {1}", quote(&p[0]), quote(&p[1])),
        is_value: false,
        remember: None,
    },
    Preset {
        id: "rejected",
        label: msg::EXERCISE_PRESET_REJECTED,
        parameters: &[
            text("resource", msg::EXERCISE_PARAMETER_RESOURCE, "configmaps"),
            choice("status", msg::EXERCISE_PARAMETER_STATUS, &STATUSES),
        ],
        text: |t, p| match p[1].as_str() {
            "" => say!(t, msg::EXERCISE_PRESET_REJECTED_TEXT, resource = p[0]),
            code => say!(t, msg::EXERCISE_PRESET_REJECTED_WITH, code, resource = p[0]),
        },
        cel: |p| {
            let status = if p[1].is_empty() { ">= 400".into() } else { format!("== {}", p[1]) };
            format!(
                r#"new_requests.exists(r, r.resource == {} && r.verb != "GET" && r.code {status})"#,
                quote(&p[0])
            )
        },
        is_value: false,
        remember: None,
    },
    Preset {
        id: "value",
        label: msg::EXERCISE_PRESET_VALUE,
        parameters: &[
            text("key", msg::EXERCISE_PARAMETER_KEY, "/registry/configmaps/default/demo"),
            choice("property", msg::EXERCISE_PARAMETER_PROPERTY, &PROPERTIES),
        ],
        text: |t, p| match p[1].as_str() {
            "text" => say!(t, msg::EXERCISE_PRESET_VALUE_TEXT, key = p[0]),
            field => say!(t, msg::EXERCISE_PRESET_VALUE_FIELD, field, key = p[0]),
        },
        cel: |p| format!("key({}).{}", quote(&p[0]), p[1]),
        is_value: true,
        remember: None,
    },
    Preset {
        id: "cache",
        label: msg::EXERCISE_PRESET_CACHE,
        parameters: &[text("resource", msg::EXERCISE_PARAMETER_RESOURCE, "pods")],
        text: |t, p| say!(t, msg::EXERCISE_PRESET_CACHE_TEXT, resource = p[0]),
        cel: |p| {
            format!(
                r#"new_requests.exists(r, r.resource == {} && r.code == 200 && r.served_by == "cache")"#,
                quote(&p[0])
            )
        },
        is_value: false,
        remember: None,
    },
    Preset {
        id: "leader",
        label: msg::EXERCISE_PRESET_LEADER,
        parameters: &[],
        text: |t, _| t.s(msg::EXERCISE_PRESET_LEADER_TEXT).into(),
        cel: |_| r#"leader != "" && leader != was.leader"#.into(),
        is_value: false,
        remember: Some("leader"),
    },
    Preset {
        id: "cel",
        label: msg::EXERCISE_PRESET_CEL,
        parameters: &[text(
            "cel",
            msg::EXERCISE_PARAMETER_CEL,
            r#"keys("/registry/pods/default/").size() >= 2"#,
        )],
        text: |t, _| t.s(msg::EXERCISE_PRESET_CEL_TEXT).into(),
        cel: |p| p[0].clone(),
        is_value: false,
        remember: None,
    },
];

/// Returns a CEL string literal.
fn quote(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""))
}

/// Converts a field path such as `data.log-level` to CEL, in which only identifiers can follow a dot.
fn selector(path: &str) -> String {
    // The keys of these maps can contain dots, as `app.kubernetes.io/name` does.
    const MAPS: [&str; 6] = ["data", "binaryData", "labels", "annotations", "matchLabels", "nodeSelector"];
    let (mut out, mut rest, mut in_map) = (String::new(), path.trim_start_matches('.'), false);
    while !rest.is_empty() {
        let end = match rest.starts_with('[') {
            true => rest.find(']').map(|bracket| bracket + 1),
            false => rest.find(|c| c == '[' || c == '.' && !in_map),
        };
        let (name, after) = rest.split_at(end.unwrap_or(rest.len()));
        let is_identifier = name.starts_with(|c: char| c.is_ascii_alphabetic())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
        out += &match name {
            _ if name.starts_with('[') => name.to_owned(),
            _ if is_identifier => format!(".{name}"),
            _ => format!("[{}]", quote(name)),
        };
        (rest, in_map) = (after.trim_start_matches('.'), MAPS.contains(&name));
    }
    out
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_goal_about_an_object_needs_a_readable_one() {
        let cel = |index: usize, key: &str| (PRESETS[index].cel)(&[key.into(), "aescbc".into()]);
        assert_eq!(
            [cel(0, "/a"), cel(0, "/registry/a")],
            [r#"key("/a") != null"#, r#"readable("/registry/a")"#]
        );
        assert_eq!(cel(2, "/a"), r#"readable("/a") && key("/a").provider == "aescbc""#);
    }

    #[test]
    fn parameters_become_cel() {
        assert_eq!(quote(r#"a"b\"#), r#""a\"b\\""#);
        assert_eq!(selector("data.log-level"), r#".data["log-level"]"#);
        assert_eq!(selector(".spec.containers[0].image"), ".spec.containers[0].image");
        assert_eq!(
            selector("metadata.labels.app.kubernetes.io/name"),
            r#".metadata.labels["app.kubernetes.io/name"]"#
        );
        assert_eq!(selector(r#"spec["a.b"].c-d"#), r#".spec["a.b"]["c-d"]"#);
    }
}
