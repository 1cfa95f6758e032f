//! The exercise editor's list of common goals, and the CEL that each writes.

use std::collections::BTreeSet;

use i18n::{Msg, T, msg, say};
use protocol::query::{KeyName, NewestKeysQuery};

/// The number of the preview's keys and objects that a field offers.
const OFFERED_KEYS: u16 = 500;

/// A kind of goal in the list.
pub struct Preset {
    /// The value of its option, and the `kind` in a goal's `form`.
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
    /// Its name in a goal's `form`.
    pub name: &'static str,
    /// The label of its field.
    pub label: Msg,
    /// What its field offers.
    pub offer: Offer,
    /// Its value in a new goal.
    pub initial: &'static str,
    /// Whether the goal has no expression without it.
    pub is_required: bool,
}

/// What the field of a [`Parameter`] offers.
#[derive(Clone, Copy, PartialEq)]
pub enum Offer {
    /// Free text, with this example.
    Example(&'static str),
    /// Only these values, each with its label.
    Choices(&'static [(&'static str, Msg)]),
    /// Free text, with the keys of the preview's cluster.
    Keys,
    /// Likewise, with the resources that have objects.
    Resources,
    /// Likewise, with the namespaces that have objects.
    Namespaces,
    /// Likewise, with the names of the objects.
    Names,
}

const fn required(name: &'static str, label: Msg, offer: Offer) -> Parameter {
    Parameter { name, label, offer, initial: "", is_required: true }
}

const fn optional(name: &'static str, label: Msg, offer: Offer) -> Parameter {
    Parameter { is_required: false, ..required(name, label, offer) }
}

const fn choice(name: &'static str, label: Msg, choices: &'static [(&'static str, Msg)]) -> Parameter {
    Parameter { initial: choices[0].0, ..optional(name, label, Offer::Choices(choices)) }
}

const KEY: Parameter = required("key", msg::EXERCISE_PARAMETER_KEY, Offer::Keys);
const RESOURCE: Parameter = required("resource", msg::EXERCISE_PARAMETER_RESOURCE, Offer::Resources);

/// A preset that has been filled in.
#[derive(Clone)]
pub struct GoalForm {
    /// The kind of goal.
    pub preset: &'static Preset,
    /// The value of each of its parameters, as it was typed.
    pub values: Vec<String>,
}

impl PartialEq for GoalForm {
    fn eq(&self, other: &GoalForm) -> bool {
        (self.preset.id, &self.values) == (other.preset.id, &other.values)
    }
}

impl GoalForm {
    /// Returns the name of the goal's field that has the expression.
    pub fn field(&self) -> &'static str {
        if self.preset.is_value { "enter" } else { "cel" }
    }

    /// Returns the goal's expression, which is empty until the required fields are filled in.
    pub fn expression(&self) -> String {
        self.complete().map(|values| (self.preset.cel)(&values)).unwrap_or_default()
    }

    /// Returns what the learner reads, which is empty for as long.
    pub fn text(&self, t: T) -> String {
        let Some(values) = self.complete() else { return String::new() };
        (self.preset.text)(t, &values.into_iter().map(verbatim).collect::<Vec<_>>())
    }

    fn complete(&self) -> Option<Vec<String>> {
        let value = |(parameter, value): (&Parameter, &String)| {
            Some(value.trim().to_owned()).filter(|value| !(parameter.is_required && value.is_empty()))
        };
        self.preset.parameters.iter().zip(&self.values).map(value).collect()
    }

    fn typed(&self, offer: Offer) -> &str {
        let index = self.preset.parameters.iter().position(|parameter| parameter.offer == offer);
        index.map_or("", |index| self.values[index].trim())
    }

    /// Returns the query for the preview's keys that a field offers, if it offers any. Namespaces and names are those
    /// of the form's resource.
    pub fn query(&self, offer: Offer) -> Option<NewestKeysQuery> {
        let resource = match offer {
            Offer::Example(_) | Offer::Choices(_) => return None,
            Offer::Keys | Offer::Resources => "",
            Offer::Namespaces | Offer::Names => self.typed(Offer::Resources),
        };
        Some(NewestKeysQuery {
            count: OFFERED_KEYS,
            resource: (!resource.is_empty()).then(|| resource.into()),
        })
    }

    /// Returns what a field offers of the result of its [query](Self::query). Names are those in the form's namespace.
    pub fn suggestions<'a>(&self, offer: Offer, keys: &'a [KeyName]) -> Vec<&'a str> {
        let namespace = self.typed(Offer::Namespaces);
        let objects = keys.iter().filter_map(|key| key.object.as_ref());
        let all: Vec<&str> = match offer {
            Offer::Example(_) | Offer::Choices(_) => Vec::new(),
            Offer::Keys => keys.iter().map(|key| key.key.as_str()).collect(),
            Offer::Resources => objects.map(|object| object.resource.as_str()).collect(),
            Offer::Namespaces => objects.map(|object| object.namespace.as_str()).collect(),
            Offer::Names => objects
                .filter(|object| object.namespace.is_empty() || object.namespace == namespace)
                .map(|object| object.name.as_str())
                .collect(),
        };
        let mut seen = BTreeSet::from([""]);
        all.into_iter().filter(|value| seen.insert(*value)).collect()
    }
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
pub static PRESETS: [Preset; 7] = [
    Preset {
        id: "key",
        label: msg::EXERCISE_PRESET_KEY,
        parameters: &[KEY],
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
            RESOURCE,
            Parameter {
                initial: "default",
                ..optional("namespace", msg::EXERCISE_PARAMETER_NAMESPACE, Offer::Namespaces)
            },
            required("name", msg::EXERCISE_PARAMETER_NAME, Offer::Names),
            required("field", msg::EXERCISE_PARAMETER_FIELD, Offer::Example("data.color")),
            required("value", msg::EXERCISE_PARAMETER_VALUE, Offer::Example("blue")),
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
        parameters: &[KEY, required("provider", msg::EXERCISE_PARAMETER_PROVIDER, Offer::Example("aescbc"))],
        text: |t, p| say!(t, msg::EXERCISE_PRESET_ENCRYPTED_TEXT, key = p[0], provider = p[1]),
        cel: |p| format!("readable({0}) && key({0}).provider == {1}", quote(&p[0]), quote(&p[1])),
        is_value: false,
        remember: None,
    },
    Preset {
        id: "rejected",
        label: msg::EXERCISE_PRESET_REJECTED,
        parameters: &[RESOURCE, choice("status", msg::EXERCISE_PARAMETER_STATUS, &STATUSES)],
        text: |t, p| match p[1].as_str() {
            "" => say!(t, msg::EXERCISE_PRESET_REJECTED_TEXT, resource = p[0]),
            code => say!(t, msg::EXERCISE_PRESET_REJECTED_WITH, code, resource = p[0]),
        },
        cel: |p| {
            let status = if p[1].is_empty() { ">= 400".into() } else { format!("== {}", p[1]) };
            format!(
                r#"new_requests.exists(r, r.resource == resource({}) && r.verb != "GET" && r.code {status})"#,
                quote(&p[0])
            )
        },
        is_value: false,
        remember: None,
    },
    Preset {
        id: "value",
        label: msg::EXERCISE_PRESET_VALUE,
        parameters: &[KEY, choice("property", msg::EXERCISE_PARAMETER_PROPERTY, &PROPERTIES)],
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
        parameters: &[RESOURCE],
        text: |t, p| say!(t, msg::EXERCISE_PRESET_CACHE_TEXT, resource = p[0]),
        cel: |p| {
            format!(
                r#"new_requests.exists(r, r.resource == resource({}) && r.code == 200 && r.served_by == "cache")"#,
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
];

/// Returns a CEL string literal.
fn quote(text: &str) -> String {
    format!("\"{}\"", text.replace('\\', r"\\").replace('"', "\\\""))
}

/// Returns the markup that shows a value between backticks. Markup has no escapes, so a value with a backtick, or with
/// what would start a placeholder, becomes a placeholder itself.
fn verbatim(value: String) -> String {
    let has_placeholder = value.split('{').skip(1).any(|rest| rest.starts_with(char::is_alphabetic));
    if has_placeholder || value.contains('`') { format!("{{string({})}}", quote(&value)) } else { value }
}

/// Converts a field path such as `data.log-level` to CEL, in which only identifiers can follow a dot. The path can also
/// be written as kubectl's JSONPath, and an index as `containers.0`.
fn selector(path: &str) -> String {
    // The keys of these maps can contain dots, as `app.kubernetes.io/name` does.
    const MAPS: [&str; 6] = ["data", "binaryData", "labels", "annotations", "matchLabels", "nodeSelector"];
    let path = path.trim_matches(['\'', '{', '}']).trim_start_matches(['$', '.']);
    let (mut out, mut rest, mut in_map) = (String::new(), path, false);
    while !rest.is_empty() {
        let ends_name =
            |&(at, c): &(usize, char)| c == '[' || c == '.' && !in_map && !rest[..at].ends_with('\\');
        let end = match rest.starts_with('[') {
            true => rest.find(']').map(|bracket| bracket + 1),
            false => rest.char_indices().find(ends_name).map(|(at, _)| at),
        };
        let (name, after) = rest.split_at(end.unwrap_or(rest.len()));
        let name = &*name.replace(r"\.", ".");
        let is_identifier = name.starts_with(|c: char| c.is_ascii_alphabetic())
            && name.chars().all(|c| c.is_ascii_alphanumeric() || c == '_');
        out += &match name {
            _ if name.starts_with('[') => name.to_owned(),
            _ if is_identifier => format!(".{name}"),
            _ if !in_map && name.parse::<u32>().is_ok() => format!("[{name}]"),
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
    fn a_form_offers_the_objects_that_fit_its_other_fields() {
        let keys = [
            ("secrets", "shop", "db"),
            ("pods", "shop", "web"),
            ("pods", "default", "a"),
            ("nodes", "", "n"),
        ]
        .map(|(resource, namespace, name)| KeyName {
            key: String::new(),
            object: Some(protocol::query::ObjectName {
                resource: resource.into(),
                namespace: namespace.into(),
                name: name.into(),
            }),
        });
        let form =
            GoalForm { preset: &PRESETS[1], values: ["po", "shop", "", "", ""].map(String::from).into() };
        assert_eq!(form.suggestions(Offer::Resources, &keys), ["secrets", "pods", "nodes"]);
        assert_eq!(form.suggestions(Offer::Namespaces, &keys), ["shop", "default"]);
        assert_eq!(form.suggestions(Offer::Names, &keys), ["db", "web", "n"]);
        let resources = [Offer::Resources, Offer::Names].map(|offer| form.query(offer).unwrap().resource);
        assert_eq!(resources, [None, Some("po".into())]);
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
        assert_eq!(["{.data.color}", "'{$.data.color}'", ".data.color"].map(selector), [".data.color"; 3]);
        assert_eq!(selector(r"data.app\.properties"), r#".data["app.properties"]"#);
        assert_eq!(selector(r"spec.a\.b.c"), r#".spec["a.b"].c"#);
        assert_eq!(["containers.0.image", "data.0"].map(selector), [".containers[0].image", r#".data["0"]"#]);
    }
}
