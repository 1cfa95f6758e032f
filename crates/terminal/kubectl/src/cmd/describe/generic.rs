//! The fallback describer, which prints every field with a readable title.

use super::Describer;
use super::prefix_writer::{PrefixWriter, put};
use crate::errors::KubectlError;
use apimachinery::json::{Json, Map};
use apimachinery::jsonpath::go_print;

const HEADER_FIELDS: [&str; 5] = ["managedFields", "name", "namespace", "labels", "annotations"];
const MAX_DEPTH: usize = 200;

pub(crate) async fn generic(a: &Describer<'_>) -> Result<String, KubectlError> {
    let o = a.call.get_plain(a.info).await?;
    let events = a.events(&o).await;
    let mut w = PrefixWriter::default();
    w.head(&o);
    if let Some(fields) = o.as_obj() {
        content(&mut w, 0, fields, false);
    }
    a.put_events(&mut w, events);
    Ok(w.finish())
}

/// Writes fields recursively. `skip` omits those already in the header.
fn content(w: &mut PrefixWriter, level: usize, fields: &Map, skip: bool) {
    if level > MAX_DEPTH {
        return;
    }
    for (field, value) in fields.iter().filter(|f| !skip || !HEADER_FIELDS.contains(&f.0.as_str())) {
        let title = title(field);
        match value {
            Json::Obj(m) => {
                put!(w, level, "{title}:\n");
                content(w, level + 1, m, level == 0 && field == "metadata");
            }
            Json::Arr(items) => {
                put!(w, level, "{title}:\n");
                for i in items {
                    match i {
                        Json::Obj(m) => content(w, level + 1, m, false),
                        other => put!(w, level + 1, "{}\n", go_print(other)),
                    }
                }
            }
            other => w.row(level, &title, go_print(other)),
        }
    }
}

/// Splits a camel-case name into words: `HTTPServer` becomes `HTTP` and `Server`.
fn words(name: &str) -> Vec<String> {
    let class = |c: char| {
        if c.is_lowercase() {
            1
        } else if c.is_uppercase() {
            2
        } else {
            4
        }
    };
    let mut out: Vec<String> = Vec::new();
    let mut last = 0;
    for c in name.chars() {
        match out.last_mut() {
            Some(w) if class(c) == last => w.push(c),
            _ => out.push(c.into()),
        }
        last = class(c);
    }
    for i in 1..out.len() {
        let (before, after) = out.split_at_mut(i);
        let (upper, lower) = (&mut before[i - 1], &mut after[0]);
        let begins = |s: &str, f: fn(char) -> bool| s.chars().next().is_some_and(f);
        if begins(upper, char::is_uppercase)
            && begins(lower, char::is_lowercase)
            && let Some(c) = upper.pop()
        {
            lower.insert(0, c);
        }
    }
    out.retain(|w| !w.is_empty());
    out
}

/// Splits a field name as upstream does: `podIPs` becomes `Pod I Ps`.
pub(crate) fn title(field: &str) -> String {
    if field.chars().any(|c| !c.is_alphabetic() && c != '-') {
        return field.to_owned();
    }
    let begins_upper = |w: &str| w.chars().next().is_some_and(char::is_uppercase);
    let mut merged: Vec<String> = Vec::new();
    let mut parts = words(field).into_iter().peekable();
    while let Some(mut p) = parts.next() {
        let upper = !p.chars().any(|c| c.is_alphabetic() && !c.is_uppercase());
        if p.len() >= 2
            && upper
            && let Some(next) = parts.next_if(|n| begins_upper(n))
        {
            p += &next;
        }
        merged.push(p);
    }
    let one = |p: String| {
        if ["API", "URL", "UID", "GUID"].contains(&p.to_uppercase().as_str()) {
            return p.to_uppercase();
        }
        if p.to_lowercase() != p {
            return p;
        }
        let mut chars = p.chars();
        chars.next().map_or(String::new(), |c| c.to_uppercase().chain(chars).collect())
    };
    merged.into_iter().map(one).collect::<Vec<_>>().join(" ")
}

#[cfg(test)]
mod tests {
    #[test]
    fn titles() {
        for (field, title) in [
            ("apiVersion", "API Version"),
            ("podIPs", "Pod I Ps"),
            ("uid", "UID"),
            ("resourceVersion", "Resource Version"),
            ("clusterIP", "Cluster IP"),
            ("a_b", "a_b"),
            ("x-kubernetes", "X - Kubernetes"),
        ] {
            assert_eq!(super::title(field), title);
        }
    }
}
