//! Content negotiation by the `Accept` and `Content-Type` headers.

use crate::request::Query;
use apimachinery::errors::ApiError;
use storage::MediaType;
use wire::http::Request;

/// The `as` parameter of an accepted media type.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Representation {
    Object,
    Table,
    PartialMetadata,
    PartialMetadataList,
}

/// What a response holds, which limits its formats (`EndpointRestrictions`).
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Content {
    BuiltIn,
    /// Only its metadata has a protobuf form.
    Custom,
    /// A review, which has no Table.
    Review,
    /// A failure Status, which has no other representation.
    Error,
}

impl Content {
    fn allows(self, media: MediaType, representation: Representation) -> bool {
        match representation {
            Representation::Object => self != Content::Custom || media != MediaType::Protobuf,
            Representation::Table => {
                matches!(self, Content::BuiltIn | Content::Custom) && media != MediaType::Protobuf
            }
            Representation::PartialMetadata | Representation::PartialMetadataList => self != Content::Error,
        }
    }
}

/// The negotiated response format.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Output {
    pub media: MediaType,
    pub convert: Representation,
    /// Whether JSON is indented.
    pub pretty: bool,
}

const ACCEPTED: [&str; 3] = ["application/json", "application/yaml", "application/vnd.kubernetes.protobuf"];

/// The media types that collection routes produce.
const LIST_MEDIA_TYPES: [&str; 5] = [
    "application/json",
    "application/yaml",
    "application/vnd.kubernetes.protobuf",
    "application/json;stream=watch",
    "application/vnd.kubernetes.protobuf;stream=watch",
];

fn media(name: &str) -> Option<MediaType> {
    match name.trim() {
        "application/json" | "*/*" | "application/*" => Some(MediaType::Json),
        "application/yaml" => Some(MediaType::Yaml),
        "application/vnd.kubernetes.protobuf" => Some(MediaType::Protobuf),
        _ => None,
    }
}

/// Returns whether to indent JSON: on request, and by default for curl, Wget and browsers.
pub fn pretty(req: &Request, query: &Query) -> bool {
    let agent = req.header("user-agent").unwrap_or("");
    match query.get("pretty") {
        Some(v) => v != "0" && v != "false",
        None => ["curl", "Wget", "Mozilla/5.0"].iter().any(|p| agent.starts_with(p)),
    }
}

/// Returns the `Accept` header, which defaults to any type.
pub fn accept(req: &Request) -> &str {
    req.header("accept").filter(|a| !a.trim().is_empty()).unwrap_or("*/*")
}

/// Chooses the response format, or fails with 406. Watches have no YAML.
pub fn output(req: &Request, query: &Query, content: Content, verb: &str) -> Result<Output, ApiError> {
    let accept = accept(req);
    let pretty = pretty(req, query);
    if !routed(accept, content == Content::Custom) {
        let collection = matches!(verb, "list" | "watch");
        return Err(ApiError::no_representation(if collection { &LIST_MEDIA_TYPES } else { &ACCEPTED }));
    }
    for clause in accept.split(',') {
        let mut parts = clause.split(';');
        let Some(media) = media(parts.next().unwrap_or("")) else { continue };
        let params: Vec<(&str, &str)> = parts.filter_map(|p| p.trim().split_once('=')).collect();
        let param = |n: &str| params.iter().find(|(k, _)| *k == n).map(|(_, v)| *v);
        let convert = match param("as") {
            None => Representation::Object,
            Some("Table") => Representation::Table,
            Some("PartialObjectMetadata") => Representation::PartialMetadata,
            Some("PartialObjectMetadataList") => Representation::PartialMetadataList,
            Some(_) => continue,
        };
        if convert != Representation::Object
            && (param("g") != Some("meta.k8s.io") || param("v") != Some("v1"))
        {
            continue;
        }
        if !content.allows(media, convert) || verb == "watch" && media == MediaType::Yaml {
            continue;
        }
        return Ok(Output { media, convert, pretty });
    }
    Err(ApiError::not_acceptable(&ACCEPTED))
}

/// Returns whether upstream's router, which ignores media type parameters, would find a route.
fn routed(accept: &str, custom: bool) -> bool {
    // Custom resources are not served through the router.
    custom
        || accept.split(',').any(|clause| {
            let name = clause.split(';').next().unwrap_or("").trim();
            name == "*/*" || ACCEPTED.contains(&name) || name == "application/*"
        })
}

/// Returns the media type of the request body, or 415.
pub fn input(req: &Request) -> Result<MediaType, ApiError> {
    let given = req.header("content-type").unwrap_or("");
    let name = given.split(';').next().unwrap_or("").trim();
    match name {
        "" | "application/json" => Ok(MediaType::Json),
        "application/yaml" => Ok(MediaType::Yaml),
        "application/vnd.kubernetes.protobuf" => Ok(MediaType::Protobuf),
        _ => Err(ApiError::unsupported_media_type(&ACCEPTED)),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn of(accept: &str) -> Result<Output, ApiError> {
        output(
            &Request::new("GET", "/").with_header("Accept", accept),
            &Query::default(),
            Content::BuiltIn,
            "get",
        )
    }

    #[test]
    fn clauses_in_order() {
        let table = "application/json;as=Table;v=v1;g=meta.k8s.io,application/json";
        assert_eq!(of(table).unwrap().convert, Representation::Table);
        assert_eq!(
            of("application/json;as=Table;v=v2;g=meta.k8s.io,application/json").unwrap().convert,
            Representation::Object
        );
        assert_eq!(of("application/vnd.kubernetes.protobuf, */*").unwrap().media, MediaType::Protobuf);
        assert_eq!(
            of("text/html").unwrap_err().message,
            "406: Not Acceptable\n\nAvailable representations: application/json, application/yaml, application/vnd.kubernetes.protobuf"
        );
    }
}
