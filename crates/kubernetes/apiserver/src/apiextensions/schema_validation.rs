//! Validates custom resources against their OpenAPI schema, reporting errors in upstream's order
//! (`kube-openapi/pkg/validation/validate`).

use super::formats;
use apimachinery::errors::StatusCause;
use apimachinery::json::Json;
use gocompat::strconv::quote;

/// Root fields that a schema need not declare.
pub(crate) const ROOT_MEMBERS: [&str; 3] = ["apiVersion", "kind", "metadata"];
pub(crate) const DEPTH: u32 = 200;

/// The errors and the number of passed checks, which determines the best of several alternatives.
#[derive(Default)]
struct Found {
    faults: Vec<StatusCause>,
    right: u32,
}

impl Found {
    fn add(&mut self, fault: StatusCause) {
        if !self.faults.contains(&fault) {
            self.faults.push(fault);
        }
    }

    fn merge(&mut self, other: Found) {
        other.faults.into_iter().for_each(|f| self.add(f));
        self.right += other.right;
    }
}

/// A value under validation, with its old value and its path.
struct Place<'a> {
    value: &'a Json,
    old: Option<&'a Json>,
    path: &'a str,
    depth: u32,
}

/// Validates an object. Errors in values that are unchanged from `old` are ignored (ratcheting).
pub(crate) fn check(object: &Json, old: Option<&Json>, schema: &Json) -> Vec<StatusCause> {
    Place { value: object, old, path: "", depth: 0 }.check(schema).faults
}

fn shown(v: &Json) -> String {
    match v {
        Json::Str(s) => quote(s),
        other => other.to_text(),
    }
}

fn number(v: Option<&Json>) -> Option<f64> {
    v.and_then(|v| v.as_int().map(|i| i as f64).or_else(|| v.as_float()))
}

impl Place<'_> {
    fn field(&self) -> &str {
        match self.path {
            "" => "<nil>",
            path => path,
        }
    }

    fn invalid(&self, value: &str, demand: &str) -> StatusCause {
        StatusCause::invalid(self.field(), value, &format!("{} in body should {demand}", self.path))
    }

    /// Builds an error without a field path.
    fn whole(text: String) -> StatusCause {
        StatusCause::invalid("<nil>", "\"\"", &text)
    }

    fn mistyped(&self, wanted: &str, is: &str) -> StatusCause {
        let is = quote(is);
        StatusCause {
            field: self.field().to_owned(),
            reason: "FieldValueTypeInvalid".into(),
            message: format!("Invalid value: {is}: {} in body must be of type {wanted}: {is}", self.path),
        }
    }

    fn check(&self, schema: &Json) -> Found {
        let mut found = Found::default();
        if self.depth > DEPTH || self.value.is_null() && schema.bool_at("nullable") == Some(true) {
            return found;
        }
        match self.of_type(schema) {
            Some(fault) => found.add(fault),
            None => found.right += 1,
        }
        if !self.value.is_null() {
            found.merge(self.combined(schema));
            match self.value {
                Json::Str(s) => self.text(s, schema).into_iter().for_each(|f| found.add(f)),
                Json::Int(_) | Json::Float(_) => self.number(schema).into_iter().for_each(|f| found.add(f)),
                Json::Arr(items) => found.merge(self.items(items, schema)),
                _ => {}
            }
        }
        if let Some(Json::Arr(allowed)) = schema.get("enum")
            && !allowed.contains(self.value)
        {
            let texts: Vec<String> =
                allowed.iter().map(|v| v.as_str().map_or_else(|| v.to_text(), str::to_owned)).collect();
            let texts: Vec<&str> = texts.iter().map(String::as_str).collect();
            found.add(StatusCause::not_supported(self.field(), &shown(self.value), &texts));
        }
        if let Json::Obj(_) = self.value {
            found.merge(self.members(schema));
        }
        if self.old == Some(self.value) {
            found.faults.clear();
        }
        found.right += 1;
        found
    }

    fn of_type(&self, schema: &Json) -> Option<StatusCause> {
        let format = formats::known(schema.str_at("format")).unwrap_or_default();
        let either = schema.bool_at("x-kubernetes-int-or-string") == Some(true);
        let wanted = if either { "integer,string" } else { schema.str_at("type") };
        let (is, is_format) = match self.value {
            Json::Null => ("null", ""),
            Json::Bool(_) => ("boolean", ""),
            Json::Int(_) => ("integer", "int64"),
            Json::Float(_) => ("number", "float64"),
            Json::Str(_) => ("string", ""),
            Json::Arr(_) => ("array", ""),
            Json::Obj(_) => ("object", ""),
        };
        let whole = self.value.as_float().is_some_and(|f| f.fract() == 0.0);
        let fits = wanted.is_empty()
            || wanted.split(',').any(|w| {
                w == is || w == "number" && is == "integer" || w == "integer" && is == "number" && whole
            });
        match (format, is) {
            _ if fits => None,
            ("", _) | (_, "null") => Some(self.mistyped(wanted, is)),
            (_, "string" | "array") if !["number", "integer"].contains(&wanted) => None,
            (_, "string" | "array") => Some(self.mistyped(wanted, is)),
            _ => Some(self.mistyped(schema.str_at("format"), is_format)),
        }
    }

    /// Checks `anyOf`, `oneOf`, `allOf` and `not`.
    fn combined(&self, schema: &Json) -> Found {
        let mut found = Found { right: 1, ..Found::default() };
        let quoted = quote(self.path);
        let all = |name: &str| schema.items_at(name).iter().map(|s| self.check(s)).collect::<Vec<_>>();
        // Choose the first valid alternative, or else the first with the most passed checks.
        let best = |results: Vec<Found>| {
            let mut best: Option<Found> = None;
            for r in results {
                match &best {
                    Some(b) if b.faults.is_empty() || !r.faults.is_empty() && r.right <= b.right => {}
                    _ => best = Some(r),
                }
            }
            best.unwrap_or_default()
        };
        let any = all("anyOf");
        if !any.is_empty() {
            if any.iter().all(|r| !r.faults.is_empty()) {
                found.add(Self::whole(format!("{quoted} must validate at least one schema (anyOf)")));
            }
            found.merge(best(any));
        }
        let one = all("oneOf");
        if !one.is_empty() {
            let right = one.iter().filter(|r| r.faults.is_empty()).count();
            let text = format!("{quoted} must validate one and only one schema (oneOf).");
            match right {
                0 => found.add(Self::whole(format!("{text} Found none valid"))),
                1 => {}
                n => found.add(Self::whole(format!("{text} Found {n} valid alternatives"))),
            }
            if right < 2 {
                found.merge(best(one));
            }
        }
        let every = all("allOf");
        let (count, right) = (every.len(), every.iter().filter(|r| r.faults.is_empty()).count());
        every.into_iter().for_each(|r| found.merge(r));
        if right < count {
            let none = if right == 0 { ". None validated" } else { "" };
            found.add(Self::whole(format!("{quoted} must validate all the schemas (allOf){none}")));
        }
        if schema.get("not").is_some_and(|s| self.check(s).faults.is_empty()) {
            found.add(Self::whole(format!("{quoted} must not validate the schema (not)")));
        }
        found
    }

    /// Checks a string's length and pattern, up to the first failure, and its format.
    fn text(&self, s: &str, schema: &Json) -> Vec<StatusCause> {
        let length = s.chars().count() as i64;
        let mut faults = Vec::new();
        if let Some(max) = schema.int_at("maxLength").filter(|m| length > *m) {
            faults.push(StatusCause {
                field: self.field().to_owned(),
                reason: "FieldValueTooLong".into(),
                message: format!("Too long: may not be more than {max} bytes"),
            });
        } else if let Some(min) = schema.int_at("minLength").filter(|m| length < *m) {
            faults.push(self.invalid(&quote(s), &format!("be at least {min} chars long")));
        } else if let Some(pattern) = schema.get("pattern").and_then(Json::as_str)
            && regex::Regex::new(pattern).is_ok_and(|r| !r.is_match(s))
        {
            faults.push(self.invalid(&quote(s), &format!("match '{pattern}'")));
        }
        let format = schema.str_at("format");
        if formats::known(format).is_some_and(|f| !formats::fits(f, s)) {
            faults.push(self.mistyped(format, s));
        }
        faults
    }

    fn number(&self, schema: &Json) -> Vec<StatusCause> {
        let n = number(Some(self.value)).unwrap_or_default();
        let value = self.value.to_text();
        let mut faults = Vec::new();
        let text = |name: &str| schema.get(name).map(Json::to_text).unwrap_or_default();
        let strict = |name: &str| schema.bool_at(name) == Some(true);
        if let Some(factor) = number(schema.get("multipleOf")).filter(|f| *f > 0.0)
            && (n / factor).fract().abs() > 1e-9
        {
            faults.push(self.invalid(&value, &format!("be a multiple of {}", text("multipleOf"))));
        }
        if let Some(max) = number(schema.get("maximum")) {
            if strict("exclusiveMaximum") && n >= max {
                faults.push(self.invalid(&value, &format!("be less than {}", text("maximum"))));
            } else if n > max {
                faults.push(self.invalid(&value, &format!("be less than or equal to {}", text("maximum"))));
            }
        }
        if let Some(min) = number(schema.get("minimum")) {
            if strict("exclusiveMinimum") && n <= min {
                faults.push(self.invalid(&value, &format!("be greater than {}", text("minimum"))));
            } else if n < min {
                faults
                    .push(self.invalid(&value, &format!("be greater than or equal to {}", text("minimum"))));
            }
        }
        faults
    }

    fn too_many(&self, actual: usize, max: i64) -> StatusCause {
        let noun = if max == 1 { "item" } else { "items" };
        StatusCause {
            field: self.field().to_owned(),
            reason: "FieldValueTooMany".into(),
            message: format!("Too many: {actual}: must have at most {max} {noun}"),
        }
    }

    fn items(&self, items: &[Json], schema: &Json) -> Found {
        let mut found = Found { right: 1, ..Found::default() };
        if let Some(s) = schema.get("items") {
            let keys = schema.items_at("x-kubernetes-list-map-keys");
            let same = |a: &Json, b: &Json| {
                keys.iter()
                    .filter_map(Json::as_str)
                    .all(|key| a.get(key).is_some() && a.get(key) == b.get(key))
            };
            let before = self.old.and_then(Json::as_arr).filter(|_| !keys.is_empty());
            for (i, value) in items.iter().enumerate() {
                let old = before.and_then(|list| list.iter().find(|o| same(o, value)));
                let path = format!("{}[{i}]", self.path);
                found.merge(Place { value, old, path: &path, depth: self.depth + 1 }.check(s));
            }
        }
        let size = items.len();
        if let Some(min) = schema.int_at("minItems").filter(|m| (size as i64) < *m) {
            found.add(self.invalid(&size.to_string(), &format!("have at least {min} items")));
        }
        if let Some(max) = schema.int_at("maxItems").filter(|m| size as i64 > *m) {
            found.add(self.too_many(size, max));
        }
        found
    }

    fn members(&self, schema: &Json) -> Found {
        let mut found = Found::default();
        let Json::Obj(map) = self.value else { return found };
        let (size, root) = (map.len(), self.path.is_empty());
        if let Some(min) = schema.int_at("minProperties").filter(|m| (size as i64) < *m) {
            found.add(self.invalid(&size.to_string(), &format!("have at least {min} properties")));
        }
        if let Some(max) = schema.int_at("maxProperties").filter(|m| size as i64 > *m) {
            found.add(self.too_many(size, max));
        }
        let at = |name: &str| if root { name.to_owned() } else { format!("{}.{name}", self.path) };
        let implied = |name: &str| root && ROOT_MEMBERS.contains(&name);
        for (name, value) in map.iter().filter(|(name, _)| !implied(name)) {
            let property = schema.get("properties").and_then(|p| p.get(name));
            let others = || schema.get("additionalProperties").filter(|a| matches!(a, Json::Obj(_)));
            if let Some(s) = property.or_else(others) {
                let old = self.old.and_then(|o| o.get(name));
                found.merge(Place { value, old, path: &at(name), depth: self.depth + 1 }.check(s));
            }
        }
        for name in schema.items_at("required").iter().filter_map(Json::as_str) {
            if !map.contains_key(name) && !implied(name) {
                found.add(StatusCause::required(&at(name), ""));
            }
        }
        found
    }
}
