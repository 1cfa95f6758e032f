//! Completes field names and values in a manifest from the schema.
//!
//! A manifest being edited is rarely valid YAML, so the cursor's path is inferred from indentation.

use apimachinery::catalog::{self, Gvk};
use apimachinery::schema::{Field, Kind, Type, schema};
use protocol::view::Suggestion;

struct Line<'a> {
    indent: usize,
    key: &'a str,
    /// Columns of the list item dashes on this line.
    dashes: Vec<usize>,
}

fn line(text: &str) -> Option<Line<'_>> {
    let mut indent = text.len() - text.trim_start_matches(' ').len();
    let mut rest = &text[indent..];
    let mut dashes = Vec::new();
    while let Some(after) = rest.strip_prefix('-').filter(|a| a.is_empty() || a.starts_with(' ')) {
        dashes.push(indent);
        let trimmed = after.trim_start_matches(' ');
        indent += 1 + (after.len() - trimmed.len());
        rest = trimmed;
    }
    if (rest.is_empty() || rest.starts_with('#')) && dashes.is_empty() {
        return None;
    }
    let key = rest.split(':').next().unwrap_or_default().trim_matches(['"', '\'']);
    Some(Line { indent, key, dashes })
}

/// Returns the path from the document root to a line. `None` represents a list item.
fn parents<'a>(above: &[&'a str], indent: usize, dashes: &[usize]) -> Vec<Option<&'a str>> {
    let mut out: Vec<Option<&str>> = Vec::new();
    let mut limit = indent;
    let mut open: Vec<usize> = dashes.to_vec();
    for text in above.iter().rev() {
        while let Some(d) = open.pop() {
            out.push(None);
            limit = d;
        }
        let Some(l) = line(text) else { continue };
        // A dash can be in the same column as the list's key.
        let is_parent =
            l.indent < limit || (l.indent == limit && out.last() == Some(&None) && l.dashes.is_empty());
        if is_parent {
            out.push(Some(l.key));
            limit = l.indent;
            open.clone_from(&l.dashes);
        } else if let Some(d) = l.dashes.iter().find(|d| **d < limit) {
            // The list item started on a sibling's line.
            out.push(None);
            limit = *d;
        }
    }
    open.iter().for_each(|_| out.push(None));
    out.reverse();
    out
}

fn walk(root: &'static Type, path: &[Option<&str>]) -> Option<&'static Type> {
    let struct_of = |k: &Kind| match k {
        Kind::Struct(id) => Some(schema().ty(*id)),
        _ => None,
    };
    let (mut at, mut kind): (Option<&'static Type>, Option<&'static Kind>) = (Some(root), None);
    for step in path {
        let next: &'static Kind = match step {
            Some(key) => match (at, kind) {
                (Some(t), _) => &t.field(key)?.kind,
                (None, Some(Kind::Map(e))) => e,
                _ => return None,
            },
            None => kind?.elem()?,
        };
        kind = Some(next);
        at = struct_of(next);
    }
    at
}

fn detail(f: &Field) -> String {
    f.go_type.to_owned()
}

/// Returns the start offset of the word at byte `at`, and its completions.
pub fn suggest(text: &str, at: usize) -> (usize, Vec<Suggestion>) {
    let mut at = at.min(text.len());
    while !text.is_char_boundary(at) {
        at -= 1;
    }
    let start = text[..at].rfind('\n').map_or(0, |i| i + 1);
    let before = &text[start..at];
    let document = text[..start].rfind("\n---").map_or(0, |i| i + 4);
    let end = text[at..].find("\n---").map_or(text.len(), |i| at + i);
    let top = |key: &str| {
        let find = |l: &'_ str| {
            Some(l.strip_prefix(key)?.strip_prefix(':')?.trim().trim_matches(['"', '\'']).to_owned())
        };
        text[document..end].lines().find_map(find).unwrap_or_default()
    };
    let gvk = Gvk::from_api_version(&top("apiVersion"), &top("kind"));
    let fresh = line(before).unwrap_or(Line { indent: before.len(), key: "", dashes: Vec::new() });
    let word = before.len() - fresh.key.len().min(before.len());
    let from = start + word;
    let entry = |text: String, detail: String| Suggestion { text, detail };

    // The cursor is in a value.
    if let Some((key, typed)) = before.split_once(": ") {
        let prefix = typed.trim_start();
        let from = at - prefix.len();
        let fitting = |all: Vec<String>| {
            let mut all: Vec<String> = all.into_iter().filter(|v| v.starts_with(prefix)).collect();
            all.sort_unstable();
            all.dedup();
            all.into_iter().map(|v| entry(v, String::new())).collect::<Vec<_>>()
        };
        let wanted = top("apiVersion");
        return match key {
            "kind" => {
                let all = catalog::all().iter().filter(|r| wanted.is_empty() || r.api_version() == wanted);
                (from, fitting(all.map(|r| r.kind.clone()).collect()))
            }
            "apiVersion" => (from, fitting(catalog::all().iter().map(|r| r.api_version()).collect())),
            _ => {
                let above: Vec<&str> = text[document..start].lines().collect();
                let ty = schema().kind(&gvk.group, &gvk.version, &gvk.kind);
                let parent = ty.and_then(|t| walk(t, &parents(&above, fresh.indent, &fresh.dashes)));
                match parent.and_then(|t| t.field(fresh.key)) {
                    Some(f) if f.kind == Kind::Bool => (from, fitting(vec!["false".into(), "true".into()])),
                    Some(f) => (from, fitting(f.enum_values.iter().map(|v| (*v).to_owned()).collect())),
                    None => (at, Vec::new()),
                }
            }
        };
    }
    if before.contains(':') {
        return (at, Vec::new());
    }
    let above: Vec<&str> = text[document..start].lines().collect();
    let path = parents(&above, fresh.indent, &fresh.dashes);
    let Some(ty) = schema().kind(&gvk.group, &gvk.version, &gvk.kind) else {
        let heads = ["apiVersion", "kind", "metadata"]
            .into_iter()
            .filter(|h| path.is_empty() && h.starts_with(fresh.key));
        return (from, heads.map(|h| entry(format!("{h}:"), String::new())).collect());
    };
    let Some(ty) = walk(ty, &path) else { return (from, Vec::new()) };
    let list = ty.fields.iter().filter(|f| f.name.starts_with(fresh.key));
    (from, list.map(|f| entry(format!("{}:", f.name), detail(f))).collect())
}

#[cfg(test)]
mod tests {
    use super::suggest;

    fn names(text: &str) -> Vec<String> {
        let at = text.find('|').expect("a cursor");
        let (_, list) = suggest(&text.replace('|', ""), at);
        list.into_iter().map(|s| s.text).collect()
    }

    #[test]
    fn fields_of_the_enclosing_struct() {
        let pod =
            "apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\nspec:\n  containers:\n  - name: a\n    ima|";
        assert_eq!(names(pod), ["image:", "imagePullPolicy:"]);
        assert_eq!(
            names("apiVersion: v1\nkind: Pod\nspec:\n  containers:\n  - ima|"),
            ["image:", "imagePullPolicy:"]
        );
        assert_eq!(
            names("apiVersion: v1\nkind: Pod\nspec:\n  containers:\n    - ports:\n        - hostP|"),
            ["hostPort:"]
        );
        assert_eq!(names("apiVersion: v1\nkind: Pod\nspec:\n  restartP|"), ["restartPolicy:"]);
        assert_eq!(
            names("apiVersion: apps/v1\nkind: Deployment\nspec:\n  template:\n    spec:\n      nodeN|"),
            ["nodeName:"]
        );
    }

    #[test]
    fn values_of_the_kind_and_of_enumerations() {
        assert_eq!(names("apiVersion: apps/v1\nkind: Rep|"), ["ReplicaSet"]);
        assert_eq!(names("apiVersion: apps/|"), ["apps/v1"]);
        let policy = "apiVersion: v1\nkind: Pod\nspec:\n  restartPolicy: |";
        assert_eq!(names(policy), ["Always", "Never", "OnFailure"]);
        assert_eq!(names("api|"), ["apiVersion:"]);
    }

    #[test]
    fn malformed_text_does_not_panic() {
        let text = "apiVersion: v1\nkind: Pod\nspec:\n- - -\n   é: [\n---\n\t{";
        for at in 0..text.len() + 3 {
            suggest(text, at);
        }
    }
}
