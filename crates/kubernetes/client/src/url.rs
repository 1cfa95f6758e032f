//! Parses the HTTP URLs given to `curl` and `kubectl -f`.

/// An `http` or `https` URL.
pub struct Url {
    /// Whether the scheme is `https`.
    pub https: bool,
    /// Host name or address.
    pub host: String,
    /// The given port, or the scheme's default.
    pub port: u16,
    /// Path and query.
    pub target: String,
}

/// An unusable URL, displayed as curl reports it.
#[derive(Debug, thiserror::Error)]
pub enum UrlError {
    /// The scheme is neither `http` nor `https`.
    #[error("Protocol \"{0}\" not supported or disabled in libcurl")]
    Scheme(String),
    /// The host is empty or the port is invalid.
    #[error("URL using bad/illegal format or missing URL")]
    Malformed,
}

impl Url {
    /// Parses a URL. The scheme defaults to `http`.
    pub fn parse(text: &str) -> Result<Url, UrlError> {
        let (scheme, rest) = match text.split_once("://") {
            Some((scheme, rest)) => (scheme.to_ascii_lowercase(), rest),
            None => ("http".to_owned(), text),
        };
        if scheme != "http" && scheme != "https" {
            return Err(UrlError::Scheme(scheme));
        }
        let end = rest.find(['/', '?', '#']).unwrap_or(rest.len());
        let (authority, target) = rest.split_at(end);
        let authority = authority.rsplit_once('@').map_or(authority, |(_, host)| host);
        let https = scheme == "https";
        let (host, port) = match authority.rsplit_once(':') {
            Some((host, port)) if !port.contains(']') => match port.parse() {
                Ok(port) => (host, port),
                Err(_) => return Err(UrlError::Malformed),
            },
            _ => (authority, if https { 443 } else { 80 }),
        };
        if host.is_empty() {
            return Err(UrlError::Malformed);
        }
        let target = target.split('#').next().unwrap_or("");
        let target = if target.starts_with('/') { target.to_owned() } else { format!("/{target}") };
        Ok(Url { https, host: host.to_owned(), port, target })
    }

    /// Returns the `host:port` to connect to.
    pub fn addr(&self) -> String {
        format!("{}:{}", self.host, self.port)
    }
}
