//! Image references, `[domain/]path[:tag][@digest]` (`github.com/distribution/reference`).

const NAME_TOTAL_LENGTH_MAX: usize = 255;
const DEFAULT_DOMAIN: &str = "docker.io";

/// The parts of a reference, excluding the domain.
struct Reference<'a> {
    path: &'a str,
    tag: &'a str,
    digest: &'a str,
}

/// Reads what the library's `ReferenceRegexp` matches.
fn reference(image: &str) -> Option<Reference<'_>> {
    let (rest, digest) = match image.split_once('@') {
        Some((rest, digest)) if has_digest_form(digest) => (rest, digest),
        Some(_) => return None,
        None => (image, ""),
    };
    // A colon before a slash is that of a port.
    let (name, tag) = match rest.rsplit_once(':') {
        Some((name, tag)) if !tag.contains('/') => (name, Some(tag)),
        _ => (rest, None),
    };
    if tag.is_some_and(|tag| !is_tag(tag)) {
        return None;
    }
    let path = match name.split_once('/') {
        Some((domain, path)) if is_domain(domain) && is_path(path) => path,
        _ if is_path(name) => name,
        _ => return None,
    };
    Some(Reference { path, tag: tag.unwrap_or(""), digest })
}

/// Names with single dots between them, or an IPv6 address in brackets; then perhaps a port.
fn is_domain(text: &str) -> bool {
    let (host, port) = match text.rsplit_once(':') {
        Some((host, port)) if !port.ends_with(']') => (host, Some(port)),
        _ => (text, None),
    };
    let is_host = match host.strip_prefix('[').and_then(|h| h.strip_suffix(']')) {
        Some(ip) => !ip.is_empty() && ip.bytes().all(|c| c.is_ascii_hexdigit() || c == b':'),
        None => host.split('.').all(|name| {
            let plain = |c: Option<u8>| c.is_some_and(|c| c.is_ascii_alphanumeric());
            let known = |c: u8| c.is_ascii_alphanumeric() || c == b'-';
            plain(name.bytes().next()) && plain(name.bytes().next_back()) && name.bytes().all(known)
        }),
    };
    is_host && port.is_none_or(|p| !p.is_empty() && p.bytes().all(|c| c.is_ascii_digit()))
}

/// Components between slashes: small letters and digits, with `.`, `_`, `__` or any number of `-` between them.
fn is_path(text: &str) -> bool {
    let plain = |c: char| c.is_ascii_lowercase() || c.is_ascii_digit();
    text.split('/').all(|component| {
        component.starts_with(plain)
            && component.ends_with(plain)
            && component
                .split(plain)
                .all(|gap| matches!(gap, "" | "." | "_" | "__") || gap.bytes().all(|c| c == b'-'))
    })
}

fn is_tag(text: &str) -> bool {
    let word = |c: u8| c.is_ascii_alphanumeric() || c == b'_';
    (1..=128).contains(&text.len())
        && text.bytes().next().is_some_and(word)
        && text.bytes().all(|c| word(c) || matches!(c, b'.' | b'-'))
}

/// `algorithm:hex`, whatever the algorithm.
fn has_digest_form(text: &str) -> bool {
    let Some((algorithm, hex)) = text.split_once(':') else { return false };
    algorithm.split(['-', '_', '+', '.']).all(|part| {
        part.starts_with(|c: char| c.is_ascii_alphabetic()) && part.bytes().all(|c| c.is_ascii_alphanumeric())
    }) && hex.len() >= 32
        && hex.bytes().all(|c| c.is_ascii_hexdigit())
}

/// Returns whether the string is a syntactically valid reference.
pub fn is_reference(image: &str) -> bool {
    reference(image).is_some()
}

/// Returns the tag and digest, defaulting to `latest` if both are missing; `None` for an invalid reference.
pub(crate) fn tag_and_digest(image: &str) -> Option<(String, String)> {
    if image.len() == 64 && image.bytes().all(|c| c.is_ascii_digit() || (b'a'..=b'f').contains(&c)) {
        return None;
    }
    let (domain, remainder) = split_domain(image);
    let remote = remainder.split(':').next().unwrap_or("");
    if remote.to_lowercase() != remote {
        return None;
    }
    let whole = format!("{domain}/{remainder}");
    let Reference { path, tag, digest } = reference(&whole)?;
    if path.len() > NAME_TOTAL_LENGTH_MAX {
        return None;
    }
    let (tag, digest) = (tag.to_owned(), digest.to_owned());
    if !digest.is_empty() && !valid_digest(&digest) {
        return None;
    }
    if tag.is_empty() && digest.is_empty() {
        return Some(("latest".to_owned(), digest));
    }
    Some((tag, digest))
}

fn split_domain(name: &str) -> (&str, String) {
    let (domain, rest) = match name.split_once('/') {
        Some(("index.docker.io", rest)) => (DEFAULT_DOMAIN, rest),
        Some((d, rest)) if d == "localhost" || d.contains(['.', ':']) || d.to_lowercase() != d => (d, rest),
        _ => (DEFAULT_DOMAIN, name),
    };
    if domain == DEFAULT_DOMAIN && !rest.contains('/') {
        return (domain, format!("library/{rest}"));
    }
    (domain, rest.to_owned())
}

fn valid_digest(digest: &str) -> bool {
    let Some((algorithm, hex)) = digest.split_once(':') else { return false };
    let len = match algorithm {
        "sha256" => 64,
        "sha384" => 96,
        "sha512" => 128,
        _ => return false,
    };
    hex.len() == len && hex.bytes().all(|c| c.is_ascii_digit() || (b'a'..=b'f').contains(&c))
}

/// `Always` for the tag `latest`, else `IfNotPresent`.
pub(crate) fn default_pull_policy(image: &str) -> &'static str {
    match tag_and_digest(image) {
        Some((tag, _)) if tag == "latest" => "Always",
        _ => "IfNotPresent",
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn pull_policies() {
        for (image, policy) in [
            ("nginx", "Always"),
            ("nginx:latest", "Always"),
            ("nginx:1.27", "IfNotPresent"),
            ("registry.k8s.io/pause:3.10", "IfNotPresent"),
            ("localhost:5000/a/b", "Always"),
            ("localhost:5000", "IfNotPresent"),
            ("Upper", "IfNotPresent"),
            ("Upper/x", "Always"),
            ("", "IfNotPresent"),
            ("a b", "IfNotPresent"),
            ("nginx@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef", "IfNotPresent"),
            (
                "nginx:latest@sha256:0123456789abcdef0123456789abcdef0123456789abcdef0123456789abcdef",
                "Always",
            ),
            ("nginx@sha256:0123456789abcdef0123456789abcdef", "IfNotPresent"),
        ] {
            assert_eq!(default_pull_policy(image), policy, "{image}");
        }
    }

    /// The library's own pattern.
    fn pattern() -> regex::Regex {
        let component = "(?:[a-zA-Z0-9]|[a-zA-Z0-9][a-zA-Z0-9-]*[a-zA-Z0-9])";
        let domain = format!(r"(?:{component}(?:\.{component})*|\[[a-fA-F0-9:]+\])(?::[0-9]+)?");
        let path = "[a-z0-9]+(?:(?:[._]|__|[-]+)[a-z0-9]+)*";
        let tag = "[0-9A-Za-z_][0-9A-Za-z_.-]{0,127}";
        let digest = "[A-Za-z][A-Za-z0-9]*(?:[-_+.][A-Za-z][A-Za-z0-9]*)*[:][0-9a-fA-F]{32,}";
        regex::Regex::new(&format!(
            r"^(?:(?:{domain})/)?((?:{path})(?:/(?:{path}))*)(?::({tag}))?(?:@({digest}))?$"
        ))
        .unwrap()
    }

    proptest::proptest! {
        #[test]
        fn references_are_what_the_pattern_matches(
            image in r"(\[?[aB1:.-]{1,5}\]?(:[0-9]{0,2})?/)?([a1]{0,2}([._-]{0,3}[a1A]){0,3}/?){1,3}(:[a_.-]{0,3})?(@[a1+.]{1,4}:[0-9a]{31,33})?"
        ) {
            let ours = reference(&image).map(|r| [r.path, r.tag, r.digest].map(str::to_owned));
            let theirs = pattern().captures(&image);
            let theirs = theirs.map(|m| [1, 2, 3].map(|i| m.get(i).map_or("", |g| g.as_str()).to_owned()));
            proptest::prop_assert_eq!(ours, theirs, "{}", image);
        }
    }
}
