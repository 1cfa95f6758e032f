//! Checks the text in the editor as the API server or the shell would.

use apimachinery::codec;
use protocol::view::Diagnostic;

/// Returns the errors in a manifest, or in a script if the text starts with `#!`.
pub fn check(text: &str) -> Vec<Diagnostic> {
    if text.starts_with("#!") {
        let Err(e) = shell::parse(text) else { return Vec::new() };
        let message = match e {
            shell::ParseError::Incomplete(what) => format!("unexpected end of file in {what}"),
            shell::ParseError::Syntax(s) => s,
        };
        let line = text.lines().count().max(1) as u32;
        return vec![Diagnostic { line, column: 1, end_line: line, end_column: 1, message }];
    }
    let mut out = Vec::new();
    let mut first_line = 0;
    for document in text.split("\n---") {
        // Skip the rest of the separator line.
        let (skip, document) = match document.split_once('\n') {
            Some((_, rest)) if first_line > 0 => (1, rest),
            _ => (0, document),
        };
        first_line += skip;
        out.extend(check_document(document).into_iter().map(|mut d| {
            d.line += first_line;
            d.end_line += first_line;
            d
        }));
        first_line += document.lines().count().max(1) as u32;
    }
    out
}

fn diagnostic(text: &str, line: u32, message: String) -> Diagnostic {
    let last = text.lines().nth(line as usize - 1).map_or(0, |l| l.chars().count() as u32);
    Diagnostic { line, column: 1, end_line: line, end_column: last + 1, message }
}

/// Decodes one YAML document with strict field validation.
fn check_document(text: &str) -> Vec<Diagnostic> {
    let json = match apimachinery::yaml::to_json(text.as_bytes()) {
        Ok(json) => json,
        Err(e) => {
            let message = e.to_string();
            let number = |t: &str| t.split(|c: char| !c.is_ascii_digit()).next()?.parse().ok();
            let line: u32 = message.split("line ").nth(1).and_then(number).unwrap_or(1).max(1);
            return vec![diagnostic(text, line, e.converting())];
        }
    };
    let gvk = apimachinery::catalog::Gvk::from_api_version(json.str_at("apiVersion"), json.str_at("kind"));
    if apimachinery::schema::schema().kind(&gvk.group, &gvk.version, &gvk.kind).is_none() {
        // The manifest is incomplete or is a custom resource.
        return Vec::new();
    }
    let positions = apimachinery::yaml::positions(text.as_bytes()).unwrap_or_default();
    let line_of = |message: &str| {
        // Upstream's strict decoding errors quote the field path.
        let path = message.split('"').nth(1).unwrap_or_default();
        positions.iter().find(|p| p.path == path).map_or(1, |p| p.line)
    };
    use apimachinery::codec::json::{DecodeError, FieldValidation};
    match codec::json::decode(&gvk, &json, FieldValidation::Strict) {
        Ok(_) => Vec::new(),
        Err(DecodeError::Strict(list)) => list
            .into_iter()
            .map(|m| diagnostic(text, line_of(&m), format!("strict decoding error: {m}")))
            .collect(),
        Err(e) => {
            let message = e.to_string();
            // `… Go struct field PodSpec.spec.nodeName of type string`
            let path = message
                .split("Go struct field ")
                .nth(1)
                .and_then(|t| t.split(' ').next())
                .unwrap_or_default();
            let path = path.split_once('.').map_or("", |(_, p)| p);
            let plain =
                |p: &str| p.split('[').map(|s| s.split_once(']').map_or(s, |(_, r)| r)).collect::<String>();
            let line =
                positions.iter().find(|p| plain(&p.path) == path && !path.is_empty()).map_or(1, |p| p.line);
            vec![diagnostic(text, line, message)]
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn diagnostics_point_to_the_field() {
        let found =
            |text: &str| super::check(text).into_iter().map(|d| (d.line, d.message)).collect::<Vec<_>>();
        assert_eq!(
            found("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: color\ndata:\n  color: teal\n"),
            []
        );
        assert_eq!(found("apiVersion: v1\nkind: Pod\n"), []);
        let unknown = "apiVersion: v1\nkind: Pod\nspec:\n  nodeNmae: a\n---\napiVersion: v1\nkind: Service\nspec:\n  ports:\n  - prot: 1\n";
        let is = |line, text: &str| (line, format!("strict decoding error: {text}"));
        assert_eq!(
            found(unknown),
            [is(4, "unknown field \"spec.nodeNmae\""), is(10, "unknown field \"spec.ports[0].prot\"")]
        );
        let wrong = found("apiVersion: v1\nkind: Pod\nspec:\n  hostNetwork: maybe\n");
        assert_eq!(
            wrong,
            [(
                4,
                "json: cannot unmarshal string into Go struct field PodSpec.spec.hostNetwork of type bool"
                    .to_owned()
            )]
        );
        assert_eq!(found("a: b: c")[0].0, 1);
    }
}
