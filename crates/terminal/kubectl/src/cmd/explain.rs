//! `kubectl explain`: prints a kind's fields from the server's OpenAPI document.

use crate::errors::KubectlError;
use crate::resource::gvr_text;
use crate::{Call, ExitError, RunResult};
use apimachinery::catalog::{self, Resource};
use apimachinery::json::Json;
use gocompat::pflag::{Flag, FlagType};
use gocompat::strconv::quote;
use wire::http::Request;

pub(crate) const FLAGS: &[Flag] = &[
    ("api-version", ' ', FlagType::String),
    ("max-depth", ' ', FlagType::Int),
    ("output", 'o', FlagType::String),
    ("recursive", 'R', FlagType::Bool),
];

const MAX_DEPTH: usize = 100;

/// `kubectl explain`
pub(crate) async fn explain(call: &Call) -> RunResult {
    let word = match call.flags.args.as_slice() {
        [one] => one,
        [] => {
            return Err(ExitError::error(
                "You must specify the type of resource to explain. Use \"kubectl api-resources\" for a complete list of \
                 supported resources.\n",
            ));
        }
        _ => return Err(ExitError::error("We accept only this format: explain RESOURCE\n")),
    };
    let recursive = call.flags.on("recursive");
    let levels = match usize::try_from(call.flags.int("max-depth").unwrap_or(0)) {
        Err(_) => return Err(ExitError::error("--max-depth must be non-negative")),
        Ok(0) => usize::MAX,
        Ok(levels) if recursive => levels,
        Ok(_) => return Err(ExitError::error("--max-depth requires --recursive")),
    };
    let version = call.flags.get("api-version").unwrap_or("");
    let (mut r, path) = resource(call, word, version.is_empty()).await?;
    let output = call.flags.get("output").unwrap_or("plaintext");
    if output == "plaintext-openapiv2" {
        return Err(call.not_modelled("-o plaintext-openapiv2").into());
    }
    if !version.is_empty() {
        if version.matches('/').count() > 1 {
            return Err(ExitError::error(format!("unexpected GroupVersion string: {version}")));
        }
        let (group, version) = version.split_once('/').unwrap_or(("", version));
        (r.group, r.version) = (group.to_owned(), version.to_owned());
    }
    let document = document(call, &r).await?;
    if output != "plaintext" {
        return Err(ExitError::error(format!("unrecognized format: {output}")));
    }
    let built_in = catalog::by_gvr(&r.gvr()).is_some();
    let e = Explainer { document: &document, recursive, levels, built_in };
    let Some(kind) = e.kind(&r) else {
        return Err(ExitError::error(format!("GVR ({}) not found in OpenAPI schema", gvr_text(&r))));
    };
    let mut head = String::new();
    if !kind.str_at("group").is_empty() {
        head += &format!("GROUP:      {}\n", kind.str_at("group"));
    }
    head += &format!("KIND:       {}\nVERSION:    {}\n\n", kind.str_at("kind"), kind.str_at("version"));
    call.cmd.out(head).await?;
    let is = |s: &&Json| s.items_at("x-kubernetes-group-version-kind").contains(kind);
    let schemas = document.at("components.schemas").and_then(Json::as_obj);
    let Some(schema) = schemas.and_then(|s| s.values().find(is)) else {
        return Err(ExitError::error(format!(
            "GVK {} not found in OpenAPI schema",
            apimachinery::jsonpath::go_print(kind)
        )));
    };
    let path: Vec<&str> = path.iter().map(String::as_str).collect();
    let text = e.output(schema, &path, &[]);
    if text.is_empty() {
        let last = path.last().copied().unwrap_or_default();
        return Err(ExitError::error(format!("field {} does not exist", quote(last))));
    }
    call.line(text).await?;
    Ok(0)
}

/// Splits a field path at unescaped dots.
fn fields(text: &str) -> Result<Vec<String>, ExitError> {
    if text.contains(['[', '*', '?', '(', '"', '\'', '{', '}']) {
        return Err(ExitError::error("invalid jsonpath syntax, first node must be field node"));
    }
    let mut out = vec![String::new()];
    let mut chars = text.strip_suffix('.').unwrap_or(text).chars();
    while let Some(c) = chars.next() {
        match (c, out.last_mut()) {
            ('.', _) => out.push(String::new()),
            ('\\', Some(last)) => last.extend(chars.next()),
            (c, Some(last)) => last.push(c),
            _ => {}
        }
    }
    out.retain(|f| !f.is_empty());
    Ok(out)
}

/// Splits the argument into resource and field path. With `grouped`, a group may follow the resource name.
async fn resource(call: &Call, word: &str, grouped: bool) -> Result<(Resource, Vec<String>), ExitError> {
    let mut path = fields(word)?;
    if path.is_empty() {
        return Err(ExitError::error("invalid jsonpath syntax, first node must be field node"));
    }
    let name = path.remove(0);
    let first = call.map_word(&name).await.map_err(|p| match p {
        KubectlError::Text(t) if t.starts_with("the server doesn't have") => KubectlError::Raw(t),
        p => p,
    })?;
    if grouped {
        let mut all: Vec<Resource> = catalog::enabled().cloned().collect();
        all.extend(call.discovery(1).await?);
        let called =
            |r: &&Resource| r.resource == name || r.singular == name || r.short_names.contains(&name);
        for r in all.iter().filter(called) {
            let full =
                if r.group.is_empty() { r.resource.clone() } else { format!("{}.{}", r.resource, r.group) };
            if let Some(rest) = word.strip_prefix(&full) {
                return Ok((r.clone(), fields(rest)?));
            }
        }
    }
    Ok((first, path))
}

/// Fetches the OpenAPI v3 document for the resource's group version.
async fn document(call: &Call, r: &Resource) -> Result<Json, KubectlError> {
    let get = |to: String| {
        let req = Request::new("GET", to).with_header("Accept", "application/json");
        async move { call.http.call(req, "", None).await }
    };
    let index = get("/openapi/v3".into()).await?;
    let path = if r.group.is_empty() {
        format!("api/{}", r.version)
    } else {
        format!("apis/{}/{}", r.group, r.version)
    };
    match index.get("paths").and_then(|p| p.get(&path)) {
        Some(p) => get(p.str_at("serverRelativeURL").to_owned()).await,
        None => Err(KubectlError::text(format!("couldn't find resource for {}", quote(&gvr_text(r))))),
    }
}

struct Explainer<'a> {
    document: &'a Json,
    recursive: bool,
    /// How many levels of fields a recursive listing shows.
    levels: usize,
    built_in: bool,
}

/// Returns `additionalProperties` if it is a schema rather than a boolean.
fn additional(s: &Json) -> Option<&Json> {
    s.get("additionalProperties").filter(|a| a.as_bool().is_none())
}

fn parts(s: &Json) -> impl Iterator<Item = &Json> {
    s.items_at("allOf").iter().chain(s.get("items")).chain(additional(s))
}

impl<'a> Explainer<'a> {
    /// Finds a resource's group, version and kind in its OpenAPI operations.
    fn kind(&self, r: &Resource) -> Option<&'a Json> {
        let base = if r.group.is_empty() { "/api".to_owned() } else { format!("/apis/{}", r.group) };
        let mut found = None;
        for middle in ["", "namespaces/{namespace}/"] {
            for end in ["", "/{name}"] {
                let path = format!("{base}/{}/{middle}{}{end}", r.version, r.resource);
                let operations = self.document.get("paths").and_then(|p| p.get(&path));
                let kind = ["get", "post", "put", "patch", "delete"]
                    .iter()
                    .find_map(|m| operations?.get(m)?.get("x-kubernetes-group-version-kind"));
                found = kind.or(found);
            }
        }
        found
    }

    /// Follows a `$ref`, if any, and returns the schema and the reference.
    fn resolve(&self, s: &'a Json) -> (&'a Json, &'a str) {
        let to = s.get("$ref").and_then(Json::as_str).unwrap_or("");
        let mut at = (!to.is_empty()).then_some(self.document);
        for part in to.trim_start_matches('#').split('/').filter(|p| !p.is_empty()) {
            at = at.and_then(|a| a.get(part));
        }
        (at.unwrap_or(s), to)
    }

    /// Renders the field at `path`, or an empty string if it does not exist.
    fn output(&self, schema: &'a Json, path: &[&str], seen: &[&str]) -> String {
        let (s, to) = self.resolve(schema);
        let Some((first, rest)) = path.split_first() else { return self.described(s) };
        if !to.is_empty() && seen.contains(&to) || seen.len() > MAX_DEPTH {
            return String::new();
        }
        if let Some(next) = s.get("properties").and_then(|p| p.get(first)) {
            let mut out = String::new();
            if rest.is_empty() {
                out = format!("FIELD: {first} <{}>\n", self.type_of(next));
                if let Some(all) = next.get("enum").and_then(Json::as_arr).filter(|e| !e.is_empty()) {
                    out += "ENUM:";
                    out.extend(all.iter().map(|e| format!("\n    {}", shown(e))));
                }
                out += "\n\n";
            }
            return out + &self.output(next, rest, &[]);
        }
        let seen: Vec<&str> = seen.iter().copied().chain([to]).collect();
        let next = match s.get("items").or(additional(s)) {
            Some(one) => core::slice::from_ref(one),
            None => s.items_at("allOf"),
        };
        next.iter().map(|n| self.output(n, path, &seen)).find(|t| !t.is_empty()).unwrap_or_default()
    }

    fn described(&self, s: &'a Json) -> String {
        let mut text = String::new();
        self.description(s, 0, &mut text);
        let text = match text.as_str() {
            "" if self.built_in => "not described here",
            "" => "<empty>",
            t => t,
        };
        let mut out = format!("DESCRIPTION:\n{}\n", indent(4, &wrap(76, text)));
        if let Some(docs) = s.get("externalDocs") {
            out += "\nEXTERNAL DOCS:\n";
            out += &links(docs, 0);
        }
        let mut fields = String::new();
        self.fields(s, 1, &[], &mut fields);
        if !fields.is_empty() {
            out += &format!("FIELDS:\n{fields}");
        }
        out
    }

    fn description(&self, schema: &'a Json, depth: usize, out: &mut String) {
        let (s, _) = self.resolve(schema);
        if !s.str_at("description").is_empty() {
            *out += &format!("{}\n", s.str_at("description"));
        }
        for p in parts(s).filter(|_| depth < MAX_DEPTH) {
            self.description(p, depth + 1, out);
        }
    }

    fn fields(&self, schema: &'a Json, level: usize, seen: &[&'a str], out: &mut String) {
        let (s, to) = self.resolve(schema);
        if !to.is_empty() && seen.contains(&to) || seen.len() > MAX_DEPTH {
            return;
        }
        let seen: Vec<&str> = seen.iter().copied().chain([to]).collect();
        for (name, field) in s.get("properties").and_then(Json::as_obj).into_iter().flatten() {
            self.field(s, name, field, level, out);
            if self.recursive && level < self.levels {
                self.fields(field, level + 1, &seen, out);
            }
        }
        for p in parts(s) {
            self.fields(p, level, &seen, out);
        }
    }

    fn field(&self, of: &Json, name: &str, field: &'a Json, level: usize, out: &mut String) {
        let space = level * 2;
        *out += &format!("{}\t<{}>", indent(space, name), self.type_of(field));
        if of.items_at("required").iter().any(|r| r.as_str() == Some(name)) {
            *out += " -required-";
        }
        if let Some(all) = field.get("enum").and_then(Json::as_arr).filter(|e| !e.is_empty()) {
            let mut words: Vec<String> = all.iter().take(4).map(shown).collect();
            words.extend((all.len() > 4).then(|| "....".to_owned()));
            *out += &format!("\n{}enum: {}", " ".repeat(space), words.join(", "));
        }
        *out += "\n";
        if self.recursive {
            return;
        }
        let text = match field.str_at("description") {
            // Built-in types have a description upstream.
            "" if self.built_in => "",
            "" => "<no description>",
            t => t,
        };
        *out += &format!("{}\n", indent(space + 2, &wrap(78 - space.min(70), text)));
        if let Some(docs) = field.get("externalDocs") {
            *out += &format!("\n{}\n{}", indent(space + 2, "EXTERNAL DOCS:"), links(docs, space));
        }
        *out += "\n";
    }

    /// `string`, `[]Container`, `map[string]string`
    fn type_of(&self, s: &'a Json) -> String {
        let (mut s, mut before) = (s, String::new());
        for _ in 0..MAX_DEPTH {
            if let Some(i) = s.get("items") {
                before += "[]";
                s = i;
            } else if let Some(a) = additional(s) {
                before += "map[string]";
                s = a;
            } else if let ([one], None) = (s.items_at("allOf"), s.get("properties")) {
                s = one;
            } else {
                break;
            }
        }
        let or_object =
            |t: &str| if t.is_empty() || t == "object" { "Object".to_owned() } else { t.to_owned() };
        let (resolved, to) = self.resolve(s);
        let name = if to.is_empty() {
            or_object(s.str_at("type"))
        } else {
            match resolved.str_at("type") {
                _ if core::ptr::eq(resolved, s) => last(to),
                "" | "object" => last(to),
                t => t.to_owned(),
            }
        };
        before + &name
    }
}

/// Extracts `Pod` from `#/components/schemas/io.k8s.api.core.v1.Pod`.
fn last(to: &str) -> String {
    match to.rsplit(['/', '.']).next() {
        None | Some("") => "Object".into(),
        Some(n) => n.into(),
    }
}

/// Formats an enum value.
fn shown(v: &Json) -> String {
    match v.as_str() {
        Some("") => "\"\"".into(),
        _ => apimachinery::jsonpath::go_print(v),
    }
}

fn links(docs: &Json, space: usize) -> String {
    let mut out = String::new();
    if !docs.str_at("description").is_empty() {
        out += &format!("{}\n", indent(space + 4, &wrap(76 - space.min(70), docs.str_at("description"))));
    }
    if !docs.str_at("url").is_empty() {
        out += &format!("{}\n", indent(space + 4, &format!("URL: {}", docs.str_at("url"))));
    }
    out
}

/// Indents every line, including empty ones.
fn indent(n: usize, text: &str) -> String {
    let pad = " ".repeat(n);
    format!("{pad}{}", text.replace('\n', &format!("\n{pad}")))
}

/// Wraps lines at `width` without splitting words.
fn wrap(width: usize, text: &str) -> String {
    let mut lines = Vec::new();
    for mut rest in text.split('\n') {
        let (mut out, mut length) = (String::new(), 0);
        while !rest.is_empty() {
            let start = rest.find(|c: char| !c.is_whitespace()).unwrap_or(rest.len());
            let end = rest[start..].find(char::is_whitespace).map_or(rest.len(), |i| start + i);
            let (blanks, word) = (&rest[..start], &rest[start..end]);
            rest = &rest[end..];
            let before = length + blanks.chars().count();
            length = before + word.chars().count();
            if length <= width || before < 2 && !word.is_empty() {
                out += blanks;
                out += word;
            } else if !word.is_empty() {
                out.push('\n');
                out += word;
                length = word.chars().count();
            }
        }
        lines.push(out);
    }
    lines.join("\n")
}

#[cfg(test)]
mod tests {
    #[test]
    fn words_stay_whole() {
        assert_eq!(super::wrap(10, "one two three four"), "one two\nthree four");
        assert_eq!(super::wrap(4, "abcdefgh ij"), "abcdefgh\nij");
        assert_eq!(super::wrap(10, "one  two\nthree"), "one  two\nthree");
    }
}
