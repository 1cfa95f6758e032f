//! Parses and validates the list and write options in a query string.

use super::Query;
use apimachinery::codec::json::FieldValidation;
use apimachinery::errors::{ApiError, StatusCause};
use gocompat::strconv::{is_print, quote};
use storage::{ResourceVersionMatch, SelectionPredicate};

/// Options of list, watch and deletecollection.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct ListQuery {
    /// The selectors, with the field labels as given.
    pub selectors: SelectionPredicate,
    pub resource_version: String,
    pub resource_version_match: ResourceVersionMatch,
    /// Maximum number of objects; 0 means no limit.
    pub limit: i64,
    pub continue_token: String,
    /// Seconds after which a watch ends.
    pub timeout_seconds: Option<i64>,
    pub allow_watch_bookmarks: bool,
    pub send_initial_events: Option<bool>,
}

impl ListQuery {
    /// Parses and validates the options of a list.
    pub fn parse_list(q: &Query) -> Result<ListQuery, ApiError> {
        let out = ListQuery::decode(q)?;
        reject_invalid(&out.validate_list(q.text("resourceVersionMatch")))?;
        Ok(out)
    }

    /// Parses and validates the options of a watch. With the `WatchList` feature gate, a watch that does not
    /// start from a specific resourceVersion defaults to `sendInitialEvents`.
    pub fn parse_watch(q: &Query, watch_list: bool) -> Result<ListQuery, ApiError> {
        if !q.flag("watch") {
            // Upstream goes by the parameter, so the options on a path under `/watch` are those of a list.
            return ListQuery::parse_list(q);
        }
        let mut out = ListQuery::decode(q)?;
        reject_invalid(&out.validate_watch(q.text("resourceVersionMatch"), watch_list))?;
        if watch_list
            && ["", "0"].contains(&out.resource_version.as_str())
            && out.send_initial_events.is_none()
        {
            out.send_initial_events = Some(true);
            out.resource_version_match = ResourceVersionMatch::NotOlderThan;
            // Upstream validates the defaults too, which excludes a continue token.
            reject_invalid(&out.validate_watch("NotOlderThan", watch_list))?;
        }
        Ok(out)
    }

    /// Parses the options without validating them.
    pub(super) fn decode(q: &Query) -> Result<ListQuery, ApiError> {
        Ok(ListQuery {
            timeout_seconds: q.number("timeoutSeconds")?,
            limit: q.number("limit")?.unwrap_or(0),
            selectors: SelectionPredicate::parse(q.text("labelSelector"), q.text("fieldSelector"))?,
            resource_version: q.text("resourceVersion").to_owned(),
            resource_version_match: match q.text("resourceVersionMatch") {
                "Exact" => ResourceVersionMatch::Exact,
                "NotOlderThan" => ResourceVersionMatch::NotOlderThan,
                _ => ResourceVersionMatch::Unset,
            },
            continue_token: q.text("continue").to_owned(),
            allow_watch_bookmarks: q.flag("allowWatchBookmarks"),
            send_initial_events: q.get("sendInitialEvents").map(|_| q.flag("sendInitialEvents")),
        })
    }

    /// `given` is the text of `resourceVersionMatch`.
    fn validate_list(&self, given: &str) -> Vec<StatusCause> {
        let mut errors = Vec::new();
        let forbid =
            |f: &mut Vec<StatusCause>, field: &str, text: &str| f.push(StatusCause::forbidden(field, text));
        let rule = "resourceVersionMatch";
        if !given.is_empty() {
            if self.resource_version.is_empty() {
                forbid(
                    &mut errors,
                    rule,
                    "resourceVersionMatch is forbidden unless resourceVersion is provided",
                );
            }
            if !self.continue_token.is_empty() {
                forbid(&mut errors, rule, "resourceVersionMatch is forbidden when continue is provided");
            }
            if self.resource_version_match == ResourceVersionMatch::Unset {
                errors.push(StatusCause::not_supported(rule, &quote(given), &["Exact", "NotOlderThan", ""]));
            }
            if self.resource_version_match == ResourceVersionMatch::Exact && self.resource_version == "0" {
                forbid(
                    &mut errors,
                    rule,
                    "resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"",
                );
            }
        }
        if self.send_initial_events.is_some() {
            forbid(&mut errors, "sendInitialEvents", "sendInitialEvents is forbidden for list");
        }
        errors
    }

    fn validate_watch(&self, given: &str, watch_list: bool) -> Vec<StatusCause> {
        let mut errors = Vec::new();
        let rule = "resourceVersionMatch";
        if self.send_initial_events.is_some()
            && self.resource_version_match != ResourceVersionMatch::NotOlderThan
        {
            let text = "sendInitialEvents requires setting resourceVersionMatch to NotOlderThan";
            errors.push(StatusCause::forbidden(rule, text));
        }
        if self.send_initial_events.is_some() && !watch_list {
            let text =
                "sendInitialEvents is forbidden for watch unless the WatchList feature gate is enabled";
            errors.push(StatusCause::forbidden("sendInitialEvents", text));
        }
        let mut forbid = |text: &str| errors.push(StatusCause::forbidden(rule, text));
        if given.is_empty() {
            return errors;
        }
        if self.send_initial_events.is_none() {
            forbid("resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided");
        }
        if !self.continue_token.is_empty() {
            forbid("resourceVersionMatch is forbidden when continue is provided");
        }
        if self.resource_version_match != ResourceVersionMatch::NotOlderThan {
            errors.push(StatusCause::not_supported(rule, &quote(given), &["NotOlderThan"]));
        }
        errors
    }
}

fn reject_invalid(errors: &[StatusCause]) -> Result<(), ApiError> {
    if errors.is_empty() { Ok(()) } else { Err(ApiError::invalid("meta.k8s.io", "ListOptions", "", errors)) }
}

/// The `includeObject` parameter: what each row of a Table has of its object.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum IncludeObject {
    None,
    Metadata,
    Object,
}

impl IncludeObject {
    /// Parses and validates the parameter (`optionsForTransform`).
    pub fn parse(q: &Query) -> Result<IncludeObject, ApiError> {
        match q.text("includeObject") {
            "None" => Ok(IncludeObject::None),
            "" | "Metadata" => Ok(IncludeObject::Metadata),
            "Object" => Ok(IncludeObject::Object),
            other => Err(ApiError::bad_request(format!(
                "Unable to convert to Table as requested: includeObject: Invalid value: {}: must be 'Metadata', \
                 'Object', 'None', or empty",
                quote(other)
            ))),
        }
    }
}

/// Options of create, update and patch.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct WriteOptions {
    pub dry_run: bool,
    /// Empty if the name is to be derived from the User-Agent.
    pub field_manager: String,
    pub field_validation: FieldValidation,
    /// `force` of an apply patch.
    pub force: bool,
}

impl WriteOptions {
    /// Parses and validates the options. `kind` is `CreateOptions` or `UpdateOptions`.
    pub fn parse(q: &Query, kind: &str) -> Result<WriteOptions, ApiError> {
        WriteOptions::parse_after(Vec::new(), q, kind)
    }

    /// Parses and validates the options of a patch (`ValidatePatchOptions`).
    pub fn parse_patch(q: &Query, is_apply: bool) -> Result<WriteOptions, ApiError> {
        let mut errors = Vec::new();
        if is_apply && q.text("fieldManager").is_empty() {
            errors.push(StatusCause::required("fieldManager", "is required for apply patch"));
        } else if !is_apply && q.get("force").is_some() {
            errors.push(StatusCause::forbidden("force", "may not be specified for non-apply patch"));
        }
        WriteOptions::parse_after(errors, q, "PatchOptions")
    }

    /// Parses the options that all writes have, and reports their errors after `errors`.
    fn parse_after(mut errors: Vec<StatusCause>, q: &Query, kind: &str) -> Result<WriteOptions, ApiError> {
        let manager = q.text("fieldManager");
        if manager.len() > 128 {
            errors.push(StatusCause {
                field: "fieldManager".into(),
                reason: "FieldValueTooLong".into(),
                message: "Too long: may not be more than 128 bytes".into(),
            });
        }
        for (position, c) in manager.char_indices().filter(|(_, c)| !is_print(*c)) {
            let text = format!("invalid character U+{:04X} (at position {position})", u32::from(c));
            errors.push(StatusCause::invalid("fieldManager", &quote(manager), &text));
        }
        let dry: Vec<&str> = q.all("dryRun").collect();
        errors.extend(validate_dry_run(&dry));
        let field_validation = match q.text("fieldValidation") {
            "" | "Warn" => FieldValidation::Warn,
            "Ignore" => FieldValidation::Ignore,
            "Strict" => FieldValidation::Strict,
            other => {
                let supported = ["", "Ignore", "Strict", "Warn"];
                errors.push(StatusCause::not_supported("fieldValidation", &quote(other), &supported));
                FieldValidation::Warn
            }
        };
        if !errors.is_empty() {
            return Err(ApiError::invalid("meta.k8s.io", kind, "", &errors));
        }
        Ok(WriteOptions {
            dry_run: !dry.is_empty(),
            field_manager: manager.to_owned(),
            field_validation,
            force: q.flag("force"),
        })
    }
}

/// Returns an error for any `dryRun` value other than `All`.
pub fn validate_dry_run(given: &[&str]) -> Option<StatusCause> {
    if given.iter().all(|v| *v == "All") {
        return None;
    }
    let list: Vec<String> = given.iter().map(|v| quote(v)).collect();
    Some(StatusCause::not_supported("dryRun", &format!("[{}]", list.join(",")), &["All"]))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn list(q: &str, watch: bool) -> String {
        let q = Query::parse(&format!("watch={watch}&{q}"));
        let parsed = if watch { ListQuery::parse_watch(&q, true) } else { ListQuery::parse_list(&q) };
        parsed.err().map(|e| e.message).unwrap_or_default()
    }

    #[test]
    fn list_option_errors() {
        let p = "ListOptions.meta.k8s.io \"\" is invalid: ";
        for (q, watch, text) in [
            (
                "resourceVersionMatch=Exact",
                false,
                "resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden unless resourceVersion is provided",
            ),
            (
                "resourceVersionMatch=foo&resourceVersion=1",
                false,
                "resourceVersionMatch: Unsupported value: \"foo\": supported values: \"Exact\", \"NotOlderThan\", \"\"",
            ),
            (
                "resourceVersionMatch=Exact&resourceVersion=0",
                false,
                "resourceVersionMatch: Forbidden: resourceVersionMatch \"exact\" is forbidden for resourceVersion \"0\"",
            ),
            (
                "sendInitialEvents=true",
                false,
                "sendInitialEvents: Forbidden: sendInitialEvents is forbidden for list",
            ),
            (
                "resourceVersionMatch=NotOlderThan",
                true,
                "resourceVersionMatch: Forbidden: resourceVersionMatch is forbidden for watch unless sendInitialEvents is provided",
            ),
            (
                "sendInitialEvents=true",
                true,
                "resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan",
            ),
            (
                "sendInitialEvents=true&resourceVersionMatch=Exact",
                true,
                "[resourceVersionMatch: Forbidden: sendInitialEvents requires setting resourceVersionMatch to NotOlderThan, resourceVersionMatch: Unsupported value: \"Exact\": supported values: \"NotOlderThan\"]",
            ),
        ] {
            assert_eq!(list(q, watch), format!("{p}{text}"), "{q}");
        }
        assert_eq!(list("limit=x", false), "strconv.ParseInt: parsing \"x\": invalid syntax");
    }

    #[test]
    fn write_option_errors() {
        let e =
            WriteOptions::parse(&Query::parse("dryRun=x&fieldValidation=y"), "CreateOptions").unwrap_err();
        assert_eq!(
            e.message,
            "CreateOptions.meta.k8s.io \"\" is invalid: [dryRun: Unsupported value: [\"x\"]: supported values: \"All\", fieldValidation: Unsupported value: \"y\": supported values: \"\", \"Ignore\", \"Strict\", \"Warn\"]"
        );
    }

    #[test]
    fn a_watch_without_version_gets_initial_events() {
        let q = ListQuery::parse_watch(&Query::parse("watch=1"), true).unwrap();
        assert_eq!(
            (q.send_initial_events, q.resource_version_match),
            (Some(true), ResourceVersionMatch::NotOlderThan)
        );
    }
}
