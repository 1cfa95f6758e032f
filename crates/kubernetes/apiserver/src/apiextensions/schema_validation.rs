//! Validates custom resources against their OpenAPI schema, reporting errors in upstream's order
//! (`kube-openapi/pkg/validation/validate`).

use super::formats;
use super::ratcheting::Correlated;
use apimachinery::errors::StatusCause;
use apimachinery::json::Json;
use gocompat::strconv::quote;

/// Root fields that a schema need not declare.
pub(crate) const ROOT_FIELDS: [&str; 3] = ["apiVersion", "kind", "metadata"];
pub(crate) const MAX_DEPTH: u32 = 200;

/// The errors and the number of passed checks, which determines the best of several alternatives.
#[derive(Default)]
struct ValidationResult {
    errors: Vec<StatusCause>,
    matches: u32,
}

impl ValidationResult {
    fn add(&mut self, error: StatusCause) {
        if !self.errors.contains(&error) {
            self.errors.push(error);
        }
    }

    fn merge(&mut self, other: ValidationResult) {
        other.errors.into_iter().for_each(|f| self.add(f));
        self.matches += other.matches;
    }
}

/// A value under validation, with its old value and its path.
struct Node<'a> {
    value: &'a Json,
    old: Option<Correlated<'a>>,
    path: &'a str,
    depth: u32,
}

/// Validates an object. Errors in values that are unchanged from `old` are ignored (ratcheting).
pub(crate) fn check(object: &Json, old: Option<&Json>, schema: &Json) -> Vec<StatusCause> {
    let old = old.map(|old| Correlated { value: object, old, schema });
    Node { value: object, old, path: "", depth: 0 }.check(schema).errors
}

/// Validates only the status, as a document of its own. A missing old status counts as null (`ValidateStatusUpdate`).
pub(crate) fn check_status(object: &Json, old: &Json, schema: &Json) -> Vec<StatusCause> {
    let schema = schema.get("properties").and_then(|properties| properties.get("status"));
    let Some((value, schema)) = object.get("status").zip(schema) else { return Vec::new() };
    let old = old.get("status").unwrap_or(&Json::Null);
    if value == old {
        return Vec::new();
    }
    let mut errors =
        Node { value, old: Some(Correlated { value, old, schema }), path: "", depth: 1 }.check(schema).errors;
    for error in &mut errors {
        error.field =
            if error.field == "<nil>" { "status".to_owned() } else { format!("status.{}", error.field) };
    }
    errors
}

fn display(v: &Json) -> String {
    match v {
        Json::Str(s) => quote(s),
        other => other.to_text(),
    }
}

fn number(v: Option<&Json>) -> Option<f64> {
    v.and_then(|v| v.as_int().map(|i| i as f64).or_else(|| v.as_float()))
}

impl Node<'_> {
    fn field(&self) -> &str {
        match self.path {
            "" => "<nil>",
            path => path,
        }
    }

    fn invalid(&self, value: &str, constraint: &str) -> StatusCause {
        StatusCause::invalid(self.field(), value, &format!("{} in body should {constraint}", self.path))
    }

    /// Builds an error without a field path.
    fn pathless_error(text: String) -> StatusCause {
        StatusCause::invalid("<nil>", "\"\"", &text)
    }

    fn type_error(&self, expected: &str, actual: &str) -> StatusCause {
        let actual = quote(actual);
        StatusCause {
            field: self.field().to_owned(),
            reason: "FieldValueTypeInvalid".into(),
            message: format!(
                "Invalid value: {actual}: {} in body must be of type {expected}: {actual}",
                self.path
            ),
        }
    }

    fn check(&self, schema: &Json) -> ValidationResult {
        let mut result = ValidationResult::default();
        if self.depth > MAX_DEPTH || self.value.is_null() && schema.bool_at("nullable") == Some(true) {
            return result;
        }
        match self.check_type(schema) {
            Some(error) => result.add(error),
            None => result.matches += 1,
        }
        if !self.value.is_null() {
            result.merge(self.check_combinators(schema));
            match self.value {
                Json::Str(s) => self.text(s, schema).into_iter().for_each(|f| result.add(f)),
                Json::Int(_) | Json::Float(_) => self.number(schema).into_iter().for_each(|f| result.add(f)),
                Json::Arr(items) => result.merge(self.items(items, schema)),
                _ => {}
            }
        }
        if let Some(Json::Arr(allowed)) = schema.get("enum")
            && !allowed.contains(self.value)
        {
            let texts: Vec<String> =
                allowed.iter().map(|v| v.as_str().map_or_else(|| v.to_text(), str::to_owned)).collect();
            let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
            result.add(StatusCause::not_supported(self.field(), &display(self.value), &texts));
        }
        if let Json::Obj(_) = self.value {
            result.merge(self.check_properties(schema));
        }
        if !result.errors.is_empty() && self.old.is_some_and(Correlated::is_unchanged) {
            result.errors.clear();
        }
        result.matches += 1;
        result
    }

    fn check_type(&self, schema: &Json) -> Option<StatusCause> {
        let format = formats::known(schema.str_at("format")).unwrap_or_default();
        let int_or_string = schema.bool_at("x-kubernetes-int-or-string") == Some(true);
        let expected = if int_or_string { "integer,string" } else { schema.str_at("type") };
        let (actual, actual_format) = match self.value {
            Json::Null => ("null", ""),
            Json::Bool(_) => ("boolean", ""),
            Json::Int(_) => ("integer", "int64"),
            Json::Float(_) => ("number", "float64"),
            Json::Str(_) => ("string", ""),
            Json::Arr(_) => ("array", ""),
            Json::Obj(_) => ("object", ""),
        };
        let whole = self.value.as_float().is_some_and(|f| f.fract() == 0.0);
        let is_valid = expected.is_empty()
            || expected.split(',').any(|w| {
                w == actual
                    || w == "number" && actual == "integer"
                    || w == "integer" && actual == "number" && whole
            });
        match (format, actual) {
            _ if is_valid => None,
            ("", _) | (_, "null") => Some(self.type_error(expected, actual)),
            (_, "string" | "array") if !["number", "integer"].contains(&expected) => None,
            (_, "string" | "array") => Some(self.type_error(expected, actual)),
            _ => Some(self.type_error(schema.str_at("format"), actual_format)),
        }
    }

    /// Checks `anyOf`, `oneOf`, `allOf` and `not`.
    fn check_combinators(&self, schema: &Json) -> ValidationResult {
        let mut result = ValidationResult { matches: 1, ..ValidationResult::default() };
        let quoted = quote(self.path);
        let all = |name: &str| schema.items_at(name).iter().map(|s| self.check(s)).collect::<Vec<_>>();
        // Choose the first valid alternative, or else the first with the most passed checks.
        let best = |results: Vec<ValidationResult>| {
            let mut best: Option<ValidationResult> = None;
            for r in results {
                match &best {
                    Some(b) if b.errors.is_empty() || !r.errors.is_empty() && r.matches <= b.matches => {}
                    _ => best = Some(r),
                }
            }
            best.unwrap_or_default()
        };
        let any = all("anyOf");
        if !any.is_empty() {
            if any.iter().all(|r| !r.errors.is_empty()) {
                result
                    .add(Self::pathless_error(format!("{quoted} must validate at least one schema (anyOf)")));
            }
            result.merge(best(any));
        }
        let one = all("oneOf");
        if !one.is_empty() {
            let matches = one.iter().filter(|r| r.errors.is_empty()).count();
            let text = format!("{quoted} must validate one and only one schema (oneOf).");
            match matches {
                0 => result.add(Self::pathless_error(format!("{text} Found none valid"))),
                1 => {}
                n => result.add(Self::pathless_error(format!("{text} Found {n} valid alternatives"))),
            }
            if matches < 2 {
                result.merge(best(one));
            }
        }
        let every = all("allOf");
        let (count, matches) = (every.len(), every.iter().filter(|r| r.errors.is_empty()).count());
        every.into_iter().for_each(|r| result.merge(r));
        if matches < count {
            let none = if matches == 0 { ". None validated" } else { "" };
            result.add(Self::pathless_error(format!("{quoted} must validate all the schemas (allOf){none}")));
        }
        if schema.get("not").is_some_and(|s| self.check(s).errors.is_empty()) {
            result.add(Self::pathless_error(format!("{quoted} must not validate the schema (not)")));
        }
        result
    }

    /// Checks a string's length and pattern, up to the first failure, and its format.
    fn text(&self, s: &str, schema: &Json) -> Vec<StatusCause> {
        let length = s.chars().count() as i64;
        let mut errors = Vec::new();
        if let Some(max) = schema.int_at("maxLength").filter(|m| length > *m) {
            errors.push(StatusCause {
                field: self.field().to_owned(),
                reason: "FieldValueTooLong".into(),
                message: format!("Too long: may not be more than {max} bytes"),
            });
        } else if let Some(min) = schema.int_at("minLength").filter(|m| length < *m) {
            errors.push(self.invalid(&quote(s), &format!("be at least {min} chars long")));
        } else if let Some(pattern) = schema.get("pattern").and_then(Json::as_str)
            && regex::Regex::new(pattern).is_ok_and(|r| !r.is_match(s))
        {
            errors.push(self.invalid(&quote(s), &format!("match '{pattern}'")));
        }
        let format = schema.str_at("format");
        if formats::known(format).is_some_and(|f| !formats::is_valid(f, s)) {
            errors.push(self.type_error(format, s));
        }
        errors
    }

    fn number(&self, schema: &Json) -> Vec<StatusCause> {
        let n = number(Some(self.value)).unwrap_or_default();
        let value = self.value.to_text();
        let mut errors = Vec::new();
        let text = |name: &str| schema.get(name).map(Json::to_text).unwrap_or_default();
        let strict = |name: &str| schema.bool_at(name) == Some(true);
        if let Some(factor) = number(schema.get("multipleOf")).filter(|f| *f > 0.0)
            && (n / factor).fract().abs() > 1e-9
        {
            errors.push(self.invalid(&value, &format!("be a multiple of {}", text("multipleOf"))));
        }
        if let Some(max) = number(schema.get("maximum")) {
            if strict("exclusiveMaximum") && n >= max {
                errors.push(self.invalid(&value, &format!("be less than {}", text("maximum"))));
            } else if n > max {
                errors.push(self.invalid(&value, &format!("be less than or equal to {}", text("maximum"))));
            }
        }
        if let Some(min) = number(schema.get("minimum")) {
            if strict("exclusiveMinimum") && n <= min {
                errors.push(self.invalid(&value, &format!("be greater than {}", text("minimum"))));
            } else if n < min {
                errors
                    .push(self.invalid(&value, &format!("be greater than or equal to {}", text("minimum"))));
            }
        }
        errors
    }

    fn too_many(&self, actual: usize, max: i64) -> StatusCause {
        let noun = if max == 1 { "item" } else { "items" };
        StatusCause {
            field: self.field().to_owned(),
            reason: "FieldValueTooMany".into(),
            message: format!("Too many: {actual}: must have at most {max} {noun}"),
        }
    }

    fn items(&self, items: &[Json], schema: &Json) -> ValidationResult {
        let mut result = ValidationResult { matches: 1, ..ValidationResult::default() };
        if let Some(s) = schema.get("items") {
            for (i, value) in items.iter().enumerate() {
                let old = self.old.and_then(|list| list.item(value));
                let path = format!("{}[{i}]", self.path);
                result.merge(Node { value, old, path: &path, depth: self.depth + 1 }.check(s));
            }
        }
        let size = items.len();
        if let Some(min) = schema.int_at("minItems").filter(|m| (size as i64) < *m) {
            result.add(self.invalid(&size.to_string(), &format!("have at least {min} items")));
        }
        if let Some(max) = schema.int_at("maxItems").filter(|m| size as i64 > *m) {
            result.add(self.too_many(size, max));
        }
        result
    }

    fn check_properties(&self, schema: &Json) -> ValidationResult {
        let mut result = ValidationResult::default();
        let Json::Obj(map) = self.value else { return result };
        let (size, root) = (map.len(), self.path.is_empty());
        if let Some(min) = schema.int_at("minProperties").filter(|m| (size as i64) < *m) {
            result.add(self.invalid(&size.to_string(), &format!("have at least {min} properties")));
        }
        if let Some(max) = schema.int_at("maxProperties").filter(|m| size as i64 > *m) {
            result.add(self.too_many(size, max));
        }
        let at = |name: &str| if root { name.to_owned() } else { format!("{}.{name}", self.path) };
        let implied = |name: &str| root && ROOT_FIELDS.contains(&name);
        for (name, value) in map.iter().filter(|(name, _)| !implied(name)) {
            let property = schema.get("properties").and_then(|p| p.get(name));
            let additional = || schema.get("additionalProperties").filter(|a| matches!(a, Json::Obj(_)));
            if let Some(s) = property.or_else(additional) {
                let old = self.old.and_then(|object| object.field(name));
                result.merge(Node { value, old, path: &at(name), depth: self.depth + 1 }.check(s));
            }
        }
        for name in schema.items_at("required").iter().filter_map(Json::as_str) {
            if !map.contains_key(name) && !implied(name) {
                result.add(StatusCause::required(&at(name), ""));
            }
        }
        result
    }
}
