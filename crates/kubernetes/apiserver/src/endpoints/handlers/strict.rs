//! The `fieldValidation` parameter: finds duplicate fields in bodies that are decoded without a type, and turns
//! violations into an error or into warnings.

use apimachinery::codec::json::{DecodeError, FieldValidation};
use apimachinery::json::{Node, NodeKind, parse_node};
use apimachinery::patch::PatchType;
use gocompat::strconv::quote;

/// `sigs.k8s.io/json` reports no more violations than this.
const MAX_VIOLATIONS: usize = 100;

/// Returns the warnings for `violations` (`addStrictDecodingWarnings`).
///
/// # Errors
/// Fails if there is a violation and validation is strict.
pub(super) fn enforce(
    validation: FieldValidation,
    violations: Vec<String>,
) -> Result<Vec<String>, DecodeError> {
    match validation {
        FieldValidation::Strict if !violations.is_empty() => Err(DecodeError::Strict(violations)),
        FieldValidation::Warn => {
            let lines = violations
                .iter()
                .flat_map(|text| text.trim_start_matches("yaml: unmarshal errors:\n").lines());
            Ok(lines.map(|line| line.trim().to_owned()).collect())
        }
        _ => Ok(Vec::new()),
    }
}

/// Returns the duplicate keys of a well-formed YAML body, as at most one violation.
pub(super) fn in_yaml(body: &[u8]) -> Vec<String> {
    apimachinery::yaml::to_json_strict(body).err().iter().map(ToString::to_string).collect()
}

/// Returns the duplicate fields of a JSON body.
pub(super) fn in_json(body: &[u8]) -> Vec<String> {
    scan(body, None)
}

/// Returns the duplicate fields of a patch, and the unknown fields of a JSON patch's operations.
pub(super) fn in_patch(body: &[u8], kind: PatchType) -> Vec<String> {
    if kind != PatchType::Json {
        return in_json(body);
    }
    scan(body, Some(&["op", "path", "from", "value"]))
        .iter()
        .map(|text| format!("json patch {text}"))
        .collect()
}

/// `known` restricts the fields of the outermost objects.
fn scan(body: &[u8], known: Option<&[&str]>) -> Vec<String> {
    let mut found = Vec::new();
    if let Ok(node) = parse_node(body) {
        scan_node(&node, known, &mut String::new(), &mut found);
    }
    found
}

fn scan_node(node: &Node, known: Option<&[&str]>, path: &mut String, found: &mut Vec<String>) {
    let parent = path.len();
    match &node.kind {
        NodeKind::Arr(items) => {
            for (i, item) in items.iter().enumerate() {
                path.push_str(&format!("[{i}]"));
                scan_node(item, known, path, found);
                path.truncate(parent);
            }
        }
        NodeKind::Obj(members) => {
            let mut seen = std::collections::BTreeSet::new();
            for (name, _, value) in members {
                path.extend([if parent == 0 { "" } else { "." }, name]);
                if known.is_some_and(|known| !known.contains(&name.as_str())) {
                    report("unknown", path, found);
                } else {
                    if !seen.insert(name.as_str()) {
                        report("duplicate", path, found);
                    }
                    scan_node(value, None, path, found);
                }
                path.truncate(parent);
            }
        }
        _ => {}
    }
}

fn report(problem: &str, path: &str, found: &mut Vec<String>) {
    if found.len() < MAX_VIOLATIONS {
        let text = format!("{problem} field {}", quote(path));
        if !found.contains(&text) {
            found.push(text);
        }
    }
}
