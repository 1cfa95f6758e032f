//! Serves the files of the built site.

use super::{Response, error};
use crate::client_files::LOCK;
use hyper::{Method, StatusCode};
use std::io;
use std::path::Path;

pub const INDEX: &str = "index.html";

/// The page has a policy of its own, which does not apply to its workers and cannot forbid frames.
const POLICY: &str = "connect-src 'self' blob:; frame-ancestors 'none'";

/// Reads a file of the site. Fails for one among the clients' files of any relay, even through a link.
pub fn read(path: &Path) -> io::Result<Vec<u8>> {
    let path = path.canonicalize()?;
    if path.with_file_name(LOCK).exists() {
        return Err(io::Error::other(format!(
            "it is not served, because {LOCK} marks its directory as a --dir"
        )));
    }
    std::fs::read(path)
}

pub fn respond(dir: &Path, method: &Method, path: &str) -> Response {
    if ![Method::GET, Method::HEAD].contains(method) {
        return error(StatusCode::METHOD_NOT_ALLOWED, "method not allowed");
    }
    let name = &format!("{}{}", path.trim_start_matches('/'), if path.ends_with('/') { INDEX } else { "" });
    let is_safe = name.split('/').all(|part| !part.starts_with('.') && !part.contains(['\\', ':']))
        && (name.starts_with("learn/") || !name.contains('/'));
    let Some(Ok(data)) = is_safe.then(|| read(&dir.join(name))) else {
        return error(StatusCode::NOT_FOUND, "not found");
    };
    hyper::Response::builder()
        .header("Content-Type", mime_guess::from_path(name).first_raw().unwrap_or("application/octet-stream"))
        .header("Cache-Control", "no-cache")
        .header("Content-Security-Policy", POLICY)
        .header("X-Content-Type-Options", "nosniff")
        .header("Referrer-Policy", "no-referrer")
        .body(data.into())
        .expect("the headers are constants")
}
