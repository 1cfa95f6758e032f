//! Decodes and defaults request bodies.

use super::strict;
use crate::endpoints::scope::Scope;
use crate::endpoints::{Call, negotiation};
use crate::request::WriteOptions;
use apimachinery::catalog::Gvk;
use apimachinery::codec::json::{DecodeError, FieldValidation};
use apimachinery::errors::ApiError;
use apimachinery::json::{Json, JsonLike, View, parse_node};
use apimachinery::object::Struct;
use apimachinery::time::Time;
use gocompat::strconv::quote;
use storage::{MediaType, Object, OptionalSpan, conversion};
use trace::{Attribute, Stage};

/// The maximum body size: 3 MiB.
const MAX_BODY: usize = 3_145_728;

/// Rejects a body above the size limit with 413.
pub fn check_body_size(body: &[u8]) -> Result<(), ApiError> {
    if body.len() > MAX_BODY {
        return Err(ApiError::request_entity_too_large(&format!("limit is {MAX_BODY}")));
    }
    Ok(())
}

/// Parses the options of a create, after checking the body's media type and size.
pub fn create_options(call: &Call) -> Result<WriteOptions, ApiError> {
    negotiation::input(&call.req)?;
    check_body_size(&call.req.body)?;
    WriteOptions::parse(&call.query, "CreateOptions")
}

/// Builds the 400 for a body that cannot be decoded (`transformDecodeError`).
fn decode_error(actual: Option<&Gvk>, expected: &Gvk, detail: &str, body: &[u8]) -> ApiError {
    ApiError::bad_request(match actual {
        Some(g) if !g.kind.is_empty() => format!(
            "{} in version {} cannot be handled as a {}: {detail}",
            g.kind,
            quote(&g.version),
            expected.kind
        ),
        _ => format!(
            "the object provided is unrecognized (must be of type {}): {detail} ({})",
            expected.kind,
            summary(body)
        ),
    })
}

/// Formats the first 30 bytes, as text if they look like JSON and otherwise in hexadecimal.
fn summary(body: &[u8]) -> String {
    const MAX_BYTES: usize = 30;
    let cut = &body[..body.len().min(MAX_BYTES)];
    let more = if body.len() > MAX_BYTES { " ..." } else { "" };
    match body.first() {
        None => "<empty>".to_owned(),
        Some(b'{') => format!("{}{more}", String::from_utf8_lossy(cut)),
        Some(_) => format!("{}{more}", cut.iter().map(|b| format!("{b:02x}")).collect::<String>()),
    }
}

/// Decodes and defaults the body of a create or update, whose size the caller has checked.
pub async fn body(
    call: &Call,
    scope: &Scope,
    expected: &Gvk,
    validation: FieldValidation,
) -> Result<Object, ApiError> {
    let media = negotiation::input(&call.req)?;
    let span = call.deps.env.stage(call.ctx, Stage::Decode).await;
    span.record(|| Attribute::Decode {
        content_type: media.name().into(),
        field_validation: match validation {
            FieldValidation::Ignore => trace::FieldValidation::Ignore,
            FieldValidation::Warn => trace::FieldValidation::Warn,
            FieldValidation::Strict => trace::FieldValidation::Strict,
        },
    });
    span.record_input(|| call.req.body.clone());
    let obj = if scope.definition().is_some() {
        custom(call, scope, media, expected, validation)
    } else {
        decode_typed(&call.req.body, media, expected, validation).map(|(s, warnings)| {
            warnings.into_iter().for_each(|w| call.warn(w));
            Object::Typed(s)
        })
    };
    let obj = match obj {
        Ok(o) => o,
        Err(e) => {
            span.record(|| Attribute::Rejected(e.message.clone()));
            return Err(e);
        }
    };
    span.record(|| {
        let Gvk { group, version, kind } = obj.gvk();
        Attribute::Decoded { group, version, kind }
    });
    span.record_output_object(&obj);
    drop(span);
    defaults(call, scope, expected, obj).await
}

/// Returns whether the object in the body has labels before it is defaulted.
pub fn body_has_labels(call: &Call, gvk: &Gvk) -> bool {
    negotiation::input(&call.req)
        .and_then(|media| decode_typed(&call.req.body, media, gvk, FieldValidation::Ignore))
        .is_ok_and(|(s, _)| !s.metadata().labels().is_empty())
}

/// Applies defaults, then converts a built-in kind to the hub version. Custom resources are also pruned.
pub async fn defaults(call: &Call, scope: &Scope, gvk: &Gvk, mut obj: Object) -> Result<Object, ApiError> {
    let span = call.deps.env.stage(call.ctx, Stage::Default).await;
    span.record_input_object(&obj);
    match (&mut obj, &scope.registry.crd) {
        (Object::Typed(s), _) => api::defaults::apply_at(s, Time::from_unix(call.deps.env.unix_seconds())),
        (Object::Custom(j), Some(crd)) => {
            crd.coerce_request(&gvk.version, j).map_err(|e| ApiError::bad_request(e.to_string()))?;
        }
        _ => {}
    }
    span.record_output_object(&obj);
    drop(span);
    if let Object::Typed(s) = obj {
        let hub = &scope.registry.info.hub;
        let same_kind = s.kind() == hub.kind;
        return Ok(Object::Typed(if same_kind { conversion::to_version(s, hub)? } else { s }));
    }
    Ok(obj)
}

/// Decodes a built-in kind without defaulting it, and returns the object and warnings.
///
/// # Errors
/// 400 if the body is malformed or has another kind.
pub fn decode_typed(
    body: &[u8],
    media: MediaType,
    expected: &Gvk,
    validation: FieldValidation,
) -> Result<(Struct, Vec<String>), ApiError> {
    if media == MediaType::Protobuf {
        let (actual, mut s) = apimachinery::codec::proto::decode(body)
            .map_err(|e| decode_error(None, expected, &e.to_string(), body))?;
        check_kind(&actual, expected, body)?;
        s.set_gvk(&actual);
        return Ok((s, Vec::new()));
    }
    let text: std::borrow::Cow<'_, [u8]> = if media == MediaType::Yaml {
        let json = apimachinery::yaml::to_json(body).map_err(|e| e.converting()).map_err(|e| {
            decode_error(None, expected, &format!("couldn't get version/kind; json parse error: {e}"), body)
        })?;
        json.to_vec().into()
    } else {
        body.into()
    };
    let no_kind = |e: String| {
        decode_error(None, expected, &format!("couldn't get version/kind; json parse error: {e}"), body)
    };
    let node = parse_node(&text).map_err(|e| no_kind(e.to_string()))?;
    let actual = read_gvk(&node, expected).map_err(|e| match e {
        GvkError::WrongType(e) => no_kind(e),
        GvkError::InvalidVersion(e) => decode_error(None, expected, &e, body),
    })?;
    if actual.version.is_empty() {
        let detail = format!("Object 'apiVersion' is missing in '{}'", String::from_utf8_lossy(&text));
        return Err(decode_error(Some(&actual), expected, &detail, body));
    }
    check_kind(&actual, expected, body)?;
    let rejected = |e: DecodeError| decode_error(Some(&actual), expected, &e.to_string(), body);
    let (mut s, unknown) =
        apimachinery::codec::json::decode_node(expected, &node, &text, FieldValidation::Warn)
            .map_err(rejected)?;
    s.set_gvk(expected);
    let duplicates = if media == MediaType::Yaml { strict::in_yaml(body) } else { Vec::new() };
    Ok((s, strict::enforce(validation, [duplicates, unknown].concat()).map_err(rejected)?))
}

/// A failure to determine a body's kind.
pub(super) enum GvkError {
    /// The body, `apiVersion` or `kind` has the wrong JSON type.
    WrongType(String),
    /// `apiVersion` is malformed.
    InvalidVersion(String),
}

/// Reads the body's group, version and kind, taking missing parts from `expected`.
pub(super) fn read_gvk<T: JsonLike>(v: &T, expected: &Gvk) -> Result<Gvk, GvkError> {
    if !matches!(v.view(), View::Obj | View::Null) {
        return Err(GvkError::WrongType(apimachinery::codec::json::not_an_object(v.view().kind_name())));
    }
    let (mut version, mut kind, mut type_error) = ("", "", None);
    // The last of duplicate keys wins.
    v.members(&mut |k, m| {
        // Upstream matches these two keys case-insensitively.
        let (k, slot) = if k.eq_ignore_ascii_case("apiVersion") {
            ("apiVersion", &mut version)
        } else if k.eq_ignore_ascii_case("kind") {
            ("kind", &mut kind)
        } else {
            return;
        };
        match m.view() {
            View::Str(s) => *slot = s,
            View::Null => {}
            other => {
                type_error.get_or_insert_with(|| {
                    format!(
                        "json: cannot unmarshal {} into Go struct field .{k} of type string",
                        other.kind_name()
                    )
                });
            }
        }
    });
    if let Some(e) = type_error {
        return Err(GvkError::WrongType(e));
    }
    if version.matches('/').count() > 1 {
        return Err(GvkError::InvalidVersion(format!("unexpected GroupVersion string: {version}")));
    }
    let mut actual = Gvk::from_api_version(version, if kind.is_empty() { &expected.kind } else { kind });
    if actual.version.is_empty() && (actual.group.is_empty() || actual.group == expected.group) {
        actual.group.clone_from(&expected.group);
        actual.version.clone_from(&expected.version);
    }
    Ok(actual)
}

fn check_kind(actual: &Gvk, expected: &Gvk, body: &[u8]) -> Result<(), ApiError> {
    if actual == expected {
        return Ok(());
    }
    let known = apimachinery::schema::schema().kind(&actual.group, &actual.version, &actual.kind).is_some();
    if !known {
        let detail = DecodeError::NoKind(actual.clone()).to_string();
        return Err(decode_error(Some(actual), expected, &detail, body));
    }
    if actual.kind == expected.kind {
        return Err(ApiError::bad_request(format!(
            "the API version in the data ({}) does not match the expected API version ({})",
            actual.api_version(),
            expected.api_version()
        )));
    }
    let detail = format!(
        "converting ({}.{}) to ({}): unknown conversion",
        actual.version,
        actual.kind,
        conversion::internal_type(expected)
    );
    Err(decode_error(Some(actual), expected, &detail, body))
}

fn custom(
    call: &Call,
    scope: &Scope,
    media: MediaType,
    expected: &Gvk,
    validation: FieldValidation,
) -> Result<Object, ApiError> {
    let body = &call.req.body;
    let parse_error = |e: String| {
        decode_error(None, expected, &format!("couldn't get version/kind; json parse error: {e}"), body)
    };
    let mut json = match media {
        MediaType::Protobuf => {
            return Err(ApiError::unsupported_media_type(&["application/json", "application/yaml"]));
        }
        MediaType::Yaml => {
            apimachinery::yaml::to_json(body).map_err(|e| e.converting()).map_err(parse_error)?
        }
        MediaType::Json => Json::parse(body).map_err(|e| parse_error(e.to_string()))?,
    };
    let Json::Obj(_) = &json else {
        return Err(parse_error(format!(
            "json: cannot unmarshal {} into Go value of type map[string]interface {{}}",
            json.kind_name()
        )));
    };
    let actual = read_gvk(&json, expected).map_err(|e| match e {
        GvkError::WrongType(e) => parse_error(e),
        GvkError::InvalidVersion(e) => decode_error(None, expected, &e, body),
    })?;
    if actual.api_version() != expected.api_version() {
        return Err(ApiError::bad_request(format!(
            "the API version in the data ({}) does not match the expected API version ({})",
            actual.api_version(),
            expected.api_version()
        )));
    }
    if actual.kind != expected.kind {
        return Err(ApiError::bad_request(format!(
            "{} in version {} cannot be handled as a {}: unknown conversion",
            actual.kind,
            quote(&actual.version),
            expected.kind
        )));
    }
    json.set_at("apiVersion", Json::Str(expected.api_version()));
    json.set_at("kind", Json::Str(expected.kind.clone()));
    if !matches!(json.get("metadata"), Some(Json::Obj(_))) {
        json.set_at("metadata", Json::obj());
    }
    if let Some(crd) = &scope.registry.crd {
        // This only checks. The default stage changes the object, so that its trace shows how.
        let unknown = crd.coerce_request(&expected.version, &mut json.clone());
        let duplicates = if media == MediaType::Yaml { strict::in_yaml(body) } else { strict::in_json(body) };
        let warnings = unknown
            .and_then(|unknown| strict::enforce(validation, [duplicates, unknown].concat()))
            .map_err(|e| decode_error(Some(&actual), expected, &e.to_string(), body))?;
        warnings.into_iter().for_each(|warning| call.warn(warning));
    }
    Ok(Object::Custom(json))
}
