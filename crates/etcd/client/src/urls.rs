//! Validation of member URLs (etcd `client/pkg/types/urls.go`).

/// An invalid list of member URLs. The messages are etcd's.
#[derive(Debug, PartialEq, Eq, thiserror::Error)]
#[allow(missing_docs)]
pub enum UrlError {
    #[error("no valid URLs given")]
    Empty,
    #[error("parse {0:?}: first path segment in URL cannot contain colon")]
    NoScheme(String),
    #[error("URL scheme must be http, https, unix, or unixs: {0}")]
    Scheme(String),
    #[error("URL address does not have the form \"host:port\": {0}")]
    Address(String),
    #[error("URL must not contain a path: {0}")]
    Path(String),
}

/// Checks that each URL has the form `scheme://host:port` and returns them sorted (`types.NewURLs`).
pub fn parse_urls(urls: &[String]) -> Result<Vec<String>, UrlError> {
    if urls.is_empty() {
        return Err(UrlError::Empty);
    }
    let mut urls = urls.iter().map(|url| validate(url.trim().to_owned())).collect::<Result<Vec<_>, _>>()?;
    urls.sort();
    Ok(urls)
}

fn validate(url: String) -> Result<String, UrlError> {
    let Some(rest) = url.strip_prefix("http://").or_else(|| url.strip_prefix("https://")) else {
        let is_address = url.starts_with(|c: char| c.is_ascii_digit()) && url.contains(':');
        return Err(if is_address { UrlError::NoScheme(url) } else { UrlError::Scheme(url) });
    };
    let (address, path) = rest.split_at(rest.find('/').unwrap_or(rest.len()));
    if address.rsplit_once(':').is_none_or(|(host, _)| host.contains(':') && !host.starts_with('[')) {
        return Err(UrlError::Address(url));
    }
    if path.is_empty() { Ok(url) } else { Err(UrlError::Path(url)) }
}
