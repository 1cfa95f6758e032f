//! Compiles the expressions of a ValidatingAdmissionPolicy when it is written
//! (`pkg/apis/admissionregistration/validation`).
//!
//! This detects syntax errors, undeclared variables and evident result type errors. Unknown functions and
//! fields are detected only on evaluation.

use apimachinery::errors::StatusCause;
use apimachinery::object::Struct;
use apimachinery::types::admissionregistrationv1::ValidatingAdmissionPolicy;
use cel::Program;
use gocompat::strconv::quote;

/// The variables and type names available to every expression.
const NAMES: [&str; 16] = [
    "object",
    "oldObject",
    "request",
    "namespaceObject",
    "authorizer",
    "variables",
    "type",
    "bool",
    "bytes",
    "double",
    "int",
    "list",
    "map",
    "null_type",
    "string",
    "uint",
];

/// The tokens that cel-go expects in place of a missing operand.
const OPERAND: &str = "{'[', '{', '(', '.', '-', '!', 'true', 'false', 'null', NUM_FLOAT, NUM_INT, NUM_UINT, STRING, BYTES, IDENTIFIER}";

/// Returns the compilation errors of a policy; none for other kinds.
pub(super) fn compile(s: &Struct) -> Vec<StatusCause> {
    let Some(spec) = s.downcast().map(ValidatingAdmissionPolicy::spec) else { return Vec::new() };
    let mut errors = Vec::new();
    let mut check = |list: &str, field: &str, expected: &str, sources: &mut dyn Iterator<Item = &str>| {
        for (i, source) in sources.enumerate().filter(|(_, source)| !source.is_empty()) {
            if let Some(detail) = compile_error(source, expected, spec.param_kind().is_some()) {
                let path = format!("spec.{list}[{i}].{field}");
                errors.push(StatusCause::invalid(&path, &quote(source), &detail));
            }
        }
    };
    let (conditions, validations) = (spec.match_conditions(), spec.validations());
    check("matchConditions", "expression", "bool", &mut conditions.iter().map(|c| c.expression()));
    check("variables", "expression", "", &mut spec.variables().iter().map(|v| v.expression()));
    check("validations", "expression", "bool", &mut validations.iter().map(|v| v.expression()));
    let mut messages = validations.iter().map(|v| v.message_expression());
    check("validations", "messageExpression", "string", &mut messages);
    let mut values = spec.audit_annotations().iter().map(|a| a.value_expression());
    check("auditAnnotations", "valueExpression", "string", &mut values);
    errors
}

fn compile_error(source: &str, expected: &str, parameters: bool) -> Option<String> {
    let program = match Program::new(source) {
        Ok(program) => program,
        Err(text) => {
            return Some(format!("compilation failed: {}", cel_go_message(&text.to_string(), source)));
        }
    };
    let known =
        |name: &str| NAMES.contains(&name) || (parameters && name == "params") || name.ends_with("()");
    let unknown: Vec<String> = program
        .names()
        .iter()
        .filter(|n| !known(n))
        .filter_map(|name| {
            let text = format!("undeclared reference to '{name}' (in container '')");
            Some(at(source, position(source, name)?, &text))
        })
        .collect();
    if !unknown.is_empty() {
        return Some(format!("compilation failed: {}", unknown.join("\n")));
    }
    let kind = program.kind().filter(|k| !expected.is_empty() && *k != expected)?;
    Some(format!("must evaluate to {expected} but got {kind}"))
}

/// Finds `name` as an identifier, outside of string literals and field selections.
fn position(source: &str, name: &str) -> Option<usize> {
    let part = |c: char| c.is_ascii_alphanumeric() || c == '_';
    source.match_indices(name).map(|m| m.0).find(|at| {
        let before = &source[..*at];
        let after = &source[at + name.len()..];
        let quoted = ['\'', '"'].iter().any(|q| before.matches(*q).count() % 2 == 1);
        !quoted && !before.ends_with(|c| part(c) || c == '.') && !after.starts_with(part)
    })
}

/// Formats an error with its source line, like cel-go.
fn at(source: &str, offset: usize, text: &str) -> String {
    let before = &source[..offset];
    let line = before.matches('\n').count();
    let column = before.rsplit('\n').next().unwrap_or_default().chars().count();
    let displayed = source.lines().nth(line).unwrap_or_default();
    format!("ERROR: <input>:{}:{}: {text}\n | {displayed}\n | {}^", line + 1, column + 1, ".".repeat(column))
}

/// Rewrites a parser error in cel-go's wording.
fn cel_go_message(text: &str, source: &str) -> String {
    let Some((position, _)) = text.strip_prefix("ERROR: <input>:").and_then(|t| t.split_once(": ")) else {
        return text.to_owned();
    };
    let column = position.split_once(':').and_then(|p| p.1.parse::<usize>().ok()).unwrap_or(1);
    let rest = source.get(column.saturating_sub(1)..).unwrap_or_default();
    let end = rest.find(char::is_whitespace).unwrap_or(rest.len());
    text.replace("\n| ", "\n | ")
        .replace("input <EOF>", "input '<EOF>'")
        .replace("expecting expression", &format!("expecting {OPERAND}"))
        .replace(
            ": unexpected token",
            &format!(": Syntax error: mismatched input '{}' expecting {OPERAND}", &rest[..end]),
        )
}
