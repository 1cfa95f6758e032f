//! Content negotiation by the `Accept` and `Content-Type` headers.

use crate::request::Query;
use apimachinery::errors::ApiError;
use gocompat::strconv::parse_bool;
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
    match query.text("pretty") {
        "" => ["curl", "Wget", "Mozilla/5.0"].iter().any(|p| agent.starts_with(p)),
        value => parse_bool(value).unwrap_or(false),
    }
}

/// Returns the `Accept` header, which defaults to any type.
pub fn accept(req: &Request) -> &str {
    req.header("accept").filter(|a| !a.trim().is_empty()).unwrap_or("*/*")
}

/// Chooses the response format that the client prefers, or fails with 406 (`NegotiateOutputMediaType`).
pub fn output(req: &Request, query: &Query, content: Content, verb: &str) -> Result<Output, ApiError> {
    let accept = accept(req);
    if !routed(accept, content == Content::Custom) {
        let collection = matches!(verb, "list" | "watch");
        return Err(ApiError::no_representation(if collection { &LIST_MEDIA_TYPES } else { &ACCEPTED }));
    }
    let clauses = accept.split(',').filter_map(|text| Clause::parse(text, content));
    let best = clauses.min_by(|a, b| b.quality.total_cmp(&a.quality).then(a.wildcards.cmp(&b.wildcards)));
    let output = best.ok_or_else(|| ApiError::not_acceptable(&ACCEPTED))?.output;
    Ok(Output { pretty: output.pretty || pretty(req, query), ..output })
}

/// Fails with 406 if the events of a watch cannot be sent in this format (`NegotiateOutputMediaTypeStream`).
pub fn check_stream(output: Output) -> Result<(), ApiError> {
    if output.media == MediaType::Yaml {
        return Err(ApiError::not_acceptable(&LIST_MEDIA_TYPES[ACCEPTED.len()..]));
    }
    Ok(())
}

/// One entry of an `Accept` header.
struct Clause {
    output: Output,
    /// The `q` parameter. The highest wins, and then the clause with the fewest wildcards.
    quality: f32,
    wildcards: usize,
}

impl Clause {
    /// Returns `None` if the content cannot have the format that `text` describes.
    fn parse(text: &str, content: Content) -> Option<Clause> {
        let mut parts = text.split(';');
        let name = parts.next()?;
        let media = media(name)?;
        let params: Vec<(&str, &str)> = parts.filter_map(|p| p.trim().split_once('=')).collect();
        let param = |n: &str| params.iter().find(|(k, _)| *k == n).map_or("", |(_, v)| *v);
        let convert = match (param("g"), param("v"), param("as")) {
            ("", "", "") => Representation::Object,
            ("meta.k8s.io", "v1", "Table") => Representation::Table,
            ("meta.k8s.io", "v1", "PartialObjectMetadata") => Representation::PartialMetadata,
            ("meta.k8s.io", "v1", "PartialObjectMetadataList") => Representation::PartialMetadataList,
            _ => return None,
        };
        let can_stream = param("stream").is_empty() || param("stream") == "watch" && media != MediaType::Yaml;
        (can_stream && ["", "v1"].contains(&param("sv")) && content.allows(media, convert)).then(|| Clause {
            output: Output { media, convert, pretty: param("pretty") == "1" },
            quality: if param("q").is_empty() { 1.0 } else { param("q").parse().unwrap_or(0.0) },
            wildcards: name.matches('*').count(),
        })
    }
}

/// Returns whether upstream's router, which ignores media type parameters, would find a route.
fn routed(accept: &str, custom: bool) -> bool {
    // Custom resources are not served through the router.
    custom
        || accept.split(',').any(|clause| {
            let name = clause.split(';').next().unwrap_or("").trim();
            name == "*/*" || ACCEPTED.contains(&name)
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
